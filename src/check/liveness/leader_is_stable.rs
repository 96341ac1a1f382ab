//! In a quiet cluster no node changes its role, its epoch or its leader.
//!
//! When all nodes follow one leader, have the same log and no fault is on, the driver announces the *calm*. An election after that
//! comes from a timer that was not restarted, a quorum that was miscounted, or a replica that campaigns without a reason.
//!
//! Source: Raft §5.2 (a leader that is heard stays leader); KAFKA-16536 and KAFKA-12158 (timers).

use crate::check::event::{ObservedEvent, Seen};
use crate::check::kinds::liveness::Kind;
use crate::check::{BuiltIn, Description, Evidence, Interests, Violation};

#[derive(Debug, Default)]
pub struct LeaderIsStable {
    is_calm: bool,
    calms: u64,
}

impl BuiltIn for LeaderIsStable {
    const DESCRIPTION: Description = Description {
        name: "leader_is_stable",
        statement: "In a quiet cluster no node changes its role, its epoch or its leader (Raft 5.2).",
        needs: &[Evidence::ROLE, Evidence::EPOCH],
        ..Description::LIVENESS
    };

    fn interests(&self) -> Interests {
        Interests::CALM | Interests::DRILLED | Interests::HANDED_OVER | Interests::ELECTION | Interests::DOWN
    }

    fn observe(&mut self, seen: &Seen<'_>) -> Result<(), Violation> {
        match seen.observation.what {
            ObservedEvent::Calm => {
                self.is_calm = true;
                self.calms += 1;
                return Ok(());
            }
            ObservedEvent::HandedOver(_) | ObservedEvent::Drilled(_) => self.is_calm = false,
            _ => {}
        }
        if !self.is_calm {
            return Ok(());
        }
        let state = seen.state();
        let (role, epoch) = (state.map(|state| state.role), state.map(|state| state.epoch));
        self.violated(seen, Kind::ChangedInCalm { role, epoch })
    }

    fn exercised(&self) -> u64 {
        self.calms
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::check::event::Observation;
    use crate::check::fixture::Stage;
    use crate::raft::view::RoleKind;

    #[test]
    fn an_election_in_a_quiet_cluster_is_a_violation() {
        let mut stage = Stage::led(LeaderIsStable::default());
        stage.is(1, RoleKind::Prospective, 2).unwrap();
        stage.follows(1, 0, 2).unwrap();
        stage.see(Observation::NO_NODE, ObservedEvent::Calm).unwrap();
        stage.follows(1, 0, 2).unwrap();
        assert!(
            stage.is(1, RoleKind::Prospective, 2).unwrap_err().message.contains("node 1 changed: it is prospective")
        );
    }
}
