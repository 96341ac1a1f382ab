//! Calls between nodes. A request and its response are single messages, which may be lost, doubled or late.

use std::collections::BTreeMap;
use std::ops::Range;
use std::time::Duration;

use serde::de::DeserializeOwned;
use serde::{Deserialize, Serialize};
use tokio::sync::oneshot;

use crate::bytes::{decode, encode};
use crate::machine::Snapshot;
use crate::protocol::Output;
use crate::{Bytes, NodeId, context, tasks};

/// Passes the request to [`Core::on_request`](crate::Core::on_request) of another node. `None` after the timeout.
pub async fn call<R: DeserializeOwned>(
    to: NodeId,
    label: Label,
    request: impl Serialize,
    timeout: Duration,
) -> Option<R> {
    let response = begin_call(to, label, encode(&request));
    let response = tokio::time::timeout(timeout, response).await.ok()?.ok()?;
    tasks::scheduling_point().await;
    Some(decode(&response))
}

/// Like [`call`], for a message that has no response.
pub fn send(to: NodeId, label: Label, request: impl Serialize) {
    drop(begin_call(to, label, encode(&request)));
}

pub struct Caller {
    pub node: NodeId,
    call: u64,
}

impl Caller {
    /// The response must have the type that the caller expects of [`call`].
    pub fn reply(self, label: Label, response: impl Serialize) {
        transmit(self.node, label, &Packet::Response { call: self.call, body: encode(&response) });
    }
}

/// The meaning of a message. The judge checks votes and acknowledgements against the disk, and traces show the label.
#[derive(Clone, Copy, Default, Serialize)]
pub struct Label {
    kind: &'static str,
    #[serde(skip_serializing_if = "Option::is_none")]
    epoch: Option<u64>,
    #[serde(skip_serializing_if = "Option::is_none")]
    ok: Option<bool>,
    #[serde(skip_serializing_if = "Option::is_none")]
    from: Option<u64>,
    #[serde(skip_serializing_if = "Option::is_none")]
    end: Option<u64>,
    #[serde(skip_serializing_if = "Option::is_none")]
    last_epoch: Option<u64>,
    #[serde(skip_serializing_if = "Option::is_none")]
    high_watermark: Option<u64>,
}

impl Label {
    /// A message of which the judge demands nothing.
    pub fn other(kind: &'static str) -> Self {
        Self { kind, ..Self::default() }
    }

    pub fn vote_request(epoch: u64, log: LogEnd) -> Self {
        Self { epoch: Some(epoch), end: Some(log.end), last_epoch: Some(log.last_epoch), ..Self::other("vote_request") }
    }

    pub fn vote_response(epoch: u64, is_granted: bool) -> Self {
        Self { epoch: Some(epoch), ok: Some(is_granted), ..Self::other("vote_response") }
    }

    pub fn pre_vote_request(epoch: u64, log: LogEnd) -> Self {
        Self { kind: "pre_vote_request", ..Self::vote_request(epoch, log) }
    }

    pub fn pre_vote_response(epoch: u64, is_granted: bool) -> Self {
        Self { kind: "pre_vote_response", ..Self::vote_response(epoch, is_granted) }
    }

    pub fn append_request(epoch: u64, offsets: Range<u64>, high_watermark: u64) -> Self {
        let (from, end, high_watermark) = (Some(offsets.start), Some(offsets.end), Some(high_watermark));
        Self { epoch: Some(epoch), from, end, high_watermark, ..Self::other("append_request") }
    }

    /// Adds the epoch of the entry before those of an append.
    pub fn after_epoch(self, last_epoch: u64) -> Self {
        Self { last_epoch: Some(last_epoch), ..self }
    }

    pub fn snapshot_request(epoch: u64, snapshot: Snapshot) -> Self {
        Self { epoch: Some(epoch), end: Some(snapshot.end), ..Self::other("snapshot_request") }
    }

    /// Confirms that the node has the leader's entries below `end`. `None` is a refusal.
    pub fn append_response(epoch: u64, end: Option<u64>) -> Self {
        Self { epoch: Some(epoch), ok: Some(end.is_some()), end, ..Self::other("append_response") }
    }
}

/// A candidate's log: the offset behind its last entry, and the epoch of that entry.
pub struct LogEnd {
    pub end: u64,
    pub last_epoch: u64,
}

pub(crate) struct Calls {
    last: u64,
    open: BTreeMap<u64, oneshot::Sender<Bytes>>,
}

impl Calls {
    /// The numbers depend on the seed, so that a response from before a restart fits no new call.
    pub fn new(seed: u64) -> Self {
        Self { last: seed.rotate_left(32), open: BTreeMap::new() }
    }
}

/// Returns a request, or ends the call that waits for a response.
pub(crate) fn on_message(from: NodeId, bytes: &[u8]) -> Option<(Bytes, Caller)> {
    match decode(bytes) {
        Packet::Request { call, body } => Some((body, Caller { node: from, call })),
        Packet::Response { call, body } => {
            let _ = context::with(|context| context.calls.open.remove(&call))?.send(body);
            None
        }
    }
}

#[derive(Serialize, Deserialize)]
enum Packet {
    Request { call: u64, body: Bytes },
    Response { call: u64, body: Bytes },
}

fn begin_call(to: NodeId, label: Label, body: Bytes) -> oneshot::Receiver<Bytes> {
    let (sender, response) = oneshot::channel();
    let call = context::with(|context| {
        let calls = &mut context.calls;
        calls.open.retain(|_, sender| !sender.is_closed());
        calls.last = calls.last.wrapping_add(1);
        calls.open.insert(calls.last, sender);
        calls.last
    });
    transmit(to, label, &Packet::Request { call, body });
    response
}

fn transmit(to: NodeId, label: Label, packet: &Packet) {
    context::emit(Output::Label(label));
    context::emit(Output::Send { dest: to, bytes: encode(packet) });
}
