//! A broker without I/O: a replica, the layout of its log and a state machine behind the Kafka API. The node only
//! translates between them; all guarantees come from [`crate::raft`].
//!
//! ```text
//!  requests ──▶ inbound ──▶ serve ──▶ replica ──▶ layout ──▶ file operations
//!                                      ▲   │ └──▶ state machine
//!  responses of peers ──▶ peer ────────┘   └────▶ peer ──▶ requests to peers
//! ```
//!
//! | part | job |
//! |---|---|
//! | [`node`], `output` | one step: passes an [`Input`] on, and turns the replica's effects into [`Output`](output::Output)s |
//! | `start/` | from a directory to a node: formatting, recovery, and the refusals |
//! | `repair/` | fetches damaged batches from peers, and gives them theirs |
//! | `applied` | the state machine and the other state that a snapshot saves |
//! | `inbound`, [`connection_limiter`] | connections from other hosts: admission and backpressure |
//! | `backlog` | the bytes of the requests and responses that wait in the node |
//! | `serve/` | the Kafka API: from a request to an input of the replica, and from its answer to a response |
//! | `peer/` | connections to the other nodes, their listeners, and duplicate node ids |
//! | `wire/` | encodes and decodes the messages between replicas, for `serve/` and `peer/` |
//! | [`config`], [`settings`] | the configuration, and how a properties file becomes one |
//! | [`metrics`], [`vote_right`] | counters, and the reason why a voter does not vote |

pub(crate) mod applied;
pub(crate) mod backlog;
#[cfg(test)]
mod cluster_tests;
pub(crate) mod config;
pub(crate) mod connection_limiter;
mod inbound;
pub(crate) mod metrics;
pub(crate) mod node;
pub(crate) mod output;
pub(crate) mod peer;
pub(crate) mod repair;
pub(crate) mod serve;
pub(crate) mod settings;
pub(crate) mod start;
pub(crate) mod vote_right;
pub(crate) mod wire;

pub use config::Config;
pub use node::Node;
pub use settings::ServerConfig;
pub use settings::properties::Properties;

use bytes::Bytes;

use crate::log::{DiskSeq, Gone, LoadId};
use crate::node::wire::peer_request::DecodedFrame;
use crate::protocol::ConnectionId;
use crate::time::Instant;

/// An input from the driver to a node.
#[derive(Clone, Debug)]
pub enum Input {
    /// A connection is open: one that another host opened to the listener with this index, or one that the node
    /// requested.
    Opened { connection: ConnectionId, listener: usize },
    /// A whole frame has arrived, without its length field.
    Frame { connection: ConnectionId, frame: Bytes },
    /// The same for a frame of a peer that the driver has already decoded.
    PeerFrame { connection: ConnectionId, frame: Bytes, decoded: DecodedFrame },
    /// The connection is lost, or could not be opened.
    Closed { connection: ConnectionId },
    /// This disk operation and all before it are durable.
    DiskDone { seq: DiskSeq },
    /// The bytes of a requested read.
    Loaded { load: LoadId, bytes: Result<Bytes, Gone> },
    /// Time has passed.
    Tick,
    /// Step down as leader, and keep running.
    Resign,
    /// Step down as leader, sync the log, and stop.
    Shutdown { deadline: Instant },
}
