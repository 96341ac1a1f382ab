//! Resets by a fault, and the time until which resets and delayed packets have touched each host, for the reports of faults to a
//! core.

use crate::interpreter::acts;
use crate::scenario::Fault;
use crate::sim::HostId;
use crate::sim::context::Context;
use crate::sim::net::Network;
use crate::time::Instant;
use crate::trace::event::{Act, Deed};

impl Network {
    /// The fault `reset` has hit a frame in this lane.
    pub(super) fn reset_by_frame(&mut self, world: &mut Context<'_>, number: u32, lane: usize) {
        let (from, to) = self.hosts_of(number, lane);
        let what = || Act::of(Deed::ConnectionReset { link: Some(acts::link((from, to), self.nodes)) });
        world.fault_counts.add_described(Fault::Reset, what);
        self.reset(world, number);
    }

    /// A fault between a client and a node counts only for the client.
    pub(super) fn disturb(&mut self, (from, to): (HostId, HostId), until: Instant) {
        let last = from.max(to);
        for host in if last.index() < self.nodes { [from, to] } else { [last, last] } {
            self.disturbed_until[host.index()] = self.disturbed_until[host.index()].max(Some(until));
        }
    }

    /// Whether a connection of this host was reset, or had a delayed packet, at this time or later.
    pub(crate) fn is_disturbed_since(&self, host: HostId, since: Instant) -> bool {
        self.disturbed_until[host.index()] >= Some(since)
    }
}
