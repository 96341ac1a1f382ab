//! Decides whether a batch or `leader-epoch-checkpoint` is damaged, if the two name different epochs. No checksum covers either.
//!
//! A second scan ignores the checkpoint. The batches are right if they confirm each other: the epoch rises at each LEADER_CHANGE
//! record and nowhere else. One damaged epoch field breaks that rule, unless its batch is the only one of its epoch. The checkpoint
//! must confirm such an epoch, and must not name a later one for the batch that no other batch has. A snapshot that ends at the
//! start of the log counts as the batch before the first one.
//!
//! No power loss leaves such a contradiction, because the checkpoint is durable before the batch is written. So a contradiction that
//! stays is damage, also above the recovery point.

use std::ops::Range;

use crate::ids::Offset;
use crate::log::recovery::loss::Synced;
use crate::log::recovery::scan::Scan;
use crate::log::recovery::{Cut, Recovery};
use crate::log::{EpochIndex, EpochStart, FileName, SnapshotId};
use crate::plant::Plant;
use crate::record::{ControlRecord, RecordBatch};

/// The epochs of the batches of one scan.
#[derive(Debug, Default)]
pub(super) struct EpochRuns {
    /// The start of each epoch, and the number of its batches.
    runs: Vec<(EpochStart, u64)>,
    is_irregular: bool,
}

impl EpochRuns {
    /// Begins with the last record of a snapshot, whose name has its epoch.
    fn after(snapshot: SnapshotId) -> EpochRuns {
        let last = EpochStart { epoch: snapshot.epoch, start: snapshot.last_offset() };
        EpochRuns { runs: vec![(last, 1)], is_irregular: false }
    }

    /// Adds the next batch, which has these control records.
    pub fn add(&mut self, batch: &RecordBatch, controls: &[ControlRecord]) {
        let begins_epoch = matches!(controls.first(), Some(ControlRecord::LeaderChange { .. }));
        match self.runs.last_mut() {
            Some((last, batches)) if last.epoch == batch.leader_epoch() => {
                *batches += 1;
                self.is_irregular |= begins_epoch;
            }
            last => {
                self.is_irregular |= last.is_some() && !begins_epoch;
                self.runs.push((EpochStart { epoch: batch.leader_epoch(), start: batch.base_offset() }, 1));
            }
        }
    }

    /// Whether the first disputed batch has the right epoch. The batches end at `disputed.end`.
    fn confirm(&self, disputed: Range<Offset>, checkpoint: &EpochIndex) -> bool {
        let Some(&(run, batches)) = self.runs.iter().rfind(|(run, _)| run.start <= disputed.start) else {
            return false;
        };
        let is_listed = checkpoint.entries().iter().any(|entry| entry.epoch == run.epoch && entry.start < disputed.end);
        // The checkpoint also lists epochs before the log, and damage may give the first batch one of those. Its own epoch then
        // has no batch. (`an_epoch_before_the_log_confirms_no_batch`.)
        let has_no_batch = |epoch| self.runs.iter().all(|(other, _)| other.epoch != epoch);
        let named = checkpoint.epoch_at(disputed.start);
        let drops_epoch = named.is_some_and(|named| named > run.epoch && has_no_batch(named));
        let is_confirmed_alone = is_listed && !drops_epoch;
        !disputed.is_empty() && !self.is_irregular && (batches > 1 || is_confirmed_alone)
    }
}

/// The progress of that decision.
#[derive(Debug, Default)]
pub(super) enum Dispute {
    #[default]
    None,
    /// The second scan is under way. These are the first one, and what it has relied on.
    Open { first: Box<Scan>, checkpoint: EpochIndex, skipped_end: Offset },
    /// Without the checkpoint, the log would end here.
    Decided { end_by_batches: Offset },
}

impl Recovery {
    /// Begins the second scan if the first one has stopped at an epoch, or takes its result. Returns whether a scan begins.
    pub(super) fn disputes_checkpoint(&mut self) -> bool {
        let is_trusted = self.plants().contains(Plant::EpochCheckpointTrusted);
        let Some(search) = self.search.as_mut().filter(|_| !is_trusted) else { return false };
        match std::mem::take(&mut self.dispute) {
            Dispute::None => {
                let Some(checkpoint) = self.texts.checkpoint.take_if(|_| self.scan.epoch_conflict().is_some()) else {
                    return false;
                };
                let skipped_end = search.found.skipped_end;
                let before = search.found.files.keys().copied().find(|id| id.end == self.scan.start());
                let first = Box::new(self.begin_scan(self.scan.start()));
                self.scan.runs = before.map(EpochRuns::after).unwrap_or_default();
                self.dispute = Dispute::Open { first, checkpoint, skipped_end };
                return true;
            }
            Dispute::Open { first, checkpoint, skipped_end } => {
                let end = self.scan.end();
                self.dispute = Dispute::Decided { end_by_batches: end };
                if self.scan.runs.confirm(first.end()..end, &checkpoint) {
                    let conflict = first.epoch_conflict().unwrap_or_default();
                    let reason =
                        format!("{conflict}. The batches confirm each other, so the file is rebuilt from them");
                    let file = FileName::LeaderEpochCheckpoint;
                    self.cuts.push(Cut { file, at: 0, bytes: 0, end, reason, below_recovery_point: false });
                } else {
                    (self.scan, self.texts.checkpoint, search.found.skipped_end) =
                        (*first, Some(checkpoint), skipped_end);
                }
            }
            decided @ Dispute::Decided { .. } => self.dispute = decided,
        }
        false
    }

