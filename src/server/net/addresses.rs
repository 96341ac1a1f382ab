//! From host names to socket addresses, without making the node wait.
//!
//! Addresses and `localhost` are known at once. `localhost` is both loopback addresses, IPv4 first, whatever the system's
//! resolver says of it: a client that resolves it to `::1` must be served like one that takes `127.0.0.1`. Any other name
//! is looked up by a thread of its own, because a lookup may take half a minute and the node has one thread.
//!
//! Peers tell where the leader listens, and a peer may tell anything. So only names that the node's own configuration
//! mentions are looked up ([`Addresses::trust`]). In a dynamic quorum the leader may have any name, so all are looked up; the
//! names of the voters are trusted, and others never take their place.
//!
//! **Invariants**
//! - one question per name is under way, and at most `NAMES_MAX` names beside the trusted ones are known or asked for;
//! - what was found is used for `FRESH_FOR`, that nothing was found for `NOTHING_FOR`;
//! - after a lookup without an answer, the last addresses are used until one has an answer again. A quorum must be able to
//!   elect a leader while the name server is down.

use std::collections::BTreeMap;
use std::io;
use std::net::{IpAddr, Ipv4Addr, Ipv6Addr, SocketAddr, ToSocketAddrs};
use std::sync::Arc;
use std::sync::mpsc::{Receiver, Sender, channel};
use std::thread;
use std::time::Duration;

use mio::Waker;

use crate::ids::Endpoint;
use crate::time::Instant;

/// The names of one network, and the answers of the threads that look them up.
#[derive(Debug)]
pub struct Addresses {
    policy: Policy,
    names: BTreeMap<Box<str>, Name>,
    answers: Receiver<Answer>,
    /// Every thread gets a copy.
    for_threads: (Sender<Answer>, Arc<Waker>),
}

/// The endpoints whose names are looked up.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Policy {
    /// Those that were [trusted](Addresses::trust): a node's.
    Trusted,
    /// All: a client believes the brokers that it was told to ask.
    All,
}

/// The state of an endpoint's lookup.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Found {
    /// Where to connect to, in the order to try; empty when there is nothing.
    Addresses(Vec<SocketAddr>),
    /// It is being looked up; ask again after [`Addresses::collect`].
    Later,
    /// It will not be looked up: the name is not trusted, or there are too many.
    Refused,
}

#[derive(Debug, Default)]
struct Name {
    is_trusted: bool,
    is_asked: bool,
    /// The addresses found, and how long they are valid.
    found: Option<(Vec<IpAddr>, Instant)>,
    /// Whether they are those of an earlier lookup, because the last one found nothing.
    is_outdated: bool,
}

type Answer = (Box<str>, Vec<IpAddr>);

impl Addresses {
    /// No names yet. Each lookup ends with a call of `waker`.
    pub fn new(policy: Policy, waker: Arc<Waker>) -> Addresses {
        let (answer, answers) = channel();
        Addresses { policy, names: BTreeMap::new(), answers, for_threads: (answer, waker) }
    }

    /// From this call on, names need no trust.
    pub(crate) fn look_up_all(&mut self) {
        self.policy = Policy::All;
    }

    /// The configuration mentions this host: it may be looked up.
    pub fn trust(&mut self, endpoint: &Endpoint) {
        if at_once(endpoint).is_none() {
            self.names.entry(endpoint.host.to_ascii_lowercase().into()).or_default().is_trusted = true;
        }
    }

    /// The state of an endpoint's lookup; the first call for a name starts it.
    pub fn of(&mut self, endpoint: &Endpoint, now: Instant) -> Found {
        if let Some(addresses) = at_once(endpoint) {
            return Found::Addresses(addresses);
        }
        let host: Box<str> = endpoint.host.to_ascii_lowercase().into();
        let is_trusted = self.policy == Policy::All || self.names.get(&host).is_some_and(|name| name.is_trusted);
        if !is_trusted || !self.names.contains_key(&host) && !self.has_room() {
            return Found::Refused;
        }
        let name = self.names.entry(host.clone()).or_default();
        let is_fresh = name.found.as_ref().is_some_and(|(_, until)| now < *until);
        let state = match &name.found {
            Some((found, _)) if is_fresh || name.is_outdated => {
                Found::Addresses(found.iter().map(|&ip| SocketAddr::new(ip, endpoint.port)).collect())
            }
            _ => Found::Later,
        };
        if is_fresh || std::mem::replace(&mut name.is_asked, true) {
            return state;
        }
        match self.ask(host.clone()) {
            Ok(()) => state,
            Err(_) => {
                // No thread can be made at this moment. The next call for this name tries again.
                self.names.entry(host).or_default().is_asked = false;
                Found::Refused
            }
        }
    }

