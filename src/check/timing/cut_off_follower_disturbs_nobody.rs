//! One follower that is cut off from a quiet cluster changes nothing for the others.
//!
//! The driver cuts off one follower of a cluster without other faults (a *drill*), and heals the links again. The leader stays,
//! because a majority still fetches; no other node changes its role. The follower reaches its fetch timeout, and asks for
//! votes again and again. That changes no epoch: neither its own nor, when it is reconnected, that of the others.
//!
//! Source: KIP-996 (pre-vote).

use crate::check::allowances::Allowance;
use crate::check::event::{ObservedEvent, Seen};
use crate::check::kinds::timing::Kind;
use crate::check::{BuiltIn, Description, Drill, Evidence, Interests, State, Violation};
use crate::raft::view::RoleKind;

#[derive(Debug, Default)]
pub struct CutOffFollowerDisturbsNobody {
    /// The follower that is cut off, or was last.
    away: Option<usize>,
    has_noticed: bool,
    drills: u64,
}

impl BuiltIn for CutOffFollowerDisturbsNobody {
    const DESCRIPTION: Description = Description {
        name: "cut_off_follower_disturbs_nobody",
        statement: "A follower that is cut off from a quiet cluster, and later reconnected, asks for votes, but no \
                    other node changes its role, and no epoch changes (KIP-996).",
        needs: &Evidence::of_drill(Evidence::ISOLATION),
        ..Description::LIVENESS
    };

    fn interests(&self) -> Interests {
        Interests::DRILLED | Interests::ELECTION | Interests::DOWN
    }

    fn observe(&mut self, seen: &Seen<'_>) -> Result<(), Violation> {
        match seen.observation.what {
            ObservedEvent::Drilled(Drill::FollowerCut { node }) => {
                self.away = Some(node);
                self.drills += 1;
                return Ok(());
            }
            ObservedEvent::Drilled(_) => {
                let is_late = !self.has_noticed && !seen.allows(Allowance::QuietCutOffFollower);
                let Some(away) = self.away.filter(|_| is_late) else { return Ok(()) };
                return self.violated(seen, Kind::CutOffUnnoticed { cut_off_node: away });
            }
            _ => {}
        }
        let (Some(away), node) = (self.away, seen.observation.node) else { return Ok(()) };
        let Some(mirror) = seen.ledger.node(node) else { return Ok(()) };
        let epoch = |state: Option<State>| state.map(|state| state.epoch);
        if node == away && mirror.state.is_some() && epoch(mirror.state) == epoch(mirror.before) {
            self.has_noticed |= mirror.state.is_some_and(|state| state.role == RoleKind::Prospective);
            return Ok(());
        }
        let (role, epoch) = (mirror.state.map(|state| state.role), epoch(mirror.state));
        self.violated(seen, Kind::CutOffDisturbs { cut_off_node: away, role, epoch })
    }

    fn exercised(&self) -> u64 {
        self.drills
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::check::fixture::Stage;

    #[test]
    fn a_follower_that_is_cut_off_may_ask_and_move_nothing() {
        let away = || {
            let mut stage = Stage::led(CutOffFollowerDisturbsNobody::default());
            stage.drill(Drill::FollowerCut { node: 2 }).unwrap();
            stage.is(2, RoleKind::Prospective, 2).unwrap();
            stage
        };
        assert!(
            away()
                .is(0, RoleKind::Resigned, 2)
                .unwrap_err()
                .message
                .ends_with("node 0 changed: it is resigned in epoch 2")
        );
        assert!(away().is(2, RoleKind::Candidate, 3).is_err());
        let mut stage = away();
        stage.drill(Drill::Healed).unwrap();
        stage.follows(2, 0, 2).unwrap();
        assert!(stage.is(1, RoleKind::Unattached, 3).is_err());
        let mut stage = Stage::led(CutOffFollowerDisturbsNobody::default());
        stage.drill(Drill::FollowerCut { node: 2 }).unwrap();
        assert!(stage.drill(Drill::Healed).unwrap_err().message.contains("never asked for votes"));
    }

    #[test]
    fn a_follower_with_its_own_timers_may_stay_quiet_but_begins_no_epoch() {
        let stage = || Stage::led(CutOffFollowerDisturbsNobody::default());
        Allowance::QuietCutOffFollower.still_reports("cut_off_disturbs", stage, |stage, variant| {
            stage.drill(Drill::FollowerCut { node: 2 })?;
            stage.is(2, RoleKind::Unattached, variant.pick(2, 3))?;
            stage.drill(Drill::Healed)
        });
    }
}
