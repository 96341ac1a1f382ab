//! Decodes the messages between replicas from their frames, for drivers that watch the wire.

use std::rc::Rc;

use bytes::Bytes;
use kafka_protocol::messages::FetchRequest;

use crate::ids::Endpoint;
use crate::node::wire::answers;
use crate::node::wire::names::Names;
use crate::node::wire::replica_fetch;
use crate::node::wire::translate::{self, Fetcher};
use crate::protocol::codec::RequestStart;
use crate::protocol::fields::Fields;
use crate::protocol::{Api, codec, schema};
use crate::raft::{Request, Response};

/// A request from one replica to another.
#[derive(Clone, Debug, PartialEq)]
pub struct PeerRequest {
    /// The request's API.
    pub api: Api,
    /// The request's version.
    pub version: i16,
    /// The correlation id, which the response repeats.
    pub correlation: i32,
    /// The decoded request.
    pub request: Request,
}

/// The content of a frame between replicas. A driver that has decoded the frame passes it on, so that the receiver need
/// not decode it again.
#[derive(Clone, Debug)]
pub enum DecodedFrame {
    /// The result of [`request`].
    Request(Rc<PeerRequest>),
    /// The result of [`answer`].
    Response(Rc<Response>),
}

/// The request of a replica in a frame; `None` for anything else, such as a consumer's Fetch.
pub fn request(frame: &Bytes, names: &Names) -> Option<PeerRequest> {
    let RequestStart { key, version, correlation } = RequestStart::parse(frame).ok()?;
    let api = Api::find(key)?;
    if !api.offer().serves(version) {
        return None;
    }
    let request = match api {
        Api::Fetch => match replica_fetch::read_request(frame, version, names) {
            Some(fetch) => Request::Fetch(fetch),
            None => replica_fetch_of(frame, version, names)?,
        },
        Api::Vote | Api::BeginQuorumEpoch | Api::EndQuorumEpoch => {
            translate::request(api, version, frame, names).ok()?.ok()?
        }
        _ => return None,
    };
    Some(PeerRequest { api, version, correlation, request })
}

fn replica_fetch_of(frame: &Bytes, version: i16, names: &Names) -> Option<Request> {
    let asked: FetchRequest = codec::decode_request(Api::Fetch, &schema::FETCH_REQUEST, version, frame).ok()?;
    let is_replica = translate::fetcher(&asked, version) == Fetcher::Replica;
    is_replica.then(|| translate::fetch(&asked, version, names).ok()).flatten()
}

/// The response to an observed request; `None` if the frame has another correlation id. Nearly all responses repeat the
/// endpoint of an earlier one, and share its host name.
pub(crate) fn answer(known: Option<&Endpoint>, frame: &Bytes, asked: &PeerRequest, names: &Names) -> Option<Response> {
    let mut fields = Fields { rest: frame };
    if fields.i32()? != asked.correlation {
        return None;
    }
    let (version, epoch) = (asked.version, translate::epoch_of(&asked.request));
    if asked.api == Api::Fetch
        && let Some(response) = replica_fetch::read_response(frame, fields, version, epoch, names, known)
    {
        return Some(response);
    }
    answers::answer(asked.api, version, frame.slice_ref(fields.rest), epoch, names).ok()
}
