//! A node removes old snapshots and segments, so that its files stay within the limits of its settings.
//!
//! If a node has too much when it names a snapshot, its oldest snapshot or segments below that one are gone before the
//! same process names the next one. With cleaning, too much is more than the retention in segments and snapshots, with
//! two snapshots at least. Without, it is more than two snapshots. A snapshot may stay for two fetch timeouts after a
//! request (R14).
//!
//! Source: KIP-630; KAFKA-12205 (snapshots below the start were never removed).

use crate::check::event::StoredBytes;
use crate::check::event::{ObservedEvent, Seen};
use crate::check::kinds::snapshots::Kind;
use crate::check::{BuiltIn, Description, Detailed, Evidence, ExercisedBy, Interests, of_node};
use crate::log::FileName;

#[derive(Debug, Default)]
pub(crate) struct DiskIsBounded {
    /// For each node, the incarnation that last had too much, and its files then.
    excess: Vec<Option<(u32, StoredBytes)>>,
    judged: u64,
}

impl BuiltIn for DiskIsBounded {
    const DESCRIPTION: Description = Description {
        name: "disk_is_bounded",
        statement: "A node whose files exceed the retention removes its oldest files before it takes the next one (KIP-630).",
        needs: &[Evidence::OURS],
        not_for_kafka: Some("Kafka cleans on a timer, and does not tell which snapshots its followers need"),
        exercised_by: ExercisedBy::Snapshots,
        ..Description::SAFETY
    };

    fn interests(&self) -> Interests {
        Interests::STORED
    }

    fn observe(&mut self, seen: &Seen<'_>) -> Result<(), Detailed> {
        let ObservedEvent::Stored(stored) = seen.observation.what else { return Ok(()) };
        let incarnation = seen.observation.incarnation;
        let is_excess = match stored.bytes_max {
            Some(most) => stored.bytes > most && stored.snapshots.len() > 1,
            None => stored.snapshots.len() > 2,
        };
        let is_needed = stored.needed_until > Some(stored.now);
        let now = (is_excess && !is_needed).then(|| (incarnation, stored.clone()));
        let before = std::mem::replace(of_node(&mut self.excess, seen.observation.node), now);
        let Some((_, before)) = before.filter(|(then, _)| *then == incarnation) else {
            return Ok(());
        };
        self.judged += 1;
        let (oldest, snapshots, bytes) = (before.snapshots[0], stored.snapshots.len(), stored.bytes);
        let has_cleaned_below = before.start < stored.start && stored.start <= oldest.end;
        match stored.snapshots.contains(&oldest) && !has_cleaned_below {
            true => self.violated(seen, Kind::SnapshotStays { file: FileName::Snapshot(oldest), snapshots, bytes }),
            false => Ok(()),
        }
    }

    fn exercised(&self) -> u64 {
        self.judged
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::check::fixture::Stage;
    use crate::ids::{Epoch, Offset};
    use crate::log::SnapshotId;
    use crate::time::Instant;

    #[test]
    fn the_oldest_snapshot_goes_unless_it_is_needed() {
        let mut stage = Stage::led(DiskIsBounded::default());
        let mut stores = |ends: &[u64], needed_until: Option<u64>| {
            let snapshots = ends.iter().map(|&end| SnapshotId { end: Offset(end), epoch: Epoch(2) }).collect();
            let needed_until = needed_until.map(Instant);
            let stored = StoredBytes {
                snapshots,
                start: Offset::ZERO,
                bytes: 200,
                bytes_max: Some(100),
                now: Instant(5),
                needed_until,
            };
            stage.see(0, ObservedEvent::Stored(&stored))
        };
        assert_eq!(stores(&[1, 2], None), Ok(()));
        assert_eq!(stores(&[2, 3], Some(6)), Ok(()));
        assert_eq!(stores(&[2, 3, 4], Some(5)), Ok(()));
        assert!(stores(&[2, 3, 4, 5], None).unwrap_err().message.contains("among 4 snapshots"));
    }
}
