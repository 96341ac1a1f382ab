//! The log of a replica: batches from the start to the end, with the newest ones in memory.
//!
//! ```text
//!  start ─────────── tail start ─────── flushed ───── in flight … ───── end
//!    │  on disk only  │  also in memory    │  in memory, but perhaps     │
//!    │  (Slice::Cold) │                    │  not on disk yet            │
//! ```
//!
//! A leader appends the batches that it has stamped, and a follower those that it has fetched. Both then write the
//! batches to the disk, and register the disk operation here. `flushed` advances only when the operation is complete
//! (R1). A truncation also lowers the ends that are registered for operations under way, so that the completion of an
//! overwritten append does not count for the new records (R7).
//!
//! **Invariants**
//! - `start ≤ flushed ≤ end`, and only this file changes them.
//! - Offsets have no gaps, and epochs never decrease along the log.
//! - Batches above `flushed` always stay in memory.
//! - The log ends at the end of a batch, wherever it is truncated. For batches that are no longer in memory, it
//!   remembers where they begin, as far back as a truncation can reach.
//!
//! The log does not know the high watermark. The caller must not truncate committed records.

use std::collections::VecDeque;

use crate::ids::{Epoch, Offset};
use crate::log::{DiskSeq, EpochIndex, EpochStart, Measure, ProducerTable, Recovered, SnapshotId};
use crate::plant::{Plant, Plants};
use crate::record::{HEADER_BYTES, RecordBatch};

/// The replicated log, during one incarnation of the node.
#[derive(Debug)]
pub struct Log {
    start: Offset,
    flushed: Offset,
    end: Offset,
    epochs: EpochIndex,
    producers: ProducerTable,
    tail: VecDeque<RecordBatch>,
    /// Where batches before the ones in memory begin: those above the stable offset, and the one that contains it.
    cold: VecDeque<Offset>,
    tail_bytes: usize,
    tail_bytes_max: usize,
    unflushed_bytes: usize,
    in_flight: VecDeque<InFlight>,
    plants: Plants,
}

/// The result of a read.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Slice {
    /// Whole batches. The first one contains the requested offset. Empty at the end of the log.
    Batches(Vec<RecordBatch>),
    /// The batches are no longer in memory, and must be read from the disk.
    Cold,
}

/// How the position of a fetch relates to this log. (Kafka: `ValidOffsetAndEpoch`.)
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Position {
    /// The logs agree below that position.
    Valid,
    /// The logs differ. This epoch ends here in this log: the requested one, or the greatest below it.
    Diverging { epoch: Epoch, end: Offset },
    /// The position is below the start of this log, or its epoch ended there. So the replica needs a snapshot (R15).
    BeforeStart,
}

/// A disk operation under way, and the end of the log that is durable once it is complete.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
struct InFlight {
    seq: DiskSeq,
    end: Offset,
}

impl Log {
    /// The log after recovery. `tail_bytes_max` limits the batches in memory.
    pub fn recover(recovered: &Recovered, tail_bytes_max: usize, plants: Plants) -> Log {
        let mut log = Log {
            start: recovered.start,
            flushed: recovered.flushed,
            end: recovered.end,
            epochs: recovered.epochs.clone(),
            producers: recovered.producers.clone(),
            tail: recovered.tail.iter().cloned().collect(),
            cold: recovered.cold.iter().copied().collect(),
            tail_bytes: recovered.tail.iter().map(RecordBatch::size_bytes).sum(),
            tail_bytes_max,
            unflushed_bytes: 0,
            in_flight: VecDeque::new(),
            plants,
        };
        let mut at = log.tail_start();
        for batch in &log.tail {
            assert!(batch.base_offset() == at, "the recovered tail is contiguous: {} at {at}", batch.base_offset());
            at = batch.end();
        }
        assert!(at == log.end, "the recovered tail reaches the end of the log: {at} of {}", log.end);
        assert!(log.epochs.last().is_none_or(|last| last.start < log.end), "the last epoch has a record");
        if plants.contains(Plant::RecoveredCountsUnsynced) {
            log.flushed = log.end;
        }
        log.unflushed_bytes = log.bytes_between(log.flushed, log.end);
        log.evict();
        log.assert_cursors();
        log
    }

