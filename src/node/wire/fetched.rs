//! Takes record batches out of the frame in which they arrived.

use bytes::Bytes;

use crate::record::{Batches, DecodeError, RecordBatch};

/// The whole batches at the start of the records. If a later batch is cut short or damaged, it is left out, and the
/// replica fetches it again. If the first batch is damaged, that is an error: the replica would otherwise fetch it
/// again at once, without end.
pub fn batches(records: Bytes, frame_bytes: usize) -> Result<Vec<RecordBatch>, DecodeError> {
    let records = detached(records, frame_bytes);
    let mut batches = Vec::new();
    for batch in Batches::of(&records) {
        match batch {
            Ok(batch) => batches.push(batch),
            Err(error) if batches.is_empty() => return Err(error),
            Err(_) => break,
        }
    }
    Ok(batches)
}

/// The records, copied if the frame around them is much larger. A slice keeps its whole frame in memory, and the log
/// keeps the slice.
pub fn detached(records: Bytes, frame_bytes: usize) -> Bytes {
    match records.len() < frame_bytes / 2 {
        true => Bytes::copy_from_slice(&records),
        false => records,
    }
}
