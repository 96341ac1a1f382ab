//! The keys `warnings` and `missed_steps` of `sweep.json`, and of the JSON output of `run` and `sweep`.

use std::cmp::Reverse;
use std::collections::BTreeMap;

use serde::{Deserialize, Serialize};

use crate::plain::counted;
use crate::report::schema::seeds;
use crate::sort::Sort;

/// The findings of runs that do not change their verdicts.
#[derive(Clone, Debug, Default, Serialize, Deserialize)]
pub(crate) struct WarningsKey {
    /// The harmless violations of a user's core, by their kinds.
    #[serde(default, skip_serializing_if = "BTreeMap::is_empty")]
    pub warnings: BTreeMap<String, Warning>,
    /// The steps that did not do all that their scenario asked for, by their places: `FILE:LINE:COLUMN`.
    #[serde(default, skip_serializing_if = "BTreeMap::is_empty")]
    pub missed_steps: BTreeMap<String, MissedStepLine>,
}

/// One such step, as the run with the smallest seed shows it.
#[derive(Clone, Debug, Serialize, Deserialize)]
pub(crate) struct MissedStepLine {
    pub why: String,
    /// The number of runs in which the step missed.
    pub runs: u64,
    #[serde(flatten, with = "seeds::seed")]
    pub seed: u64,
}

/// One kind of warning, as the run with the smallest seed shows it.
#[derive(Clone, Debug, Serialize, Deserialize)]
pub(crate) struct Warning {
    pub message: String,
    pub property: String,
    /// The command with which that run fails at this warning.
    pub replay: String,
    /// The number of runs that have this kind.
    pub runs: u64,
    #[serde(flatten, with = "seeds::seed")]
    pub seed: u64,
}

impl WarningsKey {
    /// Adds the warnings of other runs. The result does not depend on their order.
    pub fn join(&mut self, other: WarningsKey) {
        for (kind, new) in other.warnings {
            let known = self.warnings.entry(kind).or_insert_with(|| Warning { runs: 0, ..new.clone() });
            known.runs = known.runs.saturating_add(new.runs);
            if (new.seed, &new.replay) < (known.seed, &known.replay) {
                *known = Warning { runs: known.runs, ..new };
            }
        }
        for (place, new) in other.missed_steps {
            let known = self.missed_steps.entry(place).or_insert_with(|| MissedStepLine { runs: 0, ..new.clone() });
            known.runs = known.runs.saturating_add(new.runs);
            if (new.seed, &new.why) < (known.seed, &known.why) {
                *known = MissedStepLine { runs: known.runs, ..new };
            }
        }
    }

    /// A sentence for each step that has missed, the most frequent first.
    pub fn missed_in_words(&self) -> Vec<String> {
        let mut steps = Vec::from_iter(&self.missed_steps);
        steps.sort_stable_by_key(|(place, step)| (Reverse(step.runs), place.len()));
        let sentence = |(place, MissedStepLine { why, runs, seed }): (&String, &MissedStepLine)| {
            format!("{place}: the step did not act as written in {}; with seed {seed}, {why}", counted(*runs, "run"))
        };
        steps.into_iter().map(sentence).collect()
    }
}
