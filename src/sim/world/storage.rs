//! Disk operations: one after another, with syncs that are slow or fail, and reads.

use std::time::Duration;

use crate::check::Evidence;
use crate::check::{Damage, IdleReason};
use crate::digest::Digest;
use crate::log::{DiskSeq, FileName, FileOp, FileRange, LoadId, QueuedOp};
use crate::node::Input;
use crate::scenario::Fault;
use crate::sim::HostId;
use crate::sim::drivers::ending::limits::{SLOW_READ, delay_max};
use crate::sim::hosts::Deferred;
use crate::sim::monitor::audit::TRUNCATIONS_BETWEEN_AUDITS;
use crate::sim::monitor::run_digest::EventClass;
use crate::sim::world::{ScheduledEvent, World};
use crate::trace::{EventKind, phrase};

impl World<'_> {
    pub(crate) fn kick_disk(&mut self, host: HostId) {
        let state = &mut self.hosts[host];
        if state.disk.current.is_some() || state.is_paused {
            return;
        }
        let Some(next) = state.disk.queue.next() else { return };
        let takes = self.disk_takes(host, &next.op);
        if is_sync(&next.op) {
            self.sync_begins(host, takes);
        }
        let state = &mut self.hosts[host];
        state.disk.current = Some(next);
        state.disk_due = self.now + takes;
        let incarnation = state.incarnation;
        self.queue.push(self.now + takes, ScheduledEvent::Disk { host, incarnation });
    }

    /// The duration of a disk operation.
    pub(crate) fn disk_takes(&mut self, host: HostId, op: &FileOp) -> Duration {
        let (least, most) = self.plan.settings.sync;
        let is_calm = self.ending.settle.has_begun();
        let slow = u64::from(self.plan.faults.get(&Fault::SlowSync).copied().unwrap_or(0));
        let stream = &mut self.hosts[host].stream;
        let takes = match op {
            FileOp::Sync { .. } | FileOp::SyncDirectory(_) => {
                let mut takes = stream.between(least.as_nanos() as u64, most.as_nanos() as u64);
                if is_calm {
                    // After the faults syncs are fast, so that an election that waits for several of them can succeed.
                    takes = takes.min(delay_max(&self.plan.settings).as_nanos() as u64);
                }
                if slow > 0
                    && !is_calm
                    && let Some(more) = stream.maybe((slow, 40), 5_000_000, 400_000_000)
                {
                    takes += more;
                    let what = || format!("a sync of n{} takes {:?}", host.0, Duration::from_nanos(takes));
                    self.faults.counts.add_described(Fault::SlowSync, what);
                }
                takes + self.impairment_slows_sync(host)
            }
            _ => stream.between(2_000, 20_000),
        };
        Duration::from_nanos(takes)
    }

    pub(crate) fn disk_done(&mut self, host: HostId, incarnation: u32) {
        let state = &mut self.hosts[host];
        // A sync that ended early, with its fault, still has the event of its planned end in the queue.
        if state.incarnation != incarnation || self.now < state.disk_due {
            return;
        }
        if state.is_paused {
            return state.waiting.push_back(Deferred::Disk);
        }
        let Some(QueuedOp { op, completes }) = state.disk.current.take() else { return };
        if let (Some(_), Some(seq)) = (&state.disk.files.tree, completes) {
            return self.tree_sync_done(host, &op, seq);
        }
        if self.stops_before(host, &op) || self.impairment_fails(host, &op) {
            return;
        }
        if self.sync_fails(host, &op) {
            self.fail_sync(host);
            self.stopped_gracefully(host);
            return;
        }
        self.recorder.caused_by(self.hosts[host].disk.cause());
        let was_damaged = self.hosts[host].marks.damage != Damage::None;
        let state = &mut self.hosts[host];
        state.has_cut_log |= cuts_log(&op) && !state.disk.is_cleaning(&op);
        self.carry_out(host, &op);
        match completes {
            Some(seq) => {
                let state = &mut self.hosts[host];
                state.disk.complete(seq);
                state.marks.complete(&state.disk);
                let has_recovered = was_damaged && state.marks.damage == Damage::None;
                let has_cut_log = std::mem::take(&mut state.has_cut_log);
                if has_cut_log || has_recovered {
                    // A node that has made up for its losses must not find them again when it starts.
                    self.maybe_audit(host, if has_recovered { 1 } else { TRUNCATIONS_BETWEEN_AUDITS });
                }
                self.node_step(host, Input::DiskDone { seq });
                // The judge sees the files now, because later appends would overwrite the mistakes of a truncation or a recovery.
                // Operation 1 is the sync of the recovered log.
                if has_cut_log || (seq == DiskSeq(1) && self.observers.audits.chance(1, STARTS_BETWEEN_LOOKS)) {
                    self.maybe_show_files_of(host, IdleReason::Calm);
                }
            }
            None => self.kick_disk(host),
        }
    }

    /// Shows the judge a node's files. The larger they are, the more of these chances pass, so that the cost of each is bounded.
    pub(crate) fn maybe_show_files_of(&mut self, host: HostId, rest: IdleReason) {
        let bytes: u64 = self.hosts[host].disk.listing().iter().map(|(_, length)| length).sum();
        let allowed = &mut self.hosts[host].look_bytes;
        *allowed += LOOK_BYTES;
        if *allowed >= bytes {
            *allowed = 0;
            self.show_files_of(host, rest);
        }
    }

    pub(crate) fn carry_out(&mut self, host: HostId, op: &FileOp) {
        self.show_file_operation(host, op);
        self.follow_skipped_damage(host, op);
        let state = &mut self.hosts[host];
        self.observers.coverage.carries_out(op, &state.disk);
        let remark = if self.recorder.is_on() && state.disk.is_cleaning(op) { phrase::BELOW_SNAPSHOT } else { "" };
        match (op, state.foreign_mut().and_then(|node| node.background_syncs.next_covers())) {
            (&FileOp::Sync { file }, Some(bytes)) => state.disk.sync_first(bytes, file),
            _ => state.disk.carry_out(op),
        }
        state.marks.follow(op, &state.disk);
        let committed = self.run_judge.judge().ledger().committed();
        state.marks.follow_snapshots(&state.disk, committed);
        state.marks.share(committed);
        self.record_file_op(host, op, remark);
        self.follow_entries(host, op);
        self.record_log(host);
        self.show_snapshot_files(host);
        self.follow_segment_syncs(host, op);
        self.maybe_audit_after(host, op);
    }

    /// Adds an operation to the digest and the trace.
    #[inline]
    pub(crate) fn record_file_op(&mut self, host: HostId, op: &FileOp, remark: &str) {
        self.digest.mark(self.now, u64::from(host.0), EventClass::FileOperation, op_digest(op));
        let place = self.hosts.place(host);
        let (foreign_nodes, recorder) = (&self.foreign_nodes, &mut self.recorder);
        let what = || match op {
            FileOp::SyncDirectory(_) if !foreign_nodes.evidence.has(Evidence::FILES) => phrase::SYNC_NAMES.to_owned(),
            _ => phrase::file_op(op, |file| foreign_nodes.path(host, file)),
        };
        recorder.begin(self.now, place, || EventKind::Disk { what: what() + remark });
    }

    pub(crate) fn sync_fails(&mut self, host: HostId, op: &FileOp) -> bool {
        let strength = u64::from(self.plan.faults.get(&Fault::FailedSync).copied().unwrap_or(0));
        if strength == 0 || !is_sync(op) || self.ending.settle.has_begun() {
            return false;
        }
        self.hosts[host].stream.chance(strength, 3_000)
    }

    /// A sync failed: its data must be considered lost, and the node stops (R9).
    pub(crate) fn fail_sync(&mut self, host: HostId) {
        self.faults.counts.add(Fault::FailedSync);
        self.recorder.fault(self.now, Some(Fault::FailedSync), || format!("sync fails on n{}", host.0));
        self.power_off(host);
    }

    /// Begins a read. A slow one may take its bytes at once, so that they are outdated when the node gets them.
    pub(crate) fn begin_load(&mut self, host: HostId, load: LoadId, range: FileRange) {
        let (least, most) = self.plan.settings.read;
        let state = &mut self.hosts[host];
        let number = state.loads.begin(load, range);
        let drawn = Duration::from_nanos(state.stream.between(least.as_nanos() as u64, most.as_nanos() as u64));
        let takes = match () {
            () if self.ending.drills.reads_slowly => SLOW_READ,
            () if self.ending.settle.has_begun() => drawn.min(FAST_READ),
            () => drawn,
        };
        if takes > FAST_READ {
            self.ending.settle.read_until = self.ending.settle.read_until.max(self.now + takes);
            if state.stream.chance(1, 2) {
                state.loads.fill(number, state.load(range));
            }
        }
        let incarnation = state.incarnation;
        self.queue.push(self.now + takes, ScheduledEvent::Load { host, incarnation, load: number });
    }

    pub(crate) fn load_done(&mut self, host: HostId, incarnation: u32, load: u32) {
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
        self.digest.mark(self.now, u64::from(host.0), EventClass::Load, range.at);
        self.node_step(host, Input::Loaded { load, bytes });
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

/// An operation's part of the digest.
fn op_digest(op: &FileOp) -> u64 {
    let mut digest = Digest::new();
    match op {
        FileOp::Write { file, at, bytes } => {
            digest.word(file_word(*file));
            digest.word(*at);
            digest.word(u64::from(bytes.iter().fold(0, |crc, part| crc32c::crc32c_append(crc, part))));
        }
        FileOp::Preallocate { file, length } | FileOp::Truncate { file, length } => {
            digest.word(file_word(*file));
            digest.word(*length);
        }
        FileOp::Sync { file } | FileOp::Remove { file } => digest.word(file_word(*file)),
        FileOp::SyncDirectory(directory) => digest.word(*directory as u64),
        FileOp::Rename { from, to } => {
            digest.word(file_word(*from));
            digest.word(file_word(*to));
        }
    }
    digest.value()
}

fn file_word(file: FileName) -> u64 {
    match file {
        FileName::Segment(base) => base.0 << 4 | 1,
        FileName::Index(base) => base.0 << 4 | 2,
        FileName::TimeIndex(base) => base.0 << 4 | 3,
        FileName::Temporary(replaced) => (replaced as u64) << 4 | 4,
        FileName::MetaProperties => 5,
        FileName::RecoveryPoint => 6,
        FileName::PartitionMetadata => 7,
        FileName::QuorumState => 8,
        FileName::Recovering => 9,
        FileName::LeaderEpochCheckpoint => 10,
        FileName::Snapshot(id) => id.end.0 << 4 | 11,
        FileName::Numbered(number) => u64::from(number) << 4 | 12,
    }
}

/// The longest read after the faults, and by default.
pub(crate) const FAST_READ: Duration = Duration::from_micros(200);

/// The judge sees a node's files after one start in this many, because it must read all of them.
const STARTS_BETWEEN_LOOKS: u64 = 2;

/// Files up to this size are shown at every chance.
const LOOK_BYTES: u64 = 256 << 10;
