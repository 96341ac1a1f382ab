//! Raises the violations that no property finds: missed demands of a scenario, broken rules of the protocol, busy loops, and
//! panics of clients. No other file of the simulator makes a violation.
//!
//! Raft makes progress only if syncs are much shorter than its timeouts, and it lets any node that misses the leader depose it. So a
//! user's core fails the demands that go further only if it has made the promise on which they rest. Otherwise it gets a warning.
//! So does any other core whose leader goes on taking writes while its disk hangs.

use std::time::Duration;

use crate::check::kinds::driver::Kind;
use crate::check::kinds::{ViolationKind, process, servers};
use crate::check::{self, CORE, CauseOfEnd, NEVER_PANICS, NO_BUSY_LOOP, before_numbers};
use crate::history::operation::{Operation, Outcome};
use crate::ids::Epoch;
use crate::interpreter::demands::{outage_over, outage_unjudged};
use crate::sim::HostId;
use crate::sim::adapter_protocol::declared::Promise;
use crate::sim::adapter_protocol::host::CRASH_CHARS_MAX;
use crate::sim::adapter_protocol::{CoreError, Rule};
use crate::sim::monitor::history::History;
use crate::sim::monitor::run_judge::RunJudge;
use crate::sim::monitor::{ClusterView, Monitor};
use crate::time::Instant;

/// A demand of the scenario, with the facts that only the drivers know.
#[derive(Debug)]
pub(crate) enum Demand {
    /// A condition has not come true. The slow disk of a node that the quorum needs may be the cause.
    MissedCondition { kind: Kind, slow_disk: Option<HostId> },
    /// The faults are over, so the leader changes can be counted. `first_commit` is the epoch in which the script saw one.
    LeaderChanges { first_commit: Option<Epoch>, had_slow_disk: bool },
    /// An outage may be under way. The run should end in it, so that the report shows the cluster that is stuck.
    CurrentOutage,
    /// The run is over, so its outages are known.
    LongestOutage,
}

impl Monitor {
    /// Returns whether the run fails.
    pub(crate) fn judge_demand(&mut self, cluster: &ClusterView<'_>, demand: Demand) -> bool {
        match demand {
            Demand::MissedCondition { kind, slow_disk } => self.miss_condition(cluster, kind, slow_disk),
            Demand::LeaderChanges { first_commit, had_slow_disk } => {
                let promise = if had_slow_disk { Promise::SlowDisks } else { Promise::HarmlessIsolation };
                self.judge_leader_changes(cluster, first_commit, promise)
            }
            Demand::CurrentOutage => {
                let may_exceed = |limit: &Duration| self.attempts.may_have_outage(cluster.now, *limit);
                let limit = cluster.plan.expect.longest_outage.filter(may_exceed);
                limit.is_some_and(|limit| self.judge_outages(cluster.now, limit))
            }
            Demand::LongestOutage => {
                let limit = cluster.plan.expect.longest_outage;
                limit.is_some_and(|limit| self.judge_outages_of_whole_run(cluster.now, limit))
            }
        }
    }

    /// The audit of whole servers is over. A missed demand counts, unless the audit has found its cause.
    pub(crate) fn on_servers_audited(&mut self) {
        if let Some(missed) = self.missed_demand.take() {
            self.run_judge.violate(missed);
        }
    }

    /// The upper limit rests on the promise.
    fn judge_leader_changes(
        &mut self,
        cluster: &ClusterView<'_>,
        first_commit: Option<Epoch>,
        promise: Promise,
    ) -> bool {
        let Some(limits) = cluster.plan.expect.leader_changes else { return false };
        let first = match self.ledger().committed().is_empty() {
            true => first_commit.unwrap_or(Epoch::ZERO),
            false => self.ledger().committed_in(0),
        };
        let Some(kind) = self.leaders.unexpected_changes(limits, first) else { return false };
        let are_too_many = self.leaders.changes_since(Epoch::ZERO) >= limits.0;
        self.miss_demand(cluster, check::LEADER_CHANGES, &kind, are_too_many.then_some(promise))
    }

    /// The limit is the user's own, so it holds for every core.
    fn judge_outages(&mut self, now: Instant, limit: Duration) -> bool {
        let measured = self.availability(now).filter(|_| !self.run_judge.has_violation());
        let found = measured.and_then(|measured| outage_over(limit, &measured));
        found.is_some_and(|kind| self.run_judge.violate(kind.violation(check::LONGEST_OUTAGE, now, None)))
    }

