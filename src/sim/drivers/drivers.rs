//! All drivers of a run. This file passes each timer and each hook of the cluster to its driver.

use std::cell::RefCell;
use std::rc::Rc;
use std::time::Duration;

use crate::check::event::ObservedEvent;
use crate::check::own_request::OwnRequestEnd;
use crate::digest::Digest;
use crate::ids::Offset;
use crate::log::FileOp;
use crate::prng::Prng;
use crate::raft::RoleKind;
use crate::scenario::drawn::Plan;
use crate::scenario::script::moment::Operation;
use crate::sim::HostId;
use crate::sim::adapter_protocol::gateway::Done;
use crate::sim::adapter_protocol::own_requests::OwnRequest;
use crate::sim::cluster::adapter_nodes::server_calls::Caller;
use crate::sim::cluster::faults::Effect;
use crate::sim::cluster::{Answer, Cluster, Hooks, NodeEvent};
use crate::sim::drivers::aimed_reads::AimedReads;
use crate::sim::drivers::budget::Budget;
use crate::sim::drivers::ending::Ending;
use crate::sim::drivers::ending::settle::Settle;
use crate::sim::drivers::faults::source_of;
use crate::sim::drivers::nemesis::moments::{Moments, reaction_time};
use crate::sim::drivers::nemesis::nemesis::Nemesis;
use crate::sim::drivers::operator::Operator;
use crate::sim::drivers::planned_crashes::PlannedCrashes;
use crate::sim::drivers::script::script::Script;
use crate::sim::drivers::spot_checks::SpotChecks;
use crate::sim::drivers::workload::servers::AuthoredClients;
use crate::sim::drivers::workload::{self, Workload};
use crate::sim::net::Arrival;
use crate::sim::scheduled::Timer;
use crate::trace::Place;

/// The drivers that act on one cluster.
#[derive(Debug)]
pub(crate) struct Drivers {
    pub(super) nemesis: Nemesis,
    pub(super) script: Script,
    pub(super) planned_crashes: PlannedCrashes,
    pub(super) workload: Box<dyn Workload>,
    /// Only if a whole server brings a workload of its own.
    pub(super) authored: Option<AuthoredClients>,
    /// Only if the voters may change.
    pub(super) operator: Option<Operator>,
    pub(super) spot_checks: SpotChecks,
    aimed_reads: AimedReads,
    moments: Moments,
    pub(super) ending: Ending,
    /// The random numbers of the clients and the operator of a whole server.
    server_draws: Rc<RefCell<Prng>>,
}

impl Drivers {
    /// The drivers that the cluster's plan asks for. None has acted yet.
    pub fn new(cluster: &Cluster<'_>) -> Drivers {
        let (plan, decider) = (cluster.plan(), cluster.decider());
        let server_draws = Rc::new(RefCell::new(Prng::new(plan.seed, Digest::of(b"servers"))));
        Drivers {
            nemesis: Nemesis::of(plan, decider),
            script: Script::of(plan, decider),
            planned_crashes: PlannedCrashes::new(cluster),
            workload: workload::of(cluster, &server_draws),
            authored: AuthoredClients::of(cluster),
            operator: cluster.clients().operator().map(|host| Operator::new(host, decider, Rc::clone(&server_draws))),
            spot_checks: SpotChecks::new(decider),
            aimed_reads: AimedReads::default(),
            moments: Moments::new(cluster),
            ending: Ending::new(plan, decider),
            server_draws,
        }
    }

    /// Passes a timer to the driver that has set it.
    pub fn on_timer(&mut self, cluster: &mut Cluster<'_>, timer: Timer, is_wanted: &dyn Fn() -> bool) {
        match timer {
            Timer::Client(client) => self.workload.on_timer(cluster, client as usize),
            Timer::AuthoredClient(client) => {
                self.authored.iter_mut().for_each(|clients| clients.on_timer(cluster, client as usize));
            }
            Timer::Operator => self.operator.iter_mut().for_each(|operator| operator.on_timer(cluster)),
            Timer::Nemesis => self.nemesis_acts(cluster),
            Timer::DelayedFault(number) => self.inject_delayed(cluster, number),
            Timer::Script => self.script_acts(cluster, is_wanted),
            Timer::OverdueCrash => self.inject_overdue_crashes(cluster),
            Timer::Phase => self.advance_phase(cluster),
        }
    }

    /// Shows the random numbers of the clients, which are no streams of the simulator.
    pub fn visit_own_numbers(&mut self, visit: &mut dyn FnMut(Place, &mut Prng)) {
        self.workload.visit_own_numbers(visit);
        visit(Place::World, &mut self.server_draws.borrow_mut());
        self.authored.iter_mut().for_each(|clients| visit(Place::World, &mut clients.draws));
    }

    /// The progress of the run after its faults.
    pub fn settle(&self) -> &Settle {
        &self.ending.settle
    }

    /// The number of faults that the nemesis has chosen for later.
    pub fn delayed_faults(&self) -> usize {
        self.nemesis.under_way()
    }

