//! The loop: takes the earliest event from the queue, carries out its effects, and shows them to the judge.

use std::panic::{AssertUnwindSafe, catch_unwind};
use std::rc::Rc;

use crate::check::event::ObservedEvent;
use crate::check::kinds::ViolationKind;
use crate::check::kinds::process::Kind;
use crate::check::step::{Inbound, Outbound};
use crate::check::{self, Canary, Detailed, NO_BUSY_LOOP};
use crate::digest::Digest;
use crate::examiner::Examiner;
use crate::ids::{Epoch, ReplicaKey};
use crate::node::Input;
use crate::node::output::{Output, leading_notes};
use crate::node::wire::names::Names;
use crate::plant::Plant;
use crate::prng::Prng;
use crate::raft::RoleKind;
use crate::raft::note::Note;
use crate::scenario::Fault;
use crate::scenario::drawn::{Plan, Settings};
use crate::scenario::script::moment::Task;
use crate::sim::context::context;
use crate::sim::decide::{Decider, Stream};
use crate::sim::ending::drills::Drills;
use crate::sim::ending::outage::Outage;
use crate::sim::ending::settle::Settle;
use crate::sim::faults::enacted::Enacted;
use crate::sim::faults::fault_counts::FaultCounts;
use crate::sim::faults::held::Impaired;
use crate::sim::faults::moments::LastView;
use crate::sim::faults::nemesis::Nemesis;
use crate::sim::faults::script::Script;
use crate::sim::faults::stops::Stops;
use crate::sim::foreign::ForeignNodes;
use crate::sim::foreign::aimed_reads::Acknowledged;
use crate::sim::foreign::entries::Contents;
use crate::sim::foreign::labels::Labels;
use crate::sim::hosts::config::{host_at, node_config};
use crate::sim::hosts::{Host, State};
use crate::sim::net::{FlowControl, HostState, Network};
use crate::sim::observe::audit::COMMITS_BETWEEN_AUDITS;
use crate::sim::observe::busy_loops::Activity;
use crate::sim::observe::change_frames::ArrivedChange;
use crate::sim::observe::circumstances::Circumstances;
use crate::sim::observe::coverage::Coverage;
use crate::sim::observe::peer_requests::PeerRequests;
use crate::sim::observe::recorder::{Recorder, Trace};
use crate::sim::observe::replay::Replay;
use crate::sim::observe::run_judge::RunJudge;
use crate::sim::observe::spot_checks::SpotChecks;
use crate::sim::operator::Operator;
use crate::sim::queue::Queue;
use crate::sim::roster::Roster;
use crate::sim::world::clients::Clients;
use crate::sim::world::membership::Membership;
use crate::sim::world::mixed_settings;
use crate::sim::{HostId, NODES_MAX};
use crate::time::Instant;
use crate::trace::{Event, EventKind, Place};

pub use crate::sim::world::event::ScheduledEvent;

/// A simulated cluster with its clients.
#[derive(Debug)]
pub struct World<'p> {
    pub(crate) plan: Rc<Plan>,
    pub(crate) now: Instant,
    pub(crate) queue: Queue<ScheduledEvent>,
    pub(crate) hosts: Vec<Host>,
    /// By node. Other cores get those of the plan.
    pub(crate) settings: Vec<Settings>,
    pub(crate) roster: Roster,
    pub(crate) membership: Membership,
    pub(crate) network: Network,
    pub(crate) clients: Clients,
    pub(crate) operator: Option<Operator>,
    pub(crate) examiner: Option<Examiner>,
    pub(crate) run_judge: RunJudge,
    pub(crate) recorder: Recorder,
    pub(crate) fault_counts: FaultCounts,
    pub(crate) nemesis: Nemesis,
    pub(crate) script: Script,
    pub(crate) stops: Stops,
    /// By node, in a dense run.
    pub(crate) last_views: Vec<Option<LastView>>,
    pub(crate) spot_checks: SpotChecks,
    pub(crate) outage: Option<Outage>,
    /// The task to which the last file operation of each node belongs.
    pub(crate) tasks: Vec<Option<Task>>,
    pub(crate) replay: Replay,
    pub(crate) enacted: Enacted,
    pub(crate) impaired: Impaired<HostId>,
    /// The number of impairments so far.
    pub(crate) impairments: u32,
    pub(crate) settle: Settle,
    pub(crate) drills: Drills,
    pub(crate) coverage: Coverage,
    pub(crate) peer_requests: PeerRequests,
    pub(crate) arrived_changes: Vec<ArrivedChange>,
    /// By node.
    pub(crate) activity: Vec<Activity>,
    pub(crate) audits: Stream,
    /// By node: the bytes of files that the next look at them may read.
    pub(super) look_bytes: Vec<u64>,
    pub(crate) decider: Decider,
    pub(super) digest: Digest,
    pub(crate) events: u64,
    pub(crate) outputs: Vec<Output>,
    pub(crate) roles: Vec<Option<RoleKind>>,
    /// The voters that the trace shows for each process.
    pub(crate) shown_voters: Vec<Option<Vec<ReplicaKey>>>,
    /// The epoch and the node of each leader that was elected before the drill.
    pub(crate) leaders: Vec<(u32, u32)>,
    pub(crate) foreign_nodes: ForeignNodes<'p>,
    pub(crate) contents: Contents,
    pub(crate) labels: Labels,
    pub(crate) acknowledged: Acknowledged,
}

