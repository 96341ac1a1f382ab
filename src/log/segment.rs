//! A segment of the log: the positions of its batches, and the content of its two index files.
//!
//! The segment remembers the first offset and the position of every batch in 8 bytes, so that a truncation or a read
//! from disk need not search the file. The index *files* have few entries, are written when the segment is sealed or
//! closed, are never synced during an append, and can be rebuilt from the batches. A segment below a snapshot is never
//! truncated, so it forgets the positions, and reads use its `.index` file.
//!
//! ```text
//!  %020d.index       0        4        8          %020d.timeindex   0                8        12
//!                    ├────────┼────────┤                            ├────────────────┼────────┤
//!                    relative position                              largest          relative
//!                    offset                                         timestamp        offset
//! ```
//!
//! **Invariants**
//! - Each batch begins where the one before ends, in offsets and in bytes.
//! - Both index files follow from the batches alone, except for timestamps that a truncation has removed.

use std::ops::Range;

use bytes::{Buf, BufMut, Bytes, BytesMut};

use crate::ids::Offset;
use crate::log::{Cursor, FileName, FileRange};
use crate::record::{HEADER_BYTES, RecordBatch};

/// A file of batches, from its base offset on.
#[derive(Clone, Debug)]
pub(in crate::log) struct Segment {
    base: Offset,
    end: Offset,
    bytes: u64,
    places: Vec<Place>,
    offsets: Vec<OffsetEntry>,
    times: Vec<TimeEntry>,
    newest: Option<TimeEntry>,
    /// The length of the `.index` file, once the positions are only there.
    index_bytes: Option<u64>,
}

/// The start of a batch, relative to the segment.
#[derive(Clone, Copy, Debug)]
struct Place {
    offset: u32,
    position: u32,
}

/// An entry of `.index`: the last offset of a batch, and its position. (Kafka: `OffsetIndex`.)
#[derive(Clone, Copy, Debug)]
struct OffsetEntry {
    last_offset: u32,
    position: u32,
}

/// An entry of `.timeindex`: the largest timestamp so far, and the last offset of its batch. (Kafka: `TimeIndex`.)
#[derive(Clone, Copy, Debug)]
struct TimeEntry {
    timestamp: i64,
    last_offset: u32,
}

/// The batch with which the bytes of a read must begin. The checksum does not cover its offset.
#[derive(Clone, Copy, Debug)]
pub(crate) enum FirstBatch {
    BeginsAt(Offset),
    /// An index entry names only the last offset of a batch.
    EndsAt(Offset),
}

impl FirstBatch {
    /// Whether these bytes begin with the header of another batch.
    pub fn is_contradicted_by(self, bytes: &[u8]) -> bool {
        let Some(header) = bytes.get(..HEADER_BYTES) else { return false };
        let base = (&header[..8]).get_u64();
        let last_offset_delta = u64::from((&header[23..27]).get_u32());
        match self {
            FirstBatch::BeginsAt(expected) => base != expected.0,
            FirstBatch::EndsAt(expected) => base.checked_add(last_offset_delta + 1) != Some(expected.0),
        }
    }
}

impl Segment {
    /// An empty segment.
    pub fn new(base: Offset) -> Segment {
        Segment {
            base,
            end: base,
            bytes: 0,
            places: vec![],
            offsets: vec![],
            times: vec![],
            newest: None,
            index_bytes: None,
        }
    }

    /// A sealed segment with these offsets and this size, whose positions are only in its `.index` file.
    pub fn indexed(offsets: Range<Offset>, bytes: u64, index_bytes: u64) -> Segment {
        Segment { end: offsets.end, bytes, index_bytes: Some(index_bytes), ..Segment::new(offsets.start) }
    }

    /// Leaves the positions to the `.index` file.
    pub fn forget_places(&mut self) {
        *self = Segment::indexed(self.base..self.end, self.bytes, self.offsets.len() as u64 * INDEX_ENTRY_BYTES);
    }

    /// Whether the position of every batch is in memory.
    pub fn has_places(&self) -> bool {
        self.index_bytes.is_none()
    }

    /// The `.index` file, if a read needs it.
    pub fn index_file(&self) -> Option<FileRange> {
        let length = self.index_bytes.filter(|length| *length > 0)?;
        Some(FileRange { file: FileName::Index(self.base), at: 0, length })
    }

