//! How often a scenario fails, and what follows from that.

/// The counts of some runs.
#[derive(Clone, Debug, Default)]
pub(super) struct Rate {
    pub runs: u64,
    /// Their events, with an allowance for the start of each.
    pub events: u64,
    /// The seeds of those that had the violation.
    pub failing: Vec<u64>,
}

impl Rate {
    /// The number of runs that had the violation.
    pub fn failed(&self) -> u64 {
        self.failing.len() as u64
    }

    /// The events for one failure.
    pub fn cost(&self) -> u64 {
        self.events.checked_div(self.failed()).unwrap_or(u64::MAX)
    }

    /// The runs after which a miss is rarer than 1 in 1,000, even if a change of the code halves the rate. The rate is the lower
    /// bound of Wilson's interval. `None` if the failure is too rare.
    pub fn runs_needed(&self) -> Option<u64> {
        let (failed, runs) = (self.failed() as f64, self.runs as f64);
        let spread = Z * (failed * (runs - failed) / runs + Z * Z / 4.0).sqrt();
        let passes = 1.0 - (failed + Z * Z / 2.0 - spread) / (runs + Z * Z) / 2.0;
        let misses = std::iter::successors(Some(passes), |miss| Some(miss * passes));
        let (needed, _) = (1..=RUNS_MAX).zip(misses).find(|(_, miss)| *miss < 0.001)?;
        (self.failed() >= FAILED_MIN).then_some(needed)
    }
}

/// For a confidence of 95 %, on one side.
const Z: f64 = 1.645;

const FAILED_MIN: u64 = 3;

const RUNS_MAX: u64 = 10_000;

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn rare_failures_and_few_measured_runs_need_more_runs() {
        let needed = |(failed, runs)| Rate { runs, events: 0, failing: vec![0; failed] }.runs_needed();
        assert_eq!([(20, 20), (140, 600), (14, 60)].map(needed), [Some(12), Some(64), Some(85)]);
        assert_eq!([(0, 0), (0, 500), (2, 2), (20, 50_000)].map(needed), [None; 4]);
    }
}
