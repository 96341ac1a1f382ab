//! Translates each [`DiskOp`] to [`FileOp`]s: the file, the bytes and the syncs, with Kafka's file names and formats.
//!
//! A driver carries out the file operations one after another. A power loss may come between any two of them. It may
//! keep any subset of the sectors that were not synced, and undo any create, rename or removal whose directory was not
//! synced. So the order of the operations matters, and this file decides it:
//!
//! - **The epoch checkpoint comes before the batches.** An append that begins an epoch first replaces
//!   `leader-epoch-checkpoint`, and then writes the batches. A truncation first shortens the log, and then the
//!   checkpoint. So the checkpoint on disk always contains the epoch of every batch on disk, and recovery may treat a
//!   contradiction as damage (R11).
//! - **A truncation is durable before new batches are written.** After the removal of segments the directory is synced,
//!   and a shortened segment is synced itself. Otherwise an old segment could return: (1) segments 0 and 100 exist; (2)
//!   a truncation to 50 removes segment 100; (3) the records 50 to 99 are appended again and synced; (4) a power loss
//!   undoes the removal, and segment 100 follows the new records without a gap. (Kafka has this bug.)
//! - **The recovery point never covers records that may be lost.** A truncation below it lowers it first.
//! - **A new segment counts after its directory is synced.** A segment and its directory entry are durable before the
//!   next segment is created.
//!
//! **The reserved space begins with an end mark**, so that Kafka's tools can read the active segment. These tools treat
//! zeros as a broken batch, but a batch that is longer than the file as the end of the log (`END_MARK`). Each append
//! writes the mark after its batches, and overwrites the previous mark. This needs no additional operation.
//!
//! Index files do not follow these rules: they are written when a segment is sealed or closed, and recovery rebuilds
//! them. They are synced before a snapshot lets recovery skip their segment. `snapshots` has the operations on snapshots,
//! and `damage` those after damage.
//!
//! An ordinary append is one write and one sync of the active segment. Only a small one copies its records.

pub(in crate::log) mod damage;
pub(in crate::log) mod snapshots;

use std::collections::{BTreeMap, VecDeque};

use bytes::Bytes;

use crate::ids::{DirectoryId, Epoch, Offset};
use crate::log::checkpoint;
use crate::log::file::{Directory, FileName, FileOp, FileRange, Replaced};
use crate::log::segment::Segment;
use crate::log::snapshot::{PIECE_BYTES, Snapshot};
use crate::log::{
    DiskOp, DiskSeq, EpochIndex, EpochStart, Measure, MetaProperties, OwnProperties, QuorumState, SnapshotFile,
    SnapshotId, Stored,
};
use crate::record::{RecordBatch, VoterRecord};

/// The places of the log's bytes: the segments with their lengths and sparse indexes.
///
/// **Invariants**
/// - Each segment begins where the one before ends. The last one is the active one.
/// - `epochs` is the content of `leader-epoch-checkpoint` after all planned operations.
#[derive(Debug)]
pub struct Layout {
    settings: Settings,
    start: Offset,
    segments: Vec<Segment>,
    /// The length of the active segment's file, including the reserved space.
    reserved: u64,
    epochs: EpochIndex,
    recovery_point: Offset,
    /// The end of the committed records, which is written with the recovery point.
    committed: Offset,
    /// Whether the marker of a loss says that a cut has removed a change of voters.
    has_older_voters: bool,
    snapshots: BTreeMap<SnapshotId, SnapshotFile>,
    /// Whether the next append begins a new segment, because of a snapshot.
    rolls_next: bool,
    /// The `.index` files that were read last, the newest one first.
    indexes: VecDeque<(FileName, Bytes)>,
    kept: Vec<FileName>,
    planned: Option<DiskSeq>,
}

/// The sizes that a layout uses.
#[derive(Clone, Copy, Debug)]
pub(in crate::log) struct Settings {
    /// The size at which a new segment begins, in bytes.
    pub segment_bytes: u64,
    /// The space to reserve after the end of the log, in bytes; 0 for none.
    pub preallocate_bytes: u64,
}

