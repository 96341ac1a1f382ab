//! Collects records into the open batch, within the limits of the buffer memory.
//!
//! **Invariants**: a batch's share of the buffer memory is released once, when the batch ends; a record that does not
//! fit into the open batch closes it and starts the next. (Kafka: `RecordAccumulator`.)

use bytes::Bytes;

use crate::client::producer::{Run, Settings};
use crate::record::{BatchWriter, HEADER_BYTES, Shape};
use crate::time::Instant;

/// The open batch and the buffer memory.
#[derive(Clone, Debug)]
pub struct Accumulator {
    batch_bytes: usize,
    record_bytes_max: usize,
    memory_bytes_max: usize,
    /// The total buffer size of all batches that have not ended.
    memory_bytes: usize,
    open: Option<Collected>,
    next_record: u64,
    /// Buffers of ended batches, for reuse.
    spare: Vec<Vec<u8>>,
}

/// A batch, open or closed, that has no header yet.
#[derive(Clone, Debug)]
pub struct Collected {
    /// Its encoder, with the records.
    pub writer: BatchWriter,
    /// When its records were pushed.
    pub runs: Vec<Run>,
    /// When its first record was pushed.
    pub created: Instant,
    /// The number of its first record.
    pub first_record: u64,
    /// The size of its buffer.
    pub memory_bytes: usize,
}

/// Why a record was refused.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Refused {
    /// The buffer memory is full until a batch ends. (Kafka: waits for `max.block.ms`.)
    Full,
    /// A batch with only this record would have `bytes` bytes. (Kafka: `RecordTooLargeException`.)
    TooLarge { bytes: usize },
}

impl Accumulator {
    /// An empty buffer.
    pub fn new(settings: &Settings) -> Accumulator {
        Accumulator {
            batch_bytes: settings.batch_bytes.min(settings.request_bytes_max).max(HEADER_BYTES),
            record_bytes_max: settings.request_bytes_max.min(settings.buffer_bytes_max),
            memory_bytes_max: settings.buffer_bytes_max,
            memory_bytes: 0,
            open: None,
            next_record: 0,
            spare: Vec::new(),
        }
    }

    /// Adds a record. If it does not fit into the open batch, returns that batch, closed.
    pub fn push(
        &mut self,
        now: Instant,
        shape: &Shape<'_>,
        mut fill: impl FnMut(&mut [u8]),
    ) -> Result<Option<Collected>, Refused> {
        if let Some(open) = &mut self.open
            && open.writer.push(shape, &mut fill)
        {
            self.note(now, shape);
            return Ok(None);
        }
        let alone = BatchWriter::bytes_alone(shape);
        if alone > self.record_bytes_max {
            return Err(Refused::TooLarge { bytes: alone });
        }
        let memory_bytes = alone.max(self.batch_bytes);
        if self.memory_bytes + memory_bytes > self.memory_bytes_max {
            return Err(Refused::Full);
        }
        let full = self.open.take();
        self.memory_bytes += memory_bytes;
        let mut writer = BatchWriter::new(self.buffer(memory_bytes));
        assert!(writer.push(shape, &mut fill), "a batch that is as large as its record has room for it");
        let (runs, first_record) = (Vec::with_capacity(RUNS_EXPECTED), self.next_record);
        self.open = Some(Collected { writer, runs, created: now, first_record, memory_bytes });
        self.note(now, shape);
        Ok(full)
    }

    /// When the open batch got its first record.
    pub fn open_since(&self) -> Option<Instant> {
        self.open.as_ref().map(|open| open.created)
    }

    /// Whether the memory has no room for another batch.
    pub fn is_exhausted(&self) -> bool {
        self.memory_bytes + self.batch_bytes > self.memory_bytes_max
    }

    /// Closes and returns the open batch.
    pub fn take(&mut self) -> Option<Collected> {
        self.open.take()
    }

    /// Releases the memory of an ended batch. Its buffer is reused unless it is still referenced.
    pub fn release(&mut self, memory_bytes: usize, buffer: Option<Bytes>) {
        self.memory_bytes -= memory_bytes;
        let buffer = buffer.filter(|_| memory_bytes == self.batch_bytes && self.spare.len() < SPARE_MAX);
        if let Some(Ok(buffer)) = buffer.map(Bytes::try_into_mut) {
            self.spare.extend(Some(Vec::from(buffer)).filter(|buffer| buffer.capacity() == memory_bytes));
        }
    }

    fn buffer(&mut self, bytes: usize) -> Vec<u8> {
        let spare = if bytes == self.batch_bytes { self.spare.pop() } else { None };
        spare.unwrap_or_else(|| Vec::with_capacity(bytes))
    }

