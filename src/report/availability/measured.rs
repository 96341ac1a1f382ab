//! The service that the clients of one run or history saw: the key `availability` of a verdict, and its lines for people.

use std::time::Duration;

use serde::{Deserialize, Serialize};

use crate::history::availability::catch_ups::{CatchUp, Download};
use crate::history::availability::parts::Part;
use crate::history::availability::{Availability, Outage, Share};
use crate::report::availability::figure::percentage;
use crate::text::plain::{self, counted};

/// The key `availability` of a run. A figure that could not be measured has no key.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub(crate) struct Measured {
    /// A time without a successful write is an outage if it is longer than this. A slower write is late.
    pub threshold_nanoseconds: u64,
    /// When the measurement began.
    ///
    /// Older results lack the key.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub began_nanoseconds: Option<u64>,
    /// The duration of the longest outage.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub longest_outage_nanoseconds: Option<u64>,
    /// The sum of all outages.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub total_outage_nanoseconds: Option<u64>,
    /// The outages in the order of time. Times are nanoseconds of the run or history.
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    pub outages: Vec<Span>,
    /// The partition of whole Kafka that has these outages.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub partition: Option<String>,
    /// The latencies of the due writes, each from its due time. A write without success lasts until its client's next
    /// success.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub latency_nanoseconds: Option<Latency>,
    /// The due writes that succeeded within the threshold.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub served: Option<Served>,
    /// The same for the client with the least share.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub worst_client: Option<Served>,
    /// Only if the clients sent over 5 % fewer writes than their rate asks for.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub short_load: Option<ShortLoad>,
    /// Only if the true outages may be longer: the reason, in words.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub blind_spot: Option<String>,
    /// Only if the cluster made no progress at the scenario's distances and bandwidths: the time at which these ended.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub stalled_nanoseconds: Option<u64>,
    /// The number of operations that succeeded.
    pub succeeded: u64,
    /// The number of operations that failed.
    pub failed: u64,
    /// The number of operations without a known result.
    pub open: u64,
    /// The number of elections during the measurement.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub elections: Option<u64>,
    /// The duration of the longest catch-up that began during the load.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub longest_catch_up_nanoseconds: Option<u64>,
    /// The catch-ups above the threshold and those with a download. A catch-up begins when a node returns without all
    /// committed records. Times are nanoseconds of the run.
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    pub catch_ups: Vec<CatchUp>,
    /// The downloads of snapshots, each until its installation. Times are nanoseconds of the run.
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    pub downloads: Vec<Download>,
}

/// An outage, in nanoseconds of the run or history.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub(crate) struct Span {
    /// The beginning.
    pub from: u64,
    /// The end.
    pub to: u64,
    /// Only if no write succeeded afterwards. Then the outage lasted at least until `to`.
    #[serde(default, skip_serializing_if = "std::ops::Not::not")]
    pub endless: bool,
    /// Only if the nodes show their roles: the explanation, in the order of time.
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    pub parts: Vec<Part>,
}

/// The writes that succeeded within the threshold, from their due times.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub(crate) struct Served {
    /// The number of the client, unless these are the writes of all clients.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub client: Option<u32>,
    /// The number of these writes.
    pub in_time: u64,
    /// The number of all due writes.
    pub due: u64,
}

/// A load that fell short of its rate.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub(crate) struct ShortLoad {
    /// The number of writes that the clients sent until the faults ended.
    pub sent: u64,
    /// The number of writes that the rate asks for.
    pub asked: u64,
}

