//! The `Storage` that raft-rs reads: the content of the journal, in memory.
//!
//! Like a store on a disk, it can answer that entries or a snapshot are not ready yet. A later tick of the node provides them.

use std::cell::{Cell, RefCell};

use raft::prelude::{ConfState, Entry, HardState, Snapshot};
use raft::{GetEntriesContext, RaftState, Result, Storage, StorageError};

pub struct Store {
    pub hard: HardState,
    /// Before the first snapshot it has the index 0, and the first members.
    pub snapshot: Snapshot,
    /// The members with which the cluster has begun, also at a node that joins later.
    pub first_members: ConfState,
    /// Never empty. The first entry is compacted: only its index and term count.
    entries: Vec<Entry>,
    /// The entries below this index are not in the cache.
    pub cache_start: u64,
    /// The requests for such entries.
    pub fetches: RefCell<Vec<GetEntriesContext>>,
    /// A follower needs a newer snapshot.
    pub wants_snapshot: Cell<bool>,
}

impl Store {
    pub fn new(first_members: ConfState, id: u64) -> Store {
        let (hard, mut snapshot) = (HardState::default(), Snapshot::default());
        if first_members.voters.contains(&id) || first_members.learners.contains(&id) {
            snapshot.mut_metadata().set_conf_state(first_members.clone());
        }
        let (fetches, wants_snapshot) = Default::default();
        Store {
            hard,
            snapshot,
            first_members,
            entries: vec![Entry::default()],
            cache_start: 0,
            fetches,
            wants_snapshot,
        }
    }

    /// A snapshot replaces the whole log, unless it is empty. Entries replace the log from their index on.
    pub fn update(&mut self, hard: HardState, snapshot: &Snapshot, entries: &[Entry]) {
        self.hard = hard;
        if !snapshot.is_empty() {
            let last = snapshot.get_metadata();
            self.entries = vec![Entry { index: last.index, term: last.term, ..Entry::default() }];
            self.snapshot = snapshot.clone();
        }
        if let Some(first) = entries.first() {
            self.entries.truncate(self.position(first.index - 1).expect("the entries continue the log") + 1);
            self.entries.extend_from_slice(entries);
        }
    }

    /// Drops the entries up to this index.
    pub fn compact(&mut self, index: u64) {
        self.entries.drain(..self.position(index).unwrap_or(0));
    }

    /// The entries behind the snapshot.
    pub fn tail(&self) -> &[Entry] {
        &self.entries[self.position(self.snapshot.get_metadata().index).expect("the log reaches its snapshot") + 1..]
    }

    fn position(&self, index: u64) -> Result<usize> {
        let position = index.checked_sub(self.entries[0].index).ok_or(StorageError::Compacted)? as usize;
        if position < self.entries.len() { Ok(position) } else { Err(StorageError::Unavailable.into()) }
    }
}

impl Storage for Store {
    fn initial_state(&self) -> Result<RaftState> {
        Ok(RaftState::new(self.hard.clone(), self.snapshot.get_metadata().get_conf_state().clone()))
    }

    fn entries(&self, low: u64, high: u64, bytes: impl Into<Option<u64>>, by: GetEntriesContext) -> Result<Vec<Entry>> {
        let positions = self.position(low - 1)? + 1..=self.position(high - 1)?;
        if low < self.cache_start && by.can_async() {
            self.fetches.borrow_mut().push(by);
            return Err(StorageError::LogTemporarilyUnavailable.into());
        }
        let mut entries = self.entries[positions].to_vec();
        raft::util::limit_size(&mut entries, bytes.into());
        Ok(entries)
    }

    fn term(&self, index: u64) -> Result<u64> {
        Ok(self.entries[self.position(index)?].term)
    }

    fn first_index(&self) -> Result<u64> {
        Ok(self.entries[0].index + 1)
    }

    fn last_index(&self) -> Result<u64> {
        Ok(self.entries[self.entries.len() - 1].index)
    }

    /// raft-rs demands that the receiver is a member in the snapshot, and drops any other.
    fn snapshot(&self, index_min: u64, to: u64) -> Result<Snapshot> {
        let last = self.snapshot.get_metadata();
        let ConfState { voters, voters_outgoing, learners, .. } = last.get_conf_state();
        if last.index >= index_min && [voters, voters_outgoing, learners].iter().any(|ids| ids.contains(&to)) {
            return Ok(self.snapshot.clone());
        }
        self.wants_snapshot.set(true);
        Err(StorageError::SnapshotTemporarilyUnavailable.into())
    }
}
