//! Kafka's clients: the same sessions and workloads as on real sockets. Each ends with a read of the whole log.

use std::cell::RefCell;
use std::rc::Rc;
use std::time::Duration;

use crate::check::Evidence;
use crate::check::event::ObservedEvent;
use crate::client::{self, Client, ClientWork, Config, Event, Output};
use crate::interpreter::clients;
use crate::prng::Prng;
use crate::protocol::errors;
use crate::scenario::drawn::Plan;
use crate::sim::HostId;
use crate::sim::cluster::{Answer, Cluster};
use crate::sim::decide::Decider;
use crate::sim::drivers::operator::Operator;
use crate::sim::drivers::workload::{Check, Workload};
use crate::sim::hosts::addresses::for_clients;
use crate::sim::hosts::config::client_listener;
use crate::sim::net::{Arrival, Packet};
use crate::sim::scheduled::Timer;
use crate::time::Instant;
use crate::trace::Place;

/// All clients of the workload.
#[derive(Debug)]
pub(crate) struct KafkaClients {
    clients: Vec<Client>,
    /// The earliest scheduled timer of each client.
    timers: Vec<Option<Instant>>,
    outputs: Vec<Output>,
    events: Vec<Event>,
    patience: Duration,
}

impl KafkaClients {
    /// Clients that have done nothing yet.
    pub fn new(plan: &Plan, planned: Vec<(Config, ClientWork)>) -> KafkaClients {
        let reader = Rc::new(RefCell::new(client::values::Reader::new(plan.plants)));
        let patience = planned.iter().map(|(config, _)| config.operation_timeout * 3).max().unwrap_or_default();
        let client =
            |(number, (config, work))| Client::new(config, work, clients::prng(plan, number), Rc::clone(&reader));
        let clients: Vec<Client> = planned.into_iter().enumerate().map(client).collect();
        let timers = vec![Some(Instant::ZERO); clients.len()];
        KafkaClients { clients, timers, outputs: Vec::new(), events: Vec::new(), patience }
    }

    /// Lets the clients that read what is committed read the end of the log too.
    pub fn read_tails(&mut self) {
        self.clients.iter_mut().for_each(Client::read_tails);
    }

    fn step(&mut self, cluster: &mut Cluster<'_>, index: usize, input: client::Input) {
        self.clients[index].step(cluster.now(), input, &mut self.outputs, &mut self.events);
        self.events.drain(..).for_each(|event| report(cluster, index, event));
        let host = cluster.clients().host(index);
        self.outputs.drain(..).for_each(|output| cluster.send(host, output));
        let Some(deadline) = self.clients[index].deadline() else { return };
        let at = deadline.max(cluster.now());
        if self.timers[index].is_none_or(|scheduled| at < scheduled) {
            self.timers[index] = Some(at);
            cluster.set_timer(at, Timer::Client(index as u32));
        }
    }
}

impl Workload for KafkaClients {
    fn visit_own_numbers(&mut self, visit: &mut dyn FnMut(Place, &mut Prng)) {
        for (number, client) in (0..).zip(&mut self.clients) {
            client.random_numbers().into_iter().for_each(|prng| visit(Place::Client(number), prng));
        }
    }

    fn start(&mut self, cluster: &mut Cluster<'_>) {
        (0..self.clients.len() as u32).for_each(|client| cluster.set_timer(Instant::ZERO, Timer::Client(client)));
    }

    fn on_timer(&mut self, cluster: &mut Cluster<'_>, client: usize) {
        if self.timers[client].take_if(|at| *at == cluster.now()).is_some() {
            let now = cluster.now();
            cluster.monitor_mut().digest_mut().on_client_tick(now, client);
            self.step(cluster, client, client::Input::Tick);
        }
    }

    fn on_answer(&mut self, cluster: &mut Cluster<'_>, answer: Answer<'_>) {
        let Answer::Packet(arrival) = answer else { return };
        let client = cluster.clients().number(arrival.host);
        if let Some(input) = input_of(arrival) {
            self.step(cluster, client, input);
        }
    }

    /// The clients go on without pauses.
    fn finish(&mut self, cluster: &mut Cluster<'_>) {
        // A former leader may still name an old end of the log, if its core promises no linearizable reads.
        if !cluster.cores().evidence.has(Evidence::READS) {
            self.clients.iter_mut().for_each(Client::audit_without_tail);
        }
        for index in 0..self.clients.len() {
            self.clients[index].finish();
            self.step(cluster, index, client::Input::Tick);
        }
    }

    /// The last read of the log is part of each client's work.
    fn check(&mut self, _: &mut Cluster<'_>, _: Option<&Operator>) -> Check {
        if self.clients.iter().all(Client::is_done) { Check::Done } else { Check::Running }
    }

    fn unfinished(&self) -> usize {
        self.clients.iter().filter(|client| !client.is_done()).count()
    }

    fn patience(&self, _: &Plan) -> Duration {
        self.patience
    }
}

/// The clients of a plan, each with its configuration and its share of its group's work.
pub(crate) fn planned_clients(plan: &Plan, decider: &Decider, nodes: usize) -> Vec<(Config, ClientWork)> {
    let addresses = (0..nodes as u32).map(HostId).map(|node| for_clients(plan, node, client_listener(plan, node)));
    clients::planned(plan, &Vec::from_iter(addresses), |stream, count| decider.stream(stream).index(count))
}

/// A packet as the input of a session, which accepts no connections.
pub(in crate::sim::drivers) fn input_of(Arrival { connection, parcel, .. }: Arrival) -> Option<client::Input> {
    match parcel {
        Packet::Syn | Packet::Window { .. } => None,
        Packet::Accepted => Some(client::Input::Opened { connection }),
        Packet::Frame { bytes, .. } => Some(client::Input::Frame { connection, frame: bytes }),
        Packet::Closed => Some(client::Input::Closed { connection }),
    }
}

/// Enters an event of a client into the history, or shows it to the judge.
fn report(cluster: &mut Cluster<'_>, client: usize, event: Event) {
    match event {
        Event::Invoked { serial, ask, pace } => {
            cluster.operation_invoked(client, serial, ask);
            pace.into_iter().for_each(|pace| cluster.monitor_mut().measure_last_operation(pace));
        }
        Event::Returned { serial, outcome } => cluster.operation_returned(client, serial, outcome),
        Event::Consumed { from, batches, high_watermark } => {
            cluster.show(None, ObservedEvent::Consumed { from, batches: &batches, high_watermark });
        }
        // Faults beyond the budget may destroy the record that a consumer has reached, and a leader with another core may answer
        // before it learns that it was replaced.
        Event::RefusedUnfairly { error: errors::OFFSET_OUT_OF_RANGE }
            if cluster.plan().beyond_budget || cluster.cores().has_any() => {}
        Event::RefusedUnfairly { error } => {
            cluster.show(None, ObservedEvent::RefusedUnfairly { client, error: &errors::describe(error) });
        }
    }
}
