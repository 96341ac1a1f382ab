//! A leader that is cut off from a quiet cluster resigns, and the others elect another.
//!
//! A leader from which no majority fetches resigns within one and a half fetch timeouts. `answers_are_right` judges its answers
//! to clients in the meantime: it must neither acknowledge nor confirm anything. For another core, `hearing` judges the same during the faults.
//!
//! Source: KIP-595, "Leader Progress Timeout", and KAFKA-15489 (check-quorum).

mod hearing;

use std::time::Duration;

use crate::check::event::{ObservedEvent, Seen};
use crate::check::kinds::timing::Kind;
use crate::check::{BuiltIn, Description, Drill, Evidence, Interests, Violation, of_node};
use crate::ids::Epoch;
use crate::raft::view::RoleKind;
use crate::time::Instant;

use hearing::Hearing;

#[derive(Debug, Default)]
pub struct CutOffLeaderStepsDown {
    cut: Option<Cut>,
    /// By node.
    hearing: Vec<Hearing>,
    drills: u64,
}

/// A leader that is cut off.
#[derive(Clone, Copy, Debug)]
struct Cut {
    at: Instant,
    node: usize,
    epoch: Epoch,
    resigns_within: Duration,
    elected_within: Duration,
    resigned: bool,
    elected: bool,
}

impl BuiltIn for CutOffLeaderStepsDown {
    const DESCRIPTION: Description = Description {
        name: "cut_off_leader_steps_down",
        statement: "A leader that is cut off from a quiet cluster resigns within one and a half fetch timeouts, and \
                    the others elect another (KIP-595).",
        needs: &Evidence::of_drill(Evidence::STEP_DOWN),
        ..Description::LIVENESS
    };

    fn interests(&self) -> Interests {
        Interests::DRILLED | Interests::ELECTION | Interests::CORE_STEP | Interests::DELIVERED | Interests::VOTERS
    }

    fn observe(&mut self, seen: &Seen<'_>) -> Result<(), Violation> {
        match seen.observation.what {
            ObservedEvent::Drilled(Drill::LeaderCut { node, epoch, resigns_within, elected_within }) => {
                let at = seen.observation.at;
                let (resigned, elected) = (false, false);
                self.cut = Some(Cut { at, node, epoch, resigns_within, elected_within, resigned, elected });
                self.drills += 1;
                return Ok(());
            }
            ObservedEvent::Drilled(_) => {
                let Some(cut) = self.cut.take() else { return Ok(()) };
                let owed = cut.owes(seen.observation.at);
                return owed.map_or(Ok(()), |kind| self.violated(seen, kind));
            }
            _ if seen.ledger.node(seen.observation.node).is_some_and(|it| it.promises.steps_down_within.is_some()) => {
                self.hear(seen).map_or(Ok(()), |kind| self.violated(seen, kind))?
            }
            _ => {}
        }
        let state = seen.state().filter(|_| seen.kinds.overlap(Interests::ELECTION));
        if let (Some(cut), Some(state)) = (&mut self.cut, state) {
            // A step in time is accepted here; a missing one is reported when the drill ends.
            let took = seen.observation.at.since(cut.at);
            let leads = state.role == RoleKind::Leader;
            cut.resigned |= seen.observation.node == cut.node && !leads && took <= cut.resigns_within;
            cut.elected |= leads && state.epoch > cut.epoch && took <= cut.elected_within;
        }
        Ok(())
    }

    fn exercised(&self) -> u64 {
        self.drills
    }
}

impl CutOffLeaderStepsDown {
    fn hear(&mut self, seen: &Seen<'_>) -> Option<Kind> {
        let (mirror, hearing) =
            (seen.ledger.node(seen.observation.node)?, of_node(&mut self.hearing, seen.observation.node));
        let leader = mirror.state.filter(|state| state.role == RoleKind::Leader);
        match seen.observation.what {
            ObservedEvent::CoreStep(step) => return hearing.on_step(mirror, leader, step),
            ObservedEvent::Delivered(delivery) => hearing.on_delivery(&leader?, delivery),
            _ => hearing.count_anew(),
        }
        None
    }
}

impl Cut {
    /// The step that is overdue.
    fn owes(&self, now: Instant) -> Option<Kind> {
        let Cut { node: leader_node, epoch, resigns_within, elected_within, .. } = *self;
        let lasted = now.since(self.at);
        if !self.resigned && lasted > resigns_within {
            return Some(Kind::CutOffLeaderStays { leader_node, epoch, owed: resigns_within });
        }
        let is_late = !self.elected && lasted > elected_within;
        is_late.then_some(Kind::CutOffLeaderNotReplaced { leader_node, epoch, owed: elected_within })
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::check::fixture::Stage;

    #[test]
    fn a_leader_that_is_cut_off_resigns_and_another_is_elected() {
        let millis = Duration::from_millis;
        // A stage's clock moves by one millisecond with every observation.
        let cut = |within: u64| {
            let mut stage = Stage::led(CutOffLeaderStepsDown::default());
            let (resigns_within, elected_within) = (millis(within), millis(within));
            stage.drill(Drill::LeaderCut { node: 0, epoch: Epoch(2), resigns_within, elected_within }).unwrap();
            stage
        };
        let mut stage = cut(2);
        stage.is(0, RoleKind::Resigned, 2).unwrap();
        stage.leads(1, 3).unwrap();
        stage.drill(Drill::Healed).unwrap();
        let mut stage = cut(2);
        stage.leads(1, 3).unwrap();
        stage.follows(2, 1, 3).unwrap();
        let message = stage.drill(Drill::Healed).unwrap_err().message;
        assert!(message.contains("led it for more than 2ms"), "{message}");
        let mut stage = cut(1);
        stage.is(0, RoleKind::Resigned, 2).unwrap();
        assert!(stage.drill(Drill::Healed).unwrap_err().message.contains("no other led within 1ms"));
        // A leader that is reconnected early need not have resigned.
        cut(9).drill(Drill::Healed).unwrap();
    }

    #[test]
    fn another_core_stays_only_by_the_messages_of_voters() {
        let stays_by = |sender| {
            let mut stage = Stage::led(CutOffLeaderStepsDown::default());
            let steps_down_within = Some(Duration::from_millis(300));
            stage.has_promised(0, crate::check::core_step::Promises { steps_down_within, ..Default::default() });
            (1..=5).try_for_each(|tick| {
                stage.deliver(0, sender, 2, crate::check::deliveries::Content::Nothing)?;
                stage.core_ticks(0, tick * 100)
            })
        };
        stays_by(1).unwrap();
        assert!(stays_by(3).unwrap_err().message.ends_with("from the voters [1, 2] for more than 300ms"));
    }
}
