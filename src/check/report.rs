//! The reports about snapshots and of nodes with another core, for which [`ObservedEvent`](crate::check::ObservedEvent) has no variant.
//!
//! The ledger holds a report while the subscribers are called: those of `Interests::REPORTED` for another core's report, which
//! comes with a look at the node, and those of `Interests::SNAPSHOT` for the others.

use std::time::Duration;

use bytes::Bytes;

use crate::ids::{Epoch, Offset, ReplicaId, ReplicaKey};
use crate::log::snapshot::Snapshot;
use crate::log::{Discarded, SnapshotId};
use crate::raft::message::VoterChange;
use crate::raft::note::SnapshotNote;
use crate::raft::voters::VoterSet;
use crate::record::{DecodeError, RecordBatch};
use crate::time::Instant;

/// Something that a core has told its application, or that its files show about snapshots.
#[derive(Clone, Debug)]
pub(crate) enum Report {
    /// The application has all committed records up to `end`. `firsts` are those of the new batches that begin
    /// an epoch, read from the node's files.
    Applied {
        end: Offset,
        firsts: Vec<RecordBatch>,
    },
    /// A client gets `records` as all those from `from` up to `end`. `stored` are the batches that the node's files have
    /// there.
    Read {
        from: Offset,
        end: Offset,
        records: Vec<(Offset, Bytes)>,
        stored: Vec<RecordBatch>,
    },
    /// The application is told the leader of an epoch, or that none is known.
    Leadership {
        epoch: Epoch,
        leader: Option<ReplicaId>,
    },
    Snapshot(SnapshotNote),
    /// A message with a label leaves, as from a node in this epoch. It may tell a leader that the logs are equal below an offset.
    Labelled {
        epoch: Epoch,
        acknowledged: Option<(usize, Offset)>,
    },
    /// A core with the feature `entries` has applied the log up to `end`. These are the digests of its machine, and of the replay.
    Digest {
        end: Offset,
        machine: u64,
        replayed: u64,
    },
    /// Such a core writes a snapshot, with the same digests.
    SnapshotStored {
        id: SnapshotId,
        machine: u64,
        replayed: Option<u64>,
    },
    /// The sets that a core with the feature `members` counts at the end of a step, the new one first.
    Members(Vec<VoterSet>),
    /// The node's voters have changed, and it is at this level of `kraft.version`.
    KraftVersion(i16),
    /// kraftbed's own node asks for a snapshot from this byte on, and its temporary file has so many bytes.
    ChunkRequested {
        position: u64,
        written_bytes: u64,
    },
    /// A snapshot has got a durable name. `replayed` is the state of the committed log at its end, if a batch ends there.
    SnapshotNamed {
        id: SnapshotId,
        content: Result<Box<Snapshot>, DecodeError>,
        replayed: Option<Box<Snapshot>>,
    },
    /// The node has restored a snapshot. These are the digests of its machine, and of the replay.
    Restored {
        id: SnapshotId,
        machine: Option<u64>,
        replayed: Option<u64>,
    },
    /// The log starts here after a removal or a recovery, and the newest durable snapshot ends at `covered`.
    LogStart {
        start: Offset,
        covered: Offset,
    },
    /// The node has raised the start of a log that it must keep.
    KeptLogCleaned {
        start: Offset,
    },
    /// Another core has recovered with segments that end at one offset and go on at the other.
    Hole {
        end: Offset,
        next: Offset,
    },
    /// A recovery has found damage that no fault has caused.
    Discarded(Discarded),
    Stored(StoredBytes),
    Change(ChangeReport),
    Outage(OutageReport),
    /// The node answers a spot check while faults go on. `wrong` says how the answer differs from the right one.
    SpotCheck {
        question: &'static str,
        wrong: Option<String>,
    },
    /// The node gives out this producer id.
    ProducerId(i64),
    /// A structure in the node's memory, which holds so many entries or bytes.
    Memory {
        structure: &'static str,
        size: u64,
        allowed: u64,
    },
    /// After the faults, a snapshot or a cleaning needs one more sync for a segment, which takes this long at most.
    SegmentSync {
        within: Duration,
    },
}

/// The end of an outage: of a fault that has stayed when the others ended.
#[derive(Clone, Debug)]
pub(crate) struct OutageReport {
    /// The fault in words.
    pub fault: String,
    pub waited: Duration,
    /// The leader among the nodes that must go on.
    pub leader: Option<ReplicaId>,
    /// The offset up to which they must know that its log is committed.
    pub goal: Option<Offset>,
    /// Whether the node of this report has not come so far.
    pub is_behind: bool,
}

/// An event of the requests that change the voters.
#[derive(Clone, Debug)]
pub(crate) enum ChangeReport {
    Arrived,
    /// The node answers. When the request arrived, the ledger had so many voter records. `alone_in` is the epoch that the node
    /// led then, unless another such request has been open there since.
    Answered {
        change: VoterChange,
        error: i16,
        records: usize,
        alone_in: Option<Epoch>,
    },
    /// A core with the feature `members` has made these nodes the voters, or refuses it with this code.
    Set {
        voters: Vec<usize>,
        records: usize,
        refusal: Option<u32>,
    },
    /// The operator has its answer to a request that the scenario expects to be refused.
    Mistake {
        change: VoterChange,
        expected: i16,
        error: i16,
    },
    /// A run with an operator ends.
    Ended(Unfinished),
}

/// The facts from which the judge finds the changes that are missing at the end of a run.
#[derive(Clone, Debug)]
pub(crate) struct Unfinished {
    /// The first goal that the operator has not reached, and its last answer, in words.
    pub goal: Option<(String, String)>,
    /// The key on the disk of each node.
    pub keys: Vec<ReplicaKey>,
    pub auto_join: bool,
}

/// The files of a node at the moment when it names a snapshot.
#[derive(Clone, Debug)]
pub(crate) struct StoredBytes {
    /// Oldest first.
    pub snapshots: Vec<SnapshotId>,
    /// The base offset of the first segment.
    pub start: Offset,
    /// The size of the snapshots, and of the segments that end at or below the newest one.
    pub bytes: u64,
    /// The retention; `None` if cleaning is off.
    pub bytes_max: Option<u64>,
    /// The node's own time.
    pub now: Instant,
    /// The node may keep its snapshots until then, because one was requested.
    pub needed_until: Option<Instant>,
}
