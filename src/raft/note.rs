//! Events inside a replica, for the trace, the log and checkers.

use std::fmt;

use crate::ids::{Endpoint, Epoch, Offset, ReplicaId, ReplicaKey};
use crate::log::SnapshotId;
use crate::raft::RoleKind;
use crate::raft::message::VoterChange;

/// An event inside a replica. Every variant of the enums in this file appears in a golden script (`tests/tidy.rs`).
#[derive(Clone, Debug, PartialEq, Eq)]
#[non_exhaustive]
pub enum Note {
    /// The role or the epoch changed.
    Became { role: RoleKind, epoch: Epoch, leader: Option<ReplicaId> },
    /// This node leads the epoch, and may say so. Emitted once in an epoch, when the high watermark passes the epoch's
    /// start.
    Leads { epoch: Epoch, start: Offset },
    /// A vote was granted, and is being written to disk.
    Voted { epoch: Epoch, candidate: ReplicaKey },
    /// A vote or pre-vote was refused.
    VoteRefused { epoch: Epoch, candidate: ReplicaId, pre_vote: bool },
    /// The log differs from the leader's. The records below `keep` stay.
    Diverged { keep: Offset },
    /// The high watermark was raised.
    HighWatermark { to: Offset },
    /// A leader steps down because a majority has stopped fetching.
    CheckQuorumFailed { epoch: Epoch },
    /// An answer to a forgotten or unknown request was dropped.
    StaleAnswer,
    /// A message that contradicts the known state was dropped.
    Contradiction { what: &'static str },
    /// The disk did not return the batches from this offset on. They are requested again: for the state machine at the next
    /// commit, and for others when these ask again.
    Unreadable { from: Offset },
    /// The recovery of lost data began: the node fetches, but neither votes nor campaigns (R11).
    Recovering { above: Epoch },
    /// The recovery of lost data is complete.
    Recovered,
    /// All other voters have answered a voter without a quorum-state that they know no epoch. So it is new, and may
    /// vote.
    NewVoter,
    /// Repeated every ten seconds while this voter does not vote. `above` is the epoch above which it recovers; `None`
    /// while it waits for the answers of other voters. `silent` lists the voters that do not answer.
    VoteWithheld { above: Option<Epoch>, silent: Vec<ReplicaId> },
    /// A voter fetches from below an offset that it had acknowledged to this leader. So its disk has lost synced
    /// records, or was replaced by an old copy.
    AcknowledgementTakenBack { voter: ReplicaId, from: Offset, to: Offset },
}

/// An event about snapshots. It is no [`Note`], because that type is part of the format of traces.
#[derive(Clone, Debug, PartialEq, Eq)]
#[non_exhaustive]
pub enum SnapshotNote {
    /// A snapshot that this node has taken is durable under its name.
    Saved { id: SnapshotId, bytes: u64 },
    /// The leader has offered a snapshot, and the follower begins to fetch it.
    Downloading { id: SnapshotId },
    /// The follower has given up that download.
    Abandoned { id: SnapshotId, why: String },
    /// The download is verified, and the follower begins to replace its log.
    Installing { id: SnapshotId },
    /// The snapshot and the empty log after it are durable. The replica lacks the leader's records from `leader_start` to there.
    Installed { id: SnapshotId, bytes: u64, leader_start: Offset },
    /// The applied state is that of a snapshot, after a start or an install. `machine` is the machine's digest; `None` if the
    /// snapshot has no state for it.
    Restored { id: SnapshotId, machine: Option<u64> },
    /// The log begins at this offset, and the segments before it are being removed.
    Cleaned { start: Offset },
    /// The follower refuses an offered snapshot, because it would remove records and cleaning is off.
    KeepsLog { id: SnapshotId },
    /// The record at this offset is damaged, or the disk does not return it. The node fetches it from a peer (R27).
    Damaged { from: Offset },
    /// The segment with this base offset was damaged, and is intact again.
    Repaired { base: Offset },
    /// The newest snapshot is damaged. The replica takes a new one, unless the snapshot is Kafka's.
    DamagedSnapshot { id: SnapshotId, is_kafkas: bool },
    /// An index file of the segment with this base offset did not fit its records. The replica writes both files again.
    IndexesRebuilt { base: Offset },
}

/// An event about the voters, their addresses, or this replica's key.
#[derive(Clone, Debug, PartialEq, Eq)]
#[non_exhaustive]
pub enum VoterNote {
    /// These voters are in force: at the start of a node in a dynamic quorum, and after each change of their keys or of the
    /// version. `offset` is that of their record; `None` if the bootstrap checkpoint or the configuration names them.
    Changed { voters: Vec<ReplicaKey>, kraft_version: i16, offset: Option<Offset> },
    /// The replica may have forgotten promises, and gives its key up (R24).
    NewKey { former: ReplicaKey, key: ReplicaKey },
    /// The same is needed, but the key is pinned. The replica does nothing from here on.
    NeedsNewKey,
    /// The node asks its leader for this change, to become a voter.
    Joining { change: VoterChange },
    /// That change has failed. The node repeats it after a fetch timeout.
    JoinRefused { error: i16, message: String },
    /// The voters have this replica at another address than the one that it advertises.
    AddressDiffers { recorded: Endpoint, advertised: Endpoint },
    /// This replica's listener has no host, and is advertised with the one that the voters have for it.
    HostAdopted { at: Endpoint },
    /// This leader has recorded a new address of a voter.
    AddressRecorded { voter: ReplicaId, former: Endpoint, at: Endpoint },
    /// This leader does not record the address that a voter advertises (R25).
    AddressKept { voter: ReplicaId, recorded: Endpoint, advertised: Endpoint, why: String },
    /// A search has found a voter at this address (R26).
    Found { voter: ReplicaId, at: Endpoint },
}

impl Note {
    /// The variant's name, for statistics of coverage.
    pub fn name(&self) -> &'static str {
        match self {
            Note::Became { .. } => "became",
            Note::Leads { .. } => "leads",
            Note::Voted { .. } => "voted",
            Note::VoteRefused { .. } => "vote_refused",
            Note::Diverged { .. } => "diverged",
            Note::HighWatermark { .. } => "high_watermark",
            Note::CheckQuorumFailed { .. } => "check_quorum_failed",
            Note::StaleAnswer => "stale_answer",
            Note::Contradiction { .. } => "contradiction",
            Note::Unreadable { .. } => "unreadable",
            Note::Recovering { .. } => "recovering",
            Note::Recovered => "recovered",
            Note::NewVoter => "new_voter",
            Note::VoteWithheld { .. } => "vote_withheld",
            Note::AcknowledgementTakenBack { .. } => "acknowledgement_taken_back",
        }
    }
}

impl fmt::Display for Note {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(f, "{self:?}")
    }
}
