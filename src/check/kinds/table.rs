//! The table of all kinds of violation, by property: the name, the word, the facts and the sentence of each.

use std::time::Duration;

use crate::check::facts::{Checksum, Facts, Known};
use crate::check::kinds::Value;
use crate::ids::{Epoch, Offset, ReplicaId};
use crate::log::FileName;
use crate::raft::view::RoleKind;

kinds! { on node;
    // never_panics
    Panicked "panicked" { assertion: String, panic: String }
        ("node {node} panicked: {panic}")

    // one_leader_per_epoch
    TwoLeaders "two_leaders" { epoch: Epoch, nodes: [ReplicaId; 2], named_by_nodes: [usize; 2] }
        ("epoch {epoch} has two leaders: node {} according to node {}, and node {} according to node {}",
         nodes[0], named_by_nodes[0], nodes[1], named_by_nodes[1])

    // vote_uniqueness
    TwoVotes "two_votes" { epoch: Epoch, candidate_nodes: [ReplicaId; 2] }
        ("epoch {epoch}: node {node} voted for node {} and for node {}", candidate_nodes[0], candidate_nodes[1])

    // votes_are_earned_back
    VotesLost "voted_after_losing_votes" { epoch: Epoch, lost_epoch: Epoch }
        ("node {node} votes in epoch {epoch}, but has lost its votes up to epoch {lost_epoch}, and no leader was elected since")
    RecordsLost "voted_after_losing_records" { offset: Offset, record_epoch: Epoch }
        ("node {node} votes again without offset {offset} of epoch {record_epoch}, which is committed and was durable there")
    MarkerTooLow "marker_too_low" { marker_epoch: Epoch, lost_epoch: Epoch }
        ("node {node} recovers above epoch {marker_epoch} according to its marker, but it took part in epoch {lost_epoch} before its loss")
    AnsweredEpochIgnored "answered_epoch_ignored" { marker_epoch: Epoch, answered_epoch: Epoch }
        ("node {node} has no quorum-state, and takes {marker_epoch} for the highest epoch, although a voter has answered {answered_epoch}")
    WithholdingInvented "withholding_invented" {}
        ("node {node} reports that it withholds its vote, but it has nothing to recover")

    // leaders_are_elected
    LeadsAgain "leads_again_after_restart" { epoch: Epoch }
        ("node {node} leads epoch {epoch} again, after a restart")
    NoMajority "leads_without_majority" { epoch: Epoch, granting_nodes: Vec<usize>, votes_needed: usize, voters: usize }
        ("node {node} leads epoch {epoch} with {} votes {granting_nodes:?}, but needs {votes_needed} of {voters}",
         granting_nodes.len())

    // epochs_and_votes_move_forward
    DurableEpochFell "durable_epoch_fell" { from_epoch: Epoch, to_epoch: Epoch }
        ("node {node}: epoch {from_epoch} on disk fell to {to_epoch}")
    DurableVoteChanged "durable_vote_changed" { epoch: Epoch, from_node: Option<ReplicaId>, to_node: Option<ReplicaId> }
        ("node {node}: vote of epoch {epoch} on disk changed from {} to {}", name(from_node), name(to_node))
    DurableLeaderChanged "durable_leader_changed" { epoch: Epoch, from_node: Option<ReplicaId>, to_node: Option<ReplicaId> }
        ("node {node}: leader of epoch {epoch} on disk changed from {} to {}", name(from_node), name(to_node))
    EpochFell "epoch_fell" { from_epoch: Epoch, to_epoch: Epoch }
        ("node {node}: epoch {from_epoch} fell to {to_epoch}")
    VoteChanged "vote_changed" { epoch: Epoch, from_node: Option<ReplicaId>, to_node: Option<ReplicaId> }
        ("node {node}: vote of epoch {epoch} changed from {} to {}", name(from_node), name(to_node))
    LeaderChanged "leader_changed" { epoch: Epoch, from_node: Option<ReplicaId>, to_node: Option<ReplicaId> }
        ("node {node}: leader of epoch {epoch} changed from {} to {}", name(from_node), name(to_node))
    StartsBelowDisk "starts_below_durable_epoch" { epoch: Epoch, disk_epoch: Epoch }
        ("node {node} starts in epoch {epoch}, below epoch {disk_epoch} on its disk")
    EpochWithoutCampaign "epoch_without_campaign" { epoch: Epoch, role: RoleKind }
        ("node {node} is the first node in epoch {epoch}, and enters it as {}", role.name())

    // roles_are_valid
    CampaignsAsObserver "campaigns_without_being_voter" { epoch: Epoch, role: RoleKind }
        ("node {node} is {} in epoch {epoch}, but not a voter", role.name())
    CampaignsUnsure "campaigns_without_its_votes" { epoch: Epoch, role: RoleKind }
        ("node {node} is {} in epoch {epoch}, but does not know its earlier votes", role.name())
    VotesUnsure "votes_without_its_votes" {}
        ("node {node} grants a vote, but does not know its earlier votes")
    LeaderNamesOther "leader_names_another" { epoch: Epoch, leader_node: Option<ReplicaId> }
        ("node {node} leads epoch {epoch}, but its own state names {} as leader", name(leader_node))
    CandidateVotedForOther "candidate_voted_for_another" { epoch: Epoch, vote_node: Option<ReplicaId> }
        ("node {node} is a candidate in epoch {epoch}, but voted for {}", name(vote_node))
    FollowsWrongly "follows_itself_or_no_node" { epoch: Epoch, leader_node: Option<ReplicaId> }
        ("node {node} follows {} in epoch {epoch}", name(leader_node))

    // log_is_contiguous
    OffsetGap "offset_gap" { end_offset: Offset, next_offset: Offset }
        ("node {node}: a batch that ends at {end_offset} is followed by one that begins at {next_offset}")
    EpochsFallInLog "epochs_fall_in_log" { epochs: [Epoch; 2], offsets: [Offset; 2] }
        ("node {node}: epoch {} at offset {} is followed by epoch {} at {}", epochs[0], offsets[0], epochs[1], offsets[1])
    LogBeginsLate "log_begins_late" { start_offset: Offset, first_offset: Offset }
        ("node {node}: the log starts at {start_offset}, its first batch at {first_offset}")
    EmptyBatch "empty_batch" { offset: Offset, end_offset: Offset }
        ("node {node}: the batch at {offset} ends at {end_offset}")
    CursorsDisagree "cursors_disagree" { start_offset: Offset, end_offset: Offset, flushed_offset: Offset }
        ("node {node}: log from {start_offset} to {end_offset}, flushed to {flushed_offset}")

    // offset_and_epoch_identify_content
    ContentDiffers "content_differs" { offset: Offset, epoch: Epoch, nodes: [usize; 2], end_offsets: [Offset; 2], checksums: [Checksum; 2] }
        ("offset {offset} of epoch {epoch}: node {} has records up to {} with checksum {:08x}, node {} up to {} with {:08x}",
         nodes[0], end_offsets[0], checksums[0].0, nodes[1], end_offsets[1], checksums[1].0)
    PastDiffers "past_differs" { offset: Offset, epoch: Epoch, nodes: [usize; 2], batches_before: [String; 2] }
        ("offset {offset} of epoch {epoch} follows {} on node {} and {} on node {}",
         batches_before[0], nodes[0], batches_before[1], nodes[1])

    // committed_stays
    CommittedDiffers "committed_differs" { offset: Offset, epochs: [Epoch; 2], checksums: [Checksum; 2], high_watermark_offset: Offset }
        ("offset {offset}: committed with epoch {} and checksum {:08x}, node {node} has epoch {} and {:08x} below its high watermark \
          {high_watermark_offset}", epochs[0], checksums[0].0, epochs[1], checksums[1].0)
    CommittedRemoved "committed_removed" { offset: Offset, epoch: Epoch }
        ("node {node} removed offset {offset} of epoch {epoch}, which is committed")
    LeaderLacksCommitted "leader_lacks_committed" { leader_node: usize, epoch: Epoch, offset: Offset, record_epoch: Epoch }
        ("node {leader_node} leads epoch {epoch} without offset {offset} of epoch {record_epoch}, which is committed")

    // committed_is_durable_on_majority
    CommittedWithoutRecords "committed_without_records" { high_watermark_offset: Offset, next_offset: Offset }
        ("high watermark of node {node} is {high_watermark_offset}, but no disk holds a whole batch from {next_offset} up to it")
    CommittedOnMinority "committed_on_minority" { offset: Offset, epoch: Epoch, durable_nodes: Vec<usize>, voters: usize }
        ("node {node} commits offset {offset} of epoch {epoch}, durable on {} of {voters} voters {durable_nodes:?}", durable_nodes.len())

    // leader_commits_own_epoch
    CommitsOlderEpoch "commits_older_epoch" { epoch: Epoch, offset: Offset, record_epoch: Epoch }
        ("node {node} leads epoch {epoch} and raises its high watermark to {offset}, but the last record below it is of epoch {record_epoch}")

    // high_watermark_moves_forward
    HighWatermarkFell "high_watermark_fell" { from_offset: Offset, to_offset: Offset }
        ("high watermark of node {node} fell from {from_offset} to {to_offset}")
    HighWatermarkPastLog "high_watermark_past_log" { high_watermark_offset: Offset, end_offset: Offset }
        ("high watermark of node {node} is {high_watermark_offset}, but its log ends at {end_offset}")
    HighWatermarkPastLeaders "high_watermark_past_leaders" { high_watermark_offset: Offset, leaders_offset: Offset }
        ("node {node} has high watermark {high_watermark_offset}, but no leader ever had more than {leaders_offset}")

    // said_only_durable
    EpochNotDurable "epoch_not_durable" { epoch: Epoch, disk_epoch: Epoch }
        ("node {node} sends a message of epoch {epoch}, but has epoch {disk_epoch} on disk")
    LeaderNotDurable "leader_not_durable" { epoch: Epoch, leader_node: ReplicaId, disk_node: Option<ReplicaId> }
        ("node {node} names node {leader_node} as leader of epoch {epoch}, but has {} on disk", name(disk_node))
    VoteNotDurable "vote_not_durable" { epoch: Epoch, candidate_node: ReplicaId, disk_epoch: Option<Epoch>, disk_node: Option<ReplicaId> }
        ("node {node} grants its vote of epoch {epoch} to node {candidate_node}, but has on disk {}", match disk_epoch {
            Some(disk_epoch) => format!("a vote of epoch {disk_epoch} for {}", name(disk_node)),
            None => "no vote".into(),
        })
    CandidacyNotDurable "candidacy_not_durable" { epoch: Epoch, disk_node: Option<ReplicaId> }
        ("node {node} asks for votes in epoch {epoch}, but has a vote for {} on disk", name(disk_node))
    VotesForShorterLog "votes_for_shorter_log" { epoch: Epoch, candidate_node: ReplicaId, end_offsets: [Offset; 2], last_epochs: [Epoch; 2] }
        ("node {node} grants its vote of epoch {epoch} to node {candidate_node}, whose log, up to {} in epoch {}, is behind its own, up to {} in epoch {}",
         end_offsets[0], last_epochs[0], end_offsets[1], last_epochs[1])
    FetchNotDurable "fetch_not_durable" { offset: Offset, durable_offset: Offset }
        ("node {node} fetches from {offset}, but its durable log ends at {durable_offset}")
    FetchOfOtherEpoch "fetch_of_another_epoch" { offset: Offset, epoch: Epoch, disk_epoch: Epoch }
        ("node {node} fetches from {offset} after a record of epoch {epoch}, but has one of epoch {disk_epoch} there")
    CandidateLogNotDurable "candidate_log_not_durable" { offset: Offset, durable_offset: Offset }
        ("node {node} is a candidate with a log up to {offset}, but its durable log ends at {durable_offset}")
    CandidateLogOfOtherEpoch "candidate_log_of_another_epoch" { offset: Offset, epoch: Epoch, disk_epoch: Epoch }
        ("node {node} is a candidate with a log up to {offset} that ends in epoch {epoch}, but has epoch {disk_epoch} there")

    // flushed_is_durable
    FlushedNotDurable "flushed_not_durable" { flushed_offset: Offset, durable_offset: Offset }
        ("node {node} counts records up to {flushed_offset} as flushed, but a power loss would keep only those up to {durable_offset}")

    // completed_is_durable
    NameNotDurable "file_name_not_durable" { file: FileName }
        ("node {node} got the completion of a disk operation, but a power loss could undo a change of the name {file}")
    BytesNotDurable "file_bytes_not_durable" { file: FileName }
        ("node {node} got the completion of a disk operation, but a power loss could undo a change in {file}")
    SegmentBehindLog "segment_behind_log" { file: FileName }
        ("node {node} got the completion of a disk operation, but {file} begins after the end of the log")

    // recovery_keeps_durable
    DurableCut "durable_records_cut" { end_offset: Offset, durable_offset: Offset, cuts: Vec<String> }
        ("recovery of node {node} kept offsets up to {end_offset}, but those up to {durable_offset} are durable; cuts: {cuts:?}")
    RecoveredNotDurable "recovered_not_durable" { flushed_offset: Offset, durable_offset: Offset }
        ("recovery of node {node} counts records up to {flushed_offset} as flushed, but another power loss would keep only those up to {durable_offset}")
    LossInvented "loss_invented" { epoch: Epoch }
        ("recovery of node {node} reports missing synced data (recovering above epoch {epoch}), but none is missing")
    LossUnnoticed "loss_unnoticed" {}
        ("recovery of node {node} does not notice that synced data is missing")
    StopForgotten "clean_stop_forgotten" { flushed_offset: Offset, end_offset: Offset }
        ("recovery of node {node} counts only records up to {flushed_offset} of {end_offset} as flushed after a graceful stop")
    RecordsInvented "records_invented" { offset: Offset, epoch: Epoch }
        ("recovery of node {node} kept offset {offset} of epoch {epoch}, which was never written")
    BatchMisplaced "recovered_batch_misplaced" { offset: Offset }
        ("recovery of node {node} has a batch at {offset}, where the durable log has none")
    RecoveredDiffers "recovered_differs" { offset: Offset, epoch: Epoch, disk_epoch: Epoch }
        ("recovery of node {node} has epoch {epoch} at offset {offset}, but the durable record is of epoch {disk_epoch}")
    QuorumStateLost "quorum_state_lost" { epoch: Epoch }
        ("recovery of node {node} lost the quorum-state of epoch {epoch}")
    QuorumStateOlder "quorum_state_older" { epoch: Epoch, vote_node: Option<ReplicaId>, disk_epoch: Epoch, disk_vote_node: Option<ReplicaId> }
        ("recovery of node {node} has the quorum-state of epoch {epoch} with a vote for {}, but the durable one is of epoch {disk_epoch} with a \
          vote for {}", name(vote_node), name(disk_vote_node))

    // restarts_keep_roles
    RoleNotKept "role_not_kept" {
        epoch: Epoch, role: RoleKind, leader_node: Option<ReplicaId>, vote_node: Option<ReplicaId>,
        disk_epoch: Epoch, disk_leader_node: Option<ReplicaId>, disk_vote_node: Option<ReplicaId>, record_epoch: Epoch
    }
        ("node {node} starts as {} in epoch {epoch}, with {} as leader and a vote for {}, but its disk says epoch {disk_epoch}, {} as \
          leader, a vote for {}, last record of epoch {record_epoch}",
         role.name(), name(leader_node), name(vote_node), name(disk_leader_node), name(disk_vote_node))
    RoleWithoutFile "role_without_quorum_state" { epoch: Epoch, role: RoleKind, leader_node: Option<ReplicaId>, vote_node: Option<ReplicaId> }
        ("node {node} starts as {} in epoch {epoch}, with {} as leader and a vote for {}, without a file",
         role.name(), name(leader_node), name(vote_node))
    LoneVoterWaits "lone_voter_waits" { role: RoleKind }
        ("node {node} is the only voter, but starts as {} and waits for an election", role.name())
    RoleInRecovery "role_in_recovery" {
        epoch: Epoch, role: RoleKind, leader_node: Option<ReplicaId>, vote_node: Option<ReplicaId>, lost_epoch: Epoch
    }
        ("node {node} starts as {} in epoch {epoch}, with {} as leader and a vote for {}, to recover above epoch {lost_epoch}",
         role.name(), name(leader_node), name(vote_node))

    // leaders_are_heeded
    LeaderNotHeeded "accepted_leader_unknown" {
        epoch: Epoch, sender_node: Option<ReplicaId>, role: RoleKind, own_epoch: Epoch, leader_node: Option<ReplicaId>
    }
        ("node {node} accepts {} as leader of epoch {epoch}, and is {} in epoch {own_epoch} with {} as leader",
         name(sender_node), role.name(), name(leader_node))

    // leadership_announced_once
    AnnouncedTwice "announced_twice" { epoch: Epoch, first_node: usize }
        ("node {node} announces that it leads epoch {epoch}, which node {first_node} has announced before")
    AnnouncedByOther "announced_without_leading" { epoch: Epoch }
        ("node {node} announces that it leads epoch {epoch}, and does not lead it")
    AnnouncedEarly "announced_before_commit" { epoch: Epoch, offset: Offset, committed_offset: Offset }
        ("node {node} announces that it leads epoch {epoch}, which begins at {offset}, and only {committed_offset} is committed")
    AnnouncedMisplaced "announced_at_wrong_offset" { epoch: Epoch, offset: Offset, committed_epoch: Epoch }
        ("node {node} announces that it leads epoch {epoch}, which begins at {offset}, where epoch {committed_epoch} is committed")

    // leader_change_is_true
    LeaderChangeUnreadable "leader_change_unreadable" { epoch: Epoch, error: String }
        ("the first record of epoch {epoch} cannot be read: {error}")
    LeaderChangeMissing "leader_change_missing" { epoch: Epoch, records: String }
        ("the first record of epoch {epoch} is {records}")
    LeaderChangeNamesOther "leader_change_names_another_leader" { epoch: Epoch, named_node: ReplicaId, leader_node: Option<ReplicaId> }
        ("the first record of epoch {epoch} names node {named_node} as leader, and {} leads", name(leader_node))
    LeaderChangeVoters "leader_change_names_other_voters" { epoch: Epoch, named_nodes: Vec<ReplicaId>, voter_nodes: Vec<ReplicaId> }
        ("the first record of epoch {epoch} names {} as voters, and they are {}", list(named_nodes), list(voter_nodes))
    LeaderChangeMinority "leader_change_names_no_majority" { epoch: Epoch, granting_nodes: Vec<ReplicaId>, leader_node: ReplicaId }
        ("the first record of epoch {epoch} names {} as those who elected node {leader_node}: no majority", list(granting_nodes))
    LeaderChangeVote "leader_change_invents_a_vote" { epoch: Epoch, voter_node: ReplicaId, leader_node: ReplicaId }
        ("the first record of epoch {epoch} names node {voter_node} among those that elected node {leader_node}, but it did not vote for it")

    // machines_agree
    MachineSkips "machine_out_of_order" { offset: Offset, next_offset: Offset }
        ("the machine of node {node} is given offset {offset} after everything up to {next_offset}")
    MachineAheadOfCommit "machine_given_uncommitted" { offset: Offset, committed_offset: Offset }
        ("the machine of node {node} is given offset {offset}, but the committed log ends at {committed_offset}")
    MachineGivenOther "machine_given_other_records" { offset: Offset, epochs: [Epoch; 2], checksums: [Checksum; 2] }
        ("the machine of node {node} is given epoch {} at offset {offset} with checksum {:08x}, but the committed record has epoch {} and {:08x}",
         epochs[0], checksums[0].0, epochs[1], checksums[1].0)
    MachineMisplaced "machine_at_wrong_offset" { offset: Offset, given_offset: Offset }
        ("the machine of node {node} stands at {offset}, and was given everything up to {given_offset}")
    MachineBehind "machine_behind" { given_offset: Offset, high_watermark_offset: Offset }
        ("the machine of node {node} was given everything up to {given_offset}, but the high watermark of the node is {high_watermark_offset}")
    MachinesDiffer "machines_differ" { offset: Offset, digests: [Checksum; 2], other_node: usize }
        ("the machine of node {node} at offset {offset} has digest {:016x}, that of node {other_node} is {:016x}", digests[0].0, digests[1].0)

    // consumers_see_committed
    ConsumerToldTooMuch "consumer_told_uncommitted" { from_offset: Offset, high_watermark_offset: Offset, committed_offset: Offset }
        ("a consumer that asked for {from_offset} gets high watermark {high_watermark_offset}, but the committed log ends at {committed_offset}")
    ConsumerSkips "consumer_skips_records" { from_offset: Offset, offset: Offset, end_offset: Offset, next_offset: Offset }
        ("a consumer that asked for {from_offset} gets offsets {offset} to {end_offset}, but {next_offset} comes first")
    ConsumerGivenUncommitted "consumer_given_uncommitted" { from_offset: Offset, offset: Offset, committed_offset: Offset }
        ("a consumer that asked for {from_offset} is given offset {offset}, but the committed log ends at {committed_offset}")
    ConsumerGivenOther "consumer_given_other_records" { from_offset: Offset, offset: Offset, epoch: Epoch, committed_epoch: Epoch }
        ("a consumer that asked for {from_offset} gets epoch {epoch} at offset {offset}, but the committed record has epoch {committed_epoch}")

    // acked_writes_survive
    ValueMoved "acknowledged_value_moved" { value: Value, acknowledged_offset: u64, found_offset: u64 }
        ("value {value} was acknowledged at offset {acknowledged_offset} and is at {found_offset}")
    RefusedValueFound "refused_value_found" { value: Value, offset: u64 }
        ("value {value} was refused and is at offset {offset}")
    ValueTwice "value_twice" { value: Value, offsets: [u64; 2] }
        ("value {value} is at offset {} and again at {}", offsets[0], offsets[1])
    ValueLost "acknowledged_value_lost" { value: Value, offset: u64, read_offset: Offset }
        ("value {value} was acknowledged at offset {offset} but is not in the log, which was read up to {read_offset}")
    ValuesUncommitted "acknowledged_values_uncommitted" { end_offset: u64, committed_offset: Offset }
        ("values below offset {end_offset} are acknowledged, but the committed log ends at {committed_offset}")
    CommandUncommitted "acknowledged_command_uncommitted" { offset: u64, committed_offset: Offset }
        ("a command at offset {offset} is acknowledged, but the committed log ends at {committed_offset}")
    AppendMisanswered "append_answered_wrongly" { answer: String }
        ("an append was answered with {answer}")
    RecordUnreadable "record_unreadable" { offset: Offset, error: String }
        ("offset {offset}: {error}")
    CommittedFaded "committed_on_minority_in_the_end" { offset: Offset, holders: usize, voters: usize }
        ("offset {offset} is committed, but at the end of the run durable on {holders} of {voters} voters")

    // tail_reads_linearizable
    AnswerUnreadable "answer_unreadable" { client: u32, operation: usize, reason: String }
        ("client {client} was answered: {reason}")
    AppendBelowKnownEnd "append_below_known_end" { client: u32, operation: usize, offset: u64, known_offset: u64 }
        ("client {client} appended at offset {offset}, after a client was told that the log ends at {known_offset}")
    TailStale "stale_tail" { client: u32, operation: usize, end_offset: u64, known_offset: u64 }
        ("client {client} was told that the log ends at {end_offset}, but {known_offset} was known before it asked")
    TailUncommitted "uncommitted_tail" { client: u32, operation: usize, end_offset: u64, committed_offset: Offset }
        ("client {client} was told that the log ends at {end_offset}, but the committed log ends at {committed_offset}")

    // kv_linearizable, whose other kinds the decider of histories knows
    CommitsContradictAnswers "commits_contradict_answers" { key: String, operations: Vec<usize>, operation_told: String }
        ("key {key}: {operation_told} contradicts the order in which the commands were committed, although another order explains all \
          answers")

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

    // operations_finish
    OperationsUnfinished "operations_unfinished" { unfinished: u64, after: Duration }
        ("{unfinished} operations have not ended {after:?} after the end of the faults")

    // memory_is_bounded
    TooManyBytesUnflushed "too_many_bytes_unflushed" { bytes: u64, allowed: u64 }
        ("node {node} led with {bytes} bytes of records in memory that waited for its disk, the limit is {allowed}")
    RequestForgotten "request_forgotten" { request: &'static str, waited: Duration }
        ("node {node} has never answered a {request} request that it got {waited:?} ago, and still keeps it")

    // votes_are_fair
    PreVoteForShorterLog "pre_vote_for_shorter_log" { epoch: Epoch, candidate_node: ReplicaId, end_offsets: [Offset; 2], last_epochs: [Epoch; 2] }
        ("node {node} grants a pre-vote in epoch {epoch} to node {candidate_node}, whose log, up to {} in epoch {}, is behind its own, up to {} in epoch {}",
         end_offsets[0], last_epochs[0], end_offsets[1], last_epochs[1])
    CandidateEpochIgnored "candidate_epoch_ignored" { epoch: Epoch, candidate_node: ReplicaId, own_epoch: Epoch }
        ("node {node} answers the request of node {candidate_node} for a vote in epoch {epoch}, and stays in epoch {own_epoch}")
    VoteRefusedWithoutReason "vote_refused_without_reason" { epoch: Epoch, candidate_node: ReplicaId, what: &'static str }
        ("node {node} refuses node {candidate_node} its {what} of epoch {epoch}, although no node leads that epoch, {}and its log is not ahead",
         if *what == "vote" { "its vote is free, " } else { "" })

    // requests_keep_rules
    ConnectionsKept "connections_kept" { asked_node: usize, connections: usize }
        ("node {node} has {connections} open connections to node {asked_node}")
    RequestBehindAnother "request_behind_another" { asked_node: usize }
        ("node {node} sends node {asked_node} a request on a connection whose last request has no answer")
    RequestIncomplete "request_incomplete" { asked_node: usize, field: &'static str }
        ("node {node} sends node {asked_node} a request without {field}, although its version has that field")
    RequestsWithoutPause "requests_without_pause" { asked_node: usize, requests: u64 }
        ("node {node} sent node {asked_node} {requests} requests without a pause, although each answer was a refusal or a vote")

    // requests_are_timely
    RequestLate "request_late" { role: RoleKind, epoch: Epoch, request: &'static str, asked_node: Option<usize>, late: Duration }
        ("node {node} is {} in epoch {epoch}, and its next {request}{} was due {late:?} ago", role.name(),
         asked_node.map_or(String::new(), |to| format!(" to node {to}")))

    // timers_are_kept
    RoleEndsEarly "role_ends_early" { role: RoleKind, epoch: Epoch, early: Duration }
        ("node {node} stops being {} in epoch {epoch} without a reason, {early:?} before its timer may fire", role.name())
    RoleEndsLate "role_ends_late" { role: RoleKind, epoch: Epoch, late: Duration }
        ("node {node} is still {} in epoch {epoch}, although that role had to end {late:?} ago", role.name())
    ShutdownOverdue "shutdown_overdue" { late: Duration }
        ("node {node} was asked to stop, and should have begun to close its log {late:?} ago")

    // leaders_count_fetches
    CommitMissed "commit_missed" { offset: Offset, epoch: Epoch, holders: usize, voters: usize }
        ("node {node} leads epoch {epoch} and knows that {holders} of {voters} voters have offset {offset} on disk, but has not committed it")
    ProgressWrong "progress_wrong" { voter_node: ReplicaId, field: &'static str, found: String, owed: String }
        ("node {node} reports {found} as the {field} of node {voter_node}; according to that node's fetches it is {owed}")

    // clients_are_answered
    ResponseLate "response_late" { request: &'static str, late: Duration }
        ("node {node} has not answered a client's {request}, although the answer was due {late:?} ago")
    ResponseWrong "response_wrong" { request: &'static str, rule: &'static str, answer: String }
        ("node {node} answers a client's {request} with {answer}; a correct node {rule}")
    ConnectionNotRead "connection_not_read" { late: Duration }
        ("node {node} has not read from a connection for {late:?}, although it has answered all requests on it")
    ClientsWaitNeedlessly "clients_wait_needlessly" { waiting: usize, open: usize, allowed: usize }
        ("node {node} has {open} open connections and may serve {allowed}, but {waiting} of them wait for their turn")
    TooManyRequestsRead "too_many_requests_read" { allowed: usize }
        ("node {node} reads a request from a connection that has {allowed} unanswered ones, which is the limit")

    // no_busy_loop
    IdleTicks "idle_ticks" { ticks: u64 }
        ("node {node} ticked {ticks} times at one instant without effect")
    TooManyConnections "too_many_connections" { connections: u64, allowed: u64 }
        ("node {node} asked for {connections} connections within a second, the limit is {allowed}")
    TooManySteps "too_many_steps" { steps: u64 }
        ("node {node} took {steps} steps within a second")

    // leader_is_stable
    ChangedInCalm "changed_in_calm" { role: Option<RoleKind>, epoch: Option<Epoch> }
        ("in a quiet cluster, node {node} changed: it is {}", state(role, epoch))

    // handover_is_prompt
    HandoverUnfinished "no_leader_after_handover" { epoch: Epoch }
        ("the leader of epoch {epoch} was asked to step down, and no node has led since")
    StopUnfinished "leader_does_not_stop" { epoch: Epoch }
        ("the leader of epoch {epoch} was asked to stop, and has not stopped")
    CampaignsBeforeSuccessor "campaigns_before_successor" { epoch: Epoch, successor_node: ReplicaId, candidate_node: usize }
        ("the leader of epoch {epoch} resigned and named node {successor_node} first, but node {candidate_node} campaigns before it")
    CampaignsBesideSuccessor "campaigns_beside_successor" { epoch: Epoch, candidate_node: usize }
        ("the leader of epoch {epoch} resigned and node {candidate_node} campaigns, but node {node} does not wait for it")
    SuccessorsNotTold "successors_not_told" { epoch: Epoch, told: usize, successors: usize }
        ("the leader of epoch {epoch} resigned and told only {told} of {successors} successors")
    SuccessorLate "successor_late" { epoch: Epoch, leader_node: ReplicaId, leader_epoch: Epoch, took: Duration, owed: Duration }
        ("the leader of epoch {epoch} resigned, and node {leader_node} leads epoch {leader_epoch} after {took:?}, the limit is {owed:?}")
    StopLate "stop_late" { took: Duration, owed: Duration }
        ("node {node} was asked to stop and did so after {took:?}; the limit is {owed:?}, and another node must lead first")

    // honest_clients_are_served
    RefusedUnfairly "refused_unfairly" { client: usize, error: String }
        ("client {client} did nothing wrong, and was refused with {error}")

    // successors_are_ranked
    SuccessorBehind "successor_behind" { epoch: Epoch, successor_node: ReplicaId, successor_offset: Option<Offset>, ahead_node: ReplicaId, ahead_offset: Option<Offset> }
        ("the leader of epoch {epoch} names node {successor_node} as its first successor, which {}, although node {ahead_node} has from {}",
         successor_offset.map_or("has not fetched".into(), |from| format!("has fetched from {from}")), ahead_offset.unwrap_or_default())

    // answers_are_right
    AnswerWrong "answer_wrong" { asked_node: usize, question: &'static str, answer: String }
        ("node {asked_node} was asked: {question}; {answer}")
    AnswerLate "answer_late" { asked_node: usize, question: &'static str, took: Duration, owed: Duration }
        ("node {asked_node} was asked: {question}; the answer took {took:?}, the limit is {owed:?}")
    AnswerMissing "answer_missing" { number: u64, question: Option<&'static str> }
        ("no answer to question {number}{}", question.map_or(String::new(), |question| format!(": {question}")))
    AnswerTooLarge "answer_too_large" { asked_bytes: usize, given_bytes: usize }
        ("a replica that asked for at most {asked_bytes} bytes gets {given_bytes}")

    // cut_off_follower_disturbs_nobody
    CutOffUnnoticed "cut_off_unnoticed" { cut_off_node: usize }
        ("node {cut_off_node} was cut off for longer than its fetch timeout, but never asked for votes")
    CutOffDisturbs "cut_off_disturbs" { cut_off_node: usize, role: Option<RoleKind>, epoch: Option<Epoch> }
        ("only node {cut_off_node} was cut off, but node {node} changed: it is {}", state(role, epoch))

    // cut_off_leader_steps_down
    CutOffLeaderStays "cut_off_leader_stays" { leader_node: usize, epoch: Epoch, owed: Duration }
        ("node {leader_node} was cut off while it led epoch {epoch}, and led it for more than {owed:?}")
    CutOffLeaderNotReplaced "cut_off_leader_not_replaced" { leader_node: usize, epoch: Epoch, owed: Duration }
        ("node {leader_node}, leader of epoch {epoch}, was cut off, and no other led within {owed:?}")

    // canary
    Planted "planted" {}
        ("this failure is planted, to prove that failures are reported")

    // until
    UntilNotTrue "until_not_true" { owed: Duration, status: String }
        ("the condition of `until` did not come true within {owed:?}: {status}")
    StepStuck "step_stuck" { step: usize, owed: Duration, status: String }
        ("the condition of step {step} did not come true within {owed:?}: {status}")

    // core_keeps_rules
    CoreBroken "core_broken" { rule: &'static str, trouble: String }
        ("{trouble}")

    // leader_changes
    LeaderChangesUnexpected "leader_changes_unexpected" { changes: u64, least: u64, most: Option<u64> }
        ("{changes} changes of leader after the first election, the scenario expects {}", range(*least, *most))

    // files_are_in_order
    FileLeftOver "file_left_over" { file: FileName }
        ("node {node}: {file} is left over")
    FileMissing "file_missing" { file: FileName }
        ("node {node}: {file} is missing")
    LineMissing "line_missing" { file: FileName, line: String, text: String }
        ("node {node}: {file} has no line {line:?}, it is {text:?}")
    SegmentGapInside "segment_gap_inside" { file: FileName, offset: Offset, end_offset: Offset }
        ("node {node}: {file} has a batch at {offset} after offset {end_offset}")
    SegmentGapBefore "segment_gap_before" { file: FileName, end_offset: Offset }
        ("node {node}: {file} follows a segment that ends at {end_offset}")
    SegmentEmpty "segment_empty" { file: FileName }
        ("node {node}: {file} is empty and not the last one")
    SegmentTailLong "segment_tail_long" { file: FileName, bytes: usize, allowed_bytes: u64 }
        ("node {node}: {file} has {bytes} bytes after its batches, the limit is {allowed_bytes}")
    SegmentTailNotZero "segment_tail_not_zero" { file: FileName }
        ("node {node}: {file} has other bytes than zeros after its batches")
    SegmentTailFailsTools "segment_tail_fails_tools" { file: FileName }
        ("node {node}: {file} has bytes after its batches at which Kafka's tools fail")
    SegmentTooLarge "segment_too_large" { file: FileName, bytes: u64, allowed_bytes: u64 }
        ("node {node}: {file} has {bytes} bytes of batches, the limit is {allowed_bytes}")
    SegmentsRolledEarly "segments_rolled_early" { segments: usize, file: FileName, bytes: u64 }
        ("node {node}: {segments} segments were left before they were full, {file} with {bytes} bytes")
    EpochsListedWrongly "epochs_listed_wrongly" { found: String, owed: String }
        ("node {node}: leader-epoch-checkpoint is {found:?}, the batches say {owed:?}")
    RecoveryPointMissing "recovery_point_missing" {}
        ("node {node}: recovery-point-offset-checkpoint is missing after a clean stop")
    RecoveryPointUnreadable "recovery_point_unreadable" { text: String }
        ("node {node}: recovery-point-offset-checkpoint is {text:?}")
    RecoveryPointPastLog "recovery_point_past_log" { offset: Offset, end_offset: Offset }
        ("node {node}: the recovery point is {offset}, the log ends at {end_offset}")
    RecoveryPointBelowEnd "recovery_point_below_end" { offset: Offset, end_offset: Offset }
        ("node {node}: the recovery point of a clean stop is {offset}, the log ends at {end_offset}")
    RecoveryPointLags "recovery_point_lags" { offset: Offset, bytes: u64, allowed_bytes: u64 }
        ("node {node} has flushed {bytes} bytes beyond its recovery point {offset}, the limit is {allowed_bytes}")
    QuorumStateNotStatic "quorum_state_not_static" { text: String }
        ("node {node}: quorum-state is not of version 0, although the configuration names the voters: {text}")
    IndexDiffers "index_differs" { file: FileName, found: String, owed: String }
        ("node {node}: {file} is {found}, the batches say {owed}")
    IndexFalls "index_does_not_ascend" { file: FileName, found: String }
        ("node {node}: {file} does not ascend: {found}")
    IndexInventsBatch "index_invents_batch" { file: FileName, last: u32, position: u32 }
        ("node {node}: {file} has a batch that ends with {last} at byte {position}")
    TimeIndexInventsBatch "time_index_invents_batch" { file: FileName, time: String, last: u32 }
        ("node {node}: {file} has a batch of time {time} that ends with {last}")
    TimeIndexMissing "time_index_missing" { file: FileName, missing: usize }
        ("node {node}: {file} is missing, one of {missing}")
}

/// A node, or that there is none.
fn name(node: &Option<ReplicaId>) -> String {
    node.map_or("no node".into(), |id| format!("node {id}"))
}

/// Nodes by their ids.
fn list(nodes: &[ReplicaId]) -> String {
    format!("{:?}", nodes.iter().map(|node| node.0).collect::<Vec<u32>>())
}

/// A node's new role and epoch, in words.
fn state(role: &Option<RoleKind>, epoch: &Option<Epoch>) -> String {
    match (role, epoch) {
        (Some(role), Some(epoch)) => format!("{} in epoch {epoch}", role.name()),
        _ => "down".into(),
    }
}

/// How often something may happen.
fn range(least: u64, most: Option<u64>) -> String {
    match most {
        None => format!("at least {least}"),
        Some(most) if least == most => format!("exactly {least}"),
        Some(most) => format!("{least} to {most}"),
    }
}
