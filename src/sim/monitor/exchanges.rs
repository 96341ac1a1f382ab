//! Follows the requests that nodes and clients repeat, and the answers that they get.
//!
//! After a violation, the recent ones enter the trace, so that a report can name the repeated ones. The reason for a refused vote
//! comes from the voter's state at the time of its answer. All of this runs only if the run is recorded.

use std::collections::{BTreeMap, VecDeque};
use std::time::Duration;

use bytes::Bytes;

use crate::check::Evidence;
use crate::check::step::{ClientRequest, ResponseFrame};
use crate::history::availability::parts::RefusalReason;
use crate::protocol::ConnectionId;
use crate::protocol::codec::RequestStart;
use crate::protocol::{Api, errors};
use crate::raft::message::{ErrorCode, ResponseBody};
use crate::sim::HostId;
use crate::sim::monitor::client_frames::{self, ToClient};
use crate::sim::monitor::contents;
use crate::sim::monitor::peer_requests::{PeerMessage, describe_answer};
use crate::sim::monitor::quorum::{Ballot, log_of};
use crate::sim::monitor::{ClusterView, Monitor};
use crate::time::Instant;
use crate::trace::Place;
use crate::trace::event::Message;
use crate::trace::states::{Purpose, Wait};

/// The requests of the running processes.
#[derive(Debug, Default)]
pub(crate) struct Exchanges(BTreeMap<Route, Exchange>);

/// Requests of one kind from one host to another.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub(crate) struct Route {
    pub from: HostId,
    /// `None` if no node listens at the address.
    pub to: Option<HostId>,
    pub purpose: Purpose,
    /// The name of the API, the kind of a label, or the address of a connection.
    pub name: String,
}

#[derive(Debug, Default)]
struct Exchange {
    /// The last requests, the newest first.
    sent: VecDeque<Sent>,
    text: String,
    ballot: Option<Ballot>,
    /// The last answer, with its time.
    answer: Option<(Instant, Answer)>,
}

#[derive(Clone, Copy, Debug)]
struct Sent {
    at: Instant,
    /// `None` unless the request is one of Kafka's protocol.
    start: Option<RequestStart>,
    of_client: Option<ClientRequest>,
    /// The network's number. The examiner uses one correlation id on several connections at once.
    connection: Option<u32>,
}

#[derive(Debug)]
pub(crate) enum Answer {
    /// A client has got what it asked for, so it does not wait.
    Served,
    /// The rest of a sentence about the receiver.
    Reaction(String),
}

impl Exchanges {
    /// A request leaves.
    pub fn on_request(&mut self, route: Route, now: Instant, text: &str, ballot: Option<Ballot>) {
        self.enter(route, Sent { at: now, start: None, of_client: None, connection: None }, text, ballot);
    }

    /// The receiver answers a request.
    pub fn on_answer(&mut self, route: &Route, now: Instant, answer: Answer) {
        if let Some(exchange) = self.0.get_mut(route) {
            exchange.answer = Some((now, answer));
        }
    }

    /// A connection is up, so the attempts to make it are over.
    pub fn on_connected(&mut self, from: HostId, to: HostId) {
        self.0.retain(|route, _| (route.from, route.to, route.purpose) != (from, Some(to), Purpose::Connection));
    }

    /// Forgets the requests of a process that has ended.
    pub fn forget(&mut self, host: HostId) {
        self.0.retain(|route, _| route.from != host);
    }

    fn enter(&mut self, route: Route, sent: Sent, text: &str, ballot: Option<Ballot>) {
        let exchange = self.0.entry(route).or_default();
        exchange.sent.push_front(sent);
        exchange.sent.truncate(SENT_MAX);
        text.clone_into(&mut exchange.text);
        exchange.ballot = ballot;
    }

    /// The newest request between these hosts that has this correlation id; if possible, one of this connection.
    fn find(&self, from: HostId, to: HostId, connection: Option<u32>, correlation: i32) -> Option<(Route, Sent)> {
        let between = self.0.iter().filter(|(route, _)| (route.from, route.to) == (from, Some(to)));
        let all = between.flat_map(|(route, exchange)| exchange.sent.iter().map(move |sent| (route, *sent)));
        let found = all
            .filter(|(_, sent)| sent.start.is_some_and(|start| start.correlation == correlation))
            .max_by_key(|(_, sent)| (sent.connection == connection, sent.at));
        found.map(|(route, sent)| (route.clone(), sent))
    }

