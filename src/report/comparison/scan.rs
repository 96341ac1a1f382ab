//! The test that says whether two samples differ by more than chance, anywhere in their distributions.
//!
//! At each of many thresholds, Fisher's exact test asks whether one side has too many of the runs above the threshold. The
//! smallest of these p-values is the statistic, as in the test of Berk and Jones. So a difference in the tail counts as much as
//! one at the median, where the test of Kolmogorov and Smirnov is the most sensitive.
//!
//! A permutation test gives the p-value of that statistic.
//!
//! # Details
//!
//! The p-value of the statistic is that of a permutation test: the share of all divisions of the runs into two sides whose
//! statistic is as small. The thresholds depend only on the values of both sides together, so ties need no special rule.

use std::cmp::Reverse;
use std::collections::BTreeMap;

use crate::report::comparison::splits::{CERTAIN, Chance, Runs, Splits};

/// The number of runs with each value.
pub(super) type Counts = BTreeMap<u64, u64>;

/// How the later side differs from the first one. Higher values are worse.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum Direction {
    Worse,
    Better,
}

/// A difference that exceeds chance, at the threshold where it is the clearest.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) struct Difference {
    pub threshold: u64,
    /// The runs whose value is above the threshold.
    pub above: Runs,
    pub runs: Runs,
    /// An upper bound of the p-value, multiplied by the number of tests.
    pub chance: Chance,
}

/// Two samples, ready to be tested.
#[derive(Debug)]
pub(super) struct Scan {
    runs: Runs,
    /// From the highest down.
    thresholds: Vec<Threshold>,
}

#[derive(Clone, Copy, Debug)]
struct Threshold {
    value: u64,
    above: Runs,
}

impl Scan {
    /// Chooses the thresholds.
    pub fn new(first: &Counts, later: &Counts) -> Scan {
        Scan::with_allowance(first, later, 0)
    }

    /// The same, after each value of the first side is raised by so many percent.
    pub fn with_allowance(first: &Counts, later: &Counts, percent: u64) -> Scan {
        let mut by_hundredths: BTreeMap<u128, Runs> = BTreeMap::new();
        for (&value, &runs) in first {
            by_hundredths.entry(u128::from(value) * u128::from(100 + percent)).or_default().first += runs;
        }
        for (&value, &runs) in later {
            by_hundredths.entry(u128::from(value) * 100).or_default().later += runs;
        }
        let runs = Runs { first: first.values().sum(), later: later.values().sum() };
        let (mut thresholds, mut above, mut above_previous) = (Vec::new(), Runs::default(), 0);
        for (hundredths, with_value) in by_hundredths.into_iter().rev() {
            let smaller_tail = above.total().min(runs.total() - above.total());
            if above.total() - above_previous >= (smaller_tail / SPACING).max(1) {
                thresholds.push(Threshold { value: u64::try_from(hundredths / 100).unwrap_or(u64::MAX), above });
                above_previous = above.total();
            }
            above = Runs { first: above.first + with_value.first, later: above.later + with_value.later };
        }
        Scan { runs, thresholds }
    }

    /// Whether the test could report a difference at all. If not, the other tests need no correction for it.
    pub fn can_differ(&self) -> bool {
        !self.thresholds.is_empty() && self.has_enough_runs(1)
    }

    /// Whether so many runs would show a difference if every run of one side were worse than every run of the other.
    pub fn has_enough_runs(&self, tests: u64) -> bool {
        let Runs { later, .. } = self.runs;
        let in_one_direction = Splits::new(self.runs, later).at_least(later);
        in_one_direction.saturating_mul(2 * tests) <= LEVEL
    }

    /// The difference in this direction, if it exceeds chance in a comparison that makes so many tests (Bonferroni).
    pub fn difference(&self, direction: Direction, tests: u64) -> Option<Difference> {
        let with_chance = |threshold: &Threshold| {
            let splits = Splits::new(self.runs, threshold.above.total());
            let chance = match direction {
                Direction::Worse => splits.at_least(threshold.above.later),
                Direction::Better => splits.at_most(threshold.above.later),
            };
            (chance, *threshold)
        };
        // With many runs, the p-values of many thresholds round to 0.
        let clearest_first =
            |(chance, threshold): &(Chance, Threshold)| (*chance, Reverse(self.gap_of_shares(threshold)));
        let (smallest, clearest) = self.thresholds.iter().map(with_chance).min_by_key(clearest_first)?;
        // The p-value of the statistic is at least the statistic, and at most the sum over thresholds and directions.
        if smallest.saturating_mul(tests) > LEVEL {
            return None;
        }
        let bound = smallest.saturating_mul(2 * self.thresholds.len() as u64);
        let is_bound_enough = self.runs.total() > COUNTED_RUNS_MAX || bound.saturating_mul(tests) < NEGLIGIBLE;
        let uncorrected = if is_bound_enough { bound } else { self.share_of_divisions(smallest) };
        let chance = uncorrected.saturating_mul(tests);
        (chance <= LEVEL).then_some(Difference {
            threshold: clearest.value,
            above: clearest.above,
            runs: self.runs,
            chance,
        })
    }

