//! When a high watermark passes a record, a majority of the voters holds that record durably.
//!
//! At the first moment when any node's high watermark passes x: |{v ∈ voters in force on that node : the committed batches
//! below x on v's disk survive every power loss}| ≥ n/2 + 1. The evidence is the content of the disks, not
//! a node's cursor. A disk that a durable fault took away counts until its node has earned its vote back, or has learned that it is
//! new: leaders may still count the fetches that it sent before. A dynamic voter is a directory id, and no later disk of its node counts
//! for it. During a joint change, this holds for each of the two sets.
//!
//! Source: Kafka's `MajorityReachedHighWatermark`, which counts unflushed and diverged logs;
//! TLA+ `CommittedEntriesReachMajority`.

use crate::check::event::Seen;
use crate::check::kinds::replication::Kind;
use crate::check::node_voters::joint_nodes;
use crate::check::{BatchMark, BuiltIn, Description, Evidence, Interests, Violation};
use crate::ids::ReplicaKey;
use crate::raft::voters::VoterSet;

#[derive(Debug, Default)]
pub struct CommittedIsDurableOnMajority {
    judged: u64,
}

impl BuiltIn for CommittedIsDurableOnMajority {
    const DESCRIPTION: Description = Description {
        name: "committed_is_durable_on_majority",
        statement: "When a high watermark passes a record, a majority of the current voters has it durably on disk \
                    (Kafka's MajorityReachedHighWatermark).",
        needs: &[Evidence::ROLE, Evidence::EPOCH, Evidence::HIGH_WATERMARK, Evidence::LOG],
        ..Description::SAFETY
    };

    fn interests(&self) -> Interests {
        Interests::COMMITTED
    }

    fn observe(&mut self, seen: &Seen<'_>) -> Result<(), Violation> {
        if let Some(to) = seen.ledger.unbacked() {
            let next_offset = seen.ledger.committed_end();
            return self.violated(seen, Kind::CommittedWithoutRecords { high_watermark_offset: to, next_offset });
        }
        let Some(mirror) = seen.ledger.node(seen.observation.node) else { return Ok(()) };
        let sets = mirror.majorities().iter().filter(|voters| !voters.is_empty());
        for (voters, mark) in sets.flat_map(|voters| seen.ledger.freshly_committed().map(move |mark| (voters, mark))) {
            self.judged += 1;
            let is_held = |set: &VoterSet| set.keys().filter(|&key| holds(seen, key, mark)).count() >= set.majority();
            let former = || seen.ledger.former_majorities(seen.observation.node, mark);
            if !is_held(voters) && !former().is_some_and(|sets| sets.iter().all(is_held)) {
                let holders =
                    Vec::from_iter(voters.keys().filter(|&key| holds(seen, key, mark)).map(|key| key.id.0 as usize));
                let (offset, epoch, voters) = (mark.base, mark.epoch, voters.len());
                let joint = joint_nodes(mirror.majorities());
                return self.violated(
                    seen,
                    Kind::CommittedOnMinority { offset, epoch, durable_nodes: holders, voters, joint },
                );
            }
        }
        Ok(())
    }

    fn exercised(&self) -> u64 {
        self.judged
    }
}

