//! A node: takes frames, and emits frames and file operations.
//!
//! Each step passes its input on: a client's request to [`crate::node::serve::api`], a peer's response to
//! [`crate::node::peer::peers`], and everything else to the replica. Then the node carries out the replica's effects. If one
//! of them fails at once, for example a request that no common version can express, the replica learns of it in the
//! same step.
//!
//! **Invariants**
//! - Every ticket stays in `waiting` until the replica answers it, even if its connection is lost.
//! - A closed connection is forgotten at once, whichever side closed it. Frames that still arrive on it are ignored.
//! - Every connection in `inbound` is also counted in `connection_limiter`.
//!
//! **Backpressure.** The node stops reading from a connection in four cases: while the recovered state is not durable
//! yet (until then the node cannot answer anything; Kafka does not serve clients before it has started, either); while
//! too many of the connection's requests are unanswered; while one of its Produce requests waits for room in the
//! replica; and while the connection itself [waits to be served](crate::node::connection_limiter).

use std::collections::VecDeque;

use bytes::Bytes;

use crate::ids::{ReplicaId, ReplicaKey};
use crate::log::file::Directory;
use crate::log::{FileName, FileOp, Gone, Layout, LoadId, QueuedOp, Recovered, Stored};
use crate::machine::{KvMachine, LogMachine, MonotonicMachine, StateMachine};
use crate::node::config::MachineKind;
use crate::node::connection_limiter::{ConnectionLimiter, RequestSource};
use crate::node::metrics::Metrics;
use crate::node::peer::duplicate_ids::Namesakes;
use crate::node::peer::listeners::Listeners;
use crate::node::peer::peers::{Body, PeerResponse, Peers};
use crate::node::serve::api;
use crate::node::serve::errors;
use crate::node::serve::exchange::{Caller, Context, Handled, OutgoingResponse, PendingResponse};
use crate::node::serve::times::TimeIndex;
use crate::node::wire::peer_request::DecodedFrame;
use crate::node::wire::translate::Names;
use crate::node::{Config, Input, Output};
use crate::prng::Prng;
use crate::protocol::codec::{RequestStart, client_id};
use crate::protocol::connection::Inbound;
use crate::protocol::{Api, ConnectionId};
use crate::quirk::Quirk;
use crate::raft::{self, Effect, Replica, Ticket, TicketResponse};
use crate::record::{DecodeError, RecordBatch};
use crate::time::{Instant, Now};

/// One broker of the quorum.
#[derive(Debug)]
pub struct Node {
    config: Config,
    names: Names,
    replica: Replica,
    layout: Layout,
    machine: Box<dyn StateMachine>,
    prng: Prng,
    /// Connections that other hosts opened, in ascending order.
    inbound: Vec<(ConnectionId, Inbound)>,
    connection_limiter: ConnectionLimiter,
    peers: Peers,
    listeners: Listeners,
    /// Requests that the replica has not answered yet, in the order of their tickets.
    waiting: VecDeque<(Ticket, PendingRequest)>,
    /// Proposals that wait for room in the replica, in order.
    postponed: VecDeque<Postponed>,
    next_ticket: Ticket,
    metrics: Metrics,
    namesakes: Namesakes,
    times: TimeIndex,
    /// Whether the node handles requests. It does not until the recovered state is durable.
    is_serving: bool,
    is_stopped: bool,
    // Buffers that are reused by every step.
    inbox: VecDeque<raft::Input>,
    effects: Vec<Effect>,
    file_ops: Vec<FileOp>,
    lines: Vec<String>,
}

#[derive(Debug)]
struct PendingRequest {
    caller: Caller,
    response: PendingResponse,
    since: Instant,
}

#[derive(Debug)]
struct Postponed {
    connection: ConnectionId,
    deadline: Instant,
    input: raft::Input,
}

