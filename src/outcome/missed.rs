//! A step of a scenario that was due, and did not do all that the scenario asked for.

use serde::{Deserialize, Serialize};

/// One such step in one run.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(crate) struct MissedStep {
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

/// Why a step has missed, the most harmless cause first.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, PartialOrd, Ord, Serialize, Deserialize)]
#[serde(rename_all = "snake_case")]
pub(crate) enum MissCause {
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
