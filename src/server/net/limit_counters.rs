//! Counts how often each limit is hit, and warns at a bounded rate.
//!
//! A client can hit a limit ten thousand times a second. The metrics count every hit, but the log gets at most one warning a
//! second for each limit, with the number of hits since the last one.

use std::collections::BTreeMap;
use std::fmt::Display;
use std::time::Duration;

use crate::time::Instant;

/// How often each limit was hit, and what is to be told of it.
#[derive(Debug, Default)]
pub struct LimitCounters {
    hits: BTreeMap<&'static str, LimitCounter>,
    warnings: Vec<String>,
}

#[derive(Debug, Default)]
struct LimitCounter {
    count: u64,
    /// Hits that were told of.
    told: u64,
    quiet_until: Instant,
}

impl LimitCounters {
    /// The limit of that name was hit.
    pub fn add(&mut self, limit: &'static str, now: Instant, what: impl Display) {
        let hit = self.hits.entry(limit).or_default();
        hit.count += 1;
        if now < hit.quiet_until {
            return;
        }
        let passed_over = hit.count - hit.told - 1;
        (hit.told, hit.quiet_until) = (hit.count, now + QUIET);
        let more = if passed_over == 0 { String::new() } else { format!(" ({passed_over} more since the last time)") };
        self.warnings.push(format!("{what} [{limit}]{more}"));
    }

    /// Counts a hit that is part of normal operation: no warning.
    pub fn count(&mut self, limit: &'static str) {
        let hit = self.hits.entry(limit).or_default();
        (hit.count, hit.told) = (hit.count + 1, hit.told + 1);
    }

    /// How often each limit was hit, by name.
    pub fn counts(&self) -> impl Iterator<Item = (&'static str, u64)> {
        self.hits.iter().map(|(limit, hit)| (*limit, hit.count))
    }

    /// The warnings that are due; each is returned once.
    pub fn take_warnings(&mut self) -> Vec<String> {
        std::mem::take(&mut self.warnings)
    }
}

/// How long a limit is not told of again, 1 s.
const QUIET: Duration = Duration::from_secs(1);

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn all_are_counted_and_few_are_told() {
        let mut hits = LimitCounters::default();
        for millis in [0, 1, 999, 1000, 1001] {
            hits.add("a", Instant::ZERO + Duration::from_millis(millis), format_args!("at {millis}"));
        }
        hits.add("b", Instant::ZERO, "once");
        assert_eq!(hits.take_warnings(), ["at 0 [a]", "at 1000 [a] (2 more since the last time)", "once [b]"]);
        assert_eq!(hits.take_warnings(), [""; 0]);
        assert_eq!(hits.counts().collect::<Vec<_>>(), [("a", 5), ("b", 1)]);
    }
}
