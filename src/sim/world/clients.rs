//! The clients of a world: the same sessions and workloads as on real sockets, and the history they share.

use std::cell::RefCell;
use std::rc::Rc;
use std::time::Duration;

use crate::check::Evidence;
use crate::check::event::ObservedEvent;
use crate::client::{self, Audit, Client, ClientWork, Config, Delivery, Event, Output};
use crate::digest::Digest;
use crate::history::operation::{Invocation, Operation, Outcome};
use crate::history::recorder::RunHistory;
use crate::history::{self, ClientId, value};
use crate::prng::Prng;
use crate::protocol::errors;
use crate::record::Compression;
use crate::scenario::Fault;
use crate::scenario::drawn::{Plan, Work};
use crate::sim::HostId;
use crate::sim::context::context;
use crate::sim::decide::{Decider, Stream};
use crate::sim::foreign::ForeignNodes;
use crate::sim::hosts::Hosts;
use crate::sim::hosts::addresses::for_clients;
use crate::sim::hosts::config::client_listener;
use crate::sim::monitor::peer_requests::PeerMessage;
use crate::sim::monitor::run_digest::EventClass;
use crate::sim::net::{Arrival, Packet};
use crate::sim::queue::Queue;
use crate::sim::world::{CLIENTS_MAX, ScheduledEvent, World};
use crate::time::Instant;

/// All clients.
#[derive(Debug)]
pub struct Clients {
    clients: Vec<Client>,
    /// The earliest scheduled timer of each client.
    timers: Vec<Option<Instant>>,
    history: RunHistory,
    outputs: Vec<Output>,
    events: Vec<Event>,
    patience: Duration,
    /// When an operation last ended with success.
    answered: Instant,
    /// Draws which answers are lost.
    losses: Stream,
    /// Whether the operator is the last client.
    has_operator: bool,
}

impl Clients {
    /// The clients of a plan, each with its share of its group's work.
    pub(crate) fn of(plan: &Plan, decider: &Decider, nodes: usize) -> Clients {
        let mut clients = Vec::new();
        let reader = Rc::new(RefCell::new(client::values::Reader::new(plan.plants)));
        let mut patience = Duration::ZERO;
        for work in &plan.workload {
            for index in 0..work.clients {
                let mut config = session_config(plan, decider, clients.len(), nodes);
                config.acks = work.acks;
                patience = patience.max(config.operation_timeout * 3);
                let prng = Prng::new(plan.seed, Digest::of(format!("client {}", clients.len()).as_bytes()));
                let share = client_work(plan, work, index, clients.len());
                clients.push(Client::new(config, share, prng, Rc::clone(&reader)));
            }
        }
        assert!(clients.len() < CLIENTS_MAX, "a world holds at most {CLIENTS_MAX} clients");
        let timers = vec![Some(Instant::ZERO); clients.len()];
        Clients {
            clients,
            timers,
            history: RunHistory::default(),
            outputs: Vec::new(),
            events: Vec::new(),
            patience,
            answered: Instant::ZERO,
            losses: decider.stream("answers"),
            has_operator: false,
        }
    }

    /// Lets the clients that read what is committed read the end of the log too.
    pub(crate) fn read_tails(&mut self) {
        self.clients.iter_mut().for_each(Client::read_tails);
    }

    /// Ends the Kafka sessions before their first step, and returns their work. The clients keep their numbers.
    pub(super) fn take_work(&mut self) -> Vec<ClientWork> {
        self.clients.drain(..).map(|client| *client.workload().brief()).collect()
    }

    /// Counts the operator as the last client, and returns its host.
    pub(super) fn add_operator(&mut self, nodes: usize) -> HostId {
        self.has_operator = true;
        HostId((nodes + self.operator_number()) as u32)
    }

    /// The operator has the number after those of the workload. Its timer is a `ClientTimer`, because `ScheduledEvent`
    /// is released and cannot get a variant.
    pub fn operator_number(&self) -> usize {
        self.timers.len()
    }

    /// The number of clients.
    pub fn len(&self) -> usize {
        self.timers.len() + usize::from(self.has_operator)
    }

    /// Whether there are no clients.
    pub fn is_empty(&self) -> bool {
        self.len() == 0
    }

    /// Operations that have ended.
    pub fn ended(&self) -> u64 {
        self.history.ended()
    }

    /// Operations that have not ended, or clients that are not done, whichever are more.
    pub fn unfinished(&self) -> u64 {
        let waiting = self.clients.iter().filter(|client| !client.is_done()).count();
        self.history.running().max(waiting) as u64
    }

    /// Whether all clients have done their work.
    pub fn are_done(&self) -> bool {
        self.clients.iter().all(Client::is_done)
    }

    /// The longest time after the faults without a successful operation.
    pub fn patience(&self) -> Duration {
        self.patience
    }

    /// The time of the last successful operation. Refusals do not count, because a client may repeat a refused
    /// operation forever.
    pub fn answered(&self) -> Instant {
        self.answered
    }

    /// The operator has reached a goal, which counts as a successful operation.
    pub(crate) fn note_progress(&mut self, now: Instant) {
        self.answered = now;
    }

