//! The kinds of violation of the properties in `check/election/`.

use crate::check::kinds::table::{Joint, in_joint, kinds, name};
use crate::ids::{Epoch, Offset, ReplicaId};
use crate::raft::view::RoleKind;

kinds! { on node;
    // one_leader_per_epoch
    TwoLeaders "two_leaders" { epoch: Epoch, nodes: [ReplicaId; 2], named_by_nodes: [usize; 2] }
        ("epoch {epoch} has two leaders: node {} and node {}", nodes[0], nodes[1])
        [rule: "An epoch has at most one leader."]
    WrongLeaderNamed "wrong_leader_named" {
        epoch: Epoch, nodes: [ReplicaId; 2], named_by_nodes: [usize; 2], naming_node: usize, named_node: ReplicaId,
        leader_node: Option<ReplicaId>, led_epoch: Option<Epoch>
    }
        ("node {naming_node} names node {named_node} as leader of epoch {epoch}, but {}; node {named_node} {}",
         leader_node.map_or_else(|| format!("node {} has named node {}", named_by_nodes[0], nodes[0]), |id| format!("node {id} leads it")),
         led_epoch.map_or("has never led".into(), |led| format!("led epoch {led}")))
        [rule: "A node names as leader of an epoch only the node that has won that epoch."]
        [was: "two_leaders"]
    AppendOfNoLeader "append_of_no_leader" { epoch: Epoch, follower_node: usize, leader_node: Option<ReplicaId> }
        ("node {node} has sent node {follower_node} an append of epoch {epoch}, but {} has won that epoch",
         leader_node.map_or("no node".into(), |id| format!("node {id}")))
        [rule: "Only the leader of an epoch sends appends in it. Their receiver takes the sender for its leader."]

    // vote_uniqueness
    TwoVotes "two_votes" { epoch: Epoch, candidate_nodes: [ReplicaId; 2] }
        ("epoch {epoch}: node {node} voted for node {} and for node {}", candidate_nodes[0], candidate_nodes[1])
        [rule: "A voter votes for at most one candidate in an epoch, itself included, even across restarts."]

    // votes_are_earned_back
    VotesLost "voted_after_losing_votes" { epoch: Epoch, lost_epoch: Epoch }
        ("node {node} votes in epoch {epoch}, but has lost its votes up to epoch {lost_epoch}, and no leader was elected since")
        [rule: "A voter that has lost the record of its votes does not vote until a leader was elected in a later \
                epoch than any in which it had supported another node."]
        [remedy: "node {node} does not vote until a leader was elected without it in an epoch above {lost_epoch}"]
    RecordsLost "voted_after_losing_records" { offset: Offset, record_epoch: Epoch }
        ("node {node} votes again without offset {offset} of epoch {record_epoch}, which is committed and was durable there")
        [rule: "A voter that has lost synced records does not vote until it has the committed ones on disk again."]
        [remedy: "node {node} copies the record at offset {offset} again, and only then votes"]
    MarkerTooLow "marker_too_low" { marker_epoch: Epoch, lost_epoch: Epoch }
        ("node {node} recovers above epoch {marker_epoch} according to its marker, but it took part in epoch {lost_epoch} before its loss")
        [rule: "A voter that has lost data notes on disk an epoch up to which it must not vote. That epoch is at \
                least the last one in which it had supported another node."]
        [remedy: "node {node} writes the highest epoch that it may have taken part in into its marker"]
    AnsweredEpochIgnored "answered_epoch_ignored" { marker_epoch: Epoch, answered_epoch: Epoch }
        ("node {node} has no quorum-state, and takes {marker_epoch} for the highest epoch, although a voter has answered {answered_epoch}")
        [rule: "A voter without a quorum-state file asks the other voters for their epochs, and assumes that it has \
                voted in all epochs up to the highest answer."]
        [remedy: "node {node} recovers under a leader of an epoch above {answered_epoch}"]
    WithholdingInvented "withholding_invented" {}
        ("node {node} reports that it withholds its vote, but it has nothing to recover")
        [rule: "A node reports that it withholds its vote only while it recovers from a loss of data, or checks for \
                one."]

    // leaders_are_elected
    LeadsAgain "leads_again_after_restart" { epoch: Epoch }
        ("node {node} leads epoch {epoch} again, after a restart")
        [rule: "A leader that restarts does not lead the same epoch again, because it may have lost records of that \
                epoch that other nodes have."]
        [remedy: "node {node} resigns from epoch {epoch} when it starts again"]
    NoMajority "leads_without_majority" { epoch: Epoch, granting_nodes: Vec<usize>, votes_needed: usize, voters: usize, joint: Joint }
        ("node {node} leads epoch {epoch} with {} votes {granting_nodes:?}, but needs {votes_needed} of {voters}{}",
         granting_nodes.len(), in_joint(joint))
        [rule: "A node leads an epoch only after a majority of the voters has voted for it in that epoch."]
        [remedy: "node {node} leads only after {votes_needed} of {voters} voters have voted for it"]

    // epochs_and_votes_move_forward
    DurableEpochFell "durable_epoch_fell" { from_epoch: Epoch, to_epoch: Epoch }
        ("node {node}: epoch {from_epoch} on disk fell to {to_epoch}")
        [rule: "The epoch that a node has on disk never falls."]
    DurableVoteChanged "durable_vote_changed" { epoch: Epoch, from_node: Option<ReplicaId>, to_node: Option<ReplicaId> }
        ("node {node}: vote of epoch {epoch} on disk changed from {} to {}", name(from_node), name(to_node))
        [rule: "The vote that a node has on disk stays until the node enters a later epoch."]
        [remedy: "node {node} keeps its vote until it enters a later epoch"]
    WinnerDropsVote "winner_drops_vote" { epoch: Epoch, from_node: Option<ReplicaId>, to_node: Option<ReplicaId> }
        ("node {node} has won epoch {epoch}, and replaces its own vote on disk by one for {}", name(to_node))
        [rule: "A leader keeps its vote for itself on disk, unless the disk names it as the leader instead. Otherwise it can \
                restart and vote for a second leader of that epoch."]
        [remedy: "node {node} keeps its vote for itself until it enters a later epoch"]
        [was: "durable_vote_changed"]
    DurableLeaderChanged "durable_leader_changed" { epoch: Epoch, from_node: Option<ReplicaId>, to_node: Option<ReplicaId> }
        ("node {node}: leader of epoch {epoch} on disk changed from {} to {}", name(from_node), name(to_node))
        [rule: "The leader that a node has on disk stays until the node enters a later epoch."]
        [remedy: "node {node} keeps its leader until it enters a later epoch"]
    EpochFell "epoch_fell" { from_epoch: Epoch, to_epoch: Epoch }
        ("node {node}: epoch {from_epoch} fell to {to_epoch}")
        [rule: "The epoch of a running node never falls."]
        [remedy: "node {node} stays in epoch {from_epoch}"]
    EpochNotAdopted "epoch_not_adopted" { epoch: Epoch, sender_node: usize, own_epoch: Epoch }
        ("node {node} has handled a message of epoch {epoch} from node {sender_node}, and is still in epoch {own_epoch}")
        [rule: "A node that learns of a later epoch moves to it. Otherwise a replaced leader goes on, or a node with the longest log \
                never campaigns in an epoch that the others accept."]
        [remedy: "node {node} becomes a follower in epoch {epoch}"]
    VoteChanged "vote_changed" { epoch: Epoch, from_node: Option<ReplicaId>, to_node: Option<ReplicaId> }
        ("node {node}: vote of epoch {epoch} changed from {} to {}", name(from_node), name(to_node))
        [rule: "A node keeps its vote until it enters a later epoch. A leader may clear its own in memory."]
        [remedy: "node {node} keeps its vote until it enters a later epoch"]
    LeaderChanged "leader_changed" { epoch: Epoch, from_node: Option<ReplicaId>, to_node: Option<ReplicaId> }
        ("node {node}: leader of epoch {epoch} changed from {} to {}", name(from_node), name(to_node))
        [rule: "A node that knows the leader of its epoch neither forgets nor replaces it until it enters a later \
                epoch."]
        [remedy: "node {node} keeps its leader until it enters a later epoch"]
    StartsBelowDisk "starts_below_durable_epoch" { epoch: Epoch, disk_epoch: Epoch }
        ("node {node} starts in epoch {epoch}, below epoch {disk_epoch} on its disk")
        [rule: "A node starts in the epoch that it has on disk, or in a later one."]
        [remedy: "node {node} starts in epoch {disk_epoch}, which is on its disk"]
    EpochWithoutCampaign "epoch_without_campaign" { epoch: Epoch, role: RoleKind }
        ("node {node} is the first node in epoch {epoch}, and enters it as {}", role.name())
        [rule: "Only a candidate, or a leader that has resigned, begins a new epoch. A pre-vote begins none. \
                Another core may declare `initial_state` or `separate_vote_writes`."]

    // roles_are_valid
    CampaignsAsObserver "campaigns_without_being_voter" { epoch: Epoch, role: RoleKind }
        ("node {node} is {} in epoch {epoch}, but not a voter", role.name())
        [rule: "Only a member of the voter set asks for votes or leads."]
        [remedy: "node {node} is an observer, and looks for the leader instead"]
    CampaignsUnsure "campaigns_without_its_votes" { epoch: Epoch, role: RoleKind }
        ("node {node} is {} in epoch {epoch}, but does not know its earlier votes", role.name())
        [rule: "A voter that has lost synced data, or may have, neither asks for votes nor leads until it has \
                recovered."]
        [remedy: "node {node} recovers first, and only then asks for votes"]
    VotesUnsure "votes_without_its_votes" {}
        ("node {node} grants a vote, but does not know its earlier votes")
        [rule: "A voter that has lost synced data, or may have, grants no vote until it has recovered."]
        [remedy: "node {node} recovers first, and only then votes"]
    LeaderNamesOther "leader_names_another" { epoch: Epoch, leader_node: Option<ReplicaId> }
        ("node {node} leads epoch {epoch}, but its own state names {} as leader", name(leader_node))
        [rule: "A leader names itself as the leader of its epoch."]
    CandidateVotedForOther "candidate_voted_for_another" { epoch: Epoch, vote_node: Option<ReplicaId> }
        ("node {node} is a candidate in epoch {epoch}, but voted for {}", name(vote_node))
        [rule: "A candidate has voted for itself in its epoch, unless its core declares `separate_vote_writes`."]
    FollowsWrongly "follows_itself_or_no_node" { epoch: Epoch, leader_node: Option<ReplicaId> }
        ("node {node} follows {} in epoch {epoch}", name(leader_node))
        [rule: "A follower knows its leader, and that leader is another node."]

    // restarts_keep_roles
    RoleNotKept "role_not_kept" {
        epoch: Epoch, role: RoleKind, leader_node: Option<ReplicaId>, vote_node: Option<ReplicaId>,
        disk_epoch: Epoch, disk_leader_node: Option<ReplicaId>, disk_vote_node: Option<ReplicaId>, record_epoch: Epoch
    }
        ("node {node} starts as {} in epoch {epoch}, with {} as leader and a vote for {}, but its disk says epoch {disk_epoch}, {} as \
          leader, a vote for {}, last record of epoch {record_epoch}",
         role.name(), name(leader_node), name(vote_node), name(disk_leader_node), name(disk_vote_node))
        [rule: "A node starts with the epoch, the vote and the role that follow from its quorum-state file. If its \
                log has a later epoch, it starts in that epoch, without a leader or a vote."]
    RoleWithoutFile "role_without_quorum_state" { epoch: Epoch, role: RoleKind, leader_node: Option<ReplicaId>, vote_node: Option<ReplicaId> }
        ("node {node} starts as {} in epoch {epoch}, with {} as leader and a vote for {}, without a file",
         role.name(), name(leader_node), name(vote_node))
        [rule: "A voter without a quorum-state file starts unattached in epoch 0, without a leader or a vote."]
    LoneVoterWaits "lone_voter_waits" { role: RoleKind }
        ("node {node} is the only voter, but starts as {} and waits for an election", role.name())
        [rule: "The only voter of a quorum begins its election as soon as it starts."]
    RoleInRecovery "role_in_recovery" {
        epoch: Epoch, role: RoleKind, leader_node: Option<ReplicaId>, vote_node: Option<ReplicaId>, lost_epoch: Epoch
    }
        ("node {node} starts as {} in epoch {epoch}, with {} as leader and a vote for {}, to recover above epoch {lost_epoch}",
         role.name(), name(leader_node), name(vote_node))
        [rule: "A voter that has lost synced data starts unattached, without a leader or a vote, in the first epoch \
                in which it cannot have voted yet."]

    // leaders_are_heeded
    LeaderNotHeeded "accepted_leader_unknown" {
        epoch: Epoch, sender_node: Option<ReplicaId>, role: RoleKind, own_epoch: Epoch, leader_node: Option<ReplicaId>
    }
        ("node {node} accepts {} as leader of epoch {epoch}, and is {} in epoch {own_epoch} with {} as leader",
         name(sender_node), role.name(), name(leader_node))
        [rule: "A node that answers BeginQuorumEpoch or EndQuorumEpoch without an error knows the sender as the \
                leader of that epoch, or is in a later epoch."]
        [remedy: "node {node} follows the leader whose message it accepts"]

    // leadership_announced_once
    AnnouncedTwice "announced_twice" { epoch: Epoch, first_node: usize }
        ("node {node} announces that it leads epoch {epoch}, which node {first_node} has announced before")
        [rule: "The leadership of an epoch is announced to the application only once."]
    AnnouncedByOther "announced_without_leading" { epoch: Epoch }
        ("node {node} announces that it leads epoch {epoch}, and does not lead it")
        [rule: "A node tells its application that it leads an epoch only while it leads that epoch."]
    AnnouncedEarly "announced_before_commit" { epoch: Epoch, offset: Offset, committed_offset: Offset }
        ("node {node} announces that it leads epoch {epoch}, which begins at {offset}, and only {committed_offset} is committed")
        [rule: "A leader tells its application that it leads only after the first record of its epoch is committed."]
    AnnouncedBeforeApplied "announced_before_applied" { epoch: Epoch, offset: Offset, applied_offset: Offset }
        ("node {node} announces that it leads epoch {epoch}, which begins at {offset}, and its application has records only up to {applied_offset}")
        [rule: "A leader tells its application that it leads only after it has handed over all records up to the \
                first one of its epoch."]
    AnnouncedOutOfOrder "announced_out_of_order" { epochs: [Epoch; 2] }
        ("node {node} tells its application of epoch {} after it has told it of epoch {}", epochs[1], epochs[0])
        [rule: "A node tells its application of epochs in ascending order: of each at most once without a leader, \
                and then once with its leader."]
    AnnouncedOtherLeader "announced_another_leader" { epoch: Epoch, named_node: ReplicaId, leader_node: Option<ReplicaId> }
        ("node {node} tells its application that node {named_node} leads epoch {epoch}, but knows {} as its leader", name(leader_node))
        [rule: "The leader that a node tells its application is the leader that it knows for that epoch."]
    AnnouncedMisplaced "announced_at_wrong_offset" { epoch: Epoch, offset: Offset, committed_epoch: Epoch }
        ("node {node} announces that it leads epoch {epoch}, which begins at {offset}, where epoch {committed_epoch} is committed")
        [rule: "The start offset that a leader announces to its application is the offset of the first record of its \
                epoch."]

    // leader_change_is_true
    LeaderChangeUnreadable "leader_change_unreadable" { epoch: Epoch, error: String }
        ("the first record of epoch {epoch} cannot be read: {error}")
        [rule: "The first batch of an epoch is a control batch that can be decoded."]
    LeaderChangeMissing "leader_change_missing" { epoch: Epoch, records: String }
        ("the first record of epoch {epoch} is {records}")
        [rule: "The first batch of an epoch holds exactly one record, a LeaderChange."]
    LeaderChangeNamesOther "leader_change_names_another_leader" { epoch: Epoch, named_node: ReplicaId, leader_node: Option<ReplicaId> }
        ("the first record of epoch {epoch} names node {named_node} as leader, and {} leads", name(leader_node))
        [rule: "The LeaderChange record of an epoch names the node that leads that epoch."]
    LeaderChangeVoters "leader_change_names_other_voters" { epoch: Epoch, named_nodes: Vec<ReplicaId>, voter_nodes: Vec<ReplicaId> }
        ("the first record of epoch {epoch} names {} as voters, and they are {}", list(named_nodes), list(voter_nodes))
        [rule: "The LeaderChange record of an epoch lists exactly the voters of the quorum."]
    LeaderChangeMinority "leader_change_names_no_majority" { epoch: Epoch, granting_nodes: Vec<ReplicaId>, leader_node: ReplicaId }
        ("the first record of epoch {epoch} names {} as those who elected node {leader_node}: no majority", list(granting_nodes))
        [rule: "The granting voters in a LeaderChange record are a majority, and the leader is one of them."]
    LeaderChangeVote "leader_change_invents_a_vote" { epoch: Epoch, voter_node: ReplicaId, leader_node: ReplicaId }
        ("the first record of epoch {epoch} names node {voter_node} among those that elected node {leader_node}, but it did not vote for it")
        [rule: "Each granting voter in a LeaderChange record has voted for that leader in that epoch."]

    // votes_are_fair
    PreVoteForShorterLog "pre_vote_for_shorter_log" { epoch: Epoch, candidate_node: ReplicaId, end_offsets: [Offset; 2], last_epochs: [Epoch; 2] }
        ("node {node} grants a pre-vote in epoch {epoch} to node {candidate_node}, whose log, up to {} in epoch {}, is behind its own, up to {} in epoch {}",
         end_offsets[0], last_epochs[0], end_offsets[1], last_epochs[1])
        [rule: "A voter grants a pre-vote only to a node whose log is at least as up to date as its own: the last \
                record has a later epoch, or the same epoch and no lower offset."]
        [remedy: "node {node} refuses the pre-vote, because the other log is behind its own"]
    CandidateEpochIgnored "candidate_epoch_ignored" { epoch: Epoch, candidate_node: ReplicaId, own_epoch: Epoch }
        ("node {node} answers the request of node {candidate_node} for a vote in epoch {epoch}, and stays in epoch {own_epoch}")
        [rule: "A voter that gets a Vote request of a later epoch enters that epoch before it answers."]
        [remedy: "node {node} moves to epoch {epoch} before it answers"]
    VoteRefusedWithoutReason "vote_refused_without_reason" { epoch: Epoch, candidate_node: ReplicaId, what: &'static str }
        ("node {node} refuses node {candidate_node} its {what} of epoch {epoch}, although no node leads that epoch, {}and its log is not ahead",
         if *what == "vote" { "its vote is free, " } else { "" })
        [rule: "A voter refuses a vote or a pre-vote only if its own log is ahead, it knows a leader of that epoch, \
                or it has lost data. It also refuses a vote if it has voted for another candidate."]
        [remedy: "node {node} grants its {what}"]

    // successors_are_ranked
    SuccessorBehind "successor_behind" { epoch: Epoch, successor_node: ReplicaId, successor_offset: Option<Offset>, ahead_node: ReplicaId, ahead_offset: Option<Offset> }
        ("the leader of epoch {epoch} names node {successor_node} as its first successor, which {}, although node {ahead_node} has from {}",
         successor_offset.map_or("has not fetched".into(), |from| format!("has fetched from {from}")), ahead_offset.unwrap_or_default())
        [rule: "A leader that resigns names as its first successor a voter that has fetched at least as far as every \
                other voter."]
        [remedy: "the leader names node {ahead_node} as its first successor"]
}

/// Nodes by their ids.
fn list(nodes: &[ReplicaId]) -> String {
    format!("{:?}", nodes.iter().map(|node| node.0).collect::<Vec<u32>>())
}
