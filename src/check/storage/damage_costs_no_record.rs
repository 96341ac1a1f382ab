//! A node never gives up an intact record because another byte is damaged or a file is missing. A record in a stray folder is lost.
//!
//! - A start cuts its log at a damaged batch only if a peer has proved the batch uncommitted, or the node has lost its vote.
//! - A repair needs no room for a copy of a segment.
//! - The only voter gives up no record, because no leader can give it back.
//! - A node that keeps its whole log fetches damaged records again, also if a snapshot covers them.
//! - A start that refuses advises a way that loses no record.
//!
//! Other properties have the rest of the rule. `committed_stays` reads the bytes that a repair has left. `disk_is_bounded` lets
//! cleaning remove only what the retention allows. `recovery_keeps_durable` demands that all damage ends after the faults.
//!
//! Source: Alagappan et al., "Protocol-Aware Recovery for Consensus-Based Storage" (FAST 2018).

use crate::check::event::{DamageEvent, ObservedEvent, Seen};
use crate::check::kinds::storage::Kind;
use crate::check::{BuiltIn, Description, Evidence, Interests, Subject, Violation};
use crate::log::Advice;

#[derive(Debug, Default)]
pub(crate) struct DamageCostsNoRecord {
    damages: u64,
}

impl BuiltIn for DamageCostsNoRecord {
    const DESCRIPTION: Description = Description {
        name: "damage_costs_no_record",
        statement: "A node repairs damaged records in place, and gives up no intact one (Alagappan et al., FAST 2018).",
        needs: &[Evidence::OURS],
        not_for_kafka: Some("Kafka cuts its log at the first damaged record"),
        judges: Subject::Steps,
        not_for_libraries: Some(
            "the simulator damages no synced byte of a library, because Raft assumes that there is none",
        ),
        ..Description::SAFETY
    };

    fn interests(&self) -> Interests {
        Interests::DAMAGE
    }

    fn observe(&mut self, seen: &Seen<'_>) -> Result<(), Violation> {
        let ObservedEvent::Damage(event) = seen.observation.what else { return Ok(()) };
        self.damages += 1;
        judge(event).or_else(|kind| self.violated(seen, kind))
    }

    fn exercised(&self) -> u64 {
        self.damages
    }
}

fn judge(event: DamageEvent<'_>) -> Result<(), Kind> {
    match event {
        DamageEvent::Seen { waits_alone: true } => Err(Kind::OnlyVoterGivesUp {}),
        DamageEvent::Cuts { file } => Err(Kind::CutAtDamage { file }),
        DamageEvent::FillsDisk { file, capacity_bytes } => Err(Kind::RepairFillsDisk { file, capacity_bytes }),
        DamageEvent::SkipsKeptRecords { start } => Err(Kind::KeptRecordsSkipped { start_offset: start }),
        DamageEvent::Refuses { file, is_derived, advice } => {
            let is_harmless = |way: &Advice| *way == Advice::Delete(file) || *way == Advice::PutBack && !is_derived;
            let is_deletion = |way: &Advice| matches!(way, Advice::Delete(_));
            let has_way = advice.iter().any(is_harmless) || !is_derived && advice.iter().any(is_deletion);
            if has_way { Ok(()) } else { Err(Kind::HarmfulAdvice { file }) }
        }
        DamageEvent::Seen { .. } | DamageEvent::Stays { .. } => Ok(()),
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::check::fixture::Stage;
    use crate::ids::Offset;
    use crate::log::FileName;

    fn judge(event: DamageEvent<'_>) -> Result<(), Violation> {
        Stage::led(DamageCostsNoRecord::default()).see(1, ObservedEvent::Damage(event))
    }

    #[test]
    fn a_repair_neither_cuts_the_log_nor_fills_the_disk() {
        let file = FileName::Segment(Offset(20));
        judge(DamageEvent::Seen { waits_alone: false }).unwrap();
        let violation = judge(DamageEvent::Cuts { file }).unwrap_err();
        assert!(violation.message.ends_with("gives up the records behind that batch"), "{violation}");
        let violation = judge(DamageEvent::FillsDisk { file, capacity_bytes: 1000 }).unwrap_err();
        assert!(violation.message.ends_with("its disk of 1000 bytes has no room for that"), "{violation}");
    }

    #[test]
    fn a_backup_is_no_answer_to_a_file_that_follows_from_the_log() {
        let refuses = |file, is_derived, way| judge(DamageEvent::Refuses { file, is_derived, advice: &[way] });
        let (epochs, segment) = (FileName::LeaderEpochCheckpoint, FileName::Segment(Offset::ZERO));
        refuses(epochs, true, Advice::Delete(epochs)).unwrap();
        refuses(segment, false, Advice::PutBack).unwrap();
        refuses(epochs, true, Advice::PutBack).unwrap_err();
        refuses(segment, false, Advice::AllowVote).unwrap_err();
    }
}
