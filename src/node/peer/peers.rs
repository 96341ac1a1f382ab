//! The connections that this node opens to other nodes: one for each destination, with one request at a time.
//!
//! The replica emits `Send`. This file finds or opens the connection, negotiates versions, and returns the outcome to
//! the replica as a `Response`. If a destination has not answered the previous request, the new one replaces it, and
//! the connection of the old one is closed. So a Vote never waits behind a parked Fetch, and R10 can compare
//! connections.
//!
//! Requests about listeners (`node::peer::listeners`) have their own connection to the leader, because the replica's
//! connection nearly always carries a parked Fetch. So do changes of voters, and each probe.
//!
//! A name may have several addresses, and the driver takes the next one for each new connection. So a connection is closed when an
//! answer shows that it leads to the wrong node, and a bootstrap server gets a new one for each request. A connection that has
//! reached the wanted node is kept.
//!
//! **Invariants**
//! - A connection carries at most one unanswered request.
//! - Correlation ids ascend from a number that is drawn at each start, so a late response to an earlier incarnation
//!   matches no request.

use std::rc::Rc;

use bytes::{Buf, Bytes};
use kafka_protocol::messages::{ApiKey, ApiVersionsRequest, ApiVersionsResponse};
use kafka_protocol::protocol::StrBytes;

use crate::ids::{Endpoint, ReplicaId, ReplicaKey};
use crate::log::LogIdentity;
use crate::node::output::{Output, Purpose};
use crate::node::peer::listener_calls;
use crate::node::repair::message::{CopyRequest, CopyResponse};
use crate::node::wire::names::Names;
use crate::node::wire::peer_request::DecodedFrame;
use crate::node::wire::translate;
use crate::node::wire::{answers, copy, fetch_snapshot, log_tag, voter_changes};
use crate::protocol::connection::{Common, Outbound};
use crate::protocol::errors::UNSUPPORTED_VERSION;
use crate::protocol::{Api, ConnectionId, Frame, codec, schema};
use crate::raft::message::{
    ChangeOutcome, FetchSnapshotRequest, FetchSnapshotResponse, ProbeAnswer, ResponseBody, VoterChange,
};
use crate::raft::{CallError, CallId, Destination, ErrorCode, Request, Response};
use crate::record::DecodeError;

/// A request to another node.
#[derive(Debug)]
pub(crate) enum Body {
    /// A Vote, BeginQuorumEpoch, EndQuorumEpoch or Fetch of the replica.
    Replica(CallId, Request),
    /// A FetchSnapshot of the replica.
    Snapshot(CallId, FetchSnapshotRequest),
    /// A request of the replica that asks which node answers at an address.
    Probe(CallId, Request),
    /// A change of voters, for the leader.
    Change(VoterChange),
    /// About listeners.
    Listeners(listener_calls::ListenerRequest),
    /// For the copy of a damaged batch.
    Copy(CopyRequest),
}

/// The outcome of a request, with one variant for each of [`Body`].
#[derive(Debug)]
pub(crate) enum PeerResponse {
    Replica(CallId, Result<Response, CallError>),
    Snapshot(CallId, Box<Result<FetchSnapshotResponse, CallError>>),
    Probed(CallId, Box<Result<ProbeAnswer, CallError>>),
    Changed(Result<ChangeOutcome, CallError>),
    Listeners(Result<listener_calls::ListenerResponse, CallError>),
    Copy(Box<Result<CopyResponse, CallError>>),
}

/// The purpose of a connection. The replica has one to each peer, and one for each probe. A repair has one to the peer that it
/// asks. The others lead to the leader.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum Lane {
    Replica,
    Probe(CallId),
    Listeners,
    Changes,
    Repair,
}

