//! Idempotence: remembers the last five batches of each producer, and rebuilds them from a snapshot and the log. (Kafka:
//! `ProducerStateManager`.)
//!
//! A producer numbers its records from 0 in each producer epoch. The numbers wrap from `i32::MAX` to 0, and at most
//! five batches are in flight. So the last five batches are enough to recognise the next batch, a duplicate, and a
//! batch that comes too early. The table contains every batch of the log, including uncommitted ones. It depends only
//! on the log, so it is the same on every replica, and the same before and after a restart.
//!
//! **Invariants**
//! - After [`ProducerTable::truncate`] the table answers like one that was built from the shorter log. For this, a
//!   batch before the last five is kept as long as a truncation could make it one of them: until five newer batches lie
//!   below the stable offset, which truncations never pass.
//! - Only the `producers_max` producers that wrote last are known. The others are *forgotten*: the table answers at once
//!   as if it did not know them. Their data is removed from memory when no truncation can make them known again.
//!
//! **A forgotten producer** may continue with any sequence number, as in Kafka since version 2.5 (KIP-360). After error
//! 59, UNKNOWN_PRODUCER_ID, the Java client and franz-go would start a new numbering, but for a librdkafka producer
//! with other batches in flight it is fatal. The disadvantage is the same as in Kafka: if a batch is retried after so
//! many other producers have written, it is in the log twice. As long as no producer was forgotten, a sequence that
//! does not begin at 0 proves a gap, and is refused.
//!
//! Kafka forgets a producer after a day without a write (`producer.id.expiration.ms`), and each broker uses its own
//! clock. The timestamps in the log come from clients, and with the leader's clock the table would depend on more than
//! the log. So here the number of producers that wrote later decides.

use std::collections::BTreeMap;
use std::collections::VecDeque;

use bytes::{Buf, BufMut};
use smallvec::SmallVec;

use crate::ids::Offset;
use crate::log::Measure;
use crate::record::{RecordBatch, sequence_after};

/// The known producers at the end of the log, including uncommitted batches.
#[derive(Clone, Debug)]
pub struct ProducerTable {
    /// The batches of each producer id, in log order.
    written: BTreeMap<i64, VecDeque<Written>>,
    /// The producer of each newest batch, by that batch's base offset.
    newest: BTreeMap<Offset, i64>,
    producers_max: usize,
    /// Whether the data of a forgotten producer was removed from memory.
    has_removed: bool,
    /// No truncation goes below this offset.
    stable: Offset,
}

/// Why a batch with a sequence number is refused.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
#[non_exhaustive]
pub enum SequenceError {
    /// Error 45: a gap. Also an unknown producer that does not begin at 0, if no producer was ever forgotten.
    OutOfOrder,
    /// Error 47: the producer epoch is older than the newest one seen.
    StaleEpoch,
    /// Error 46: a duplicate of a batch that is older than the last five.
    DuplicateForgotten,
}

/// Whether a batch is new.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Admission {
    /// The batch is new, and may be appended.
    Append,
    /// The batch is already in the log, at this base offset and up to this end.
    Duplicate { base: Offset, end: Offset },
}

/// A batch of a producer.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
struct Written {
    base: Offset,
    end: Offset,
    first_sequence: i32,
    last_sequence: i32,
    epoch: i16,
    /// Whether its producer was unknown when it was written. Earlier batches of that producer are then ignored.
    is_first: bool,
    /// Whether all lower sequence numbers of this producer epoch are certainly in the log. Not so if an unknown
    /// producer began above 0.
    is_complete: bool,
}

impl ProducerTable {
    /// An empty table for at most `producers_max` producers.
    #[doc(hidden)]
    pub fn new(producers_max: usize) -> ProducerTable {
        let (written, newest) = (BTreeMap::new(), BTreeMap::new());
        ProducerTable { written, newest, producers_max, has_removed: false, stable: Offset::ZERO }
    }

