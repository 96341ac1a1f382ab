//! The reasons for which a replica cannot go on with another node, and what they mean to an operator.

use std::fmt;

use crate::ids::ReplicaId;

/// A difference between two logs that Raft must not resolve, because acknowledged records would be lost.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum Conflict {
    /// The replica has refused a request, because the sender's log began apart from its own (R28). `is_only_leader`: the sender
    /// leads, and this replica hears no other leader.
    OtherLog { sender: Option<ReplicaId>, is_only_leader: bool },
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
        }
    }
}
