//! The events that a driver shows the judge, and the form in which a property gets one.

use std::time::Duration;

use bytes::Bytes;

use crate::check::core_step::{Call, CoreStep};
use crate::check::deliveries::{Delivery, Entries};
use crate::check::files::Files;
use crate::check::own_request::OwnRequestEnd;
use crate::check::raft_message::RaftMessage;
use crate::check::reach::Reach;
use crate::check::server_event::ServerEvent;
use crate::check::step::{Inbound, Outbound, SnapshotAnswer, SnapshotFetch, Step};
use crate::check::warnings::Warnings;
use crate::check::{Disks, Drill, Examined, FilesAtRest, Handover, Interests, Ledger, State};
use crate::client::quorum_info::QuorumInfo;
use crate::history::operation::Operation;
use crate::ids::{Epoch, Listener, Offset, ReplicaId, ReplicaKey};
use crate::log::snapshot::Snapshot;
use crate::log::{Advice, Discarded, FileName, FileOp, Recovered, SnapshotId};
use crate::raft::message::{Request, Response, VoterChange};
use crate::raft::note::{Note, SnapshotNote};
use crate::raft::view::{Progress, View};
use crate::raft::voters::VoterSet;
use crate::record::{DecodeError, RecordBatch};
use crate::time::{Instant, Timestamp};

/// Something that happened in a run.
#[derive(Clone, Copy, Debug)]
#[non_exhaustive]
pub struct Observation<'a> {
    /// True time, not any node's clock.
    pub at: Instant,
    /// The node it happened on, by dense number; clients use [`Observation::NO_NODE`].
    pub node: usize,
    /// How often that node was started before.
    pub incarnation: u32,
    /// The disks of all nodes at that moment.
    pub disks: &'a dyn Disks,
    pub what: ObservedEvent<'a>,
}

impl<'a> Observation<'a> {
    /// The `node` of an observation that happened on none.
    pub const NO_NODE: usize = usize::MAX;

