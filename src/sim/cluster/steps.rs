//! The steps of kraftbed's own nodes: each gets one input, and the cluster carries out its outputs.

use std::panic::{AssertUnwindSafe, catch_unwind};

use crate::check::event::ObservedEvent;
use crate::check::step::Inbound;
use crate::node::Input;
use crate::node::output::{Output, leading_notes};
use crate::raft::note::Note;
use crate::raft::{Conflict, RoleKind, View};
use crate::sim::HostId;
use crate::sim::cluster::cluster::view_of;
use crate::sim::cluster::{Cluster, Hooks, NodeEvent};
use crate::sim::context::context;
use crate::sim::hosts::State;
use crate::sim::monitor::audit::COMMITS_BETWEEN_AUDITS;
use crate::sim::net::FlowControl;
use crate::sim::panics::panic_message;

impl Cluster<'_> {
    pub(super) fn tick(&mut self, hooks: &mut impl Hooks, host: HostId) {
        let state = &mut self.hosts[host];
        if state.timer != Some(self.now) {
            return;
        }
        state.timer = None;
        if state.is_paused {
            return;
        }
        let is_due = state.deadline().is_some_and(|deadline| state.clock.read(self.now).monotonic >= deadline);
        if !is_due {
            return self.hosts[host].arm_timer(&mut self.queue, self.now);
        }
        if state.outsider.is_some() {
            self.monitor.on_tick(view_of!(self), host);
            return self.outsider_step(hooks, host, Input::Tick);
        }
        if state.stands_still() {
            self.monitor.on_tick(view_of!(self), host);
            return self.standstill_step(hooks, host, Some(Input::Tick));
        }
        let ticks = self.hosts[host].work.ticks(self.now);
        if self.monitor.run_judge_mut().limit_idle_ticks(view_of!(self), host, ticks) {
            return;
        }
        self.monitor.on_tick(view_of!(self), host);
        self.node_step(hooks, host, Input::Tick);
    }

    /// Gives a node an input, and carries out its outputs. A panic of the node is a violation like any other.
    pub(super) fn node_step(&mut self, hooks: &mut impl Hooks, host: HostId, input: Input) {
        let now = self.hosts[host].clock.read(self.now);
        if self.hosts[host].node().is_some() {
            self.monitor.show_input(view_of!(self), host, now, &input);
            if self.foreign_nodes.has_any() {
                self.monitor.activity(host).follow_exchange(&input);
            }
        }
        let State::Up(node) = &mut self.hosts[host].state else { return self.foreign_step(hooks, host, input) };
        let outputs = &mut self.outputs;
        let result = catch_unwind(AssertUnwindSafe(|| node.handle(now, input, outputs)));
        if let Err(panic) = result {
            return self.node_panicked(hooks, host, &panic_message(&*panic));
        }
        // Before the replica has adopted its log, these are the records that recovery has read from the files.
        let unflushed = node.replica().unflushed_bytes().filter(|_| node.replica().has_adopted());
        self.hosts[host].work.holds(unflushed.unwrap_or(0));
        self.count_step(host, self.outputs.len() - leading_notes(&self.outputs));
        self.execute_leading_notes(hooks, host);
        self.monitor.run_judge_mut().read_queued_voters(view_of!(self), host, &self.outputs);
        if let Some(view) = self.hosts[host].view() {
            let reached = NodeEvent::reached(&view);
            self.monitor.run_judge_mut().show(view_of!(self), Some(host), ObservedEvent::Stepped { view: &view });
            hooks.on_node_event(self, host, reached);
        }
        self.execute(hooks, host);
        self.after_step(hooks, host);
        self.hosts[host].arm_timer(&mut self.queue, self.now);
        self.monitor.maybe_show_memory(view_of!(self), host);
        self.restart_if_asked(hooks, host);
    }

    pub(super) fn node_panicked(&mut self, hooks: &mut impl Hooks, host: HostId, message: &str) {
        self.outputs.clear();
        let what = ObservedEvent::Panicked { message };
        self.show(Some(host), what);
        if !self.monitor.run_judge().is_over() {
            // The scenario waives the panic, and the run goes on. The kernel closes the connections of the process.
            // The node starts again as after any other crash. After the faults, nothing else would start it.
            self.kill(hooks, host);
            return self.restart_unless_kept_down(hooks, host);
        }
        self.count_process(host);
        self.hosts[host].state = State::Down;
    }

    pub(super) fn execute(&mut self, hooks: &mut impl Hooks, host: HostId) {
        let mut outputs = std::mem::take(&mut self.outputs);
        for output in outputs.drain(..) {
            self.execute_output(hooks, host, output);
        }
        self.outputs = outputs;
        self.kick_disk(hooks, host);
    }

    /// Handles the notes about snapshots and voters. The judge needs them before it looks at the node.
    pub(super) fn execute_leading_notes(&mut self, hooks: &mut impl Hooks, host: HostId) {
        while leading_notes(&self.outputs) > 0 {
            let note = self.outputs.remove(0);
            self.execute_output(hooks, host, note);
        }
    }

    #[inline]
    fn execute_output(&mut self, hooks: &mut impl Hooks, host: HostId, output: Output) {
        match output {
            Output::Connect { connection, endpoint, purpose } => {
                self.node_connects(host, connection, &endpoint, purpose)
            }
            Output::Adopted { connection, replica } => {
                self.monitor.run_judge_mut().on_adopted(view_of!(self), host, connection, HostId(replica.0))
            }
            Output::Frame { connection, frame } => self.node_sends(hooks, host, connection, frame),
            Output::Close { connection } => {
                self.monitor.on_closed(view_of!(self), host, connection);
                self.monitor.run_judge_mut().show_inbound(view_of!(self), host, connection, Inbound::Closed);
                self.network.close(context!(self), host, connection);
            }
            Output::Hold { connection } => {
                self.monitor.run_judge_mut().show_inbound(view_of!(self), host, connection, Inbound::Held);
                self.network.hold(context!(self), host, connection, FlowControl::Hold);
            }
            Output::Resume { connection } => {
                self.monitor.run_judge_mut().show_inbound(view_of!(self), host, connection, Inbound::Resumed);
                self.network.hold(context!(self), host, connection, FlowControl::Resume);
            }
            Output::File(op) => self.hosts[host].disk.push(op, self.monitor.recorder().cause()),
            Output::RaiseRecoveryPoint(ops) => self.hosts[host].raise_recovery_point(ops, self.plan.plants),
            Output::Load { load, range } => self.begin_load(host, load, range),
            Output::Applied { batches, end, machine } => {
                let what = ObservedEvent::Applied { batches: &batches, end, machine };
                self.show(Some(host), what);
            }
            Output::Note(note) => self.noted(hooks, host, note),
            Output::SnapshotNote(note) => self.snapshot_noted(host, note),
            Output::VoterNote(note) => self.voters_noted(host, note),
            Output::Conflict(conflict @ (Conflict::SecondQuorum { .. } | Conflict::LeaderLacksCommitted { .. })) => {
                self.show(Some(host), ObservedEvent::Panicked { message: &conflict.to_string() });
            }
            Output::Conflict(Conflict::OtherLog { .. })
            | Output::Printed(_)
            | Output::Complaint { .. }
            | Output::Warning(_) => {}
            Output::Waits(wait) => self.node_waits(hooks, host, &wait),
            Output::Stopped => self.node_stopped(hooks, host),
        }
    }

    fn noted(&mut self, hooks: &mut impl Hooks, host: HostId, note: Note) {
        self.monitor.on_note(view_of!(self), host, &note);
        if let Note::HighWatermark { .. } = note {
            self.maybe_audit(hooks, host, COMMITS_BETWEEN_AUDITS);
        }
        self.monitor.record_note(view_of!(self), host, note);
    }

    /// Lets the monitor and the drivers look at a node of any core, after its step.
    pub(super) fn after_step(&mut self, hooks: &mut impl Hooks, host: HostId) {
        let new_role = self.monitor.after_step(view_of!(self), host);
        if new_role == Some(RoleKind::Leader) {
            self.add_election(host);
        }
        self.maybe_stall_process(host);
        hooks.on_node_event(self, host, NodeEvent::Stepped { new_role });
    }

    /// Counts a step of a node with this many outputs.
    pub(super) fn count_step(&mut self, host: HostId, outputs: usize) {
        self.hosts[host].work.stepped(self.now, outputs);
        self.monitor.limit_steps(view_of!(self), host);
    }
}

impl NodeEvent<'_> {
    pub(super) fn reached(view: &View<'_>) -> NodeEvent<'static> {
        NodeEvent::Reached { epoch: view.epoch, high_watermark: view.high_watermark, log_end: view.log_end }
    }
}
