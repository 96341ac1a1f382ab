//! Finds the first hole of a log, and describes all that its repair needs (R27).
//!
//! A *hole* is a bad or missing batch below the recovery point. Without that point, it is a bad batch that an intact one follows.
//! The damage is its own mark, so a start that is interrupted finds the same hole again. `node::repair` fills it.

use litemap::LiteMap;

use crate::ids::{Endpoint, Epoch, Offset};
use crate::log::checkpoint::{self, Marker};
use crate::log::file::Replaced;
use crate::log::layout::damage::write_patch;
use crate::log::layout::snapshots::{SYNC_NAMES, create_segment};
use crate::log::recovery::advice::{Advice, Refused};
use crate::log::recovery::loss::Synced;
use crate::log::recovery::{Recovery, RecoveryError};
use crate::log::{
    Cleanup, Cursor, EpochIndex, EpochStart, FileName, FileOp, LogIdentity, MetaProperties, Patch, QuorumState,
    SnapshotId,
};

/// A log that cannot be used before a peer has supplied a part of it.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Hole {
    pub(crate) lack: Lack,
    pub(crate) meta: MetaProperties,
    pub(crate) identity: Option<LogIdentity>,
    pub(crate) files: LiteMap<FileName, u64>,
    /// The addresses of the voters that the files name.
    pub(crate) voters: Vec<Endpoint>,
    /// The newest valid snapshot.
    pub(crate) snapshot: Option<SnapshotId>,
    pub(crate) start: Offset,
    /// The end of the verified batches.
    pub(crate) cursor: Cursor,
    /// The epochs of these batches.
    pub(crate) verified_epochs: EpochIndex,
    /// The log is whole when it reaches this offset.
    pub(crate) durable_end: Offset,
    /// The end of the last intact batch, also behind holes.
    pub(crate) intact_end: Offset,
    /// The end of the records that the node knows to be committed.
    pub(crate) committed: Offset,
    /// The content of `leader-epoch-checkpoint`; empty if that file is lost.
    pub(crate) listed_epochs: EpochIndex,
    /// Whether that file contradicts intact batches.
    pub(crate) has_wrong_checkpoint: bool,
    /// Whether the batch at the hole is valid, except that this file has another epoch for it.
    pub(crate) is_disputed: bool,
    /// The offset of a batch whose epoch is below that of the batch before. Either one may be damaged.
    pub(crate) conflict: Option<Offset>,
    /// Offsets behind the cursor whose epochs are known without that file, in ascending order.
    pub(crate) witnesses: Vec<EpochStart>,
    /// The epoch of the last batch, also behind holes.
    pub(crate) last_epoch: Epoch,
    /// `None` if the recovery point is lost.
    pub(crate) recovery_point: Option<Offset>,
    pub(crate) quorum: Option<QuorumState>,
    /// The marker to write if the end of the log is lost.
    marker: Marker,
}

/// The part that a log lacks.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum Lack {
    /// The batch at the cursor.
    Batch,
    /// The records before the first segment, or a snapshot that replaces them.
    Beginning,
}

impl Recovery {
    /// Makes recovery end with an error at a hole, if another node may have the batch. Otherwise it cuts the log there.
    pub fn stop_at_holes(&mut self) {
        self.stops_at_holes = true;
    }

    /// Makes recovery skip no segment from the one with this offset on.
    pub(crate) fn read_from(&mut self, offset: Offset) {
        self.reads_from = Some(offset);
    }

    /// In a dynamic quorum, the hole may hide the only record that names another voter.
    pub(super) fn may_repair(&self) -> bool {
        self.stops_at_holes && (self.is_dynamic() || !self.options.is_only_voter)
    }

    /// Refuses a log with a hole, after the scan and the survey.
    pub(super) fn check_holes(&self) -> Result<(), Refused> {
        let Some((lack, error)) = self.first_hole().filter(|_| self.may_repair()) else { return Ok(()) };
        let hole = Some(Box::new(self.describe(lack)));
        Err(Refused { error, advice: vec![Advice::PutBack, Advice::AllowVote], hole })
    }

