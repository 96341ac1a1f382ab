//! The sentences of `Disk` events.

use bytes::Bytes;

use crate::log::{FileName, FileOp};
use crate::trace::typed::DiskChange;

/// The start of the list of files that a power loss has changed, on a node with directories.
pub(crate) const AFTER_POWER_LOSS: &str = "after the power loss, ";

/// The text of a `Disk` event that syncs the only directory of a core with its own files.
pub(crate) const SYNC_NAMES: &str = "sync names";

/// The end of a `Disk` event that removes a file below a snapshot. With it, no reader takes the event for a truncation.
pub(crate) const BELOW_SNAPSHOT: &str = ", below a snapshot";

/// The text of a `Disk` event. `path` gives the name of a file, which another core chooses itself.
pub(crate) fn file_op(op: &FileOp, path: impl Fn(FileName) -> String) -> String {
    match *op {
        FileOp::Write { file, at, ref bytes } => {
            format!("write {} {at}+{}", path(file), bytes.iter().map(Bytes::len).sum::<usize>())
        }
        FileOp::Preallocate { file, length } => format!("reserve {} {length}", path(file)),
        FileOp::Truncate { file, length } => format!("truncate {} {length}", path(file)),
        FileOp::Sync { file } => format!("sync {}", path(file)),
        FileOp::SyncDirectory(directory) => format!("sync directory {directory:?}"),
        FileOp::Rename { from, to } => format!("rename {} {}", path(from), path(to)),
        FileOp::Remove { file } => format!("remove {}", path(file)),
    }
}

/// Segments are known by `.log` in their names, also those of other cores.
pub(super) fn parse(text: &str) -> DiskChange {
    match text.split_once(' ') {
        Some(("write", rest)) if rest.contains(".log") => DiskChange::LogWritten,
        Some(("sync", path)) if path.contains(".log") => DiskChange::LogSynced,
        Some(("truncate", rest)) if rest.contains(".log ") => DiskChange::LogShortened,
        Some(("remove", path)) if path.ends_with(".log") => DiskChange::LogShortened,
        _ if text.starts_with(AFTER_POWER_LOSS) => DiskChange::PowerLoss,
        _ => DiskChange::Other,
    }
}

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
                let text = file_op(&op, |file| file.to_string());
                assert_eq!(parse(&text), if file == segment { change } else { DiskChange::Other }, "{text}");
            }
        }
        let cleaning = file_op(&FileOp::Remove { file: segment }, |file| file.to_string()) + BELOW_SNAPSHOT;
        assert_eq!([parse(&cleaning), parse(SYNC_NAMES)], [DiskChange::Other; 2]);
        assert_eq!(parse(&format!("{AFTER_POWER_LOSS}0.log is gone")), DiskChange::PowerLoss);
    }
}
