//! The service that clients saw: outages, latencies, and operations without success. Simulated runs, real runs and recorded
//! histories are measured here alike.
//!
//! The measurement covers the whole load, except for a first election that no fault disturbs. Each write counts from the time at
//! which it was due, also if it fails, never returns or is never sent.
//!
//! | module | job |
//! |---|---|
//! | [`load`] | records the operations of each client |
//! | [`course`] | the faults, the limits and the end of the load; decides when the measurement begins |
//! | `schedule` | the due times of a client's writes, and the times in which the cluster kept it waiting |
//! | `outages` | the times in which writes were due and none succeeded |
//! | [`measure`] | the figures |
//! | [`parts`], [`explanation`] | the parts of an outage, and their words |
//! | [`catch_ups`] | the times in which nodes fetched what they had missed |

pub(crate) mod catch_ups;
pub(crate) mod course;
pub(crate) mod explanation;
pub(crate) mod load;
pub(crate) mod measure;
mod outages;
pub(crate) mod parts;
mod schedule;
#[cfg(test)]
mod tests;

use std::collections::BTreeSet;
use std::fmt;
use std::time::Duration;

use serde::{Deserialize, Serialize};

use crate::history::availability::catch_ups::{CatchUp, Download};
use crate::history::availability::parts::Part;
use crate::history::operation::Outcome;
use crate::text::plain::rounded;
use crate::time::Instant;

/// The threshold of an outage, unless a scenario's distances or its own key ask for another. A commit within one region takes
/// far less.
pub(crate) const THRESHOLD: Duration = Duration::from_millis(200);

/// One operation, as its client saw it.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) struct Attempt {
    pub begin: Instant,
    /// When the client got an answer or gave up.
    pub end: Option<Instant>,
    pub is_write: bool,
    pub ending: Ending,
}

/// How an operation ended for its client.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum Ending {
    /// The cluster has served it. So it has a compare-and-set that found another value.
    Succeeded,
    Failed,
    /// The client never learned the outcome.
    Open,
}

/// A client's plan at the moment at which it invokes an operation.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Pace {
    /// When its next operation is due; `None` after the last one.
    pub(crate) next_due: Option<Instant>,
    /// The mean time between two of its writes.
    pub(crate) write_interval: Duration,
    pub(crate) when_late: WhenLate,
}

/// The reaction of a client that could not invoke operations at their due times.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum WhenLate {
    CatchesUp,
    Skips,
}

/// A time in which a write was due, and no write succeeded.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Outage {
    pub from: Instant,
    pub to: Instant,
    /// Whether no write succeeded afterwards. Then the outage lasted at least until `to`.
    pub is_endless: bool,
}

/// The times of the writes, each from its due time. A write without success lasts until its client's next success.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Latencies {
    pub median: Duration,
    pub p99: Duration,
    pub longest: Duration,
}

/// A part of the due writes.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub struct Share {
    pub part: u64,
    pub due: u64,
}

/// The result of a measurement. A figure that cannot be measured is `None`.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Availability {
    pub threshold: Duration,
    /// When the measurement began; `None` if the load ended during the first election.
    pub began: Option<Instant>,
    /// In the order of time.
    pub outages: Option<Vec<Outage>>,
    /// The partition of whole Kafka that has these outages.
    pub partition: Option<String>,
    pub latencies: Option<Latencies>,
    /// The writes that succeeded within the threshold.
    pub served: Option<Share>,
    /// The client with the least such share.
    pub worst_client: Option<(u32, Share)>,
    /// The writes that the clients sent, if they fell short of their rate.
    pub short_load: Option<Share>,
    /// The fault after which the clients had no write for the longest time, and that time.
    pub longest_idle: Option<(Instant, Duration)>,
    /// The end of the faults, if it has ended an outage early.
    pub cut_short_at: Option<Instant>,
    /// The time at which links and disks became fast, because the cluster made no progress at the speed of its scenario.
    pub stalled_at: Option<Instant>,
    pub succeeded: u64,
    pub failed: u64,
    pub open: u64,
    /// The leaders that were elected during the measurement. A history does not show them.
    pub elections: Option<u64>,
    /// The kinds of the measured clients, in words. A history does not show them.
    pub client_kinds: BTreeSet<String>,
    /// The parts of all outages, in the order of time; `None` if the nodes show no roles.
    pub parts: Option<Vec<Part>>,
    /// The longest catch-up that began during the load; `None` if no node returned without all committed records.
    pub longest_catch_up: Option<Duration>,
    /// Those above the threshold and those with a download, in the order of time.
    pub catch_ups: Vec<CatchUp>,
    /// In the order of time.
    pub downloads: Vec<Download>,
}