impl Node {
    /// Starts a node from the recovered state of its disk.
    pub fn recover(
        config: Config,
        durable: Recovered,
        layout: Layout,
        mut prng: Prng,
        now: Now,
        out: &mut Vec<Output>,
    ) -> Node {
        let correlation = (prng.word() >> 33) as i32;
        let replica_prng = Prng::new(prng.word(), 0);
        let mut effects = Vec::new();
        let directory = Some(durable.meta.directory_id);
        let replica = Replica::recover(config.raft.clone(), durable, replica_prng, now, &mut effects);
        let machine: Box<dyn StateMachine> = match config.machine {
            MachineKind::Log => Box::new(LogMachine::default()),
            MachineKind::Kv => Box::new(KvMachine::new(config.raft.quirks)),
            MachineKind::Monotonic => Box::new(MonotonicMachine::default()),
        };
        let mut node = Node {
            names: Names::of(&config),
            listeners: Listeners::new(ReplicaKey { id: config.raft.id, directory }),
            connection_limiter: ConnectionLimiter::new(config.connections_max, config.connections_extra_max),
            config,
            replica,
            layout,
            machine,
            prng,
            inbound: Vec::new(),
            peers: Peers::new(correlation),
            waiting: VecDeque::new(),
            postponed: VecDeque::new(),
            next_ticket: Ticket(0),
            metrics: Metrics::default(),
            namesakes: Namesakes::default(),
            times: TimeIndex::default(),
            is_serving: false,
            is_stopped: false,
            inbox: VecDeque::new(),
            effects,
            file_ops: Vec::new(),
            lines: Vec::new(),
        };
        node.carry_out(now, out);
        node.run_replica(now, out);
        node.is_serving = node.replica.has_adopted();
        node
    }

    /// Handles one input, and appends its outputs to `out`, which the caller reuses.
    pub fn step(&mut self, now: Now, input: Input, out: &mut Vec<Output>) {
        if self.is_stopped {
            return;
        }
        match input {
            Input::Opened { connection, listener } => self.on_opened(connection, listener, out),
            Input::Frame { connection, frame } => self.on_frame(now, connection, frame, None, out),
            Input::PeerFrame { connection, frame, decoded } => {
                self.on_frame(now, connection, frame, Some(decoded), out);
            }
            Input::Closed { connection } if connection.is_outbound() => {
                let outcome = self.peers.on_closed(connection);
                self.receive(now, outcome);
            }
            Input::Closed { connection } => self.forget(connection),
            Input::DiskDone { seq } => self.inbox.push_back(raft::Input::DiskDone { seq }),
            Input::Loaded { load, bytes } => self.inbox.push_back(raft::Input::Loaded { load, bytes }),
            Input::Tick => self.inbox.push_back(raft::Input::Tick),
            Input::Resign => self.inbox.push_back(raft::Input::Resign),
            Input::Shutdown { deadline } => self.inbox.push_back(raft::Input::Shutdown { deadline }),
        }
        self.run_replica(now, out);
        self.admit_postponed(now, out);
        self.admit_waiting(now, out);
        if !self.is_serving && self.replica.has_adopted() {
            self.is_serving = true;
            let held: Vec<ConnectionId> = self.inbound.iter().map(|(id, _)| *id).collect();
            for connection in held {
                self.hold_or_resume(connection, out);
            }
        }
        if self.is_serving && !self.is_stopped {
            self.exchange_listeners(now, out);
        }
    }

    /// The latest time at which the driver must send a `Tick`.
    pub fn deadline(&self) -> Option<Instant> {
        let postponed = self.postponed.iter().map(|postponed| postponed.deadline).min();
        Instant::earliest([self.replica.deadline(), postponed, self.listeners.deadline()])
    }

    /// The replica, for drivers that inspect its state.
    pub fn replica(&self) -> &Replica {
        &self.replica
    }

    /// Whether the node can name the listeners of all other nodes to its clients.
    pub fn knows_listeners(&self) -> bool {
        self.is_serving && self.listeners.are_complete(&self.config, &self.replica.published())
    }

    /// The arrival time and the API of the oldest unanswered request.
    pub fn oldest_request(&self) -> Option<(Instant, Api)> {
        self.waiting.iter().map(|(_, request)| (request.since, request.caller.api)).min()
    }

    /// The counters of the node.
    pub fn metrics(&self) -> &Metrics {
        &self.metrics
    }

