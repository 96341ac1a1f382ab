//! A voter gives its vote of an epoch to one candidate.
//!
//! ∀ node v, epoch e: all votes of v in e, over all its incarnations, go to one candidate. A *vote* is an answer on the
//! wire that grants one (pre-votes are not votes), and a Vote request, by which the sender has voted for itself. A candidate
//! that loses its disk takes its own vote with it: no process is left that could win with it.
//!
//! Source: Raft §5.2; KIP-595, Vote: "vote for at most one candidate in each epoch"; the ground under TLA+
//! `ElectionSafety`. It fails a step before two leaders exist, which most seeds never reach.

use std::collections::BTreeMap;

use crate::check::allowances::Allowance;
use crate::check::event::{Observation, ObservedEvent, Seen};
use crate::check::kinds::election::Kind;
use crate::check::{BuiltIn, Damage, Description, Evidence, Interests, Violation};
use crate::ids::{Epoch, ReplicaId, ReplicaKey};
use crate::raft::message::{Request, ResponseBody, VoteRequest};

#[derive(Debug, Default)]
pub struct VoteUniqueness {
    /// The candidate of a node in an epoch, and the node's key at that time.
    votes: BTreeMap<(usize, Epoch), (ReplicaId, Option<ReplicaKey>)>,
    cast: u64,
}

impl VoteUniqueness {
    fn cast(&mut self, seen: &Seen<'_>, vote: &VoteRequest, candidate: ReplicaId) -> Result<(), Violation> {
        self.cast += 1;
        let node = seen.observation.node;
        let (epoch, own) = (vote.epoch, seen.state().map(|state| state.key));
        let known = self.votes.entry((node, epoch)).or_insert((candidate, own));
        // Among dynamic voters, a node with another directory id is another voter.
        if known.1 != own && vote.voter.is_some_and(|voter| voter.directory.is_some()) {
            *known = (candidate, own);
        }
        let (first, _) = *known;
        if first == candidate {
            return Ok(());
        }
        // A request may leave when its sender has stopped campaigning.
        let is_late_request = candidate == seen.own_id() && seen.is_void_vote(epoch, candidate);
        if !is_late_request {
            known.0 = candidate;
        }
        let reason = (is_late_request || seen.is_void_vote(epoch, first)).then_some(Allowance::VoidVote);
        let kind = Kind::TwoVotes { epoch, candidate_nodes: [first, candidate] };
        Self::warn(seen, reason, kind).or_else(|kind| self.violated(seen, kind))
    }
}

impl BuiltIn for VoteUniqueness {
    const DESCRIPTION: Description = Description {
        name: "vote_uniqueness",
        statement: "In an epoch a voter votes for at most one candidate, itself included, restarts or not (Raft 5.2, \
                    KIP-595).",
        needs: &[Evidence::MESSAGES],
        ..Description::SAFETY
    };

    fn interests(&self) -> Interests {
        Interests::ELECTION_MESSAGE | Interests::DOWN
    }

    fn observe(&mut self, seen: &Seen<'_>) -> Result<(), Violation> {
        let Observation { node, disks, what, .. } = *seen.observation;
        match what {
            ObservedEvent::Down { .. } if disks.of(node).is_some_and(|disk| disk.damage == Damage::Wiped) => {
                self.votes.retain(|&(voter, _), (candidate, _)| voter != node || candidate.0 as usize != node);
                Ok(())
            }
            // Such a request is no vote. `leaders_are_elected` looks for the winner's own vote on its disk.
            ObservedEvent::Asked { .. } if seen.allows(Allowance::SeparateVoteWrites) => Ok(()),
            ObservedEvent::Asked { request: Request::Vote(vote) } if !vote.pre_vote => match vote.candidate {
                Some(candidate) => self.cast(seen, vote, candidate.id),
                None => Ok(()),
            },
            ObservedEvent::Answered { request: Request::Vote(vote), response } if !vote.pre_vote => {
                match (vote.candidate, &response.body) {
                    (Some(candidate), ResponseBody::Vote { granted: true }) => self.cast(seen, vote, candidate.id),
                    _ => Ok(()),
                }
            }
            _ => Ok(()),
        }
    }