/// The latencies of the due writes, each from its due time. A write without success lasts until its client's next success.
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
        let span = |outage: &Outage| Span {
            from: outage.from.0,
            to: outage.to.0,
            endless: outage.is_endless,
            parts: run.parts_of(*outage).to_vec(),
        };
        let outages = Vec::from_iter(run.outages.iter().flatten().map(span));
        let served = |client, Share { part, due }| Served { client, in_time: part, due };
        let lengths = run.outages.as_ref().map(|_| outages.iter().map(|outage| outage.to - outage.from));
        Measured {
            threshold_nanoseconds: nanoseconds(run.threshold),
            began_nanoseconds: run.began.map(|began| began.0),
            longest_outage_nanoseconds: lengths.clone().map(|lengths| lengths.max().unwrap_or(0)),
            total_outage_nanoseconds: lengths.map(Iterator::sum),
            outages,
            partition: run.partition.clone(),
            latency_nanoseconds: run.latencies.map(|it| Latency {
                median: nanoseconds(it.median),
                p99: nanoseconds(it.p99),
                longest: nanoseconds(it.longest),
            }),
            served: run.served.map(|share| served(None, share)),
            worst_client: run.worst_client.map(|(client, share)| served(Some(client), share)),
            short_load: run.short_load.map(|share| ShortLoad { sent: share.part, asked: share.due }),
            blind_spot: run.blind_spot().map(|spot| spot.to_string()),
            stalled_nanoseconds: run.stalled_at.map(|at| at.0),
            succeeded: run.succeeded,
            failed: run.failed,
            open: run.open,
            elections: run.elections,
            longest_catch_up_nanoseconds: run.longest_catch_up.map(nanoseconds),
            catch_ups: run.catch_ups.clone(),
            downloads: run.downloads.clone(),
        }
    }

    /// The figures in one line; then the writes that were served in time, a short load, a blind spot, and a stall.
    pub fn lines(&self) -> Vec<String> {
        let short_load = self.short_load.map(|ShortLoad { sent, asked }| {
            format!("load: the clients fell short of their rate, and sent only {sent} of {asked} writes")
        });
        let blind_spot =
            self.blind_spot.as_ref().map(|why| plain::line(format_args!("the true outages may be longer: {why}")));
        let stall = self.stalled_nanoseconds.map(|at| {
            format!("stalled: the cluster recovered only when its links and disks became fast, after {}", time(at))
        });
        [Some(self.figures_line()), self.served_line(), short_load, blind_spot, stall].into_iter().flatten().collect()
    }

    /// `availability: longest outage 2.06s, total 2.06s; latency: median 4.1ms, p99 2.01s; 0 failed, 2 open; 1 election`.
    fn figures_line(&self) -> String {
        let of_partition = self.partition.as_ref().map_or(String::new(), |name| format!(" of partition {name}"));
        let is_endless = self.outages.last().is_some_and(|last| last.endless);
        let no_end = if is_endless { ", and the last outage has no end" } else { "" };
        let outages = match self.longest_outage_nanoseconds.zip(self.total_outage_nanoseconds) {
            None => "not measured, because no write succeeded during the load".to_owned(),
            Some((0, _)) => format!("no outage above {}", time(self.threshold_nanoseconds)),
            Some((longest, total)) => {
                format!("longest outage {}{of_partition}, total {}{no_end}", time(longest), time(total))
            }
        };
        let latency =
            self.latency_nanoseconds.map(|it| format!("latency: median {}, p99 {}", time(it.median), time(it.p99)));
        let unsuccessful = format!("{} failed, {} open", self.failed, self.open);
        let elections = self.elections.map(|elections| counted(elections, "election"));
        let catch_up = self.longest_catch_up_nanoseconds.map(|longest| {
            let is_unfinished = |it: &CatchUp| !it.complete && it.length() == Duration::from_nanos(longest);
            let unfinished = if self.catch_ups.iter().any(is_unfinished) { ", unfinished" } else { "" };
            format!("longest catch-up {}{unfinished}", time(longest))
        });
        let parts =
            Vec::from_iter([Some(outages), latency, Some(unsuccessful), elections, catch_up].into_iter().flatten());
        plain::line(format_args!("availability: {}", parts.join("; ")))
    }

    /// `served within 200ms: 310 of 360 due writes (86.1%); worst client c1: 150 of 180 (83.3%)`.
    fn served_line(&self) -> Option<String> {
        let all = self.served?;
        let (threshold, writes) = (time(self.threshold_nanoseconds), counted(all.due, "due write"));
        let line = format!("served within {threshold}: {} of {writes} ({})", all.in_time, all.percentage());
        let worst = self.worst_client.filter(|worst| worst.in_time < worst.due && worst.due < all.due);
        Some(match worst {
            Some(worst @ Served { client: Some(client), in_time, due }) => {
                format!("{line}; worst client c{client}: {in_time} of {due} ({})", worst.percentage())
            }
            _ => line,
        })
    }
}

impl Served {
    /// Rounded down, so that 100% means all.
    fn percentage(self) -> String {
        let per_thousand = self.in_time.saturating_mul(1000) / self.due.max(1);
        percentage(per_thousand.saturating_mul(1000))
    }
}

fn time(nanoseconds: u64) -> String {
    format!("{:?}", plain::rounded(Duration::from_nanos(nanoseconds)))
}