    /// Follows a request of Kafka's protocol, and returns it for the trace.
    pub(super) fn follow_request(
        &mut self,
        cluster: &ClusterView<'_>,
        (from, connection): (HostId, ConnectionId),
        frame: &Bytes,
        heard: &PeerMessage,
        message: Message,
    ) -> Message {
        let to = cluster.network.peer(from, connection);
        let (Ok(start), Some(_)) = (RequestStart::parse(frame), to) else { return message };
        let name = request_name(cluster, start.key);
        let request = if let PeerMessage::Asked(asked) = heard { Some(&asked.request) } else { None };
        let ballot = request.and_then(Ballot::of_request);
        let purpose = match ballot {
            Some(Ballot { is_pre_vote: true, .. }) => Purpose::PreVote,
            Some(_) => Purpose::Vote,
            None => Purpose::Other,
        };
        let unnamed =
            || Message::Request { name: name.to_owned(), version: None, correlation: start.correlation, content: None };
        let message = if speaks_kafka(cluster) { message } else { unnamed() };
        let of_client = (from.index() >= cluster.hosts.len()).then(|| client_frames::request(frame)).flatten();
        let sent = Sent {
            at: cluster.now,
            start: Some(start),
            of_client,
            connection: cluster.network.number(from, connection),
        };
        let shown = if message.correlation().is_some() { name.to_owned() } else { message.to_string() };
        self.enter(Route { from, to, purpose, name: name.to_owned() }, sent, &shown, ballot);
        message
    }

    /// Follows a response of Kafka's protocol, and returns it for the trace. `message` is set if it was decoded already.
    pub(super) fn follow_response(
        &mut self,
        cluster: &ClusterView<'_>,
        (from, connection): (HostId, ConnectionId),
        frame: &Bytes,
        heard: &PeerMessage,
        message: Option<Message>,
    ) -> Message {
        let correlation = frame.first_chunk().map(|number| i32::from_be_bytes(*number));
        let (to, connection) = (cluster.network.peer(from, connection), cluster.network.number(from, connection));
        let asked = to.zip(correlation).and_then(|(to, number)| self.find(to, from, connection, number));
        let (Some((route, sent)), Some(correlation)) = (asked, correlation) else {
            return message.unwrap_or_else(|| describe_answer(frame));
        };
        let error = sent.of_client.and_then(|request| ToClient(frame).read(&request)).map(|response| response.error);
        let error = error.filter(|error| *error != errors::NONE);
        let error = error.map(|error| if speaks_kafka(cluster) { errors::name(error) } else { "an error".to_owned() });
        let decoded = if let PeerMessage::Answered(_, it) = heard { Some((&it.body, it.error)) } else { None };
        let answer = match (decoded, &message.as_ref().map(Message::to_string), &error) {
            (Some((ResponseBody::Vote { granted }, ErrorCode::None)), ..) => {
                self.vote_answer(cluster, &route, *granted)
            }
            (_, Some(answer), _) | (.., Some(answer)) => Answer::Reaction(format!("answers {answer}")),
            _ => Answer::Served,
        };
        self.on_answer(&route, cluster.now, answer);
        message.unwrap_or_else(|| {
            let content =
                sent.start.filter(|_| speaks_kafka(cluster)).and_then(|start| contents::of_response(start, frame));
            Message::Response { request: route.name, correlation, error, content }
        })
    }

    /// The answer of a voter to the last request on this route.
    pub(super) fn vote_answer(&self, cluster: &ClusterView<'_>, route: &Route, is_granted: bool) -> Answer {
        Answer::Reaction(match self.reason_to_refuse(cluster, route) {
            _ if is_granted => "grants it".to_owned(),
            Some(reason) => format!("refuses, because {reason}"),
            None => "refuses, although its state shows no reason".to_owned(),
        })
    }