    fn first_hole(&self) -> Option<(Lack, RecoveryError)> {
        if let Some((file, reason)) = self.lacks_snapshot().or_else(|| self.lacks_first_segments()) {
            return Some((Lack::Beginning, RecoveryError { file, at: 0, reason }));
        }
        let (end, durable_end) = (self.scan.end(), self.durable_end());
        // Segments that overlap are no hole that a batch could fill.
        let overlaps = self.scan.next_after_damage().is_some_and(|(next, _)| next < end);
        if end >= durable_end || overlaps {
            return None;
        }
        let Cursor { segment, at, .. } = self.scan.cursor();
        let found = self.scan.cuts(&self.files).into_iter().next().map(|cut| cut.reason);
        let reason =
            found.unwrap_or_else(|| format!("all records below {durable_end} were durable, but the log ends at {end}"));
        Some((Lack::Batch, RecoveryError { file: FileName::Segment(segment), at, reason }))
    }

    /// The end of the records that were durable once, as far as any file shows it.
    fn durable_end(&self) -> Offset {
        let by_batches = match self.texts.synced {
            Synced::Below(point) => point,
            // Only the names of its snapshots show how far a log without a segment has reached.
            Synced::Unknown if self.scan.segments.is_empty() => self.snapshot_ends().max().unwrap_or_default(),
            Synced::Unknown => self.survey.end.max(self.scan.last_base()),
            Synced::Unrecorded => Offset::ZERO,
        };
        let Some((search, newest)) = self.search.as_ref().zip(self.newest_snapshot()) else { return by_batches };
        // A log that is kept had all records of its snapshot, unless a crash has ended the install into an empty log.
        let is_kept = search.found.settings.cleanup == Cleanup::Keep && self.scan.start() == Offset::ZERO;
        let is_left_by_kafka = search.found.is_kafkas && self.texts.synced == Synced::Unrecorded;
        let awaits_records = search.found.is_kafkas && self.texts.marker.is_some();
        // An install writes the recovery point 0, so any other state of that file shows that there was none.
        let has_had_records =
            self.scan.end() > Offset::ZERO || self.texts.synced != Synced::Below(Offset::ZERO) || awaits_records;
        let has_had_snapshots_records = is_kept && has_had_records && !is_left_by_kafka;
        if has_had_snapshots_records { by_batches.max(newest.id.end) } else { by_batches }
    }

    /// The end of each snapshot file, damaged or not.
    fn snapshot_ends(&self) -> impl Iterator<Item = Offset> {
        self.files.keys().filter_map(|file| if let FileName::Snapshot(id) = file { Some(id.end) } else { None })
    }

    /// A changed digit in `leader-epoch-checkpoint` would make the right batch of a peer look like a proof against the node's own.
    fn fits_intact_batches(&self, listed: &EpochIndex) -> bool {
        let fits = |batch: &EpochStart| listed.epoch_at(batch.start).is_none_or(|epoch| epoch == batch.epoch);
        // One batch may have a damaged epoch itself.
        self.scan.epochs.entries().iter().all(fits) && self.survey.pairs.iter().all(|pair| pair.iter().any(fits))
    }