/// The destinations that this node has sent requests to, with their connections.
#[derive(Debug)]
pub struct Peers {
    peers: Vec<Peer>,
    next_connection: ConnectionId,
    correlation: i32,
    /// The last ApiVersions response with its version and its result. Nearly all connections get the same one.
    negotiated: Option<(i16, Bytes, Common)>,
    /// Whether a peer has offered a request that only Kafka's controllers serve.
    has_met_kafka: bool,
    /// The range of `kraft.version` that this node reports with its listeners.
    pub(crate) kraft_versions: (i16, i16),
    /// The identity of the log, which the replica's requests carry.
    pub(crate) log: Option<LogIdentity>,
}

#[derive(Debug)]
struct Peer {
    to: Destination,
    lane: Lane,
    link: Option<(ConnectionId, Outbound)>,
    call: Option<Call>,
}

#[derive(Debug)]
struct Call {
    body: Body,
    /// The version and the correlation id, once the request is sent.
    sent: Option<(i16, i32)>,
}

impl Peers {
    /// No connections yet. `correlation` is random, so that two incarnations do not use the same numbers.
    pub fn new(correlation: i32) -> Peers {
        Peers {
            peers: Vec::new(),
            next_connection: ConnectionId::FIRST_OUTBOUND,
            correlation,
            negotiated: None,
            has_met_kafka: false,
            kraft_versions: (0, 0),
            log: None,
        }
    }

    /// Sends a request, at once or as soon as its connection is ready.
    pub(crate) fn request(
        &mut self,
        to: Destination,
        body: Body,
        names: &Names,
        out: &mut Vec<Output>,
    ) -> Option<PeerResponse> {
        let index = self.find_or_add(&to, body.lane());
        let peer = &mut self.peers[index];
        // A connection that was opened for an earlier request, and is not ready since then, may never be.
        let is_superseding = peer.call.is_some();
        let is_replaced = |state: &Outbound| is_superseding || !matches!(state, Outbound::Ready(_));
        if let Some((connection, _)) =
            peer.link.take_if(|(_, state)| is_replaced(state) || peer.to.endpoint != to.endpoint)
        {
            out.push(Output::Close { connection });
        }
        (peer.to, peer.lane) = (to, body.lane());
        peer.call = Some(Call { body, sent: None });
        match peer.link {
            None => {
                let connection = self.next_connection;
                self.next_connection = ConnectionId(connection.0 + 1);
                peer.link = Some((connection, Outbound::Connecting));
                let purpose = match (peer.lane, peer.to.replica) {
                    (Lane::Probe(_), _) => Purpose::Probe,
                    (Lane::Repair, _) => Purpose::Repair,
                    (_, Some(key)) => Purpose::Replica(key.id),
                    (_, None) => Purpose::Bootstrap,
                };
                out.push(Output::Connect { connection, endpoint: peer.to.endpoint.clone(), purpose });
                None
            }
            Some((connection, Outbound::Ready(common))) => self.dispatch(index, connection, common, names, out),
            Some(_) => None,
        }
    }

    /// Drops requests that still wait for a connection although the replica no longer awaits them. Their content was
    /// true when the replica emitted them, but may be wrong by the time they would leave.
    pub fn forget_unsent(&mut self, is_awaited: impl Fn(CallId) -> bool) {
        for peer in &mut self.peers {
            peer.call.take_if(|call| call.sent.is_none() && call.body.id().is_some_and(|id| !is_awaited(id)));
        }
    }

    /// The change of voters that still waits for its connection.
    pub(crate) fn unsent_change(&self) -> Option<&VoterChange> {
        self.peers.iter().find_map(|peer| match &peer.call {
            Some(Call { body: Body::Change(change), sent: None }) => Some(change),
            _ => None,
        })
    }

    /// Closes the connection to the leader that has this purpose, if there is one.
    pub(crate) fn leave(&mut self, lane: Lane, out: &mut Vec<Output>) {
        let Some(peer) = self.peers.iter_mut().find(|peer| peer.lane == lane) else { return };
        peer.close(out);
    }