/// The results of recovery that the layout needs.
pub(in crate::log) struct Found {
    /// The offset of the first record.
    pub start: Offset,
    /// The remaining segments.
    pub segments: Vec<Segment>,
    /// The epochs of the remaining records, which the checkpoint file also contains.
    pub epochs: EpochIndex,
    /// The recovery point on disk; 0 if there is none.
    pub recovery_point: Offset,
    pub committed: Offset,
    pub has_older_voters: bool,
    pub snapshots: BTreeMap<SnapshotId, SnapshotFile>,
    /// The files that recovery has kept or written, unless they are known to be durable.
    pub kept: Vec<FileName>,
}

impl Layout {
    /// The operations that format an empty directory: they write `meta.properties` and `partition.metadata`.
    ///
    /// `meta.properties` is written last and marks the directory as formatted. Until it exists, the operations can be
    /// repeated after an interrupted attempt.
    pub fn format(meta: &MetaProperties, topic_id: [u8; 16]) -> Vec<FileOp> {
        let mut out = Vec::new();
        out.push(FileOp::Remove { file: FileName::Temporary(Replaced::PartitionMetadata) });
        Replaced::PartitionMetadata.replace(checkpoint::write_partition_metadata(topic_id), &mut out);
        out.push(FileOp::Remove { file: FileName::Temporary(Replaced::MetaProperties) });
        Replaced::MetaProperties.replace(checkpoint::write_meta(meta), &mut out);
        out
    }

    /// As [`Layout::format`], for a node whose id has never voted. The caller must know that this is true.
    pub fn format_new_voter(meta: &MetaProperties, topic_id: [u8; 16]) -> Vec<FileOp> {
        let mut out = Layout::vouch_for_new_voter();
        out.extend(Layout::format(meta, topic_id));
        out
    }

    /// The operations that record that this node's id has never voted: they write a quorum-state of epoch 0. A voter
    /// without this file may have lost its disk, and asks the other voters before it votes.
    pub(crate) fn vouch_for_new_voter() -> Vec<FileOp> {
        let mut out = vec![FileOp::Remove { file: FileName::Temporary(Replaced::QuorumState) }];
        Replaced::QuorumState.replace(QuorumState::NEW_VOTER.to_text(), &mut out);
        out
    }

    /// The operations that write the bootstrap checkpoint of a dynamic quorum. They come before those of [`Layout::format`].
    pub fn bootstrap(voters: &[VoterRecord]) -> Vec<FileOp> {
        let (file, bytes) = (FileName::TakenSnapshot, vec![Snapshot::bootstrap(voters).encode(PIECE_BYTES)]);
        vec![
            FileOp::Remove { file },
            FileOp::Write { file, at: 0, bytes },
            FileOp::Sync { file },
            FileOp::Rename { from: file, to: FileName::Snapshot(SnapshotId::BOOTSTRAP) },
            FileOp::SyncDirectory(Directory::Partition),
        ]
    }

    /// The operations that replace `meta.properties`, for another directory id (R24) or the id of the log (R28).
    pub fn replace_meta(meta: &MetaProperties, own: &OwnProperties) -> Vec<FileOp> {
        let mut out = vec![FileOp::Remove { file: FileName::Temporary(Replaced::MetaProperties) }];
        let text = checkpoint::write_meta(meta) + &checkpoint::write_own_properties(own);
        Replaced::MetaProperties.replace(text, &mut out);
        out
    }

    /// The operations that add a directory id to `meta.properties`, if that is the only thing missing.
    pub(crate) fn complete(meta: &[u8], id: DirectoryId) -> Option<Vec<FileOp>> {
        let mut out = vec![FileOp::Remove { file: FileName::Temporary(Replaced::MetaProperties) }];
        Replaced::MetaProperties.replace(checkpoint::complete_meta(meta, id)?, &mut out);
        Some(out)
    }

