//! At most one leader per epoch, over the whole history.
//!
//! ∀ epoch e, ∀ claims (e, l₁), (e, l₂) ever made by any node: l₁ = l₂. A *claim* is a replica that leads, a replica that
//! follows a leader, a leader named in a quorum-state file that survives power loss, and a leader named on the
//! wire by a request or an answer. A lone voter wins without a message, so its lead is no claim until its disk has that epoch: after a
//! crash it may lead an earlier epoch, and a voter that it adds may win this one.
//!
//! `appends` judges the senders of another core's appends.
//!
//! Source: Raft, Election Safety; TLA+ `ElectionSafety` and `NeverTwoLeadersInSameEpoch`;
//! Kafka's `SingleLeader`, which forgets an epoch as soon as a larger one appears: this one never forgets.

mod appends;

use std::collections::BTreeMap;

use crate::check::allowances::Allowance;
use crate::check::event::{ObservedEvent, Seen};
use crate::check::kinds::election::Kind;
use crate::check::{BuiltIn, Description, Evidence, Interests, Violation, of_node};
use crate::ids::{Epoch, ReplicaId};
use crate::raft::message::Request;
use crate::raft::view::RoleKind;

use appends::DoubtfulAppend;

#[derive(Debug, Default)]
pub struct OneLeaderPerEpoch {
    leaders: BTreeMap<Epoch, Claim>,
    /// The last claim of a leader about itself.
    latest: Option<(Epoch, ReplicaId)>,
    /// By node.
    appends: Vec<DoubtfulAppend>,
}

#[derive(Clone, Copy, Debug)]
struct Claim {
    leader: ReplicaId,
    made_by: usize,
    /// The leader itself has made it, and was not seen in another role.
    is_own: bool,
}

impl OneLeaderPerEpoch {
    fn claim(&mut self, seen: &Seen<'_>, epoch: Epoch, leader: Option<ReplicaId>) -> Result<(), Violation> {
        let Some(leader) = leader else { return Ok(()) };
        if self.latest == Some((epoch, leader)) {
            return Ok(());
        }
        let made_by = seen.observation.node;
        let state = seen.ledger.node(made_by).and_then(|mirror| mirror.state);
        let is_own = made_by == leader.0 as usize && state.is_none_or(|state| state.role == RoleKind::Leader);
        let claim = Claim { leader, made_by, is_own };
        let known = self.leaders.entry(epoch).or_insert(claim);
        if known.leader != leader {
            let claims = [*known, claim];
            if claim.is_own && !known.is_own {
                *known = claim;
            }
            let reason = claims.iter().any(|claim| !claim.is_own).then_some(Allowance::WrongLeaderHint);
            return Self::warn(seen, reason, self.conflict(epoch, claims)).or_else(|kind| self.violated(seen, kind));
        }
        if claim.is_own {
            (*known, self.latest) = (claim, Some((epoch, leader)));
        }
        Ok(())
    }

    /// Two nodes lead only if each says so as a leader.
    fn conflict(&self, epoch: Epoch, claims: [Claim; 2]) -> Kind {
        let (nodes, named_by_nodes) = (claims.map(|claim| claim.leader), claims.map(|claim| claim.made_by));
        let Some(wrong) = claims.into_iter().rfind(|claim| !claim.is_own) else {
            return Kind::TwoLeaders { epoch, nodes, named_by_nodes };
        };
        let (naming_node, named_node) = (wrong.made_by, wrong.leader);
        let leader_node = claims.into_iter().find(|claim| claim.is_own).map(|claim| claim.leader);
        let led = self.leaders.iter().rfind(|(_, claim)| claim.is_own && claim.leader == named_node);
        let led_epoch = led.map(|(epoch, _)| *epoch);
        Kind::WrongLeaderNamed { epoch, nodes, named_by_nodes, naming_node, named_node, leader_node, led_epoch }
    }
}

