//! A Kafka client on real sockets: the session of the simulator, driven like the node is, one call at a time.

use std::io;
use std::time::Duration;

use crate::client::Completion;
use crate::client::invocation::Invocation;
use crate::client::{Config, Input, OperationId, Output, Session};
use crate::prng::Prng;
use crate::server::clock::Clock;
use crate::server::net::addresses::Policy;
use crate::server::net::network::{Event, Limits, Network};
use crate::server::signals::Interrupt;
use crate::time::Instant;

/// A session with its sockets.
#[derive(Debug)]
pub struct Client {
    session: Session,
    network: Network,
    clock: Clock,
    next: OperationId,
    /// Reused by every step.
    outputs: Vec<Output>,
    pub(crate) interrupt: Interrupt,
}

impl Client {
    /// A client without connections.
    pub fn new(config: Config, prng: Prng) -> io::Result<Client> {
        Client::with_clock(config, prng, Clock::start())
    }

    /// The same, with a clock that others go by, too.
    pub fn with_clock(config: Config, prng: Prng, clock: Clock) -> io::Result<Client> {
        Ok(Client {
            session: Session::new(config, prng),
            network: network()?,
            clock,
            next: OperationId(0),
            outputs: Vec::new(),
            interrupt: Interrupt::default(),
        })
    }

    /// This moment, by the client's clock.
    pub fn now(&self) -> Instant {
        self.clock.monotonic()
    }

    /// Asks, and waits until the session says what came of it: its operation timeout or an interrupt bounds the wait.
    pub fn invoke(&mut self, ask: Invocation) -> io::Result<Completion> {
        let (id, now) = (self.next, self.clock.monotonic());
        self.next = OperationId(id.0 + 1);
        self.session.step(now, Input::Ask { id, ask }, &mut self.outputs);
        let (mut told, mut grace) = (self.carry_out(now), self.interrupt.grace());
        loop {
            if let Some((_, answer)) = told.into_iter().find(|(answered, _)| *answered == id) {
                return Ok(answer);
            }
            if grace.is_over(self.now()) {
                return Err(io::ErrorKind::Interrupted.into());
            }
            told = self.turn()?;
        }
    }

    fn turn(&mut self) -> io::Result<Vec<(OperationId, Completion)>> {
        self.network.flush();
        let deadline = self.session.deadline().into_iter().chain(self.network.deadline()).min();
        let patience = deadline.map_or(PATIENCE, |deadline| self.clock.until(deadline).min(PATIENCE));
        self.network.wait(Some(patience), self.clock.monotonic())?;
        let mut told = Vec::new();
        while let Some(event) = self.network.next_event() {
            told.extend(match event {
                Event::Opened { connection, .. } => self.step(Input::Opened { connection }),
                Event::Frame { connection, frame } => self.step(Input::Frame { connection, frame }),
                Event::Closed { connection } => self.step(Input::Closed { connection }),
                Event::Woken | Event::Signalled => Vec::new(),
            });
        }
        if self.session.deadline().is_some_and(|deadline| deadline <= self.clock.monotonic()) {
            told.extend(self.step(Input::Tick));
        }
        Ok(told)
    }

    fn step(&mut self, input: Input) -> Vec<(OperationId, Completion)> {
        let now: Instant = self.clock.monotonic();
        self.session.step(now, input, &mut self.outputs);
        self.outputs.extend(self.session.take_leaderless(now).map(|connection| Output::Close { connection }));
        self.carry_out(now)
    }

    /// Carries out the outputs of the last step. Returns the operations that have ended.
    fn carry_out(&mut self, now: Instant) -> Vec<(OperationId, Completion)> {
        let mut told = Vec::new();
        for output in self.outputs.drain(..) {
            match output {
                Output::Connect { connection, endpoint } => self.network.connect(connection, &endpoint, now),
                Output::Frame { connection, frame } => self.network.send(connection, frame),
                Output::Close { connection } => self.network.close(connection, now),
                Output::Told { id, told: answer } => told.push((id, answer)),
            }
        }
        told
    }
}

/// The sockets of a client.
pub(crate) fn network() -> io::Result<Network> {
    Network::new(Limits {
        frame_bytes_max: FRAME_BYTES_MAX,
        queued_bytes_max: usize::MAX,
        idle_max: IDLE_MAX,
        names: Policy::All,
    })
}

/// Largest frame that a broker may send, 100 MiB.
const FRAME_BYTES_MAX: usize = 100 << 20;

/// How long nothing may move on a connection, 9 min. (Kafka's clients: `connections.max.idle.ms`.)
pub(super) const IDLE_MAX: Duration = Duration::from_secs(540);

/// How long one wait may take; a session always has a deadline before that.
const PATIENCE: Duration = Duration::from_secs(1);
