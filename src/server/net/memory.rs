//! The bounds on the memory of a node's requests and responses, and the connections that wait at them.
//!
//! ```text
//!  socket ─▶ [buffer] ─▶ large frame arrives ─▶ [write] ─▶ node, until it answers     half of the bound each
//!  socket ─▶ consumer's Fetch ─▶ [read] ─▶ disk ─▶ response, until it is sent         the whole bound again
//! ```
//!
//! A connection waits at a `[gate]`, and is not read from meanwhile. Small frames need no buffer, and only writes and reads pass
//! a gate, so a replica's request never waits.
//!
//! **Invariants**
//! - A frame gets its whole buffer at once, so half-received frames never wait for each other.
//! - One frame that is larger than all buffers together may arrive beside them. A gate lets any request pass while the memory
//!   behind it is below its bound. So no request is too large to be served.
//! - The memory behind each gate becomes free: the node answers every request in time, and the network closes stalled connections.

use std::collections::{BTreeMap, VecDeque};

use crate::node::backlog::{Backlog, RequestKind};
use crate::protocol::ConnectionId;

/// The memory of one node's inbound connections.
#[derive(Debug)]
pub(super) struct Memory {
    bytes_max: usize,
    /// The size of each connection's buffer.
    buffers: BTreeMap<ConnectionId, usize>,
    /// Their sum.
    buffer_bytes: usize,
    /// The connection whose frame is larger than all buffers together.
    oversized: Option<ConnectionId>,
    /// The bytes inside the node, as it last told them.
    pub backlog: Backlog,
    /// The bytes of the responses that the operating system has not taken yet.
    pub unsent_bytes: usize,
    for_buffer: Line,
    for_oversized_buffer: Line,
    for_write: Line,
    for_read: Line,
}

/// The connections that wait at one gate, each with the size of its request.
///
/// The oldest and the newest take turns. So every connection gets its turn, and a crowd of stalled clients delays a new client
/// only until the first of them are closed.
#[derive(Debug, Default)]
struct Line {
    waiting: VecDeque<(ConnectionId, usize)>,
    is_turn_of_newest: bool,
}

impl Memory {
    /// Requests may take `bytes_max`, and responses as much again.
    pub fn new(bytes_max: usize) -> Memory {
        Memory {
            bytes_max,
            buffers: BTreeMap::new(),
            buffer_bytes: 0,
            oversized: None,
            backlog: Backlog::default(),
            unsent_bytes: 0,
            for_buffer: Line::default(),
            for_oversized_buffer: Line::default(),
            for_write: Line::default(),
            for_read: Line::default(),
        }
    }

    /// Lets a connection wait until [`Memory::next_buffer`] returns it.
    pub fn await_buffer(&mut self, id: ConnectionId, frame_bytes: usize) {
        let line = if frame_bytes > self.half() { &mut self.for_oversized_buffer } else { &mut self.for_buffer };
        line.waiting.push_back((id, frame_bytes));
    }

    /// Gives a buffer to a waiting connection, if one is free.
    pub fn next_buffer(&mut self) -> Option<ConnectionId> {
        if self.has_oversized_buffer_to_give() {
            self.oversized = self.for_oversized_buffer.pop().map(|(id, _)| id);
            return self.oversized;
        }
        if !self.has_buffer_to_give() {
            return None;
        }
        let (id, bytes) = self.for_buffer.pop()?;
        self.buffers.insert(id, bytes);
        self.buffer_bytes += bytes;
        Some(id)
    }

    /// Frees the buffer of a connection, if it has one.
    pub fn free_buffer(&mut self, id: ConnectionId) {
        self.buffer_bytes -= self.buffers.remove(&id).unwrap_or(0);
        self.oversized.take_if(|holder| *holder == id);
    }

    /// Returns whether a whole request must wait. If so, [`Memory::next_request`] returns its connection later.
    pub fn delays(&mut self, id: ConnectionId, kind: RequestKind, request_bytes: usize) -> bool {
        let (has_room, line) = match kind {
            RequestKind::Write => (self.has_room_for_write(), &mut self.for_write),
            RequestKind::Read => (self.response_room() > 0, &mut self.for_read),
            RequestKind::Control => return false,
        };
        let must_wait = !has_room || !line.is_empty();
        if must_wait {
            line.waiting.push_back((id, request_bytes));
        }
        must_wait
    }

    /// A connection whose waiting request may go to the node now.
    pub fn next_request(&mut self) -> Option<ConnectionId> {
        let next = if self.has_write_to_pass() {
            self.for_write.pop()
        } else if self.has_read_to_pass() {
            self.for_read.pop()
        } else {
            None
        };
        next.map(|(id, _)| id)
    }

    /// Forgets a closed connection.
    pub fn leave(&mut self, id: ConnectionId) {
        self.free_buffer(id);
        for line in [&mut self.for_buffer, &mut self.for_oversized_buffer, &mut self.for_write, &mut self.for_read] {
            line.waiting.retain(|(waiting, _)| *waiting != id);
        }
    }

