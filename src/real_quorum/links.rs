//! The distances, bandwidths, cuts and delays of the links between real nodes and clients. The relays ask here how to treat the
//! bytes of each direction.
//!
//! **Invariant.** A direction has at most one impairment of each kind: a new one replaces the old one.

#![expect(clippy::disallowed_types, reason = "the threads of the relays share the links, in real time")]

use std::collections::BTreeMap;
use std::sync::{Arc, Condvar, Mutex, MutexGuard, PoisonError};
use std::time::{Duration, Instant};

use crate::interpreter::HostId;
use crate::interpreter::orders::Link;
use crate::interpreter::routes::Routes;
use crate::prng::Prng;
use crate::scenario::Fault;
use crate::scenario::script::impairment::Impairment;
use crate::time;

/// All links of a quorum. Clones share them.
#[derive(Clone, Debug)]
pub(crate) struct Links(Arc<Shared>);

/// The number of the action that has begun a fault.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub(crate) struct FaultId(pub u32);

/// A fault in one direction of a link.
#[derive(Clone, Copy, Debug)]
pub(crate) struct LinkFault {
    pub id: FaultId,
    pub link: Link,
    /// `None` for a cut.
    pub impairment: Option<Impairment>,
}

/// The treatment of some bytes.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum Passage {
    After(Duration),
    /// The bytes are lost, and their connection ends.
    Reset,
}

#[derive(Debug)]
struct Shared {
    hosts_by_client_id: BTreeMap<Vec<u8>, HostId>,
    state: Mutex<State>,
    healed: Condvar,
    /// The time zero of the routes.
    began: Instant,
}

#[derive(Debug)]
struct State {
    faults: Vec<LinkFault>,
    hits: BTreeMap<(FaultId, Fault), u64>,
    /// Only with regions or a bandwidth.
    routes: Option<Routes>,
    prng: Prng,
}

impl Links {
    /// Links without faults. All hosts connect from the loopback address, so only the `client.id` of a request tells its sender.
    pub fn new(client_ids: impl Iterator<Item = String>, routes: Option<Routes>, prng: Prng) -> Links {
        let hosts_by_client_id = client_ids.map(String::into_bytes).zip((0..).map(HostId)).collect();
        let state = Mutex::new(State { faults: Vec::new(), hits: BTreeMap::new(), routes, prng });
        Links(Arc::new(Shared { hosts_by_client_id, state, healed: Condvar::new(), began: Instant::now() }))
    }

    /// Begins a fault.
    pub fn add(&self, fault: LinkFault) {
        let kind = |fault: &LinkFault| fault.impairment.map(|it| it.kind);
        let is_replaced =
            |old: &LinkFault| old.impairment.is_some() && (old.link, kind(old)) == (fault.link, kind(&fault));
        let mut state = self.state();
        state.faults.retain(|old| !is_replaced(old));
        state.faults.push(fault);
    }

    /// Ends these faults.
    pub fn heal(&self, is_healed: impl Fn(&LinkFault) -> bool) {
        self.state().faults.retain(|fault| !is_healed(fault));
        self.0.healed.notify_all();
    }

    /// Draws the treatment of the next bytes in this direction. A cut is no part of it: see [`Links::await_open`].
    pub fn passage(&self, link: Link) -> Passage {
        let mut delay = self.draw_distance(link);
        let State { faults, hits, prng, .. } = &mut *self.state();
        for fault in faults.iter().filter(|fault| fault.link == link) {
            let Some(Impairment { kind, by: (least, most), odds, .. }) = fault.impairment else { continue };
            if !prng.chance(odds.0, odds.1) {
                continue;
            }
            *hits.entry((fault.id, kind)).or_default() += 1;
            if kind == Fault::Reset {
                return Passage::Reset;
            }
            delay += Duration::from_nanos(prng.range(least as u64..most as u64 + 1));
        }
        Passage::After(delay)
    }

    /// The latency between the regions of the two ends, for the next bytes.
    pub fn draw_distance(&self, link: Link) -> Duration {
        let State { routes, prng, .. } = &mut *self.state();
        let Some((least, most)) = routes.as_ref().and_then(|routes| routes.distance(link)) else {
            return Duration::ZERO;
        };
        Duration::from_nanos(prng.range(least.as_nanos() as u64..most.as_nanos() as u64 + 1))
    }

    /// Books the first burst of so many bytes. Returns its length, and the time at which it has left.
    pub fn book_burst(&self, link: Link, bytes: usize) -> (usize, Instant) {
        let (now, began) = (Instant::now(), self.0.began);
        let Some(routes) = &mut self.state().routes else { return (bytes, now) };
        let burst_bytes = routes.burst_bytes_max(link).map_or(bytes, |most| bytes.min(most as usize));
        let leaves_at = routes.book(link, time::Instant::ZERO + now.duration_since(began), burst_bytes as u64);
        (burst_bytes, began + leaves_at.since(time::Instant::ZERO))
    }

    /// Removes all distances and limits of bandwidth. Returns whether there were any.
    pub fn speed_up(&self) -> bool {
        self.state().routes.take().is_some()
    }

    /// Waits until this direction is not cut. Returns false if it is still cut after this time.
    pub fn await_open(&self, link: Link, within: Duration) -> bool {
        let waited = self.0.healed.wait_timeout_while(self.state(), within, |state| state.is_cut(link));
        !waited.unwrap_or_else(PoisonError::into_inner).1.timed_out()
    }

    /// Whether this direction is cut.
    pub fn is_cut(&self, link: Link) -> bool {
        self.state().is_cut(link)
    }

    /// Whether such a fault is in force.
    pub fn has(&self, is_meant: impl Fn(&LinkFault) -> bool) -> bool {
        self.state().faults.iter().any(is_meant)
    }

    /// How often each impairment has delayed bytes, or has reset a connection.
    pub fn hits(&self) -> BTreeMap<(FaultId, Fault), u64> {
        self.state().hits.clone()
    }

    /// `None` for a sender that no step can name, such as the operator.
    pub fn host_of(&self, client_id: &[u8]) -> Option<HostId> {
        self.0.hosts_by_client_id.get(client_id).copied()
    }

    fn state(&self) -> MutexGuard<'_, State> {
        self.0.state.lock().unwrap_or_else(PoisonError::into_inner)
    }
}

impl State {
    fn is_cut(&self, link: Link) -> bool {
        self.faults.iter().any(|fault| fault.link == link && fault.impairment.is_none())
    }
}
