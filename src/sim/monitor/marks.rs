//! The content of a node's log files, followed from the file operations alone.
//!
//! The judge must not rely on the replica. So every write to a segment is parsed here again, header by header, and
//! every sync updates the number of batches that survive any power loss.
//!
//! Until a recovery is over, the log ends at the first gap behind its durable batches: the node may still repair that. Another core
//! need not. So after its recovery all segments are read as they are (`Marks::read_all`).
//!
//! The marks begin at offset 0 also if the log was cleaned: `snapshots` has the batches that a snapshot stands for.
//! If the judge cannot read a core's files, `shown` has what that core says of them.

mod shown;
mod snapshots;

use std::ops::Range;

use crate::check::{BatchMark, Damage, DiskView, DurabilityGap, MarkLog};
use crate::ids::{Epoch, Offset};
use crate::log::file::{Directory, Replaced};
use crate::log::{BackgroundQueue, FileName, FileOp, FileRange, QuorumState};
use crate::record::{BatchHeader, HEADER_BYTES, RecordBatch};
use crate::sim::disk::{Disk, EntryChange};
use crate::sim::monitor::marks::shown::ShownLog;
use crate::sim::monitor::marks::snapshots::SnapshotFiles;

pub(crate) use shown::{Holder, StaleTail};
pub(crate) use snapshots::Finding;

/// The batches of one node's log, where they lie, and how many are durable.
#[derive(Debug, Default)]
pub struct Marks {
    marks: MarkLog,
    places: Places,
    durable: usize,
    /// The number of batches that an audit has read and that have not been truncated or damaged since. All of them are
    /// durable.
    audited: usize,
    quorum: Option<QuorumState>,
    /// The bytes from which `quorum` was read.
    quorum_bytes: Vec<u8>,
    lapse: Option<DurabilityGap>,
    /// The damage by a wipe or rot.
    pub damage: Damage,
    /// The place from which on the bytes are damaged, even if they look like batches.
    rotten: Option<DamagePoint>,
    snapshots: SnapshotFiles,
    /// Whether kraftbed's own node has this disk, and does not clean its log.
    pub(crate) keeps_log: bool,
    /// Whether a fault has damaged files since the last complete recovery. A snapshot may have made up for it.
    pub(crate) has_rot: bool,
    /// Whether the node repairs its files in a start. The marks stay those of the intact files meanwhile.
    pub(crate) is_held: bool,
    /// The files that a recovery has removed after such damage, and that a power loss could still bring back then.
    removed_after_rot: Vec<FileName>,
    /// The log of a core that shows its entries, which takes the place of all the above but the damage.
    pub(crate) shown: Option<Box<ShownLog>>,
}

/// The place in a segment where the damage begins.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct DamagePoint {
    /// The segment's base offset.
    pub segment: Offset,
    /// The first byte that is damaged or gone.
    pub at: usize,
}

/// The place of a batch.
#[derive(Clone, Copy, Debug)]
struct Place {
    segment: Offset,
    end: u64,
}

/// The places of the batches in segments, in four bytes each.
#[derive(Debug, Default)]
struct Places {
    /// The index of the first batch with a place.
    first: usize,
    ends: Vec<u32>,
    /// Segments, with the index of the first batch of each.
    segments: Vec<(usize, Offset)>,
}

impl Places {
    fn len(&self) -> usize {
        self.first + self.ends.len()
    }

    fn get(&self, index: usize) -> Option<Place> {
        let &end = self.ends.get(index.checked_sub(self.first)?)?;
        let is_last = self.segments.last().is_some_and(|&(first, _)| first <= index);
        let above = match is_last {
            true => self.segments.len(),
            false => self.segments.partition_point(|&(first, _)| first <= index),
        };
        Some(Place { segment: self.segments[above - 1].1, end: u64::from(end) })
    }

    /// The index of the first batch in a segment; 0 where it has none.
    fn first_in(&self, segment: Offset) -> usize {
        self.segments.iter().rev().find(|&&(_, base)| base == segment).map_or(0, |&(first, _)| first)
    }

