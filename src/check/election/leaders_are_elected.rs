//! Every leader was elected: a majority of the voters granted it that epoch, and it never resumes a leadership that is on its disk.
//!
//! When a node is first seen leading epoch e: |{v ∈ voters in force on it : v is the node, or v said on the wire that it
//! grants it e}| ≥ n/2 + 1; and the node did not start with "leader of e" in its durable quorum-state, because that was written
//! by an earlier incarnation, whose unsynced records of e others may hold.
//!
//! Source: Raft §5.2; KIP-595 (candidate); KAFKA-10527 (never resume as leader).
//! It catches quorums that are off by one, grants counted twice, and grants of another epoch.

use crate::check::allowances::Allowance;
use crate::check::event::{ObservedEvent, Seen};
use crate::check::kinds::election::Kind;
use crate::check::node_voters::joint_nodes;
use crate::check::{BuiltIn, Description, Evidence, Interests, Violation};
use crate::ids::Epoch;
use crate::raft::view::RoleKind;

#[derive(Debug, Default)]
pub struct LeadersAreElected {
    /// By node: the epoch that it led according to its disk when it started.
    led_before: Vec<Option<Epoch>>,
    elections: u64,
}

impl BuiltIn for LeadersAreElected {
    const DESCRIPTION: Description = Description {
        name: "leaders_are_elected",
        statement: "A leader has the votes of a majority for its epoch, sent on the wire, and never leads the same \
                    epoch again after a restart if its disk names it as the leader (Raft 5.2, KAFKA-10527).",
        needs: &[Evidence::ROLE, Evidence::EPOCH, Evidence::MESSAGES, Evidence::LOG],
        ..Description::SAFETY
    };

    fn interests(&self) -> Interests {
        Interests::ELECTION
    }

    fn observe(&mut self, seen: &Seen<'_>) -> Result<(), Violation> {
        let node = seen.observation.node;
        let (ObservedEvent::Stepped { view } | ObservedEvent::Started { view, .. }) = seen.observation.what else {
            return Ok(());
        };
        let Some(mirror) = seen.ledger.node(node) else { return Ok(()) };
        if self.led_before.len() <= node {
            self.led_before.resize(node + 1, None);
        }
        if let ObservedEvent::Started { recovered, .. } = seen.observation.what {
            let on_disk = match seen.allows(Allowance::LoneElectionAtStart) && view.voters.len() == 1 {
                true => recovered.quorum.as_ref().map(|found| (found.leader, found.epoch)),
                false => Some((mirror.election.leader, mirror.election.epoch)),
            };
            self.led_before[node] = on_disk.filter(|(leader, _)| *leader == Some(view.key.id)).map(|(_, epoch)| epoch);
        }
        if view.role != RoleKind::Leader {
            return Ok(());
        }
        let led = mirror.before.is_some_and(|before| before.role == RoleKind::Leader && before.epoch == view.epoch);
        if led {
            return Ok(());
        }
        self.elections += 1;
        let (own, epoch) = (view.key.id, view.epoch);
        // A process that leads several voters from its start has asked none of them.
        let leads_from_start = !seen.allows(Allowance::LeadInFirstView)
            && mirror.before.is_none()
            && !seen.allows(Allowance::ResumedLeadership);
        if self.led_before[node] == Some(epoch) || leads_from_start && mirror.voters_before(epoch).len() > 1 {
            return self.violated(seen, Kind::LeadsAgain { epoch });
        }
        let has_own_vote = !seen.allows(Allowance::SeparateVoteWrites)
            || (mirror.election.epoch, mirror.election.vote.map(|key| key.id)) == (epoch, Some(own));
        let has_own_vote =
            has_own_vote && !(seen.allows(Allowance::VoidVote) && seen.ledger.has_voted_for_another(epoch, node));
        let sets = mirror.voters.majorities(|record| record.epoch < epoch);
        for voters in sets {
            let grants = voters
                .keys()
                .filter(|voter| voter.admits(view.key) && has_own_vote || seen.ledger.has_granted(epoch, *voter, own));
            let grants: Vec<usize> = grants.map(|voter| voter.id.0 as usize).collect();
            if grants.len() < voters.majority() {
                let (votes_needed, voters, joint) = (voters.majority(), voters.len(), joint_nodes(sets));
                let kind = Kind::NoMajority { epoch, granting_nodes: grants, votes_needed, voters, joint };
                return self.violated(seen, kind);
            }
        }
        Ok(())
    }

