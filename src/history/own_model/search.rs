//! Looks for an order of the operations that the model accepts.
//!
//! The search gives an operation its place just in time, when a return is blocked (Lowe, "Testing for
//! linearizability"). Three exchanges keep the choices few:
//!
//! 1. A read-only operation takes its place as soon as the state permits it.
//! 2. Of equal pending operations, the one that returns first comes first. Of equal open ones, the one invoked first.
//! 3. A node covers those that differ only in having used more open operations.
//!
//! A search can pause, and continue later.

use std::cmp::Reverse;

use crate::history::engine::{Budget, Exhausted};
use crate::history::own_model::agenda::{Agenda, Move, Task};
use crate::history::own_model::nodes::{NodeId, Nodes, OpenUse, Position};
use crate::history::own_model::plan::{Plan, Rank};
use crate::history::own_model::used::NONE_USED;
use crate::history::own_model::{Call, Placed, State, Stop, Transitions};

/// The order that a search looks for.
#[derive(Clone, Copy)]
pub(super) struct Goal<'g> {
    pub plan: &'g Plan<'g>,
    /// The number of returns that the order must pass.
    pub returns: Rank,
    /// By rank: whether the order may leave the operation out. Ranks beyond the end are needed.
    pub is_optional: &'g [bool],
}

/// The result of a search that has ended.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum Found {
    Order,
    NoOrder,
}

/// A search under way.
pub(super) struct Search<'g> {
    goal: Goal<'g>,
    open_use: OpenUse,
    nodes: Nodes,
    agenda: Agenda,
    /// The most returns that an order has passed, and the first node that did.
    furthest: Option<(Rank, NodeId)>,
    /// The questions to the model.
    questions: u64,
    /// The number of steps at which it looks at the clock and at its memory again.
    next_look: u64,
}

/// The surroundings of one task.
struct Turn<'t> {
    model: &'t mut dyn Transitions,
    budget: &'t Budget<'t>,
    parent: Option<NodeId>,
    level: usize,
}

