//! Rates of failure, and the test that says whether two of them differ by more than chance.

use std::iter::Sum;

use crate::text::plain::counted;

/// Failed runs among all runs.
#[derive(Clone, Copy, Debug, Default)]
pub(super) struct Rate {
    pub failed: u64,
    pub of: u64,
}

impl Rate {
    /// `1 of 60 runs`.
    pub fn words(self) -> String {
        format!("{} of {}", self.failed, counted(self.of, "run"))
    }
}

impl Sum for Rate {
    fn sum<Rates: Iterator<Item = Rate>>(rates: Rates) -> Rate {
        rates.fold(Rate::default(), |sum, rate| Rate { failed: sum.failed + rate.failed, of: sum.of + rate.of })
    }
}

/// Whether chance gives the later sweep so many of the failures less often than once in `one_in` times. Each pair has the earlier
/// and the later rate of runs that are alike, such as those of one scenario. Chance moves a failure only within its pair, so
/// another mix of scenarios is no rise. For one pair this is Fisher's exact test, one-sided; for several, it is the exact form
/// of the test of Cochran, Mantel and Haenszel.
pub(super) fn has_risen(pairs: &[(Rate, Rate)], one_in: u64) -> bool {
    let no_failure = Chances { least: 0, each: vec![CERTAIN] };
    let chances = pairs.iter().fold(no_failure, |sum, pair| sum.plus(&Chances::of_later_failures(*pair)));
    let observed: u64 = pairs.iter().map(|(_, after)| after.failed).sum();
    let of_as_many: u128 = chances.each.iter().skip(observed.saturating_sub(chances.least) as usize).sum();
    (of_as_many + ROUNDING) * u128::from(one_in.clamp(1, ONE_IN_MAX)) < CERTAIN
}

/// The probability of each number of failures, in parts of [`CERTAIN`]. Numbers whose probability rounds to zero are left out.
struct Chances {
    /// The number of failures of the first probability.
    least: u64,
    each: Vec<u128>,
}

impl Chances {
    /// Of the later sweep's failures, if all failures of the pair fall on its runs at random: the hypergeometric distribution.
    fn of_later_failures((before, after): (Rate, Rate)) -> Chances {
        let (failed, runs) = (u128::from(before.failed + after.failed), u128::from(before.of + after.of));
        let likeliest = ((failed + 1) * (u128::from(after.of) + 1) / (runs + 2)) as u64;
        let (before, after) =
            (Rate { failed: failed as u64 - likeliest, ..before }, Rate { failed: likeliest, ..after });
        let (fewer, more) = (weights_of_moves(after, before), weights_of_moves(before, after));
        let least = likeliest - fewer.len() as u64;
        let weights = Vec::from_iter(fewer.into_iter().rev().chain([CERTAIN]).chain(more));
        let total: u128 = weights.iter().sum();
        Chances { least, each: weights.into_iter().map(|weight| weight * CERTAIN / total).collect() }
    }

    /// Of the sum of both numbers.
    fn plus(&self, other: &Chances) -> Chances {
        let mut sums = vec![0; self.each.len() + other.each.len() - 1];
        for (place, one) in self.each.iter().enumerate() {
            sums[place..].iter_mut().zip(&other.each).for_each(|(sum, other)| *sum += one * other);
        }
        let each = sums.into_iter().map(|sum| sum / CERTAIN);
        let too_few = each.clone().take_while(|chance| *chance == 0).count();
        let each = each.skip(too_few).take_while(|chance| *chance > 0).collect();
        Chances { least: self.least + other.least + too_few as u64, each }
    }
}

/// The probabilities of the splits in which 1, 2, … failures have moved, relative to that of this split, which is [`CERTAIN`].
fn weights_of_moves(from: Rate, to: Rate) -> Vec<u128> {
    let next = |weight: &mut u128, moved: u64| {
        let more = u128::from(from.failed - moved) * u128::from(to.of - to.failed - moved);
        let less = u128::from(to.failed + moved + 1) * u128::from(from.of - from.failed + moved + 1);
        *weight = weight.saturating_mul(more) / less;
        (*weight > 0).then_some(*weight)
    };
    (0..from.failed.min(to.of - to.failed)).scan(CERTAIN, next).collect()
}

/// The probability 1.
const CERTAIN: u128 = 1 << 60;

/// More than rounding takes from a sum of probabilities. So a probability that equals the limit is no rise.
const ROUNDING: u128 = 1 << 20;

/// The strictest limit. It is still far above the errors of rounding.
const ONE_IN_MAX: u64 = 1 << 30;

/// A difference exceeds chance if chance explains it in fewer than one of so many sweeps.
pub(super) const ONE_IN: u64 = 100;

#[cfg(test)]
mod tests {
    use super::*;
    use crate::prng::Prng;

    fn choose(of: u64, chosen: u64) -> u128 {
        (0..chosen).fold(1, |ways, taken| ways * u128::from(of.saturating_sub(taken)) / u128::from(taken + 1))
    }

    /// The number of ways to spread the failures of each pair over its runs, so that the later sweep has at least so many.
    fn ways(pairs: &[(Rate, Rate)], least: u64) -> u128 {
        let Some(((before, after), others)) = pairs.split_first() else { return u128::from(least == 0) };
        let failed = before.failed + after.failed;
        let with = |later| {
            choose(after.of, later) * choose(before.of, failed - later) * ways(others, least.saturating_sub(later))
        };
        (0..=failed).map(with).sum()
    }

    #[test]
    fn a_rise_is_what_counting_all_splits_makes_it() {
        let (mut prng, mut rises) = (Prng::new(1, 0), 0);
        let rate = |prng: &mut Prng| {
            let of = prng.below(12);
            Rate { failed: prng.below(of + 1), of }
        };
        for _ in 0..1000 {
            let pairs = Vec::from_iter((0..prng.below(4)).map(|_| (rate(&mut prng), rate(&mut prng))));
            let (observed, one_in) = (pairs.iter().map(|pair| pair.1.failed).sum(), *prng.pick(&[2, 10, 100, 1000]));
            let expected = ways(&pairs, observed) * u128::from(one_in) < ways(&pairs, 0);
            assert_eq!(has_risen(&pairs, one_in), expected, "{pairs:?}, one in {one_in}");
            rises += u64::from(expected);
        }
        assert!(rises >= 50, "only {rises} rates have risen");
    }

    #[test]
    fn a_long_sweep_shows_a_small_rise() {
        let pair = |failed| (Rate { failed: 100_000, of: 1_000_000 }, Rate { failed, of: 1_000_000 });
        assert_eq!([100_500, 101_500, 900_000].map(|failed| has_risen(&[pair(failed)], ONE_IN)), [false, true, true]);
    }
}
