//! Finds the wanted batches in the bytes of a load, for the state machine, for fetches and for reads.

use bytes::Bytes;

use crate::ids::Offset;
use crate::record::{Batches, RecordBatch};

/// The batches of a load that contain `from` and the records after it, up to offset `below` and about `bytes_max`
/// bytes. Empty if the load does not contain them.
pub(super) fn batches_from(bytes: &Bytes, from: Offset, below: Offset, bytes_max: usize) -> Vec<RecordBatch> {
    // A load may end in bytes that are still being written. The batches before them are valid.
    let whole = Batches::of(bytes).map_while(Result::ok);
    let wanted = whole.filter(|batch| batch.end() > from && batch.end() <= below);
    let mut at = from;
    let mut size = 0;
    let fits = |batch: &RecordBatch| {
        let is_next = batch.base_offset() <= at && (size == 0 || batch.base_offset() == at);
        let is_within = size == 0 || size + batch.size_bytes() <= bytes_max;
        at = batch.end();
        size += batch.size_bytes();
        is_next && is_within
    };
    wanted.take_while(fits).collect()
}
