//! The settings of snapshots, and the choice of the segments and snapshots that cleaning removes (R14).

use std::collections::BTreeMap;
use std::time::Duration;

use crate::ids::Offset;
use crate::log::SnapshotId;
use crate::log::snapshot::PIECE_BYTES;
use crate::plant::{Plant, Plants};
use crate::time::Timestamp;

/// When a node takes snapshots, and which records it keeps. The defaults are Kafka's, except that nothing is removed.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
#[non_exhaustive]
pub struct SnapshotSettings {
    /// (`kraftbed.log.cleanup`.)
    pub cleanup: Cleanup,
    /// The applied bytes after which a snapshot is taken, 20 MiB. (`metadata.log.max.record.bytes.between.snapshots`.)
    pub snapshot_bytes: u64,
    /// The longest time for which an applied record is in no snapshot, 1 h. (`metadata.log.max.snapshot.interval.ms`.)
    pub snapshot_interval: Option<Duration>,
    /// The size of log and snapshots above which the oldest are removed, 100 MiB. (`metadata.max.retention.bytes`.)
    pub retention_bytes: Option<u64>,
    /// The age of a snapshot above which the files below it are removed, 7 days. (`metadata.max.retention.ms`.)
    pub retention: Option<Duration>,
    /// The most bytes of a snapshot in one write or one response, 1 MiB. (`controller.quorum.fetch.snapshot.max.bytes`.)
    pub chunk_bytes: usize,
    /// The most bytes of a state in one record of a snapshot, 256 KiB.
    pub piece_bytes: usize,
    /// A smaller snapshot is padded to this size, so that a test can have a large state; 0. (`kraftbed.snapshot.min.bytes`.)
    pub file_bytes_min: usize,
    /// Recovery reads this many bytes of a segment at a time, 1 MiB. So does the verification of a running node.
    pub verify_bytes: usize,
    /// The pause before each read of that verification, 250 ms.
    pub verify_pause: Duration,
    /// The pause before the verification begins again at the start of the log, 1 h.
    pub verify_round_pause: Duration,
    pub plants: Plants,
}

/// Whether the records below a snapshot are removed.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
#[non_exhaustive]
pub enum Cleanup {
    /// Snapshots only shorten the start of the node.
    #[default]
    Keep,
    Delete,
}

/// A snapshot that has its name.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
#[non_exhaustive]
pub struct SnapshotFile {
    pub bytes: u64,
    /// The time in its header.
    pub written: Timestamp,
}

/// The files that remain after cleaning.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Cleaning {
    /// The base offset of the first segment.
    pub start: Offset,
    pub oldest: SnapshotId,
}

impl Default for SnapshotSettings {
    fn default() -> SnapshotSettings {
        SnapshotSettings {
            cleanup: Cleanup::Keep,
            snapshot_bytes: 20 << 20,
            snapshot_interval: Some(Duration::from_secs(3600)),
            retention_bytes: Some(100 << 20),
            retention: Some(Duration::from_secs(7 * 24 * 3600)),
            chunk_bytes: 1 << 20,
            piece_bytes: PIECE_BYTES,
            file_bytes_min: 0,
            verify_bytes: 1 << 20,
            verify_pause: Duration::from_millis(250),
            verify_round_pause: Duration::from_secs(3600),
            plants: Plants::NONE,
        }
    }
}

impl SnapshotSettings {
    /// The size from which a snapshot ends the active segment. Cleaning removes only whole segments, and recovery reads the
    /// whole segment in which the snapshot ends. A log that is kept gets fewer and larger files.
    pub(crate) fn roll_bytes(&self) -> u64 {
        match self.cleanup {
            Cleanup::Keep => self.snapshot_bytes.saturating_mul(3),
            Cleanup::Delete => 0,
        }
    }

    /// Chooses the files to remove, oldest first; `None` if all stay. `segments` has the base offset and the size of each. The
    /// snapshot `needed` stays, with all later ones and the log above it.
    ///
    /// The limits are checked before each file. (Kafka's `KafkaRaftLog.maybeClean` checks them before each snapshot, and removes
    /// all segments below the next one.)
    pub(in crate::log) fn cleaning(
        &self,
        mut segments: &[(Offset, u64)],
        snapshots: &BTreeMap<SnapshotId, SnapshotFile>,
        needed: SnapshotId,
        now: Timestamp,
    ) -> Option<Cleaning> {
        let mut bytes: u64 =
            snapshots.values().map(|file| file.bytes).chain(segments.iter().map(|&(_, size)| size)).sum();
        let outdated_below = self.outdated_below(snapshots, now);
        let mut cleaning = None;
        let mut candidates = snapshots.range(..=needed).peekable();
        while let Some((&oldest, file)) = candidates.next() {
            while let (Cleanup::Delete, [(_, size), later @ ..]) = (self.cleanup, segments)
                && let Some(&(start, _)) = later.first().filter(|(base, _)| *base <= oldest.end)
            {
                let goes_on = cleaning.is_some() && self.plants.contains(Plant::CleansWholeSnapshots);
                if !self.is_too_large(bytes) && Some(oldest) > outdated_below && !goes_on {
                    return cleaning;
                }
                (bytes, segments) = (bytes - size, later);
                cleaning = Some(Cleaning { start, oldest });
            }
            let is_due = self.is_too_large(bytes) || Some(oldest) < outdated_below;
            let Some(&(&next, _)) = candidates.peek().filter(|_| is_due) else { break };
            bytes -= file.bytes;
            cleaning = Some(Cleaning { start: segments.first()?.0, oldest: next });
        }
        cleaning
    }

    fn is_too_large(&self, bytes: u64) -> bool {
        let is_exceeded = self.retention_bytes.is_some_and(|most| most < bytes);
        self.cleanup == Cleanup::Delete && (is_exceeded || self.plants.contains(Plant::RetentionIgnored))
    }

    /// The snapshot whose predecessors go whatever their size. With cleaning, it is the newest one that is older than the retention,
    /// because all records below it are older still.
    fn outdated_below(&self, snapshots: &BTreeMap<SnapshotId, SnapshotFile>, now: Timestamp) -> Option<SnapshotId> {
        let is_expired = |file: &SnapshotFile| {
            let age = Duration::from_millis(now.0.saturating_sub(file.written.0).max(0).unsigned_abs());
            self.retention.is_some_and(|most| most < age)
        };
        match self.cleanup {
            Cleanup::Keep => snapshots.keys().nth_back(KEPT_SNAPSHOTS - 1).copied(),
            Cleanup::Delete => snapshots.iter().rfind(|(_, file)| is_expired(file)).map(|(id, _)| *id),
        }
    }
}

/// The snapshots of a log that is kept. The older one replaces a damaged newer one.
const KEPT_SNAPSHOTS: usize = 2;
