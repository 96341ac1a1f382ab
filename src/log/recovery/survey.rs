//! Searches the files behind damage for intact batches. They tell a hole from a torn write, and show how far the log has reached.
//!
//! After bytes that are no batch, the search tries each later position. So it may find a batch inside the value of a record, and
//! no batch that it finds enters the log.

use bytes::{Buf, Bytes};

use crate::ids::{Epoch, Offset};
use crate::log::recovery::voters::VoterEvidence;
use crate::log::recovery::{Phase, Recovery};
use crate::log::{EpochStart, FileName, FileRange};
use crate::record::{ControlRecord, HEADER_BYTES, RecordBatch};

/// The search, and its results.
#[derive(Debug, Default)]
pub(super) struct Survey {
    /// The parts of files that are left, the next one last.
    unread: Vec<FileRange>,
    has_begun: bool,
    /// The end of the valid log, or of the last batch that was found behind it.
    pub end: Offset,
    /// The epoch of that batch.
    pub epoch: Epoch,
    /// The first intact batch after each hole.
    pub after_holes: Vec<EpochStart>,
    /// For each epoch, the first two batches in a row that have it.
    pub pairs: Vec<[EpochStart; 2]>,
    /// The offsets at which the epoch checkpoint lets an epoch follow another one.
    listed_starts: Vec<Offset>,
    /// Whether a batch of a producer has one of these offsets, although each epoch begins with a control batch.
    pub has_misplaced_start: bool,
    last: Option<EpochStart>,
    /// The offset at which the scan has stopped. A batch there has a valid checksum, and a wrong offset or epoch.
    refused: Offset,
    /// The offset of a batch at the present position, unless the search has passed other bytes since the last batch.
    expected: Option<Offset>,
    /// The value of `end` before the last batch, if only that batch itself has named its offset.
    end_before_claim: Option<Offset>,
}

impl Survey {
    /// Takes the bytes of the last requested range, and requests the next one.
    pub fn next(&mut self, supplied: Option<Bytes>, voters: &mut VoterEvidence) -> Option<FileRange> {
        if let Some(bytes) = supplied {
            let rest = self.unread.pop().expect("invariant: the bytes of a file that was asked for");
            let is_last = (bytes.len() as u64) < WINDOW_BYTES || rest.length <= WINDOW_BYTES;
            // A batch that begins in the first half of the window ends in the window.
            let until = if is_last { bytes.len() } else { bytes.len() / 2 };
            if let (FileName::Segment(base), 0) = (rest.file, rest.at) {
                (self.expected, self.end_before_claim) = (Some(base), None);
            }
            let searched = self.search(rest.file, &bytes, until, voters) as u64;
            if !is_last {
                self.unread.push(FileRange { at: rest.at + searched, length: rest.length - searched, ..rest });
            }
        }
        self.unread.last().map(|rest| FileRange { length: rest.length.min(WINDOW_BYTES), ..*rest })
    }

    /// Notes the batches that begin before `until`. Returns the position at which the search must go on.
    fn search(&mut self, file: FileName, bytes: &Bytes, until: usize, voters: &mut VoterEvidence) -> usize {
        let mut at = 0;
        while at < until {
            let Some(batch) = batch_at(bytes, at) else {
                (at, self.expected) = (at + 1, None);
                continue;
            };
            let (end, epoch) = match file {
                FileName::Snapshot(id) => (id.end, id.epoch),
                _ => (batch.end(), batch.leader_epoch()),
            };
            if matches!(file, FileName::Segment(_)) {
                self.note(&batch);
            }
            if batch.is_control() {
                let records = ControlRecord::parse_batch(&batch).unwrap_or_default();
                records.iter().for_each(|record| voters.note(end, epoch, record));
            }
            at += batch.size_bytes();
        }
        at
    }

    /// No checksum covers the offset of a batch, so the batch before it decides where possible.
    fn note(&mut self, batch: &RecordBatch) {
        let (claimed, epoch) = (batch.base_offset(), batch.leader_epoch());
        // Either batch may have the wrong offset, so the next one decides.
        if let Some(end) = self.end_before_claim.take().filter(|_| self.expected.is_some_and(|it| it != claimed)) {
            self.after_holes.retain(|found| Some(*found) != self.last);
            (self.end, self.expected, self.last) = (end, None, None);
        }
        let is_plausible = claimed >= self.end && claimed - self.end <= HOLE_RECORDS_MAX;
        let Some(base) = self.expected.or(is_plausible.then_some(claimed)) else { return };
        if self.expected == Some(claimed) && !batch.is_control() {
            self.has_misplaced_start |= self.listed_starts.iter().any(|start| (claimed..batch.end()).contains(start));
        }
        self.end_before_claim = self.expected.is_none().then_some(self.end);
        let found = EpochStart { epoch, start: base };
        let before = self.last.replace(found);
        if base > self.end || before.is_some_and(|before| before.start == self.refused) {
            self.after_holes.push(found);
        }
        let is_new = self.pairs.last().is_none_or(|[known, _]| known.epoch != epoch);
        self.pairs.extend(before.filter(|before| is_new && before.epoch == epoch).map(|before| [before, found]));
        (self.end, self.epoch) = (base + (batch.end() - claimed), epoch);
        self.expected = Some(self.end);
    }
}

fn batch_at(bytes: &Bytes, at: usize) -> Option<RecordBatch> {
    let header = bytes.get(at..at + HEADER_BYTES)?;
    let (length, magic) = ((&header[8..12]).get_u32() as usize, header[16]);
    let may_be_batch = magic == 2 && length <= bytes.len() - at;
    may_be_batch.then(|| RecordBatch::parse_from(bytes, at).ok()).flatten()
}

impl Recovery {
    /// Begins the survey after the first scan, if a snapshot or synced records may be damaged. Returns whether it has.
    pub(super) fn begins_survey(&mut self) -> bool {
        if self.search.is_none() || self.survey.has_begun {
            return false;
        }
        let is_loss = self.texts.synced.point().is_none_or(|point| self.scan.end() < point);
        let segments = self.scan.cuts(&self.files).into_iter().filter(|_| is_loss).map(|cut| (cut.file, cut.at));
        let snapshots = self.discarded().iter().map(|damaged| (damaged.file, 0));
        let rest = |(file, at): (FileName, u64)| {
            let length = self.files.get(&file).map_or(0, |length| length.saturating_sub(at));
            FileRange { file, at, length }
        };
        let listed = self.texts.checkpoint.iter().flat_map(|checkpoint| checkpoint.entries().iter().skip(1));
        self.survey = Survey {
            listed_starts: listed.map(|entry| entry.start).collect(),
            unread: segments.chain(snapshots).map(rest).rev().collect(),
            has_begun: true,
            expected: Some(self.scan.end()),
            end: self.scan.end(),
            refused: self.scan.end(),
            epoch: self.scan.epochs.last().map_or(Epoch::ZERO, |last| last.epoch),
            ..Survey::default()
        };
        self.phase = Phase::Survey;
        true
    }
}

/// The bytes of one read: twice the largest batch of a client.
const WINDOW_BYTES: u64 = 18 << 20;

/// A segment has no more records than this, so a larger distance between two of its batches is damage.
const HOLE_RECORDS_MAX: u64 = i32::MAX as u64;
