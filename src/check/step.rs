//! A step of a node as the judge sees it: the input, the node's own clock, and the traffic of clients.
//!
//! In the simulator a step takes no time, and the driver knows what each clock shows. So the timers and answers of a single node
//! can be judged exactly, also while faults delay every message. Such a property notes when something is due. If the node begins a
//! later step and has not done it, it is late.

use std::fmt;
use std::time::Duration;

use crate::ids::{Epoch, Offset, ReplicaId, ReplicaKey};
use crate::raft::message::{ErrorCode, Request, Response};
use crate::time::{Instant, Now, Timestamp};

/// A node is about to handle an input.
#[derive(Clone, Copy, Debug)]
#[non_exhaustive]
pub struct Step<'a> {
    /// The node's own clocks.
    pub now: Now,
    pub input: StepInput<'a>,
    /// Whether the process was paused until this moment.
    pub was_paused: bool,
    /// Whether a write or sync is queued or under way.
    pub is_writing: bool,
    /// Whether a read from the disk is under way, or ends with this step.
    pub is_reading: bool,
}

/// The input of a step.
#[derive(Clone, Copy, Debug)]
#[non_exhaustive]
pub enum StepInput<'a> {
    /// The process starts with these settings.
    Start(&'a NodeSettings),
    /// A timer fires.
    Tick,
    /// A disk operation is complete.
    DiskDone,
    /// The node is asked to resign.
    Resign,
    /// The node is asked to stop. A leader may wait for its successor until the deadline.
    Shutdown {
        deadline: Instant,
    },
    /// Another host has connected.
    Accepted {
        connection: u64,
    },
    /// A connection is lost, whichever side has opened it.
    Closed {
        connection: u64,
    },
    PeerRequest {
        connection: u64,
        request: &'a Request,
    },
    PeerResponse {
        connection: u64,
        response: &'a Response,
    },
    PeerFetchSnapshot {
        connection: u64,
        request: &'a SnapshotFetch,
    },
    PeerFetchSnapshotResponse {
        connection: u64,
        response: &'a SnapshotAnswer,
    },
    /// Any other request; `None` if the driver does not read it.
    ClientRequest {
        connection: u64,
        request: Option<ClientRequest>,
    },
    /// An input that no property looks at.
    Other,
}

/// A FetchSnapshot between nodes, as far as the judge reads it.
///
/// It counts for check-quorum and for the fetch timer, and acknowledges no record (R17).
#[derive(Clone, Copy, Debug)]
#[non_exhaustive]
pub struct SnapshotFetch {
    /// The sender; `None` if the request names no replica.
    pub replica: Option<ReplicaKey>,
    /// The sender's epoch.
    pub epoch: Epoch,
}

/// The response to a FetchSnapshot, without its chunk.
#[derive(Clone, Copy, Debug)]
#[non_exhaustive]
pub struct SnapshotAnswer {
    /// Kafka's error code.
    pub error: i16,
    /// The responder's epoch, and the leader of that epoch.
    pub epoch: Epoch,
    pub leader: Option<ReplicaId>,
}

impl SnapshotAnswer {
    /// The error for the follower's timers. A snapshot that is gone is none: the follower restarts its timer, and
    /// fetches again at once. (Kafka: `handleFetchSnapshotResponse`.)
    pub(crate) fn fetch_error(&self) -> ErrorCode {
        if self.error == SNAPSHOT_NOT_FOUND { ErrorCode::None } else { ErrorCode::from_code(self.error) }
    }
}

/// The settings of a node that decide when something is due.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
#[non_exhaustive]
pub struct NodeSettings {
    /// The number of voters in the configuration. The built-in properties take the voters from the views of the node.
    pub voters: usize,
    /// Whether the node is its own only bootstrap server, so that it has no address at which to ask for the leader.
    pub is_own_bootstrap: bool,
    /// The shortest election timeout; the longest is twice as long.
    pub election_timeout: Duration,
    pub fetch_timeout: Duration,
    /// The longest wait of a successor before it campaigns.
    pub election_backoff_max: Duration,
    pub request_timeout: Duration,
    pub retry_backoff: Duration,
    /// How long a Fetch may wait for a read from the disk.
    pub load_timeout: Duration,
    /// The most connections of other hosts that are served at once.
    pub connections_max: usize,
    /// The most unanswered requests of one connection.
    pub requests_in_flight_max: usize,
    /// The most producers that are remembered.
    pub producers_max: usize,
}

/// A request of a client, as far as it decides about the time and the error of its response.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
#[non_exhaustive]
pub enum ClientRequest {
    /// `checksum` and `timestamp` are those in the header of the batch, and identify it.
    Produce {
        acks: i16,
        timeout: Duration,
        checksum: u32,
        timestamp: Timestamp,
    },
    /// `epoch` is the leader epoch that the client names.
    Fetch {
        epoch: Option<Epoch>,
        from: Offset,
        wait_max: Duration,
    },
    FetchSnapshot {
        epoch: Option<Epoch>,
    },
    /// For the end of the log.
    ListOffsets {
        epoch: Option<Epoch>,
    },
    Metadata,
    ApiVersions,
    InitProducerId,
}

