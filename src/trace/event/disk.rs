//! The operations on the files of a node.

use std::fmt;

use bytes::Bytes;

use crate::log::{FileName, FileOp};

/// The content of a `Disk` event. Files have their paths, because another core chooses their names itself.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum DiskOperation {
    Create {
        file: String,
    },
    Write {
        file: String,
        at: u64,
        size_bytes: usize,
    },
    Reserve {
        file: String,
        length: u64,
    },
    Truncate {
        file: String,
        length: u64,
    },
    Sync {
        file: String,
    },
    /// `directory` is `None` for the only directory of a core with its own files.
    SyncDirectory {
        directory: Option<String>,
    },
    /// `is_below_snapshot` says that a snapshot replaces the records of the file.
    Rename {
        from: String,
        to: String,
        is_below_snapshot: bool,
    },
    Remove {
        file: String,
        is_below_snapshot: bool,
    },
    MakeDirectory {
        directory: String,
    },
    Link {
        from: String,
        to: String,
    },
    /// A power loss has changed files, on a node with directories. Each loss is about one file.
    PowerLoss {
        losses: Vec<String>,
    },
    /// Only its effect and its words are known.
    Described {
        change: DiskChange,
        words: String,
    },
}

/// The effect of an operation, as far as reports follow it.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum DiskChange {
    LogWritten,
    LogSynced,
    /// A segment is truncated, or removed although no snapshot replaces it.
    LogShortened,
    PowerLoss,
    Other,
}

impl DiskOperation {
    /// The event of an operation. `path` gives the name of a file.
    pub(crate) fn of(op: &FileOp, path: impl Fn(FileName) -> String) -> DiskOperation {
        match *op {
            FileOp::Write { file, at, ref bytes } => {
                DiskOperation::Write { file: path(file), at, size_bytes: bytes.iter().map(Bytes::len).sum() }
            }
            FileOp::Preallocate { file, length } => DiskOperation::Reserve { file: path(file), length },
            FileOp::Truncate { file, length } => DiskOperation::Truncate { file: path(file), length },
            FileOp::Sync { file } => DiskOperation::Sync { file: path(file) },
            FileOp::SyncDirectory(directory) => {
                DiskOperation::SyncDirectory { directory: Some(format!("{directory:?}")) }
            }
            FileOp::Rename { from, to } => {
                DiskOperation::Rename { from: path(from), to: path(to), is_below_snapshot: false }
            }
            FileOp::Remove { file } => DiskOperation::Remove { file: path(file), is_below_snapshot: false },
        }
    }

    /// The same operation as a part of the cleaning of a log.
    pub(crate) fn below_snapshot(mut self) -> DiskOperation {
        if let DiskOperation::Rename { is_below_snapshot, .. } | DiskOperation::Remove { is_below_snapshot, .. } =
            &mut self
        {
            *is_below_snapshot = true;
        }
        self
    }

    /// Segments are known by `.log` in their names, also those of other cores.
    pub fn change(&self) -> DiskChange {
        match self {
            DiskOperation::Write { file, .. } if file.contains(SEGMENT) => DiskChange::LogWritten,
            DiskOperation::Sync { file } if file.contains(SEGMENT) => DiskChange::LogSynced,
            DiskOperation::Truncate { file, .. } | DiskOperation::Remove { file, is_below_snapshot: false }
                if file.ends_with(SEGMENT) =>
            {
                DiskChange::LogShortened
            }
            DiskOperation::PowerLoss { .. } => DiskChange::PowerLoss,
            DiskOperation::Described { change, .. } => *change,
            _ => DiskChange::Other,
        }
    }
}

impl fmt::Display for DiskOperation {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        let remark = |is_below_snapshot: bool| if is_below_snapshot { ", below a snapshot" } else { "" };
        match self {
            DiskOperation::Create { file } => write!(f, "create {file}"),
            DiskOperation::Write { file, at, size_bytes } => write!(f, "write {file} {at}+{size_bytes}"),
            DiskOperation::Reserve { file, length } => write!(f, "reserve {file} {length}"),
            DiskOperation::Truncate { file, length } => write!(f, "truncate {file} {length}"),
            DiskOperation::Sync { file } => write!(f, "sync {file}"),
            DiskOperation::SyncDirectory { directory: Some(directory) } => write!(f, "sync directory {directory}"),
            DiskOperation::SyncDirectory { directory: None } => f.write_str("sync names"),
            DiskOperation::Rename { from, to, is_below_snapshot } => {
                write!(f, "rename {from} {to}{}", remark(*is_below_snapshot))
            }
            DiskOperation::Remove { file, is_below_snapshot } => {
                write!(f, "remove {file}{}", remark(*is_below_snapshot))
            }
            DiskOperation::MakeDirectory { directory } => write!(f, "make directory {directory}"),
            DiskOperation::Link { from, to } => write!(f, "link {from} {to}"),
            DiskOperation::PowerLoss { losses } => write!(f, "after the power loss, {}", losses.join("; ")),
            DiskOperation::Described { words, .. } => f.write_str(words),
        }
    }
}

const SEGMENT: &str = ".log";

#[cfg(test)]
mod tests {
    use super::*;
    use crate::ids::Offset;

    #[test]
    fn only_operations_on_segments_change_the_log() {
        let segment = FileName::Segment(Offset(100));
        for file in [segment, FileName::Index(Offset(100)), FileName::QuorumState] {
            let ops = [
                (FileOp::Write { file, at: 0, bytes: vec![Bytes::from("abc")] }, DiskChange::LogWritten),
                (FileOp::Sync { file }, DiskChange::LogSynced),
                (FileOp::Truncate { file, length: 5 }, DiskChange::LogShortened),
                (FileOp::Remove { file }, DiskChange::LogShortened),
                (FileOp::Preallocate { file, length: 5 }, DiskChange::Other),
                (FileOp::Rename { from: file, to: file }, DiskChange::Other),
                (FileOp::SyncDirectory(file.directory()), DiskChange::Other),
            ];
            for (op, change) in ops {
                let operation = DiskOperation::of(&op, |file| file.to_string());
                assert_eq!(operation.change(), if file == segment { change } else { DiskChange::Other }, "{operation}");
            }
        }
        let removal = DiskOperation::of(&FileOp::Remove { file: segment }, |file| file.to_string());
        assert_eq!(removal.below_snapshot().change(), DiskChange::Other);
    }
}