    /// All operations with their answers.
    pub(crate) fn operations(&self) -> &[Operation] {
        self.history.operations()
    }

    /// Takes all operations out, and returns the released history.
    pub(super) fn take_history(&mut self) -> Vec<history::Operation> {
        self.history.take_released()
    }

    /// No operations: only a world lets its clients act, and it does not show them.
    pub fn history(&self) -> &[history::Operation] {
        &[]
    }

    /// All operations with their answers.
    pub fn into_history(mut self) -> Vec<history::Operation> {
        self.take_history()
    }

    fn arm(&mut self, queue: &mut Queue<ScheduledEvent>, now: Instant, index: usize) {
        let Some(deadline) = self.clients[index].deadline() else { return };
        let at = deadline.max(now);
        if self.timers[index].is_none_or(|scheduled| at < scheduled) {
            self.timers[index] = Some(at);
            queue.push(at, ScheduledEvent::ClientTimer { client: index as u32 });
        }
    }
}

impl Hosts {
    /// The listener of a node to which this host connects. Clients use the last one.
    pub(crate) fn listener_for(&self, plan: &Plan, from: HostId) -> usize {
        if from.index() >= self.len() { plan.settings.listeners - 1 } else { 0 }
    }
}

impl ForeignNodes<'_> {
    /// Whether an offset that a consumer has reached is never out of range. Faults beyond the budget may destroy its record, and a
    /// leader with another core may answer before it learns that it was replaced.
    fn keeps_offsets(&self, plan: &Plan) -> bool {
        !plan.beyond_budget && !self.has_any()
    }
}

impl World<'_> {
    pub(crate) fn deliver_to_client(&mut self, arrival: Arrival) {
        let client = arrival.host.index() - self.hosts.len();
        if client == self.clients.len() {
            return self.deliver_to_examiner(arrival);
        }
        let (connection, mut parcel) = (arrival.connection, arrival.parcel);
        if matches!(parcel, Packet::Frame { .. }) && self.answer_is_lost() {
            // The connection is reset while the answer is on its way, so the client cannot know the outcome.
            self.network.close(context!(self), arrival.host, connection);
            let what = || format!("the connection of c{client} is reset, and an answer is lost with it");
            self.faults.counts.add_described(Fault::Reset, what);
            parcel = Packet::Closed;
        }
        if client == self.clients.operator_number() {
            return self.deliver_to_operator(Arrival { parcel, ..arrival });
        }
        let input = match parcel {
            Packet::Syn => return,
            Packet::Accepted => client::Input::Opened { connection },
            Packet::Frame { bytes, .. } => client::Input::Frame { connection, frame: bytes },
            Packet::Closed => client::Input::Closed { connection },
        };
        self.client_step(client, input);
    }

    /// Whether a connection is reset just before it delivers an answer to a client.
    fn answer_is_lost(&mut self) -> bool {
        let strength = u64::from(self.plan.faults.get(&Fault::Reset).copied().unwrap_or(0));
        strength > 0 && !self.ending.settle.has_begun() && self.clients.losses.chance(strength, 60)
    }

    pub(crate) fn client_timer(&mut self, client: u32) {
        let index = client as usize;
        if index == self.clients.operator_number() {
            return self.operator_timer();
        }
        if self.servers.is_some() {
            return self.key_client_acts(index);
        }
        if self.clients.timers[index] != Some(self.now) {
            return;
        }
        self.clients.timers[index] = None;
        self.digest.mark(self.now, CLIENT_PLACE + u64::from(client), EventClass::Tick, 0);
        self.client_step(index, client::Input::Tick);
    }

    /// Lets clients finish their work without pauses.
    pub(crate) fn finish_clients(&mut self) {
        // A former leader may still name an old end of the log, if its core promises no linearizable reads.
        if !self.foreign_nodes.evidence.has(Evidence::READS) {
            self.clients.clients.iter_mut().for_each(Client::audit_without_tail);
        }
        for index in 0..self.clients.clients.len() {
            self.clients.clients[index].finish();
            self.client_step(index, client::Input::Tick);
        }
    }

    /// Enters an append of the simulator into the history, as that of a further client with an unknown outcome. Returns its value.
    pub(crate) fn record_own_append(&mut self) -> u64 {
        let (index, serial) = (self.clients.len(), self.clients.operations().len() as u64);
        let value = value::number(ClientId(index as u32), serial as u32);
        self.operation_invoked(index, serial, Invocation::Append { values: vec![value] });
        self.operation_returned(index, serial, Outcome::Open);
        value
    }

    fn client_step(&mut self, index: usize, input: client::Input) {
        let clients = &mut self.clients;
        clients.clients[index].step(self.now, input, &mut clients.outputs, &mut clients.events);
        let mut events = std::mem::take(&mut clients.events);
        for event in events.drain(..) {
            self.client_event(index, event);
        }
        self.clients.events = events;
        let host = HostId((self.hosts.len() + index) as u32);
        let mut outputs = std::mem::take(&mut self.clients.outputs);
        for output in outputs.drain(..) {
            self.client_output(host, output);
        }
        self.clients.outputs = outputs;
        self.clients.arm(&mut self.queue, self.now, index);
    }

    /// Enters an event of a client into the history, and shows it to the judge.
    fn client_event(&mut self, index: usize, event: Event) {
        match event {
            Event::Invoked { serial, ask } => self.operation_invoked(index, serial, ask.into()),
            Event::Returned { serial, outcome } => self.operation_returned(index, serial, outcome.into()),
            Event::Consumed { from, batches, high_watermark } => {
                let what = ObservedEvent::Consumed { from, batches: &batches, high_watermark };
                self.run_judge.show(&self.hosts, self.now, None, what);
            }
            Event::RefusedUnfairly { error: errors::OFFSET_OUT_OF_RANGE }
                if !self.foreign_nodes.keeps_offsets(&self.plan) => {}
            Event::RefusedUnfairly { error } => {
                let what = ObservedEvent::RefusedUnfairly { client: index, error: &errors::describe(error) };
                self.run_judge.show(&self.hosts, self.now, None, what);
            }
        }
    }

    pub(crate) fn operation_invoked(&mut self, client: usize, serial: u64, ask: Invocation) {
        let index = self.clients.history.invoked(self.now, ClientId(client as u32), serial, ask);
        let operation = &self.clients.history.operations()[index];
        self.run_judge.show(&self.hosts, self.now, None, ObservedEvent::Invoked { index, operation });
        self.recorder.operation(self.now, index, operation);
    }

    pub(crate) fn operation_returned(&mut self, client: usize, serial: u64, outcome: Outcome) {
        if let Outcome::Ok(done) = &outcome {
            self.faults.script.acknowledged += u64::from(done.is_of_write());
            self.clients.answered = self.now;
        }
        let index = self.clients.history.returned(self.now, ClientId(client as u32), serial, outcome);
        let operation = &self.clients.history.operations()[index];
        self.run_judge.show(&self.hosts, self.now, None, ObservedEvent::Returned { index, operation });
        self.recorder.operation(self.now, index, operation);
    }

    pub(crate) fn client_output(&mut self, host: HostId, output: Output) {
        match output {
            Output::Connect { connection, endpoint } => {
                let acceptor = self.hosts.acceptor_for_client(&endpoint);
                self.network.connect(context!(self), host, connection, acceptor);
            }
            Output::Frame { connection, frame } => {
                let bytes = frame.into_payload();
                let sent = match self.recorder.is_on() {
                    true => self.record_frame(host, connection, &bytes, &PeerMessage::Nothing, None),
                    false => None,
                };
                self.network.send(context!(self), host, connection, Packet::Frame { bytes, sent, decoded: None });
            }
            Output::Close { connection } => self.network.close(context!(self), host, connection),
            Output::Told { .. } => unreachable!("a client handles the completions of its session itself"),
        }
    }
}

