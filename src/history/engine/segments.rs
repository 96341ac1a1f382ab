//! A search for registers that does not try the subsets of concurrent writes.
//!
//! An order falls into *segments*: a write, and the compare-and-sets and reads up to the next write. A whole segment
//! can stand just before any write, and no later operation can tell. So the search need not decide, when it places a
//! write, which other writes came just before. It remembers which operations had been called at its latest write. When
//! one of these is blocked, the search may still *hide* a segment of them before that write. A blocked write thus has
//! two choices: now, or hidden.
//!
//! The rest is as in [`super::search`]: choices are made only at a blocked return, reads take their places at once, and
//! of equal operations the one that returns first comes first. `segment_moves` lists the choices.
//!
//! A state covers another one at the same place if it has placed more reads, can hide more operations, and has used
//! fewer optional ones. The search ignores ties.

use hashbrown::HashTable;

use crate::history::engine::bits::Bits;
use crate::history::engine::plan::Plan;
use crate::history::engine::search::{Found, Object, Op, SearchCost};
use crate::history::engine::segment_moves::{Mode, Move, Moves, Phase, Reach, Situation};
use crate::history::engine::uses::{UsedSet, Uses};
use crate::history::engine::{Budget, Exhausted};
use crate::history::model::register::{Register, Step};
use crate::history::objects::{OPEN, mix};

/// A search that can be interrupted and continued.
pub(super) trait Resumable {
    /// Searches on. Returns `None` after `patience` steps in which it got no further than before. A blocked search has
    /// no prefix.
    fn resume(&mut self, patience: u64, budget: &Budget<'_>) -> Option<Found>;
    /// Orders got stuck at the returns of some operations. Of these, the one that returns last.
    fn stuck(&self) -> Option<u32>;
    /// The cost so far.
    fn effort(&self) -> SearchCost;
}

/// `None` if too many operations are under way at once.
pub(super) fn begin<'s>(register: &'s Register, ops: &'s [Op], mode: Mode) -> Option<Box<dyn Resumable + 's>> {
    let plan = Plan::new(ops);
    match plan.width {
        0..=64 => Some(Box::new(Search::<1>::new(register, ops, plan, mode))),
        65..=256 => Some(Box::new(Search::<4>::new(register, ops, plan, mode))),
        257..=2048 => Some(Box::new(Search::<32>::new(register, ops, plan, mode))),
        _ => None,
    }
}

#[derive(Clone, Copy)]
struct State<const N: usize> {
    /// The next event to pass.
    at: u32,
    value: u32,
    phase: Phase,
    /// Operations with lower numbers had been called at the latest write.
    hideable: u32,
    /// Slots of the reads under way that have no place.
    reads: Bits<N>,
    /// The same for changes.
    changes: Bits<N>,
    used: UsedSet,
}

struct Node<const N: usize> {
    state: State<N>,
    /// The previous node at the same place, or [`OPEN`].
    previous: u32,
}

/// A state whose moves are being tried.
struct Frame {
    node: u32,
    /// The length of the path at that state.
    path: u32,
    /// Where its moves begin on the stack.
    first_move: u32,
    reach: Reach,
}

#[derive(Clone, Copy)]
enum Placed {
    Now(u32),
    Hidden(u32),
}

struct Search<'s, const N: usize> {
    steps: &'s [Step],
    ops: &'s [Op],
    plan: Plan,
    mode: Mode,
    moves: Moves<'s>,
    /// The initial values that are still to be tried.
    starts: Vec<u32>,
    now: State<N>,
    /// Slot → operation.
    under_way: Vec<u32>,
    /// The operations under way that have no place.
    waiting: Vec<u32>,
    path: Vec<Placed>,
    frames: Vec<Frame>,
    stack: Vec<Move>,
    nodes: Vec<Node<N>>,
    /// The latest node of each place.
    table: HashTable<u32>,
    uses: Uses,
    steps_taken: u64,
    furthest: u32,
    stuck: Option<u32>,
}

impl<const N: usize> Resumable for Search<'_, N> {
    fn resume(&mut self, patience: u64, budget: &Budget<'_>) -> Option<Found> {
        let (mut progress_at, mut next_look) = (self.steps_taken, self.steps_taken);
        loop {
            if self.steps_taken > budget.steps_max {
                return Some(Found::Undecided(Exhausted::Steps));
            }
            if self.steps_taken >= next_look {
                next_look = self.steps_taken + STEPS_PER_LOOK;
                if self.effort().bytes > budget.bytes_max {
                    return Some(Found::Undecided(Exhausted::Memory));
                }
                if (budget.is_over)() {
                    return Some(Found::Undecided(Exhausted::Time));
                }
            }
            if self.steps_taken - progress_at > patience {
                return None;
            }
            let Some(lost) = self.next_state() else {
                let op = self.stuck.expect("invariant: every start was stuck at a return");
                return Some(Found::Blocked { op, prefix: Vec::new() });
            };
            if !self.pass_events() {
                return Some(Found::Order(self.order()));
            }
            if self.now.at > self.furthest {
                (self.furthest, progress_at) = (self.now.at, self.steps_taken);
            }
            self.open_frame(lost);
        }
    }

    fn stuck(&self) -> Option<u32> {
        self.stuck
    }

    fn effort(&self) -> SearchCost {
        let states = self.nodes.capacity() * size_of::<Node<N>>() + self.table.allocation_size();
        let frames = self.frames.capacity() * size_of::<Frame>() + self.stack.capacity() * size_of::<Move>();
        let path = self.path.capacity() * size_of::<Placed>();
        SearchCost { steps: self.steps_taken, bytes: (states + frames + path) as u64 + self.uses.bytes() }
    }
}

