//! The operator of a damaged node that cannot heal. A quorum needs none, except at these limits:
//!
//! - No voter has an intact copy of the batch, and a majority may have had it. That includes all damage of the only voter.
//! - A peer has cleaned the batch of a hole, and the only copy of a needed batch lies behind a hole.
//! - A node of a dynamic quorum has lost its vote, and each record that lists the present voters.
//!
//! The operator then restores a backup, and the run counts that. The operator acts after the random faults. In a scenario with
//! steps, which may wait for the node, the operator acts at once.

use std::time::Duration;

use crate::check::event::{DamageEvent, ObservedEvent};
use crate::check::{BatchMark, Damage};
use crate::ids::{Epoch, Offset};
use crate::log::{Advice, FileName, SnapshotId};
use crate::node::repair::proof::Reply;
use crate::node::repair::wait::Wait;
use crate::node::start::Refusal;
use crate::scenario::Fault;
use crate::sim::HostId;
use crate::sim::cluster::faults::rot::damage_in_words;
use crate::sim::cluster::faults::{Effect, Source};
use crate::sim::cluster::{Cluster, Hooks};
use crate::sim::hosts::hidden_damage::{Harm, HarmKind};
use crate::sim::hosts::{Host, PlannedRestart};
use crate::sim::monitor::coverage::RepairMark;
use crate::trace::event::{Act, State};

