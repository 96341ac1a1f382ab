//! The peers that a damaged node asks for a copy, one after another.
//!
//! A *round* asks each peer once. A peer that gives something is asked first in the next round, which then begins at once. After
//! a round without success the node pauses, and the pause doubles.

use std::time::Duration;

use crate::ids::{Endpoint, Epoch};
use crate::node::Config;
use crate::node::repair::message::CopyResponse;
use crate::node::repair::proof::Reply;
use crate::time::Instant;

/// The known peers, and the state of the present round.
#[derive(Debug)]
pub(crate) struct Sources {
    known: Vec<Source>,
    own: Vec<Endpoint>,
    request_timeout: Duration,
    /// The peer whose response is awaited, and the end of that wait.
    asked: Option<(Endpoint, Instant)>,
    /// The end of the pause before the present round.
    paused_until: Option<Instant>,
    pause: Duration,
}

#[derive(Debug)]
struct Source {
    endpoint: Endpoint,
    /// The epoch in its last response.
    epoch: Epoch,
    reply: Option<Reply>,
    is_asked: bool,
    /// A dead address costs a request timeout, so it sits out some rounds.
    skipped_until: Instant,
    timeouts: u32,
}

/// The next step of a round.
#[derive(Debug)]
pub(crate) enum Turn {
    /// Ask this peer, which has last named this epoch.
    Ask(Endpoint, Epoch),
    /// Nothing is due before the deadline.
    Wait,
    /// No peer has given anything in this round.
    RoundIsOver,
}

impl Sources {
    /// The configured voters and bootstrap servers.
    pub fn new(config: &Config) -> Sources {
        let raft = &config.raft;
        let mut sources = Sources {
            known: Vec::new(),
            own: raft.listeners.iter().map(|listener| listener.endpoint.clone()).collect(),
            request_timeout: raft.request_timeout.max(PAUSE_MIN),
            asked: None,
            paused_until: None,
            pause: PAUSE_MIN,
        };
        let others = raft.voters.iter().filter(|voter| voter.key.id != raft.id);
        let listed = others.filter_map(|voter| Some(&voter.endpoints.first()?.endpoint));
        listed.chain(&raft.bootstrap).for_each(|endpoint| sources.learn(endpoint));
        sources
    }

    /// Adds a peer. At the limit, it takes the place of the one that has been silent longest.
    pub fn learn(&mut self, endpoint: &Endpoint) {
        if self.own.contains(endpoint) || self.known.iter().any(|source| source.endpoint == *endpoint) {
            return;
        }
        if self.known.len() == SOURCES_MAX {
            let silent = self.known.iter().enumerate().filter(|(_, source)| source.reply == Some(Reply::Silent));
            let Some((index, _)) = silent.max_by_key(|(_, source)| source.timeouts) else { return };
            self.known.remove(index);
        }
        let (endpoint, epoch, skipped_until) = (endpoint.clone(), Epoch::ZERO, Instant::ZERO);
        self.known.push(Source { endpoint, epoch, reply: None, is_asked: false, skipped_until, timeouts: 0 });
    }

    /// A peer has opened a connection, so it runs.
    pub fn on_call(&mut self, endpoint: &Endpoint) {
        self.learn(endpoint);
        if let Some(source) = self.find(endpoint) {
            (source.skipped_until, source.timeouts) = (Instant::ZERO, 0);
        }
    }

    /// Chooses the next peer. A request that has timed out counts as [`Reply::Silent`].
    pub fn next_turn(&mut self, now: Instant) -> Turn {
        let timeout = self.request_timeout;
        if let Some((endpoint, _)) = self.asked.take_if(|(_, deadline)| *deadline <= now)
            && let Some(source) = self.find(&endpoint)
        {
            source.skipped_until = now + timeout * source.timeouts.min(SKIPPED_TIMEOUTS_MAX);
            (source.reply, source.timeouts) = (Some(Reply::Silent), source.timeouts + 1);
        }
        self.paused_until.take_if(|until| *until <= now);
        if self.asked.is_some() || self.paused_until.is_some() {
            return Turn::Wait;
        }
        let Some(source) = self.known.iter_mut().find(|source| !source.is_asked && source.skipped_until <= now) else {
            self.known.iter_mut().for_each(|source| source.is_asked = false);
            (self.paused_until, self.pause) = (Some(now + self.pause), PAUSE_MAX.min(2 * self.pause));
            return Turn::RoundIsOver;
        };
        source.is_asked = true;
        self.asked = Some((source.endpoint.clone(), now + timeout));
        Turn::Ask(source.endpoint.clone(), source.epoch)
    }

    /// Ends the wait for a response, and learns the addresses in it. Returns the peer, unless no response was awaited.
    pub fn on_response(&mut self, response: Option<&CopyResponse>) -> Option<Endpoint> {
        let (endpoint, _) = self.asked.take()?;
        let Some(CopyResponse { fetched, holding }) = response else { return Some(endpoint) };
        if let Some(source) = self.find(&endpoint) {
            // Kafka serves only a request with its own epoch, so it gets one more.
            source.is_asked &= holding.is_some() || fetched.epoch <= source.epoch;
            (source.epoch, source.timeouts) = (fetched.epoch, 0);
        }
        let named = holding.iter().flat_map(|holding| &holding.voters).chain(&fetched.endpoint);
        named.for_each(|endpoint| self.learn(endpoint));
        Some(endpoint)
    }

    /// Records the meaning of a peer's response.
    pub fn record(&mut self, endpoint: &Endpoint, reply: Reply) {
        if let Some(source) = self.find(endpoint) {
            source.reply = Some(reply);
        }
        if reply == Reply::Gives {
            self.begin_after_pause(endpoint);
            self.begin_round();
        }
    }

    /// Asks this peer first when the pause after a round is over.
    pub fn begin_after_pause(&mut self, endpoint: &Endpoint) {
        if let Some(index) = self.known.iter().position(|source| source.endpoint == *endpoint) {
            self.known[..=index].rotate_right(1);
        }
    }

    /// Begins a new round at once. The response to an earlier request no longer counts.
    pub fn begin_round(&mut self) {
        self.known.iter_mut().for_each(|source| source.is_asked = false);
        (self.asked, self.paused_until, self.pause) = (None, None, PAUSE_MIN);
    }

    /// When [`Sources::next_turn`] must be called.
    pub fn deadline(&self) -> Option<Instant> {
        self.asked.as_ref().map(|(_, deadline)| *deadline).or(self.paused_until)
    }

    /// The last reply of each peer that was asked.
    pub fn replies(&self) -> Vec<(Endpoint, Reply)> {
        self.known.iter().filter_map(|source| Some((source.endpoint.clone(), source.reply?))).collect()
    }

    fn find(&mut self, endpoint: &Endpoint) -> Option<&mut Source> {
        self.known.iter_mut().find(|source| source.endpoint == *endpoint)
    }
}

const PAUSE_MIN: Duration = Duration::from_millis(50);
const PAUSE_MAX: Duration = Duration::from_secs(1);

/// The longest time for which a silent peer is not asked, in request timeouts.
const SKIPPED_TIMEOUTS_MAX: u32 = 4;

/// The most addresses that a node remembers.
const SOURCES_MAX: usize = 64;
