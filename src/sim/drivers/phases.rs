//! The phases of a run: start, faults, healing, outage, settling, examination, drill, last examination, end.
//!
//! [`Drivers::start`] is the start. `advance_phase` has all later phases, in their order. Nodes, clients and faults act in
//! their own events, between two of its calls.

use std::time::Duration;

use crate::check::{End, WorkDone};
use crate::examiner::Examiner;
use crate::history::Operation;
use crate::scenario::Fault;
use crate::sim::HostId;
use crate::sim::cluster::Cluster;
use crate::sim::cluster::faults::{Effect, Source};
use crate::sim::drivers::Drivers;
use crate::sim::drivers::budget::Budget;
use crate::sim::drivers::ending::drills::DrillFault;
use crate::sim::drivers::ending::outage::Outage;
use crate::sim::drivers::ending::settle::Calm;
use crate::sim::drivers::operator::goals::last_progress;
use crate::sim::drivers::reach::show_reach;
use crate::sim::drivers::workload::Check;
use crate::sim::drivers::workload::servers::{AuthoredClients, has_had_time};
use crate::sim::hosts::{Host, PauseCause, PlannedRestart};
use crate::sim::monitor::Demand;
use crate::sim::scheduled::Timer;
use crate::time::Instant;
use crate::trace::event::Act;

impl Drivers {
    /// Starts all nodes and clients, the script and the nemesis.
    pub fn start(&mut self, cluster: &mut Cluster<'_>) {
        for host in cluster.roster().nodes() {
            cluster.start(self, host);
        }
        cluster.monitor_mut().attempts_mut().course_mut().waits_for_set_up = cluster.cores().evidence.is_of_server();
        self.workload.start(cluster);
        self.authored.iter_mut().for_each(|clients| clients.start(cluster));
        if self.operator.is_some() {
            cluster.set_timer(Instant::ZERO, Timer::Operator);
        }
        cluster.set_timer(Instant::ZERO, Timer::Script);
        let effects = self.nemesis.first_faults(cluster);
        self.inject_all(cluster, Source::Nemesis, effects);
        self.nemesis.start(cluster);
        cluster.set_timer(cluster.now() + PHASE_POLL, Timer::Phase);
    }

    /// Begins the next phase if the current one is over, and schedules the next check.
    pub(super) fn advance_phase(&mut self, cluster: &mut Cluster<'_>) {
        self.ending.offer_first_entry(cluster);
        cluster.give_up_late_calls(self);
        if cluster.judge_demand(Demand::CurrentOutage) {
            return;
        }
        self.ending.speed_up_if_stalled(cluster, last_progress(cluster, self.operator.as_ref()));
        if !cluster.is_healed() {
            // Faults: the nemesis and the script act while the clients work.
            if self.ending.settle.is_restful {
                show_reach(cluster, self.operator.as_ref());
            }
            if self.ending.faults_are_over(cluster, &self.script) && !self.planned_crashes.has_timed_stop() {
                // Healing.
                self.heal_cluster(cluster);
            }
        } else if cluster.cores().evidence.is_of_server() {
            // Whole servers show nothing but answers, so the check of their workload takes the place of all later phases.
            self.follow_check(cluster);
        } else if self.ending.outage.is_some() {
            // Outage: one fault stays, and the other nodes must go on.
            if self.ending.follow_outage(cluster) {
                self.heal_all_but(cluster, None);
            }
        } else if !self.ending.drill_lasts(cluster) && !self.ending.waits_for_calm_answers(cluster) {
            // Settling, after the faults and again after the drill: all nodes must get one leader and one log.
            self.follow_settling(cluster);
        }
        if !self.ending.settle.is_over() {
            cluster.set_timer(cluster.now() + PHASE_POLL, Timer::Phase);
        }
    }