    /// The table that [`ProducerTable::save`] has written for a log that ends at `end`; `None` for other bytes. It knows any
    /// number of producers until [`ProducerTable::limit`].
    pub(crate) fn restored(mut bytes: &[u8], end: Offset) -> Option<ProducerTable> {
        let mut table =
            ProducerTable { has_removed: bytes.try_get_u8().ok()? != 0, stable: end, ..ProducerTable::new(usize::MAX) };
        while !bytes.is_empty() {
            let mut entry = bytes.split_off(..SAVED_BYTES)?;
            let id = entry.get_i64();
            let batches = table.written.entry(id).or_insert_with(|| VecDeque::with_capacity(REMEMBERED));
            let written = Written {
                base: Offset(entry.get_u64()),
                end: Offset(entry.get_u64()),
                first_sequence: entry.get_i32(),
                last_sequence: entry.get_i32(),
                epoch: entry.get_i16(),
                is_complete: entry.get_u8() != 0,
                is_first: batches.is_empty(),
            };
            if written.base >= written.end || written.end > end {
                return None;
            }
            batches.push_back(written);
        }
        table.newest = table.written.iter().filter_map(|(&id, batches)| Some((batches.back()?.base, id))).collect();
        (table.newest.len() == table.written.len()).then_some(table)
    }

    /// The table for a snapshot: a byte that says whether any producer is forgotten, and the remembered batches of the others.
    ///
    /// ```text
    ///  0             8      16     24               28              32      34
    ///  ├─────────────┼──────┼──────┼────────────────┼───────────────┼───────┼───────────┤
    ///  producer id   base   end    first sequence   last sequence   epoch   is_complete
    /// ```
    pub(crate) fn save(&self) -> Vec<u8> {
        let mut out = Vec::with_capacity(1 + self.written.len() * REMEMBERED * SAVED_BYTES);
        out.put_u8(self.has_forgotten().into());
        for &id in self.written.keys() {
            for written in self.window(id) {
                out.put_i64(id);
                out.put_u64(written.base.0);
                out.put_u64(written.end.0);
                out.put_i32(written.first_sequence);
                out.put_i32(written.last_sequence);
                out.put_i16(written.epoch);
                out.put_u8(written.is_complete.into());
            }
        }
        out
    }

    /// For each known producer: its id, its epoch, and the sequence number and offset of its last record.
    pub(crate) fn last_records(&self) -> impl Iterator<Item = (i64, i16, i32, Offset)> {
        let last = |&id| self.window(id).pop().map(|last| (id, last.epoch, last.last_sequence, Offset(last.end.0 - 1)));
        self.written.keys().filter_map(last)
    }

    /// The same table for at most `producers_max` producers.
    pub(crate) fn limit(self, producers_max: usize) -> ProducerTable {
        ProducerTable { producers_max, ..self }
    }

    /// The table of a log whose earlier batches are unknown.
    pub(crate) fn without_earlier() -> ProducerTable {
        ProducerTable { has_removed: true, ..ProducerTable::new(usize::MAX) }
    }

    /// Records that the log had earlier batches, whose producers are unknown.
    pub(crate) fn forget_earlier(&mut self) {
        self.has_removed = true;
    }

    /// Whether `batch` may be appended. The table has the batches from `log_start` on, and those of a snapshot. Batches without
    /// a producer id always may.
    #[doc(hidden)]
    pub fn admit(&self, batch: &RecordBatch, log_start: Offset) -> Result<Admission, SequenceError> {
        let Some(next) = Written::of(batch) else { return Ok(Admission::Append) };
        let window = self.window(batch.header.producer_id);
        let Some(newest) = window.last() else {
            let knows_all = log_start == Offset::ZERO && !self.has_forgotten();
            let has_gap = next.first_sequence != 0 && knows_all;
            return if has_gap { Err(SequenceError::OutOfOrder) } else { Ok(Admission::Append) };
        };
        if next.epoch < newest.epoch {
            return Err(SequenceError::StaleEpoch);
        }
        // A new producer epoch starts a new numbering.
        if next.epoch > newest.epoch {
            return if next.first_sequence == 0 { Ok(Admission::Append) } else { Err(SequenceError::OutOfOrder) };
        }
        if next.first_sequence == sequence_after(newest.last_sequence, 1) {
            return Ok(Admission::Append);
        }
        let same =
            |known: &&Written| (known.first_sequence, known.last_sequence) == (next.first_sequence, next.last_sequence);
        if let Some(known) = window.iter().rev().find(same) {
            return Ok(Admission::Duplicate { base: known.base, end: known.end });
        }
        // A client treats error 46 as success, so all records of this batch must certainly be in the log. An epoch has
        // no gaps, so all numbers below the remembered batches were written. There are two exceptions: the producer was
        // unknown in between, or the numbers belong after the next wrap to 0. In the second case, the distance ahead of
        // the next number is smaller than the distance behind it.
        let behind = sequences_between(next.first_sequence, sequence_after(newest.last_sequence, 1));
        let is_below = next.first_sequence <= next.last_sequence && next.last_sequence < window[0].first_sequence;
        let is_written = is_below && window[0].is_complete && behind < SEQUENCES / 2;
        Err(if is_written { SequenceError::DuplicateForgotten } else { SequenceError::OutOfOrder })
    }

