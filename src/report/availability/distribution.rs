//! The distribution of each figure over the runs of a scenario: the key `availability` of `sweep.json`.
//!
//! A distribution counts the runs by their value, rounded up to three significant digits. So its size does not grow with the
//! runs, and the counts of shards add up to exactly those of the whole sweep.

use std::cmp::Reverse;
use std::collections::BTreeMap;

use serde::{Deserialize, Serialize};

use crate::history::availability::{Availability, rank};
use crate::report::availability::figure::Figure;

/// By the name of the scenario, or by its path if two scenarios have that name.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
pub(crate) struct Distributions(pub BTreeMap<String, BTreeMap<Figure, Distribution>>);

/// The values of one figure in the runs that could measure it.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub(crate) struct Distribution {
    /// The number of runs with each rounded value.
    pub counts: BTreeMap<u64, u64>,
    /// The run with the highest value.
    pub worst: Worst,
}

/// The highest value, which is not rounded, and the smallest seed that has it.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub(crate) struct Worst {
    /// The value, in the unit of the figure.
    pub value: u64,
    /// The seed of that run.
    pub seed: u64,
}

/// The key as it is read. Older results lack it.
#[derive(Debug, Default, Deserialize)]
pub(crate) struct StoredDistributions {
    #[serde(default)]
    pub availability: Option<Distributions>,
}

impl Distributions {
    /// Counts a run.
    pub fn add(&mut self, scenario: &str, seed: u64, run: &Availability) {
        for (figure, value) in Figure::ALL.into_iter().filter_map(|figure| Some((figure, figure.of(run)?))) {
            let counts = BTreeMap::from([(rounded_up(value), 1)]);
            self.join_one(scenario, figure, Distribution { counts, worst: Worst { value, seed } });
        }
    }

    /// Adds the runs of another shard. The result does not depend on their order.
    pub fn join(&mut self, other: Distributions) {
        for (scenario, figures) in other.0 {
            figures.into_iter().for_each(|(figure, distribution)| self.join_one(&scenario, figure, distribution));
        }
    }

    fn join_one(&mut self, scenario: &str, figure: Figure, new: Distribution) {
        let figures = self.0.entry(scenario.to_owned()).or_default();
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

fn rounded_up(value: u64) -> u64 {
    let unit = 10u64.pow(value.checked_ilog10().unwrap_or(0).saturating_sub(2));
    value.div_ceil(unit).saturating_mul(unit)
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::prng::Prng;

    fn of(runs: &[(u64, u64)]) -> Distributions {
        let mut all = Distributions::default();
        for &(seed, value) in runs {
            all.add("a", seed, &Availability { elections: Some(value), ..Availability::default() });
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
            assert_eq!(Vec::from_iter(joined.0["a"].keys()), [&Figure::Elections], "the other figures are absent");
            for percent in [50, 90, 99] {
                let value = joined.0["a"][&Figure::Elections].percentile(percent);
                let runs_up_to = |limit: u64| runs.iter().filter(|(_, it)| *it <= limit).count() as u64;
                let below = value.checked_sub(value / 100 + 1).map_or(0, runs_up_to);
                assert!(runs_up_to(value) * 100 >= count * percent && below * 100 < count * percent, "seed {seed}");
            }
        }
    }
}
