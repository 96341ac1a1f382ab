//! The RPCs of the quorum, without API versions: the meaning of Kafka's messages, not their encoding.
//!
//! `node::wire` handles topics, partitions, tagged fields and versions, so that the algorithm and the scripts
//! need not.

use std::time::Duration;

use bytes::Bytes;

use crate::ids::{Endpoint, Epoch, Listener, Offset, ReplicaId, ReplicaKey};
use crate::log::{LogId, SnapshotId};
use crate::record::RecordBatch;

/// A Kafka error code as raft uses it. (Kafka: `Errors`.)
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
#[repr(i16)]
#[non_exhaustive]
pub enum ErrorCode {
    UnknownServerError = -1,
    None = 0,
    OffsetOutOfRange = 1,
    NotLeaderOrFollower = 6,
    BrokerNotAvailable = 8,
    UnsupportedVersion = 35,
    InvalidRequest = 42,
    FencedLeaderEpoch = 74,
    UnknownLeaderEpoch = 75,
    InconsistentClusterId = 104,
    InvalidVoterKey = 125,
}

impl ErrorCode {
    /// The code on the wire.
    pub fn code(self) -> i16 {
        self as i16
    }

    /// The error with this wire code. Codes that raft does not use become UNKNOWN_SERVER_ERROR.
    pub fn from_code(code: i16) -> ErrorCode {
        use ErrorCode as E;
        [
            E::None,
            E::OffsetOutOfRange,
            E::NotLeaderOrFollower,
            E::BrokerNotAvailable,
            E::UnsupportedVersion,
            E::InvalidRequest,
            E::FencedLeaderEpoch,
            E::UnknownLeaderEpoch,
            E::InconsistentClusterId,
            E::InvalidVoterKey,
        ]
        .into_iter()
        .find(|known| known.code() == code)
        .unwrap_or(E::UnknownServerError)
    }
}

/// A request from one replica to another.
#[derive(Clone, Debug, PartialEq)]
#[non_exhaustive]
pub enum Request {
    /// A vote (KIP-595) or a pre-vote (KIP-996).
    Vote(VoteRequest),
    /// The announcement of a new leader.
    BeginQuorumEpoch(BeginQuorumEpochRequest),
    /// The resignation of a leader.
    EndQuorumEpoch(EndQuorumEpochRequest),
    /// A request for records from an offset on. All records below it are durable at the sender.
    Fetch(FetchRequest),
}

impl Request {
    /// The sender, if the request names it.
    pub(crate) fn sender(&self) -> Option<ReplicaId> {
        match self {
            Request::Vote(request) => request.candidate.map(|key| key.id),
            Request::BeginQuorumEpoch(request) => request.leader,
            Request::EndQuorumEpoch(request) => request.leader,
            Request::Fetch(request) => request.replica.map(|key| key.id),
        }
    }

    /// The sender's epoch.
    pub(crate) fn epoch(&self) -> Epoch {
        match self {
            Request::Vote(request) => request.epoch,
            Request::BeginQuorumEpoch(request) => request.epoch,
            Request::EndQuorumEpoch(request) => request.epoch,
            Request::Fetch(request) => request.epoch,
        }
    }
}

/// A candidate's request for a vote or a pre-vote.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct VoteRequest {
    /// The candidate's epoch: a new one for a vote, the current one for a pre-vote.
    pub epoch: Epoch,
    /// The candidate. `None` if its id is negative on the wire.
    pub candidate: Option<ReplicaKey>,
    /// The intended receiver; `None` means no check.
    pub voter: Option<ReplicaKey>,
    /// The epoch of the candidate's last record. `None` if negative on the wire.
    pub last_epoch: Option<Epoch>,
    /// The end of the candidate's log. `None` if negative on the wire.
    pub last_offset: Option<Offset>,
    /// Whether this is a pre-vote, which does not bind the receiver (KIP-996).
    pub pre_vote: bool,
}

