//! The time from the moment at which a record was due until a consumer has it.
//!
//! A thread follows the end of the log, and tells when it got which offsets. The producer's acknowledgements say which records
//! have these offsets. Either news may come first, so both wait in a queue.

use std::collections::VecDeque;
use std::ops::Range;
use std::sync::Arc;
use std::sync::mpsc::{Receiver, channel};
use std::thread;
use std::time::Duration;

use crate::ids::Offset;
use crate::protocol::errors;
use crate::server::load::histogram::Latencies;
use crate::server::load::pace::Schedule;
use crate::server::load::reading::{ReadError, Reader};
use crate::time::Instant;

/// The consumer of a test with one producer. Its thread ends at most one Fetch after this value.
pub(super) struct Delivery {
    news: Receiver<Result<Arrival, ReadError>>,
    /// The thread holds a weak reference.
    _is_wanted: Arc<()>,
    pairing: Pairing,
}

/// The consumer has all records below `end` since `at`.
#[derive(Clone, Copy, Debug)]
struct Arrival {
    end: Offset,
    at: Instant,
}

/// Acknowledged records with consecutive offsets.
#[derive(Clone, Debug)]
pub(super) struct Acked {
    pub base: Offset,
    /// The numbers of the records in their schedule.
    pub numbers: Range<u64>,
    pub schedule: Schedule,
    /// The start of the schedule.
    pub start: Instant,
}

/// Gives each acknowledged record the time of the first arrival that covers its offset.
#[derive(Debug, Default)]
struct Pairing {
    arrivals: VecDeque<Arrival>,
    acked: VecDeque<Acked>,
    latencies: Latencies,
}

impl Delivery {
    /// Begins to read at the end of the log.
    pub fn start(mut reader: Reader) -> Result<Delivery, ReadError> {
        let (mut end, (tell, news), is_wanted) = (reader.end()?, channel(), Arc::new(()));
        let owner = Arc::downgrade(&is_wanted);
        thread::Builder::new().name("kraftbed-consumer".into()).spawn(move || {
            while owner.strong_count() > 0 {
                match reader.fetch(end) {
                    Ok(batches) => {
                        let Some(last) = batches.last() else { continue };
                        end = last.end();
                        let _ = tell.send(Ok(Arrival { end, at: reader.now() }));
                    }
                    Err(error) => return drop(tell.send(Err(error))),
                }
            }
        })?;
        Ok(Delivery { news, _is_wanted: is_wanted, pairing: Pairing::default() })
    }

    /// Takes an acknowledgement, and the consumer's news so far.
    pub fn on_acked(&mut self, acked: Acked) -> Result<(), ReadError> {
        self.pairing.acked.push_back(acked);
        for arrival in self.news.try_iter() {
            self.pairing.arrivals.push_back(arrival?);
        }
        self.pairing.advance();
        Ok(())
    }

    /// Waits until the consumer has all acknowledged records.
    pub fn finish(mut self) -> Result<Latencies, ReadError> {
        while !self.pairing.acked.is_empty() {
            let silence = ReadError::Refused { error: errors::REQUEST_TIMED_OUT };
            self.pairing.arrivals.push_back(self.news.recv_timeout(ARRIVAL_WITHIN).map_err(|_| silence)??);
            self.pairing.advance();
        }
        Ok(self.pairing.latencies)
    }
}

impl Pairing {
    /// A Fetch returns whole batches, so one arrival covers all records of an acknowledgement.
    fn advance(&mut self) {
        while let (Some(acked), Some(arrival)) = (self.acked.front(), self.arrivals.front()) {
            if arrival.end <= acked.base {
                self.arrivals.pop_front();
                continue;
            }
            for number in acked.numbers.clone() {
                self.latencies.record(arrival.at.since(acked.schedule.due(acked.start, number)), 1);
            }
            self.acked.pop_front();
        }
    }
}

/// How long the consumer may get nothing while it lacks acknowledged records.
const ARRIVAL_WITHIN: Duration = Duration::from_secs(30);

#[cfg(test)]
mod tests {
    use super::*;
    use crate::server::load::pace::Pace;

    #[test]
    fn a_record_counts_from_its_due_time_to_the_first_fetch_that_has_it() {
        let (schedule, at) = (Pace::of(10_000.0).of_client(0, 1), |us: u64| Instant(us * 1000));
        let acked = |base, numbers| Acked { base: Offset(base), numbers, schedule, start: at(0) };
        let arrival = |end, us| Arrival { end: Offset(end), at: at(us) };
        let mut pairing = Pairing::default();
        // The records at the offsets 5 to 9 are those of another producer.
        pairing.arrivals.extend([arrival(10, 50), arrival(12, 400)]);
        pairing.acked.extend([acked(10, 1..3), acked(12, 3..4)]);
        pairing.advance();
        assert_eq!((pairing.latencies.count(), pairing.acked.len()), (2, 1));
        pairing.arrivals.extend([arrival(13, 1300), arrival(20, 1900)]);
        pairing.advance();
        assert_eq!([0.3, 0.6, 1.0].map(|share| pairing.latencies.quantile_us(share)), [200, 300, 1000]);
    }
}
