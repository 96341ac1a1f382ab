//! The choices of the search in `segments` at a blocked return, and the order in which it tries them.
//!
//! Before the blocked operation has its place, the current segment may grow by compare-and-sets, and at most one
//! segment may begin: now, or hidden. Any other segment can be hidden later. The new segment must lead to the value
//! that the blocked operation needs. The *distance* of a value counts the compare-and-sets on that way, and the
//! optional ones count most.
//!
//! Operations are numbered in the order of their calls, so a moment is the number of operations that had been called.

use std::cmp::Reverse;
use std::collections::{BTreeSet, VecDeque};

use crate::history::engine::search::Op;
use crate::history::model::register::{OTHER, Register, Step};
use crate::history::objects::OPEN;
use crate::sort::Sort;

/// The moves that were made since the return was blocked.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum Phase {
    /// None.
    Free,
    /// The current segment has grown.
    Swapped,
    /// A segment has begun.
    Written,
    /// A hidden segment has begun, and ends with this value so far.
    Hidden(u32),
}

/// One choice.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum Move {
    /// The change takes effect now.
    Now(u32),
    /// The change took effect just before the latest write.
    Hide(u32),
    EndHiding,
}

/// Which moves are listed. Most returns need only the near ones, which are cheap to find.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum Reach {
    /// Only the first change on the way to the needed value may be optional.
    Near,
    /// All moves.
    Far,
}

/// How the search treats optional changes. Their subsets can make it explode, so two modes are inexact in opposite
/// directions.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum Mode {
    Exact,
    /// One of several equal optional changes can take effect any number of times. Only a refutation counts.
    Generous,
    /// An optional change that was called long ago is used only on a shortest way, and does not tell states apart. Most
    /// operations that time out take effect soon or never. Only an order counts.
    Thrifty,
}

/// The state of the search, as far as the moves depend on it.
#[derive(Clone, Copy)]
pub(super) struct Situation {
    pub blocked: u32,
    pub value: u32,
    pub phase: Phase,
    /// The moment of the latest write.
    pub hideable: u32,
    /// Earlier optional changes are used only on a shortest way.
    pub recent: u32,
}

/// The changes of a register, arranged so that the moves are quick to find.
pub(super) struct Moves<'s> {
    steps: &'s [Step],
    ops: &'s [Op],
    /// By operation: the moment of its return.
    return_moments: Vec<u32>,
    /// The unused optional changes, as (value left, value needed or [`ANY`], operation).
    spare: BTreeSet<(u32, u32, u32)>,
    is_endless: Vec<bool>,
    /// By the value that they leave: the values that optional compare-and-sets need, each once.
    optional_sources: Lists,
    /// By the value that they need: the values that optional compare-and-sets leave, each once.
    optional_targets: Lists,
    /// The values of the optional writes, each once.
    optional_values: Vec<u32>,
    /// By value: the operations that return and need it.
    observers: Lists,
    /// By value: the operations that return and leave it.
    writers: Lists,
    /// By value; [`UNREACHABLE`] for all but those in `reached`.
    distances: Vec<u32>,
    reached: Vec<u32>,
    ranked: Vec<(Rank, Move)>,
}

/// The lowest is tried first: the optional changes that the move costs, its kind, its distance, and the return of its
/// change.
type Rank = (u32, Kind, u32, u32);

#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
enum Kind {
    Blocked,
    SwapOnTheWay,
    PreferredHiding,
    /// A compare-and-set that takes its chance before the segment ends.
    LastSwap,
    EndOfSegment,
    Hiding,
    Detour,
}

