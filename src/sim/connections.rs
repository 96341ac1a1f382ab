//! The connections of a world that can still have events.
//!
//! A connection keeps its place in the table while an end is open, a packet is on its way, or the queue has an event
//! for it. Then a new connection can take the place. So the table is only as large as the number of connections at one
//! time.
//!
//! **Invariants**
//! - `awaited` is the number of events in the queue that name the connection, datagrams included.
//! - a connection in a host's table has an open end, so only the queue could mistake a new connection for an old one.

use std::collections::VecDeque;
use std::ops::{Index, IndexMut};

use bytes::Bytes;

use crate::node::wire::peer_request::DecodedFrame;
use crate::protocol::ConnectionId;
use crate::sim::HostId;
use crate::sim::net::StreamState;
use crate::sort::Sort;
use crate::time::Instant;
use crate::trace::EventId;

/// A packet of one direction of a connection.
#[derive(Clone, Debug)]
pub enum Packet {
    /// A request to connect.
    Syn,
    /// The other side has accepted.
    Accepted,
    /// A frame without its length field; the event that sent it; and its content, if it is a message between replicas.
    /// The judge has decoded it already when the frame was sent.
    Frame { bytes: Bytes, sent: Option<EventId>, decoded: Option<DecodedFrame> },
    /// Only on a stream: the sender has room for the other direction's bytes up to `end`.
    Window { end: u64, sent: Option<EventId> },
    /// The other side has closed the connection.
    Closed,
}

impl Packet {
    pub(super) fn frame(&self) -> Option<&Bytes> {
        if let Packet::Frame { bytes, .. } = self { Some(bytes) } else { None }
    }
}

/// Connections by place.
#[derive(Debug, Default)]
pub struct Connections {
    places: Vec<Option<Connection>>,
    free: Vec<u32>,
    opened: u64,
    /// The empty queues of connections that have ended, for the next ones.
    spare_queues: Vec<VecDeque<Packet>>,
}

/// A connection between two hosts, accepted or not.
#[derive(Debug)]
pub struct Connection {
    /// The host that opened it, and the host that was to accept it.
    pub ends: [End; 2],
    /// Lane 0 leads from the opener to the acceptor.
    pub lanes: [Direction; 2],
    /// Whether the opener knows that it was accepted.
    pub is_accepted: bool,
    /// Whether the kernel of a paused process has accepted it. The process learns of it when it continues.
    pub is_in_backlog: bool,
    /// The number of events in the queue that name it.
    pub awaited: u32,
    /// `None` unless it is a stream of a whole server.
    pub(crate) stream: Option<Box<StreamState>>,
    /// The number of connections that were opened before it.
    serial: u64,
}

/// One side of a connection.
#[derive(Clone, Copy, Debug)]
pub struct End {
    pub host: HostId,
    /// The number by which the host knows the connection.
    pub id: ConnectionId,
    /// Whether the connection is open on this side.
    pub is_open: bool,
    /// Whether the reader has stopped reading.
    pub is_held: bool,
}

/// One direction of a connection.
#[derive(Debug, Default)]
pub struct Direction {
    /// The arrival time of the last packet. Later packets arrive after it.
    pub last: Instant,
    /// Packets on their way.
    pub in_flight: VecDeque<Packet>,
    /// The number of arrivals that wait until a link is healed, a host continues, or a reader resumes.
    pub blocked: usize,
    /// Whether the timeout for a cut is running.
    pub is_timing_out: bool,
    /// Whether the connection is broken. The receiver learns it from its own kernel, even if the link is cut.
    pub is_broken: bool,
}

impl Connections {
    /// Gives a new connection a place.
    pub fn open(&mut self, ends: [End; 2]) -> u32 {
        let mut lane = || Direction { in_flight: self.spare_queues.pop().unwrap_or_default(), ..Direction::default() };
        let lanes = [lane(), lane()];
        let (is_accepted, is_in_backlog, serial) = (false, false, self.opened);
        let connection = Some(Connection { ends, lanes, is_accepted, is_in_backlog, awaited: 0, stream: None, serial });
        self.opened += 1;
        match self.free.pop() {
            Some(place) => {
                self.places[place as usize] = connection;
                place
            }
            None => {
                self.places.push(connection);
                self.places.len() as u32 - 1
            }
        }
    }

