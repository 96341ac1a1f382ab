//! Finds the newest valid snapshot, and decides whether the log continues it (R16).
//!
//! | the log | with other voters | the only voter |
//! |---|---|---|
//! | begins at the snapshot's end, or has its last record | stays | stays |
//! | has lost records below the snapshot that were synced, or may have been | goes back to an older snapshot or to offset 0, and is cut at the damage | refuses to start |
//! | the same, and the damage lies below every snapshot of a cleaned log | loses the segments up to the damage | refuses to start |
//! | is damaged below the snapshot, and an operator has accepted the loss | loses the segments up to the damage | the same |
//! | otherwise ends below the snapshot, or differs from it | is replaced by an empty log at the snapshot's end | the same |
//! | is cleaned, and no valid snapshot reaches its start | is removed: synced data is missing | refuses to start |
//!
//! A node that goes back fetches the later records from the leader again. Going on after the newest snapshot would be faster, but
//! consumers would lose the older records as soon as that node leads.

use std::collections::BTreeMap;
use std::ops::RangeInclusive;

use bytes::Bytes;
use litemap::LiteMap;

use crate::ids::Offset;
use crate::log::recovery::advice::{Advice, Refused};
use crate::log::recovery::loss::Synced;
use crate::log::recovery::scan::Scan;
use crate::log::recovery::{Phase, Recovery, RecoveryError};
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
    /// The result of the first search while a second one looks for an older snapshot, and the reason for that.
    going_back: Option<(FoundSnapshots, String)>,
}

/// The reason why synced data is missing although the log reaches the recovery point.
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
        Search { unread, found, discarded: Vec::new(), replaces_log: false, going_back: None }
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
        if self.unread.is_empty() {
            self.end_going_back();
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

    /// Begins to search among the snapshots that end in this range. Returns false if there is none.
    fn go_back(&mut self, ends: RangeInclusive<Offset>, newest: SnapshotId, reason: &str) -> bool {
        let older = self.found.files.range(..newest).filter(|(id, _)| ends.contains(&id.end));
        self.unread = older.map(|(id, file)| (*id, file.bytes)).collect();
        if self.unread.is_empty() {
            return false;
        }
        self.going_back = Some((self.found.clone(), reason.to_owned()));
        (self.found.newest, self.found.files) = (None, BTreeMap::new());
        true
    }

    /// Discards the snapshots after the older one, or returns to them if no older snapshot is valid.
    fn end_going_back(&mut self) {
        let Some((mut before, reason)) = self.going_back.take() else { return };
        before.files.retain(|id, _| self.discarded.iter().all(|damaged| damaged.file != FileName::Snapshot(*id)));
        match self.found.newest.as_ref().map(|older| older.id) {
            Some(older) => {
                let later = before.files.into_keys().filter(|id| *id > older);
                self.discard(later.map(FileName::Snapshot), &reason, true);
            }
            None => self.found = before,
        }
    }

    /// Goes on without any snapshot. Those of Kafka stay in the directory.
    fn give_up(&mut self, reason: &str) {
        let ids = std::mem::take(&mut self.found.files).into_keys();
        if self.found.newest.take().is_some() && !self.found.is_kafkas {
            self.discard(ids.map(FileName::Snapshot), reason, true);
        }
    }
}

impl Recovery {
    /// The whole segments and snapshots that the repairs remove. It is complete before the first repair.
    pub(crate) fn discarded(&self) -> &[Discarded] {
        self.search.as_ref().map_or(&[], |search| &search.discarded)
    }

    /// Reads the first voters of a dynamic quorum. A node that guessed them could lead alone.
    pub(super) fn read_bootstrap(&mut self, bytes: &Bytes) -> Result<(), Refused> {
        let (id, Some(search)) = (SnapshotId::BOOTSTRAP, &mut self.search) else { return Ok(()) };
        let checkpoint = Snapshot::parse(id, bytes).map_err(|DecodeError { at, what, expected, found, .. }| {
            let reason = format!(
                "{what}: expected {expected}, found {found}. This file names the first voters. If the quorum has had a leader, \
                 delete it: the log names the voters then"
            );
            let file = FileName::Snapshot(id);
            RecoveryError { file, at: at as u64, reason }.advising([Advice::Delete(file)])
        })?;
        search.found.bootstrap = checkpoint.controls;
        Ok(())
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

    /// Begins another scan if this one has shown that another start or no snapshot is needed. Returns whether it has.
    pub(super) fn scans_again(&mut self) -> bool {
        let is_only_voter = self.is_only_voter();
        let Some((id, search)) = self.newest_snapshot().map(|newest| newest.id).zip(self.search.as_mut()) else {
            return false;
        };
        let (is_kept, plants) = (search.found.settings.cleanup == Cleanup::Keep, search.found.settings.plants);
        let synced = match self.texts.synced {
            Synced::Unknown if plants.contains(Plant::LostRecoveryPointSkipsDamage) => Synced::Unrecorded,
            synced => synced,
        };
        let (start, end) = (self.scan.start(), self.scan.end());
        let is_loss = synced.may_include(end);
        if is_loss && (is_only_voter || self.scan.continues(id)) {
            return false;
        }
        let reason = format!("the log ends at {end}, and does not have the last record of snapshot {id}");
        let fetches_again = is_loss && !search.found.is_kafkas && segments_in(&self.files).next().is_some();
        if fetches_again && search.go_back(start..=end, id, &reason) {
            self.phase = Phase::Snapshots;
            return true;
        }
        // An earlier start has given up its own snapshots with the lost records, but has left those of Kafka.
        let awaits_records = search.found.is_kafkas && self.texts.marker.is_some();
        let has_had_records = end > Offset::ZERO || synced.may_include(Offset::ZERO) || awaits_records;
        // Kafka replaces such a log. If all its voters have one, no leader could refill it.
        let is_left_by_kafka = search.found.is_kafkas && synced == Synced::Unrecorded;
        let may_refill = fetches_again || (is_kept && has_had_records && !is_only_voter && !is_left_by_kafka);
        let refills_from_zero = may_refill && start == Offset::ZERO;
        if let Some((next, why)) = self.scan.next_after_damage().filter(|(next, _)| *next <= id.end)
            && (synced == Synced::Unrecorded || !is_kept && !refills_from_zero)
        {
            let why = format!("snapshot {id} replaces it ({why})");
            let below = segments_in(&self.files).filter(|base| (start..next).contains(base));
            search.discard(below.map(FileName::Segment), &why, true);
            self.begin_scan(next);
            return true;
        }
        if self.scan.continues(id) || !refills_from_zero {
            return false;
        }
        if id.end > self.scan.end() && self.texts.marker.is_none() {
            self.missing = Some((FileName::Snapshot(id), reason.clone()));
        }
        search.give_up(&reason);
        self.begin_scan(Offset::ZERO);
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
