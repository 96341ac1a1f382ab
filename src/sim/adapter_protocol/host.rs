//! The terms that a foreign node shares with its host: the numbers of connections, and the breach of a rule.

use crate::protocol::ConnectionId;
use crate::sim::adapter_protocol::Rule;

/// A rule that an output breaks, and how.
pub(crate) type Breach = (Rule, String);

/// A node's number for a connection: from 0 on for those that it accepted, from -1 down for those that it opened.
pub(crate) fn number_of(connection: ConnectionId) -> i64 {
    match connection.is_outbound() {
        true => -1 - (connection.0 - ConnectionId::FIRST_OUTBOUND.0) as i64,
        false => connection.0 as i64,
    }
}

pub(crate) fn connection_of(number: i64) -> ConnectionId {
    match number {
        0.. => ConnectionId(number as u64),
        _ => ConnectionId(ConnectionId::FIRST_OUTBOUND.0 + (-1 - number) as u64),
    }
}

pub(crate) fn outbound(number: i64) -> Result<ConnectionId, Breach> {
    match number {
        0.. => Err((
            Rule::ReferencesExist,
            format!("connection {number} is opened by the node, and such numbers are below 0"),
        )),
        _ => Ok(connection_of(number)),
    }
}

/// How much of the text of `crashed` is kept.
pub(crate) const CRASH_CHARS_MAX: usize = 4096;
