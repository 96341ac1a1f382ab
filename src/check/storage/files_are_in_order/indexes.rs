//! Compares the index files with the batches of their segments.

use bytes::Bytes;
use smallvec::SmallVec;

use crate::check::kinds::first_difference;
use crate::check::kinds::storage::Kind;
use crate::check::storage::files_are_in_order::{Segment, bytes};
use crate::check::{FilesAtRest, IdleReason};
use crate::log::FileName;

/// The entries of an index, which are few in a small segment.
type Entries<T> = SmallVec<[T; 8]>;

/// An entry of `.index` is the last offset of a batch, relative to the segment, and where that batch begins. Of a segment
/// that is closed all of them are owed.
pub(super) fn offset_index_is_true(disk: &FilesAtRest<'_>, segment: &Segment, rest: IdleReason) -> Result<(), Kind> {
    let file = FileName::Index(segment.base);
    let mut owed = Entries::new();
    let mut indexed = 0;
    for batch in segment.batches.iter().filter(|_| rest == IdleReason::Closed) {
        if batch.position - indexed > INDEX_INTERVAL_BYTES {
            indexed = batch.position;
            owed.push(((batch.end - segment.base - 1) as u32, batch.position as u32));
        }
    }
    let Some(bytes) = bytes(disk, file) else {
        return if owed.is_empty() { Ok(()) } else { Err(Kind::FileMissing { file }) };
    };
    let found: Entries<(u32, u32)> = bytes.chunks(8).map(|entry| (number(entry, 0), number(entry, 4))).collect();
    if rest == IdleReason::Closed && found != owed {
        let difference = first_difference("offset and position of entry", &found, &owed);
        return Err(Kind::IndexDiffers { file, found: format!("{found:?}"), owed: format!("{owed:?}"), difference });
    }
    let is_true = |&(last, position): &(u32, u32)| {
        segment.batch_that_ends_with(last).is_some_and(|stored| stored.position == u64::from(position))
    };
    match found.iter().find(|entry| !is_true(entry)) {
        None if found.is_sorted_by(|one, next| one.0 < next.0 && one.1 < next.1) => Ok(()),
        None => Err(Kind::IndexFalls { file, found: format!("{found:?}") }),
        Some(&(last, position)) => Err(Kind::IndexInventsBatch { file, last, position }),
    }
}

/// An entry of `.timeindex` is the timestamp of a batch and its last offset; both ascend. (A truncation forgets what is
/// between two entries, so which ones there are is not judged.)
pub(super) fn time_index_is_true(disk: &FilesAtRest<'_>, segment: &Segment) -> Result<(), Kind> {
    let file = FileName::TimeIndex(segment.base);
    let Some(bytes) = bytes(disk, file) else { return Ok(()) };
    let time = |entry: &[u8]| (u64::from(number(entry, 0)) << 32 | u64::from(number(entry, 4))) as i64;
    let found: Entries<(i64, u32)> = bytes.chunks(12).map(|entry| (time(entry), number(entry, 8))).collect();
    let is_true = |&(time, last): &(i64, u32)| segment.batch_that_ends_with(last).is_some_and(|it| it.time.0 == time);
    let ascends = found.windows(2).all(|pair| pair[0].0 < pair[1].0 && pair[0].1 < pair[1].1);
    match found.iter().find(|entry| !is_true(entry)) {
        None if ascends => Ok(()),
        None => Err(Kind::IndexFalls { file, found: format!("{found:?}") }),
        Some(&(time, last)) => Err(Kind::TimeIndexInventsBatch { file, time: time.to_string(), last }),
    }
}

/// A finished segment has the time of its newest batch, unless a truncation has forgotten it.
pub(super) fn time_indexes_are_there(disk: &FilesAtRest<'_>, finished: &[Segment], cuts: usize) -> Result<(), Kind> {
    let files = finished.iter().filter(|segment| !segment.batches.is_empty());
    let files = files.map(|segment| FileName::TimeIndex(segment.base));
    let missing: Vec<FileName> = files.filter(|&file| bytes(disk, file).is_none_or(Bytes::is_empty)).collect();
    match missing.first().filter(|_| missing.len() > cuts) {
        None => Ok(()),
        Some(&file) => Err(Kind::TimeIndexMissing { file, missing: missing.len() }),
    }
}

/// Four bytes of an entry; for an entry that was cut short, a number that no other entry has.
fn number(entry: &[u8], at: usize) -> u32 {
    entry.get(at..at + 4).map_or(u32::MAX, |field| u32::from_be_bytes([field[0], field[1], field[2], field[3]]))
}

/// Kafka's default of `index.interval.bytes`.
const INDEX_INTERVAL_BYTES: u64 = 4096;
