//! The end of the faults, and the scenario's own demands until then: its conditions, and its number of leader changes.
//!
//! The monitor decides whether a missed demand fails the run (`monitor/violations.rs`).

use crate::check::Evidence;
use crate::check::kinds::driver::Kind;
use crate::scenario::{Fault, FaultKind};
use crate::sim::HostId;
use crate::sim::cluster::Cluster;
use crate::sim::drivers::ending::Ending;
use crate::sim::drivers::script::script::Script;
use crate::sim::monitor::Demand;
use crate::time::Instant;

impl Ending {
    /// The faults are over when all steps are done and `until` has come true; without `until`, when their time is over.
    pub(crate) fn faults_are_over(&mut self, cluster: &mut Cluster<'_>, script: &Script) -> bool {
        let elapsed = cluster.now().since(Instant::ZERO);
        if let Some(is_true) = script.until_holds(cluster) {
            if is_true {
                return true;
            }
            let at_most =
                cluster.plan().until.as_ref().and_then(|until| until.at_most).unwrap_or(cluster.plan().duration);
            if elapsed >= at_most {
                let lacks_leader = cluster.cores().evidence.has(Evidence::ROLE) && cluster.hosts().leader().is_none();
                let leader = if lacks_leader { "; no node leads" } else { "" };
                let kind = Kind::UntilNotTrue {
                    owed: at_most,
                    status: script.progress(cluster.history().acknowledged_writes) + leader,
                };
                return !miss_condition(cluster, kind);
            }
            return false;
        }
        if let Some(stuck) = script.stuck_step(cluster) {
            return !miss_condition(cluster, stuck);
        }
        elapsed >= cluster.plan().duration && script.is_done()
    }

    /// Lets the monitor compare the number of leader changes with the limits of the scenario.
    pub(crate) fn judge_leader_changes(&self, cluster: &mut Cluster<'_>, script: &Script) {
        let had_slow_disk = cluster.faults().counts.to_map().contains_key(&FaultKind::SlowSync);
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