    /// The offset of its first record, which is also its file name.
    pub fn base(&self) -> Offset {
        self.base
    }

    /// The offset after its last record.
    pub fn end(&self) -> Offset {
        self.end
    }

    /// The total size of its batches.
    pub fn bytes(&self) -> u64 {
        self.bytes
    }

    /// Whether the position and offsets of this batch fit into the four-byte fields of Kafka's indexes.
    pub fn can_hold(&self, batch: &RecordBatch) -> bool {
        let limit = u64::from(i32::MAX.unsigned_abs());
        batch.end() - self.base <= limit && self.bytes + batch.size_bytes() as u64 <= limit
    }

    /// Registers a batch at the end of the file.
    pub fn push(&mut self, batch: &RecordBatch) {
        assert!(batch.base_offset() == self.end, "batches of a segment are contiguous: {}", batch.base_offset());
        assert!(self.can_hold(batch), "positions and offsets of a segment fit in 31 bits");
        let (offset, position) = ((batch.base_offset() - self.base) as u32, self.bytes as u32);
        let last_offset = (batch.end() - self.base - 1) as u32;
        let timestamp = batch.header.max_timestamp.0;
        if self.newest.is_none_or(|newest| timestamp > newest.timestamp) {
            self.newest = Some(TimeEntry { timestamp, last_offset });
        }
        let indexed = self.offsets.last().map_or(0, |entry| entry.position);
        if position - indexed > INDEX_INTERVAL_BYTES {
            self.offsets.push(OffsetEntry { last_offset, position });
            self.times.extend(self.next_time());
        }
        if self.places.is_empty() {
            self.places.reserve(PLACES_USUAL);
        }
        self.places.push(Place { offset, position });
        self.bytes += batch.size_bytes() as u64;
        self.end = batch.end();
    }

    /// Removes the batches from `end` on, which must be the end of a batch or the segment's base.
    pub fn truncate(&mut self, end: Offset) {
        let kept = self.places.partition_point(|place| self.base + u64::from(place.offset) < end);
        let Some(&Place { offset, position }) = self.places.get(kept) else {
            assert!(end >= self.end, "the log is truncated between batches, not at {end}");
            return;
        };
        assert!(self.base + u64::from(offset) == end, "the log is truncated between batches, not at {end}");
        self.places.truncate(kept);
        self.bytes = u64::from(position);
        self.end = end;
        self.offsets.retain(|entry| entry.position < position);
        self.times.retain(|entry| entry.last_offset < offset);
        // The timestamps between the last entry and the new end are only in the file. (Kafka: `LogSegment.truncateTo`.)
        self.newest = self.times.last().copied();
    }

    /// The position and the length of whole batches, from the one that contains `from` on: up to `bytes_max`, but at
    /// least one.
    pub fn locate(&self, from: Offset, bytes_max: usize) -> (u64, u64) {
        assert!(self.base <= from && from < self.end, "offset {from} is not in this segment");
        let first = self.places.partition_point(|place| self.base + u64::from(place.offset) <= from) - 1;
        let at = u64::from(self.places[first].position);
        let limit = at.saturating_add(bytes_max as u64);
        let position_of = |index: usize| self.places.get(index).map_or(self.bytes, |place| u64::from(place.position));
        let fitting = match self.bytes <= limit {
            true => self.places.len(),
            false => self.places.partition_point(|place| u64::from(place.position) <= limit) - 1,
        };
        (at, position_of(fitting.max(first + 1)) - at)
    }

    /// The nearest known place at or before the batch that contains `offset`.
    pub fn cursor_before(&self, offset: Offset) -> Cursor {
        let above = self.places.partition_point(|place| self.base + u64::from(place.offset) <= offset);
        match above.checked_sub(1).map(|index| self.places[index]) {
            Some(place) => Cursor::new(self.base, place.position.into(), self.base + u64::from(place.offset)),
            None => Cursor::start_of(self.base),
        }
    }

