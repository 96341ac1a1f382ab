//! The end of the faults, and the scenario's own demands until then: its conditions, and its number of leader changes.
//!
//! The monitor decides whether a missed demand fails the run (`monitor/violations.rs`).

use crate::check::Evidence;
use crate::check::kinds::driver::Kind;
use crate::scenario::Fault;
use crate::sim::HostId;
use crate::sim::cluster::Cluster;
use crate::sim::drivers::ending::Ending;
use crate::sim::drivers::script::script::Script;
use crate::sim::monitor::Demand;
use crate::time::Instant;

impl Ending {
    /// The faults are over when all steps are done, `until` has come true, and no fault of a step still has its `lasting`.
    /// Without `until`, `duration` takes its place.
    pub(crate) fn faults_are_over(&mut self, cluster: &mut Cluster<'_>, script: &Script) -> bool {
        let (elapsed, plan) = (cluster.now().since(Instant::ZERO), cluster.plan());
        self.is_goal_reached |= script.progress.has_reached_goal(&*cluster, plan);
        if self.is_goal_reached {
            return !cluster.has_timed_fault_of_step();
        }
        let missed = match &plan.until {
            None => script.stuck_step(cluster),
            Some(until) => Some(until.at_most.unwrap_or(plan.duration)).filter(|owed| elapsed >= *owed).map(|owed| {
                let lacks_leader = cluster.cores().evidence.has(Evidence::ROLE) && cluster.hosts().leader().is_none();
                let leader = if lacks_leader { "; no node leads" } else { "" };
                Kind::UntilNotTrue {
                    owed,
                    status: script.progress.words(cluster.monitor().history().acknowledged_writes) + leader,
                }
            }),
        };
        missed.is_some_and(|kind| !miss_condition(cluster, kind))
    }

    /// Lets the monitor compare the number of leader changes with the limits of the scenario.
    pub(crate) fn judge_leader_changes(&self, cluster: &mut Cluster<'_>, script: &Script) {
        let had_slow_disk = cluster.faults().counts.to_map().contains_key(&Fault::SlowSync);
        cluster.judge_demand(Demand::LeaderChanges { first_commit: script.first_commit(), had_slow_disk });
    }
}

/// Reports a condition that has not come true. Returns whether the run fails.
fn miss_condition(cluster: &mut Cluster<'_>, kind: Kind) -> bool {
    let is_needed = |node: HostId| cluster.hosts().leader().is_none_or(|leader| leader == node);
    let is_slow = |node: HostId| cluster.faults().impaired.of(Fault::SlowSync, node).is_some();
    let slow_disk = cluster.roster().voters().iter().copied().find(|&node| is_needed(node) && is_slow(node));
    cluster.judge_demand(Demand::MissedCondition { kind, slow_disk })
}