    fn note(&mut self, now: Instant, shape: &Shape<'_>) {
        self.next_record += 1;
        let runs = &mut self.open.as_mut().expect("invariant: a record was just written to it").runs;
        match runs.last_mut() {
            Some(run) if run.at == now => {
                run.records += 1;
                run.value_bytes += shape.value_bytes as u64;
            }
            _ => runs.push(Run { at: now, records: 1, value_bytes: shape.value_bytes as u64 }),
        }
    }
}

/// The most buffers kept for reuse; more batches are rarely in flight.
const SPARE_MAX: usize = 64;

/// The expected number of different push times in a batch when records arrive in bursts.
const RUNS_EXPECTED: usize = 8;

#[cfg(test)]
mod tests {
    use super::*;
    use crate::time::Timestamp;

    fn accumulator(batch_bytes: usize, buffer_bytes_max: usize) -> Accumulator {
        let mut settings = Settings::new(Vec::new(), "c", "t");
        settings.batch_bytes = batch_bytes;
        settings.buffer_bytes_max = buffer_bytes_max;
        Accumulator::new(&settings)
    }

    fn push(accumulator: &mut Accumulator, at: u64, value_bytes: usize) -> Result<Option<u32>, Refused> {
        let shape = Shape { timestamp: Timestamp(1), key: None, value_bytes };
        let full = accumulator.push(Instant(at), &shape, |place| place.fill(b'v'))?;
        Ok(full.map(|full| full.writer.count()))
    }

    #[test]
    fn a_batch_is_closed_by_the_record_that_does_not_fit() {
        // 61 bytes of header, and 17 for a value of 10: two fit into 100, three do not.
        let mut accumulator = accumulator(100, 1000);
        assert_eq!(push(&mut accumulator, 1, 10), Ok(None));
        assert_eq!(push(&mut accumulator, 1, 10), Ok(None));
        assert_eq!(push(&mut accumulator, 2, 10), Ok(Some(2)));
        let open = accumulator.take().expect("the third record");
        assert_eq!((open.first_record, open.writer.count(), open.created), (2, 1, Instant(2)));
        assert_eq!(accumulator.next_record, 3);
    }

    /// Brokers refuse larger ones, with all their records.
    #[test]
    fn a_batch_is_no_larger_than_a_request() {
        let mut settings = Settings::new(Vec::new(), "c", "t");
        (settings.batch_bytes, settings.request_bytes_max) = (1000, 100);
        let mut accumulator = Accumulator::new(&settings);
        let full: Vec<_> = (0..3).map(|_| push(&mut accumulator, 1, 10)).collect();
        assert_eq!(full, [Ok(None), Ok(None), Ok(Some(2))]);
    }

    #[test]
    fn records_of_one_moment_are_one_run() {
        let mut accumulator = accumulator(1000, 1000);
        for at in [5, 5, 6] {
            push(&mut accumulator, at, 10).expect("room");
        }
        let runs = accumulator.take().expect("open").runs;
        let run = |at, records: u32| Run { at: Instant(at), records, value_bytes: u64::from(records) * 10 };
        assert_eq!(runs, [run(5, 2), run(6, 1)]);
    }

    #[test]
    fn a_record_larger_than_a_batch_has_one_of_its_own() {
        let mut accumulator = accumulator(100, 1000);
        push(&mut accumulator, 1, 10).expect("room");
        assert_eq!(push(&mut accumulator, 1, 400), Ok(Some(1)));
        assert_eq!(push(&mut accumulator, 1, 10), Ok(Some(1)));
        assert_eq!(push(&mut accumulator, 1, 2000), Err(Refused::TooLarge { bytes: 2070 }));
    }

    #[test]
    fn memory_is_given_back_when_batches_end() {
        let mut accumulator = accumulator(100, 250);
        assert_eq!(push(&mut accumulator, 1, 30), Ok(None));
        assert!(!accumulator.is_exhausted());
        assert_eq!(push(&mut accumulator, 1, 30), Ok(Some(1)));
        assert!(accumulator.is_exhausted());
        assert_eq!(
            push(&mut accumulator, 1, 30),
            Err(Refused::Full),
            "two batches of 100 bytes, and no room for a third"
        );
        assert_eq!(accumulator.next_record, 2, "a refused record was not taken");
        let open = accumulator.take().expect("the second is still open");
        let (bytes, _) = open.writer.seal(None);
        accumulator.release(open.memory_bytes, Some(bytes));
        assert_eq!(push(&mut accumulator, 1, 30), Ok(None));
    }
}
