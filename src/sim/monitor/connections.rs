//! The connections that a node asks for within one second, for the story of a busy loop.
//!
//! A trace has no event for an attempt to connect, and `no_busy_loop` counts the attempts only at the end of the run. So the trace gets
//! an event whenever a node's busiest second grows beyond the limit. All of this runs only if the run is recorded.

use std::collections::BTreeMap;

use crate::node::output::Purpose;
use crate::sim::HostId;
use crate::sim::hosts::config::connects_max;
use crate::sim::monitor::{ClusterView, Monitor};
use crate::time::Instant;
use crate::trace::event::{State, Tally};

/// The attempts of one node in the current second.
#[derive(Debug, Default)]
pub(super) struct Attempts {
    since: Instant,
    /// The number of attempts by their destination in words. The probes that have a limit of their own come second.
    counts: [BTreeMap<String, u64>; 2],
    /// The attempts in the busiest second.
    most: u64,
}

impl Monitor {
    /// Counts a node's attempt to connect. Another core tells no purpose.
    pub(crate) fn count_connection(
        &mut self,
        cluster: &ClusterView<'_>,
        host: HostId,
        address: impl FnOnce() -> String,
        purpose: Option<Purpose>,
    ) {
        if !self.recorder.is_on() {
            return;
        }
        let is_apart = purpose.is_some_and(|purpose| self.has_own_limit(purpose));
        let (attempts, since) = (&mut self.nodes[host.index()].attempts, cluster.now.start_of_second());
        if attempts.since != since {
            *attempts = Attempts { since, most: attempts.most, ..Attempts::default() };
        }
        let counts = &mut attempts.counts[usize::from(is_apart)];
        *counts.entry(destination(address(), purpose)).or_default() += 1;
        let total = counts.values().sum();
        let is_busiest = total > attempts.most;
        attempts.most = attempts.most.max(total);
        if is_busiest && total > connects_max(cluster.plan) {
            let tally = Tally::of(since, counts);
            self.record_state(cluster, host, || State::Connections(tally));
        }
    }

    /// Whether these connections are counted apart from a node's others. Where addresses vary, one higher limit holds for all.
    pub(crate) fn has_own_limit(&self, purpose: Purpose) -> bool {
        matches!(purpose, Purpose::Probe | Purpose::Repair) && !self.varies_addresses
    }
}

fn destination(address: String, purpose: Option<Purpose>) -> String {
    match purpose {
        None => format!("to {address}"),
        Some(Purpose::Replica(id)) => format!("to {address} for n{id}"),
        Some(Purpose::Bootstrap) => format!("to {address} as a bootstrap server"),
        Some(Purpose::Repair) => format!("to {address} for a repair"),
        Some(Purpose::Probe) => format!("to {address} for probes"),
    }
}
