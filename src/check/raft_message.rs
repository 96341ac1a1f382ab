//! A message between two nodes in the terms of the Raft paper, whether it has a label or Kafka's format.
//!
//! The rules for the steps that are due read only this form, so each of them holds for Kafka and for every library.

use std::time::Duration;

use crate::check::deliveries::{Content, Entries};
use crate::ids::{Epoch, Offset};
use crate::raft::message::{ErrorCode, FetchResponse, Fetched, Request, Response, ResponseBody};

/// A message that a node with another core handles or sends. A field is `None` if the message does not tell it.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub struct RaftMessage {
    /// The sender of a message that the node handles, and the receiver of one that it sends.
    pub(crate) peer: usize,
    pub(crate) kind: MessageKind,
    pub(crate) epoch: Option<Epoch>,
    /// Whether a response grants or accepts.
    pub(crate) ok: Option<bool>,
    /// The first offset of its entries.
    pub(crate) from: Option<Offset>,
    /// The end of its entries or its snapshot, of the acknowledged log, or of a candidate's log.
    pub(crate) end: Option<Offset>,
    /// The epoch of the entry before `from`, or of a candidate's last entry.
    pub(crate) last_epoch: Option<Epoch>,
    /// How long the leader may hold a Fetch.
    pub(crate) max_wait: Option<Duration>,
}

/// The part that a message plays in Raft.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub(crate) enum MessageKind {
    VoteRequest,
    VoteResponse,
    PreVoteRequest,
    PreVoteResponse,
    AppendRequest,
    AppendResponse,
    TimeoutNow,
    /// Also Kafka's EndQuorumEpoch.
    TransferRequest,
    /// It has an `end` if it follows a record of the leader's epoch.
    Fetch,
    FetchResponse,
    /// Any other response, such as that to a heartbeat.
    OtherResponse,
    /// Any other message. With an `end` above 0, it is a snapshot.
    #[default]
    Other,
}

impl RaftMessage {
    /// A request in Kafka's format.
    pub(crate) fn of_request(peer: usize, request: &Request) -> RaftMessage {
        let (kind, epoch, end) = match request {
            Request::Vote(vote) if vote.pre_vote => (MessageKind::PreVoteRequest, vote.epoch, vote.last_offset),
            Request::Vote(vote) => (MessageKind::VoteRequest, vote.epoch, vote.last_offset),
            Request::BeginQuorumEpoch(begin) => (MessageKind::Other, begin.epoch, None),
            Request::EndQuorumEpoch(end) => (MessageKind::TransferRequest, end.epoch, None),
            Request::Fetch(fetch) => {
                let cannot_diverge = fetch.last_epoch == Some(fetch.epoch);
                (MessageKind::Fetch, fetch.epoch, fetch.offset.filter(|_| cannot_diverge))
            }
        };
        let max_wait = if let Request::Fetch(fetch) = request { Some(fetch.max_wait) } else { None };
        RaftMessage { peer, kind, epoch: Some(epoch), end, max_wait, ..RaftMessage::default() }
    }

    /// A response in Kafka's format. One to a Vote does not say whether that was a pre-vote, so it is among the others.
    pub(crate) fn of_response(peer: usize, response: &Response) -> RaftMessage {
        let (kind, end) = match &response.body {
            ResponseBody::Fetch(FetchResponse { found: Fetched::Snapshot(id), .. }) => {
                (MessageKind::FetchResponse, Some(id.end))
            }
            ResponseBody::Fetch(_) => (MessageKind::FetchResponse, None),
            _ => return RaftMessage { peer, epoch: Some(response.epoch), ok: Some(false), ..RaftMessage::default() },
        };
        let ok = Some(response.error == ErrorCode::None);
        RaftMessage { peer, kind, epoch: Some(response.epoch), ok, end, ..RaftMessage::default() }
    }

    /// The statement of a labelled message about the logs.
    pub(crate) fn content(&self) -> Content {
        let from = self.from.unwrap_or(Offset::ZERO);
        let is_free =
            matches!(self.kind, MessageKind::AppendResponse | MessageKind::OtherResponse | MessageKind::Other);
        match (self.kind, self.ok, self.end) {
            (MessageKind::AppendRequest, _, Some(end)) => {
                Content::Entries(Entries { from, end, epoch_before: self.last_epoch })
            }
            (MessageKind::AppendRequest, ..) => Content::Undescribed,
            _ if !is_free => Content::Nothing,
            (_, Some(true), Some(end)) => Content::Match(end),
            (_, Some(_), _) => Content::Nothing,
            (_, None, Some(end)) => Content::Entries(Entries { from, end, epoch_before: None }),
            (_, None, None) => Content::Undescribed,
        }
    }

    /// Whether its receiver may stay in an earlier epoch: a pre-vote begins none, and a node that hears its leader may ignore a candidate.
    pub(crate) fn may_be_ignored(&self) -> bool {
        self.is_vote_request() || self.kind == MessageKind::PreVoteResponse && self.ok != Some(false)
    }

    /// Whether it asks for a vote or a pre-vote.
    pub(crate) fn is_vote_request(&self) -> bool {
        matches!(self.kind, MessageKind::VoteRequest | MessageKind::PreVoteRequest)
    }

    /// Whether a follower sends it to show that it follows the leader of this epoch.
    pub(crate) fn follows(&self, epoch: Epoch) -> bool {
        let is_of_follower =
            matches!(self.kind, MessageKind::AppendResponse | MessageKind::OtherResponse | MessageKind::Fetch);
        is_of_follower && self.ok != Some(false) && self.epoch == Some(epoch)
    }

    /// Whether it may be an append, a heartbeat or a snapshot of a leader.
    pub(crate) fn may_be_of_leader(&self) -> bool {
        let is_of_leader =
            matches!(self.kind, MessageKind::AppendRequest | MessageKind::FetchResponse | MessageKind::Other);
        is_of_leader && self.ok != Some(false) && self.epoch.is_some()
    }

    /// The end of the log that a follower acknowledges to the leader of this epoch.
    pub(crate) fn acknowledged(&self, epoch: Epoch) -> Option<Offset> {
        let is_acknowledgement = self.ok == Some(true) || self.kind == MessageKind::Fetch;
        self.end.filter(|_| is_acknowledgement && self.follows(epoch))
    }

    /// The end of the snapshot that it carries or offers.
    pub(crate) fn snapshot_end(&self) -> Option<Offset> {
        let has_no_entries = self.from.is_none() && self.kind != MessageKind::AppendRequest;
        self.end.filter(|&end| has_no_entries && self.may_be_of_leader() && end > Offset::ZERO)
    }
}
