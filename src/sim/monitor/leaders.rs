//! The leaders that a run has elected before its drill.

use crate::ids::Epoch;
use crate::sim::HostId;
use crate::sim::monitor::Monitor;
use crate::time::Instant;

/// The epoch and the node of each, in the order of their elections.
#[derive(Debug, Default)]
pub(crate) struct Leaders {
    elected: Vec<(Epoch, HostId)>,
    times: Vec<Instant>,
    is_closed: bool,
}

impl Leaders {
    /// Notes an election.
    pub fn elected(&mut self, now: Instant, epoch: Epoch, node: HostId) {
        if self.is_closed {
            return;
        }
        self.elected.push((epoch, node));
        self.times.push(now);
    }

    /// The number of elections after this time; `None` if the nodes have never shown a leader.
    pub fn elected_after(&self, time: Instant) -> Option<u64> {
        (!self.times.is_empty()).then(|| self.times.iter().filter(|at| **at > time).count() as u64)
    }

    /// The number of times that another node became leader, among the leaders of this epoch and later ones.
    pub fn changes_since(&self, epoch: Epoch) -> u64 {
        let nodes = self.elected.iter().filter(|(led, _)| *led >= epoch).map(|(_, node)| node);
        nodes.clone().zip(nodes.skip(1)).filter(|(before, after)| before != after).count() as u64
    }
}

impl Monitor {
    /// Later elections are no changes of the leader, because a drill causes them.
    pub(crate) fn stop_counting_elections(&mut self) {
        self.leaders.is_closed = true;
    }

    /// The node that was elected last.
    pub(crate) fn last_leader(&self) -> Option<HostId> {
        self.leaders.elected.last().map(|(_, node)| *node)
    }

    /// The number of times that another node became leader, after the first election.
    pub(crate) fn leader_changes(&self) -> u64 {
        self.leaders.changes_since(Epoch::ZERO)
    }
}