    /// Appends a batch. It must begin at `end`, and its epoch must not be lower than the last one. The caller then
    /// emits the DiskOp and calls [`Log::submitted`]. Returns the new epoch for that DiskOp if the batch begins one.
    pub fn append(&mut self, batch: RecordBatch) -> Option<EpochStart> {
        assert!(batch.base_offset() == self.end, "a batch at {} appended at {}", batch.base_offset(), self.end);
        let begun = self.epochs.begin(batch.leader_epoch(), batch.base_offset());
        self.producers.record(&batch);
        self.end = batch.end();
        self.tail_bytes += batch.size_bytes();
        self.unflushed_bytes += batch.size_bytes();
        self.tail.push_back(batch);
        self.evict();
        begun
    }

    /// Registers disk operation `seq`, after which everything up to `end` is durable. This is needed for every
    /// operation that the end of the log depends on: for `Append`, and for `Adopt`, which syncs the recovered log
    /// (R12). For `Truncate` it does no harm.
    pub fn submitted(&mut self, seq: DiskSeq) {
        assert!(self.in_flight.back().is_none_or(|last| last.seq < seq), "disk operations are numbered in order");
        self.in_flight.push_back(InFlight { seq, end: self.end });
    }

    /// Operation `seq` and all earlier ones are durable (R1). Returns whether `flushed` has advanced.
    pub fn on_disk_done(&mut self, seq: DiskSeq) -> bool {
        let before = self.flushed;
        let vouches_for_all = self.plants.contains(Plant::CompletionVouchesForAll);
        while let Some(done) = self.in_flight.front().filter(|first| first.seq <= seq || vouches_for_all) {
            // After a truncation, the registered end of an earlier operation may be above that of a later one. Both are
            // limited to the new end, so both count.
            self.flushed = self.flushed.max(done.end);
            self.in_flight.pop_front();
        }
        self.unflushed_bytes -= self.bytes_between(before, self.flushed);
        self.evict();
        self.assert_cursors();
        self.flushed > before
    }

    /// The end of a batch at or below `end`, which must not be below the batch that contains the stable offset. A
    /// correct leader only names such ends: the start of an epoch in this log, or the end of an epoch that both logs
    /// have. Both logs have the same batches of that epoch up to there (log matching).
    pub fn boundary(&self, end: Offset) -> Offset {
        if end >= self.end {
            return self.end;
        }
        let above = self.tail.partition_point(|batch| batch.base_offset() <= end);
        match above.checked_sub(1) {
            Some(index) => self.tail[index].base_offset(),
            None => {
                let above = self.cold.partition_point(|base| *base <= end);
                above.checked_sub(1).map_or(self.start, |index| self.cold[index])
            }
        }
    }

    /// Truncates the log to the end of a batch at or below `end`, lowers the ends of all operations under way (R7), and
    /// returns the new end.
    pub fn truncate(&mut self, end: Offset) -> Offset {
        assert!(end >= self.start, "a log that starts at {} was truncated to {end}", self.start);
        let end = self.boundary(end);
        let kept = self.tail.partition_point(|batch| batch.end() <= end);
        self.cold.truncate(self.cold.partition_point(|base| *base < end));
        let cut_bytes: usize = self.tail.range(kept..).map(RecordBatch::size_bytes).sum();
        self.unflushed_bytes -= self.bytes_between(self.flushed.max(end), self.end);
        self.tail_bytes -= cut_bytes;
        self.tail.truncate(kept);
        self.end = end;
        self.flushed = self.flushed.min(end);
        for under_way in &mut self.in_flight {
            under_way.end = under_way.end.min(end);
        }
        self.epochs.truncate_from(end);
        self.producers.truncate(if self.plants.contains(Plant::TruncationForgetsProducers) {
            Offset::ZERO
        } else {
            end
        });
        self.assert_cursors();
        end
    }

