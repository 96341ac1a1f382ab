//! The connections that carry the streams of whole servers. Such a connection leads to a port.

use std::collections::VecDeque;

use crate::protocol::ConnectionId;
use crate::sim::HostId;
use crate::sim::context::Context;
use crate::sim::net::{Network, Packet};

/// The state that only a stream has.
#[derive(Debug, Default)]
pub(crate) struct StreamState {
    port: u16,
    /// By lane: the content of each [`Packet::Frame`] on its way. That released type has no room for it.
    segments: [VecDeque<Segment>; 2],
    /// By lane: whether its sender has closed it with a reset.
    is_aborted: [bool; 2],
}

/// The content of a frame of a stream.
#[derive(Clone, Copy, Debug)]
pub(crate) enum Segment {
    Bytes,
    /// The sender has room for the other direction's bytes up to this count.
    Window {
        end: u64,
    },
}

impl Network {
    /// Makes a stream of a connection that the host has just asked for.
    pub(crate) fn set_port(&mut self, opener: HostId, id: ConnectionId, port: u16) {
        let &(number, _) = self.tables[opener.index()].get(&id).expect("invariant: the opener learns of its end later");
        self.connections[number].stream = Some(Box::new(StreamState { port, ..StreamState::default() }));
    }

    /// As [`Network::send`], for a stream.
    pub(crate) fn send_segment(
        &mut self,
        world: &mut Context<'_>,
        from: HostId,
        id: ConnectionId,
        (segment, frame): (Segment, Packet),
    ) {
        self.outgoing(from, id).into_iter().for_each(|(stream, lane)| stream.segments[lane].push_back(segment));
        self.send(world, from, id, frame);
    }

    /// As [`Network::close`], but the other side learns of it as a reset.
    pub(crate) fn abort(&mut self, world: &mut Context<'_>, from: HostId, id: ConnectionId) {
        self.outgoing(from, id).into_iter().for_each(|(stream, lane)| stream.is_aborted[lane] = true);
        self.close(world, from, id);
    }

    /// The content of the frame that has just arrived. A lane that has lost a frame delivers no later one.
    pub(crate) fn take_segment(&mut self, number: u32, lane: usize) -> Segment {
        let stream = self.connections[number].stream.as_mut();
        stream.and_then(|stream| stream.segments[lane].pop_front()).expect("invariant: each frame has a segment")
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

    /// An open stream of a host, and the lane on which the host sends.
    fn outgoing(&mut self, host: HostId, id: ConnectionId) -> Option<(&mut StreamState, usize)> {
        let &(number, lane) = self.tables[host.index()].get(&id)?;
        Some((self.connections[number].stream.as_mut()?, lane))
    }
}
