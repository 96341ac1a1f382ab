//! A library takes a snapshot when its log has grown by `snapshot_bytes`.
//!
//! The judge does not know the size of a library's entries, only that a client's value has at least eight bytes. A snapshot is
//! due when that many values are applied and in none, and late after ten election timeouts of running time.

use std::time::Duration;

use crate::check::allowances::Allowance;
use crate::check::event::{ObservedEvent, Seen};
use crate::check::kinds::duties::Kind;
use crate::ids::Offset;
use crate::log::Cleanup;
use crate::raft::note::SnapshotNote;

/// The applied entries of one process.
#[derive(Debug, Default)]
pub(super) struct Growth {
    snapshot_end: Offset,
    applied: Offset,
    /// The values between the two.
    unsaved: u64,
    /// The running time since which a snapshot is due.
    due_since: Option<Duration>,
}

impl Growth {
    /// Follows an event of the node, and counts the snapshots that it has judged.
    pub fn observe(&mut self, seen: &Seen<'_>, judged: &mut u64) -> Option<Kind> {
        let settings = seen.ledger.snapshots.as_ref().filter(|settings| settings.cleanup == Cleanup::Delete)?;
        match seen.observation.what {
            ObservedEvent::Down { .. } => *self = Growth::default(),
            ObservedEvent::SnapshotStored { id, .. }
            | ObservedEvent::SnapshotNoted(&(SnapshotNote::Restored { id, .. } | SnapshotNote::Installed { id, .. })) =>
            {
                *judged += 1;
                let end = id.end.max(self.snapshot_end);
                *self = Growth { snapshot_end: end, applied: end.max(self.applied), ..Growth::default() };
            }
            ObservedEvent::Digest { from, end, .. } => {
                let entries = seen.ledger.committed_from(from.max(self.applied)).take_while(|mark| mark.end <= end);
                self.unsaved += entries.filter(|mark| mark.crc != 0).count() as u64;
                self.applied = end.max(self.applied);
            }
            ObservedEvent::CoreStep(step) if self.unsaved * VALUE_BYTES_MIN > settings.snapshot_bytes => {
                let (core, owed) = (seen.core_node()?, step.election_timeout * SNAPSHOT_TIMEOUTS);
                // A library may take no snapshot while a change of voters is not committed.
                let is_changing = core.mirror.voters.queued().last().is_some_and(|last| last.offset >= self.applied);
                // hashicorp/raft also waits for a value behind a change that keeps the voters, which the judge does not see.
                let next_entry = seen.ledger.committed_from(self.applied).next();
                let awaits_value = next_entry.is_some_and(|mark| mark.crc == 0);
                if is_changing || awaits_value || seen.allows(Allowance::EndAfterDiskError) {
                    self.due_since = None;
                }
                self.due_since.get_or_insert(step.running);
                self.due_since.take_if(|since| core.ran_since(*since) > owed)?;
                return Some(Kind::NextSnapshotMissing {
                    snapshot_offset: self.snapshot_end,
                    applied_offset: self.applied,
                    owed,
                });
            }
            _ => {}
        }
        None
    }
}

const VALUE_BYTES_MIN: u64 = 8;

/// The longest wait for a snapshot that is due, in election timeouts.
const SNAPSHOT_TIMEOUTS: u32 = 10;

#[cfg(test)]
mod tests {
    use super::*;
    use crate::check::BatchMark;
    use crate::check::fixture::library::library;
    use crate::check::fixture::mark;
    use crate::check::snapshots::disk_is_bounded::DiskIsBounded;
    use crate::log::SnapshotSettings;

    #[test]
    fn a_snapshot_follows_when_the_values_exceed_its_size() {
        let applies_three_values = |snapshot_bytes| {
            let mut stage = library(DiskIsBounded::default());
            let settings = SnapshotSettings { cleanup: Cleanup::Delete, snapshot_bytes, ..SnapshotSettings::default() };
            stage.judge.ledger_mut().snapshots = Some(settings);
            stage.see(0, ObservedEvent::Digest { from: Offset::ZERO, end: Offset(3), machine: 1, replayed: 1 })?;
            stage.runs_until(0, 10)?;
            stage.runs_until(0, 1011)
        };
        applies_three_values(24).unwrap();
        assert!(applies_three_values(23).unwrap_err().message.ends_with("has been due for 1s"));
    }

    /// Seed 2336 of `dense_long_tails` with hashicorp/raft: the last committed entry changed an address.
    #[test]
    fn a_snapshot_may_wait_behind_an_entry_without_a_value() {
        let commits_next = |crc| {
            let mut stage = library(DiskIsBounded::default());
            let settings =
                SnapshotSettings { cleanup: Cleanup::Delete, snapshot_bytes: 23, ..SnapshotSettings::default() };
            stage.judge.ledger_mut().snapshots = Some(settings);
            for node in 0..3 {
                stage.node(node).write(&[BatchMark { crc, ..mark(3, 4, 2) }]).sync().high_watermark(4);
            }
            stage.leads(0, 2)?;
            stage.see(0, ObservedEvent::Digest { from: Offset::ZERO, end: Offset(3), machine: 1, replayed: 1 })?;
            stage.runs_until(0, 10)?;
            stage.runs_until(0, 1011)
        };
        commits_next(0).unwrap();
        assert!(commits_next(7).unwrap_err().message.ends_with("has been due for 1s"));
    }
}
