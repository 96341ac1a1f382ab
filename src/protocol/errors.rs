//! Kafka's error codes, as far as a node or a client of this crate uses them. (Kafka: `Errors`.)
//!
//! `raft::ErrorCode` is the subset that replicas exchange. `node::errors` chooses the code for a refusal, and
//! `client::outcome` says what a code means for an operation.

#![expect(missing_docs, reason = "Kafka's names say what most errors are")]

/// Kafka's name of an error, with its number.
pub fn describe(code: i16) -> String {
    format!("error {code}, {}", name(code))
}

/// Kafka's name of an error.
pub fn name(code: i16) -> String {
    kafka_protocol::ResponseError::try_from_code(code).map_or("unknown".into(), |known| format!("{known:?}"))
}

pub const UNKNOWN_SERVER_ERROR: i16 = -1;
pub const NONE: i16 = 0;
pub const OFFSET_OUT_OF_RANGE: i16 = 1;
/// The checksum is wrong; clients retry.
pub const CORRUPT_MESSAGE: i16 = 2;
pub const UNKNOWN_TOPIC_OR_PARTITION: i16 = 3;
/// An election is under way.
pub const LEADER_NOT_AVAILABLE: i16 = 5;
pub const NOT_LEADER_OR_FOLLOWER: i16 = 6;
/// The outcome of a Produce is unknown. Our clients also report it for an operation that was never refused.
pub const REQUEST_TIMED_OUT: i16 = 7;
pub const BROKER_NOT_AVAILABLE: i16 = 8;
pub const MESSAGE_TOO_LARGE: i16 = 10;
/// Clients report it if the connection is lost before an answer comes; no broker sends it.
pub const NETWORK_EXCEPTION: i16 = 13;
pub const COORDINATOR_LOAD_IN_PROGRESS: i16 = 14;
/// Clients retry.
pub const COORDINATOR_NOT_AVAILABLE: i16 = 15;
pub const NOT_COORDINATOR: i16 = 16;
pub const INVALID_TOPIC_EXCEPTION: i16 = 17;
pub const RECORD_LIST_TOO_LARGE: i16 = 18;
/// Refused before the append; every client retries.
pub const NOT_ENOUGH_REPLICAS: i16 = 19;
pub const NOT_ENOUGH_REPLICAS_AFTER_APPEND: i16 = 20;
pub const INVALID_REQUIRED_ACKS: i16 = 21;
pub const TOPIC_AUTHORIZATION_FAILED: i16 = 29;
pub const GROUP_AUTHORIZATION_FAILED: i16 = 30;
pub const CLUSTER_AUTHORIZATION_FAILED: i16 = 31;
pub const INVALID_TIMESTAMP: i16 = 32;
pub const UNSUPPORTED_VERSION: i16 = 35;
pub(crate) const NOT_CONTROLLER: i16 = 41;
pub const INVALID_REQUEST: i16 = 42;
pub const UNSUPPORTED_FOR_MESSAGE_FORMAT: i16 = 43;
pub const POLICY_VIOLATION: i16 = 44;
/// The sequence numbers of a producer have a gap.
pub const OUT_OF_ORDER_SEQUENCE_NUMBER: i16 = 45;
/// The batch is in the log, but the broker has forgotten where.
pub const DUPLICATE_SEQUENCE_NUMBER: i16 = 46;
pub const INVALID_PRODUCER_EPOCH: i16 = 47;
/// Kafka's answer to a transactional batch without a transactional id; no client retries.
pub const TRANSACTIONAL_ID_AUTHORIZATION_FAILED: i16 = 53;
pub const KAFKA_STORAGE_ERROR: i16 = 56;
pub const UNKNOWN_PRODUCER_ID: i16 = 59;
pub const FETCH_SESSION_ID_NOT_FOUND: i16 = 70;
pub const FENCED_LEADER_EPOCH: i16 = 74;
pub const UNKNOWN_LEADER_EPOCH: i16 = 75;
pub const UNSUPPORTED_COMPRESSION_TYPE: i16 = 76;
/// The leader does not know the answer yet; clients retry.
pub const OFFSET_NOT_AVAILABLE: i16 = 78;
pub const INVALID_RECORD: i16 = 87;
pub const THROTTLING_QUOTA_EXCEEDED: i16 = 89;
pub(crate) const INVALID_UPDATE_VERSION: i16 = 95;
pub(crate) const SNAPSHOT_NOT_FOUND: i16 = 98;
pub(crate) const POSITION_OUT_OF_RANGE: i16 = 99;
pub const UNKNOWN_TOPIC_ID: i16 = 100;
pub const INCONSISTENT_CLUSTER_ID: i16 = 104;
/// A request for brokers has reached a controller, or the reverse.
pub(crate) const MISMATCHED_ENDPOINT_TYPE: i16 = 114;
pub const UNSUPPORTED_ENDPOINT_TYPE: i16 = 115;
pub const INVALID_VOTER_KEY: i16 = 125;
pub(crate) const DUPLICATE_VOTER: i16 = 126;
pub const VOTER_NOT_FOUND: i16 = 127;
