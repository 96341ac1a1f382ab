//! A client's connections, and its search for the leader.
//!
//! [`session`] and [`producer`] decide what to send to the leader, in which order and how often. Both need a connection
//! to the leader first, and this module provides it.
//!
//! **Invariants**: at most one connection to an endpoint; after a connection is lost, its endpoint is left alone for a
//! while; at most one search for the leader is under way.
//!
//! [`session`]: crate::client::session
//! [`producer`]: crate::client::producer

use std::time::Duration;

use bytes::Bytes;
use kafka_protocol::protocol::StrBytes;
use litemap::LiteMap;

use crate::client::Output;
use crate::client::cluster::Cluster;
use crate::client::codec::Malformed;
use crate::client::link::{Answer, ClientIdentity, Link, RequestPurpose};
use crate::client::message::{Hint, Request};
use crate::client::outcome::{AttemptResult, outcome_of_read};
use crate::ids::Endpoint;
use crate::prng::Prng;
use crate::protocol::{ConnectionId, Software};
use crate::time::Instant;

/// The connections, and the known leader.
#[derive(Clone, Debug)]
pub struct ConnectionPool {
    topic: StrBytes,
    request_timeout: Duration,
    identity: ClientIdentity,
    cluster: Cluster,
    links: LiteMap<ConnectionId, Link>,
    next_connection: ConnectionId,
    /// Endpoints whose connection was lost, and the time until which no new connection to them is opened.
    resting: LiteMap<Endpoint, Instant>,
    refresh: Refresh,
    /// The connection of the last Metadata answer, if that has left the leader unknown.
    leaderless: Option<ConnectionId>,
}

/// The search for the leader.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
enum Refresh {
    Idle,
    Resting(Instant),
    Connecting(ConnectionId),
    Asked(ConnectionId),
}

impl ConnectionPool {
    /// Knows only the bootstrap endpoints of `cluster`. Connections are numbered from `first` on.
    pub fn new(
        cluster: Cluster,
        identity: ClientIdentity,
        topic: &str,
        request_timeout: Duration,
        first: ConnectionId,
    ) -> ConnectionPool {
        ConnectionPool {
            topic: StrBytes::from_string(topic.to_owned()),
            request_timeout,
            identity,
            cluster,
            links: LiteMap::new(),
            next_connection: first,
            resting: LiteMap::new(),
            refresh: Refresh::Idle,
            leaderless: None,
        }
    }

    /// The topic whose leader is wanted.
    pub fn topic(&self) -> &StrBytes {
        &self.topic
    }

    /// The known nodes and the leader.
    pub fn cluster(&self) -> &Cluster {
        &self.cluster
    }

    /// The leader did not answer, or said that it does not lead.
    pub fn doubt(&mut self) {
        self.cluster.doubt();
    }

    /// Takes the leader that a refusal names. Returns whether the leader is known again.
    pub fn follow(&mut self, hint: Option<Hint>) -> bool {
        self.cluster.follow(hint)
    }

    /// The latest time at which the owner must step, because of a connection or the search.
    pub fn deadline(&self) -> Option<Instant> {
        let links = self.links.values().filter_map(Link::deadline);
        let refresh = match self.refresh {
            Refresh::Resting(until) => Some(until),
            Refresh::Idle | Refresh::Connecting(_) | Refresh::Asked(_) => None,
        };
        links.chain(refresh).chain(self.resting.values().copied()).min()
    }

    /// A requested connection is open.
    pub fn on_opened(&mut self, now: Instant, connection: ConnectionId, out: &mut Vec<Output>) {
        if let Some(link) = self.links.get_mut(&connection) {
            link.on_opened(&mut self.identity, now + self.request_timeout, out);
        }
    }

    /// Takes a frame. Returns the answer to one of the owner's requests, or `None` if the frame does not concern the
    /// owner. After an error the owner must close the connection.
    pub(crate) fn receive(
        &mut self,
        now: Instant,
        connection: ConnectionId,
        frame: &Bytes,
        out: &mut Vec<Output>,
    ) -> Result<Option<Answer>, Malformed> {
        // The frame may have been in flight when we closed the connection.
        let Some(link) = self.links.get_mut(&connection) else { return Ok(None) };
        link.receive(frame, &mut self.identity, now + self.request_timeout, out)
    }

    /// The software of the broker at the other end. Unknown software counts as Kafka.
    pub fn software(&self, connection: ConnectionId) -> Software {
        self.links.get(&connection).map_or(Software::Kafka, Link::software)
    }

    /// The request whose answer is due next on a connection.
    pub fn oldest_call(&self, connection: ConnectionId) -> Option<RequestPurpose> {
        self.links.get(&connection).and_then(Link::oldest)
    }

    /// Takes a Metadata answer. Returns whether the leader is known; if not, the owner calls [`ConnectionPool::search_again`].
    pub fn on_metadata(&mut self, error: i16, brokers: Vec<(i32, Endpoint)>, leader: i32, epoch: i32) -> bool {
        let leader = if outcome_of_read(error) == AttemptResult::Ok { leader } else { -1 };
        self.cluster.learn(brokers, leader, epoch);
        if let Refresh::Asked(connection) = std::mem::replace(&mut self.refresh, Refresh::Idle) {
            self.leaderless = self.cluster.leader().is_none().then_some(connection);
        }
        self.cluster.leader().is_some()
    }

