//! While one node stays away, or one link stays cut, the other nodes elect a leader, and get and commit its log.
//!
//! The driver ends all other faults first, and demands this only of a sound majority and of its observers.
//!
//! Source: the Raft paper, section 2: a cluster is available as long as a majority of its servers can communicate.

use crate::check::event::{ObservedEvent, OutageEnd, Seen};
use crate::check::kinds::liveness::Kind;
use crate::check::{BuiltIn, Description, Evidence, ExercisedBy, Interests, Violation};

#[derive(Debug, Default)]
pub(crate) struct MajorityGoesOn {
    outages: u64,
}

impl BuiltIn for MajorityGoesOn {
    const DESCRIPTION: Description = Description {
        name: "majority_goes_on",
        statement: "While one node stays away or one link stays cut, a sound majority and its observers have a leader, and \
                    commit its log (Raft paper, section 2).",
        needs: &[Evidence::ROLE, Evidence::EPOCH, Evidence::HIGH_WATERMARK, Evidence::LOG_END],
        exercised_by: ExercisedBy::Outage,
        ..Description::LIVENESS
    };

    fn interests(&self) -> Interests {
        Interests::OUTAGE_ENDED
    }

    fn observe(&mut self, seen: &Seen<'_>) -> Result<(), Violation> {
        let ObservedEvent::OutageEnded(outage) = seen.observation.what else { return Ok(()) };
        self.outages += 1;
        let OutageEnd { fault, waited, leader, goal, is_behind } = outage.clone();
        let state = seen.ledger.node(seen.observation.node).and_then(|node| node.state);
        match leader.zip(goal) {
            _ if !is_behind => Ok(()),
            None => self.violated(seen, Kind::NoLeaderInOutage { fault, waited }),
            Some((leader_node, goal_offset)) => {
                let (role, epoch) = (state.map(|state| state.role), state.map(|state| state.epoch));
                self.violated(seen, Kind::BehindInOutage { fault, waited, leader_node, goal_offset, role, epoch })
            }
        }
    }

    fn exercised(&self) -> u64 {
        self.outages
    }
}

#[cfg(test)]
mod tests {
    use std::time::Duration;

    use super::*;
    use crate::check::fixture::Stage;
    use crate::ids::{Offset, ReplicaId};

    fn outage(leader: Option<u32>, is_behind: bool) -> OutageEnd {
        let (fault, waited) = ("n2 stays down".to_owned(), Duration::from_secs(9));
        let (leader, goal) = (leader.map(ReplicaId), leader.map(|_| Offset(7)));
        OutageEnd { fault, waited, leader, goal, is_behind }
    }

    #[test]
    fn a_node_that_waits_for_the_absent_one() {
        let mut stage = Stage::led(MajorityGoesOn::default());
        stage.see(1, ObservedEvent::OutageEnded(&outage(Some(0), false))).unwrap();
        let message = stage.see(1, ObservedEvent::OutageEnded(&outage(Some(0), true))).unwrap_err().message;
        assert!(message.starts_with("node 1 has not committed the log of leader 0 up to 7 after 9s"), "{message}");
    }

    #[test]
    fn a_majority_without_a_leader() {
        let violation = Stage::of(MajorityGoesOn::default(), 3)
            .see(0, ObservedEvent::OutageEnded(&outage(None, true)))
            .unwrap_err();
        assert_eq!(violation.message, "no node leads after 9s, while only n2 stays down");
    }
}