fn session_config(plan: &Plan, decider: &Decider, client: usize, nodes: usize) -> Config {
    let mut bootstrap: Vec<_> =
        (0..nodes as u32).map(HostId).map(|node| for_clients(plan, node, client_listener(plan, node))).collect();
    bootstrap.rotate_left(client % nodes);
    let mut config = Config::new(bootstrap, &format!("client-{client}"), "__cluster_metadata");
    config.request_timeout = plan.settings.request_timeout;
    config.delivery = Delivery::AtMostOnce;
    config.quirks = plan.plants;
    // Users of another core may read at every node that answers.
    config.reads_anywhere = !plan.cores.is_empty();
    // One client in sixteen compresses its batches. With more, decompression would take most of the time, because the
    // checks read every record many times. The neutral draw is no compression.
    let draw = decider.stream(&format!("compression {client}")).index(64);
    // kraftbed's leader stores a batch as it comes, and Kafka's core fails on a record that is larger than its compressed batch.
    let is_mixed = (1..nodes).contains(&plan.cores.len());
    config.compression = Compression::ALL.get(draw).copied().filter(|_| !is_mixed).unwrap_or_default();
    config
}

/// One client's share of its group's work.
fn client_work(plan: &Plan, work: &Work, index: u32, client: usize) -> ClientWork {
    let share =
        |total: u64| total / u64::from(work.clients) + u64::from(u64::from(index) < total % u64::from(work.clients));
    let paced = work.rate.map(|(count, per)| per * work.clients / u32::try_from(count.max(1)).unwrap_or(u32::MAX));
    let operations = work.operations.and_then(|operations| u32::try_from(operations.max(1)).ok());
    let spread = operations.map(|operations| plan.duration * work.clients / operations);
    ClientWork {
        client: ClientId(client as u32),
        kind: work.kind,
        operations: work.operations.map(share),
        pace: paced.or(spread),
        value_bytes: work.value_bytes,
        reads: work.reads,
        audit: if plan.datagram { Audit::Skip } else { Audit::ReadAll },
    }
}

/// Added to the number of a client in the digest, to tell it from a node.
const CLIENT_PLACE: u64 = 1 << 32;