    /// The places from that index on.
    fn iter_from(&self, index: usize) -> impl Iterator<Item = Place> {
        let index = index.max(self.first);
        let mut above = self.segments.partition_point(|&(first, _)| first <= index);
        (index..).zip(self.ends.get(index - self.first..).unwrap_or_default()).map(move |(index, &end)| {
            above += usize::from(self.segments.get(above).is_some_and(|&(first, _)| first <= index));
            Place { segment: self.segments[above - 1].1, end: u64::from(end) }
        })
    }

    fn push(&mut self, Place { segment, end }: Place) {
        if self.segments.last().is_none_or(|&(_, last)| last != segment) {
            self.segments.push((self.len(), segment));
        }
        self.ends.push(u32::try_from(end).expect("invariant: positions in a segment fit in 31 bits"));
    }

    fn truncate(&mut self, kept: usize) {
        self.first = self.first.min(kept);
        self.ends.truncate(kept - self.first);
        self.segments.truncate(self.segments.partition_point(|&(first, _)| first < kept));
    }
}

impl Marks {
    /// Reads the disk again after a start, a power loss or a wipe. Durable batches are still there unless a fault has damaged them,
    /// so reading begins with the segment of the last durable batch.
    pub fn reread(&mut self, disk: &Disk, committed: &MarkLog) {
        if self.is_held {
            return;
        }
        self.find_snapshot(disk, committed);
        match self.snapshots.in_force {
            Some(id) => self.read_around(id, disk, committed),
            None => self.read_without_snapshot(disk),
        }
        self.read_quorum(disk);
        self.share(committed);
    }

    fn read_without_snapshot(&mut self, disk: &Disk) {
        self.forget_snapshot(disk);
        let last = self.durable.checked_sub(1).and_then(|last| self.places.get(last));
        let is_there = |place: &Place| disk.is_durable(FileName::Segment(place.segment), place.end as usize);
        let is_sound = self.damage == Damage::None && self.rotten.is_none();
        let from = last.filter(|last| is_sound && is_there(last)).map_or(Offset::ZERO, |last| last.segment);
        let kept = if from > Offset::ZERO { self.places.first_in(from) } else { 0 };
        self.shorten(kept);
        self.read_segments(disk, from);
        self.keep_contiguous(kept.saturating_sub(1));
        self.cut_rotten(Offset::ZERO);
        self.count_durable(disk);
    }

    /// Ends the log at the damage, if that lies in a segment from `start` on.
    fn cut_rotten(&mut self, start: Offset) {
        if let Some(DamagePoint { segment, at }) = self.rotten.filter(|rotten| rotten.segment >= start) {
            self.truncate(|place| place.segment < segment || place.segment == segment && place.end <= at as u64);
        }
        // A segment that was cut short looks repaired. If it has lost the log's first batch, no earlier batch shows the gap.
        if self.has_rot && self.marks.get(0).is_some_and(|first| first.base > Offset::ZERO) {
            self.shorten(0);
        }
    }

    /// Reads every segment as a recovery has left it, with any gap or overlap between the batches.
    pub(crate) fn read_all(&mut self, disk: &Disk) {
        self.look_for_hole(disk);
        let from = self.places.first.checked_sub(1).map_or(Offset::ZERO, |last| self.marks[last].end);
        self.shorten(self.places.first);
        self.read_segments(disk, from);
        self.count_covered();
        self.count_durable(disk);
    }