    /// The log will never be truncated below `offset`, its high watermark. Forgets the data that only such a truncation
    /// would need.
    pub fn stable(&mut self, offset: Offset) {
        self.producers.stable(offset);
        while self.cold.get(1).is_some_and(|next| *next <= offset) {
            self.cold.pop_front();
        }
        // Recovery knows no stable offset, so this was the place of every batch in the log.
        if self.cold.capacity() > (4 * self.cold.len()).max(1024) {
            self.cold.shrink_to(2 * self.cold.len());
        }
    }

    /// Forgets the records below `start`, which a durable snapshot replaces (R14).
    pub(crate) fn raise_start(&mut self, start: Offset) {
        let below = self.first_above(start);
        self.tail_bytes -= self.tail.drain(..below).map(|batch| batch.size_bytes()).sum::<usize>();
        self.epochs.forget_below(start);
        self.start = start;
        self.assert_cursors();
    }

    /// Records that the producers of the records below the start are unknown.
    pub(crate) fn forget_earlier_producers(&mut self) {
        self.producers.forget_earlier();
    }

    /// Replaces the log by an empty one that follows an installed snapshot (R16).
    pub(crate) fn replace(&mut self, id: SnapshotId, producers: ProducerTable) {
        (self.start, self.flushed, self.end) = (id.end, id.end, id.end);
        (self.epochs, self.producers) = (EpochIndex::after(id), producers);
        (self.tail_bytes, self.unflushed_bytes) = (0, 0);
        self.tail.clear();
        self.cold.clear();
    }

    /// Reads whole batches that end at or below `below`, from the one that contains `from` on: up to `bytes_max`, but
    /// at least one.
    pub fn read(&self, from: Offset, below: Offset, bytes_max: usize) -> Slice {
        assert!(from >= self.start, "a read from {from} of a log that starts at {}", self.start);
        if from >= below.min(self.end) {
            return Slice::Batches(Vec::new());
        }
        if from < self.tail_start() {
            return Slice::Cold;
        }
        let first = self.first_above(from);
        // Most reads return all that is there, up to some dozens of batches.
        let mut batches = Vec::with_capacity((self.tail.len() - first).min(64));
        let mut bytes = 0;
        for batch in self.tail.range(first..).take_while(|batch| batch.end() <= below) {
            bytes += batch.size_bytes();
            if bytes > bytes_max && !batches.is_empty() {
                break;
            }
            batches.push(batch.clone());
        }
        Slice::Batches(batches)
    }

    /// Compares this log with one that ends at `end` with a record of `epoch`. (Kafka:
    /// `RaftLog.validateOffsetAndEpoch`.)
    pub fn position(&self, end: Offset, epoch: Epoch) -> Position {
        if end < self.start {
            return Position::BeforeStart;
        }
        // An empty log agrees with every log, whatever its epoch.
        if end == Offset::ZERO {
            return Position::Valid;
        }
        // The records of an older epoch end below the start, where this log cannot show that they differ.
        let is_older = self.epochs.entries().first().is_some_and(|first| epoch < first.epoch);
        let is_trusted = end == self.start && self.plants.contains(Plant::FetchAtStartUnchecked);
        if is_older && self.start > Offset::ZERO {
            return if is_trusted { Position::Valid } else { Position::BeforeStart };
        }
        let (own_epoch, own_end) = self.end_of_epoch(epoch);
        if own_epoch == epoch && (end <= own_end || self.plants.contains(Plant::FetchTrustsEpoch)) {
            return Position::Valid;
        }
        Position::Diverging { epoch: own_epoch, end: own_end }
    }

    /// The end of `epoch` in this log, or of the greatest epoch below it. (Kafka: `RaftLog.endOffsetForEpoch`; see
    /// [`EpochIndex::end_of`].)
    pub fn end_of_epoch(&self, epoch: Epoch) -> (Epoch, Offset) {
        let (floor, end) = self.epochs.end_of(epoch, self.end);
        (floor, if self.plants.contains(Plant::EpochsNeverEnd) { self.end } else { end })
    }

    /// The offset of the first record.
    pub fn start(&self) -> Offset {
        self.start
    }

