//! One connection: it opens, negotiates versions, and carries requests whose answers arrive in the same order.
//!
//! **Invariants**: only ApiVersions is sent before the versions are agreed; every request has a deadline; an answer is
//! accepted only for the oldest request, by its correlation id. Any other answer is malformed, and the session closes
//! the connection: after a wrong answer, later answers cannot be matched to their requests.

use std::collections::VecDeque;

use bytes::Bytes;
use kafka_protocol::protocol::StrBytes;

use crate::client::codec::Malformed;
use crate::client::message::{Request, Response};
use crate::client::snapshots::LogStart;
use crate::client::{OperationId, Output};
use crate::ids::Endpoint;
use crate::protocol::versions::highest_common;
use crate::protocol::{Api, ConnectionId, Software, errors};
use crate::time::Instant;

/// The purpose of a request.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum RequestPurpose {
    /// To agree on versions.
    Negotiation,
    /// To find the leader.
    Refresh,
    /// To get a producer id.
    Identity,
    /// To carry out this operation.
    Operation(OperationId),
}

/// A response, with the purpose of its request.
#[derive(Debug)]
pub(crate) struct Answer {
    pub call: RequestPurpose,
    pub response: Response,
    /// The start of the log, if the response refuses a Fetch with OFFSET_OUT_OF_RANGE and names it.
    pub log_start: Option<LogStart>,
}

/// The client id and the correlation ids, which are shared by all connections of a client so that no id repeats.
#[derive(Clone, Debug)]
pub struct ClientIdentity {
    client_id: StrBytes,
    correlation: i32,
}

impl ClientIdentity {
    /// Numbers its requests from `first` on.
    pub fn new(client_id: &str, first: i32) -> ClientIdentity {
        assert!(first >= 0, "correlation ids are not negative");
        ClientIdentity { client_id: StrBytes::from_string(client_id.to_owned()), correlation: first }
    }

    fn next_correlation(&mut self) -> i32 {
        let id = self.correlation;
        self.correlation = id.checked_add(1).unwrap_or(0);
        id
    }
}

/// A requested connection.
#[derive(Clone, Debug)]
pub struct Link {
    id: ConnectionId,
    endpoint: Endpoint,
    stage: Stage,
    outstanding: VecDeque<Outstanding>,
}

#[derive(Clone, Debug)]
enum Stage {
    /// The driver is connecting, and has until this time.
    Opening { until: Instant },
    /// ApiVersions was sent in this version.
    Negotiating { version: i16 },
    /// The agreed version of each API, in the order of [`Api::OF_SESSIONS`], and the broker's software.
    Ready { versions: [i16; Api::OF_SESSIONS.len()], software: Software },
}

#[derive(Clone, Debug)]
struct Outstanding {
    correlation: i32,
    call: RequestPurpose,
    api: Api,
    version: i16,
    deadline: Instant,
}

impl Link {
    /// Asks the driver to open a connection.
    pub fn connect(id: ConnectionId, endpoint: Endpoint, until: Instant, out: &mut Vec<Output>) -> Link {
        out.push(Output::Connect { connection: id, endpoint: endpoint.clone() });
        Link { id, endpoint, stage: Stage::Opening { until }, outstanding: VecDeque::new() }
    }

    /// The endpoint at the other end.
    pub fn endpoint(&self) -> &Endpoint {
        &self.endpoint
    }

    /// Whether requests may be sent.
    pub fn is_ready(&self) -> bool {
        matches!(self.stage, Stage::Ready { .. })
    }

    /// The broker's software. Unknown software counts as Kafka.
    pub fn software(&self) -> Software {
        match self.stage {
            Stage::Ready { software, .. } => software,
            Stage::Opening { .. } | Stage::Negotiating { .. } => Software::Kafka,
        }
    }

    /// The time at which the connection must be closed if no answer arrives.
    pub fn deadline(&self) -> Option<Instant> {
        match self.stage {
            Stage::Opening { until } => Some(until),
            Stage::Negotiating { .. } | Stage::Ready { .. } => {
                self.outstanding.iter().map(|request| request.deadline).min()
            }
        }
    }

    /// The purpose of the request that the next answer belongs to.
    pub fn oldest(&self) -> Option<RequestPurpose> {
        self.outstanding.front().map(|request| request.call)
    }

    /// The unanswered requests, oldest first.
    pub fn into_outstanding(self) -> impl Iterator<Item = RequestPurpose> {
        self.outstanding.into_iter().map(|request| request.call)
    }

    /// The connection is open: starts to negotiate versions, with the newest version of ApiVersions that we know.
    pub fn on_opened(&mut self, identity: &mut ClientIdentity, deadline: Instant, out: &mut Vec<Output>) {
        if matches!(self.stage, Stage::Opening { .. }) {
            self.negotiate(Api::ApiVersions.spoken().1, identity, deadline, out);
        }
    }

