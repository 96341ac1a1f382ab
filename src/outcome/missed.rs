//! A step of a scenario that was due, and did not do all that the scenario asked for; and the verdict of a run with such a step.

use serde::{Deserialize, Serialize};

use crate::check::{LEADER_CHANGES, LONGEST_OUTAGE};
use crate::outcome::{Outcome, Verdict};
use crate::scenario::drawn::Plan;

/// One such step in one run.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct MissedStep {
    /// The index among the steps of the plan.
    pub step: usize,
    pub cause: MissCause,
    /// The first reason of that cause, as a sentence.
    pub why: String,
}

impl MissedStep {
    /// Adds this reason to a list, unless the step has one there that is at least as grave.
    pub fn add_to(self, steps: &mut Vec<MissedStep>) {
        steps.retain(|known| known.step != self.step || known.cause >= self.cause);
        if steps.iter().all(|known| known.step != self.step) {
            steps.push(self);
        }
    }

    /// Whether the run lacks something that the step asked for. A step whose goal held already has left nothing out.
    pub fn is_in_vain(&self) -> bool {
        self.cause != MissCause::GoalHolds
    }
}

impl Outcome {
    /// Leaves the run undecided if its scenario has an `expect`, and a step was in vain. A violation stays, unless it is only a
    /// lack of leader changes, which that step may have been meant to cause.
    pub(crate) fn doubt_expectations(&mut self, plan: &Plan, missed: &[MissedStep]) {
        let Some(step) = missed.iter().find(|step| step.is_in_vain()) else { return };
        let is_judged = |property: &str| plan.waive.iter().all(|waived| waived != property);
        let expected_changes = plan.expect.leader_changes.filter(|_| is_judged(LEADER_CHANGES));
        let limits_outages = plan.expect.longest_outage.is_some() && is_judged(LONGEST_OUTAGE);
        let is_doubtful = match &self.verdict {
            Verdict::Passed => !self.is_stopped && (expected_changes.is_some() || limits_outages),
            Verdict::Violated(violation) => {
                let has_too_few = expected_changes.is_some_and(|(least, _)| self.leader_changes < least);
                violation.property == LEADER_CHANGES && has_too_few
            }
            Verdict::Undecided(_) => false,
        };
        if is_doubtful {
            self.verdict = Verdict::Undecided(format!("{STEP_IN_VAIN}{}", step.why));
        }
    }
}

/// Whether a run is undecided for this reason because a step was in vain.
pub(crate) fn is_of_step_in_vain(why: &str) -> bool {
    why.starts_with(STEP_IN_VAIN)
}

/// Whether a step that was in vain in so many of its scenario's runs misses in more than a quarter of all runs, beyond chance.
pub(crate) fn exceeds_chance(runs_in_vain: u64, runs: u64) -> bool {
    runs_in_vain > runs / 4 + MISSES_BY_CHANCE
}

/// Why a step has missed, the most harmless cause first.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, PartialOrd, Ord, Serialize, Deserialize)]
#[serde(rename_all = "snake_case")]
pub enum MissCause {
    /// There was nothing left to do, as for the restart of a running node.
    GoalHolds,
    /// The step has found no node or link, was not allowed, or has waited in vain. Another seed may differ.
    #[default]
    StateOfRun,
    /// The step means something else than it seems to say, as an `at` before the time of the previous step does.
    Text,
}

/// The reason for a last step whose fault has no `lasting`.
pub(crate) const ENDS_AT_ONCE: &str =
    "its fault ends at once, because all faults end after the last step; give the action `lasting`";

/// The beginning of the reason why a run is undecided. Stored results are read by these words.
pub(crate) const STEP_IN_VAIN: &str = "`expect` cannot be judged, because a step was in vain: ";

/// With this margin, a step that misses in one run of ten exceeds chance in about one sweep of a thousand, at the most.
const MISSES_BY_CHANCE: u64 = 3;
