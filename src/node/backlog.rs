//! The memory that requests and responses take inside a node, and which requests add to it.
//!
//! The node only counts. The network of a real node reads the counts, and lets a request wait until there is memory for it.

use std::ops::{AddAssign, SubAssign};

use bytes::Bytes;
use kafka_protocol::messages::FetchRequest;

use crate::node::wire::translate::{self, Fetcher};
use crate::protocol::codec::{self, RequestStart};
use crate::protocol::frame::SMALL_FRAME_BYTES_MAX;
use crate::protocol::{Api, schema};

/// The bytes that wait inside a node.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub(crate) struct Backlog {
    /// Unanswered requests of the kind [`RequestKind::Write`].
    pub request_bytes: usize,
    /// Responses that cannot be sent yet.
    pub response_bytes: usize,
}

/// The memory that a request needs.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum RequestKind {
    /// A Produce, or any large request. The node may keep its bytes until it answers.
    Write,
    /// A consumer's Fetch, whose response may be large.
    Read,
    /// Any other request. This includes all requests of replicas.
    Control,
}

impl RequestKind {
    /// A malformed request gets a kind, too. The node refuses it later.
    pub fn of(request: &Bytes) -> RequestKind {
        if is_write(request) {
            return RequestKind::Write;
        }
        match fetcher(request) {
            Some(Fetcher::Consumer) => RequestKind::Read,
            Some(Fetcher::Replica) | None => RequestKind::Control,
        }
    }
}

/// The bytes that a request adds to [`Backlog::request_bytes`]. Other requests than writes add none, because a Fetch may wait for
/// the very records that it would keep out.
pub(super) fn counted_bytes(request: &[u8]) -> usize {
    if is_write(request) { request.len() } else { 0 }
}

fn is_write(request: &[u8]) -> bool {
    request.len() > SMALL_FRAME_BYTES_MAX || request.starts_with(&Api::Produce.key().to_be_bytes())
}

/// `None` unless the request is a well-formed Fetch.
fn fetcher(request: &Bytes) -> Option<Fetcher> {
    let RequestStart { key, version, .. } = RequestStart::parse(request).ok()?;
    if key != Api::Fetch.key() || !Api::Fetch.offer().serves(version) {
        return None;
    }
    let fetch: FetchRequest = codec::decode_request(Api::Fetch, &schema::FETCH_REQUEST, version, request).ok()?;
    Some(translate::fetcher(&fetch, version))
}

impl AddAssign for Backlog {
    fn add_assign(&mut self, other: Backlog) {
        self.request_bytes += other.request_bytes;
        self.response_bytes += other.response_bytes;
    }
}

impl SubAssign for Backlog {
    fn sub_assign(&mut self, other: Backlog) {
        self.request_bytes -= other.request_bytes;
        self.response_bytes -= other.response_bytes;
    }
}