    /// A voter for which two processes run, if the node has noticed one since the last call.
    pub fn take_namesake(&mut self) -> Option<ReplicaId> {
        self.namesakes.take()
    }

    /// The configuration.
    pub fn config(&self) -> &Config {
        &self.config
    }

    fn on_opened(&mut self, connection: ConnectionId, listener: usize, out: &mut Vec<Output>) {
        if connection.is_outbound() {
            return self.peers.on_opened(connection, &self.names, out);
        }
        if let Some(replaced) = self.connection_limiter.take(connection) {
            let line = format!("closed connection {replaced}: too many connections wait");
            out.push(Output::Complaint { about: MAX_CONNECTIONS, line });
            self.close(replaced, out);
            if replaced == connection {
                return;
            }
        }
        match self.find(connection) {
            Ok(_) => panic!("connection {connection} is opened twice"),
            Err(index) => {
                let is_mixed_up = self.config.raft.quirks.has(Quirk::ClientsSentToPeers);
                let listener = if is_mixed_up { 0 } else { listener };
                self.inbound.insert(index, (connection, Inbound::new(listener)));
            }
        }
        self.hold_or_resume(connection, out);
    }

    fn on_frame(
        &mut self,
        now: Now,
        connection: ConnectionId,
        frame: Bytes,
        decoded: Option<DecodedFrame>,
        out: &mut Vec<Output>,
    ) {
        if !connection.is_outbound() {
            return self.on_request(now, connection, &frame, decoded.as_ref(), out);
        }
        let replica = &self.replica;
        self.peers.forget_unsent(|call| replica.awaits(call));
        let outcome = self.peers.on_frame(connection, frame, decoded, &self.names, out);
        self.receive(now, outcome);
    }

    /// Handles a request of a client or a peer. A malformed or unsupported request closes its connection. Only the
    /// server's log says why.
    fn on_request(
        &mut self,
        now: Now,
        connection: ConnectionId,
        frame: &Bytes,
        decoded: Option<&DecodedFrame>,
        out: &mut Vec<Output>,
    ) {
        let Ok(index) = self.find(connection) else { return };
        if !self.is_serving || self.connection_limiter.is_waiting(connection) {
            // The driver was told to stop reading from this connection, but sent a frame all the same.
            return self.close(connection, out);
        }
        let (api, RequestStart { version, correlation, .. }) = match supported(frame) {
            Ok(supported) => supported,
            Err(why) => return self.hang_up(connection, frame, &why, out),
        };
        let inbound = &mut self.inbound[index].1;
        let (listener, slot) = (inbound.listener, inbound.open_slot());
        inbound.client.get_or_insert_with(|| client_id(frame));
        let caller = Caller { connection, slot, listener, api, version, correlation };
        if !api.offer().serves(version) {
            let frame = api::unknown_api_versions(correlation);
            return self.reply(caller, OutgoingResponse::Frame(frame, errors::UNSUPPORTED_VERSION), out);
        }
        let ticket = self.next_ticket;
        let Node { config, names, replica, listeners, times, prng, .. } = self;
        let cx = Context { now, config, names, replica, listeners, times, caller };
        let served = api::serve(&cx, ticket, frame, decoded, prng);
        if served.is_ok() && !self.connection_limiter.on_request(connection, self.request_source(api, &served), frame) {
            self.inbound[index].1.take_back_slot();
            let line = format!("client {:?} waits until another connection ends", self.client_of(connection));
            out.push(Output::Complaint { about: MAX_CONNECTIONS, line });
            return self.hold_or_resume(connection, out);
        }
        match served {
            Ok(Handled::Reply(reply)) => self.reply(caller, reply, out),
            Ok(Handled::Learned(reply, voter, listeners)) => {
                self.listeners.learn(voter, listeners);
                self.reply(caller, reply, out);
            }
            Ok(Handled::Wait(response, input)) => {
                self.namesakes.see(&input, &self.config.raft.voters);
                self.await_answer(PendingRequest { caller, response, since: now.monotonic });
                self.pass_to_replica(connection, input);
                self.hold_or_resume(connection, out);
            }
            Err(error) => self.hang_up(connection, frame, &format!("{api}, {error}"), out),
        }
    }