    /// Starts from the results of recovery.
    pub(in crate::log) fn recover(settings: Settings, found: Found) -> Layout {
        let Found { start, segments, epochs, recovery_point, committed, has_older_voters, snapshots, kept } = found;
        let reserved = segments.last().map_or(0, Segment::bytes);
        let (rolls_next, indexes, planned) = (false, VecDeque::new(), None);
        Layout {
            settings,
            start,
            segments,
            reserved,
            epochs,
            recovery_point,
            committed,
            has_older_voters,
            snapshots,
            rolls_next,
            indexes,
            kept,
            planned,
        }
    }

    /// The operations that record a loss of synced data, before the first disk operation. From then on, the marker proves the loss,
    /// and no longer the recovery point above the end of the log. Otherwise each start would take it for a new loss.
    pub fn record_loss(&mut self, epoch: Epoch) -> Vec<FileOp> {
        let mut out = Vec::new();
        self.mark(Some(epoch), &mut out);
        self.move_recovery_point(self.recovery_point.min(self.end()), &mut out);
        out
    }

    /// The operations that give a directory its first recovery point. From then on, a missing point shows a loss.
    pub fn begin_recovery_point(&mut self) -> Vec<FileOp> {
        self.raise_recovery_point(Offset::ZERO)
    }

    /// The offset after the last planned record.
    #[doc(hidden)]
    pub fn end(&self) -> Offset {
        self.segments.last().map_or(self.start, Segment::end)
    }

    /// Translates a disk operation. It is complete when the last of the added file operations is; there is at least
    /// one.
    pub fn plan(&mut self, seq: DiskSeq, op: DiskOp, out: &mut Vec<FileOp>) {
        self.begin_plan(seq);
        let before = out.len();
        match op {
            DiskOp::Adopt => self.adopt(out),
            DiskOp::Append { batches, first_of_epoch } => self.append(&batches, &first_of_epoch, out),
            DiskOp::Truncate { end, epochs } => self.truncate(end, epochs, out),
            DiskOp::QuorumState(state) => Replaced::QuorumState.replace(state.to_text(), out),
            DiskOp::Recovering(epoch) => self.mark(epoch, out),
            DiskOp::RecoveryPoint(point) => {
                assert!(point <= self.end(), "the recovery point {point} is beyond the log's end {}", self.end());
                self.move_recovery_point(point, out);
            }
            DiskOp::Close => self.close(out),
        }
        assert!(out.len() > before, "every disk operation yields a file operation that completes it");
    }

    /// The operations for the `BackgroundQueue` that raise the recovery point.
    pub fn raise_recovery_point(&mut self, point: Offset) -> Vec<FileOp> {
        assert!(point <= self.end(), "the recovery point {point} is beyond the log's end {}", self.end());
        let mut out = Vec::new();
        self.move_recovery_point(point, &mut out);
        out
    }

    /// Sets the end of the committed records for the next writes of the recovery point (R29).
    pub fn set_committed(&mut self, end: Offset) {
        self.committed = end;
    }

    fn begin_plan(&mut self, seq: DiskSeq) {
        assert!(self.planned < Some(seq), "disk operations are planned in order: {seq:?} after {:?}", self.planned);
        self.planned = Some(seq);
    }

    /// The `.index` file that must be read and passed to [`Layout::keep_index`] before this data can be located.
    pub fn missing_index(&self, what: &Stored) -> Option<FileRange> {
        let Stored::Log { from, .. } = *what else { return None };
        self.segment_at(from)?.index_file().filter(|range| self.index(range.file).is_none())
    }

    /// Keeps the content of an `.index` file for the next reads. Returns false if the file is damaged, or its segment is gone.
    pub fn keep_index(&mut self, file: FileName, bytes: Bytes) -> bool {
        let FileName::Index(base) = file else { return false };
        let is_plausible = self.segment_at(base).is_some_and(|segment| segment.admits_index(&bytes));
        if is_plausible {
            self.indexes.truncate(INDEXES_MAX - 1);
            self.indexes.push_front((file, bytes));
        }
        is_plausible
    }

    /// Tells the sizes of its structures.
    pub(crate) fn measure(&self, tell: Measure<'_>) {
        tell("index files", self.indexes.len(), INDEXES_MAX);
    }

