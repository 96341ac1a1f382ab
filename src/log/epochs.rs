//! The epoch index: the first offset of each epoch. (Kafka: `LeaderEpochFileCache`.)
//!
//! Each epoch in a log begins where the one before ends, so the index needs no ends; the last epoch ends with the log.
//! Two replicas compare their indexes to find the offset at which their logs differ.
//!
//! **Invariants**
//! - Epochs and first offsets both ascend strictly: an epoch is listed only if it has a record.
//! - After cleaning or an install, the first entry is that of the record before the start of the log (R15).

use crate::ids::{Epoch, Offset};
use crate::log::SnapshotId;

/// An epoch and the offset of its first record.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub struct EpochStart {
    pub epoch: Epoch,
    /// The offset of its first record.
    pub start: Offset,
}

/// The epochs of a log in ascending order.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct EpochIndex {
    starts: Vec<EpochStart>,
}

impl EpochIndex {
    /// An index with these entries; `None` unless both epochs and offsets ascend strictly.
    pub fn from_entries(starts: Vec<EpochStart>) -> Option<EpochIndex> {
        let ascends = starts.windows(2).all(|pair| pair[0].epoch < pair[1].epoch && pair[0].start < pair[1].start);
        ascends.then_some(EpochIndex { starts })
    }

    /// The index of an empty log that follows this snapshot.
    pub(crate) fn after(id: SnapshotId) -> EpochIndex {
        EpochIndex { starts: vec![EpochStart { epoch: id.epoch, start: id.last_offset() }] }
    }

    /// Forgets all before the last record below `start`.
    pub(crate) fn forget_below(&mut self, start: Offset) {
        let Some(index) = self.starts.partition_point(|entry| entry.start < start).checked_sub(1) else { return };
        self.starts.drain(..index);
        self.starts[0].start = Offset(start.0 - 1);
    }

    /// Registers a record of `epoch` at `start`. Returns the new entry if this is the first record of the epoch.
    pub fn begin(&mut self, epoch: Epoch, start: Offset) -> Option<EpochStart> {
        if let Some(last) = self.last() {
            assert!(last.epoch <= epoch, "epochs never decrease along the log: {epoch} after {}", last.epoch);
            if last.epoch == epoch {
                return None;
            }
            assert!(last.start < start, "epoch {epoch} begins at {start}, inside epoch {}", last.epoch);
        }
        let begun = EpochStart { epoch, start };
        self.starts.push(begun);
        Some(begun)
    }

    /// Removes the epochs that begin at `end` or later. The log ends at `end`.
    pub fn truncate_from(&mut self, end: Offset) {
        let kept = self.starts.partition_point(|entry| entry.start < end);
        self.starts.truncate(kept);
    }

    /// The end of `epoch` in a log that ends at `log_end`. Returns the same epoch if the log has it, or if it is older
    /// than all epochs in the log; otherwise the greatest epoch below it. (Kafka: `KafkaRaftLog.endOffsetForEpoch`.)
    pub fn end_of(&self, epoch: Epoch, log_end: Offset) -> (Epoch, Offset) {
        let above = self.starts.partition_point(|entry| entry.epoch <= epoch);
        let floor = above.checked_sub(1).map(|index| self.starts[index].epoch);
        match (floor, self.starts.get(above)) {
            // The epoch is the newest one here, or newer than that. So the log has it up to the log's end.
            (Some(floor), None) => (floor, log_end),
            // An epoch ends where the next one begins.
            (Some(floor), Some(next)) => (floor, next.start),
            // The epoch is older than any in the log. Kafka answers as if it ended where the first epoch of the log
            // begins.
            (None, Some(oldest)) => (epoch, oldest.start),
            // The log is empty. (Kafka: `lastFetchedEpoch` of an empty log.)
            (None, None) => (Epoch::ZERO, log_end),
        }
    }

    /// The epoch of the record at `offset`, which must not be beyond the end of the log; `None` below the first entry.
    pub fn epoch_at(&self, offset: Offset) -> Option<Epoch> {
        let above = self.starts.partition_point(|entry| entry.start <= offset);
        above.checked_sub(1).map(|index| self.starts[index].epoch)
    }

    /// The newest epoch.
    pub fn last(&self) -> Option<EpochStart> {
        self.starts.last().copied()
    }

    /// All entries, in ascending order.
    pub fn entries(&self) -> &[EpochStart] {
        &self.starts
    }
}
