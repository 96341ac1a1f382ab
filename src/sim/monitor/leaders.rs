//! The leaders that a run has elected before its drill.

use crate::ids::Epoch;
use crate::sim::HostId;
use crate::sim::monitor::Monitor;

impl Monitor {
    /// Later elections are no changes of the leader, because a drill causes them.
    pub(crate) fn stop_counting_elections(&mut self) {
        self.leaders.stop_counting();
    }

    /// The node that was elected last.
    pub(crate) fn last_leader(&self) -> Option<HostId> {
        self.leaders.last()
    }

    /// The number of times that another node became leader, after the first election.
    pub(crate) fn leader_changes(&self) -> u64 {
        self.leaders.changes_since(Epoch::ZERO)
    }
}
