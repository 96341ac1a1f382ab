//! Follows the committed voters, and the notes of nodes about their voters and keys.

use crate::digest::Digest;
use crate::ids::ReplicaKey;
use crate::prng::Prng;
use crate::raft::VoterNote;
use crate::sim::HostId;
use crate::sim::cluster::Cluster;
use crate::sim::monitor::coverage::{Situation, VoterMark};
use crate::trace::event::{Act, State};

impl Cluster<'_> {
    /// Removes the static list of a node that is about to start, if that is safe and the seed says so.
    pub(super) fn maybe_remove_list(&mut self, host: HostId) {
        if !self.membership.is_dynamic() || !self.hosts[host].identity.has_list {
            return;
        }
        let name = format!("list {} {}", host.0, self.hosts[host].starts);
        if self.all_voters_have_upgraded() && Prng::new(self.plan.seed, Digest::of(name.as_bytes())).chance(1, 2) {
            self.hosts[host].identity.has_list = false;
            self.monitor.coverage_mut().count_situation(Situation::Voters(VoterMark::ListRemoved));
            self.note(|| Act::remark_on(host.0, "gets bootstrap servers in place of its static list"));
        }
    }

    /// Whether the record of the upgrade is durable on every voter.
    fn all_voters_have_upgraded(&self) -> bool {
        let ledger = self.monitor.ledger();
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
    pub(super) fn voters_noted(&mut self, host: HostId, note: VoterNote) {
        let state = State::of_voter_note(&note);
        match note {
            VoterNote::Changed { offset, .. } => {
                let earlier = std::mem::replace(&mut self.hosts[host].identity.voters_offset, offset);
                if offset < earlier {
                    self.monitor.coverage_mut().count_situation(Situation::Voters(VoterMark::Reverted));
                }
            }
            VoterNote::NewKey { former, key } => {
                let identity = &mut self.hosts[host].identity;
                identity.directory = key.directory.expect("invariant: a node knows its own directory id");
                (identity.has_former_key, identity.replaces_key) = (true, true);
                identity.given_up.push(former);
                self.monitor.coverage_mut().count_situation(Situation::Voters(VoterMark::NewKey));
            }
            VoterNote::Joining { .. } => {
                self.monitor.coverage_mut().count_situation(Situation::Voters(VoterMark::Joining))
            }
            _ => {}
        }
        if let Some(state) = state {
            self.record_state(host, || state);
        }
    }

    /// Lets the roster follow the committed voters.
    pub(super) fn follow_voters(&mut self) {
        let ledger = self.monitor.ledger();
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
            (self.monitor.leaders().last().is_some_and(is_gone), VoterMark::LeaderRemoved),
        ];
        marks
            .into_iter()
            .filter(|(is_so, _)| *is_so)
            .for_each(|(_, mark)| self.monitor.coverage_mut().count_situation(Situation::Voters(mark)));
        self.roster.follow(&keys);
        self.monitor.on_access_changed();
        self.membership.committed = keys;
    }
}
