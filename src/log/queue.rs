//! The order in which a driver carries out file operations: one after another, with one exception.
//!
//! If several appends wait, all their writes may go first, followed by a single sync (group commit). Both drivers use
//! this queue, so the simulator tests the same order that the server uses.
//!
//! ```text
//!  waiting   Write f   Sync f ▸a   Write f   Write f   Sync f ▸b   Rename …
//!  becomes   Write f   Write f   Write f   Sync f ▸b   Rename …          b completes a, too (R1)
//! ```
//!
//! Only appends to one file at the *head* of the queue are merged, and only once, when the first write is taken. An
//! append that arrives later waits for the next merge, so a sync is never delayed for ever. A merge ends when its writes
//! reach 4 MiB (`MERGED_BYTES_MAX`), because a leader steps down if its disk completes nothing for long.
//!
//! **Invariants** (for the queue of one incarnation)
//! - The numbers of completed disk operations ascend.
//! - Only merged syncs are dropped, and the remaining sync completes the highest of them.

use std::collections::VecDeque;

use bytes::Bytes;

use crate::log::{DiskSeq, FileName, FileOp};

/// A file operation, and the disk operation that it completes.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct QueuedOp {
    /// The file operation.
    pub op: FileOp,
    /// The disk operation to report with `DiskDone` afterwards.
    pub completes: Option<DiskSeq>,
}

/// File operations that wait for the disk. Each incarnation has its own queue.
#[derive(Debug, Default)]
pub struct FileQueue {
    waiting: VecDeque<QueuedOp>,
    /// How many operations at the head are already merged.
    merged: usize,
    pushed: Option<DiskSeq>,
    taken: Option<DiskSeq>,
}

impl FileQueue {
    /// Adds an operation at the end.
    pub fn push(&mut self, op: QueuedOp) {
        if let Some(seq) = op.completes {
            assert!(self.pushed < Some(seq), "disk operations complete in order: {seq:?} after {:?}", self.pushed);
            self.pushed = Some(seq);
        }
        self.waiting.push_back(op);
    }

    /// Takes the next operation, and merges the syncs of appends to the same file.
    #[expect(clippy::should_implement_trait, reason = "a queue that fills again is no iterator")]
    pub fn next(&mut self) -> Option<QueuedOp> {
        if self.merged == 0 {
            self.merge();
        }
        self.merged = self.merged.saturating_sub(1);
        let next = self.waiting.pop_front()?;
        if let Some(seq) = next.completes {
            assert!(self.taken < Some(seq), "disk operations complete in order: {seq:?} after {:?}", self.taken);
            self.taken = Some(seq);
        }
        Some(next)
    }

    /// The next operation.
    pub(crate) fn peek(&self) -> Option<&FileOp> {
        self.waiting.front().map(|queued| &queued.op)
    }

    /// The number of waiting operations.
    pub fn len(&self) -> usize {
        self.waiting.len()
    }

    /// Whether the queue is empty.
    pub fn is_empty(&self) -> bool {
        self.waiting.is_empty()
    }

    /// Merges the appends at the head of the queue, if there are several.
    fn merge(&mut self) {
        let run = self.run();
        let syncs = self.waiting.range(..run).filter(|queued| queued.completes.is_some()).count();
        if syncs < 2 {
            self.merged = run;
            return;
        }
        let last = self.waiting[run - 1].clone();
        let rest = self.waiting.split_off(run);
        self.waiting.retain(|queued| queued.completes.is_none());
        self.waiting.push_back(last);
        assert!(self.waiting.len() == run - syncs + 1, "only syncs are left out of a run");
        self.merged = self.waiting.len();
        self.waiting.extend(rest);
    }

    /// How many operations at the head are appends to one file, up to and including the last sync of a merge.
    fn run(&self) -> usize {
        let Some(FileOp::Write { file, .. }) = self.waiting.front().map(|queued| &queued.op) else {
            return 0;
        };
        let (mut run, mut writes, mut size_bytes) = (0, 0, 0);
        for (index, queued) in self.waiting.iter().enumerate() {
            match Part::of(queued, *file) {
                Part::Write(bytes) => (writes, size_bytes) = (writes + 1, size_bytes + bytes),
                Part::Sync if writes > 0 => {
                    (run, writes) = (index + 1, 0);
                    if size_bytes >= MERGED_BYTES_MAX {
                        break;
                    }
                }
                Part::Sync | Part::Other => break,
            }
        }
        run
    }
}

/// The role of an operation in a series of appends to one file.
enum Part {
    /// With its size in bytes.
    Write(usize),
    Sync,
    Other,
}

impl Part {
    fn of(queued: &QueuedOp, file: FileName) -> Part {
        match (&queued.op, queued.completes) {
            (FileOp::Write { file: written, bytes, .. }, None) if *written == file => {
                Part::Write(bytes.iter().map(Bytes::len).sum())
            }
            (FileOp::Sync { file: synced }, Some(_)) if *synced == file => Part::Sync,
            _ => Part::Other,
        }
    }
}

/// The number of bytes after which a merge ends, 4 MiB.
const MERGED_BYTES_MAX: usize = 4 << 20;
