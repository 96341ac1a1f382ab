//! When faults are over, the nodes that are up agree on one leader in one epoch, and it was elected in time.
//!
//! Judged only of runs that settled: links are timely, everything is up. The bound comes from the driver, which knows the timeouts.
//! If a leader resigns because it was removed from the voters, its successor has that time again.
//!
//! Source: TLA+ `EventuallyLeaderElected`.

use crate::check::allowances::Allowance;
use crate::check::event::{ObservedEvent, Seen};
use crate::check::kinds::ViolationKind;
use crate::check::kinds::liveness::Kind;
use crate::check::{BuiltIn, Description, End, Evidence, Interests, Ledger, Violation};
use crate::ids::Epoch;
use crate::raft::view::{RoleKind, View};
use crate::time::Instant;

#[derive(Debug, Default)]
pub struct LeaderEmerges {
    elected: Option<(Epoch, Instant)>,
    /// The last leader that gave up its role after its own removal: when it was elected, and when it resigned.
    removed: Option<(Instant, Instant)>,
    is_over: bool,
    judged: u64,
}

impl BuiltIn for LeaderEmerges {
    const DESCRIPTION: Description = Description {
        name: "leader_emerges",
        statement: "When faults are over, all nodes agree on a leader within a bounded number of election rounds \
                    (TLA+ EventuallyLeaderElected).",
        needs: &[Evidence::ROLE, Evidence::EPOCH],
        ..Description::LIVENESS
    };

    fn interests(&self) -> Interests {
        Interests::ELECTION | Interests::CALM
    }

    fn observe(&mut self, seen: &Seen<'_>) -> Result<(), Violation> {
        // Leaders after the calm are the result of the judge's drills.
        if let ObservedEvent::Calm = seen.observation.what {
            self.is_over = true;
            return roles_are_settled(seen);
        }
        if self.is_over {
            return Ok(());
        }
        if let (ObservedEvent::Stepped { view }, Some((epoch, elected_at))) = (seen.observation.what, self.elected) {
            let has_resigned = view.role == RoleKind::Resigned && view.epoch == epoch;
            if has_resigned && !view.voters.contains(view.key) && self.removed.is_none_or(|(at, _)| at < elected_at) {
                self.removed = Some((elected_at, seen.observation.at));
            }
        }
        let state = seen.state();
        let Some(state) = state.filter(|state| state.role == RoleKind::Leader) else { return Ok(()) };
        if self.elected.is_none_or(|(epoch, _)| epoch < state.epoch) {
            self.elected = Some((state.epoch, seen.observation.at));
        }
        Ok(())
    }

    fn finish(&mut self, end: &End<'_>, ledger: &Ledger) -> Result<(), Violation> {
        let Some(settle) = end.settle else { return Ok(()) };
        self.judged += 1;
        let Some(leader) = end.leader() else {
            return self.violated_in_the_end(end, None, Kind::NoLeader { after: end.at.since(settle.began) });
        };
        let believes = |view: &View<'_>| ledger.evidence.unwrap_or(Evidence::ALL).is_led_by(view, &leader);
        if let Some((node, view)) = end.up().find(|(_, view)| !believes(view)) {
            let kind = Kind::LeaderNotFollowed {
                leader_node: leader.key.id,
                epoch: leader.epoch,
                role: view.role,
                own_epoch: view.epoch,
                followed_node: view.leader,
            };
            return self.violated_in_the_end(end, Some(node), kind);
        }
        let (earlier, resigned) = self.removed.unwrap_or_default();
        let last = self.elected.map(|(_, at)| at.since(settle.began.max(resigned))).unwrap_or_default();
        let took = last.max(earlier.since(settle.began));
        if took > settle.leader_within {
            return self.violated_in_the_end(end, None, Kind::LeaderLate { took, owed: settle.leader_within });
        }
        Ok(())
    }

    fn exercised(&self) -> u64 {
        self.judged
    }
}

/// In a quiet cluster, each node that names another one as its leader is a follower.
fn roles_are_settled(seen: &Seen<'_>) -> Result<(), Violation> {
    for (node, mirror) in seen.ledger.nodes().iter().enumerate().filter(|_| seen.ledger.is_shown(Evidence::LEADER)) {
        let Some(state) = mirror.state.filter(|state| state.role != RoleKind::Follower) else { continue };
        let Some(leader_node) = state.leader.filter(|leader| *leader != state.key.id) else { continue };
        let kind = Kind::FollowsInOtherRole { leader_node, epoch: state.epoch, role: state.role };
        let found = kind.violation(LeaderEmerges::DESCRIPTION.name, seen.observation.at, Some(node));
        if !seen.ledger.allows(node, Allowance::CandidateFollows) {
            return Err(found);
        }
        seen.warnings.add(found);
    }
    Ok(())
}

#[cfg(test)]
mod tests {
    use std::time::Duration;

    use super::*;
    use crate::check::Settle;
    use crate::check::fixture::{Stage, settled};

    #[test]
    fn an_agreed_leader() {
        Stage::led(LeaderEmerges::default()).finish(settled()).unwrap();
        let mut stage = Stage::led(LeaderEmerges::default());
        stage.is(2, RoleKind::Prospective, 2).unwrap();
        assert!(stage.finish(settled()).unwrap_err().message.contains("node 2 is prospective"));
        let mut stage = Stage::led(LeaderEmerges::default());
        stage.is(0, RoleKind::Resigned, 2).unwrap();
        assert!(stage.finish(settled()).unwrap_err().message.starts_with("no node leads"));
    }

    #[test]
    fn only_the_successor_of_a_removed_leader_has_more_time() {
        for (voters, is_in_time) in [(&[1, 2][..], true), (&[0, 1, 2], false)] {
            let mut stage = Stage::dynamic(LeaderEmerges::default());
            let settle = Settle { began: Instant::ZERO, leader_within: stage.at.since(Instant::ZERO) };
            stage.at += Duration::from_secs(9);
            stage.shows_voters(voters);
            stage.is(0, RoleKind::Resigned, 2).unwrap();
            stage.leads(1, 3).unwrap();
            [0, 2].into_iter().for_each(|node| stage.follows(node, 1, 3).unwrap());
            assert_eq!(stage.finish(End { settle: Some(settle), ..End::default() }).is_ok(), is_in_time);
        }
    }

    #[test]
    fn a_leader_that_came_late() {
        let late = Settle { began: Instant::ZERO, leader_within: Duration::from_nanos(1) };
        let mut stage = Stage::led(LeaderEmerges::default());
        assert!(stage.finish(End { settle: Some(late), ..End::default() }).is_err());
        stage.finish(End::default()).unwrap();
    }

    #[test]
    fn a_candidate_that_keeps_its_role_still_names_the_leader() {
        let stage = || Stage::led(LeaderEmerges::default());
        Allowance::CandidateFollows.still_reports("leader_not_followed", stage, |stage, variant| {
            stage.node(1).role = RoleKind::Candidate;
            stage.node(1).leader = variant.pick(stage.node(1).leader, None);
            stage.step(1)?;
            stage.see(0, ObservedEvent::Calm)?;
            stage.finish(settled())
        });
    }
}
