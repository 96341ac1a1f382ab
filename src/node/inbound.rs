//! The connections that other hosts have opened to a node: which ones are served, and when the node reads from them.
//!
//! **Admission.** The [`ConnectionLimiter`] decides whether a connection is served or waits. A proposal waits here
//! while the replica has no room for it.
//!
//! **Backpressure.** The node stops reading from a connection in four cases: while the recovered state is not durable
//! yet (until then the node cannot answer anything; Kafka does not serve clients before it has started, either); while
//! too many of the connection's requests are unanswered; while one of its Produce requests waits for room in the
//! replica; and while the connection itself waits to be served.
//!
//! **Invariants**
//! - A closed connection is forgotten at once, whichever side closed it. Frames that still arrive on it are ignored.
//! - Every connection in `connections` is also counted in `limiter`.
//! - `in_slots` is the sum of the waiting bytes of all `connections`.

use std::collections::VecDeque;

use bytes::Bytes;

use crate::log::Measure;
use crate::node::Config;
use crate::node::backlog::{Backlog, counted_bytes};
use crate::node::connection_limiter::{ConnectionLimiter, RequestSource};
use crate::node::metrics::Metrics;
use crate::node::output::Output;
use crate::protocol::codec::client_id;
use crate::protocol::connection::{Inbound, Slot};
use crate::protocol::{ConnectionId, Frame};
use crate::raft::Replica;
use crate::raft::step::Input;
use crate::record::RecordBatch;
use crate::time::Instant;

/// The inbound connections of a node.
#[derive(Debug)]
pub(super) struct InboundConnections {
    /// In ascending order.
    connections: Vec<(ConnectionId, Inbound)>,
    limiter: ConnectionLimiter,
    in_slots: Backlog,
    /// The most bytes of the requests whose connections wait to be served.
    unserved_bytes_max: usize,
    /// Proposals that wait for room in the replica, in order.
    postponed: VecDeque<Postponed>,
    postponed_max: usize,
    requests_in_flight_max: usize,
    is_serving: bool,
}

#[derive(Debug)]
struct Postponed {
    connection: ConnectionId,
    deadline: Instant,
    input: Input,
}

impl InboundConnections {
    /// No connections, and the limits of this configuration.
    pub fn new(config: &Config) -> InboundConnections {
        InboundConnections {
            connections: Vec::new(),
            limiter: ConnectionLimiter::new(config.connections_max, config.connections_extra_max),
            in_slots: Backlog::default(),
            // Half of what may wait inside the node. The other half stays for the connections that are served.
            unserved_bytes_max: config.queued_bytes_max / 4,
            postponed: VecDeque::new(),
            postponed_max: config.postponed_max,
            requests_in_flight_max: config.requests_in_flight_max,
            is_serving: false,
        }
    }

    /// Reads from the connections that were opened before the recovered state was durable, and from later ones.
    pub fn begin_serving(&mut self, metrics: &mut Metrics, out: &mut Vec<Output>) {
        self.is_serving = true;
        for index in 0..self.connections.len() {
            self.hold_or_resume(self.connections[index].0, metrics, out);
        }
    }

    /// Takes a new connection. If too many wait to be served, one of them is closed.
    pub fn open(&mut self, connection: ConnectionId, listener: usize, metrics: &mut Metrics, out: &mut Vec<Output>) {
        if let Some(replaced) = self.limiter.take(connection) {
            let line = format!("closed connection {replaced}: too many connections wait");
            out.push(Output::Complaint { about: MAX_CONNECTIONS, line });
            self.close(replaced, out);
            if replaced == connection {
                return;
            }
        }
        match self.find(connection) {
            Ok(_) => panic!("connection {connection} is opened twice"),
            Err(index) => self.connections.insert(index, (connection, Inbound::new(listener))),
        }
        self.hold_or_resume(connection, metrics, out);
    }