    fn index(&self, file: FileName) -> Option<&Bytes> {
        self.indexes.iter().find(|(known, _)| *known == file).map(|(_, bytes)| bytes)
    }

    /// The file range of stored data; `None` if it does not exist.
    pub fn locate(&self, what: &Stored) -> Option<FileRange> {
        match *what {
            Stored::Log { from, bytes_max } => self.locate_batches(from, bytes_max),
            Stored::Snapshot { id, position, bytes_max } => {
                let rest = self.snapshots.get(&id)?.bytes.checked_sub(position).filter(|rest| *rest > 0)?;
                Some(FileRange { file: FileName::Snapshot(id), at: position, length: rest.min(bytes_max as u64) })
            }
        }
    }

    /// A range of about `bytes_max` bytes with whole batches, from the batch that contains `from` on. It may begin with
    /// earlier batches, which the reader skips.
    fn locate_batches(&self, from: Offset, bytes_max: usize) -> Option<FileRange> {
        let segment = self.segment_at(from)?;
        let (at, length) = match segment.index_file() {
            Some(index) => segment.locate_by(self.index(index.file)?, from, bytes_max),
            None if segment.has_places() => segment.locate(from, bytes_max),
            None => (0, segment.bytes()),
        };
        Some(FileRange { file: FileName::Segment(segment.base()), at, length })
    }

    fn segment_at(&self, offset: Offset) -> Option<&Segment> {
        let above = self.segments.partition_point(|segment| segment.base() <= offset);
        self.segments.get(above.checked_sub(1)?).filter(|segment| offset < segment.end())
    }

    /// R12: recovery may have read bytes that are only in the page cache, so everything is synced.
    fn adopt(&mut self, out: &mut Vec<FileOp>) {
        out.extend(std::mem::take(&mut self.kept).into_iter().map(|file| FileOp::Sync { file }));
        out.push(FileOp::SyncDirectory(Directory::Partition));
        out.push(FileOp::SyncDirectory(Directory::Root));
    }

    fn append(&mut self, batches: &[RecordBatch], first_of_epoch: &[EpochStart], out: &mut Vec<FileOp>) {
        assert!(!batches.is_empty(), "an append has at least one batch");
        for begun in first_of_epoch {
            let is_new = self.epochs.begin(begun.epoch, begun.start).is_some();
            assert!(is_new, "epoch {} begins once", begun.epoch);
        }
        if !first_of_epoch.is_empty() {
            Replaced::LeaderEpochCheckpoint.replace(checkpoint::write_epochs(&self.epochs), out);
        }
        let mut first_unwritten = 0;
        let mut has_new_segment = false;
        for (index, batch) in batches.iter().enumerate() {
            let (base, epoch) = (batch.base_offset(), batch.leader_epoch());
            assert!(base == self.end(), "an append begins at the log's end {}, not at {base}", self.end());
            assert!(
                self.epochs.epoch_at(base) == Some(epoch),
                "the epoch of a batch is in the checkpoint before the batch is in the log: {epoch} at {base}"
            );
            let is_full = self.segments.last().is_some_and(|active| self.is_full_for(active, batch));
            self.rolls_next = false;
            if is_full {
                self.seal(&batches[first_unwritten..index], out);
                first_unwritten = index;
                // Otherwise the directory entry of the next segment could survive without that of this one, and the log
                // would seem to begin or continue there.
                if std::mem::take(&mut has_new_segment) {
                    out.push(FileOp::SyncDirectory(Directory::Partition));
                }
            }
            if is_full || self.segments.is_empty() {
                self.segments.push(Segment::new(base));
                self.reserved = 0;
                has_new_segment = true;
            }
            self.active().push(batch);
        }
        let file = FileName::Segment(self.active().base());
        self.write(&batches[first_unwritten..], out);
        out.push(FileOp::Sync { file });
        if has_new_segment {
            out.push(FileOp::SyncDirectory(Directory::Partition));
        }
    }

    /// Whether a batch needs a new segment. A batch that is larger than a segment gets its own.
    fn is_full_for(&self, active: &Segment, batch: &RecordBatch) -> bool {
        let bytes = active.bytes() + batch.size_bytes() as u64;
        active.bytes() > 0 && (self.rolls_next || bytes > self.settings.segment_bytes || !active.can_hold(batch))
    }

