//! The time that distance and bandwidth add to the bytes between two hosts. The simulator and the relays of real nodes both ask here.
//!
//! A *pipe* is one direction of a link with a bandwidth. It sends *bursts* of bytes, in the order in which they are booked. A
//! connection books its next burst when its last one has left. So busy connections share a pipe equally, and a small message waits
//! for one burst of each, as behind TCP flows in the queue of a router. Slow start, headers and lost packets are not modelled.

use std::collections::BTreeMap;
use std::time::Duration;

use crate::interpreter::HostId;
use crate::interpreter::orders::Link;
use crate::scenario::bandwidth::Bandwidth;
use crate::scenario::drawn::Plan;
use crate::scenario::regions::{Members, Region, Route};
use crate::time::Instant;

/// The links between the nodes and the clients of a plan. The operator and the examiner are next to every node.
#[derive(Debug)]
pub(crate) struct Routes {
    host_count: usize,
    /// By host: the index of its region. Empty without regions.
    homes: BTreeMap<HostId, usize>,
    /// By the indexes of two regions, in both orders.
    between: BTreeMap<(usize, usize), Route>,
    /// The bandwidth between two hosts whose route has none.
    local: Option<Bandwidth>,
    /// When each pipe has sent all bursts that are booked.
    free_at: BTreeMap<Pipe, Instant>,
}

/// The sender comes first.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
enum Pipe {
    Regions(usize, usize),
    Hosts(Link),
}

impl Routes {
    /// `None` if the plan has neither regions nor a bandwidth of links.
    pub fn of(plan: &Plan) -> Option<Routes> {
        if plan.regions.is_empty() && plan.settings.bandwidth.is_none() {
            return None;
        }
        let (mut homes, mut between) = (BTreeMap::new(), BTreeMap::new());
        for (index, region) in plan.regions.iter().enumerate() {
            homes.extend(hosts_of(plan, region).into_iter().map(|host| (host, index)));
            for (&other, &route) in &region.routes {
                between.extend([((index, other), route), ((other, index), route)]);
            }
        }
        let host_count = (plan.node_count() + plan.client_count()) as usize;
        Some(Routes { host_count, homes, between, local: plan.settings.bandwidth, free_at: BTreeMap::new() })
    }

    /// Books a burst, and returns the time at which its last byte has left.
    pub fn book(&mut self, link: Link, now: Instant, bytes: u64) -> Instant {
        let Some((pipe, bandwidth)) = self.pipe(link) else { return now };
        let free_at = self.free_at.entry(pipe).or_default();
        *free_at = now.max(*free_at) + bandwidth.time_for(bytes);
        *free_at
    }

    /// Shortens every longer distance to this one, and removes all limits of bandwidth.
    pub fn speed_up(&mut self, distance_max: Duration) {
        self.local = None;
        for route in self.between.values_mut() {
            let latency = (route.latency.0.min(distance_max), route.latency.1.min(distance_max));
            *route = Route { latency, bandwidth: None };
        }
    }

    /// The latency between the regions of two hosts, least and most; `None` within a region.
    pub fn distance(&self, link: Link) -> Option<(Duration, Duration)> {
        self.between.get(&self.regions_of(link)?).map(|route| route.latency)
    }

    /// The longest latency between any two regions.
    pub fn longest_distance(&self) -> Duration {
        self.between.values().map(|route| route.latency.1).max().unwrap_or_default()
    }

    /// The most bytes of one burst; `None` if the link has no limit.
    pub fn burst_bytes_max(&self, link: Link) -> Option<u64> {
        let (_, bandwidth) = self.pipe(link)?;
        Some((bandwidth.bytes_per_second() / BURSTS_PER_SECOND).min(BURST_BYTES_MAX))
    }

    fn pipe(&self, link @ (from, to): Link) -> Option<(Pipe, Bandwidth)> {
        if from == to || from.max(to).index() >= self.host_count {
            return None;
        }
        let shared = self.regions_of(link).and_then(|(one, other)| {
            let bandwidth = self.between.get(&(one, other))?.bandwidth?;
            Some((Pipe::Regions(one, other), bandwidth))
        });
        shared.or(self.local.map(|bandwidth| (Pipe::Hosts(link), bandwidth)))
    }

    fn regions_of(&self, (from, to): Link) -> Option<(usize, usize)> {
        Some((*self.homes.get(&from)?, *self.homes.get(&to)?))
    }
}

/// The nodes and the clients of a region, ascending.
pub(super) fn hosts_of(plan: &Plan, region: &Region) -> Vec<HostId> {
    let clients = plan.members_of(region, Members::Clients).into_iter().map(|client| plan.node_count() + client);
    plan.members_of(region, Members::Nodes).into_iter().chain(clients).map(HostId).collect()
}

/// The timeline's words for [`Routes::speed_up`] in a cluster that has stopped making progress.
pub(crate) const STALLED: &str =
    "no progress at these distances and bandwidths; the last checks run with fast links and disks";

/// A burst takes at most 50 ms, which is a common length of a router's queue.
const BURSTS_PER_SECOND: u64 = 20;

const BURST_BYTES_MAX: u64 = 64 << 10;