    fn exercised(&self) -> u64 {
        self.elections
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::check::WrittenVoters;
    use crate::check::fixture::{Stage, answer, keyed_set, mark, vote};
    use crate::raft::message::ResponseBody;

    fn grant(stage: &mut Stage, voter: usize, candidate: u32, epoch: u32) {
        let granted = answer(epoch, None, ResponseBody::Vote { granted: true });
        stage.answer(voter, &vote(candidate, epoch, (0, 0)), &granted).unwrap();
    }

    #[test]
    fn two_of_three_elect() {
        let mut stage = Stage::of(LeadersAreElected::default(), 3);
        grant(&mut stage, 1, 0, 4);
        stage.leads(0, 4).unwrap();
        assert_eq!(stage.exercised(), 1);
    }

    #[test]
    fn grants_of_another_epoch_or_to_another_do_not_count() {
        let mut stage = Stage::of(LeadersAreElected::default(), 3);
        grant(&mut stage, 1, 0, 3);
        grant(&mut stage, 2, 1, 4);
        let violation = stage.leads(0, 4).unwrap_err();
        assert_eq!(violation.message, "node 0 leads epoch 4 with 1 votes [0], but needs 2 of 3");
    }

    #[test]
    fn a_joint_configuration_is_named() {
        let mut stage = Stage::of(LeadersAreElected::default(), 3);
        let (batch, voters) = (mark(0, 1, 2), keyed_set(&[0, 1, 2]));
        let (offset, epoch, joint) = (batch.base, batch.epoch, Some([keyed_set(&[2]), voters.clone()]));
        let record = WrittenVoters { offset, epoch, batch, voters, joint, kraft_version: 0, begins_epoch: false };
        stage.writes_record(0, record).unwrap();
        grant(&mut stage, 1, 0, 4);
        let message = stage.leads(0, 4).unwrap_err().message;
        assert!(message.contains("needs 1 of 1; the joint configuration [0, 1, 2] to [2] needs"), "{message}");
    }

    #[test]
    fn half_of_four_is_no_majority() {
        let mut stage = Stage::of(LeadersAreElected::default(), 4);
        grant(&mut stage, 1, 0, 4);
        assert!(stage.leads(0, 4).is_err());
    }

    #[test]
    fn a_restarted_leader_does_not_resume() {
        let mut stage = Stage::of(LeadersAreElected::default(), 3);
        grant(&mut stage, 1, 0, 4);
        stage.leads(0, 4).unwrap();
        stage.node(0).persist(4, Some(0), None);
        stage.step(0).unwrap();
        stage.down(0).unwrap();
        assert_eq!(stage.start(0).unwrap_err().message, "node 0 leads epoch 4 again, after a restart");
    }

    #[test]
    fn a_winner_whose_leadership_was_never_durable_may_win_again() {
        let mut stage = Stage::of(LeadersAreElected::default(), 3);
        grant(&mut stage, 1, 0, 4);
        stage.leads(0, 4).unwrap();
        stage.down(0).unwrap();
        stage.leads(0, 4).unwrap();
    }

    #[test]
    fn a_lone_voter_that_leads_at_its_start_has_a_new_epoch() {
        let stage = || Stage::of(LeadersAreElected::default(), 1);
        Allowance::LoneElectionAtStart.still_reports("leads_again_after_restart", stage, |stage, variant| {
            let recovered = stage.node(0).persist(variant.pick(3, 4), Some(0), None).recovered();
            let node = stage.node(0).persist(4, Some(0), None);
            (node.role, node.epoch) = (RoleKind::Leader, Epoch(4));
            stage.start_with(0, &recovered)
        });
    }

    #[test]
    fn a_leader_in_its_first_view_is_judged_by_its_quorum_state() {
        let stage = || Stage::of(LeadersAreElected::default(), 3);
        Allowance::LeadInFirstView.still_reports("leads_again_after_restart", stage, |stage, variant| {
            grant(stage, 1, 0, 4);
            let node = stage.node(0).persist(4, variant.pick(None, Some(0)), Some(0));
            (node.role, node.epoch) = (RoleKind::Leader, Epoch(4));
            stage.start(0)
        });
    }

    #[test]
    fn a_core_resumes_only_an_epoch_that_it_has_won() {
        let stage = || Stage::of(LeadersAreElected::default(), 3);
        Allowance::ResumedLeadership.still_reports("leads_without_majority", stage, |stage, variant| {
            grant(stage, 1, 0, 4);
            (stage.node(0).role, stage.node(0).epoch) = (RoleKind::Leader, Epoch(variant.pick(4, 5)));
            stage.start(0)
        });
    }
}
