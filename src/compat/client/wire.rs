//! Encodes a session's requests, and decodes the responses. A session uses partition 0 of one topic.

use std::time::Duration;

use bytes::Bytes;
use kafka_protocol::protocol::StrBytes;

use crate::client::connection_pool::ConnectionPool;
use crate::client::link::{Answer, ClientIdentity, Link, RequestPurpose};
use crate::client::{Output, message};
use crate::ids::{Endpoint, Offset};
use crate::protocol::{ConnectionId, Frame, Software};
use crate::time::Instant;

pub use crate::client::codec::{Malformed, batch_bytes};
pub use crate::client::message::Hint;
#[doc(hidden)]
pub use crate::protocol::{Api, errors::UNSUPPORTED_VERSION};

/// A request of a session.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Request {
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
    /// The end of the committed records.
    Tail { error: i16, end: i64 },
}

/// Encodes a request as one frame.
pub fn encode(request: &Request, version: i16, correlation: i32, client_id: &StrBytes) -> Frame {
    request.live().encode(version, correlation, client_id)
}

/// Decodes the response to a request of this API and version. Returns it with its correlation id.
pub fn decode(api: Api, version: i16, frame: &Bytes) -> Result<(i32, Response), Malformed> {
    message::Response::parse(api, version, frame).map(|(correlation, response)| (correlation, Response::of(response)))
}

impl Request {
    /// Whether the broker answers the request.
    pub fn is_answered(&self) -> bool {
        self.live().is_answered()
    }

    /// The API that the request uses.
    pub fn api(&self) -> Api {
        self.live().api().expect("invariant: the request is no FetchSnapshot")
    }

    fn live(&self) -> message::Request {
        match self.clone() {
            Request::ApiVersions => message::Request::ApiVersions,
            Request::Metadata { topic } => message::Request::Metadata { topic },
            Request::InitProducerId => message::Request::InitProducerId,
            Request::Produce { topic, records, timeout, acks } => {
                message::Request::Produce { topic, records, timeout, acks }
            }
            Request::Fetch { topic, leader_epoch, from, wait_max, bytes_max } => {
                message::Request::Fetch { topic, leader_epoch, from, wait_max, bytes_max }
            }
            Request::Tail { topic, leader_epoch } => message::Request::Tail { topic, leader_epoch },
        }
    }
}

impl Response {
    fn of(response: message::Response) -> Response {
        match response {
            message::Response::ApiVersions { error, apis, software } => Response::ApiVersions { error, apis, software },
            message::Response::Metadata { error, brokers, leader, epoch } => {
                Response::Metadata { error, brokers, leader, epoch }
            }
            message::Response::InitProducerId { error, id, epoch } => Response::InitProducerId { error, id, epoch },
            message::Response::Produce { error, base, hint } => Response::Produce { error, base, hint },
            message::Response::Fetch { error, high_watermark, records, hint } => {
                Response::Fetch { error, high_watermark, records, hint }
            }
            message::Response::Tail { error, end } => Response::Tail { error, end },
            message::Response::FetchSnapshot(_) => unreachable!("no `Request` asks for a snapshot"),
        }
    }
}

impl Link {
    /// Sends a request; the link must be ready.
    pub fn send(
        &mut self,
        call: RequestPurpose,
        request: &Request,
        identity: &mut ClientIdentity,
        deadline: Instant,
        out: &mut Vec<Output>,
    ) {
        self.request(call, &request.live(), identity, deadline, out);
    }

    /// Takes a frame. Returns an answer with the purpose of its request, but handles answers about versions itself.
    pub fn on_frame(
        &mut self,
        frame: &Bytes,
        identity: &mut ClientIdentity,
        deadline: Instant,
        out: &mut Vec<Output>,
    ) -> Result<Option<(RequestPurpose, Response)>, Malformed> {
        Ok(self.receive(frame, identity, deadline, out)?.map(pair))
    }
}

impl ConnectionPool {
    /// Sends a request that the broker may hold for up to `held` before it answers.
    pub fn send(
        &mut self,
        now: Instant,
        connection: ConnectionId,
        call: RequestPurpose,
        request: &Request,
        held: Duration,
        out: &mut Vec<Output>,
    ) {
        self.request(now, connection, call, &request.live(), held, out);
    }

    /// Takes a frame. Returns the answer to one of the owner's requests, or `None` if the frame does not concern the
    /// owner. After an error the owner must close the connection.
    pub fn on_frame(
        &mut self,
        now: Instant,
        connection: ConnectionId,
        frame: &Bytes,
        out: &mut Vec<Output>,
    ) -> Result<Option<(RequestPurpose, Response)>, Malformed> {
        Ok(self.receive(now, connection, frame, out)?.map(pair))
    }
}

fn pair(answer: Answer) -> (RequestPurpose, Response) {
    (answer.call, Response::of(answer.response))
}