    /// Closes the connection of a request that cannot be answered.
    fn hang_up(&mut self, connection: ConnectionId, frame: &[u8], why: &str, out: &mut Vec<Output>) {
        let line = format!("closed the connection of client {:?}: {why}", client_id(frame));
        out.push(Output::Complaint { about: "refused requests", line });
        self.close(connection, out);
    }

    /// The kind of node that sends such a request. A Fetch by an observer does not count as a voter's request.
    fn request_source(&self, api: Api, served: &Result<Handled, DecodeError>) -> RequestSource {
        match served {
            Ok(Handled::Wait(PendingResponse::Raft, raft::Input::Request { body, .. })) => {
                let voters = &self.config.raft.voters;
                let is_voter = body.sender().is_some_and(|sender| voters.find(sender).is_some());
                let waits = self.config.raft.quirks.has(Quirk::VotersWaitWithClients);
                if is_voter && !waits { RequestSource::Voter } else { RequestSource::Stranger }
            }
            Ok(Handled::Learned(..)) => RequestSource::Voter,
            _ if api == Api::ApiVersions => RequestSource::Anybody,
            _ => RequestSource::Stranger,
        }
    }

    /// Passes an input to the replica. A proposal waits if the replica has no room for it.
    fn pass_to_replica(&mut self, connection: ConnectionId, input: raft::Input) {
        let is_behind = !self.postponed.is_empty() || self.replica.is_full();
        match input {
            raft::Input::Propose { deadline, .. } if is_behind && self.postponed.len() < self.config.postponed_max => {
                self.metrics.count_limit("unflushed bytes");
                self.postponed.push_back(Postponed { connection, deadline, input });
            }
            input => self.inbox.push_back(input),
        }
    }

    /// Passes waiting proposals to the replica, in order, as soon as there is room. An expired one is passed on all the
    /// same, and the replica refuses it.
    fn admit_postponed(&mut self, now: Now, out: &mut Vec<Output>) {
        while !self.postponed.is_empty() {
            let is_due = |postponed: &Postponed| postponed.deadline <= now.monotonic;
            let index = if self.replica.is_full() { self.postponed.iter().position(is_due) } else { Some(0) };
            let Some(Postponed { connection, input, .. }) = index.and_then(|index| self.postponed.remove(index)) else {
                return;
            };
            self.inbox.push_back(input);
            self.run_replica(now, out);
            self.hold_or_resume(connection, out);
        }
    }

    /// Serves the connections that were waiting, as long as there is room.
    fn admit_waiting(&mut self, now: Now, out: &mut Vec<Output>) {
        while !self.is_stopped
            && let Some((connection, request)) = self.connection_limiter.admit()
        {
            self.on_request(now, connection, &request, None, out);
            self.run_replica(now, out);
            self.hold_or_resume(connection, out);
        }
    }

    fn receive(&mut self, now: Now, outcome: Option<PeerResponse>) {
        match outcome {
            Some(PeerResponse::Replica(call, body)) => self.inbox.push_back(raft::Input::Response { call, body }),
            Some(PeerResponse::Listeners(answer)) => {
                self.listeners.on_answer(now.monotonic, answer, &self.config, &self.replica.published());
            }
            None => {}
        }
    }

    /// Reports this node's listeners to the leader, and asks it for those of the other nodes.
    fn exchange_listeners(&mut self, now: Now, out: &mut Vec<Output>) {
        while let Some((to, call)) = self.listeners.next_call(now.monotonic, &self.config, &self.replica.published()) {
            let outcome = self.peers.send(to, Body::Listeners(call), &self.names, out);
            self.receive(now, outcome);
        }
        if self.listeners.deadline().is_none() {
            self.peers.leave_listeners(out);
        }
    }

    /// Steps the replica until no input is left.
    fn run_replica(&mut self, now: Now, out: &mut Vec<Output>) {
        while let Some(input) = self.inbox.pop_front() {
            if self.is_stopped {
                self.inbox.clear();
                return;
            }
            self.replica.step(now, input, &mut self.effects);
            self.carry_out(now, out);
        }
    }

