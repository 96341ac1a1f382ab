//! The file operations that write, name and install snapshots, and that clean the log (R13, R14, R16).

use bytes::Bytes;

use crate::ids::Offset;
use crate::log::file::{Directory, Replaced};
use crate::log::layout::damage::write_patch;
use crate::log::layout::remove_segment;
use crate::log::segment::Segment;
use crate::log::verification::IndexFiles;
use crate::log::{
    Cleaning, DiskSeq, EpochIndex, FileName, FileOp, Layout, Patch, SnapshotFile, SnapshotId, SnapshotSettings,
    checkpoint,
};
use crate::plant::{Plant, Plants};
use crate::time::Timestamp;

/// A disk operation on snapshots. It is numbered and completed like a [`DiskOp`](crate::log::DiskOp).
#[derive(Clone, Debug, PartialEq, Eq)]
#[non_exhaustive]
pub enum SnapshotOp {
    /// Write and sync the next chunk of a temporary file.
    Write { file: FileName, at: u64, bytes: Bytes },
    /// Remove an unfinished temporary file.
    Discard(FileName),
    /// Give the snapshot that was taken its name. If the active segment has `roll_bytes`, the next append begins a new one.
    Name { id: SnapshotId, file: SnapshotFile, roll_bytes: u64 },
    /// Give the snapshot that was fetched its name, and replace the log by an empty one at its end. The log ends below it.
    Install { id: SnapshotId, file: SnapshotFile },
    /// Remove older segments and snapshots.
    Clean(Cleaning),
    /// Overwrite a hole in a segment with the batches of a peer.
    Repair(Box<Patch>),
    /// Replace the index files of a segment. No snapshot may be under way.
    RebuildIndexes(Box<IndexFiles>),
}

impl Layout {
    /// As [`Layout::plan`].
    pub fn plan_snapshot(&mut self, seq: DiskSeq, op: SnapshotOp, plants: Plants, out: &mut Vec<FileOp>) {
        self.begin_plan(seq);
        match op {
            SnapshotOp::Write { file, at, bytes } => {
                out.push(FileOp::Write { file, at, bytes: vec![bytes] });
                if !plants.contains(Plant::SnapshotRenamedUnsynced) {
                    out.push(FileOp::Sync { file });
                }
                out.extend((at == 0).then_some(SYNC_NAMES));
            }
            SnapshotOp::Discard(file) => out.extend([FileOp::Remove { file }, SYNC_NAMES]),
            SnapshotOp::Name { id, file, roll_bytes } => {
                self.leave_to_indexes(id.end, out);
                if plants.contains(Plant::SnapshotBeforeIndexes) {
                    out.retain(|op| !matches!(op, FileOp::Sync { file: FileName::TimeIndex(_) }));
                }
                self.name(FileName::TakenSnapshot, id, file, out);
                self.rolls_next = self.segments.last().is_some_and(|active| active.bytes() >= roll_bytes);
            }
            SnapshotOp::Install { id, file } => self.install(id, file, out),
            SnapshotOp::Clean(cleaning) => self.clean(cleaning, plants, out),
            SnapshotOp::Repair(patch) => write_patch(&patch, FileName::Segment(patch.place.segment), out),
            SnapshotOp::RebuildIndexes(files) => self.rebuild_indexes(*files, out),
        }
    }

    /// The result of the next step of cleaning; `None` if it would remove nothing. The snapshot `needed` stays.
    pub fn cleaning(&self, settings: &SnapshotSettings, needed: SnapshotId, now: Timestamp) -> Option<Cleaning> {
        let segments: Vec<_> = self.segments.iter().map(|segment| (segment.base(), segment.bytes())).collect();
        let up_to = |start| Some(Cleaning { start, oldest: *self.snapshots.keys().find(|id| id.end >= start)? });
        let cleaning = settings.cleaning(&segments, &self.snapshots, needed, now)?;
        if let Some(&(start, _)) = segments.get(CLEANED_SEGMENTS_MAX).filter(|(base, _)| *base < cleaning.start) {
            return up_to(start);
        }
        let beyond = segments.iter().find(|(base, _)| *base > cleaning.oldest.end && cleaning.oldest == needed);
        match beyond.filter(|_| settings.plants.contains(Plant::CleansBeyondSnapshot)) {
            Some(&(start, _)) => Some(Cleaning { start, ..cleaning }),
            None => Some(cleaning),
        }
    }

