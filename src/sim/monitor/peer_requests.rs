//! Reads the messages between replicas, so that the judge relies on the frames and not on the replicas.

use std::collections::VecDeque;
use std::rc::Rc;

use bytes::Bytes;
use litemap::LiteMap;

use crate::check::raft_message::RaftMessage;
use crate::check::step::SnapshotFetch;
use crate::ids::Endpoint;
use crate::node::wire::names::Names;
use crate::node::wire::peer_request::{self, DecodedFrame, PeerRequest};
use crate::protocol::codec::RequestStart;
use crate::protocol::{Api, ConnectionId};
use crate::raft::message::{Request, Response};
use crate::sim::HostId;
use crate::sim::monitor::contents;
use crate::sim::monitor::snapshot_frames::ChunkRequest;
use crate::trace::event::{self, Message, Rpc};

/// The requests that were delivered and wait for their answers.
#[derive(Debug)]
pub struct PeerRequests {
    pub(super) names: Names,
    waiting: LiteMap<(HostId, ConnectionId), VecDeque<Waiting>>,
    /// The endpoint that a response has named last.
    endpoint: Option<Endpoint>,
}

#[derive(Debug)]
enum Waiting {
    Request(Rc<PeerRequest>),
    FetchSnapshot(Box<ChunkRequest>),
}

impl Waiting {
    fn correlation(&self) -> i32 {
        match self {
            Waiting::Request(asked) => asked.correlation,
            Waiting::FetchSnapshot(asked) => asked.start.correlation,
        }
    }
}

/// The content of a frame that leaves a node.
#[derive(Clone, Debug)]
pub enum PeerMessage {
    Asked(Rc<PeerRequest>),
    Answered(Rc<PeerRequest>, Rc<Response>),
    /// Something between a node and a client, or the negotiation of versions.
    Nothing,
}

impl PeerMessage {
    /// The message to this peer in the terms of the Raft paper.
    pub(super) fn raft_message(&self, peer: HostId) -> Option<RaftMessage> {
        match self {
            PeerMessage::Asked(asked) => Some(RaftMessage::of_request(peer.index(), &asked.request)),
            PeerMessage::Answered(_, response) => Some(RaftMessage::of_response(peer.index(), response)),
            PeerMessage::Nothing => None,
        }
    }
}

impl PeerRequests {
    /// Requests between the nodes of a quorum of these names.
    pub fn new(names: Names) -> PeerRequests {
        PeerRequests { names, waiting: LiteMap::new(), endpoint: None }
    }

    /// A frame leaves a node.
    pub fn hear(&mut self, host: HostId, connection: ConnectionId, frame: &Bytes) -> PeerMessage {
        if connection.is_outbound() {
            return peer_request::request(frame, &self.names)
                .map_or(PeerMessage::Nothing, |asked| PeerMessage::Asked(Rc::new(asked)));
        }
        // An answer that cannot be read ends its request, too. Otherwise no later answer would be read.
        let ended = frame.first_chunk().and_then(|number| self.end(host, connection, i32::from_be_bytes(*number)));
        let Some(Waiting::Request(asked)) = ended else { return PeerMessage::Nothing };
        let Some(response) = peer_request::answer(self.endpoint.as_ref(), frame, &asked, &self.names) else {
            return PeerMessage::Nothing;
        };
        if response.endpoint.is_some() && response.endpoint != self.endpoint {
            self.endpoint.clone_from(&response.endpoint);
        }
        PeerMessage::Answered(asked, Rc::new(response))
    }

    /// Whether a frame that leaves a node answers the Fetch that has waited longest on its connection.
    pub(crate) fn is_answer_to_fetch(&self, host: HostId, connection: ConnectionId, frame: &[u8]) -> bool {
        let oldest = self.waiting.get(&(host, connection)).and_then(VecDeque::front);
        let Some(Waiting::Request(asked)) = oldest else { return false };
        matches!(asked.request, Request::Fetch(_)) && frame.starts_with(&asked.correlation.to_be_bytes())
    }

    /// The response to a FetchSnapshot leaves a node. Returns its request.
    pub(crate) fn snapshot_answered(
        &mut self,
        host: HostId,
        connection: ConnectionId,
        correlation: i32,
    ) -> Option<SnapshotFetch> {
        let Waiting::FetchSnapshot(asked) = self.end(host, connection, correlation)? else { return None };
        Some(asked.fetch())
    }

    /// Removes the oldest request of a connection, if it has this correlation id.
    fn end(&mut self, host: HostId, connection: ConnectionId, correlation: i32) -> Option<Waiting> {
        let waiting = self.waiting.get_mut(&(host, connection))?;
        if waiting.front()?.correlation() == correlation { waiting.pop_front() } else { None }
    }

    /// A request of a replica reaches a node.
    pub fn delivered(&mut self, host: HostId, connection: ConnectionId, asked: Rc<PeerRequest>) {
        self.waiting.entry((host, connection)).or_default().push_back(Waiting::Request(asked));
    }