/// The form of an [`Instant`] in JSON.
#[derive(Serialize, Deserialize)]
#[serde(remote = "Instant")]
struct Nanoseconds(u64);

/// The reason why the true outages of a run may be longer than the measured ones.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum BlindSpot {
    /// The faults ended during an outage.
    CutShort { at: Instant },
    /// No write was due for this long after a fault.
    Idle { fault: Instant, length: Duration },
}

impl Ending {
    /// The ending of an operation of a run.
    pub fn of(outcome: &Outcome) -> Ending {
        match outcome {
            Outcome::Ok(_) => Ending::Succeeded,
            Outcome::Failed => Ending::Failed,
            Outcome::Open => Ending::Open,
        }
    }
}

impl Attempt {
    /// The end of a successful write.
    pub fn written_at(&self) -> Option<Instant> {
        self.end.filter(|_| self.is_write && self.ending == Ending::Succeeded)
    }
}

impl Pace {
    /// The pace of a client that pauses for up to twice its interval after each invocation.
    pub(crate) fn of_pauses(now: Instant, interval: Duration, write_interval: Duration) -> Pace {
        Pace { next_due: Some(now + interval * 2), write_interval, when_late: WhenLate::Skips }
    }
}

impl Outage {
    /// Its length.
    pub fn length(self) -> Duration {
        self.to.since(self.from)
    }
}

impl Share {
    /// The other writes, in parts per million. It is 0 only if there are none.
    pub fn rest_per_million(self) -> u64 {
        (self.due.saturating_sub(self.part) * 1_000_000).div_ceil(self.due.max(1))
    }
}

impl Availability {
    /// The first of the longest outages.
    pub fn longest_outage(&self) -> Option<Outage> {
        self.outages.iter().flatten().copied().rev().max_by_key(|outage| outage.length())
    }

    /// The parts that cover one of the outages; empty if the nodes show no roles.
    pub fn parts_of(&self, outage: Outage) -> &[Part] {
        let parts = self.parts.as_deref().unwrap_or_default();
        let place_of = |time: Instant| parts.partition_point(|part| part.from < time);
        &parts[place_of(outage.from)..place_of(outage.to)]
    }

    /// The reason why the clients may have missed an outage above this length.
    pub fn blind_spot_for(&self, length: Duration) -> Option<BlindSpot> {
        let idle = self.longest_idle.filter(|(_, idle)| *idle > length);
        let idle = idle.map(|(fault, length)| BlindSpot::Idle { fault, length });
        self.cut_short_at.map(|at| BlindSpot::CutShort { at }).or(idle)
    }

    /// The reason why the clients may have missed an outage far above the threshold.
    pub fn blind_spot(&self) -> Option<BlindSpot> {
        self.blind_spot_for(self.threshold * IDLE_THRESHOLDS_MAX)
    }
}

impl fmt::Display for BlindSpot {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match *self {
            BlindSpot::CutShort { at } => {
                write!(f, "the end of the faults at {} cut an outage short; lengthen `duration`", at.rounded())
            }
            BlindSpot::Idle { fault, length } => {
                write!(f, "no write was due for {:?} after the fault at {}", rounded(length), fault.rounded())
            }
        }
    }
}

/// The place, from 0, of the least of so many sorted values that at least this share of the values does not exceed.
pub(crate) fn rank(percent: u64, count: u64) -> u64 {
    (count * percent).div_ceil(100).saturating_sub(1)
}

/// Clients that write a few times a second pause for up to so many thresholds.
const IDLE_THRESHOLDS_MAX: u32 = 5;
