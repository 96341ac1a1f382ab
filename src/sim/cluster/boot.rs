//! The start of a node: [`crate::node::start`] decides, the disk carries out the repairs, and the node takes its first step.
//!
//! Every repair is a separate event, so a node can die between two repairs.

use std::panic::{AssertUnwindSafe, catch_unwind};

use crate::check::event::ObservedEvent;
use crate::log::{Cleanup, FileOp, QueuedOp};
use crate::node::start::{self, Decision, StartSettings};
use crate::sim::HostId;
use crate::sim::cluster::cluster::view_of;
use crate::sim::cluster::faults::{Effect, Source};
use crate::sim::cluster::storage::is_sync;
use crate::sim::cluster::{Cluster, Hooks, NodeEvent};
use crate::sim::hosts::hidden_damage::SimulatedMachine;
use crate::sim::hosts::{Deferred, State};
use crate::sim::monitor::coverage::Situation;
use crate::sim::panics::panic_message;
use crate::sim::scheduled::ClusterEvent;
use crate::trace::event::Start;

impl Cluster<'_> {
    /// Starts the process of a node.
    pub(crate) fn start(&mut self, hooks: &mut impl Hooks, host: HostId) {
        self.remove_wrong_disk(host);
        self.hosts[host].forget_downtime();
        self.maybe_remove_list(host);
        self.hosts.configure_addresses(host);
        if self.membership.may_change() {
            let listener = self.hosts[host].peer_listener();
            self.show(Some(host), ObservedEvent::Listens(&listener));
        }
        let is_foreign = self.foreign_nodes.hello(host).is_some();
        self.hosts[host].marks.keeps_log = !is_foreign && self.snapshots.cleanup == Cleanup::Keep;
        if is_foreign {
            return self.start_foreign(host);
        }
        self.hosts[host].begin_boot(&self.plan);
        self.write_damage(host);
        self.boot_step(hooks, host);
    }

    pub(super) fn boot_step(&mut self, hooks: &mut impl Hooks, host: HostId) {
        let state = &mut self.hosts[host];
        let State::Booting(boot) = &mut state.state else { return };
        if let Some(op) = boot.format.pop_front() {
            return self.boot_op(hooks, host, op);
        }
        if boot.standstill.is_some() {
            return self.standstill_step(hooks, host, None);
        }
        if state.decision.is_none() {
            return self.decide_start(hooks, host);
        }
        // Most recoveries need fewer repairs than a random death waits for. It then comes after the last one.
        match state.dies_in_boot_after.take_if(|(after, _)| *after > 0) {
            Some((_, kind)) => self.inject(hooks, Source::Machine, Effect::CrashInRecovery { host, kind }),
            None => self.boot_finished(hooks, host),
        }
    }

    /// Lets the node read its directory, and begins the operations that follow from that.
    pub(super) fn decide_start(&mut self, hooks: &mut impl Hooks, host: HostId) {
        let state = &self.hosts[host];
        let settings = StartSettings { at_hole: state.at_hole, ..state.start_settings(&self.plan, self.snapshots) };
        let mut machine = SimulatedMachine(state);
        let files = machine.listing();
        let (mut operations, _) = start::prepare(&settings, state.identity.directory, &files, &mut machine);
        if operations.is_empty() {
            let (prng, wall) = (state.incarnation_prng(&self.plan), state.clock.read(self.now).wall);
            let decided = catch_unwind(AssertUnwindSafe(|| start::decide(settings, &files, &mut machine, prng, wall)));
            let mut decision = match decided {
                Err(panic) => return self.node_panicked(hooks, host, &panic_message(&*panic)),
                Ok(Err(refusal)) => match refusal.hole() {
                    Some(hole) => return self.stand_still(hooks, host, hole.clone(), &refusal),
                    None => return self.refuses_to_start(hooks, host, &refusal),
                },
                Ok(Ok(decision)) => Box::new(decision),
            };
            let recovered = &decision.ready.recovered;
            let may_wait_for_leader = recovered.recovering.is_some() || recovered.snapshots.bootstrap.is_empty();
            if may_wait_for_leader && self.restores_only_voter(hooks, host) {
                return;
            }
            self.end_standstill(host);
            self.reveal_damage(host, &decision);
            self.monitor.run_judge_mut().show_start_cleaning(view_of!(self), host, &decision.repairs.cleaning, wall);
            operations.clone_from(&decision.repairs.cleaning);
            operations.append(&mut decision.repairs.operations);
            self.hosts[host].decision = Some(decision);
        }
        if let State::Booting(boot) = &mut self.hosts[host].state {
            boot.format = operations.into();
        }
        self.boot_step(hooks, host);
    }

    fn boot_op(&mut self, hooks: &mut impl Hooks, host: HostId, op: FileOp) {
        let takes = self.disk_takes(host, &op);
        if is_sync(&op) {
            hooks.on_node_event(self, host, NodeEvent::SyncBegins { takes });
        }
        let state = &mut self.hosts[host];
        state.disk.current = Some(QueuedOp { op, completes: None });
        state.disk_due = self.now + takes;
        let incarnation = state.incarnation;
        self.queue.schedule(self.now + takes, ClusterEvent::Boot { host, incarnation });
    }

    pub(super) fn boot_done(&mut self, hooks: &mut impl Hooks, host: HostId, incarnation: u32) {
        let state = &self.hosts[host];
        if state.incarnation != incarnation || state.is_up() || self.now < state.disk_due {
            return;
        }
        let state = &mut self.hosts[host];
        if state.is_paused {
            return state.waiting.push_back(Deferred::Boot);
        }
        let Some(QueuedOp { op, .. }) = state.disk.current.take() else { return };
        if let State::Booting(boot) = &mut state.state {
            boot.repairs += 1;
            if let Some((_, kind)) = state.dies_in_boot_after.take_if(|(after, _)| boot.repairs > *after) {
                return self.inject(hooks, Source::Machine, Effect::CrashInRecovery { host, kind });
            }
        }
        if self.stops_before(hooks, host, &op) || self.impairment_fails(hooks, host, &op) {
            return;
        }
        self.check_room(host, &op);
        if !self.admits_file_op(host, &op) {
            return;
        }
        self.carry_out(hooks, host, &op);
        self.boot_step(hooks, host);
    }

    fn boot_finished(&mut self, hooks: &mut impl Hooks, host: HostId) {
        self.hosts[host].remove_missing_orphans();
        let now = self.hosts[host].clock.read(self.now);
        let state = &mut self.hosts[host];
        let Decision { repairs, mut ready } = *state.decision.take().expect("invariant: the start has decided");
        ready.prng.set_salt(self.decider.salt());
        let (shown, discarded) = (ready.recovered.clone(), repairs.discarded);
        state.state = State::Down;
        state.identity.starts_with(&shown.meta);
        self.monitor.coverage_mut().count_situation(Situation::Recovered(&shown.cuts));
        self.monitor.run_judge_mut().show_start(view_of!(self), host, now, &ready.config);
        let node = catch_unwind(AssertUnwindSafe(|| ready.into_node(now, &mut self.outputs)));
        match node {
            Err(panic) => return self.node_panicked(hooks, host, &panic_message(&*panic)),
            Ok(node) => self.hosts[host].state = State::Up(Box::new(node)),
        }
        let state = &mut self.hosts[host];
        state.marks.reread(&state.disk, self.monitor.ledger().committed());
        self.show_recovered(host, shown.start, &discarded);
        let state = &mut self.hosts[host];
        state.marks.on_recovered(&state.disk);
        self.monitor.on_started(view_of!(self), host, shown.end.0, || Start::Log { end: shown.end });
        self.monitor.read_initial_voters(view_of!(self), host);
        self.monitor.run_judge_mut().read_queued_voters(view_of!(self), host, &self.outputs);
        if let Some(view) = self.hosts[host].view() {
            let what = ObservedEvent::Started { view: &view, recovered: &shown };
            self.monitor.run_judge_mut().show(view_of!(self), Some(host), what);
        }
        self.execute_leading_notes(hooks, host);
        self.execute(hooks, host);
        self.after_step(hooks, host);
        self.hosts[host].arm_timer(&mut self.queue, self.now);
    }
}