    fn describe(&self, lack: Lack) -> Hole {
        let found = &self.search.as_ref().expect("invariant: an audit repairs nothing").found;
        let listed_epochs = self.texts.checkpoint.clone().unwrap_or_default();
        // Without the checkpoint, nothing shows which of two batches has the wrong epoch if the epoch falls between them. But the
        // first one is right if the batch before it has the same epoch.
        let last_epoch_start = self.scan.epochs.last().map(|last| last.start);
        let is_confirmed = last_epoch_start < self.scan.cursor_of_last().map(|last| last.offset);
        let doubts_previous =
            listed_epochs.entries().is_empty() && self.scan.epoch_conflict().is_some() && !is_confirmed;
        let cursor = self.scan.cursor_of_last().filter(|_| doubts_previous).unwrap_or(self.scan.cursor());
        let mut verified_epochs = self.scan.epochs.clone();
        verified_epochs.truncate_from(cursor.offset);
        let mut witnesses = self.survey.after_holes.clone();
        witnesses.extend(listed_epochs.entries().first());
        witnesses.sort_by_key(|witness| witness.start);
        let snapshot = self.newest_snapshot().map(|newest| newest.id);
        let stored_id = found.own.log_id.map(LogIdentity::Final);
        Hole {
            lack,
            meta: self.texts.meta.clone().expect("invariant: no scan begins without meta.properties"),
            identity: stored_id.or(self.scan.beginning.id.map(LogIdentity::Tentative)),
            files: self.files.clone(),
            voters: self.voters.endpoints.clone(),
            snapshot,
            start: self.scan.start(),
            cursor: cursor.after(verified_epochs.last().map_or(Epoch::ZERO, |last| last.epoch)),
            verified_epochs,
            durable_end: self.durable_end(),
            intact_end: self.survey.end,
            committed: self.snapshot_ends().fold(self.texts.committed.max(self.scan.start()), Offset::max),
            last_epoch: listed_epochs.last().map_or(self.survey.epoch, |last| last.epoch),
            has_wrong_checkpoint: self.survey.has_misplaced_start || !self.fits_intact_batches(&listed_epochs),
            is_disputed: self.has_disputed_batch(),
            conflict: doubts_previous.then(|| self.scan.end()),
            listed_epochs,
            witnesses,
            recovery_point: self.texts.synced.point(),
            quorum: self.texts.quorum.clone(),
            marker: Marker {
                epoch: self.newest_epoch(),
                has_older_voters: self.texts.marker.is_some_and(|marker| marker.has_older_voters),
            },
        }
    }
}

/// The file operations of a repair. Each list may be interrupted anywhere.
impl Hole {
    /// The base offsets of the segment files.
    pub(crate) fn segments(&self) -> impl DoubleEndedIterator<Item = Offset> {
        self.files.keys().filter_map(|file| if let FileName::Segment(base) = file { Some(*base) } else { None })
    }

    /// Writes the batches of a peer into this file.
    pub(crate) fn write(patch: &Patch, file: FileName, out: &mut Vec<FileOp>) {
        write_patch(patch, file, out);
    }

    /// Records that batches may have vanished behind the last one that the node knows of (R11).
    pub(crate) fn mark_lost_end(&self, out: &mut Vec<FileOp>) {
        replace(Replaced::Recovering, checkpoint::write_marker(self.marker), out);
    }

    /// Makes the batches from `point` on an unfinished write, which the next recovery cuts off. `epoch` is that of a leader without
    /// them: the node must not fetch from an earlier leader, which may have counted them.
    pub(crate) fn give_up_from(&self, point: Offset, epoch: Epoch, out: &mut Vec<FileOp>) {
        if let Some(state) = self.quorum.as_ref().filter(|state| state.epoch < epoch) {
            let later = QuorumState { epoch, leader: None, vote: None, ..state.clone() };
            replace(Replaced::QuorumState, later.to_text(), out);
        }
        let text = checkpoint::write_recovery_point(point, self.committed.min(point));
        replace(Replaced::RecoveryPoint, text, out);
    }

    /// Begins the log at this earlier offset. The next recovery finds a hole there.
    pub(crate) fn begin_at(&self, start: Offset, out: &mut Vec<FileOp>) {
        // A crash during an install leaves the recovery point at 0, and a gap above that point would look like a torn write.
        if self.recovery_point.is_some_and(|point| point < self.start) {
            replace(Replaced::RecoveryPoint, checkpoint::write_recovery_point(self.start, self.start), out);
        }
        create_segment(start, out);
    }

    /// Removes these segments in this order, each durably. The next recovery removes their indexes.
    pub(crate) fn remove(segments: impl Iterator<Item = Offset>, out: &mut Vec<FileOp>) {
        out.extend(segments.flat_map(|base| [FileOp::Remove { file: FileName::Segment(base) }, SYNC_NAMES]));
    }

    /// Gives a complete temporary file its name.
    pub(crate) fn name(from: FileName, to: FileName, out: &mut Vec<FileOp>) {
        out.extend([FileOp::Sync { file: from }, FileOp::Rename { from, to }, SYNC_NAMES]);
    }
}

/// An earlier process may have left a longer temporary file.
fn replace(file: Replaced, text: String, out: &mut Vec<FileOp>) {
    out.push(FileOp::Remove { file: FileName::Temporary(file) });
    file.replace(text, out);
}
