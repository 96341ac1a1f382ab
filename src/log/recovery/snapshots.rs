//! Finds the newest valid snapshot, and decides whether the log continues it (R16).
//!
//! A hole ends the recovery before this decision, if a peer may fill it. The remaining cases are:
//!
//! | the log | the result |
//! |---|---|
//! | begins at the snapshot's end, or has its last record | it stays |
//! | is damaged below the snapshot, and is cleaned, or an operator has accepted the loss | it loses the segments up to the damage |
//! | otherwise ends below the snapshot, or differs from it | it is replaced by an empty log at the snapshot's end |
//! | is cleaned, and no valid snapshot reaches its start | it is removed: synced data is missing |
//!
//! The only voter refuses to start instead, if it would lose synced records.

use std::collections::BTreeMap;

use bytes::Bytes;
use litemap::LiteMap;

use crate::ids::Offset;
use crate::log::recovery::advice::{Advice, Refused};
use crate::log::recovery::loss::Synced;
use crate::log::recovery::scan::Scan;
use crate::log::recovery::{Recovery, RecoveryError};
use crate::log::snapshot::{FORMAT_VERSION, Snapshot};
use crate::log::{Beginning, Cleanup, FileName, FileRange, OwnProperties, SnapshotFile, SnapshotId, SnapshotSettings};
use crate::plant::Plant;
use crate::record::{ControlRecord, DecodeError, RecordBatch};
use crate::time::Timestamp;

/// The snapshots of a node after recovery.
#[derive(Clone, Debug)]
#[non_exhaustive]
pub struct FoundSnapshots {
    pub settings: SnapshotSettings,
    /// The newest snapshot, which the log continues.
    pub newest: Option<Snapshot>,
    /// That snapshot and the older ones that the log continues.
    pub files: BTreeMap<SnapshotId, SnapshotFile>,
    /// Whether the newest valid snapshot is Kafka's. A snapshot of this node would hide its metadata.
    pub is_kafkas: bool,
    /// Recovery has not read the records below this offset.
    pub skipped_end: Offset,
    /// The KRAFT_VERSION and KRAFT_VOTERS records of the bootstrap checkpoint.
    pub bootstrap: Vec<ControlRecord>,
    pub own: OwnProperties,
    /// The facts in the batches that recovery has read and kept.
    pub beginning: Beginning,
    pub has_recovery_point: bool,
    /// The end of the records that the node has stored as committed (R29).
    pub committed: Offset,
    /// Whether a cut, now or at an earlier start, has left the log with older voters than it had.
    pub has_older_voters: bool,
}

/// A whole segment or snapshot that recovery removes, and why.
#[derive(Clone, Debug, PartialEq, Eq)]
#[non_exhaustive]
pub struct Discarded {
    pub file: FileName,
    pub reason: String,
    /// Whether the reason is damage, which no crash causes.
    pub is_damaged: bool,
}

/// The search for the newest valid snapshot.
#[derive(Debug)]
pub(super) struct Search {
    /// The snapshots that were not read yet, with their lengths, oldest first.
    unread: Vec<(SnapshotId, u64)>,
    pub found: FoundSnapshots,
    pub discarded: Vec<Discarded>,
    /// Whether all segments are removed.
    pub replaces_log: bool,
}

/// The file that shows a loss although the log may reach the recovery point, and the reason.
pub(super) type Missing = Option<(FileName, String)>;

impl FoundSnapshots {
    /// The result for a log that begins at `start`, and has no snapshot.
    pub(super) fn none(settings: SnapshotSettings, start: Offset) -> FoundSnapshots {
        FoundSnapshots {
            settings,
            newest: None,
            files: BTreeMap::new(),
            is_kafkas: false,
            skipped_end: start,
            bootstrap: Vec::new(),
            own: OwnProperties::default(),
            beginning: Beginning::default(),
            has_recovery_point: false,
            committed: Offset::ZERO,
            has_older_voters: false,
        }
    }
}

impl Search {
    /// Considers the snapshots that reach the start of the log. The bootstrap checkpoint stands for no records.
    pub fn new(files: &LiteMap<FileName, u64>, start: Offset, settings: SnapshotSettings) -> Search {
        let unread = snapshots_in(files).filter(|(id, _)| id.end >= start).collect();
        let found = FoundSnapshots::none(settings, start);
        Search { unread, found, discarded: Vec::new(), replaces_log: false }
    }

