//! Decides whether synced data is missing (R11), and whether a node may start without it.

use crate::ids::{Epoch, Offset};
use crate::log::recovery::advice::{ALLOW_VOTE, Advice, Refused};
use crate::log::recovery::snapshots::Missing;
use crate::log::recovery::{ASSUMES_LOSS, Cut, Recovery, RecoveryError};
use crate::log::{Cleanup, EpochIndex, FileName};
use crate::plant::Plant;

/// The records that were durable once, as far as the recovery point shows them.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub(super) enum Synced {
    /// The directory has no recovery point, so no record was certainly durable.
    #[default]
    Unrecorded,
    /// All records below this offset.
    Below(Offset),
    /// The recovery point is lost, so any record may have been durable.
    Unknown,
}

impl Synced {
    /// The recovery point, if it can be read.
    pub fn point(self) -> Option<Offset> {
        if let Synced::Below(point) = self { Some(point) } else { None }
    }

    /// Whether the record at this offset was durable once, or may have been.
    pub fn may_include(self, offset: Offset) -> bool {
        match self {
            Synced::Unrecorded => false,
            Synced::Below(point) => offset < point,
            Synced::Unknown => true,
        }
    }
}

impl Recovery {
    /// Makes recovery take all damage for an unfinished write, whatever the recovery point says.
    pub(crate) fn accept_loss(&mut self) {
        self.is_loss_accepted = true;
    }

    /// A node stores the id of its log after its first recovery point. So a directory with that id has lost its point.
    pub(super) fn judge_missing_point(&mut self) {
        let has_had_point = self.search.as_ref().is_some_and(|search| search.found.own.log_id.is_some());
        if has_had_point && self.doubts_missing_point() {
            self.texts.synced = Synced::Unknown;
            let reason = format!("expected the recovery point of this log, found none; {ASSUMES_LOSS}");
            let (file, end) = (FileName::RecoveryPoint, Offset::ZERO);
            self.cuts.push(Cut { file, at: 0, bytes: 0, end, reason, below_recovery_point: false });
        }
    }

    /// In any other directory without a recovery point, nothing shows that bytes which are no batch were never synced.
    pub(super) fn judge_damage_without_point(&mut self) {
        if self.scan.next_after_damage().is_some() && self.doubts_missing_point() {
            self.texts.synced = Synced::Unknown;
        }
    }

    fn doubts_missing_point(&self) -> bool {
        let is_trusted = self.is_loss_accepted || self.plants().contains(Plant::MissingRecoveryPointTrusted);
        self.texts.synced == Synced::Unrecorded && self.search.is_some() && !is_trusted
    }

    /// Why the log cannot be used, if its first segments were removed by hand. The epoch checkpoint then begins before them. After
    /// cleaning it does, too, but then a snapshot has their records.
    pub(super) fn lacks_first_segments(&self) -> Missing {
        let start = self.scan.start();
        let first = self.texts.checkpoint.as_ref()?.entries().first().filter(|first| first.start < start)?;
        if let Some(search) = &self.search {
            let has_own_snapshot = search.found.newest.is_some() && !search.found.is_kafkas;
            let is_own = self.texts.synced != Synced::Unrecorded || has_own_snapshot;
            let was_whole = first.start == Offset::ZERO && start > Offset(1) && is_own;
            if search.found.settings.cleanup == Cleanup::Delete || (search.found.newest.is_some() && !was_whole) {
                return None;
            }
        }
        let damaged =
            self.discarded().first().map_or(String::new(), |damaged| format!(", and {} is damaged", damaged.file));
        let reason = format!(
            "expected a log that begins at {}, as leader-epoch-checkpoint does, found {start} in the name of the first segment{damaged}",
            first.start
        );
        Some((FileName::Segment(start), reason))
    }

