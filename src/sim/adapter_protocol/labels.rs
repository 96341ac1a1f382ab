//! The feature `labels`: a core with its own messages tells the kind of each, and the numbers by which it promises something.
//!
//! Traces get the label in place of the bytes. When a message arrives, its label is found again by its bytes.

use std::collections::BTreeMap;

use bytes::Bytes;
use serde::Deserialize;

use crate::check::deliveries::Delivery;
use crate::check::raft_message::{MessageKind, RaftMessage};
use crate::digest::Digest;
use crate::ids::{Epoch, Offset, ReplicaId, ReplicaKey};
use crate::sim::HostId;
use crate::sim::adapter_protocol::Rule;
use crate::sim::adapter_protocol::host::Breach;
use crate::time::Instant;
use crate::trace::event::{Message, Rpc};

/// The fields of the output `label`.
#[derive(Clone, Debug, Deserialize)]
pub(crate) struct Label {
    pub kind: String,
    pub epoch: Option<u32>,
    pub ok: Option<bool>,
    pub from: Option<u64>,
    pub end: Option<u64>,
    pub last_epoch: Option<u32>,
    pub high_watermark: Option<u64>,
}

/// The labels of a world that later events need.
#[derive(Debug, Default)]
pub(crate) struct Labels {
    /// The label of each message, if the run is recorded.
    traced: BTreeMap<Bytes, Message>,
    /// By sender and receiver: the latest messages, and those before them, each by the digest of its bytes.
    sent: BTreeMap<(HostId, HostId), [BTreeMap<u64, Sent>; 2]>,
}

#[derive(Clone, Copy, Debug)]
struct Sent {
    /// As its receiver sees it.
    message: RaftMessage,
    at: Instant,
}

impl Label {
    /// Adds its content to the checksum of an answer.
    pub(super) fn fold(&self, digest: &mut Digest) {
        digest.bytes(self.kind.as_bytes());
        let small = [self.epoch, self.last_epoch, self.ok.map(u32::from)].map(|number| number.map(u64::from));
        let numbers = small.into_iter().chain([self.from, self.end, self.high_watermark]);
        numbers.for_each(|number| digest.word(number.unwrap_or(u64::MAX)));
    }

    /// For the trace: `Vote@4 7@3`, `Vote@4 granted`, `Append@4 7..9 hw=7`, `Append@4 accepted below 9`.
    pub(crate) fn message(&self) -> Message {
        let name = match self.kind.as_str() {
            "vote_request" | "vote_response" => "Vote",
            "pre_vote_request" | "pre_vote_response" => "PreVote",
            "append_request" | "append_response" => "Append",
            other => other,
        };
        let name: String = name.chars().filter(|letter| !letter.is_control()).take(KIND_CHARS_MAX).collect();
        let Label { epoch, ok, from, end, last_epoch, high_watermark, .. } = *self;
        Message::Rpc(Rpc::Labelled { name, epoch, ok, from, end, last_epoch, high_watermark })
    }

    /// The message from or to this peer, for the judge.
    pub(crate) fn raft_message(&self, peer: HostId) -> RaftMessage {
        let kind = match self.kind.as_str() {
            "vote_request" => MessageKind::VoteRequest,
            "vote_response" => MessageKind::VoteResponse,
            "pre_vote_request" => MessageKind::PreVoteRequest,
            "pre_vote_response" => MessageKind::PreVoteResponse,
            "append_request" => MessageKind::AppendRequest,
            "append_response" => MessageKind::AppendResponse,
            "timeout_now" => MessageKind::TimeoutNow,
            "transfer_request" => MessageKind::TransferRequest,
            _ if self.answered().is_some() => MessageKind::OtherResponse,
            _ => MessageKind::Other,
        };
        let (epoch, last_epoch) = (self.epoch.map(Epoch), self.last_epoch.map(Epoch));
        let (from, end) = (self.from.map(Offset), self.end.map(Offset));
        RaftMessage { peer: peer.index(), kind, epoch, ok: self.ok, from, end, last_epoch, max_wait: None }
    }