    /// Follows one operation that the disk has carried out.
    pub fn follow(&mut self, op: &FileOp, disk: &Disk) {
        match op {
            _ if self.is_held => {}
            FileOp::Write { file, .. } | FileOp::Truncate { file, .. } if self.snapshots.is_replaced(*file, disk) => {}
            FileOp::Remove { file: FileName::Snapshot(_) } | FileOp::Rename { from: FileName::Snapshot(_), .. } => {
                self.snapshots.is_stale = true;
            }
            FileOp::Write { file: FileName::Segment(base), at, bytes } => {
                self.cut(|place| place.segment != *base || place.end <= *at);
                match bytes.as_slice() {
                    [only] => self.read_batches(*base, *at, only),
                    parts => self.read_batches(*base, *at, &parts.concat()),
                }
            }
            FileOp::Truncate { file: FileName::Segment(base), length } => {
                self.cut(|place| place.segment != *base || place.end <= *length);
            }
            FileOp::Remove { file: FileName::Segment(base) } if !self.follow_cleaning(*base, disk) => {
                self.cut(|place| place.segment != *base);
            }
            // Kafka splits a segment into files with other names, and renames them when they are complete.
            FileOp::Rename { to: FileName::Segment(_), .. } => {
                self.read_all(disk);
                self.keep_contiguous(0);
            }
            // Kafka renames a segment before it removes it, and begins with the first of several.
            FileOp::Rename { from: FileName::Segment(base), .. } if !self.follow_cleaning(*base, disk) => {
                self.truncate(|place| place.segment != *base);
            }
            // With metadata in order, any sync may make the names and lengths of other files durable.
            FileOp::Sync { .. } | FileOp::SyncDirectory(_) if disk.is_ordered() => self.follow_names(disk),
            FileOp::Sync { file: FileName::Segment(_) } => {
                self.heal(disk);
                self.count_durable(disk);
            }
            FileOp::SyncDirectory(Directory::Partition) => self.follow_names(disk),
            _ => {}
        }
    }

    /// Follows a sync that has made names durable.
    fn follow_names(&mut self, disk: &Disk) {
        self.snapshots.is_stale = true;
        self.heal(disk);
        self.count_durable(disk);
        self.read_quorum(disk);
    }

    /// Reads all files anew after their damage. The bytes of the log are damaged from this place on.
    pub(crate) fn rot(&mut self, disk: &Disk, rotten: Option<DamagePoint>, committed: &MarkLog) {
        (self.rotten, self.has_rot) = (rotten, true);
        (self.durable, self.audited) = (0, 0);
        self.reread(disk, committed);
    }

    /// Whether a fault explains that a recovery finds this file damaged.
    pub(crate) fn explains_damage(&self, file: FileName) -> bool {
        self.damage != Damage::None || self.has_rot || self.removed_after_rot.contains(&file)
    }

    /// A recovery is complete. The removals of an earlier recovery that was killed may not be durable yet.
    pub(crate) fn on_recovered(&mut self, disk: &Disk) {
        let removed = disk.durable_names.keys().copied().filter(|file| !disk.names.contains_key(file));
        self.removed_after_rot = removed.filter(|&file| self.explains_damage(file)).collect();
        self.has_rot = false;
    }

    /// The place of a batch: its segment, its first byte and the byte after its last.
    pub fn place(&self, index: usize) -> (Offset, usize, usize) {
        let Place { segment, end } = self.places.get(index).expect("invariant: a batch of the log");
        let before = index.checked_sub(1).and_then(|before| self.places.get(before));
        let from = before.filter(|before| before.segment == segment).map_or(0, |before| before.end);
        (segment, from as usize, end as usize)
    }

    /// The indexes of the batches that have a record in this range.
    pub(crate) fn indexes(&self, offsets: Range<Offset>) -> Range<usize> {
        let first = self.marks.partition_point(|mark| mark.end <= offsets.start);
        first..if offsets.is_empty() { first } else { self.marks.partition_point(|mark| mark.base < offsets.end) }
    }

    /// Reads the batch of that index; `None` if its bytes are no valid batch, or if only a snapshot has it.
    pub(crate) fn batch(&self, disk: &Disk, index: usize) -> Option<RecordBatch> {
        self.places.get(index)?;
        let (segment, from, to) = self.place(index);
        let range = FileRange { file: FileName::Segment(segment), at: from as u64, length: (to - from) as u64 };
        RecordBatch::parse(&disk.read(range)).ok()
    }