    /// Whether a request of any kind would pass at once.
    pub fn is_ample(&self) -> bool {
        self.has_room_for_write() && self.response_room() > 0 && self.for_write.is_empty() && self.for_read.is_empty()
    }

    /// Whether a waiting connection may go on.
    pub fn has_work(&self) -> bool {
        let has_buffer = self.has_buffer_to_give() || self.has_oversized_buffer_to_give();
        has_buffer || self.has_write_to_pass() || self.has_read_to_pass()
    }

    /// Whether another connection waits for the buffer of this one.
    pub fn needs_buffer_of(&self, id: ConnectionId) -> bool {
        let line = if self.oversized == Some(id) { &self.for_oversized_buffer } else { &self.for_buffer };
        !line.is_empty()
    }

    /// Whether a connection waits for a buffer.
    pub fn lacks_buffers(&self) -> bool {
        !self.for_buffer.is_empty() || !self.for_oversized_buffer.is_empty()
    }

    /// Whether unsent responses leave less than a quarter of their bound.
    pub fn lacks_response_room(&self) -> bool {
        self.unsent_bytes > self.bytes_max / 4 * 3
    }

    /// The bytes that further responses may take.
    pub fn response_room(&self) -> usize {
        self.bytes_max.saturating_sub(self.unsent_bytes + self.backlog.response_bytes)
    }

    fn has_buffer_to_give(&self) -> bool {
        self.for_buffer.peek().is_some_and(|(_, bytes)| self.buffer_bytes + bytes <= self.half())
    }

    fn has_oversized_buffer_to_give(&self) -> bool {
        self.oversized.is_none() && !self.for_oversized_buffer.is_empty()
    }

    fn has_write_to_pass(&self) -> bool {
        !self.for_write.is_empty() && self.has_room_for_write()
    }

    fn has_read_to_pass(&self) -> bool {
        !self.for_read.is_empty() && self.response_room() > 0
    }

    fn has_room_for_write(&self) -> bool {
        self.backlog.request_bytes < self.half()
    }

    fn half(&self) -> usize {
        self.bytes_max.div_ceil(2)
    }
}

impl Line {
    fn pop(&mut self) -> Option<(ConnectionId, usize)> {
        let next = if self.is_turn_of_newest { self.waiting.pop_back() } else { self.waiting.pop_front() };
        self.is_turn_of_newest = !self.is_turn_of_newest && !self.is_empty();
        next
    }

    fn peek(&self) -> Option<(ConnectionId, usize)> {
        let next = if self.is_turn_of_newest { self.waiting.back() } else { self.waiting.front() };
        next.copied()
    }

    fn is_empty(&self) -> bool {
        self.waiting.is_empty()
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    fn granted(memory: &mut Memory) -> Vec<u64> {
        std::iter::from_fn(|| memory.next_buffer()).map(|id| id.0).collect()
    }

    #[test]
    fn the_oldest_and_the_newest_connection_take_turns() {
        let mut memory = Memory::new(200);
        (0..5).for_each(|id| memory.await_buffer(ConnectionId(id), 50));
        assert_eq!(granted(&mut memory), [0, 4]);
        assert!(!memory.has_work());
        memory.free_buffer(ConnectionId(0));
        memory.leave(ConnectionId(1));
        assert_eq!(granted(&mut memory), [2]);
    }

    #[test]
    fn frames_above_the_bound_arrive_one_at_a_time_beside_the_others() {
        let mut memory = Memory::new(200);
        memory.await_buffer(ConnectionId(0), 1000);
        memory.await_buffer(ConnectionId(1), 1000);
        memory.await_buffer(ConnectionId(2), 100);
        assert_eq!(granted(&mut memory), [0, 2]);
        assert!(memory.needs_buffer_of(ConnectionId(0)));
        assert!(!memory.needs_buffer_of(ConnectionId(2)));
        memory.leave(ConnectionId(0));
        assert_eq!(granted(&mut memory), [1]);
    }

    #[test]
    fn writes_and_reads_wait_for_their_own_memory_and_other_requests_never_wait() {
        let mut memory = Memory::new(200);
        memory.backlog.request_bytes = 100;
        assert!(memory.delays(ConnectionId(0), RequestKind::Write, 1));
        assert!(!memory.delays(ConnectionId(1), RequestKind::Read, 1));
        memory.unsent_bytes = 200;
        assert!(memory.delays(ConnectionId(1), RequestKind::Read, 1));
        assert!(!memory.delays(ConnectionId(2), RequestKind::Control, 1));
        assert_eq!(memory.next_request(), None);
        memory.backlog.request_bytes = 99;
        assert!(memory.delays(ConnectionId(2), RequestKind::Write, 1), "a new request does not pass the line");
        assert_eq!(memory.next_request(), Some(ConnectionId(0)));
    }
}