    /// As [`Segment::locate`], by the content of the `.index` file. The range may have some kilobytes more at both ends.
    pub fn locate_by(&self, index: &[u8], from: Offset, bytes_max: usize) -> (u64, u64) {
        let (entries, _) = index.as_chunks::<{ INDEX_ENTRY_BYTES as usize }>();
        let position = |entry: &[u8; 8]| u64::from((&entry[4..]).get_u32()).min(self.bytes);
        let above = entries.partition_point(|entry| self.base + u64::from((&entry[..]).get_u32()) < from);
        let at = above.checked_sub(1).map_or(0, |below| position(&entries[below]));
        // The batch of the next entry may be the wanted one, so the range includes it.
        let later = entries.get(above + 1..).unwrap_or_default();
        let beyond = later.partition_point(|entry| position(entry) < at.saturating_add(bytes_max as u64));
        (at, later.get(beyond).map_or(self.bytes, position).saturating_sub(at))
    }

    /// The batch at a position that [`Segment::locate`] has returned, or [`Segment::locate_by`] with this index.
    pub fn batch_at(&self, position: u64, index: &[u8]) -> FirstBatch {
        if let Ok(found) = self.places.binary_search_by_key(&position, |place| place.position.into()) {
            return FirstBatch::BeginsAt(self.base + u64::from(self.places[found].offset));
        }
        let (entries, _) = index.as_chunks::<{ INDEX_ENTRY_BYTES as usize }>();
        match entries.binary_search_by_key(&position, |entry| OffsetEntry::parse(entry).position.into()) {
            Ok(found) => FirstBatch::EndsAt(self.base + u64::from(OffsetEntry::parse(&entries[found]).last_offset) + 1),
            Err(_) => FirstBatch::BeginsAt(self.base),
        }
    }

    /// Whether these bytes may be the `.index` file: the length is right, and the entries ascend within the segment. Another
    /// index could make one read as large as the segment.
    pub fn admits_index(&self, index: &[u8]) -> bool {
        let (entries, _) = index.as_chunks::<{ INDEX_ENTRY_BYTES as usize }>();
        let mut before = OffsetEntry { last_offset: 0, position: 0 };
        let ascends = entries.iter().map(OffsetEntry::parse).all(|entry| {
            let is_later = entry.last_offset > before.last_offset && entry.position > before.position;
            before = entry;
            is_later
        });
        self.index_bytes == Some(index.len() as u64) && ascends && u64::from(before.position) < self.bytes
    }

    /// The content of the `.index` file.
    pub fn offset_index(&self) -> Bytes {
        let mut out = BytesMut::with_capacity(self.offsets.len() * 8);
        for entry in &self.offsets {
            out.put_u32(entry.last_offset);
            out.put_u32(entry.position);
        }
        out.freeze()
    }

    /// The content of the `.timeindex` file of a sealed or closed segment. Its last entry has the largest timestamp.
    /// (Kafka: `LogSegment.onBecomeInactiveSegment`.)
    pub fn time_index(&self) -> Bytes {
        let last = self.next_time();
        let mut out = BytesMut::with_capacity((self.times.len() + usize::from(last.is_some())) * 12);
        for entry in self.times.iter().copied().chain(last) {
            out.put_i64(entry.timestamp);
            out.put_u32(entry.last_offset);
        }
        out.freeze()
    }

    /// The next entry of the time index, if there is a newer timestamp than in the last one. (Kafka:
    /// `TimeIndex.maybeAppend`.)
    fn next_time(&self) -> Option<TimeEntry> {
        let last = self.times.last().map_or(NO_TIMESTAMP, |entry| entry.timestamp);
        self.newest.filter(|newest| newest.timestamp > last)
    }
}

impl OffsetEntry {
    fn parse(entry: &[u8; INDEX_ENTRY_BYTES as usize]) -> OffsetEntry {
        OffsetEntry { last_offset: (&entry[..4]).get_u32(), position: (&entry[4..]).get_u32() }
    }
}

pub(in crate::log) const INDEX_ENTRY_BYTES: u64 = 8;

/// The least distance between a batch and the last index entry at which the batch gets an entry of its own. (Kafka:
/// `index.interval.bytes`.)
pub(in crate::log) const INDEX_INTERVAL_BYTES: u32 = 4096;

/// The first size of the list of places.
const PLACES_USUAL: usize = 32;

/// Kafka's value for a missing timestamp. (Kafka: `RecordBatch.NO_TIMESTAMP`.)
const NO_TIMESTAMP: i64 = -1;
