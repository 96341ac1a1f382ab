//! Passes over the segments that end below a snapshot of this node, so that the time of a start does not grow with the log.
//!
//! Their index files were synced before the snapshot got its name, and rebuilt ones before they got theirs. Of each segment only
//! a few pieces are read. The piece behind the last index entry must lead to the next segment. The piece around the start of each
//! epoch must confirm `leader-epoch-checkpoint`. The scan begins with the first segment for which a piece does not, or which has no
//! `.timeindex`. Without its recovery point, a start skips nothing, because more
//! may be damaged.

use std::ops::Range;

use bytes::{Buf, Bytes};
use litemap::LiteMap;

use crate::ids::Offset;
use crate::log::segment::{INDEX_ENTRY_BYTES, INDEX_INTERVAL_BYTES, Segment};
use crate::log::{EpochIndex, FileName, FileRange};
use crate::record::RecordBatch;

/// The segments that were skipped so far.
#[derive(Debug, Default)]
pub(super) struct Skip {
    pub segments: Vec<Segment>,
    /// The unread pieces of the next segment, once its index is read.
    pieces: Option<Vec<Piece>>,
}

/// Whole batches of a segment.
#[derive(Debug)]
struct Piece {
    first: Entry,
    /// The position after the last batch.
    until: u64,
    shows: Shows,
}

#[derive(Clone, Copy, Debug)]
enum Shows {
    SegmentEnd(Offset),
    EpochStart(Offset),
}

/// The place of a batch.
#[derive(Clone, Copy, Debug)]
struct Entry {
    /// The end of the batch; `None` for the first batch of the segment, which has no entry in the index.
    end: Option<Offset>,
    at: u64,
}

impl Skip {
    /// Takes the bytes of the last requested range, and requests the next one. `below` has the base offset and the length of
    /// each segment that begins below the snapshot's end.
    pub fn next(
        &mut self,
        mut supplied: Option<Bytes>,
        below: &[(Offset, u64)],
        files: &LiteMap<FileName, u64>,
        epochs: &EpochIndex,
    ) -> Option<FileRange> {
        loop {
            let &[(base, length), (end, _)] = below.get(self.segments.len()..)?.first_chunk()?;
            let index_bytes = files.get(&FileName::Index(base)).copied().unwrap_or(0);
            if !files.contains_key(&FileName::TimeIndex(base)) || index_bytes % INDEX_ENTRY_BYTES != 0 {
                return None;
            }
            let Some(pieces) = &mut self.pieces else {
                let starts = epochs.entries().iter().map(|entry| entry.start);
                let starts: Vec<Offset> = starts.filter(|start| (base..end).contains(start)).collect();
                let at = if starts.is_empty() { index_bytes.saturating_sub(INDEX_ENTRY_BYTES) } else { 0 };
                let index = match supplied.take() {
                    None if index_bytes > 0 => {
                        return Some(FileRange { file: FileName::Index(base), at, length: index_bytes - at });
                    }
                    index => index.unwrap_or_default(),
                };
                let is_complete = index.len() as u64 == index_bytes - at;
                self.pieces = Some(is_complete.then(|| pieces_of(base..end, length, index, &starts))?);
                continue;
            };
            let Some(piece) = pieces.last() else {
                self.segments.push(Segment::indexed(base..end, length, index_bytes));
                self.pieces = None;
                continue;
            };
            let length = piece.until.checked_sub(piece.first.at).filter(|length| *length <= PIECE_BYTES_MAX)?;
            let Some(bytes) = supplied.take() else {
                return Some(FileRange { file: FileName::Segment(base), at: piece.first.at, length });
            };
            if !piece.is_right(base, &bytes, epochs) {
                return None;
            }
            pieces.pop();
        }
    }
}

/// The pieces of a segment with these offsets and this length. `index` is the whole index if an epoch starts in the segment.
fn pieces_of(offsets: Range<Offset>, length: u64, mut index: Bytes, epoch_starts: &[Offset]) -> Vec<Piece> {
    let mut entries = vec![Entry { end: None, at: 0 }];
    while let (Ok(last_offset), Ok(at)) = (index.try_get_u32(), index.try_get_u32()) {
        entries.push(Entry { end: Some(offsets.start + u64::from(last_offset) + 1), at: at.into() });
    }
    let around = |&start: &Offset| {
        // The piece has the batch before the epoch too, unless that is in the segment before.
        let before = entries.partition_point(|entry| entry.end <= Some(start)).saturating_sub(1);
        let until = entries.get(before + 2).map_or(length, |after| after.at);
        Piece { first: entries[before], until, shows: Shows::EpochStart(start) }
    };
    let last = Piece { first: entries[entries.len() - 1], until: length, shows: Shows::SegmentEnd(offsets.end) };
    epoch_starts.iter().map(around).chain([last]).collect()
}

impl Piece {
    fn is_right(&self, base: Offset, bytes: &Bytes, epochs: &EpochIndex) -> bool {
        let batches = RecordBatch::parse_all(bytes).unwrap_or_default();
        let (Some(first), Some(last)) = (batches.first(), batches.last()) else { return false };
        let size: usize = batches.iter().map(RecordBatch::size_bytes).sum();
        let is_whole = self.first.at + size as u64 == self.until;
        let begins = self.first.end.map_or(first.base_offset() == base, |end| first.end() == end);
        let goes_on = batches.windows(2).all(|pair| pair[0].end() == pair[1].base_offset());
        let has_epoch = |batch: &RecordBatch| epochs.epoch_at(batch.base_offset()) == Some(batch.leader_epoch());
        let shows_it = match self.shows {
            // A power loss in the middle of a cleaning can bring a segment back without its index.
            Shows::SegmentEnd(end) => last.end() == end && size - last.size_bytes() <= INDEX_INTERVAL_BYTES as usize,
            Shows::EpochStart(start) => batches.iter().any(|batch| batch.base_offset() == start),
        };
        is_whole && begins && goes_on && batches.iter().all(has_epoch) && shows_it
    }
}

/// A larger piece means that the index is incomplete. A batch of a client has at most 8 MiB.
const PIECE_BYTES_MAX: u64 = 18 << 20;