    /// Takes in what the threads have found; whether there was anything.
    pub fn collect(&mut self, now: Instant) -> bool {
        let mut is_news = false;
        while let Ok((host, found)) = self.answers.try_recv() {
            let patience = if found.is_empty() { NOTHING_FOR } else { FRESH_FOR };
            let name = self.names.entry(host).or_default();
            name.is_asked = false;
            let last = name.found.take().map(|(last, _)| last).unwrap_or_default();
            name.is_outdated = found.is_empty() && !last.is_empty();
            name.found = Some((if name.is_outdated { last } else { found }, now + patience));
            is_news = true;
        }
        is_news
    }

    /// Makes room for one more name by dropping one that no connection waits for.
    fn has_room(&mut self) -> bool {
        if self.names.values().filter(|name| !name.is_trusted).count() >= NAMES_MAX {
            let idle = self.names.iter().find(|(_, name)| !name.is_asked && !name.is_trusted);
            let Some(host) = idle.map(|(host, _)| host.clone()) else { return false };
            self.names.remove(&host);
        }
        true
    }

    /// Looks a name up in its own thread: a name server that does not answer must not delay the other names.
    fn ask(&self, host: Box<str>) -> io::Result<()> {
        let (answers, waker) = self.for_threads.clone();
        // No thread joins this one: a lookup cannot be interrupted.
        thread::Builder::new().name("kraftbed-names".into()).spawn(move || {
            let found = look_up(&host).unwrap_or_default();
            // The receiver is gone if the node is.
            if answers.send((host, found)).is_ok() {
                let _ = waker.wake();
            }
        })?;
        Ok(())
    }
}

/// Looks an endpoint up, however long that takes; at least one address comes back.
pub fn resolve(endpoint: &Endpoint) -> io::Result<Vec<SocketAddr>> {
    if let Some(addresses) = at_once(endpoint) {
        return Ok(addresses);
    }
    let found = look_up(&endpoint.host)?;
    match found.is_empty() {
        true => Err(io::Error::new(io::ErrorKind::NotFound, "the name has no address")),
        false => Ok(found.into_iter().map(|ip| SocketAddr::new(ip, endpoint.port)).collect()),
    }
}

/// The name under which other machines may find this one; `None` if it is called by a name that has no address.
///
/// It is the name of the address that the host name stands for, if it leads back there, else that address. (Java:
/// `InetAddress.getLocalHost().getCanonicalHostName()`.)
pub fn host_name() -> Option<String> {
    let addresses = look_up(&dns_lookup::get_hostname().ok()?).ok()?;
    // As Java does, IPv4 first.
    let address = addresses.iter().find(|address| address.is_ipv4()).or_else(|| addresses.first())?;
    let is_right = |name: &String| look_up(name).is_ok_and(|found| found.contains(address));
    Some(dns_lookup::lookup_addr(address).ok().filter(is_right).unwrap_or_else(|| address.to_string()))
}

/// The warning if a host name means only this machine. Debian gives the machine's own name the address 127.0.1.1.
pub(in crate::server) fn misleading_name(endpoint: &Endpoint, addresses: &[SocketAddr]) -> Option<String> {
    let host = &*endpoint.host;
    let is_name = !host.eq_ignore_ascii_case("localhost") && host.parse::<IpAddr>().is_err();
    let local = addresses.first().filter(|_| is_name && addresses.iter().all(|address| address.ip().is_loopback()))?;
    Some(format!(
        "{host} is {} here, perhaps in /etc/hosts, so other machines cannot connect. Leave the host out of listeners, as in \
         PLAINTEXT://:{}, or change that address",
        local.ip(),
        endpoint.port
    ))
}

/// The addresses of an endpoint that needs no lookup: an address, `localhost`, or no host, which means every interface.
fn at_once(endpoint: &Endpoint) -> Option<Vec<SocketAddr>> {
    let both = |v4: Ipv4Addr, v6: Ipv6Addr| vec![IpAddr::V4(v4), IpAddr::V6(v6)];
    let ips = match &*endpoint.host {
        "" => both(Ipv4Addr::UNSPECIFIED, Ipv6Addr::UNSPECIFIED),
        host if host.eq_ignore_ascii_case("localhost") => both(Ipv4Addr::LOCALHOST, Ipv6Addr::LOCALHOST),
        host => vec![host.parse().ok()?],
    };
    Some(ips.into_iter().map(|ip| SocketAddr::new(ip, endpoint.port)).collect())
}

fn look_up(host: &str) -> io::Result<Vec<IpAddr>> {
    let mut found = Vec::new();
    for address in (host, 0).to_socket_addrs()? {
        if !found.contains(&address.ip()) {
            found.push(address.ip());
        }
    }
    Ok(found)
}

/// How long an address is believed, 30 s. (Java: `networkaddress.cache.ttl`.)
const FRESH_FOR: Duration = Duration::from_secs(30);

/// How long a name without an address is not looked up again, 10 s. (Java: `networkaddress.cache.negative.ttl`.)
const NOTHING_FOR: Duration = Duration::from_secs(10);

/// Names known at once beside those trusted, 64.
const NAMES_MAX: usize = 64;

#[cfg(test)]
mod tests {
    use mio::{Events, Poll, Token};