impl BuiltIn for OneLeaderPerEpoch {
    const DESCRIPTION: Description = Description {
        name: "one_leader_per_epoch",
        statement: "In an epoch, at most one node ever leads, and every message names the same leader (TLA+ \
                    ElectionSafety).",
        needs: &[Evidence::ROLE, Evidence::EPOCH],
        ..Description::SAFETY
    };

    fn interests(&self) -> Interests {
        let appends = Interests::ACTS_AS_LEADER | Interests::CORE_STEP;
        Interests::ELECTION | Interests::QUORUM_STATE | Interests::ELECTION_MESSAGE | Interests::ANSWERED | appends
    }

    fn observe(&mut self, seen: &Seen<'_>) -> Result<(), Violation> {
        match seen.observation.what {
            ObservedEvent::Answered { response, .. } => return self.claim(seen, response.epoch, response.leader),
            ObservedEvent::AnsweredFetchSnapshot { response, .. } => {
                return self.claim(seen, response.epoch, response.leader);
            }
            ObservedEvent::Asked { request: Request::BeginQuorumEpoch(begin) } => {
                return self.claim(seen, begin.epoch, begin.leader);
            }
            ObservedEvent::Asked { request: Request::EndQuorumEpoch(end) } => {
                return self.claim(seen, end.epoch, end.leader);
            }
            ObservedEvent::Asked { .. } => return Ok(()),
            ObservedEvent::ActsAsLeader { .. } | ObservedEvent::CoreStep(_) => {
                let found = of_node(&mut self.appends, seen.observation.node).observe(seen);
                return found.map_or(Ok(()), |kind| self.violated(seen, kind));
            }
            _ => {}
        }
        let Some(mirror) = seen.ledger.node(seen.observation.node) else { return Ok(()) };
        self.claim(seen, mirror.election.epoch, mirror.election.leader)?;
        let Some(state) = mirror.state else { return Ok(()) };
        let leads = state.role == RoleKind::Leader;
        if (leads || state.role == RoleKind::Resigned)
            && seen.allows(Allowance::LoneLeadBeforeSync)
            && mirror.voters().len() == 1
            && mirror.election.epoch < state.epoch
        {
            return Ok(());
        }
        let named = state.leader.filter(|_| seen.ledger.is_shown(Evidence::LEADER));
        self.claim(seen, state.epoch, if leads { Some(state.key.id) } else { named })
    }

