//! Rates of failure, and the test that says whether two of them differ by more than chance.

use crate::plain::counted;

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

/// Whether chance gives the later sweep so many of the failures less often than once in `one_in` times. This is Fisher's
/// exact test, one-sided. Each weight is the probability of a split of the failures, relative to the observed split.
pub(super) fn has_risen((before, after): (Rate, Rate), one_in: u64) -> bool {
    let weights = |from: Rate, to: Rate| {
        let (mut weight, mut sum) = (OBSERVED, 0);
        for moved in 0..from.failed.min(to.of - to.failed) {
            let more = u128::from(from.failed - moved) * u128::from(to.of - to.failed - moved);
            let less = u128::from(to.failed + moved + 1) * u128::from(from.of - from.failed + moved + 1);
            weight = (weight.saturating_mul(more) / less).min(OBSERVED * OBSERVED);
            sum += weight;
        }
        sum
    };
    (OBSERVED + weights(before, after)).saturating_mul(u128::from(one_in.clamp(1, ONE_IN_MAX) - 1))
        < weights(after, before)
}

/// The weight of the observed split. A split that is this many times as likely decides the test alone.
const OBSERVED: u128 = 1 << 32;

/// The strictest limit. The weights cannot show that a split is less likely.
const ONE_IN_MAX: u64 = 1 << 30;

/// A difference exceeds chance if chance explains it in fewer than one of so many sweeps.
pub(super) const ONE_IN: u64 = 100;