/// A leader announces itself.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct BeginQuorumEpochRequest {
    /// The leader's epoch.
    pub epoch: Epoch,
    /// The leader. `None` if negative on the wire.
    pub leader: Option<ReplicaId>,
    /// The intended receiver.
    pub voter: Option<ReplicaKey>,
    /// All listeners of the leader; empty from peers of version 0.
    pub endpoints: Vec<Listener>,
}

/// A leader resigns.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct EndQuorumEpochRequest {
    pub epoch: Epoch,
    /// The leader of that epoch. `None` if negative on the wire.
    pub leader: Option<ReplicaId>,
    /// The suggested next leaders, best first.
    pub successors: Vec<ReplicaKey>,
    /// All listeners of the leader; often empty.
    pub endpoints: Vec<Listener>,
}

/// A replica's fetch.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct FetchRequest {
    /// The sender. `None` if negative on the wire: an anonymous reader, of which the leader keeps no state.
    pub replica: Option<ReplicaKey>,
    /// The sender's epoch.
    pub epoch: Epoch,
    /// The offset to fetch from. All records below it are durable at the sender. `None` if negative on the wire.
    pub offset: Option<Offset>,
    /// The epoch of the sender's last record. `None` if negative on the wire.
    pub last_epoch: Option<Epoch>,
    /// The sender's high watermark. `Known(None)` means none yet; peers below Fetch version 18 send `Unsaid`.
    pub high_watermark: SaidHighWatermark,
    /// How long the leader may wait for records.
    pub max_wait: Duration,
    /// The approximate number of bytes wanted. At least one batch is returned.
    pub max_bytes: usize,
}

/// The high watermark in a fetch (KIP-1166).
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
#[non_exhaustive]
pub enum SaidHighWatermark {
    /// The version has no such field, so the leader never answers early because of it.
    Unsaid,
    /// The sender's high watermark, `None` if it has none.
    Known(Option<Offset>),
}

/// The response of one replica to another. It contains the epoch and the leader that the responder has on disk.
#[derive(Clone, Debug, PartialEq)]
pub struct Response {
    /// The error of the request or of its partition.
    pub error: ErrorCode,
    /// The responder's epoch.
    pub epoch: Epoch,
    /// The leader of that epoch, if known.
    pub leader: Option<ReplicaId>,
    /// The leader's endpoint, if known.
    pub endpoint: Option<Endpoint>,
    /// The part that depends on the request.
    pub body: ResponseBody,
}

/// The part of a response that depends on the request.
#[derive(Clone, Debug, PartialEq)]
#[non_exhaustive]
pub enum ResponseBody {
    /// Whether the vote (or pre-vote) is granted.
    Vote { granted: bool },
    /// No further content.
    BeginQuorumEpoch,
    /// No further content.
    EndQuorumEpoch,
    /// The answer to a fetch.
    Fetch(FetchResponse),
}

impl ResponseBody {
    /// The body of a response that contains only an epoch, a leader and perhaps an error.
    pub(crate) fn without_result(request: &Request, log_start: Offset) -> ResponseBody {
        match request {
            Request::Vote(_) => ResponseBody::Vote { granted: false },
            Request::BeginQuorumEpoch(_) => ResponseBody::BeginQuorumEpoch,
            Request::EndQuorumEpoch(_) => ResponseBody::EndQuorumEpoch,
            Request::Fetch(_) => ResponseBody::Fetch(FetchResponse::without_result(log_start)),
        }
    }
}

/// The answer to a fetch.
#[derive(Clone, Debug, PartialEq)]
pub struct FetchResponse {
    /// The leader's high watermark; `None` while unknown.
    pub high_watermark: Option<Offset>,
    /// Start of the leader's log.
    pub log_start: Offset,
    /// Records, or the reason why there are none.
    pub found: Fetched,
}

impl FetchResponse {
    /// A response without records and without a high watermark.
    pub(crate) fn without_result(log_start: Offset) -> FetchResponse {
        FetchResponse { high_watermark: None, log_start, found: Fetched::Records(Vec::new()) }
    }
}