    fn on_packet(&mut self, cluster: &mut Cluster<'_>, arrival: Arrival) {
        match &mut self.operator {
            _ if arrival.host == cluster.clients().examiner() => {
                if !self.spot_checks.try_deliver(cluster, &arrival) {
                    self.ending.deliver_to_examiner(cluster, arrival);
                }
            }
            Some(operator) if cluster.clients().is_operator(arrival.host) => operator.on_packet(cluster, arrival),
            _ => self.workload.on_answer(cluster, Answer::Packet(arrival)),
        }
    }

    fn on_core_answer(&mut self, cluster: &mut Cluster<'_>, from: HostId, request: OwnRequest, done: Option<&Done>) {
        let error = if let Some(&Done::Failed { code }) = done { Some(code) } else { None };
        match (request, &mut self.operator) {
            (OwnRequest::Change { voters, records, call }, Some(operator)) => {
                operator.on_voters_answered(cluster, from, (&voters, records), call, error);
            }
            (OwnRequest::Member { change, call }, Some(operator)) => {
                operator.on_member_change_ended(cluster, from, change, call, error);
            }
            (request @ (OwnRequest::Read | OwnRequest::Append), _) => {
                self.ending.calm_request_is_done(cluster, from, &request, error);
            }
            (OwnRequest::AimedRead { known }, _) => {
                self.ending.settle.first_answer_is_given(from);
                if let Some(&Done::Read { end, .. }) = done {
                    cluster.show(Some(from), ObservedEvent::OwnRequestEnded(OwnRequestEnd::AimedRead { known, end }));
                }
            }
            _ => {}
        }
    }

    /// Lets the faults and the checks hit that wait for this role of a node, or for a critical moment.
    fn after_step(&mut self, cluster: &mut Cluster<'_>, host: HostId, new_role: Option<RoleKind>) {
        if let Some(moment) = self.moments.after_step(cluster, host) {
            cluster.expose(host, cluster.now() + reaction_time(cluster.plan()));
            self.nemesis.hit_at_moment(cluster, host, moment);
            self.spot_checks.maybe_begin(cluster, Some(host));
        }
        if let Some(role) = new_role {
            self.nemesis.hit_in_role(cluster, host, role);
        }
    }
}

impl Hooks for Drivers {
    fn may_lose_vote(&self, cluster: &Cluster<'_>, host: HostId) -> bool {
        Budget::of(cluster, self.operator.as_ref()).may_lose_vote(host)
    }

    fn on_answer(&mut self, cluster: &mut Cluster<'_>, answer: Answer<'_>) {
        match answer {
            Answer::Packet(arrival) => self.on_packet(cluster, arrival),
            Answer::OfCore { from, request, done } => self.on_core_answer(cluster, from, request, done),
            Answer::OfServer { caller: Caller::Operator, reply, .. } => {
                let changed = self.operator.as_mut().and_then(|operator| operator.on_server_reply(cluster, &reply));
                let Some(node) = changed else { return };
                cluster.toggle_member(self, node);
                self.operator.iter_mut().for_each(|operator| operator.end_wish(cluster, 0));
            }
            Answer::OfServer { .. } => self.workload.on_answer(cluster, answer),
            Answer::OfWorkload { client, request, reply } => {
                self.authored.iter_mut().for_each(|clients| clients.on_ended(cluster, client, &request, &reply));
            }
        }
    }

    #[inline]
    fn on_node_event(&mut self, cluster: &mut Cluster<'_>, host: HostId, event: NodeEvent<'_>) {
        match event {
            NodeEvent::Reached { epoch, high_watermark, log_end } => {
                self.script.reached(host, high_watermark, log_end);
                if high_watermark > Some(Offset::ZERO) && cluster.hosts()[host].foreign().is_some() {
                    self.script.knows_commit(epoch);
                }
            }
            NodeEvent::Stepped { new_role } => self.after_step(cluster, host, new_role),
            NodeEvent::SyncBegins { takes } => {
                if let Some(crash) = self.planned_crashes.take_for_sync(&cluster.hosts()[host]) {
                    self.nemesis.crash_within(cluster, host, crash, takes);
                }
            }
            NodeEvent::Responds { to, frame } => self.spot_checks.judge_response(cluster, host, to, frame),
            NodeEvent::Down => {
                self.planned_crashes.on_down(host);
                self.spot_checks.close(cluster, host);
                self.workload.on_node_event(host, event);
            }
            NodeEvent::Elected => {
                if self.aimed_reads.aim_at_new_leader(cluster, host) {
                    self.ending.expect_first_answer(cluster, host);
                }
            }
            NodeEvent::Acknowledged { at } => self.aimed_reads.aim_at_former_epochs(cluster, host, at),
            NodeEvent::InstalledSnapshot => self.ending.settle.excuse_calm_append(host),
            NodeEvent::Watching | NodeEvent::Watched { .. } => self.workload.on_node_event(host, event),
        }
    }

    #[inline]
    fn stops_before(&mut self, cluster: &mut Cluster<'_>, host: HostId, op: &FileOp, kind: Option<Operation>) -> bool {
        let Some(stop) = self.planned_crashes.stop_before(cluster, host, op, kind) else { return false };
        self.inject_all(cluster, source_of(stop.restart), vec![Effect::Stop(stop)]);
        true
    }

    fn draw_restart(&mut self, plan: &Plan, host: HostId) -> Duration {
        self.nemesis.draw_restart(plan, host)
    }
}
