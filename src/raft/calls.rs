//! The unanswered requests to peers: one for each peer, with timeouts and backoff. (Kafka: `RequestManager`.)
//!
//! A peer is ready, has an unanswered request, or is left alone for a while. An answer counts only for the current
//! request (R4). A change of role forgets all requests, so that no role gets an answer that was meant for another one.
//! The replica handles timeouts itself, not its driver: an expired request is forgotten, and its peer is ready again.

use crate::ids::{Offset, ReplicaId};
use crate::raft::CallId;
use crate::time::Instant;

/// The receiver of a request. A bootstrap server and the replica behind it are different peers, as in Kafka.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub(super) enum Peer {
    /// A replica whose id is known.
    Replica(ReplicaId),
    /// The bootstrap server with this index in the configuration.
    Bootstrap(usize),
    /// The receiver of this one probe.
    Probe(CallId),
}

/// The content of a request.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum SentRequest {
    /// A vote or a pre-vote.
    Vote,
    /// The announcement of a new leader.
    BeginQuorumEpoch,
    /// The resignation of a leader.
    EndQuorumEpoch,
    /// A fetch from this offset on.
    Fetch(Offset),
    /// A request for the next chunk of a snapshot.
    FetchSnapshot,
    /// The question of a voter without a quorum-state for the peer's epoch.
    Epoch,
    /// The question which replica answers at an address (R25).
    Probe,
    /// A pre-vote that only tells the peer this replica's epoch (R23).
    Notice,
}

impl SentRequest {
    /// Whether the request copies the leader's records.
    pub fn is_fetch(self) -> bool {
        matches!(self, SentRequest::Fetch(_) | SentRequest::FetchSnapshot)
    }
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
enum State {
    Awaiting { call: CallId, asked: SentRequest, until: Instant },
    BackingOff { until: Instant },
}

/// The peers that are not ready.
#[derive(Debug, Default)]
pub(super) struct Calls {
    next: u64,
    /// A vector, because there are few. A ready peer has no entry.
    busy: Vec<(Peer, State)>,
    /// Requests that no longer count. They are kept only for a plant that accepts their answers.
    superseded: Vec<(CallId, Peer, SentRequest)>,
}

impl Calls {
    /// Whether a request may be sent to this peer.
    pub fn is_ready(&self, peer: Peer) -> bool {
        self.busy.iter().all(|(busy, _)| *busy != peer)
    }

    /// Whether a request to this peer is unanswered.
    pub fn awaits(&self, peer: Peer) -> bool {
        self.busy.iter().any(|(busy, state)| *busy == peer && matches!(state, State::Awaiting { .. }))
    }

    /// Whether any request is unanswered.
    pub fn is_any_outstanding(&self) -> bool {
        self.busy.iter().any(|(_, state)| matches!(state, State::Awaiting { .. }))
    }

    /// The content of all unanswered requests.
    pub fn outstanding(&self) -> impl Iterator<Item = SentRequest> {
        self.busy.iter().filter_map(|(_, state)| match state {
            State::Awaiting { asked, .. } => Some(*asked),
            State::BackingOff { .. } => None,
        })
    }

    /// Whether the answer to this request still counts.
    pub fn is_outstanding(&self, wanted: CallId) -> bool {
        self.busy.iter().any(|(_, state)| matches!(state, State::Awaiting { call, .. } if *call == wanted))
    }

    /// Registers a new request to a ready peer.
    pub fn start(&mut self, peer: Peer, asked: SentRequest, until: Instant) -> CallId {
        assert!(self.is_ready(peer), "a peer has at most one unanswered request");
        self.next += 1;
        let call = CallId(self.next);
        self.busy.push((peer, State::Awaiting { call, asked, until }));
        call
    }

    /// Registers a probe, which neither waits for another request nor delays one.
    pub fn start_probe(&mut self, until: Instant) -> CallId {
        self.start(Peer::Probe(CallId(self.next + 1)), SentRequest::Probe, until)
    }

    /// Removes an answered request. Returns its receiver and its content if the answer still counts.
    pub fn finish(&mut self, wanted: CallId) -> Option<(Peer, SentRequest)> {
        let at =
            self.busy.iter().position(|(_, state)| matches!(state, State::Awaiting { call, .. } if *call == wanted))?;
        match self.busy.swap_remove(at) {
            (peer, State::Awaiting { asked, .. }) => Some((peer, asked)),
            (_, State::BackingOff { .. }) => unreachable!("only awaited calls were searched"),
        }
    }

    /// Leaves a peer alone until this time.
    pub fn back_off(&mut self, peer: Peer, until: Instant) {
        self.forget(peer);
        self.busy.push((peer, State::BackingOff { until }));
    }

    /// Forgets the request to a peer, or its backoff.
    pub fn forget(&mut self, peer: Peer) {
        self.busy.retain(|(busy, _)| *busy != peer);
    }

    /// Forgets all requests and backoffs after a change of role. (Kafka: `RequestManager.resetAll`.)
    pub fn forget_all(&mut self) {
        self.busy.clear();
    }

    /// Removes expired requests and backoffs, so that their peers are ready again. Returns the expired requests.
    pub fn expire(&mut self, now: Instant) -> Vec<(Peer, SentRequest)> {
        let mut given_up = Vec::new();
        self.busy.retain(|(peer, state)| match state {
            State::Awaiting { until, asked, .. } if *until <= now => {
                given_up.push((*peer, *asked));
                false
            }
            State::BackingOff { until } => *until > now,
            State::Awaiting { .. } => true,
        });
        given_up
    }

    /// When the next request or backoff expires.
    pub fn deadline(&self) -> Option<Instant> {
        let ends = |(_, state): &(Peer, State)| match state {
            State::Awaiting { until, .. } | State::BackingOff { until } => *until,
        };
        self.busy.iter().map(ends).min()
    }

    /// For the plant that accepts late answers: keeps the requests that will be forgotten next.
    pub fn remember_superseded(&mut self) {
        let Calls { busy, superseded, .. } = self;
        superseded.extend(busy.iter().filter_map(|(peer, state)| match state {
            State::Awaiting { call, asked, .. } => Some((*call, *peer, *asked)),
            State::BackingOff { .. } => None,
        }));
        superseded.drain(..superseded.len().saturating_sub(SUPERSEDED_MAX));
    }

    /// For the same plant: the receiver and the content of a forgotten request.
    pub fn finish_superseded(&mut self, wanted: CallId) -> Option<(Peer, SentRequest)> {
        let at = self.superseded.iter().position(|(call, ..)| *call == wanted)?;
        let (_, peer, asked) = self.superseded.swap_remove(at);
        Some((peer, asked))
    }
}

const SUPERSEDED_MAX: usize = 16;
