//! A connection over a link that a scenario can cut and delay.
//!
//! The relay imitates what a sender sees of TCP. A cut direction keeps its bytes, and its close, until it heals. A connection that
//! begins during a cut reaches the node only after the cut, and only if its sender still waits. Delays never reorder bytes.
//! On a link with a bandwidth, the relay reads only as fast as the bytes leave, so the sender's socket fills up.

use std::io::Write;
use std::net::{Shutdown, SocketAddr, TcpStream};
use std::sync::Arc;
use std::sync::atomic::Ordering;
use std::sync::mpsc::{Receiver, SyncSender, sync_channel};
use std::thread::sleep;
use std::time::{Duration, Instant};

use crate::interpreter::HostId;
use crate::interpreter::orders::Link;
use crate::real_quorum::links::{Links, Passage};
use crate::real_quorum::relay::{BUFFER_BYTES, POLL, State, directions, receive, spawn};

/// One direction of a connection.
#[derive(Clone)]
struct Lane {
    links: Links,
    link: Link,
    state: Arc<State>,
}

/// Bytes and the time of their arrival. No bytes stand for the close.
type Packet = (Instant, Vec<u8>);

/// Serves a new connection to this node.
pub(super) fn connect(client: TcpStream, address: SocketAddr, (links, node): (&Links, HostId), state: &Arc<State>) {
    let Some((caller, first_bytes)) = await_handshake(&client, links, node, state) else { return };
    let [requests, responses] =
        [(caller, node), (node, caller)].map(|link| Lane { links: links.clone(), link, state: Arc::clone(state) });
    // The handshake of TCP takes one round trip.
    for lane in [&requests, &responses] {
        let Passage::After(delay) = links.passage(lane.link) else { return };
        lane.sleep_until(Instant::now() + delay);
    }
    let Some([to_node, to_caller]) = directions(client, address, state) else { return };
    spawn(move || responses.carry(to_caller, &[]));
    requests.carry(to_node, &first_bytes);
}

/// Reads until the first request names its sender, and the link is open in both directions. A sender that no step can name has the
/// link of the node to itself, which has no faults. `None` if the sender gives up.
fn await_handshake(client: &TcpStream, links: &Links, node: HostId, state: &State) -> Option<(HostId, Vec<u8>)> {
    client.set_read_timeout(Some(HANDSHAKE_POLL)).ok()?;
    let (mut buffer, mut bytes) = (vec![0; BUFFER_BYTES], Vec::new());
    while !state.is_over.load(Ordering::Relaxed) {
        bytes.extend_from_slice(receive(client, &mut buffer)?);
        let Some(caller) = client_id(&bytes).map(|id| links.host_of(id).unwrap_or(node)) else { continue };
        if !links.is_cut((caller, node)) && !links.is_cut((node, caller)) {
            return Some((caller, bytes));
        }
    }
    None
}

/// The client id of the request that begins with these bytes; `None` while the bytes end before it.
///
/// ```text
/// | length: 4 | API: 2 | version: 2 | correlation id: 4 | length of the id, or -1: 2 | the id | …
/// ```
fn client_id(bytes: &[u8]) -> Option<&[u8]> {
    let (length, rest) = bytes.get(12..)?.split_first_chunk()?;
    rest.get(..usize::try_from(i16::from_be_bytes(*length)).unwrap_or(0))
}

impl Lane {
    /// Reads on this thread and delivers on another, so that the delays of successive packets overlap.
    fn carry(&self, (from, to): (TcpStream, TcpStream), first_bytes: &[u8]) {
        let (packets, arrivals) = sync_channel(PACKETS_MAX);
        let lane = self.clone();
        spawn(move || lane.deliver(&arrivals, to));
        let mut buffer = vec![0; BUFFER_BYTES];
        let mut next = Some(first_bytes);
        while let Some(bytes) = next {
            if self.is_over() || !bytes.is_empty() && !self.send(&packets, bytes) {
                let _ = from.shutdown(Shutdown::Both);
                return;
            }
            next = receive(&from, &mut buffer);
        }
        self.send(&packets, &[]);
    }

    /// Returns false if the connection ends.
    fn send(&self, packets: &SyncSender<Packet>, mut bytes: &[u8]) -> bool {
        loop {
            let (burst_bytes, leaves_at) = self.links.book_burst(self.link, bytes.len());
            let (burst, rest) = bytes.split_at(burst_bytes);
            let Passage::After(delay) = self.links.passage(self.link) else { return false };
            if packets.send((leaves_at + delay, burst.to_vec())).is_err() {
                return false;
            }
            self.sleep_until(leaves_at.checked_sub(BOOKED_AHEAD).unwrap_or(leaves_at));
            if rest.is_empty() {
                return true;
            }
            bytes = rest;
        }
    }

    fn deliver(&self, arrivals: &Receiver<Packet>, mut to: TcpStream) {
        for (due, bytes) in arrivals {
            self.sleep_until(due);
            if self.links.is_cut(self.link) {
                while !self.is_over() && !self.links.await_open(self.link, POLL) {}
                // The sender repeats the bytes that the cut has lost.
                self.sleep_until(Instant::now() + self.links.draw_distance(self.link));
            }
            if self.is_over() || to.write_all(&bytes).is_err() {
                break;
            }
        }
        let _ = to.shutdown(Shutdown::Both);
    }

    fn sleep_until(&self, due: Instant) {
        while let Some(rest) = due.checked_duration_since(Instant::now()).filter(|_| !self.is_over()) {
            sleep(rest.min(POLL));
        }
    }

    fn is_over(&self) -> bool {
        self.state.is_over.load(Ordering::Relaxed)
    }
}

/// How often a connection that waits for its link looks whether the cut has healed.
const HANDSHAKE_POLL: Duration = Duration::from_millis(5);

/// A lane books its next burst so long before the last one has left. A thread wakes late, and the link would be idle meanwhile.
const BOOKED_AHEAD: Duration = Duration::from_millis(5);

/// The most packets under way in one direction. Then the sender's own socket fills up.
const PACKETS_MAX: usize = 1024;