    /// Refuses such a log, unless a peer may have the segments, or an operator has accepted their loss.
    pub(super) fn check_beginning(&mut self) -> Result<(), Refused> {
        let Some((file, reason)) = self.lacks_first_segments().filter(|_| !self.may_repair()) else { return Ok(()) };
        if self.is_loss_accepted {
            self.texts.overruled_start = self.texts.checkpoint.take().and_then(|it| Some(it.entries().first()?.start));
            return Ok(());
        }
        let reason = format!(
            "{reason}. If files were moved or compressed, put them back. After {ALLOW_VOTE}, the node goes on with the records \
             from offset {} on",
            self.scan.start()
        );
        Err(RecoveryError { file, at: 0, reason }.advising([Advice::PutBack, Advice::AllowVote]))
    }

    /// The number of records that the directory has had, and that the log lacks after an accepted loss.
    pub(crate) fn records_given_up(&self) -> u64 {
        let first_file =
            self.files.keys().find_map(|file| if let FileName::Segment(base) = file { Some(*base) } else { None });
        let former_start = self.texts.overruled_start.or(first_file).unwrap_or_default();
        let former_end = self.texts.overruled_point.max(self.survey.end).max(former_start);
        let (start, end) = (self.scan.start(), self.scan.end());
        (start.clamp(former_start, former_end) - former_start) + (former_end - end.clamp(former_start, former_end))
    }

    /// Decides whether synced data is missing.
    pub(super) fn judge(&mut self) -> Result<(), Refused> {
        // The records after a snapshot are removed if the log differs from the snapshot. An install lowers the recovery point first.
        let differing =
            self.newest_snapshot().map(|it| it.id).filter(|&id| id.end <= self.scan.end() && !self.scan.continues(id));
        let (start, end) = (self.scan.start(), differing.map_or(self.scan.end(), |id| id.end));
        let synced = self.texts.synced;
        let first_log_cut = self.cuts.len();
        self.cuts.extend(self.scan.cuts(&self.files));
        for cut in &mut self.cuts[first_log_cut..] {
            cut.below_recovery_point = synced.may_include(end);
        }
        for cut in &mut self.cuts {
            cut.end = end;
        }
        if let Some(point) = synced.point().filter(|point| end < *point && self.cuts.len() == first_log_cut) {
            let last = self.scan.segments.last();
            let found = differing.map_or(format!("ends at {end}"), |id| format!("differs from snapshot {id}"));
            self.cuts.push(Cut {
                file: FileName::Segment(last.map_or(start, |segment| segment.base())),
                at: last.map_or(0, |segment| segment.bytes()),
                bytes: 0,
                end,
                reason: format!("all records below {point} were durable, but the log {found}"),
                below_recovery_point: true,
            });
        }
        self.judge_snapshots()?;
        let is_evidence_lost = synced == Synced::Unknown || self.texts.is_marker_lost;
        let is_missing = is_evidence_lost || self.cuts.iter().any(|cut| cut.below_recovery_point);
        if is_missing && self.is_only_voter() {
            // Other unreadable files are written again, and do not stop the node.
            let is_evidence = |cut: &&Cut| matches!(cut.file, FileName::RecoveryPoint | FileName::Recovering);
            let cut = self.cuts.iter().find(|cut| cut.below_recovery_point);
            let cut = cut.or_else(|| self.cuts.iter().find(is_evidence));
            let cut = cut.expect("invariant: missing data has a cut, and lost evidence an unreadable file");
            if self.is_whole_without_checkpoint() {
                let epochs = FileName::LeaderEpochCheckpoint;
                let reason =
                    format!("{}. Delete {epochs}: the node then rebuilds it, and keeps every record", cut.reason);
                return Err(RecoveryError { file: cut.file, at: cut.at, reason }.advising([Advice::Delete(epochs)]));
            }
            let is_certain = cut.below_recovery_point && synced != Synced::Unknown;
            let reason = match is_certain || self.search.is_none() {
                true => format!("synced data is missing and no other voter has it: {}", cut.reason),
                false => format!("the only voter cannot tell whether records are missing: {}", cut.reason),
            };
            let last_resort = format!("After {ALLOW_VOTE}, the node goes on {}", self.remains(end));
            return Err(self.refuse_alone(RecoveryError { file: cut.file, at: cut.at, reason }, &last_resort));
        }
        self.recovering = match is_missing {
            true => Some(self.newest_epoch()),
            false => self.texts.marker.map(|marker| marker.epoch),
        };
        Ok(())
    }

