//! The machines on which a core runs the clients of its `workload`.
//!
//! A client sends and gets messages as a node does, over the simulated network with its faults. Its process never ends, its clock is
//! true, and its files exist only in the core. All clients of a run have one core, also after an upgrade: that of the first
//! role with a workload, or else that of node 0.
//!
//! **Invariant**: a machine has at most one open request. An answer after its deadline is dropped.

use std::collections::{BTreeMap, BTreeSet};
use std::rc::Rc;
use std::time::Duration;

use crate::check::Evidence;
use crate::check::counter::Counter;
use crate::check::server_event::ServerEvent;
use crate::digest::Digest;
use crate::history::operation::{Completion, Invocation, Outcome};
use crate::prng::Prng;
use crate::scenario::core_settings::TIMES;
use crate::sim::HostId;
use crate::sim::adapter_protocol::Rule;
use crate::sim::adapter_protocol::answer::{self, Output};
use crate::sim::adapter_protocol::assignment::{Question, WORLD, settings_for};
use crate::sim::adapter_protocol::blob::Blob;
use crate::sim::adapter_protocol::host::Breach;
use crate::sim::adapter_protocol::messages::{Address, Fields, Message, Setting, Start};
use crate::sim::adapter_protocol::node::Peer;
use crate::sim::adapter_protocol::notices::Notice;
use crate::sim::adapter_protocol::server_calls::Reply;
use crate::sim::adapter_protocol::streams::Streams;
use crate::sim::adapter_protocol::workload::DrawnWorkload;
use crate::sim::cluster::adapter_nodes::servers::Servers;
use crate::sim::cluster::adapter_nodes::traffic::not_open;
use crate::sim::cluster::cluster::view_of;
use crate::sim::cluster::{Answer, Cluster, Hooks};
use crate::sim::net::{Arrival, Packet};
use crate::sim::scheduled::ClusterEvent;
use crate::text::plain;
use crate::time::Instant;

/// The machine of one client.
#[derive(Debug, Default)]
pub(crate) struct ClientMachine {
    /// Its connections to other hosts, and how many it has opened.
    pub(super) peers: BTreeMap<HostId, Peer>,
    pub(super) opened: u64,
    pub(super) streams: Streams,
    /// When it wants a tick, and the earliest tick in the queue.
    next: Option<Instant>,
    timer: Option<Instant>,
    open: Option<OpenRequest>,
    /// The time of a set-up or a check.
    long_timeout: Duration,
    /// The requests whose deadline has passed, by their index in the history.
    late: BTreeSet<usize>,
}

#[derive(Debug)]
struct OpenRequest {
    /// Its index in the history, which is also its `msg_id`.
    index: usize,
    request: WorkloadRequest,
    deadline: Instant,
}

/// A part of a workload that a client can run.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(crate) enum WorkloadRequest {
    SetUp,
    Operation { name: String },
    Check,
}

impl WorkloadRequest {
    /// Its name in the history. No operation has a space in its name.
    pub(crate) fn name(&self) -> &str {
        match self {
            WorkloadRequest::SetUp => "the workload's set-up",
            WorkloadRequest::Operation { name } => name,
            WorkloadRequest::Check => "the workload's check",
        }
    }
}

