//! A node that accepts a leader's message knows that leader.
//!
//! When a node answers BeginQuorumEpoch or EndQuorumEpoch of epoch e without error, it knows the sender as the leader of e,
//! or has moved to a later epoch. A candidate that goes on campaigning against the winner of its own epoch, or a voter that
//! ignores the leader's name, would also answer without error, and cost the quorum an election.
//!
//! [`appends`] has the rule for a library, whose leader makes itself known by its appends.
//!
//! Source: Kafka's `KafkaRaftClient.handleBeginQuorumEpochRequest`, which answers after `maybeTransition`.

mod appends;

use crate::check::allowances::Allowance;
use crate::check::event::{ObservedEvent, Seen};
use crate::check::kinds::election::Kind;
use crate::check::{BuiltIn, Description, Evidence, Interests, Violation, of_node};
use crate::raft::message::{ErrorCode, Request};

#[derive(Debug, Default)]
pub struct LeadersAreHeeded {
    /// By node.
    appends: Vec<appends::Appends>,
    answers: u64,
}

impl BuiltIn for LeadersAreHeeded {
    const DESCRIPTION: Description = Description {
        name: "leaders_are_heeded",
        statement: "A node that accepts a message of a leader knows it as the leader of that epoch, and a follower answers each \
                    append, and refuses none that continues its log (Raft figure 2, KIP-595).",
        needs: &[Evidence::ROLE, Evidence::EPOCH, Evidence::LEADER, Evidence::MESSAGES],
        ..Description::SAFETY
    };

    fn interests(&self) -> Interests {
        Interests::ELECTION_MESSAGE | Interests::CORE_STEP | Interests::SENDS
    }

    fn observe(&mut self, seen: &Seen<'_>) -> Result<(), Violation> {
        if seen.allows(Allowance::PaperMessages) {
            let found = of_node(&mut self.appends, seen.observation.node).observe(seen, &mut self.answers);
            return found.map_or(Ok(()), |kind| self.doubted(seen, kind));
        }
        let ObservedEvent::Answered { request, response } = seen.observation.what else { return Ok(()) };
        let (epoch, leader) = match request {
            Request::BeginQuorumEpoch(begin) => (begin.epoch, begin.leader),
            Request::EndQuorumEpoch(end) => (end.epoch, end.leader),
            Request::Vote(_) | Request::Fetch(_) => return Ok(()),
        };
        let state = seen.state();
        let Some(state) = state.filter(|_| response.error == ErrorCode::None) else { return Ok(()) };
        self.answers += 1;
        if state.epoch > epoch || (state.epoch == epoch && state.leader == leader) {
            return Ok(());
        }
        let (sender_node, leader_node) = (leader, state.leader);
        let (role, own_epoch) = (state.role, state.epoch);
        self.violated(seen, Kind::LeaderNotHeeded { epoch, sender_node, role, own_epoch, leader_node })
    }

    fn exercised(&self) -> u64 {
        self.answers
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::check::fixture::{Stage, answer, begin};
    use crate::raft::message::ResponseBody;
    use crate::raft::view::RoleKind;

    fn accepts(stage: &mut Stage, epoch: u32) -> Result<(), Violation> {
        stage.answer(1, &begin(0, epoch), &answer(epoch, Some(0), ResponseBody::BeginQuorumEpoch))
    }

    #[test]
    fn a_node_that_accepts_a_leader_knows_it() {
        let mut stage = Stage::of(LeadersAreHeeded::default(), 3);
        stage.follows(1, 0, 4).unwrap();
        accepts(&mut stage, 4).unwrap();
        stage.is(1, RoleKind::Unattached, 5).unwrap();
        accepts(&mut stage, 4).unwrap();
    }

    #[test]
    fn a_candidate_that_accepts_and_campaigns_on() {
        let mut stage = Stage::of(LeadersAreHeeded::default(), 3);
        stage.is(1, RoleKind::Candidate, 4).unwrap();
        assert!(
            accepts(&mut stage, 4).unwrap_err().message.ends_with("is candidate in epoch 4 with no node as leader")
        );
    }

    #[test]
    fn a_library_is_judged_by_its_responses_to_appends() {
        use crate::check::fixture::library::{appends, library};

        let stage = || library(LeadersAreHeeded::default());
        Allowance::PaperMessages.still_reports("append_ignored", stage, |stage, variant| {
            accepts(stage, 4)?;
            stage.gets(1, 1000, appends(0, 3..4))?;
            stage.runs_until(1, variant.pick(1001, 1100))
        });
    }
}
