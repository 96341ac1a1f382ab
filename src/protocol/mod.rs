//! The Kafka protocol: frames, headers and versions. The message structs come from the `kafka-protocol` crate.
//!
//! ```text
//!  bytes ── frame ──▶ frames ── schema ──▶ checked ── codec ──▶ message structs
//!                        │                              ▲
//!                        └── connection: order of answers, negotiation ── versions: what is offered
//! ```
//!
//! This module knows the format of frames, but not their meaning, which `node` and `client` know.

pub(crate) mod codec;
pub(crate) mod connection;
pub(crate) mod errors;
pub(crate) mod fetch_writer;
pub(crate) mod fields;
pub(crate) mod frame;
pub(crate) mod old_voters;
pub(crate) mod schema;
pub(crate) mod software;
pub(crate) mod special;
pub(crate) mod versions;

pub use frame::{Frame, FrameCutter};
pub use software::Software;
pub use versions::Api;

use std::fmt;

/// The id of a connection, within an incarnation of a node or client. Drivers number the connections of other hosts
/// from 0 on. Nodes and sessions number those that they open from [`ConnectionId::FIRST_OUTBOUND`] on.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub struct ConnectionId(pub u64);

impl ConnectionId {
    /// The first id of a connection that this side has opened.
    pub const FIRST_OUTBOUND: ConnectionId = ConnectionId(1 << 63);

    /// Whether this side has opened the connection.
    pub fn is_outbound(self) -> bool {
        self >= ConnectionId::FIRST_OUTBOUND
    }
}

impl fmt::Display for ConnectionId {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self.is_outbound() {
            true => write!(f, "out{}", self.0 - ConnectionId::FIRST_OUTBOUND.0),
            false => write!(f, "in{}", self.0),
        }
    }
}
