//! The end of the faults, and the scenario's own demands until then: its conditions, and its number of leader changes.
//!
//! Raft makes progress only if syncs are much shorter than its timeouts, and it lets any node that misses the leader depose it. So a
//! user's core fails the demands that go further only if it has made the promise on which they rest. Otherwise it gets a warning.

use crate::check::kinds::ViolationKind;
use crate::check::kinds::driver::Kind;
use crate::check::{self, Evidence};
use crate::ids::Epoch;
use crate::scenario::{Fault, FaultKind};
use crate::sim::HostId;
use crate::sim::foreign::declared::Promise;
use crate::sim::world::World;
use crate::time::Instant;

impl World<'_> {
    /// The faults are over when all steps are done and `until` has come true; without `until`, when their time is over.
    pub(crate) fn faults_are_over(&mut self) -> bool {
        let elapsed = self.now.since(Instant::ZERO);
        if let Some(is_true) = self.until_holds() {
            if is_true {
                return true;
            }
            let at_most = self.plan.until.as_ref().and_then(|until| until.at_most).unwrap_or(self.plan.duration);
            if elapsed >= at_most {
                let lacks_leader = self.foreign_nodes.evidence.has(Evidence::ROLE) && self.hosts.leader().is_none();
                let leader = if lacks_leader { "; no node leads" } else { "" };
                let kind = Kind::UntilNotTrue { owed: at_most, status: self.faults.script.status() + leader };
                return !self.miss_condition(kind);
            }
            return false;
        }
        if let Some(stuck) = self.faults.script.stuck_step(&self.plan, self.now) {
            return !self.miss_condition(stuck);
        }
        elapsed >= self.plan.duration && self.faults.script.is_done()
    }

    /// Compares the number of leader changes with the limits of the scenario.
    pub(super) fn judge_leader_changes(&mut self) {
        let Some((least, most)) = self.plan.expect.leader_changes else { return };
        // A leader that is replaced before any record is committed belongs to the first election.
        let ledger = self.run_judge.judge().ledger();
        let first = match ledger.committed().is_empty() {
            true => self.faults.script.first_commit().unwrap_or(Epoch::ZERO),
            false => ledger.committed_in(0),
        };
        let changes = self.leader_changes();
        if changes < least || self.observers.leaders.changes_since(first) > most {
            let most = Some(most).filter(|&most| most != u64::MAX);
            let kind = Kind::LeaderChangesUnexpected { changes, least, most };
            let had_slow_disk = self.faults.counts.to_map().contains_key(&FaultKind::SlowSync);
            let promise = if had_slow_disk { Promise::SlowDisks } else { Promise::HarmlessIsolation };
            self.miss_demand(check::LEADER_CHANGES, &kind, (changes >= least).then_some(promise));
        }
    }

    /// Reports a condition that has not come true, with the slow disk that may be the cause. Returns whether the run fails.
    fn miss_condition(&mut self, mut kind: Kind) -> bool {
        let is_needed = |node: HostId| self.hosts.leader().is_none_or(|leader| leader == node);
        let is_slow = |node: HostId| self.faults.impaired.of(Fault::SlowSync, node).is_some();
        let slow = self.roster.voters().iter().copied().find(|&node| is_needed(node) && is_slow(node));
        if let (Some(node), Kind::UntilNotTrue { status, .. } | Kind::StepStuck { status, .. }) = (slow, &mut kind) {
            *status += &format!("; the fault slow_sync still delays the disk of n{}", node.0);
        }
        self.miss_demand(check::UNTIL, &kind, slow.map(|_| Promise::SlowDisks))
    }

    /// Reports a demand that was not met, and the promise on which it rests. Returns whether the run fails.
    fn miss_demand(&mut self, property: &'static str, kind: &Kind, promise: Option<Promise>) -> bool {
        let found = kind.violation(property, self.now, None);
        if let (Some(servers), None) = (&mut self.servers, promise) {
            servers.missed_condition = Some(found);
            return false;
        }
        match promise.is_none_or(|promise| self.all_promise(promise)) || !self.foreign_nodes.are_plain_raft() {
            true => self.run_judge.violate(found),
            false => self.run_judge.warn(found),
        }
    }
}
