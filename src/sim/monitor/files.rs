//! Records file operations, and shows the judge the disk of kraftbed's own node before each.

use crate::check::Evidence;
use crate::check::event::ObservedEvent;
use crate::check::files::Files;
use crate::digest::Digest;
use crate::ids::Offset;
use crate::log::snapshot::Snapshot;
use crate::log::{FileName, FileOp, FileRange, SnapshotId, checkpoint};
use crate::sim::HostId;
use crate::sim::disk::{Disk, EntryChange};
use crate::sim::hosts::State;
use crate::sim::monitor::run_digest::EventClass;
use crate::sim::monitor::run_judge::RunJudge;
use crate::sim::monitor::{ClusterView, Monitor};
use crate::time::Timestamp;
use crate::trace::EventKind;
use crate::trace::event::DiskOperation;

impl Monitor {
    /// Adds an operation to the digest and the trace. `is_cleaning` says that a snapshot replaces its file.
    #[inline]
    pub(crate) fn record_file_op(&mut self, cluster: &ClusterView<'_>, host: HostId, op: &FileOp, is_cleaning: bool) {
        self.digest.mark(cluster.now, u64::from(host.0), EventClass::FileOperation, op_digest(op));
        let place = cluster.hosts.place(host);
        let (foreign_nodes, recorder) = (cluster.cores, &mut self.recorder);
        let path = |file| foreign_nodes.path(host, file);
        let operation = || match op {
            FileOp::SyncDirectory(_) if !foreign_nodes.evidence.has(Evidence::FILES) => {
                DiskOperation::SyncDirectory { directory: None }
            }
            _ if is_cleaning => DiskOperation::of(op, path).below_snapshot(),
            _ => DiskOperation::of(op, path),
        };
        recorder.begin(cluster.now, place, || EventKind::Disk(operation()));
    }
}

impl RunJudge {
    /// A sync depends on nothing, so it is not shown.
    pub(crate) fn show_file_operation(&mut self, cluster: &ClusterView<'_>, host: HostId, op: &FileOp) {
        let state = &cluster.hosts[host];
        if !matches!(state.state, State::Foreign(_)) && !matches!(op, FileOp::Sync { .. } | FileOp::SyncDirectory(_)) {
            let what = ObservedEvent::FileOperation { op, files: &state.disk };
            self.show(cluster, Some(host), what);
        }
    }

    /// Shows the removals with which a start will clean its log. The start has chosen them at the time `wall` of its clock.
    pub(crate) fn show_start_cleaning(
        &mut self,
        cluster: &ClusterView<'_>,
        host: HostId,
        cleaning: &[FileOp],
        wall: Timestamp,
    ) {
        for op in cleaning {
            if let FileOp::Remove { file } = *op {
                let what = ObservedEvent::CleansAtStart { file, files: &cluster.hosts[host].disk, wall };
                self.show(cluster, Some(host), what);
            }
        }
    }
}

impl Files for Disk {
    fn listing(&self) -> Vec<(FileName, u64)> {
        Disk::listing(self)
    }

    fn exists(&self, file: FileName) -> bool {
        self.names.contains_key(&file)
    }

    fn unsynced_name(&self, is_wanted: &dyn Fn(FileName) -> bool) -> Option<FileName> {
        let name = |change: &EntryChange| match *change {
            EntryChange::Create(file, _) | EntryChange::Rename(_, file, _) | EntryChange::Remove(file) => file,
        };
        self.pending.iter().map(name).find(|&file| is_wanted(file))
    }

    fn unsynced_bytes(&self, is_wanted: &dyn Fn(FileName) -> bool) -> Option<FileName> {
        self.names.iter().find(|&(&file, &number)| is_wanted(file) && self.files[number].is_dirty()).map(|it| *it.0)
    }

    fn recovery_point_in(&self, file: FileName) -> Offset {
        let bytes = self.read(FileRange { file, at: 0, length: u64::MAX });
        checkpoint::read_recovery_point(&bytes).ok().flatten().unwrap_or_default()
    }

    fn durable_recovery_point(&self) -> Offset {
        Disk::durable_recovery_point(self)
    }

    fn written(&self, id: SnapshotId) -> Option<Timestamp> {
        let bytes = self.read(FileRange { file: FileName::Snapshot(id), at: 0, length: u64::MAX });
        Snapshot::parse_written(&bytes)
    }
}

/// An operation's part of the digest.
fn op_digest(op: &FileOp) -> u64 {
    let mut digest = Digest::new();
    match op {
        FileOp::Write { file, at, bytes } => {
            digest.word(file_word(*file));
            digest.word(*at);
            digest.word(u64::from(bytes.iter().fold(0, |crc, part| crc32c::crc32c_append(crc, part))));
        }
        FileOp::Preallocate { file, length } | FileOp::Truncate { file, length } => {
            digest.word(file_word(*file));
            digest.word(*length);
        }
        FileOp::Sync { file } | FileOp::Remove { file } => digest.word(file_word(*file)),
        FileOp::SyncDirectory(directory) => digest.word(*directory as u64),
        FileOp::Rename { from, to } => {
            digest.word(file_word(*from));
            digest.word(file_word(*to));
        }
    }
    digest.value()
}

/// These words enter the digest of a run, so another word changes every stored digest.
fn file_word(file: FileName) -> u64 {
    match file {
        FileName::Segment(base) => base.0 << 4 | 1,
        FileName::Index(base) => base.0 << 4 | 2,
        FileName::TimeIndex(base) => base.0 << 4 | 3,
        FileName::Temporary(replaced) => (replaced as u64) << 4 | 4,
        FileName::MetaProperties => 5,
        FileName::RecoveryPoint => 6,
        FileName::PartitionMetadata => 7,
        FileName::QuorumState => 8,
        FileName::Recovering => 9,
        FileName::LeaderEpochCheckpoint => 10,
        FileName::Snapshot(id) => id.end.0 << 4 | 11,
        FileName::Numbered(number) => u64::from(number) << 4 | 12,
        FileName::FetchedSnapshot => 0xffff_fffe << 4 | 12,
        FileName::TakenSnapshot => 0xffff_ffff << 4 | 12,
    }
}
