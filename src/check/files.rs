//! The files of kraftbed's own node as the judge sees them, just before a file operation.

use std::fmt;

use crate::ids::Offset;
use crate::log::{FileName, SnapshotId};
use crate::time::Timestamp;

/// One disk. Its driver answers from the file operations and the rules of power loss alone.
pub trait Files: fmt::Debug {
    /// The files that a process would find, with their lengths, in the order of their names.
    fn listing(&self) -> Vec<(FileName, u64)>;

    fn exists(&self, file: FileName) -> bool;

    /// The first wanted name that was created, replaced or removed, if a power loss could undo that.
    fn unsynced_name(&self, is_wanted: &dyn Fn(FileName) -> bool) -> Option<FileName>;

    /// The first wanted file whose bytes a power loss could change.
    fn unsynced_bytes(&self, is_wanted: &dyn Fn(FileName) -> bool) -> Option<FileName>;

    /// The offset in the file of the recovery point, or in its temporary file; 0 if the file cannot be read.
    fn recovery_point_in(&self, file: FileName) -> Offset;

    /// The recovery point that a power loss may leave.
    fn durable_recovery_point(&self) -> Offset;

    /// The time in the header of a snapshot; `None` if the file cannot be read.
    fn written(&self, id: SnapshotId) -> Option<Timestamp>;
}
