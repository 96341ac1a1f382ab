//! The rates that `--rate auto` tries: four times as much until a rate is missed, and then the middle between the two last ones.

/// A search for the highest rate that is kept.
#[derive(Clone, Copy, Debug)]
pub(super) struct Search {
    /// The lowest rate that can be measured.
    least: u64,
    /// The highest rate that was kept.
    pub kept: Option<u64>,
    /// The lowest rate that was missed.
    missed: Option<u64>,
}

impl Search {
    /// A search that tries no rate below `least`.
    pub fn new(least: u64) -> Search {
        Search { least, kept: None, missed: None }
    }

    /// The rate to try next; `None` when the search is over.
    pub fn next_rate(&self) -> Option<u64> {
        match (self.kept, self.missed) {
            (None, None) => Some(FIRST.max(self.least)),
            (Some(kept), None) => Some(kept * STEP).filter(|&rate| rate <= RATE_MAX),
            (None, Some(missed)) => Some(missed / STEP).filter(|&rate| rate >= self.least),
            (Some(kept), Some(missed)) => {
                let middle = (kept as f64 * missed as f64).sqrt() as u64;
                let unit = 10u64.pow(middle.ilog10().saturating_sub(1));
                let rounded = (middle + unit / 2) / unit * unit;
                Some(rounded).filter(|&rate| kept < rate && rate < missed && missed as f64 > kept as f64 * PRECISION)
            }
        }
    }

    /// This rate has kept the thresholds.
    pub fn on_kept(&mut self, rate: u64) {
        self.kept = Some(rate);
    }

    /// This rate has missed one.
    pub fn on_missed(&mut self, rate: u64) {
        self.missed = Some(rate);
    }
}

/// The highest rate of a load.
pub(crate) const RATE_MAX: u64 = 1_000_000_000;

const FIRST: u64 = 10_000;

const STEP: u64 = 4;

/// The search ends when the missed rate is at most so many times the kept one.
const PRECISION: f64 = 1.125;

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn the_search_ends_close_below_the_limit() {
        for limit in [0, 50, 777, 10_000, 123_456, 4_400_000] {
            let (mut search, mut tries) = (Search::new(20), 0);
            while let Some(rate) = search.next_rate() {
                tries += 1;
                if rate <= limit { search.on_kept(rate) } else { search.on_missed(rate) }
            }
            let found = search.kept.unwrap_or(0);
            assert!(
                found <= limit && limit as f64 <= found as f64 * PRECISION && tries <= 11,
                "{found} of {limit}, {tries} tries"
            );
        }
    }
}
