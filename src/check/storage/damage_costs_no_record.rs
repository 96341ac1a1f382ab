//! A node never destroys an intact record because another byte is damaged or a file is missing.
//!
//! - A start that removes intact records has set their whole file aside.
//! - The only voter gives up no record, because no leader can give it back.
//! - A node that keeps its whole log fetches damaged records again, also if a snapshot covers them.
//! - A start that refuses advises a way that loses no record.
//! - A leader that has found damage hands over as soon as another voter has all committed records. Such a voter exists whenever the
//!   high watermark rises. A process that has handed over once may wait before it does so again.
//!
//! Two other properties have the rest of the rule. `disk_is_bounded` lets cleaning remove only what the retention allows.
//! `recovery_keeps_durable` lets a start lose nothing if the damaged file follows from the log.
//!
//! Source: Alagappan et al., "Protocol-Aware Recovery for Consensus-Based Storage" (FAST 2018).

use crate::check::event::{DamageEvent, ObservedEvent, Seen};
use crate::check::kinds::storage::Kind;
use crate::check::{BuiltIn, Description, Evidence, Interests, Subject, Violation, of_node};
use crate::ids::Offset;
use crate::log::Advice;
use crate::raft::note::{Note, SnapshotNote};
use crate::raft::view::RoleKind;

#[derive(Debug, Default)]
pub(crate) struct DamageCostsNoRecord {
    /// By dense number.
    processes: Vec<Process>,
    damages: u64,
}

#[derive(Debug, Default)]
struct Process {
    /// The offset at which the process has found damage, while its log has that offset.
    damaged: Option<Offset>,
    /// The rises of the high watermark that the process has made as a leader since.
    commits: u32,
    has_resigned: bool,
}

impl BuiltIn for DamageCostsNoRecord {
    const DESCRIPTION: Description = Description {
        name: "damage_costs_no_record",
        statement: "A node never destroys an intact record because of damage, and a leader that cannot read its log hands over \
                    (Alagappan et al., FAST 2018).",
        needs: &[Evidence::OURS],
        not_for_kafka: Some("Kafka cuts its log at the first damaged record"),
        judges: Subject::Steps,
        ..Description::SAFETY
    };

    fn interests(&self) -> Interests {
        Interests::DAMAGE | Interests::SNAPSHOT_NOTED | Interests::NOTED | Interests::DOWN
    }

    fn observe(&mut self, seen: &Seen<'_>) -> Result<(), Violation> {
        let process = of_node(&mut self.processes, seen.observation.node);
        let judged = match seen.observation.what {
            ObservedEvent::Damage(event) => {
                self.damages += 1;
                judge_start(event)
            }
            ObservedEvent::Down { .. } => {
                *process = Process::default();
                Ok(())
            }
            ObservedEvent::SnapshotNoted(note) => {
                process.follow(note);
                Ok(())
            }
            ObservedEvent::Noted(note) => process.judge_leader(seen, note),
            _ => Ok(()),
        };
        judged.or_else(|kind| self.violated(seen, kind))
    }

    fn exercised(&self) -> u64 {
        self.damages
    }
}

fn judge_start(event: DamageEvent<'_>) -> Result<(), Kind> {
    match event {
        DamageEvent::Seen { waits_alone: true } => Err(Kind::OnlyVoterGivesUp {}),
        DamageEvent::Removes { file, is_kept: false } => Err(Kind::RemovedWithoutCopy { file }),
        DamageEvent::SkipsKeptRecords { start } => Err(Kind::KeptRecordsSkipped { start_offset: start }),
        DamageEvent::Refuses { file, is_derived, advice } => {
            let is_harmless = |way: &Advice| *way == Advice::Delete(file) || *way == Advice::PutBack && !is_derived;
            let is_deletion = |way: &Advice| matches!(way, Advice::Delete(_));
            let has_way = advice.iter().any(is_harmless) || !is_derived && advice.iter().any(is_deletion);
            if has_way { Ok(()) } else { Err(Kind::HarmfulAdvice { file }) }
        }
        DamageEvent::Removes { .. } | DamageEvent::Seen { .. } | DamageEvent::Stays { .. } => Ok(()),
    }
}

impl Process {
    fn follow(&mut self, note: &SnapshotNote) {
        match *note {
            SnapshotNote::Damaged { from } => self.damaged = Some(from),
            SnapshotNote::Cleaned { start } => self.damaged = self.damaged.filter(|damaged| *damaged >= start),
            SnapshotNote::Installing { .. } => self.damaged = None,
            _ => {}
        }
    }

    fn judge_leader(&mut self, seen: &Seen<'_>, note: &Note) -> Result<(), Kind> {
        let Some(damaged_offset) = self.damaged.filter(|_| !self.has_resigned) else { return Ok(()) };
        let has_other_voters = seen.ledger.node(seen.observation.node).is_some_and(|node| node.voters().len() > 1);
        let leads = seen.state().is_some_and(|state| state.role == RoleKind::Leader);
        match note {
            Note::Became { role: RoleKind::Resigned, .. } => self.has_resigned = true,
            Note::HighWatermark { .. } if leads && has_other_voters => self.commits += 1,
            _ => {}
        }
        if self.commits > COMMITS_MAX { Err(Kind::DamagedLeaderStays { damaged_offset }) } else { Ok(()) }
    }
}

/// The leader's own flush may raise the high watermark long after the last fetch of a voter.
const COMMITS_MAX: u32 = 3;

#[cfg(test)]
mod tests {
    use super::*;
    use crate::check::fixture::Stage;
    use crate::log::FileName;

    fn judge(event: DamageEvent<'_>) -> Result<(), Violation> {
        Stage::led(DamageCostsNoRecord::default()).see(1, ObservedEvent::Damage(event))
    }

    #[test]
    fn intact_records_leave_only_a_file_that_is_set_aside() {
        let file = FileName::Segment(Offset(20));
        judge(DamageEvent::Removes { file, is_kept: true }).unwrap();
        let violation = judge(DamageEvent::Removes { file, is_kept: false }).unwrap_err();
        assert!(violation.message.ends_with("has not set that file aside"), "{violation}");
    }

    #[test]
    fn a_backup_is_no_answer_to_a_file_that_follows_from_the_log() {
        let refuses = |file, is_derived, way| judge(DamageEvent::Refuses { file, is_derived, advice: &[way] });
        let (epochs, segment) = (FileName::LeaderEpochCheckpoint, FileName::Segment(Offset::ZERO));
        refuses(epochs, true, Advice::Delete(epochs)).unwrap();
        refuses(segment, false, Advice::PutBack).unwrap();
        refuses(epochs, true, Advice::PutBack).unwrap_err();
        refuses(segment, false, Advice::AcceptLoss(FileName::RecoveryPoint)).unwrap_err();
    }
}
