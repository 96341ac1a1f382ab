//! A node: takes frames, and emits frames and file operations.
//!
//! Each step passes its input on: a client's request to `serve`, a peer's response to `peer`, and everything else to the
//! replica. Then the node carries out the replica's effects. If one of them fails at once, for example a request that no
//! common version can express, the replica learns of it in the same step. `inbound` decides which connections are served.
//!
//! **Invariants**
//! - Every ticket stays in `waiting` until the replica answers it, even if its connection is lost.

pub(crate) mod kafka;
mod loads;
mod maintenance;
mod memory;
mod plants;
mod repairs;
mod snapshots;
mod voters;

use std::collections::VecDeque;

use bytes::Bytes;

use crate::ids::{ReplicaId, ReplicaKey};
use crate::log::snapshot::Snapshot;
use crate::log::{DiskOp, DiskSeq, FileOp, Layout, QueuedOp, Recovered};
use crate::node::applied::{AppliedState, print_values};
use crate::node::connection_limiter::RequestSource;
use crate::node::inbound::InboundConnections;
use crate::node::metrics::Metrics;
use crate::node::node::kafka::KafkaGuard;
use crate::node::node::loads::Loads;
use crate::node::node::plants::plant_bugs;
use crate::node::node::repairs::Repairs;
use crate::node::node::voters::SentChanges;
use crate::node::output::{Output, note_snapshot};
use crate::node::peer::duplicate_ids::DuplicateIds;
use crate::node::peer::listeners::Listeners;
use crate::node::peer::peers::{Body, Lane, PeerResponse, Peers};
use crate::node::serve::api;
use crate::node::serve::errors;
use crate::node::serve::exchange::{Caller, Context, Handled, OutgoingResponse, PendingResponse};
use crate::node::wire::names::Names;
use crate::node::wire::peer_request::DecodedFrame;
use crate::node::{Config, Input};
use crate::plant::Plant;
use crate::prng::Prng;
use crate::protocol::codec::{RequestStart, client_id};
use crate::protocol::{Api, ConnectionId};
use crate::raft::step::{self, Effect};
use crate::raft::{self, Destination, Note, Replica, Ticket, TicketResponse};
use crate::record::{DecodeError, RecordBatch};
use crate::time::{Instant, Now};

/// One broker of the quorum.
#[derive(Debug)]
pub struct Node {
    config: Config,
    names: Names,
    replica: Replica,
    layout: Layout,
    applied: AppliedState,
    prng: Prng,
    inbound: InboundConnections,
    peers: Peers,
    listeners: Listeners,
    /// Requests that the replica has not answered yet, in the order of their tickets.
    waiting: VecDeque<(Ticket, PendingRequest)>,
    next_ticket: Ticket,
    metrics: Metrics,
    duplicate_ids: DuplicateIds,
    kafka: KafkaGuard,
    loads: Loads,
    repairs: Repairs,
    sent_changes: SentChanges,
    /// The report that the replica owed at the last step, and its `kraft.version`.
    standing: Option<Standing>,
    /// The last snapshot, for the plant that returns to it.
    planted_snapshot: Option<Snapshot>,
    is_stopped: bool,
    // Buffers that are reused by every step.
    inbox: VecDeque<step::Input>,
    effects: Vec<Effect>,
    file_ops: Vec<FileOp>,
    lines: Vec<String>,
}

type Standing = (Option<(ReplicaKey, (i16, i16))>, i16);

#[derive(Debug)]
struct PendingRequest {
    awaited: Awaited,
    since: Instant,
}

/// The response that a caller waits for.
#[derive(Debug)]
enum Awaited {
    /// One that a handler in `serve` completes.
    Response(Caller, PendingResponse),
    /// That to an UpdateRaftVoter.
    VoterUpdate(Caller),
    /// That to a FetchSnapshot or a change of voters.
    Maintenance(Caller),
}

