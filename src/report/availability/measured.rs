//! The service that the clients of one run or history saw: the key `availability` of a verdict, and one line for people.

use std::time::Duration;

use serde::{Deserialize, Serialize};

use crate::history::availability::{Availability, THRESHOLD};
use crate::plain::{self, counted};

/// The key `availability` of a run. A figure that could not be measured has no key.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub(crate) struct Measured {
    /// A time without a successful write is an outage if it is longer than this.
    pub threshold_nanoseconds: u64,
    /// The duration of the longest outage.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub longest_outage_nanoseconds: Option<u64>,
    /// The sum of all outages.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub total_outage_nanoseconds: Option<u64>,
    /// The outages, in the order of time.
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    pub outages: Vec<Span>,
    /// The partition of whole Kafka that has these outages.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub partition: Option<String>,
    /// The latencies of the successful operations.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub latency_nanoseconds: Option<Latency>,
    /// The number of operations that succeeded.
    pub succeeded: u64,
    /// The number of operations that failed.
    pub failed: u64,
    /// The number of operations without a known result.
    pub open: u64,
    /// The number of elections after the first successful write.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub elections: Option<u64>,
}

/// An outage, in nanoseconds of the run or history.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub(crate) struct Span {
    /// The beginning.
    pub from: u64,
    /// The end.
    pub to: u64,
}

/// The latencies of the successful operations.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub(crate) struct Latency {
    /// The 50th percentile.
    pub median: u64,
    /// The 99th percentile.
    pub p99: u64,
    /// The maximum.
    pub longest: u64,
}

/// The key in a file. A run without operations lacks it, and so does an older result.
#[derive(Debug, Default, Serialize, Deserialize)]
pub(crate) struct MeasuredKey {
    /// The outages and latencies.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub availability: Option<Measured>,
}

impl MeasuredKey {
    /// The key of a run, if the run was measured.
    pub fn of(run: Option<&Availability>) -> MeasuredKey {
        MeasuredKey { availability: run.map(Measured::of) }
    }
}

impl Measured {
    /// The stored form of a measurement.
    pub fn of(run: &Availability) -> Measured {
        let nanoseconds = |time: Duration| time.as_nanos() as u64;
        let outages = Vec::from_iter(run.outages.iter().flatten().map(|it| Span { from: it.from.0, to: it.to.0 }));
        let lengths = run.outages.as_ref().map(|_| outages.iter().map(|outage| outage.to - outage.from));
        Measured {
            threshold_nanoseconds: nanoseconds(THRESHOLD),
            longest_outage_nanoseconds: lengths.clone().map(|lengths| lengths.max().unwrap_or(0)),
            total_outage_nanoseconds: lengths.map(Iterator::sum),
            outages,
            partition: run.partition.clone(),
            latency_nanoseconds: run.latencies.map(|it| Latency {
                median: nanoseconds(it.median),
                p99: nanoseconds(it.p99),
                longest: nanoseconds(it.longest),
            }),
            succeeded: run.succeeded,
            failed: run.failed,
            open: run.open,
            elections: run.elections,
        }
    }

    /// `availability: longest outage 2.06s, total 2.06s; latency: median 4.1ms, p99 2.01s; 0 failed, 2 open; 1 election`.
    pub fn line(&self) -> String {
        let time = |nanoseconds: u64| format!("{:?}", plain::rounded(Duration::from_nanos(nanoseconds)));
        let of_partition = self.partition.as_ref().map_or(String::new(), |name| format!(" of partition {name}"));
        let outages = match self.longest_outage_nanoseconds.zip(self.total_outage_nanoseconds) {
            None => "no write succeeded".to_owned(),
            Some((0, _)) => format!("no outage above {}", time(self.threshold_nanoseconds)),
            Some((longest, total)) => format!("longest outage {}{of_partition}, total {}", time(longest), time(total)),
        };
        let latency =
            self.latency_nanoseconds.map(|it| format!("latency: median {}, p99 {}", time(it.median), time(it.p99)));
        let unsuccessful = format!("{} failed, {} open", self.failed, self.open);
        let elections = self.elections.map(|elections| counted(elections, "election"));
        let parts = Vec::from_iter([Some(outages), latency, Some(unsuccessful), elections].into_iter().flatten());
        plain::line(format_args!("availability: {}", parts.join("; ")))
    }
}