/// The result of a fetch.
#[derive(Clone, Debug, PartialEq)]
#[non_exhaustive]
pub enum Fetched {
    /// The logs agree below the requested offset. These batches follow, perhaps none.
    Records(Vec<RecordBatch>),
    /// The logs differ. This epoch of the leader's log ends here: the requested one, or the largest below it.
    Diverging { epoch: Epoch, end: Offset },
    /// The leader has only this snapshot for the requested offset.
    Snapshot(SnapshotId),
}

/// A request for a part of a snapshot. Each field is `None` if it is negative on the wire.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct FetchSnapshotRequest {
    /// The sender; `None` for a client.
    pub replica: Option<ReplicaKey>,
    /// The sender's epoch.
    pub epoch: Option<Epoch>,
    pub id: Option<SnapshotId>,
    /// The first byte wanted.
    pub position: Option<u64>,
    pub max_bytes: usize,
}

/// As [`Response`], for a FetchSnapshot.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct FetchSnapshotResponse {
    pub error: ErrorCode,
    pub epoch: Epoch,
    pub leader: Option<ReplicaId>,
    pub endpoint: Option<Endpoint>,
    pub chunk: SnapshotChunk,
    /// The final id of the responder's log. A replica that installs the snapshot never gets the first batch.
    pub log: Option<LogId>,
}

/// The result of a FetchSnapshot.
#[derive(Clone, Debug, PartialEq, Eq)]
#[non_exhaustive]
pub enum SnapshotChunk {
    /// The response has an error.
    None,
    /// Error 98: the leader has no such snapshot.
    NotFound,
    /// Error 99: the position lies outside the file.
    OutOfRange,
    /// Bytes from `position` on, of a file with `size` bytes. There are none if the leader's disk was too slow.
    Bytes { id: SnapshotId, size: u64, position: u64, bytes: Bytes },
}

/// The answer to a probe.
#[derive(Clone, Debug, PartialEq)]
pub struct ProbeAnswer {
    /// The range of `kraft.version` in the receiver's answer to ApiVersions.
    pub kraft_versions: (i16, i16),
    pub response: Response,
}

/// A request to change the voters (KIP-853).
#[derive(Clone, Debug, PartialEq, Eq)]
#[non_exhaustive]
pub enum VoterChange {
    /// AddRaftVoter. Without `waits_for_commit`, it is answered at the append.
    Add { key: ReplicaKey, listeners: Vec<Listener>, waits_for_commit: bool },
    /// RemoveRaftVoter.
    Remove { key: ReplicaKey },
    /// UpdateRaftVoter: a voter reports its listeners, and the least and the greatest `kraft.version` that it supports.
    Update { key: ReplicaKey, listeners: Vec<Listener>, kraft_versions: (i16, i16) },
    /// UpdateFeatures for `kraft.version`. A dry run only makes the checks.
    Upgrade { level: i16, is_dry_run: bool },
}

/// The answer to a [`VoterChange`].
#[derive(Clone, Debug, PartialEq, Eq)]
#[non_exhaustive]
pub struct ChangeOutcome {
    /// Kafka's error code; 0 if the change is made.
    pub error: i16,
    pub message: String,
}

/// The errors of a change, with Kafka's codes.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum ChangeError {
    /// The change may still be committed, if this node was the leader when the request came.
    NotLeader = 6,
    /// The change is not possible yet, or its outcome is unknown.
    TimedOut = 7,
    UnsupportedVersion = 35,
    InvalidRequest = 42,
    InvalidUpdateVersion = 95,
    InconsistentClusterId = 104,
    DuplicateVoter = 126,
    VoterNotFound = 127,
}

impl ChangeOutcome {
    pub const DONE: ChangeOutcome = ChangeOutcome { error: 0, message: String::new() };
}

impl ChangeError {
    /// Whether a change may still be made after this error. UpdateFeatures has 41, NOT_CONTROLLER, in place of 6.
    pub fn leaves_outcome_open(error: i16) -> bool {
        [ChangeError::NotLeader as i16, ChangeError::TimedOut as i16, 41].contains(&error)
    }

    /// The outcome with this error.
    pub fn because(self, message: impl Into<String>) -> ChangeOutcome {
        ChangeOutcome { error: self as i16, message: message.into() }
    }
}
