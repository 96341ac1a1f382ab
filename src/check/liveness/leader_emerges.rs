//! When faults are over, the nodes that are up agree on one leader in one epoch, and it was elected in time.
//!
//! Judged only of runs that settled: links are timely, everything is up. The bound comes from the driver, which knows the timeouts.
//!
//! Source: TLA+ `EventuallyLeaderElected`.

use crate::check::kinds::liveness::Kind;
use crate::check::{BuiltIn, Description, Detailed, End, Evidence, Interests, Ledger, ObservedEvent, Seen};
use crate::ids::Epoch;
use crate::raft::view::{RoleKind, View};
use crate::time::Instant;

#[derive(Debug, Default)]
pub struct LeaderEmerges {
    elected: Option<(Epoch, Instant)>,
    is_over: bool,
    judged: u64,
}

impl BuiltIn for LeaderEmerges {
    const DESCRIPTION: Description = Description {
        name: "leader_emerges",
        statement: "When faults are over, all nodes agree on a leader within a bounded number of election rounds \
                    (TLA+ EventuallyLeaderElected).",
        needs: &[Evidence::ROLE, Evidence::EPOCH, Evidence::LEADER],
        ..Description::LIVENESS
    };

    fn interests(&self) -> Interests {
        Interests::ELECTION | Interests::CALM
    }

    fn observe(&mut self, seen: &Seen<'_>) -> Result<(), Detailed> {
        // Leaders after the calm are the result of the judge's drills.
        self.is_over |= matches!(seen.observation.what, ObservedEvent::Calm);
        if self.is_over {
            return Ok(());
        }
        let state = seen.state();
        let Some(state) = state.filter(|state| state.role == RoleKind::Leader) else { return Ok(()) };
        if self.elected.is_none_or(|(epoch, _)| epoch < state.epoch) {
            self.elected = Some((state.epoch, seen.observation.at));
        }
        Ok(())
    }

    fn finish(&mut self, end: &End<'_>, _ledger: &Ledger) -> Result<(), Detailed> {
        let Some(settle) = end.settle else { return Ok(()) };
        self.judged += 1;
        let Some(leader) = end.leader() else {
            return self.violated_in_the_end(end, None, Kind::NoLeader { after: end.at.since(settle.began) });
        };
        let believes = |view: &View<'_>| (view.epoch, view.leader) == (leader.epoch, Some(leader.key.id));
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
        let took = self.elected.map(|(_, at)| at.since(settle.began)).unwrap_or_default();
        if took > settle.leader_within {
            return self.violated_in_the_end(end, None, Kind::LeaderLate { took, owed: settle.leader_within });
        }
        Ok(())
    }

    fn exercised(&self) -> u64 {
        self.judged
    }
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
    fn a_leader_that_came_late() {
        let late = Settle { began: Instant::ZERO, leader_within: Duration::from_nanos(1) };
        let mut stage = Stage::led(LeaderEmerges::default());
        assert!(stage.finish(End { settle: Some(late), ..End::default() }).is_err());
        stage.finish(End::default()).unwrap();
    }
}
