//! Limits the number of connections, and always lets the voters connect.
//!
//! At most `connections_max` connections of other hosts are served at once. Further ones wait until a connection ends,
//! as they wait for Kafka's acceptor. But a flood of clients must not keep the voters from connecting to each other,
//! and a node cannot recognise a voter before its first request. So there are extra slots, in which new connections are
//! on trial. The first request other than ApiVersions decides. A voter's request is answered. A client's request is
//! kept until a regular slot is free. When all extra slots are taken, a new connection replaces the oldest one there
//! that is not a voter's. This does not harm voters, because they send their first request within two round trips.
//!
//! There is no authentication: voters are recognised by request types that only voters send.
//!
//! **Invariants**
//! - There are at most `connections_max` + `connections_extra_max` connections.
//! - A connection that carried a voter's request is never closed for another one, and never waits.
//! - The connection that has waited longest is served next.

use std::collections::BTreeMap;

use bytes::Bytes;
use litemap::LiteMap;

use crate::node::backlog::counted_bytes;
use crate::protocol::ConnectionId;

/// The connections and their slots.
#[derive(Debug)]
pub struct ConnectionLimiter {
    regular_max: usize,
    extra_max: usize,
    taken: LiteMap<ConnectionId, Slot>,
    /// The number of connections in regular slots.
    regular: usize,
    /// The first request of each waiting client. Connection ids ascend, so the first entry is the oldest connection.
    waiting: BTreeMap<ConnectionId, Bytes>,
    /// The counted bytes of these requests.
    waiting_bytes: usize,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
enum Slot {
    Regular,
    /// An extra slot, for a connection that has not sent a telling request.
    Trial,
    /// An extra slot, for a client that waits.
    Waiting,
    /// An extra slot, for a voter.
    Voter,
}

/// The sender of a request, as far as the request shows it.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum RequestSource {
    /// Only voters send this request.
    Voter,
    /// Every node and client sends this request first.
    Anybody,
    /// Voters never send this request.
    Stranger,
}

impl ConnectionLimiter {
    /// All slots are free.
    pub fn new(regular_max: usize, extra_max: usize) -> ConnectionLimiter {
        ConnectionLimiter {
            regular_max,
            extra_max,
            taken: LiteMap::new(),
            regular: 0,
            waiting: BTreeMap::new(),
            waiting_bytes: 0,
        }
    }

    /// Adds a new connection. Returns the connection that must be closed for it, which may be the new one itself.
    pub fn take(&mut self, newcomer: ConnectionId) -> Option<ConnectionId> {
        if self.has_room() {
            self.take_regular_slot(newcomer);
            return None;
        }
        let mut replaced = None;
        if self.taken.len() - self.regular >= self.extra_max {
            let mut slots = self.taken.iter();
            let oldest = slots.find(|(_, slot)| matches!(slot, Slot::Trial | Slot::Waiting)).map(|(&id, _)| id);
            let Some(oldest) = oldest else { return Some(newcomer) };
            self.leave(oldest);
            replaced = Some(oldest);
        }
        self.taken.insert(newcomer, Slot::Trial);
        replaced
    }

    /// Registers a request. Returns whether to answer it at once. If not, it waits, and [`ConnectionLimiter::admit`] returns it
    /// later.
    #[must_use]
    pub fn on_request(&mut self, connection: ConnectionId, source: RequestSource, request: &Bytes) -> bool {
        if self.taken.get(&connection) != Some(&Slot::Trial) {
            return true;
        }
        match source {
            RequestSource::Anybody => {}
            RequestSource::Voter => drop(self.taken.insert(connection, Slot::Voter)),
            RequestSource::Stranger if self.has_room() => self.take_regular_slot(connection),
            RequestSource::Stranger => {
                self.taken.insert(connection, Slot::Waiting);
                self.waiting.insert(connection, request.clone());
                self.waiting_bytes += counted_bytes(request);
                return false;
            }
        }
        true
    }

    /// Whether this connection has a waiting request.
    pub fn is_waiting(&self, connection: ConnectionId) -> bool {
        self.waiting.contains_key(&connection)
    }

    /// The request that has waited longest, with its connection, if a regular slot is free.
    pub fn admit(&mut self) -> Option<(ConnectionId, Bytes)> {
        let (connection, request) = if self.has_room() { self.waiting.pop_first()? } else { return None };
        self.waiting_bytes -= counted_bytes(&request);
        self.take_regular_slot(connection);
        Some((connection, request))
    }

    /// Removes a closed connection.
    pub fn leave(&mut self, connection: ConnectionId) {
        if self.taken.remove(&connection) == Some(Slot::Regular) {
            self.regular -= 1;
        }
        if let Some(request) = self.waiting.remove(&connection) {
            self.waiting_bytes -= counted_bytes(&request);
        }
    }

    /// The bytes of the waiting requests that count in the node's backlog.
    pub(super) fn waiting_bytes(&self) -> usize {
        self.waiting_bytes
    }

    /// The number of slots that are taken.
    pub(super) fn len(&self) -> usize {
        self.taken.len()
    }

    fn has_room(&self) -> bool {
        self.regular < self.regular_max
    }

    fn take_regular_slot(&mut self, connection: ConnectionId) {
        self.taken.insert(connection, Slot::Regular);
        self.regular += 1;
    }
}
