//! Finds the wanted batches in the bytes of a load, for the state machine, for fetches and for reads.

use std::ops::Range;

use bytes::Bytes;

use crate::ids::Offset;
use crate::log::Log;
use crate::record::{Batches, RecordBatch};

/// The batches of a load that contain the first wanted record and those after it, up to about `bytes_max` bytes. Empty if the
/// load does not contain them.
///
/// The checksum covers neither the offset nor the epoch of a batch, so both are compared. Another epoch also shows a batch
/// that was read before a truncation reached the disk.
pub(super) fn batches_from(bytes: &Bytes, log: &Log, wanted: Range<Offset>, bytes_max: usize) -> Vec<RecordBatch> {
    let (mut found, mut size) = (Vec::new(), 0);
    // A load may end in bytes that are still being written. The batches before them are valid.
    let mut whole = Batches::of(bytes).map_while(Result::ok).peekable();
    while let Some(batch) = whole.next() {
        if whole.peek().is_some_and(|next| next.base_offset() != batch.end()) {
            break;
        }
        if batch.end() <= wanted.start {
            continue;
        }
        size += batch.size_bytes();
        let fits = if found.is_empty() { batch.base_offset() <= wanted.start } else { size <= bytes_max };
        if !fits || batch.end() > wanted.end || log.epochs().epoch_at(batch.base_offset()) != Some(batch.leader_epoch())
        {
            break;
        }
        found.push(batch);
    }
    found
}
