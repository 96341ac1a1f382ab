//! Kafka clients without I/O: sessions that carry out operations, and workloads that decide which operations to invoke.
//!
//! A [`Session`] is a producer and a consumer of one topic with one partition. It finds the leader, sends requests to
//! it, retries where that is safe, and ends every operation in one of four ways:
//!
//! - success, with the result;
//! - [`Completion::Failed`]: the operation had no effect and never will, because every attempt was refused;
//! - [`Completion::Open`]: the outcome is unknown. Only a Produce can end this way;
//! - [`Completion::Unreadable`]: the answer contains something that no log can contain. This is evidence of a bug, so the
//!   session reports it instead of retrying.
//!
//! ```text
//!     invocation ─▶ waiting ──▶ sent ──▶ acknowledged ─────────────────────────▶ result
//!                     ▲          ├─────▶ refused ──────▶ waiting (or Failed)
//!                     └──────────┴─────▶ lost, timed out ─▶ a read, or an idempotent batch: waiting, in doubt
//!                                                           any other batch: Open
//! ```
//!
//! [`outcome`] alone decides what an answer means for the operation. `codec` encodes requests and decodes responses.
//! [`cluster`] remembers which node leads, [`link`] is one connection, [`connection_pool`] manages the connections and the
//! search for the leader, `invocation` is the state of one operation, [`producer_identity`] numbers the batches, and
//! [`session`] decides in which order they are sent.
//!
//! A [`producer`] collects records into batches instead, as Kafka's clients do. It shares all of this except the
//! operations.
//!
//! A leader may have cleaned its log. If it refuses a Fetch and names a start above the requested offset, the Fetch fails at
//! once with OFFSET_OUT_OF_RANGE. `snapshots` has the start of the log, and the download of a snapshot.
//!
//! An operation on a key takes several requests, and its result is computed from the log: see [`table`].
//!
//! [`workload`] decides what to invoke and when, and reports every invocation and completion for the history. The
//! simulator and the real sockets run this same code, and it produces the same bytes in both.

pub(crate) mod client;
pub(crate) mod cluster;
pub(crate) mod codec;
pub(crate) mod config;
pub(crate) mod connection_pool;
pub(crate) mod consume;
pub(crate) mod invocation;
pub(crate) mod link;
pub(crate) mod message;
pub(crate) mod objects;
pub(crate) mod outcome;
pub(crate) mod producer;
pub(crate) mod producer_identity;
pub(crate) mod quorum_info;
pub(crate) mod session;
pub(crate) mod snapshots;
pub(crate) mod table;
pub(crate) mod usual_frames;
pub(crate) mod values;
pub(crate) mod voter_changes;
pub(crate) mod work;
pub(crate) mod workload;

pub use client::{Client, Event};
pub use config::{Config, Delivery};
pub use invocation::Invocation;
pub use session::Session;
pub use work::Audit;
pub use work::ClientWork;
pub use work::Kind;
pub use work::Reads;
pub use workload::Workload;

use bytes::Bytes;

use crate::ids::{Endpoint, Offset};
use crate::log::SnapshotId;
use crate::protocol::{ConnectionId, Frame};
use crate::record::RecordBatch;

/// The id of one operation of a session.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub struct OperationId(pub u64);

/// An input from the driver to a session.
#[derive(Clone, Debug)]
pub enum Input {
    /// Start this operation. Its id must differ from those of all operations that have not ended.
    Ask { id: OperationId, ask: Invocation },
    /// A connection that the session requested is open.
    Opened { connection: ConnectionId },
    /// A whole frame has arrived, without its length field.
    Frame { connection: ConnectionId, frame: Bytes },
    /// The connection is lost, or could not be opened. Not reported for connections that the session itself closed.
    Closed { connection: ConnectionId },
    /// Time has passed.
    Tick,
}

/// An output of a session, for the driver to carry out.
#[derive(Clone, Debug)]
pub enum Output {
    /// Open a connection.
    Connect { connection: ConnectionId, endpoint: Endpoint },
    /// Send a frame.
    Frame { connection: ConnectionId, frame: Frame },
    /// Close a connection.
    Close { connection: ConnectionId },
    /// An operation has ended.
    Told { id: OperationId, told: Completion },
}

/// The result of an operation. The tables of `outcome` map every wire code to Ok, Failed or Open.
#[derive(Clone, Debug, PartialEq)]
pub enum Completion {
    /// The batch was appended at this base offset.
    Produced { base: Offset },
    /// Committed batches without gaps, and the high watermark if the broker knew it. The first batch contains `from`,
    /// the requested offset. An empty list means that nothing was committed there before the wait ended.
    Fetched { from: Offset, batches: Vec<RecordBatch>, high_watermark: Option<Offset> },
    /// The end of the log.
    Tail { end: Offset },
    /// The start of the leader's log.
    Start { start: Offset },
    /// The file of a snapshot.
    Snapshot { id: SnapshotId, file: Bytes },
    /// The operation had no effect and never will. `error` is the wire code of the last refusal, or 7 if no request was
    /// sent.
    Failed { error: i16 },
    /// The operation may have taken effect.
    Open,
    /// The answer is impossible: bytes that are no record batches, a gap between batches, or records above the high
    /// watermark.
    Unreadable { reason: String },
}
