//! A node that starts is what its quorum-state file says, no more and no less.
//!
//! At every start, with (epoch, leader, vote) as recovery read them:
//! - where the log knows a later epoch than the file, that epoch is over: no leader, no vote;
//! - otherwise the epoch and the vote are those of the file, and
//!   - a node that led the epoch is resigned, a node that voted for itself is a candidate, a node that followed a leader follows
//!     it, and any other node is unattached. A dynamic voter that has followed the winner of its election follows it again;
//! - a voter that recovers from missing synced data (R11) neither campaigns nor leads, and starts above its marker;
//! - a voter without the file knows neither epoch nor vote nor leader.
//!
//! A lone voter has no other to wait for: it campaigns or leads at once, whatever its file says. `leaders_are_elected` checks that
//! no node leads an epoch again that it led before.
//!
//! Raft gives two more choices to another core: a lone voter may wait for its timer, and a node that voted for itself and knows
//! the winner may follow it.
//!
//! Source: Kafka's `QuorumState.initialize`; KAFKA-10527.

use crate::check::allowances::Allowance;
use crate::check::event::{ObservedEvent, Seen};
use crate::check::kinds::election::Kind;
use crate::check::{BuiltIn, Description, Evidence, Interests, Mirror, Violation};
use crate::ids::{Epoch, ReplicaId};
use crate::log::Recovered;
use crate::raft::view::{RoleKind, View};

#[derive(Debug, Default)]
pub struct RestartsKeepRoles {
    starts: u64,
}

fn role_is_kept(seen: &Seen<'_>, view: &View<'_>, mirror: &Mirror, recovered: &Recovered) -> Result<(), Kind> {
    let voters = mirror.voters();
    let file = recovered.quorum.as_ref();
    let (epoch, leader) = file.map_or((Epoch::ZERO, None), |file| (file.epoch, file.leader));
    let vote = file.and_then(|file| file.vote).map(|key| key.id);
    let (own, last) = (view.key.id, recovered.epochs.last().map_or(Epoch::ZERO, |last| last.epoch));
    let (role, leader_node, vote_node) = (view.role, view.leader, view.vote.map(|key| key.id));
    let begins_anew_in =
        |epoch: Epoch| (view.epoch, role, leader_node, vote_node) == (epoch, RoleKind::Unattached, None, None);
    let differs = || Kind::RoleNotKept {
        epoch: view.epoch,
        role,
        leader_node,
        vote_node,
        disk_epoch: epoch,
        disk_leader_node: leader,
        disk_vote_node: vote,
        record_epoch: last,
    };
    if view.is_unsure {
        let kind = Kind::RoleWithoutFile { epoch: view.epoch, role, leader_node, vote_node };
        return if begins_anew_in(Epoch::ZERO) { Ok(()) } else { Err(kind) };
    }
    let may_vote = voters.contains(view.key) || voters.is_empty() || mirror.kraft_version() > 0;
    if let Some(above) = recovered.recovering.filter(|above| epoch < above.next() && (may_vote || epoch < *above)) {
        let kind = Kind::RoleInRecovery { epoch: view.epoch, role, leader_node, vote_node, lost_epoch: above };
        return if begins_anew_in(last.max(if may_vote { above.next() } else { above })) { Ok(()) } else { Err(kind) };
    }
    if epoch < last {
        return begins_anew_in(last).then_some(()).ok_or_else(differs);
    }
    let is_known = |leader: ReplicaId| voters.find(leader).is_some();
    // A snapshot may have told a removed voter that its removal is committed.
    let campaigns = voters.contains(view.key) || mirror.may_campaign() && role == RoleKind::Candidate;
    let resumes =
        campaigns && (leader.is_none() || mirror.kraft_version() == 0 || seen.allows(Allowance::EitherRoleAfterDefeat));
    let owed = match (leader, vote) {
        _ if view.is_recovering => match leader.filter(|leader| *leader != own && is_known(*leader)) {
            Some(_) => RoleKind::Follower,
            None => RoleKind::Unattached,
        },
        (Some(leader), _) if leader == own => RoleKind::Resigned,
        (_, Some(vote)) if vote == own && resumes => RoleKind::Candidate,
        (Some(leader), _) if is_known(leader) => RoleKind::Follower,
        _ => RoleKind::Unattached,
    };
    let is_kept = view.role == owed || view.role == RoleKind::Leader;
    let is_followed = view.role != RoleKind::Follower || view.leader == leader;
    let is_kept = is_kept && is_followed && view.epoch == epoch && vote_node == vote;
    is_kept.then_some(()).ok_or_else(differs)
}

/// Whether the node follows the leader of its file, in that epoch and with that vote. It cannot follow one that its voters lack.
fn follows_winner(view: &View<'_>, mirror: &Mirror, recovered: &Recovered) -> bool {
    let told = (view.epoch, view.leader, view.vote.map(|key| key.id));
    let file = recovered.quorum.as_ref().map(|file| (file.epoch, file.leader, file.vote.map(|key| key.id)));
    let is_unknown = view.leader.is_some_and(|leader| mirror.voters().find(leader).is_none());
    let role = if is_unknown { RoleKind::Unattached } else { RoleKind::Follower };
    view.role == role && file == Some(told)
}

