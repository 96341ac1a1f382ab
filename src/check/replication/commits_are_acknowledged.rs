//! A leader commits only as far as a majority of the voters has told it, in its epoch, that their logs match.
//!
//! When the leader of epoch e raises its high watermark to h: |{v ∈ voters in force on it : v is the leader, or a Fetch or an
//! acknowledgement of v in epoch e, up to h or further, has reached it}| ≥ n/2 + 1. During a joint change, this holds for each set.
//!
//! `committed_is_durable_on_majority` reads the disks instead. A leader that counts the wrong replicas passes that check whenever the
//! right ones happen to have the record, too.
//!
//! Source: Raft figure 2 (`matchIndex`); Kafka's `LeaderState.maybeUpdateHighWatermark`.

use crate::check::deliveries::reached_by_majorities;
use crate::check::event::Seen;
use crate::check::kinds::replication::Kind;
use crate::check::kinds::voters::nodes;
use crate::check::node_voters::joint_nodes;
use crate::check::{BuiltIn, Description, Evidence, Interests, Subject, Violation};
use crate::ids::ReplicaKey;
use crate::raft::view::RoleKind;
use crate::raft::voters::VoterSet;

#[derive(Debug, Default)]
pub(crate) struct CommitsAreAcknowledged {
    commits: u64,
}

impl BuiltIn for CommitsAreAcknowledged {
    const DESCRIPTION: Description = Description {
        name: "commits_are_acknowledged",
        statement: "A leader commits only as far as a majority of the current voters has told it, in its epoch, that their logs \
                    match (Raft figure 2).",
        needs: &[Evidence::ROLE, Evidence::EPOCH, Evidence::HIGH_WATERMARK, Evidence::MESSAGES, Evidence::LOG],
        judges: Subject::Steps,
        ..Description::SAFETY
    };

    fn interests(&self) -> Interests {
        Interests::COMMITTED
    }

    fn observe(&mut self, seen: &Seen<'_>) -> Result<(), Violation> {
        let node = seen.observation.node;
        let (Some(mirror), Some(state), Some(last)) =
            (seen.ledger.node(node), seen.state(), seen.ledger.freshly_committed().last())
        else {
            return Ok(());
        };
        // A core with tasks may show a commit after it has left the epoch.
        if !matches!(state.role, RoleKind::Leader | RoleKind::Resigned) || state.epoch != last.epoch {
            return Ok(());
        }
        self.commits += 1;
        let matched = |voter: ReplicaKey| match voter.admits(state.key) {
            true => Some(last.end),
            false => mirror.heard_from(voter, state.epoch).map(|heard| heard.matched).max(),
        };
        let is_acknowledged = |sets: &[VoterSet]| reached_by_majorities(sets, matched) >= Some(last.end);
        if is_acknowledged(mirror.majorities())
            || seen.ledger.former_majorities(node, last).is_some_and(is_acknowledged)
        {
            return Ok(());
        }
        let matching = mirror.voters().keys().filter(|&voter| matched(voter) >= Some(last.end));
        let kind = Kind::CommitNotAcknowledged {
            offset: last.base,
            epoch: state.epoch,
            matching_nodes: matching.map(|voter| voter.id.0 as usize).collect(),
            voter_nodes: nodes(mirror.voters()),
            joint: joint_nodes(mirror.majorities()),
        };
        self.violated(seen, kind)
    }

    fn exercised(&self) -> u64 {
        self.commits
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::check::deliveries::Content;
    use crate::check::fixture::{Stage, mark};
    use crate::ids::Offset;

    /// All nodes have the record at offset 0. Node 0 gets one message, and commits the record.
    fn commits_after(sender: u32, epoch: u32, content: Content) -> Result<(), Violation> {
        let mut stage = Stage::of(CommitsAreAcknowledged::default(), 3);
        stage.observer();
        (0..4).for_each(|node| _ = stage.node(node).write(&[mark(0, 1, 2)]).sync());
        stage.leads(0, 2)?;
        stage.deliver(0, sender, epoch, content)?;
        stage.node(0).high_watermark(1);
        stage.step(0)
    }

    #[test]
    fn only_a_match_of_a_voter_in_this_epoch_counts() {
        let matches = Content::Match(Offset(1));
        commits_after(1, 2, matches).unwrap();
        assert!(commits_after(1, 1, matches).is_err());
        assert!(commits_after(1, 2, Content::Position(Offset(1))).is_err());
        assert_eq!(
            commits_after(3, 2, matches).unwrap_err().message,
            "node 0 commits offset 0 in epoch 2, but of the voters [0, 1, 2] only [0] have acknowledged it"
        );
    }
}
