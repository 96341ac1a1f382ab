//! The [repairs](crate::node::repair) of damaged nodes: the steps of one that stands still, and the patches of one that runs.
//!
//! For the judge and for the drivers, a node that stands still has not started yet.

use std::panic::{AssertUnwindSafe, catch_unwind};
use std::time::Duration;

use crate::check::Damage;
use crate::check::event::{DamageEvent, ObservedEvent};
use crate::ids::Offset;
use crate::log::{FileName, FileOp, Hole};
use crate::node::Input;
use crate::node::output::Output;
use crate::node::repair::standstill::Standstill;
use crate::node::start::{AtHole, Refusal};
use crate::sim::HostId;
use crate::sim::cluster::cluster::view_of;
use crate::sim::cluster::{Cluster, Hooks};
use crate::sim::context::context;
use crate::sim::hosts::hidden_damage::SimulatedMachine;
use crate::sim::hosts::{Host, PlannedRestart, State};
use crate::sim::monitor::coverage::{RepairMark, Situation};
use crate::sim::net::HostState;
use crate::sim::panics::panic_message;
use crate::trace::event;

impl Cluster<'_> {
    /// A start has found this hole.
    pub(super) fn stand_still(&mut self, hooks: &mut impl Hooks, host: HostId, hole: Hole, refusal: &Refusal) {
        // A crash may have ended an earlier start between its cut and its record of the loss.
        if !self.hosts[host].is_harmed() && self.hosts[host].marks.damage == Damage::None {
            return self.node_panicked(hooks, host, &format!("the node refuses to start: {refusal}"));
        }
        self.begin_damaged_start(host);
        self.record_state(host, || event::State::Remark { words: format!("stands still, because {refusal}") });
        self.count_repair(RepairMark::StoodStill);
        if self.hosts.iter().filter(|other| other.stands_still() && other.id != host).count() == 1 {
            self.count_repair(RepairMark::StoodStillTogether);
        }
        let state = &mut self.hosts[host];
        let (earlier, correlation) = (state.take_standstill(), state.stream.between(0, i32::MAX as u64) as i32);
        let (settings, machine) = (state.start_settings(&self.plan, self.snapshots), &mut SimulatedMachine(state));
        let standstill = match earlier {
            Some(mut standstill) => {
                standstill.resume(hole, machine);
                standstill
            }
            None => Standstill::new(settings, hole, correlation, machine),
        };
        state.put_standstill(standstill);
        self.standstill_step(hooks, host, Some(Input::Tick));
    }

    /// Gives a node that stands still an input. Without one, its file operations are complete.
    pub(super) fn standstill_step(&mut self, hooks: &mut impl Hooks, host: HostId, input: Option<Input>) {
        let state = &mut self.hosts[host];
        let Some(mut standstill) = state.take_standstill() else { return };
        let (now, machine, mut outputs) =
            (state.clock.read(self.now).monotonic, &mut SimulatedMachine(state), Vec::new());
        let stepped = catch_unwind(AssertUnwindSafe(|| match input {
            Some(input) => standstill.handle(now, input, machine, &mut outputs),
            None => standstill.on_written(now, machine, &mut outputs),
        }));
        if let Err(panic) = stepped {
            return self.node_panicked(hooks, host, &panic_message(&*panic));
        }
        let (operations, next_start) = (standstill.take_operations(), standstill.next_start());
        state.put_standstill(standstill);
        outputs.into_iter().for_each(|output| self.execute_in_standstill(hooks, host, output));
        let state = &mut self.hosts[host];
        state.arm_timer(&mut self.queue, self.now);
        let State::Booting(boot) = &mut state.state else { return };
        if let Some(start) = &mut state.damaged_start {
            let moves_point = |op: &FileOp| matches!(op, FileOp::Rename { to: FileName::RecoveryPoint, .. });
            start.has_claimed_proof |= operations.iter().any(moves_point);
        }
        if !operations.is_empty() {
            boot.format = operations.into();
            self.boot_step(hooks, host);
        } else if let Some(at_hole) = next_start {
            state.at_hole = at_hole;
            self.decide_start(hooks, host);
        }
    }

    fn execute_in_standstill(&mut self, hooks: &mut impl Hooks, host: HostId, output: Output) {
        match output {
            _ if !self.hosts[host].stands_still() => {}
            Output::Connect { connection, endpoint, .. } => {
                let acceptor = self.hosts.acceptor_for_node(&self.plan, host, &endpoint);
                self.connect(host, connection, acceptor);
            }
            Output::Frame { connection, frame } => {
                let packet = self.monitor.on_outsider_frame(view_of!(self), host, connection, frame.into_payload());
                self.network.send(context!(self), host, connection, packet);
            }
            Output::Close { connection } => self.network.close(context!(self), host, connection),
            Output::Waits(wait) => self.node_waits(hooks, host, &wait),
            _ => {}
        }
    }

    /// A start goes on. It closes the connections of its standstill, if it had one.
    pub(super) fn end_standstill(&mut self, host: HostId) {
        let state = &mut self.hosts[host];
        state.at_hole = AtHole::default();
        if state.take_standstill().is_some() {
            state.timer = None;
            self.network.host_down(context!(self), host, HostState::Down);
            self.monitor.forget_process(host);
        }
    }

    /// Shows the judge an operation of a repair for which the disk has no room.
    pub(super) fn check_room(&mut self, host: HostId, op: &FileOp) {
        if let (Some(capacity_bytes), &FileOp::Write { file, .. }) = (self.hosts[host].exceeded_capacity(op), op) {
            self.show(Some(host), ObservedEvent::Damage(DamageEvent::FillsDisk { file, capacity_bytes }));
        }
    }

    /// A running node has written intact bytes over its damage.
    pub(super) fn follow_patch(&mut self, host: HostId, op: &FileOp) {
        self.hosts[host].follow_harms(op);
        self.monitor.record_file_op(view_of!(self), host, op, false);
    }

    pub(super) fn note_repaired(&mut self, host: HostId, base: Offset) {
        self.count_repair(RepairMark::WhileRunning);
        self.record_state(host, || event::State::Remark { words: format!("has repaired {}", FileName::Segment(base)) });
    }

    /// Stops a running node that can repair its log only in a start.
    pub(super) fn restart_if_asked(&mut self, hooks: &mut impl Hooks, host: HostId) {
        let state = &mut self.hosts[host];
        let State::Up(node) = &mut state.state else { return };
        let Some(offset) = node.take_next_start() else { return };
        if std::mem::replace(&mut state.at_hole, AtHole::StandStill { reads_from: Some(offset) }) == AtHole::default() {
            self.count_repair(RepairMark::Restarted);
            self.record_state(host, || event::State::Remark { words: "starts again, to repair its log".into() });
            self.shut_down(hooks, host, STOP_WITHIN, PlannedRestart::Drawn);
        }
    }

    pub(super) fn count_repair(&mut self, mark: RepairMark) {
        self.monitor.coverage_mut().count_situation(Situation::Repair(mark));
    }
}

impl Host {
    fn take_standstill(&mut self) -> Option<Standstill> {
        if let State::Booting(boot) = &mut self.state { boot.standstill.take() } else { None }
    }

    fn put_standstill(&mut self, standstill: Standstill) {
        if let State::Booting(boot) = &mut self.state {
            boot.standstill = Some(standstill);
        }
    }
}

/// The time that the server gives its node to stop.
const STOP_WITHIN: Duration = Duration::from_secs(5);
