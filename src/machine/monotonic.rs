//! The machine for Kafka's VerifiableProducer: reads decimal counters 0, 1, 2, … and prints a line for every gap.
//!
//! The README of Kafka's Raft module uses `VerifiableProducer` to write increasing numbers to the quorum. If the
//! committed numbers have a gap or go back, a record was lost, reordered or written twice. This machine detects that.
//! It only reports, and never rejects a record.
//!
//! Each producer id has its own counter; −1 stands for all producers without an id. The value 0 starts a new count,
//! because a restarted producer begins at 0 again. Values may have a prefix, as in `7.42` or `any.text.42`. Values that
//! do not end in a number are skipped.

use std::collections::BTreeMap;

use bytes::{Buf, BufMut};

use crate::digest::Digest;
use crate::ids::Offset;
use crate::machine::{SavedMachine, StateMachine};
use crate::record::RecordBatch;

/// Checks the counters of all producers.
#[derive(Debug, Default)]
pub struct MonotonicMachine {
    /// For each producer id, the next expected value and the offset of the last one.
    counters: BTreeMap<i64, Counter>,
    gaps: u64,
    digest: Digest,
}

#[derive(Clone, Copy, Debug)]
struct Counter {
    next: u64,
    seen: Offset,
}

impl MonotonicMachine {
    pub(crate) fn restored(mut bytes: &[u8]) -> Option<MonotonicMachine> {
        let (digest, gaps) = (Digest::from_state(bytes.try_get_u64().ok()?), bytes.try_get_u64().ok()?);
        let mut counters = BTreeMap::new();
        while !bytes.is_empty() {
            let producer = bytes.try_get_i64().ok()?;
            counters
                .insert(producer, Counter { next: bytes.try_get_u64().ok()?, seen: Offset(bytes.try_get_u64().ok()?) });
        }
        Some(MonotonicMachine { counters, gaps, digest })
    }

    /// The number of unexpected values so far.
    pub fn gaps(&self) -> u64 {
        self.gaps
    }

    fn observe(&mut self, producer: i64, offset: Offset, value: u64, out: &mut Vec<String>) {
        let expected = self.counters.get(&producer).map_or(0, |counter| counter.next);
        self.counters.insert(producer, Counter { next: value.saturating_add(1), seen: offset });
        // A producer that is restarted begins again at 0.
        if value != expected && value != 0 {
            self.gaps += 1;
            out.push(format!("offset {offset}: producer {producer} counts {value}, expected {expected}"));
        }
        if self.counters.len() > COUNTERS_MAX {
            self.forget_oldest();
        }
    }

    /// Forgets the producer that has not written for the longest time. If it writes again, it counts as new.
    fn forget_oldest(&mut self) {
        let oldest = self.counters.iter().min_by_key(|(_, counter)| counter.seen).map(|(&producer, _)| producer);
        if let Some(producer) = oldest {
            self.counters.remove(&producer);
        }
    }
}

impl SavedMachine for MonotonicMachine {
    /// The number of gaps follows, and each producer with its counter.
    fn save(&self) -> Vec<u8> {
        let mut out = self.digest.state().to_be_bytes().to_vec();
        out.put_u64(self.gaps);
        for (&producer, counter) in &self.counters {
            out.put_i64(producer);
            out.put_u64(counter.next);
            out.put_u64(counter.seen.0);
        }
        out
    }
}

impl StateMachine for MonotonicMachine {
    fn apply(&mut self, batch: &RecordBatch, out: &mut Vec<String>) {
        if batch.is_control() {
            return;
        }
        let producer = batch.producer().map_or(-1, |stamp| stamp.id);
        for record in batch.records().flatten() {
            let Some(value) = record.value.as_deref().and_then(counter) else { continue };
            let offset = batch.base_offset() + u64::from(record.offset_delta);
            self.observe(producer, offset, value, out);
            self.digest.word(offset.0);
            self.digest.word(value);
        }
    }

    fn digest(&self) -> u64 {
        self.digest.value()
    }
}

/// The number at the end of a value: the whole value, or the part after the last dot.
fn counter(value: &[u8]) -> Option<u64> {
    let digits = value.rsplit(|&byte| byte == b'.').next()?;
    if digits.is_empty() || digits.len() > DIGITS_MAX {
        return None;
    }
    digits.iter().try_fold(0u64, |number, &digit| {
        let digit = char::from(digit).to_digit(10)?;
        number.checked_mul(10)?.checked_add(u64::from(digit))
    })
}

/// The most producers to remember.
const COUNTERS_MAX: usize = 4096;

/// The number of digits of the largest 64-bit number.
const DIGITS_MAX: usize = 20;

#[cfg(test)]
mod tests {
    use super::*;

    fn lines(values: &[(i64, u64)]) -> Vec<String> {
        let (mut machine, mut out) = (MonotonicMachine::default(), Vec::new());
        for (offset, &(producer, value)) in values.iter().enumerate() {
            machine.observe(producer, Offset(offset as u64), value, &mut out);
        }
        out
    }

    #[test]
    fn counters_without_a_gap_are_silent() {
        assert_eq!(lines(&[(-1, 0), (-1, 1), (-1, 2)]), [""; 0]);
    }

    #[test]
    fn every_gap_and_every_step_back_has_a_line() {
        let lines = lines(&[(-1, 0), (-1, 2), (-1, 2)]);
        assert_eq!(lines, ["offset 1: producer -1 counts 2, expected 1", "offset 2: producer -1 counts 2, expected 3"]);
    }

    #[test]
    fn producers_count_for_themselves_and_may_begin_again() {
        assert_eq!(lines(&[(7, 0), (8, 0), (7, 1), (8, 1), (7, 0), (7, 1)]), [""; 0]);
        assert_eq!(lines(&[(7, 3)]), ["offset 0: producer 7 counts 3, expected 0"]);
    }

    #[test]
    fn values_may_carry_a_prefix_and_may_be_something_else() {
        assert_eq!(counter(b"42"), Some(42));
        assert_eq!(counter(b"7.42"), Some(42));
        assert_eq!(counter(b"18446744073709551615"), Some(u64::MAX));
        assert_eq!([&b""[..], b"x", b"7.", b"18446744073709551616", b"-1"].map(counter), [None; 5]);
    }
}
