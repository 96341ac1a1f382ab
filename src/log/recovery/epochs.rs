//! Decides whether a batch or `leader-epoch-checkpoint` is damaged, if the two name different epochs. No checksum covers either.
//!
//! A second scan ignores the checkpoint. The batches are right if they confirm each other: the epoch rises at each LEADER_CHANGE
//! record and nowhere else. One damaged epoch field breaks that rule, unless its batch is the only one of its epoch. The checkpoint
//! must confirm such an epoch. A snapshot that ends at the start of the log counts as the batch before the first one.

use std::ops::Range;

use crate::ids::Offset;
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
        !disputed.is_empty() && !self.is_irregular && (batches > 1 || is_listed)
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

    /// Whether the log would reach the recovery point without the checkpoint.
    pub(super) fn is_whole_without_checkpoint(&self) -> bool {
        let Dispute::Decided { end_by_batches } = self.dispute else { return false };
        self.texts.checkpoint.is_some() && self.texts.recovery_point.is_some_and(|point| point <= end_by_batches)
    }
}
