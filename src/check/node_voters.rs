//! The voters of one node, by the judge's own reading of that node's log. The ledger keeps them, and all properties ask the ledger.
//!
//! A record counts from the moment when its write is queued, because a leader uses a set before its disk has it (R18). If the
//! driver does not read a node's files, the voters are those of its view. Some other cores use a set only when they have applied it.

use std::slice;
use std::sync::Arc;

use crate::check::{BatchMark, MarkLog};
use crate::ids::{Epoch, Offset, ReplicaKey};
use crate::raft::voters::VoterSet;
use crate::sort::Sort;

/// A voter record that some node has written.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(crate) struct WrittenVoters {
    pub offset: Offset,
    pub epoch: Epoch,
    pub batch: BatchMark,
    /// For a joint change, the voters of both sets.
    pub voters: VoterSet,
    /// For a joint change, the new set and the former one. A decision needs a majority of each.
    pub joint: Option<[VoterSet; 2]>,
    /// The level in its batch; 1 if that has none.
    pub kraft_version: i16,
    /// Whether its batch is the first of the epoch.
    pub begins_epoch: bool,
}

impl WrittenVoters {
    /// The sets of which a decision needs a majority, the new one first.
    pub(crate) fn majorities(&self) -> &[VoterSet] {
        self.joint.as_ref().map_or(slice::from_ref(&self.voters), |sets| sets)
    }
}

#[derive(Debug, Default)]
pub(super) struct NodeVoters {
    /// The set without a record: that of the bootstrap checkpoint, the configuration or the view.
    initial: VoterSet,
    /// The level without a record; `None` if the files are not read.
    initial_level: Option<i16>,
    /// The records that the process has found or queued, ascending.
    records: Vec<Arc<WrittenVoters>>,
    /// The number of them below the end of the log, at the last look.
    in_force: usize,
    has_changed: bool,
    /// The end of the state machine, if the core uses a set only when it has applied its record.
    pub applied: Option<Offset>,
}

impl NodeVoters {
    /// The set that a starting process has without any record.
    pub fn begin(&mut self, initial: VoterSet, level: i16) {
        (self.initial, self.initial_level, self.has_changed) = (initial, Some(level), true);
    }

    /// The process has queued a write that begins at this offset.
    pub fn write(&mut self, from: Offset, records: impl Iterator<Item = Arc<WrittenVoters>>) {
        self.records.truncate(self.records.partition_point(|record| record.offset < from));
        self.has_changed |= self.in_force > self.records.len();
        self.in_force = self.in_force.min(self.records.len());
        self.records.extend(records);
    }

    /// A process has started with these batches in its files. Another core may have queued more already.
    pub fn add_found(&mut self, all: &[Arc<WrittenVoters>], log: &MarkLog) {
        let queued = std::mem::take(&mut self.records);
        self.reread(all, |record| {
            log.at(record.batch.base) == Some(record.batch) || queued.iter().any(|it| **it == *record)
        });
    }

    /// The log has those of all written records that `is_held` accepts.
    pub fn reread(&mut self, all: &[Arc<WrittenVoters>], is_held: impl Fn(&WrittenVoters) -> bool) {
        self.records = all.iter().filter(|record| is_held(record)).cloned().collect();
        self.records.sort_stable_by_key(|record| record.offset);
        (self.in_force, self.has_changed) = (self.records.len(), !all.is_empty() || self.has_changed);
    }

    /// Enters a look at a node with these voters in its view, and this end of its log. Returns whether the set may have changed.
    pub fn look(&mut self, shown: &VoterSet, end: Offset) -> bool {
        if self.initial_level.is_none() && !self.initial.keys().eq(shown.keys()) {
            self.initial = shown.clone();
        }
        let in_force = self.records.partition_point(|record| record.offset < self.applied.unwrap_or(end));
        (std::mem::replace(&mut self.in_force, in_force) != in_force) | std::mem::take(&mut self.has_changed)
    }

    /// Whether the judge reads the node's files.
    pub fn are_read(&self) -> bool {
        self.initial_level.is_some()
    }

    /// The records that the process has found or queued, in force or not.
    pub fn queued(&self) -> &[Arc<WrittenVoters>] {
        &self.records
    }

    /// The sets that decide by the last record in force that `is_earlier` accepts.
    pub fn majorities(&self, is_earlier: impl Fn(&WrittenVoters) -> bool) -> &[VoterSet] {
        let record = self.records().iter().rfind(|record| is_earlier(record));
        record.map_or(slice::from_ref(&self.initial), |record| record.majorities())
    }

    /// The records in the log, ascending.
    pub fn records(&self) -> &[Arc<WrittenVoters>] {
        &self.records[..self.in_force]
    }

    /// The set in force at the end of the log.
    pub fn latest(&self) -> &VoterSet {
        self.records().last().map_or(&self.initial, |record| &record.voters)
    }

    /// The set of the last record that `is_earlier` accepts.
    pub fn before(&self, is_earlier: impl Fn(&WrittenVoters) -> bool) -> &VoterSet {
        self.records().iter().rfind(|record| is_earlier(record)).map_or(&self.initial, |record| &record.voters)
    }

    /// The level of `kraft.version` at the end of the log.
    pub fn kraft_version(&self) -> i16 {
        self.records().last().map_or(self.initial_level.unwrap_or(0), |record| record.kraft_version)
    }

    /// Whether the node's configuration names this replica by its id alone.
    pub fn lists(&self, key: ReplicaKey) -> bool {
        self.initial.find(key.id).is_some_and(|voter| voter.key.directory.is_none())
    }

    /// The offset of the record that has removed this key, if that is the last change of keys.
    pub fn removal_of(&self, key: ReplicaKey) -> Option<Offset> {
        let same = self.records().iter().rev().take_while(|record| record.voters.keys().eq(self.latest().keys()));
        let since = same.last()?.offset;
        (self.before(|record| record.offset < since).contains(key) && !self.latest().contains(key)).then_some(since)
    }
}

/// The nodes of these sets, if they are the two of a joint configuration.
pub(super) fn joint_nodes(sets: &[VoterSet]) -> Option<[Vec<usize>; 2]> {
    let [new, old] = sets else { return None };
    Some([new, old].map(|set| set.keys().map(|key| key.id.0 as usize).collect()))
}
