//! The six roles, with one struct each, and the transitions between them.
//!
//! `poll` handles timers and requests that are due, and returns [`next::Next`]. It runs at the end of every step until no role
//! wants to change. Only `transition.rs` changes the role.

pub(super) mod campaign;
pub(super) mod candidate;
pub(super) mod fetching;
pub(super) mod follower;
pub(super) mod leader;
pub(super) mod next;
pub(super) mod prospective;
pub(super) mod resigned;
pub(super) mod search;
pub(super) mod turns;
pub(super) mod unattached;

use crate::raft::role::candidate::Candidate;
use crate::raft::role::follower::Follower;
use crate::raft::role::leader::Leader;
use crate::raft::role::prospective::Prospective;
use crate::raft::role::resigned::Resigned;
use crate::raft::role::unattached::Unattached;

/// The current role of a replica.
#[derive(Debug)]
pub(super) enum Role {
    Unattached(Unattached),
    Follower(Follower),
    Prospective(Prospective),
    Candidate(Candidate),
    /// On the heap because it is large. It is allocated once for each leadership.
    Leader(Box<Leader>),
    Resigned(Resigned),
}