fn holds(seen: &Seen<'_>, voter: ReplicaKey, mark: &BatchMark) -> bool {
    let Some(disk) = seen.observation.disks.of(voter.id.0 as usize) else { return false };
    match seen.ledger.node(voter.id.0 as usize) {
        Some(mirror) => mirror.has_acknowledged(voter, mark, &disk),
        None => disk.durable_at(mark.base).as_ref() == Some(mark),
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::check::allowances::Allowance;
    use crate::check::event::ObservedEvent;
    use crate::check::fixture::{Stage, keyed, mark};
    use crate::ids::Offset;
    use crate::raft::note::Note;

    fn three_voters() -> Stage {
        let mut stage = Stage::of(CommittedIsDurableOnMajority::default(), 3);
        for node in 0..2 {
            stage.node(node).write(&[mark(0, 1, 1), mark(1, 4, 1)]);
            stage.step(node).unwrap();
        }
        stage
    }

    #[test]
    fn a_majority_that_synced_is_enough() {
        let mut stage = three_voters();
        stage.node(0).sync();
        stage.node(1).sync();
        stage.node(0).high_watermark(4);
        stage.step(0).unwrap();
        assert_eq!(stage.exercised(), 2);
    }

    #[test]
    fn observers_do_not_say_what_a_leader_commits_before_its_own_write() {
        let mut stage = Stage::of(CommittedIsDurableOnMajority::default(), 3);
        (0..3).for_each(|_| _ = stage.observer());
        for node in 1..6 {
            stage.node(node).write(&[mark(0, 1, if node < 3 { 2 } else { 1 })]).sync();
        }
        stage.node(0).high_watermark(1);
        stage.step(0).unwrap();
    }

    #[test]
    fn written_is_not_durable() {
        let mut stage = three_voters();
        stage.node(0).sync();
        stage.node(0).high_watermark(1);
        let violation = stage.step(0).unwrap_err();
        assert_eq!(violation.message, "node 0 commits offset 0 of epoch 1, durable on 1 of 3 voters [0]");
    }

    #[test]
    fn what_only_a_note_tells_is_judged_like_the_rest() {
        let mut stage = three_voters();
        stage.node(0).sync().high_watermark(1);
        stage.node(1).sync();
        stage.step(0).unwrap();
        stage.node(0).write(&[mark(4, 5, 1)]).sync();
        stage.step(0).unwrap();
        let note = Note::HighWatermark { to: Offset(5) };
        assert!(
            stage.see(0, ObservedEvent::Noted(&note)).unwrap_err().message.ends_with("durable on 1 of 3 voters [0]")
        );
    }

    #[test]
    fn the_first_commit_may_be_one_that_only_a_note_tells() {
        let mut stage = three_voters();
        stage.node(0).sync();
        stage.start(0).unwrap();
        let note = Note::HighWatermark { to: Offset(1) };
        let violation = stage.see(0, ObservedEvent::Noted(&note)).unwrap_err();
        assert!(violation.message.ends_with("durable on 1 of 3 voters [0]"));
    }

    #[test]
    fn other_content_at_the_offset_does_not_count() {
        let mut stage = Stage::of(CommittedIsDurableOnMajority::default(), 3);
        stage.node(0).write(&[mark(0, 1, 1)]).sync();
        stage.node(1).write(&[mark(0, 1, 2)]).sync();
        stage.node(0).high_watermark(1);
        assert!(stage.step(0).is_err());
    }

    #[test]
    fn a_leader_may_commit_what_only_its_followers_have_written() {
        let mut stage = Stage::of(CommittedIsDurableOnMajority::default(), 3);
        stage.node(1).write(&[mark(0, 1, 1)]).sync();
        stage.node(2).write(&[mark(0, 1, 1)]).sync();
        stage.node(0).high_watermark(1);
        stage.step(0).unwrap();
        assert_eq!(stage.exercised(), 1);
    }

    #[test]
    fn the_tail_of_a_leader_that_was_cut_off_is_not_what_its_successor_commits() {
        let mut stage = Stage::of(CommittedIsDurableOnMajority::default(), 5);
        stage.node(0).write(&[mark(0, 1, 1)]).sync();
        for node in 2..5 {
            stage.node(node).write(&[mark(0, 1, 2)]).sync();
        }
        stage.node(1).high_watermark(1);
        stage.step(1).unwrap();
    }

    #[test]
    fn a_high_watermark_inside_a_batch_commits_nothing_whole() {
        let mut stage = three_voters();
        stage.node(0).sync();
        stage.node(1).sync();
        stage.node(0).high_watermark(2);
        assert!(stage.step(0).unwrap_err().message.contains("no disk holds a whole batch from 1"));
    }

    #[test]
    fn a_wiped_disk_still_vouches_for_the_fetch_that_is_under_way() {
        let mut stage = three_voters();
        stage.node(0).sync();
        stage.node(1).sync();
        stage.step(1).unwrap();
        stage.down(1).unwrap();
        stage.node(1).wipe();
        stage.node(0).high_watermark(1);
        stage.step(0).unwrap();
        stage.down(1).unwrap();
        stage.node(0).high_watermark(4);
        stage.step(0).unwrap();
    }

    #[test]
    fn a_disk_that_is_wiped_during_its_recovery_vouches_for_the_records_that_it_has_fetched() {
        let mut stage = three_voters();
        stage.node(0).sync();
        stage.node(1).damage = crate::check::Damage::Marked;
        stage.step(1).unwrap();
        stage.node(1).sync();
        stage.step(1).unwrap();
        stage.node(1).wipe();
        stage.down(1).unwrap();
        stage.node(0).high_watermark(4);
        stage.step(0).unwrap();
    }

    #[test]
    fn a_wiped_disk_vouches_no_more_once_its_node_has_made_up_for_it() {
        let mut stage = three_voters();
        stage.node(0).sync();
        stage.node(1).sync();
        stage.step(1).unwrap();
        stage.down(1).unwrap();
        stage.node(1).wipe();
        stage.start(1).unwrap();
        stage.node(0).high_watermark(4);
        assert!(stage.step(0).is_err());
    }

    #[test]
    fn the_former_voters_commit_a_change_and_nothing_after_it() {
        let stage = || Stage::of(CommittedIsDurableOnMajority::default(), 3);
        Allowance::CommitByFormerVoters.still_reports("committed_on_minority", stage, |stage, variant| {
            for node in [0, 2] {
                stage.node(node).key = keyed(node as u32);
                stage.writes_voters(node, 0, &[0, 1])?;
                stage.node(node).write(&[mark(1, 2, 2)]).sync();
            }
            stage.node(0).high_watermark(variant.pick(1, 2));
            stage.step(0)
        });
    }
}
