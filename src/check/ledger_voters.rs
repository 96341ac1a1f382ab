//! The ledger's knowledge of voters and keys: the voter records that were written, and the logs that lost disks had.

use std::sync::Arc;

use crate::check::allowances::Allowance;
use crate::check::{BatchMark, DiskView, Ledger, MarkLog, Mirror, WrittenVoters};
use crate::ids::{Epoch, Offset, ReplicaId, ReplicaKey};
use crate::raft::voters::VoterSet;

impl Ledger {
    /// A process starts with these voters and this `kraft.version`, unless its log has others.
    pub(crate) fn enter_initial_voters(&mut self, node: usize, voters: VoterSet, level: i16) {
        self.mirror(node).voters.begin(voters, level);
    }

    /// A node has queued a write to its log from this offset on, with these voter records.
    pub(crate) fn enter_write(&mut self, node: usize, from: Offset, records: Vec<WrittenVoters>) {
        let all = &mut self.voter_records;
        let shared = Vec::from_iter(records.into_iter().map(|record| {
            let known = all.iter().rposition(|known| **known == record).unwrap_or_else(|| {
                all.push(Arc::new(record));
                all.len() - 1
            });
            Arc::clone(&all[known])
        }));
        self.mirror(node).voters.write(from, shared.into_iter());
    }

    /// A node with the feature `entries` has this log, and has just written these voter records into it.
    pub(crate) fn enter_entries(&mut self, node: usize, log: &MarkLog, records: Vec<WrittenVoters>) {
        self.enter_write(node, Offset::ZERO, records);
        let all = std::mem::take(&mut self.voter_records);
        self.mirror(node).voters.reread(&all, |record| log.at(record.offset) == Some(record.batch));
        self.voter_records = all;
    }

    /// A node that uses a set only when it has applied its record has applied all records below this offset.
    pub(crate) fn enter_applied(&mut self, node: usize, end: Offset) {
        self.mirror(node).voters.applied = Some(end);
    }

    /// Every voter record that any node has queued, in the order in which they first were.
    pub(crate) fn voter_records(&self) -> &[Arc<WrittenVoters>] {
        &self.voter_records
    }

    /// Whether this very record is committed.
    pub(crate) fn is_committed(&self, record: &WrittenVoters) -> bool {
        self.committed().at(record.batch.base) == Some(record.batch)
    }

    /// The last committed voter record.
    pub(crate) fn committed_voter_record(&self) -> Option<&WrittenVoters> {
        // A leader writes a record after all those before it in its log.
        self.voter_records.iter().rfind(|record| self.is_committed(record)).map(|record| &**record)
    }

    /// The voters of that record.
    pub(crate) fn committed_voters(&self) -> Option<&VoterSet> {
        self.committed_voter_record().map(|record| &record.voters)
    }

    /// The voters in force on a node; `None` if it knows none.
    pub(crate) fn voters(&self, node: usize) -> Option<&VoterSet> {
        Some(self.node(node)?.voters()).filter(|voters| !voters.is_empty())
    }

    /// The offset of the record from which on a node's log has these voters, if it has them.
    pub(crate) fn offset_of(&self, node: usize, voters: &VoterSet) -> Option<Offset> {
        let records = self.node(node)?.voters.records().iter().rev();
        records.take_while(|record| record.voters.keys().eq(voters.keys())).last().map(|record| record.offset)
    }

    /// The sets that may also commit this batch for a node.
    pub(crate) fn former_majorities(&self, node: usize, mark: &BatchMark) -> Option<&[VoterSet]> {
        let voters = &self.node(node).filter(|_| self.allows(node, Allowance::CommitByFormerVoters))?.voters;
        let last = voters.records().last().filter(|last| mark.base <= last.offset)?;
        Some(voters.majorities(|record| record.offset < last.offset))
    }

    /// Whether this voter has said on the wire that it grants its vote of the epoch to that candidate.
    pub(crate) fn has_granted(&self, epoch: Epoch, voter: ReplicaKey, candidate: ReplicaId) -> bool {
        let mut grants = self.granted.get(&(epoch, voter.id.0 as usize)).into_iter().flatten();
        grants.any(|(by, to)| by.is_none_or(|by| voter.admits(by)) && to.id == candidate)
    }
}

impl Mirror {
    /// The voters in force on the node; empty before the first look at it.
    pub(crate) fn voters(&self) -> &VoterSet {
        self.voters.latest()
    }

    /// The sets of which the node needs a majority: one, or two during a joint change.
    pub(crate) fn majorities(&self) -> &[VoterSet] {
        self.voters.majorities(|_| true)
    }

    /// The voters that the node had when it campaigned in this epoch, which it leads.
    pub(crate) fn voters_before(&self, epoch: Epoch) -> &VoterSet {
        self.voters.before(|record| record.epoch < epoch)
    }

    /// The level of `kraft.version` at the end of the node's log.
    pub(crate) fn kraft_version(&self) -> i16 {
        self.voters.kraft_version()
    }

    /// Whether the node runs, and is a voter or does not know that its removal is committed (R21).
    pub(crate) fn may_campaign(&self) -> bool {
        let is_open = |key| self.voters.removal_of(key).is_some_and(|offset| offset >= self.known_committed);
        self.state.is_some_and(|state| self.voters().contains(state.key) || is_open(state.key))
    }

    /// Whether the node's own static list names it, so that it votes by its id.
    pub(crate) fn is_listed(&self) -> bool {
        self.state.map(|state| state.key).or(self.key).is_some_and(|key| self.voters.lists(key))
    }

    /// Whether this voter has the batch durably, or had it when a fault took its disk. A leader rightly counts its last fetches.
    pub(crate) fn has_acknowledged(&self, voter: ReplicaKey, mark: &BatchMark, disk: &DiskView<'_>) -> bool {
        let is_here = voter.directory.is_none() || self.key == Some(voter);
        is_here && (disk.durable_at(mark.base).as_ref() == Some(mark) || self.lost(mark, disk))
            || self.dead_keys.iter().any(|(key, log)| *key == voter && log.at(mark.base).as_ref() == Some(mark))
    }
}
