//! The network of a real node: listeners, connections and readiness, on one thread and one `mio` poll.
//!
//! [`Network::wait`] sleeps until something is ready; [`Network::next_event`] then gives events one by one, each frame only
//! when it is asked for, so that [`Network::hold`] between two frames holds the second. One turn gives every connection a
//! bounded share; if work is left over, the next `wait` returns at once. Frames are queued by [`Network::send`] and leave
//! together in [`Network::flush`]: one system call per connection and turn.
//!
//! **Invariants**
//! - a connection that the node closed is never heard of again;
//! - a peer that does not read, does not speak or never ends a frame costs bounded memory and no one else's turn;
//! - the requests and responses of all inbound connections together are bounded by [`Limits::queued_bytes_max`];
//! - a connection on which nothing moves for [`Limits::idle_max`] is closed;
//! - a name is looked up by another thread (`server::addresses`); only the connection that needs it waits;
//! - running out of file descriptors pauses accepting and ends nothing. How many connections may stand is the node's
//!   decision, which knows who is a voter.

use std::collections::{BTreeMap, VecDeque};
use std::io;
use std::net::SocketAddr;
use std::sync::Arc;
use std::time::Duration;

use bytes::Bytes;
use mio::event::Source;
use mio::net::{TcpListener, TcpStream};
use mio::{Events, Interest, Poll, Token, Waker};

use crate::ids::{Endpoint, Listener};
use crate::os::readable::await_input;
use crate::protocol::{ConnectionId, Frame};
use crate::server::clock::Clock;
use crate::server::net::addresses::{Addresses, Policy};
use crate::server::net::binding::{BindError, bind, raise_descriptor_limit};
use crate::server::net::connection::{Connection, Incoming, Stage};
use crate::server::net::limit_counters::LimitCounters;
use crate::server::net::memory::Memory;
use crate::server::net::rotation::Rotation;
use crate::time::Instant;

mod accepting;
mod connecting;
mod waiting;

/// All sockets of one node.
#[derive(Debug)]
pub struct Network {
    poll: Poll,
    waker: Arc<Waker>,
    events: Events,
    /// When the last wait ended.
    now: Instant,
    acceptors: Vec<Acceptor>,
    connections: BTreeMap<ConnectionId, Connection>,
    /// Numbers inbound connections from 0.
    next_inbound: u64,
    addresses: Addresses,
    rotation: Rotation,
    /// Connections whose endpoint is being looked up. The node opens few.
    unresolved: Vec<(ConnectionId, Endpoint)>,
    limits: Limits,
    memory: Memory,
    /// When stalled connections are looked for; `None` while memory is not short.
    stall_check: Option<Instant>,
    /// The most connections that leave enough file descriptors for the node's files.
    connections_max: usize,
    /// Events of connections, delivered before any frame.
    news: VecDeque<Event>,
    /// Connections that may have a frame, each at most once a turn.
    ready: VecDeque<ConnectionId>,
    /// Connections whose share of this turn is used up.
    rested: VecDeque<ConnectionId>,
    /// Connections with frames to send.
    unsent: Vec<ConnectionId>,
    /// Connections that drain before they are dropped, by when they are dropped at the latest.
    closing: VecDeque<(Instant, ConnectionId)>,
    /// Attempts to connect that give way to the next address of the same name, and when.
    attempts: VecDeque<(Instant, ConnectionId)>,
    /// When accepting is tried again after the system ran out of descriptors.
    accept_again: Option<Instant>,
    /// When the connections are looked through for idle ones.
    idle_check: Option<Instant>,
    hits: LimitCounters,
    /// Why the last connections could not be made.
    failures: VecDeque<(ConnectionId, io::Error)>,
}

/// Bounds of a network. (`node::Config` has the same names.)
#[derive(Clone, Copy, Debug)]
pub struct Limits {
    /// Largest request accepted, without its length field.
    pub frame_bytes_max: usize,
    /// The most bytes of waiting requests, and of unsent responses. (Kafka: `queued.max.request.bytes`.)
    pub queued_bytes_max: usize,
    /// How long nothing may move on a connection before it is closed. (Kafka: `connections.max.idle.ms`.)
    pub idle_max: Duration,
    /// The endpoints whose names are looked up.
    pub names: Policy,
}

