//! When faults are over, the changes of voters come to an end.
//!
//! - The operator reaches its goals.
//! - No voter is a dead key: a node that has given up its key replaces it (R24), and the operator replaces the others.
//! - With auto join, every node of a dynamic quorum votes.
//! - No joint change is left half done.
//! - The leader is a voter: one that has removed itself has resigned.
//!
//! Source: KIP-853; `ReconfigurationNotStuck` in Vanlightly's TLA+ specification of KRaft.

use crate::check::event::Unfinished;
use crate::check::event::{ObservedEvent, Seen};
use crate::check::kinds::voters::Kind;
use crate::check::{BuiltIn, Description, End, Evidence, ExercisedBy, Interests, Ledger, Violation};

#[derive(Debug, Default)]
pub(crate) struct VoterChangesFinish {
    /// `None` until the end, and in a run without an operator.
    left: Option<Unfinished>,
    judged: u64,
}

impl BuiltIn for VoterChangesFinish {
    const DESCRIPTION: Description = Description {
        name: "voter_changes_finish",
        statement: "When faults are over, the operator reaches its goals, nodes that join by themselves vote, and a \
                    removed leader resigns (KIP-853).",
        needs: &[Evidence::LOG, Evidence::MEMBERS, Evidence::ROLE, Evidence::EPOCH, Evidence::HIGH_WATERMARK],
        exercised_by: ExercisedBy::VoterChanges,
        ..Description::LIVENESS
    };

    fn interests(&self) -> Interests {
        Interests::OPERATOR_ENDED
    }

    fn observe(&mut self, seen: &Seen<'_>) -> Result<(), Violation> {
        if let ObservedEvent::OperatorEnded(left) = seen.observation.what {
            self.left = Some(left.clone());
        }
        Ok(())
    }

    fn finish(&mut self, end: &End<'_>, ledger: &Ledger) -> Result<(), Violation> {
        let (Some(_), Some(left), Some(leader)) = (end.settle, self.left.take(), end.leader()) else { return Ok(()) };
        let leader = leader.key.id.0 as usize;
        let Some(mirror) = ledger.node(leader) else { return Ok(()) };
        self.judged += 1;
        let voters = mirror.voters();
        if let Some((goal, last_answer)) = left.goal {
            return self.violated_in_the_end(end, Some(leader), Kind::GoalNotReached { goal, last_answer });
        }
        if mirror.majorities().len() > 1 {
            return self.violated_in_the_end(end, Some(leader), Kind::JointChangeStays {});
        }
        for (node, key) in left.keys.into_iter().enumerate().filter(|(_, key)| !voters.contains(*key)) {
            let kind = match voters.find(key.id) {
                _ if node == leader => Kind::RemovedLeaderStays {},
                Some(_) => Kind::DeadKeyStays {},
                None if left.auto_join && mirror.kraft_version() > 0 => Kind::NotJoined {},
                None => continue,
            };
            return self.violated_in_the_end(end, Some(node), kind);
        }
        Ok(())
    }

    fn exercised(&self) -> u64 {
        self.judged
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::check::fixture::{Stage, keyed, settled};

    /// The end of a run with three nodes, in which node 0 leads these voters.
    fn ends(voters: &[u32], change: &dyn Fn(&mut Unfinished)) -> Result<(), Violation> {
        let mut stage = Stage::dynamic(VoterChangesFinish::default());
        stage.writes_voters(0, 3, voters)?;
        let mut left = Unfinished { goal: None, keys: [0, 1, 2].map(keyed).to_vec(), auto_join: false };
        change(&mut left);
        stage.see(0, ObservedEvent::OperatorEnded(&left))?;
        stage.finish(settled())
    }

    #[test]
    fn no_change_is_left_at_the_end() {
        ends(&[0, 1], &|_| {}).unwrap();
        let message = |change: &dyn Fn(&mut Unfinished)| ends(&[0, 1], change).unwrap_err().message;
        assert!(message(&|left| left.goal = Some(("add n2".into(), "none".into()))).contains("cannot add n2"));
        assert!(message(&|left| left.auto_join = true).starts_with("node 2 is still an observer"));
        assert!(message(&|left| left.keys[1].directory = keyed(9).directory).ends_with("that node 1 no longer has"));
        assert!(ends(&[1, 2], &|_| {}).unwrap_err().message.starts_with("node 0 still leads"));
    }
}