impl<'g> Search<'g> {
    /// A search that has not asked the model yet.
    pub fn new(goal: Goal<'g>, open_use: OpenUse) -> Search<'g> {
        let (nodes, agenda) = (Nodes::new(open_use), Agenda::default());
        Search { goal, open_use, nodes, agenda, furthest: None, questions: 0, next_look: 0 }
    }

    /// Searches on. `None` is a pause, because it has made [`Budget::steps_max`] steps since its beginning.
    pub fn run(&mut self, model: &mut dyn Transitions, budget: &Budget<'_>) -> Result<Option<Found>, Stop> {
        if self.furthest.is_none() {
            let start = Position { state: model.initial(), pending: Vec::new(), invoked: 0, used: NONE_USED };
            self.reach(&mut Turn { model, budget, parent: None, level: 0 }, start, None)?;
        }
        while self.passed() < self.goal.returns {
            let steps_before = self.steps();
            if steps_before >= budget.steps_max {
                return Ok(None);
            }
            let Some((level, task)) = self.agenda.pop() else { return Ok(Some(Found::NoOrder)) };
            let Some(position) = self.nodes.position(task.node.0) else { continue };
            let passed_before = self.passed();
            let turn = &mut Turn { model, budget, parent: Some(task.node.0), level };
            match task.next {
                Move::Blocked => self.try_blocked(turn, &position)?,
                Move::Concurrent => self.try_concurrent(turn, &position)?,
                Move::Open => self.try_open(turn, &position)?,
            }
            self.agenda.charge(level, self.steps() - steps_before);
            if self.passed() > passed_before {
                self.agenda.on_progress();
            }
        }
        Ok(Some(Found::Order))
    }

    /// The most returns that an order has passed. This is the rank of the operation at which that order is stuck.
    pub fn passed(&self) -> Rank {
        self.furthest.map_or(0, |(passed, _)| passed)
    }

    /// The order that has passed the most returns.
    pub fn longest_order(&self) -> Vec<Placed> {
        self.furthest.map_or(Vec::new(), |(_, node)| self.nodes.order(node))
    }

    /// Its work so far: the questions to the model, and the comparisons of nodes.
    pub fn steps(&self) -> u64 {
        self.questions + self.nodes.comparisons / COMPARISONS_PER_STEP
    }

    /// Its memory, without that of the model.
    pub fn bytes(&self) -> u64 {
        (self.nodes.bytes() + self.agenda.bytes()) as u64
    }

    fn try_blocked(&mut self, turn: &mut Turn<'_>, position: &Position) -> Result<(), Stop> {
        let blocked = position.pending[0];
        if !self.goal.plan.call(blocked).is_read_only {
            self.try_pending(turn, position, 0)?;
        }
        if self.is_optional(blocked) {
            self.reach(turn, self.without_pending(position, 0), None)?;
        }
        Ok(())
    }

    fn try_concurrent(&mut self, turn: &mut Turn<'_>, position: &Position) -> Result<(), Stop> {
        let plan = self.goal.plan;
        for (place, &rank) in position.pending.iter().enumerate().skip(1) {
            let is_equal =
                |&other: &Rank| plan.are_equal(other, rank) && self.is_optional(other) == self.is_optional(rank);
            let call = plan.call(rank);
            if !call.is_read_only && !self.waits(call, position) && !position.pending[..place].iter().any(is_equal) {
                self.try_pending(turn, position, place)?;
            }
        }
        Ok(())
    }

    fn try_pending(&mut self, turn: &mut Turn<'_>, position: &Position, place: usize) -> Result<(), Stop> {
        let index = self.goal.plan.index(position.pending[place]);
        for state in self.ask(turn, position.state, index)? {
            self.reach(turn, Position { state, ..self.without_pending(position, place) }, Some(index))?;
        }
        Ok(())
    }

    fn try_open(&mut self, turn: &mut Turn<'_>, position: &Position) -> Result<(), Stop> {
        let plan = self.goal.plan;
        let is_invoked = |&index: &usize| plan.is_invoked_before(&plan.calls[index], position.pending[0]);
        let groups = &plan.open_groups[..plan.open_groups.partition_point(|group| is_invoked(&group[0]))];
        let used_counts = match self.open_use {
            OpenUse::Once => self.nodes.sets.counts(position.used, groups.len()),
            OpenUse::Repeated => {
                let invoked: usize = groups.iter().map(|group| group.partition_point(is_invoked)).sum();
                if self.nodes.sets.size(position.used) as usize >= invoked {
                    return Ok(());
                }
                vec![0; groups.len()]
            }
        };
        for (number, (group, used_count)) in groups.iter().zip(used_counts).enumerate() {
            let unused = group.get(used_count).copied().filter(is_invoked);
            let Some(index) = unused.filter(|&index| !self.waits(&plan.calls[index], position)) else { continue };
            for state in self.ask(turn, position.state, index)?.into_iter().filter(|&state| state != position.state) {
                let used = self.nodes.sets.with(position.used, number);
                self.reach(turn, Position { state, used, ..position.clone() }, Some(index))?;
            }
        }
        Ok(())
    }

    /// Adds the node that follows from a move, with its tasks. `call` is the operation that the move has placed.
    fn reach(&mut self, turn: &mut Turn<'_>, mut position: Position, call: Option<usize>) -> Result<(), Stop> {
        let mut placed = Vec::from_iter(call.map(|index| index as u32));
        self.settle(turn, &mut position, &mut placed)?;
        let Some(node) = self.nodes.insert(&position, turn.parent, &placed) else { return Ok(()) };
        let plan = self.goal.plan;
        let blocked = position.pending.first().copied().unwrap_or(plan.returns());
        let is_furthest = self.furthest.is_none_or(|(passed, _)| blocked > passed);
        if is_furthest {
            self.furthest = Some((blocked, node));
        }
        let level = if is_furthest { 0 } else { turn.level };
        let pending_changes = position.pending.iter().filter(|&&rank| !plan.call(rank).is_read_only).count() as u32;
        let task = |next| Task { blocked, pending_changes, next, node: Reverse(node) };
        self.agenda.push(level, task(Move::Blocked));
        if position.pending.len() > 1 {
            self.agenda.push(level, task(Move::Concurrent));
        }
        if !plan.open_groups.is_empty() {
            self.agenda.push(level + 1, task(Move::Open));
        }
        Ok(())
    }

    /// Places the read-only operations that the state permits, and invokes operations until a return is blocked.
    fn settle(&mut self, turn: &mut Turn<'_>, position: &mut Position, placed: &mut Vec<u32>) -> Result<(), Stop> {
        let plan = self.goal.plan;
        // A predecessor has the lower rank, so one pass is enough.
        let mut place = 0;
        while let Some(&rank) = position.pending.get(place) {
            if self.is_permitted_read(turn, position, rank)? {
                placed.push(plan.index(rank) as u32);
                *position = self.without_pending(position, place);
            } else {
                place += 1;
            }
        }
        while let Some(&rank) = plan.by_invocation.get(position.invoked as usize) {
            let call = plan.call(rank);
            if position.pending.first().is_some_and(|&blocked| !plan.is_invoked_before(call, blocked)) {
                break;
            }
            position.invoked += 1;
            if call.is_read_only && self.is_optional(rank) {
                continue;
            }
            if self.is_permitted_read(turn, position, rank)? {
                placed.push(plan.index(rank) as u32);
            } else {
                position.pending.insert(position.pending.partition_point(|&other| other < rank), rank);
            }
        }
        Ok(())
    }

    fn is_permitted_read(&mut self, turn: &mut Turn<'_>, position: &Position, rank: Rank) -> Result<bool, Stop> {
        let call = self.goal.plan.call(rank);
        let is_ready = call.is_read_only && !self.waits(call, position);
        Ok(is_ready && !self.ask(turn, position.state, self.goal.plan.index(rank))?.is_empty())
    }

    fn without_pending(&self, position: &Position, place: usize) -> Position {
        let mut next = position.clone();
        next.pending.remove(place);
        if place == 0 && self.open_use == OpenUse::Repeated {
            next.used = NONE_USED;
        }
        next
    }

    /// Whether a call must follow an operation that has no place yet.
    fn waits(&self, call: &Call, position: &Position) -> bool {
        let predecessor = call.predecessor.and_then(|index| self.goal.plan.rank(index));
        predecessor.is_some_and(|rank| !self.is_optional(rank) && position.pending.contains(&rank))
    }

    fn is_optional(&self, rank: Rank) -> bool {
        self.goal.is_optional.get(rank as usize) == Some(&true)
    }

    /// The states after a call.
    fn ask(&mut self, turn: &mut Turn<'_>, state: State, index: usize) -> Result<Vec<State>, Stop> {
        if self.steps() >= self.next_look {
            self.next_look = self.steps() + STEPS_PER_LOOK;
            if (turn.budget.is_over)() {
                return Err(Stop::Exhausted(Exhausted::Time));
            }
            if self.bytes() + turn.model.bytes() > turn.budget.bytes_max || self.nodes.is_full() {
                return Err(Stop::Exhausted(Exhausted::Memory));
            }
        }
        self.questions += 1;
        let mut after = Vec::new();
        turn.model.step(state, self.goal.plan.calls[index].class, &mut after)?;
        Ok(after)
    }
}

/// The steps between two looks at the clock and at the memory.
const STEPS_PER_LOOK: u64 = 32;

/// So many comparisons of used operations take about as long as a step.
const COMPARISONS_PER_STEP: u64 = 4;
