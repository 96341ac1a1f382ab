//! The intact copies of batches and snapshots on the damaged disks of a quorum.

use std::ops::Range;

use crate::check::{BatchMark, MarkLog};
use crate::ids::Offset;
use crate::log::FileName;
use crate::sim::hosts::Host;
use crate::sim::hosts::hidden_damage::{Harm, HarmKind};

impl Host {
    /// Whether this disk has the batch, durably and without damage.
    pub(crate) fn has_intact(&self, batch: &BatchMark) -> bool {
        let view = self.marks.view();
        let found = view.log.find(batch.base).filter(|&index| view.log[index] == *batch && index < view.durable);
        let Some(index) = found.filter(|&index| index >= self.marks.cleaned()) else { return false };
        let (segment, from, to) = self.marks.place(index);
        // A node that has lost its vote may cut its log at the first hole.
        let is_cut_off = |harm: &Harm| {
            let is_before =
                matches!(harm.file, FileName::Segment(base) if (base, harm.lost_bytes().start) < (segment, to));
            is_before && self.hidden_damage.may_cost_vote
        };
        !self.marked_harms().iter().any(|harm| hits(harm, segment, from..to) || is_cut_off(harm))
    }

    /// The batches of its log that are damaged.
    pub(crate) fn damaged_batches(&self) -> impl Iterator<Item = BatchMark> {
        let log = self.marks.view().log;
        let has_damage = self.marked_harms().iter().any(|harm| matches!(harm.file, FileName::Segment(_)));
        let indexes = if has_damage { self.marks.cleaned()..self.marks.view().durable } else { 0..0 };
        indexes.map(move |index| log[index]).filter(|batch| !self.has_intact(batch))
    }

    /// The end of its newest intact snapshot; 0 without one.
    pub(crate) fn intact_snapshot_end(&self) -> Offset {
        let is_intact = |id: &_| self.marked_harms().iter().all(|harm| harm.file != FileName::Snapshot(*id));
        self.marks.valid_snapshots().into_iter().rfind(is_intact).map_or(Offset::ZERO, |id| id.end)
    }

    /// The base offset of its first segment that is not missing.
    pub(crate) fn present_log_start(&self) -> Offset {
        let is_present =
            |file: &&FileName| !self.marked_harms().contains(&Harm { file: **file, kind: HarmKind::Missing });
        let base_of = |file: &FileName| if let FileName::Segment(base) = file { Some(*base) } else { None };
        let first = self.marked_disk().names.keys().filter(is_present).find_map(base_of);
        first.filter(|_| !self.marks.keeps_log).unwrap_or(self.marked_disk().log_start())
    }

    /// Whether the damage may leave the node unable to know what it has acknowledged, or for whom it has voted (R11).
    pub(crate) fn damage_may_cost_vote(&self, committed_end: Offset) -> bool {
        use FileName::{LeaderEpochCheckpoint, MetaProperties, QuorumState, RecoveryPoint};
        let is_harmed = |file| self.harms().iter().any(|harm| harm.file == file);
        // A truncation can make any batch the last one, from the last committed one on.
        let point = committed_end.min(self.disk.durable_recovery_point());
        let first = self.marks.indexes(Offset::ZERO..point).end.saturating_sub(1).max(self.marks.cleaned());
        // Without its epochs, a node cannot always tell whether a peer's batch is the one that it had.
        let has_hole =
            self.harms().iter().any(|harm| matches!(harm.file, FileName::Segment(_) | FileName::Snapshot(_)));
        let may_lack_proof = has_hole && is_harmed(LeaderEpochCheckpoint);
        let may_hide_later = |index: usize| {
            let (segment, from, to) = self.marks.place(index);
            let ends =
                self.harms().iter().filter(|harm| hits(harm, segment, from..to)).map(|harm| harm.lost_bytes().end);
            let Some(end) = ends.max() else { return false };
            let rest = self.disk.content(FileName::Segment(segment)).get(end..to).unwrap_or_default();
            // The peers may have cleaned the batch, so that the node never learns how much of it was damaged.
            !self.marks.keeps_log || rest.iter().all(|byte| *byte == 0)
        };
        [MetaProperties, QuorumState, RecoveryPoint].into_iter().any(is_harmed)
            || may_lack_proof
            || (first..self.marks.view().log.len()).any(may_hide_later)
    }
}

/// Whether these voters have an intact copy of each committed batch that is damaged on any node, or a snapshot in its place.
pub(crate) fn has_all_copies(hosts: &[Host], voters: &[&Host], committed: &MarkLog) -> bool {
    // Every node can begin its log where this one does.
    let start = hosts.iter().map(Host::present_log_start).max().unwrap_or_default();
    let has_snapshot = voters.iter().any(|voter| voter.intact_snapshot_end() >= start);
    let damaged = hosts.iter().flat_map(Host::damaged_batches);
    let mut needed = damaged.filter(|batch| batch.end > start && committed.at(batch.base) == Some(*batch));
    has_snapshot && needed.all(|batch| voters.iter().any(|voter| voter.has_intact(&batch)))
}

fn hits(harm: &Harm, segment: Offset, bytes: Range<usize>) -> bool {
    let lost = harm.lost_bytes();
    harm.file == FileName::Segment(segment) && lost.start < bytes.end && bytes.start < lost.end
}