    /// If its kind is that of a response, such as `append_response` or `HeartbeatResp`: the name of the request.
    pub(crate) fn answered(&self) -> Option<&str> {
        ["_response", "Response", "Resp", "Reply"].iter().find_map(|end| self.kind.strip_suffix(end))
    }

    pub(crate) fn require<T>(&self, name: &str, field: Option<T>) -> Result<T, Breach> {
        field.ok_or_else(|| (Rule::ValidJson, format!("a `label` of the kind `{}` lacks `{name}`", self.kind)))
    }
}

impl Labels {
    /// For the trace: a message that had a label.
    pub(crate) fn message(&self, bytes: &Bytes) -> Option<Message> {
        self.traced.get(bytes).cloned()
    }

    /// The statement of a message that arrives.
    pub(crate) fn delivery(&self, link: (HostId, HostId), message: &Bytes) -> Option<Delivery> {
        let (Sent { message, at }, sender) = (self.find(link, message)?, ReplicaKey::of(ReplicaId(link.0.0)));
        Some(Delivery { sender, epoch: message.epoch, sent_at: at, content: message.content() })
    }

    /// The label of a message that a node handles.
    pub(crate) fn raft_message(&self, link: (HostId, HostId), message: &Bytes) -> Option<RaftMessage> {
        Some(self.find(link, message)?.message)
    }

    /// Equal messages count as sent when the last one was.
    fn find(&self, link: (HostId, HostId), message: &Bytes) -> Option<Sent> {
        let (sent, digest) = (self.sent.get(&link)?, Digest::of(message));
        sent.iter().find_map(|sent| sent.get(&digest)).copied()
    }

    /// Keeps the label of a message for the trace of its arrival.
    pub(crate) fn remember_for_trace(&mut self, message: &Bytes, label: &Label) {
        self.traced.insert(message.clone(), label.message());
    }

    /// Keeps the statement of a message for the judge.
    pub(crate) fn remember(&mut self, link: (HostId, HostId), message: &Bytes, label: &Label, sent_at: Instant) {
        let [latest, earlier] = self.sent.entry(link).or_default();
        if latest.len() >= REMEMBERED_MIN {
            *earlier = std::mem::take(latest);
        }
        let sent = Sent { message: label.raft_message(link.0), at: sent_at };
        // A transport that sends a message again may no longer know what it means.
        let says_nothing = RaftMessage { peer: link.0.index(), ..RaftMessage::default() };
        let known = latest.entry(Digest::of(message)).or_insert(sent);
        *known = if label.epoch.is_some() || known.message == says_nothing { sent } else { *known };
    }
}

/// The kinds that the protocol defines.
pub(crate) const KINDS: [&str; 8] = [
    "vote_request",
    "vote_response",
    "append_request",
    "append_response",
    "pre_vote_request",
    "pre_vote_response",
    "timeout_now",
    "transfer_request",
];

/// The label of a message is known until so many others have been sent on its link.
const REMEMBERED_MIN: usize = 1 << 15;

/// The most characters of a kind that a trace keeps.
const KIND_CHARS_MAX: usize = 40;

#[cfg(test)]
mod tests {
    use super::*;
    use crate::trace::event::Api;

    #[test]
    fn reports_know_the_api_of_a_labelled_message() {
        for (name, api) in
            [("vote", Api::Vote), ("pre_vote", Api::PreVote), ("append", Api::Append), ("ping", Api::Other)]
        {
            for direction in ["request", "response"] {
                let fields = serde_json::json!({ "kind": format!("{name}_{direction}"), "epoch": 4, "end": 9 });
                let label: Label = serde_json::from_value(fields).expect("a label");
                assert_eq!(label.message().api(), api, "{label:?}");
            }
        }
    }
}