impl<'s> Moves<'s> {
    /// No optional change is used yet.
    pub fn new(register: &'s Register, ops: &'s [Op], mode: Mode) -> Moves<'s> {
        let (steps, count) = (register.steps(), register.state_count());
        let numbered = || (0u32..).zip(steps);
        let answered = || numbered().filter(|&(op, _)| ops[op as usize].ret != OPEN);
        let optional = numbered().filter(|&(op, _)| ops[op as usize].ret == OPEN);
        let mut spare = Vec::from_iter(optional.map(|(op, &step)| spare_key(step, op)));
        spare.sort_stable();
        let (mut is_endless, mut swaps, mut optional_values) = (vec![false; ops.len()], Vec::new(), Vec::new());
        for class in spare.chunk_by(|one, other| (one.0, one.1) == (other.0, other.1)) {
            let (to, from, first) = class[0];
            is_endless[first as usize] = mode == Mode::Generous && class.len() >= ENDLESS_MIN;
            if from == ANY { optional_values.push(to) } else { swaps.push((from, to)) }
        }
        Moves {
            steps,
            ops,
            return_moments: ops.iter().map(|op| ops.partition_point(|other| other.call < op.ret) as u32).collect(),
            spare: spare.into_iter().collect(),
            is_endless,
            optional_sources: Lists::new(count, swaps.iter().map(|&(from, to)| (to, from)).collect()),
            optional_targets: Lists::new(count, swaps),
            optional_values,
            observers: Lists::new(count, answered().filter_map(|(op, step)| Some((step.needs()?, op))).collect()),
            writers: Lists::new(count, answered().filter_map(|(op, step)| Some((step.leaves()?, op))).collect()),
            distances: vec![UNREACHABLE; count],
            reached: Vec::new(),
            ranked: Vec::new(),
        }
    }

    /// Uses an optional change. Returns false if it can be used again.
    pub fn take(&mut self, op: u32) -> bool {
        !self.is_endless[op as usize] && self.spare.remove(&spare_key(self.steps[op as usize], op))
    }

    /// Undoes [`Moves::take`].
    pub fn give_back(&mut self, op: u32) {
        self.spare.insert(spare_key(self.steps[op as usize], op));
    }

    /// Puts the moves on the stack, the best one last. Returns the number of steps that this counts as.
    pub fn list(&mut self, situation: &Situation, waiting: &[u32], reach: Reach, stack: &mut Vec<Move>) -> u64 {
        let is_placed = !waiting.contains(&situation.blocked);
        let needed = self.steps[situation.blocked as usize].needs().filter(|_| !is_placed);
        self.measure(needed, waiting, self.called_before(situation.blocked), reach);
        let mut ranked = std::mem::take(&mut self.ranked);
        let mut listing = Listing { moves: self, situation, waiting, reach, is_placed, ranked: &mut ranked };
        listing.add_swaps();
        listing.add_writes();
        if is_placed {
            ranked.push(((0, Kind::EndOfSegment, 0, 0), Move::EndHiding));
        }
        let work = ranked.len() + self.reached.len();
        let least_cost = ranked.iter().filter(|(rank, _)| rank.1 != Kind::LastSwap).map(|(rank, _)| rank.0).min();
        ranked.retain(|&((cost, kind, _, ret), chosen)| match chosen {
            Move::Now(op) | Move::Hide(op) if ret == OPEN && op < situation.recent => {
                kind != Kind::Detour && Some(cost) == least_cost
            }
            _ => true,
        });
        ranked.sort_stable_by_key(|&(rank, _)| Reverse(rank));
        stack.extend(ranked.drain(..).map(|(_, chosen)| chosen));
        self.ranked = ranked;
        work as u64
    }

    /// Finds the distance of each value from which compare-and-sets lead to the needed one.
    fn measure(&mut self, needed: Option<u32>, waiting: &[u32], called: u32, reach: Reach) {
        self.reached.drain(..).for_each(|value| self.distances[value as usize] = UNREACHABLE);
        let mut queue = VecDeque::from_iter(needed.map(|value| (value, 0)));
        while let Some((value, distance)) = queue.pop_front() {
            if self.distances[value as usize] <= distance {
                continue;
            }
            if std::mem::replace(&mut self.distances[value as usize], distance) == UNREACHABLE {
                self.reached.push(value);
            }
            for &op in waiting {
                if let Step::Swap(from, to) = self.steps[op as usize]
                    && to == value
                {
                    queue.push_front((from, distance + 1));
                }
            }
            let further = distance.saturating_add(OPTIONAL_DISTANCE).min(DISTANCE_MAX);
            for &from in self.optional_sources.of(value).iter().filter(|_| reach == Reach::Far) {
                if self.distances[from as usize] > further && self.first_spare(from, value, 0..called).is_some() {
                    queue.push_back((from, further));
                }
            }
        }
    }

    /// An operation that needs the lost value, if nothing can write that value again before the operation returns.
    pub fn starved(&self, situation: &Situation, waiting: &[u32], lost: u32) -> Option<u32> {
        let is_held = situation.value == lost || situation.phase == Phase::Hidden(lost);
        if is_held || waiting.iter().any(|&op| self.steps[op as usize].leaves() == Some(lost)) {
            return None;
        }
        let called = self.called_before(situation.blocked);
        let needy = waiting.iter().copied().filter(|&op| self.steps[op as usize].needs() == Some(lost));
        let first = needy.chain(self.observers.next(lost, called)).min_by_key(|&op| self.ops[op as usize].ret)?;
        let deadline = self.called_before(first);
        let is_written = self.writers.next(lost, called).is_some_and(|writer| writer < deadline);
        let mut sources = [ANY].iter().chain(self.optional_sources.of(lost));
        let is_supplied = is_written || sources.any(|&from| self.first_spare(from, lost, 0..deadline).is_some());
        (!is_supplied).then_some(first)
    }

    /// The moment at which the operation returns.
    pub fn called_before(&self, op: u32) -> u32 {
        self.return_moments[op as usize]
    }

    /// Whether the far moves can be more than the near ones.
    pub fn has_optional_changes(&self) -> bool {
        !self.optional_values.is_empty() || !self.optional_targets.items.is_empty()
    }

    fn first_spare(&self, from: u32, to: u32, calls: std::ops::Range<u32>) -> Option<u32> {
        self.spare.range((to, from, calls.start)..(to, from, calls.end)).next().map(|&(.., op)| op)
    }
}