impl<'p> World<'p> {
    /// A world at time zero: machines with empty disks, switched off.
    pub(crate) fn of(plan: &Plan, trace: Trace, foreign_nodes: ForeignNodes<'p>) -> World<'p> {
        let mut fitted = plan.clone();
        foreign_nodes.fit_quorum(&mut fitted);
        let plan = &Rc::new(fitted);
        let roster = Roster::initial(plan);
        let nodes = roster.node_count();
        assert!(nodes <= NODES_MAX, "a world holds at most {NODES_MAX} nodes");
        let decider = Decider::of(plan, trace);
        let mut clients = Clients::of(plan, &decider, nodes);
        let operator = plan.may_change_voters().then(|| Operator::new(clients.add_operator(nodes), &decider));
        let circumstances = (!plan.cores.is_empty()).then(|| Circumstances::new(&roster));
        let host = |id| Host::new(plan, &decider, id);
        let mut world = World {
            plan: Rc::clone(plan),
            settings: mixed_settings::of_nodes(plan, plan.dense.mixed_settings && !foreign_nodes.has_any()),
            hosts: roster.nodes().map(host).collect(),
            membership: Membership::new(plan),
            settle: Settle::of(plan),
            now: Instant::ZERO,
            queue: Queue::new(plan.shuffle_ties.then(|| decider.stream("ties"))),
            roster,
            // One client more: the examiner.
            network: Network::new(plan, &decider, clients.len() + 1),
            operator,
            examiner: None,
            clients,
            run_judge: RunJudge::new(&judge_options(plan)).with_circumstances(circumstances),
            recorder: Recorder::new(trace),
            fault_counts: FaultCounts::new(trace == Trace::Recorded),
            nemesis: Nemesis::of(plan, &decider),
            script: Script::of(plan, &decider),
            stops: Stops::new(&decider, nodes),
            last_views: vec![None; nodes],
            spot_checks: SpotChecks::new(&decider),
            outage: None,
            tasks: vec![None; nodes],
            replay: Replay::default(),
            enacted: Enacted::new(trace),
            impaired: Impaired::default(),
            impairments: 0,
            drills: Drills::new(&decider),
            coverage: Coverage::default(),
            peer_requests: PeerRequests::new(Names::of(&node_config(plan, HostId(0)))),
            arrived_changes: Vec::new(),
            activity: vec![Activity::default(); nodes],
            audits: decider.stream("audit"),
            look_bytes: vec![0; nodes],
            decider,
            digest: Digest::new(),
            events: 0,
            outputs: Vec::with_capacity(32),
            roles: vec![None; nodes],
            shown_voters: vec![None; nodes],
            leaders: Vec::new(),
            foreign_nodes,
            contents: Contents::default(),
            labels: Labels::default(),
            acknowledged: Acknowledged::default(),
        };
        world.fit_to_cores();
        world
    }

    /// The next event, and the receiver if it is an arrival. Profilers use it.
    pub fn next(&self) -> Option<(ScheduledEvent, Option<HostId>)> {
        let (_, &what) = self.queue.peek()?;
        let receiver = match what {
            ScheduledEvent::Arrive { connection, lane } => Some(self.network.receiver(connection, lane as usize)),
            ScheduledEvent::Datagram { slot } => self.network.datagram_receiver(slot),
            _ => None,
        };
        Some((what, receiver))
    }

    /// Handles the next event. Returns false when the run is over.
    pub fn step(&mut self, until: Option<Instant>) -> bool {
        if self.run_judge.is_over() || self.settle.is_over() {
            return false;
        }
        if until.is_some_and(|until| self.queue.peek().is_none_or(|(next, _)| next > until)) {
            return false;
        }
        let Some((at, what)) = self.queue.pop() else { return false };
        self.now = at;
        self.recorder.caused_by(None);
        self.happen(what);
        if self.voters_may_change() {
            self.follow_voters();
        }
        self.record_faults();
        true
    }

    /// Records the faults that took effect in the last event.
    pub(crate) fn record_faults(&mut self) {
        for (kind, what) in self.fault_counts.take_descriptions() {
            self.recorder.record(self.now, Place::World, || EventKind::Fault { kind: kind.released(), what });
        }
    }

    /// The number of times that another node became leader, after the first election.
    pub fn leader_changes(&self) -> u64 {
        self.leader_changes_since(Epoch::ZERO)
    }

    /// The same for leaders of this epoch and later ones.
    pub(crate) fn leader_changes_since(&self, epoch: Epoch) -> u64 {
        let nodes = self.leaders.iter().filter(|leader| leader.0 >= epoch.0).map(|leader| leader.1);
        nodes.clone().zip(nodes.skip(1)).filter(|(before, after)| before != after).count() as u64
    }

    /// The node that leads the highest epoch.
    pub fn leader(&self) -> Option<HostId> {
        let leaders = self.hosts.iter().filter_map(|host| Some((host.id, host.view()?)));
        let leaders = leaders.filter(|(_, view)| view.role == RoleKind::Leader);
        leaders.max_by_key(|(_, view)| view.epoch).map(|(id, _)| id)
    }

    fn happen(&mut self, what: ScheduledEvent) {
        match what {
            ScheduledEvent::Arrive { connection, lane } => {
                let receiver = self.presence(self.network.receiver(connection, lane as usize));
                if let Some(arrival) = self.network.arrive(context!(self), connection, lane as usize, receiver) {
                    self.deliver(arrival);
                }
            }
            ScheduledEvent::Datagram { slot } => {
                let receiver = self.network.datagram_receiver(slot).map_or(HostState::Up, |host| self.presence(host));
                if let Some(arrival) = self.network.datagram(context!(self), slot, receiver) {
                    self.deliver(arrival);
                }
            }
            ScheduledEvent::LaneTimeout { connection, lane } => {
                self.network.lane_timeout(context!(self), connection, lane as usize);
            }
            ScheduledEvent::ConnectTimeout { connection } => self.network.connect_timeout(context!(self), connection),
            ScheduledEvent::Timer { host } => self.timer(host),
            ScheduledEvent::ClientTimer { client } => self.client_timer(client),
            ScheduledEvent::Disk { host, incarnation } => self.disk_done(host, incarnation),
            ScheduledEvent::Boot { host, incarnation } => self.boot_done(host, incarnation),
            ScheduledEvent::Load { host, incarnation, load } => self.load_done(host, incarnation, load),
            ScheduledEvent::Restart { host, incarnation } => self.restart(host, incarnation),
            ScheduledEvent::Continue { host, incarnation } => self.continue_if(host, incarnation),
            ScheduledEvent::Nemesis => self.nemesis_acts(),
            ScheduledEvent::Relief { number } => self.nemesis_ends(number),
            ScheduledEvent::Lasted { number } => self.impairment_has_lasted(number),
            ScheduledEvent::Script => self.script_acts(),
            ScheduledEvent::Phase => self.advance_phase(),
        }
    }

    /// Counts an event and folds it into the digest.
    pub(crate) fn mark(&mut self, place: u64, kind: u64, payload: u64) {
        self.events += 1;
        self.digest.word(self.now.0);
        self.digest.word(place << 8 | kind);
        self.digest.word(payload);
    }

    /// How a host treats packets that arrive. Clients always run.
    fn presence(&self, host: HostId) -> HostState {
        self.hosts.get(host.index()).map_or(HostState::Up, Host::presence)
    }

    // ── nodes ──

    fn timer(&mut self, host: HostId) {
        let state = &mut self.hosts[host.index()];
        if state.timer != Some(self.now) {
            return;
        }
        state.timer = None;
        if state.is_paused {
            return;
        }
        let is_due = state.deadline().is_some_and(|deadline| state.clock.read(self.now).monotonic >= deadline);
        if !is_due {
            return self.arm_timer(host);
        }
        let ticks = self.hosts[host.index()].effort.ticks(self.now);
        if ticks >= IDLE_TICKS_MAX
            && self.violate(Kind::IdleTicks { ticks }.violation(NO_BUSY_LOOP, self.now, Some(host.index())))
        {
            return;
        }
        self.mark(u64::from(host.0), 2, 0);
        let place = self.place(host);
        self.recorder.begin(self.now, place, || EventKind::Tick);
        self.node_step(host, Input::Tick);
    }

    /// Gives a node an input, and carries out its outputs. A panic of the node is a violation like any other.
    pub(crate) fn node_step(&mut self, host: HostId, input: Input) {
        let now = self.hosts[host.index()].clock.read(self.now);
        if self.hosts[host.index()].node().is_some() {
            self.show_input(host, now, &input);
            if self.foreign_nodes.has_any() {
                self.follow_exchange(host, &input);
            }
        }
        let State::Up(node) = &mut self.hosts[host.index()].state else { return self.foreign_step(host, input) };
        let outputs = &mut self.outputs;
        let result = catch_unwind(AssertUnwindSafe(|| node.handle(now, input, outputs)));
        if let Err(panic) = result {
            return self.node_panicked(host, &panic_message(&*panic));
        }
        // Before the replica has adopted its log, these are the records that recovery has read from the files.
        let unflushed = node.replica().unflushed_bytes().filter(|_| node.replica().has_adopted());
        self.hosts[host.index()].effort.holds(unflushed.unwrap_or(0));
        self.count_step(host, self.outputs.len() - leading_notes(&self.outputs));
        self.execute_leading_notes(host);
        self.read_queued_voters(host);
        if let Some(view) = self.hosts[host.index()].view() {
            self.script.reached(host, view.high_watermark, view.log_end);
            self.run_judge.show(&self.hosts, self.now, Some(host), ObservedEvent::Stepped { view: &view });
        }
        self.execute(host);
        self.notice_role(host);
        self.arm_timer(host);
        self.maybe_show_memory(host);
    }

    pub(crate) fn node_panicked(&mut self, host: HostId, message: &str) {
        self.outputs.clear();
        let what = ObservedEvent::Panicked { message };
        self.run_judge.show(&self.hosts, self.now, Some(host), what);
        if !self.run_judge.is_over() {
            // The scenario waives the panic, and the run goes on. The kernel closes the connections of the process.
            // The node starts again as after any other crash. After the faults, nothing else would start it.
            self.kill(host);
            return self.stopped_gracefully(host);
        }
        self.count_process(host);
        self.hosts[host.index()].state = State::Down;
    }

    pub(crate) fn execute(&mut self, host: HostId) {
        let mut outputs = std::mem::take(&mut self.outputs);
        for output in outputs.drain(..) {
            self.execute_output(host, output);
        }
        self.outputs = outputs;
        self.kick_disk(host);
    }

    /// Handles the notes about snapshots and voters. The judge needs them before it looks at the node.
    pub(crate) fn execute_leading_notes(&mut self, host: HostId) {
        while leading_notes(&self.outputs) > 0 {
            let note = self.outputs.remove(0);
            self.execute_output(host, note);
        }
    }

    #[inline]
    fn execute_output(&mut self, host: HostId, output: Output) {
        match output {
            Output::Connect { connection, endpoint } => {
                let acceptor = host_at(&endpoint, self.hosts.len());
                self.hosts[host.index()].effort.connects();
                if let Some(peer) = acceptor {
                    self.show_outbound(host, connection, Outbound::Opened { peer: peer.index() });
                }
                self.network.connect(context!(self), host, connection, acceptor);
            }
            Output::Frame { connection, frame } => self.node_sends(host, connection, frame),
            Output::Close { connection } => {
                self.peer_requests.closed(host, connection);
                self.show_outbound(host, connection, Outbound::Closed);
                self.show_inbound(host, connection, Inbound::Closed);
                self.network.close(context!(self), host, connection);
            }
            Output::Hold { connection } => {
                self.show_inbound(host, connection, Inbound::Held);
                self.network.hold(context!(self), host, connection, FlowControl::Hold);
            }
            Output::Resume { connection } => {
                self.show_inbound(host, connection, Inbound::Resumed);
                self.network.hold(context!(self), host, connection, FlowControl::Resume);
            }
            Output::File(op) => self.hosts[host.index()].disk.push(op, self.recorder.cause()),
            Output::Load { load, range } => self.begin_load(host, load, range),
            Output::Applied { batches, end, machine } => {
                let what = ObservedEvent::Applied { batches: &batches, end, machine };
                self.run_judge.show(&self.hosts, self.now, Some(host), what);
            }
            Output::Note(note) => self.noted(host, note),
            Output::SnapshotNote(note) => self.snapshot_noted(host, note),
            Output::VoterNote(note) => self.voters_noted(host, note),
            Output::Printed(_) | Output::Complaint { .. } => {}
            Output::Stopped => self.node_stopped(host),
        }
    }

    fn noted(&mut self, host: HostId, note: Note) {
        self.coverage.noted(note.name());
        let what = ObservedEvent::Noted(&note);
        self.run_judge.show(&self.hosts, self.now, Some(host), what);
        if let Note::HighWatermark { .. } = note {
            self.maybe_audit(host, COMMITS_BETWEEN_AUDITS);
        }
        let place = self.place(host);
        self.recorder.record(self.now, place, || EventKind::Note(note));
    }

    pub(crate) fn notice_role(&mut self, host: HostId) {
        self.record_voters(host);
        self.notice_moment(host);
        let Some(role) = self.hosts[host.index()].role() else { return };
        let before = self.roles[host.index()].replace(role);
        if before == Some(role) {
            return;
        }
        if let Some(left) = before {
            self.coverage.changed(left, role);
        }
        self.hit_in_role(host, role);
        let view = self.hosts[host.index()].view().expect("invariant: the node was just seen");
        // Leaders after a drill are elected because of it.
        if role == RoleKind::Leader && !self.drills.have_begun() {
            self.leaders.push((view.epoch.0, host.0));
        }
        self.record_state(host);
    }

    pub(crate) fn arm_timer(&mut self, host: HostId) {
        let state = &mut self.hosts[host.index()];
        let Some(deadline) = state.deadline() else { return };
        let at = state.clock.true_time(deadline).max(self.now);
        if state.timer.is_none_or(|scheduled| at < scheduled) {
            state.timer = Some(at);
            self.queue.push(at, ScheduledEvent::Timer { host });
        }
    }

    // ── the judge ──

    /// Reports a violation that the world itself has found. Returns false if the scenario waives it.
    pub(crate) fn violate(&mut self, found: Detailed) -> bool {
        let is_waived = self.plan.waive.iter().any(|name| name == found.violation.property);
        if !is_waived {
            self.run_judge.accuse(found);
        }
        !is_waived
    }

    pub(crate) fn fault(&mut self, kind: Option<Fault>, what: impl FnOnce() -> String) {
        self.recorder
            .begin(self.now, Place::World, || EventKind::Fault { kind: kind.and_then(Fault::released), what: what() });
    }

    pub(crate) fn place(&self, host: HostId) -> Place {
        match host.index().checked_sub(self.hosts.len()) {
            None => Place::Node(host.0),
            Some(client) => Place::Client(client as u32),
        }
    }

    /// The events recorded so far.
    pub fn trace(&self) -> &[Event] {
        self.recorder.events()
    }
}

fn judge_options(plan: &Plan) -> check::Options {
    let sings = plan.plants.contains(Plant::Canary) && Prng::new(plan.seed, Digest::of(b"canary")).chance(1, 100);
    let is_in_the_way = |name: &&str| plan.expect.violates.as_deref().is_some_and(|expected| expected != *name);
    let of_steps = check::judging(check::Subject::Steps);
    let waive = plan.waive.iter().cloned().chain(of_steps.filter(is_in_the_way).map(str::to_owned));
    check::Options { waive: waive.collect(), canary: if sings { Canary::Sings } else { Canary::Silent } }
}

/// The message of a panic.
pub(crate) fn panic_message(panic: &(dyn std::any::Any + Send)) -> String {
    let text = panic.downcast_ref::<&str>().map(|text| (*text).to_owned());
    text.or_else(|| panic.downcast_ref::<String>().cloned()).unwrap_or_else(|| "a panic without a message".to_owned())
}

/// A node that has ticked so often without effect would go on for ever at the same instant, so its run ends.
const IDLE_TICKS_MAX: u64 = 1_000;

/// Most clients in one world, the examiner included.
pub const CLIENTS_MAX: usize = crate::scenario::scenario::CLIENTS_MAX as usize + 1;