    /// Whether a frame of this connection counts. A connection that the driver should not have read from is closed.
    pub fn accepts_frame(&mut self, connection: ConnectionId, out: &mut Vec<Output>) -> bool {
        if !self.is_open(connection) {
            return false;
        }
        let is_early = !self.is_serving || self.limiter.is_waiting(connection);
        if is_early {
            self.close(connection, out);
        }
        !is_early
    }

    /// Reserves the position of the response to a request. Returns it with the listener of the connection.
    pub fn open_slot(&mut self, connection: ConnectionId, request: &Bytes) -> (Slot, usize) {
        let request_bytes = counted_bytes(request);
        self.in_slots.request_bytes += request_bytes;
        let inbound = self.opened(connection);
        inbound.client.get_or_insert_with(|| client_id(request));
        (inbound.open_slot(request_bytes), inbound.listener)
    }

    /// Whether the request with the last slot is served now. If not, the slot is free again, and the request comes back
    /// from [`InboundConnections::next_admitted`]. If there is no memory to keep the request, its connection is closed.
    pub fn admits(
        &mut self,
        connection: ConnectionId,
        source: RequestSource,
        request: &Bytes,
        out: &mut Vec<Output>,
    ) -> bool {
        if self.limiter.on_request(connection, source, request) {
            return true;
        }
        self.opened(connection).take_back_slot();
        self.in_slots.request_bytes -= counted_bytes(request);
        let client = self.client_of(connection);
        if self.limiter.waiting_bytes() > self.unserved_bytes_max {
            let line = format!("closed the connection of client {client:?}: too many requests wait for a connection");
            out.push(Output::Complaint { about: MAX_CONNECTIONS, line });
            self.close(connection, out);
            return false;
        }
        let line = format!("client {client:?} waits until another connection ends");
        out.push(Output::Complaint { about: MAX_CONNECTIONS, line });
        false
    }

    /// A waiting connection for which there is room now, with its request.
    pub fn next_admitted(&mut self) -> Option<(ConnectionId, Bytes)> {
        self.limiter.admit()
    }

    /// Keeps a proposal for which the replica has no room. Returns any other input.
    pub fn postpone(
        &mut self,
        connection: ConnectionId,
        input: Input,
        replica: &Replica,
        metrics: &mut Metrics,
    ) -> Option<Input> {
        let is_behind = !self.postponed.is_empty() || replica.is_full();
        match input {
            Input::Propose { deadline, .. } if is_behind && self.postponed.len() < self.postponed_max => {
                metrics.count_limit("unflushed bytes");
                self.postponed.push_back(Postponed { connection, deadline, input });
                None
            }
            input => Some(input),
        }
    }

    /// The oldest postponed proposal, if the replica has room. Otherwise an expired one, which the replica refuses.
    pub fn next_postponed(&mut self, now: Instant, replica: &Replica) -> Option<(ConnectionId, Input)> {
        if self.postponed.is_empty() {
            return None;
        }
        let is_due = |postponed: &Postponed| postponed.deadline <= now;
        let index = if replica.is_full() { self.postponed.iter().position(is_due)? } else { 0 };
        self.postponed.remove(index).map(|postponed| (postponed.connection, postponed.input))
    }

    /// Puts a response into its slot, and sends all responses that are next in order. Returns the number of the
    /// connection's unanswered requests; `None` if it is closed.
    pub fn respond(
        &mut self,
        connection: ConnectionId,
        slot: Slot,
        response: Option<Frame>,
        out: &mut Vec<Output>,
    ) -> Option<usize> {
        let index = self.find(connection).ok()?;
        let inbound = &mut self.connections[index].1;
        self.in_slots -= backlog_of(inbound);
        inbound.answer(slot, response);
        while let Some(frame) = inbound.next_frame() {
            out.push(Output::Frame { connection, frame });
        }
        self.in_slots += backlog_of(inbound);
        Some(inbound.in_flight())
    }