    /// Counts a disputed batch as durable, because the node may have acknowledged it just before its last raise of the recovery point.
    pub(super) fn judge_disputed_batch(&mut self) {
        // An install writes the recovery point 0, and gives up all batches.
        let point = self.texts.synced.point().filter(|point| *point > Offset::ZERO);
        if let Some(point) = point.filter(|_| self.has_disputed_batch()) {
            self.texts.synced = Synced::Below(point.max(self.scan.end() + 1));
        }
    }

    /// Whether the log ends before a batch that contradicts the checkpoint, and nothing shows which of the two is damaged.
    pub(super) fn has_disputed_batch(&self) -> bool {
        let is_decided = matches!(self.dispute, Dispute::Decided { .. });
        is_decided && self.texts.checkpoint.is_some() && self.scan.epoch_conflict().is_some()
    }

    /// Whether the log would reach the recovery point without the checkpoint.
    pub(super) fn is_whole_without_checkpoint(&self) -> bool {
        let Dispute::Decided { end_by_batches } = self.dispute else { return false };
        self.texts.checkpoint.is_some() && self.texts.synced.point().is_some_and(|point| point <= end_by_batches)
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::ids::{Epoch, ReplicaId};
    use crate::record::BatchBuilder;
    use crate::time::Timestamp;

    const BATCHES: usize = 6;

    #[test]
    fn no_changed_epoch_of_a_batch_is_confirmed() {
        for epochs in logs() {
            for (start, damaged) in (0..BATCHES).flat_map(|start| (start..BATCHES).map(move |at| (start, at))) {
                let wrong_epochs = (0..=2 * BATCHES as u32 + 1).map(Epoch).filter(|wrong| *wrong != epochs[damaged]);
                for wrong in wrong_epochs {
                    let is_confirmed = is_ever_confirmed(&epochs, start, damaged, wrong);
                    assert!(!is_confirmed, "{epochs:?} from offset {start} on, with {wrong} at offset {damaged}");
                }
            }
        }
    }

    /// The epochs of all logs with one record in each batch. There is an unused epoch between any two.
    fn logs() -> impl Iterator<Item = Vec<Epoch>> {
        let epoch_at = |rises: u32, offset: usize| Epoch(2 + 2 * (rises & ((1 << offset) - 1)).count_ones());
        (0..1 << (BATCHES - 1)).map(move |rises| (0..BATCHES).map(|offset| epoch_at(rises, offset)).collect())
    }

    /// Whether the wrong epoch is confirmed with or without a snapshot at the start, by a checkpoint that is cleaned or not.
    fn is_ever_confirmed(epochs: &[Epoch], start: usize, damaged: usize, wrong: Epoch) -> bool {
        let offset = |index: usize| Offset(index as u64);
        let mut whole = EpochIndex::default();
        for (index, &epoch) in epochs.iter().enumerate() {
            whole.begin(epoch, offset(index));
        }
        let mut cleaned = whole.clone();
        cleaned.forget_below(offset(start));
        let snapshot = start.checked_sub(1).map(|last| SnapshotId { end: offset(start), epoch: epochs[last] });
        [None, snapshot].into_iter().any(|snapshot| {
            let mut runs = snapshot.map(EpochRuns::after).unwrap_or_default();
            let mut end = offset(start);
            for index in start..epochs.len() {
                let epoch = if index == damaged { wrong } else { epochs[index] };
                // A scan stops at an epoch that falls.
                if runs.runs.last().is_some_and(|(last, _)| epoch < last.epoch) {
                    break;
                }
                let begins_epoch = index == 0 || epochs[index - 1] != epochs[index];
                let change = ControlRecord::LeaderChange { leader: ReplicaId(1), voters: vec![], granting: vec![] };
                let controls = [if begins_epoch { change } else { ControlRecord::KRaftVersion(1) }];
                runs.add(&BatchBuilder::control(end, epoch, Timestamp(0), &controls), &controls);
                end = offset(index + 1);
            }
            [&whole, &cleaned].into_iter().any(|checkpoint| runs.confirm(offset(damaged)..end, checkpoint))
        })
    }
}