    fn exercised(&self) -> u64 {
        self.cast
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::check::fixture::{Stage, answer, vote};

    const GRANTED: ResponseBody = ResponseBody::Vote { granted: true };
    const REFUSED: ResponseBody = ResponseBody::Vote { granted: false };

    #[test]
    fn one_candidate_may_ask_again_and_another_is_refused() {
        let mut stage = Stage::of(VoteUniqueness::default(), 3);
        stage.answer(0, &vote(1, 4, (0, 0)), &answer(4, None, GRANTED)).unwrap();
        stage.answer(0, &vote(1, 4, (0, 0)), &answer(4, None, GRANTED)).unwrap();
        stage.answer(0, &vote(2, 4, (0, 0)), &answer(4, None, REFUSED)).unwrap();
        stage.answer(0, &vote(2, 5, (0, 0)), &answer(5, None, GRANTED)).unwrap();
        assert_eq!(stage.exercised(), 3);
    }

    #[test]
    fn a_restart_does_not_give_a_second_vote() {
        let mut stage = Stage::of(VoteUniqueness::default(), 3);
        stage.answer(0, &vote(1, 4, (0, 0)), &answer(4, None, GRANTED)).unwrap();
        stage.down(0).unwrap();
        let again = stage.answer(0, &vote(2, 4, (0, 0)), &answer(4, None, GRANTED));
        assert_eq!(again.unwrap_err().message, "epoch 4: node 0 voted for node 1 and for node 2");
    }

    #[test]
    fn a_lost_disk_takes_a_candidacy_with_it_and_no_other_vote() {
        let mut stage = Stage::of(VoteUniqueness::default(), 3);
        stage.answer(0, &vote(1, 4, (0, 0)), &answer(4, None, GRANTED)).unwrap();
        stage.ask(0, &vote(0, 5, (0, 0))).unwrap();
        stage.node(0).wipe();
        stage.down(0).unwrap();
        stage.answer(0, &vote(2, 5, (0, 0)), &answer(5, None, GRANTED)).unwrap();
        stage.answer(0, &vote(2, 4, (0, 0)), &answer(4, None, GRANTED)).unwrap_err();
    }

    #[test]
    fn a_candidate_has_voted_for_itself() {
        let mut stage = Stage::of(VoteUniqueness::default(), 3);
        stage.ask(0, &vote(0, 4, (0, 0))).unwrap();
        assert!(stage.answer(0, &vote(2, 4, (0, 0)), &answer(4, None, GRANTED)).is_err());
    }

    #[test]
    fn a_core_whose_request_is_no_vote_still_has_one_vote() {
        let stage = || Stage::of(VoteUniqueness::default(), 3);
        Allowance::SeparateVoteWrites.still_reports("two_votes", stage, |stage, variant| {
            stage.ask(0, &vote(0, 4, (0, 0)))?;
            stage.answer(0, &vote(1, 4, (0, 0)), &answer(4, None, GRANTED))?;
            stage.answer(0, &vote(2, 4, (0, 0)), &answer(4, None, variant.pick(REFUSED, GRANTED)))
        });
    }

    #[test]
    fn a_voter_of_the_winner_has_no_second_vote() {
        let stage = || Stage::of(VoteUniqueness::default(), 5);
        Allowance::VoidVote.still_reports("two_votes", stage, |stage, variant| {
            stage.answer(0, &vote(1, 4, (0, 0)), &answer(4, None, GRANTED))?;
            stage.leads(variant.pick(3, 1), 4)?;
            stage.answer(0, &vote(2, 4, (0, 0)), &answer(4, None, GRANTED))
        });
    }
}