    /// Writes the last batches of the active segment, and reserves more space when the reserved space is used up.
    fn write(&mut self, batches: &[RecordBatch], out: &mut Vec<FileOp>) {
        let (base, bytes) = (self.active().base(), self.active().bytes());
        let file = FileName::Segment(base);
        let is_short = bytes > self.reserved;
        if is_short {
            let ahead = bytes + self.settings.preallocate_bytes;
            self.reserved = ahead.min(self.settings.segment_bytes.max(bytes));
        }
        // Kafka's reader ignores reserved space that is too short for a header, so it needs no mark.
        let mark: &[u8] = if self.reserved > bytes + HEADER_UP_TO_MAGIC as u64 { &END_MARK } else { &[] };
        let size_bytes = batches.iter().map(RecordBatch::size_bytes).sum();
        out.push(FileOp::Write { file, at: bytes - size_bytes as u64, bytes: buffers(batches, size_bytes, mark) });
        if is_short && self.settings.preallocate_bytes > 0 {
            out.push(FileOp::Preallocate { file, length: self.reserved });
        }
    }

    /// Ends the active segment. Its final length is durable before the next segment is written.
    fn seal(&mut self, unwritten: &[RecordBatch], out: &mut Vec<FileOp>) {
        let before = out.len();
        if !unwritten.is_empty() {
            self.write(unwritten, out);
        }
        self.trim(out);
        let active = self.active();
        if out.len() > before {
            out.push(FileOp::Sync { file: FileName::Segment(active.base()) });
        }
        write_indexes(active, out);
    }

    /// Removes the reserved space.
    fn trim(&mut self, out: &mut Vec<FileOp>) {
        let (base, bytes) = (self.active().base(), self.active().bytes());
        if self.reserved > bytes {
            out.push(FileOp::Truncate { file: FileName::Segment(base), length: bytes });
            self.reserved = bytes;
        }
    }

    fn truncate(&mut self, end: Offset, epochs: Vec<EpochStart>, out: &mut Vec<FileOp>) {
        assert!(end >= self.start, "a truncation to {end} below the log's start {}", self.start);
        assert!(epochs.iter().all(|entry| entry.start < end), "a truncation leaves no epoch from {end} on");
        let epochs = EpochIndex::from_entries(epochs).expect("invariant: the epochs of a log ascend");
        // A recovery point above the end of the log proves that synced data is missing, so it stays (R11).
        if self.recovery_point > end && self.recovery_point <= self.end() {
            self.move_recovery_point(end, out);
        }
        let kept = self.segments.partition_point(|segment| segment.base() <= end).max(1).min(self.segments.len());
        let removed = self.segments.split_off(kept);
        for segment in removed.iter().rev() {
            remove_segment(segment.base(), out);
        }
        if !removed.is_empty() {
            self.reserved = self.segments.last().map_or(0, Segment::bytes);
            out.push(FileOp::SyncDirectory(Directory::Partition));
        }
        if let Some(active) = self.segments.last_mut() {
            let base = active.base();
            active.truncate(end);
            if active.bytes() < self.reserved {
                self.reserved = active.bytes();
                out.push(FileOp::Truncate { file: FileName::Segment(base), length: active.bytes() });
                remove_indexes(base, out);
            }
            out.push(FileOp::Sync { file: FileName::Segment(base) });
        }
        if epochs != self.epochs {
            self.epochs = epochs;
            Replaced::LeaderEpochCheckpoint.replace(checkpoint::write_epochs(&self.epochs), out);
        }
        if self.segments.is_empty() {
            out.push(FileOp::SyncDirectory(Directory::Partition));
        }
    }

