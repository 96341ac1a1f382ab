//! The latencies of a load, in all and for each stretch of time.

use std::time::Duration;

use crate::server::load::histogram::Latencies;
use crate::time::Instant;

/// Takes the latencies of a running load.
#[derive(Clone, Debug)]
pub(crate) struct Meter {
    all: Latencies,
    windows: Vec<Window>,
    window_length: Duration,
    /// When the open window began.
    opened: Instant,
    of_open_window: Latencies,
}

/// The records that were acknowledged in one stretch of time.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) struct Window {
    pub length: Duration,
    pub records: u64,
    pub p50_us: u64,
    pub p99_us: u64,
}

/// The result of a [`Meter`].
#[derive(Clone, Debug, Default)]
pub(crate) struct Metered {
    pub latencies: Latencies,
    /// Without gaps, from the start of the load to its end.
    pub windows: Vec<Window>,
}

impl Meter {
    /// A meter for a load that begins at `start`. `None` makes the whole load one window.
    pub fn new(start: Instant, window_length: Option<Duration>) -> Meter {
        Meter {
            all: Latencies::new(),
            windows: Vec::new(),
            window_length: window_length.unwrap_or(Duration::MAX),
            opened: start,
            of_open_window: Latencies::new(),
        }
    }

    /// Adds records whose latency runs from `since` until `now`.
    pub fn record(&mut self, since: Instant, now: Instant, records: u64) {
        while now.since(self.opened) > self.window_length {
            self.close_window(self.window_length);
        }
        self.of_open_window.record(now.since(since), records);
    }

    /// Ends the load.
    pub fn finish(mut self, now: Instant) -> Metered {
        self.close_window(now.since(self.opened));
        Metered { latencies: self.all, windows: self.windows }
    }

    fn close_window(&mut self, length: Duration) {
        let open = &mut self.of_open_window;
        let (p50_us, p99_us) = (open.quantile_us(0.5), open.quantile_us(0.99));
        self.windows.push(Window { length, records: open.count(), p50_us, p99_us });
        self.all.add(open);
        open.clear();
        self.opened += length;
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_stall_is_a_window_without_records() {
        let at = |ms: u64| Instant(ms * 1_000_000);
        let mut meter = Meter::new(at(100), Some(Duration::from_millis(10)));
        meter.record(at(104), at(105), 3);
        meter.record(at(123), at(125), 1);
        let Metered { latencies, windows } = meter.finish(at(126));
        let found = Vec::from_iter(windows.iter().map(|it| (it.length.as_millis(), it.records, it.p50_us)));
        assert_eq!(found, [(10, 3, 1000), (10, 0, 0), (6, 1, 2000)]);
        assert_eq!((latencies.count(), latencies.quantile_us(1.0)), (4, 2000));
    }
}