    /// The difference between the sides' shares of runs above a threshold, times the product of their runs.
    fn gap_of_shares(&self, Threshold { above, .. }: &Threshold) -> u64 {
        (above.first * self.runs.later).abs_diff(above.later * self.runs.first)
    }

    /// The share of all divisions of the runs in which some threshold has so small a p-value, in either direction.
    ///
    /// The runs are dealt to the sides from the highest value down. `open[n]` is the probability that the later side has got `n`
    /// of them, and that no threshold so far had such a p-value.
    fn share_of_divisions(&self, smallest: Chance) -> Chance {
        // Rounding must not tell a division from its mirror image.
        let limit = smallest + smallest / 1_000_000 + 2;
        let mut open = vec![0; self.runs.later as usize + 1];
        open[0] = CERTAIN;
        let (mut dealt, mut as_small) = (0, 0);
        for above in self.thresholds.iter().map(|threshold| threshold.above.total()) {
            (dealt..above).for_each(|dealt| deal_one(&mut open, self.runs.total() - dealt));
            dealt = above;
            let splits = Splits::new(self.runs, above);
            for (share, chance) in (0..).zip(&mut open).filter(|(_, chance)| **chance > 0) {
                if splits.at_least(share).min(splits.at_most(share)) <= limit {
                    as_small += std::mem::take(chance);
                }
            }
        }
        as_small
    }
}

/// Gives the next of the remaining runs to a side, in proportion to the runs that each side still lacks.
fn deal_one(open: &mut [Chance], remaining: u64) {
    let later_runs = open.len() - 1;
    for share in (0..later_runs).rev() {
        let to_later = open[share] * (later_runs - share) as u64 / remaining;
        open[share] -= to_later;
        open[share + 1] += to_later;
    }
}

/// The probability that a comparison of equal code reports any difference.
const LEVEL: Chance = CERTAIN / 20;

/// A smaller p-value is shown only as being smaller.
pub(super) const NEGLIGIBLE: Chance = CERTAIN / 1000;

/// The runs between two thresholds are at least this fraction of the nearer tail. Closer thresholds would repeat each other.
const SPACING: u64 = 8;

/// The time to count the divisions grows with the square of the runs. With more runs, the upper bound serves as the p-value.
const COUNTED_RUNS_MAX: u64 = 2000;

#[cfg(test)]
mod tests {
    use super::*;
    use crate::prng::Prng;

    fn counts(values: impl IntoIterator<Item = u64>) -> Counts {
        let mut counts = Counts::new();
        values.into_iter().for_each(|value| *counts.entry(value).or_default() += 1);
        counts
    }

    /// Times in milliseconds, of which the first `slow` ones have a split vote.
    fn failovers(prng: &mut Prng, runs: u64, slow: u64) -> Counts {
        counts((0..runs).map(|run| 10 * prng.range(if run < slow { 310..381 } else { 200..221 })))
    }

    fn differences(scan: &Scan, tests: u64) -> [Option<Difference>; 2] {
        [Direction::Worse, Direction::Better].map(|direction| scan.difference(direction, tests))
    }

    #[test]
    fn equal_code_differs_in_at_most_one_of_twenty_comparisons() {
        let shapes: [fn(&mut Prng) -> u64; 4] = [
            |prng| prng.below(1000),
            |prng| prng.below(3),
            |prng| if prng.chance(4, 5) { 0 } else { prng.below(100) },
            |prng| if prng.chance(1, 3) { prng.range(310..381) } else { prng.range(200..221) },
        ];
        let mut prng = Prng::new(1, 0);
        for (first, later, comparisons) in [(30, 30, 1000), (8, 100, 1000), (1100, 1100, 100)] {
            let mut differing = 0;
            for _ in 0..comparisons {
                let scans = shapes.map(|shape| {
                    let [first, later] = [first, later].map(|runs| counts((0..runs).map(|_| shape(&mut prng))));
                    Scan::new(&first, &later)
                });
                let tests = scans.iter().filter(|scan| scan.can_differ()).count() as u64;
                differing += u64::from(scans.iter().any(|scan| differences(scan, tests) != [None, None]));
            }
            // One percent is left for the chance of this test itself.
            assert!(differing * 100 <= comparisons * 6, "{differing} of {comparisons} with {first} and {later} runs");
        }
    }