/// An event of the network.
#[derive(Debug)]
pub enum Event {
    /// A connection stands; `listener` is the index it was accepted on, 0 for one that the node asked for.
    Opened { connection: ConnectionId, listener: usize },
    /// A whole frame, without its length field.
    Frame { connection: ConnectionId, frame: Bytes },
    /// The connection is gone, or could not be made.
    Closed { connection: ConnectionId },
    /// Another thread has results or questions: the disk thread, a lookup of a name, or the thread that serves metrics.
    Woken,
    /// The operating system asks the process to stop.
    Signalled,
}

#[derive(Debug)]
struct Acceptor {
    socket: TcpListener,
    /// Index of the configured listener; `localhost` makes two acceptors of one listener.
    listener: usize,
}

impl Network {
    /// A network without listeners.
    pub fn new(limits: Limits) -> io::Result<Network> {
        let poll = Poll::new()?;
        let waker = Arc::new(Waker::new(poll.registry(), WAKER)?);
        Ok(Network {
            poll,
            now: Instant::ZERO,
            events: Events::with_capacity(EVENTS_MAX),
            acceptors: Vec::new(),
            connections: BTreeMap::new(),
            next_inbound: 0,
            addresses: Addresses::new(limits.names, Arc::clone(&waker)),
            rotation: Rotation::default(),
            waker,
            unresolved: Vec::new(),
            limits,
            memory: Memory::new(limits.queued_bytes_max),
            stall_check: None,
            connections_max: raise_descriptor_limit(),
            news: VecDeque::new(),
            ready: VecDeque::new(),
            rested: VecDeque::new(),
            unsent: Vec::new(),
            closing: VecDeque::new(),
            attempts: VecDeque::new(),
            accept_again: None,
            idle_check: None,
            hits: LimitCounters::default(),
            failures: VecDeque::new(),
        })
    }

    /// Lets another thread interrupt [`Network::wait`].
    pub fn waker(&self) -> Arc<Waker> {
        Arc::clone(&self.waker)
    }

    /// Reports [`Event::Signalled`] when this source becomes readable.
    pub fn watch_signals(&mut self, source: &mut impl Source) -> io::Result<()> {
        self.poll.registry().register(source, SIGNALS, Interest::READABLE)
    }

    /// The configuration mentions this endpoint: its name may be looked up, and is already.
    pub fn trust(&mut self, endpoint: &Endpoint, now: Instant) {
        self.addresses.trust(endpoint);
        self.addresses.of(endpoint, now);
    }

    /// From this call on, names need no trust.
    pub(crate) fn look_up_all_names(&mut self) {
        self.addresses.look_up_all();
    }

    /// Listens; connections are reported with `index`. A name with several addresses listens on each that this machine has.
    /// Returns these addresses.
    pub fn listen(&mut self, index: usize, listener: &Listener) -> Result<Vec<SocketAddr>, BindError> {
        let mut addresses = Vec::new();
        for socket in bind(listener)? {
            addresses.extend(socket.local_addr());
            let added = self.add_acceptor(socket, index);
            added.map_err(|source| BindError { listener: listener.clone(), source })?;
        }
        Ok(addresses)
    }

    fn add_acceptor(&mut self, mut socket: TcpListener, listener: usize) -> io::Result<()> {
        let token = Token(LISTENERS.0 - self.acceptors.len());
        self.poll.registry().register(&mut socket, token, Interest::READABLE)?;
        self.acceptors.push(Acceptor { socket, listener });
        Ok(())
    }

    /// Sleeps until something is ready or the timeout has passed. Does not sleep when the last turn left something over.
    pub fn wait(&mut self, timeout: Option<Duration>, now: Instant) -> io::Result<()> {
        self.close_stalled();
        for id in std::mem::take(&mut self.rested) {
            self.get_ready(id);
        }
        let until_stall_check = self.stall_check.map(|at| at.max(now).since(now));
        let timeout =
            if self.is_busy() { Some(Duration::ZERO) } else { timeout.into_iter().chain(until_stall_check).min() };
        let sleep = Clock::start();
        let polled = self.poll.poll(&mut self.events, timeout);
        // A lone voter may sleep for hours. With the time from before, the connection that wakes it would count as idle.
        let now = now + sleep.monotonic().since(Instant::ZERO);
        self.now = now;
        match polled {
            Err(error) if error.kind() == io::ErrorKind::Interrupted => return Ok(()),
            outcome => outcome?,
        }
        let readiness: Vec<Readiness> = self.events.iter().map(Readiness::from).collect();
        for readiness in readiness {
            match readiness.token {
                WAKER => {
                    self.news.push_back(Event::Woken);
                    self.on_names();
                }
                SIGNALS => self.news.push_back(Event::Signalled),
                token if token.0 > LISTENERS.0 - LISTENERS_MAX => self.accept(LISTENERS.0 - token.0, now),
                token => self.on_ready(connection_of(token), readiness),
            }
        }
        self.on_time(now);
        Ok(())
    }

