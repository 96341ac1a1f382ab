//! The distribution of each figure over the runs of a scenario: the key `availability` of `sweep.json`.
//!
//! A distribution counts the runs by their value, rounded up to three significant digits. So its size does not grow with the
//! runs, and the counts of shards add up to exactly those of the whole sweep.

use std::cmp::Reverse;
use std::collections::BTreeMap;

use serde::{Deserialize, Serialize};

use crate::history::availability::rank;
use crate::report::availability::conditions::{Conditions, RunFigures};
use crate::report::availability::figure::{Figure, rounded_up};

/// The keys of a sweep as they are read. Each is by the name of the scenario, or by its path if two scenarios have that name.
#[derive(Clone, Debug, Default, PartialEq, Eq, Deserialize)]
pub struct Distributions {
    /// `None` for an older result.
    #[serde(default)]
    pub availability: Option<BTreeMap<String, Figures>>,
    #[serde(default)]
    pub measurement: BTreeMap<String, Conditions>,
}

/// The distributions of one scenario.
pub type Figures = BTreeMap<Figure, Distribution>;

/// The values of one figure in the runs that could measure it.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct Distribution {
    /// The number of runs with each rounded value.
    pub counts: BTreeMap<u64, u64>,
    /// The run with the highest value.
    pub worst: Worst,
}

/// The highest value, which is not rounded, and the smallest seed that has it.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct Worst {
    /// The value, which is not rounded.
    pub value: u64,
    /// The seed of that run.
    pub seed: u64,
}

impl Distributions {
    /// Those of a sweep before its first run.
    pub fn new() -> Distributions {
        Distributions { availability: Some(BTreeMap::new()), measurement: BTreeMap::new() }
    }

    /// Counts a run. `conditions` gives those of a scenario before its first run.
    pub fn add(&mut self, scenario: &str, seed: u64, run: &RunFigures, conditions: impl FnOnce() -> Conditions) {
        self.measurement.entry(scenario.to_owned()).or_insert_with(conditions).add(run);
        let RunFigures::Measured(run) = run else { return };
        let figures = Figure::ALL.into_iter().chain(Figure::PHASES);
        for (figure, value) in figures.filter_map(|figure| Some((figure, figure.of(run)?))) {
            let counts = BTreeMap::from([(rounded_up(value), 1)]);
            self.join_one(scenario, figure, Distribution { counts, worst: Worst { value, seed } });
        }
    }

    /// Adds the runs of another shard. The result does not depend on their order.
    pub fn join(&mut self, other: Distributions) {
        let Some(scenarios) = other.availability else { return };
        self.availability.get_or_insert_default();
        for (scenario, figures) in scenarios {
            figures.into_iter().for_each(|(figure, distribution)| self.join_one(&scenario, figure, distribution));
        }
        for (scenario, conditions) in other.measurement {
            self.measurement.entry(scenario).or_default().join(conditions);
        }
    }

    fn join_one(&mut self, scenario: &str, figure: Figure, new: Distribution) {
        let figures = self.availability.get_or_insert_default().entry(scenario.to_owned()).or_default();
        let known = figures.entry(figure).or_insert(Distribution { counts: BTreeMap::new(), worst: new.worst });
        for (value, runs) in new.counts {
            let count = known.counts.entry(value).or_default();
            *count = count.saturating_add(runs);
        }
        known.worst = std::cmp::max_by_key(known.worst, new.worst, |worst| (worst.value, Reverse(worst.seed)));
    }
}

impl Distribution {
    /// The number of runs.
    pub fn runs(&self) -> u64 {
        self.counts.values().fold(0, |sum, runs| sum.saturating_add(*runs))
    }

    /// The least value that at least this share of the runs does not exceed.
    pub fn percentile(&self, percent: u64) -> u64 {
        let (place, mut counted) = (rank(percent, self.runs()), 0u64);
        let reached = self.counts.iter().find(|(_, runs)| {
            counted = counted.saturating_add(**runs);
            counted > place
        });
        reached.map_or(self.worst.value, |(value, _)| self.worst.value.min(*value))
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::history::availability::Availability;
    use crate::prng::Prng;

    fn of(runs: &[(u64, u64)]) -> Distributions {
        let mut all = Distributions::new();
        for &(seed, value) in runs {
            let measured = Availability { elections: Some(value), ..Availability::default() };
            all.add("a", seed, &RunFigures::Measured(Box::new(measured)), Conditions::default);
        }
        all
    }

    #[test]
    fn shards_add_up_and_percentiles_are_within_one_percent() {
        for seed in 0..200 {
            let mut prng = Prng::new(seed, 0);
            let (count, most) = (prng.range(1..300), 1 << prng.range(1..30));
            let runs = Vec::from_iter((0..count).map(|run| (run, prng.range(0..most))));
            let (first, second) = runs.split_at(prng.range(0..count) as usize);
            let mut joined = of(second);
            joined.join(of(first));
            assert_eq!(joined, of(&runs));
            let figures = &joined.availability.expect("distributions")["a"];
            assert_eq!(Vec::from_iter(figures.keys()), [&Figure::Elections], "the other figures are absent");
            for percent in [50, 90, 99] {
                let value = figures[&Figure::Elections].percentile(percent);
                let runs_up_to = |limit: u64| runs.iter().filter(|(_, it)| *it <= limit).count() as u64;
                let below = value.checked_sub(value / 100 + 1).map_or(0, runs_up_to);
                assert!(runs_up_to(value) * 100 >= count * percent && below * 100 < count * percent, "seed {seed}");
            }
        }
    }
}
