//! The snapshots in a node's files, and the batches that they stand for.
//!
//! A valid snapshot with a durable name stands for the committed batches below its end. So the marks of a cleaned log still
//! begin at 0, and only those from the first segment on have a place. If the segments do not continue the snapshot, it has
//! replaced them, and they are not read.
//!
//! Whether a snapshot has the right content is for `snapshots_equal_replay` to judge.

use bytes::Bytes;

use crate::check::{Damage, MarkLog};
use crate::ids::Offset;
use crate::log::snapshot::Snapshot;
use crate::log::{FileName, SnapshotId};
use crate::record::DecodeError;
use crate::sim::disk::{Disk, FileNumber};
use crate::sim::monitor::marks::{Marks, Places};

/// The judge's knowledge of the snapshots on one disk.
#[derive(Debug, Default)]
pub(super) struct SnapshotFiles {
    /// The snapshots with durable names, oldest first, and whether each is valid.
    named: Vec<(SnapshotId, FileNumber, bool)>,
    /// The snapshots whose removal a power loss could still undo.
    removed: Vec<(SnapshotId, FileNumber, bool)>,
    /// The snapshot that stands for batches.
    pub in_force: Option<SnapshotId>,
    /// The segments that are still there, but no longer belong to the log.
    replaced: Vec<FileNumber>,
    /// Whether names have changed in a way that only a new reading can follow.
    pub is_stale: bool,
    findings: Vec<Finding>,
}

/// Something in the files that the judge must see once.
#[derive(Debug)]
pub(crate) enum Finding {
    /// A snapshot has got a durable name.
    Named(SnapshotId, Result<Box<Snapshot>, DecodeError>),
    /// The first segment has this base offset, and the newest snapshot this end.
    Start { start: Offset, covered: Offset },
    /// A recovery has left segments that end at one offset and go on at the other.
    Hole { end: Offset, next: Offset },
}

impl SnapshotFiles {
    /// Whether this segment is no part of the log.
    pub fn is_replaced(&self, file: FileName, disk: &Disk) -> bool {
        !self.replaced.is_empty() && disk.names.get(&file).is_some_and(|number| self.replaced.contains(number))
    }

    /// Reads the snapshots that are new.
    fn list(&mut self, disk: &Disk) {
        let mut before = std::mem::take(&mut self.removed);
        before.append(&mut self.named);
        for (&file, _) in
            disk.names.iter().rev().take_while(|(file, _)| {
                !matches!(file, FileName::Segment(_) | FileName::Index(_) | FileName::TimeIndex(_))
            })
        {
            let FileName::Snapshot(id) = file else { continue };
            // A snapshot that is taken again counts by its earlier file, until the new one has the name durably.
            let Some(&number) = disk.durable_names.get(&file).filter(|_| id.end > Offset::ZERO) else { continue };
            let known = before.iter().find(|known| (known.0, known.1) == (id, number)).map(|known| known.2);
            let is_valid = known.unwrap_or_else(|| {
                let content = Snapshot::parse(id, &Bytes::from(disk.files[number].durable().into_owned()));
                let is_valid = content.is_ok();
                self.findings.push(Finding::Named(id, content.map(Box::new)));
                is_valid
            });
            self.named.insert(0, (id, number, is_valid));
        }
        before.retain(|&(id, number, _)| {
            let file = FileName::Snapshot(id);
            disk.durable_names.get(&file) == Some(&number) && disk.names.get(&file) != Some(&number)
        });
        self.removed = before;
    }

    fn valid(&self) -> impl DoubleEndedIterator<Item = SnapshotId> {
        self.named.iter().filter(|(.., is_valid)| *is_valid).map(|(id, ..)| *id)
    }
}

impl Marks {
    /// The end of the newest valid snapshot with a durable name; 0 without one.
    pub(crate) fn covered(&self) -> Offset {
        self.snapshots.valid().next_back().map_or(Offset::ZERO, |id| id.end)
    }

    /// The valid snapshots with durable names, oldest first.
    pub(crate) fn valid_snapshots(&self) -> Vec<SnapshotId> {
        self.snapshots.valid().collect()
    }

    /// The number of batches, from the first on, that only a snapshot has.
    pub(crate) fn cleaned(&self) -> usize {
        self.places.first
    }

    /// The findings since the last call.
    pub(crate) fn take_findings(&mut self) -> Vec<Finding> {
        std::mem::take(&mut self.snapshots.findings)
    }

    /// Records that a fault has damaged this snapshot.
    pub(crate) fn distrust(&mut self, id: SnapshotId) {
        self.snapshots.named.iter_mut().filter(|known| known.0 == id).for_each(|known| known.2 = false);
    }

    /// Follows the snapshots, after [`Marks::follow`].
    pub(crate) fn follow_snapshots(&mut self, disk: &Disk, committed: &MarkLog) {
        if std::mem::take(&mut self.snapshots.is_stale) {
            let before = self.snapshots.in_force;
            self.find_snapshot(disk, committed);
            match self.snapshots.in_force {
                // A recovery that gives up a log removes its snapshots last. The batches of each go with it.
                left if left < before && disk.last_segment().is_none() => self.reread(disk, committed),
                Some(id) if Some(id) != before && !self.has_last_record(id) => self.read_around(id, disk, committed),
                _ => self.count_covered(),
            }
        }
    }

