//! The kinds of violation of the properties in `check/storage/`.

use std::time::Duration;

use crate::check::kinds::table::{first_difference, kinds, name};
use crate::ids::{Epoch, Offset, ReplicaId};
use crate::log::FileName;

kinds! { on node;
    // damage_costs_no_record
    CutAtDamage "cut_at_damage" { file: FileName }
        ("node {node} cuts {file} at a damaged batch, and gives up the records behind that batch")
        [rule: "A node cuts its log at a damaged batch only if a peer proves the batch uncommitted. It may have the last intact copy \
                of a later batch."]
        [remedy: "node {node} fetches the damaged batch from a peer, and keeps the rest of its log"]
    RepairFillsDisk "repair_fills_disk" { file: FileName, capacity_bytes: u64 }
        ("node {node} writes {file} for a repair, and its disk of {capacity_bytes} bytes has no room for that")
        [rule: "A node repairs a damaged batch in place, so it needs no room for a copy of its log."]
    OnlyVoterGivesUp "only_voter_gives_up_records" {}
        ("node {node} gives up damaged records and waits for a leader, although it is the only voter")
        [rule: "The only voter has no leader from which it could fetch records, so it removes none, and refuses to start."]
        [remedy: "node {node} changes no file, and says what the operator can do"]
    KeptRecordsSkipped "kept_records_skipped" { start_offset: Offset }
        ("node {node} keeps its whole log, but gives up the records below offset {start_offset} because of damage")
        [rule: "A node that never cleans its log does not put a snapshot in the place of damaged records."]
        [remedy: "node {node} fetches the damaged records from a peer"]
    HarmfulAdvice "harmful_advice" { file: FileName }
        ("node {node} refuses to start because {file} is damaged, and does not advise a way that keeps every record")
        [rule: "A node that refuses to start names a way to go on without a loss. If the damaged file follows from the log, that way \
                is to delete it."]
    // said_only_durable
    EpochNotDurable "epoch_not_durable" { epoch: Epoch, disk_epoch: Epoch }
        ("node {node} sends a message of epoch {epoch}, but has epoch {disk_epoch} on disk")
        [rule: "A node sends a message of an epoch only after it has synced that epoch, or a later one, to disk."]
        [remedy: "node {node} syncs epoch {epoch} to disk, and only then sends the message"]
    LeaderNotDurable "leader_not_durable" { epoch: Epoch, leader_node: ReplicaId, disk_node: Option<ReplicaId> }
        ("node {node} names node {leader_node} as leader of epoch {epoch}, but has {} on disk", name(disk_node))
        [rule: "A node names the leader of its epoch in a message only after it has synced that leader to disk."]
        [remedy: "node {node} syncs its quorum-state with the leader, and only then names that leader to others"]
    VoteNotDurable "vote_not_durable" { epoch: Epoch, candidate_node: ReplicaId, disk_epoch: Option<Epoch>, disk_node: Option<ReplicaId> }
        ("node {node} grants its vote of epoch {epoch} to node {candidate_node}, but has on disk {}", match disk_epoch {
            Some(disk_epoch) => format!("a vote of epoch {disk_epoch} for {}", name(disk_node)),
            None => "no vote".into(),
        })
        [rule: "A voter grants its vote only after it has synced that vote to disk."]
        [remedy: "node {node} syncs its vote for node {candidate_node}, and only then answers"]
    CandidacyNotDurable "candidacy_not_durable" { epoch: Epoch, disk_node: Option<ReplicaId> }
        ("node {node} asks for votes in epoch {epoch}, but has a vote for {} on disk", name(disk_node))
        [rule: "A candidate asks for votes only after it has synced its vote for itself to disk."]
        [remedy: "node {node} syncs its vote for itself, and only then asks others"]
    VotesForShorterLog "votes_for_shorter_log" { epoch: Epoch, candidate_node: ReplicaId, end_offsets: [Offset; 2], last_epochs: [Epoch; 2] }
        ("node {node} grants its vote of epoch {epoch} to node {candidate_node}, whose log, up to {} in epoch {}, is behind its own, up to {} in epoch {}",
         end_offsets[0], last_epochs[0], end_offsets[1], last_epochs[1])
        [rule: "A voter votes only for a candidate whose log is at least as up to date as its own: the last record \
                has a later epoch, or the same epoch and no lower offset."]
        [remedy: "node {node} refuses its vote, because the candidate's log is behind its own"]
    FetchNotDurable "fetch_not_durable" { offset: Offset, durable_offset: Offset }
        ("node {node} fetches from {offset}, but its durable log ends at {durable_offset}")
        [rule: "A replica fetches from an offset only after it has synced all records below that offset, because the \
                leader counts them as stored."]
        [remedy: "node {node} syncs its log, and only then fetches from {offset}, because a Fetch says that all \
                  earlier records are synced"]
        [stake: "by this Fetch, {place} says that it has all records below offset {offset}; a power loss now would \
                 leave only those below {durable_offset}"]
    AcknowledgementNotDurable "acknowledgement_not_durable" { offset: Offset, durable_offset: Offset }
        ("node {node} acknowledges the entries below offset {offset}, but its durable log ends at {durable_offset}")
        [rule: "A follower acknowledges entries only after it has synced them, because the leader counts them as stored."]
        [remedy: "node {node} syncs its log, and only then answers"]
        [stake: "by this message, {place} says that it has all entries below offset {offset}; a power loss now would \
                 leave only those below {durable_offset}"]
    AcknowledgedBeyondLog "acknowledged_beyond_log" { offset: Offset, durable_offset: Offset, end_offset: Offset }
        ("node {node} acknowledges the entries below offset {offset}, but has written only those below {end_offset}")
        [rule: "A follower acknowledges only entries that it has in its log on disk."]
        [was: "acknowledgement_not_durable"]
    FetchBeyondLog "fetch_beyond_log" { offset: Offset, durable_offset: Offset, end_offset: Offset }
        ("node {node} fetches from {offset}, but its log ends at {end_offset}")
        [rule: "A replica fetches from the end of its log, because the leader counts all records below that offset as stored."]
        [was: "fetch_not_durable"]
    AcknowledgedOtherEntry "acknowledged_other_entry" { offset: Offset, epoch: Epoch, leader_node: usize, disk_epoch: Epoch }
        ("node {node} acknowledges offset {offset} to node {leader_node}, but has an entry of epoch {disk_epoch} there, and \
          node {leader_node} one of epoch {epoch}")
        [rule: "A follower acknowledges an offset only if its log equals the leader's up to there."]
    FetchOfOtherEpoch "fetch_of_another_epoch" { offset: Offset, epoch: Epoch, disk_epoch: Epoch }
        ("node {node} fetches from {offset} after a record of epoch {epoch}, but has one of epoch {disk_epoch} there")
        [rule: "The last fetched epoch in a Fetch is the epoch of the record that the sender has on disk just below \
                the fetch offset."]
    CandidateLogNotDurable "candidate_log_not_durable" { offset: Offset, durable_offset: Offset }
        ("node {node} is a candidate with a log up to {offset}, but its durable log ends at {durable_offset}")
        [rule: "A candidate claims a log end in its Vote request only after it has synced its log up to that end."]
        [remedy: "node {node} syncs its log, and only then tells voters where it ends"]
        [stake: "by this Vote request, {place} says that it has all records below offset {offset}; a power loss now \
                 would leave only those below {durable_offset}"]
    CandidateLogOfOtherEpoch "candidate_log_of_another_epoch" { offset: Offset, epoch: Epoch, disk_epoch: Epoch }
        ("node {node} is a candidate with a log up to {offset} that ends in epoch {epoch}, but has epoch {disk_epoch} there")
        [rule: "The last epoch in a Vote request is the epoch of the record that the candidate has on disk just below \
                the log end that it claims."]

    // flushed_is_durable
    FlushedNotDurable "flushed_not_durable" { flushed_offset: Offset, durable_offset: Offset }
        ("node {node} counts records up to {flushed_offset} as flushed, but a power loss would keep only those up to {durable_offset}")
        [rule: "A node counts a record as flushed only if that record would survive a power loss."]
        [remedy: "node {node} counts records as flushed only after a sync that began after their write"]

    // completed_is_durable
    NameNotDurable "file_name_not_durable" { file: FileName }
        ("node {node} got the completion of a disk operation, but a power loss could undo a change of the name {file}")
        [rule: "Creating, renaming or removing a file counts as complete only after its directory is synced."]
        [remedy: "node {node} syncs the directory after the change, and only then completes the operation"]
    BytesNotDurable "file_bytes_not_durable" { file: FileName }
        ("node {node} got the completion of a disk operation, but a power loss could undo a change in {file}")
        [rule: "A write to a segment, or its truncation, counts as complete only after that file is synced."]
        [remedy: "node {node} syncs {file} after the change, and only then completes the operation"]
    SegmentBehindLog "segment_behind_log" { file: FileName }
        ("node {node} got the completion of a disk operation, but {file} begins after the end of the log")
        [rule: "When a disk operation counts as complete, no segment file is left that begins after the end of the \
                log."]

    // dependencies_are_durable
    RecoveryPointTooHigh "recovery_point_too_high" { point_offset: Offset, durable_offset: Offset }
        ("node {node} writes the recovery point {point_offset}, but its durable log ends at {durable_offset}")
        [rule: "All records below the recovery point are durable. Otherwise the next start takes an ordinary log for a damaged one."]
    DependencyNotDurable "dependency_not_durable" { action: &'static str, file: FileName, unsynced_file: FileName }
        ("node {node} {action} {file}, while a power loss could undo the last change of {unsynced_file}")
        [rule: "A file is durable, with its name, before a file that depends on it is created or changed, and before a file that it \
                replaces is removed. A power loss may keep the later operation and undo the earlier one."]
        [remedy: "node {node} first syncs {unsynced_file} and its directory"]

    // recovery_keeps_durable
    DurableCut "durable_records_cut" { end_offset: Offset, durable_offset: Offset, cuts: Vec<String> }
        ("recovery of node {node} kept offsets up to {end_offset}, but those up to {durable_offset} are durable; cuts: {cuts:?}")
        [rule: "A node that starts keeps every record that it had synced to disk."]
        [remedy: "node {node} keeps all records up to {durable_offset} when it starts"]
    RecoveredNotDurable "recovered_not_durable" { flushed_offset: Offset, durable_offset: Offset }
        ("recovery of node {node} counts records up to {flushed_offset} as flushed, but another power loss would keep only those up to {durable_offset}")
        [rule: "A node that starts counts the records that it finds as flushed only if they would survive another \
                power loss."]
        [remedy: "node {node} syncs its log when it starts, and only then counts its records as flushed"]
    LossInvented "loss_invented" { epoch: Epoch }
        ("recovery of node {node} reports missing synced data (recovering above epoch {epoch}), but none is missing")
        [rule: "A node that starts reports a loss of synced data only if such data is missing."]
        [remedy: "node {node} starts as an ordinary voter, because no synced data is missing"]
    DamageUnnoticed "damage_unnoticed" { file: FileName, late: Duration }
        ("node {node} still has damage in {file} {late:?} after the faults")
        [rule: "A running node reads all its segments, indexes and its snapshot again. It repairs a damaged one from any peer that \
                has a copy, without an operator."]
    DamageFound "damage_without_fault" { file: FileName, reason: String }
        ("recovery of node {node} discards {file}, although no fault has damaged its disk: {reason}")
        [rule: "A kill or a power loss at any moment leaves no damaged snapshot, and no hole between the segments of a log."]
    LossUnnoticed "loss_unnoticed" {}
        ("recovery of node {node} does not notice that synced data is missing")
        [rule: "A node that starts notices if its disk has lost data that was synced."]
        [remedy: "node {node} notices the missing data when it starts, and does not vote before it has recovered"]
    StopForgotten "clean_stop_forgotten" { flushed_offset: Offset, end_offset: Offset }
        ("recovery of node {node} counts only records up to {flushed_offset} of {end_offset} as flushed after a graceful stop")
        [rule: "After a graceful stop, a node starts with its whole log and counts all of it as flushed."]
    RecordsInvented "records_invented" { offset: Offset, epoch: Epoch }
        ("recovery of node {node} kept offset {offset} of epoch {epoch}, which was never written")
        [rule: "A node that starts has only batches in its log that were written to it before, unless its core \
                declares `initial_state`."]
    EndInvented "log_end_invented" { end_offset: Offset, stored_offset: Offset }
        ("recovery of node {node} ends its log at {end_offset}, but its files have whole batches only up to {stored_offset}")
        [rule: "A node that starts has a whole batch in its files for every offset below the end of its log."]
        [remedy: "node {node} ends its log at {stored_offset}"]
    RecoveredEpochsDiffer "recovered_epochs_differ" { offset: Offset, listed_epoch: Option<Epoch>, epoch: Option<Epoch> }
        ("after recovery, the leader-epoch-checkpoint of node {node} has {} at offset {offset}, but its segment has {}",
         epoch_or_none(listed_epoch), epoch_or_none(epoch))
        [rule: "After recovery, the file leader-epoch-checkpoint gives each record of the log the epoch that its \
                batch has."]
        [remedy: "node {node} rebuilds its leader-epoch-checkpoint from the batches when it starts"]
    BatchMisplaced "recovered_batch_misplaced" { offset: Offset }
        ("recovery of node {node} has a batch at {offset}, where the durable log has none")
        [rule: "A node that starts finds each synced batch at the offset where it was written."]
    RecoveredDiffers "recovered_differs" { offset: Offset, epoch: Epoch, disk_epoch: Epoch }
        ("recovery of node {node} has a batch of epoch {epoch} at offset {offset}, but the durable one has {}",
         if epoch == disk_epoch { "another checksum or length".into() } else { format!("epoch {disk_epoch}") })
        [rule: "A node that starts finds each synced batch with the epoch and the records that were written."]
    QuorumStateLost "quorum_state_lost" { epoch: Epoch }
        ("recovery of node {node} finds no epoch and no vote, but epoch {epoch} is durable")
        [rule: "A node that starts reads the epoch and the vote that it had synced to disk."]
    QuorumStateOlder "quorum_state_older" { epoch: Epoch, vote_node: Option<ReplicaId>, disk_epoch: Epoch, disk_vote_node: Option<ReplicaId> }
        ("recovery of node {node} has epoch {epoch} with a vote for {}, but epoch {disk_epoch} with a vote for {} is durable", name(vote_node), name(disk_vote_node))
        [rule: "A node that starts has the epoch and the vote that it had last synced to disk, or later ones."]

    // files_are_in_order
    FileLeftOver "file_left_over" { file: FileName }
        ("node {node}: {file} is left over")
        [rule: "An idle or stopped node has no leftover files, such as a temporary file, an index without a segment, \
                or the marker of a finished recovery."]
    FileMissing "file_missing" { file: FileName }
        ("node {node}: {file} is missing")
        [rule: "An idle or stopped node has the files that Kafka expects: meta.properties, partition.metadata, and \
                the offset index of each closed segment that needs one."]
    LineMissing "line_missing" { file: FileName, line: String, text: String }
        ("node {node}: {file} has no line {line:?}, it is {text:?}")
        [rule: "The files meta.properties and partition.metadata have the lines by which Kafka identifies the node \
                and the topic."]
    SegmentGapInside "segment_gap_inside" { file: FileName, offset: Offset, end_offset: Offset }
        ("node {node}: {file} has a batch at {offset} after offset {end_offset}")
        [rule: "The batches of a segment begin at the offset in its file name, and follow one another without a gap."]
    SegmentGapBefore "segment_gap_before" { file: FileName, end_offset: Offset }
        ("node {node}: {file} follows a segment that ends at {end_offset}")
        [rule: "Each segment begins at the offset where the segment before it ends."]
    SegmentEmpty "segment_empty" { file: FileName }
        ("node {node}: {file} is empty and not the last one")
        [rule: "Only the last segment of a log may be empty."]
    SegmentTailLong "segment_tail_long" { file: FileName, bytes: usize, allowed_bytes: u64 }
        ("node {node}: {file} has {bytes} bytes after its batches, the limit is {allowed_bytes}")
        [rule: "Only the active segment of a running node has bytes after its batches, and no more than may be \
                preallocated."]
    SegmentTailNotZero "segment_tail_not_zero" { file: FileName }
        ("node {node}: {file} has other bytes than zeros after its batches")
        [rule: "The preallocated space of a segment holds only zeros, apart from its first twelve bytes."]
    SegmentTailFailsTools "segment_tail_fails_tools" { file: FileName }
        ("node {node}: {file} has bytes after its batches at which Kafka's tools fail")
        [rule: "Kafka's tools can read a segment to its end: they take its preallocated space for the end of the log, \
                and not for a batch."]
    SegmentTooLarge "segment_too_large" { file: FileName, bytes: u64, allowed_bytes: u64 }
        ("node {node}: {file} has {bytes} bytes of batches, the limit is {allowed_bytes}")
        [rule: "A segment is no larger than the configured segment size, unless it holds a single batch."]
    SegmentsRolledEarly "segments_rolled_early" { segments: usize, file: FileName, bytes: u64 }
        ("node {node}: {segments} segments were left before they were full, {file} with {bytes} bytes")
        [rule: "A node begins a new segment only when the next batch does not fit into the current one."]
    EpochsListedWrongly "epochs_listed_wrongly" { found: String, owed: String }
        ("node {node}: leader-epoch-checkpoint differs from the batches: {}", checkpoint_difference(found, owed))
        [rule: "The file leader-epoch-checkpoint lists exactly the epochs of the log, each with its first offset."]
    StartNotInFiles "start_not_in_files" { start_offset: Offset, first_offset: Offset }
        ("node {node}: the log starts at {start_offset}, the first segment at {first_offset}")
        [rule: "The log of an idle node starts at the base offset of its first segment."]
    RecoveryPointMissing "recovery_point_missing" {}
        ("node {node}: recovery-point-offset-checkpoint is missing after a clean stop")
        [rule: "A node with records writes the file recovery-point-offset-checkpoint when it stops gracefully."]
    RecoveryPointUnreadable "recovery_point_unreadable" { text: String }
        ("node {node}: recovery-point-offset-checkpoint is {text:?}")
        [rule: "The file recovery-point-offset-checkpoint has Kafka's format, with one offset for the metadata \
                partition."]
    RecoveryPointPastLog "recovery_point_past_log" { offset: Offset, end_offset: Offset }
        ("node {node}: the recovery point is {offset}, the log ends at {end_offset}")
        [rule: "The recovery point, below which all records are known to be synced, is never above the end of the \
                log."]
    RecoveryPointBelowEnd "recovery_point_below_end" { offset: Offset, end_offset: Offset }
        ("node {node}: the recovery point of a clean stop is {offset}, the log ends at {end_offset}")
        [rule: "After a graceful stop, the recovery point is the end of the log."]
    RecoveryPointLags "recovery_point_lags" { offset: Offset, bytes: u64, allowed_bytes: u64 }
        ("node {node} has flushed {bytes} bytes beyond its recovery point {offset}, the limit is {allowed_bytes}")
        [rule: "A node advances its recovery point as it flushes, because it can notice a loss of synced records only \
                below that point."]
        [remedy: "node {node} writes its recovery point each time that it has flushed {allowed_bytes} bytes"]
    QuorumStateNotStatic "quorum_state_not_static" { text: String }
        ("node {node}: quorum-state is not of version 0, although the configuration names the voters: {text}")
        [rule: "If the configuration names the voters, the file quorum-state has version 0, as Kafka writes it."]
    IndexDiffers "index_differs" { file: FileName, found: String, owed: String, difference: String }
        ("node {node}: {file} differs from the batches: {difference}")
        [rule: "The offset index of a closed segment has exactly the entries that Kafka would write for its batches."]
    IndexFalls "index_does_not_ascend" { file: FileName, found: String }
        ("node {node}: {file} does not ascend: {found}")
        [rule: "The entries of an offset index or a time index are in ascending order."]
    IndexInventsBatch "index_invents_batch" { file: FileName, last: u32, position: u32 }
        ("node {node}: {file} has a batch that ends with {last} at byte {position}")
        [rule: "Each entry of an offset index names the last offset and the position of a batch in its segment."]
    TimeIndexInventsBatch "time_index_invents_batch" { file: FileName, time: String, last: u32 }
        ("node {node}: {file} has a batch of time {time} that ends with {last}")
        [rule: "Each entry of a time index names the largest timestamp and the last offset of a batch in its segment."]
    TimeIndexMissing "time_index_missing" { file: FileName, missing: usize }
        ("node {node}: {file} is missing, one of {missing}")
        [rule: "A closed segment with records has a time index with at least one entry."]
}

/// The first difference between two such files. A wrong entry says more than the count before it.
fn checkpoint_difference(found: &str, expected: &str) -> String {
    let entries = [found, expected].map(|text| Vec::from_iter(text.lines().skip(2)));
    let lines = [found, expected].map(|text| Vec::from_iter(text.split('\n')));
    let (noun, [found, expected]) = if entries[0] == entries[1] { ("line", lines) } else { ("entry", entries) };
    first_difference(noun, &found, &expected)
}

fn epoch_or_none(epoch: &Option<Epoch>) -> String {
    epoch.map_or("no epoch".into(), |epoch| format!("epoch {epoch}"))
}
