//! The end of the faults, and the scenario's own demands until then: its conditions, and its number of leader changes.
//!
//! Raft makes progress only if syncs are much shorter than its timeouts, and it lets any node that misses the leader depose it. So a
//! user's core fails the demands that go further only if it has made the promise on which they rest. Otherwise it gets a warning.
//! So does any other core whose leader goes on taking writes while its disk hangs.

use crate::check::kinds::ViolationKind;
use crate::check::kinds::driver::Kind;
use crate::check::{self, Evidence};
use crate::history::operation::{Operation, Outcome};
use crate::ids::Epoch;
use crate::scenario::{Fault, FaultKind};
use crate::sim::HostId;
use crate::sim::cluster::Cluster;
use crate::sim::drivers::ending::Ending;
use crate::sim::drivers::script::script::Script;
use crate::sim::foreign::declared::Promise;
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
                return !self.miss_condition(cluster, kind);
            }
            return false;
        }
        if let Some(stuck) = script.stuck_step(cluster) {
            return !self.miss_condition(cluster, stuck);
        }
        elapsed >= cluster.plan().duration && script.is_done()
    }

    /// Compares the number of leader changes with the limits of the scenario.
    pub(crate) fn judge_leader_changes(&mut self, cluster: &mut Cluster<'_>, script: &Script) {
        let Some((least, most)) = cluster.plan().expect.leader_changes else { return };
        // A leader that is replaced before any record is committed belongs to the first election.
        let ledger = cluster.ledger();
        let first = match ledger.committed().is_empty() {
            true => script.first_commit().unwrap_or(Epoch::ZERO),
            false => ledger.committed_in(0),
        };
        let leaders = &cluster.monitor().leaders;
        let changes = leaders.changes_since(Epoch::ZERO);
        if changes < least || leaders.changes_since(first) > most {
            let most = Some(most).filter(|&most| most != u64::MAX);
            let kind = Kind::LeaderChangesUnexpected { changes, least, most };
            let had_slow_disk = cluster.faults().counts.to_map().contains_key(&FaultKind::SlowSync);
            let promise = if had_slow_disk { Promise::SlowDisks } else { Promise::HarmlessIsolation };
            self.miss_demand(cluster, check::LEADER_CHANGES, &kind, (changes >= least).then_some(promise));
        }
    }

    /// Reports a condition that has not come true, with the slow disk that may be the cause. Returns whether the run fails.
    fn miss_condition(&mut self, cluster: &mut Cluster<'_>, mut kind: Kind) -> bool {
        let is_needed = |node: HostId| cluster.hosts().leader().is_none_or(|leader| leader == node);
        let is_slow = |node: HostId| cluster.faults().impaired.of(Fault::SlowSync, node).is_some();
        let slow = cluster.roster().voters().iter().copied().find(|&node| is_needed(node) && is_slow(node));
        if let (Some(node), Kind::UntilNotTrue { status, .. } | Kind::StepStuck { status, .. }) = (slow, &mut kind) {
            *status += &format!("; the fault slow_sync still delays the disk of n{}", node.0);
        }
        if slow.is_some()
            && cluster.cores().has_any()
            && !cluster.cores().all_promise(cluster.plan(), Promise::SlowDisks)
            && takes_writes(cluster)
        {
            // The followers of this leader commit for it, so Raft needs no other leader.
            let found = kind.violation(check::UNTIL, cluster.now(), None);
            return cluster.judge().warn(found);
        }
        self.miss_demand(cluster, check::UNTIL, &kind, slow.map(|_| Promise::SlowDisks))
    }

    /// Reports a demand that was not met, and the promise on which it rests. Returns whether the run fails.
    fn miss_demand(
        &mut self,
        cluster: &mut Cluster<'_>,
        property: &'static str,
        kind: &Kind,
        promise: Option<Promise>,
    ) -> bool {
        let found = kind.violation(property, cluster.now(), None);
        if promise.is_none() && cluster.cores().evidence.is_of_server() {
            self.missed_condition = Some(found);
            return false;
        }
        match promise.is_none_or(|promise| cluster.cores().all_promise(cluster.plan(), promise))
            || !cluster.cores().are_plain_raft()
        {
            true => cluster.judge().violate(found),
            false => cluster.judge().warn(found),
        }
    }
}

/// Whether a write that was invoked within the last few election timeouts has succeeded.
fn takes_writes(cluster: &Cluster<'_>) -> bool {
    let is_recent = |it: &&Operation| cluster.now().since(it.invoked) < cluster.plan().settings.election_timeout * 5;
    let mut recent = cluster.history().operations().iter().rev().take_while(is_recent);
    recent.any(|it| matches!(&it.outcome, Outcome::Ok(told) if told.is_of_write()))
}
