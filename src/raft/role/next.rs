//! The change that a role asks for. `transition.rs` carries it out.

use crate::ids::{Endpoint, Epoch, ReplicaId, ReplicaKey};

/// Whether a role wants to change to another one.
#[derive(Debug, PartialEq, Eq)]
pub(in crate::raft) enum Next {
    Stay,
    Become(Transition),
}

/// A change of role or of the vote. (Kafka: the `transitionTo…` methods of `QuorumState`.)
#[derive(Debug, PartialEq, Eq)]
pub(in crate::raft) enum Transition {
    /// To a later epoch, or back after a failed pre-vote in this epoch.
    Unattached {
        epoch: Epoch,
        leader: Option<ReplicaId>,
    },
    /// To the follower of a leader with a known endpoint.
    Follower {
        epoch: Epoch,
        leader: ReplicaId,
        endpoint: Endpoint,
    },
    /// A vote for this candidate. The role and the epoch stay.
    Voted {
        candidate: ReplicaKey,
    },
    Prospective,
    Candidate,
    /// To the leader. `granting` are the voters that granted their votes, for the LEADER_CHANGE record.
    Leader {
        granting: Vec<ReplicaId>,
    },
    Resigned,
}