impl Node {
    /// Starts a node from the recovered state of its disk.
    pub(crate) fn new(
        config: Config,
        durable: Recovered,
        layout: Layout,
        mut prng: Prng,
        now: Now,
        out: &mut Vec<Output>,
    ) -> Node {
        let correlation = (prng.word() >> 33) as i32;
        let replica_prng = Prng::new(prng.word(), 0);
        if config.raft.plants.contains(Plant::ProducerIdsBeginAnew) {
            prng = Prng::new(config.raft.id.0.into(), 0);
        }
        let mut effects = Vec::new();
        let directory = Some(durable.meta.directory_id);
        let replica = Replica::recover(config.raft.clone(), durable, replica_prng, now, &mut effects);
        let mut node = Node {
            names: Names::of(&config),
            listeners: Listeners::new(ReplicaKey { id: config.raft.id, directory }),
            inbound: InboundConnections::new(&config),
            applied: AppliedState::new(config.machine, config.raft.producers_max, config.raft.plants),
            config,
            replica,
            layout,
            prng,
            peers: Peers::new(correlation),
            waiting: VecDeque::new(),
            next_ticket: Ticket(0),
            metrics: Metrics::default(),
            duplicate_ids: DuplicateIds::default(),
            kafka: KafkaGuard::default(),
            loads: Loads::default(),
            repairs: Repairs::default(),
            sent_changes: SentChanges::default(),
            standing: None,
            planted_snapshot: None,
            is_stopped: false,
            inbox: VecDeque::new(),
            effects,
            file_ops: Vec::new(),
            lines: Vec::new(),
        };
        node.carry_out(now, out);
        node.run_replica(now, out);
        node.begin_serving(out);
        node
    }