    /// Follows the removal of a segment if it begins below the snapshot. Returns whether it does.
    pub(super) fn follow_cleaning(&mut self, base: Offset, disk: &Disk) -> bool {
        let (start, covered) = (disk.log_start(), self.covered());
        self.snapshots.replaced.retain(|replaced| segments(disk).any(|(_, number)| number == *replaced));
        if base < start && self.snapshots.replaced.is_empty() {
            // With metadata in order, no power loss keeps this removal and undoes the earlier naming of a snapshot.
            let is_pending = |file: &&FileName| disk.is_ordered() && !disk.durable_names.contains_key(file);
            let end_of = |file: &FileName| if let FileName::Snapshot(id) = file { id.end } else { Offset::ZERO };
            let pending = disk.names.iter().map(|(file, _)| file).filter(is_pending).map(end_of);
            self.snapshots.findings.push(Finding::Start { start, covered: pending.fold(covered, Offset::max) });
            self.snapshots.is_stale |= self.snapshots.in_force.is_none();
        }
        let is_first = self.places.segments.first().is_some_and(|&(_, first)| first == base);
        let end = self.places.segments.get(1).map_or(self.places.len(), |&(next, _)| next);
        let is_cleaned = is_first && (base < start || self.marks[end - 1].end <= covered) && base < covered;
        if is_cleaned {
            self.places.ends.drain(..end - self.places.first);
            self.places.segments.remove(0);
            self.places.first = end;
            self.durable = self.durable.max(end);
        }
        is_cleaned
    }

    /// Finds the snapshot that stands for batches: the newest one that reaches the first segment, and ends with a committed
    /// batch. In a log that kraftbed keeps from 0 on, snapshots only shorten the start of the node.
    pub(super) fn find_snapshot(&mut self, disk: &Disk, committed: &MarkLog) {
        self.snapshots.list(disk);
        let start = disk.log_start();
        let is_committed =
            |id: &SnapshotId| committed.find_end(id.end).is_some_and(|last| committed[last].epoch == id.epoch);
        let newest = self.snapshots.valid().rfind(|id| id.end >= start && is_committed(id));
        self.snapshots.in_force = newest.filter(|_| !self.keeps_log || start > Offset::ZERO);
    }

    /// Reads the segments that continue a snapshot, after the committed batches before them.
    pub(super) fn read_around(&mut self, id: SnapshotId, disk: &Disk, committed: &MarkLog) {
        let segments: Vec<(Offset, FileNumber)> = segments(disk).collect();
        self.snapshots.replaced.clear();
        // After damage in a segment below the snapshot, the log goes on with the next one.
        for (index, &(base, _)) in segments.iter().enumerate().take_while(|(_, (base, _))| *base <= id.end) {
            if base < self.marks.last().map_or(Offset::ZERO, |last| last.end) && index > 0 {
                continue;
            }
            self.begin_at(base, committed);
            for &(next, number) in &segments[index..] {
                // A power loss can undo a truncation. A recovery may still repair that overlap, or is accused of it.
                let overlap = self.marks.iter_from(self.places.first).filter(|mark| mark.base >= next).count();
                self.shorten(self.marks.len() - overlap);
                self.read_valid(next, &disk.files[number].cache);
            }
            self.keep_contiguous(self.places.first.saturating_sub(1));
            self.cut_rotten(base);
            let falls = self.marks.get(self.places.first).is_some_and(|first| first.epoch < id.epoch);
            if self.has_last_record(id) && !(base == id.end && falls) {
                self.snapshots.replaced = segments[..index].iter().map(|&(_, number)| number).collect();
                return self.count_durable_with_snapshot(disk);
            }
        }
        self.begin_at(id.end, committed);
        self.snapshots.replaced = segments.into_iter().map(|(_, number)| number).collect();
    }

    /// Reads a disk that has no snapshot in force from its first segment on. If that begins above 0 after a fault, the log is
    /// lost.
    pub(super) fn forget_snapshot(&mut self, disk: &Disk) {
        let is_lost = self.damage != Damage::None && disk.log_start() > Offset::ZERO;
        self.snapshots.replaced = segments(disk).map(|(_, number)| number).filter(|_| is_lost).collect();
        if self.places.first > 0 {
            self.begin_at(Offset::ZERO, MarkLog::EMPTY);
        }
    }

    /// Notes a hole if another core has recovered and keeps segments that do not lead to those after the snapshot.
    pub(super) fn look_for_hole(&mut self, disk: &Disk) {
        let (replaced, kept): (Vec<_>, Vec<_>) =
            segments(disk).partition(|(_, number)| self.snapshots.replaced.contains(number));
        if let (Some(&(base, number)), Some(&(next, _))) = (replaced.last(), kept.first()) {
            let mut last = Marks::default();
            last.read_valid(base, &disk.files[number].cache);
            self.snapshots.findings.push(Finding::Hole { end: last.marks.last().map_or(base, |mark| mark.end), next });
        }
    }

    fn has_last_record(&self, id: SnapshotId) -> bool {
        self.marks.find_end(id.end).is_some_and(|last| self.marks[last].epoch == id.epoch)
    }

    /// Begins anew with the committed batches below this offset.
    fn begin_at(&mut self, base: Offset, committed: &MarkLog) {
        let first = committed.partition_point(|mark| mark.end <= base);
        self.marks = committed.clone();
        self.marks.truncate(first);
        self.places = Places { first, ..Places::default() };
        (self.durable, self.audited) = (first, 0);
    }

    fn count_durable_with_snapshot(&mut self, disk: &Disk) {
        self.count_covered();
        self.count_durable(disk);
    }

    /// The batches below the snapshot are durable, whether or not their segments are.
    pub(super) fn count_covered(&mut self) {
        let last = self.snapshots.in_force.and_then(|id| self.marks.find_end(id.end));
        self.durable = self.durable.max(last.map_or(0, |last| last + 1));
    }
}

fn segments(disk: &Disk) -> impl Iterator<Item = (Offset, FileNumber)> {
    disk.names
        .iter()
        .filter_map(|(file, number)| if let FileName::Segment(base) = file { Some((*base, *number)) } else { None })
}