    /// Registers an appended batch. Its sequence number is not checked, because the leader has accepted it.
    #[doc(hidden)]
    pub fn record(&mut self, batch: &RecordBatch) {
        let Some(mut written) = Written::of(batch) else { return };
        let id = batch.header.producer_id;
        let last = self.written.get(&id).and_then(|batches| batches.back()).copied();
        let last_end = last.map_or(Offset::ZERO, |last| last.end);
        assert!(last_end <= written.base, "a batch at {} was recorded after one up to {last_end}", written.base);
        written.is_first = last.is_none_or(|last| self.is_forgotten(last.base));
        let continues = last.filter(|last| !written.is_first && last.epoch == written.epoch);
        written.is_complete = written.first_sequence == 0 || continues.is_some_and(|last| last.is_complete);
        if let Some(last) = last {
            self.newest.remove(&last.base);
        }
        self.newest.insert(written.base, id);
        let batches = self.written.entry(id).or_default();
        batches.push_back(written);
        // Each write cleans up the batches of its own producer, so that no loop over all producers is needed.
        remove_old(batches, self.stable);
    }

    /// Removes the batches from `end` on, which is not below the stable offset.
    #[doc(hidden)]
    pub fn truncate(&mut self, end: Offset) {
        for id in self.newest.split_off(&end).into_values() {
            let batches = self.written.get_mut(&id).expect("invariant: a producer with a newest batch has one");
            while batches.back().is_some_and(|last| last.base >= end) {
                batches.pop_back();
            }
            match batches.back() {
                Some(last) => drop(self.newest.insert(last.base, id)),
                None => drop(self.written.remove(&id)),
            }
        }
    }

    /// The log will never be truncated below `offset`, its high watermark. Data that only such a truncation would need
    /// may be removed.
    #[doc(hidden)]
    pub fn stable(&mut self, offset: Offset) {
        let is_first = self.stable == Offset::ZERO;
        self.stable = self.stable.max(offset);
        if is_first {
            // Recovery knows no stable offset, so it has kept all batches in the log.
            for batches in self.written.values_mut() {
                remove_old(batches, self.stable);
                batches.shrink_to_fit();
            }
        }
        self.remove_forgotten();
    }

    /// The number of known producers.
    #[doc(hidden)]
    #[expect(clippy::len_without_is_empty, reason = "only tests count the producers")]
    pub fn len(&self) -> usize {
        self.written.len().min(self.producers_max)
    }

    /// The number of producers in memory: the known ones, and those that a truncation may make known again.
    #[doc(hidden)]
    pub fn len_in_memory(&self) -> usize {
        self.written.len()
    }

    /// Tells the sizes of its structures. No truncation may have come after the last call of [`ProducerTable::stable`].
    pub(crate) fn measure(&self, tell: Measure<'_>) {
        let is_stable = |batches: &&VecDeque<Written>| batches.back().is_some_and(|last| last.end <= self.stable);
        tell(
            "producers without uncommitted batches",
            self.written.values().filter(is_stable).count(),
            self.producers_max,
        );
        tell("entries of the index of producers", self.newest.len(), self.written.len());
    }

    /// Whether any producer is forgotten.
    fn has_forgotten(&self) -> bool {
        self.has_removed || self.newest.len() > self.producers_max
    }

