//! The durable end of a node's log during the last second, for the promise about damage.
//!
//! A node promises to notice the damage of a record that it synced [`PROMISED_AFTER`] before a crash. This history tells `rot`
//! which records those are, without a look at the node's recovery point.

use std::collections::VecDeque;
use std::time::Duration;

use crate::ids::Offset;
use crate::time::Instant;

/// Each change of the durable end in this incarnation, with the time on the node's clock. Only the newest of the changes that are
/// older than [`PROMISED_AFTER`] is kept.
#[derive(Debug, Default)]
pub(crate) struct SyncedEnds(VecDeque<(Instant, Offset)>);

impl SyncedEnds {
    /// Notes the durable end after a disk operation.
    pub fn note(&mut self, now: Instant, end: Offset) {
        if self.0.back().is_none_or(|(_, last)| *last != end) {
            self.0.push_back((now, end));
        }
        while self.0.get(1).is_some_and(|(at, _)| *at + PROMISED_AFTER <= now) {
            self.0.pop_front();
        }
    }

    /// The end of the records that have been durable for [`PROMISED_AFTER`], and were not truncated since.
    pub fn promised(&self, now: Instant) -> Offset {
        let old = self.0.partition_point(|(at, _)| *at + PROMISED_AFTER <= now);
        let since = old.checked_sub(1).into_iter().flat_map(|newest| self.0.range(newest..));
        since.map(|(_, end)| *end).min().unwrap_or_default()
    }
}

const PROMISED_AFTER: Duration = Duration::from_secs(1);

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn the_promise_reaches_the_records_of_a_second_ago_unless_they_are_truncated() {
        let (mut ends, at) = (SyncedEnds::default(), |millis| Instant::ZERO + Duration::from_millis(millis));
        ends.note(at(100), Offset(5));
        ends.note(at(600), Offset(9));
        assert_eq!([1099, 1100, 1599, 1600].map(|now| ends.promised(at(now)).0), [0, 5, 5, 9]);
        ends.note(at(1700), Offset(7));
        ends.note(at(1800), Offset(12));
        assert_eq!([1800, 2799, 2800].map(|now| ends.promised(at(now)).0), [7, 7, 12]);
    }
}
