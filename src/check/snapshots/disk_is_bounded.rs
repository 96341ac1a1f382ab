//! A node takes snapshots, and removes old snapshots and segments, when its settings say so: no later, and no earlier.
//!
//! If a node has too much when it names a snapshot, its oldest snapshot or segments below that one are gone before the
//! same process names the next one. With cleaning, too much is more than the retention in size or in age, with
//! two snapshots at least. Without, it is more than two snapshots. A snapshot may stay for two fetch timeouts after a
//! request (R14). `interval` judges when snapshots are taken, and `retention` the files that must stay, and those that
//! a start must remove. A library cleans by rules of its own, and `growth` demands only its snapshots.
//!
//! Source: KIP-630; KAFKA-12205 (snapshots below the start were never removed).

mod growth;
mod interval;
mod retention;

use crate::check::allowances::Allowance;
use crate::check::event::StoredBytes;
use crate::check::event::{DamageEvent, ObservedEvent, Seen};
use crate::check::kinds::snapshots::Kind;
use crate::check::{BuiltIn, Description, Evidence, ExercisedBy, Interests, Violation, of_node};
use crate::log::{FileName, FileOp};
use crate::raft::note::SnapshotNote;

use interval::Unsaved;
use retention::{Retention, excess_after_start};

#[derive(Debug, Default)]
pub(crate) struct DiskIsBounded {
    /// For each node, the incarnation that last had too much, and its files then.
    excess: Vec<Option<(u32, StoredBytes)>>,
    /// By node.
    processes: Vec<(Unsaved, Retention)>,
    /// By node: whether its last start has met damage. That start repairs the log, and does not clean it.
    has_met_damage: Vec<bool>,
    /// By node.
    cores: Vec<growth::Growth>,
    judged: u64,
}

impl BuiltIn for DiskIsBounded {
    const DESCRIPTION: Description = Description {
        name: "disk_is_bounded",
        statement: "A node takes snapshots as often as its settings say, and removes its oldest files when they exceed the \
                    retention, also at its start, and no earlier (KIP-630).",
        needs: &[Evidence::SNAPSHOTS, Evidence::LOG],
        not_for_kafka: Some("Kafka cleans on a timer, and does not tell which snapshots its followers need"),
        exercised_by: ExercisedBy::Snapshots,
        ..Description::SAFETY
    };

    fn interests(&self) -> Interests {
        Interests::STORED
            | Interests::STEP
            | Interests::APPLIED
            | Interests::SNAPSHOT_NOTED
            | Interests::FILE_OPERATION
            | Interests::DOWN
            | Interests::STARTED
            | Interests::DAMAGE
            | Interests::CORE_STEP
            | Interests::DIGEST
            | Interests::SNAPSHOT_STORED
    }

    fn observe(&mut self, seen: &Seen<'_>) -> Result<(), Violation> {
        if seen.allows(Allowance::PaperLog) {
            let found = of_node(&mut self.cores, seen.observation.node).observe(seen, &mut self.judged);
            return found.map_or(Ok(()), |kind| self.doubted(seen, kind));
        }
        if seen.allows(Allowance::OtherSteps) {
            return Ok(());
        }
        let ObservedEvent::Stored(stored) = seen.observation.what else {
            return self.follow(seen).map_or(Ok(()), |kind| self.violated(seen, kind));
        };
        let incarnation = seen.observation.incarnation;
        let is_excess = match stored.bytes_max {
            Some(most) => (stored.bytes > most || stored.is_second_expired) && stored.snapshots.len() > 1,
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

impl DiskIsBounded {
    fn follow(&mut self, seen: &Seen<'_>) -> Option<Kind> {
        let node = seen.observation.node;
        let (settings, mirror) = (seen.ledger.snapshots.as_ref()?, seen.ledger.node(node)?);
        let (unsaved, retention) = of_node(&mut self.processes, node);
        let runs = mirror.state.is_some() && !seen.ledger.is_installing(node);
        match seen.observation.what {
            ObservedEvent::Down { .. } => (*unsaved, *retention) = Default::default(),
            ObservedEvent::Damage(DamageEvent::Seen { .. }) => *of_node(&mut self.has_met_damage, node) = true,
            ObservedEvent::Started { recovered, .. } => {
                let has_met_damage = std::mem::take(of_node(&mut self.has_met_damage, node));
                retention.is_new = !has_met_damage && recovered.recovering.is_none();
            }
            ObservedEvent::Step(step) => {
                retention.latest = retention.latest.max(step.now.wall);
                return unsaved.overdue(&mirror.time).filter(|_| runs);
            }
            ObservedEvent::Applied { batches, .. } => unsaved.on_applied(settings, &mirror.time, batches),
            ObservedEvent::SnapshotNoted(SnapshotNote::Saved { .. } | SnapshotNote::Restored { .. }) => {
                *unsaved = Unsaved::default()
            }
            ObservedEvent::CleansAtStart { file, files, wall } => {
                retention.latest = retention.latest.max(wall);
                return retention.on_removal(settings, files, file);
            }
            ObservedEvent::FileOperation { op, files } if runs => {
                let is_first = std::mem::take(&mut retention.is_new);
                let excess = is_first.then(|| excess_after_start(settings, files)).flatten();
                let &FileOp::Remove { file } = op else { return excess };
                return excess.or_else(|| retention.on_removal(settings, files, file));
            }
            _ => {}
        }
        None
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
                is_second_expired: false,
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
