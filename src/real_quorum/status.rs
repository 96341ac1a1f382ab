//! The status that a node sends to the process that has started it, after each change.
//!
//! Polling would miss short roles, and would load the node. A status is nine numbers of eight bytes, big-endian, in the order of
//! the fields. A missing number has all bits set. A message about a download has the same size, and begins with a number that
//! is no role.

use std::io::{self, Read};

use crate::ids::{Epoch, Offset, ReplicaId};
use crate::log::SnapshotId;
use crate::node::Node;
use crate::raft::view::{RoleKind, VoteRight};
use crate::trace::states::NodeSet;

/// The state of a node, as far as steps and checks look at it.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) struct Status {
    pub role: RoleKind,
    pub epoch: Epoch,
    pub leader: Option<ReplicaId>,
    pub high_watermark: Option<Offset>,
    pub log_start: Offset,
    pub flushed: Offset,
    pub log_end: Offset,
    /// The set in force at the high watermark.
    pub voters: NodeSet,
    pub may_vote: bool,
}

/// The progress of a node's download of a snapshot.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum DownloadStatus {
    Begun,
    Arrived { bytes: u64 },
    Abandoned,
    Installed { end: Offset, bytes: u64 },
}

/// One message of a node.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum Report {
    Status(Status),
    Download(DownloadStatus),
}

/// The node's side: it writes to its stdin, which is a socket.
#[derive(Debug, Default)]
pub(crate) struct StatusTeller {
    told: Option<Status>,
    /// The snapshot that the node fetches or installs, and its bytes so far.
    download: Option<(SnapshotId, u64)>,
}

impl StatusTeller {
    /// Sends the status and the progress of a download, if they have changed.
    pub fn tell(&mut self, node: &Node) {
        let (status, download) = (Status::of(node), node.replica().download());
        let before = std::mem::replace(&mut self.download, download);
        let is_same_snapshot = before.map(|(id, _)| id) == download.map(|(id, _)| id);
        // A download ends before the status that its install causes, and begins after the status that names its source.
        if let Some((id, _)) = before.filter(|_| !is_same_snapshot) {
            let size = node.replica().snapshots().find(|(stored, _)| *stored == id).map(|(_, bytes)| bytes);
            let installed = size.map(|bytes| DownloadStatus::Installed { end: id.end, bytes });
            send(installed.unwrap_or(DownloadStatus::Abandoned).encode());
        }
        if self.told.replace(status) != Some(status) {
            send(status.encode());
        }
        if !is_same_snapshot && download.is_some() {
            send(DownloadStatus::Begun.encode());
        }
        if let Some((_, bytes)) = download.filter(|_| before != download) {
            send(DownloadStatus::Arrived { bytes }.encode());
        }
    }
}

fn send(numbers: [u64; 9]) {
    let bytes = numbers.map(u64::to_be_bytes);
    // The parent no longer listens if it was interrupted.
    let _ = rustix::io::retry_on_intr(|| rustix::io::write(io::stdin(), bytes.as_flattened()));
}

impl Report {
    /// The next message; `None` at the end of the stream, or after bytes that are no message.
    pub fn read(from: &mut impl Read) -> Option<Report> {
        let mut bytes = [[0; 8]; 9];
        from.read_exact(bytes.as_flattened_mut()).ok()?;
        let download = match bytes.map(u64::from_be_bytes) {
            [BEGUN, ..] => DownloadStatus::Begun,
            [ARRIVED, bytes, ..] => DownloadStatus::Arrived { bytes },
            [ABANDONED, ..] => DownloadStatus::Abandoned,
            [INSTALLED, bytes, end, ..] => DownloadStatus::Installed { end: Offset(end), bytes },
            numbers => return Status::decode(numbers).map(Report::Status),
        };
        Some(Report::Download(download))
    }
}

impl DownloadStatus {
    fn encode(self) -> [u64; 9] {
        let (kind, bytes, end) = match self {
            DownloadStatus::Begun => (BEGUN, 0, 0),
            DownloadStatus::Arrived { bytes } => (ARRIVED, bytes, 0),
            DownloadStatus::Abandoned => (ABANDONED, 0, 0),
            DownloadStatus::Installed { end, bytes } => (INSTALLED, bytes, end.0),
        };
        [kind, bytes, end, 0, 0, 0, 0, 0, 0]
    }
}

impl Status {
    fn decode(numbers: [u64; 9]) -> Option<Status> {
        let [role, epoch, leader, high_watermark, log_start, flushed, log_end, voters, may_vote] = numbers;
        Some(Status {
            role: *RoleKind::ALL.get(usize::try_from(role).ok()?)?,
            epoch: Epoch(epoch.try_into().ok()?),
            leader: u32::try_from(leader).ok().map(ReplicaId),
            high_watermark: (high_watermark != MISSING).then_some(Offset(high_watermark)),
            log_start: Offset(log_start),
            flushed: Offset(flushed),
            log_end: Offset(log_end),
            voters: NodeSet(voters.try_into().ok()?),
            may_vote: may_vote == 1,
        })
    }

    fn of(node: &Node) -> Status {
        let (replica, view) = (node.replica(), node.replica().view());
        let voters = replica.voter_history().at(view.high_watermark.unwrap_or_default());
        Status {
            role: view.role,
            epoch: view.epoch,
            leader: view.leader,
            high_watermark: view.high_watermark,
            log_start: view.log_start,
            flushed: view.flushed,
            log_end: view.log_end,
            voters: voters.keys().map(|key| key.id.0).collect(),
            may_vote: replica.vote_right() == VoteRight::Voter,
        }
    }

    fn encode(&self) -> [u64; 9] {
        [
            self.role as u64,
            self.epoch.0.into(),
            self.leader.map_or(MISSING, |leader| leader.0.into()),
            self.high_watermark.map_or(MISSING, |end| end.0),
            self.log_start.0,
            self.flushed.0,
            self.log_end.0,
            self.voters.0.into(),
            self.may_vote.into(),
        ]
    }
}

const MISSING: u64 = u64::MAX;

/// The first number of each message about a download.
const BEGUN: u64 = 100;
const ARRIVED: u64 = 101;
const ABANDONED: u64 = 102;
const INSTALLED: u64 = 103;
