//! The visible state of a replica: all of it for checkers ([`View`]), and the durable part for frames ([`Published`]).

use crate::ids::{DirectoryId, Endpoint, Epoch, Offset, ReplicaId, ReplicaKey};
use crate::raft::VoterSet;
use crate::time::Timestamp;

/// The six roles. (Kafka: `EpochState`.)
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
#[non_exhaustive]
pub enum RoleKind {
    /// Knows no leader that it could follow; may have voted.
    Unattached,
    /// Fetches from a leader.
    Follower,
    /// Asks whether it would win an election (KIP-996).
    Prospective,
    /// Asks for votes.
    Candidate,
    Leader,
    /// Was the leader of this epoch, and has stepped down.
    Resigned,
}

impl RoleKind {
    /// All roles, in the order of declaration.
    pub const ALL: [RoleKind; 6] = [
        RoleKind::Unattached,
        RoleKind::Follower,
        RoleKind::Prospective,
        RoleKind::Candidate,
        RoleKind::Leader,
        RoleKind::Resigned,
    ];

    /// The role's name in lower case.
    pub fn name(self) -> &'static str {
        match self {
            RoleKind::Unattached => "unattached",
            RoleKind::Follower => "follower",
            RoleKind::Prospective => "prospective",
            RoleKind::Candidate => "candidate",
            RoleKind::Leader => "leader",
            RoleKind::Resigned => "resigned",
        }
    }
}

/// Whether a replica may vote.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum VoteRight {
    /// It is a voter and may vote.
    Voter,
    /// It is not in the voter set.
    Observer,
    /// The voter set in the log has its id with this other directory, so it is an observer. (KIP-853.)
    OtherDirectory { recorded: DirectoryId },
    /// It is a voter without a quorum-state: new, or its disk was lost. It waits for the epochs of these voters.
    Unsure { unheard: Vec<ReplicaId> },
    /// It has lost synced data. It may vote again when a leader of an epoch after this one has restored the data (R11).
    Recovering { above: Epoch },
}

/// The replica's state in memory. Only for checkers and reports.
#[derive(Clone, Copy, Debug)]
#[non_exhaustive]
pub struct View<'a> {
    /// The replica's id and directory.
    pub key: ReplicaKey,
    pub role: RoleKind,
    pub epoch: Epoch,
    /// The leader of the epoch, if known.
    pub leader: Option<ReplicaId>,
    /// The replica's vote in the epoch.
    pub vote: Option<ReplicaKey>,
    pub high_watermark: Option<Offset>,
    pub log_start: Offset,
    /// The end of the durable part of the log, as the replica believes.
    pub flushed: Offset,
    pub log_end: Offset,
    /// The epoch of the last record.
    pub last_epoch: Epoch,
    /// The voter set in force.
    pub voters: &'a VoterSet,
    /// Whether the replica is recovering (R11).
    pub is_recovering: bool,
    /// Whether the replica has no quorum-state, and waits for the other voters' epochs before it votes.
    pub is_unsure: bool,
    /// The first offset of the current epoch, while the replica leads.
    pub epoch_start: Option<Offset>,
}

impl<'a> View<'a> {
    /// A replica that has no record, and has seen no epoch.
    #[doc(hidden)]
    pub fn of_empty_log(key: ReplicaKey, voters: &'a VoterSet) -> View<'a> {
        View {
            key,
            role: RoleKind::Unattached,
            epoch: Epoch::ZERO,
            leader: None,
            vote: None,
            high_watermark: None,
            log_start: Offset::ZERO,
            flushed: Offset::ZERO,
            log_end: Offset::ZERO,
            last_epoch: Epoch::ZERO,
            voters,
            is_recovering: false,
            is_unsure: false,
            epoch_start: None,
        }
    }
}

/// The state at the last time when everything was durable. Frames may contain it (R5).
#[derive(Clone, Copy, Debug)]
#[non_exhaustive]
pub struct Published<'a> {
    pub epoch: Epoch,
    /// The leader of the epoch, if known.
    pub leader: Option<ReplicaId>,
    /// The leader's endpoint, if known.
    pub leader_endpoint: Option<&'a Endpoint>,
    /// Whether this replica is the leader, and may serve clients.
    pub is_leader: bool,
    pub high_watermark: Option<Offset>,
    pub log_start: Offset,
    /// The end of the durable log.
    pub log_end: Offset,
    /// The voter set in force at the end of the durable log.
    pub voters: &'a VoterSet,
    /// Whether the replica is recovering (R11).
    pub is_recovering: bool,
}

/// The progress of a replica, for DescribeQuorum.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
#[non_exhaustive]
pub struct Progress {
    /// The replica's id and directory.
    pub key: ReplicaKey,
    /// Whether the replica is a voter.
    pub is_voter: bool,
    /// The durable end of its log, `None` if unknown. For the leader, it is at least that of every other replica.
    pub end: Option<Offset>,
    /// The time of its last fetch.
    pub last_fetch: Option<Timestamp>,
    /// The last time at which its log reached the end of the leader's log.
    pub last_caught_up: Option<Timestamp>,
}