    /// All records below this offset are durable.
    pub fn flushed(&self) -> Offset {
        self.flushed
    }

    /// The offset after the last record. (Kafka: log end offset, LEO.)
    pub fn end(&self) -> Offset {
        self.end
    }

    /// The epoch of the last record, also if a snapshot has replaced it; 0 if there never was one. (Kafka: `lastFetchedEpoch`.)
    pub fn last_epoch(&self) -> Epoch {
        self.epochs.last().map_or(Epoch::ZERO, |last| last.epoch)
    }

    /// The epoch index.
    pub fn epochs(&self) -> &EpochIndex {
        &self.epochs
    }

    /// The state of the producers at the end of the log.
    pub fn producers(&self) -> &ProducerTable {
        &self.producers
    }

    /// The bytes of batches in memory that are not durable yet, for backpressure.
    pub fn unflushed_bytes(&self) -> usize {
        self.unflushed_bytes
    }

    /// The bytes of all batches in memory.
    pub fn tail_bytes(&self) -> usize {
        self.tail_bytes
    }

    /// The offset of the first record in memory; `end` if there is none.
    pub fn tail_start(&self) -> Offset {
        self.tail.front().map_or(self.end, |batch| batch.base_offset())
    }

    /// The bytes of the batches that end above `from` and not above `to`. The count stops when it has reached `enough`.
    /// `None` if some of these batches may no longer be in memory.
    pub fn bytes_in_memory(&self, from: Offset, to: Offset, enough: usize) -> Option<usize> {
        if from < to && from < self.tail_start() {
            return None;
        }
        let mut bytes = 0;
        for batch in self.tail.range(self.first_above(from)..).take_while(|batch| batch.end() <= to) {
            if bytes >= enough {
                break;
            }
            bytes += batch.size_bytes();
        }
        Some(bytes)
    }

    /// Tells the sizes of its structures. `stable` is the last offset that [`Log::stable`] got.
    pub(crate) fn measure(&self, stable: Offset, tell: Measure<'_>) {
        let bytes = self.tail.iter().map(RecordBatch::size_bytes).sum();
        tell("bytes of the log", bytes, self.tail_bytes_max.max(self.bytes_between(self.flushed, self.end)));
        // Since that call, at most the batches that were in memory then can have left it.
        let places = self.cold.partition_point(|base| *base < stable);
        tell("places of committed batches", places, self.tail_bytes_max / HEADER_BYTES + 2);
        let epochs = self.epochs.entries().partition_point(|epoch| epoch.start < self.start);
        tell("epochs that begin below the start of the log", epochs, 1);
    }

    /// Removes the oldest batches from memory until the limit is met, but only durable ones.
    fn evict(&mut self) {
        while self.tail_bytes > self.tail_bytes_max && !self.plants.contains(Plant::WholeLogInMemory) {
            let Some(oldest) = self.tail.front().filter(|oldest| oldest.end() <= self.flushed) else { return };
            self.tail_bytes -= oldest.size_bytes();
            self.cold.push_back(oldest.base_offset());
            self.tail.pop_front();
        }
    }

    /// The index of the first batch in memory that ends above `offset`. Followers and syncs are seldom far behind, so the search
    /// begins with the newest batches.
    fn first_above(&self, offset: Offset) -> usize {
        let newest = self.tail.iter().rev().take(8).position(|batch| batch.end() <= offset);
        newest.map_or_else(|| self.tail.partition_point(|batch| batch.end() <= offset), |above| self.tail.len() - above)
    }

    /// The bytes of the batches in memory whose ends lie above `from` and not above `to`.
    fn bytes_between(&self, from: Offset, to: Offset) -> usize {
        let first = self.first_above(from);
        self.tail.range(first..).take_while(|batch| batch.end() <= to).map(RecordBatch::size_bytes).sum()
    }

    fn assert_cursors(&self) {
        assert!(self.start <= self.flushed, "flushed {} is below the start {}", self.flushed, self.start);
        assert!(self.flushed <= self.end, "flushed {} is above the end {}", self.flushed, self.end);
    }
}
