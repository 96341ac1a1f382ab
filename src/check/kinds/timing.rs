//! The kinds of violation of the properties in `check/timing/`.

use std::time::Duration;

use crate::check::kinds::table::{kinds, state};
use crate::ids::{Epoch, Offset, ReplicaId};
use crate::raft::view::RoleKind;

kinds! { on node;
    // service_is_steady
    ServiceLate "service_late" { nodes: Vec<usize>, owed: Duration }
        ("the nodes {nodes:?} are a connected majority, but have neither committed nor begun an epoch for {owed:?}")
        [rule: "A majority that has lost its leader holds an election within a few timeouts, and a leader that it follows commits. \
                If the election timeout of a core is a constant, its adapter must declare it as the setting `election_timeout_ms`."]
    NeedlessElection "needless_election" { epoch: Epoch, role: RoleKind, own_epoch: Epoch }
        ("node {node} led epoch {epoch} and was always connected to a majority, but is {} in epoch {own_epoch}", role.name())
        [rule: "A leader stays while a majority follows it. With pre-votes, no node that is cut off or returns deposes it. With the \
                promise `harmless_removal`, no removed node does."]
    LeaderUnheard "leader_unheard" { leader_node: usize, epoch: Epoch, waited: Duration, owed: Duration }
        ("node {node} does not follow leader {leader_node} of epoch {epoch}, although they have been connected for {waited:?}; the limit is {owed:?}")
        [rule: "A voter that returns follows the leader within a few timeouts, however long it was away."]

    // requests_are_timely
    RequestLate "request_late" { role: RoleKind, epoch: Epoch, request: &'static str, asked_node: Option<usize>, late: Duration }
        ("node {node} is {} in epoch {epoch}, and its next {request}{} was due {late:?} ago", role.name(),
         asked_node.map_or(String::new(), |to| format!(" to node {to}")))
        [rule: "A node sends the requests of its role as soon as they are due, and repeats them after the retry \
                backoff until they are answered."]
        [remedy: "node {node} sends its {request} at once, and repeats it after the retry backoff until it is \
                  answered"]

    // timers_are_kept
    RoleEndsEarly "role_ends_early" { role: RoleKind, epoch: Epoch, early: Duration, next_role: RoleKind }
        ("node {node} goes from {} in epoch {epoch} to {} without a reason, {early:?} before its timer may fire",
         role.name(), next_role.name())
        [rule: "A voter gives up its role on its own only when the timeout of that role has passed."]
        [remedy: "node {node} stays {role} until its timer fires"]
    RoleEndsLate "role_ends_late" { role: RoleKind, epoch: Epoch, late: Duration, reason: &'static str }
        ("node {node} is still {} in epoch {epoch}, {late:?} after {reason}", role.name())
        [rule: "A voter leaves its role when the timeout of that role has passed, or when a message of the leader \
                ends it."]
    RemovedLeaderLeadsOn "removed_leader_leads_on" { role: RoleKind, epoch: Epoch, late: Duration }
        ("node {node} still leads epoch {epoch}, {late:?} after it has committed its own removal from the voters")
        [rule: "A leader that has removed itself resigns in the step that commits that change."]
        [was: "role_ends_late"]
    CampaignsDuringInstall "campaigns_during_install" { epoch: Epoch }
        ("node {node} campaigns in epoch {epoch} while it installs a snapshot")
        [rule: "A voter does not campaign while a snapshot replaces its log."]
    ShutdownOverdue "shutdown_overdue" { late: Duration }
        ("node {node} was asked to stop, and should have begun to close its log {late:?} ago")
        [rule: "A node that is asked to stop closes its log at once. Only a leader may first wait for a successor, \
                until the deadline of the shutdown."]
        [remedy: "node {node} closes its log and stops"]

    // handover_is_prompt
    HandoverUnfinished "no_leader_after_handover" { epoch: Epoch }
        ("the leader of epoch {epoch} was asked to step down, and no node has led since")
        [rule: "When a leader steps down in a cluster without faults, the voters elect a new leader."]
    StopUnfinished "leader_does_not_stop" { epoch: Epoch }
        ("the leader of epoch {epoch} was asked to stop, and has not stopped")
        [rule: "A leader that is asked to stop does so once another node leads."]
    CampaignsBeforeSuccessor "campaigns_before_successor" { epoch: Epoch, successor_node: ReplicaId, candidate_node: usize }
        ("the leader of epoch {epoch} resigned and named node {successor_node} first, but node {candidate_node} campaigns before it")
        [rule: "When a leader resigns, the successor that it names first is the first to ask for votes."]
        [remedy: "node {candidate_node} waits, so that node {successor_node} can campaign first"]
    CampaignsBesideSuccessor "campaigns_beside_successor" { epoch: Epoch, candidate_node: usize }
        ("the leader of epoch {epoch} resigned and node {candidate_node} campaigns, but node {node} does not wait for it")
        [rule: "When a leader resigns, the other voters wait while its first successor asks for votes."]
        [remedy: "node {node} waits, so that node {candidate_node} can win"]
    SuccessorRefused "successor_refused" { epoch: Epoch, successor_node: ReplicaId, voter_node: usize, leader_node: ReplicaId, took: Duration }
        ("the leader of epoch {epoch} resigned and named node {successor_node} first, but node {voter_node} knew that and refused its pre-vote; node {leader_node} leads after {took:?}")
        [rule: "When a leader resigns, the voters that it has told do not keep its first successor from being elected."]
        [remedy: "node {voter_node} grants the pre-vote, because its leader has resigned"]
    SuccessorsNotTold "successors_not_told" { epoch: Epoch, told: usize, successors: usize }
        ("the leader of epoch {epoch} resigned and told only {told} of {successors} successors")
        [rule: "A leader that resigns sends EndQuorumEpoch to every successor at once."]
        [remedy: "the leader sends EndQuorumEpoch to every successor, and connects to those that it has no \
                  connection to"]
    SuccessorLate "successor_late" { epoch: Epoch, leader_node: ReplicaId, leader_epoch: Epoch, took: Duration, owed: Duration }
        ("the leader of epoch {epoch} resigned, and node {leader_node} leads epoch {leader_epoch} after {took:?}, the limit is {owed:?}")
        [rule: "When a leader resigns in a cluster without faults, a successor wins the next epoch without waiting \
                for an election timeout."]
    StopLate "stop_late" { took: Duration, owed: Duration }
        ("node {node} was asked to stop and did so after {took:?}; the limit is {owed:?}, and another node must lead first")
        [rule: "In a cluster without faults, a leader that is asked to stop waits until another node leads, and then \
                stops at once."]
        [remedy: "node {node} stops as soon as another node leads"]
    SuccessorNotCaughtUp "successor_not_caught_up" { successor_node: usize, epoch: Epoch, matched_offset: Offset, end_offset: Offset }
        ("node {node} leads epoch {epoch} and orders node {successor_node} to campaign, which has acknowledged its log only below \
          {matched_offset} of {end_offset}")
        [rule: "A leader orders a follower to campaign only when that follower has acknowledged the leader's whole log."]
        [remedy: "node {node} first sends its entries to node {successor_node}"]
    HandoverNeverEnds "handover_never_ends" { epoch: Epoch, action: &'static str, took: Duration, owed: Duration }
        ("node {node} still leads epoch {epoch} and {action}, {took:?} after it was asked to hand over; the limit is {owed:?}")
        [rule: "A leader gives up a handover that does not succeed in time, and takes appends again."]

    // cut_off_follower_disturbs_nobody
    CutOffUnnoticed "cut_off_unnoticed" { cut_off_node: usize }
        ("node {cut_off_node} was cut off for longer than its fetch timeout, but never asked for votes")
        [rule: "A voter that has not heard from its leader for a fetch timeout asks for pre-votes."]
        [remedy: "node {cut_off_node} asks for pre-votes when its fetch timeout is over"]
    CutOffDisturbs "cut_off_disturbs" { cut_off_node: usize, role: Option<RoleKind>, epoch: Option<Epoch> }
        ("only node {cut_off_node} was cut off, but node {node} changed: it is {}", state(role, epoch))
        [rule: "A single follower that is cut off, and later reconnected, changes no epoch and no role of another \
                node."]

    // cut_off_leader_steps_down
    CutOffLeaderStays "cut_off_leader_stays" { leader_node: usize, epoch: Epoch, owed: Duration }
        ("node {leader_node} was cut off while it led epoch {epoch}, and led it for more than {owed:?}")
        [rule: "A leader steps down if it does not hear from a majority of the voters in time."]
        [remedy: "node {leader_node} steps down within {owed}"]
    LeadsWithoutVoters "leads_without_voters" { epoch: Epoch, silent_nodes: Vec<usize>, owed: Duration }
        ("node {node} still leads epoch {epoch}, although it has not heard from the voters {silent_nodes:?} for more than {owed:?}")
        [rule: "A leader stays only as long as a majority of the voters sends it messages of its epoch. Observers do not count."]
        [remedy: "node {node} steps down within {owed}"]
    CutOffLeaderNotReplaced "cut_off_leader_not_replaced" { leader_node: usize, epoch: Epoch, owed: Duration }
        ("node {leader_node}, leader of epoch {epoch}, was cut off, and no other led within {owed:?}")
        [rule: "When only the leader is cut off, the other voters elect a new leader in time."]
}
