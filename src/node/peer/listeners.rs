//! Learns on which addresses the other nodes listen.
//!
//! The quorum's configuration has one address of each voter: that of its first controller listener, which peers use. If
//! a client connects to another listener, the other nodes must be named with their listeners of the same name. So each
//! voter reports its listeners to the leader (UpdateRaftVoter, as Kafka's voters do where voters are configured:
//! `KafkaRaftClient.shouldSendUpdateVoteRequest`), and each node asks the leader for those of all voters
//! (DescribeQuorum).
//!
//! ```text
//!  follower                                    leader
//!     ├── UpdateRaftVoter: my listeners ─────────▶│  kept in memory
//!     ├── DescribeQuorum ────────────────────────▶│
//!     │◀───────── the listeners of all it knows ──┤
//!     └── again after a second, unless the configuration has every listener
//! ```
//!
//! The response lists every voter. For a voter that has not reported its listeners, it contains only the configured
//! one.
//!
//! At `kraft.version` 1 the voter records have all listeners. A voter reports its own only if its entry differs, and no node asks.
//!
//! A leader whose version lacks UpdateRaftVoter is not called again until the next election.
//!
//! **Invariants**
//! - At most one call is under way. It is repeated after [`PAUSE_MIN`] at the earliest.
//! - Only listeners of voters are kept. They outlive elections, until the voter or a leader names others.

use std::collections::BTreeMap;
use std::time::Duration;

use crate::ids::{Epoch, Listener, ReplicaId, ReplicaKey};
use crate::node::Config;
use crate::node::peer::listener_calls::{ListenerRequest, ListenerResponse};
use crate::node::serve::errors;
use crate::protocol::ConnectionId;
use crate::raft::{CallError, Destination, Published};
use crate::time::Instant;

/// The known listeners of other nodes, and the state of the calls to the leader about them.
#[derive(Debug)]
pub struct Listeners {
    own: ReplicaKey,
    /// Whether the node owes a report; `None` if that follows from the voters alone.
    owes_report: Option<bool>,
    is_dynamic: bool,
    known: BTreeMap<ReplicaId, Vec<Listener>>,
    /// The connection of each voter's last report.
    reported_on: BTreeMap<ReplicaId, ConnectionId>,
    /// The leader for these calls, with its epoch.
    leader: Option<(Epoch, ReplicaId)>,
    /// Whether the leader knows this node's listeners, or does not need them.
    is_told: bool,
    /// Whether the leader's version does not support these calls.
    is_mute: bool,
    /// Whether a listener has ever differed from the configuration. A new leader may not have heard of it yet.
    keeps_asking: bool,
    /// When to call next. Set while an answer is awaited, too, because it may never come.
    due: Option<Instant>,
    pause: Duration,
}

impl Listeners {
    /// Knows no listeners yet.
    pub fn new(own: ReplicaKey) -> Listeners {
        let known = BTreeMap::new();
        Listeners {
            own,
            owes_report: None,
            is_dynamic: false,
            known,
            reported_on: BTreeMap::new(),
            leader: None,
            is_told: false,
            is_mute: false,
            keeps_asking: false,
            due: None,
            pause: PAUSE_MIN,
        }
    }

    /// Follows a change of the report that the node owes, or of `kraft.version`. The calls to the leader begin anew.
    pub(crate) fn begin_anew(&mut self, reported: Option<ReplicaKey>, kraft_version: i16) {
        (self.own, self.owes_report) = (reported.unwrap_or(self.own), Some(reported.is_some()));
        (self.is_dynamic, self.leader, self.due) = (kraft_version > 0, None, None);
        self.known.retain(|_, _| kraft_version == 0);
    }

    /// The listeners of that node, if they are known.
    pub fn of(&self, id: ReplicaId) -> Option<&[Listener]> {
        self.known.get(&id).map(|listeners| &listeners[..])
    }

    /// The nodes whose listeners are known, ascending.
    pub fn ids(&self) -> impl Iterator<Item = ReplicaId> {
        self.known.keys().copied()
    }

    /// Whether this node is the leader, and its version does not support calls about listeners.
    pub fn is_mute(&self, id: ReplicaId) -> bool {
        self.is_mute && self.leader.is_some_and(|(_, leader)| leader == id)
    }

    /// Whether a voter's report counts: none has come on a newer connection. A voter reports once to each leader, so a late report
    /// of its earlier process would stay in force. The script `a_late_report_does_not_block_an_upgrade` replays it.
    pub(crate) fn takes_report(&mut self, id: ReplicaId, connection: ConnectionId) -> bool {
        let newest = self.reported_on.entry(id).or_insert(connection);
        *newest = connection.max(*newest);
        *newest == connection
    }

    /// Stores the listeners that a voter has reported.
    pub fn learn(&mut self, id: ReplicaId, listeners: Vec<Listener>) {
        self.known.extend((!self.is_dynamic).then_some((id, listeners)));
    }

