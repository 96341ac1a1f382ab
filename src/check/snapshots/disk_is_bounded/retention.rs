//! Cleaning removes nothing that the retention keeps.
//!
//! The oldest snapshot and the segments below the next one may go if the log and the snapshots together are larger than the retention, or
//! if that snapshot is older. A log that is kept has two snapshots. Only an install ends these promises.

use crate::check::files::Files;
use crate::check::kinds::snapshots::Kind;
use crate::ids::Offset;
use crate::log::{Cleanup, FileName, SnapshotSettings};
use crate::time::Timestamp;

/// The files that one process may remove.
#[derive(Debug, Default)]
pub(super) struct Retention {
    /// The segments that begin below this offset, and the snapshots that end below it. The node decides about several at once, so this
    /// never falls.
    pub expired_below: Offset,
    /// The latest time that its wall clock has shown. That clock may jump back between a decision and the removal.
    pub latest: Timestamp,
}

impl Retention {
    /// The violation, if the retention keeps this file.
    pub fn on_removal(&mut self, settings: &SnapshotSettings, files: &dyn Files, file: FileName) -> Option<Kind> {
        let offset = match file {
            FileName::Segment(base) => base,
            FileName::Snapshot(id) => id.end,
            _ => return None,
        };
        let listing = files.listing();
        let is_covered = listing.iter().any(|(it, _)| matches!(it, FileName::Snapshot(id) if id.end > offset));
        // Other segments are removed by a truncation.
        if !is_covered || !files.exists(file) {
            return None;
        }
        let (expired_below, bytes) = self.expired(settings, files, &listing);
        self.expired_below = self.expired_below.max(expired_below);
        (offset >= self.expired_below).then_some(Kind::RemovedWithinRetention { file, bytes })
    }

    /// The end of the oldest snapshot that must stay, and the size of the files that stay with it.
    fn expired(&self, settings: &SnapshotSettings, files: &dyn Files, listing: &[(FileName, u64)]) -> (Offset, u64) {
        let ids =
            listing.iter().filter_map(|(file, _)| if let FileName::Snapshot(id) = file { Some(*id) } else { None });
        let snapshots = Vec::from_iter(ids.filter(|id| id.end > Offset::ZERO));
        let mut kept = (Offset::ZERO, 0);
        for (place, &id) in snapshots.iter().enumerate() {
            let from = if place == 0 { Offset::ZERO } else { id.end };
            kept = (from, bytes_from(listing, from));
            let age_ms = || files.written(id).map_or(i64::MAX, |written| self.latest.0 - written.0);
            let has_expired = match settings.cleanup {
                Cleanup::Keep => snapshots.len() - place > 2,
                Cleanup::Delete => {
                    settings.retention_bytes.is_some_and(|most| kept.1 > most)
                        || settings.retention.is_some_and(|most| age_ms() > most.as_millis() as i64)
                }
            };
            if !has_expired {
                break;
            }
        }
        kept
    }
}

/// The size of the snapshots that end at this offset or later, and of the segments from the one with that offset on.
fn bytes_from(listing: &[(FileName, u64)], from: Offset) -> u64 {
    let first =
        listing.iter().map(|(file, _)| *file).rfind(|file| matches!(file, FileName::Segment(base) if *base <= from));
    let counts = |file: &FileName| match file {
        FileName::Segment(_) => Some(*file) >= first,
        FileName::Snapshot(id) => id.end >= from && id.end > Offset::ZERO,
        _ => false,
    };
    listing.iter().filter(|(file, _)| counts(file)).map(|(_, bytes)| bytes).sum()
}
