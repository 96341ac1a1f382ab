//! The reads that find damage while a node runs, and the file operations that follow from their result.

use bytes::Bytes;

use crate::ids::Offset;
use crate::log::layout::snapshots::SYNC_NAMES;
use crate::log::segment::{FirstBatch, Segment};
use crate::log::verification::{IndexFiles, SegmentCheck, Verified};
use crate::log::{Cursor, FileName, FileOp, FileRange, Gone, Layout, Patch};

impl Layout {
    /// The batch with which a range from [`Layout::locate`] begins; `None` for a range of a snapshot.
    pub(crate) fn first_batch(&self, range: FileRange) -> Option<FirstBatch> {
        let FileName::Segment(base) = range.file else { return None };
        let index = self.index(FileName::Index(base)).map_or(&[][..], |index| index);
        Some(self.segment_at(base)?.batch_at(range.at, index))
    }

    /// Begins to verify the segment that has the record at `from`, up to the flushed end of the log.
    pub(crate) fn begin_check(&self, from: Offset, flushed: Offset, read_bytes: usize) -> SegmentCheck {
        let segment = self.segment_at(from).expect("invariant: only records of the log are verified");
        SegmentCheck::new(segment, flushed, read_bytes)
    }

    /// Passes the result of a read to a check. Returns `None` if the check needs another read.
    pub(crate) fn continue_check(&mut self, check: &mut SegmentCheck, bytes: Result<Bytes, Gone>) -> Option<Verified> {
        let verified = check.on_read(bytes, &self.epochs)?;
        // The index in memory may date from a time at which the file was damaged.
        self.indexes.retain(|(file, _)| *file != FileName::Index(verified.offsets.start));
        Some(verified)
    }

    /// The nearest known place at or before the batch with this offset; `None` if no segment has it.
    pub(crate) fn cursor_before(&self, offset: Offset) -> Option<Cursor> {
        Some(self.segment_at(offset)?.cursor_before(offset))
    }

    /// Writes both index files of a segment again.
    pub(super) fn rebuild_indexes(&mut self, files: IndexFiles, out: &mut Vec<FileOp>) {
        let IndexFiles { base, offset_index, time_index } = files;
        let is_indexed = |segment: &&mut Segment| segment.base() == base && !segment.has_places();
        if let Some(segment) = self.segments.iter_mut().find(is_indexed) {
            *segment = Segment::indexed(base..segment.end(), segment.bytes(), offset_index.len() as u64);
            self.keep_index(FileName::Index(base), offset_index.clone());
        }
        for (file, content) in [(FileName::Index(base), offset_index), (FileName::TimeIndex(base), time_index)] {
            match content.is_empty() {
                true => out.extend([FileOp::Remove { file }, SYNC_NAMES]),
                false => replace_index(file, content, out),
            }
        }
    }
}

/// Overwrites a hole. These are the original bytes, so a crash leaves at worst a hole. The file may have been missing.
pub(in crate::log) fn write_patch(patch: &Patch, file: FileName, out: &mut Vec<FileOp>) {
    out.push(FileOp::Write { file, at: patch.place.at, bytes: vec![patch.bytes()] });
    out.extend([FileOp::Sync { file }, SYNC_NAMES]);
}

/// Writes an index file that a later recovery may trust without a sync, so the file gets its name only when it is durable.
/// The temporary file is that of a snapshot, which every recovery removes. So no snapshot may be under way.
pub(in crate::log) fn replace_index(file: FileName, content: Bytes, out: &mut Vec<FileOp>) {
    let from = FileName::TakenSnapshot;
    out.push(FileOp::Write { file: from, at: 0, bytes: vec![content] });
    out.extend([FileOp::Sync { file: from }, FileOp::Rename { from, to: file }, SYNC_NAMES]);
}