    /// Closes the connections of probes and to bootstrap servers, unless the replica awaits an answer there.
    pub(crate) fn close_unused(&mut self, is_awaited: impl Fn(CallId) -> bool, out: &mut Vec<Output>) {
        let is_bootstrap = |peer: &Peer| peer.lane == Lane::Replica && peer.to.replica.is_none();
        for peer in self.peers.iter_mut().filter(|peer| matches!(peer.lane, Lane::Probe(_)) || is_bootstrap(peer)) {
            if !peer.call.as_ref().and_then(|call| call.body.id()).is_some_and(&is_awaited) {
                peer.close(out);
            }
        }
    }

    /// A connection is open: asks for the supported versions.
    pub(crate) fn on_connected(&mut self, connection: ConnectionId, names: &Names, out: &mut Vec<Output>) {
        let Some(index) = self.carrier(connection) else { return };
        self.negotiate(index, connection, API_VERSIONS_VERSION, names, out);
    }

    /// A connection is lost, and with it the request that it carried or was opened for.
    pub(crate) fn on_lost(&mut self, connection: ConnectionId) -> Option<PeerResponse> {
        let index = self.carrier(connection)?;
        self.fail(index)
    }

    /// Handles a frame on a connection that this node opened. An unexpected or malformed frame closes the connection.
    pub(crate) fn receive(
        &mut self,
        connection: ConnectionId,
        frame: Bytes,
        decoded: Option<DecodedFrame>,
        names: &Names,
        out: &mut Vec<Output>,
    ) -> Option<PeerResponse> {
        let index = self.carrier(connection)?;
        let (_, state) = self.peers[index].link.as_ref()?;
        let understood = match *state {
            Outbound::Connecting => None,
            Outbound::Negotiating { version, correlation } => after_correlation(frame, correlation)
                .and_then(|rest| self.on_versions(index, connection, version, rest, names, out)),
            Outbound::Ready(common) => self.on_answer(index, common, frame, decoded, names).map(Some),
        };
        if let Some(Some(PeerResponse::Replica(_, Ok(response)))) = &understood {
            out.extend(complaint(&self.peers[index].to.endpoint, names, response.error));
            self.identify(index, response, out);
        }
        if let Some(Some(PeerResponse::Probed(_, answer))) = &understood
            && let Ok(ProbeAnswer { response, .. }) = &**answer
        {
            self.adopt_probe(index, connection, response, out);
        }
        understood.unwrap_or_else(|| {
            out.push(Output::Close { connection });
            self.fail(index)
        })
    }

    /// Closes a connection whose response is that of another node than the wanted one. If a bootstrap server serves a Fetch, its
    /// connection becomes the leader's: a new one to the same name may lead to another node.
    fn identify(&mut self, index: usize, response: &Response, out: &mut Vec<Output>) {
        match (response.error, &response.body) {
            // A node refuses a Vote with INVALID_REQUEST if it is the candidate itself.
            (ErrorCode::InvalidVoterKey | ErrorCode::InconsistentClusterId, _)
            | (ErrorCode::InvalidRequest, ResponseBody::Vote { .. }) => self.peers[index].close(out),
            (ErrorCode::None, ResponseBody::Fetch(_)) if self.peers[index].to.replica.is_none() => {
                let Some(leader) = response.leader else { return };
                self.close_to(leader, out);
                self.peers[index].to.replica = Some(ReplicaKey::of(leader));
            }
            _ => {}
        }
    }

    /// Gives the replica the connection on which its search has found a voter. New connections to a name compete with the further
    /// probes for its addresses, and may never get this one: see the script `a_found_voter_is_asked_on_the_same_connection`.
    fn adopt_probe(&mut self, index: usize, connection: ConnectionId, response: &Response, out: &mut Vec<Output>) {
        let has_found = matches!((response.error, &response.body), (ErrorCode::None, ResponseBody::Vote { .. }));
        let Some(voter) = self.peers[index].to.replica.filter(|_| has_found) else { return };
        self.close_to(voter.id, out);
        self.peers[index].lane = Lane::Replica;
        out.push(Output::Adopted { connection, replica: voter.id });
    }

