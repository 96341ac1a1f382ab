//! The files of a node's data directory, with Kafka's names, and the operations on them.
//!
//! The layout and the recovery emit these operations. A driver carries them out, on a real or a simulated disk.

use std::fmt;

use bytes::Bytes;

use crate::ids::{Epoch, Offset};
use crate::log::SnapshotId;

/// A file in a node's data directory, with Kafka's name. `Display` gives the path below `log.dirs`, and `parse` reads
/// it.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
#[non_exhaustive]
pub enum FileName {
    /// `meta.properties`, in the root.
    MetaProperties,
    /// `recovery-point-offset-checkpoint`, in the root.
    RecoveryPoint,
    /// `__cluster_metadata-0/partition.metadata`.
    PartitionMetadata,
    /// `__cluster_metadata-0/quorum-state`.
    QuorumState,
    /// `__cluster_metadata-0/recovering`: the marker of R11, which Kafka does not have.
    Recovering,
    /// `__cluster_metadata-0/leader-epoch-checkpoint`.
    LeaderEpochCheckpoint,
    /// `__cluster_metadata-0/%020d.log`.
    Segment(Offset),
    /// `__cluster_metadata-0/%020d.index`.
    Index(Offset),
    /// `__cluster_metadata-0/%020d.timeindex`.
    TimeIndex(Offset),
    /// `__cluster_metadata-0/%020d-%010d.checkpoint`: a snapshot, named by its end offset and epoch.
    Snapshot(SnapshotId),
    /// The `.tmp` file beside a file that is replaced atomically.
    Temporary(Replaced),
    /// A file that another core than ours keeps, by its number; the simulator knows its name.
    Numbered(u32),
    /// The snapshot that the node is fetching.
    FetchedSnapshot,
    /// The snapshot that the node is writing.
    TakenSnapshot,
}

/// The files that are replaced as a whole: a new file is written beside the old one, synced and renamed, and the
/// directory is synced.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
#[non_exhaustive]
pub enum Replaced {
    MetaProperties,
    /// `recovery-point-offset-checkpoint`.
    RecoveryPoint,
    PartitionMetadata,
    QuorumState,
    Recovering,
    LeaderEpochCheckpoint,
}

/// The two directories of a node. A create, rename or removal is durable only after a sync of its directory.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
#[non_exhaustive]
pub enum Directory {
    /// `log.dirs` itself.
    Root,
    /// `__cluster_metadata-0`.
    Partition,
}

/// A file operation. The driver carries them out one after another (R1).
#[derive(Clone, Debug, PartialEq, Eq)]
#[non_exhaustive]
pub enum FileOp {
    /// Write these buffers at a position. The file is created if it does not exist.
    Write { file: FileName, at: u64, bytes: Vec<Bytes> },
    /// Extend the file to `length` bytes. Readers see zeros in the new space.
    Preallocate { file: FileName, length: u64 },
    /// Shorten the file to `length`.
    Truncate { file: FileName, length: u64 },
    /// Make the file's bytes durable.
    Sync { file: FileName },
    /// Make a directory's entries durable.
    SyncDirectory(Directory),
    /// Rename the file, and replace an existing one.
    Rename { from: FileName, to: FileName },
    /// Remove the file. It is no error if the file does not exist.
    Remove { file: FileName },
}

/// A range of a file, for loads and recovery.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct FileRange {
    pub file: FileName,
    /// The first byte.
    pub at: u64,
    /// The number of bytes. Fewer are returned at the end of the file.
    pub length: u64,
}

impl FileName {
    /// Parses a path below `log.dirs`; `None` for files of other programs.
    pub fn parse(path: &str) -> Option<FileName> {
        if let Some(name) = Replaced::ALL.into_iter().find(|name| path == name.path()) {
            return Some(name.file());
        }
        if let Some(replaced) = path.strip_suffix(TEMPORARY_SUFFIX) {
            return Replaced::ALL.into_iter().find(|name| replaced == name.path()).map(FileName::Temporary);
        }
        let name = path.strip_prefix(PARTITION_DIRECTORY)?.strip_prefix('/')?;
        match name {
            FETCHED_SNAPSHOT_NAME => return Some(FileName::FetchedSnapshot),
            TAKEN_SNAPSHOT_NAME => return Some(FileName::TakenSnapshot),
            _ => {}
        }
        let (digits, kind) = name.split_once('.')?;
        let (offset, epoch) = digits.split_once('-').map_or((digits, None), |(offset, epoch)| (offset, Some(epoch)));
        let offset = digits_of(offset, 20).filter(|&offset| offset <= BASE_OFFSET_MAX).map(Offset)?;
        match (kind, epoch) {
            ("log", None) => Some(FileName::Segment(offset)),
            ("index", None) => Some(FileName::Index(offset)),
            ("timeindex", None) => Some(FileName::TimeIndex(offset)),
            ("checkpoint", Some(epoch)) => {
                let epoch = u32::try_from(digits_of(epoch, 10)?).ok().filter(|&epoch| epoch <= i32::MAX as u32)?;
                Some(FileName::Snapshot(SnapshotId { end: offset, epoch: Epoch(epoch) }))
            }
            _ => None,
        }
    }

