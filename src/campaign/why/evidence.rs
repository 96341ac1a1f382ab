//! The statistics of a search: whether one chance is higher than another, and where between two events a jump most likely is.
//!
//! A *position* is the index of a drawing event. Its branches draw anew from that event on, so the event at position `k` makes the
//! difference between the chances at `k` and `k + 1`.
#![expect(clippy::disallowed_methods, reason = "no run depends on the last digits of these estimates")]

use std::collections::BTreeMap;
use std::ops::Add;

/// The results of some branches.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub(crate) struct Tally {
    pub runs: u64,
    /// Those with the same failure.
    pub failed: u64,
}

impl Add for Tally {
    type Output = Tally;

    fn add(self, other: Tally) -> Tally {
        Tally { runs: self.runs + other.runs, failed: self.failed + other.failed }
    }
}

impl Tally {
    /// From 0 to 1; 0 without runs.
    pub(crate) fn share(self) -> f64 {
        self.failed as f64 / self.runs.max(1) as f64
    }

    /// Whether the later chance is much higher, and luck explains that in less than 1 of 100 searches.
    pub(crate) fn rises_to(self, later: Tally) -> bool {
        later.share() - self.share() >= RISE_MIN && self.luck(later) < LUCK_MAX
    }

    /// Whether further runs may well show such a rise.
    pub(super) fn may_rise_to(self, later: Tally) -> bool {
        later.share() - self.share() >= RISE_MIN
    }

    /// The probability that the later runs get so many of the failures or more, if both chances are equal (Fisher's exact test).
    fn luck(self, later: Tally) -> f64 {
        let all = self + later;
        let ways = |failed: u64| ln_choose(later.runs, failed) + ln_choose(self.runs, all.failed - failed);
        let as_many = later.failed..=later.runs.min(all.failed);
        as_many.map(|failed| (ways(failed) - ln_choose(all.runs, all.failed)).exp()).sum()
    }

    /// The logarithm of the probability of these results, if every chance is equally likely.
    fn ln_likelihood(self) -> f64 {
        -ln_choose(self.runs, self.failed) - ((self.runs + 1) as f64).ln()
    }
}

/// The belief about the place of one jump between two positions.
#[derive(Debug)]
pub(super) struct JumpPlace {
    /// The positions between two measured ones, as the first and their number, with the probability that the jump is at one of them.
    stretches: Vec<(usize, usize, f64)>,
}

impl JumpPlace {
    /// Weighs each place by the results on both sides of it. `tallies` has the positions `first` and `end`.
    pub fn between(tallies: &BTreeMap<usize, Tally>, (first, end): (usize, usize)) -> JumpPlace {
        let measured = Vec::from_iter(tallies.range(first..=end));
        let all = measured.iter().fold(Tally::default(), |sum, (_, tally)| sum + **tally);
        let mut before = Tally::default();
        let ln_weights = Vec::from_iter(measured.windows(2).map(|pair| {
            before = before + *pair[0].1;
            let after = Tally { runs: all.runs - before.runs, failed: all.failed - before.failed };
            let (start, width) = (*pair[0].0, pair[1].0 - pair[0].0);
            let ln_fall = if after.share() > before.share() { 0.0 } else { LN_WEIGHT_OF_FALL };
            (start, width, (width as f64).ln() + before.ln_likelihood() + after.ln_likelihood() + ln_fall)
        }));
        let highest = ln_weights.iter().map(|stretch| stretch.2).fold(f64::MIN, f64::max);
        let sum: f64 = ln_weights.iter().map(|stretch| (stretch.2 - highest).exp()).sum();
        let normalized = ln_weights.into_iter().map(|(start, width, ln)| (start, width, (ln - highest).exp() / sum));
        JumpPlace { stretches: normalized.collect() }
    }

    /// The most likely position of the jump, and its probability.
    pub fn best(&self) -> (usize, f64) {
        let each = self.stretches.iter().map(|&(start, width, weight)| (start, weight / width as f64));
        each.max_by(|one, other| one.1.total_cmp(&other.1)).expect("invariant: two positions are measured")
    }

    /// The position before which the jump lies with about this probability. Its branches tell most about that.
    pub fn quantile(&self, probability: f64) -> usize {
        let mut below = 0.0;
        for &(start, width, weight) in &self.stretches {
            if below + weight >= probability {
                return start + ((probability - below) / weight * width as f64).round() as usize;
            }
            below += weight;
        }
        self.stretches.last().map_or(0, |(start, width, _)| start + width)
    }
}

fn ln_choose(all: u64, chosen: u64) -> f64 {
    (1..=chosen).map(|taken| ((all - chosen + taken) as f64 / taken as f64).ln()).sum()
}

/// A smaller difference of two chances is no jump.
const RISE_MIN: f64 = 0.25;

const LUCK_MAX: f64 = 0.01;

/// The search is for a rise, so a place at which the chance seems to fall hardly counts.
const LN_WEIGHT_OF_FALL: f64 = -20.0;

#[cfg(test)]
mod tests {
    use super::*;

    fn tally(failed: u64, runs: u64) -> Tally {
        Tally { runs, failed }
    }

    #[test]
    fn luck_is_that_of_fishers_test() {
        // Of the 70 ways to choose four of eight, one has all four failures, and 16 have three.
        assert!((tally(0, 4).luck(tally(4, 4)) - 1.0 / 70.0).abs() < 1e-12);
        assert!((tally(1, 4).luck(tally(3, 4)) - 17.0 / 70.0).abs() < 1e-12);
        assert!((tally(16, 16).luck(tally(16, 16)) - 1.0).abs() < 1e-12);
    }

    #[test]
    fn a_rise_needs_enough_runs_and_a_size() {
        assert!(tally(5, 16).rises_to(tally(16, 16)));
        assert!(!tally(0, 3).rises_to(tally(3, 3)) && !tally(900, 1000).rises_to(tally(1000, 1000)));
        assert!(!tally(0, 0).rises_to(tally(16, 16)) && !tally(16, 16).rises_to(tally(0, 16)));
    }
}
