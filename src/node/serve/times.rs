//! An index that tells where in the log a search by timestamp begins. (Kafka: `TimeIndex`, one for each segment.)
//!
//! The committed log is divided into stretches of about a mebibyte. For each stretch, the index holds its first offset,
//! and the largest timestamp between the start of the log and the end of the stretch. The first record with timestamp t
//! or later lies in the first stretch whose largest timestamp is t or later, even where timestamps go down along the
//! log. So a search reads one stretch.
//!
//! The index grows with every batch that the machine applies: all committed ones, in order. A snapshot saves it, with the
//! stretches that cleaning has removed. Beyond its [end](TimeIndex::end), a search reads the log itself.
//!
//! **Invariants**
//! - Neither offsets nor largest timestamps go down from one stretch to the next.
//! - There are at most `STRETCHES_MAX` stretches. Before there would be more, neighbours are merged in pairs, and later
//!   stretches are twice as long.

use bytes::{Buf, BufMut};

use crate::ids::{Epoch, Offset};
use crate::record::RecordBatch;
use crate::time::Timestamp;

/// The timestamps of the applied log, by stretch.
#[derive(Debug)]
pub struct TimeIndex {
    stretches: Vec<Stretch>,
    /// Bytes in the last stretch.
    last_bytes: usize,
    /// The size at which a stretch is full.
    stretch_bytes: usize,
    end: Offset,
    first_epoch: Option<Epoch>,
}

#[derive(Clone, Copy, Debug)]
struct Stretch {
    begin: Offset,
    /// The largest timestamp of this stretch and all before it.
    max_timestamp: Timestamp,
}

impl Default for TimeIndex {
    fn default() -> TimeIndex {
        TimeIndex {
            stretches: Vec::new(),
            last_bytes: 0,
            stretch_bytes: STRETCH_BYTES,
            end: Offset::ZERO,
            first_epoch: None,
        }
    }
}

impl TimeIndex {
    /// The index of a snapshot; `None` for other bytes.
    pub(crate) fn restored(mut bytes: &[u8]) -> Option<TimeIndex> {
        let mut word = || bytes.try_get_u64().ok();
        let (end, last_bytes, stretch_bytes) = (Offset(word()?), word()? as usize, word()? as usize);
        let stretch = || Some(Stretch { begin: Offset(word()?), max_timestamp: Timestamp(word()?.cast_signed()) });
        Some(TimeIndex {
            stretches: std::iter::from_fn(stretch).collect(),
            last_bytes,
            stretch_bytes,
            end,
            first_epoch: None,
        })
    }

    /// The index for a snapshot, in words of 8 bytes: its end, the bytes of the last stretch and of a full one, and then the first
    /// offset and the largest timestamp of each stretch.
    pub(crate) fn save(&self) -> Vec<u8> {
        let mut out = Vec::new();
        let stretches =
            self.stretches.iter().flat_map(|stretch| [stretch.begin.0, stretch.max_timestamp.0.cast_unsigned()]);
        [self.end.0, self.last_bytes as u64, self.stretch_bytes as u64]
            .into_iter()
            .chain(stretches)
            .for_each(|word| out.put_u64(word));
        out
    }

    /// Adds the batch that the machine has applied last.
    pub fn push(&mut self, batch: &RecordBatch) {
        let before = self.max_timestamp();
        if self.stretches.is_empty() || self.last_bytes >= self.stretch_bytes {
            self.make_room();
            let max_timestamp = before.unwrap_or(batch.header.max_timestamp);
            self.stretches.push(Stretch { begin: batch.base_offset(), max_timestamp });
            self.last_bytes = 0;
        }
        let last = self.stretches.last_mut().expect("invariant: there is one stretch at least");
        last.max_timestamp = last.max_timestamp.max(batch.header.max_timestamp);
        self.last_bytes += batch.size_bytes();
        self.end = batch.end();
        self.first_epoch = self.first_epoch.or(Some(batch.leader_epoch()));
    }

    /// The offset at which to begin the search for the first record with the timestamp `since` or a later one; the end of
    /// the index if it has no such record.
    pub fn search_from(&self, since: Timestamp) -> Offset {
        let index = self.stretches.partition_point(|stretch| stretch.max_timestamp < since);
        self.stretches.get(index).map_or(self.end, |stretch| stretch.begin)
    }

    /// The largest timestamp in the index.
    pub fn max_timestamp(&self) -> Option<Timestamp> {
        self.stretches.last().map(|last| last.max_timestamp)
    }

    /// The index covers all records below this offset.
    pub fn end(&self) -> Offset {
        self.end
    }

    fn make_room(&mut self) {
        if self.stretches.len() >= STRETCHES_MAX {
            self.merge_pairs();
            self.stretch_bytes *= 2;
        }
    }

    fn merge_pairs(&mut self) {
        let merge = |pair: &[Stretch]| Stretch { begin: pair[0].begin, ..pair[pair.len() - 1] };
        self.stretches = self.stretches.chunks(2).map(merge).collect();
    }
}

/// The size of a full stretch before the first merge.
const STRETCH_BYTES: usize = 1 << 20;

/// The most stretches. They take half a mebibyte of memory.
const STRETCHES_MAX: usize = 1 << 15;

#[cfg(test)]
mod tests {
    use super::*;
    use crate::prng::Prng;
    use crate::record::BatchBuilder;

    #[test]
    fn a_search_begins_in_the_stretch_of_the_first_match() {
        let mut prng = Prng::new(8, 0);
        for _ in 0..50 {
            // Stretches of a few batches, merged again and again.
            let mut index = TimeIndex { stretch_bytes: 1, ..TimeIndex::default() };
            let mut log: Vec<(Offset, i64)> = Vec::new();
            for number in 0..200 {
                let at = number as i64 + prng.below(40) as i64 - 20;
                let mut builder = BatchBuilder::new(Timestamp(at));
                builder.push(None, Some(b"value"));
                index.push(&builder.build().stamped(Offset(number), Epoch(1)));
                log.push((Offset(number), at));
                if prng.chance(1, 30) {
                    index.merge_pairs();
                }
                let since = prng.below(250) as i64 - 25;
                let first = log.iter().find(|(_, at)| *at >= since).map_or(index.end(), |(offset, _)| *offset);
                let from = index.search_from(Timestamp(since));
                assert!(from <= first, "a search for {since} begins at {from}, behind {first}");
                let next = index.stretches.iter().find(|stretch| stretch.begin > from).map_or(index.end(), |s| s.begin);
                assert!(first <= next, "a search for {since} begins at {from}, and finds nothing before {next}");
            }
            assert_eq!(index.max_timestamp().map(|max| max.0), log.iter().map(|(_, at)| *at).max());
        }
    }
}
