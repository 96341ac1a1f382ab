//! openraft's types, and their meaning in kraftbed's terms. openraft counts entries from 0, so an index is an offset.

use kit::facts::{self, Members};
use kit::{Bytes, NodeId, machine};
use openraft::EntryPayload;
use openraft::type_config::alias;

use crate::runtime::SeededTokio;
use crate::state_machine::StateMachine;

openraft::declare_raft_types!(pub Types: D = Bytes, R = (), Node = Address, AsyncRuntime = SeededTokio);

/// The number of a member's moves. See [`crate::addresses`].
pub type Address = u64;
pub type Entry = alias::EntryOf<Types>;
pub type LeaderId = alias::LeaderIdOf<Types>;
pub type LogId = alias::LogIdOf<Types>;
pub type Membership = openraft::Membership<NodeId, Address>;
pub type Raft = openraft::Raft<Types, StateMachine>;
pub type Snapshot = alias::SnapshotOf<Types, machine::Snapshot>;
pub type SnapshotMeta = alias::SnapshotMetaOf<Types>;
pub type StoredMembership = alias::StoredMembershipOf<Types>;
pub type Vote = alias::VoteOf<Types>;

/// A term can have several leaders, in the order of their ids. So epoch 302 is node 2 in term 3. Term 0 has no leader.
pub fn epoch(leader: LeaderId) -> u64 {
    assert!(leader.node_id < EPOCHS_PER_TERM, "the adapter takes at most {EPOCHS_PER_TERM} nodes");
    if leader.term == 0 { 0 } else { leader.term * EPOCHS_PER_TERM + leader.node_id }
}

pub fn last_epoch(last: Option<LogId>) -> u64 {
    last.map_or(0, |last| epoch(last.leader_id))
}

pub fn describe(entry: &Entry) -> facts::Entry {
    let epoch = epoch(entry.log_id.leader_id);
    match &entry.payload {
        EntryPayload::Blank => facts::Entry::new(epoch, None),
        EntryPayload::Normal(value) => facts::Entry::new(epoch, Some(value)),
        EntryPayload::Membership(membership) => facts::Entry::members(epoch, members(membership)),
    }
}

pub fn members(membership: &Membership) -> Members {
    let mut sets = membership.get_joint_config().iter().rev().cloned();
    Members { voters: sets.next().unwrap_or_default(), outgoing: sets.next().unwrap_or_default() }
}

pub const FIRST_ADDRESS: Address = 0;

const EPOCHS_PER_TERM: u64 = 100;