impl BuiltIn for RestartsKeepRoles {
    const DESCRIPTION: Description = Description {
        name: "restarts_keep_roles",
        statement: "A node starts in the epoch, with the vote and in the role that its quorum-state file gives \
                    (QuorumState.initialize).",
        needs: &[
            Evidence::RECOVERY,
            Evidence::FILES,
            Evidence::ROLE,
            Evidence::EPOCH,
            Evidence::LEADER,
            Evidence::VOTE,
            Evidence::LOG_END,
        ],
        not_for_libraries: Some("Raft stores no role, and `recovery_keeps_durable` judges the epoch and the vote"),
        ..Description::SAFETY
    };

    fn interests(&self) -> Interests {
        Interests::STARTED
    }

    fn observe(&mut self, seen: &Seen<'_>) -> Result<(), Violation> {
        let ObservedEvent::Started { view, recovered } = seen.observation.what else { return Ok(()) };
        let Some(mirror) = seen.ledger.node(seen.observation.node) else { return Ok(()) };
        let voters = mirror.voters();
        if voters.len() == 1 && voters.contains(view.key) {
            let has_begun = matches!(view.role, RoleKind::Prospective | RoleKind::Candidate | RoleKind::Leader);
            let is_free = !view.is_recovering && !view.is_unsure && !seen.allows(Allowance::LoneVoterWaits);
            let kind = Kind::LoneVoterWaits { role: view.role };
            return if is_free && !has_begun { self.violated(seen, kind) } else { Ok(()) };
        }
        self.starts += 1;
        if seen.allows(Allowance::EitherRoleAfterDefeat) && follows_winner(view, mirror, recovered) {
            return Ok(());
        }
        role_is_kept(seen, view, mirror, recovered).or_else(|kind| self.violated(seen, kind))
    }

    fn exercised(&self) -> u64 {
        self.starts
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::check::fixture::Stage;

    /// Node 1 starts as `role` of epoch 4, and its file says so much.
    fn starts(role: RoleKind, leader: Option<u32>, vote: Option<u32>) -> Result<(), Violation> {
        let mut stage = Stage::of(RestartsKeepRoles::default(), 3);
        stage.node(1).persist(4, leader, vote);
        stage.node(1).role = role;
        stage.node(1).epoch = Epoch(4);
        stage.node(1).leader = leader.map(ReplicaId);
        stage.node(1).vote = vote.map(crate::check::fixture::key);
        stage.start(1)
    }

    #[test]
    fn the_role_follows_from_the_file() {
        starts(RoleKind::Unattached, None, Some(2)).unwrap();
        starts(RoleKind::Follower, Some(2), None).unwrap();
        starts(RoleKind::Candidate, None, Some(1)).unwrap();
        starts(RoleKind::Resigned, Some(1), None).unwrap();
    }

    #[test]
    fn a_lone_voter_does_not_wait() {
        let starts = |role: RoleKind| {
            let mut stage = Stage::of(RestartsKeepRoles::default(), 1);
            stage.node(0).role = role;
            stage.start(0)
        };
        starts(RoleKind::Candidate).unwrap();
        assert!(starts(RoleKind::Unattached).unwrap_err().message.contains("is the only voter"));
    }

    #[test]
    fn an_observer_of_a_lone_voter_keeps_its_role() {
        let starts = |epoch: u32| {
            let mut stage = Stage::of(RestartsKeepRoles::default(), 1);
            let observer = stage.observer();
            stage.node(observer).persist(4, Some(0), None);
            (stage.node(observer).role, stage.node(observer).epoch) = (RoleKind::Follower, Epoch(epoch));
            stage.node(observer).leader = Some(ReplicaId(0));
            stage.start(observer)
        };
        starts(4).unwrap();
        assert!(starts(3).unwrap_err().message.contains("but its disk says epoch 4"));
    }

    #[test]
    fn a_follower_keeps_its_leader() {
        let mut stage = Stage::of(RestartsKeepRoles::default(), 3);
        stage.node(1).persist(4, Some(2), None);
        (stage.node(1).role, stage.node(1).epoch) = (RoleKind::Follower, Epoch(4));
        stage.node(1).leader = Some(ReplicaId(0));
        assert!(stage.start(1).is_err());
    }

    #[test]
    fn no_other_role_follows_from_the_file() {
        assert!(starts(RoleKind::Unattached, None, Some(1)).is_err());
        assert!(starts(RoleKind::Unattached, Some(2), None).is_err());
        assert!(starts(RoleKind::Follower, Some(1), None).is_err());
    }

    #[test]
    fn a_vote_that_is_forgotten() {
        let mut stage = Stage::of(RestartsKeepRoles::default(), 3);
        stage.node(1).persist(4, None, Some(2)).epoch = Epoch(4);
        assert!(stage.start(1).unwrap_err().message.contains("a vote for node 2"));
    }

    #[test]
    fn only_the_lone_voter_is_free_to_wait() {
        let stage = || Stage::of(RestartsKeepRoles::default(), 1);
        Allowance::LoneVoterWaits.still_reports("role_not_kept", stage, |stage, variant| {
            let node = variant.pick(0, stage.observer());
            stage.node(node).persist(4, Some(0), None).epoch = Epoch(4);
            stage.start(node)
        });
    }

    #[test]
    fn a_beaten_candidate_may_start_as_a_follower_and_keeps_its_vote() {
        let stage = || Stage::of(RestartsKeepRoles::default(), 3);
        Allowance::EitherRoleAfterDefeat.still_reports("role_not_kept", stage, |stage, variant| {
            let node = stage.node(1).persist(4, Some(2), Some(1));
            (node.role, node.epoch, node.leader) = (RoleKind::Follower, Epoch(4), Some(ReplicaId(2)));
            node.vote = variant.pick(Some(node.key), None);
            stage.start(1)
        });
    }
}
