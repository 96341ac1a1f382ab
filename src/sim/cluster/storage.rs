//! Disk operations: one after another, with syncs that are slow or fail, and reads.

use std::time::Duration;

use crate::check::{Damage, IdleReason};
use crate::log::{DiskSeq, FileName, FileOp, FileRange, LoadId, QueuedOp};
use crate::node::Input;
use crate::plant::{Plant, Plants};
use crate::scenario::Fault;
use crate::sim::HostId;
use crate::sim::cluster::cluster::view_of;
use crate::sim::cluster::faults::{Effect, Source};
use crate::sim::cluster::{Cluster, Hooks, NodeEvent};
use crate::sim::hosts::{Deferred, Host};
use crate::sim::limits::{SLOW_READ, delay_max};
use crate::sim::monitor::audit::{TRUNCATIONS_BETWEEN_AUDITS, audited_once_in};
use crate::sim::monitor::coverage::Situation;
use crate::sim::scheduled::ClusterEvent;
use crate::trace::event::{Act, Deed};

impl Cluster<'_> {
    pub(super) fn kick_disk(&mut self, hooks: &mut impl Hooks, host: HostId) {
        let state = &mut self.hosts[host];
        if state.disk.current.is_some() || state.is_paused {
            return;
        }
        let Some(next) = state.next_file_op() else { return };
        let takes = self.disk_takes(host, &next.op);
        if is_sync(&next.op) {
            self.note_delay(host, takes);
            hooks.on_node_event(self, host, NodeEvent::SyncBegins { takes });
        }
        let state = &mut self.hosts[host];
        state.disk.current = Some(next);
        state.disk_due = self.now + takes;
        let incarnation = state.incarnation;
        self.queue.schedule(self.now + takes, ClusterEvent::Disk { host, incarnation });
    }

    /// The duration of a disk operation.
    pub(super) fn disk_takes(&mut self, host: HostId, op: &FileOp) -> Duration {
        let (least, most) = self.plan.settings.sync;
        let is_calm = self.is_healed();
        let slow = u64::from(self.plan.faults.get(&Fault::SlowSync).copied().unwrap_or(0));
        let stream = &mut self.hosts[host].stream;
        let takes = match op {
            FileOp::Sync { .. } | FileOp::SyncDirectory(_) => {
                let mut takes = stream.between(least.as_nanos() as u64, most.as_nanos() as u64);
                if is_calm {
                    // After the faults syncs are fast, so that an election that waits for several of them can succeed.
                    takes = takes.min(delay_max(&self.plan.shortest_settings()).as_nanos() as u64);
                }
                if slow > 0
                    && !is_calm
                    && let Some(more) = stream.maybe((slow, 40), 5_000_000, 400_000_000)
                {
                    takes += more;
                    let what = || Act::of(Deed::SyncTakes { node: host.0, takes: Duration::from_nanos(takes) });
                    self.faults.counts.add_described(Fault::SlowSync, what);
                }
                takes + self.impairment_slows_sync(host) + self.book_disk(host, 0).as_nanos() as u64
            }
            _ => stream.between(2_000, 20_000),
        };
        Duration::from_nanos(takes)
    }

    /// Lets a disk with a limited bandwidth move these bytes after all earlier ones. Returns the time until it has moved them. A write
    /// does not wait for that, but the next sync and the next read do.
    pub(super) fn book_disk(&mut self, host: HostId, bytes: u64) -> Duration {
        let Some(bandwidth) = self.disk_bandwidth else { return Duration::ZERO };
        let busy_until = &mut self.hosts[host].disk.busy_until;
        *busy_until = self.now.max(*busy_until) + bandwidth.time_for(bytes);
        busy_until.since(self.now)
    }

    pub(super) fn disk_done(&mut self, hooks: &mut impl Hooks, host: HostId, incarnation: u32) {
        let state = &mut self.hosts[host];
        // A sync that ended early, with its fault, still has the event of its planned end in the queue.
        if state.incarnation != incarnation || self.now < state.disk_due {
            return;
        }
        if state.is_paused {
            return state.waiting.push_back(Deferred::Disk);
        }
        let Some(QueuedOp { op, completes }) = state.disk.current.take() else { return };
        if let (Some(_), Some(seq)) = (&state.disk.tree, completes) {
            return self.tree_sync_done(hooks, host, &op, seq);
        }
        if !self.admits_file_op(host, &op) {
            return;
        }
        if self.stops_before(hooks, host, &op) || self.impairment_fails(hooks, host, &op) {
            return;
        }
        if self.sync_fails(host, &op) {
            return self.inject(hooks, Source::Machine, Effect::FailSync { host });
        }
        self.monitor.caused_by(self.hosts[host].disk.cause());
        let was_damaged = self.hosts[host].marks.damage != Damage::None;
        let state = &mut self.hosts[host];
        state.has_cut_log |= cuts_log(&op) && !state.disk.is_cleaning(&op);
        self.carry_out(hooks, host, &op);
        match completes {
            Some(seq) => {
                let state = &mut self.hosts[host];
                state.disk.complete(seq);
                state.marks.complete(&state.disk, &state.background);
                state.synced_ends.note(state.clock.read(self.now).monotonic, state.marks.view().durable_end());
                let has_recovered = was_damaged && state.marks.damage == Damage::None;
                let has_cut_log = std::mem::take(&mut state.has_cut_log);
                if has_cut_log && !state.planted_raise.is_empty() {
                    state.background.push(std::mem::take(&mut state.planted_raise));
                }
                if has_cut_log || has_recovered {
                    // A node that has made up for its losses must not find them again when it starts.
                    self.maybe_audit(hooks, host, if has_recovered { 1 } else { TRUNCATIONS_BETWEEN_AUDITS });
                }
                self.node_step(hooks, host, Input::DiskDone { seq });
                // The judge sees the files now, because later appends would overwrite the mistakes of a truncation or a recovery.
                // Operation 1 is the sync of the recovered log.
                if has_cut_log {
                    self.monitor.maybe_show_files_of(view_of!(self), host, IdleReason::Calm);
                } else if seq == DiskSeq(1) {
                    self.monitor.maybe_show_recovered_files(view_of!(self), host);
                }
            }
            None => self.kick_disk(hooks, host),
        }
    }

    pub(super) fn carry_out(&mut self, hooks: &mut impl Hooks, host: HostId, op: &FileOp) {
        if let FileOp::Write { bytes, .. } = op {
            self.book_disk(host, bytes.iter().map(|part| part.len() as u64).sum());
        }
        let state = &mut self.hosts[host];
        if state.is_patch(op) {
            return self.follow_patch(host, op);
        }
        if state.damaged_start.is_some() {
            state.disk.carry_out(op);
            state.follow_harms(op);
            return self.monitor.record_file_op(view_of!(self), host, op, false);
        }
        self.monitor.run_judge_mut().show_file_operation(view_of!(self), host, op);
        let state = &mut self.hosts[host];
        self.monitor.coverage_mut().count_situation(Situation::FileOperation(op, &state.disk));
        let is_cleaning = self.monitor.recorder().is_on() && state.disk.is_cleaning(op);
        match (op, state.foreign_mut().and_then(|node| node.disk.background_syncs.next_covers())) {
            (&FileOp::Sync { file }, Some(bytes)) => state.disk.sync_first(bytes, file),
            _ => state.disk.carry_out(op),
        }
        state.marks.follow(op, &state.disk);
        let committed = self.monitor.ledger().committed();
        state.marks.follow_snapshots(&state.disk, committed);
        state.marks.share(committed);
        self.hosts[host].follow_damage(op);
        self.monitor.record_file_op(view_of!(self), host, op, is_cleaning);
        self.follow_entries(host, op);
        self.monitor.record_log(view_of!(self), host);
        self.show_snapshot_files(host);
        self.monitor.follow_segment_syncs(view_of!(self), host, op);
        if let Some(once_in) = audited_once_in(&self.plan, &self.hosts[host], op) {
            self.maybe_audit(hooks, host, once_in);
        }
    }

    /// Returns whether a fault ends the process before this operation. Every operation passes here once, just before it is
    /// carried out.
    pub(super) fn stops_before(&mut self, hooks: &mut impl Hooks, host: HostId, op: &FileOp) -> bool {
        self.follow_task(host, op);
        hooks.stops_before(self, host, op, None)
    }

    pub(super) fn sync_fails(&mut self, host: HostId, op: &FileOp) -> bool {
        let strength = u64::from(self.plan.faults.get(&Fault::FailedSync).copied().unwrap_or(0));
        if strength == 0 || !is_sync(op) || self.is_healed() {
            return false;
        }
        self.hosts[host].stream.chance(strength, 3_000)
    }

    /// Begins a read. A slow one may take its bytes at once, so that they are outdated when the node gets them.
    pub(super) fn begin_load(&mut self, host: HostId, load: LoadId, range: FileRange) {
        let (least, most) = self.plan.settings.read;
        let state = &mut self.hosts[host];
        let number = state.loads.begin(load, range);
        let drawn = Duration::from_nanos(state.stream.between(least.as_nanos() as u64, most.as_nanos() as u64));
        let takes = match () {
            // A node searches for damage all the time, so the cluster must not wait for these reads.
            () if state.is_verifying(load) => drawn.min(FAST_READ),
            () if self.faults.reads_slowly => SLOW_READ,
            () if self.faults.healed_at.is_some() => drawn.min(FAST_READ),
            () => drawn,
        };
        if takes > FAST_READ {
            self.faults.slow_reads_until = self.faults.slow_reads_until.max(self.now + takes);
            if state.stream.chance(1, 2) {
                state.loads.fill(number, state.load(range));
            }
        }
        let incarnation = state.incarnation;
        let transfer = if state.is_verifying(load) { Duration::ZERO } else { self.book_disk(host, range.length) };
        if !transfer.is_zero() {
            self.faults.slow_reads_until = self.faults.slow_reads_until.max(self.now + takes + transfer);
        }
        self.queue.schedule(self.now + takes + transfer, ClusterEvent::Load { host, incarnation, load: number });
    }

    pub(super) fn load_done(&mut self, hooks: &mut impl Hooks, host: HostId, incarnation: u32, load: u32) {
        let state = &mut self.hosts[host];
        if state.incarnation != incarnation {
            return;
        }
        if state.is_paused {
            return state.waiting.push_back(Deferred::Load(load));
        }
        let early = state.loads.take_early(load);
        let (load, range) = state.loads.end(load);
        let bytes = early.unwrap_or_else(|| state.load(range));
        self.monitor.digest_mut().on_loaded(self.now, host, range.at);
        self.node_step(hooks, host, Input::Loaded { load, bytes });
    }
}

impl Host {
    /// Adds a raise of the recovery point. The plant carries it out again after the next truncation, as if it had been late.
    pub(super) fn raise_recovery_point(&mut self, raise: Vec<FileOp>, plants: Plants) {
        if plants.contains(Plant::RaiseOvertakesLowering) {
            self.planted_raise.clone_from(&raise);
        }
        self.background.push(raise);
    }
}

/// Whether an operation shortens a segment or removes one.
fn cuts_log(op: &FileOp) -> bool {
    matches!(op, FileOp::Truncate { file: FileName::Segment(_), .. } | FileOp::Remove { file: FileName::Segment(_) })
}

/// Whether an operation makes something durable.
pub(crate) fn is_sync(op: &FileOp) -> bool {
    matches!(op, FileOp::Sync { .. } | FileOp::SyncDirectory(_))
}

/// The longest read after the faults, and by default.
pub(crate) const FAST_READ: Duration = Duration::from_micros(200);
