//! Fisher's exact test: how chance divides the runs above a threshold between two sides.
//!
//! If both sides have one distribution, the number of these runs that one side gets is hypergeometric. All arithmetic is
//! in integers, so that a comparison has the same result on every machine.

/// A probability, in parts of [`CERTAIN`].
pub(crate) type Chance = u64;

/// The probability 1.
pub(crate) const CERTAIN: Chance = 1 << 50;

/// The most runs of a side for which the arithmetic does not overflow.
pub(crate) const RUNS_MAX: u64 = u32::MAX as u64;

/// The number of runs of each side.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub(crate) struct Runs {
    pub first: u64,
    pub later: u64,
}

impl Runs {
    /// The runs of both sides.
    pub fn total(self) -> u64 {
        self.first + self.later
    }
}

/// The probability of each share that the later side can have of the runs above a threshold.
#[derive(Debug)]
pub(super) struct Splits {
    /// The smallest share whose probability is not negligible.
    least_share: u64,
    /// The element `n` is the sum of the weights of the first `n` shares, from `least_share` on.
    sums: Vec<u128>,
}

impl Splits {
    /// `above` of all these runs are above the threshold.
    pub fn new(runs: Runs, above: u64) -> Splits {
        let (least, most) = (above.saturating_sub(runs.first), above.min(runs.later));
        let product = |one: u64, other: u64| u128::from(one) * u128::from(other);
        let likeliest = (product(above + 1, runs.later + 1) / u128::from(runs.total() + 2)) as u64;
        // The weight of `share + 1` is that of `share`, times `rise`, divided by `fall`.
        let rise = |share: u64| product(runs.later - share, above - share);
        let fall = |share: u64| product(share + 1, runs.first + share + 1 - above);
        let mut weights = weights_from_likeliest((least..likeliest).rev().map(|share| (fall(share), rise(share))));
        let least_share = likeliest - weights.len() as u64;
        weights.reverse();
        weights.push(LIKELIEST_WEIGHT);
        weights.extend(weights_from_likeliest((likeliest..most).map(|share| (rise(share), fall(share)))));
        let mut sums = vec![0];
        for weight in weights {
            sums.push(sums[sums.len() - 1] + weight);
        }
        Splits { least_share, sums }
    }

    /// The probability of this share or a larger one.
    pub fn at_least(&self, share: u64) -> Chance {
        self.chance_of(self.total() - self.weight_below(share))
    }

    /// The probability of this share or a smaller one.
    pub fn at_most(&self, share: u64) -> Chance {
        self.chance_of(self.weight_below(share + 1))
    }

    fn weight_below(&self, share: u64) -> u128 {
        let shares_below = share.saturating_sub(self.least_share) as usize;
        self.sums.get(shares_below).copied().unwrap_or(self.total())
    }

    fn total(&self) -> u128 {
        self.sums[self.sums.len() - 1]
    }

    fn chance_of(&self, weight: u128) -> Chance {
        ((weight * u128::from(CERTAIN) / self.total()) as Chance).max(1)
    }
}

/// Multiplies the weight by one fraction after another, until it is negligible.
fn weights_from_likeliest(fractions: impl Iterator<Item = (u128, u128)>) -> Vec<u128> {
    let next = |weight: &mut u128, (numerator, denominator)| {
        *weight = *weight * numerator / denominator;
        (*weight > 0).then_some(*weight)
    };
    fractions.scan(LIKELIEST_WEIGHT, next).collect()
}

const LIKELIEST_WEIGHT: u128 = 1 << 56;

#[cfg(test)]
mod tests {
    use super::*;

    fn choose(all: u64, some: u64) -> u128 {
        let step = |ways, taken: u64| ways * u128::from(all - taken) / u128::from(taken + 1);
        if some > all { 0 } else { (0..some).fold(1, step) }
    }

    #[test]
    fn probabilities_are_those_of_the_binomial_coefficients() {
        for (first, later) in [(1, 1), (3, 8), (30, 30), (50, 2)] {
            for above in 0..=first + later {
                let splits = Splits::new(Runs { first, later }, above);
                let ways = |share| choose(later, share) * choose(first, above - share);
                let chance = |ways: u128| (ways * u128::from(CERTAIN) / choose(first + later, above)) as Chance;
                for share in 0..=above {
                    assert!(splits.at_least(share).abs_diff(chance((share..=above).map(ways).sum())) <= 2);
                    assert!(splits.at_most(share).abs_diff(chance((0..=share).map(ways).sum())) <= 2);
                }
            }
        }
    }

    #[test]
    fn the_most_runs_do_not_overflow() {
        let splits = Splits::new(Runs { first: RUNS_MAX, later: RUNS_MAX }, RUNS_MAX);
        assert!(splits.at_most(RUNS_MAX / 2).abs_diff(CERTAIN / 2) < CERTAIN / 1000);
    }
}
