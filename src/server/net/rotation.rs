//! The order in which a connection tries the addresses of a name.
//!
//! One name can stand for several nodes. A node or a tool closes its connection to one that knows no leader or does not answer,
//! and the next connection must reach another. So an address goes to the end of the line when a connection to it fails or ends.
//!
//! One name can also stand for one node, with an address that drops all packets. Each attempt there costs time, so:
//! - an address keeps its place while its connection stands, and if the peer ends a connection that has lasted;
//! - an address that was silent comes last for a while;
//! - an address gets little time at first if one of the other IP version has answered.

use std::collections::BTreeMap;
use std::net::SocketAddr;
use std::time::Duration;

use crate::protocol::ConnectionId;
use crate::time::Instant;

/// The addresses that outbound connections use, and those that they have left.
#[derive(Debug, Default)]
pub(super) struct Rotation {
    /// The address of each connection, and the time of the attempt.
    used: BTreeMap<ConnectionId, (SocketAddr, Instant)>,
    /// Oldest first, each with the time until which it counts as silent; zero if it was not silent.
    left: Vec<(SocketAddr, Instant)>,
}

impl Rotation {
    /// A connection tries this address.
    pub fn on_attempt(&mut self, id: ConnectionId, address: SocketAddr, now: Instant) {
        self.used.insert(id, (address, now));
    }

    /// The attempt has failed, or this side has closed the connection.
    pub fn on_end(&mut self, id: ConnectionId) {
        self.leave(id, Instant::ZERO);
    }

    /// The attempt has got no answer.
    pub fn on_silence(&mut self, id: ConnectionId, now: Instant) {
        self.leave(id, now + SILENT_FOR);
    }

    /// The peer has ended the connection, or it was idle for too long.
    pub fn on_loss(&mut self, id: ConnectionId, now: Instant) {
        match self.used.get(&id) {
            Some(&(_, since)) if since + LASTING <= now => _ = self.used.remove(&id),
            _ => self.on_end(id),
        }
    }

    /// Puts the addresses of a name into the order in which to try them. A name server may shuffle them at each lookup.
    pub fn sort(&self, addresses: &mut [SocketAddr], now: Instant) {
        addresses.sort_by_cached_key(|address| {
            let place = self.left.iter().position(|(left, _)| left == address)?;
            Some((now < self.left[place].1, place))
        });
    }

    /// How long this address may take to answer before the others are tried.
    pub fn patience(&self, address: SocketAddr, others: &[SocketAddr], now: Instant) -> Duration {
        let has_answered = |(left, silent_until): &(SocketAddr, Instant)| {
            *silent_until == Instant::ZERO && left.is_ipv4() != address.is_ipv4() && others.contains(left)
        };
        // If the search has gone on since the last attempt, the address may be that of a distant leader.
        let is_repeated = |&(left, silent_until): &(SocketAddr, Instant)| {
            left == address && silent_until > Instant::ZERO && now < silent_until + SILENT_FOR
        };
        let is_brief = self.left.iter().any(has_answered) && !self.left.iter().any(is_repeated);
        if is_brief { BRIEF_ATTEMPT_WITHIN } else { ATTEMPT_WITHIN }
    }

    fn leave(&mut self, id: ConnectionId, silent_until: Instant) {
        let Some((address, _)) = self.used.remove(&id) else { return };
        self.left.retain(|(left, _)| *left != address);
        self.left.push((address, silent_until));
        if self.left.len() > ADDRESSES_MAX {
            self.left.remove(0);
        }
    }
}

/// How long one of several addresses may take to answer: voters give up a request after 2 s.
const ATTEMPT_WITHIN: Duration = Duration::from_millis(500);

/// Enough within one region, and too short to disturb an election.
const BRIEF_ATTEMPT_WITHIN: Duration = Duration::from_millis(20);

/// How long a silent address comes last. After that it has a turn again, because the leader may have started there.
const SILENT_FOR: Duration = Duration::from_secs(10);

/// A connection that the peer ends sooner counts as refused: a proxy accepts connections for a node that is down.
const LASTING: Duration = Duration::from_secs(10);

/// Addresses whose place is remembered. Peers may name any number of them.
const ADDRESSES_MAX: usize = 256;

#[cfg(test)]
mod tests {
    use super::*;

    const ID: ConnectionId = ConnectionId::FIRST_OUTBOUND;

    /// Begins a connection to a name with three addresses, and returns the number of the chosen one.
    fn connect(rotation: &mut Rotation, now: Instant) -> u16 {
        let mut addresses = [1, 2, 3].map(|port| SocketAddr::from(([127, 0, 0, 1], port)));
        rotation.sort(&mut addresses, now);
        rotation.on_attempt(ID, addresses[0], now);
        addresses[0].port()
    }

    #[test]
    fn addresses_take_turns_and_a_silent_one_is_passed_over_for_a_while() {
        let (mut rotation, now) = (Rotation::default(), Instant::ZERO);
        assert_eq!(connect(&mut rotation, now), 1);
        rotation.on_silence(ID, now);
        for expected in [2, 3, 2, 3] {
            assert_eq!(connect(&mut rotation, now), expected);
            rotation.on_end(ID);
        }
        assert_eq!(connect(&mut rotation, now + SILENT_FOR), 1);
    }

    #[test]
    fn the_other_ip_version_gets_its_full_time_only_in_a_long_search() {
        let (mut rotation, now) = (Rotation::default(), Instant::ZERO);
        let [v4, v6]: [SocketAddr; 2] = ["127.0.0.1:1", "[::1]:1"].map(|text| text.parse().unwrap());
        assert_eq!(rotation.patience(v4, &[v6], now), ATTEMPT_WITHIN);
        rotation.on_attempt(ID, v4, now);
        rotation.on_end(ID);
        assert_eq!(rotation.patience(v6, &[v4], now), BRIEF_ATTEMPT_WITHIN);
        rotation.on_attempt(ID, v6, now);
        rotation.on_silence(ID, now);
        assert_eq!(rotation.patience(v6, &[v4], now + SILENT_FOR), ATTEMPT_WITHIN);
        assert_eq!(rotation.patience(v6, &[v4], now + SILENT_FOR * 2), BRIEF_ATTEMPT_WITHIN);
    }

    #[test]
    fn an_address_that_has_worked_keeps_its_place() {
        let (mut rotation, later) = (Rotation::default(), Instant::ZERO + LASTING);
        assert_eq!(connect(&mut rotation, Instant::ZERO), 1);
        rotation.on_loss(ID, later);
        assert_eq!(connect(&mut rotation, later), 1);
        rotation.on_loss(ID, later);
        assert_eq!(connect(&mut rotation, later), 2);
    }
}
