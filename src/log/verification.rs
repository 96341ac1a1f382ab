//! Verifies one segment of a running node, piece by piece: first its batches, and then its index files.
//!
//! The check reads from the first byte on, and relies on no index. So the result tells a damaged record from a damaged
//! index, and has the right content of both index files.

use std::ops::Range;

use bytes::{Buf, Bytes};

use crate::ids::Offset;
use crate::log::segment::Segment;
use crate::log::{EpochIndex, FileName, FileRange, Gone};
use crate::record::Batches;

/// A check that is under way.
#[derive(Debug)]
pub(crate) struct SegmentCheck {
    /// The end of the records to verify.
    end: Offset,
    /// The size of all batches of the segment.
    length: u64,
    /// Whether the segment is sealed, and its index files are written.
    has_indexes: bool,
    /// The size of one read, unless a batch is larger.
    read_bytes: u64,
    /// The batches that were valid so far.
    verified: Segment,
    stage: Stage,
}

/// The file that a check reads next.
#[derive(Clone, Copy, Debug)]
enum Stage {
    /// `bytes_min` is the size of the next batch, if an earlier read has shown it.
    Batches {
        bytes_min: u64,
    },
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
    /// The batch at this offset is damaged, or the disk does not return it.
    Damaged {
        from: Offset,
    },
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
    pub(in crate::log) fn new(segment: &Segment, flushed: Offset, read_bytes: u64) -> SegmentCheck {
        SegmentCheck {
            end: segment.end().min(flushed),
            length: segment.bytes(),
            // The indexes of a segment are written before the first record of the next segment (R1).
            has_indexes: segment.end() < flushed,
            read_bytes: read_bytes.max(LENGTH_FIELD.end as u64),
            verified: Segment::new(segment.base()),
            stage: Stage::Batches { bytes_min: 0 },
        }
    }

    /// The range whose bytes [`SegmentCheck::on_read`] expects.
    pub fn next_read(&self) -> FileRange {
        let base = self.verified.base();
        // One byte more shows a file that is too long.
        let whole = |file, expected: Bytes| FileRange { file, at: 0, length: expected.len() as u64 + 1 };
        match self.stage {
            Stage::Batches { bytes_min } => {
                let at = self.verified.bytes();
                let length = self.read_bytes.max(bytes_min).min(self.length - at);
                FileRange { file: FileName::Segment(base), at, length }
            }
            Stage::OffsetIndex => whole(FileName::Index(base), self.verified.offset_index()),
            Stage::TimeIndex => whole(FileName::TimeIndex(base), self.verified.time_index()),
        }
    }

    /// Takes the result of that read. Returns `None` if the check needs another read.
    pub fn on_read(&mut self, bytes: Result<Bytes, Gone>, epochs: &EpochIndex) -> Option<Verified> {
        let bytes = bytes.unwrap_or_default();
        let state = match self.stage {
            Stage::Batches { .. } => self.on_batches(&bytes, epochs)?,
            Stage::OffsetIndex if bytes == self.verified.offset_index() => {
                self.stage = Stage::TimeIndex;
                return None;
            }
            Stage::TimeIndex if bytes == self.verified.time_index() => SegmentState::Intact,
            Stage::OffsetIndex | Stage::TimeIndex => SegmentState::WrongIndexes(IndexFiles {
                base: self.verified.base(),
                offset_index: self.verified.offset_index(),
                time_index: self.verified.time_index(),
            }),
        };
        Some(Verified { offsets: self.verified.base()..self.end, state })
    }

    fn on_batches(&mut self, bytes: &Bytes, epochs: &EpochIndex) -> Option<SegmentState> {
        let requested = self.next_read();
        for batch in Batches::of(bytes).map_while(Result::ok) {
            // The checksum covers neither the offset nor the epoch.
            let has_place = batch.base_offset() == self.verified.end() && self.verified.can_hold(&batch);
            let has_epoch = epochs.epoch_at(batch.base_offset()) == Some(batch.leader_epoch());
            if !has_place || !has_epoch || batch.end() > self.end {
                break;
            }
            self.verified.push(&batch);
        }
        if self.verified.end() == self.end {
            self.stage = Stage::OffsetIndex;
            return (!self.has_indexes).then_some(SegmentState::Intact);
        }
        if self.verified.bytes() > requested.at {
            self.stage = Stage::Batches { bytes_min: 0 };
            return None;
        }
        let claimed = bytes.get(LENGTH_FIELD).map_or(0, |mut field| u64::from(field.get_u32()));
        let batch_bytes = claimed + LENGTH_FIELD.end as u64;
        let is_larger_than_read = requested.length < batch_bytes && requested.at + batch_bytes <= self.length;
        self.stage = Stage::Batches { bytes_min: batch_bytes };
        (!is_larger_than_read).then_some(SegmentState::Damaged { from: self.verified.end() })
    }
}

/// The place of the length in the header of a batch. The length counts the bytes after this field.
const LENGTH_FIELD: Range<usize> = 8..12;