    use super::*;

    fn addresses(policy: Policy) -> (Addresses, Poll) {
        let poll = Poll::new().unwrap();
        let waker = Arc::new(Waker::new(poll.registry(), Token(0)).unwrap());
        (Addresses::new(policy, waker), poll)
    }

    fn text(host: &str) -> Vec<String> {
        resolve(&Endpoint::new(host, 9092)).unwrap().iter().map(SocketAddr::to_string).collect()
    }

    #[test]
    fn localhost_is_both_families() {
        assert_eq!(text("localhost"), ["127.0.0.1:9092", "[::1]:9092"]);
    }

    #[test]
    fn an_address_is_itself_and_no_host_is_every_interface() {
        assert_eq!(text("127.0.0.2"), ["127.0.0.2:9092"]);
        assert_eq!(text("::1"), ["[::1]:9092"]);
        assert_eq!(text(""), ["0.0.0.0:9092", "[::]:9092"]);
    }

    #[test]
    fn the_name_of_this_machine_has_an_address() {
        if let Some(name) = host_name() {
            assert!(!resolve(&Endpoint::new(&name, 1)).unwrap().is_empty(), "{name}");
        }
    }

    #[test]
    fn only_trusted_names_are_looked_up_and_nobody_waits_for_them() {
        let (mut addresses, mut poll) = addresses(Policy::Trusted);
        let here = Endpoint::new("127.0.0.1", 1);
        let known = addresses.of(&here, Instant::ZERO);
        assert_eq!(known, Found::Addresses(resolve(&here).unwrap()), "an address needs no trust");
        // The system refuses an empty label without a question to a name server, which may take long to answer.
        let name = Endpoint::new("nowhere..invalid", 1);
        assert_eq!(addresses.of(&name, Instant::ZERO), Found::Refused);
        addresses.trust(&Endpoint::new("NOWHERE..invalid", 2));
        assert_eq!(addresses.of(&name, Instant::ZERO), Found::Later);
        assert_eq!(addresses.of(&name, Instant::ZERO), Found::Later, "one question is under way");
        let mut events = Events::with_capacity(1);
        while !addresses.collect(Instant::ZERO) {
            poll.poll(&mut events, Some(Duration::from_secs(30))).unwrap();
            assert!(!events.is_empty(), "the answer wakes the node");
        }
        assert_eq!(addresses.of(&name, Instant::ZERO), Found::Addresses(Vec::new()));
        let later = Instant::ZERO + NOTHING_FOR;
        assert_eq!(addresses.of(&name, later), Found::Later, "it is asked again after a while");
    }

    #[test]
    fn the_last_addresses_are_used_while_the_name_server_is_down() {
        let (mut addresses, _poll) = addresses(Policy::All);
        // The system refuses an empty label without a question to a name server.
        let name = Endpoint::new("nowhere..invalid", 1);
        let answer = |found: &[IpAddr]| -> Answer { (Box::from(&*name.host), found.to_vec()) };
        let here = IpAddr::V4(Ipv4Addr::LOCALHOST);
        let known = Found::Addresses(vec![SocketAddr::new(here, 1)]);
        addresses.for_threads.0.send(answer(&[here])).unwrap();
        assert!(addresses.collect(Instant::ZERO));
        assert_eq!(addresses.of(&name, Instant::ZERO), known);
        addresses.for_threads.0.send(answer(&[])).unwrap();
        assert!(addresses.collect(Instant::ZERO));
        assert_eq!(addresses.of(&name, Instant::ZERO), known);
        assert_eq!(addresses.of(&name, Instant::ZERO + NOTHING_FOR), known, "also while it is looked up again");
    }

    #[test]
    fn a_name_that_other_machines_cannot_use_is_told() {
        let told = |host: &str, address: &str| {
            misleading_name(&Endpoint::new(host, 1), &[SocketAddr::new(address.parse().expect("an address"), 1)])
        };
        assert!(told("kafka-1", "127.0.1.1").expect("a warning").starts_with("kafka-1 is 127.0.1.1 here"));
        for (host, address) in
            [("kafka-1", "10.0.0.1"), ("localhost", "127.0.0.1"), ("127.0.0.1", "127.0.0.1"), ("", "::")]
        {
            assert_eq!(told(host, address), None, "{host}");
        }
    }

    #[test]
    fn names_are_bounded() {
        let (mut addresses, _poll) = addresses(Policy::All);
        for number in 0..NAMES_MAX {
            let name = Name { is_asked: true, ..Name::default() };
            addresses.names.insert(format!("{number}.invalid").into(), name);
        }
        assert_eq!(addresses.of(&Endpoint::new("more.invalid", 1), Instant::ZERO), Found::Refused);
        addresses.names.get_mut("7.invalid").unwrap().is_asked = false;
        assert_eq!(addresses.of(&Endpoint::new("more.invalid", 1), Instant::ZERO), Found::Later);
        assert_eq!(addresses.names.len(), NAMES_MAX);
    }
}