    /// Handles the completion of a disk operation: no power loss may undo it or an earlier one. Index files are exempt, and so is
    /// a raise of the recovery point that is left in the background.
    pub(crate) fn complete(&mut self, disk: &Disk, background: &BackgroundQueue) {
        if self.lapse.is_some() {
            return;
        }
        let is_exempt = |name: FileName| match name {
            FileName::RecoveryPoint | FileName::Temporary(Replaced::RecoveryPoint) => !background.is_empty(),
            _ => matches!(name, FileName::Index(_) | FileName::TimeIndex(_)),
        };
        let mut entries = disk.pending.iter().map(EntryChange::name).filter(|&name| !is_exempt(name));
        let end = self.marks.last().map(|mark| mark.end);
        self.lapse = match (entries.next(), disk.last_segment()) {
            (Some(entry), _) => Some(DurabilityGap::Entry(entry)),
            (None, Some((last, number))) if disk.files[number].is_dirty() => Some(DurabilityGap::Bytes(last)),
            (None, Some((last, _))) if end.is_some_and(|end| FileName::Segment(end) < last) => {
                Some(DurabilityGap::Behind(last))
            }
            (None, _) => None,
        };
        let is_dirty = |file: &FileName| disk.names.get(file).is_some_and(|&number| disk.files[number].is_dirty());
        let unfinished = [FileName::TakenSnapshot, FileName::FetchedSnapshot].into_iter().find(is_dirty);
        self.lapse = self.lapse.or(unfinished.map(DurabilityGap::Bytes));
        if self.lapse.is_none() && self.durable < self.marks.len() {
            let place = self.places.get(self.durable).expect("invariant: every batch has a place");
            self.lapse = Some(DurabilityGap::Bytes(FileName::Segment(place.segment)));
        }
    }

    /// Where the next audit begins to read: a segment that is durable, with everything before it.
    pub fn audit_from(&self) -> Offset {
        let last = self.audited.checked_sub(1).and_then(|last| self.places.get(last));
        last.map_or(Offset::ZERO, |place| place.segment)
    }

    /// An audit has read everything that is durable, and found no fault.
    pub fn on_audited(&mut self) {
        self.audited = if self.damage == Damage::None { self.durable } else { 0 };
    }

    /// Drops marks that equal those of the judge's ledger.
    pub fn share(&mut self, committed: &MarkLog) {
        self.marks.share(committed);
    }

    /// The number of marks that are kept for this disk alone.
    pub fn unshared(&self) -> usize {
        self.marks.unshared()
    }

    /// The judge's view of this disk.
    pub fn view(&self) -> DiskView<'_> {
        if let Some(shown) = &self.shown {
            return shown.view(self.damage);
        }
        DiskView {
            log: &self.marks,
            durable: self.durable,
            quorum: self.quorum.as_ref(),
            lapse: self.lapse,
            damage: self.damage,
        }
    }

    /// Removes batches from the end, until `is_kept` accepts the last one.
    fn cut(&mut self, is_kept: impl Fn(&Place) -> bool) {
        let mut kept = self.places.len();
        while let Some(last) = kept.checked_sub(1).and_then(|last| self.places.get(last))
            && !is_kept(&last)
        {
            kept -= 1;
        }
        self.shorten(kept);
    }

    /// Removes the first batch that `is_kept` rejects, and all after it.
    fn truncate(&mut self, is_kept: impl Fn(&Place) -> bool) {
        self.shorten(self.places.first + self.places.iter_from(0).take_while(is_kept).count());
    }

    fn shorten(&mut self, kept: usize) {
        self.places.truncate(kept);
        self.marks.truncate(kept);
        self.durable = self.durable.min(kept);
        self.audited = self.audited.min(kept);
    }

    /// Follows the repair of a damaged disk. Rotten bytes are gone when the node has cut the segment below them. A node
    /// that lacks synced data writes a marker (R11), and removes it when it has recovered. After a wipe, a quorum-state
    /// without a marker also ends the damage, because such a node has nothing to recover.
    fn heal(&mut self, disk: &Disk) {
        self.rotten = self.rotten.filter(|rotten| {
            let number = disk.durable_names.get(&FileName::Segment(rotten.segment));
            number.is_some_and(|&number| disk.files[number].durable().len() > rotten.at)
        });
        if self.damage == Damage::None {
            return;
        }
        let is_marked = disk.durable_names.contains_key(&FileName::Recovering);
        // A start removes a damaged quorum-state.
        let is_settled = disk.durable_names.contains_key(&FileName::QuorumState) && !self.has_rot;
        self.damage = match (self.damage, is_marked) {
            (Damage::Rotten | Damage::Wiped, true) => Damage::Marked,
            (Damage::Marked, false) => Damage::None,
            (Damage::Wiped, false) if is_settled => Damage::None,
            (damage, _) => damage,
        };
    }

    fn read_batches(&mut self, segment: Offset, at: u64, bytes: &[u8]) {
        let mut from = 0;
        while let Some((mark, length)) = read_mark(&bytes[from..]) {
            let end = at + (from + length) as u64;
            self.marks.push(mark);
            self.places.push(Place { segment, end });
            from += length;
        }
    }

    fn read_segments(&mut self, disk: &Disk, from: Offset) {
        for (&name, &number) in disk.names.iter() {
            if let FileName::Segment(base) = name
                && base >= from
                && !self.snapshots.is_replaced(name, disk)
            {
                self.read_valid(base, &disk.files[number].cache);
            }
        }
    }

    /// Reads a whole segment: batches up to the first that is incomplete.
    fn read_valid(&mut self, segment: Offset, bytes: &[u8]) {
        let valid = BatchHeader::of_valid_batches(bytes).map(|header| header.batch_bytes()).sum();
        self.read_batches(segment, 0, &bytes[..valid]);
    }

    /// A reader stops at the first gap behind the batch of that index.
    fn keep_contiguous(&mut self, from: usize) {
        let pairs = self.marks.iter_from(from).zip(self.marks.iter_from(from + 1));
        let contiguous = pairs.take_while(|(one, next)| one.end == next.base).count();
        self.shorten(from + 1 + contiguous);
    }

    /// The durable quorum-state. Its directory is synced for every file in it, so mostly it is the same as before.
    fn read_quorum(&mut self, disk: &Disk) {
        let number = disk.durable_names.get(&FileName::QuorumState);
        let bytes = number.map(|&number| disk.files[number].durable()).unwrap_or_default();
        if *bytes != *self.quorum_bytes {
            self.quorum = QuorumState::parse(&bytes).ok();
            (*bytes).clone_into(&mut self.quorum_bytes);
        }
    }

    fn count_durable(&mut self, disk: &Disk) {
        let is_durable = |place: &Place| disk.is_durable(FileName::Segment(place.segment), place.end as usize);
        self.durable += self.places.iter_from(self.durable).take_while(is_durable).count();
    }
}

