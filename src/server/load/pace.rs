//! When records are due: `--throughput` of the load tools, in records a second.
//!
//! Record `i` is due `i / throughput` seconds after the start, whatever happened to the records before: a client that falls
//! behind catches up, and a latency that is measured from the due time includes the time in which nothing was sent.
//! (Kafka's `ThroughputThrottler` keeps to the same line, in sleeps of at least 2 ms.)

use crate::time::Instant;

/// How fast records are to be sent.
#[derive(Clone, Copy, Debug, PartialEq)]
pub enum Pace {
    /// As fast as they are taken.
    Unlimited,
    PerSecond(f64),
}

impl Pace {
    /// The pace that `--throughput` asks for: unlimited if negative.
    pub fn of(throughput: f64) -> Pace {
        if throughput < 0.0 { Pace::Unlimited } else { Pace::PerSecond(throughput) }
    }

    /// The turns of one of several clients, which share this pace.
    pub(crate) fn of_client(self, client: u32, clients: u32) -> Schedule {
        Schedule { pace: self, client: client.into(), clients: clients.into() }
    }

    /// When record `index` is due, counted from 0 at `start`; at a pace of 0, all but the first are never.
    pub fn due(self, start: Instant, index: u64) -> Instant {
        match self {
            Pace::Unlimited => start,
            Pace::PerSecond(_) if index == 0 => start,
            Pace::PerSecond(rate) => {
                let nanos = index as f64 * 1e9 / rate;
                Instant(start.0.saturating_add(nanos as u64))
            }
        }
    }

    /// How many records are due by `now`.
    pub fn due_by(self, start: Instant, now: Instant) -> u64 {
        match self {
            Pace::Unlimited => u64::MAX,
            Pace::PerSecond(rate) => ((now.since(start).as_nanos() as f64 * rate / 1e9) as u64).saturating_add(1),
        }
    }
}

/// When the records of one client are due. The clients take turns, so that together they send at even distances.
#[derive(Clone, Copy, Debug)]
pub(crate) struct Schedule {
    pace: Pace,
    client: u64,
    clients: u64,
}

impl Schedule {
    /// When this client's record `index` is due.
    pub fn due(self, start: Instant, index: u64) -> Instant {
        self.pace.due(start, index.saturating_mul(self.clients).saturating_add(self.client))
    }

    /// How many of this client's records are due by `now`.
    pub fn due_by(self, start: Instant, now: Instant) -> u64 {
        match self.pace.due_by(start, now) {
            u64::MAX => u64::MAX,
            of_all => of_all.saturating_sub(self.client).div_ceil(self.clients),
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::prng::Prng;

    #[test]
    fn many_clients_together_keep_the_pace_of_one() {
        for seed in 0..200 {
            let mut prng = Prng::new(seed, 0);
            let (pace, clients) = (Pace::of(prng.range(1..5000) as f64), prng.range(1..300) as u32);
            let (start, now) = (Instant(7), Instant(7 + prng.below(3_000_000_000)));
            let schedules = Vec::from_iter((0..clients).map(|client| pace.of_client(client, clients)));
            let due: u64 = schedules.iter().map(|schedule| schedule.due_by(start, now)).sum();
            assert_eq!(due, pace.due_by(start, now), "seed {seed}");
            let times = (0..3).flat_map(|index| schedules.iter().map(move |schedule| schedule.due(start, index)));
            assert!(times.eq((0..3 * u64::from(clients)).map(|index| pace.due(start, index))), "seed {seed}");
        }
    }

    #[test]
    fn records_are_due_at_even_distances() {
        let pace = Pace::of(1000.0);
        let start = Instant(5_000_000);
        assert_eq!(pace.due(start, 3), Instant(8_000_000));
        assert_eq!(pace.due_by(start, Instant(8_000_001)), 4);
        assert_eq!(Pace::of(-1.0).due_by(start, start), u64::MAX);
        assert_eq!(Pace::of(f64::INFINITY).due_by(start, Instant(8_000_000)), u64::MAX);
        assert_eq!((Pace::of(0.0).due_by(start, Instant(9_000_000)), Pace::of(0.0).due(start, 1).0), (1, u64::MAX));
    }
}