impl Cluster<'_> {
    /// The workload of the run's core, unless it has none or the run turns it off.
    pub(crate) fn authored_workload(&self) -> Option<DrawnWorkload> {
        let core = self.foreign_nodes.core(self.clients.host(0)).filter(|_| self.servers.is_some())?;
        core.declared.drawn_workload(&self.plan, &self.foreign_nodes.text_of_clients(&self.plan)?)
    }

    /// Starts the machines of the scenario's first clients, and returns their number.
    pub(crate) fn start_client_machines(&mut self, workload: &DrawnWorkload) -> usize {
        let (plan, count) = (Rc::clone(&self.plan), self.clients.operator_number().min(MACHINES_MAX));
        let core = &self.foreign_nodes.text_of_clients(&plan).expect("invariant: a workload has a core");
        let drawn = self.foreign_nodes.core(self.clients.host(0)).map(|it| it.declared.draw(&plan, core));
        let drawn = drawn.unwrap_or_default();
        let (voters, observers): (Vec<u32>, Vec<u32>) =
            self.roster.members().map(|node| node.0).partition(|&node| self.roster.is_voter(HostId(node)));
        let long_timeout = workload.long_timeout.max(plan.settings.request_timeout * LONG_REQUEST_TIMEOUTS);
        for host in Vec::from_iter((0..count).map(|client| self.clients.host(client))) {
            self.servers_mut().machines.push(ClientMachine { long_timeout, ..ClientMachine::default() });
            let mut settings = settings_for(&plan.settings, core, &drawn);
            self.pace(host).convert(&mut settings, TIMES);
            settings.extend(self.wanted_explanations(host));
            settings.extend(self.facts_of_run(host));
            let stream = Digest::of(format!("machine of client {}", self.clients.number(host)).as_bytes());
            let (seed, files) = (Prng::new(plan.seed, stream).word() >> 11, BTreeMap::new());
            let (cluster_id, directory_id) = Default::default();
            let start =
                Start { seed, voters: &voters, observers: &observers, settings, files, cluster_id, directory_id };
            self.send_to_client(host, "start_client", Fields::Start(Box::new(start)));
            self.foreign_nodes.send_roles(&plan);
        }
        for (name, _) in &workload.weights {
            self.monitor.coverage_mut().count_authored(Counter::Succeeded, name, 0);
        }
        count
    }

    /// The settings that tell a server or a client which of its own checks the run excuses.
    pub(super) fn facts_of_run<'s>(&self, host: HostId) -> impl Iterator<Item = (&'s str, Setting)> + use<'s> {
        let is_damaged =
            host.index() < self.hosts.len() && self.servers.as_ref().is_some_and(|it| it.node(host).is_damaged);
        let facts = [("after_damage", is_damaged), ("several_cores", self.foreign_nodes.has_several_cores())];
        facts.into_iter().filter(|(_, holds)| *holds).map(|(name, _)| (name, Setting::Switch(true)))
    }

    /// Whether a core runs a client on this host.
    pub(in crate::sim::cluster) fn is_client_machine(&self, host: HostId) -> bool {
        let machines = self.servers.as_ref().map_or(0, |servers| servers.machines.len());
        (self.hosts.len()..self.hosts.len() + machines).contains(&host.index())
    }

    pub(super) fn machine_mut(&mut self, host: HostId) -> &mut ClientMachine {
        let client = self.clients.number(host);
        &mut self.servers_mut().machines[client]
    }

    /// The hosts of all these machines.
    pub(in crate::sim::cluster) fn client_machines(&self) -> Vec<HostId> {
        let machines = self.servers.as_ref().map_or(0, |servers| servers.machines.len());
        (0..machines).map(|client| self.clients.host(client)).collect()
    }

    /// Lets an idle client run a part of the workload. Its end reaches the drivers as an [`Answer::OfWorkload`].
    pub(crate) fn request_of_client(&mut self, client: usize, request: WorkloadRequest) {
        let (host, index) = (self.clients.host(client), self.monitor.history().operations().len());
        let (short, long) = (self.plan.settings.request_timeout, self.machine_mut(host).long_timeout);
        let (kind, timeout, operation) = match &request {
            WorkloadRequest::SetUp => ("set_up", long, String::new()),
            WorkloadRequest::Operation { name } => ("invoke", short, format!(r#","operation":"{name}""#)),
            WorkloadRequest::Check => ("check", long, String::new()),
        };
        let timeout_ms = self.pace(host).to_core(timeout.as_nanos() as u64);
        let ask = Invocation::Authored { name: request.name().to_owned(), text: String::new() };
        self.operation_invoked(client, SERIAL, ask);
        self.monitor.caused_by(self.monitor.recorder().last_event());
        // The client's own timeout comes first, and has an error to show.
        let deadline = self.now + timeout * 5 / 4;
        let earlier = self.machine_mut(host).open.replace(OpenRequest { index, request, deadline });
        assert!(earlier.is_none(), "a client runs one request at a time");
        self.send_to_client(host, kind, Fields::Nothing {});
        let fields = format!(r#","msg_id":{index},"timeout_ms":{timeout_ms}{operation}"#);
        self.foreign_nodes.extend_question(fields.as_bytes());
    }

    /// Ends the requests whose deadline has passed.
    pub(super) fn give_up_late_requests(&mut self, hooks: &mut impl Hooks) {
        for host in self.client_machines() {
            let (now, machine) = (self.now, self.machine_mut(host));
            if let Some(open) = machine.open.take_if(|open| open.deadline <= now) {
                machine.late.insert(open.index);
                self.end_request(hooks, host, open, Reply::Unknown(None), "");
            }
        }
    }

    pub(in crate::sim::cluster) fn deliver_to_machine(&mut self, Arrival { host, from, connection, parcel }: Arrival) {
        match parcel {
            Packet::Syn | Packet::Window { .. } => {}
            Packet::Accepted => self.peer_opened(host, connection),
            Packet::Frame { bytes, .. } => {
                self.send_to_client(host, "message", Fields::Message { src: from.0, bytes: Blob(bytes) });
            }
            Packet::Closed => self.peer_closed(host, connection),
        }
    }

    pub(in crate::sim::cluster) fn tick_machine(&mut self, host: HostId) {
        let (now, machine) = (self.now, self.machine_mut(host));
        if machine.timer.take_if(|at| *at == now).is_none() {
            return;
        }
        match machine.next.take_if(|next| *next <= now) {
            Some(_) => self.send_to_client(host, "tick", Fields::Nothing {}),
            None => self.arm_machine(host),
        }
    }

    fn arm_machine(&mut self, host: HostId) {
        let (now, machine) = (self.now, self.machine_mut(host));
        let due = machine.next.map(|next| next.max(now));
        if let Some(at) = due.filter(|due| machine.timer.is_none_or(|timer| *due < timer)) {
            machine.timer = Some(at);
            self.queue.schedule(at, ClusterEvent::Tick { host });
        }
    }

    /// A client has no disk to wait for, so it gets each message at once.
    pub(super) fn send_to_client(&mut self, host: HostId, kind: &'static str, fields: Fields<'_>) {
        let now = self.pace(host).to_core(self.now.0);
        let to = Some(Address { world: WORLD, node: Some(host.0), now: Some(now) });
        self.foreign_nodes.ask((host, 0), now, &Message { kind, to, fields });
        self.report_faults(host);
    }

    pub(super) fn on_client_answer(&mut self, hooks: &mut impl Hooks, question: &Question, answer: answer::Answer) {
        let (host, earliest) = (question.host, question.now + u64::from(question.kind == "tick"));
        let next = answer.next.map(|next| self.pace(host).to_node(next.max(earliest)));
        self.machine_mut(host).next = next;
        for output in answer.outputs {
            if let Err((rule, what)) = self.carry_out_of_client(hooks, host, output) {
                return self.breaks_rule(host, rule, &what);
            }
        }
        self.arm_machine(host);
    }

    fn carry_out_of_client(&mut self, hooks: &mut impl Hooks, host: HostId, output: Output) -> Result<(), Breach> {
        match output {
            Output::Send { dest, bytes } => self.send_to(host, HostId(dest), bytes.0)?,
            Output::Listen { .. }
            | Output::Connect { .. }
            | Output::Describe { .. }
            | Output::Window { .. }
            | Output::Frame { .. }
            | Output::Close { .. } => self.stream_output(host, output)?,
            Output::InvokeOk { in_reply_to, text } => {
                self.on_request_ended(hooks, host, in_reply_to, Reply::Done, &text)?
            }
            Output::Error { in_reply_to, code, text } => {
                self.on_request_ended(hooks, host, in_reply_to, Reply::of_error(code, text.clone()), &text)?;
            }
            Output::Held { .. }
            | Output::Happened { .. }
            | Output::Used { .. }
            | Output::StoryEvent { .. }
            | Output::Broken(_) => self.assertion_output(host, output)?,
            Output::TopicEvent(event) => self.on_topic_event(host, &event)?,
            Output::BrokerEvent { text, event } => self.on_broker_event(host, text, *event),
            Output::Log { level, text } => self.monitor.record_log_line(view_of!(self), host, level, text),
            Output::Crashed { text } | Output::Spins { text } => {
                self.monitor.run_judge_mut().on_client_crashed(view_of!(self), host, &text)
            }
            Output::BeginSync { id, .. } => self.notify(host, Notice::Synced { id }),
            Output::Label(_)
            | Output::Write { .. }
            | Output::Truncate { .. }
            | Output::Rename { .. }
            | Output::Remove { .. }
            | Output::Link { .. }
            | Output::MakeDirectory { .. }
            | Output::Sync { .. }
            | Output::SyncNames {} => {}
            _ => return Err((Rule::ValidJson, "a client has written an output that only a node has".to_owned())),
        }
        Ok(())
    }

    fn on_request_ended(
        &mut self,
        hooks: &mut impl Hooks,
        host: HostId,
        msg_id: u64,
        reply: Reply,
        text: &str,
    ) -> Result<(), Breach> {
        let machine = self.machine_mut(host);
        match machine.open.take_if(|open| open.index as u64 == msg_id) {
            Some(open) => self.end_request(hooks, host, open, reply, text),
            None if machine.late.remove(&(msg_id as usize)) => {}
            None => return Err(not_open(msg_id)),
        }
        Ok(())
    }

    fn end_request(&mut self, hooks: &mut impl Hooks, host: HostId, open: OpenRequest, reply: Reply, text: &str) {
        let (client, OpenRequest { index, request, .. }) = (self.clients.number(host), open);
        let outcome = match reply {
            Reply::Done | Reply::Found(_) => Outcome::Ok(Completion::Done),
            Reply::Refused(_) => Outcome::Failed,
            Reply::Unknown(_) => Outcome::Open,
        };
        if let (WorkloadRequest::Operation { name }, Reply::Done) = (&request, &reply) {
            self.monitor.coverage_mut().count_authored(Counter::Succeeded, name, 1);
        }
        if reply == Reply::Done && !self.foreign_nodes.evidence.has(Evidence::KEYS) {
            self.count_as_served(&request);
        }
        self.monitor
            .history_mut()
            .describe_operation(index, plain::line(String::from_iter(text.chars().take(TEXT_CHARS_MAX))));
        self.operation_returned(client, SERIAL, outcome);
        hooks.on_answer(self, Answer::OfWorkload { client, request, reply });
    }

    /// Without keys, only the workload can show that the cluster serves.
    fn count_as_served(&mut self, request: &WorkloadRequest) {
        self.roster.members().for_each(|node| self.foreign_nodes.note_judged(node));
        self.monitor.history_mut().count_acknowledgement(self.now);
        if *request == WorkloadRequest::Check {
            self.show_server(None, ServerEvent::Served);
        }
    }
}

impl Servers {
    /// Whether a client waits for the end of a request.
    pub(crate) fn has_open_workload_requests(&self) -> bool {
        self.machines.iter().any(|machine| machine.open.is_some())
    }
}

/// The same client may have an operation on a key under way, with the serial 0.
const SERIAL: u64 = 1;

/// Each machine costs the core connections and timers of its own.
const MACHINES_MAX: usize = 8;

/// The least time of a set-up or a check, in request timeouts.
const LONG_REQUEST_TIMEOUTS: u32 = 20;

/// How much of the description of an operation is kept.
const TEXT_CHARS_MAX: usize = 400;