    /// An event of a client, without the disks of nodes.
    #[doc(hidden)]
    pub fn of_no_node(at: Instant, what: ObservedEvent<'a>) -> Observation<'a> {
        Observation { at, node: Observation::NO_NODE, incarnation: 0, disks: &[], what }
    }
}

/// The reaction of kraftbed's own node to a file that a fault has damaged.
#[derive(Clone, Copy, Debug)]
#[non_exhaustive]
pub enum DamageEvent<'a> {
    /// A start has seen the damage, and goes on. `waits_alone`: it waits for lost records, although it is the only voter.
    Seen { waits_alone: bool },
    /// A start gives up the records below this offset for a snapshot, although the node keeps its whole log.
    SkipsKeptRecords { start: Offset },
    /// A start refuses because of this file, and gives this advice. `is_derived`: the file follows from the log.
    Refuses { file: FileName, is_derived: bool, advice: &'a [Advice] },
    /// A start cuts this segment at its damage, although a peer could repair it.
    Cuts { file: FileName },
    /// A repair writes this file, for which a disk of this size has no room.
    FillsDisk { file: FileName, capacity_bytes: u64 },
    /// This file is still damaged so long after the faults.
    Stays { file: FileName, since: Duration },
}

/// An event that the judge sees. It borrows all large payloads, because the judge gets several for each step.
#[derive(Clone, Copy, Debug)]
#[non_exhaustive]
pub enum ObservedEvent<'a> {
    /// A node is about to start, or to handle an input.
    Step(&'a Step<'a>),
    /// A node started; `recovered` is what it read from its disk.
    Started {
        view: &'a View<'a>,
        recovered: &'a Recovered,
    },
    /// A node handled an input.
    Stepped {
        view: &'a View<'a>,
    },
    /// Committed batches reached the machine, whose digest is `machine` at offset `end`.
    Applied {
        batches: &'a [RecordBatch],
        end: Offset,
        machine: u64,
    },
    /// Another core tells how far its machine is and its digest there, but not which batches it was given.
    AppliedUpTo {
        end: Offset,
        machine: u64,
    },
    /// A request to a peer left the node.
    Asked {
        request: &'a Request,
    },
    /// An answer to a peer left the node.
    Answered {
        request: &'a Request,
        response: &'a Response,
    },
    /// A FetchSnapshot to a peer left the node.
    AskedFetchSnapshot {
        request: &'a SnapshotFetch,
    },
    /// The answer to a peer's FetchSnapshot left the node.
    AnsweredFetchSnapshot {
        request: &'a SnapshotFetch,
        response: &'a SnapshotAnswer,
    },
    /// Something happened on a connection that the node has opened.
    Outbound {
        connection: u64,
        what: Outbound<'a>,
    },
    /// The node did something on a connection that another host has opened.
    Inbound {
        connection: u64,
        what: Inbound<'a>,
    },
    /// A message of another node has reached the node.
    Delivered(&'a Delivery),
    /// A response to a Fetch leaves for this node, and cannot be decoded.
    AnsweredUnreadably {
        follower: usize,
    },
    /// A linearizable read has reached the node.
    ReadArrived,
    /// The node gives the result of such a read.
    ReadAnswered {
        arrived_at: Instant,
    },
    /// Another core answers such a read with an error.
    ReadRefused {
        arrived_at: Instant,
    },
    /// The progress of the replicas, as this leader would report it now.
    Progress(&'a [Progress]),
    /// The replica took note of something.
    Noted(&'a Note),
    /// The node has stopped of its own accord, as it was asked to; that it is down comes next.
    Closed,
    /// No file operation of the node is on its way, and these are its files.
    Shelved(&'a FilesAtRest<'a>),
    /// The node went down; `power` means the cache is gone.
    Down {
        power: bool,
    },
    /// Recovery has read a copy of the node's disk, as a power loss at this moment could leave it.
    Audited {
        recovered: &'a Recovered,
    },
    Panicked {
        message: &'a str,
    },
    /// A client asked: operation number `index` of the history was begun.
    Invoked {
        index: usize,
        operation: &'a Operation,
    },
    /// A client was told: operation number `index` has ended.
    Returned {
        index: usize,
        operation: &'a Operation,
    },
    /// A plain consumer was given committed batches, asked for from `from`.
    Consumed {
        from: Offset,
        batches: &'a [RecordBatch],
        high_watermark: Offset,
    },
    /// A node refused a client something that it had to accept.
    RefusedUnfairly {
        client: usize,
        /// The error in words.
        error: &'a str,
    },
    /// The faults are over, every node follows one leader and has its whole log, and the clients are done. From here
    /// on nothing changes by itself.
    Calm,
    /// The calm is over: the leader of a quiet cluster was asked to resign or to stop.
    HandedOver(&'a Handover),
    /// One fault in a quiet cluster, or its end.
    Drilled(Drill),
    /// A node has answered a request whose correct answer is known; `finding` is `None` when all such requests are
    /// answered. `prompt` is the limit for an answer.
    Examined {
        finding: Option<&'a Examined>,
        prompt: Duration,
    },
    /// The node answers a spot check while faults go on. `wrong` says how the answer differs from the right one.
    SpotCheck {
        question: &'static str,
        wrong: Option<&'a str>,
    },
    /// The node gives out this producer id.
    ProducerId(i64),
    /// A structure in the node's memory holds so many entries or bytes.
    Memory {
        structure: &'static str,
        size: u64,
        allowed: u64,
    },
    OutageEnded(&'a OutageEnd),
    OwnRequestEnded(OwnRequestEnd),
    /// Shown again and again while the faults last.
    Reach(&'a Reach),
    /// An event of a whole server, with the operations of its clients so far.
    Server {
        event: &'a ServerEvent<'a>,
        history: &'a [Operation],
    },

    // Snapshots, and the files of the log.
    /// The replica took note of something about its snapshots.
    SnapshotNoted(&'a SnapshotNote),
    /// kraftbed's own node asks for a snapshot from this byte on, and its temporary file has so many bytes.
    ChunkRequested {
        position: u64,
        written_bytes: u64,
    },
    /// A snapshot has got a durable name. `replayed` is the state of the committed log at its end, if a batch ends
    /// there.
    SnapshotNamed {
        id: SnapshotId,
        content: Result<&'a Snapshot, &'a DecodeError>,
        replayed: Option<&'a Snapshot>,
    },
    /// The node has restored a snapshot. These are the digests of its machine, and of the replay.
    Restored {
        id: SnapshotId,
        machine: Option<u64>,
        replayed: Option<u64>,
    },
    /// The node has saved a snapshot, and has these files.
    Stored(&'a StoredBytes),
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
    /// kraftbed's own node is about to carry out this operation on these files.
    FileOperation {
        op: &'a FileOp,
        files: &'a dyn Files,
    },
    /// A start of kraftbed's own node has decided to remove one of these files for its retention, at this time of its clock.
    CleansAtStart {
        file: FileName,
        files: &'a dyn Files,
        wall: Timestamp,
    },
    Damage(DamageEvent<'a>),
    /// A node on the disk of another quorum has made a step. It has brought a log that ended at `first_end`.
    OtherLog {
        first_end: Offset,
        end: Offset,
        high_watermark: Option<Offset>,
    },
    /// A recovery has found damage that no fault has caused.
    Discarded(&'a Discarded),
    /// After the faults, a snapshot or a cleaning needs one more sync for a segment, which takes this long at most.
    SegmentSync {
        within: Duration,
    },

    // Changes of voters.
    /// The voters of kraftbed's own node have changed, and it is at this level of `kraft.version`.
    KraftVersion(i16),
    /// The node starts, and its peers reach it at this listener, whichever it advertises.
    Listens(&'a Listener),
    /// A request to change the voters has reached the node.
    ChangeArrived {
        change: &'a VoterChange,
    },
    /// The node asks a leader to make it a voter, although auto join is off.
    AsksToJoin,
    /// The operator's DescribeQuorum has reached the node.
    DescribeArrived,
    /// The node answers it; `None` for a refusal.
    Described(Option<&'a QuorumInfo>),
    /// The node answers such a request, with Kafka's `error` code. `records_at_arrival` counts the voter records that the ledger had when it
    /// arrived. `alone_in` is the epoch that the node led then, unless another such request has been open there since.
    ChangeAnswered {
        change: &'a VoterChange,
        error: i16,
        records_at_arrival: usize,
        alone_in: Option<Epoch>,
    },
    /// A core with the feature `members` has made these nodes the voters, or refuses it with this code.
    MembersAnswered {
        voters: &'a [usize],
        records: usize,
        refusal: Option<u32>,
    },
    /// A core answers that it has removed one of its voters from the cluster. The ledger had so many voter records at the request.
    VoterRemoved {
        voter: usize,
        records: usize,
    },
    /// The operator has its answer to a request that the scenario expects to be refused.
    MistakeAnswered {
        change: &'a VoterChange,
        expected: i16,
        error: i16,
    },
    /// A run with an operator ends.
    OperatorEnded(&'a Unfinished),

    // The outputs of another core. A look at the node comes directly before each `Told…`.
    /// The application has all committed records up to `end`. `firsts` are those of the new batches that begin an
    /// epoch, read from the node's files.
    ToldApplied {
        end: Offset,
        firsts: &'a [RecordBatch],
    },
    /// A client gets `records` as all those from `from` up to `end`. `stored` are the batches that the node's files
    /// have there.
    ToldRead {
        from: Offset,
        end: Offset,
        records: &'a [(Offset, Bytes)],
        stored: &'a [RecordBatch],
    },
    /// The application is told the leader of an epoch, or that none is known.
    ToldLeadership {
        epoch: Epoch,
        leader: Option<ReplicaId>,
    },
    /// The voters and the level of `kraft.version` of a core with the feature `voters`, at the end of a step.
    ToldVoters {
        voters: &'a VoterSet,
        kraft_version: i16,
    },
    /// The sets that a core with the feature `members` counts at the end of a step, the new one first.
    ToldMembers(&'a [VoterSet]),
    /// A message with a label leaves, as from a node in this epoch. It may tell a leader that the logs are equal below
    /// an offset.
    Labelled {
        epoch: Epoch,
        acknowledged: Option<(usize, Offset)>,
    },
    /// Any `append_request` leaves.
    ActsAsLeader {
        follower: usize,
        epoch: Epoch,
    },
    /// An `append_request` leaves, whose label has `from` and `end`.
    SendsAppend {
        follower: usize,
        epoch: Epoch,
        entries: &'a Entries,
    },
    /// A message leaves whose label has an `end` and no `from`, like that of a snapshot.
    SendsSnapshot {
        follower: usize,
    },
    /// A node with another core is about to handle an input.
    CoreStep(&'a CoreStep),
    /// A message to a peer leaves such a node.
    Sends(&'a RaftMessage),
    /// The input of its present step is this call.
    Called(Call),
    /// It answers the call or the read of this `msg_id`.
    CallAnswered {
        id: u64,
    },
    /// A message with the label `timeout_now` leaves for this node.
    OrdersCampaign {
        successor: usize,
    },
    /// The core refuses an append. It has applied the records below this offset.
    AppendRefused {
        applied: Offset,
    },
    /// A core with the feature `entries` has applied the entries `from..end`. These are the digests of its machine, and of
    /// the replay.
    Digest {
        from: Offset,
        end: Offset,
        machine: u64,
        replayed: u64,
    },
    /// The digest of such a core shows that its machine has applied the entries below `from`, and then those from `to` on.
    Jumped {
        from: Offset,
        to: Offset,
    },
    /// Such a core writes a snapshot, with the same digests.
    SnapshotStored {
        id: SnapshotId,
        machine: u64,
        replayed: Option<u64>,
        /// From this offset on, the snapshot covers only entries of the core's own.
        values_end: Offset,
    },
}

/// An observation, and the changes that it made to the ledger.
#[derive(Clone, Copy, Debug)]
#[non_exhaustive]
pub struct Seen<'a> {
    pub observation: &'a Observation<'a>,
    /// Which kinds of change it was.
    pub kinds: Interests,
    /// The ledger, this observation included.
    pub ledger: &'a Ledger,
    pub(super) warnings: &'a Warnings,
}

impl Seen<'_> {
    /// The state of the node after the observation; `None` while it is down.
    pub(crate) fn state(&self) -> Option<State> {
        self.ledger.node(self.observation.node)?.state
    }
}

/// The end of an outage: of a fault that has stayed when the others ended.
#[derive(Clone, Debug)]
#[non_exhaustive]
pub struct OutageEnd {
    /// The fault in words.
    pub fault: String,
    pub waited: Duration,
    /// The leader among the nodes that must go on.
    pub leader: Option<ReplicaId>,
    /// The offset up to which they must know that its log is committed.
    pub goal: Option<Offset>,
    /// Whether the node of this event has not come so far.
    pub is_behind: bool,
}

/// The facts from which the judge finds the changes that are missing at the end of a run.
#[derive(Clone, Debug)]
#[non_exhaustive]
pub struct Unfinished {
    /// The first goal that the operator has not reached, and its last answer, in words.
    pub goal: Option<(String, String)>,
    /// The key on the disk of each node.
    pub keys: Vec<ReplicaKey>,
    pub auto_join: bool,
}

/// The files of a node at the moment when it names a snapshot.
#[derive(Clone, Debug)]
#[non_exhaustive]
pub struct StoredBytes {
    /// Oldest first.
    pub snapshots: Vec<SnapshotId>,
    /// The base offset of the first segment.
    pub start: Offset,
    /// The size of the snapshots, and of the segments that end at or below the newest one.
    pub bytes: u64,
    /// The retention; `None` if cleaning is off.
    pub bytes_max: Option<u64>,
    /// Whether the second snapshot is older than the retention, so that the oldest one must go.
    pub is_second_expired: bool,
    /// The node's own time.
    pub now: Instant,
    /// The node may keep its snapshots until then, because one was requested.
    pub needed_until: Option<Instant>,
}

const _: () = assert!(size_of::<ObservedEvent<'_>>() <= 64, "a large payload is borrowed");