    /// Gives up the connection to a node that knows no leader, unless an operation waits there. A driver on real sockets closes it,
    /// so that the next connection reaches another address of the same name.
    pub(crate) fn take_leaderless(&mut self, now: Instant) -> Option<ConnectionId> {
        let connection = self.leaderless.take()?;
        let is_free = matches!(self.oldest_call(connection), None | Some(RequestPurpose::Refresh));
        is_free.then(|| self.on_lost(connection, now)).map(|_| connection)
    }

    /// Asks no node for the leader before `at`.
    pub fn search_again(&mut self, at: Instant) {
        self.refresh = Refresh::Resting(at);
    }

    /// A connection is lost. Its endpoint is left alone until `rest_until`, and if it was the leader's, the leader is
    /// in doubt. Returns the requests that will get no answer, oldest first.
    pub fn on_lost(&mut self, connection: ConnectionId, rest_until: Instant) -> Vec<RequestPurpose> {
        let Some(link) = self.links.remove(&connection) else { return Vec::new() };
        self.resting.insert(link.endpoint().clone(), rest_until);
        self.cluster.doubt_endpoint(link.endpoint());
        if self.refresh == Refresh::Connecting(connection) {
            self.refresh = Refresh::Idle;
        }
        let calls: Vec<RequestPurpose> = link.into_outstanding().collect();
        if calls.contains(&RequestPurpose::Refresh) {
            self.refresh = Refresh::Idle;
        }
        calls
    }

    /// Whether this connection is known.
    pub fn has(&self, connection: ConnectionId) -> bool {
        self.links.contains_key(&connection)
    }

    /// Connections on which a deadline has passed.
    pub fn late(&self, now: Instant) -> Vec<ConnectionId> {
        let is_late = |link: &Link| link.deadline().is_some_and(|deadline| deadline <= now);
        self.links.iter().filter(|(_, link)| is_late(link)).map(|(&id, _)| id).collect()
    }

    /// Ends the waits that are over.
    pub fn wake(&mut self, now: Instant) {
        self.resting.retain(|_, until| *until > now);
        if matches!(self.refresh, Refresh::Resting(until) if until <= now) {
            self.refresh = Refresh::Idle;
        }
    }

    /// The connection to the leader, if it is ready. Otherwise takes the next step towards one.
    pub fn reach_leader(&mut self, now: Instant, out: &mut Vec<Output>) -> Option<ConnectionId> {
        let Some(leader) = self.cluster.leader().cloned() else {
            self.look_for_leader(now, out);
            return None;
        };
        let connection = self.connection_to(&leader, now, out)?;
        self.links[&connection].is_ready().then_some(connection)
    }

    /// A connection to some node, if it is ready. Otherwise takes the next step towards one.
    pub fn reach_any(&mut self, now: Instant, prng: &mut Prng, out: &mut Vec<Output>) -> Option<ConnectionId> {
        let endpoint = prng.pick(self.cluster.endpoints()).clone();
        self.connection_to(&endpoint, now, out).filter(|connection| self.links[connection].is_ready())
    }

    /// The connections that can carry requests, by id.
    pub fn ready(&self) -> Vec<ConnectionId> {
        self.links.iter().filter(|(_, link)| link.is_ready()).map(|(&id, _)| id).collect()
    }

    /// Sends a request that the broker may hold for up to `held` before it answers.
    pub(crate) fn request(
        &mut self,
        now: Instant,
        connection: ConnectionId,
        call: RequestPurpose,
        request: &Request,
        held: Duration,
        out: &mut Vec<Output>,
    ) {
        let deadline = now + self.request_timeout + held;
        let link = self.links.get_mut(&connection).expect("invariant: requests are sent on connections that stand");
        link.request(call, request, &mut self.identity, deadline, out);
    }

    fn look_for_leader(&mut self, now: Instant, out: &mut Vec<Output>) {
        if self.refresh == Refresh::Idle {
            for _ in 0..self.cluster.endpoint_count() {
                let endpoint = self.cluster.next_endpoint();
                if let Some(connection) = self.connection_to(&endpoint, now, out) {
                    self.refresh = Refresh::Connecting(connection);
                    break;
                }
            }
        }
        let Refresh::Connecting(connection) = self.refresh else { return };
        if self.links[&connection].is_ready() {
            let request = Request::Metadata { topic: self.topic.clone() };
            self.request(now, connection, RequestPurpose::Refresh, &request, Duration::ZERO, out);
            self.refresh = Refresh::Asked(connection);
        }
    }

    /// The connection to an endpoint, opened if there is none; `None` while the endpoint is left alone.
    fn connection_to(&mut self, endpoint: &Endpoint, now: Instant, out: &mut Vec<Output>) -> Option<ConnectionId> {
        if let Some((&connection, _)) = self.links.iter().find(|(_, link)| link.endpoint() == endpoint) {
            return Some(connection);
        }
        if self.resting.contains_key(endpoint) {
            return None;
        }
        let connection = self.next_connection;
        self.next_connection = ConnectionId(connection.0 + 1);
        let link = Link::connect(connection, endpoint.clone(), now + self.request_timeout, out);
        self.links.insert(connection, link);
        Some(connection)
    }
}

/// The pause before a retry: `least`, and up to half of it more, so that clients do not retry all at once.
pub fn backoff(prng: &mut Prng, least: Duration) -> Duration {
    let least = u64::try_from(least.as_nanos()).unwrap_or(u64::MAX / 2);
    Duration::from_nanos(least + prng.below(least / 2 + 1))
}