    /// The operations that clean a recovered log before anything is written to it, and their result. Recovery must then read the
    /// remaining files again.
    pub(crate) fn cleaning_at_start(
        &self,
        settings: &SnapshotSettings,
        now: Timestamp,
    ) -> Option<(Cleaning, Vec<FileOp>)> {
        let segments: Vec<_> = self.segments.iter().map(|segment| (segment.base(), segment.bytes())).collect();
        let mut settings = *settings;
        if settings.plants.contains(Plant::StartIgnoresRetention) {
            settings.retention_bytes = Some(0);
        }
        let cleaning = settings.cleaning(&segments, &self.snapshots, *self.snapshots.keys().next_back()?, now)?;
        // A killed process may have left the name of the newest snapshot unsynced.
        let mut out = vec![SYNC_NAMES];
        for &(base, _) in segments.iter().filter(|(base, _)| *base < cleaning.start) {
            remove_segment(base, &mut out);
            out.push(SYNC_NAMES);
        }
        let older = self.snapshots.range(..cleaning.oldest);
        out.extend(older.map(|(&id, _)| FileOp::Remove { file: FileName::Snapshot(id) }));
        out.push(SYNC_NAMES);
        Some((cleaning, out))
    }

    /// Syncs the indexes of the segments that end below `end`. From then on recovery skips these segments, and reads find
    /// their batches through the index files.
    fn leave_to_indexes(&mut self, end: Offset, out: &mut Vec<FileOp>) {
        for segment in self.segments.iter_mut().filter(|segment| segment.end() < end && segment.has_places()) {
            let (index, time_index) = (FileName::Index(segment.base()), FileName::TimeIndex(segment.base()));
            if segment.time_index().is_empty() {
                out.push(FileOp::Write { file: time_index, at: 0, bytes: Vec::new() });
            }
            out.push(FileOp::Sync { file: time_index });
            segment.forget_places();
            out.extend(segment.index_file().map(|_| FileOp::Sync { file: index }));
        }
    }

    fn name(&mut self, from: FileName, id: SnapshotId, file: SnapshotFile, out: &mut Vec<FileOp>) {
        out.extend([FileOp::Rename { from, to: FileName::Snapshot(id) }, SYNC_NAMES]);
        self.snapshots.insert(id, file);
    }

    /// Steps 3 to 6 of R16.
    fn install(&mut self, id: SnapshotId, file: SnapshotFile, out: &mut Vec<FileOp>) {
        // Otherwise a crash among the removals would look like a loss of synced records.
        self.move_recovery_point(Offset::ZERO, out);
        self.name(FileName::FetchedSnapshot, id, file, out);
        for segment in std::mem::replace(&mut self.segments, vec![Segment::new(id.end)]) {
            remove_segment(segment.base(), out);
        }
        out.extend(self.remove_snapshots_below(id));
        out.push(SYNC_NAMES);
        create_segment(id.end, out);
        (self.start, self.reserved, self.epochs) = (id.end, 0, EpochIndex::after(id));
        self.indexes.clear();
        Replaced::LeaderEpochCheckpoint.replace(checkpoint::write_epochs(&self.epochs), out);
        self.move_recovery_point(id.end, out);
    }

    fn clean(&mut self, Cleaning { start, oldest }: Cleaning, plants: Plants, out: &mut Vec<FileOp>) {
        let below = self.segments.partition_point(|segment| segment.base() < start);
        for segment in self.segments.drain(..below) {
            remove_segment(segment.base(), out);
            // Otherwise a power loss could undo this removal and keep the next one, which leaves a hole.
            out.extend((!plants.contains(Plant::CleaningSyncsOnce)).then_some(SYNC_NAMES));
        }
        let removals = self.remove_snapshots_below(oldest);
        out.extend(removals.filter(|_| !plants.contains(Plant::OldSnapshotsStay)));
        if start <= self.start {
            return out.push(SYNC_NAMES);
        }
        self.start = start;
        self.epochs.forget_below(start);
        Replaced::LeaderEpochCheckpoint.replace(checkpoint::write_epochs(&self.epochs), out);
    }

    fn remove_snapshots_below(&mut self, oldest: SnapshotId) -> impl Iterator<Item = FileOp> + use<> {
        let kept = self.snapshots.split_off(&oldest);
        let removed = std::mem::replace(&mut self.snapshots, kept);
        removed.into_keys().map(|id| FileOp::Remove { file: FileName::Snapshot(id) })
    }
}

/// Creates an empty segment, durably.
pub(in crate::log) fn create_segment(base: Offset, out: &mut Vec<FileOp>) {
    let file = FileName::Segment(base);
    out.extend([FileOp::Write { file, at: 0, bytes: Vec::new() }, FileOp::Sync { file }, SYNC_NAMES]);
}

pub(in crate::log) const SYNC_NAMES: FileOp = FileOp::SyncDirectory(Directory::Partition);

/// The most segments that one operation removes. Appends wait for it, and a log that was kept may have thousands.
const CLEANED_SEGMENTS_MAX: usize = 4;
