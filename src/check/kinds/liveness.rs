//! The kinds of violation of the properties in `check/liveness/`.

use std::time::Duration;

use crate::check::kinds::table::{kinds, name, state};
use crate::ids::{Epoch, Offset, ReplicaId};
use crate::raft::view::RoleKind;

kinds! { on node;
    // majority_goes_on
    NoLeaderInOutage "no_leader_in_outage" { fault: String, waited: Duration }
        ("no node leads after {waited:?}, while only {fault}")
        [rule: "A majority of sound voters elects a leader, however long another node stays away."]
    BehindInOutage "behind_in_outage" { fault: String, waited: Duration, leader_node: ReplicaId, goal_offset: Offset, role: Option<RoleKind>, epoch: Option<Epoch> }
        ("node {node} has not committed the log of leader {leader_node} up to {goal_offset} after {waited:?}, while only {fault}: it is {}", state(role, epoch))
        [rule: "Every sound node that can reach the leader gets and commits its log, however long another node stays away."]

    // leader_emerges
    NoLeader "no_leader" { after: Duration }
        ("no node leads {after:?} after the end of the faults")
        [rule: "When the faults are over, the voters elect a leader."]
    LeaderNotFollowed "leader_not_followed" { leader_node: ReplicaId, epoch: Epoch, role: RoleKind, own_epoch: Epoch, followed_node: Option<ReplicaId> }
        ("node {leader_node} leads epoch {epoch}, node {node} is {} in epoch {own_epoch} and follows {}", role.name(), name(followed_node))
        [rule: "When the faults are over, every running node learns the current leader and its epoch."]
    FollowsInOtherRole "follows_in_other_role" { leader_node: ReplicaId, epoch: Epoch, role: RoleKind }
        ("node {node} knows that node {leader_node} leads epoch {epoch}, and is still {}", role.name())
        [rule: "A node that learns the leader of its epoch becomes a follower."]
    LeaderLate "leader_late" { took: Duration, owed: Duration }
        ("the last leader was elected {took:?} after the end of the faults, the limit is {owed:?}")
        [rule: "When the faults are over, a leader that stays is elected within a bounded number of election rounds."]

    // nodes_catch_up
    NodeDown "node_down" {} ("node {node} is down, although nothing keeps it from starting")
        [rule: "When the faults are over, every node starts and keeps running."]
    VoteWithheld "vote_withheld" {} ("node {node} still may not vote, although all other nodes answer it")
        [rule: "When the faults are over, a voter that has lost data completes its recovery and may vote again."]
    NodeBehind "node_behind" { leader_end_offset: Offset, end_offset: Offset, durable_offset: Offset, high_watermark_offset: Option<Offset> }
        ("node {node} has log end {end_offset}, durable end {durable_offset} and high watermark {}; expected {leader_end_offset} for \
          each, the end of the leader's log",
         high_watermark_offset.map_or("unknown".into(), |to| to.to_string()))
        [rule: "When the faults are over, every node gets the leader's whole log, syncs it, and learns that it is \
                committed."]

    // operations_finish
    OperationsUnfinished "operations_unfinished" { unfinished: u64, after: Duration }
        ("{unfinished} operations have not ended {after:?} after the end of the faults")
        [rule: "When the faults are over, every operation of a client ends."]

    ReadUnanswered "read_unanswered" { epoch: Epoch, waited: Duration, owed: Duration }
        ("node {node} leads epoch {epoch}, and has not answered a read after {waited:?}, although a majority without faults has \
          followed it for more than {owed:?}")
        [rule: "A leader that has committed in its epoch, and reaches a majority without faults, answers or refuses a read within \
                five election timeouts."]
    CalmRequestUnanswered "calm_request_unanswered" { request: &'static str, owed: Duration }
        ("in a quiet cluster, node {node} has not answered {request} after {owed:?}")
        [rule: "A core with the promise `calm_answers` serves every read and append in a quiet cluster, through any node."]
    CalmRequestRefused "calm_request_refused" { request: &'static str, code: u32 }
        ("in a quiet cluster, node {node} answers {request} with error {code}, although its core promises `calm_answers`")
        [rule: "A core with the promise `calm_answers` serves every read and append in a quiet cluster, through any node."]

    // leader_is_stable
    ChangedInCalm "changed_in_calm" { role: Option<RoleKind>, epoch: Option<Epoch> }
        ("in a quiet cluster, node {node} changed: it is {}", state(role, epoch))
        [rule: "In a cluster without faults that has a leader, no node stops or changes its role, its epoch or its \
                leader."]
}