    /// The call to the leader that is due, if any, and its destination.
    pub fn next_call(
        &mut self,
        now: Instant,
        config: &Config,
        published: &Published<'_>,
    ) -> Option<(Destination, ListenerRequest)> {
        let leader = published.leader.filter(|&leader| leader != self.own.id);
        let leader = leader.map(|leader| (published.epoch, leader));
        if leader != self.leader {
            self.leader = leader;
            // The leader keeps the listeners of voters only, so an observer does not report its own.
            self.is_told = !self.owes_report.unwrap_or(published.voters.find(self.own.id).is_some());
            self.is_mute = false;
            self.due = leader.map(|_| now);
            self.pause = PAUSE_MIN;
        }
        self.due.take_if(|_| self.is_told && self.is_dynamic);
        self.due.filter(|due| *due <= now)?;
        let (epoch, leader) = leader?;
        self.due = Some(now + config.raft.request_timeout.max(PAUSE_MIN));
        let endpoint = published.leader_endpoint.or_else(|| published.voters.endpoint(leader))?.clone();
        let call = match self.is_told {
            true => ListenerRequest::Ask,
            false => ListenerRequest::Tell { epoch, voter: self.own, listeners: config.advertised.clone() },
        };
        Some((Destination { replica: Some(ReplicaKey::of(leader)), endpoint }, call))
    }

    /// Handles the leader's answer, or the failure of the call.
    pub fn on_answer(
        &mut self,
        now: Instant,
        answer: Result<ListenerResponse, CallError>,
        config: &Config,
        published: &Published<'_>,
    ) {
        match answer {
            Ok(ListenerResponse::Told(error)) if !is_passing(error) => {
                self.is_told = true;
                self.due = Some(now);
            }
            Ok(ListenerResponse::Known(nodes)) if !nodes.is_empty() => {
                // A node without configured voters accepts the whole response. Otherwise an entry that equals the
                // configuration is ignored: that voter may not have reported to the leader yet, and this node may know
                // more listeners. The exception is the leader's entry for itself, which is always complete.
                let leader = self.leader.map(|(_, leader)| leader);
                let is_corrected =
                    |id, listeners: &[Listener]| self.of(id).is_some_and(|known| known.len() == listeners.len());
                let teaches = |id: ReplicaId, listeners: &[Listener]| match published.voters.find(id) {
                    Some(voter) => leader == Some(id) || voter.endpoints != listeners || is_corrected(id, listeners),
                    None => published.voters.is_empty(),
                };
                let nodes = Vec::from_iter(nodes.into_iter().filter(|(id, at)| *id != self.own.id && teaches(*id, at)));
                self.keeps_asking |= self.has_more_to_learn(config, published);
                self.known.extend(nodes);
                let is_complete =
                    published.voters.iter().all(|v| v.key.id == self.own.id || self.known.contains_key(&v.key.id));
                match (self.keeps_asking || self.has_more_to_learn(config, published), is_complete) {
                    (false, _) => self.due = None,
                    (true, true) => self.due = Some(now + PAUSE_MAX),
                    (true, false) => self.call_again_later(now),
                }
            }
            Err(CallError::Unsupported) => {
                self.is_mute = true;
                self.due = None;
            }
            Ok(_) | Err(CallError::Disconnected) => self.call_again_later(now),
        }
    }

    /// Whether the other nodes' listeners are known, as far as this node needs them.
    pub fn are_complete(&self, config: &Config, published: &Published<'_>) -> bool {
        let is_known = |id: ReplicaId| id == self.own.id || self.known.contains_key(&id);
        if self.is_dynamic {
            return self.due.is_none();
        }
        !self.has_more_to_learn(config, published) || published.voters.iter().all(|voter| is_known(voter.key.id))
    }

    /// When [`Listeners::next_call`] is due, if nothing else happens.
    pub fn deadline(&self) -> Option<Instant> {
        self.due
    }

    fn call_again_later(&mut self, now: Instant) {
        self.due = Some(now + self.pause);
        self.pause = (self.pause * 2).min(PAUSE_MAX);
    }

    /// Whether a node may have a listener that the quorum's configuration does not name.
    fn has_more_to_learn(&self, config: &Config, published: &Published<'_>) -> bool {
        let is_in_quorum = |own: &Listener| {
            published.voters.iter().all(|voter| voter.endpoints.iter().any(|known| known.name == own.name))
        };
        let is_as_configured = |id: &ReplicaId, listeners: &[Listener]| {
            published.voters.find(*id).is_some_and(|voter| voter.endpoints == listeners)
        };
        !config.advertised.iter().all(is_in_quorum)
            || !self.known.iter().all(|(id, listeners)| is_as_configured(id, listeners))
    }
}

/// Whether the leader may accept later what it refuses with this error.
fn is_passing(error: i16) -> bool {
    const PASSING: [i16; 4] = [
        errors::NOT_LEADER_OR_FOLLOWER,
        errors::REQUEST_TIMED_OUT,
        errors::FENCED_LEADER_EPOCH,
        errors::UNKNOWN_LEADER_EPOCH,
    ];
    PASSING.contains(&error)
}

/// The pause after a call without a complete answer: 100 ms at first, doubled each time up to [`PAUSE_MAX`].
pub const PAUSE_MIN: Duration = Duration::from_millis(100);

/// How often the leader is asked where other nodes listen, 1 s.
pub const PAUSE_MAX: Duration = Duration::from_secs(1);
