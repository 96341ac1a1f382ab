//! Lets requests wait at the bounds of [`Memory`](crate::server::net::memory::Memory), and closes the connections that keep memory
//! from others.

use std::time::Duration;

use bytes::Bytes;

use crate::node::backlog::{Backlog, RequestKind};
use crate::protocol::ConnectionId;
use crate::server::net::network::{Event, Network};

impl Network {
    /// Takes the bytes that wait inside the node. Call it after each step of the node.
    pub(crate) fn set_backlog(&mut self, backlog: Backlog) {
        self.memory.backlog = backlog;
    }

    /// The bytes that further responses may take.
    pub(crate) fn response_room(&self) -> usize {
        self.memory.response_room()
    }

    /// The event for a whole frame; `None` if the frame must wait.
    pub(super) fn on_frame(&mut self, id: ConnectionId, frame: Bytes) -> Option<Event> {
        // Only when memory is short, the kind is worth the decoding.
        let may_wait = !id.is_outbound() && !self.memory.is_ample();
        if may_wait && self.memory.delays(id, RequestKind::of(&frame), frame.len()) {
            self.hits.count(QUEUED_BYTES);
            self.connections.get_mut(&id)?.keep(frame);
            return None;
        }
        self.memory.free_buffer(id);
        Some(Event::Frame { connection: id, frame })
    }

    /// A connection has the beginning of a large frame.
    pub(super) fn on_large_frame(&mut self, id: ConnectionId, frame_bytes: usize) {
        self.memory.await_buffer(id, frame_bytes);
        self.give_buffers();
        if self.connections.get(&id).is_some_and(|connection| connection.is_waiting()) {
            self.hits.count(QUEUED_BYTES);
        }
    }

    /// Lets the connections go on for which there is memory now. Returns a request that has waited.
    pub(super) fn end_waits(&mut self) -> Option<Event> {
        self.give_buffers();
        let id = self.memory.next_request()?;
        let connection = self.connections.get_mut(&id).expect("invariant: a closed connection leaves its line");
        let frame = connection.take_kept(self.now);
        self.memory.free_buffer(id);
        self.rest(id);
        Some(Event::Frame { connection: id, frame })
    }

    fn give_buffers(&mut self) {
        while let Some(id) = self.memory.next_buffer() {
            let connection = self.connections.get_mut(&id).expect("invariant: a closed connection leaves its line");
            connection.give_buffer(self.now);
            self.get_ready(id);
        }
    }

    /// Closes stalled connections while their memory is needed.
    ///
    /// Call it between two turns. All bytes that had arrived by `self.now` are read then, so a pause of this process is not taken
    /// for a pause of the clients.
    pub(super) fn close_stalled(&mut self) {
        if !self.memory.lacks_buffers() && !self.memory.lacks_response_room() {
            self.stall_check = None;
            return;
        }
        if self.stall_check.is_some_and(|at| at > self.now) {
            return;
        }
        self.stall_check = Some(self.now + STALL_CHECK_INTERVAL);
        let inbound: Vec<ConnectionId> = self.connections.keys().copied().filter(|id| !id.is_outbound()).collect();
        let lacks_response_room = self.memory.lacks_response_room();
        for id in inbound {
            if self.memory.needs_buffer_of(id) && self.connections[&id].is_request_stalled(self.now) {
                self.close_for_memory(id, "its request arrives too slowly");
            } else if lacks_response_room && self.is_response_stalled(id) {
                self.close_for_memory(id, "it reads its responses too slowly");
            }
        }
    }

    fn is_response_stalled(&mut self, id: ConnectionId) -> bool {
        let now = self.now;
        let Some(connection) = self.connections.get_mut(&id).filter(|it| it.is_response_stalled(now)) else {
            return false;
        };
        // The poll reports room in a socket only when there is much of it, which hides the progress of a slow reader.
        connection.is_writable = true;
        self.write(id);
        self.connections.get(&id).is_some_and(|connection| connection.is_response_stalled(now))
    }

    fn close_for_memory(&mut self, id: ConnectionId, why: &str) {
        let what = format_args!("closed connection {id}: {why}, and other clients need the memory");
        self.hits.add("stalled clients", self.now, what);
        let event = self.lose(id);
        self.news.push_back(event);
    }
}

/// The name under which the metrics count the requests that wait.
const QUEUED_BYTES: &str = "queued.max.request.bytes";

const STALL_CHECK_INTERVAL: Duration = Duration::from_millis(250);
