//! The state of a replica's snapshots. Only the files in `snapshots/` change it, and the leader notes requests.

use std::time::Duration;

use bytes::Bytes;

use crate::ids::Offset;
use crate::log::snapshot::Snapshot;
use crate::log::{DiskSeq, FoundSnapshots, SnapshotFile, SnapshotId, SnapshotSettings};
use crate::time::Instant;

#[derive(Debug, Default)]
pub(in crate::raft) struct Snapshots {
    pub settings: SnapshotSettings,
    /// The durable snapshots, oldest first.
    pub named: Vec<StoredSnapshot>,
    /// Whether the newest snapshot is Kafka's. The replica then takes none, because its own would lack Kafka's metadata.
    pub is_kafkas: bool,
    pub(super) saving: Option<Saving>,
    /// The applier's count of bytes at the last snapshot.
    pub(super) saved_at_bytes: u64,
    /// When the records since the last snapshot have waited long enough for the next one.
    pub(super) save_at: Option<Instant>,
    pub(super) clean_at: Option<Instant>,
    pub(super) cleaning: Option<CleaningStep>,
    pub(super) download: Option<Download>,
    pub(super) install: Option<Install>,
}

/// A snapshot whose file has its final name.
#[derive(Clone, Copy, Debug)]
pub(in crate::raft) struct StoredSnapshot {
    pub id: SnapshotId,
    pub bytes: u64,
    /// When it was last offered or served.
    pub requested: Option<Instant>,
}

/// The steps of taking a snapshot.
#[derive(Debug)]
pub(super) enum Saving {
    /// The driver encodes the state.
    Requested,
    /// The bytes before `at` are durable when operation `done` is complete.
    Writing {
        id: SnapshotId,
        file: SnapshotFile,
        bytes: Bytes,
        at: usize,
        done: DiskSeq,
    },
    Naming {
        id: SnapshotId,
        file: SnapshotFile,
        done: DiskSeq,
    },
}

/// The steps of cleaning. They repeat until the driver chooses no file.
#[derive(Clone, Copy, Debug)]
pub(super) enum CleaningStep {
    /// The driver chooses files.
    Offered,
    Removing {
        done: DiskSeq,
    },
}

/// A snapshot that is being fetched.
#[derive(Debug)]
pub(super) struct Download {
    pub id: SnapshotId,
    /// The start of the leader's log at the offer.
    pub leader_start: Offset,
    pub bytes: Vec<u8>,
    /// The write of the last chunk.
    pub written: DiskSeq,
}

/// A fetched snapshot, which replaces the log when operation `done` is complete.
#[derive(Debug)]
pub(super) struct Install {
    pub snapshot: Snapshot,
    pub leader_start: Offset,
    pub bytes: u64,
    pub done: DiskSeq,
}

impl Snapshots {
    /// The state after recovery.
    pub fn new(found: &FoundSnapshots) -> Snapshots {
        Snapshots {
            settings: found.settings,
            named: found
                .files
                .iter()
                .map(|(&id, file)| StoredSnapshot { id, bytes: file.bytes, requested: None })
                .collect(),
            is_kafkas: found.is_kafkas,
            ..Snapshots::default()
        }
    }

    /// The snapshot that cleaning never removes.
    pub fn newest(&self) -> Option<SnapshotId> {
        self.named.last().map(|named| named.id)
    }

    /// Notes that a replica or client needs this snapshot. Returns its size; `None` if there is no such snapshot.
    pub fn request(&mut self, id: SnapshotId, now: Instant) -> Option<u64> {
        let named = self.named.iter_mut().find(|named| named.id == id)?;
        named.requested = Some(now);
        Some(named.bytes)
    }

    /// The oldest snapshot that was requested within this time, or else the newest one.
    pub(super) fn needed(&self, now: Instant, within: Duration) -> Option<SnapshotId> {
        let is_requested = |named: &&StoredSnapshot| named.requested.is_some_and(|at| now.since(at) < within);
        self.named.iter().find(is_requested).map(|named| named.id).or(self.newest())
    }

    /// Whether the replica is between steps 2 and 6 of R16.
    pub fn is_installing(&self) -> bool {
        self.install.is_some()
    }

    /// Whether the next request to the leader must wait for the disk (R17).
    pub fn waits_for_disk(&self, done: DiskSeq) -> bool {
        self.is_installing() || self.download.as_ref().is_some_and(|download| download.written > done)
    }

    /// The snapshot that is being fetched, and the number of its bytes so far.
    pub fn download(&self) -> Option<(SnapshotId, u64)> {
        self.download.as_ref().map(|download| (download.id, download.bytes.len() as u64))
    }

    /// Whether a snapshot is being written.
    pub fn is_saving(&self) -> bool {
        self.saving.is_some()
    }

    /// When the next snapshot or cleaning is due.
    pub fn deadline(&self) -> Option<Instant> {
        Instant::earliest([self.save_at, self.clean_at])
    }
}
