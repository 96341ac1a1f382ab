//! The start of a node: its directory is formatted, recovery reads and repairs it, and the node takes its first step.
//!
//! Every repair is a separate event, so a node can die between two repairs.

use std::panic::{AssertUnwindSafe, catch_unwind};

use crate::check::Damage;
use crate::check::event::ObservedEvent;
use crate::log::recovery::Demand;
use crate::log::{Cleanup, FileOp, QueuedOp, Recovery};
use crate::node::Node;
use crate::raft::{Features, VoterSettings};
use crate::scenario::script::Advertised;
use crate::sim::HostId;
use crate::sim::cluster::cluster::view_of;
use crate::sim::cluster::faults::{Effect, Source};
use crate::sim::cluster::storage::is_sync;
use crate::sim::cluster::{Cluster, Hooks, NodeEvent};
use crate::sim::hosts::{Deferred, State};
use crate::sim::monitor::coverage::Situation;
use crate::sim::panics::panic_message;
use crate::sim::scheduled::ClusterEvent;
use crate::trace::phrase;

impl Cluster<'_> {
    /// Starts the process of a node.
    pub(crate) fn start(&mut self, hooks: &mut impl Hooks, host: HostId) {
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
        self.boot_step(hooks, host);
    }

    fn boot_step(&mut self, hooks: &mut impl Hooks, host: HostId) {
        let options = self.hosts[host].recovery_options(&self.plan);
        let (is_only_voter, snapshots) = (options.is_only_voter, self.snapshots);
        loop {
            let state = &mut self.hosts[host];
            let State::Booting(boot) = &mut state.state else { return };
            if let Some(op) = boot.format.pop_front() {
                return self.boot_op(hooks, host, op);
            }
            let disk = &state.disk;
            let recovery = boot
                .recovery
                .get_or_insert_with(|| Recovery::with_snapshots(&disk.listing(), options.clone(), snapshots));
            match catch_unwind(AssertUnwindSafe(|| recovery.demand())) {
                Err(panic) => return self.node_panicked(hooks, host, &panic_message(&*panic)),
                Ok(Ok(Demand::Read(range))) => {
                    recovery.supply(disk.read(range));
                    state.recovery_reads(range);
                }
                Ok(Ok(Demand::File(op))) => return self.boot_op(hooks, host, op),
                Ok(Ok(Demand::Finished)) => {
                    // Most recoveries need fewer repairs than a random death waits for. It then comes after the last one.
                    let death = self.hosts[host].dies_in_boot_after.take_if(|(after, _)| *after > 0);
                    return match death {
                        Some((_, kind)) => self.inject(hooks, Source::Machine, Effect::CrashInRecovery { host, kind }),
                        None => self.boot_finished(hooks, host),
                    };
                }
                Ok(Err(error)) => return self.refuses_to_start(hooks, host, is_only_voter, &error.to_string()),
            }
        }
    }

    /// A single voter that has lost synced bytes must refuse to start (R11), because no other replica can restore them.
    /// It gets a new disk. No other node may refuse to start.
    fn refuses_to_start(&mut self, hooks: &mut impl Hooks, host: HostId, is_only_voter: bool, why: &str) {
        let is_right = is_only_voter && self.hosts[host].marks.damage == Damage::Rotten;
        if !is_right {
            return self.node_panicked(hooks, host, &format!("the node refuses to start: {why}"));
        }
        self.inject(hooks, Source::Machine, Effect::ReplaceDisk { host, why: why.to_owned() });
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
        self.carry_out(hooks, host, &op);
        self.boot_step(hooks, host);
    }

    fn boot_finished(&mut self, hooks: &mut impl Hooks, host: HostId) {
        let now = self.hosts[host].clock.read(self.now);
        let state = &mut self.hosts[host];
        let prng = state.incarnation_prng(&self.plan);
        let State::Booting(boot) = std::mem::replace(&mut state.state, State::Down) else { return };
        let recovery = boot.recovery.expect("invariant: recovery has finished");
        let discarded = recovery.discarded().to_vec();
        let (recovered, found, layout) = recovery.finish_with_snapshots();
        self.monitor.count(Situation::Recovered(&recovered.cuts));
        self.hosts[host].identity.starts_with(&recovered.meta);
        let config = self.hosts[host].config(&self.plan);
        self.monitor.show_start(view_of!(self), host, now, &config);
        let features = Features {
            found,
            voters: VoterSettings {
                auto_join: self.plan.quorum.auto_join,
                is_host_guessed: self.hosts[host].addresses.advertised == Advertised::NoHost,
                ..VoterSettings::default()
            },
        };
        let outputs = &mut self.outputs;
        let shown = recovered.clone();
        let node =
            catch_unwind(AssertUnwindSafe(|| Node::new(config, recovered, Some(features), layout, prng, now, outputs)));
        match node {
            Err(panic) => return self.node_panicked(hooks, host, &panic_message(&*panic)),
            Ok(node) => self.hosts[host].state = State::Up(Box::new(node)),
        }
        let state = &mut self.hosts[host];
        state.marks.reread(&state.disk, self.monitor.ledger().committed());
        self.show_recovered(host, shown.start, &discarded);
        let state = &mut self.hosts[host];
        state.marks.on_recovered(&state.disk);
        self.monitor.on_started(view_of!(self), host, shown.end.0, || phrase::start(shown.end));
        self.monitor.read_initial_voters(view_of!(self), host);
        self.monitor.read_queued_voters(view_of!(self), host, &self.outputs);
        if let Some(view) = self.hosts[host].view() {
            let what = ObservedEvent::Started { view: &view, recovered: &shown };
            self.monitor.show(view_of!(self), Some(host), what);
        }
        self.show_skipped_damage(host);
        self.execute_leading_notes(hooks, host);
        self.execute(hooks, host);
        self.after_step(hooks, host);
        self.hosts[host].arm_timer(&mut self.queue, self.now);
    }
}
