//! On every node, epochs only grow, and within an epoch a vote and a leader, once known, stay.
//!
//! *In memory*, from step to step of one incarnation, and *on the platter*, over all incarnations that no durable fault
//! parts: the epoch never falls; within an epoch a vote changes only to nothing, and only on the node that leads it; a
//! leader is forgotten only by a restarted candidate of the same epoch. A node starts at or above its durable epoch.
//! And no epoch comes from nowhere: the first node that reaches it campaigns, has resigned the one before, or recovers
//! (R11: the leader of the one before cannot end that). A pre-vote begins no epoch (KIP-996).
//! A core that promises `adopts_epochs` is in the epoch of a message when it has handled that message (Raft figure 2).
//!
//! Source: Kafka's `MonotonicEpoch`. The plant it is made for: a BeginQuorumEpoch of
//! the same epoch that erases the recorded vote.

use crate::check::allowances::Allowance;
use crate::check::event::{ObservedEvent, Seen};
use crate::check::kinds::election::Kind;
use crate::check::ledger::Election;
use crate::check::{BuiltIn, Damage, Description, Evidence, Interests, Violation};
use crate::ids::Epoch;
use crate::raft::view::RoleKind;

#[derive(Debug, Default)]
pub struct EpochsAndVotesMoveForward {
    moves: u64,
}

/// Delta check of what is durable.
fn durable_moves_forward(seen: &Seen<'_>, damage: Damage, from: &Election, to: &Election) -> Result<(), Kind> {
    if to.epoch < from.epoch {
        return Err(Kind::DurableEpochFell { from_epoch: from.epoch, to_epoch: to.epoch });
    }
    if to.epoch > from.epoch {
        return Ok(());
    }
    let (voted, votes) = (from.vote.map(|key| key.id), to.vote.map(|key| key.id));
    let own = seen.own_id();
    let is_cleared_by_leader = votes.is_none() && to.leader == Some(own);
    if let Some(dropped) = voted.filter(|_| votes != voted && !is_cleared_by_leader) {
        let kind = match dropped == own && seen.ledger.winner(to.epoch) == Some(own) {
            true => Kind::WinnerDropsVote { epoch: to.epoch, from_node: voted, to_node: votes },
            false => Kind::DurableVoteChanged { epoch: to.epoch, from_node: voted, to_node: votes },
        };
        EpochsAndVotesMoveForward::warn(seen, seen.harmless_change_of_vote(to.epoch, dropped, votes), kind)?;
    }
    let is_candidate_again = to.leader.is_none() && votes == Some(own);
    // R11 overrides the rules of a restart: a recovering node leads nothing, not even the epoch that it led.
    let is_disowned = damage != Damage::None && from.leader == Some(own) && to.leader.is_none();
    if from.leader.is_some() && to.leader != from.leader && !is_candidate_again && !is_disowned {
        return Err(Kind::DurableLeaderChanged { epoch: to.epoch, from_node: from.leader, to_node: to.leader });
    }
    Ok(())
}

/// Delta check of what is in memory.
fn memory_moves_forward(seen: &Seen<'_>, from: &crate::check::State, to: &crate::check::State) -> Result<(), Kind> {
    if to.epoch < from.epoch {
        return Err(Kind::EpochFell { from_epoch: from.epoch, to_epoch: to.epoch });
    }
    if to.epoch > from.epoch {
        return Ok(());
    }
    let has_led = matches!(to.role, RoleKind::Leader | RoleKind::Resigned);
    let (voted, votes) = (from.vote.map(|key| key.id), to.vote.map(|key| key.id));
    if let Some(dropped) = voted.filter(|_| votes != voted && !(votes.is_none() && has_led)) {
        let kind = Kind::VoteChanged { epoch: to.epoch, from_node: voted, to_node: votes };
        EpochsAndVotesMoveForward::warn(seen, seen.harmless_change_of_vote(to.epoch, dropped, votes), kind)?;
    }
    if from.leader.is_some() && to.leader != from.leader && to.role != RoleKind::Resigned {
        let kind = Kind::LeaderChanged { epoch: to.epoch, from_node: from.leader, to_node: to.leader };
        EpochsAndVotesMoveForward::warn(seen, Some(Allowance::WrongLeaderHint), kind)?;
    }
    Ok(())
}

