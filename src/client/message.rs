//! The requests of a session and their responses, without their encoding.

use std::time::Duration;

use bytes::Bytes;
use kafka_protocol::protocol::StrBytes;

use crate::client::snapshots::Chunk;
use crate::ids::{Endpoint, Offset};
use crate::log::SnapshotId;
use crate::protocol::{Api, Software};

/// A request of a session.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(crate) enum Request {
    /// Ask for the supported versions.
    ApiVersions,
    /// Ask for the leader of this topic.
    Metadata { topic: StrBytes },
    /// Ask for a producer id.
    InitProducerId,
    /// Append this encoded batch; the broker gives up after `timeout`. With `acks` 0 it does not answer.
    Produce { topic: StrBytes, records: Bytes, timeout: Duration, acks: i16 },
    /// Fetch committed batches from this offset on. The broker answers after `wait_max` at the latest.
    Fetch { topic: StrBytes, leader_epoch: i32, from: Offset, wait_max: Duration, bytes_max: usize },
    /// Ask for the end of the committed records.
    Tail { topic: StrBytes, leader_epoch: i32 },
    /// Ask for the start of the log.
    Earliest { topic: StrBytes, leader_epoch: i32 },
    /// Fetch the bytes of a snapshot from this position on.
    FetchSnapshot { topic: StrBytes, leader_epoch: i32, id: SnapshotId, position: usize, bytes_max: usize },
}

impl Request {
    /// Whether the broker answers the request.
    pub fn is_answered(&self) -> bool {
        !matches!(self, Request::Produce { acks: 0, .. })
    }

    /// The API that the request uses.
    pub fn api(&self) -> Api {
        match self {
            Request::ApiVersions => Api::ApiVersions,
            Request::Metadata { .. } => Api::Metadata,
            Request::InitProducerId => Api::InitProducerId,
            Request::Produce { .. } => Api::Produce,
            Request::Fetch { .. } => Api::Fetch,
            Request::Tail { .. } | Request::Earliest { .. } => Api::ListOffsets,
            Request::FetchSnapshot { .. } => Api::FetchSnapshot,
        }
    }
}

/// The leader that a response names.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Hint {
    /// The leader's node id.
    pub leader: i32,
    /// The leader's epoch.
    pub epoch: i32,
    /// The leader's endpoint, if the response contains it.
    pub endpoint: Option<Endpoint>,
}

/// A response to a session.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Response {
    /// API keys with their least and greatest versions, and the broker's software.
    ApiVersions { error: i16, apis: Vec<(i16, i16, i16)>, software: Software },
    /// Every broker, and the leader of the topic's only partition (−1 for none).
    Metadata { error: i16, brokers: Vec<(i32, Endpoint)>, leader: i32, epoch: i32 },
    /// A new producer id.
    InitProducerId { error: i16, id: i64, epoch: i16 },
    /// The base offset of the batch.
    Produce { error: i16, base: i64, hint: Option<Hint> },
    /// Encoded batches and the high watermark (−1 for unknown).
    Fetch { error: i16, high_watermark: i64, records: Bytes, hint: Option<Hint> },
    /// The offset that a ListOffsets has asked for: the end of the committed records, or the start of the log.
    Tail { error: i16, end: i64 },
    /// A part of a snapshot.
    FetchSnapshot(Chunk),
}

pub(super) fn hint(leader: i32, epoch: i32, nodes: &[(i32, Option<Endpoint>)]) -> Option<Hint> {
    let endpoint = nodes.iter().find(|(id, _)| *id == leader).and_then(|(_, endpoint)| endpoint.clone());
    (leader >= 0 && epoch >= 0).then_some(Hint { leader, epoch, endpoint })
}

pub(in crate::client) fn endpoint(host: &str, port: i32) -> Option<Endpoint> {
    Some(Endpoint::new(host, u16::try_from(port).ok()?))
}

pub(in crate::client) fn millis(duration: Duration) -> i32 {
    i32::try_from(duration.as_millis()).unwrap_or(i32::MAX)
}