    /// Takes the bytes of the last requested range, and requests the next one. Of the snapshots before the newest valid one,
    /// only the time is read.
    pub fn next(&mut self, supplied: Option<Bytes>) -> Result<Option<FileRange>, RecoveryError> {
        if let Some(bytes) = supplied {
            let (id, length) = self.unread.pop().expect("invariant: the bytes of a file that was asked for");
            if let Some(written) = self.read(id, &bytes)? {
                self.found.files.insert(id, SnapshotFile { bytes: length, written });
            }
        }
        let most = if self.found.newest.is_some() { FIRST_BATCH_BYTES_MAX } else { u64::MAX };
        let range = |&(id, length): &(SnapshotId, u64)| FileRange {
            file: FileName::Snapshot(id),
            at: 0,
            length: most.min(length),
        };
        Ok(self.unread.last().map(range))
    }

    fn read(&mut self, id: SnapshotId, bytes: &Bytes) -> Result<Option<Timestamp>, RecoveryError> {
        if let Some(later) = self.found.files.values().next() {
            // A damaged time must not make cleaning remove records that the retention keeps.
            return Ok(Some(RecordBatch::parse(bytes).map_or(later.written, |first| first.header.max_timestamp)));
        }
        let file = FileName::Snapshot(id);
        match Snapshot::verify(id, bytes, self.found.settings.plants) {
            Ok(snapshot) => {
                self.found.is_kafkas = snapshot.state.is_none();
                Ok(Some(self.found.newest.insert(snapshot).written))
            }
            Err(DecodeError { at, what, expected, found, .. }) => {
                let reason = format!("{what}: expected {expected}, found {found}");
                if what == FORMAT_VERSION {
                    return Err(RecoveryError {
                        file,
                        at: at as u64,
                        reason: format!("{reason}. A newer kraftbed wrote it"),
                    });
                }
                self.discarded.push(Discarded { file, reason: format!("byte {at}: {reason}"), is_damaged: true });
                Ok(None)
            }
        }
    }

    fn discard(&mut self, files: impl Iterator<Item = FileName>, reason: &str, is_damaged: bool) {
        self.discarded.extend(files.map(|file| Discarded { file, reason: reason.to_owned(), is_damaged }));
    }
}

impl Recovery {
    /// The whole segments and snapshots that the repairs remove. It is complete before the first repair.
    pub(crate) fn discarded(&self) -> &[Discarded] {
        self.search.as_ref().map_or(&[], |search| &search.discarded)
    }

    /// Reads the first voters of a dynamic quorum.
    pub(super) fn read_bootstrap(&mut self, bytes: &Bytes) {
        let (id, Some(search)) = (SnapshotId::BOOTSTRAP, &mut self.search) else { return };
        match Snapshot::parse(id, bytes) {
            Ok(checkpoint) => search.found.bootstrap = checkpoint.controls,
            Err(DecodeError { at, what, expected, found, .. }) => {
                let reason = format!("byte {at}: {what}: expected {expected}, found {found}");
                self.texts.unusable.push((FileName::Snapshot(id), reason));
            }
        }
    }

    /// Refuses a damaged bootstrap checkpoint, unless the log has taken its place. A node that guessed the voters could lead alone.
    pub(super) fn check_bootstrap(&self) -> Result<(), Refused> {
        let file = FileName::Snapshot(SnapshotId::BOOTSTRAP);
        let has_records = self.survey.end > Offset::ZERO
            || self.texts.synced.may_include(Offset::ZERO)
            || self.texts.checkpoint.as_ref().is_some_and(|epochs| epochs.last().is_some())
            || self.newest_snapshot().is_some();
        let Some((_, reason)) = self.texts.unusable.iter().find(|(damaged, _)| *damaged == file && !has_records) else {
            return Ok(());
        };
        let reason = format!(
            "{reason}. This file names the first voters. If the quorum has had a leader, delete it: the node then gets the voters \
             from the leader"
        );
        Err(RecoveryError { file, at: 0, reason }.advising([Advice::Delete(file)]))
    }

    pub(super) fn newest_snapshot(&self) -> Option<&Snapshot> {
        self.search.as_ref()?.found.newest.as_ref()
    }

    /// Begins to read the segments from `start` on. Returns the scan before.
    pub(super) fn begin_scan(&mut self, start: Offset) -> Scan {
        let before = std::mem::replace(&mut self.scan, Scan::new(&self.files, start, &self.options));
        self.scan.read_bytes = before.read_bytes;
        if let Some(search) = &mut self.search {
            search.found.skipped_end = self.scan.start();
            self.scan.follow(search.found.newest.as_ref(), self.texts.checkpoint.as_ref());
        }
        before
    }

