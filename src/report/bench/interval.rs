//! By how much the values of one sample exceed those of another, with bounds that assume no distribution.
//!
//! The estimate is the median of all differences between a value of each sample (Hodges and Lehmann). The bounds are other ranks
//! among these differences, from the exact distribution of Mann and Whitney's U. So one stalled round moves neither.

use crate::sort::Sort;

/// The differences between two samples.
#[derive(Debug)]
pub(super) struct Differences {
    sorted: Vec<f64>,
    /// For each rank, the probability that the true difference lies below the difference of that rank.
    risks: Vec<f64>,
}

impl Differences {
    /// Each value of `after` minus each value of `before`. Neither sample may be empty.
    pub fn of(before: &[f64], after: &[f64]) -> Differences {
        let mut sorted = Vec::from_iter(after.iter().flat_map(|after| before.iter().map(move |before| after - before)));
        sorted.sort_stable_by(f64::total_cmp);
        let cumulate = |sum: &mut f64, probability: f64| {
            *sum += probability;
            Some(*sum)
        };
        Differences { sorted, risks: distribution(before.len(), after.len()).into_iter().scan(0.0, cumulate).collect() }
    }

    /// The estimate.
    pub fn median(&self) -> f64 {
        let count = self.sorted.len();
        (self.sorted[count / 2] + self.sorted[(count - 1) / 2]) / 2.0
    }

    /// The lower and the upper bound. Each is wrong with at most this probability, or else it is the extreme difference.
    pub fn bounds(&self, risk: f64) -> (f64, f64) {
        let rank = self.risks.partition_point(|&it| it <= risk).saturating_sub(1);
        (self.sorted[rank], self.sorted[self.sorted.len() - 1 - rank])
    }

    /// The probability that even the extreme bound is wrong.
    pub fn least_risk(&self) -> f64 {
        self.risks[0]
    }
}

/// The probability of each value of U for samples of these sizes from one distribution.
fn distribution(one: usize, other: usize) -> Vec<f64> {
    // `rows[j]` is the distribution for i values of the first sample, and j of the other. The largest value is from either one.
    let mut rows = vec![vec![1.0]; other + 1];
    for i in 1..=one {
        for j in 1..=other {
            let (of_first, mut row) = (i as f64 / (i + j) as f64, vec![0.0; i * j + 1]);
            rows[j].iter().enumerate().for_each(|(u, probability)| row[u + j] += of_first * probability);
            rows[j - 1].iter().enumerate().for_each(|(u, probability)| row[u] += (1.0 - of_first) * probability);
            rows[j] = row;
        }
    }
    rows.swap_remove(other)
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn the_distribution_is_that_of_all_orders() {
        for (one, other) in [(1, 1), (1, 6), (4, 3), (5, 5)] {
            let orders = Vec::from_iter((0u32..1 << (one + other)).filter(|order| order.count_ones() == one));
            let mut counted = vec![0.0; (one * other + 1) as usize];
            for order in &orders {
                let of_first = (0..one + other).filter(|place| order >> place & 1 == 1);
                let u: u32 = of_first.map(|place| (!order & ((1 << place) - 1)).count_ones()).sum();
                counted[u as usize] += 1.0 / orders.len() as f64;
            }
            let computed = distribution(one as usize, other as usize);
            assert!(computed.iter().zip(&counted).all(|(it, other)| (it - other).abs() < 1e-12), "{computed:?}");
        }
    }

    #[test]
    fn one_outlier_moves_no_bound() {
        let before = Vec::from_iter((0..10).map(f64::from));
        let mut after = Vec::from_iter(before.iter().map(|value| value + 100.0));
        after[9] = 1e9;
        let differences = Differences::of(&before, &after);
        assert_eq!((differences.median(), differences.bounds(0.05)), (100.0, (97.0, 103.0)));
    }
}