/// The moves of one situation, while they are collected.
struct Listing<'l> {
    moves: &'l Moves<'l>,
    situation: &'l Situation,
    waiting: &'l [u32],
    reach: Reach,
    /// Whether a hidden segment already has the blocked operation.
    is_placed: bool,
    ranked: &'l mut Vec<(Rank, Move)>,
}

impl Listing<'_> {
    fn add_swaps(&mut self) {
        let Situation { blocked, value, phase, hideable, .. } = *self.situation;
        let (moves, called) = (self.moves, self.moves.called_before(blocked));
        // Equal changes can be exchanged only if both can be hidden, or neither.
        let (from, groups, to_move): (u32, _, fn(u32) -> Move) = match phase {
            Phase::Hidden(hidden) => (hidden, [0..hideable, 0..0], Move::Hide),
            _ => (value, [hideable..called, 0..hideable], Move::Now),
        };
        let may_stray = self.is_placed || matches!(phase, Phase::Free | Phase::Swapped);
        let optional_targets = match moves.optional_targets.of(from) {
            targets if self.reach == Reach::Far || targets.is_empty() => targets,
            _ => &moves.reached,
        };
        for calls in groups.into_iter().filter(|calls| !calls.is_empty()) {
            for op in self.candidates(from, optional_targets, calls) {
                let is_optional = moves.ops[op as usize].ret == OPEN;
                let (kind, distance) = match self.distance_after(op) {
                    _ if op == blocked => (Kind::Blocked, 0),
                    Some(distance) => (Kind::SwapOnTheWay, distance),
                    None if !may_stray => continue,
                    None if is_optional => (Kind::Detour, DISTANCE_MAX),
                    None => (Kind::LastSwap, 0),
                };
                self.add(op, kind, distance, to_move);
            }
        }
    }

    fn add_writes(&mut self) {
        let Situation { blocked, phase, hideable, .. } = *self.situation;
        if !matches!(phase, Phase::Free | Phase::Swapped) {
            return;
        }
        let moves = self.moves;
        let optional_values = match moves.steps[blocked as usize] {
            Step::IsNot(_) if self.reach == Reach::Far => &moves.optional_values[..],
            Step::IsNot(_) => &[OTHER],
            _ => &moves.reached,
        };
        self.add_writes_among(optional_values, moves.called_before(blocked), Kind::EndOfSegment, Move::Now);
        if phase == Phase::Free && blocked < hideable {
            let kind = if self.prefers_hiding() { Kind::PreferredHiding } else { Kind::Hiding };
            self.add_writes_among(optional_values, hideable, kind, Move::Hide);
        }
    }

    fn add_writes_among(&mut self, optional_values: &[u32], called: u32, kind: Kind, to_move: fn(u32) -> Move) {
        let blocked = self.situation.blocked;
        if let Step::Set(_) = self.moves.steps[blocked as usize] {
            return self.add(blocked, kind, 0, to_move);
        }
        for op in self.candidates(ANY, optional_values, 0..called) {
            if let Some(distance) = self.distance_after(op) {
                self.add(op, kind, distance, to_move);
            }
        }
    }

    fn add(&mut self, op: u32, kind: Kind, distance: u32, to_move: fn(u32) -> Move) {
        let ret = self.moves.ops[op as usize].ret;
        let optional_changes = distance / OPTIONAL_DISTANCE + u32::from(ret == OPEN);
        self.ranked.push(((optional_changes, kind, distance, ret), to_move(op)));
    }

    /// Of the changes with these numbers that need `from`, the one of each class that returns first. An optional change
    /// must leave one of `optional_targets`.
    fn candidates(&self, from: u32, optional_targets: &[u32], calls: std::ops::Range<u32>) -> Vec<u32> {
        let Moves { steps, ops, .. } = self.moves;
        let mut found: Vec<u32> = Vec::new();
        for &op in self.waiting {
            let step = steps[op as usize];
            if ops[op as usize].is_read || step.needs().unwrap_or(ANY) != from || !calls.contains(&op) {
                continue;
            }
            match found.iter_mut().find(|other| steps[**other as usize] == step) {
                Some(other) if ops[op as usize].ret < ops[*other as usize].ret => *other = op,
                Some(_) => {}
                None => found.push(op),
            }
        }
        let answered = found.len();
        for &to in optional_targets {
            if !found[..answered].iter().any(|&op| steps[op as usize].leaves() == Some(to)) {
                found.extend(self.moves.first_spare(from, to, calls.clone()));
            }
        }
        found
    }

    /// `None` if the change does not lead to the blocked operation.
    fn distance_after(&self, op: u32) -> Option<u32> {
        let value = self.moves.steps[op as usize].leaves()?;
        match self.moves.steps[self.situation.blocked as usize] {
            Step::IsNot(refused) if !self.is_placed => Some(if value == refused { OPTIONAL_DISTANCE } else { 0 }),
            _ => Some(self.moves.distances[value as usize]).filter(|&distance| distance != UNREACHABLE),
        }
    }

    /// Whether the current value is needed sooner than the value that the blocked operation would leave.
    fn prefers_hiding(&self) -> bool {
        let Situation { blocked, value, hideable, .. } = *self.situation;
        let step = self.moves.steps[blocked as usize];
        let Some(new_value) = step.leaves().or(step.needs()) else { return true };
        let needs_new_value = |&op: &u32| op >= hideable && self.moves.steps[op as usize].needs() == Some(new_value);
        let called = self.moves.called_before(blocked);
        let next_need = |value: u32| self.moves.observers.next(value, called).unwrap_or(OPEN);
        !self.waiting.iter().any(needs_new_value) && next_need(value) < next_need(new_value)
    }
}

