//! The kinds of violation of the properties in `check/liveness/`.

use std::time::Duration;

use crate::check::kinds::table::{kinds, name, state};
use crate::ids::{Epoch, Offset, ReplicaId};
use crate::raft::view::RoleKind;

kinds! { on node;
    // leader_emerges
    NoLeader "no_leader" { after: Duration }
        ("no node leads {after:?} after the end of the faults")
    LeaderNotFollowed "leader_not_followed" { leader_node: ReplicaId, epoch: Epoch, role: RoleKind, own_epoch: Epoch, followed_node: Option<ReplicaId> }
        ("node {leader_node} leads epoch {epoch}, node {node} is {} in epoch {own_epoch} and follows {}", role.name(), name(followed_node))
    LeaderLate "leader_late" { took: Duration, owed: Duration }
        ("the last leader was elected {took:?} after the end of the faults, the limit is {owed:?}")

    // nodes_catch_up
    NodeDown "node_down" {} ("node {node} is down, although nothing keeps it from starting")
    VoteWithheld "vote_withheld" {} ("node {node} still may not vote, although all other nodes answer it")
    NodeBehind "node_behind" { leader_end_offset: Offset, end_offset: Offset, durable_offset: Offset, high_watermark_offset: Option<Offset> }
        ("the leader's log ends at {leader_end_offset}, that of node {node} at {end_offset}, durable {durable_offset}, high watermark {}",
         high_watermark_offset.map_or("unknown".into(), |to| to.to_string()))
        [remedy: "node {node} finds the leader, and fetches until it has the whole log"]

    // operations_finish
    OperationsUnfinished "operations_unfinished" { unfinished: u64, after: Duration }
        ("{unfinished} operations have not ended {after:?} after the end of the faults")

    // leader_is_stable
    ChangedInCalm "changed_in_calm" { role: Option<RoleKind>, epoch: Option<Epoch> }
        ("in a quiet cluster, node {node} changed: it is {}", state(role, epoch))
        [remedy: "node {node} keeps its role and its epoch, because its leader answers in time"]
}
