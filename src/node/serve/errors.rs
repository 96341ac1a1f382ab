//! Maps refusals to Kafka's error codes, which [`crate::protocol::errors`] lists. Each API has its own table, because
//! clients react differently to the same code.
//!
//! A producer must be able to tell a batch that never entered a log from one that may have. Only REQUEST_TIMED_OUT
//! leaves this open. A consumer of the Java client fails for good after a Fetch error that it does not know, so Fetch
//! uses the fewest codes.

use crate::log::SequenceError;
use crate::raft::Refusal;
use crate::record::Defect;

pub use crate::protocol::errors::*;

/// The first error among the codes in a response; `NONE` if there is none.
pub fn first_error(mut codes: impl Iterator<Item = i16>) -> i16 {
    codes.find(|&code| code != NONE).unwrap_or(NONE)
}

/// The error for a client's batch that may not enter the log.
pub fn of_defect(defect: Defect) -> i16 {
    match defect {
        Defect::Malformed => INVALID_RECORD,
        Defect::UnknownCodec => UNSUPPORTED_COMPRESSION_TYPE,
        // The Java client splits such a batch in two and sends both halves.
        Defect::TooLarge => MESSAGE_TOO_LARGE,
        Defect::Timestamp => INVALID_TIMESTAMP,
        Defect::Transactional => TRANSACTIONAL_ID_AUTHORIZATION_FAILED,
        Defect::ProducerEpoch => INVALID_PRODUCER_EPOCH,
    }
}

/// The error for a refused Produce. In each case nothing entered a log.
pub fn of_produce(refusal: Refusal) -> i16 {
    match refusal {
        // For a client, a node that shuts down is like one that does not lead: the client looks for the next leader.
        Refusal::NotLeader(_) | Refusal::ShuttingDown => NOT_LEADER_OR_FOLLOWER,
        Refusal::Sequence(SequenceError::OutOfOrder) => OUT_OF_ORDER_SEQUENCE_NUMBER,
        Refusal::Sequence(SequenceError::StaleEpoch) => INVALID_PRODUCER_EPOCH,
        Refusal::Sequence(SequenceError::DuplicateForgotten) => DUPLICATE_SEQUENCE_NUMBER,
        Refusal::InvalidRecord => INVALID_RECORD,
        Refusal::Busy => NOT_ENOUGH_REPLICAS,
        Refusal::TimedOut => REQUEST_TIMED_OUT,
        Refusal::FencedEpoch => FENCED_LEADER_EPOCH,
        Refusal::UnknownEpoch => UNKNOWN_LEADER_EPOCH,
        Refusal::OutOfRange => OFFSET_OUT_OF_RANGE,
    }
}

/// The reason why a Produce was refused, if its records caused the refusal and not the state of the quorum.
pub fn blame(refusal: Refusal) -> Option<&'static str> {
    match refusal {
        Refusal::Sequence(SequenceError::OutOfOrder) => Some("a gap in the sequence of its producer"),
        Refusal::Sequence(SequenceError::StaleEpoch) => Some("a later incarnation of its producer has written"),
        Refusal::Sequence(SequenceError::DuplicateForgotten) => Some("it was written before"),
        Refusal::InvalidRecord => Some("it may not enter the log"),
        Refusal::NotLeader(_)
        | Refusal::OutOfRange
        | Refusal::FencedEpoch
        | Refusal::UnknownEpoch
        | Refusal::TimedOut
        | Refusal::ShuttingDown
        | Refusal::Busy => None,
    }
}

/// The error for a refused Fetch or ListOffsets of a consumer.
pub fn of_read(refusal: Refusal) -> i16 {
    match refusal {
        Refusal::NotLeader(_) | Refusal::ShuttingDown => NOT_LEADER_OR_FOLLOWER,
        Refusal::OutOfRange => OFFSET_OUT_OF_RANGE,
        Refusal::FencedEpoch => FENCED_LEADER_EPOCH,
        Refusal::UnknownEpoch => UNKNOWN_LEADER_EPOCH,
        Refusal::Busy | Refusal::TimedOut | Refusal::Sequence(_) | Refusal::InvalidRecord => OFFSET_NOT_AVAILABLE,
    }
}