    /// As [`Network::wait`], but the timeout is not rounded up to milliseconds. That costs one more system call.
    pub(in crate::server) fn wait_exactly(&mut self, timeout: Duration, clock: &Clock) -> io::Result<()> {
        if self.rested.is_empty() && !self.is_busy() {
            await_input(self.poll.registry(), timeout)?;
        }
        self.wait(Some(Duration::ZERO), clock.monotonic())
    }

    fn is_busy(&self) -> bool {
        !self.ready.is_empty() || !self.news.is_empty() || self.memory.has_work()
    }

    /// When [`Network::wait`] should return at the latest, for the network's own sake.
    pub fn deadline(&self) -> Option<Instant> {
        let due = [&self.closing, &self.attempts].into_iter().filter_map(|queue| queue.front().map(|&(at, _)| at));
        due.chain(self.accept_again).chain(self.idle_check).min()
    }

    /// The next thing that happened; `None` ends the turn.
    pub fn next_event(&mut self) -> Option<Event> {
        if let Some(event) = self.news.pop_front().or_else(|| self.end_waits()) {
            return Some(event);
        }
        while let Some(&id) = self.ready.front() {
            // One that is held, choked or waiting is queued again when it may go on.
            let Some(connection) = self.connections.get_mut(&id).filter(|connection| connection.may_read()) else {
                self.leave_ready();
                // A request that the node has not handled yet is forgotten if its client gives up.
                if self.connections.get(&id).is_some_and(Connection::is_abandoned) {
                    return Some(self.lose(id));
                }
                continue;
            };
            match connection.read(self.now) {
                Incoming::Frame(frame) => {
                    if let Some(event) = self.on_frame(id, frame) {
                        return Some(event);
                    }
                }
                Incoming::NeedsBuffer(bytes) => self.on_large_frame(id, bytes),
                Incoming::Later => {
                    let has_more = connection.is_readable;
                    self.leave_ready();
                    if has_more {
                        self.rested.push_back(id);
                    }
                }
                Incoming::Over => {
                    self.leave_ready();
                    return Some(self.lose(id));
                }
                Incoming::Nonsense(error) => {
                    self.leave_ready();
                    self.hits.add(
                        "socket.request.max.bytes",
                        self.now,
                        format_args!("closed connection {id}: {error}"),
                    );
                    return Some(self.lose(id));
                }
            }
        }
        None
    }

    /// Limits that were hit.
    pub fn hits(&mut self) -> &mut LimitCounters {
        &mut self.hits
    }

    /// Why a connection could not be made, if it is one of the last that failed.
    pub fn take_failure(&mut self, of: ConnectionId) -> Option<io::Error> {
        let place = self.failures.iter().position(|(id, _)| *id == of)?;
        self.failures.remove(place).map(|(_, error)| error)
    }

    /// How many connections stand or are being made.
    pub fn connections(&self) -> usize {
        self.connections.len()
    }

    /// Queues a frame; it leaves with the next [`Network::flush`]. Frames for a connection that is gone are dropped: its
    /// `Closed` is on the way.
    pub fn send(&mut self, id: ConnectionId, frame: Frame) {
        let Some(connection) = self.connections.get_mut(&id) else { return };
        let was_choked = connection.is_choked();
        self.memory.unsent_bytes -= connection.unsent_response_bytes();
        let is_queued = connection.queue(frame, self.now);
        self.memory.unsent_bytes += connection.unsent_response_bytes();
        if !is_queued {
            let what = format_args!("closed connection {id}: the peer does not read what it asked for");
            self.hits.add("outgoing bytes", self.now, what);
            let event = self.lose(id);
            return self.news.push_back(event);
        }
        if !was_choked && connection.is_choked() {
            self.hits.count("outgoing bytes choke");
        }
        self.unsent.push(id);
    }

    /// Closes a connection once what was sent has left; nothing more is heard of it.
    pub fn close(&mut self, id: ConnectionId, now: Instant) {
        self.news.retain(|event| event.connection() != Some(id));
        self.unresolved.retain(|(unresolved, _)| *unresolved != id);
        self.rotation.on_end(id);
        let Some(connection) = self.connections.get_mut(&id) else { return };
        if matches!(connection.stage, Stage::Connecting { .. }) || connection.is_drained() {
            return self.forget(id);
        }
        connection.stage = Stage::Closing;
        self.memory.leave(id);
        self.closing.push_back((now + CLOSE_WITHIN, id));
    }

