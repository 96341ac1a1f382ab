//! The types that a node and its request handlers exchange.
//!
//! `node::serve::api` passes a request with its [`Context`] to the file that handles the API. The result is
//! [`Handled`]. If the replica must be asked first, the [`OutgoingResponse`] follows later.

use bytes::Bytes;
use kafka_protocol::messages::{BrokerId, FetchResponse, ListOffsetsResponse, ProduceResponse};

use crate::ids::{Endpoint, Epoch, Listener, Offset, ReplicaId};
use crate::node::Config;
use crate::node::peer::listeners::Listeners;
use crate::node::repair::message::CopyRequest;
use crate::node::serve::times::TimeIndex;
use crate::node::wire::names::{LeaderAt, Names};
use crate::protocol::connection::Slot;
use crate::protocol::{Api, ConnectionId, Frame, codec, schema};
use crate::raft::step::Input;
use crate::raft::{Published, Replica};
use crate::record::DecodeError;
use crate::time::{Now, Timestamp};

/// The origin of a request, and what its response needs.
#[derive(Clone, Copy, Debug)]
pub struct Caller {
    /// The connection on which the request arrived.
    pub connection: ConnectionId,
    /// The position of its response among the responses of the connection.
    pub slot: Slot,
    /// The index of the listener on which the request arrived.
    pub listener: usize,
    /// The request's API.
    pub api: Api,
    /// The request's version, which the node supports.
    pub version: i16,
    /// The correlation id of the response.
    pub correlation: i32,
}

/// Everything that a request handler may read.
#[derive(Clone, Copy, Debug)]
pub struct Context<'a> {
    /// The current time.
    pub now: Now,
    /// The node's configuration.
    pub config: &'a Config,
    /// The cluster, topic and client names of this node.
    pub names: &'a Names,
    /// The node's replica.
    pub replica: &'a Replica,
    /// The known listeners of other nodes.
    pub listeners: &'a Listeners,
    /// The index for searches by timestamp.
    pub times: &'a TimeIndex,
    /// The origin of the request.
    pub caller: Caller,
}

/// An unfinished response, which waits for the replica's answer.
#[derive(Debug)]
pub enum PendingResponse {
    /// To a request of a peer.
    Raft,
    /// To a Produce. `place` is the position of our partition in the response. With `acks=0`, `is_silent` is set.
    Produce { response: ProduceResponse, place: PartitionPlace, is_silent: bool },
    /// To a Fetch of a consumer, with the position of our partition in the response.
    Fetch { response: FetchResponse, place: PartitionPlace },
    /// To a ListOffsets.
    ListOffsets(Listing),
}

/// How a request ends.
#[derive(Debug)]
pub enum OutgoingResponse {
    /// With this frame, and its error code for the metrics: that of the whole response or the first one in it, 0 for
    /// none.
    Frame(Frame, i16),
    /// As [`OutgoingResponse::Frame`], but the node closes the connection afterwards, unless other responses are due on it.
    /// Otherwise the client would repeat the request to the same node.
    Last(Frame, i16),
    /// Without a response, because none is expected.
    Silent,
    /// Without a response (`acks=0`), although there was an error. The node closes the connection, so that the client
    /// looks for the leader again. (Kafka: `KafkaApis.sendResponse` with `CloseConnectionResponse`.)
    Close,
    /// A Produce whose records are refused. The reason goes into the server's log.
    Refusal(Box<OutgoingResponse>, String),
}

/// The position of a partition in a request, and in its response.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct PartitionPlace {
    /// The index of the topic.
    pub topic: usize,
    /// The index of the partition within the topic.
    pub partition: usize,
}

/// A ListOffsets that is being answered.
#[derive(Debug)]
pub struct Listing {
    pub(super) response: ListOffsetsResponse,
    /// The position of `__cluster_metadata` in the response: the index of the topic, and that of the partition in it.
    pub(super) place: PartitionPlace,
    /// The leader epoch that the client names.
    pub(super) epoch: Option<Epoch>,
    pub(super) query: OffsetQuery,
    /// The high watermark when leadership was confirmed: a search ends there.
    pub(super) end: Offset,
}

/// The offset that the client asks for.
#[derive(Clone, Copy, Debug)]
pub(super) enum OffsetQuery {
    /// The end of the committed records.
    Latest,
    /// The first record with this timestamp or a later one.
    Since(Timestamp),
    /// The first record with the largest timestamp. The value is the largest one found so far.
    Newest(Option<Timestamp>),
}

impl OutgoingResponse {
    /// Adds the reason of the refusal, for the server's log.
    pub fn because(self, why: impl Into<String>) -> OutgoingResponse {
        OutgoingResponse::Refusal(Box::new(self), why.into())
    }
}