    /// Handles one input, and appends its outputs to `out`, which the caller reuses.
    pub fn handle(&mut self, now: Now, input: Input, out: &mut Vec<Output>) {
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
                let outcome = self.peers.on_lost(connection);
                self.receive(now, outcome, out);
            }
            Input::Closed { .. } if self.config.raft.plants.contains(Plant::ClosedConnectionsKept) => {}
            Input::Closed { connection } => self.inbound.forget(connection),
            Input::DiskDone { seq } => self.inbox.push_back(step::Input::DiskDone { seq }),
            Input::Loaded { load, bytes } => self.on_loaded(now, load, bytes, out),
            Input::Tick => self.inbox.push_back(step::Input::Tick),
            Input::Resign => self.inbox.push_back(step::Input::Resign),
            Input::Shutdown { deadline } => self.inbox.push_back(step::Input::Shutdown { deadline }),
        }
        self.run_replica(now, out);
        self.admit_postponed(now, out);
        self.admit_waiting(now, out);
        self.begin_serving(out);
        self.warn_of_kafka(out);
        if self.inbound.is_serving() && !self.is_stopped {
            self.exchange_listeners(now, out);
            self.exchange_changes(now, out);
            self.poll_repairs(now, out);
            self.peers.close_unused(|call| self.replica.awaits(call), out);
        }
    }

    /// The latest time at which the driver must send a `Tick`.
    pub fn deadline(&self) -> Option<Instant> {
        Instant::earliest([
            self.replica.deadline(),
            self.inbound.deadline(),
            self.listeners.deadline(),
            self.sent_changes.deadline(),
            self.repairs.deadline().filter(|_| self.inbound.is_serving()),
        ])
    }

    /// The replica, for drivers that inspect its state.
    pub fn replica(&self) -> &Replica {
        &self.replica
    }

    /// Whether the node can name the listeners of all other nodes to its clients.
    pub fn knows_listeners(&self) -> bool {
        self.inbound.is_serving() && self.listeners.are_complete(&self.config, &self.replica.published())
    }

    /// The arrival time and the API of each unanswered request.
    pub(crate) fn unanswered(&self) -> impl Iterator<Item = (Instant, Api)> {
        self.waiting.iter().map(|(_, request)| match &request.awaited {
            Awaited::Response(caller, _) | Awaited::VoterUpdate(caller) | Awaited::Maintenance(caller) => {
                (request.since, caller.api)
            }
        })
    }

    /// The counters of the node.
    pub fn metrics(&self) -> &Metrics {
        &self.metrics
    }

    /// A voter for which two processes run, if the node has noticed one since the last call.
    pub(crate) fn take_duplicate_id(&mut self) -> Option<ReplicaId> {
        self.duplicate_ids.take()
    }

    /// The configuration.
    pub fn config(&self) -> &Config {
        &self.config
    }

    fn on_opened(&mut self, connection: ConnectionId, listener: usize, out: &mut Vec<Output>) {
        if connection.is_outbound() {
            return self.peers.on_connected(connection, &self.names, out);
        }
        let listener = if self.config.raft.plants.contains(Plant::ClientsSentToPeers) { 0 } else { listener };
        self.inbound.open(connection, listener, &mut self.metrics, out);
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
        let outcome = self.peers.receive(connection, frame, decoded, &self.names, out);
        self.receive(now, outcome, out);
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
        if !self.inbound.accepts_frame(connection, out) {
            return;
        }
        let (api, RequestStart { version, correlation, .. }) = match supported(frame) {
            Ok(supported) => supported,
            Err(why) => return self.hang_up(connection, frame, &why, out),
        };
        let (slot, listener) = self.inbound.open_slot(connection, frame);
        let caller = Caller { connection, slot, listener, api, version, correlation };
        if !api.offer().serves(version) {
            let frame = api::unknown_api_versions(correlation);
            return self.reply(caller, OutgoingResponse::Frame(frame, errors::UNSUPPORTED_VERSION), out);
        }
        if api.is_maintenance() {
            return self.on_maintenance(now, caller, frame, out);
        }
        let ticket = self.next_ticket;
        let Node { config, names, replica, listeners, applied, prng, .. } = self;
        let cx = Context { now, config, names, replica, listeners, times: applied.times(), caller };
        let served = api::serve(&cx, ticket, frame, decoded, prng);
        if served.is_ok() && !self.inbound.admits(connection, self.request_source(api, &served), frame, out) {
            return self.hold_or_resume(connection, out);
        }
        match served.map(|handled| self.guard_write(now, caller, handled)) {
            // The replica has checks that come before this one.
            Ok(Handled::Reply(reply @ OutgoingResponse::Frame(_, errors::VOTER_NOT_FOUND))) => {
                self.on_voter_update(now, caller, frame, reply, out)
            }
            Ok(Handled::Reply(reply)) => self.reply(caller, reply, out),
            Ok(Handled::Copy(request)) => self.on_copy_request(caller, request, out),
            // The voter has given that request up. If not, it sends it again on a new connection.
            Ok(Handled::Learned(_, voter, _)) if !self.listeners.takes_report(voter, connection) => {
                self.inbound.close(connection, out);
            }
            Ok(Handled::Learned(reply, voter, listeners)) => {
                self.listeners.learn(voter, listeners);
                self.on_voter_update(now, caller, frame, reply, out);
            }
            Ok(Handled::Wait(response, input)) => {
                self.duplicate_ids.on_input(&input, self.replica.voters());
                self.await_answer(Awaited::Response(caller, response), now.monotonic);
                if let Some(input) = self.inbound.postpone(connection, input, &self.replica, &mut self.metrics) {
                    self.inbox.push_back(input);
                }
                self.hold_or_resume(connection, out);
            }
            Err(error) => self.hang_up(connection, frame, &format!("{api}, {error}"), out),
        }
    }

    /// Closes the connection of a request that cannot be answered.
    fn hang_up(&mut self, connection: ConnectionId, frame: &[u8], why: &str, out: &mut Vec<Output>) {
        let line = format!("closed the connection of client {:?}: {why}", client_id(frame));
        out.push(Output::Complaint { about: "refused requests", line });
        self.inbound.close(connection, out);
    }

    /// The kind of node that sends such a request. A Fetch by an observer does not count as a voter's request.
    fn request_source(&self, api: Api, served: &Result<Handled, DecodeError>) -> RequestSource {
        match served {
            Ok(Handled::Wait(PendingResponse::Raft, step::Input::Request { body, .. })) => {
                let voters = self.replica.voters();
                let is_voter = body.sender().is_some_and(|sender| voters.find(sender).is_some());
                let waits = self.config.raft.plants.contains(Plant::VotersWaitWithClients);
                if is_voter && !waits { RequestSource::Voter } else { RequestSource::Stranger }
            }
            Ok(Handled::Learned(..) | Handled::Copy(_)) => RequestSource::Voter,
            _ if api == Api::ApiVersions => RequestSource::Anybody,
            _ => RequestSource::Stranger,
        }
    }

    /// Begins to handle requests once the recovered state is durable.
    fn begin_serving(&mut self, out: &mut Vec<Output>) {
        if !self.inbound.is_serving() && self.replica.has_adopted() {
            self.inbound.begin_serving(&mut self.metrics, out);
        }
    }

    /// Passes postponed proposals to the replica, as long as there is room.
    fn admit_postponed(&mut self, now: Now, out: &mut Vec<Output>) {
        while let Some((connection, input)) = self.inbound.next_postponed(now.monotonic, &self.replica) {
            self.inbox.push_back(input);
            self.run_replica(now, out);
            self.hold_or_resume(connection, out);
        }
    }

    /// Serves the connections that were waiting, as long as there is room.
    fn admit_waiting(&mut self, now: Now, out: &mut Vec<Output>) {
        while !self.is_stopped
            && let Some((connection, request)) = self.inbound.next_admitted()
        {
            self.on_request(now, connection, &request, None, out);
            self.run_replica(now, out);
            self.hold_or_resume(connection, out);
        }
    }

    /// Sends a request to another node. It may fail at once.
    fn send(&mut self, now: Now, to: Destination, body: Body, out: &mut Vec<Output>) {
        let outcome = self.peers.request(to, body, &self.names, out);
        self.receive(now, outcome, out);
    }

    fn receive(&mut self, now: Now, outcome: Option<PeerResponse>, out: &mut Vec<Output>) {
        let Some(outcome) = outcome else { return };
        match outcome {
            PeerResponse::Replica(call, body) => self.inbox.push_back(step::Input::Response { call, body }),
            PeerResponse::Snapshot(call, body) => self.inbox.push_back(step::Input::SnapshotChunk { call, body }),
            PeerResponse::Probed(call, body) => self.inbox.push_back(step::Input::Probed { call, body }),
            PeerResponse::Copy(response) => self.on_copy(now, response.as_ref().as_ref().ok(), out),
            PeerResponse::Changed(answer) => self.sent_changes.answer = Some(answer),
            PeerResponse::Listeners(answer) => {
                self.listeners.on_answer(now.monotonic, answer, &self.config, &self.replica.published());
            }
        }
    }

    /// Reports this node's listeners to the leader, and asks it for those of the other nodes.
    fn exchange_listeners(&mut self, now: Now, out: &mut Vec<Output>) {
        let standing @ (report, kraft_version) = (self.replica.owed_report(), self.replica.kraft_version());
        if self.replica.kraft_versions().is_some() && self.standing.replace(standing) != Some(standing) {
            self.listeners.begin_anew(report.map(|(key, _)| key), kraft_version);
            self.peers.kraft_versions = report.map_or((0, 0), |(_, versions)| versions);
            self.peers.leave(Lane::Listeners, out);
        }
        while let Some((to, call)) = self.listeners.next_call(now.monotonic, &self.config, &self.replica.published()) {
            self.send(now, to, Body::Listeners(call), out);
        }
        if self.listeners.deadline().is_none() {
            self.peers.leave(Lane::Listeners, out);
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
        self.peers.log = self.replica.log_identity();
        self.layout.set_committed(self.replica.committed_to_store());
        let mut effects = std::mem::take(&mut self.effects);
        for effect in effects.drain(..) {
            self.on_effect(now, effect, out);
        }
        self.effects = effects;
    }

    fn on_effect(&mut self, now: Now, effect: Effect, out: &mut Vec<Output>) {
        match effect {
            Effect::Send { to, call, body } => self.send(now, to, Body::Replica(call, body), out),
            Effect::SendFetchSnapshot { to, call, body } => self.send(now, to, Body::Snapshot(call, body), out),
            Effect::Probe { to, call, body } => self.send(now, to, Body::Probe(call, body), out),
            Effect::Answer { ticket, body } => self.on_answer(now, ticket, body, out),
            Effect::AnswerFetchSnapshot { ticket, body } => self.on_chunk(ticket, body, out),
            Effect::AnswerChange { ticket, outcome } => self.on_outcome(now, ticket, &outcome, out),
            Effect::Disk { seq, op } => {
                if matches!(op, DiskOp::Truncate { .. }) {
                    self.repairs.forget();
                }
                self.layout.plan(seq, op, &mut self.file_ops);
                if !self.config.raft.plants.is_empty() {
                    plant_bugs(&mut self.file_ops, self.config.raft.plants);
                }
                self.queue_file_ops(seq, out);
            }
            Effect::SnapshotDisk { seq, op } => {
                self.layout.plan_snapshot(seq, op, self.config.raft.plants, &mut self.file_ops);
                self.queue_file_ops(seq, out);
            }
            Effect::ReplaceMeta { seq, meta, own } => {
                self.file_ops.extend(Layout::replace_meta(&meta, &own));
                self.queue_file_ops(seq, out);
            }
            Effect::RaiseRecoveryPoint(point) => {
                out.push(Output::RaiseRecoveryPoint(self.layout.raise_recovery_point(point)));
            }
            Effect::Load { load, what } => self.load(load, what, out),
            Effect::Verify { load, piece } => self.verify(load, piece, out),
            Effect::Apply { batches } => self.apply(batches, out),
            Effect::TakeSnapshot(id) => self.take_snapshot(now, id),
            Effect::RestoreSnapshot(snapshot) => self.restore(&snapshot, out),
            Effect::MayClean { needed } => {
                let cleaning = self.layout.cleaning(self.replica.snapshot_settings(), needed, now.wall);
                self.inbox.push_back(step::Input::Clean(cleaning));
            }
            Effect::Conflict(conflict) => out.push(Output::Conflict(conflict)),
            Effect::Stopped => {
                self.is_stopped = true;
                out.push(Output::Stopped);
            }
            Effect::Note(note) => {
                if let Some(snapshot) = self.planted_snapshot.take_if(|_| matches!(note, Note::Leads { .. })) {
                    self.applied.restore(&snapshot);
                }
                out.push(Output::Note(note));
            }
            Effect::SnapshotNote(note) => note_snapshot(note, out),
            Effect::VoterNote(note) => self.on_voter_note(note, out),
        }
    }

    /// Emits the planned file operations of one disk operation.
    fn queue_file_ops(&mut self, seq: DiskSeq, out: &mut Vec<Output>) {
        let last = self.file_ops.len().checked_sub(1).expect("invariant: a plan is never empty");
        for (index, op) in self.file_ops.drain(..).enumerate() {
            out.push(Output::File(QueuedOp { op, completes: (index == last).then_some(seq) }));
        }
    }

    fn take_waiting(&mut self, ticket: Ticket) -> PendingRequest {
        let place = self.waiting.binary_search_by_key(&ticket, |&(ticket, _)| ticket).ok();
        let waiting = place.and_then(|place| self.waiting.remove(place));
        waiting.expect("invariant: a ticket is answered once").1
    }

    fn context(&self, now: Now, caller: Caller) -> Context<'_> {
        let Node { config, names, replica, listeners, applied, .. } = self;
        Context { now, config, names, replica, listeners, times: applied.times(), caller }
    }

    fn on_answer(&mut self, now: Now, ticket: Ticket, body: TicketResponse, out: &mut Vec<Output>) {
        let PendingRequest { awaited: Awaited::Response(caller, response), since } = self.take_waiting(ticket) else {
            unreachable!("a FetchSnapshot or a change of voters is answered with {body:?}");
        };
        if let TicketResponse::Proposed(raft::Proposed::Committed(_)) = body {
            self.metrics.count_commit(now.monotonic.since(since));
        }
        if !self.inbound.is_open(caller.connection) {
            return;
        }
        match api::answer(&self.context(now, caller), self.next_ticket, response, body) {
            Handled::Reply(reply) => self.reply(caller, reply, out),
            Handled::Copy(_) => unreachable!("the replica answers no request for a copy"),
            Handled::Learned(reply, voter, listeners) => {
                self.listeners.learn(voter, listeners);
                self.reply(caller, reply, out);
            }
            Handled::Wait(response, input) => {
                self.await_answer(Awaited::Response(caller, response), since);
                self.inbox.push_back(input);
            }
        }
    }

    /// Keeps an unfinished response under the next ticket.
    fn await_answer(&mut self, awaited: Awaited, since: Instant) {
        self.waiting.push_back((self.next_ticket, PendingRequest { awaited, since }));
        self.next_ticket = Ticket(self.next_ticket.0 + 1);
    }

    fn apply(&mut self, batches: Vec<RecordBatch>, out: &mut Vec<Output>) {
        let Some(end) = batches.last().map(RecordBatch::end) else { return };
        for batch in &batches {
            self.applied.apply(batch, &mut self.lines);
            if self.config.verbose {
                print_values(batch, &mut self.lines);
            }
        }
        out.extend(self.lines.drain(..).map(Output::Printed));
        out.push(Output::Applied { batches, end, machine: self.applied.digest() });
    }

    /// Puts a response into its position, and sends all responses that are next in order.
    fn reply(&mut self, caller: Caller, reply: OutgoingResponse, out: &mut Vec<Output>) {
        let connection = caller.connection;
        let is_last = matches!(reply, OutgoingResponse::Last(..));
        let frame = match reply {
            OutgoingResponse::Frame(frame, error) | OutgoingResponse::Last(frame, error) => {
                self.metrics.count_request(caller.api, error);
                if error == raft::ErrorCode::InconsistentClusterId.code() {
                    let (client, cluster) = (self.inbound.client_of(connection), &self.config.cluster_id);
                    let line = format!("refused {client:?}: it has another log, or another cluster.id than {cluster}");
                    out.push(Output::Complaint { about: "cluster.id", line });
                }
                Some(frame)
            }
            OutgoingResponse::Silent => {
                self.metrics.count_request(caller.api, errors::NONE);
                None
            }
            OutgoingResponse::Close => return self.inbound.close(connection, out),
            OutgoingResponse::Refusal(reply, why) => {
                let line = format!("refused records of client {:?}: {why}", self.inbound.client_of(connection));
                out.push(Output::Complaint { about: "refused records", line });
                return self.reply(caller, *reply, out);
            }
        };
        match self.inbound.respond(connection, caller.slot, frame, out) {
            Some(0) if is_last => self.inbound.close(connection, out),
            Some(_) => self.hold_or_resume(connection, out),
            None => {}
        }
    }

    fn hold_or_resume(&mut self, connection: ConnectionId, out: &mut Vec<Output>) {
        self.inbound.hold_or_resume(connection, &mut self.metrics, out);
    }

    /// Its streams of random numbers, for the branches of a simulated run.
    pub(crate) fn random_numbers(&mut self) -> [&mut Prng; 2] {
        [&mut self.prng, self.replica.random_numbers()]
    }
}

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