    /// Closes the replica's connection to this node.
    fn close_to(&mut self, id: ReplicaId, out: &mut Vec<Output>) {
        let is_to = |peer: &&mut Peer| peer.lane == Lane::Replica && peer.to.replica.is_some_and(|key| key.id == id);
        self.peers.iter_mut().filter(is_to).for_each(|peer| peer.close(out));
    }

    /// Whether a peer was one of Kafka's controllers.
    pub fn has_met_kafka(&self) -> bool {
        self.has_met_kafka
    }

    /// Handles the response to an ApiVersions of this version. `rest` begins after the correlation id. `None` if it is
    /// malformed, or has an error that no other version avoids.
    fn on_versions(
        &mut self,
        index: usize,
        connection: ConnectionId,
        version: i16,
        rest: Bytes,
        names: &Names,
        out: &mut Vec<Output>,
    ) -> Option<Option<PeerResponse>> {
        let common = match &self.negotiated {
            Some((same, response, common)) if *same == version && *response == rest => *common,
            _ => {
                let (shape, response) = (&schema::API_VERSIONS_RESPONSE, Bytes::copy_from_slice(&rest));
                let theirs: ApiVersionsResponse =
                    codec::decode_response(Api::ApiVersions, shape, version, rest).ok()?;
                self.has_met_kafka |=
                    theirs.api_keys.iter().any(|api| api.api_key == ApiKey::BrokerRegistration as i16);
                match theirs.error_code {
                    0 => self.negotiated.insert((version, response, Common::of(&theirs))).2,
                    UNSUPPORTED_VERSION if version > 0 => {
                        let range = theirs.api_keys.iter().find(|range| range.api_key == Api::ApiVersions.key());
                        let lower = range.map_or(0, |range| range.max_version).clamp(0, version - 1);
                        self.negotiate(index, connection, lower, names, out);
                        return Some(None);
                    }
                    _ => return None,
                }
            }
        };
        self.peers[index].link = Some((connection, Outbound::Ready(common)));
        let is_waiting = self.peers[index].call.is_some();
        Some(is_waiting.then(|| self.dispatch(index, connection, common, names, out)).flatten())
    }

    /// Handles the response to the current request. `None` if the frame is no such response.
    fn on_answer(
        &mut self,
        index: usize,
        common: Common,
        frame: Bytes,
        decoded: Option<DecodedFrame>,
        names: &Names,
    ) -> Option<PeerResponse> {
        let peer = &mut self.peers[index];
        let call = peer.call.as_ref()?;
        let (version, correlation) = call.sent?;
        let rest = after_correlation(frame, correlation)?;
        let outcome = match (&call.body, decoded) {
            (Body::Replica(id, _), Some(DecodedFrame::Response(response))) => {
                PeerResponse::Replica(*id, Ok(Rc::unwrap_or_clone(response)))
            }
            (body, _) => body.answered(common, version, rest, names).ok()?,
        };
        peer.call = None;
        Some(outcome)
    }

    fn negotiate(
        &mut self,
        index: usize,
        connection: ConnectionId,
        version: i16,
        names: &Names,
        out: &mut Vec<Output>,
    ) {
        let correlation = self.next_correlation();
        let body = match version {
            ..=2 => ApiVersionsRequest::default(),
            _ => ApiVersionsRequest::default()
                .with_client_software_name(StrBytes::from_static_str(env!("CARGO_PKG_NAME")))
                .with_client_software_version(StrBytes::from_static_str(env!("CARGO_PKG_VERSION")))
                .with_unknown_tagged_fields(names.address.as_ref().map(copy::address_field).unwrap_or_default()),
        };
        let frame = codec::encode_request(Api::ApiVersions, version, correlation, &names.client, &body);
        self.peers[index].link = Some((connection, Outbound::Negotiating { version, correlation }));
        out.push(Output::Frame { connection, frame });
    }

