//! The replicated log and its bytes on disk. This module opens no file.
//!
//! This file defines the types that `raft` and the disk share. `raft` emits a [`DiskOp`], which says what must be
//! durable. `layout` translates it to [`FileOp`]s: the file, the bytes and the syncs. A driver carries these out one
//! after another, and reports completions as [`DiskSeq`]. `recovery` works in the other direction: it reads file
//! ranges and returns [`Recovered`], with a reason for every byte that it removes.
//!
//! `file` defines the names of the files ([`FileName`]) and the operations on them. `snapshot` has the format of snapshots, and
//! `retention` their settings. `verification` finds damage in the segments of a running node, and `cursor` marks the place
//! at which a repair begins. `identity` tells logs apart.
//!
//! ```text
//!  raft ── DiskOp{seq} ──▶ layout ── FileOp… ──▶ driver ── completion ──▶ DiskDone{seq} ──▶ raft
//! ```

mod background;
pub(crate) mod checkpoint;
mod cursor;
pub(crate) mod dump;
mod dump_control;
pub(crate) mod epochs;
pub(crate) mod file;
mod identity;
pub(crate) mod layout;
pub(crate) mod log;
pub(crate) mod producers;
pub(crate) mod queue;
pub(crate) mod quorum_state;
pub(crate) mod recovery;
mod retention;
mod segment;
pub(crate) mod snapshot;
mod snapshot_writer;
pub(crate) mod verification;

pub use cursor::{Cursor, Patch};
pub use epochs::EpochStart;
pub use file::{Directory, FileName, FileOp, FileRange, Replaced};
pub use identity::{LogId, LogIdentity};
pub use layout::Layout;
pub use layout::snapshots::SnapshotOp;
pub use producers::SequenceError;
pub use quorum_state::QuorumState;
pub use recovery::{Cut, Demand, Recovered, Recovery, RecoveryError, RecoveryOptions};
pub use retention::{Cleaning, Cleanup, SnapshotFile, SnapshotSettings};
pub use snapshot::Snapshot;
pub use snapshot_writer::SnapshotWriter;

pub(crate) use background::BackgroundQueue;
pub(crate) use cursor::Walked;
pub(crate) use epochs::EpochIndex;
pub(crate) use identity::{Beginning, Writer};
pub(crate) use log::{Log, Slice};
pub(crate) use producers::ProducerTable;
pub(crate) use queue::{FileQueue, QueuedOp};
pub(crate) use recovery::advice::{ALLOW_VOTE, Advice, Refused};
pub(crate) use recovery::aside::{Aside, Kept};
pub(crate) use recovery::hole::{Hole, Lack};
pub(crate) use recovery::snapshots::{Discarded, FoundSnapshots};
pub(crate) use segment::FirstBatch;

use std::fmt;
use std::sync::Arc;

use crate::ids::{DirectoryId, Epoch, Offset, ReplicaId};
use crate::record::RecordBatch;

/// The id of the topic `__cluster_metadata`. (Kafka: `Uuid.METADATA_TOPIC_ID`.)
pub const CLUSTER_METADATA_ID: [u8; 16] = [0, 0, 0, 0, 0, 0, 0, 0, 0, 0, 0, 0, 0, 0, 0, 1];

/// The number of a disk operation within an incarnation of a node. Operations complete in this order (R1).
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, PartialOrd, Ord)]
pub struct DiskSeq(pub u64);

/// The number of a disk read within an incarnation of a node.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub struct LoadId(pub u64);

/// A change that the replica needs to be durable. It is complete when a power loss can no longer undo it.
#[derive(Clone, Debug, PartialEq, Eq)]
#[non_exhaustive]
pub enum DiskOp {
    /// The first operation of every incarnation (R12): sync all files that recovery has kept, and their directories.
    Adopt,
    /// Append whole batches at the end of the log. `first_of_epoch` lists the epochs that begin in them. The checkpoint
    /// of the epochs is synced before this operation completes (R11).
    Append { batches: Vec<RecordBatch>, first_of_epoch: Vec<EpochStart> },
    /// Truncate the log to `end`. `epochs` are the remaining epochs, whose checkpoint is synced before this operation
    /// completes. If the recovery point is above `end`, it is lowered first.
    Truncate { end: Offset, epochs: Vec<EpochStart> },
    /// Replace the quorum-state file atomically.
    QuorumState(QuorumState),
    /// Write (`Some`) or remove (`None`) the `recovering` marker (R11).
    Recovering(Option<Epoch>),
    /// Write the recovery point to its checkpoint file. It rises as the log is flushed. At the end of a recovery it may
    /// fall (R11); for a truncation, the layout lowers it.
    RecoveryPoint(Offset),
    /// Remove the reserved space and sync everything. This is the last operation before a clean stop.
    Close,
}

/// Data to read from the disk, independently of the order of disk operations.
#[derive(Clone, Debug, PartialEq, Eq)]
#[non_exhaustive]
pub enum Stored {
    /// Whole batches from the one that contains `from` on: about `bytes_max` bytes, but at least one batch.
    Log { from: Offset, bytes_max: usize },
    /// At most `bytes_max` bytes of a snapshot from `position` on, which need not begin or end at a batch. (Kafka:
    /// `UnalignedRecords`.)
    Snapshot { id: SnapshotId, position: u64, bytes_max: usize },
}

/// The id of a snapshot: the end and the last epoch of the log that it replaces. (Kafka: `OffsetAndEpoch`.)
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub struct SnapshotId {
    /// The end offset of that log.
    pub end: Offset,
    /// The epoch of the last record in that log.
    pub epoch: Epoch,
}

impl SnapshotId {
    /// The bootstrap checkpoint, which has the first voters of a dynamic quorum and stands for no records.
    pub(crate) const BOOTSTRAP: SnapshotId = SnapshotId { end: Offset::ZERO, epoch: Epoch::ZERO };

    /// The offset of the last record that the snapshot replaces.
    pub(crate) fn last_offset(self) -> Offset {
        Offset(self.end.0.saturating_sub(1))
    }
}

impl fmt::Display for SnapshotId {
    /// The end and the epoch, in the order of the file's name: `349-2`.
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(f, "{}-{}", self.end, self.epoch)
    }
}

/// The requested bytes no longer exist, because the log was truncated or cleaned in the meantime.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Gone;

/// The content of `meta.properties` in a log directory. (Kafka: `MetaProperties` version 1.)
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct MetaProperties {
    /// `cluster.id`: 22 characters of base64 from Kafka's own tools, any text here.
    pub cluster_id: Arc<str>,
    /// `node.id`, or `broker.id` in version 0.
    pub node_id: ReplicaId,
    pub directory_id: DirectoryId,
}

/// The lines that kraftbed adds to `meta.properties`. Kafka ignores them.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
#[non_exhaustive]
pub struct OwnProperties {
    /// The directory ids that the node has given up, the last one first (R24).
    pub former_directories: Vec<DirectoryId>,
    /// The final id of the log (R28).
    pub log_id: Option<LogId>,
}

/// Takes the size of a structure in memory: the words for its entries, their number, and the most that it may have at this time.
pub(crate) type Measure<'a> = &'a mut dyn FnMut(&'static str, usize, usize);