impl BuiltIn for EpochsAndVotesMoveForward {
    const DESCRIPTION: Description = Description {
        name: "epochs_and_votes_move_forward",
        statement: "A node's epoch never falls, its vote and leader of an epoch never change, and only campaigns \
                    begin epochs (KIP-996).",
        needs: &[Evidence::ROLE, Evidence::EPOCH, Evidence::VOTE],
        ..Description::SAFETY
    };

    fn interests(&self) -> Interests {
        Interests::ELECTION | Interests::QUORUM_STATE | Interests::STARTED | Interests::CORE_STEP
    }

    fn observe(&mut self, seen: &Seen<'_>) -> Result<(), Violation> {
        let node = seen.observation.node;
        let Some(mirror) = seen.ledger.node(node) else { return Ok(()) };
        if let ObservedEvent::CoreStep(step) = seen.observation.what {
            return match (step.last_told, mirror.state.map(|state| state.epoch)) {
                (Some((sender_node, epoch)), Some(own_epoch)) if mirror.promises.adopts_epochs && own_epoch < epoch => {
                    self.violated(seen, Kind::EpochNotAdopted { epoch, sender_node, own_epoch })
                }
                _ => Ok(()),
            };
        }
        self.moves += 1;
        let disk = seen.observation.disks.of(node);
        let damage = disk.map_or(Damage::None, |disk| disk.damage);
        let is_gone = damage != Damage::None && disk.is_some_and(|disk| disk.quorum.is_none());
        if seen.kinds.overlap(Interests::QUORUM_STATE) && !is_gone && damage != Damage::Wiped {
            durable_moves_forward(seen, damage, &mirror.election_before, &mirror.election)
                .or_else(|kind| self.violated(seen, kind))?;
        }
        let Some(state) = mirror.state else { return Ok(()) };
        let Some(before) = mirror.before else {
            return match state.epoch < mirror.election.epoch {
                true => {
                    let (epoch, disk_epoch) = (state.epoch, mirror.election.epoch);
                    self.violated(seen, Kind::StartsBelowDisk { epoch, disk_epoch })
                }
                false => Ok(()),
            };
        };
        memory_moves_forward(seen, &before, &state).or_else(|kind| self.violated(seen, kind))?;
        let is_new = state.epoch > seen.ledger.epoch_max_before();
        let campaigns =
            matches!(state.role, RoleKind::Candidate | RoleKind::Leader) || seen.allows(Allowance::SeparateVoteWrites);
        let begins_to_recover =
            state.withholds_vote && (before.epoch == Epoch::ZERO || seen.kinds.overlap(Interests::VOTERS));
        if is_new && !campaigns && before.role != RoleKind::Resigned && !begins_to_recover {
            let kind = Kind::EpochWithoutCampaign { epoch: state.epoch, role: state.role };
            return Self::warn(seen, Some(Allowance::IdleEpoch), kind).or_else(|kind| self.violated(seen, kind));
        }
        Ok(())
    }

