//! The fields of the requests of clients, and of their responses.
//!
//! They have their values from the wire, so −1 means none, as in Kafka's protocol. Of several partitions, only the first is kept.

use serde::Serialize;

/// `error` is the name of Kafka's error code.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
#[serde(untagged)]
pub enum Content {
    /// The producer and the sequence number are those of the first batch.
    ProduceRequest {
        acks: i16,
        timeout_ms: i32,
        records: u64,
        producer_id: Option<i64>,
        sequence: Option<i32>,
    },
    ProduceResponse {
        error: Option<String>,
        base_offset: i64,
        leader: i32,
        leader_epoch: i32,
    },
    FetchRequest {
        leader_epoch: i32,
        offset: i64,
        max_wait_ms: i32,
        max_bytes: i32,
    },
    /// The batches have the offsets from `first_offset` up to `end_offset`.
    FetchResponse {
        error: Option<String>,
        high_watermark: i64,
        log_start_offset: i64,
        first_offset: Option<u64>,
        end_offset: Option<u64>,
    },
    ListOffsetsRequest {
        leader_epoch: i32,
        timestamp: i64,
    },
    ListOffsetsResponse {
        error: Option<String>,
        offset: i64,
        timestamp: i64,
        leader_epoch: i32,
    },
    /// `topics` is `None` in a request for all topics.
    MetadataRequest {
        topics: Option<Vec<String>>,
    },
    MetadataResponse {
        error: Option<String>,
        brokers: Vec<i32>,
        leader: Option<i32>,
        leader_epoch: Option<i32>,
    },
    InitProducerIdResponse {
        error: Option<String>,
        producer_id: i64,
        producer_epoch: i16,
    },
}
