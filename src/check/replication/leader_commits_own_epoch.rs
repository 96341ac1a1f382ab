//! A leader's high watermark moves only onto records of its own epoch.
//!
//! Delta check: when the high watermark of a node that leads epoch e moves to h, the batch that ends at h is of epoch e.
//! Records of older epochs commit with it, never alone: a majority that holds them may still be overruled by a leader
//! with a later last epoch (figure 8 of the Raft paper). Most seeds never build that figure; this sees the first step.
//!
//! Source: Raft §5.4.2; KAFKA-12619.

use crate::check::allowances::Allowance;
use crate::check::event::Seen;
use crate::check::kinds::replication::Kind;
use crate::check::{BuiltIn, Description, Evidence, Interests, Violation};
use crate::ids::ReplicaKey;
use crate::raft::view::RoleKind;

#[derive(Debug, Default)]
pub struct LeaderCommitsOwnEpoch {
    moves: u64,
}

impl BuiltIn for LeaderCommitsOwnEpoch {
    const DESCRIPTION: Description = Description {
        name: "leader_commits_own_epoch",
        statement: "A leader's high watermark moves only onto a record of its own epoch (Raft 5.4.2, KAFKA-12619).",
        needs: &[Evidence::ROLE, Evidence::EPOCH, Evidence::HIGH_WATERMARK, Evidence::LOG],
        ..Description::SAFETY
    };

    fn interests(&self) -> Interests {
        Interests::HIGH_WATERMARK
    }

    fn observe(&mut self, seen: &Seen<'_>) -> Result<(), Violation> {
        let node = seen.observation.node;
        let Some(mirror) = seen.ledger.node(node) else { return Ok(()) };
        let Some(state) = mirror.state.filter(|state| state.role == RoleKind::Leader) else { return Ok(()) };
        let before = mirror.before.and_then(|before| before.high_watermark);
        let Some(to) = state.high_watermark.filter(|&to| before.is_none_or(|before| to > before)) else {
            return Ok(());
        };
        let committed = seen.ledger.committed();
        let Some(mark) = committed.find_end(to).map(|index| committed[index]) else { return Ok(()) };
        self.moves += 1;
        let is_recovered = seen.allows(Allowance::ResumedLeadership) && !seen.kinds.overlap(Interests::COMMITTED);
        if mark.epoch == state.epoch || is_recovered || seen.ledger.is_acknowledged(mirror.majorities(), &mark) {
            return Ok(());
        }
        let has_it = |key: ReplicaKey| {
            seen.observation.disks.of(key.id.0 as usize).and_then(|disk| disk.durable_at(mark.base)) == Some(mark)
        };
        // A lone voter commits by its own sync, without an acknowledgement.
        let is_alone = mirror.majorities().iter().all(|voters| voters.keys().all(|key| key.id == state.key.id));
        if is_alone && has_it(state.key) && seen.allows(Allowance::TaskStalls) {
            return Ok(());
        }
        let is_safe = !seen.kinds.overlap(Interests::COMMITTED)
            || mirror.majorities().iter().all(|voters| voters.keys().all(has_it));
        let kind = Kind::CommitsOlderEpoch { epoch: state.epoch, offset: to, record_epoch: mark.epoch };
        Self::warn(seen, is_safe.then_some(Allowance::SafeOlderCommit), kind).or_else(|kind| self.violated(seen, kind))
    }

    fn exercised(&self) -> u64 {
        self.moves
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::check::event::ObservedEvent;
    use crate::check::fixture::{Stage, mark};
    use crate::ids::{Epoch, Offset};

    #[test]
    fn older_records_commit_with_one_of_the_own_epoch() {
        let mut stage = Stage::of(LeaderCommitsOwnEpoch::default(), 3);
        stage.node(0).write(&[mark(0, 1, 1), mark(1, 2, 3)]).sync();
        stage.leads(0, 3).unwrap();
        stage.node(0).high_watermark(2);
        stage.step(0).unwrap();
        assert_eq!(stage.exercised(), 1);
    }

    #[test]
    fn older_records_alone_do_not_commit() {
        let mut stage = Stage::of(LeaderCommitsOwnEpoch::default(), 3);
        stage.node(0).write(&[mark(0, 1, 1), mark(1, 2, 3)]).sync();
        stage.leads(0, 3).unwrap();
        stage.node(0).high_watermark(1);
        assert!(
            stage
                .step(0)
                .unwrap_err()
                .message
                .ends_with("high watermark to 1, but the last record below it is of epoch 1")
        );
    }

    #[test]
    fn a_follower_takes_what_it_is_told() {
        let mut stage = Stage::of(LeaderCommitsOwnEpoch::default(), 3);
        stage.follows(0, 1, 3).unwrap();
        stage.node(0).write(&[mark(0, 1, 1)]).high_watermark(1);
        stage.step(0).unwrap();
    }

    #[test]
    fn a_stalled_task_shows_only_a_commit_that_the_older_epoch_has_made() {
        let stage = || Stage::of(LeaderCommitsOwnEpoch::default(), 3);
        Allowance::TaskStalls.still_reports("commits_older_epoch", stage, |stage, variant| {
            let epoch = Epoch(variant.pick(1, 3));
            stage.see(1, ObservedEvent::Labelled { epoch, acknowledged: Some((0, Offset(1))) })?;
            stage.node(0).write(&[mark(0, 1, 1)]).sync().high_watermark(1);
            stage.leads(0, 3)
        });
    }

    #[test]
    fn a_stalled_task_of_a_lone_voter_shows_only_a_durable_commit() {
        let stage = || Stage::of(LeaderCommitsOwnEpoch::default(), 1);
        Allowance::TaskStalls.still_reports("commits_older_epoch", stage, |stage, variant| {
            stage.node(0).write(&[mark(0, 1, 1)]).sync().write(&[mark(1, 2, 1)]).high_watermark(variant.pick(1, 2));
            stage.leads(0, 3)
        });
    }

    #[test]
    fn a_resumed_leader_recovers_only_a_commit_that_was_made() {
        let stage = || Stage::led(LeaderCommitsOwnEpoch::default());
        Allowance::ResumedLeadership.still_reports("commits_older_epoch", stage, |stage, variant| {
            stage.down(0)?;
            stage.node(0).write(&[mark(3, 4, 2)]).sync().high_watermark(variant.pick(3, 4));
            stage.leads(0, 3)
        });
    }

    #[test]
    fn an_older_record_is_safe_on_all_voters_but_not_on_a_majority() {
        let stage = || Stage::of(LeaderCommitsOwnEpoch::default(), 3);
        Allowance::SafeOlderCommit.still_reports("commits_older_epoch", stage, |stage, variant| {
            (0..variant.pick(3, 2)).for_each(|node| _ = stage.node(node).write(&[mark(0, 1, 1)]).sync());
            stage.node(0).high_watermark(1);
            stage.leads(0, 3)
        });
    }
}
