//! A place between two batches of a segment, from which the batches are verified one by one.
//!
//! The length of each valid batch leads to the next one. A cursor never searches, because a search could find a batch inside the
//! value of a record. So it stops at the first *hole*: bytes that are not the next batch of the log.

use bytes::{Buf, Bytes};

use crate::ids::{Epoch, Offset};
use crate::log::{EpochIndex, FileName, FileRange, Gone};
use crate::record::{Batches, HEADER_BYTES, RecordBatch};

/// The place at which the next batch begins.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Cursor {
    /// The base offset of the segment.
    pub(crate) segment: Offset,
    /// The position in its file.
    pub(crate) at: u64,
    /// The base offset of the next batch.
    pub(crate) offset: Offset,
    /// The epoch of the batch before; 0 if it is unknown.
    pub(crate) epoch: Epoch,
    /// The size of the next read, if it must have only the next header or the next batch.
    exact_bytes: Option<u64>,
}

/// The result of a read at a cursor.
#[derive(Debug)]
pub(crate) enum Walked {
    /// The cursor has passed these batches. There are none if it needs a read of another size.
    Passed(Vec<RecordBatch>),
    Hole,
}

/// Batches of a peer, and the place of the hole that they fill.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Patch {
    pub(crate) place: Cursor,
    pub(crate) batches: Vec<RecordBatch>,
}

impl Cursor {
    /// The beginning of the segment with this base offset.
    pub(crate) fn start_of(segment: Offset) -> Cursor {
        Cursor::new(segment, 0, segment)
    }

    /// The batch with this offset, at this position of a segment.
    pub(crate) fn new(segment: Offset, at: u64, offset: Offset) -> Cursor {
        Cursor { segment, at, offset, epoch: Epoch::ZERO, exact_bytes: None }
    }

    /// The same place, after a batch of this epoch.
    pub(crate) fn after(self, epoch: Epoch) -> Cursor {
        Cursor { epoch, ..self }
    }

    /// The range that [`Cursor::advance`] expects: about `read_bytes`, unless the last read has shown that another size is needed.
    pub(crate) fn next_read(&self, read_bytes: usize) -> FileRange {
        self.range(self.exact_bytes.unwrap_or(read_bytes.max(HEADER_BYTES) as u64))
    }

    /// So many bytes from this place on.
    pub(crate) fn range(&self, length: u64) -> FileRange {
        FileRange { file: FileName::Segment(self.segment), at: self.at, length }
    }

    /// Passes the valid batches of a read that begin below `until`. The checksum covers neither the offset nor the epoch of a batch,
    /// so both are compared.
    pub(crate) fn advance(&mut self, read: Result<Bytes, Gone>, until: Offset, epochs: &EpochIndex) -> Walked {
        let exact_bytes = self.exact_bytes.take();
        let Ok(bytes) = read else {
            // One bad sector makes a whole read fail, also if it lies behind the next batch.
            self.exact_bytes = exact_bytes.is_none().then_some(HEADER_BYTES as u64);
            return if exact_bytes.is_none() { Walked::Passed(Vec::new()) } else { Walked::Hole };
        };
        let mut passed = Vec::new();
        for batch in Batches::of(&bytes).map_while(Result::ok) {
            let epoch = batch.leader_epoch();
            let has_epoch = epoch >= self.epoch && epochs.epoch_at(self.offset).is_none_or(|known| known == epoch);
            if self.offset >= until || batch.base_offset() != self.offset || !has_epoch {
                break;
            }
            self.pass(&batch);
            passed.push(batch);
        }
        if !passed.is_empty() {
            return Walked::Passed(passed);
        }
        let claimed = bytes.get(LENGTH_FIELD).map_or(0, |mut field| u64::from(field.get_u32()));
        let batch_bytes = claimed + LENGTH_FIELD.end as u64;
        let is_larger_than_read = (bytes.len() as u64) < batch_bytes && exact_bytes != Some(batch_bytes);
        if !is_larger_than_read || batch_bytes > BATCH_BYTES_MAX {
            return Walked::Hole;
        }
        self.exact_bytes = Some(batch_bytes);
        Walked::Passed(passed)
    }

    /// The place behind a damaged batch, if its header is right. Only a valid batch at that place shows whether it is.
    pub(crate) fn behind_damaged(&self, header: &[u8]) -> Option<Cursor> {
        let field = |place: std::ops::Range<usize>| header.get(place).map(|mut field| u64::from(field.get_u32()));
        let batch_bytes = field(LENGTH_FIELD)? + LENGTH_FIELD.end as u64;
        let behind =
            Cursor::new(self.segment, self.at + batch_bytes, self.offset + field(LAST_OFFSET_DELTA_FIELD)? + 1);
        (batch_bytes >= HEADER_BYTES as u64).then(|| behind.after(self.epoch))
    }

    /// Moves behind the next batch.
    pub(crate) fn pass(&mut self, batch: &RecordBatch) {
        assert!(batch.base_offset() == self.offset, "a cursor at {} passes only that batch", self.offset);
        self.at += batch.size_bytes() as u64;
        (self.offset, self.epoch, self.exact_bytes) = (batch.end(), batch.leader_epoch(), None);
    }
}

impl Patch {
    /// The content of the file from the hole on.
    pub(crate) fn bytes(&self) -> Bytes {
        let mut bytes = Vec::with_capacity(self.batches.iter().map(RecordBatch::size_bytes).sum());
        self.batches.iter().for_each(|batch| batch.copy_to(&mut bytes));
        bytes.into()
    }

    /// The place after its last batch.
    pub(crate) fn end(&self) -> Cursor {
        let mut cursor = self.place;
        self.batches.iter().for_each(|batch| cursor.pass(batch));
        cursor
    }
}

/// The place of the length in the header of a batch. The length counts the bytes after this field.
const LENGTH_FIELD: std::ops::Range<usize> = 8..12;

const LAST_OFFSET_DELTA_FIELD: std::ops::Range<usize> = 23..27;

/// A larger length is damage. A batch of a client has at most 8 MiB.
const BATCH_BYTES_MAX: u64 = 18 << 20;
