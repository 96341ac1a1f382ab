//! Passes over the segments that end below a snapshot of this node, so that the time of a start does not grow with the log.
//!
//! Their index files were synced before the snapshot got its name, and rebuilt ones before they got theirs. Of each segment only
//! the part behind the last index entry is read, which must lead to the next segment. The scan begins with the first segment for
//! which it does not, or which has no `.timeindex`: the replica removes that file when it finds damage.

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
    /// The last index entry of the next segment, once it is known: the last offset of a batch, and its position.
    entry: Option<(Option<u32>, u64)>,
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
            match (self.entry, supplied.take()) {
                (None, _) if index_bytes == 0 => self.entry = Some((None, 0)),
                (None, None) => {
                    let at = index_bytes - INDEX_ENTRY_BYTES;
                    return Some(FileRange { file: FileName::Index(base), at, length: INDEX_ENTRY_BYTES });
                }
                (None, Some(mut entry)) => {
                    self.entry = Some((Some(entry.try_get_u32().ok()?), entry.try_get_u32().ok()?.into()));
                }
                (Some((_, at)), None) => {
                    let length = length.checked_sub(at).filter(|rest| *rest <= REST_BYTES_MAX)?;
                    return Some(FileRange { file: FileName::Segment(base), at, length });
                }
                (Some((last_offset, _)), Some(rest)) => {
                    let batches = RecordBatch::parse_all(&rest).ok()?;
                    let first = batches.first()?;
                    let begins = last_offset
                        .map_or(first.base_offset() == base, |last| first.end() == base + u64::from(last) + 1);
                    let goes_on = batches.windows(2).all(|pair| pair[0].end() == pair[1].base_offset());
                    let has_epoch =
                        |batch: &RecordBatch| epochs.epoch_at(batch.base_offset()) == Some(batch.leader_epoch());
                    let last = batches.last()?;
                    // A power loss in the middle of a cleaning can bring a segment back without its index.
                    let lacks_entry = rest.len() - last.size_bytes() > INDEX_INTERVAL_BYTES as usize;
                    if !begins || !goes_on || last.end() != end || lacks_entry || !batches.iter().all(has_epoch) {
                        return None;
                    }
                    self.segments.push(Segment::indexed(base..end, length, index_bytes));
                    self.entry = None;
                }
            }
        }
    }
}

/// More bytes behind the last entry mean that the index is incomplete. A batch of a client has at most 8 MiB.
const REST_BYTES_MAX: u64 = 9 << 20;