    /// The requests of the last few election rounds that have not simply succeeded.
    pub(super) fn waits(&self, cluster: &ClusterView<'_>) -> Vec<Wait> {
        let settings = &cluster.plan.settings;
        let recent = (settings.election_timeout * 2 + settings.fetch_timeout) * 2 + settings.request_timeout;
        let wait = |(route, exchange): (&Route, &Exchange)| {
            let times = exchange.sent.iter().map(|sent| sent.at).take_while(|at| cluster.now.since(*at) <= recent);
            let times = Vec::from_iter(times);
            let (&sent_at, &first) = times.first().zip(times.last())?;
            // The answer to the last request may be on its way.
            let reaction = match &exchange.answer {
                Some((at, answer)) if *at >= times[1.min(times.len() - 1)] => match answer {
                    Answer::Served => return None,
                    Answer::Reaction(reaction) => reaction.clone(),
                },
                _ => self.silence(cluster, route),
            };
            let every =
                sent_at.since(first).checked_div(times.len() as u32 - 1).filter(|every| *every > Duration::ZERO);
            let (from, to) =
                (cluster.hosts.place(route.from), route.to.map_or(Place::World, |to| cluster.hosts.place(to)));
            Some(Wait { from, to, purpose: route.purpose, request: exchange.text.clone(), sent_at, every, reaction })
        };
        self.0.iter().filter_map(wait).collect()
    }

    /// The reaction of a receiver that has sent no answer.
    fn silence(&self, cluster: &ClusterView<'_>, route: &Route) -> String {
        let Some(to) = route.to.filter(|to| to.index() < cluster.hosts.len()) else {
            return "listens there".to_owned();
        };
        match self.reason_to_refuse(cluster, route) {
            _ if !cluster.hosts[to].is_up() => "is down".to_owned(),
            _ if cluster.hosts[to].is_paused => "is paused".to_owned(),
            _ if cluster.network.is_cut(route.from, to) || cluster.network.is_cut(to, route.from) => {
                "is cut off".to_owned()
            }
            Some(reason) => format!("does not answer, and {reason}"),
            None if route.purpose == Purpose::Connection => "has not accepted".to_owned(),
            None if route.purpose == Purpose::Message => String::new(),
            None => "has not answered".to_owned(),
        }
    }

    /// The first reason in the receiver's state to refuse the last request for a vote on this route.
    fn reason_to_refuse(&self, cluster: &ClusterView<'_>, route: &Route) -> Option<String> {
        let ballot = self.0.get(route)?.ballot?;
        let host = cluster.hosts.get(route.to?.index())?;
        let (view, (last_epoch, log_end)) = (host.view()?, log_of(host));
        Some(match ballot.reason_to_refuse(host)? {
            RefusalReason::LaterEpoch => format!("it is in the later epoch {}", view.epoch),
            RefusalReason::LostData => "it has lost data and has not recovered".to_owned(),
            RefusalReason::LongerLog if last_epoch > ballot.log.0 => {
                format!("its log ends in the later epoch {last_epoch}")
            }
            RefusalReason::LongerLog => format!("its log is longer, up to {log_end}"),
            RefusalReason::Leads => "it leads".to_owned(),
            RefusalReason::VotedForOther => format!("it has voted for n{}", view.vote?.id),
            RefusalReason::FollowsLeader => format!("it follows n{}", view.leader?),
        })
    }
}

impl Monitor {
    /// Follows a node's attempt to connect.
    pub(crate) fn follow_connect(
        &mut self,
        cluster: &ClusterView<'_>,
        from: HostId,
        to: Option<HostId>,
        address: impl FnOnce() -> String,
    ) {
        if self.recorder.is_on() {
            let route = Route { from, to, purpose: Purpose::Connection, name: address() };
            self.exchanges.on_request(route.clone(), cluster.now, &route.name, None);
        }
    }
}

fn speaks_kafka(cluster: &ClusterView<'_>) -> bool {
    cluster.cores.evidence.has(Evidence::WIRE)
}

/// The clients of a core with its own protocol speak Kafka's only with the simulator, so its user must not see these names.
fn request_name(cluster: &ClusterView<'_>, key: i16) -> &'static str {
    let api = Api::find(key);
    match api {
        _ if speaks_kafka(cluster) => api.map_or("an unknown request", |api| api.offer().name),
        Some(Api::Produce) => "append",
        Some(Api::Fetch) => "read",
        Some(Api::ListOffsets) => "read of the log's end",
        Some(Api::Metadata) => "query for the leader",
        _ => "handshake",
    }
}

/// More than the requests that a producer has in flight.
const SENT_MAX: usize = 8;
