//! The kinds of violation of the properties in `check/voters/`.

use std::time::Duration;

use crate::check::kinds::table::kinds;
use crate::ids::{Epoch, Offset, ReplicaId};
use crate::raft::voters::VoterSet;

kinds! { on node;
    // voters_follow_log
    VotersDiffer "voters_differ_from_log" { own_nodes: Vec<usize>, voter_nodes: Vec<usize>, voters_offset: Option<Offset> }
        ("node {node} has the voters {own_nodes:?}, but its log has {voter_nodes:?}{}{}",
         voters_offset.map_or(String::new(), |offset| format!(" at offset {offset}")),
         if own_nodes == voter_nodes { ", with another directory id" } else { "" })
        [rule: "A node's voters are those of the last voter record in its log, committed or not. Without one, they are those of \
                its snapshot, or its initial ones."]
    OutgoingDiffer "outgoing_voters_differ_from_log" { own_nodes: Vec<usize>, voter_nodes: Vec<usize>, voters_offset: Option<Offset> }
        ("node {node} has the outgoing voters {own_nodes:?}, but its log has {voter_nodes:?}{}",
         voters_offset.map_or(String::new(), |offset| format!(" at offset {offset}")))
        [rule: "During a joint change a node counts both the new and the former voters, also after a restart or a snapshot."]
    CampaignsBeforeApplying "campaigns_before_applying_voters" { epoch: Epoch, voters_offset: Offset }
        ("node {node} campaigns in epoch {epoch}, but has not applied the committed change of voters at offset {voters_offset}")
        [rule: "A core that promises `applies_before_campaign` applies all committed changes of voters before it campaigns. \
                Otherwise former voters can elect it."]
    VersionDiffers "kraft_version_differs_from_log" { own_version: u32, log_version: u32 }
        ("node {node} is at kraft.version {own_version}, but its log has {log_version}")
        [rule: "A node's kraft.version is that of the last such record in its log, committed or not."]

    // voter_changes_are_true
    ChangeNotCommitted "change_not_committed" { change: String }
        ("node {node} reports success for the request to {change}, but no voter record with that change is committed")
        [rule: "A change of voters succeeds when a majority of the new voters has its record. Only a node that joins by itself is \
                answered at the append."]
        [remedy: "node {node} answers when its high watermark has passed the voter record"]
    RefusedChangeMade "refused_change_made" { change: String, error: String, offset: Offset }
        ("node {node} answers the request to {change} with error {error}, but has appended the change at offset {offset}")
        [rule: "A leader that refuses a change of voters, or only checks it, appends nothing. Only a timeout and the end of its \
                leadership leave the outcome open."]
    ChangeRefusedWrongly "change_refused_wrongly" { change: String, error: String }
        ("node {node} refuses to {change} with error {error}, which the voters in its log contradict")
        [rule: "A leader calls a voter duplicate or unknown, and a quorum static, only if the last voter record in its log says so."]
    MistakeNotRefused "mistake_not_refused" { change: String, error: String, expected: String }
        ("node {node} answers the request to {change} with error {error}, the scenario expects {expected}")
        [rule: "A change of voters that the scenario calls a mistake is refused with the error that the scenario names."]

    // voter_changes_finish
    GoalNotReached "goal_not_reached" { goal: String, last_answer: String }
        ("node {node} leads, and the operator still cannot {goal}; its last answer is {last_answer}")
        [rule: "When the faults are over, the leader makes each change of voters that the operator asks for."]
    DeadKeyStays "dead_key_stays" {} ("the voters still name a directory that node {node} no longer has")
        [rule: "When the faults are over, a voter that has a new directory id takes the place of its former one."]
    NotJoined "not_joined" {} ("node {node} is still an observer, although auto join is on")
        [rule: "When the faults are over, every node with auto join becomes a voter of a dynamic quorum."]
    JointChangeStays "joint_change_stays" {} ("node {node} leads, and still counts the former voters of a joint change")
        [rule: "When the faults are over, the leader completes a joint change with an entry that has only the new voters."]
    RemovedLeaderStays "removed_leader_stays" {} ("node {node} still leads, although it is no voter")
        [rule: "A leader that has removed itself resigns when that change is committed."]

    // voters_change_one_by_one
    VotersJump "voters_jump" { voters_offset: Offset, from_nodes: Vec<usize>, to_nodes: Vec<usize> }
        ("node {node} changes the voters from {from_nodes:?} to {to_nodes:?} in one record, at offset {voters_offset}")
        [rule: "A voter record adds or removes one voter at most, and none in the first batch of an epoch. A voter with another \
                directory id is another voter. A larger change must be joint: first both sets count, then only the new one."]
    JointJump "joint_change_keeps_no_set" { voters_offset: Offset, from_sets: String, to_sets: String }
        ("node {node} goes from a majority of {from_sets} to a majority of {to_sets} in one record, at offset {voters_offset}")
        [rule: "A record that enters or leaves a joint configuration keeps one set of the record before it, so that the \
                majorities of both records overlap."]
    VersionFell "kraft_version_fell" { voters_offset: Offset }
        ("node {node} lowers kraft.version at offset {voters_offset}")
        [rule: "The kraft.version of a log never falls."]
    ChangeBeforeOwnCommit "change_before_own_commit" { voters_offset: Offset, epoch: Epoch }
        ("node {node} changes the voters at offset {voters_offset}, before any record of its epoch {epoch} is committed")
        [rule: "A leader changes the voters only after it has committed a record of its own epoch. Until then, a change of an \
                earlier leader that it does not know may still be committed."]
        [remedy: "node {node} refuses the change"]
    ChangeOverlaps "changes_overlap" { voters_offset: Offset, previous_offset: Offset, epoch: Epoch }
        ("node {node} changes the voters at offset {voters_offset} in epoch {epoch}, while the change at offset {previous_offset} \
          is not committed")
        [rule: "A leader changes the voters only after the last change is committed, so that the majorities of all sets in use \
                overlap."]
        [remedy: "node {node} refuses the change"]

    // electable_nodes_are_complete
    IncompleteNodeElectable "incomplete_node_electable" {
        candidate_node: usize, offset: Offset, epoch: Epoch, granting_nodes: Vec<usize>, voter_nodes: Vec<usize>
    }
        ("node {candidate_node} lacks the committed record at offset {offset} of epoch {epoch}, but {granting_nodes:?} of its \
          voters {voter_nodes:?} could elect it")
        [rule: "Every majority that can elect a node has a voter with all committed records, which refuses a shorter log."]

    // recorded_addresses_are_right
    WrongAddressRecorded "wrong_address_recorded" { voter_node: usize, voters_offset: Offset, recorded: String, address: String }
        ("node {node} commits the address {recorded} for node {voter_node} at offset {voters_offset}, but that node listens at \
          {address}")
        [rule: "A leader records an address of a voter only if that voter answers there. Candidates ask for votes at the recorded \
                addresses."]
    OldAddressStays "old_address_stays" { recorded: String, address: String }
        ("the voters still have node {node} at {recorded}, but it listens at {address}")
        [rule: "When the faults are over, the last voter record has the present address of every voter."]

    // keys_are_not_reused
    KeyReused "key_reused" { epoch: Epoch, lost_epoch: Epoch }
        ("node {node} takes part in epoch {epoch} with the directory id under which it has lost its state of epoch {lost_epoch}")
        [rule: "A node that has lost its quorum-state may have forgotten votes and acknowledgements. In a dynamic quorum it never \
                uses that directory id again."]
        [remedy: "node {node} takes a new directory id, and is an observer until a leader adds it"]

    // voter_changes_have_reasons
    ChangeNotRequested "change_not_requested" { change: String, voters_offset: Offset }
        ("node {node} writes a record at offset {voters_offset} to {change}, but no request for that has reached it")
        [rule: "A leader changes the voters only as a request says, with the directory id in that request. A dry run changes nothing."]
    NewVoterBehind "new_voter_behind" { voter_node: ReplicaId, voters_offset: Offset, epoch: Epoch, behind_for: Option<Duration> }
        ("node {node} makes node {voter_node} a voter at offset {voters_offset}, but that directory has not caught up {}",
         behind_for.map_or(format!("in epoch {epoch}"), |time| format!("for {time:?}")))
        [rule: "A leader adds only a replica that has fetched with that directory id, and has caught up with the leader's log. \
                Otherwise the new voters may lack a majority that can commit."]
        [remedy: "node {node} refuses the change"]
    RemovedNodeRejoins "removed_node_rejoins" {} ("node {node} was removed from the voters, and asks to be added again without auto join")
        [rule: "Without auto join, a node asks to become a voter only to replace its former directory id, and only once."]
        [remedy: "node {node} stays an observer"]

    // quorum_is_described_truly
    QuorumDescribedWrongly "quorum_described_wrongly" { field: &'static str, found: String, own: String }
        ("node {node} has {found} as the {field} in DescribeQuorum, but its own is {own}")
        [rule: "Only a leader answers DescribeQuorum, with its own id, epoch, high watermark and voters."]
    ReplicaDescribedWrongly "replica_described_wrongly" { replica_node: ReplicaId, field: &'static str, found: String, reason: String }
        ("node {node} has {found} as the {field} of node {replica_node} in DescribeQuorum, but {reason}")
        [rule: "The offset and the times that DescribeQuorum has for a replica follow from the fetches of that replica in this epoch."]
}

/// The voters as a fact.
pub(crate) fn nodes(voters: &VoterSet) -> Vec<usize> {
    voters.keys().map(|key| key.id.0 as usize).collect()
}