    /// Sends a request; the link must be ready.
    pub(crate) fn request(
        &mut self,
        call: RequestPurpose,
        request: &Request,
        identity: &mut ClientIdentity,
        deadline: Instant,
        out: &mut Vec<Output>,
    ) {
        let version = self.version_of(request.api());
        self.transmit(call, request, version, identity, deadline, out);
    }

    fn version_of(&self, api: Api) -> i16 {
        if api == Api::FetchSnapshot {
            return api.spoken().1;
        }
        let Stage::Ready { versions, .. } = self.stage else { panic!("requests wait until versions are agreed") };
        let index = Api::OF_SESSIONS.iter().position(|&known| known == api);
        versions[index.expect("invariant: sessions send requests of these APIs")]
    }

    /// Takes a frame. Returns the answer to a request, but handles answers about versions itself.
    pub(crate) fn receive(
        &mut self,
        frame: &Bytes,
        identity: &mut ClientIdentity,
        deadline: Instant,
        out: &mut Vec<Output>,
    ) -> Result<Option<Answer>, Malformed> {
        let unasked = || Malformed { api: Api::ApiVersions, what: "no request is unanswered".to_owned() };
        let asked = self.outstanding.pop_front().ok_or_else(unasked)?;
        let malformed = |what| Malformed { api: asked.api, what };
        let decoded = Response::parse(asked.api, asked.version, frame);
        let answer = decoded.and_then(|(found, response)| {
            let expected = asked.correlation;
            let what = || format!("expected correlation id {expected}, found {found}");
            (found == expected).then_some(response).ok_or_else(|| malformed(what()))
        });
        match answer {
            Ok(Response::ApiVersions { error, apis, software }) => {
                self.on_versions(software, error, &apis, identity, deadline, out)?;
                Ok(None)
            }
            Ok(response) => {
                let is_outside = matches!(response, Response::Fetch { error: errors::OFFSET_OUT_OF_RANGE, .. });
                let log_start = is_outside.then(|| LogStart::parse(asked.version, frame)).flatten();
                Ok(Some(Answer { call: asked.call, response, log_start }))
            }
            // The request is still unanswered, and the owner that closes the link must see it.
            Err(malformed) => {
                self.outstanding.push_front(asked);
                Err(malformed)
            }
        }
    }

    fn on_versions(
        &mut self,
        software: Software,
        error: i16,
        apis: &[(i16, i16, i16)],
        identity: &mut ClientIdentity,
        deadline: Instant,
        out: &mut Vec<Output>,
    ) -> Result<(), Malformed> {
        let Stage::Negotiating { version } = self.stage else {
            return Err(Malformed { api: Api::ApiVersions, what: "versions are agreed already".to_owned() });
        };
        // KIP-511: the refusal lists the versions of ApiVersions itself, or nothing, which means version 0.
        if error == errors::UNSUPPORTED_VERSION && version > 0 {
            let known = apis.iter().find(|(key, ..)| *key == Api::ApiVersions.key()).map_or(0, |&(.., most)| most);
            self.negotiate(known.clamp(0, version - 1), identity, deadline, out);
            return Ok(());
        }
        if error != 0 {
            return Err(Malformed { api: Api::ApiVersions, what: errors::describe(error) });
        }
        let mut versions = [0; Api::OF_SESSIONS.len()];
        for (agreed, api) in versions.iter_mut().zip(Api::OF_SESSIONS) {
            *agreed = common_version(api, apis)?;
        }
        self.stage = Stage::Ready { versions, software };
        Ok(())
    }

    fn negotiate(&mut self, version: i16, identity: &mut ClientIdentity, deadline: Instant, out: &mut Vec<Output>) {
        self.stage = Stage::Negotiating { version };
        self.transmit(RequestPurpose::Negotiation, &Request::ApiVersions, version, identity, deadline, out);
    }

    fn transmit(
        &mut self,
        call: RequestPurpose,
        request: &Request,
        version: i16,
        identity: &mut ClientIdentity,
        deadline: Instant,
        out: &mut Vec<Output>,
    ) {
        let (api, correlation) = (request.api(), identity.next_correlation());
        let frame = request.encode(version, correlation, &identity.client_id);
        out.push(Output::Frame { connection: self.id, frame });
        if request.is_answered() {
            self.outstanding.push_back(Outstanding { correlation, call, api, version, deadline });
        }
    }
}

/// The newest version that both sides support.
fn common_version(api: Api, theirs: &[(i16, i16, i16)]) -> Result<i16, Malformed> {
    let (least, most) = api.spoken();
    let listed = theirs.iter().find(|(key, ..)| *key == api.key());
    let Some(&(_, their_least, their_most)) = listed else {
        return Err(Malformed { api, what: "the broker does not serve this API".to_owned() });
    };
    highest_common((least, most), (their_least, their_most)).ok_or_else(|| {
        let what = format!("no common version: we speak {least} to {most}, the broker {their_least} to {their_most}");
        Malformed { api, what }
    })
}