    fn mark(&mut self, epoch: Option<Epoch>, out: &mut Vec<FileOp>) {
        let Some(epoch) = epoch else {
            // After the marker is removed, a recovery point above the log, or an unreadable one, would again mean that
            // synced data is missing.
            self.move_recovery_point(self.recovery_point.min(self.end()), out);
            self.has_older_voters = false;
            out.push(FileOp::Remove { file: FileName::Recovering });
            out.push(FileOp::SyncDirectory(Directory::Partition));
            return;
        };
        let marker = checkpoint::Marker { epoch, has_older_voters: self.has_older_voters };
        Replaced::Recovering.replace(checkpoint::write_marker(marker), out);
    }

    fn move_recovery_point(&mut self, point: Offset, out: &mut Vec<FileOp>) {
        self.recovery_point = point;
        Replaced::RecoveryPoint.replace(checkpoint::write_recovery_point(point, self.committed.min(point)), out);
    }

    fn close(&mut self, out: &mut Vec<FileOp>) {
        if !self.segments.is_empty() {
            self.trim(out);
            let active = self.active();
            let base = active.base();
            out.push(FileOp::Sync { file: FileName::Segment(base) });
            for file in write_indexes(active, out) {
                out.push(FileOp::Sync { file });
            }
        }
        out.push(FileOp::SyncDirectory(Directory::Partition));
        out.push(FileOp::SyncDirectory(Directory::Root));
    }

    fn active(&mut self) -> &mut Segment {
        self.segments.last_mut().expect("invariant: a log that is written has a segment")
    }
}

/// The buffers of a write: these batches of this total size, and then the mark.
fn buffers(batches: &[RecordBatch], size_bytes: usize, mark: &'static [u8]) -> Vec<Bytes> {
    if size_bytes <= COPIED_BYTES_MAX {
        let mut whole = Vec::with_capacity(size_bytes + mark.len());
        batches.iter().for_each(|batch| batch.copy_to(&mut whole));
        whole.extend_from_slice(mark);
        return vec![whole.into()];
    }
    let mut parts = Vec::with_capacity(2 * batches.len() + 1);
    batches.iter().for_each(|batch| batch.gather(&mut parts));
    parts.extend((!mark.is_empty()).then(|| Bytes::from_static(mark)));
    parts
}

/// Writes both index files, and returns their names. An empty index is not written, because Kafka creates it again.
pub(in crate::log) fn write_indexes(segment: &Segment, out: &mut Vec<FileOp>) -> Vec<FileName> {
    let mut written = Vec::new();
    let base = segment.base();
    for (file, bytes) in
        [(FileName::Index(base), segment.offset_index()), (FileName::TimeIndex(base), segment.time_index())]
    {
        if !bytes.is_empty() {
            out.push(FileOp::Write { file, at: 0, bytes: vec![bytes] });
            written.push(file);
        }
    }
    written
}

/// Removes a segment with its indexes. The caller syncs the directory.
pub(in crate::log) fn remove_segment(base: Offset, out: &mut Vec<FileOp>) {
    out.push(FileOp::Remove { file: FileName::Segment(base) });
    remove_indexes(base, out);
}

fn remove_indexes(base: Offset, out: &mut Vec<FileOp>) {
    out.push(FileOp::Remove { file: FileName::Index(base) });
    out.push(FileOp::Remove { file: FileName::TimeIndex(base) });
}

/// Up to this size, a copy of the batches in one buffer is cheaper than two buffers for each batch.
const COPIED_BYTES_MAX: usize = 4 << 10;

/// The most `.index` files in memory.
const INDEXES_MAX: usize = 8;

/// The end mark between the last batch and the reserved space. It looks like the start of a batch that is longer than
/// any segment.
///
/// ```text
///  0             8            12
///  ├─────────────┼────────────┤
///  base offset 0  length 2³¹−1
/// ```
///
/// (Kafka: `FileLogInputStream.nextBatch`.)
pub(in crate::log) const END_MARK: [u8; 12] = [0, 0, 0, 0, 0, 0, 0, 0, 0x7f, 0xff, 0xff, 0xff];

/// The number of bytes of a batch header up to the magic, which is included. Kafka's reader ignores the end of a file if
/// it has no more bytes than this. (Kafka: `Records.HEADER_SIZE_UP_TO_MAGIC`.)
pub(in crate::log) const HEADER_UP_TO_MAGIC: usize = 17;