    /// Shows the judge the final state.
    pub fn judge_end(&mut self, cluster: &mut Cluster<'_>, history: &[Operation]) {
        self.operator.iter_mut().for_each(|operator| operator.show_unfinished_changes(cluster));
        let (now, plan, settle) = (cluster.now(), cluster.plan(), &self.ending.settle);
        let done = |host: &Host| WorkDone {
            forgotten: settle.forgotten_request(host, now, plan),
            ..host.work.with_limits(plan)
        };
        let efforts: Vec<WorkDone> = cluster.hosts().iter().map(done).collect();
        let end = End {
            at: now,
            views: &[],
            disks: &[],
            history,
            settle: settle.for_judge(),
            unfinished: cluster.monitor().history().running().max(self.workload.unfinished()) as u64,
            efforts: &efforts,
            unanswered: self.ending.examiner.as_ref().and_then(Examiner::unanswered),
        };
        cluster.judge_end(end);
    }

    fn follow_settling(&mut self, cluster: &mut Cluster<'_>) {
        if cluster.hosts().has_hidden_damage() {
            cluster.await_repairs(self);
            self.ending.settle.begin_anew(cluster);
        }
        if let Some(operator) = &mut self.operator {
            operator.replace_dead_keys(cluster);
            operator.admit_next_node(cluster);
        }
        let clients = self.workload.check(cluster, self.operator.as_ref());
        if self.ending.stays_quiet(cluster, self.operator.as_ref(), clients) {
            match self.ending.settle.calm(cluster.now(), self.ending.examiner.as_ref()) {
                // Examination: the examiner checks the answers of the quiet cluster.
                Calm::NotBegun => self.ending.begin_calm(cluster),
                Calm::Lasts => {}
                Calm::Over => match cluster.hosts().leader().filter(|_| !self.ending.drills.have_begun()) {
                    // Drill: one fault or request with a known correct reaction.
                    Some(leader) => self.begin_drill(cluster, leader),
                    // Last examination: the leader must still know what happened before the drill.
                    None if self.ending.begin_last_examination(cluster) => {}
                    // End: `judge_end` follows.
                    None => self.ending.end_if_synced(cluster),
                },
                Calm::Skipped => self.ending.end_if_synced(cluster),
            }
        }
        // A cluster that makes no progress ends early.
        let (answered, patience) =
            (last_progress(cluster, self.operator.as_ref()), self.workload.patience(cluster.plan()));
        self.ending.settle.follow_copies(cluster.hosts(), cluster.now());
        self.ending.settle.end_if_overdue(cluster, &self.ending.drills, answered, patience);
    }

    fn follow_check(&mut self, cluster: &mut Cluster<'_>) {
        // A server may stop serving after a disk error, and an operator then restarts it.
        for host in cluster.roster().nodes() {
            if has_had_time(cluster) && cluster.hosts()[host].has_got_disk_error() {
                let source = Source::LastPhase(Act::remark_on(host.0, "is restarted, because it has got a disk error"));
                let restart = PlannedRestart::After(PHASE_POLL);
                cluster.inject(self, source, Effect::Crash { host, kind: Fault::Kill, restart });
            }
        }
        let audit = match self.authored.as_ref().is_some_and(AuthoredClients::is_checking) {
            true => Check::Done,
            false => self.workload.check(cluster, self.operator.as_ref()),
        };
        let authored = self.authored.as_mut().filter(|_| audit == Check::Done);
        let check = authored.map_or(audit, |clients| clients.check(cluster));
        if check == Check::Done {
            cluster.monitor_mut().on_servers_audited();
        }
        if check != Check::Running {
            self.ending.end_run(cluster);
        }
    }

