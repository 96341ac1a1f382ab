//! The feature `task_stalls`: for a while, single goroutines or tasks of a node stall, and the others go on.
//!
//! The simulator decides when, how often and how long. Only the core knows its tasks, so it picks them, by the node's seed.
//! A node without the feature, such as kraftbed's own, counts as one task: its whole process stalls after some of its steps.

use std::time::Duration;

use crate::scenario::Fault;
use crate::sim::HostId;
use crate::sim::adapter_protocol::features::Feature;
use crate::sim::adapter_protocol::notices::Notice;
use crate::sim::cluster::faults::{Effect, Source};
use crate::sim::cluster::{Cluster, Hooks};
use crate::sim::hosts::PauseCause;
use crate::sim::scheduled::ClusterEvent;

impl Cluster<'_> {
    /// Tells a node of the fault `task_stall`, if that is in force on it.
    pub(in crate::sim::cluster) fn stall_tasks(&mut self, host: HostId) {
        let Some(fault) = self.faults.impaired.of(Fault::TaskStall, host) else { return };
        let ((hit, all), (_, nanos)) = (fault.odds, fault.by);
        if hit > 0 && self.foreign_nodes.has_feature(host, Feature::TaskStalls) {
            self.faults.counts.add(Fault::TaskStall);
            self.faults.impaired.note_hit(Fault::TaskStall, host);
            self.notify(
                host,
                Notice::StallTasks { one_in: all / hit, max_ms: self.pace(host).to_core(nanos as u64).max(1) },
            );
        }
    }

    /// Draws whether a node without the feature stalls after the step that it has just taken.
    pub(in crate::sim::cluster) fn maybe_stall_process(&mut self, host: HostId) {
        let may_stall = self.faults.impaired.of(Fault::TaskStall, host).is_some()
            && !self.foreign_nodes.has_feature(host, Feature::TaskStalls);
        if may_stall && self.impairment_hits(Fault::TaskStall, host).is_some() {
            // The outputs of the step may not be carried out yet.
            self.queue.schedule(self.now, ClusterEvent::Stall { host, incarnation: self.hosts[host].incarnation });
        }
    }

    pub(in crate::sim::cluster) fn stall_process(&mut self, hooks: &mut impl Hooks, host: HostId, incarnation: u32) {
        let (fault, state) = (self.faults.impaired.of(Fault::TaskStall, host), &mut self.hosts[host]);
        let Some(fault) = fault.filter(|_| state.incarnation == incarnation && !state.is_paused) else { return };
        let lasting = Duration::from_nanos(state.stream.between(0, fault.by.1 as u64));
        self.inject(hooks, Source::Machine, Effect::StallProcess { host, lasting });
    }

    /// Tells a node that the fault has ended.
    pub(in crate::sim::cluster) fn resume_tasks(&mut self, host: HostId) {
        if self.hosts[host].is_paused_by(PauseCause::TaskStall) {
            self.hosts[host].pause(&mut self.queue, self.now, Some(Duration::ZERO), PauseCause::TaskStall);
        }
        if self.foreign_nodes.has_feature(host, Feature::TaskStalls) {
            self.notify(host, Notice::ResumeTasks);
        }
    }

    /// Whether a task of the node may be halfway through its work at the end of a step, because it stalls or waits for a sync.
    pub(super) fn has_waiting_tasks(&mut self, host: HostId) -> bool {
        let may_stall = self.faults.impaired.of(Fault::TaskStall, host).is_some();
        let node = self.hosts[host].foreign_mut();
        may_stall || node.is_some_and(|node| !node.disk.background_syncs.is_empty() || !node.notices.is_empty())
    }
}
