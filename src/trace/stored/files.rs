//! The sentences of `Disk` events.

use crate::trace::event::{DiskChange, DiskOperation};

/// Segments are known by `.log` in their names, also those of other cores.
pub(super) fn parse(text: &str) -> DiskOperation {
    let change = match text.split_once(' ') {
        Some(("write", rest)) if rest.contains(".log") => DiskChange::LogWritten,
        Some(("sync", path)) if path.contains(".log") => DiskChange::LogSynced,
        Some(("truncate", rest)) if rest.contains(".log ") => DiskChange::LogShortened,
        Some(("remove", path)) if path.ends_with(".log") => DiskChange::LogShortened,
        _ if text.starts_with("after the power loss, ") => DiskChange::PowerLoss,
        _ => DiskChange::Other,
    };
    DiskOperation::Described { change, words: text.to_owned() }
}
