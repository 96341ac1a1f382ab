//! The voters that are committed, and the notes of nodes about their voters and keys.

use crate::check::Evidence;
use crate::digest::Digest;
use crate::ids::{ReplicaId, ReplicaKey};
use crate::prng::Prng;
use crate::raft::VoterNote;
use crate::scenario::drawn::Plan;
use crate::sim::HostId;
use crate::sim::hosts::Hosts;
use crate::sim::monitor::coverage::VoterMark;
use crate::sim::roster::Roster;
use crate::sim::world::World;
use crate::trace::{EventKind, voter_phrase};

/// The committed voters of a world.
#[derive(Debug)]
pub(crate) struct Membership {
    changes: Changes,
    /// The keys of the last committed voter set. A static quorum has no directory ids.
    pub committed: Vec<ReplicaKey>,
    /// The number of committed batches when these keys were read.
    batches_seen: usize,
}

/// The way in which the voters may change.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
enum Changes {
    Never,
    /// As KIP-853 says.
    ByKeys,
    /// By the feature `members` of another core.
    ByMembers,
    /// With its feature `joins` too: the nodes that do not vote are outside the cluster.
    ByJoins,
}

impl Membership {
    /// The state with which a run begins. `evidence` is that of its cores.
    pub fn new(plan: &Plan, hosts: &Hosts, evidence: Evidence) -> Membership {
        let key = |&host: &HostId| match plan.quorum.is_dynamic {
            true => hosts[host].key(),
            false => ReplicaKey::of(ReplicaId(host.0)),
        };
        // A whole server shows no voter records. Its operator changes the roster.
        let changes = match plan.may_change_voters() && !evidence.is_of_server() {
            false => Changes::Never,
            true if evidence.has_entries() && draws_joins(plan) => Changes::ByJoins,
            true if evidence.has_entries() => Changes::ByMembers,
            true => Changes::ByKeys,
        };
        Membership { changes, committed: Roster::initial(plan).voters().iter().map(key).collect(), batches_seen: 0 }
    }

    /// Whether the quorum is dynamic, or the operator or a step may ask for a change.
    pub fn may_change(&self) -> bool {
        self.changes != Changes::Never
    }

    /// Whether the voters may change, by the feature `members`.
    pub fn changes_members(&self) -> bool {
        matches!(self.changes, Changes::ByMembers | Changes::ByJoins)
    }

    /// Whether a node that does not vote may be outside the cluster.
    pub fn has_joins(&self) -> bool {
        self.changes == Changes::ByJoins
    }

    /// Whether `kraft.version` 1 is committed.
    pub fn is_dynamic(&self) -> bool {
        self.committed.iter().any(|key| key.directory.is_some())
    }
}

impl World<'_> {
    /// Removes the static list of a node that is about to start, if that is safe and the seed says so.
    pub(super) fn maybe_remove_list(&mut self, host: HostId) {
        if !self.membership.is_dynamic() || !self.hosts[host].identity.has_list {
            return;
        }
        let name = format!("list {} {}", host.0, self.hosts[host].starts);
        if self.all_voters_have_upgraded() && Prng::new(self.plan.seed, Digest::of(name.as_bytes())).chance(1, 2) {
            self.hosts[host].identity.has_list = false;
            self.observers.coverage.voters(VoterMark::ListRemoved);
            self.recorder
                .fault(self.now, None, || format!("n{} gets bootstrap servers in place of its static list", host.0));
        }
    }

    /// Whether the record of the upgrade is durable on every voter.
    fn all_voters_have_upgraded(&self) -> bool {
        let ledger = self.run_judge.judge().ledger();
        let Some(upgrade) = ledger.voter_records().iter().find(|record| ledger.is_committed(record)) else {
            return false;
        };
        self.roster.voters().iter().all(|&voter| {
            let disk = self.hosts[voter].marks.view();
            let index = disk.log.partition_point(|mark| mark.base < upgrade.batch.base);
            index < disk.durable && disk.log[index] == upgrade.batch
        })
    }

    /// Handles a note of kraftbed's own node.
    pub(crate) fn voters_noted(&mut self, host: HostId, note: VoterNote) {
        let what = voter_phrase::note(&note);
        match note {
            VoterNote::Changed { offset, .. } => {
                let earlier = std::mem::replace(&mut self.hosts[host].identity.voters_offset, offset);
                if offset < earlier {
                    self.observers.coverage.voters(VoterMark::Reverted);
                }
            }
            VoterNote::NewKey { former, key } => {
                let identity = &mut self.hosts[host].identity;
                identity.directory = key.directory.expect("invariant: a node knows its own directory id");
                (identity.has_former_key, identity.replaces_key) = (true, true);
                identity.given_up.push(former);
                self.observers.coverage.voters(VoterMark::NewKey);
            }
            VoterNote::Joining { .. } => self.observers.coverage.voters(VoterMark::Joining),
            _ => {}
        }
        let place = self.hosts.place(host);
        if let Some(what) = what {
            self.recorder.record(self.now, place, || EventKind::State { what });
        }
    }

    /// Lets the roster follow the committed voters.
    pub(super) fn follow_voters(&mut self) {
        let ledger = self.run_judge.judge().ledger();
        if std::mem::replace(&mut self.membership.batches_seen, ledger.committed().len()) == ledger.committed().len() {
            return;
        }
        let Some(voters) = ledger.committed_voters() else { return };
        if voters.iter().map(|voter| &voter.key).eq(&self.membership.committed) {
            return;
        }
        let keys: Vec<ReplicaKey> = voters.iter().map(|voter| voter.key).collect();
        let before = &self.membership.committed;
        let is_gone = |host: HostId| self.roster.is_voter(host) && keys.iter().all(|key| key.id.0 != host.0);
        let marks = [
            (!self.membership.is_dynamic() && !self.membership.changes_members(), VoterMark::Upgraded),
            (keys.len() > before.len(), VoterMark::Added),
            (keys.len() < before.len(), VoterMark::Removed),
            (self.observers.leaders.last().is_some_and(is_gone), VoterMark::LeaderRemoved),
        ];
        marks.into_iter().filter(|(is_so, _)| *is_so).for_each(|(_, mark)| self.observers.coverage.voters(mark));
        self.roster.follow(&keys);
        self.membership.committed = keys;
    }
}

/// A scenario with conditions or expectations may rely on its observers, so it has joins only if it asks for them.
fn draws_joins(plan: &Plan) -> bool {
    let is_open = plan.conditions().next().is_none() && plan.expect.leader_changes.is_none();
    plan.quorum.joins.unwrap_or_else(|| is_open && Prng::new(plan.seed, Digest::of(b"joins")).chance(1, 2))
}
