//! The feature `labels`: a core with its own messages tells the kind of each, and the numbers by which it promises something.
//!
//! Traces get the label in place of the bytes. When a message arrives, its label is found again by its bytes.

use std::collections::BTreeMap;

use bytes::Bytes;
use serde::Deserialize;

use crate::check::deliveries::{Content, Delivery, Entries};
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
    delivery: Delivery,
    /// Whether the receiver may stay in an earlier epoch: a pre-vote begins none, and a node that hears its leader may ignore a candidate.
    may_be_ignored: bool,
    is_transfer_request: bool,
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

    pub(crate) fn content(&self) -> Content {
        let entries = |from: u64, end, epoch_before: Option<u32>| {
            Content::Entries(Entries { from: Offset(from), end: Offset(end), epoch_before: epoch_before.map(Epoch) })
        };
        match (self.kind.as_str(), self.ok, self.end) {
            ("append_request", _, Some(end)) => entries(self.from.unwrap_or(0), end, self.last_epoch),
            ("append_request", ..) => Content::Undescribed,
            (kind, ..) if kind != "append_response" && KINDS.contains(&kind) => Content::Nothing,
            (_, Some(true), Some(end)) => Content::Match(Offset(end)),
            (_, Some(_), _) => Content::Nothing,
            (_, None, Some(end)) => entries(self.from.unwrap_or(0), end, None),
            (_, None, None) => Content::Undescribed,
        }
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
        Some(self.find(link, message)?.delivery)
    }

    /// The epoch that the receiver of a message must at least have after it.
    pub(crate) fn epoch_to_adopt(&self, link: (HostId, HostId), message: &Bytes) -> Option<Epoch> {
        self.find(link, message).filter(|sent| !sent.may_be_ignored)?.delivery.epoch
    }

    /// Whether a message passes on a request to hand the leadership over.
    pub(crate) fn is_transfer_request(&self, link: (HostId, HostId), message: &Bytes) -> bool {
        self.find(link, message).is_some_and(|sent| sent.is_transfer_request)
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
        let (sender, epoch) = (ReplicaKey::of(ReplicaId(link.0.0)), label.epoch.map(Epoch));
        let may_be_ignored = matches!(
            (label.kind.as_str(), label.ok),
            ("vote_request" | "pre_vote_request", _) | ("pre_vote_response", Some(true) | None)
        );
        let delivery = Delivery { sender, epoch, sent_at, content: label.content() };
        let sent = Sent { delivery, may_be_ignored, is_transfer_request: label.kind == "transfer_request" };
        // A transport that sends a message again may no longer know what it means.
        let known = latest.entry(Digest::of(message)).or_insert(sent);
        *known = if epoch.is_some() || known.delivery.epoch.is_none() { sent } else { *known };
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
