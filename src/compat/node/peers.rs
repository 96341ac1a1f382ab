//! The connections that a node opens to other nodes: one for each destination, with one request at a time.

use bytes::Bytes;

use crate::compat::node::step::{Output, converted};
use crate::node::peer::listener_calls;
use crate::node::peer::peers::{self, Lane};
use crate::node::wire::names::Names;
use crate::node::wire::peer_request::DecodedFrame;
use crate::protocol::ConnectionId;
use crate::raft::{CallError, CallId, Destination, Request, Response};

pub use crate::node::peer::peers::Peers;
#[doc(hidden)]
pub use PeerResponse as Outcome;

/// A request to another node.
#[derive(Debug)]
pub enum Body {
    Replica(CallId, Request),
    /// About listeners.
    Listeners(listener_calls::ListenerRequest),
}

/// The outcome of a request.
#[derive(Debug)]
pub enum PeerResponse {
    /// Of a request from the replica.
    Replica(CallId, Result<Response, CallError>),
    /// Of a request about listeners.
    Listeners(Result<listener_calls::ListenerResponse, CallError>),
}

impl Peers {
    /// Sends a request, at once or as soon as its connection is ready.
    pub fn send(&mut self, to: Destination, body: Body, names: &Names, out: &mut Vec<Output>) -> Option<PeerResponse> {
        let body = match body {
            Body::Replica(call, request) => peers::Body::Replica(call, request),
            Body::Listeners(request) => peers::Body::Listeners(request),
        };
        PeerResponse::of(converted(out, |out| self.request(to, body, names, out))?)
    }

    /// Closes the connection for calls about listeners, if there is one.
    pub fn leave_listeners(&mut self, out: &mut Vec<Output>) {
        converted(out, |out| self.leave(Lane::Listeners, out));
    }

    /// A connection is open: asks for the supported versions.
    pub fn on_opened(&mut self, connection: ConnectionId, names: &Names, out: &mut Vec<Output>) {
        converted(out, |out| self.on_connected(connection, names, out));
    }

    /// A connection is lost, and with it the request that it carried or was opened for.
    pub fn on_closed(&mut self, connection: ConnectionId) -> Option<PeerResponse> {
        PeerResponse::of(self.on_lost(connection)?)
    }

    /// Handles a frame on a connection that this node opened.
    pub fn on_frame(
        &mut self,
        connection: ConnectionId,
        frame: Bytes,
        decoded: Option<DecodedFrame>,
        names: &Names,
        out: &mut Vec<Output>,
    ) -> Option<PeerResponse> {
        PeerResponse::of(converted(out, |out| self.receive(connection, frame, decoded, names, out))?)
    }
}

impl PeerResponse {
    fn of(response: peers::PeerResponse) -> Option<PeerResponse> {
        match response {
            peers::PeerResponse::Replica(call, result) => Some(PeerResponse::Replica(call, result)),
            peers::PeerResponse::Listeners(result) => Some(PeerResponse::Listeners(result)),
            _ => None,
        }
    }
}