    /// Closes all connections at once, so that their ids are free again. The listeners stay open.
    pub(in crate::server) fn close_all(&mut self) {
        self.flush();
        for id in Vec::from_iter(self.connections.keys().copied()) {
            self.rotation.on_end(id);
            self.forget(id);
        }
        self.news.retain(|event| event.connection().is_none());
        (self.unresolved, self.ready, self.rested, self.closing, self.attempts, self.failures) = Default::default();
    }

    /// Stops taking frames from a connection.
    pub fn hold(&mut self, id: ConnectionId) {
        if let Some(connection) = self.connections.get_mut(&id) {
            connection.is_held = true;
        }
    }

    /// Takes frames from it again.
    pub fn resume(&mut self, id: ConnectionId) {
        if let Some(connection) = self.connections.get_mut(&id) {
            connection.is_held = false;
            self.rest(id);
        }
    }

    /// Whether everything that was queued has been handed to the operating system. If a connection is lost, this is
    /// false until its `Closed` has been taken.
    pub fn is_drained(&self) -> bool {
        self.news.is_empty() && self.connections.values().all(Connection::is_drained)
    }

    /// Sends what is queued, as far as sockets take it.
    pub fn flush(&mut self) {
        let mut unsent = std::mem::take(&mut self.unsent);
        for id in unsent.drain(..) {
            self.write(id);
        }
        self.unsent = unsent;
    }

    fn write(&mut self, id: ConnectionId) {
        let Some(connection) = self.connections.get_mut(&id) else { return };
        if matches!(connection.stage, Stage::Connecting { .. }) {
            return;
        }
        let was_choked = !connection.may_read();
        self.memory.unsent_bytes -= connection.unsent_response_bytes();
        let written = connection.write(self.now);
        self.memory.unsent_bytes += connection.unsent_response_bytes();
        match (written, &connection.stage) {
            (Ok(()), Stage::Closing) if connection.is_drained() => self.forget(id),
            (Ok(()), _) if was_choked && connection.may_read() => self.rest(id),
            (Ok(()), _) => {}
            (Err(_), Stage::Closing) => self.forget(id),
            (Err(_), _) => {
                let event = self.lose(id);
                self.news.push_back(event);
            }
        }
    }

    fn on_ready(&mut self, id: ConnectionId, readiness: Readiness) {
        let Some(connection) = self.connections.get_mut(&id) else { return };
        connection.is_readable |= readiness.is_readable;
        connection.is_ending |= readiness.is_ending;
        connection.is_writable |= readiness.is_writable;
        if let Stage::Connecting { .. } = connection.stage {
            return self.on_connecting(id);
        }
        if readiness.is_writable {
            self.write(id);
        }
        if readiness.is_readable {
            self.get_ready(id);
        }
    }

    fn add(&mut self, id: ConnectionId, mut socket: TcpStream, stage: Stage) -> io::Result<()> {
        // Answers are small and awaited: Nagle's algorithm would only delay them.
        socket.set_nodelay(true)?;
        // A peer whose machine vanished is noticed even where nothing is sent. (Kafka: `Selector.configureSocketChannel`.)
        rustix::net::sockopt::set_socket_keepalive(&socket, true)?;
        self.poll.registry().register(&mut socket, token_of(id), Interest::READABLE | Interest::WRITABLE)?;
        // The configured limit is for requests: a Fetch response is as large as this side has asked for.
        let least = if id.is_outbound() { RESPONSE_BYTES_MAX } else { 0 };
        let frame_bytes_max = self.limits.frame_bytes_max.max(least);
        self.connections.insert(id, Connection::new(id, socket, stage, frame_bytes_max, self.now));
        self.idle_check.get_or_insert(self.now + self.limits.idle_max);
        Ok(())
    }

    fn on_time(&mut self, now: Instant) {
        if self.accept_again.is_some_and(|at| at <= now) {
            self.accept_again = None;
            for acceptor in 0..self.acceptors.len() {
                self.accept(acceptor, now);
            }
        }
        while let Some(&(_, id)) = self.closing.front().filter(|&&(at, _)| at <= now) {
            self.closing.pop_front();
            self.forget(id);
        }
        while let Some(&(_, id)) = self.attempts.front().filter(|&&(at, _)| at <= now) {
            self.attempts.pop_front();
            self.try_next_address(id);
        }
        if self.idle_check.is_some_and(|at| at <= now) {
            self.close_idle(now);
        }
    }

