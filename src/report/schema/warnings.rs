//! The keys `warnings` and `missed_steps` of `sweep.json`, and of the JSON output of `run` and `sweep`.

use std::cmp::Reverse;
use std::collections::BTreeMap;

use serde::{Deserialize, Serialize};

use crate::outcome::missed::{MissCause, exceeds_chance};
use crate::report::schema::seeds;
use crate::sort::Sort;
use crate::text::plain::counted;

/// The findings of runs that are no violations.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
pub struct WarningsKey {
    /// The harmless violations of a user's core, by their kinds. Each shows the run with the smallest seed.
    #[serde(default, skip_serializing_if = "BTreeMap::is_empty")]
    pub warnings: BTreeMap<String, Warning>,
    /// The steps that did not do all that their scenario asked for, by their places: `FILE:LINE:COLUMN`. Each shows the
    /// run with the gravest cause, and then the smallest seed.
    #[serde(default, skip_serializing_if = "BTreeMap::is_empty")]
    pub missed_steps: BTreeMap<String, MissedStepLine>,
}

/// One such step, as the run with the gravest cause and then the smallest seed shows it.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct MissedStepLine {
    /// The reason of the miss, in words.
    pub why: String,
    /// The reason of the miss, for programs.
    #[serde(default)]
    pub cause: MissCause,
    /// Whether the step fails no sweep: another core has played a shipped scenario, and may have no use for the step.
    #[serde(default, skip_serializing_if = "std::ops::Not::not")]
    pub excused: bool,
    /// The number of runs in which the step missed.
    pub runs: u64,
    /// Those of these runs in which its goal did not hold already, and in which most of its repetitions missed.
    #[serde(default)]
    pub runs_in_vain: u64,
    /// The path of its scenario.
    #[serde(default)]
    pub scenario: String,
    /// The seed of that run.
    #[serde(flatten, with = "seeds::seed")]
    pub seed: u64,
}

/// One kind of warning, as the run with the smallest seed shows it.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct Warning {
    /// The warning in a sentence.
    pub message: String,
    /// The property that has warned.
    pub property: String,
    /// The command with which that run fails at this warning.
    pub replay: String,
    /// The number of runs that have this kind.
    pub runs: u64,
    /// The seed of that run.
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
            let none = || MissedStepLine { runs: 0, runs_in_vain: 0, ..new.clone() };
            let known = self.missed_steps.entry(place).or_insert_with(none);
            let runs = known.runs.saturating_add(new.runs);
            let runs_in_vain = known.runs_in_vain.saturating_add(new.runs_in_vain);
            let shown = if new.rank() < known.rank() { new } else { known.clone() };
            *known = MissedStepLine { runs, runs_in_vain, ..shown };
        }
    }

    /// A sentence for each step that the author of its scenario should change, the most frequent first. `runs_of` has the number
    /// of runs of each scenario, by its path.
    pub fn step_warnings(&self, runs_of: &BTreeMap<&str, u64>) -> Vec<String> {
        self.steps_in_words(runs_of, |step| step.needs_change(runs_of))
    }

    /// The same for all other steps that have missed.
    pub fn step_remarks(&self, runs_of: &BTreeMap<&str, u64>) -> Vec<String> {
        self.steps_in_words(runs_of, |step| !step.needs_change(runs_of))
    }

    fn steps_in_words(&self, runs_of: &BTreeMap<&str, u64>, is_meant: impl Fn(&MissedStepLine) -> bool) -> Vec<String> {
        let mut steps = Vec::from_iter(self.missed_steps.iter().filter(|(_, step)| is_meant(step)));
        steps.sort_stable_by_key(|(place, step)| (Reverse(step.runs), place.len()));
        let sentence =
            |(place, MissedStepLine { why, cause, runs, scenario, seed, .. }): (&String, &MissedStepLine)| {
                let result =
                    if *cause == MissCause::GoalHolds { "had nothing to do" } else { "did not act as written" };
                match runs_of.get(scenario.as_str()) {
                    _ if runs_of.values().sum::<u64>() == 1 => format!("{place}: the step {result}: {why}"),
                    Some(all) => format!(
                        "{place}: the step {result} in {runs} of {}; with seed {seed}, {why}",
                        counted(*all, "run")
                    ),
                    None => format!("{place}: the step {result} in {}; with seed {seed}, {why}", counted(*runs, "run")),
                }
            };
        steps.into_iter().map(sentence).collect()
    }
}

impl MissedStepLine {
    /// Of several lines for one step, the least is shown.
    fn rank(&self) -> (Reverse<MissCause>, u64, &str) {
        (Reverse(self.cause), self.seed, &self.why)
    }

    /// Whether the step was in vain in more than a quarter of its scenario's runs. A few misses may be chance, so these count
    /// only if the text is the cause, or if the sweep has no other runs.
    fn needs_change(&self, runs_of: &BTreeMap<&str, u64>) -> bool {
        let runs = runs_of.get(self.scenario.as_str()).copied().unwrap_or_default();
        let is_every_run = self.runs_in_vain == runs_of.values().sum::<u64>();
        match self.cause == MissCause::Text || is_every_run {
            true => self.runs_in_vain > runs / 4,
            false => exceeds_chance(self.runs_in_vain, runs),
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    fn is_warned(cause: MissCause, runs_in_vain: u64, runs: u64, other_runs: u64) -> bool {
        let (why, scenario) = (String::new(), "a".to_owned());
        let line = MissedStepLine { why, cause, excused: false, runs, runs_in_vain, scenario, seed: 1 };
        line.needs_change(&BTreeMap::from([("a", runs), ("b", other_runs)]))
    }

    #[test]
    fn a_step_gets_a_warning_only_if_its_misses_are_no_chance() {
        assert!(is_warned(MissCause::StateOfRun, 1, 1, 0) && !is_warned(MissCause::StateOfRun, 1, 1, 99));
        assert!(is_warned(MissCause::StateOfRun, 5, 5, 99) && !is_warned(MissCause::StateOfRun, 4, 5, 0));
        assert!(is_warned(MissCause::StateOfRun, 40, 100, 0) && !is_warned(MissCause::StateOfRun, 20, 100, 0));
        assert!(is_warned(MissCause::Text, 1, 1, 99) && !is_warned(MissCause::Text, 3, 100, 0));
        assert!(!is_warned(MissCause::GoalHolds, 0, 100, 0));
    }
}