    /// Counts down when an event of the connection has happened.
    pub fn served(&mut self, place: u32) {
        self[place].awaited -= 1;
        self.release(place);
    }

    /// Frees the place if the connection can have no more events.
    pub fn release(&mut self, place: u32) {
        let connection = &self[place];
        let is_open = connection.ends.iter().any(|end| end.is_open);
        let is_empty = connection.lanes.iter().all(|lane| lane.in_flight.is_empty() && lane.blocked == 0);
        if connection.awaited == 0 && !is_open && is_empty {
            let lanes = self.places[place as usize].take().into_iter().flat_map(|ended| ended.lanes);
            self.spare_queues.extend(lanes.map(|lane| lane.in_flight));
            self.free.push(place);
        }
    }

    /// The places of all connections, in the order in which these were opened.
    pub fn in_order(&self) -> Vec<u32> {
        self.in_order_if(|_| true)
    }

    /// The same for the connections that are wanted.
    pub(crate) fn in_order_if(&self, is_wanted: impl Fn(&Connection) -> bool) -> Vec<u32> {
        let held = (0..).zip(&self.places).filter(|(_, held)| held.as_ref().is_some_and(&is_wanted));
        let mut places = Vec::from_iter(held.map(|(place, _)| place));
        places.sort_stable_by_key(|&place| self[place].serial);
        places
    }

    /// When the last packet that is under way arrives, unless a cut or a paused host keeps it.
    pub fn last_arrival(&self) -> Option<Instant> {
        self.places.iter().flatten().flat_map(|connection| &connection.lanes).map(|lane| lane.last).max()
    }

    /// The number of connections that a host has accepted and still holds although the opener is gone.
    pub fn half_open(&self, acceptor: HostId) -> usize {
        let is_half_open = |Connection { ends: [opener, end], .. }: &&Connection| {
            end.host == acceptor && end.is_open && !opener.is_open
        };
        self.places.iter().flatten().filter(is_half_open).count()
    }

    /// The frames on their way in one direction. Lane 0 leads from the openers of connections.
    pub(crate) fn frames_in(&self, lane: usize) -> impl Iterator<Item = &Bytes> {
        let packets = self.places.iter().flatten().flat_map(move |connection| &connection.lanes[lane].in_flight);
        packets.filter_map(Packet::frame)
    }

    /// The number of connections.
    pub fn count(&self) -> usize {
        self.places.len() - self.free.len()
    }
}

impl Index<u32> for Connections {
    type Output = Connection;

    fn index(&self, place: u32) -> &Connection {
        self.places[place as usize].as_ref().expect("invariant: a named connection has a place")
    }
}

impl IndexMut<u32> for Connections {
    fn index_mut(&mut self, place: u32) -> &mut Connection {
        self.places[place as usize].as_mut().expect("invariant: a named connection has a place")
    }
}

#[cfg(test)]
mod tests {
    use crate::scenario::Scenario;
    use crate::sim::world::World;
    use crate::time::Instant;
    use crate::trace::recorder::Trace;

    /// Otherwise every attempt to connect would keep its place until the link is healed.
    #[test]
    fn connections_behind_a_cut_time_out() {
        let text = r#"{
            "about": "A client is cut off.", "version": 1, "voters": 1, "duration": "300s",
            "workload": [{ "clients": 1, "kind": "append", "rate": "1/s" }],
            "steps": [{ "at": "5s", "do": { "cut": [["clients", 0]] } }]
        }"#;
        let plan = Scenario::parse("cut.json", text, &[]).expect("a scenario").plan(1, "cut");
        let mut world = World::of(&plan, Trace::Digest, crate::sim::adapter_protocol::ForeignNodes::none());
        world.begin();
        while world.step(Some(Instant(250_000_000_000))) {}
        let held = world.cluster.network().connections();
        assert!(held < 20, "{held} connections");
    }
}
