//! Resets by a fault, and the time until which resets and delayed packets have touched each host, for the reports of faults to a
//! core. The judge asks about single links, and only about the faults that can make a call time out.

use std::time::Duration;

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

    /// A packet on this link is lost, doubled or late, and has its last effect at this time.
    pub(super) fn mark_unreliable(&mut self, (from, to): (HostId, HostId), until: Instant) {
        let link = self.link_index(from, to);
        self.unreliable_until[link] = self.unreliable_until[link].max(Some(until));
    }

    /// Whether all packets between two hosts have arrived once and promptly, from this time on.
    pub(crate) fn is_reliable_since(&self, (one, other): (HostId, HostId), since: Instant) -> bool {
        let links = [self.link_index(one, other), self.link_index(other, one)];
        links.into_iter().all(|link| self.unreliable_until[link] < Some(since))
    }

    /// The longest wait for a packet or a sync that makes no call time out.
    pub(crate) fn prompt_delay(&self) -> Duration {
        self.prompt_delay
    }
}

/// A packet is prompt within this part of an election timeout. A library may give a call no more than a heartbeat's interval.
pub(super) const PROMPT_DELAY_DIVISOR: u32 = 16;
