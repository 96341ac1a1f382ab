//! The ends, pauses and restarts of processes, whatever has caused them.

use std::time::Duration;

use crate::check::event::ObservedEvent;
use crate::check::{Damage, IdleReason};
use crate::node::Input;
use crate::scenario::Fault;
use crate::scenario::script::Format;
use crate::sim::HostId;
use crate::sim::cluster::cluster::view_of;
use crate::sim::cluster::faults::Source;
use crate::sim::cluster::{Cluster, Hooks, NodeEvent};
use crate::sim::context::context;
use crate::sim::disk::Disk;
use crate::sim::hosts::config::crash_model;
use crate::sim::hosts::{Deferred, Downtime, PlannedRestart, State};
use crate::sim::image::lose_power;
use crate::sim::monitor::coverage::Situation;
use crate::sim::net::HostState;
use crate::sim::scheduled::ClusterEvent;
use crate::trace::event::{Act, Deed};

impl Cluster<'_> {
    /// Ends a process by a kill or a power loss. Returns the time until it starts again, unless a step must start it.
    pub(super) fn crash(
        &mut self,
        hooks: &mut impl Hooks,
        host: HostId,
        kind: Fault,
        restart: PlannedRestart,
    ) -> Option<Duration> {
        match kind {
            Fault::Power => self.power_off(hooks, host),
            _ => self.kill(hooks, host),
        }
        self.plan_restart(hooks, host, restart)
    }

    /// Kills the process. Its files keep everything that it wrote.
    pub(super) fn kill(&mut self, hooks: &mut impl Hooks, host: HostId) {
        self.count_process(host);
        let state = &mut self.hosts[host];
        state.disk.forget_queue();
        state.state = State::Down;
        self.went_down(hooks, host, HostState::Down);
    }

    /// Cuts the power. The disk may lose data that was not synced.
    pub(super) fn power_off(&mut self, hooks: &mut impl Hooks, host: HostId) {
        self.count_process(host);
        let crash_model = crash_model(&self.plan);
        let state = &mut self.hosts[host];
        state.state = State::Dark;
        let before = state.disk.tree.as_ref().filter(|_| self.monitor.recorder().is_on()).cloned();
        let loss = lose_power(&mut state.disk, crash_model, &mut state.stream);
        state.marks.shown.iter_mut().for_each(|shown| shown.lose_power());
        state.marks.reread(&state.disk, self.monitor.ledger().committed());
        for kind in loss.kinds {
            self.faults.counts.add_described(kind, || Act::on(host.0, Deed::UnorderedLoss));
        }
        self.went_down(hooks, host, HostState::Dark);
        let trees = self.hosts[host].disk.tree.as_ref().zip(before);
        if let Some(losses) = trees.map(|(tree, before)| tree.losses_since(&before)).filter(|it| !it.is_empty()) {
            self.monitor.record_losses(view_of!(self), host, losses);
        }
    }

    /// Counts what a process has reached before it ends.
    pub(super) fn count_process(&mut self, host: HostId) {
        let task = self.hosts[host].task.take();
        if let Some(task) = task.filter(|_| !self.hosts[host].disk.is_idle()) {
            self.monitor.coverage_mut().count_situation(Situation::StoppedIn(task));
        }
        if let Some(node) = self.hosts[host].node() {
            self.monitor.coverage_mut().count_situation(Situation::Ended(node));
        }
    }

    /// Kills a node, replaces its disk by an empty one, and starts it again later.
    pub(super) fn wipe(&mut self, hooks: &mut impl Hooks, source: &Source, host: HostId) {
        if *source == Source::Step {
            self.hosts[host].forget_downtime();
        }
        self.remove_wrong_disk(host);
        if self.hosts[host].is_started() {
            self.kill(hooks, host);
        }
        let state = &mut self.hosts[host];
        state.disk = Disk::new(self.plan.power_loss);
        state.wipes += 1;
        (state.hidden_damage, state.damaged_start, state.marks.is_held) = Default::default();
        state.marks.shown = None;
        state.marks.reread(&state.disk, self.monitor.ledger().committed());
        state.marks.damage = Damage::Wiped;
        self.hosts[host].choose_format(&self.plan, Format::NoInitialControllers, None);
        self.see_damage(host);
        let after = hooks.draw_restart(&self.plan, host) + self.insert_wrong_disk(hooks, host);
        self.restart_after(host, after);
    }

    /// Shows the judge the disk after a wipe or rot.
    pub(super) fn see_damage(&mut self, host: HostId) {
        self.show(Some(host), ObservedEvent::Down { power: true });
    }

    fn went_down(&mut self, hooks: &mut impl Hooks, host: HostId, presence: HostState) {
        self.network.host_down(context!(self), host, presence);
        self.forget_foreign(host);
        let state = &mut self.hosts[host];
        state.begin_downtime(self.now);
        (state.is_paused, state.outsider) = (false, None);
        state.incarnation += 1;
        if let Downtime::Until(at) = state.downtime {
            self.restart_after(host, at.since(self.now));
        }
        self.monitor.on_down(view_of!(self), host, presence);
        hooks.on_node_event(self, host, NodeEvent::Down);
        self.server_went_down(hooks, host);
    }

    pub(super) fn node_stopped(&mut self, hooks: &mut impl Hooks, host: HostId) {
        self.show(Some(host), ObservedEvent::Closed);
        self.monitor.maybe_show_files_of(view_of!(self), host, IdleReason::Closed);
        self.kill(hooks, host);
        self.restart_unless_kept_down(hooks, host);
    }

    /// Continues a paused process, and delivers what has arrived for it.
    pub(super) fn resume(&mut self, hooks: &mut impl Hooks, host: HostId) {
        let state = &mut self.hosts[host];
        if !std::mem::replace(&mut state.is_paused, false) {
            return;
        }
        let incarnation = state.incarnation;
        self.note(|| Act::on(host.0, Deed::Continues));
        self.monitor.on_access_changed();
        let state = &mut self.hosts[host];
        state.work.continues(self.now);
        for waiting in std::mem::take(&mut state.waiting) {
            let event = match waiting {
                Deferred::Disk => ClusterEvent::Disk { host, incarnation },
                Deferred::Boot => ClusterEvent::Boot { host, incarnation },
                Deferred::Load(load) => ClusterEvent::Load { host, incarnation, load },
            };
            self.queue.schedule(self.now, event);
        }
        self.hosts[host].timer = None;
        self.network.host_continues(context!(self), host);
        self.hosts[host].arm_timer(&mut self.queue, self.now);
        self.announce_backlog(host);
        self.send_notice(host);
        self.kick_disk(hooks, host);
    }

    /// Asks a node to stop. A process that still reads its log ends at once.
    pub(super) fn shut_down(
        &mut self,
        hooks: &mut impl Hooks,
        host: HostId,
        within: Duration,
        restart: PlannedRestart,
    ) {
        let state = &mut self.hosts[host];
        state.downtime = match restart {
            PlannedRestart::Drawn => state.downtime,
            PlannedRestart::After(lasting) => Downtime::AfterExit { lasting, due: self.now + within },
            PlannedRestart::ByStep => Downtime::UntilRestart,
        };
        if let State::Booting(_) = self.hosts[host].state {
            return self.kill(hooks, host);
        }
        let deadline = self.hosts[host].clock.read(self.now).monotonic + within;
        self.node_step(hooks, host, Input::Shutdown { deadline });
    }

    /// Continues a node that is paused, or starts one that is down. A node that a step is shutting down starts as soon as its
    /// process has ended.
    pub(super) fn run_again(&mut self, hooks: &mut impl Hooks, host: HostId) {
        let state = &mut self.hosts[host];
        if !state.is_started() {
            return self.start(hooks, host);
        }
        if state.downtime != Downtime::None {
            state.downtime = Downtime::AfterExit { lasting: Duration::ZERO, due: self.now };
        }
        self.resume(hooks, host);
    }

    /// A step is about to restart these nodes if they have a process, whatever earlier steps have done to them.
    pub(crate) fn prepare_restart(&mut self, hosts: &[HostId]) {
        let started = self.hosts.iter_mut().filter(|host| hosts.contains(&host.id) && host.is_started());
        started.for_each(|host| host.forget_downtime());
    }

    pub(super) fn restart(&mut self, hooks: &mut impl Hooks, host: HostId, incarnation: u32) {
        let state = &self.hosts[host];
        if state.incarnation == incarnation && !state.is_started() && state.may_start(self.now) {
            self.faults.enacted.record_restart(self.now, host);
            self.start(hooks, host);
        }
    }

    pub(super) fn continue_if(&mut self, hooks: &mut impl Hooks, host: HostId, incarnation: u32) {
        let state = &self.hosts[host];
        if state.incarnation == incarnation && state.continues_at == Some(self.now) {
            self.resume(hooks, host);
        }
    }

    /// Decides when a node that has just gone down starts again. Returns the time until then, unless a step must start it.
    pub(super) fn plan_restart(
        &mut self,
        hooks: &mut impl Hooks,
        host: HostId,
        restart: PlannedRestart,
    ) -> Option<Duration> {
        match restart {
            PlannedRestart::Drawn => Some(self.restart_later(hooks, host)),
            PlannedRestart::After(lasting) => {
                self.hosts[host].downtime = Downtime::Until(self.now + lasting);
                Some(self.restart_after(host, lasting))
            }
            PlannedRestart::ByStep => {
                self.hosts[host].downtime = Downtime::UntilRestart;
                None
            }
        }
    }

    /// A node has stopped by itself. It starts again later, unless a step keeps it down.
    pub(super) fn restart_unless_kept_down(&mut self, hooks: &mut impl Hooks, host: HostId) {
        if self.hosts[host].downtime == Downtime::None {
            self.restart_later(hooks, host);
        }
    }

    /// Kills the process of a node, if it has one, and starts another later.
    pub(super) fn restart_if_started(&mut self, hooks: &mut impl Hooks, host: HostId) {
        if self.hosts[host].is_started() {
            self.kill(hooks, host);
            self.restart_later(hooks, host);
        }
    }

    /// Schedules the start of a host that is down, and returns the time until then. The downtime of a step takes precedence.
    pub(super) fn restart_later(&mut self, hooks: &mut impl Hooks, host: HostId) -> Duration {
        let after = hooks.draw_restart(&self.plan, host);
        self.restart_after(host, after)
    }

    pub(super) fn restart_after(&mut self, host: HostId, after: Duration) -> Duration {
        let incarnation = self.hosts[host].incarnation;
        self.queue.schedule(self.now + after, ClusterEvent::Restart { host, incarnation });
        after
    }
}
