//! A relay between clients and one node, which can cut connections in the midst of a frame.
//!
//! Bytes go both ways as they come. When the relay is told to cut, every connection that stands passes half of what it
//! reads next and is then closed on both sides: a request that ends in the middle for the node, or an answer that does for
//! the client.
//!
//! A relay that knows the links of a scenario instead holds bytes back while their direction is cut or delayed: see `linked`.
//!
//! It is a tool for tests, for `torture` and for scenarios: threads for each direction, no limits.

#![expect(clippy::disallowed_methods, clippy::disallowed_types, reason = "real sockets, threads and time")]

mod linked;

use std::io::{self, Read, Write};
use std::net::{Ipv4Addr, Shutdown, SocketAddr, TcpListener, TcpStream};
use std::sync::atomic::{AtomicBool, AtomicU64, Ordering};
use std::sync::{Arc, OnceLock};
use std::thread;
use std::time::Duration;

use crate::ids::Endpoint;
use crate::interpreter::HostId;
use crate::real_quorum::links::Links;
use crate::real_quorum::members::HeldPorts;

/// A relay to one node; ends with the value.
#[derive(Debug)]
pub struct Relay {
    address: SocketAddr,
    state: Arc<State>,
}

#[derive(Debug, Default)]
struct State {
    /// How often it was told to cut; a connection that began before the last one is to end.
    cuts: AtomicU64,
    /// How many connections were cut with bytes under way.
    done: AtomicU64,
    is_over: AtomicBool,
    /// If set, the relay connects only while our own node holds the port.
    ports: OnceLock<HeldPorts>,
    /// If set, the links of a scenario, and the node behind this relay.
    links: OnceLock<(Links, HostId)>,
}

impl Relay {
    /// Listens on a loopback port that the system chooses, and relays to `node`.
    pub fn start(node: SocketAddr) -> io::Result<Relay> {
        let listener = TcpListener::bind((Ipv4Addr::LOCALHOST, 0))?;
        let address = listener.local_addr()?;
        let state = Arc::new(State::default());
        let shared = Arc::clone(&state);
        thread::Builder::new().name("kraftbed-relay".into()).spawn(move || accept(&listener, node, &shared))?;
        Ok(Relay { address, state })
    }

    /// Keeps clients away from another server that takes the port while the node is down.
    pub(crate) fn guard(&self, ports: &HeldPorts) {
        self.state.ports.get_or_init(|| ports.clone());
    }

    /// Applies the faults of these links to all later connections to this node.
    pub(crate) fn follow(&self, links: &Links, node: HostId) {
        self.state.links.get_or_init(|| (links.clone(), node));
    }

    /// Where clients connect.
    pub fn endpoint(&self) -> Endpoint {
        Endpoint::new(&self.address.ip().to_string(), self.address.port())
    }

    /// Cuts every connection that stands, at the next bytes on it.
    pub fn cut(&self) {
        self.state.cuts.fetch_add(1, Ordering::Relaxed);
    }

    /// How many connections were cut so far.
    pub fn cut_so_far(&self) -> u64 {
        self.state.done.load(Ordering::Relaxed)
    }
}

impl Drop for Relay {
    fn drop(&mut self) {
        self.state.is_over.store(true, Ordering::Relaxed);
        // The accepting thread checks whether it should end at each new connection.
        let _ = TcpStream::connect(self.address);
    }
}

fn accept(listener: &TcpListener, node: SocketAddr, state: &Arc<State>) {
    for client in listener.incoming() {
        if state.is_over.load(Ordering::Relaxed) {
            return;
        }
        let Ok(client) = client else { continue };
        let state = Arc::clone(state);
        spawn(move || match state.links.get() {
            Some((links, host)) => linked::connect(client, node, (links, *host), &state),
            None => connect(client, node, &state),
        });
    }
}

fn connect(client: TcpStream, node: SocketAddr, state: &Arc<State>) {
    let since = state.cuts.load(Ordering::Relaxed);
    for (from, to) in directions(client, node, state).into_iter().flatten() {
        let state = Arc::clone(state);
        spawn(move || pump(from, to, since, &state));
    }
}

/// Connects to the node. Returns the sender and the receiver of the requests, and those of the responses. If the node is down, the
/// client's connection, which is accepted already, is closed.
fn directions(client: TcpStream, node: SocketAddr, state: &State) -> Option<[(TcpStream, TcpStream); 2]> {
    if state.ports.get().is_some_and(|ports| !ports.are_held()) {
        return None;
    }
    let server = TcpStream::connect(node).ok()?;
    for stream in [&client, &server] {
        let _ = (stream.set_nodelay(true), stream.set_read_timeout(Some(POLL)));
    }
    Some([(client.try_clone().ok()?, server.try_clone().ok()?), (server, client)])
}

/// Passes bytes on until either side ends or the connection is cut.
fn pump(from: TcpStream, mut to: TcpStream, since: u64, state: &State) {
    let mut buffer = vec![0; BUFFER_BYTES];
    while !state.is_over.load(Ordering::Relaxed) {
        let Some(read) = receive(&from, &mut buffer) else { break };
        let is_cut = !read.is_empty() && state.cuts.load(Ordering::Relaxed) != since;
        let passed = if is_cut { &read[..read.len() / 2] } else { read };
        if to.write_all(passed).is_err() {
            break;
        }
        if is_cut {
            state.done.fetch_add(1, Ordering::Relaxed);
            break;
        }
    }
    let _ = (from.shutdown(Shutdown::Both), to.shutdown(Shutdown::Both));
}

/// The next bytes, or none if the socket's timeout comes first; `None` if the sender has closed.
fn receive<'a>(mut from: &TcpStream, buffer: &'a mut [u8]) -> Option<&'a [u8]> {
    use io::ErrorKind::{Interrupted, TimedOut, WouldBlock};
    match from.read(buffer) {
        Ok(0) => None,
        Ok(count) => Some(&buffer[..count]),
        Err(error) => matches!(error.kind(), WouldBlock | TimedOut | Interrupted).then_some(&[]),
    }
}

/// If the system has no thread left, the connection that the work owns is closed.
fn spawn(work: impl FnOnce() + Send + 'static) {
    let _ = thread::Builder::new().name("kraftbed-relay".into()).spawn(work);
}

/// How often a thread that waits for bytes checks whether the relay is over.
const POLL: Duration = Duration::from_millis(500);

/// Bytes passed on at once.
const BUFFER_BYTES: usize = 64 << 10;

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_cut_passes_half_of_what_comes_next() {
        let listener = TcpListener::bind((Ipv4Addr::LOCALHOST, 0)).unwrap();
        let relay = Relay::start(listener.local_addr().unwrap()).unwrap();
        let mut client = TcpStream::connect(relay.address).unwrap();
        let (mut server, _) = listener.accept().unwrap();
        let mut heard = [0; 5];
        client.write_all(b"whole").unwrap();
        server.read_exact(&mut heard).unwrap();
        server.write_all(b"reply").unwrap();
        client.read_exact(&mut heard).unwrap();
        assert_eq!(&heard, b"reply");
        relay.cut();
        client.write_all(b"a request").unwrap();
        let mut rest = Vec::new();
        server.read_to_end(&mut rest).unwrap();
        assert_eq!(rest, b"a re");
        assert!(client.read(&mut heard).is_ok_and(|read| read == 0), "the client sees the end, too");
        assert_eq!(relay.cut_so_far(), 1);
    }
}