impl Cluster<'_> {
    /// Handles a start that has refused. A node may refuse only if it has a damaged disk, and knows of no other voter.
    pub(in crate::sim::cluster) fn refuses_to_start(
        &mut self,
        hooks: &mut impl Hooks,
        host: HostId,
        refusal: &Refusal,
    ) {
        let harms = self.hosts[host].marked_harms();
        let harm = harms.iter().find(|harm| !harm.is_derived()).or(harms.first()).cloned();
        let has_lost_voters = self.has_lost_voters(host, refusal);
        let may_refuse = self.roster.is_only_voter(host) || self.plan.beyond_budget || has_lost_voters;
        let Some(harm) = harm.filter(|_| may_refuse) else {
            return self.node_panicked(hooks, host, &format!("the node refuses to start: {refusal}"));
        };
        let advice = refusal.advice();
        self.note(|| Act::remark_on(host.0, format!("refuses to start: {refusal}")));
        self.faults.timeline.add_consequence(self.now, "refused start", || {
            format!("of n{}: {}", host.0, damage_in_words(std::slice::from_ref(&harm)))
        });
        let event = DamageEvent::Refuses { file: harm.file, is_derived: harm.is_derived(), advice: &advice };
        self.show(Some(host), ObservedEvent::Damage(event));
        self.kill(hooks, host);
        match advice.first() {
            _ if !self.has_operator() => {}
            Some(&Advice::Delete(file)) if self.hosts[host].harms().iter().any(|harm| harm.file == file) => {
                self.note_operator(host, &format!("deletes {file}"));
                let state = &mut self.hosts[host];
                state.retain_harms(|harm| harm.file != file);
                Harm { file, kind: HarmKind::Missing }.write_to(&mut state.disk);
                state.disk.write_back();
                self.restart_after(host, OPERATOR_TAKES);
            }
            _ if has_lost_voters => self.restore_backup(hooks, host, RepairMark::LostVoters),
            _ => self.restore_backup(hooks, host, RepairMark::NoIntactCopy),
        }
    }

    /// A node reports that no peer has given it these records.
    pub(in crate::sim::cluster) fn node_waits(&mut self, hooks: &mut impl Hooks, host: HostId, wait: &Wait) {
        self.record_state(host, || State::Remark { words: format!("says: {wait}") });
        if let Some(limit) = self.limit_reached(host, wait).filter(|_| self.has_operator()) {
            if self.hosts[host].stands_still() {
                self.kill(hooks, host);
            }
            self.restore_backup(hooks, host, limit);
        }
    }

    /// Whether a node of a dynamic quorum has lost its vote, and with it each sign of another voter.
    fn has_lost_voters(&self, host: HostId, refusal: &Refusal) -> bool {
        let deems_itself_alone = refusal.advice().contains(&Advice::AllowVote) && !self.has_no_other_voter(host);
        // Nothing in its directory shows that the quorum has had a leader, and the file with the first voters is damaged.
        let knows_no_voter = refusal.advice().contains(&Advice::Delete(FileName::Snapshot(SnapshotId::BOOTSTRAP)));
        let has_lost_vote = self.membership.may_change() && self.hosts[host].hidden_damage.may_cost_vote;
        has_lost_vote && (deems_itself_alone || knows_no_voter)
    }

    /// The only voter of a dynamic quorum waits for a leader if it has neither a segment nor its quorum-state. Returns whether the
    /// operator restores its backup for that reason.
    pub(in crate::sim::cluster) fn restores_only_voter(&mut self, hooks: &mut impl Hooks, host: HostId) -> bool {
        let state = &self.hosts[host];
        let has_lost_vote = state
            .marked_harms()
            .iter()
            .any(|harm| matches!(harm.file, FileName::QuorumState | FileName::MetaProperties));
        let has_segment = state.disk.names.keys().any(|file| matches!(file, FileName::Segment(_)));
        let is_restored =
            self.has_no_other_voter(host) && self.membership.is_dynamic() && has_lost_vote && !has_segment;
        if is_restored {
            self.kill(hooks, host);
            self.restore_backup(hooks, host, RepairMark::LostVoters);
        }
        is_restored
    }

    fn has_operator(&self) -> bool {
        self.is_healed() || !self.plan.steps.is_empty()
    }

    /// The limit that keeps a node from getting these records, if there is one.
    fn limit_reached(&self, host: HostId, wait: &Wait) -> Option<RepairMark> {
        let (voters, offset) = (self.roster.voters(), wait.offsets.start);
        let others = || voters.iter().filter(|voter| **voter != host).map(|&voter| &self.hosts[voter]);
        let committed = self.monitor.ledger().committed().at(offset);
        let own = self.hosts[host].marks.view().log.at(offset).filter(|_| !wait.accepts_snapshot);
        let batch = own.or(committed);
        let has_beginning = |other: &&Host| {
            let start = other.present_log_start();
            start > offset && other.intact_snapshot_end() >= start
                || wait.accepts_snapshot && other.intact_snapshot_end() > offset
        };
        let holders = Vec::from_iter(others().filter(|other| batch.is_some_and(|batch| other.has_intact(&batch))));
        if !holders.is_empty() {
            let is_cleaned = |hole: &BatchMark| self.hosts.iter().any(|node| node.present_log_start() >= hole.end);
            let is_blocked = |holder: &&Host| {
                holder.stands_still() && holder.damaged_batches().any(|hole| hole.end <= offset && is_cleaned(&hole))
            };
            // A node has no epochs for the batches that it has cleaned, so only a leader can show that they are committed.
            let is_unproven = wait.asked.iter().any(|(_, reply)| *reply == Reply::HasUnprovenBatch);
            let needs_leader = is_unproven && offset < self.hosts[host].present_log_start();
            let is_limit = holders.iter().all(is_blocked) || needs_leader && !self.may_elect_without(host);
            return is_limit.then_some(RepairMark::CleanedHole);
        }
        if others().any(|other| has_beginning(&other)) {
            return others().filter(has_beginning).all(Host::stands_still).then_some(RepairMark::CleanedHole);
        }
        // A leader would prove the batch uncommitted.
        (batch == committed || !self.may_elect_without(host)).then_some(RepairMark::NoIntactCopy)
    }

    /// Whether the other voters can elect a leader.
    fn may_elect_without(&self, host: HostId) -> bool {
        let can_vote = |other: &&Host| {
            let (disk, key) = (other.marks.view(), other.key());
            let has_key = self.membership.committed.iter().any(|voter| voter.admits(key));
            !other.stands_still() && disk.damage == Damage::None && disk.quorum.is_some() && has_key
        };
        let is_majority = |voters: &[HostId]| {
            let able = voters.iter().filter(|voter| **voter != host && can_vote(&&self.hosts[**voter]));
            2 * able.count() > voters.len()
        };
        // The other nodes may have any list of voters in this log too, whether it is committed or not.
        let (ledger, log) = (self.monitor.ledger(), self.hosts[host].marks.view().log);
        let open = ledger.voter_records().iter().filter(|record| record.offset >= ledger.committed_end());
        let own = open.filter(|record| log.at(record.offset) == Some(record.batch));
        let mut lists = own.map(|record| Vec::from_iter(record.voters.keys().map(|key| HostId(key.id.0))));
        // A candidate counts the voters of its own log, and gets no vote from a longer log.
        let could_win = |candidate: HostId| {
            let is_supporter = |voter: &&HostId| {
                **voter != host && can_vote(&&self.hosts[**voter]) && self.log_rank(**voter) <= self.log_rank(candidate)
            };
            let voters = self.voters_in_log(candidate);
            candidate != host && 2 * voters.iter().filter(is_supporter).count() > voters.len()
        };
        let has_candidate = self.roster.nodes().filter(|&node| can_vote(&&self.hosts[node])).any(could_win);
        is_majority(self.roster.voters()) && lists.all(|voters| is_majority(&voters)) && has_candidate
    }

    /// The last uncommitted voters in the log of this node, or else the committed ones.
    fn voters_in_log(&self, node: HostId) -> Vec<HostId> {
        let (ledger, log) = (self.monitor.ledger(), self.hosts[node].marks.view().log);
        let own = ledger.voter_records().iter().filter(|record| log.at(record.offset) == Some(record.batch));
        let uncommitted = own.filter(|record| ledger.committed().at(record.offset) != Some(record.batch));
        match uncommitted.max_by_key(|record| record.offset) {
            Some(record) => record.voters.keys().map(|key| HostId(key.id.0)).collect(),
            None => self.roster.voters().to_vec(),
        }
    }

    /// The last epoch and the end of a node's log, by which voters compare logs.
    fn log_rank(&self, node: HostId) -> Option<(Epoch, Offset)> {
        self.hosts[node].marks.view().log.last().map(|last| (last.epoch, last.end))
    }

    fn restore_backup(&mut self, hooks: &mut impl Hooks, host: HostId, limit: RepairMark) {
        self.count_repair(limit);
        if self.roster.is_only_voter(host)
            && self.plan.beyond_budget
            && !self.plan.dense.backup
            && !self.hosts[host].is_up()
        {
            return self.inject(hooks, Source::Machine, Effect::ReplaceDisk { host });
        }
        self.note_operator(host, "puts the damaged files back");
        if self.hosts[host].is_up() {
            return self.hosts[host].retain_harms(|harm| !matches!(harm.file, FileName::Segment(_)));
        }
        self.hosts[host].restore_backup();
        self.restart_after(host, OPERATOR_TAKES);
    }

    fn note_operator(&mut self, host: HostId, deed: &str) {
        self.note(|| Act::remark([host.0], format!("the operator of n{} {deed}", host.0)));
        self.faults.timeline.add_consequence(self.now, "the operator", || format!("of n{} {deed}", host.0));
    }

    /// After the faults, tells the judge of damage that stays. A last kill makes a node meet the damage of files that only a start
    /// reads.
    pub(crate) fn await_repairs(&mut self, hooks: &mut impl Hooks) {
        let waited = self.faults.healed_at.map_or(Duration::ZERO, |healed_at| self.now.since(healed_at));
        for host in self.roster.nodes() {
            let harms = self.hosts[host].marked_harms();
            let Some(harm) = harms.iter().min_by_key(|harm| harm.is_verified()) else { continue };
            let file = harm.file;
            if waited > REPAIRED_WITHIN {
                self.show(Some(host), ObservedEvent::Damage(DamageEvent::Stays { file, since: waited }));
                self.restart_if_started(hooks, host);
                self.hosts[host].restore_backup();
            } else if !harm.is_verified() && self.hosts[host].is_up() {
                let source =
                    Source::LastPhase(Act::remark_on(host.0, format!("is killed, so that a start reads {file}")));
                let restart = PlannedRestart::After(OPERATOR_TAKES);
                self.inject(hooks, source, Effect::Crash { host, kind: Fault::Kill, restart });
            }
        }
    }
}

const OPERATOR_TAKES: Duration = Duration::from_millis(20);

/// The time after the faults within which the nodes must have ended all damage.
const REPAIRED_WITHIN: Duration = Duration::from_secs(300);
