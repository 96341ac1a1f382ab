//! The released observations, which a program shows a judge, and which the properties of other crates see.
//!
//! They have no variant for FetchSnapshot, for snapshots, for changes of voters, or for the outputs of other cores.
//! `conversion.rs` converts them to the judge's own events, and back.

use std::fmt;
use std::time::Duration;

use crate::check::{ClientResponse, Disks, Drill, Examined, FilesAtRest, Handover, NodeSettings, step};
use crate::history::Operation;
use crate::ids::{Epoch, Offset};
use crate::log::Recovered;
use crate::raft::message::{Request, Response};
use crate::raft::note::Note;
use crate::raft::view::{Progress, View};
use crate::record::RecordBatch;
use crate::time::{Instant, Now, Timestamp};

/// Something that happened in a run.
#[derive(Clone, Copy, Debug)]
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

impl Observation<'_> {
    /// The `node` of an observation that happened on none.
    pub const NO_NODE: usize = usize::MAX;
}

/// An event that the judge sees.
///
/// A FetchSnapshot between nodes shows as a Fetch without an offset, and its response as that of a Fetch.
#[derive(Clone, Copy, Debug)]
pub enum ObservedEvent<'a> {
    /// A node is about to start, or to handle an input.
    Step(&'a Step<'a>),
    /// A node started; `recovered` is what it read from its disk.
    Started {
        view: View<'a>,
        recovered: &'a Recovered,
    },
    /// A node handled an input.
    Stepped {
        view: View<'a>,
    },
    /// Committed batches reached the machine, whose digest is `machine` at offset `end`.
    Applied {
        batches: &'a [RecordBatch],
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
    /// The faults are over, every node follows one leader and has its whole log, and the clients are done. From here on
    /// nothing changes by itself.
    Calm,
    /// The calm is over: the leader of a quiet cluster was asked to resign or to stop.
    HandedOver(Handover),
    /// One fault in a quiet cluster, or its end.
    Drilled(Drill),
    /// A node has answered a request whose correct answer is known; `finding` is `None` when all such requests are
    /// answered. `prompt` is the limit for an answer.
    Examined {
        finding: Option<&'a Examined>,
        prompt: Duration,
    },
}

/// A node is about to handle an input.
#[derive(Clone, Copy, Debug)]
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
    /// Any other request; `None` if the driver does not read it.
    ClientRequest {
        connection: u64,
        request: Option<ClientRequest>,
    },
    /// An input that no property looks at.
    Other,
}

/// A request of a client, as far as it decides about the time and the error of its response.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum ClientRequest {
    /// `checksum` and `timestamp` are those in the header of the batch, and identify it.
    Produce {
        acks: i16,
        timeout: Duration,
        checksum: u32,
        timestamp: Timestamp,
    },
    /// `epoch` is the leader epoch that the client names. A FetchSnapshot shows with the offset `u64::MAX`.
    Fetch {
        epoch: Option<Epoch>,
        from: Offset,
        wait_max: Duration,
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
    pub fn name(&self) -> &'static str {
        step::ClientRequest::from(*self).name()
    }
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
pub enum Outbound<'a> {
    /// The node connects to this peer.
    Opened { peer: usize },
    /// A request of its replica leaves. `pause` is the shortest correct wait after a refusal, in true time.
    Sent { request: &'a Request, version: i16, pause: Duration },
    /// The response arrives.
    Received { response: &'a Response },
    /// The node closes the connection, or learns that it is lost.
    Closed,
}

/// An action of a node on a connection that another host has opened.
#[derive(Clone, Copy, Debug)]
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
