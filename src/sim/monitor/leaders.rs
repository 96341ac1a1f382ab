//! The leaders that a run has elected before its drill.

use crate::ids::Epoch;
use crate::sim::HostId;
use crate::sim::monitor::Monitor;

/// The epoch and the node of each, in the order of their elections.
#[derive(Debug, Default)]
pub(crate) struct Leaders {
    elected: Vec<(Epoch, HostId)>,
    is_closed: bool,
}

impl Leaders {
    /// Notes an election.
    pub fn elected(&mut self, epoch: Epoch, node: HostId) {
        if self.is_closed {
            return;
        }
        self.elected.push((epoch, node));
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