    /// Sends the waiting request, or reports that no common version can express it.
    fn dispatch(
        &mut self,
        index: usize,
        connection: ConnectionId,
        common: Common,
        names: &Names,
        out: &mut Vec<Output>,
    ) -> Option<PeerResponse> {
        let correlation = self.next_correlation();
        let peer = &mut self.peers[index];
        let call = peer.call.as_mut().expect("invariant: only a waiting call is dispatched");
        match call.body.encode(common, correlation, self.kraft_versions, names) {
            Some((version, frame)) => {
                call.sent = Some((version, correlation));
                let is_of_replica = matches!(call.body, Body::Replica(..) | Body::Probe(..));
                let frame = log_tag::add(frame, self.log.filter(|_| is_of_replica));
                out.push(Output::Frame { connection, frame });
                None
            }
            None => {
                let call = peer.call.take().expect("invariant: the call was there a moment ago");
                Some(call.body.failed(CallError::Unsupported))
            }
        }
    }

    /// Forgets the connection. Its current request fails.
    fn fail(&mut self, index: usize) -> Option<PeerResponse> {
        let peer = &mut self.peers[index];
        peer.link = None;
        peer.call.take().map(|call| call.body.failed(CallError::Disconnected))
    }

    fn carrier(&self, connection: ConnectionId) -> Option<usize> {
        self.peers.iter().position(|peer| peer.link.as_ref().is_some_and(|(link, _)| *link == connection))
    }

    /// Replicas are identified by their id, whatever their address, and bootstrap servers by their address. A probe takes over the
    /// connection of an answered one, to reach the same node. The other lanes have one connection each.
    fn find_or_add(&mut self, to: &Destination, lane: Lane) -> usize {
        self.peers.retain(|peer| peer.link.is_some());
        let known = self.peers.iter().position(|peer| match (peer.to.replica, to.replica) {
            _ if matches!((peer.lane, lane), (Lane::Probe(_), Lane::Probe(_))) => {
                peer.call.is_none() && peer.to.endpoint == to.endpoint
            }
            _ if peer.lane != Lane::Replica || lane != Lane::Replica => peer.lane == lane,
            (Some(known), Some(wanted)) => known.id == wanted.id,
            _ => peer.to == *to,
        });
        known.unwrap_or_else(|| {
            self.peers.push(Peer { to: to.clone(), lane, link: None, call: None });
            self.peers.len() - 1
        })
    }

    fn next_correlation(&mut self) -> i32 {
        self.correlation = self.correlation.wrapping_add(1) & i32::MAX;
        self.correlation
    }
}

impl Peer {
    /// Closes the connection, and drops its request.
    fn close(&mut self, out: &mut Vec<Output>) {
        self.call = None;
        if let Some((connection, _)) = self.link.take() {
            out.push(Output::Close { connection });
        }
    }
}

impl Body {
    /// The id that the replica has given the request, if it is the replica's.
    fn id(&self) -> Option<CallId> {
        match self {
            Body::Replica(id, _) | Body::Snapshot(id, _) | Body::Probe(id, _) => Some(*id),
            Body::Change(_) | Body::Listeners(_) | Body::Copy(_) => None,
        }
    }

    fn lane(&self) -> Lane {
        match self {
            Body::Listeners(_) => Lane::Listeners,
            Body::Change(_) => Lane::Changes,
            Body::Copy(_) => Lane::Repair,
            Body::Replica(..) | Body::Snapshot(..) => Lane::Replica,
            Body::Probe(id, _) => Lane::Probe(*id),
        }
    }