    /// Carries out effects in the order in which the replica emitted them.
    fn carry_out(&mut self, now: Now, out: &mut Vec<Output>) {
        let mut effects = std::mem::take(&mut self.effects);
        for effect in effects.drain(..) {
            match effect {
                Effect::Send { to, call, body } => {
                    let outcome = self.peers.send(to, Body::Replica(call, body), &self.names, out);
                    self.receive(now, outcome);
                }
                Effect::Answer { ticket, body } => self.on_answer(now, ticket, body, out),
                Effect::Disk { seq, op } => {
                    self.layout.plan(seq, op, &mut self.file_ops);
                    let last = self.file_ops.len().checked_sub(1).expect("invariant: a plan is never empty");
                    let is_unsynced = self.config.raft.quirks.has(Quirk::AppendsNotSynced);
                    for (index, mut op) in self.file_ops.drain(..).enumerate() {
                        if is_unsynced && matches!(op, FileOp::Sync { file: FileName::Segment(_) }) {
                            op = FileOp::SyncDirectory(Directory::Partition);
                        }
                        let completes = (index == last).then_some(seq);
                        out.push(Output::File(QueuedOp { op, completes }));
                    }
                }
                Effect::Load { load, what } => self.load(load, &what, out),
                Effect::Apply { batches } => self.apply(batches, out),
                Effect::Stopped => {
                    self.is_stopped = true;
                    out.push(Output::Stopped);
                }
                Effect::Note(note) => out.push(Output::Note(note)),
            }
        }
        self.effects = effects;
    }

    fn on_answer(&mut self, now: Now, ticket: Ticket, body: TicketResponse, out: &mut Vec<Output>) {
        let place = self.waiting.binary_search_by_key(&ticket, |&(ticket, _)| ticket).ok();
        let waiting = place.and_then(|place| self.waiting.remove(place));
        let (_, PendingRequest { caller, response, since }) = waiting.expect("invariant: a ticket is answered once");
        if let TicketResponse::Proposed(raft::Proposed::Committed(_)) = body {
            self.metrics.count_commit(now.monotonic.since(since));
        }
        if self.find(caller.connection).is_err() {
            return;
        }
        let Node { config, names, replica, listeners, times, .. } = &*self;
        let cx = Context { now, config, names, replica, listeners, times, caller };
        match api::answer(&cx, self.next_ticket, response, body) {
            Handled::Reply(reply) => self.reply(caller, reply, out),
            Handled::Learned(reply, voter, listeners) => {
                self.listeners.learn(voter, listeners);
                self.reply(caller, reply, out);
            }
            Handled::Wait(response, input) => {
                self.await_answer(PendingRequest { caller, response, since });
                self.inbox.push_back(input);
            }
        }
    }

    /// Keeps an unfinished response under the next ticket.
    fn await_answer(&mut self, waiting: PendingRequest) {
        self.waiting.push_back((self.next_ticket, waiting));
        self.next_ticket = Ticket(self.next_ticket.0 + 1);
    }

    fn load(&mut self, load: LoadId, what: &Stored, out: &mut Vec<Output>) {
        match self.layout.locate(what) {
            Some(range) => out.push(Output::Load { load, range }),
            None => self.inbox.push_back(raft::Input::Loaded { load, bytes: Err(Gone) }),
        }
    }

    fn apply(&mut self, batches: Vec<RecordBatch>, out: &mut Vec<Output>) {
        let Some(end) = batches.last().map(RecordBatch::end) else { return };
        for batch in &batches {
            self.times.push(batch);
            self.machine.apply(batch, &mut self.lines);
            if self.config.verbose {
                print_values(batch, &mut self.lines);
            }
        }
        out.extend(self.lines.drain(..).map(Output::Printed));
        out.push(Output::Applied { batches, end, machine: self.machine.digest() });
    }

