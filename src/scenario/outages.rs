//! The key `outage_threshold`, and the times that a healthy cluster of a plan needs.

use std::time::Duration;

use crate::history::availability::THRESHOLD;
use crate::scenario::drawn::Plan;
use crate::scenario::reader::{DAY, Object, Reader};
use crate::scenario::regions::Members;
use crate::scenario::script::impairment::Impairment;
use crate::scenario::script::{Action, Step};
use crate::scenario::{Fault, ScenarioError};

/// Reads `outage_threshold` from the whole scenario.
pub(super) fn read_threshold(reader: &Reader<'_>, scenario: &Object<'_>) -> Result<Option<Duration>, ScenarioError> {
    scenario.get("outage_threshold").map(|node| reader.duration(&node, THRESHOLD_NANOS_MIN, DAY)).transpose()
}

impl Plan {
    /// A longer time without a successful write is an outage. A default never hides an outage that the scenario forbids.
    pub fn outage_threshold(&self) -> Duration {
        let default = self.healthy_operation_max().min(self.expect.longest_outage.unwrap_or(Duration::MAX));
        self.given_outage_threshold.unwrap_or(default)
    }

    /// The time within which a healthy cluster serves any operation, at the distances of this plan. It is a round number.
    pub fn healthy_operation_max(&self) -> Duration {
        let distance = self.distances().map(|delay| Duration::from_nanos(delay.by.1.unsigned_abs())).max();
        // Beyond the fetch timeout, no quorum is healthy.
        let round_trip = |one_way: Duration| (one_way * 2).min(self.settings.fetch_timeout);
        let one_way = |to| self.settings.latency.1 + self.longest_distance(to);
        let to_client = round_trip(one_way(Members::Clients));
        let to_peer = round_trip(one_way(Members::Nodes) + distance.unwrap_or_default());
        let value_bytes = self.workload.iter().map(|work| work.value_bytes as u64).max().unwrap_or(0);
        let transfers = self.lowest_bandwidth().map(|lowest| lowest.time_for(value_bytes * TRANSFERS));
        let needed = to_client * CLIENT_ROUND_TRIPS
            + to_peer * PEER_ROUND_TRIPS
            + self.settings.sync.1 * SYNCS
            + transfers.unwrap_or_default().min(self.settings.fetch_timeout);
        let tenths = needed.as_millis().div_ceil(100) as u64;
        Duration::from_millis(tenths * 100).clamp(THRESHOLD, HEALTHY_MAX)
    }

    /// The time within which a healthy cluster has its first leader, also after a few split votes.
    pub fn first_election_max(&self) -> Duration {
        let round = self.settings.election_timeout * 2 + self.healthy_operation_max();
        self.settings.fetch_timeout + round * ELECTION_ROUNDS
    }

    /// Whether a delay of links describes where the nodes are, and so is no fault.
    pub fn is_distance(&self, impairment: &Impairment) -> bool {
        self.distances().any(|distance| distance == impairment)
    }

    /// The actions `jitter` without an end that the run begins with.
    fn distances(&self) -> impl Iterator<Item = &Impairment> {
        let is_at_start = |step: &&Step| {
            let times = [step.trigger.at, step.trigger.after];
            step.trigger.when.is_none() && times.into_iter().flatten().all(|time| time.is_zero())
        };
        let actions = self.steps.iter().take_while(is_at_start).flat_map(|step| &step.actions);
        let impairments = actions.filter_map(|action| match action {
            Action::ImpairLinks { impairment, .. } => Some(impairment),
            _ => None,
        });
        impairments.filter(|impairment| impairment.kind == Fault::Jitter && impairment.lasting.is_none())
    }
}

const THRESHOLD_NANOS_MIN: u64 = 1_000_000;

/// Kafka's default fetch timeout. One very slow link must not raise the threshold until it hides a failover.
const HEALTHY_MAX: Duration = Duration::from_secs(2);

/// An operation on a key takes several requests, and may have to open a connection.
const CLIENT_ROUND_TRIPS: u32 = 4;

/// A record may just miss a follower's fetch. The next fetch takes it, and a further one acknowledges it.
const PEER_ROUND_TRIPS: u32 = 3;

/// The leader and a follower may each have to finish another sync first.
const SYNCS: u32 = 4;

/// A value goes to the leader, to its disk, to a follower, and to that disk.
const TRANSFERS: u64 = 4;

const ELECTION_ROUNDS: u32 = 4;
