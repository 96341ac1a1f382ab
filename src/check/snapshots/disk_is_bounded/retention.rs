//! Cleaning removes nothing that the retention keeps, and a start leaves nothing that exceeds the retention.
//!
//! A file below a snapshot may go if the files from there on are larger than the retention, or if that snapshot is older than the
//! retention. A log that is kept has two snapshots. Only an install ends these promises.

use crate::check::files::Files;
use crate::check::kinds::snapshots::Kind;
use crate::ids::Offset;
use crate::log::{Cleanup, FileName, SnapshotId, SnapshotSettings};
use crate::time::Timestamp;

/// The knowledge about one process.
#[derive(Debug, Default)]
pub(super) struct Retention {
    /// The latest time that its wall clock has shown. That clock may jump back between a decision and the removal.
    pub latest: Timestamp,
    /// Whether it has begun to run, and has not touched a file since.
    pub is_new: bool,
}

/// The segments and snapshots of a disk with their sizes, oldest first.
struct Listing {
    segments: Vec<(Offset, u64)>,
    snapshots: Vec<(SnapshotId, u64)>,
}

impl Retention {
    /// The violation, if the retention keeps this file.
    pub fn on_removal(&self, settings: &SnapshotSettings, files: &dyn Files, file: FileName) -> Option<Kind> {
        let offset = match file {
            FileName::Segment(base) => base,
            FileName::Snapshot(id) => id.end,
            _ => return None,
        };
        let listing = Listing::of(files);
        let later = Vec::from_iter(listing.snapshots.iter().map(|(id, _)| *id).filter(|id| id.end > offset));
        // Other segments are removed by a truncation. No log continues a snapshot that ends below its start.
        if later.is_empty() || !files.exists(file) || listing.segments.first().is_none_or(|(start, _)| offset < *start)
        {
            return None;
        }
        // The snapshots that end within a segment go before it.
        let (bytes, needs) = match file {
            FileName::Segment(_) => {
                let end = listing.segments.iter().map(|(base, _)| *base).find(|base| *base > offset).unwrap_or(offset);
                (listing.segment_bytes(offset) + listing.snapshot_bytes(end), end)
            }
            _ => (listing.segment_bytes(offset) + listing.snapshot_bytes(offset), offset),
        };
        let is_expired = |id: &SnapshotId| {
            let age_ms = files.written(*id).map_or(i64::MAX, |written| self.latest.0 - written.0);
            id.end >= needs && settings.retention.is_some_and(|most| age_ms > most.as_millis() as i64)
        };
        let may_go = match settings.cleanup {
            Cleanup::Keep => later.len() >= 2,
            Cleanup::Delete => {
                settings.retention_bytes.is_some_and(|most| bytes > most) || later.iter().any(is_expired)
            }
        };
        (!may_go).then_some(Kind::RemovedWithinRetention { file, bytes })
    }
}

/// The violation, if the first segment lies below a snapshot, and the files exceed the retention even without the last segment.
pub(super) fn excess_after_start(settings: &SnapshotSettings, files: &dyn Files) -> Option<Kind> {
    let most = settings.retention_bytes.filter(|_| settings.cleanup == Cleanup::Delete)?;
    let listing = Listing::of(files);
    let (&(start, _), &(end, _)) = listing.segments.first().zip(listing.segments.get(1))?;
    let ((_, last_bytes), (newest, _)) = listing.segments.last().zip(listing.snapshots.last())?;
    let bytes = listing.segment_bytes(start) - last_bytes + listing.snapshot_bytes(end);
    (end <= newest.end && bytes > most).then_some(Kind::UncleanedAtStart { file: FileName::Segment(start), bytes })
}

impl Listing {
    fn of(files: &dyn Files) -> Listing {
        let mut listing = Listing { segments: Vec::new(), snapshots: Vec::new() };
        for (file, bytes) in files.listing() {
            match file {
                FileName::Segment(base) => listing.segments.push((base, bytes)),
                FileName::Snapshot(id) if id.end > Offset::ZERO => listing.snapshots.push((id, bytes)),
                _ => {}
            }
        }
        listing
    }

    /// The size of the segment with this offset, and of all later ones.
    fn segment_bytes(&self, from: Offset) -> u64 {
        let first = self.segments.iter().rposition(|(base, _)| *base <= from).unwrap_or(0);
        self.segments[first..].iter().map(|(_, bytes)| bytes).sum()
    }

    /// The size of the snapshots that end at this offset or later.
    fn snapshot_bytes(&self, from: Offset) -> u64 {
        self.snapshots.iter().filter(|(id, _)| id.end >= from).map(|(_, bytes)| bytes).sum()
    }
}