    fn judge_outages_of_whole_run(&mut self, now: Instant, limit: Duration) -> bool {
        let fails = self.judge_outages(now, limit);
        if let Some(why) =
            outage_unjudged(limit, self.availability(now).as_ref()).filter(|_| !self.run_judge.has_violation())
        {
            self.run_judge.give_up(why);
        }
        fails
    }

    /// Reports a condition that has not come true, with the slow disk that may be the cause. Returns whether the run fails.
    fn miss_condition(&mut self, cluster: &ClusterView<'_>, mut kind: Kind, slow: Option<HostId>) -> bool {
        if let (Some(node), Kind::UntilNotTrue { status, .. } | Kind::StepStuck { status, .. }) = (slow, &mut kind) {
            *status += &format!("; the fault slow_sync still delays the disk of n{}", node.0);
        }
        if slow.is_some()
            && cluster.cores.has_any()
            && !cluster.cores.all_promise(cluster.plan, Promise::SlowDisks)
            && self.history.takes_writes(cluster)
        {
            // The followers of this leader commit for it, so Raft needs no other leader.
            let found = kind.violation(check::UNTIL, cluster.now, None);
            return self.run_judge.warn(found);
        }
        self.miss_demand(cluster, check::UNTIL, &kind, slow.map(|_| Promise::SlowDisks))
    }

    /// Reports a demand that was not met, and the promise on which it rests. Returns whether the run fails.
    fn miss_demand(
        &mut self,
        cluster: &ClusterView<'_>,
        property: &'static str,
        kind: &Kind,
        promise: Option<Promise>,
    ) -> bool {
        let found = kind.violation(property, cluster.now, None);
        if promise.is_none() && cluster.cores.evidence.is_of_server() {
            self.missed_demand = Some(found);
            return false;
        }
        match promise.is_none_or(|promise| cluster.cores.all_promise(cluster.plan, promise))
            || !cluster.cores.are_plain_raft()
        {
            true => self.run_judge.violate(found),
            false => self.run_judge.warn(found),
        }
    }
}

impl History {
    /// Whether a write that was invoked within the last few election timeouts has succeeded.
    fn takes_writes(&self, cluster: &ClusterView<'_>) -> bool {
        let is_recent = |it: &&Operation| cluster.now.since(it.invoked) < cluster.plan.settings.election_timeout * 5;
        let mut recent = self.operations().iter().rev().take_while(is_recent);
        recent.any(|it| matches!(&it.outcome, Outcome::Ok(told) if told.is_of_write()))
    }
}

impl RunJudge {
    /// Ends the run because of a core.
    pub(crate) fn on_core_error(&mut self, now: Instant, host: Option<HostId>, error: CoreError) {
        let trouble = error.to_string();
        let kind = match error {
            CoreError::Silent(why) => return self.give_up(why),
            // The node has been accused of this end.
            CoreError::Ended(_) if self.is_over() && CauseOfEnd::parse(&trouble).is_some() => return,
            CoreError::Broken(rule, _) => Kind::CoreBroken { rule: rule.demand(), trouble },
            CoreError::Ended(_) => Kind::CoreEnded { rule: Rule::SpeakWhenAsked.demand(), trouble },
        };
        self.accuse(kind.violation(CORE, now, host.map(HostId::index)));
    }

    /// A node works without progress. Returns whether the run fails.
    pub(crate) fn on_busy_loop(&mut self, now: Instant, host: HostId, kind: &process::Kind) -> bool {
        self.violate(kind.violation(NO_BUSY_LOOP, now, Some(host.index())))
    }

    /// The code of a node has ended the process of its core.
    pub(crate) fn on_fatal_error(&mut self, now: Instant, host: HostId, text: &str) {
        let kind = process::Kind::Panicked { assertion: before_numbers(text), panic: text.to_owned() };
        self.violate(kind.violation(NEVER_PANICS, now, Some(host.index())));
    }

    /// A client in the workload of a whole server has crashed. It stays down if the scenario waives this.
    pub(crate) fn on_client_crashed(&mut self, cluster: &ClusterView<'_>, host: HostId, text: &str) {
        let (client, panic) = (cluster.clients.number(host), String::from_iter(text.chars().take(CRASH_CHARS_MAX)));
        let kind = servers::Kind::ClientPanicked { client, assertion: before_numbers(&panic), panic };
        self.violate(kind.violation(NEVER_PANICS, cluster.now, None));
    }
}
