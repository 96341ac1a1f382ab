//! The kinds of violation of the properties in `check/replication/`.

use crate::check::facts::Checksum;
use crate::check::kinds::table::{Joint, in_joint, kinds, span};
use crate::ids::{Epoch, Offset, ReplicaId};

kinds! { on node;
    // logs_stay_apart
    OtherLogCut "other_log_cut" { first_offset: Offset, end_offset: Offset }
        ("node {node} has the log of another quorum, and cuts it from {first_offset} to {end_offset}")
        [rule: "A node removes no record because of a leader whose log began apart from its own."]
        [remedy: "node {node} keeps its log, and says that it belongs to another quorum"]
    OtherLogServed "other_log_served" { first_offset: Offset }
        ("node {node} has the log of another quorum, which ends at {first_offset}, and a leader serves it as a copy of its own log")
        [rule: "A leader gives no record and no high watermark to a node whose log began apart from its own."]
        [remedy: "the leader refuses the Fetch of node {node}"]
    // log_is_contiguous
    OffsetGap "offset_gap" { end_offset: Offset, next_offset: Offset }
        ("node {node}: a batch that ends at {end_offset} is followed by one that begins at {next_offset}")
        [rule: "Each batch of a log begins at the offset where the batch before it ends."]
    SegmentsWithHole "segments_with_hole" { end_offset: Offset, next_offset: Offset }
        ("node {node} starts with a log that has a hole from offset {end_offset} to {next_offset}")
        [rule: "After recovery, each segment of a log begins where the one before it ends. A leader would serve the records after \
                a hole to a follower that needs those in it."]
    EpochsFallInLog "epochs_fall_in_log" { epochs: [Epoch; 2], offsets: [Offset; 2] }
        ("node {node}: epoch {} at offset {} is followed by epoch {} at {}", epochs[0], offsets[0], epochs[1], offsets[1])
        [rule: "No batch of a log has an earlier epoch than the batch before it."]
    LogBeginsLate "log_begins_late" { start_offset: Offset, first_offset: Offset }
        ("node {node}: the log starts at {start_offset}, its first batch at {first_offset}")
        [rule: "The first batch of a log begins no later than the start offset of that log."]
    EmptyBatch "empty_batch" { offset: Offset, end_offset: Offset }
        ("node {node}: the batch at {offset} ends at {end_offset}")
        [rule: "Each batch of a log covers at least one offset."]
    CursorsDisagree "cursors_disagree" { start_offset: Offset, end_offset: Offset, flushed_offset: Offset }
        ("node {node}: log from {start_offset} to {end_offset}, flushed to {flushed_offset}")
        [rule: "The offset up to which a node has flushed its log lies between the start and the end of that log."]

    // offset_and_epoch_identify_content
    ContentDiffers "content_differs" { offset: Offset, epoch: Epoch, nodes: [usize; 2], end_offsets: [Offset; 2], checksums: [Checksum; 2] }
        ("offset {offset} of epoch {epoch}: node {} has records up to {} with checksum {:08x}, node {} up to {} with {:08x}",
         nodes[0], end_offsets[0], checksums[0].0, nodes[1], end_offsets[1], checksums[1].0)
        [rule: "Two batches with the same offset and epoch have the same records, on all nodes and at all times."]
        [remedy: "only the leader of epoch {epoch} writes the record at offset {offset}, and the other nodes copy \
                  its bytes"]
    PastDiffers "past_differs" { offset: Offset, epoch: Epoch, nodes: [usize; 2], batches_before: [String; 2] }
        ("offset {offset} of epoch {epoch} follows {} on node {} and {} on node {}",
         batches_before[0], nodes[0], batches_before[1], nodes[1])
        [rule: "Two logs that have a batch with the same offset and epoch also agree in all batches before it."]

    // committed_stays
    CommittedDiffers "committed_differs" { offset: Offset, epochs: [Epoch; 2], checksums: [Checksum; 2], high_watermark_offset: Offset }
        ("offset {offset}: committed with epoch {} and checksum {:08x}, node {node} has epoch {} and {:08x} below its high watermark \
          {high_watermark_offset}", epochs[0], checksums[0].0, epochs[1], checksums[1].0)
        [rule: "Below its high watermark, a node has exactly the records that were committed at these offsets."]
    TailKept "tail_kept_behind_snapshot" { offset: Offset, epochs: [Epoch; 2], tail_offsets: [Offset; 2] }
        ("node {node} keeps {} behind a snapshot that conflicts with its log: at offset {offset} the snapshot has epoch {}, and \
          the log had epoch {}", span(&tail_offsets[0], &tail_offsets[1]), epochs[0], epochs[1])
        [rule: "A node that installs a snapshot keeps later entries only if its log has the snapshot's last entry, with the same \
                epoch."]
        [was: "committed_differs"]
    CommittedRemoved "committed_removed" { offset: Offset, epoch: Epoch }
        ("node {node} removed offset {offset} of epoch {epoch}, which is committed")
        [rule: "A node never removes a committed record from its log, once it knows of the commit or has reached the \
                epoch of the commit."]
        [remedy: "node {node} keeps the record at offset {offset}, because committed records stay"]
    LeaderLacksCommitted "leader_lacks_committed" { leader_node: usize, epoch: Epoch, offset: Offset, record_epoch: Epoch }
        ("node {leader_node} leads epoch {epoch} without offset {offset} of epoch {record_epoch}, which is committed")
        [rule: "A leader has every record that was committed in an earlier epoch."]

    // committed_is_durable_on_majority
    CommittedWithoutRecords "committed_without_records" { high_watermark_offset: Offset, next_offset: Offset }
        ("high watermark of node {node} is {high_watermark_offset}, but no disk holds a whole batch from {next_offset} up to it")
        [rule: "A high watermark rises only over records that are on disk, and only to the end of a batch."]
        [remedy: "node {node} raises its high watermark only over records that a majority of the voters has on disk"]
    CommittedOnMinority "committed_on_minority" { offset: Offset, epoch: Epoch, durable_nodes: Vec<usize>, voters: usize, joint: Joint }
        ("node {node} commits offset {offset} of epoch {epoch}, durable on {} of {voters} voters {durable_nodes:?}{}",
         durable_nodes.len(), in_joint(joint))
        [rule: "A record counts as committed only when a majority of the voters has synced it to disk."]
        [remedy: "node {node} waits until a majority of the voters has the record on disk"]
        [stake: "{place} counts the record at offset {offset} as committed; a power loss now would leave it on \
                 {durable_nodes} of {voters} voters"]

    // leader_commits_own_epoch
    CommitsOlderEpoch "commits_older_epoch" { epoch: Epoch, offset: Offset, record_epoch: Epoch }
        ("node {node} leads epoch {epoch} and raises its high watermark to {offset}, but the last record below it is of epoch {record_epoch}")
        [rule: "A leader raises its high watermark only to a record of its own epoch. Records of earlier epochs are \
                committed with that record, never alone."]
        [remedy: "node {node} waits until a majority has a record of its own epoch {epoch}, which commits all \
                  earlier records as well"]

    // high_watermark_moves_forward
    HighWatermarkFell "high_watermark_fell" { from_offset: Offset, to_offset: Offset }
        ("high watermark of node {node} fell from {from_offset} to {to_offset}")
        [rule: "The high watermark of a node never falls while its process runs."]
        [remedy: "the high watermark of node {node} stays at {from_offset}, until it rises"]
    HighWatermarkPastLog "high_watermark_past_log" { high_watermark_offset: Offset, end_offset: Offset }
        ("high watermark of node {node} is {high_watermark_offset}, but its log ends at {end_offset}")
        [rule: "The high watermark of a node is never above the end of its own log."]
        [remedy: "node {node} raises its high watermark to {end_offset} at most, where its log ends"]
    HighWatermarkPastLeaders "high_watermark_past_leaders" { high_watermark_offset: Offset, leaders_offset: Offset }
        ("node {node} has high watermark {high_watermark_offset}, but no leader ever had more than {leaders_offset}")
        [rule: "No node has or reports a higher high watermark than a leader has computed."]
        [remedy: "node {node} takes over the high watermark that its leader reports, and no higher one"]

    // machines_agree
    MachineSkips "machine_out_of_order" { offset: Offset, next_offset: Offset }
        ("the machine of node {node} is given offset {offset} after everything up to {next_offset}")
        [rule: "A node applies records to its state machine in the order of their offsets, each once and without \
                gaps."]
        [remedy: "node {node} applies the record at offset {next_offset} first"]
    EntriesSkipped "machine_skips_entries" { offset: Offset, end_offset: Offset }
        ("the machine of node {node} skips {}; counted from 1, it goes on with index {} after {offset}",
         span(offset, end_offset), end_offset.0 + 1)
        [rule: "A state machine applies the value of each committed entry once, in order."]
        [remedy: "node {node} first applies the entry at offset {offset}, or restores a snapshot that has it"]
        [was: "machine_differs_from_log"]
    EntriesRepeated "machine_repeats_entries" { offset: Offset, end_offset: Offset }
        ("the machine of node {node} applies {} again; counted from 1, it goes on with index {} after {end_offset}",
         span(offset, end_offset), offset.0 + 1)
        [rule: "A state machine applies the value of each committed entry once, in order."]
        [remedy: "node {node} goes on with the entry at offset {end_offset}"]
        [was: "machine_differs_from_log"]
    MachineAheadOfCommit "machine_given_uncommitted" { offset: Offset, committed_offset: Offset }
        ("the machine of node {node} is given offset {offset}, but the committed log ends at {committed_offset}")
        [rule: "A node applies only committed records to its state machine."]
        [remedy: "node {node} applies only records below its high watermark"]
    MachineGivenOther "machine_given_other_records" { offset: Offset, epochs: [Epoch; 2], checksums: [Checksum; 2] }
        ("the machine of node {node} is given epoch {} at offset {offset} with checksum {:08x}, but the committed record has epoch {} and {:08x}",
         epochs[0], checksums[0].0, epochs[1], checksums[1].0)
        [rule: "The record that a node applies at an offset is the record that was committed at that offset."]
    MachineMisplaced "machine_at_wrong_offset" { offset: Offset, given_offset: Offset }
        ("the machine of node {node} moves to offset {offset}, although it has applied everything below {given_offset}; counted \
          from 1, that is index {offset} after {given_offset}")
        [rule: "A state machine stands at the end of the records that it has applied, and never goes back while its \
                process runs."]
    MachineBehind "machine_behind" { given_offset: Offset, high_watermark_offset: Offset }
        ("the machine of node {node} was given everything up to {given_offset}, but the high watermark of the node is {high_watermark_offset}")
        [rule: "When the faults are over, each node applies all records below its high watermark to its state \
                machine."]
        [remedy: "node {node} applies every record below its high watermark"]
    MachineDiffersFromLog "machine_differs_from_log" { offset: Offset, digests: [Checksum; 2], agreed_offset: Offset }
        ("the machine of node {node} at offset {offset} has digest {:08x}, but the values of the committed entries give {:08x}; \
          they were equal at offset {agreed_offset}",
         digests[0].0, digests[1].0)
        [rule: "A state machine applies the value of each committed entry once, in order. The checker knows a value by \
                the checksum of its entry, which is the CRC-32 of that value."]
    MachinesDiffer "machines_differ" { offset: Offset, digests: [Checksum; 2], other_node: usize, agreed_offset: Offset }
        ("the machine of node {node} at offset {offset} has digest {:016x}, that of node {other_node} is {:016x}; no difference \
          was seen up to offset {agreed_offset}", digests[0].0, digests[1].0)
        [rule: "State machines that have applied the log up to the same offset have the same state."]

    // requests_keep_rules
    ConnectionsKept "connections_kept" { asked_node: usize, connections: usize }
        ("node {node} has {connections} open connections to node {asked_node}")
        [rule: "A node has at most two open connections to each other node."]
    ChunkUnwritten "chunk_requested_early" { position: u64, written_bytes: u64 }
        ("node {node} asks for a snapshot from byte {position} on, and has written only {written_bytes} bytes of it")
        [rule: "A follower asks for the next chunk of a snapshot only when it has written the previous one."]
    FetchDuringInstall "fetch_during_install" { asked_node: usize }
        ("node {node} fetches from node {asked_node} while it installs a snapshot")
        [rule: "A replica does not fetch while a snapshot replaces its log."]
    RequestBehindAnother "request_behind_another" { asked_node: usize }
        ("node {node} sends node {asked_node} a request on a connection whose last request has no answer")
        [rule: "A node sends a request to another node only on a connection that has no unanswered request."]
        [remedy: "node {node} closes the connection, and sends the request on a new one"]
    RequestIncomplete "request_incomplete" { asked_node: usize, field: &'static str }
        ("node {node} sends node {asked_node} a request without {field}, although its version has that field")
        [rule: "A request to another node has all ids, endpoints and offsets that its version of Kafka's protocol can \
                carry."]
        [remedy: "node {node} fills in {field}"]
    RequestsWithoutPause "requests_without_pause" { asked_node: usize, requests: u64 }
        ("node {node} sent node {asked_node} {requests} requests without a pause, although each answer was a refusal or a vote")
        [rule: "After an error or the answer to a Vote request, a node waits for the retry backoff before it repeats \
                its request."]
        [remedy: "node {node} pauses before it asks node {asked_node} again"]

    // limits_are_kept
    AppendTooLong "append_too_long" { follower_node: usize, epoch: Epoch, entries: u64, limit: u64 }
        ("node {node} sends node {follower_node} an append of {entries} entries in epoch {epoch}; its core declares a limit of {limit}")
        [rule: "An append has at most as many entries as the core declares in `entries_per_append`."]
        [remedy: "node {node} sends these entries in several appends"]
    TooManyInFlight "too_many_appends_in_flight" { follower_node: usize, epoch: Epoch, appends: u64, matched_offset: Offset, limit: u64 }
        ("node {node} has {appends} appends in flight to node {follower_node}, which has acknowledged the log below \
          {matched_offset} in epoch {epoch}; its core declares a limit of {limit}")
        [rule: "A leader sends a follower at most as many unacknowledged appends with entries as the core declares in \
                `appends_in_flight`."]
        [remedy: "node {node} sends further entries only after an acknowledgement of node {follower_node}"]

    // commits_are_prompt
    CommitMissed "commit_missed" { offset: Offset, epoch: Epoch, holders: usize, voters: usize }
        ("node {node} leads epoch {epoch} and knows that {holders} of {voters} voters have offset {offset} on disk, but has not committed it")
        [rule: "A leader commits a record of its epoch as soon as it knows that a majority of the voters has that \
                record on disk."]
        [remedy: "node {node} raises its high watermark in the step in which it learns of the majority"]

    // quorum_is_described_truly
    ProgressWrong "progress_wrong" { voter_node: ReplicaId, field: &'static str, found: String, owed: String }
        ("node {node} reports {found} as the {field} of node {voter_node}; according to that node's fetches it is {owed}")
        [rule: "The offsets and times that a leader reports for a voter in DescribeQuorum agree with the fetches of \
                that voter."]
        [remedy: "node {node} reports {owed}"]

    // commits_are_acknowledged
    CommitNotAcknowledged "commit_not_acknowledged" { offset: Offset, epoch: Epoch, matching_nodes: Vec<usize>, voter_nodes: Vec<usize>, joint: Joint }
        ("node {node} commits offset {offset} in epoch {epoch}, but of the voters {voter_nodes:?} only {matching_nodes:?} have \
          acknowledged it{}", in_joint(joint))
        [rule: "A leader commits a record only when a majority of the current voters has told it, in its own epoch, that their logs \
                match its own up to that record. During a joint change it needs a majority of each set."]
        [remedy: "node {node} waits until more voters have acknowledged offset {offset}"]

    // followers_rely_on_leader
    AcknowledgedUnproved "acknowledged_without_proof" { offset: Offset, record_epoch: Epoch, leader_node: usize, epoch: Epoch, proved_offset: Offset }
        ("node {node} acknowledges offset {offset}, a record of epoch {record_epoch}, to the leader {leader_node} of epoch \
          {epoch}; that leader's messages show that the logs match only below {proved_offset}")
        [rule: "A follower acknowledges only entries that it has committed, or that a message of this leader has proved to match. \
                Further entries of an earlier leader may differ from those of this one."]
        [remedy: "node {node} acknowledges the end of the leader's message, and not the end of its own log"]
    CommittedUnproved "committed_without_proof" { offset: Offset, record_epoch: Epoch, epoch: Epoch, proved_offset: Offset }
        ("node {node} commits offset {offset}, a record of epoch {record_epoch}, as a follower in epoch {epoch}; its leader's \
          messages show that the logs match only below {proved_offset}")
        [rule: "A follower takes its leader's high watermark only as far as a message of this leader has proved that the logs match. \
                Further entries of an earlier leader may differ from those of this one."]
        [remedy: "node {node} commits at most up to the end of the leader's message"]
    HighWatermarkUntold "high_watermark_without_confirmation" { high_watermark_offset: Offset, told_offset: Offset }
        ("node {node} raises its high watermark to {high_watermark_offset}, but no response that confirmed its log had more than \
          {told_offset}")
        [rule: "A follower takes a high watermark only from a Fetch response that confirms its log. After a diverging response, \
                its log may still differ below that high watermark."]
}
