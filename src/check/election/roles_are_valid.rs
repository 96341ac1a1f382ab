//! A node has no role that the voter set, its leader or its vote rules out.
//!
//! State check: only members of the voter set in force campaign or lead, and removed voters that do not know of the
//! commit (R21); a leader knows itself as leader; a candidate has
//! voted for itself; a node that recovers from missing synced data, or does not know yet whether it has lost any, neither
//! campaigns nor leads (R11), and grants no vote.
//!
//! Source: TLA+ `ValidRolesAndStates`, `StatesMatchRoles`; KAFKA-17067 (observers that campaign);
//! rule R11 of [`crate::raft`].

use crate::check::allowances::Allowance;
use crate::check::event::{ObservedEvent, Seen};
use crate::check::kinds::election::Kind;
use crate::check::{BuiltIn, Description, Evidence, Interests, Mirror, State, Violation};
use crate::raft::message::ResponseBody;
use crate::raft::view::{RoleKind, View};

#[derive(Debug, Default)]
pub struct RolesAreValid {
    looked: u64,
}

fn role_is_valid(seen: &Seen<'_>, view: &View<'_>) -> Result<(), Kind> {
    let mirror = seen.ledger.node(seen.observation.node);
    let campaigns = matches!(view.role, RoleKind::Prospective | RoleKind::Candidate | RoleKind::Leader);
    let (role, epoch) = (view.role, view.epoch);
    // A leader that removes itself resigns after the commit, which `voter_changes_finish` judges.
    let has_led = |mirror: &Mirror| {
        role == RoleKind::Leader
            && mirror.before.map_or(seen.allows(Allowance::ResumedLeadership), |it| it.role == role)
    };
    if campaigns && !mirror.is_some_and(|mirror| mirror.may_campaign() || has_led(mirror)) {
        return Err(Kind::CampaignsAsObserver { epoch, role });
    }
    if campaigns && (view.is_recovering || view.is_unsure) {
        return Err(Kind::CampaignsUnsure { epoch, role });
    }
    if view.role == RoleKind::Leader && view.leader != Some(view.key.id) && seen.ledger.is_shown(Evidence::LEADER) {
        let kind = Kind::LeaderNamesOther { epoch, leader_node: view.leader };
        RolesAreValid::warn(seen, Some(Allowance::WrongLeaderHint), kind)?;
    }
    let vote_node = view.vote.map(|key| key.id);
    let votes_later = vote_node.is_none() && seen.allows(Allowance::SeparateVoteWrites);
    let had_not_voted = |it: State| (it.role, it.epoch, it.vote) == (RoleKind::Candidate, epoch, view.vote);
    let wins_so = role == RoleKind::Leader && mirror.and_then(|mirror| mirror.before).is_some_and(had_not_voted);
    if (role == RoleKind::Candidate || wins_so) && vote_node != Some(view.key.id) && !votes_later {
        let reason = (!wins_so).then_some(Allowance::RoleBeforeVote);
        RolesAreValid::warn(seen, reason, Kind::CandidateVotedForOther { epoch, vote_node })?;
    }
    if view.role == RoleKind::Follower && view.leader.is_none_or(|leader| leader == view.key.id) {
        return Err(Kind::FollowsWrongly { epoch, leader_node: view.leader });
    }
    Ok(())
}

impl BuiltIn for RolesAreValid {
    const DESCRIPTION: Description = Description {
        name: "roles_are_valid",
        statement: "Only voters that are not recovering campaign, vote and lead, and a role fits the known leader \
                    and vote (TLA+ ValidRolesAndStates).",
        needs: &[Evidence::ROLE, Evidence::EPOCH, Evidence::VOTE],
        ..Description::SAFETY
    };

    fn interests(&self) -> Interests {
        Interests::ELECTION | Interests::ELECTION_MESSAGE
    }

    fn observe(&mut self, seen: &Seen<'_>) -> Result<(), Violation> {
        let judged = match seen.observation.what {
            ObservedEvent::Stepped { view } | ObservedEvent::Started { view, .. } => role_is_valid(seen, view),
            ObservedEvent::Answered { response, .. } if response.body == (ResponseBody::Vote { granted: true }) => {
                match seen.state() {
                    Some(state) if state.withholds_vote => Err(Kind::VotesUnsure {}),
                    _ => Ok(()),
                }
            }
            _ => return Ok(()),
        };
        self.looked += 1;
        judged.or_else(|kind| self.violated(seen, kind))
    }

    fn exercised(&self) -> u64 {
        self.looked
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::check::fixture::{Stage, answer, key, vote};

    #[test]
    fn an_observer_may_only_watch() {
        let mut stage = Stage::of(RolesAreValid::default(), 3);
        let observer = stage.observer();
        stage.follows(observer, 0, 1).unwrap();
        assert!(stage.is(observer, RoleKind::Prospective, 1).unwrap_err().message.ends_with("but not a voter"));
    }

    #[test]
    fn a_recovering_voter_neither_campaigns_nor_votes() {
        let mut stage = Stage::of(RolesAreValid::default(), 3);
        stage.node(1).is_recovering = true;
        stage.is(1, RoleKind::Unattached, 1).unwrap();
        let granted = answer(1, None, ResponseBody::Vote { granted: true });
        assert!(stage.answer(1, &vote(2, 1, (0, 0)), &granted).is_err());
        assert!(stage.is(1, RoleKind::Prospective, 1).is_err());
    }

    #[test]
    fn a_candidate_votes_for_itself() {
        let mut stage = Stage::of(RolesAreValid::default(), 3);
        stage.node(1).vote = Some(key(1));
        stage.is(1, RoleKind::Candidate, 1).unwrap();
        stage.node(1).vote = Some(key(2));
        assert!(stage.is(1, RoleKind::Candidate, 2).is_err());
    }

    #[test]
    fn a_candidate_may_vote_later_but_not_for_another() {
        let stage = || Stage::of(RolesAreValid::default(), 3);
        Allowance::SeparateVoteWrites.still_reports("candidate_voted_for_another", stage, |stage, variant| {
            stage.node(1).vote = variant.pick(None, Some(key(2)));
            stage.is(1, RoleKind::Candidate, 1)
        });
    }

    #[test]
    fn a_candidate_votes_for_itself_before_it_wins() {
        let stage = || Stage::of(RolesAreValid::default(), 3);
        Allowance::RoleBeforeVote.still_reports("candidate_voted_for_another", stage, |stage, variant| {
            stage.node(1).vote = Some(key(2));
            stage.is(1, RoleKind::Candidate, 1)?;
            stage.node(1).vote = Some(key(variant.pick(1, 2)));
            stage.leads(1, 1)
        });
    }
}
