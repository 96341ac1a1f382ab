//! Crashes, wipes and pauses of nodes.

use crate::check::event::ObservedEvent;
use crate::check::{Damage, IdleReason};
use crate::scenario::script::Format;
use crate::sim::HostId;
use crate::sim::context::context;
use crate::sim::disk::Disk;
use crate::sim::hosts::config::crash_model;
use crate::sim::hosts::{Deferred, State};
use crate::sim::image::lose_power;
use crate::sim::monitor::run_digest::EventClass;
use crate::sim::net::HostState;
use crate::sim::world::{ScheduledEvent, World};
use crate::trace::EventKind;
use crate::trace::phrase::{AFTER_POWER_LOSS, DownCause, NodeFault};

impl World<'_> {
    /// Kills the process. Its files keep everything that it wrote.
    pub(crate) fn kill(&mut self, host: HostId) {
        self.count_process(host);
        let state = &mut self.hosts[host];
        state.disk.forget_queue();
        state.state = State::Down;
        self.went_down(host, HostState::Down);
    }

    /// Cuts the power. The disk may lose data that was not synced.
    pub(crate) fn power_off(&mut self, host: HostId) {
        self.count_process(host);
        let crash_model = crash_model(&self.plan);
        let state = &mut self.hosts[host];
        state.state = State::Dark;
        let before = state.disk.files.tree.as_ref().filter(|_| self.recorder.is_on()).cloned();
        let loss = lose_power(&mut state.disk, crash_model, &mut state.stream);
        state.marks.shown.iter_mut().for_each(|shown| shown.lose_power());
        state.marks.reread(&state.disk, self.run_judge.judge().ledger().committed());
        for kind in loss.kinds {
            self.faults.counts.add_described(kind.into(), || NodeFault::UnorderedLoss.on(host.0));
        }
        self.went_down(host, HostState::Dark);
        let trees = self.hosts[host].disk.files.tree.as_ref().zip(before);
        if let Some(losses) = trees.map(|(tree, before)| tree.losses_since(&before)).filter(|it| !it.is_empty()) {
            let what = format!("{AFTER_POWER_LOSS}{}", losses.join("; "));
            self.recorder.record(self.now, self.hosts.place(host), || EventKind::Disk { what });
        }
    }

    /// Counts what a process has reached before it ends.
    pub(crate) fn count_process(&mut self, host: HostId) {
        let task = self.hosts[host].task.take();
        self.observers.coverage.stopped_in(task.filter(|_| !self.hosts[host].disk.is_idle()));
        if let Some(node) = self.hosts[host].node() {
            self.observers.coverage.ended(node);
        }
    }

    /// Replaces the disk by an empty one. The process must be down.
    pub(crate) fn wipe_disk(&mut self, host: HostId) {
        let state = &mut self.hosts[host];
        assert!(!state.is_started(), "a disk was replaced under a running process");
        state.disk = Disk::new(self.plan.power_loss);
        state.wipes += 1;
        state.skipped_damage = None;
        state.marks.shown = None;
        state.marks.reread(&state.disk, self.run_judge.judge().ledger().committed());
        state.marks.damage = Damage::Wiped;
        self.hosts[host].choose_format(&self.plan, Format::NoInitialControllers, None);
        self.see_damage(host);
    }

    /// Shows the judge the disk after a wipe or rot.
    pub(crate) fn see_damage(&mut self, host: HostId) {
        self.run_judge.show(&self.hosts, self.now, Some(host), ObservedEvent::Down { power: true });
    }

    pub(crate) fn went_down(&mut self, host: HostId, presence: HostState) {
        self.network.host_down(context!(self), host, presence);
        self.observers.peer_requests.forget(host);
        self.observers.exchanges.forget(host);
        self.observers.frame_times.forget(host);
        self.forget_foreign(host);
        self.close_spot_check(host);
        let state = &mut self.hosts[host];
        state.is_paused = false;
        state.falls_in_sync = None;
        state.incarnation += 1;
        self.hosts[host].last_role = None;
        self.digest.mark(self.now, u64::from(host.0), EventClass::Down, presence as u64);
        let place = self.hosts.place(host);
        let power = presence == HostState::Dark;
        let cause = if power { DownCause::PowerLost } else { DownCause::ProcessEnded };
        self.recorder.record(self.now, place, || EventKind::Down { what: cause.text().to_owned() });
        self.run_judge.show(&self.hosts, self.now, Some(host), ObservedEvent::Down { power });
        self.server_went_down(host);
    }

    pub(crate) fn node_stopped(&mut self, host: HostId) {
        self.run_judge.show(&self.hosts, self.now, Some(host), ObservedEvent::Closed);
        self.maybe_show_files_of(host, IdleReason::Closed);
        self.kill(host);
        self.stopped_gracefully(host);
    }

    /// Continues a paused process, and delivers what has arrived for it.
    pub(crate) fn go_on(&mut self, host: HostId) {
        let state = &mut self.hosts[host];
        if !std::mem::replace(&mut state.is_paused, false) {
            return;
        }
        let incarnation = state.incarnation;
        self.recorder.fault(self.now, None, || NodeFault::PauseEnd.on(host.0));
        let state = &mut self.hosts[host];
        state.work.continues(self.now);
        for waiting in std::mem::take(&mut state.waiting) {
            let event = match waiting {
                Deferred::Disk => ScheduledEvent::Disk { host, incarnation },
                Deferred::Boot => ScheduledEvent::Boot { host, incarnation },
                Deferred::Load(load) => ScheduledEvent::Load { host, incarnation, load },
            };
            self.queue.push(self.now, event);
        }
        self.hosts[host].timer = None;
        self.network.host_continues(context!(self), host);
        self.hosts[host].arm_timer(&mut self.queue, self.now);
        self.send_notice(host);
        self.kick_disk(host);
    }
}