    /// Begins another scan after a damaged segment, if the snapshot replaces that segment. Returns whether it has.
    pub(super) fn scans_again(&mut self) -> bool {
        let is_only_voter = self.is_only_voter();
        let Some((id, search)) = self.newest_snapshot().map(|newest| newest.id).zip(self.search.as_mut()) else {
            return false;
        };
        let Some((next, why)) = self.scan.next_after_damage().filter(|(next, _)| *next <= id.end) else { return false };
        let is_loss = self.texts.synced.may_include(self.scan.end());
        let may_lose = self.texts.synced == Synced::Unrecorded || search.found.settings.cleanup == Cleanup::Delete;
        if !may_lose || is_loss && (is_only_voter || self.scan.continues(id)) {
            return false;
        }
        let below = segments_in(&self.files).filter(|base| (self.scan.start()..next).contains(base));
        search.discard(below.map(FileName::Segment), &format!("snapshot {id} replaces it ({why})"), true);
        self.begin_scan(next);
        true
    }

    /// Why the log cannot be used, if it begins above 0 without a snapshot and was cleaned.
    pub(super) fn lacks_snapshot(&self) -> Missing {
        let (search, start) = (self.search.as_ref()?, self.scan.start());
        let settings = &search.found.settings;
        let is_needed = settings.cleanup == Cleanup::Delete && !settings.plants.contains(Plant::StartsWithoutSnapshot);
        if !is_needed || start == Offset::ZERO || search.found.newest.is_some() {
            return None;
        }
        Some(match search.discarded.first() {
            Some(damaged) => {
                (damaged.file, format!("the log begins at {start}, and its snapshot is damaged: {}", damaged.reason))
            }
            None => {
                (FileName::Segment(start), format!("the log begins at {start}, and no snapshot has the records before"))
            }
        })
    }

    /// Why records are missing, if a damaged snapshot ends beyond both the log and the valid one. Its name proves that they were
    /// committed, also in a directory without a recovery point.
    pub(super) fn lacks_covered_records(&self) -> Missing {
        let end = self.scan.end().max(self.newest_snapshot().map_or(Offset::ZERO, |newest| newest.id.end));
        let is_beyond = |damaged: &&Discarded| matches!(damaged.file, FileName::Snapshot(id) if id.end > end);
        let Discarded { file, reason, .. } = self.discarded().iter().find(is_beyond)?;
        Some((
            *file,
            format!("the snapshot is damaged, and no other file has its records from offset {end} on: {reason}"),
        ))
    }

    /// Replaces a log that does not continue the snapshot, and discards the snapshots below the start of the log.
    pub(super) fn fit_log_to_snapshot(&mut self) {
        let lacks = self.lacks_snapshot().map(|(_, reason)| reason);
        let other = self.newest_snapshot().map(|newest| newest.id).filter(|&id| !self.scan.continues(id));
        let Some(search) = &mut self.search else { return };
        if let Some(reason) = lacks.clone().or(other.map(|id| format!("snapshot {id} replaces it"))) {
            let damage = self.scan.next_after_damage().map(|(_, why)| format!(" ({why})"));
            search.discarded.retain(|earlier| !matches!(earlier.file, FileName::Segment(_)));
            let segments = segments_in(&self.files).map(FileName::Segment);
            search.discard(segments, &(reason + &damage.unwrap_or_default()), lacks.is_some());
            search.replaces_log = true;
            self.scan = Scan::empty(search.found.newest.as_ref(), &self.options);
            search.found.skipped_end = self.scan.start();
        }
        let start = self.scan.start();
        search.found.files.retain(|id, _| id.end >= start);
        if search.found.newest.is_some() || search.replaces_log {
            let is_listed = |file: &FileName| search.discarded.iter().any(|known| known.file == *file);
            let stale = snapshots_in(&self.files).filter(|(id, _)| !search.found.files.contains_key(id));
            let stale: Vec<_> = stale.map(|(id, _)| FileName::Snapshot(id)).filter(|file| !is_listed(file)).collect();
            search.discard(stale.into_iter(), "the log does not continue it", false);
        }
    }
}

fn snapshots_in(files: &LiteMap<FileName, u64>) -> impl Iterator<Item = (SnapshotId, u64)> {
    files.iter().filter_map(|(file, length)| match file {
        FileName::Snapshot(id) if id.end > Offset::ZERO => Some((*id, *length)),
        _ => None,
    })
}

fn segments_in(files: &LiteMap<FileName, u64>) -> impl Iterator<Item = Offset> {
    files.keys().filter_map(|file| if let FileName::Segment(base) = file { Some(*base) } else { None })
}

/// Of an older snapshot only the first batch is read, which has the time and the voters.
const FIRST_BATCH_BYTES_MAX: u64 = 64 << 10;