    /// Ends all faults: heals the links, makes links and disks fast, starts all nodes, and lets the clients finish.
    fn heal_cluster(&mut self, cluster: &mut Cluster<'_>) {
        cluster.note(|| Act::remark([], "the faults are over"));
        let now = cluster.now();
        cluster.timeline_mut().add_end_of_faults(now);
        self.ending.judge_leader_changes(cluster, &self.script);
        cluster.monitor_mut().attempts_mut().course_mut().end_heals = has_endless_fault_of_step(cluster);
        self.nemesis.stop();
        self.script.missed.on_end_of_faults(cluster);
        cluster.roster().nodes().for_each(|node| self.spot_checks.close(cluster, node));
        let outage = self.ending.draw_outage(cluster, self.operator.as_ref());
        self.heal_all_but(cluster, outage);
    }

    /// Ends all faults but this one.
    fn heal_all_but(&mut self, cluster: &mut Cluster<'_>, outage: Option<Outage>) {
        self.planned_crashes.forget_stops();
        cluster.end_faults();
        self.correct_addresses(cluster, outage.as_ref().map(|outage| outage.absent));
        for host in cluster.roster().nodes() {
            cluster.end_faults_of(self, host);
            if !cluster.hosts()[host].is_started() && !outage.as_ref().is_some_and(|it| it.keeps_down(host)) {
                cluster.start(self, host);
            }
        }
        self.ending.settle.begin(cluster);
        let Some(outage) = outage else {
            cluster.monitor_mut().attempts_mut().course_mut().load_end = Some(cluster.now());
            return self.workload.finish(cluster);
        };
        cluster.inject(self, Source::LastPhase(outage.fault()), outage.effect(cluster));
        cluster.keep_away(outage.absent);
        self.ending.outage = Some(outage);
    }

    /// Stops the nodes that need a corrected file after the faults; the caller starts them. These are the nodes that advertise
    /// a wrong address, and those whose bootstrap servers lead to no majority.
    fn correct_addresses(&mut self, cluster: &mut Cluster<'_>, absent: Option<HostId>) {
        for host in cluster.roster().nodes() {
            if cluster.list_all_bootstrap_servers(host) {
                self.stop_for_correction(cluster, host, "all nodes as bootstrap servers");
            }
        }
        if !cluster.plan().varies_addresses() {
            return;
        }
        for host in cluster.roster().nodes() {
            if cluster.advertise_own_address(host) {
                self.stop_for_correction(cluster, host, "its own address as the advertised one");
            }
        }
        let majority = Budget::of(cluster, self.operator.as_ref()).connected_majority(absent).unwrap_or_default();
        for host in cluster.roster().nodes() {
            if Budget::of(cluster, self.operator.as_ref()).is_lost(host, &majority) {
                self.stop_for_correction(cluster, host, "the present addresses as bootstrap servers");
            }
        }
    }

    fn stop_for_correction(&mut self, cluster: &mut Cluster<'_>, host: HostId, correction: &str) {
        if cluster.hosts()[host].is_started() {
            let source = Source::LastPhase(Act::remark_on(host.0, format!("restarts with {correction}")));
            cluster.inject(self, source, Effect::Crash { host, kind: Fault::Kill, restart: PlannedRestart::ByStep });
        }
    }

    fn begin_drill(&mut self, cluster: &mut Cluster<'_>, leader: HostId) {
        self.ending.settle.forget_quiet();
        let Some(DrillFault { what, effect, probes }) = self.ending.draw_drill(cluster, leader) else { return };
        cluster.inject(self, Source::Drill(what), effect);
        probes.into_iter().for_each(|probes| self.ending.begin_examination(cluster, probes));
    }
}

/// Whether a step still keeps a node down or paused, or a link cut, when the faults end. Random faults end there on purpose.
fn has_endless_fault_of_step(cluster: &Cluster<'_>) -> bool {
    let is_stopped = |host: &Host| !host.is_started() || host.is_paused_by(PauseCause::Step);
    let has_fault = cluster.hosts().iter().any(is_stopped) || cluster.faults().cuts.under_way() > 0;
    has_fault && cluster.plan().faults.is_empty()
}

/// The time between two checks whether a phase is over.
pub(super) const PHASE_POLL: Duration = Duration::from_millis(20);
