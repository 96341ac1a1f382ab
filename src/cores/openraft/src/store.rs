//! A node's vote, log and snapshot: in memory and in two journals. The log store and the state machine share them.
//!
//! The facts for the judge come from here too. openraft derives a node's role from its vote, and its calls to the
//! storage come in the true order, whereas its metrics lag and skip states. The voters are those of the metrics,
//! whenever these describe the log that the store has.

use std::collections::{BTreeMap, VecDeque};
use std::io;
use std::sync::{Arc, Mutex, MutexGuard, PoisonError};
use std::time::Duration;

use kit::facts::{self, Members, Role, Stored, View};
use kit::journal::Journal;
use kit::{NodeId, Start, machine};
use openraft::async_runtime::WatchReceiver;
use openraft::metrics::{RaftDataMetrics, RaftServerMetrics};
use openraft::type_config::alias::WatchReceiverOf;
use openraft::{EntryPayload, LogIdOptionExt};
use serde::{Deserialize, Serialize};

use crate::cures;
use crate::stray_calls::up_to;
use crate::types::{
    Address, Entry, LeaderId, LogId, Membership, Raft, SnapshotMeta, Types, Vote, describe, epoch, members,
};

#[derive(Clone)]
pub struct SharedStore(Arc<Mutex<Store>>);

impl SharedStore {
    pub fn recover(start: &Start) -> Self {
        Self(Arc::new(Mutex::new(Store::recover(start))))
    }

    pub fn lock(&self) -> MutexGuard<'_, Store> {
        self.0.lock().unwrap_or_else(PoisonError::into_inner)
    }

    /// With `late_storage`, lets some operations end late.
    pub async fn delay(&self) {
        let delay_max = self.lock().delay_max;
        if let Some(longest) = delay_max.filter(|_| fastrand::u8(..LATE_ONE_IN) == 0) {
            tokio::time::sleep(up_to(longest)).await;
        }
    }
}

pub struct Store {
    pub log: Log,
    pub snapshot: Option<SavedSnapshot>,
    pub log_file: Journal<Change>,
    pub snapshot_file: Journal<SavedSnapshot>,
    pub read_entries_max: u64,
    pub delay_max: Option<Duration>,
    /// The first offset of each append that waits for its sync.
    pub unsynced_appends: VecDeque<u64>,
    /// The value of `enable_leader_restore`.
    pub restores_leader: bool,
    pub node: NodeId,
    /// `None` until openraft has started.
    metrics: Option<Metrics>,
    /// Counts while the log is empty: openraft cuts a conflicting log before it installs a snapshot.
    first_membership: Membership,
    role: Role,
    high_watermark: u64,
}

impl Store {
    fn recover(start: &Start) -> Self {
        let mut log = Log::default();
        Journal::read(start, LOG_FILE).into_iter().for_each(|change| log.apply(change));
        let snapshot: Option<SavedSnapshot> = Journal::read(start, SNAPSHOT_FILE).pop();
        let mut found = Stored::default().vote(log.epoch(), log.voted_for);
        found = found.entries(log.purged.next_index(), log.entries.values().map(describe));
        if let Some(snapshot) = &snapshot {
            found = found.snapshot(snapshot.state);
        }
        facts::recovered(&found);

        let (log_file, snapshot_file) = (Journal::open(start, LOG_FILE), Journal::open(start, SNAPSHOT_FILE));
        let high_watermark = log.committed.next_index();
        let is_founder = start.voters.contains(&start.node) || start.observers.contains(&start.node);
        let first_membership = match is_founder {
            true => Membership::new_with_defaults(vec![start.voters.clone()], start.observers.iter().copied()),
            false => Membership::default(),
        };
        let (node, read_entries_max) = (start.node, start.number("read_entries").unwrap_or(u64::MAX).max(1));
        let mut store = Self {
            log,
            snapshot,
            log_file,
            snapshot_file,
            read_entries_max,
            delay_max: start.is_on("late_storage").then(|| start.election_timeout() / 20),
            unsynced_appends: VecDeque::new(),
            restores_leader: true,
            node,
            metrics: None,
            first_membership,
            role: Role::Follower,
            high_watermark,
        };
        store.restores_leader = cures::restores_leader(start, &store);
        if store.log.leader() == Some(node) {
            store.role = if cfg!(alpha) && store.restores_leader { Role::Leader } else { Role::Resigned };
        }
        if is_founder && store.log.last().is_none() {
            let written = store.write(Change::Append(vec![first_entry(store.first_membership.clone())]));
            written.unwrap_or_else(|error| panic!("the node cannot start: {error}"));
            store.log_file.sync_blocking();
        }
        store.show();
        store
    }