    /// Whether the file is written beside its place, and then renamed.
    pub(crate) fn is_temporary(self) -> bool {
        matches!(self, FileName::Temporary(_) | FileName::TakenSnapshot | FileName::FetchedSnapshot)
    }

    /// The directory that contains the file.
    #[doc(hidden)]
    pub fn directory(self) -> Directory {
        match self {
            FileName::MetaProperties | FileName::RecoveryPoint => Directory::Root,
            FileName::Temporary(replaced) => replaced.file().directory(),
            _ => Directory::Partition,
        }
    }
}

impl fmt::Display for FileName {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            FileName::MetaProperties => f.write_str(Replaced::MetaProperties.path()),
            FileName::RecoveryPoint => f.write_str(Replaced::RecoveryPoint.path()),
            FileName::PartitionMetadata => f.write_str(Replaced::PartitionMetadata.path()),
            FileName::QuorumState => f.write_str(Replaced::QuorumState.path()),
            FileName::Recovering => f.write_str(Replaced::Recovering.path()),
            FileName::LeaderEpochCheckpoint => f.write_str(Replaced::LeaderEpochCheckpoint.path()),
            FileName::Segment(base) => write!(f, "{PARTITION_DIRECTORY}/{:020}.log", base.0),
            FileName::Index(base) => write!(f, "{PARTITION_DIRECTORY}/{:020}.index", base.0),
            FileName::TimeIndex(base) => write!(f, "{PARTITION_DIRECTORY}/{:020}.timeindex", base.0),
            FileName::Snapshot(id) => write!(f, "{PARTITION_DIRECTORY}/{:020}-{:010}.checkpoint", id.end.0, id.epoch.0),
            FileName::Temporary(replaced) => write!(f, "{}{TEMPORARY_SUFFIX}", replaced.path()),
            FileName::Numbered(number) => write!(f, "{PARTITION_DIRECTORY}/file {number}"),
            FileName::FetchedSnapshot => write!(f, "{PARTITION_DIRECTORY}/{FETCHED_SNAPSHOT_NAME}"),
            FileName::TakenSnapshot => write!(f, "{PARTITION_DIRECTORY}/{TAKEN_SNAPSHOT_NAME}"),
        }
    }
}

impl Replaced {
    /// All files that are replaced as a whole.
    pub const ALL: [Replaced; 6] = [
        Replaced::MetaProperties,
        Replaced::RecoveryPoint,
        Replaced::PartitionMetadata,
        Replaced::QuorumState,
        Replaced::Recovering,
        Replaced::LeaderEpochCheckpoint,
    ];

    /// The name of the file.
    pub(crate) fn file(self) -> FileName {
        match self {
            Replaced::MetaProperties => FileName::MetaProperties,
            Replaced::RecoveryPoint => FileName::RecoveryPoint,
            Replaced::PartitionMetadata => FileName::PartitionMetadata,
            Replaced::QuorumState => FileName::QuorumState,
            Replaced::Recovering => FileName::Recovering,
            Replaced::LeaderEpochCheckpoint => FileName::LeaderEpochCheckpoint,
        }
    }

    fn path(self) -> &'static str {
        match self {
            Replaced::MetaProperties => "meta.properties",
            Replaced::RecoveryPoint => "recovery-point-offset-checkpoint",
            Replaced::PartitionMetadata => "__cluster_metadata-0/partition.metadata",
            Replaced::QuorumState => "__cluster_metadata-0/quorum-state",
            Replaced::Recovering => "__cluster_metadata-0/recovering",
            Replaced::LeaderEpochCheckpoint => "__cluster_metadata-0/leader-epoch-checkpoint",
        }
    }

    /// Writes `text` to a new file, syncs it, renames it over the old one, and syncs the directory. So at every moment
    /// the file contains the old text or the new one.
    pub(in crate::log) fn replace(self, text: String, out: &mut Vec<FileOp>) {
        let beside = FileName::Temporary(self);
        out.push(FileOp::Write { file: beside, at: 0, bytes: vec![Bytes::from(text)] });
        out.push(FileOp::Sync { file: beside });
        out.push(FileOp::Rename { from: beside, to: self.file() });
        out.push(FileOp::SyncDirectory(self.file().directory()));
    }
}

/// Parses a number in a file's name, which must have `count` digits.
fn digits_of(text: &str, count: usize) -> Option<u64> {
    let is_number = text.len() == count && text.bytes().all(|byte| byte.is_ascii_digit());
    is_number.then(|| text.parse().ok()).flatten()
}

/// The directory of the only partition below `log.dirs`. The paths above contain it, too.
pub const PARTITION_DIRECTORY: &str = "__cluster_metadata-0";

/// The suffix of a file that will be renamed over another one.
const TEMPORARY_SUFFIX: &str = ".tmp";

// Kafka reads an id from the first 31 characters of an unfinished snapshot, and removes such files at its start.
const FETCHED_SNAPSHOT_NAME: &str = "00000000000000000000-0000000000-fetched.checkpoint.part";
const TAKEN_SNAPSHOT_NAME: &str = "00000000000000000000-0000000000-taken.checkpoint.part";

/// The largest base offset of a segment, so that the offsets in it stay below 2^63.
const BASE_OFFSET_MAX: u64 = 1 << 62;