    /// Notes a loss that only the snapshots show.
    fn judge_snapshots(&mut self) -> Result<(), Refused> {
        let (start, end) = (self.scan.start(), self.scan.end());
        if let Some((file, reason)) = self.lacks_snapshot() {
            if self.is_only_voter() {
                let last_resort = format!(
                    "With kraftbed.log.cleanup=keep and after {ALLOW_VOTE}, the node goes on with the records from offset {start} on"
                );
                let error =
                    RecoveryError { file, at: 0, reason: format!("{reason}. No other voter has the earlier records") };
                return Err(self.refuse_alone(error, &last_resort));
            }
            self.cuts.push(Cut { file, at: 0, bytes: 0, end, reason, below_recovery_point: true });
        }
        let is_known = self.is_loss_accepted
            || self.texts.marker.is_some()
            || self.cuts.iter().any(|cut| cut.below_recovery_point);
        if let Some((file, reason)) = self.lacks_covered_records().filter(|_| !is_known) {
            if self.is_only_voter() {
                let last_resort = format!("After {ALLOW_VOTE}, the node uses these offsets again for new records");
                let error = RecoveryError { file, at: 0, reason };
                return Err(self.refuse_alone(error, &last_resort));
            }
            self.cuts.push(Cut { file, at: 0, bytes: 0, end, reason, below_recovery_point: true });
        }
        Ok(())
    }

    /// The records with which a node goes on after an accepted loss, if its valid log ends here.
    fn remains(&self, end: Offset) -> String {
        let next_segment = self.scan.next_after_damage().map(|(next, _)| next);
        match (self.newest_snapshot().map(|newest| newest.id).filter(|id| id.end > end), next_segment) {
            (Some(id), Some(next)) if next <= id.end => {
                format!("with the records from offset {next} on, and sets aside all earlier ones, undamaged ones too")
            }
            (Some(id), _) => format!("with the state of snapshot {id}, and sets aside all records, undamaged ones too"),
            (None, None) if self.search.is_some() => format!("with all records that it has, which end at offset {end}"),
            (None, _) => format!("with the records below offset {end}, and sets aside all others, undamaged ones too"),
        }
    }

    /// The refusal of a node that knows of no other voter. `last_resort` says what an accepted loss leaves.
    fn refuse_alone(&self, mut error: RecoveryError, last_resort: &str) -> Refused {
        if self.search.is_some() {
            let has_lost_end = self.texts.synced.point().is_some_and(|point| self.scan.end() < point);
            let file = match has_lost_end {
                true => format!("segment that had the record at offset {}", self.scan.end()),
                false => "damaged or missing file".to_owned(),
            };
            error.reason += &format!(". If you have a copy of the {file}, put it back");
        }
        error.reason += &format!(". {last_resort}");
        error.advising([Advice::PutBack, Advice::AllowVote])
    }

    /// The highest epoch that this directory knows. Removed batches do not count: the checksum does not cover their
    /// epoch, so a flipped bit could produce an epoch that the quorum never reaches. This loses nothing, because an
    /// epoch is in quorum-state before its first batch is written.
    pub(super) fn newest_epoch(&self) -> Epoch {
        let quorum = self.texts.quorum.as_ref().map(|quorum| quorum.epoch);
        let checkpoint = self.texts.checkpoint.as_ref().and_then(EpochIndex::last).map(|entry| entry.epoch);
        let kept = self.scan.epochs.last().map(|entry| entry.epoch);
        let known = [quorum, checkpoint, self.texts.marker.map(|marker| marker.epoch), kept];
        known.into_iter().flatten().max().unwrap_or(Epoch::ZERO)
    }
}
