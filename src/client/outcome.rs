//! Maps the error code of an answer to what is known of the operation: it took effect, it did not, or the outcome is
//! unknown.
//!
//! Every verdict on a history depends on these tables. Two mistakes are possible, and neither is noticed at once: an
//! operation that may have taken effect but counts as failed causes false alarms; a refused operation that counts as
//! open hides bugs.
//!
//! Produce has two tables, because Kafka brokers promise less than our nodes. Once a batch is in the log of one of our
//! nodes, its only possible error is REQUEST_TIMED_OUT (`raft::message::Proposed::Unknown`), so every other error is a
//! refusal. A Kafka broker answers several codes both before and after the append:
//!
//! | code | before the append | after it |
//! |---|---|---|
//! | −1 UNKNOWN_SERVER_ERROR | any exception | any exception (`ReplicaManager.appendToLocalLog`) |
//! | 3 UNKNOWN_TOPIC_OR_PARTITION | the topic is unknown | the topic is deleted (`ReplicaManager.getPartitionOrError`) |
//! | 6 NOT_LEADER_OR_FOLLOWER | the broker does not lead | the broker lost its leadership or its replica while the batch waited for followers (`Partition.checkEnoughReplicasReachOffset`, `DelayedProduce.tryComplete`) |
//! | 7 REQUEST_TIMED_OUT | | the followers were too slow (`DelayedProduce`) |
//! | 20 NOT_ENOUGH_REPLICAS_AFTER_APPEND | | the in-sync replicas became too few (`Partition`) |
//! | 56 KAFKA_STORAGE_ERROR | the log directory is offline | it failed during the append or after it |
//!
//! The broker names its software ([`Software`]). For a code that the table does not list, the operation counts as open.
//!
//! Reads have no effect, so a read with any error counts as failed.

use crate::protocol::Software;
use crate::protocol::errors::*;

/// The result of an attempt, as far as the error code of its response tells.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum AttemptResult {
    /// The attempt took effect.
    Ok,
    /// The attempt had no effect, and a retry would be refused, too.
    Failed,
    /// The attempt had no effect, but another node may accept a retry, or this node a later one.
    Retry,
    /// The attempt may have taken effect, or may still do so.
    Open,
}

/// The result of a batch, from the error code in the Produce response.
pub fn outcome_of_produce(software: Software, code: i16) -> AttemptResult {
    match (code, software) {
        (NONE, _) => AttemptResult::Ok,

        // Refused before the append, and the same batch will be refused again.
        (CORRUPT_MESSAGE | MESSAGE_TOO_LARGE | RECORD_LIST_TOO_LARGE | INVALID_RECORD | INVALID_TIMESTAMP, _)
        | (INVALID_REQUEST | INVALID_REQUIRED_ACKS | INVALID_TOPIC_EXCEPTION | POLICY_VIOLATION, _)
        | (UNSUPPORTED_VERSION | UNSUPPORTED_FOR_MESSAGE_FORMAT | UNSUPPORTED_COMPRESSION_TYPE, _)
        | (TOPIC_AUTHORIZATION_FAILED | CLUSTER_AUTHORIZATION_FAILED | TRANSACTIONAL_ID_AUTHORIZATION_FAILED, _) => {
            AttemptResult::Failed
        }
        // The sequence check refused it.
        (OUT_OF_ORDER_SEQUENCE_NUMBER | INVALID_PRODUCER_EPOCH | UNKNOWN_PRODUCER_ID, _) => AttemptResult::Failed,

        // Decided before the append.
        (NOT_ENOUGH_REPLICAS | UNKNOWN_TOPIC_ID, _) => AttemptResult::Retry,
        // This node did not append it; the leader may.
        (UNKNOWN_TOPIC_OR_PARTITION | NOT_LEADER_OR_FOLLOWER, Software::Kraftbed) => AttemptResult::Retry,
        // Kafka never answers a Produce with these.
        (LEADER_NOT_AVAILABLE | BROKER_NOT_AVAILABLE | THROTTLING_QUOTA_EXCEEDED, Software::Kraftbed)
        | (FENCED_LEADER_EPOCH | UNKNOWN_LEADER_EPOCH, Software::Kraftbed) => AttemptResult::Retry,

        // It is in a log, and may yet be committed or truncated.
        (REQUEST_TIMED_OUT | NOT_ENOUGH_REPLICAS_AFTER_APPEND, _) => AttemptResult::Open,
        // It is in the log, but the broker has forgotten where.
        (DUPLICATE_SEQUENCE_NUMBER, _) => AttemptResult::Open,
        // NETWORK_EXCEPTION, KAFKA_STORAGE_ERROR, UNKNOWN_SERVER_ERROR, and all unlisted codes.
        _ => AttemptResult::Open,
    }
}

/// The result of a request without side effects, from the error code in its response.
pub fn outcome_of_read(code: i16) -> AttemptResult {
    match code {
        NONE => AttemptResult::Ok,
        // The log of a deposed leader that still believes it leads may end below the offsets we have read.
        OFFSET_OUT_OF_RANGE => AttemptResult::Retry,
        // Another node may answer, or this node later.
        UNKNOWN_SERVER_ERROR
        | UNKNOWN_TOPIC_OR_PARTITION
        | UNKNOWN_TOPIC_ID
        | LEADER_NOT_AVAILABLE
        | NOT_LEADER_OR_FOLLOWER
        | FENCED_LEADER_EPOCH
        | UNKNOWN_LEADER_EPOCH
        | OFFSET_NOT_AVAILABLE
        | REQUEST_TIMED_OUT
        | BROKER_NOT_AVAILABLE
        | COORDINATOR_LOAD_IN_PROGRESS
        | COORDINATOR_NOT_AVAILABLE
        | NOT_COORDINATOR
        | KAFKA_STORAGE_ERROR
        | FETCH_SESSION_ID_NOT_FOUND
        | THROTTLING_QUOTA_EXCEEDED => AttemptResult::Retry,
        _ => AttemptResult::Failed,
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    fn certain(software: Software) -> Vec<i16> {
        (-2..200).filter(|&code| outcome_of_produce(software, code) != AttemptResult::Open).collect()
    }

    #[test]
    fn only_a_refusal_of_a_produce_is_failed_or_tried_again() {
        assert_eq!(
            certain(Software::Kraftbed),
            [0, 2, 3, 5, 6, 8, 10, 17, 18, 19, 21, 29, 31, 32, 35, 42, 43, 44, 45, 47, 53, 59, 74, 75, 76, 87, 89, 100]
        );
    }

    #[test]
    fn what_kafka_may_answer_after_an_append_is_open() {
        assert_eq!(
            certain(Software::Kafka),
            [0, 2, 10, 17, 18, 19, 21, 29, 31, 32, 35, 42, 43, 44, 45, 47, 53, 59, 76, 87, 100]
        );
    }
}