impl ClientRequest {
    /// The name of its API.
    pub(crate) fn name(&self) -> &'static str {
        match self {
            ClientRequest::Produce { .. } => "Produce",
            ClientRequest::Fetch { .. } => "Fetch",
            ClientRequest::FetchSnapshot { .. } => "FetchSnapshot",
            ClientRequest::ListOffsets { .. } => "ListOffsets",
            ClientRequest::Metadata => "Metadata",
            ClientRequest::ApiVersions => "ApiVersions",
            ClientRequest::InitProducerId => "InitProducerId",
        }
    }
}

/// A response to a client, as far as the state of the node decides about it.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
#[non_exhaustive]
pub struct ClientResponse {
    /// Kafka's error code.
    pub error: i16,
    /// The epoch that it names, and the leader of that epoch.
    pub leader: Option<(Epoch, Option<ReplicaId>)>,
    /// The high watermark of a Fetch.
    pub high_watermark: Option<Offset>,
}

/// A frame to a client. It does not name its API, so only the request tells how to read it.
pub trait ResponseFrame: fmt::Debug {
    /// The content; `None` if the frame is no response to such a request.
    fn read(&self, request: &ClientRequest) -> Option<ClientResponse>;

    /// The start of the log that the frame names, if it refuses a Fetch with OFFSET_OUT_OF_RANGE.
    fn refused_below(&self) -> Option<Offset> {
        None
    }
}

/// An event on a connection that a node has opened.
#[derive(Clone, Copy, Debug)]
#[non_exhaustive]
pub enum Outbound<'a> {
    /// The node connects to this peer. It does not know who a bootstrap server is.
    Opened { peer: usize, is_bootstrap: bool },
    /// A request of its replica leaves. `pause` is the shortest correct wait after a refusal, in true time.
    Sent { request: &'a Request, version: i16, pause: Duration },
    /// The response arrives.
    Received { response: &'a Response },
    /// As `Sent`, for a FetchSnapshot.
    SentFetchSnapshot { request: &'a SnapshotFetch, version: i16, pause: Duration },
    /// As `Received`, for a FetchSnapshot.
    ReceivedFetchSnapshot { response: &'a SnapshotAnswer },
    /// The node closes the connection, or learns that it is lost.
    Closed,
}

/// An action of a node on a connection that another host has opened.
#[derive(Clone, Copy, Debug)]
#[non_exhaustive]
pub enum Inbound<'a> {
    /// The response to the oldest unanswered request of a client leaves.
    Responded(&'a dyn ResponseFrame),
    /// The node stops reading from the connection.
    Held,
    /// The node reads from it again.
    Resumed,
    /// The node closes it.
    Closed,
}

/// The time of a node, and the last moments at which it was kept waiting. All instants are those of its own clock.
#[derive(Clone, Copy, Debug, Default)]
#[non_exhaustive]
pub struct NodeTime {
    pub settings: NodeSettings,
    /// The time of its last step.
    pub now: Now,
    /// When it started, or last continued after a pause.
    pub running_since: Instant,
    /// When its last disk operation completed; `None` while another one is under way.
    pub disk_idle_since: Option<Instant>,
    /// When its durable quorum-state last changed.
    pub election_written_at: Instant,
    disk_done_at: Instant,
    /// Whether the driver shows the steps of the node. If not, the other fields are zero.
    pub(super) is_known: bool,
}

impl NodeTime {
    /// Enters the beginning of a step.
    pub(super) fn enter(&mut self, step: &Step<'_>) {
        let now = step.now.monotonic;
        match step.input {
            StepInput::Start(&settings) => {
                *self =
                    NodeTime { settings, running_since: now, disk_done_at: now, is_known: true, ..NodeTime::default() };
            }
            StepInput::DiskDone => {
                if self.is_election_unconfirmed() {
                    self.election_written_at = now;
                }
                self.disk_done_at = now;
            }
            _ => {}
        }
        if step.was_paused {
            self.running_since = now;
        }
        self.now = step.now;
        self.disk_idle_since = (!step.is_writing).then_some(self.disk_done_at);
    }

    /// Whether the quorum-state is durable, and the node still waits for its own sync. With metadata in order, a sync of the
    /// recovery point makes the quorum-state durable, too.
    pub(super) fn is_election_unconfirmed(&self) -> bool {
        self.disk_idle_since.is_none() && self.disk_done_at < self.election_written_at
    }

    /// How long ago something was due, if the node has missed that moment while it ran.
    pub(crate) fn late_by(&self, due: Instant) -> Option<Duration> {
        let late = self.now.monotonic.since(due.max(self.running_since));
        (late > ROUNDING).then_some(late)
    }

    /// How long it is until this moment, if it has not come yet.
    pub(crate) fn early_by(&self, due: Instant) -> Option<Duration> {
        let early = due.since(self.now.monotonic);
        (early > ROUNDING).then_some(early)
    }
}

const SNAPSHOT_NOT_FOUND: i16 = 98;

/// A moment that never comes.
pub(super) const NEVER: Instant = Instant(u64::MAX);

/// The timer of a clock that drifts fires a few nanoseconds late, and halved timeouts are rounded.
const ROUNDING: Duration = Duration::from_micros(1);