impl<'s, const N: usize> Search<'s, N> {
    fn new(register: &'s Register, ops: &'s [Op], plan: Plan, mode: Mode) -> Search<'s, N> {
        Search {
            steps: register.steps(),
            ops,
            moves: Moves::new(register, ops, mode),
            starts: register.starts(),
            now: State::start(0),
            under_way: vec![0; plan.width],
            plan,
            mode,
            waiting: Vec::new(),
            path: Vec::new(),
            frames: Vec::new(),
            stack: Vec::new(),
            nodes: Vec::new(),
            table: HashTable::new(),
            uses: Uses::new(ops.len()),
            steps_taken: 0,
            furthest: 0,
            stuck: None,
        }
    }

    /// Makes the next move that is left, or takes the next start. Returns the value that the move may have lost.
    fn next_state(&mut self) -> Option<u32> {
        self.steps_taken += 1;
        while let Some(frame) = self.frames.last_mut() {
            let (state, path) = (self.nodes[frame.node as usize].state, frame.path as usize);
            if self.stack.len() > frame.first_move as usize {
                let chosen = self.stack.pop()?;
                self.go_back_to(state, path);
                return Some(self.make(chosen));
            }
            if frame.reach == Reach::Near && self.moves.has_optional_changes() {
                frame.reach = Reach::Far;
                self.go_back_to(state, path);
                self.list_waiting();
                let situation = self.situation();
                self.steps_taken += self.moves.list(&situation, &self.waiting, Reach::Far, &mut self.stack);
            } else {
                self.frames.pop();
            }
        }
        let value = self.starts.pop()?;
        self.go_back_to(State::start(value), 0);
        Some(value)
    }

    fn go_back_to(&mut self, state: State<N>, path: usize) {
        for &event in self.plan.events[state.at as usize..self.now.at as usize].iter().rev() {
            if event & 1 == 1 {
                self.under_way[usize::from(self.plan.slots[event as usize >> 1])] = event >> 1;
            }
        }
        self.uses.go_back_to(state.used, |op| self.moves.give_back(op));
        self.path.truncate(path);
        self.now = state;
    }

    /// Returns the value that the move has replaced.
    fn make(&mut self, chosen: Move) -> u32 {
        let replaced = if let Phase::Hidden(value) = self.now.phase { value } else { self.now.value };
        let (op, is_hidden) = match chosen {
            Move::Now(op) => (op, false),
            Move::Hide(op) => (op, true),
            Move::EndHiding => {
                self.now.phase = Phase::Free;
                return replaced;
            }
        };
        if self.ops[op as usize].ret != OPEN {
            self.now.changes.clear(self.slot(op));
        } else if self.moves.take(op) {
            self.now.used = self.uses.add(op);
        }
        let step = self.steps[op as usize];
        let value = step.leaves().expect("invariant: a move is a change");
        if is_hidden {
            self.now.phase = Phase::Hidden(value);
            self.path.push(Placed::Hidden(op));
            self.take_reads(value, self.now.hideable, Placed::Hidden);
            return replaced;
        }
        if let Step::Set(_) = step {
            (self.now.phase, self.now.hideable) = (Phase::Written, self.moves.called_before(self.blocked()));
        } else if self.now.phase == Phase::Free {
            self.now.phase = Phase::Swapped;
        }
        self.now.value = value;
        self.path.push(Placed::Now(op));
        self.take_reads(value, OPEN, Placed::Now);
        replaced
    }

    /// Places the waiting reads with numbers below `end` that the value permits.
    fn take_reads(&mut self, value: u32, end: u32, placed: fn(u32) -> Placed) {
        for slot in self.now.reads.without(&Bits::EMPTY) {
            let op = self.under_way[slot];
            if op < end && self.is_read_of(op, value) {
                self.now.reads.clear(slot);
                self.path.push(placed(op));
            }
        }
    }

    fn is_read_of(&self, op: u32, value: u32) -> bool {
        match self.steps[op as usize] {
            Step::Is(seen) => seen == value,
            Step::IsNot(refused) => refused != value,
            Step::Set(_) | Step::Swap(..) => false,
        }
    }

    /// Passes events until a return is blocked. Returns false after the last event.
    fn pass_events(&mut self) -> bool {
        if let Phase::Hidden(_) = self.now.phase {
            return true;
        }
        while let Some(&event) = self.plan.events.get(self.now.at as usize) {
            let (op, is_return) = (event >> 1, event & 1 == 1);
            let slot = self.slot(op);
            if is_return && (self.now.reads.has(slot) || self.now.changes.has(slot)) {
                return true;
            }
            if !is_return {
                self.under_way[slot] = op;
                match self.ops[op as usize].is_read {
                    true if self.is_read_of(op, self.now.value) => self.path.push(Placed::Now(op)),
                    true => self.now.reads.set(slot),
                    false => self.now.changes.set(slot),
                }
            }
            self.now.phase = Phase::Free;
            self.now.at += 1;
        }
        false
    }

    fn open_frame(&mut self, lost: u32) {
        self.note_stuck(self.blocked());
        self.list_waiting();
        let situation = self.situation();
        if let Some(starved) = self.moves.starved(&situation, &self.waiting, lost) {
            return self.note_stuck(starved);
        }
        let Some(node) = self.remember(situation.recent) else { return };
        let (path, first_move) = (self.path.len() as u32, self.stack.len() as u32);
        self.frames.push(Frame { node, path, first_move, reach: Reach::Near });
        self.steps_taken += self.moves.list(&situation, &self.waiting, Reach::Near, &mut self.stack);
    }

    /// Keeps the current state. `None` if a known state covers it. Optional changes before `recent` do not count.
    fn remember(&mut self, recent: u32) -> Option<u32> {
        let (now, nodes) = (&self.now, &mut self.nodes);
        let (added, mut previous) = (nodes.len() as u32, OPEN);
        let latest = self.table.find_mut(now.hash(), |&node| nodes[node as usize].state.is_at_place_of(now));
        if let Some(latest) = latest {
            let mut known = *latest;
            while let Some(Node { state, previous }) = nodes.get(known as usize) {
                self.steps_taken += 1;
                let is_as_free = state.hideable >= now.hideable && state.reads.is_within(&now.reads);
                if is_as_free && self.uses.includes_from(recent, state.used) {
                    return None;
                }
                known = *previous;
            }
            previous = std::mem::replace(latest, added);
        } else {
            self.table.insert_unique(now.hash(), added, |&node| nodes[node as usize].state.hash());
        }
        nodes.push(Node { state: *now, previous });
        Some(added)
    }

    fn list_waiting(&mut self) {
        let slots = self.now.changes.without(&Bits::EMPTY).chain(self.now.reads.without(&Bits::EMPTY));
        self.waiting.clear();
        self.waiting.extend(slots.map(|slot| self.under_way[slot]));
    }

    fn note_stuck(&mut self, op: u32) {
        if self.stuck.is_none_or(|stuck| self.ops[stuck as usize].ret < self.ops[op as usize].ret) {
            self.stuck = Some(op);
        }
    }

    fn situation(&self) -> Situation {
        let State { value, phase, hideable, .. } = self.now;
        let blocked = self.blocked();
        let horizon = if self.mode == Mode::Thrifty { self.plan.width as u32 * RECENT_PER_SLOT } else { u32::MAX };
        Situation { blocked, value, phase, hideable, recent: self.moves.called_before(blocked).saturating_sub(horizon) }
    }

    fn blocked(&self) -> u32 {
        self.plan.events[self.now.at as usize] >> 1
    }

    fn slot(&self, op: u32) -> usize {
        usize::from(self.plan.slots[op as usize])
    }

    /// The path, with each hidden operation before the write that hides it.
    fn order(&self) -> Vec<u32> {
        let (mut order, mut segment) = (Vec::with_capacity(self.path.len()), Vec::new());
        for &placed in &self.path {
            match placed {
                Placed::Hidden(op) => order.push(op),
                Placed::Now(op) => {
                    if let Step::Set(_) = self.steps[op as usize] {
                        order.append(&mut segment);
                    }
                    segment.push(op);
                }
            }
        }
        order.append(&mut segment);
        order
    }
}

impl<const N: usize> State<N> {
    fn start(value: u32) -> State<N> {
        let (reads, changes) = (Bits::EMPTY, Bits::EMPTY);
        State { at: 0, value, phase: Phase::Free, hideable: 0, reads, changes, used: UsedSet::EMPTY }
    }

    fn is_at_place_of(&self, other: &State<N>) -> bool {
        (self.at, self.value, self.phase) == (other.at, other.value, other.phase) && self.changes == other.changes
    }

    fn hash(&self) -> u64 {
        let phase = match self.phase {
            Phase::Free => 0,
            Phase::Swapped => 1,
            Phase::Written => 2,
            Phase::Hidden(value) => 3 + u64::from(value),
        };
        let place = mix(mix(0, u64::from(self.at) << 32 | u64::from(self.value)), phase);
        self.changes.words().iter().fold(place, |hash, &word| mix(hash, word))
    }
}

/// In [`Mode::Thrifty`], so many of the latest calls are recent for each operation that can be under way at once.
const RECENT_PER_SLOT: u32 = 4;

/// The steps between two looks at the memory and at the caller's clock.
const STEPS_PER_LOOK: u64 = 1024;
