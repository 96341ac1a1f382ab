//! The feature `task_stalls`: for a while, single goroutines or tasks of a node stall, and the others go on.
//!
//! The simulator decides when, how often and how long. Only the core knows its tasks, so it picks them, by the node's seed.

use crate::scenario::Fault;
use crate::sim::HostId;
use crate::sim::cluster::Cluster;
use crate::sim::foreign::features::Feature;
use crate::sim::foreign::notices::Notice;

impl Cluster<'_> {
    /// Tells a node of the fault `task_stall`, if that is in force on it.
    pub(in crate::sim::cluster) fn stall_tasks(&mut self, host: HostId) {
        let Some(fault) = self.faults.impaired.of(Fault::TaskStall, host) else { return };
        let ((hit, all), (_, nanos)) = (fault.odds, fault.by);
        if hit > 0 && self.foreign_nodes.has_feature(host, Feature::TaskStalls) {
            self.faults.counts.add(Fault::TaskStall);
            self.notify(
                host,
                Notice::StallTasks { one_in: all / hit, max_ms: self.pace(host).to_core(nanos as u64).max(1) },
            );
        }
    }

    /// Tells a node that the fault has ended.
    pub(in crate::sim::cluster) fn resume_tasks(&mut self, host: HostId) {
        if self.foreign_nodes.has_feature(host, Feature::TaskStalls) {
            self.notify(host, Notice::ResumeTasks);
        }
    }

    /// Whether a task of the node may be halfway through its work at the end of a step, because it stalls or waits for a sync.
    pub(super) fn has_waiting_tasks(&mut self, host: HostId) -> bool {
        let may_stall = self.faults.impaired.of(Fault::TaskStall, host).is_some();
        let node = self.hosts[host].foreign_mut();
        may_stall || node.is_some_and(|node| !node.background_syncs.is_empty() || !node.notices.is_empty())
    }
}