    /// Changes the log without a sync.
    pub fn change(&mut self, change: Change) -> io::Result<()> {
        let role = match &change {
            Change::Vote(vote) if vote.leader_id.node_id != self.node => Role::Follower,
            Change::Vote(vote) if vote.committed => Role::Leader,
            Change::Vote(_) => Role::Candidate,
            _ => self.role,
        };
        self.write(change)?;
        self.role = role;
        self.show();
        Ok(())
    }

    /// Writes a snapshot without a sync. One that was built while a newer one was installed is dropped, because openraft
    /// demands that the current snapshot covers the purged entries.
    pub fn save_snapshot(&mut self, snapshot: SavedSnapshot) -> io::Result<()> {
        if snapshot.state.end > self.snapshot_end() {
            self.snapshot_file.try_append(&snapshot, &Stored::default().snapshot(snapshot.state))?;
            self.snapshot = Some(snapshot);
            self.show();
        }
        Ok(())
    }

    pub fn on_started(&mut self, raft: &Raft) {
        self.metrics = Some(Metrics { data: raft.data_metrics(), server: raft.server_metrics() });
    }

    /// A removed leader becomes a learner and keeps its vote, so only the metrics show that.
    pub fn on_learner(&mut self, vote: Vote) {
        if self.role == Role::Leader && self.log.vote == Some(vote) {
            self.role = Role::Resigned;
            self.show();
        }
    }

    pub fn on_commit(&mut self, last: Option<LogId>) {
        if last.next_index() > self.high_watermark {
            self.high_watermark = last.next_index();
            self.show();
        }
    }

    fn write(&mut self, change: Change) -> io::Result<()> {
        let content = Stored::default();
        let content = match &change {
            Change::Vote(vote) => content.vote(epoch(vote.leader_id), self.log.voted_for_after(vote)),
            Change::Append(entries) => match entries.first() {
                Some(first) => content.entries(first.log_id.index, entries.iter().map(describe)),
                None => content,
            },
            Change::Truncate { end } => content.entries(*end, []),
            Change::Purge { last } => content.start(last.index + 1),
            Change::Commit { .. } => content,
        };
        self.log_file.try_append(&change, &content)?;
        self.log.apply(change);
        Ok(())
    }

    pub fn show(&self) {
        facts::members(self.members());
        facts::view(View {
            role: self.role,
            epoch: self.log.epoch(),
            leader: self.log.leader(),
            vote: self.log.voted_for,
            high_watermark: self.high_watermark.max(self.snapshot_end()),
            log_end: self.log.last().next_index().max(self.snapshot_end()),
        });
    }

    pub fn is_follower(&self) -> bool {
        self.role == Role::Follower
    }

    pub fn last_as_leader(&self) -> Option<LogId> {
        self.log.last().filter(|_| self.role == Role::Leader)
    }

    /// The stored memberships, the last one first.
    pub fn memberships(&self) -> impl Iterator<Item = &Membership> {
        let in_log = self.log.memberships.range(self.snapshot_end()..).rev().map(|(_, membership)| membership);
        in_log.chain(self.snapshot.iter().map(|snapshot| snapshot.meta.last_membership.membership()))
    }

    /// The address of a member, if the effective and the committed membership agree on it.
    pub fn settled_address(&self, member: NodeId) -> Option<Address> {
        let server = self.metrics.as_ref()?.server.borrow_watched();
        let address = server.membership_config.membership().get_node(&member)?;
        (server.committed_membership_config.membership().get_node(&member) == Some(address)).then_some(*address)
    }