    fn exercised(&self) -> u64 {
        self.leaders.len() as u64
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::check::fixture::{Stage, answer, begin, vote};
    use crate::raft::message::ResponseBody;

    #[test]
    fn leaders_of_different_epochs_are_fine() {
        let mut stage = Stage::of(OneLeaderPerEpoch::default(), 3);
        stage.leads(0, 1).unwrap();
        stage.follows(1, 0, 1).unwrap();
        stage.leads(1, 2).unwrap();
        stage.ask(1, &begin(1, 2)).unwrap();
        assert_eq!(stage.exercised(), 2);
    }

    #[test]
    fn two_nodes_that_lead_one_epoch() {
        let mut stage = Stage::of(OneLeaderPerEpoch::default(), 3);
        stage.leads(0, 1).unwrap();
        stage.leads(1, 2).unwrap();
        assert!(stage.leads(2, 1).unwrap_err().message.starts_with("epoch 1 has two leaders: node 0"));
    }

    #[test]
    fn a_follower_that_keeps_its_former_leader_is_no_second_leader() {
        for is_elected_first in [true, false] {
            let mut stage = Stage::of(OneLeaderPerEpoch::default(), 3);
            stage.leads(1, 1).unwrap();
            let found = match is_elected_first {
                true => stage.leads(0, 2).and_then(|()| stage.follows(2, 1, 2)),
                false => stage.follows(2, 1, 2).and_then(|()| stage.leads(0, 2)),
            };
            let expected = "node 2 names node 1 as leader of epoch 2, but node 0 leads it; node 1 led epoch 1";
            assert_eq!(found.unwrap_err().message, expected);
        }
    }

    #[test]
    fn a_former_leader_that_keeps_its_own_name_is_no_second_leader() {
        let mut stage = Stage::of(OneLeaderPerEpoch::default(), 3);
        stage.leads(1, 1).unwrap();
        stage.follows(1, 1, 2).unwrap();
        let expected = "node 1 names node 1 as leader of epoch 2, but node 0 leads it; node 1 led epoch 1";
        assert_eq!(stage.leads(0, 2).unwrap_err().message, expected);
    }

    #[test]
    fn an_answer_that_names_another_leader() {
        let mut stage = Stage::of(OneLeaderPerEpoch::default(), 3);
        stage.leads(0, 3).unwrap();
        let told = answer(3, Some(2), ResponseBody::BeginQuorumEpoch);
        assert!(stage.answer(1, &begin(0, 3), &told).is_err());
    }

    #[test]
    fn a_leader_that_only_a_file_names_counts() {
        let mut stage = Stage::of(OneLeaderPerEpoch::default(), 3);
        stage.leads(0, 3).unwrap();
        stage.node(1).persist(3, Some(1), None);
        assert!(stage.step(1).is_err());
    }

    #[test]
    fn the_lead_of_a_lone_voter_counts_when_its_epoch_is_durable() {
        let stage = || Stage::of(OneLeaderPerEpoch::default(), 1);
        Allowance::LoneLeadBeforeSync.still_reports("two_leaders", stage, |stage, variant| {
            stage.node(0).persist(variant.pick(1, 2), None, None);
            stage.leads(0, 2)?;
            stage.node(0).role = RoleKind::Resigned;
            stage.step(0)?;
            stage.down(0)?;
            let added = stage.observer();
            stage.node(added).persist(2, None, None);
            stage.leads(added, 2)
        });
    }

    #[test]
    fn a_lone_voter_claims_an_epoch_when_its_disk_has_it() {
        let mut stage = Stage::of(OneLeaderPerEpoch::default(), 1);
        let other = stage.observer();
        stage.leads(0, 2).unwrap();
        stage.follows(other, 5, 2).unwrap();
        stage.node(0).persist(2, Some(0), None);
        assert!(stage.step(0).is_err());
    }

    #[test]
    fn a_wrong_hint_hides_no_second_leader() {
        let stage = || Stage::of(OneLeaderPerEpoch::default(), 3);
        Allowance::WrongLeaderHint.still_reports("two_leaders", stage, |stage, variant| {
            stage.follows(2, 0, 2)?;
            stage.leads(1, 2)?;
            stage.leads(0, variant.pick(3, 2))
        });
    }

    #[test]
    fn only_the_winner_of_an_epoch_sends_its_appends() {
        let sends = |epoch, shows: fn(&mut Stage) -> Result<(), crate::check::Violation>| {
            let mut stage = Stage::of(OneLeaderPerEpoch::default(), 3);
            (0..3).for_each(|node| stage.has_other_core(node));
            stage.leads(0, 1)?;
            stage.leads(1, 2)?;
            stage.follows(0, 1, 2)?;
            stage.see(0, ObservedEvent::ActsAsLeader { follower: 2, epoch: Epoch(epoch) })?;
            shows(&mut stage)?;
            stage.core_ticks(0, 1)
        };
        sends(1, |_| Ok(())).expect("a late append of its own epoch");
        sends(3, |stage| stage.leads(0, 3)).expect("the view follows the append");
        sends(3, |stage| stage.answer(2, &vote(0, 3, (0, 0)), &answer(3, None, ResponseBody::Vote { granted: true })))
            .expect("a stalled task has not shown the role");
        sends(3, |stage| stage.down(0)).expect("the process ends before its view");
        let message = |epoch| sends(epoch, |_| Ok(())).unwrap_err().message;
        assert_eq!(message(2), "node 0 has sent node 2 an append of epoch 2, but node 1 has won that epoch");
        assert!(message(3).ends_with("but no node has won that epoch"));
    }
}
