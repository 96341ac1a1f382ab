//! The file operations that raise the recovery point, which a driver carries out beside those of the [`FileQueue`].
//!
//! Both drivers use this queue, so the simulator tests the same orders that the server allows.
//!
//! **Invariants**
//! - A raise that has begun is finished before the next one begins.
//! - An operation of the [`FileQueue`] that [writes the recovery point](BackgroundQueue::must_finish_before) waits until this
//!   queue is empty and its last operation is complete. Otherwise an old raise could undo the lowering for a truncation.
//!
//! [`FileQueue`]: crate::log::FileQueue

use std::collections::VecDeque;

use crate::log::file::Replaced;
use crate::log::{FileName, FileOp};

/// The raises of one incarnation that are not complete.
#[derive(Debug, Default)]
pub(crate) struct BackgroundQueue {
    /// The remaining operations of the raise that has begun.
    begun: VecDeque<FileOp>,
    /// The newest raise after it.
    waiting: Vec<FileOp>,
}

impl BackgroundQueue {
    /// Adds a raise. It replaces a raise that still waits, so a slow disk builds up no backlog.
    pub fn push(&mut self, raise: Vec<FileOp>) {
        self.waiting = raise;
    }

    /// Takes the next operation.
    pub fn take(&mut self) -> Option<FileOp> {
        if self.begun.is_empty() {
            self.begun.extend(self.waiting.drain(..));
        }
        self.begun.pop_front()
    }

    /// Whether no operation is left to take.
    pub fn is_empty(&self) -> bool {
        self.begun.is_empty() && self.waiting.is_empty()
    }

    /// Whether all raises must be complete before this operation of the ordinary queue.
    pub fn must_finish_before(op: &FileOp) -> bool {
        matches!(op, FileOp::Write { file: FileName::Temporary(Replaced::RecoveryPoint), .. })
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    fn raise(point: &str) -> Vec<FileOp> {
        let mut operations = Vec::new();
        Replaced::RecoveryPoint.replace(point.to_owned(), &mut operations);
        operations
    }

    #[test]
    fn a_raise_that_has_begun_is_finished_and_only_the_newest_one_follows() {
        let mut queue = BackgroundQueue::default();
        queue.push(raise("10"));
        let first = queue.take();
        queue.push(raise("20"));
        queue.push(raise("30"));
        let taken: Vec<FileOp> = first.into_iter().chain(std::iter::from_fn(|| queue.take())).collect();
        assert_eq!(taken, [raise("10"), raise("30")].concat());
        assert!(queue.is_empty());
    }

    #[test]
    fn only_the_first_operation_of_a_lowering_waits() {
        let waits =
            |operations: Vec<FileOp>| Vec::from_iter(operations.iter().map(BackgroundQueue::must_finish_before));
        assert_eq!(waits(raise("5")), [true, false, false, false]);
        let mut other = Vec::new();
        Replaced::QuorumState.replace(String::new(), &mut other);
        assert_eq!(waits(other), [false; 4]);
    }
}