    /// openraft's effective membership. The stored one counts only while the metrics are behind the store, or ahead of it.
    fn members(&self) -> Members {
        let last = match &self.snapshot {
            Some(snapshot) if snapshot.state.end >= self.log.last().next_index() => snapshot.meta.last_log_id,
            _ => self.log.last(),
        };
        match self.metrics.as_ref().filter(|metrics| metrics.data.borrow_watched().last_log == last) {
            Some(metrics) => members(metrics.server.borrow_watched().membership_config.membership()),
            None => members(self.memberships().next().unwrap_or(&self.first_membership)),
        }
    }

    fn snapshot_end(&self) -> u64 {
        self.snapshot.as_ref().map_or(0, |snapshot| snapshot.state.end)
    }
}

/// openraft updates both at once.
struct Metrics {
    data: WatchReceiverOf<Types, RaftDataMetrics<Types>>,
    server: WatchReceiverOf<Types, RaftServerMetrics<Types>>,
}

#[derive(Clone, Serialize, Deserialize)]
pub struct SavedSnapshot {
    pub meta: SnapshotMeta,
    pub state: machine::Snapshot,
}

/// A record of the log's journal.
#[derive(Serialize, Deserialize)]
pub enum Change {
    Vote(Vote),
    Append(Vec<Entry>),
    Truncate { end: u64 },
    Purge { last: LogId },
    Commit { last: Option<LogId> },
}

/// The result of all changes.
#[derive(Default)]
pub struct Log {
    pub vote: Option<Vote>,
    pub entries: BTreeMap<u64, Entry>,
    pub purged: Option<LogId>,
    pub committed: Option<LogId>,
    voted_for: Option<NodeId>,
    memberships: BTreeMap<u64, Membership>,
}

impl Log {
    fn apply(&mut self, change: Change) {
        match change {
            Change::Vote(vote) => (self.voted_for, self.vote) = (self.voted_for_after(&vote), Some(vote)),
            Change::Append(entries) => {
                for entry in entries {
                    if let EntryPayload::Membership(membership) = &entry.payload {
                        self.memberships.insert(entry.log_id.index, membership.clone());
                    }
                    self.entries.insert(entry.log_id.index, entry);
                }
            }
            Change::Truncate { end } => {
                self.entries.split_off(&end);
                self.memberships.split_off(&end);
            }
            Change::Purge { last } => {
                self.entries = self.entries.split_off(&(last.index + 1));
                self.purged = Some(last);
            }
            Change::Commit { last } => self.committed = last,
        }
    }

    pub fn last(&self) -> Option<LogId> {
        self.entries.last_key_value().map(|(_, entry)| entry.log_id).or(self.purged)
    }

    /// openraft calls a vote *committed* when its candidate has won.
    pub fn leader(&self) -> Option<NodeId> {
        self.vote.filter(|vote| vote.committed).map(|vote| vote.leader_id.node_id)
    }

    fn epoch(&self) -> u64 {
        self.vote.map_or(0, |vote| epoch(vote.leader_id))
    }

    /// A node that only learns of a leader stores a committed vote too. That is no vote in Raft's sense.
    fn voted_for_after(&self, vote: &Vote) -> Option<NodeId> {
        match vote.committed {
            true => self.voted_for.filter(|_| epoch(vote.leader_id) == self.epoch()),
            false => Some(vote.leader_id.node_id),
        }
    }
}

/// All nodes begin with this entry. `Raft::initialize` takes no learners, and gives it another id on each node.
fn first_entry(membership: Membership) -> Entry {
    Entry { log_id: LogId::new(LeaderId { term: 0, node_id: 0 }, 0), payload: EntryPayload::Membership(membership) }
}

pub const LOG_FILE: &str = "log";
const SNAPSHOT_FILE: &str = "snapshots";
const LATE_ONE_IN: u8 = 4;
