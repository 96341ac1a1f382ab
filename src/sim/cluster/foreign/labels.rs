//! The feature `labels`: a core with its own messages tells the kind of each, and the numbers by which it promises something.
//!
//! The judge gets votes as if they were Kafka's, and traces get a text in place of the bytes. When a message arrives, its label
//! is found again by its bytes.

use std::collections::BTreeMap;

use bytes::Bytes;
use serde::Deserialize;

use crate::check::Evidence;
use crate::check::deliveries::{Content, Delivery, Entries};
use crate::check::event::ObservedEvent;
use crate::digest::Digest;
use crate::ids::{Epoch, Offset, ReplicaId, ReplicaKey};
use crate::raft::message::{ErrorCode, Request, Response, ResponseBody, VoteRequest};
use crate::sim::HostId;
use crate::sim::cluster::Cluster;
use crate::sim::cluster::cluster::view_of;
use crate::sim::cluster::foreign::entries::checked_epoch;
use crate::sim::foreign::Rule;
use crate::sim::foreign::host::Breach;
use crate::sim::monitor::exchanges::{Answer, Ballot, Route};
use crate::time::Instant;
use crate::trace::states::Purpose;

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
    /// The last epoch and the end of the log that each candidate has claimed in each epoch.
    claims: BTreeMap<(HostId, Epoch), (Epoch, Offset)>,
    /// The text of each message, if the run is recorded.
    texts: BTreeMap<Bytes, String>,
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
    pub(crate) fn fold(&self, digest: &mut Digest) {
        digest.bytes(self.kind.as_bytes());
        let small = [self.epoch, self.last_epoch, self.ok.map(u32::from)].map(|number| number.map(u64::from));
        let numbers = small.into_iter().chain([self.from, self.end, self.high_watermark]);
        numbers.for_each(|number| digest.word(number.unwrap_or(u64::MAX)));
    }

    /// For the trace: `Vote@4 7@3`, `Vote@4 granted`, `Append@4 7..9 hw=7`, `Append@4 accepted below 9`.
    fn text(&self) -> String {
        let name = match self.kind.as_str() {
            "vote_request" | "vote_response" => "Vote",
            "pre_vote_request" | "pre_vote_response" => "PreVote",
            "append_request" | "append_response" => "Append",
            other => other,
        };
        let offsets = match (self.from, self.end, self.last_epoch, self.ok) {
            (.., Some(false)) => " refused".to_owned(),
            (_, None, _, Some(true)) => " granted".to_owned(),
            (_, Some(end), _, Some(true)) => format!(" accepted below {end}"),
            (Some(from), Some(end), ..) => format!(" {from}..{end}"),
            (_, Some(end), Some(last_epoch), _) => format!(" {end}@{last_epoch}"),
            (_, end, ..) => end.filter(|&end| end > 0).map_or(String::new(), |end| format!(" {end}")),
        };
        let name: String = name.chars().filter(|letter| !letter.is_control()).take(KIND_CHARS_MAX).collect();
        let epoch = self.epoch.map_or(String::new(), |epoch| format!("@{epoch}"));
        format!("{name}{epoch}{offsets}{}", self.high_watermark.map_or(String::new(), |to| format!(" hw={to}")))
    }

    fn content(&self) -> Content {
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

    fn require<T>(&self, name: &str, field: Option<T>) -> Result<T, Breach> {
        field.ok_or_else(|| (Rule::ValidJson, format!("a `label` of the kind `{}` lacks `{name}`", self.kind)))
    }
}

impl Labels {
    /// The text of a message that had a label.
    pub(crate) fn text(&self, message: &Bytes) -> Option<String> {
        self.texts.get(message).cloned()
    }

    /// The statement of a message that arrives.
    pub(crate) fn delivery(&self, link: (HostId, HostId), message: &Bytes) -> Option<Delivery> {
        Some(self.find(link, message)?.delivery)
    }

    /// The epoch that the receiver of a message must at least have after it.
    pub(super) fn epoch_to_adopt(&self, link: (HostId, HostId), message: &Bytes) -> Option<Epoch> {
        self.find(link, message).filter(|sent| !sent.may_be_ignored)?.delivery.epoch
    }

    /// Whether a message passes on a request to hand the leadership over.
    pub(super) fn is_transfer_request(&self, link: (HostId, HostId), message: &Bytes) -> bool {
        self.find(link, message).is_some_and(|sent| sent.is_transfer_request)
    }

    /// Equal messages count as sent when the last one was.
    fn find(&self, link: (HostId, HostId), message: &Bytes) -> Option<Sent> {
        let (sent, digest) = (self.sent.get(&link)?, Digest::of(message));
        sent.iter().find_map(|sent| sent.get(&digest)).copied()
    }

