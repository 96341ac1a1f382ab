//! The connections that carry the streams of whole servers. Such a connection leads to a port.

use crate::protocol::ConnectionId;
use crate::sim::HostId;
use crate::sim::context::Context;
use crate::sim::net::{Network, Packet};

/// The state that only a stream has.
#[derive(Debug, Default)]
pub(crate) struct StreamState {
    port: u16,
    /// By lane: whether its sender has closed it with a reset.
    is_aborted: [bool; 2],
}

impl Network {
    /// Makes a stream of a connection that the host has just asked for.
    pub(crate) fn set_port(&mut self, opener: HostId, id: ConnectionId, port: u16) {
        let &(number, _) = self.tables[opener.index()].get(&id).expect("invariant: the opener learns of its end later");
        self.connections[number].stream = Some(Box::new(StreamState { port, ..StreamState::default() }));
    }

    /// As [`Network::close`], but the other side learns of it as a reset.
    pub(crate) fn abort(&mut self, world: &mut Context<'_>, from: HostId, id: ConnectionId) {
        if let Some(&(number, lane)) = self.tables[from.index()].get(&id)
            && let Some(stream) = &mut self.connections[number].stream
        {
            stream.is_aborted[lane] = true;
        }
        self.close(world, from, id);
    }

    /// `None` unless the connection is a stream.
    pub(crate) fn port(&self, number: u32) -> Option<u16> {
        self.connections[number].stream.as_ref().map(|stream| stream.port)
    }

    /// The packet of a lane that arrives next, and whether the connection has been reset.
    pub(crate) fn next_packet(&self, number: u32, lane: usize) -> (Option<&Packet>, bool) {
        let connection = &self.connections[number];
        let is_aborted = connection.stream.as_ref().is_some_and(|stream| stream.is_aborted[lane]);
        (connection.lanes[lane].in_flight.front(), connection.lanes[lane].is_broken || is_aborted)
    }
}