    /// Whether the producer with this newest batch is forgotten, because enough others have written since.
    fn is_forgotten(&self, newest: Offset) -> bool {
        let surplus = self.newest.len().saturating_sub(self.producers_max);
        if surplus == 0 {
            return false;
        }
        // Counts the producers before and after this one side by side, and stops with the smaller number. Few forgotten
        // producers are in memory, except during recovery.
        let (mut older, mut newer) = (self.newest.range(..newest), self.newest.range(newest..));
        for count in 0..surplus {
            if older.next().is_none() {
                return true;
            }
            if newer.next().is_none() {
                return count > self.producers_max;
            }
        }
        false
    }

    /// Removes the forgotten producers that no truncation can make known again: enough others have written stable
    /// batches since. This looks at every unstable producer, so it must not happen for each batch: a follower appends
    /// thousands of them before the stable offset rises.
    fn remove_forgotten(&mut self) {
        if self.newest.len() <= self.producers_max {
            return;
        }
        let is_unstable = |&(_, id): &(&Offset, &i64)| {
            let last = self.written.get(id).and_then(|batches| batches.back());
            last.is_some_and(|last| last.end > self.stable)
        };
        // If the oldest batch is unstable, all are.
        if self.newest.first_key_value().is_none_or(|oldest| is_unstable(&oldest)) {
            return;
        }
        let unstable = self.newest.iter().rev().take_while(is_unstable).count();
        while self.newest.len() - unstable > self.producers_max {
            let Some((_, id)) = self.newest.pop_first() else { return };
            self.written.remove(&id);
            self.has_removed = true;
        }
    }

    /// The batches that decide about the next one: the last five of the producer's newest epoch.
    fn window(&self, producer_id: i64) -> SmallVec<[Written; REMEMBERED]> {
        let Some(batches) = self.written.get(&producer_id) else { return SmallVec::new() };
        let Some(newest) = batches.back().filter(|newest| !self.is_forgotten(newest.base)) else {
            return SmallVec::new();
        };
        let first = batches.iter().rposition(|written| written.is_first).unwrap_or(0);
        let from = batches.len().saturating_sub(REMEMBERED).max(first);
        batches.range(from..).filter(|written| written.epoch == newest.epoch).copied().collect()
    }

    /// The batches of all windows, with their producers. A restored table marks the first batch of each window, which
    /// changes no answer, so the marks are left out.
    fn windows(&self) -> impl Iterator<Item = (i64, Written)> {
        let unmarked = |id| self.window(id).into_iter().map(move |it| (id, Written { is_first: false, ..it }));
        self.written.keys().copied().flat_map(unmarked)
    }
}

impl PartialEq for ProducerTable {
    /// Two tables are equal if they answer alike now, whatever else they keep for truncations.
    fn eq(&self, other: &ProducerTable) -> bool {
        self.has_forgotten() == other.has_forgotten() && self.windows().eq(other.windows())
    }
}

impl Eq for ProducerTable {}

impl Written {
    fn of(batch: &RecordBatch) -> Option<Written> {
        let producer = batch.producer()?;
        Some(Written {
            base: batch.base_offset(),
            end: batch.end(),
            first_sequence: producer.base_sequence,
            last_sequence: producer.sequence_after(batch.header.last_offset_delta),
            epoch: producer.epoch,
            is_first: false,
            is_complete: false,
        })
    }
}

/// Removes the batches of a producer that no truncation can make one of the last five again.
fn remove_old(batches: &mut VecDeque<Written>, stable: Offset) {
    while batches.len() > REMEMBERED && batches[REMEMBERED].end <= stable {
        batches.pop_front();
    }
}

/// The number of steps from one sequence number to the other, with the wrap to 0.
fn sequences_between(from: i32, to: i32) -> i64 {
    (i64::from(to) - i64::from(from)).rem_euclid(SEQUENCES)
}

/// The number of different sequence numbers: 0 to `i32::MAX`.
const SEQUENCES: i64 = 1 << 31;

/// The bytes of a batch in a snapshot.
const SAVED_BYTES: usize = 35;

/// The remembered batches of each producer. Clients have no more in flight. (Kafka:
/// `ProducerStateEntry.NUM_BATCHES_TO_RETAIN`.)
const REMEMBERED: usize = 5;

/// The default for the number of remembered idempotent producers.
pub(crate) const PRODUCERS_MAX: usize = 100_000;