    fn exercised(&self) -> u64 {
        self.moves
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::check::core_step::{CoreStep, Promises};
    use crate::check::fixture::{Stage, answer, key, vote};
    use crate::raft::message::ResponseBody;

    fn stage() -> Stage {
        Stage::of(EpochsAndVotesMoveForward::default(), 3)
    }

    #[test]
    fn a_core_that_promises_it_adopts_the_epoch_of_a_message() {
        let stays_in_3_after = |epoch, adopts_epochs| {
            let mut stage = stage();
            stage.has_promised(1, Promises { adopts_epochs, ..Promises::default() });
            stage.is(1, RoleKind::Candidate, 3)?;
            stage.see(
                1,
                ObservedEvent::CoreStep(&CoreStep { last_told: Some((2, Epoch(epoch))), ..CoreStep::default() }),
            )
        };
        stays_in_3_after(3, true).unwrap();
        stays_in_3_after(4, false).unwrap();
        assert!(stays_in_3_after(4, true).unwrap_err().message.ends_with("from node 2, and is still in epoch 3"));
    }

    #[test]
    fn an_election_moves_forward() {
        let mut stage = stage();
        stage.is(0, RoleKind::Prospective, 0).unwrap();
        stage.node(0).vote = Some(key(0));
        stage.is(0, RoleKind::Candidate, 1).unwrap();
        stage.node(0).persist(1, None, Some(0));
        stage.step(0).unwrap();
        stage.node(0).vote = None;
        stage.leads(0, 1).unwrap();
        stage.node(0).persist(1, Some(0), None);
        stage.step(0).unwrap();
        stage.follows(1, 0, 1).unwrap();
    }

    #[test]
    fn a_vote_on_disk_is_not_erased_by_a_leader_elsewhere() {
        let mut stage = stage();
        stage.node(1).persist(1, None, Some(2));
        stage.is(1, RoleKind::Unattached, 1).unwrap();
        stage.node(1).persist(1, Some(2), None);
        assert_eq!(
            stage.step(1).unwrap_err().message,
            "node 1: vote of epoch 1 on disk changed from node 2 to no node"
        );
    }

    #[test]
    fn a_leader_once_known_is_not_forgotten() {
        let mut stage = stage();
        stage.follows(1, 2, 1).unwrap();
        assert!(stage.is(1, RoleKind::Unattached, 1).unwrap_err().message.contains("changed from node 2 to no node"));
    }

    #[test]
    fn an_epoch_on_disk_survives_restarts() {
        let mut stage = stage();
        stage.node(1).persist(4, None, None);
        stage.is(1, RoleKind::Unattached, 4).unwrap();
        stage.down(1).unwrap();
        stage.node(1).persist(3, None, None);
        assert!(stage.start(1).is_err());
    }

    #[test]
    fn a_pre_vote_begins_no_epoch() {
        let mut stage = stage();
        stage.is(0, RoleKind::Unattached, 1).unwrap();
        let violation = stage.is(0, RoleKind::Prospective, 2).unwrap_err();
        assert_eq!(violation.message, "node 0 is the first node in epoch 2, and enters it as prospective");
    }

    #[test]
    fn an_epoch_that_begins_before_its_campaign_does_not_fall() {
        Allowance::SeparateVoteWrites.still_reports("epoch_fell", stage, |stage, variant| {
            stage.is(0, RoleKind::Unattached, 1)?;
            stage.is(0, RoleKind::Unattached, 2)?;
            stage.is(0, RoleKind::Candidate, variant.pick(2, 1))
        });
    }

    #[test]
    fn only_a_beaten_candidate_may_clear_its_vote() {
        for (kind, winner) in [("durable_vote_changed", None), ("winner_drops_vote", Some(0))] {
            Allowance::VoidVote.still_reports(kind, stage, |stage, variant| {
                stage.node(0).persist(1, None, Some(0));
                stage.is(0, RoleKind::Candidate, 1)?;
                variant.pick(Some(1), winner).map_or(Ok(()), |node| stage.leads(node, 1))?;
                stage.node(0).persist(1, None, None);
                stage.step(0)
            });
        }
    }

    #[test]
    fn only_a_vote_that_was_never_sent_may_be_replaced() {
        Allowance::UnsentVote.still_reports("durable_vote_changed", stage, |stage, variant| {
            stage.node(0).persist(2, None, Some(1));
            stage.is(0, RoleKind::Candidate, 2)?;
            let granted = variant.pick(false, true);
            stage.answer(0, &vote(1, 2, (0, 0)), &answer(2, None, ResponseBody::Vote { granted }))?;
            stage.node(0).persist(2, None, Some(0));
            stage.step(0)
        });
    }

    #[test]
    fn an_epoch_without_a_campaign_is_never_taken_back() {
        Allowance::IdleEpoch.still_reports("epoch_fell", stage, |stage, variant| {
            [1, 2, variant.pick(2, 1)].into_iter().try_for_each(|epoch| stage.is(0, RoleKind::Unattached, epoch))
        });
    }

    #[test]
    fn an_own_vote_of_the_epoch_before_may_be_cleared_unless_the_node_has_asked_again() {
        Allowance::UnsentVote.still_reports("durable_vote_changed", stage, |stage, variant| {
            stage.is(0, RoleKind::Candidate, 2)?;
            stage.node(0).persist(3, None, Some(0));
            stage.step(0)?;
            stage.ask(0, &vote(0, variant.pick(2, 3), (0, 0)))?;
            stage.node(0).persist(3, None, None);
            stage.step(0)
        });
    }
}
