//! The judge's own replay of the committed log, against which it holds every snapshot.
//!
//! The committed batches are copied from the disks before any node can remove them: when a snapshot gets its name.

use std::collections::BTreeMap;
use std::rc::Rc;
use std::time::Duration;

use crate::check::event::{ObservedEvent, StoredBytes};
use crate::check::files::Files;
use crate::check::{BatchMark, Damage, MarkLog};
use crate::ids::Offset;
use crate::log::snapshot::Snapshot;
use crate::log::{Cleanup, Discarded, FileName, SnapshotId};
use crate::node::applied::AppliedState;
use crate::plant::Plants;
use crate::raft::SnapshotNote;
use crate::record::RecordBatch;
use crate::scenario::drawn::Plan;
use crate::sim::HostId;
use crate::sim::hosts::Host;
use crate::sim::hosts::config::machine_kind;
use crate::sim::limits::fetch_timeout_max;
use crate::sim::monitor::marks::Finding;
use crate::sim::monitor::run_judge::RunJudge;
use crate::sim::monitor::{ClusterView, Monitor};
use crate::time::Timestamp;

#[derive(Debug, Default)]
pub(crate) struct Replay {
    batches: Vec<RecordBatch>,
    /// The state and the machine's digest at each offset that was asked for.
    states: BTreeMap<Offset, (Rc<Snapshot>, u64)>,
}

impl Replay {
    /// Copies the committed batches that are new, as far as any disk has them.
    fn copy(&mut self, committed: &MarkLog, hosts: &[Host]) {
        for mark in committed.iter_from(self.batches.len()) {
            let read = |host: &Host| host.marks.batch(host.marked_disk(), host.marks.view().log.find(mark.base)?);
            let Some(batch) = hosts.iter().filter_map(read).find(|batch| BatchMark::of(batch) == *mark) else { return };
            self.batches.push(batch);
        }
    }

    /// The state after the batches below `end`; `None` unless a committed batch ends there.
    fn state_at(&mut self, end: Offset, plan: &Plan) -> Option<&(Rc<Snapshot>, u64)> {
        if !self.states.contains_key(&end) {
            let last = self.batches.binary_search_by_key(&end, RecordBatch::end).ok()?;
            let mut state = AppliedState::new(machine_kind(plan), plan.settings.producers_max, Plants::NONE);
            let mut first = 0;
            if let Some((from, (earlier, _))) = self.states.range(..end).next_back() {
                state.restore(earlier);
                first = self.batches.partition_point(|batch| batch.end() <= *from);
            }
            self.batches[first..=last].iter().for_each(|batch| state.apply(batch, &mut Vec::new()));
            let id = SnapshotId { end, epoch: self.batches[last].leader_epoch() };
            self.states.insert(end, (Rc::new(state.snapshot(id, Timestamp(0))), state.digest()));
        }
        self.states.get(&end)
    }
}

impl Monitor {
    /// The committed log from offset 0 on, also the part that every node has removed.
    fn committed_batches(&mut self, cluster: &ClusterView<'_>) -> &[RecordBatch] {
        self.replay.copy(self.run_judge.ledger().committed(), cluster.hosts);
        &self.replay.batches
    }

    fn replayed(&mut self, cluster: &ClusterView<'_>, end: Offset) -> Option<(Rc<Snapshot>, u64)> {
        self.committed_batches(cluster);
        self.replay.state_at(end, cluster.plan).cloned()
    }

    /// Shows the judge what has changed about the snapshots in a node's files.
    pub(crate) fn show_findings(&mut self, cluster: &ClusterView<'_>, host: HostId, findings: Vec<Finding>) {
        for finding in findings {
            let replayed;
            let what = match finding {
                Finding::Named(id, ref content) => {
                    replayed = self.replayed(cluster, id.end).map(|(state, _)| state);
                    ObservedEvent::SnapshotNamed { id, content: content.as_deref(), replayed: replayed.as_deref() }
                }
                // A node that has lost its snapshot removes its log.
                Finding::Start { .. } if cluster.hosts[host].marks.damage != Damage::None => continue,
                Finding::Start { start, covered } => ObservedEvent::LogStart { start, covered },
                Finding::Hole { end, next } => ObservedEvent::Hole { end, next },
            };
            self.run_judge.show(cluster, Some(host), what);
        }
    }

    /// Shows the judge a note of any core.
    pub(crate) fn show_snapshot_note(&mut self, cluster: &ClusterView<'_>, host: HostId, note: &SnapshotNote) {
        let stored;
        let state = match *note {
            SnapshotNote::Restored { id, machine } => {
                let replayed = self.replayed(cluster, id.end).map(|(_, digest)| digest);
                Some(ObservedEvent::Restored { id, machine, replayed })
            }
            SnapshotNote::Cleaned { start } if cluster.snapshots.cleanup == Cleanup::Keep => {
                Some(ObservedEvent::KeptLogCleaned { start })
            }
            SnapshotNote::Saved { .. } => {
                stored = stored_bytes(cluster, host);
                stored.as_ref().map(ObservedEvent::Stored)
            }
            _ => None,
        };
        for what in state.into_iter().chain([ObservedEvent::SnapshotNoted(note)]) {
            self.run_judge.show(cluster, Some(host), what);
        }
    }
}

impl RunJudge {
    /// Shows the judge a recovery's result: the start of the log, and damage that no fault has caused.
    pub(crate) fn show_recovery(
        &mut self,
        cluster: &ClusterView<'_>,
        host: HostId,
        start: Offset,
        discarded: &[Discarded],
    ) {
        let marks = &cluster.hosts[host].marks;
        let is_unexplained = |discarded: &&Discarded| discarded.is_damaged && !marks.explains_damage(discarded.file);
        let damaged = discarded.iter().find(is_unexplained).map(ObservedEvent::Discarded);
        let start = (start > Offset::ZERO).then(|| ObservedEvent::LogStart { start, covered: marks.covered() });
        for what in damaged.into_iter().chain(start) {
            self.show(cluster, Some(host), what);
        }
    }
}

fn stored_bytes(cluster: &ClusterView<'_>, host: HostId) -> Option<StoredBytes> {
    let (state, settings) = (&cluster.hosts[host], cluster.snapshots);
    let node = state.node()?;
    let covered = state.marks.covered();
    let (mut snapshots, mut bytes, mut segment_bytes) = (Vec::new(), 0, 0);
    for (file, length) in state.disk.listing() {
        match file {
            FileName::Snapshot(id) if id != SnapshotId::BOOTSTRAP => {
                snapshots.push(id);
                bytes += length;
            }
            // Only the segments before this one are certainly not truncated, and have no reserved space.
            FileName::Segment(base) if base <= covered => bytes += std::mem::replace(&mut segment_bytes, length),
            _ => {}
        }
    }
    let now = state.clock.read(cluster.now);
    let age_ms = |id: &SnapshotId| Some(now.wall.0 - state.disk.written(*id)?.0);
    let is_expired = |most: Duration| snapshots.get(1).and_then(age_ms) > Some(most.as_millis() as i64);
    Some(StoredBytes {
        is_second_expired: settings.retention.is_some_and(is_expired),
        snapshots,
        start: state.disk.log_start(),
        bytes,
        bytes_max: settings.retention_bytes.filter(|_| settings.cleanup == Cleanup::Delete),
        now: now.monotonic,
        needed_until: node.replica().snapshot_requested_at().map(|at| at + 2 * fetch_timeout_max(cluster.plan)),
    })
}
