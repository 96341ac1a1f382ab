//! The kinds of violation of the properties in `check/clients/`.

use std::time::Duration;

use crate::check::kinds::table::{Value, kinds};
use crate::ids::{Epoch, Offset, ReplicaId};

kinds! { on node;
    // consumers_see_committed
    ConsumerToldTooMuch "consumer_told_uncommitted" { from_offset: Offset, high_watermark_offset: Offset, committed_offset: Offset }
        ("a consumer that asked for {from_offset} gets high watermark {high_watermark_offset}, but the committed log ends at {committed_offset}")
        [rule: "The high watermark that a consumer gets is never above the end of the committed records."]
        [remedy: "the node reports a high watermark of {committed_offset} at most"]
    ConsumerSkips "consumer_skips_records" { from_offset: Offset, offset: Offset, end_offset: Offset, next_offset: Offset }
        ("a consumer that asked for {from_offset} gets offsets {offset} to {end_offset}, but {next_offset} comes first")
        [rule: "The answer to a consumer begins with the batch that holds the requested offset, and has no gaps."]
        [remedy: "the answer begins with the record at offset {next_offset}"]
    ConsumerGivenUncommitted "consumer_given_uncommitted" { from_offset: Offset, offset: Offset, committed_offset: Offset }
        ("a consumer that asked for {from_offset} is given offset {offset}, but the committed log ends at {committed_offset}")
        [rule: "A consumer gets only committed records."]
        [remedy: "the node gives consumers only records below its high watermark"]
    ApplicationGivenUncommitted "application_given_uncommitted" { end_offset: Offset, committed_offset: Offset }
        ("node {node} gives its application the records up to {end_offset}, but the committed log ends at {committed_offset}")
        [rule: "A node gives its application only committed records."]
        [remedy: "node {node} hands over only records below its high watermark"]
    ConsumerMissesRecord "consumer_misses_record" { from_offset: Offset, offset: Offset }
        ("a consumer that asked node {node} for {from_offset} is not given the committed record at offset {offset}")
        [rule: "A consumer gets every committed record from the requested offset up to the end of the answer."]
    ConsumerGivenOtherValue "consumer_given_another_value" { from_offset: Offset, offset: Offset, found: String, expected: String }
        ("a consumer that asked node {node} for {from_offset} gets {found} at offset {offset}, where the committed log has {expected}")
        [rule: "The value that a consumer gets at an offset is the value of the record that was committed there."]
    ConsumerGivenOther "consumer_given_other_records" { from_offset: Offset, offset: Offset, epoch: Epoch, committed_epoch: Epoch }
        ("a consumer that asked for {from_offset} gets a batch of epoch {epoch} at offset {offset}, but the committed one has {}",
         if epoch == committed_epoch { "other records".into() } else { format!("epoch {committed_epoch}") })
        [rule: "The record that a consumer gets at an offset is the record that was committed at that offset."]

    // acked_writes_survive
    OffsetAcknowledgedTwice "offset_acknowledged_twice" { offset: u64, first_value: Value, value: Value }
        ("{} acknowledged for different records at offset {offset}: {first_value} and {value}",
         if first_value.0 >> 32 == value.0 >> 32 { "a client was" } else { "two clients were" })
        [rule: "An acknowledged record is committed, and an offset has only one committed record."]
    ValueMoved "acknowledged_value_moved" { value: Value, acknowledged_offset: u64, found_offset: u64 }
        ("value {value} was acknowledged at offset {acknowledged_offset} and is at {found_offset}")
        [rule: "An acknowledged value is in the log at the offset that its acknowledgement names."]
    RefusedValueFound "refused_value_found" { value: Value, offset: u64 }
        ("value {value} was refused and is at offset {offset}")
        [rule: "A value whose append was refused for good is never committed."]
        [remedy: "the leader refuses a value only if it will never be committed"]
    ValueTwice "value_twice" { value: Value, offsets: [u64; 2] }
        ("value {value} is at offset {} and again at {}", offsets[0], offsets[1])
        [rule: "The committed log holds an appended value at most once, even if its producer has retried."]
    ValueLost "acknowledged_value_lost" { value: Value, offset: u64, read_offset: Offset }
        ("value {value} was acknowledged at offset {offset} but is not in the log, which was read up to {read_offset}")
        [rule: "A value whose append was acknowledged stays in the log."]
    ValueUnread "acknowledged_value_unread" { value: Value, offset: u64, read_offset: Offset, leader_node: ReplicaId }
        ("value {value} is committed at offset {offset} on leader {leader_node}, but no state machine and no client has got the \
          records from {read_offset} on")
        [rule: "When the faults are over, every acknowledged value can be read."]
        [was: "acknowledged_value_lost"]
    ValuesUncommitted "acknowledged_values_uncommitted" { end_offset: u64, committed_offset: Offset }
        ("values below offset {end_offset} are acknowledged, but the committed log ends at {committed_offset}")
        [rule: "A leader acknowledges an append only after all its records are committed, and names their true offsets."]
    CommandUncommitted "acknowledged_command_uncommitted" { offset: u64, committed_offset: Offset }
        ("a command at offset {offset} is acknowledged, but the committed log ends at {committed_offset}")
        [rule: "A leader acknowledges a put or a compare-and-set only after its record is committed."]
    AppendMisanswered "append_answered_wrongly" { answer: String }
        ("an append was answered with {answer}")
        [rule: "The acknowledgement of an append names the offset of its first record."]
    RecordUnreadable "record_unreadable" { offset: Offset, error: String }
        ("offset {offset}: {error}")
        [rule: "Every record of a committed batch can be decoded."]
    CommittedFaded "committed_on_minority_in_the_end" { offset: Offset, holders: usize, voters: usize }
        ("offset {offset} is committed, but at the end of the run durable on {holders} of {voters} voters")
        [rule: "When the faults are over, a majority of the voters still has every committed record on disk."]

    // tail_reads_linearizable
    AnswerUnreadable "answer_unreadable" { client: u32, operation: usize, reason: String }
        ("client {client} was answered: {reason}")
        [rule: "Every answer to a client can be decoded, and fits its request."]
    AppendBelowKnownEnd "append_below_known_end" { client: u32, operation: usize, offset: u64, known_offset: u64 }
        ("client {client} appended at offset {offset}, after a client was told that the log ends at {known_offset}")
        [rule: "A write gets an offset at or above every end of the log that a client had learned before the write \
                began."]
    AimedReadStale "aimed_read_stale" { end_offset: Offset, offset: Offset }
        ("node {node} answers a read with the end {end_offset}, but an append at offset {offset} was acknowledged before that read began")
        [rule: "A linearizable read includes every append that was acknowledged before the read began."]
        [remedy: "node {node} answers only after it has committed in its epoch, and a majority has confirmed it as leader since the \
                  read began"]
    TailStale "stale_tail" { client: u32, operation: usize, end_offset: u64, known_offset: u64 }
        ("client {client} was told that the log ends at {end_offset}, but {known_offset} was known before it asked")
        [rule: "A read of the log's end returns at least every end that a client had learned before the read began, \
                by an acknowledged write or by another read."]
    TailUncommitted "uncommitted_tail" { client: u32, operation: usize, end_offset: u64, committed_offset: Offset }
        ("client {client} was told that the log ends at {end_offset}, but the committed log ends at {committed_offset}")
        [rule: "A read of the log's end returns at most the end of the committed records."]
        [remedy: "the leader answers with its high watermark, {committed_offset} at most"]

    // kv_linearizable, whose other kinds the decider of histories knows
    CommitsContradictAnswers "commits_contradict_answers" { key: String, operations: Vec<usize>, operation_told: String }
        ("key {key}: {operation_told} contradicts the order in which the commands were committed, although another order explains all \
          answers")
        [rule: "The answers about a key are those that result from applying its commands in the order in which they \
                were committed."]

    // clients_are_answered
    ResponseLate "response_late" { request: &'static str, late: Duration, waited: Duration }
        ("node {node} has not answered a client's {request}, although the answer was due {late:?} ago")
        [rule: "A node answers a client as soon as it can: at once if it does not lead, and otherwise when the \
                records are committed or the wait of the request is over."]
        [remedy: "node {node} answers as soon as the records are committed, the wait is over, or it does not lead"]
    ResponseWrong "response_wrong" { request: &'static str, rule: &'static str, answer: String }
        ("node {node} answers a client's {request} with {answer}; a correct node {rule}")
        [rule: "The answer to a client agrees with the role, the epoch and the log of the node that gives it."]
    ConnectionNotRead "connection_not_read" { late: Duration }
        ("node {node} has not read from a connection for {late:?}, although it has answered all requests on it")
        [rule: "A node goes on reading from a connection when it has answered the requests on it."]
        [remedy: "node {node} reads from the connection again when it can answer"]
    ClientsWaitNeedlessly "clients_wait_needlessly" { waiting: usize, open: usize, allowed: usize }
        ("node {node} has {open} open connections and may serve {allowed}, but {waiting} of them wait for their turn")
        [rule: "A connection waits to be served only while the node serves as many other connections as its limit \
                allows."]
    TooManyRequestsRead "too_many_requests_read" { allowed: usize }
        ("node {node} reads a request from a connection that has {allowed} unanswered ones, which is the limit")
        [rule: "A node stops reading from a connection that has reached the limit of unanswered requests."]
        [remedy: "node {node} stops reading from a connection with {allowed} unanswered requests"]

    // honest_clients_are_served
    StartTooHigh "named_start_too_high" { named_offset: Offset, start_offset: Offset }
        ("node {node} refuses a consumer the records below offset {named_offset}, but its log starts at {start_offset}")
        [rule: "A node says that an offset is below the start of its log only if it has cleaned that record."]
    RefusedUnfairly "refused_unfairly" { client: usize, error: String }
        ("client {client} did nothing wrong, and was refused with {error}")
        [rule: "A client that sends only valid requests gets no error that blames it or makes it give up."]
        [remedy: "the node accepts the request, or tells the client to try again"]

    // answers_are_right
    AnswerWrong "answer_wrong" { asked_node: usize, question: &'static str, answer: String, expected: Option<String> }
        ("node {asked_node} was asked: {question}; {answer}")
        [rule: "In a cluster without faults, a node answers each request as Kafka's protocol specifies."]
    SpotCheckFailed "spot_check_failed" { question: &'static str, answer: String }
        ("node {node} was asked: {question}; {answer}")
        [rule: "Under faults, too, a node describes its true state, and refuses requests for another voter or cluster."]
    ProducerIdRepeated "producer_id_repeated" { producer: String, first_node: usize }
        ("node {node} gives out producer id {producer}, which node {first_node} has given out before")
        [rule: "No two producers get the same id, from whichever node and after however many restarts."]
    AnswerLate "answer_late" { asked_node: usize, question: &'static str, took: Duration, owed: Duration }
        ("node {asked_node} was asked: {question}; the answer took {took:?}, the limit is {owed:?}")
        [rule: "In a cluster without faults, a node answers a request within a few round trips and disk syncs, \
                without waiting for a timer."]
        [remedy: "node {asked_node} answers within {owed}"]
    AnswerMissing "answer_missing" { number: u64, question: Option<&'static str> }
        ("no answer to question {number}{}", question.map_or(String::new(), |question| format!(": {question}")))
        [rule: "In a cluster without faults, every request gets an answer."]
    AnswerTooLarge "answer_too_large" { asked_bytes: usize, given_bytes: usize }
        ("a replica that asked for at most {asked_bytes} bytes gets {given_bytes}")
        [rule: "The answer to a Fetch has no more bytes of records than the request allows, unless it holds a single \
                batch."]

    // reads_are_confirmed
    ReadUnconfirmed "read_not_confirmed" { waited: Duration }
        ("node {node} answers a read {waited:?} after it received it, but no majority of the voters has confirmed the leader since then")
        [rule: "A linearizable read is answered only when a leader has got messages of its epoch from a majority of the voters, \
                each sent after the read arrived. Otherwise another leader may have committed further records."]
        [remedy: "node {node} waits for newer messages of the voters"]
}
