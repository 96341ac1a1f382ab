//! The reasons for which a replica cannot go on with another node, and what they mean to an operator.

use std::fmt;

use crate::ids::{Offset, ReplicaId};

/// A difference between two logs that Raft must not resolve, because acknowledged records would be lost.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
#[non_exhaustive]
pub enum Conflict {
    /// The replica has refused a request, because the sender's log began apart from its own (R28). `is_only_leader`: the sender
    /// leads, and this replica hears no other leader.
    OtherLog { sender: Option<ReplicaId>, is_only_leader: bool },
    /// The only voter stops, because the leader of another log counts it among its voters. So its own quorum is a second one.
    SecondQuorum { leader: ReplicaId },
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
            Conflict::SecondQuorum { leader } => write!(
                f,
                "this node has begun a quorum of its own, but node {leader} leads another one in which this node is a voter. It stops, \
                 so that clients do not write to two logs. To join that quorum, move this node's log directory away, and list the \
                 controllers in controller.quorum.bootstrap.servers. Otherwise give this node another cluster.id or address"
            ),
            Conflict::LeaderLacksCommitted { leader, committed } => write!(
                f,
                "the records below offset {committed} are committed, but the leader, node {leader}, lacks some of them. This node may \
                 have their last copy, so it stops, and keeps its log. Other voters have lost data, were restored from old copies, or \
                 have gone on without this node. To keep these records in place of the leader's newer ones, \
                 follow \"Lost disks\" in `kraftbed help operations`"
            ),
        }
    }
}
