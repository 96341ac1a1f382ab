//! The reasons for which a replica cannot go on with another node, and what they mean to an operator.

use std::fmt;

use crate::ids::{Offset, ReplicaId};

/// A difference between two logs that Raft must not resolve, because acknowledged records would be lost.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum Conflict {
    /// The replica has refused a request, because the sender's log began apart from its own (R28). `is_only_leader`: the sender
    /// leads, and this replica hears no other leader.
    OtherLog { sender: Option<ReplicaId>, is_only_leader: bool },
    /// The replica stops, because its leader lacks some of the records below `committed` (R29).
    LeaderLacksCommitted { leader: ReplicaId, committed: Offset },
}

impl fmt::Display for Conflict {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            Conflict::OtherLog { sender, .. } => {
                let sender = sender.map_or("a node".to_owned(), |id| format!("node {id}"));
                write!(
                    f,
                    "refused {sender}: its log and the log of this node began apart, so one of the two has the log directory of \
                     another quorum. Check log.dirs, the mounted disks, and the addresses of the voters"
                )
            }
            Conflict::LeaderLacksCommitted { leader, committed } => write!(
                f,
                "the records below offset {committed} are committed, but the leader, node {leader}, lacks some of them. This node may \
                 have their last copy, so it stops, and keeps its log. Other voters have lost data, were restored from old copies, or \
                 have gone on without this node. To keep the records, stop the other voters, move their log directories away, and \
                 follow \"Lost disks\" in `kraftbed help operations`"
            ),
        }
    }
}