    /// Pauses or resumes reading from a connection.
    pub fn hold_or_resume(&mut self, connection: ConnectionId, metrics: &mut Metrics, out: &mut Vec<Output>) {
        let Ok(index) = self.find(connection) else { return };
        let inbound = &mut self.connections[index].1;
        let is_postponed = self.postponed.iter().any(|postponed| postponed.connection == connection);
        let is_full = inbound.in_flight() >= self.requests_in_flight_max;
        let is_waiting = self.limiter.is_waiting(connection);
        match (inbound.is_held, is_full || is_postponed || is_waiting || !self.is_serving) {
            (false, true) => out.push(Output::Hold { connection }),
            (true, false) => out.push(Output::Resume { connection }),
            (true, true) | (false, false) => return,
        }
        inbound.is_held = !inbound.is_held;
        if inbound.is_held && is_full {
            metrics.count_limit("requests in flight");
        }
    }

    /// Closes a connection from this side.
    pub fn close(&mut self, connection: ConnectionId, out: &mut Vec<Output>) {
        self.forget(connection);
        out.push(Output::Close { connection });
    }

    /// Forgets a closed connection. Its postponed proposals stay.
    pub fn forget(&mut self, connection: ConnectionId) {
        self.limiter.leave(connection);
        if let Ok(index) = self.find(connection) {
            let (_, inbound) = self.connections.remove(index);
            self.in_slots -= backlog_of(&inbound);
        }
    }

    /// Whether the node handles requests. It does not until the recovered state is durable.
    pub fn is_serving(&self) -> bool {
        self.is_serving
    }

    /// Whether neither side has closed this connection.
    pub fn is_open(&self, connection: ConnectionId) -> bool {
        self.find(connection).is_ok()
    }

    /// The bytes of all requests and responses that wait here.
    pub fn backlog(&self) -> Backlog {
        let of_closed = self.postponed.iter().filter(|postponed| !self.is_open(postponed.connection));
        let mut backlog = self.in_slots;
        backlog.request_bytes += self.limiter.waiting_bytes();
        backlog.request_bytes += of_closed.map(Postponed::size_bytes).sum::<usize>();
        backlog
    }

    /// When the first postponed proposal expires.
    pub fn deadline(&self) -> Option<Instant> {
        self.postponed.iter().map(|postponed| postponed.deadline).min()
    }

    /// The client id in the first request of a connection.
    pub fn client_of(&self, connection: ConnectionId) -> &str {
        let index = self.find(connection).ok();
        index.and_then(|index| self.connections[index].1.client.as_deref()).unwrap_or_default()
    }

    /// Tells the sizes of its structures. The driver has so many open connections.
    pub fn measure(&self, open: usize, tell: Measure<'_>) {
        tell("connections", self.connections.len(), open);
        tell("slots of connections", self.limiter.len(), self.connections.len());
        tell("batches that wait for room in the log", self.postponed.len(), self.postponed_max);
    }

    fn opened(&mut self, connection: ConnectionId) -> &mut Inbound {
        let index = self.find(connection).expect("invariant: only requests of open connections are served");
        &mut self.connections[index].1
    }

    fn find(&self, connection: ConnectionId) -> Result<usize, usize> {
        self.connections.binary_search_by_key(&connection, |(id, _)| *id)
    }
}

impl Postponed {
    fn size_bytes(&self) -> usize {
        let Input::Propose { batches, .. } = &self.input else { unreachable!("only proposals are postponed") };
        batches.iter().map(RecordBatch::size_bytes).sum()
    }
}

fn backlog_of(inbound: &Inbound) -> Backlog {
    let (request_bytes, response_bytes) = inbound.waiting_bytes();
    Backlog { request_bytes, response_bytes }
}

/// The subject of log lines about too many connections: the property that limits them.
const MAX_CONNECTIONS: &str = "max.connections";
