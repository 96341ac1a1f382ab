//! The operations of a load, by client or by partition, as a driver reports them.

use std::collections::BTreeMap;

use crate::history::availability::{Attempt, Ending, Pace};
use crate::time::Instant;

/// All measured operations of a run or a history.
#[derive(Debug, Default)]
pub(crate) struct Load {
    /// In the order of their first operations.
    pub(super) series: Vec<Series>,
    /// By the driver's number of an operation: the index of its series, and its index there.
    under_way: BTreeMap<u64, (usize, usize)>,
    /// When a write last succeeded.
    written_at: Instant,
}

/// The operations of one origin.
#[derive(Debug)]
pub(super) struct Series {
    pub origin: Origin,
    /// In the order of their invocations, if they have paces.
    pub attempts: Vec<Attempt>,
    /// One for each attempt, or none at all. Without them, an operation is due when it is invoked.
    pub paces: Vec<Pace>,
    written_at: Instant,
}

/// The sender of operations.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(crate) enum Origin {
    Client(u32),
    /// The producers of whole Kafka that write to this partition.
    Partition(String),
    /// All processes of a recorded history.
    History,
}

/// An operation at its beginning.
#[derive(Debug)]
pub(crate) struct Invoked {
    pub origin: Origin,
    pub is_write: bool,
    pub pace: Option<Pace>,
}

impl Load {
    /// The operations of a recorded history, in any order.
    pub fn of_history(attempts: Vec<Attempt>) -> Load {
        let series = Series { attempts, ..Series::new(Origin::History) };
        Load { series: vec![series], ..Load::default() }
    }

    /// Notes the beginning of the operation with this number.
    pub fn on_invoked(&mut self, now: Instant, number: u64, Invoked { origin, is_write, pace }: Invoked) {
        let known = self.series.iter().position(|series| series.origin == origin);
        let index = known.unwrap_or_else(|| {
            self.series.push(Series::new(origin));
            self.series.len() - 1
        });
        let series = &mut self.series[index];
        self.under_way.insert(number, (index, series.attempts.len()));
        series.attempts.push(Attempt { begin: now, end: None, is_write, ending: Ending::Open });
        series.paces.extend(pace);
    }

    /// Notes the end of the operation with this number, if it belongs to the load.
    pub fn on_returned(&mut self, now: Instant, number: u64, ending: Ending) {
        let Some((index, place)) = self.under_way.remove(&number) else { return };
        let series = &mut self.series[index];
        let attempt = &mut series.attempts[place];
        (attempt.end, attempt.ending) = (Some(now), ending);
        if attempt.written_at().is_some() {
            (series.written_at, self.written_at) = (now, now);
        }
    }

    /// Whether no operation was invoked.
    pub fn is_empty(&self) -> bool {
        self.series.is_empty()
    }

    /// Whether an operation is under way.
    pub fn is_busy(&self) -> bool {
        !self.under_way.is_empty()
    }

    /// No outage that is under way began before this time. That is quicker to learn than the outages.
    pub fn served_until(&self) -> Instant {
        let partitions = self.series.iter().filter(|series| matches!(series.origin, Origin::Partition(_)));
        partitions.map(|series| series.written_at).min().unwrap_or(self.written_at)
    }

    /// All operations, in no particular order.
    pub fn attempts(&self) -> impl Iterator<Item = &Attempt> + Clone {
        self.series.iter().flat_map(|series| &series.attempts)
    }
}

impl Series {
    fn new(origin: Origin) -> Series {
        Series { origin, attempts: Vec::new(), paces: Vec::new(), written_at: Instant::ZERO }
    }
}