    /// Closes what has been idle for too long, and finds out when to look again. (Kafka: `IdleExpiryManager`.)
    fn close_idle(&mut self, now: Instant) {
        // A connection that waits for memory is not idle.
        self.connections.values_mut().filter(|connection| connection.is_waiting()).for_each(|it| it.used_at = now);
        let used = self.connections.iter().map(|(&id, connection)| (id, connection.used_at + self.limits.idle_max));
        let (idle, others): (Vec<_>, Vec<_>) = used.partition(|&(_, until)| until <= now);
        self.idle_check = others.iter().map(|&(_, until)| until).min();
        for (id, _) in idle {
            if self.connections.get(&id).is_some_and(|connection| matches!(connection.stage, Stage::Closing)) {
                self.forget(id);
                continue;
            }
            // That is the end of most connections, also of those that an election needed.
            self.hits.count("connections.max.idle.ms");
            let event = self.lose(id);
            self.news.push_back(event);
        }
    }

    /// Queues a connection to be read from in this turn.
    fn get_ready(&mut self, id: ConnectionId) {
        let Some(connection) = self.connections.get_mut(&id) else { return };
        if !connection.is_queued {
            connection.is_queued = true;
            connection.begin_turn();
            self.ready.push_back(id);
        }
    }

    /// Queues a connection to be read from in the next turn.
    fn rest(&mut self, id: ConnectionId) {
        self.rested.push_back(id);
    }

    fn leave_ready(&mut self) {
        let left = self.ready.pop_front().and_then(|id| self.connections.get_mut(&id));
        if let Some(connection) = left {
            connection.end_turn();
        }
    }

    /// Gives a connection up on its own account; the node must be told.
    fn lose(&mut self, id: ConnectionId) -> Event {
        self.rotation.on_loss(id, self.now);
        self.forget(id);
        Event::Closed { connection: id }
    }

    fn forget(&mut self, id: ConnectionId) {
        // Dropping the socket closes it and removes it from the poll.
        if let Some(connection) = self.connections.remove(&id) {
            self.memory.unsent_bytes -= connection.unsent_response_bytes();
            self.memory.leave(id);
        }
    }
}

impl Event {
    /// The connection it is about.
    pub fn connection(&self) -> Option<ConnectionId> {
        match self {
            Event::Opened { connection, .. } | Event::Frame { connection, .. } | Event::Closed { connection } => {
                Some(*connection)
            }
            Event::Woken | Event::Signalled => None,
        }
    }
}

/// The readiness of one socket.
#[derive(Clone, Copy, Debug)]
struct Readiness {
    token: Token,
    is_readable: bool,
    is_ending: bool,
    is_writable: bool,
}

impl From<&mio::event::Event> for Readiness {
    /// An error or a hang-up is something to read: reading says what it is.
    fn from(event: &mio::event::Event) -> Readiness {
        let is_ending = event.is_error() || event.is_read_closed() || event.is_write_closed();
        Readiness {
            token: event.token(),
            is_readable: event.is_readable() || is_ending,
            is_ending,
            is_writable: event.is_writable() || event.is_write_closed(),
        }
    }
}

fn token_of(id: ConnectionId) -> Token {
    Token(usize::try_from(id.0).expect("invariant: the server runs where usize has 64 bits"))
}

fn connection_of(token: Token) -> ConnectionId {
    ConnectionId(token.0 as u64)
}

/// The waker for other threads.
const WAKER: Token = Token(usize::MAX);

/// The signals' pipe.
const SIGNALS: Token = Token(usize::MAX - 1);

/// The first listener; the next ones count down. Connections never come near: they count up from 0 and from half way.
const LISTENERS: Token = Token(usize::MAX - 2);

/// Listening sockets at most, by tokens reserved.
const LISTENERS_MAX: usize = 1000;

/// Readiness events taken from the operating system at once.
const EVENTS_MAX: usize = 1024;

/// The largest response that is always accepted, 100 MiB.
const RESPONSE_BYTES_MAX: usize = 100 << 20;

/// How long a connection that was closed may take to drain, 5 s.
const CLOSE_WITHIN: Duration = Duration::from_secs(5);

#[cfg(test)]
#[path = "network_tests.rs"]
mod tests;