    /// A FetchSnapshot of another node reaches a node.
    pub(crate) fn snapshot_delivered(&mut self, host: HostId, connection: ConnectionId, asked: ChunkRequest) {
        self.waiting.entry((host, connection)).or_default().push_back(Waiting::FetchSnapshot(Box::new(asked)));
    }

    /// The number of requests that wait for their answers.
    pub fn waiting(&self) -> usize {
        self.waiting.values().map(VecDeque::len).sum()
    }

    /// Forgets the connections of a node that went down.
    pub fn forget(&mut self, host: HostId) {
        self.waiting.retain(|&(of, _), _| of != host);
    }

    /// A connection is gone.
    pub fn closed(&mut self, host: HostId, connection: ConnectionId) {
        self.waiting.remove(&(host, connection));
    }
}

impl PeerMessage {
    /// For the trace: the decoded message between replicas, or else what the frame itself says.
    pub fn describe(&self, frame: &Bytes) -> Message {
        match self {
            PeerMessage::Asked(asked) => Message::Rpc(Rpc::of_request(&asked.request)),
            PeerMessage::Answered(asked, response) => Message::Rpc(Rpc::of_response(&asked.request, response)),
            PeerMessage::Nothing => {
                let message = text_of(frame).or_else(|| other_request(frame));
                message.unwrap_or_else(|| describe_answer(frame))
            }
        }
    }

    /// The content for the receiver of the frame.
    pub fn into_decoded(self) -> Option<DecodedFrame> {
        match self {
            PeerMessage::Asked(asked) => Some(DecodedFrame::Request(asked)),
            PeerMessage::Answered(_, response) => Some(DecodedFrame::Response(response)),
            PeerMessage::Nothing => None,
        }
    }
}

/// For the trace: a response, whose frame names the number of its request, and not its API.
pub fn describe_answer(frame: &[u8]) -> Message {
    let size_bytes = frame.len();
    let of_request = || match frame.first_chunk() {
        Some(number) => Message::UnreadResponse { correlation: i32::from_be_bytes(*number), size_bytes },
        None => Message::Unread { size_bytes },
    };
    text_of(frame).unwrap_or_else(of_request)
}

/// For the trace: a message that only its core understands.
pub(crate) fn describe_opaque(message: &[u8]) -> Message {
    text_of(message).unwrap_or(Message::Unread { size_bytes: message.len() })
}

/// A request that is none of the quorum; `None` if its API is unknown.
fn other_request(frame: &Bytes) -> Option<Message> {
    let start @ RequestStart { key, version, correlation } = RequestStart::parse(frame).ok()?;
    let (name, content) = (Api::find(key)?.to_string(), contents::of_request(start, frame));
    Some(Message::Request { name, version: Some(version), correlation, content })
}

/// A message in text form, which other cores may send, cut to the length of a line.
fn text_of(frame: &[u8]) -> Option<Message> {
    let text = std::str::from_utf8(frame).ok()?;
    let is_text = !text.is_empty() && !text.contains(char::is_control);
    is_text.then(|| match text.char_indices().nth(TEXT_CHARS_MAX) {
        Some((end, _)) => {
            Message::Described { api: event::Api::Other, is_opaque: true, words: format!("{}…", &text[..end]) }
        }
        None => Message::described(text),
    })
}

/// The most characters of a message that are shown.
const TEXT_CHARS_MAX: usize = 60;

#[cfg(test)]
mod tests {
    use super::*;
    use crate::ids::{Epoch, ReplicaId};
    use crate::raft::message::{BeginQuorumEpochRequest, Request};
    use crate::raft::voters::VoterSet;
    use crate::{node, raft};

    #[test]
    fn reports_know_that_a_message_is_not_shown_whole() {
        for (bytes, is_opaque) in [(&[0, 1][..], true), (&[b'a'; TEXT_CHARS_MAX + 1], true), (b"ping", false)] {
            assert_eq!(describe_opaque(bytes).is_opaque(), is_opaque, "{bytes:?}");
        }
    }

    #[test]
    fn an_answer_that_cannot_be_read_ends_its_request() {
        let config = node::Config::new(raft::Config::new(ReplicaId(0), VoterSet::new(vec![])));
        let (mut requests, host, connection) = (PeerRequests::new(Names::of(&config)), HostId(0), ConnectionId(1));
        for correlation in [7, 8] {
            let begin = BeginQuorumEpochRequest { epoch: Epoch(1), leader: None, voter: None, endpoints: vec![] };
            let request = Request::BeginQuorumEpoch(begin);
            let asked = PeerRequest { api: Api::BeginQuorumEpoch, version: 1, correlation, request };
            requests.delivered(host, connection, Rc::new(asked));
        }
        for (correlation, waiting) in [(6, 2), (7, 1), (8, 0)] {
            requests.hear(host, connection, &Bytes::from(vec![0, 0, 0, correlation]));
            assert_eq!(requests.waiting(), waiting, "after answer {correlation}");
        }
    }
}