/// The header of the batch at the front of `bytes`, and the batch's length.
fn read_mark(bytes: &[u8]) -> Option<(BatchMark, usize)> {
    let header = bytes.get(..HEADER_BYTES)?;
    let word = |at: usize| u32::from_be_bytes(header[at..at + 4].try_into().expect("invariant: four bytes"));
    let base = u64::from_be_bytes(header[..8].try_into().expect("invariant: eight bytes"));
    let length = word(8) as usize + 12;
    if header[16] != 2 || length < HEADER_BYTES || length > bytes.len() {
        return None;
    }
    let end = Offset(base.checked_add(u64::from(word(23)) + 1)?);
    Some((BatchMark { base: Offset(base), end, epoch: Epoch(word(12)), crc: word(17) }, length))
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::log::SnapshotId;
    use crate::log::snapshot::Snapshot;
    use crate::record::{BatchBuilder, ControlRecord};
    use crate::time::Timestamp;

    #[derive(Default)]
    struct Followed {
        disk: Disk,
        marks: Marks,
    }

    impl Followed {
        /// Synced segments, each with its base offset and its end. A batch has one record.
        fn of(segments: &[(u64, u64)]) -> Followed {
            let mut followed = Followed::default();
            for &(base, end) in segments {
                let (file, mut bytes) = (FileName::Segment(Offset(base)), Vec::new());
                for offset in (base..end).map(Offset) {
                    BatchBuilder::control(offset, Epoch(1), Timestamp(0), &[ControlRecord::SnapshotFooter])
                        .gather(&mut bytes);
                }
                followed.carry_out(&FileOp::Write { file, at: 0, bytes });
                followed.carry_out(&FileOp::Sync { file });
            }
            followed.carry_out(&FileOp::SyncDirectory(Directory::Partition));
            followed
        }

        fn carry_out(&mut self, op: &FileOp) {
            self.disk.carry_out(op);
            self.marks.follow(op, &self.disk);
        }

        fn offsets(&self) -> Vec<u64> {
            self.marks.view().log.iter().map(|mark| mark.base.0).collect()
        }
    }

    /// Seed 703369 of `dense_disks`: a recovery was killed before it synced a removal, and the next one had nothing to do.
    #[test]
    fn a_damaged_file_may_return_until_its_removal_is_durable() {
        let mut followed = Followed::of(&[(0, 2), (2, 4)]);
        let [kept, file] = [0, 2].map(|base| FileName::Segment(Offset(base)));
        followed.marks.has_rot = true;
        followed.carry_out(&FileOp::Remove { file });
        followed.marks.on_recovered(&followed.disk);
        assert!(followed.marks.explains_damage(file) && !followed.marks.explains_damage(kept));
        followed.carry_out(&FileOp::SyncDirectory(Directory::Partition));
        followed.marks.on_recovered(&followed.disk);
        assert!(!followed.marks.explains_damage(file));
    }

    /// A kill shows the judge the marks as they are. Batches that went only at the next start would look like a truncation.
    #[test]
    fn the_batches_of_a_removed_snapshot_stay_only_if_a_segment_has_them() {
        let id = SnapshotId { end: Offset(2), epoch: Epoch(1) };
        let (file, sync) = (FileName::Snapshot(id), FileOp::SyncDirectory(Directory::Partition));
        let snapshot = Snapshot { id, written: Timestamp(0), controls: Vec::new(), state: None };
        let committed = Followed::of(&[(0, 2)]).marks.marks;
        for (segments, left) in [(&[][..], &[][..]), (&[(0, 2)], &[0, 1])] {
            let mut log = Followed::of(segments);
            let mut offsets_after = |ops: &[FileOp]| {
                for op in ops {
                    log.carry_out(op);
                    log.marks.follow_snapshots(&log.disk, &committed);
                }
                log.offsets()
            };
            let write = FileOp::Write { file, at: 0, bytes: vec![snapshot.encode(1024)] };
            assert_eq!(offsets_after(&[write, FileOp::Sync { file }, sync.clone()]), [0, 1]);
            assert_eq!(offsets_after(&[FileOp::Remove { file }, sync.clone()]), left);
        }
    }

    /// A second power loss reads the disk again. Batches that came back would look truncated after the recovery.
    #[test]
    fn batches_behind_a_segment_that_was_cut_short_stay_lost() {
        for (segment, left) in [(Offset(0), &[][..]), (Offset(2), &[0, 1])] {
            let (mut log, file) = (Followed::of(&[(0, 2), (2, 4), (4, 6)]), FileName::Segment(segment));
            log.disk.carry_out(&FileOp::Truncate { file, length: 9 });
            log.disk.carry_out(&FileOp::Sync { file });
            log.marks.rot(&log.disk, Some(DamagePoint { segment, at: 9 }), MarkLog::EMPTY);
            log.carry_out(&FileOp::SyncDirectory(Directory::Partition));
            log.marks.reread(&log.disk, MarkLog::EMPTY);
            assert_eq!(log.offsets(), left);
        }
    }

    #[test]
    fn a_gap_ends_the_log_until_a_recovery_has_left_it_there() {
        let mut log = Followed::of(&[(0, 2), (2, 4), (4, 6)]);
        log.carry_out(&FileOp::Rename { from: FileName::Segment(Offset(2)), to: FileName::Numbered(0) });
        assert_eq!((log.offsets(), log.marks.view().durable), (vec![0, 1], 2));
        log.marks.reread(&log.disk, MarkLog::EMPTY);
        assert_eq!(log.offsets(), [0, 1]);
        log.marks.read_all(&log.disk);
        assert_eq!(log.offsets(), [0, 1, 4, 5]);
    }

    #[test]
    fn a_file_that_gets_the_name_of_a_segment_is_read() {
        let mut log = Followed::of(&[(0, 2), (2, 4)]);
        let (segment, other) = (FileName::Segment(Offset(2)), FileName::Numbered(0));
        log.carry_out(&FileOp::Rename { from: segment, to: other });
        log.carry_out(&FileOp::Rename { from: other, to: segment });
        assert_eq!(log.offsets(), [0, 1, 2, 3]);
    }
}