    /// The request as a frame, with its version; `None` if no common version can express it.
    fn encode(&self, common: Common, correlation: i32, offered: (i16, i16), names: &Names) -> Option<(i16, Frame)> {
        match self {
            Body::Replica(_, request) | Body::Probe(_, request) => {
                let version = common.version(translate::api_of(request))?;
                Some((version, translate::call(request, version, correlation, names)?))
            }
            Body::Listeners(call) => {
                let version = common.version(call.api())?;
                Some((version, call.encode(version, correlation, offered, names)))
            }
            Body::Change(change) => {
                let version = common.version(voter_changes::api_of(change)?)?;
                Some((version, voter_changes::write_request(change, version, correlation, names)?))
            }
            Body::Copy(request) => {
                let version = common.version(Api::Fetch)?;
                Some((version, copy::write_request(request, version, correlation, names)?))
            }
            Body::Snapshot(_, request) => {
                let version = common.version(Api::FetchSnapshot)?;
                Some((version, fetch_snapshot::write_request(request, version, correlation, names)))
            }
        }
    }

    fn failed(self, error: CallError) -> PeerResponse {
        match self {
            Body::Replica(id, _) => PeerResponse::Replica(id, Err(error)),
            Body::Listeners(_) => PeerResponse::Listeners(Err(error)),
            Body::Snapshot(id, _) => PeerResponse::Snapshot(id, Box::new(Err(error))),
            Body::Probe(id, _) => PeerResponse::Probed(id, Box::new(Err(error))),
            Body::Change(_) => PeerResponse::Changed(Err(error)),
            Body::Copy(_) => PeerResponse::Copy(Box::new(Err(error))),
        }
    }

    /// Decodes the response. `rest` begins after the correlation id.
    fn answered(&self, common: Common, version: i16, rest: Bytes, names: &Names) -> Result<PeerResponse, DecodeError> {
        let response_to = |request, rest| {
            answers::answer(translate::api_of(request), version, rest, translate::epoch_of(request), names)
        };
        Ok(match self {
            Body::Replica(id, request) => PeerResponse::Replica(*id, Ok(response_to(request, rest)?)),
            Body::Snapshot(id, asked) => {
                let response = fetch_snapshot::read_response(rest, version, asked.epoch.unwrap_or_default(), names)?;
                PeerResponse::Snapshot(*id, Box::new(Ok(response)))
            }
            Body::Probe(id, request) => {
                let answer =
                    ProbeAnswer { kraft_versions: common.kraft_versions, response: response_to(request, rest)? };
                PeerResponse::Probed(*id, Box::new(Ok(answer)))
            }
            Body::Change(change) => {
                let api = voter_changes::api_of(change).expect("invariant: a change that was sent has an API");
                PeerResponse::Changed(Ok(voter_changes::read_response(api, version, rest)?))
            }
            Body::Copy(asked) => {
                PeerResponse::Copy(Box::new(Ok(copy::read_response(rest, version, asked.epoch, names)?)))
            }
            Body::Listeners(call) => PeerResponse::Listeners(Ok(call.read(version, rest)?)),
        })
    }
}

/// The first version to try. Voters that ask each other for supported features need version 4.
const API_VERSIONS_VERSION: i16 = 4;

/// The log line for an error that does not go away by itself. The node repeats its request for ever, and only this line
/// says why it gets no records.
fn complaint(peer: &Endpoint, names: &Names, error: ErrorCode) -> Option<Output> {
    let (about, line) = match error {
        ErrorCode::InconsistentClusterId => {
            let line = format!(
                "{peer} belongs to another cluster than this node ({}): the cluster ids differ, or the logs began apart. One of \
                 the two nodes has a wrong address, cluster.id or log directory",
                &*names.cluster
            );
            ("refused by peers", line)
        }
        ErrorCode::OffsetOutOfRange => {
            let line = format!(
                "the log of {peer} begins above this node's end, and it offers no snapshot. So its log must be copied by hand"
            );
            ("log start", line)
        }
        _ => return None,
    };
    Some(Output::Complaint { about, line })
}

fn after_correlation(mut frame: Bytes, expected: i32) -> Option<Bytes> {
    (frame.try_get_i32().ok()? == expected).then_some(frame)
}
