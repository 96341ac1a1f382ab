//! The state of R27. Only `verification.rs` changes it.

use std::collections::{BTreeMap, BTreeSet};
use std::ops::Range;

use crate::ids::Offset;
use crate::log::verification::IndexFiles;
use crate::log::{DiskSeq, LoadId, SnapshotId};
use crate::time::Instant;

/// The search for damage, and the damage that it has found.
#[derive(Debug, Default)]
pub(in crate::raft) struct Verification {
    /// The records that the present round has not read.
    pub(super) unread: Range<Offset>,
    /// Whether the newest snapshot must be read.
    pub(super) is_snapshot_due: bool,
    /// An offset at which a read has failed. Its segment comes next.
    pub(super) suspect: Option<Offset>,
    pub(super) task: Option<Task>,
    /// The read that is under way.
    pub(super) load: Option<LoadId>,
    /// When the next read begins.
    pub(super) due: Option<Instant>,
    /// Index files that wait until no snapshot is being written.
    pub(super) rebuilt: Option<IndexFiles>,
    /// The segments with damaged records: the base offset of each, and the end of the records that were to be verified.
    pub(super) damaged: BTreeMap<Offset, Offset>,
    pub(super) damaged_snapshot: Option<SnapshotId>,
    /// The segments to verify again when the operation `written` is complete.
    pub(super) repaired: BTreeSet<Offset>,
    /// The last write of a repair.
    pub(super) written: DiskSeq,
    /// Whether the repair needs another node to lead.
    pub(super) hands_over: bool,
}

/// The file that is being verified.
#[derive(Debug)]
pub(super) enum Task {
    /// The next segment of the round.
    Segment,
    /// The segment in which a read has failed.
    Suspect,
    /// A snapshot, and its bytes so far.
    Snapshot { id: SnapshotId, bytes: Vec<u8> },
}

impl Verification {
    /// The first round reads these records, which recovery has skipped.
    pub fn new(skipped: Range<Offset>) -> Verification {
        Verification { unread: skipped, ..Verification::default() }
    }

    /// Whether this load is a read of the verification.
    pub fn awaits(&self, load: LoadId) -> bool {
        self.load == Some(load)
    }

    /// When the next read begins.
    pub fn deadline(&self) -> Option<Instant> {
        self.due
    }
}
