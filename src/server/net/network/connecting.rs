//! How a connection to another node begins: its name is looked up, and its addresses are tried one after another.

use std::collections::VecDeque;
use std::io;
use std::net::SocketAddr;

use mio::net::TcpStream;

use crate::ids::Endpoint;
use crate::protocol::ConnectionId;
use crate::server::net::addresses::Found;
use crate::server::net::connection::Stage;
use crate::server::net::network::{Event, Network};
use crate::time::Instant;

impl Network {
    /// Begins to connect; `Opened` or `Closed` follows.
    pub fn connect(&mut self, id: ConnectionId, endpoint: &Endpoint, now: Instant) {
        assert!(id.is_outbound(), "the node numbers its own connections from FIRST_OUTBOUND");
        self.now = self.now.max(now);
        match self.addresses.of(endpoint, now) {
            Found::Addresses(mut addresses) => {
                if addresses.is_empty() {
                    self.keep_failure(id, io::Error::new(io::ErrorKind::NotFound, "the name has no address"));
                }
                self.rotation.sort(&mut addresses, now);
                self.try_addresses(id, addresses.into());
            }
            Found::Later => self.unresolved.push((id, endpoint.clone())),
            Found::Refused => {
                let what = format_args!(
                    "the host of {endpoint} is not looked up, because controller.quorum.voters does not have that \
                     name, or too many lookups are under way"
                );
                self.hits.add("trusted names", now, what);
                self.news.push_back(Event::Closed { connection: id });
            }
        }
    }

    /// Decides whether an attempt has succeeded, failed or is still going on, as `mio::net::TcpStream::connect` advises.
    pub(super) fn on_connecting(&mut self, id: ConnectionId) {
        let connection = self.connections.get_mut(&id).expect("invariant: the caller has just found it");
        let Stage::Connecting { others } = &mut connection.stage else { return };
        let failure = connection.socket.take_error().unwrap_or_else(Some);
        let stands = connection.socket.peer_addr().map(drop);
        match (failure, stands) {
            (None, Ok(())) => {
                connection.stage = Stage::Open;
                connection.is_writable = true;
                self.take_failure(id);
                self.news.push_back(Event::Opened { connection: id, listener: 0 });
                self.get_ready(id);
                self.unsent.push(id);
            }
            (None, Err(error)) if error.kind() == io::ErrorKind::NotConnected => {}
            (failure, stands) => {
                let others = std::mem::take(others);
                if let Some(error) = failure.or(stands.err()) {
                    self.keep_failure(id, error);
                }
                self.forget(id);
                self.try_addresses(id, others);
            }
        }
    }

    fn try_addresses(&mut self, id: ConnectionId, mut addresses: VecDeque<SocketAddr>) {
        // The next address has a time limit of its own.
        self.attempts.retain(|&(_, tried)| tried != id);
        while let Some(address) = addresses.pop_front() {
            self.rotation.on_attempt(id, address, self.now);
            let begun = TcpStream::connect(address)
                .and_then(|socket| self.add(id, socket, Stage::Connecting { others: addresses.clone() }));
            match begun {
                Ok(()) if addresses.is_empty() => return,
                Ok(()) => {
                    let until = self.now + self.rotation.patience(address, addresses.make_contiguous(), self.now);
                    return self.attempts.insert(self.attempts.partition_point(|&(at, _)| at <= until), (until, id));
                }
                Err(error) => self.keep_failure(id, error),
            }
        }
        self.news.push_back(Event::Closed { connection: id });
    }

    /// Keeps the reason until it is [taken](Network::take_failure). The last address of a name counts.
    fn keep_failure(&mut self, id: ConnectionId, why: io::Error) {
        self.rotation.on_end(id);
        self.take_failure(id);
        self.failures.push_back((id, why));
        if self.failures.len() > FAILURES_MAX {
            self.failures.pop_front();
        }
    }

    /// Gives up an attempt that has not been answered, if there is another address to try.
    pub(super) fn try_next_address(&mut self, id: ConnectionId) {
        let Some(connection) = self.connections.get_mut(&id) else { return };
        let Stage::Connecting { others } = &mut connection.stage else { return };
        let others = std::mem::take(others);
        if !others.is_empty() {
            self.rotation.on_silence(id, self.now);
            self.forget(id);
            self.try_addresses(id, others);
        }
    }

    /// Goes on with the connections whose names have been looked up.
    pub(super) fn on_names(&mut self) {
        if self.addresses.collect(self.now) {
            for (id, endpoint) in std::mem::take(&mut self.unresolved) {
                self.connect(id, &endpoint, self.now);
            }
        }
    }
}

/// Failures that are kept. Not every client takes them.
const FAILURES_MAX: usize = 64;
