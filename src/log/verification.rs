//! Verifies one segment of a running node, piece by piece: first its batches, and then its index files.
//!
//! The check reads from the first byte on, and relies on no index. So the result tells a damaged record from a damaged
//! index, and has the right content of both index files.

use std::ops::Range;

use bytes::Bytes;

use crate::ids::Offset;
use crate::log::segment::Segment;
use crate::log::{Cursor, EpochIndex, FileName, FileRange, Gone, Walked};

/// A check that is under way.
#[derive(Debug)]
pub(crate) struct SegmentCheck {
    /// The end of the records to verify.
    end: Offset,
    /// Whether the segment is sealed, and its index files are written.
    has_indexes: bool,
    /// The size of one read, unless a batch is larger.
    read_bytes: usize,
    cursor: Cursor,
    /// The batches that were valid so far.
    verified: Segment,
    stage: Stage,
}

/// The file that a check reads next.
#[derive(Clone, Copy, Debug)]
enum Stage {
    Batches,
    OffsetIndex,
    TimeIndex,
}

/// The result of a check.
#[derive(Debug)]
#[non_exhaustive]
pub struct Verified {
    /// From the base offset of the segment to the end of the records that were to be verified.
    pub offsets: Range<Offset>,
    pub state: SegmentState,
}

/// The state in which a check has found a segment.
#[derive(Debug)]
#[non_exhaustive]
pub enum SegmentState {
    Intact,
    /// The records are intact, but an index file is missing or differs from this content.
    WrongIndexes(IndexFiles),
    /// The batch at this place is damaged, or the disk does not return it.
    Damaged(Cursor),
}

/// The right content of the index files of one segment.
#[derive(Clone, Debug, PartialEq, Eq)]
#[non_exhaustive]
pub struct IndexFiles {
    pub base: Offset,
    pub offset_index: Bytes,
    pub time_index: Bytes,
}

impl SegmentCheck {
    /// Begins to verify the records of this segment below `flushed`.
    pub(in crate::log) fn new(segment: &Segment, flushed: Offset, read_bytes: usize) -> SegmentCheck {
        SegmentCheck {
            end: segment.end().min(flushed),
            // The indexes of a segment are written before the first record of the next segment (R1).
            has_indexes: segment.end() < flushed,
            read_bytes,
            cursor: Cursor::start_of(segment.base()),
            verified: Segment::new(segment.base()),
            stage: Stage::Batches,
        }
    }

    /// The range whose bytes [`SegmentCheck::on_read`] expects.
    pub fn next_read(&self) -> FileRange {
        let base = self.verified.base();
        // One byte more shows a file that is too long.
        let whole = |file, expected: Bytes| FileRange { file, at: 0, length: expected.len() as u64 + 1 };
        match self.stage {
            Stage::Batches => self.cursor.next_read(self.read_bytes),
            Stage::OffsetIndex => whole(FileName::Index(base), self.verified.offset_index()),
            Stage::TimeIndex => whole(FileName::TimeIndex(base), self.verified.time_index()),
        }
    }

    /// Takes the result of that read. Returns `None` if the check needs another read.
    pub fn on_read(&mut self, bytes: Result<Bytes, Gone>, epochs: &EpochIndex) -> Option<Verified> {
        let content = || bytes.clone().unwrap_or_default();
        let state = match self.stage {
            Stage::Batches => self.on_batches(bytes, epochs)?,
            Stage::OffsetIndex if content() == self.verified.offset_index() => {
                self.stage = Stage::TimeIndex;
                return None;
            }
            Stage::TimeIndex if content() == self.verified.time_index() => SegmentState::Intact,
            Stage::OffsetIndex | Stage::TimeIndex => SegmentState::WrongIndexes(IndexFiles {
                base: self.verified.base(),
                offset_index: self.verified.offset_index(),
                time_index: self.verified.time_index(),
            }),
        };
        Some(Verified { offsets: self.verified.base()..self.end, state })
    }

    fn on_batches(&mut self, bytes: Result<Bytes, Gone>, epochs: &EpochIndex) -> Option<SegmentState> {
        let Walked::Passed(batches) = self.cursor.advance(bytes, self.end, epochs) else {
            return Some(SegmentState::Damaged(self.cursor));
        };
        batches.iter().for_each(|batch| self.verified.push(batch));
        if self.cursor.offset < self.end {
            return None;
        }
        self.stage = Stage::OffsetIndex;
        (!self.has_indexes).then_some(SegmentState::Intact)
    }
}