    fn remember(&mut self, link: (HostId, HostId), message: &Bytes, label: &Label, sent_at: Instant) {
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

impl Cluster<'_> {
    /// Shows the judge a message that leaves with a label.
    pub(super) fn on_label(
        &mut self,
        (host, to): (HostId, HostId),
        label: &Label,
        bytes: &Bytes,
    ) -> Result<(), Breach> {
        if self.monitor.recorder.is_on() {
            self.foreign_nodes.labels.texts.insert(bytes.clone(), label.text());
            self.follow_label((host, to), label);
        }
        if !self.foreign_nodes.evidence.has(Evidence::MESSAGES) {
            return Ok(());
        }
        self.foreign_nodes.labels.remember((host, to), bytes, label, self.now);
        self.show_replication((host, to), label);
        if label.kind == "timeout_now" {
            self.show(Some(host), ObservedEvent::OrdersCampaign { successor: to.index() });
        }
        if !["vote_request", "vote_response", "append_request", "append_response"].contains(&&*label.kind) {
            return Ok(());
        }
        let epoch = checked_epoch(label.require("epoch", label.epoch)?)?;
        let acknowledged = match label.kind.as_str() {
            "vote_request" => {
                let last_epoch = checked_epoch(label.require("last_epoch", label.last_epoch)?)?;
                let log = (last_epoch, Offset(label.require("end", label.end)?));
                self.foreign_nodes.labels.claims.insert((host, epoch), log);
                let what = ObservedEvent::Asked { request: &vote_request(host, epoch, log) };
                self.show(Some(host), what);
                return Ok(());
            }
            "vote_response" => {
                // Without a label on the request, the candidate's log is not known, and counts as long enough.
                let log =
                    self.foreign_nodes.labels.claims.get(&(to, epoch)).copied().unwrap_or((epoch, Offset(u64::MAX)));
                let body = ResponseBody::Vote { granted: label.require("ok", label.ok)? };
                let response = &Response { error: ErrorCode::None, epoch, leader: None, endpoint: None, body };
                let what = ObservedEvent::Answered { request: &vote_request(to, epoch, log), response };
                self.show(Some(host), what);
                return Ok(());
            }
            "append_request" => {
                self.show(Some(host), ObservedEvent::ActsAsLeader { follower: to.index(), epoch });
                None
            }
            "append_response" if label.require("ok", label.ok)? => {
                Some((to.index(), Offset(label.require("end", label.end)?)))
            }
            _ => None,
        };
        self.show(Some(host), ObservedEvent::Labelled { epoch, acknowledged });
        Ok(())
    }

    fn show_replication(&mut self, (host, to): (HostId, HostId), label: &Label) {
        let (Content::Entries(entries), Some(epoch)) = (&label.content(), label.epoch.map(Epoch)) else { return };
        let what = match label.from {
            Some(_) if label.kind == "append_request" => {
                ObservedEvent::SendsAppend { follower: to.index(), epoch, entries }
            }
            None if entries.end > Offset::ZERO => ObservedEvent::SendsSnapshot { follower: to.index() },
            _ => return,
        };
        self.show(Some(host), what);
    }

    /// Pairs requests and responses by their kinds: `append_request` and `append_response`, or `Heartbeat` and `HeartbeatResp`.
    fn follow_label(&mut self, (host, to): (HostId, HostId), label: &Label) {
        let answered = ["_response", "Response", "Resp", "Reply"].iter().find_map(|end| label.kind.strip_suffix(end));
        let name = answered.or(label.kind.strip_suffix("_request")).unwrap_or(&label.kind).to_owned();
        let purpose = match name.as_str() {
            "pre_vote" => Purpose::PreVote,
            "vote" => Purpose::Vote,
            "append" => Purpose::Other,
            _ => Purpose::Message,
        };
        if answered.is_none() {
            let log = label.last_epoch.map(Epoch).zip(label.end.map(Offset));
            let ballot = label.epoch.zip(log).map(|(epoch, log)| Ballot { epoch: Epoch(epoch), log });
            let route = Route { from: host, to: Some(to), purpose, name };
            return self.monitor.exchanges.on_request(route, self.now, &label.text(), ballot);
        }
        let route = Route { from: to, to: Some(host), purpose, name };
        let answer = match (purpose, label.ok) {
            (Purpose::PreVote | Purpose::Vote, Some(is_granted)) => {
                self.monitor.vote_answer(view_of!(self), &route, is_granted)
            }
            _ => Answer::Reaction(format!("answers {}", label.text())),
        };
        self.monitor.exchanges.on_answer(&route, self.now, answer);
    }
}

fn vote_request(candidate: HostId, epoch: Epoch, (last_epoch, end): (Epoch, Offset)) -> Request {
    Request::Vote(VoteRequest {
        epoch,
        candidate: Some(ReplicaKey::of(ReplicaId(candidate.0))),
        voter: None,
        last_epoch: Some(last_epoch),
        last_offset: Some(end),
        pre_vote: false,
    })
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
    use crate::trace::typed::{Api, Kind};
    use crate::trace::{EventKind, Place};

    #[test]
    fn reports_know_a_labelled_message_by_its_text() {
        for (name, api) in
            [("vote", Api::Vote), ("pre_vote", Api::PreVote), ("append", Api::Append), ("ping", Api::Other)]
        {
            for direction in ["request", "response"] {
                let fields = serde_json::json!({ "kind": format!("{name}_{direction}"), "epoch": 4, "end": 9 });
                let label: Label = serde_json::from_value(fields).expect("a label");
                let sent = EventKind::Sent { to: Place::Node(1), what: label.text() };
                assert!(matches!(Kind::of(&sent), Kind::Sent { message, .. } if message.api == api), "{sent:?}");
            }
        }
    }
}
