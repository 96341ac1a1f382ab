//! The planted bugs in the file operations of a node.

use crate::log::file::Directory;
use crate::log::{FileName, FileOp};
use crate::plant::{Plant, Plants};

/// Plants bugs in the file operations of one disk operation.
pub(super) fn plant_bugs(ops: &mut Vec<FileOp>, plants: Plants) {
    let is_segment_sync = |op: &FileOp| matches!(op, FileOp::Sync { file: FileName::Segment(_) });
    if plants.contains(Plant::SegmentNameNotSynced)
        && let [.., segment, FileOp::SyncDirectory(Directory::Partition)] = ops.as_slice()
        && is_segment_sync(segment)
    {
        ops.pop();
    }
    if plants.contains(Plant::AppendsNotSynced) {
        let syncs = ops.iter_mut().filter(|op| is_segment_sync(op));
        syncs.for_each(|op| *op = FileOp::SyncDirectory(Directory::Partition));
    }
    if plants.contains(Plant::RemovesBeforeRename)
        && let Some(rename) = ops.iter().position(|op| matches!(op, FileOp::Rename { to: FileName::QuorumState, .. }))
    {
        ops.insert(rename, FileOp::Remove { file: FileName::QuorumState });
    }
}