    /// Puts a response into its position, and sends all responses that are next in order.
    fn reply(&mut self, caller: Caller, reply: OutgoingResponse, out: &mut Vec<Output>) {
        let connection = caller.connection;
        let is_last = matches!(reply, OutgoingResponse::Last(..));
        let frame = match reply {
            OutgoingResponse::Frame(frame, error) | OutgoingResponse::Last(frame, error) => {
                self.metrics.count_request(caller.api, error);
                if error == raft::ErrorCode::InconsistentClusterId.code() {
                    let (client, cluster) = (self.client_of(connection), &self.config.cluster_id);
                    let line =
                        format!("refused {client:?}: it belongs to another cluster, and this is cluster {cluster}");
                    out.push(Output::Complaint { about: "cluster.id", line });
                }
                Some(frame)
            }
            OutgoingResponse::Silent => {
                self.metrics.count_request(caller.api, errors::NONE);
                None
            }
            OutgoingResponse::Close => return self.close(connection, out),
            OutgoingResponse::Refusal(reply, why) => {
                let line = format!("refused records of client {:?}: {why}", self.client_of(connection));
                out.push(Output::Complaint { about: "refused records", line });
                return self.reply(caller, *reply, out);
            }
        };
        let Ok(index) = self.find(connection) else { return };
        let inbound = &mut self.inbound[index].1;
        inbound.answer(caller.slot, frame);
        while let Some(frame) = inbound.next_frame() {
            out.push(Output::Frame { connection, frame });
        }
        match is_last && inbound.in_flight() == 0 {
            true => self.close(connection, out),
            false => self.hold_or_resume(connection, out),
        }
    }

    /// Pauses or resumes reading from a connection, depending on its unanswered requests.
    fn hold_or_resume(&mut self, connection: ConnectionId, out: &mut Vec<Output>) {
        let Ok(index) = self.find(connection) else { return };
        let inbound = &mut self.inbound[index].1;
        let is_postponed = self.postponed.iter().any(|postponed| postponed.connection == connection);
        let is_full = inbound.in_flight() >= self.config.requests_in_flight_max;
        let is_waiting = self.connection_limiter.is_waiting(connection);
        match (inbound.is_held, is_full || is_postponed || is_waiting || !self.is_serving) {
            (false, true) => out.push(Output::Hold { connection }),
            (true, false) => out.push(Output::Resume { connection }),
            (true, true) | (false, false) => return,
        }
        inbound.is_held = !inbound.is_held;
        if inbound.is_held && is_full {
            self.metrics.count_limit("requests in flight");
        }
    }

    fn close(&mut self, connection: ConnectionId, out: &mut Vec<Output>) {
        self.forget(connection);
        out.push(Output::Close { connection });
    }

    fn forget(&mut self, connection: ConnectionId) {
        self.connection_limiter.leave(connection);
        if let Ok(index) = self.find(connection) {
            self.inbound.remove(index);
        }
    }

    /// The client id in the first request of a connection.
    fn client_of(&self, connection: ConnectionId) -> &str {
        let index = self.find(connection).ok();
        index.and_then(|index| self.inbound[index].1.client.as_deref()).unwrap_or_default()
    }

    fn find(&self, connection: ConnectionId) -> Result<usize, usize> {
        self.inbound.binary_search_by_key(&connection, |(id, _)| *id)
    }
}

/// The subject of log lines about too many connections: the property that limits them.
const MAX_CONNECTIONS: &str = "max.connections";

/// The API and the start of a request, if its version is served. ApiVersions has an answer for every version.
fn supported(frame: &[u8]) -> Result<(Api, RequestStart), String> {
    let start = RequestStart::parse(frame).map_err(|error| error.to_string())?;
    let api = Api::find(start.key).ok_or_else(|| format!("API {} is not supported", start.key))?;
    let offer = api.offer();
    match offer.serves(start.version) || api == Api::ApiVersions {
        true => Ok((api, start)),
        false => Err(format!("{api} has versions {} to {} here, not {}", offer.served_from, offer.max, start.version)),
    }
}

/// The lines for `verbose=true`: one for each record, without control records.
fn print_values(batch: &RecordBatch, lines: &mut Vec<String>) {
    if batch.is_control() {
        return;
    }
    for record in batch.records().flatten() {
        let offset = batch.base_offset() + u64::from(record.offset_delta);
        let value = record.value.as_deref().map(String::from_utf8_lossy);
        lines.push(format!("{offset}: {}", value.as_deref().unwrap_or("null")));
    }
}