    #[test]
    fn a_difference_only_in_the_tail_is_found_among_six_figures() {
        let mut prng = Prng::new(2, 0);
        for _ in 0..200 {
            let scan = Scan::new(&failovers(&mut prng, 30, 10), &failovers(&mut prng, 30, 0));
            let [worse, better] = differences(&scan, 6);
            assert!(worse.is_none() && better.is_some(), "{scan:?}");
        }
    }

    #[test]
    fn a_million_runs_show_a_tail_of_one_in_ten_thousand() {
        let first = Counts::from_iter((0..1000).map(|value| (value, 1000)));
        let mut later = first.clone();
        assert_eq!(differences(&Scan::new(&first, &later), 840), [None, None]);
        later.insert(5000, 100);
        let [worse, better] = differences(&Scan::new(&first, &later), 840);
        assert_eq!((worse.map(|it| it.above), better), (Some(Runs { first: 0, later: 100 }), None));
    }

    #[test]
    fn swapping_the_sides_swaps_the_directions() {
        let mut prng = Prng::new(3, 0);
        for _ in 0..300 {
            let (runs, slow) = (prng.range(1..60), prng.below(20));
            let (one, other) = (failovers(&mut prng, runs, slow), failovers(&mut prng, 30, 3));
            let [worse, better] = differences(&Scan::new(&one, &other), 1);
            let swapped = differences(&Scan::new(&other, &one), 1);
            let [chances, swapped] = [[better, worse], swapped].map(|both| both.map(|it| it.map(|it| it.chance)));
            for pair in chances.into_iter().zip(swapped) {
                match pair {
                    (Some(chance), Some(swapped)) => assert!(chance.abs_diff(swapped) < CERTAIN >> 30),
                    (chance, swapped) => assert_eq!(chance, swapped),
                }
            }
        }
    }

    #[test]
    fn the_p_value_is_the_share_of_all_divisions() {
        let values = [0, 0, 0, 1, 2, 2, 3, 5, 5, 5, 8, 9];
        let scan_of = |division: u32| {
            let side = |bit| counts((0..12).filter(|run| division >> run & 1 == bit).map(|run| values[run]));
            Scan::new(&side(0), &side(1))
        };
        let statistic = |scan: &Scan| {
            let chance = |Threshold { above, .. }: &Threshold| {
                let splits = Splits::new(scan.runs, above.total());
                splits.at_least(above.later).min(splits.at_most(above.later))
            };
            scan.thresholds.iter().map(chance).min().expect("a threshold")
        };
        let scans = Vec::from_iter((0..1 << 12).filter(|division: &u32| division.count_ones() == 5).map(scan_of));
        let statistics = Vec::from_iter(scans.iter().map(statistic));
        for (scan, &observed) in scans.iter().zip(&statistics) {
            let as_small = statistics.iter().filter(|&&other| other <= observed + 2).count() as u64;
            let expected = CERTAIN * as_small / scans.len() as u64;
            assert!(scan.share_of_divisions(observed).abs_diff(expected) < CERTAIN >> 30);
        }
    }

    #[test]
    fn three_runs_are_too_few() {
        let scan = |runs| Scan::new(&Counts::from([(1, runs)]), &Counts::from([(2, runs)]));
        assert!(!scan(3).has_enough_runs(1) && scan(3).difference(Direction::Worse, 1).is_none());
        assert!(scan(4).has_enough_runs(1) && scan(4).difference(Direction::Worse, 1).is_some());
        assert!(!scan(4).has_enough_runs(6) && scan(4).difference(Direction::Worse, 6).is_none());
    }

    #[test]
    fn an_allowance_covers_a_rise_up_to_its_size() {
        let (first, later) = (Counts::from([(100, 30)]), Counts::from([(110, 30)]));
        let is_worse =
            |percent| Scan::with_allowance(&first, &later, percent).difference(Direction::Worse, 1).is_some();
        assert_eq!([0, 9, 10, 11].map(is_worse), [true, true, false, false]);
    }
}