/// The state of a request after the first step.
#[derive(Debug)]
pub(crate) enum Handled {
    /// The request is answered.
    Reply(OutgoingResponse),
    /// The replica must answer this input first.
    Wait(PendingResponse, Input),
    /// A damaged peer asks for a copy, which the node reads without the replica.
    Copy(CopyRequest),
    /// The request is answered, and this voter has reported these listeners.
    Learned(OutgoingResponse, ReplicaId, Vec<Listener>),
}

impl Handled {
    /// A response with this error code.
    pub fn frame(frame: Frame, error: i16) -> Handled {
        Handled::Reply(OutgoingResponse::Frame(frame, error))
    }

    /// The result for `acks=0`. There is no response, so an error can only be signalled by closing the connection.
    pub fn silenced(self) -> Handled {
        match self {
            Handled::Reply(OutgoingResponse::Refusal(_, why)) => Handled::Reply(OutgoingResponse::Close.because(why)),
            Handled::Reply(_) => Handled::Reply(OutgoingResponse::Close),
            served => served,
        }
    }
}

impl Context<'_> {
    /// The endpoint at which a client can connect to a node: the node's listener with the name of the one on which the
    /// request arrived. `None` if the node has no such listener, or if that listener is unknown.
    pub fn endpoint_of(&self, published: &Published<'_>, id: ReplicaId) -> Option<Endpoint> {
        let listener = self.config.advertised.get(self.caller.listener)?;
        if id == self.config.raft.id {
            return self.quorum_endpoint_of(published, id);
        }
        let voter = published.voters.find(id);
        let (told, configured) = (self.listeners.of(id), voter.map(|voter| &voter.endpoints[..]));
        let mut known = told.into_iter().chain(configured).flatten();
        if let Some(same) = known.find(|at| at.name == listener.name) {
            return Some(same.endpoint.clone());
        }
        // Clients must reach the leader to write. If it has no such listener, or runs a version that cannot report its
        // listeners, they get the endpoint that its peers use.
        let is_without = told.is_some() || self.listeners.is_mute(id);
        let is_leader = published.leader == Some(id);
        (is_leader && is_without).then(|| self.quorum_endpoint_of(published, id)).flatten()
    }

    /// The endpoint at which a peer can connect to a replica.
    pub fn quorum_endpoint_of(&self, published: &Published<'_>, id: ReplicaId) -> Option<Endpoint> {
        quorum_endpoint(self.config, self.caller.listener, published, id)
    }

    /// The durably known leader with its endpoint, if both are known.
    pub fn leader_at(&self, published: &Published<'_>) -> Option<LeaderAt> {
        let id = published.leader?;
        self.endpoint_of(published, id).map(|endpoint| LeaderAt { id, endpoint })
    }

    /// Encodes a response to the caller.
    pub fn respond<T: kafka_protocol::protocol::Encodable>(&self, body: &T) -> Frame {
        codec::encode_response(self.caller.api, self.caller.version, self.caller.correlation, body)
    }

    /// Decodes the caller's request.
    pub fn decode<T: kafka_protocol::protocol::Decodable>(
        &self,
        shape: &schema::Shape,
        frame: &Bytes,
    ) -> Result<T, DecodeError> {
        codec::decode_request(self.caller.api, shape, self.caller.version, frame)
    }
}

/// The endpoint at which a peer can connect to a replica, for a request that arrived on the listener with this index.
pub(crate) fn quorum_endpoint(
    config: &Config,
    listener: usize,
    published: &Published<'_>,
    id: ReplicaId,
) -> Option<Endpoint> {
    // A leader that does not reach itself at its advertised address names the recorded one.
    let working =
        published.leader_endpoint.filter(|at| config.raft.listeners.first().is_some_and(|own| own.endpoint != **at));
    let working = working.filter(|_| listener == 0 && published.leader == Some(id));
    let listener = config.advertised.get(listener);
    if id == config.raft.id {
        return working.or(listener.map(|listener| &listener.endpoint)).cloned();
    }
    let voter = published.voters.find(id);
    let same = voter.and_then(|voter| voter.endpoints.iter().find(|at| listener.is_some_and(|l| l.name == at.name)));
    let any = voter.and_then(|voter| voter.endpoints.first());
    let known = same.or(any).map(|at| &at.endpoint);
    known.or_else(|| published.leader_endpoint.filter(|_| published.leader == Some(id))).cloned()
}

/// The leader's id on the wire, −1 if there is none.
pub fn leader_id(published: &Published<'_>) -> BrokerId {
    BrokerId(published.leader.map_or(-1, ReplicaId::as_i32))
}