/// An ascending list of numbers for each value.
struct Lists {
    /// Where the list of each value begins, and where the last one ends.
    bounds: Vec<u32>,
    items: Vec<u32>,
}

impl Lists {
    fn new(value_count: usize, mut pairs: Vec<(u32, u32)>) -> Lists {
        pairs.sort_stable();
        let mut bounds = vec![0; value_count + 1];
        pairs.iter().for_each(|&(value, _)| bounds[value as usize + 1] += 1);
        for value in 0..value_count {
            bounds[value + 1] += bounds[value];
        }
        Lists { bounds, items: pairs.into_iter().map(|(_, item)| item).collect() }
    }

    fn of(&self, value: u32) -> &[u32] {
        &self.items[self.bounds[value as usize] as usize..self.bounds[value as usize + 1] as usize]
    }

    /// The first item of the value's list that is at least `least`.
    fn next(&self, value: u32, least: u32) -> Option<u32> {
        let list = self.of(value);
        list.get(list.partition_point(|&item| item < least)).copied()
    }
}

fn spare_key(step: Step, op: u32) -> (u32, u32, u32) {
    (step.leaves().expect("invariant: a register has no optional reads"), step.needs().unwrap_or(ANY), op)
}

/// The value that a write needs.
const ANY: u32 = u32::MAX;

/// The distance of a value that does not lead to the needed one.
const UNREACHABLE: u32 = u32::MAX;

/// Longer distances count as this one.
const DISTANCE_MAX: u32 = u32::MAX / 2;

/// The distance across one optional compare-and-set. One that returns counts 1.
const OPTIONAL_DISTANCE: u32 = 4096;

/// The number of equal optional changes from which [`Mode::Generous`] does not count them.
const ENDLESS_MIN: usize = 3;
