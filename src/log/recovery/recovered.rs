//! The result of recovery, from which a replica starts.

use crate::ids::{Epoch, Offset};
use crate::log::producers::PRODUCERS_MAX;
use crate::log::recovery::snapshots::FoundSnapshots;
use crate::log::snapshot::Snapshot;
use crate::log::{EpochIndex, FileName, MetaProperties, ProducerTable, QuorumState, SnapshotSettings};
use crate::record::{ControlRecord, RecordBatch, VoterRecord};

/// The state of a node after recovery.
#[derive(Clone, Debug)]
#[non_exhaustive]
pub struct Recovered {
    /// The cluster, the node and the directory id.
    pub meta: MetaProperties,
    /// The election state; `None` if the file never existed.
    pub quorum: Option<QuorumState>,
    /// The offset of the first record.
    pub start: Offset,
    /// All records below this offset are durable: the recovery point, at most `end`; `start` while synced data is
    /// missing (R12).
    pub flushed: Offset,
    /// The offset after the last remaining record.
    pub end: Offset,
    /// The epochs of the remaining records.
    #[doc(hidden)]
    pub epochs: EpochIndex,
    /// The producers of the remaining records.
    #[doc(hidden)]
    pub producers: ProducerTable,
    /// The newest batches up to `end`, as many as may stay in memory.
    #[doc(hidden)]
    pub tail: Vec<RecordBatch>,
    /// The first offsets of the older batches, where a truncation may have to end.
    #[doc(hidden)]
    pub cold: Vec<Offset>,
    /// All remaining control records, with their offsets.
    #[doc(hidden)]
    pub controls: Vec<(Offset, ControlRecord)>,
    /// The epoch of the `recovering` marker, or the one to write into it because synced data is missing (R11).
    pub recovering: Option<Epoch>,
    /// The parts of files that are not used, and why.
    pub cuts: Vec<Cut>,
    #[doc(hidden)]
    pub snapshots: FoundSnapshots,
}

impl Recovered {
    /// The state of a formatted directory that has no other file. A voter cannot tell it from a lost disk, so it votes only after
    /// all other voters have answered it.
    pub fn empty(meta: MetaProperties, snapshots: SnapshotSettings) -> Recovered {
        Recovered {
            meta,
            quorum: None,
            start: Offset::ZERO,
            flushed: Offset::ZERO,
            end: Offset::ZERO,
            epochs: EpochIndex::default(),
            producers: ProducerTable::new(PRODUCERS_MAX),
            tail: Vec::new(),
            cold: Vec::new(),
            controls: Vec::new(),
            recovering: None,
            cuts: Vec::new(),
            snapshots: FoundSnapshots::none(snapshots, Offset::ZERO),
        }
    }

    /// Whether the directory has a recovery point. If not, it needs [`Layout::begin_recovery_point`](crate::log::Layout::begin_recovery_point).
    pub fn has_recovery_point(&self) -> bool {
        self.snapshots.has_recovery_point
    }

    /// Makes these the first voters of a dynamic quorum, as its bootstrap checkpoint does. Only the voters of such a quorum can change.
    #[must_use]
    pub fn with_first_voters(mut self, voters: &[VoterRecord]) -> Recovered {
        self.snapshots.bootstrap = Snapshot::bootstrap(voters).controls;
        self
    }
}

/// A part of a file that recovery does not use: the end of a segment, which it removes, or a small file that it cannot
/// read.
#[derive(Clone, Debug, PartialEq, Eq)]
#[non_exhaustive]
pub struct Cut {
    pub file: FileName,
    /// The first byte of the part.
    pub at: u64,
    /// The size of the part in bytes; 0 if the file ends too early. In the last segment, some of it may be reserved space.
    pub bytes: u64,
    /// The offset at which the log ends as a result.
    pub end: Offset,
    /// The reason, in words.
    pub reason: String,
    /// Whether bytes below the recovery point are missing, which a power loss alone cannot cause.
    pub below_recovery_point: bool,
}
