//! The tasks that a search has yet to do, and which of them comes next.
//!
//! The choice decides only how soon an order is found. A search that is stuck can go back, or use an open operation, or
//! two, and each of these can take exponential time in vain. So they take turns. The *level* of a task is the number of
//! open operations that its order has used since it last got further than all others. Each level gets a share of the
//! steps, and continues its furthest order.

use std::cmp::Reverse;
use std::collections::BinaryHeap;

use crate::history::own_model::nodes::NodeId;
use crate::history::own_model::plan::Rank;

/// The operations to try after a node.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub(super) enum Move {
    Open,
    /// The pending operations that are not blocked.
    Concurrent,
    Blocked,
}

/// Of two tasks of a level, the greater one comes first.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub(super) struct Task {
    pub blocked: Rank,
    /// An order that has placed fewer operations ahead of their returns leaves more choices.
    pub pending_changes: u32,
    pub next: Move,
    pub node: Reverse<NodeId>,
}

/// The tasks by level.
#[derive(Default)]
pub(super) struct Agenda {
    levels: Vec<Level>,
}

#[derive(Default)]
struct Level {
    tasks: BinaryHeap<Task>,
    /// The steps of its tasks since the search last got further.
    steps: u64,
}

impl Agenda {
    /// Adds a task to a level.
    pub fn push(&mut self, level: usize, task: Task) {
        if self.levels.len() <= level {
            self.levels.resize_with(level + 1, Level::default);
        }
        self.levels[level].tasks.push(task);
    }

    /// The next task, with its level.
    pub fn pop(&mut self) -> Option<(usize, Task)> {
        let cost = |(number, level): &(usize, &mut Level)| match *number as u64 {
            0 => level.steps,
            number => (level.steps + HEAD_START_STEPS).saturating_mul(number * number),
        };
        let waiting = self.levels.iter_mut().enumerate().filter(|(_, level)| !level.tasks.is_empty());
        let (number, level) = waiting.min_by_key(cost)?;
        Some((number, level.tasks.pop()?))
    }

    /// Counts the steps of a task of this level.
    pub fn charge(&mut self, level: usize, steps: u64) {
        self.levels[level].steps += steps;
    }

    /// Gives the first turn to the orders without further open operations.
    pub fn on_progress(&mut self) {
        self.levels.iter_mut().for_each(|level| level.steps = 0);
    }

    /// The memory of the tasks.
    pub fn bytes(&self) -> usize {
        self.levels.iter().map(|level| level.tasks.capacity() * size_of::<Task>()).sum()
    }
}

/// The steps in which a stuck search tries to do without open operations. A needless use may cost much later on.
const HEAD_START_STEPS: u64 = 64;
