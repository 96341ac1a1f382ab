//! Accepts the connections that other hosts open, as far as there are file descriptors for them.

use std::io;
use std::net::SocketAddr;
use std::time::Duration;

use mio::net::TcpStream;

use crate::protocol::ConnectionId;
use crate::server::net::connection::Stage;
use crate::server::net::network::{Acceptor, Event, Network};
use crate::time::Instant;

impl Network {
    pub(super) fn accept(&mut self, acceptor: usize, now: Instant) {
        for _ in 0..ACCEPTS_PER_TURN {
            if self.connections.len() >= self.connections_max {
                let most = self.connections_max;
                let what = format_args!("accepts no more than {most} connections: files need the other descriptors");
                self.hits.add("file descriptors", now, what);
                self.accept_again = Some(now + ACCEPT_BACKOFF);
                return;
            }
            let Acceptor { socket, listener } = &self.acceptors[acceptor];
            let listener = *listener;
            match socket.accept() {
                Ok((socket, peer)) => self.admit(socket, peer, listener),
                Err(error) if error.kind() == io::ErrorKind::WouldBlock => return,
                // The peer has given up already.
                Err(error) if matches!(error.kind(), io::ErrorKind::ConnectionAborted | io::ErrorKind::Interrupted) => {
                }
                // Out of descriptors or memory: connections wait in the backlog until there are some again.
                Err(error) => {
                    self.hits.add("file descriptors", now, format_args!("cannot accept a connection: {error}"));
                    self.accept_again = Some(now + ACCEPT_BACKOFF);
                    return;
                }
            }
        }
        self.accept_again = Some(now);
    }

    fn admit(&mut self, socket: TcpStream, peer: SocketAddr, listener: usize) {
        let id = ConnectionId(self.next_inbound);
        match self.add(id, socket, Stage::Open) {
            Ok(()) => {
                self.next_inbound += 1;
                self.news.push_back(Event::Opened { connection: id, listener });
                self.get_ready(id);
            }
            Err(error) => {
                self.hits.add("file descriptors", self.now, format_args!("lost a connection from {peer}: {error}"))
            }
        }
    }
}

/// Connections accepted by one listener before everybody else has a turn, 64.
const ACCEPTS_PER_TURN: usize = 64;

/// How long nothing is accepted after the system ran out of descriptors, 100 ms.
const ACCEPT_BACKOFF: Duration = Duration::from_millis(100);
