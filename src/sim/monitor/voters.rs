//! Reads the voters of a node from its files and from the writes that it queues, for the judge, and records their changes.

use std::borrow::Cow;

use bytes::Bytes;

use crate::check::MarkLog;
use crate::check::event::ObservedEvent;
use crate::check::{BatchMark, WrittenVoters};
use crate::ids::{Offset, ReplicaKey};
use crate::log::snapshot::Snapshot;
use crate::log::{FileName, FileOp, FileRange, SnapshotId};
use crate::node::output::Output;
use crate::raft::VoterSet;
use crate::record::{BatchHeader, ControlRecord, RecordBatch};
use crate::sim::HostId;
use crate::sim::hosts::Host;
use crate::sim::monitor::run_judge::RunJudge;
use crate::sim::monitor::{ClusterView, Monitor};
use crate::trace::event::{State, Voters};
use crate::trace::{EventKind, Place};

impl Monitor {
    /// Reads the bootstrap checkpoint of a node, before the first look at its process.
    pub(crate) fn read_initial_voters(&mut self, cluster: &ClusterView<'_>, host: HostId) {
        if !cluster.membership.may_change() {
            return;
        }
        self.nodes[host.index()].shown_voters = None;
        let id = SnapshotId::BOOTSTRAP;
        let bytes = cluster.hosts[host].disk.read(FileRange { file: FileName::Snapshot(id), at: 0, length: 1 << 20 });
        let controls = Snapshot::parse(id, &bytes).map(|checkpoint| checkpoint.controls).unwrap_or_default();
        let (voters, level) = voters_in(&controls).map_or_else(
            || (cluster.hosts[host].config(cluster.plan).raft.voters, 0),
            |(_, voters, level)| (voters, level),
        );
        self.run_judge.judge.ledger_mut().enter_initial_voters(host.index(), voters, level);
    }

    /// Records the voters in a node's view if they have changed, after a look at it.
    pub(super) fn record_voters(&mut self, cluster: &ClusterView<'_>, host: HostId) {
        let Some(view) = Some(&cluster.hosts[host]).filter(|_| cluster.membership.may_change()).and_then(Host::view)
        else {
            return;
        };
        let shown = &self.nodes[host.index()].shown_voters;
        if shown.as_ref().is_some_and(|shown| view.voters.keys().eq(shown.iter().copied())) {
            return;
        }
        let offset = self.run_judge.ledger().offset_of(host.index(), view.voters);
        let is_former = |key: ReplicaKey| !key.admits(cluster.hosts.present_key(key));
        let state = || State::Voters {
            voters: Voters { nodes: view.voters.keys().map(|key| key.id.0).collect(), offset },
            former: view.voters.keys().filter(|key| is_former(*key)).map(|key| key.id.0).collect(),
        };
        self.nodes[host.index()].shown_voters = Some(view.voters.keys().collect());
        self.recorder.record(cluster.now, Place::Node(host.0), || EventKind::State(state()));
        if let Some(level) = cluster.hosts[host].node().map(|node| node.replica().kraft_version()) {
            self.run_judge.show(cluster, Some(host), ObservedEvent::KraftVersion(level));
        }
    }
}

impl RunJudge {
    /// Reads the writes of a step of our node, before the judge looks at the node.
    pub(crate) fn read_queued_voters(&mut self, cluster: &ClusterView<'_>, host: HostId, outputs: &[Output]) {
        if !cluster.membership.may_change() {
            return;
        }
        for output in outputs {
            if let Output::File(queued) = output
                && !self.is_patch(&cluster.hosts[host], &queued.op)
            {
                self.read_voters(cluster, host, &queued.op);
            }
        }
    }

    /// Whether a damaged node writes a committed batch of its log again, which changes no voters.
    fn is_patch(&self, host: &Host, op: &FileOp) -> bool {
        let (true, FileOp::Write { file: FileName::Segment(_), bytes, .. }) = (host.has_had_damage, op) else {
            return false;
        };
        let first =
            bytes.first().and_then(|bytes| RecordBatch::parse_from(bytes, 0).ok()).map(|batch| BatchMark::of(&batch));
        let is_in = |log: &MarkLog| first.is_some_and(|first| log.at(first.base) == Some(first));
        is_in(host.marks.view().log) && is_in(self.ledger().committed())
    }

    /// Reads the voter records in an operation that a node of any core queues.
    pub(crate) fn read_voters(&mut self, cluster: &ClusterView<'_>, host: HostId, op: &FileOp) {
        let (true, FileOp::Write { file: FileName::Segment(_), bytes, .. }) = (cluster.membership.may_change(), op)
        else {
            return;
        };
        let bytes = match &bytes[..] {
            [only] => Cow::Borrowed(only),
            parts => Cow::Owned(Bytes::from(parts.concat())),
        };
        let (mut from, mut records, mut at) = (None, Vec::new(), 0);
        for header in BatchHeader::of_valid_batches(&bytes) {
            from.get_or_insert(header.base_offset);
            if header.is_control() {
                records.extend(RecordBatch::parse_from(&bytes, at).ok().and_then(|batch| written(&batch)));
            }
            at += header.batch_bytes();
        }
        let Some(from) = from else { return };
        self.judge.ledger_mut().enter_write(host.index(), from, records);
    }
}

fn written(batch: &RecordBatch) -> Option<WrittenVoters> {
    let controls = ControlRecord::parse_batch(batch).ok()?;
    let (index, voters, kraft_version) = voters_in(&controls)?;
    let (offset, begins_epoch) =
        (Offset(batch.base_offset().0 + index as u64), matches!(controls[0], ControlRecord::LeaderChange { .. }));
    Some(WrittenVoters {
        offset,
        epoch: batch.leader_epoch(),
        batch: BatchMark::of(batch),
        voters,
        joint: None,
        kraft_version,
        begins_epoch,
    })
}

/// The last voter record among these, with its index and the level of `kraft.version`.
fn voters_in(controls: &[ControlRecord]) -> Option<(usize, VoterSet, i16)> {
    let (mut voters, mut level) = (None, 1);
    for (index, control) in controls.iter().enumerate() {
        match control {
            ControlRecord::Voters(records) => voters = Some((index, VoterSet::of_records(records)?)),
            ControlRecord::KRaftVersion(told) => level = *told,
            _ => {}
        }
    }
    voters.map(|(index, voters)| (index, voters, level))
}
