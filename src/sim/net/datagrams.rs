//! Frames between nodes that travel one by one, outside the order of their connection: lost, doubled, overtaken or held back.

use std::time::Duration;

use crate::interpreter::acts;
use crate::scenario::Fault;
use crate::sim::HostId;
use crate::sim::context::Context;
use crate::sim::net::{Arrival, HostState, Network, Packet, nanos};
use crate::sim::scheduled::ClusterEvent;
use crate::time::Instant;
use crate::trace::event::{Act, Deed};

impl Network {
    /// From now on, half of the second copies arrive up to this much later, even if their link is cut by then.
    pub(crate) fn hold_copies(&mut self, at_most: Duration) {
        self.copies_held_for = at_most;
    }

    /// A link releases its held copies together. One by one, old heartbeats would keep a follower from campaigning.
    fn release_time(&mut self, now: Instant, from: HostId, to: HostId) -> Instant {
        if self.releases.get(&(from, to)).is_none_or(|at| *at <= now) {
            let most = nanos(self.copies_held_for);
            let at = now + Duration::from_nanos(self.stream(from, to).between(0, most));
            self.releases.insert((from, to), at);
        }
        self.releases[&(from, to)]
    }

    /// The receiver of this datagram.
    pub fn datagram_receiver(&self, slot: u32) -> Option<HostId> {
        self.datagrams[slot as usize].as_ref().map(|&(number, lane, _)| self.receiver(number, lane))
    }

    /// Delivers a datagram, unless the link is cut or the receiver is not up.
    pub fn datagram(&mut self, world: &mut Context<'_>, slot: u32, receiver: HostState) -> Option<Arrival> {
        let (number, lane, parcel) = self.datagrams[slot as usize].take()?;
        self.free_slots.push(slot);
        let (from, to) = self.hosts_of(number, lane);
        let was_held = self.held.iter().position(|held| *held == slot).map(|place| self.held.swap_remove(place));
        let is_lost = self.is_cut(from, to) && was_held.is_none() || receiver != HostState::Up;
        let arrival = if is_lost { None } else { self.take(world, number, lane, parcel, receiver) };
        if arrival.is_none() {
            self.mark_unreliable((from, to), world.now);
        }
        self.connections.served(number);
        arrival
    }

    pub(super) fn send_datagram(&mut self, world: &mut Context<'_>, number: u32, lane: usize, parcel: Packet) {
        let (from, to) = self.hosts_of(number, lane);
        if self.impairment_hits(Fault::Reset, from, to) {
            return self.reset_by_frame(world, number, lane);
        }
        let faults = self.faults;
        let is_lost = faults.drop > 0 && self.stream(from, to).chance(faults.drop * 3, 100);
        if is_lost || self.impairment_hits(Fault::Drop, from, to) {
            world
                .fault_counts
                .add_described(Fault::Drop, || Act::of(Deed::FrameLost { link: acts::link((from, to), self.nodes) }));
            return self.mark_unreliable((from, to), world.now);
        }
        let mut copies = 1;
        let is_doubled = faults.duplicate > 0 && self.stream(from, to).chance(faults.duplicate * 3, 100);
        if is_doubled || self.impairment_hits(Fault::Duplicate, from, to) {
            world.fault_counts.add_described(Fault::Duplicate, || {
                Act::of(Deed::FrameDoubled { link: acts::link((from, to), self.nodes) })
            });
            copies = 2;
        }
        for copy in 0..copies {
            let mut delay = self.delay(world, from, to);
            let is_overtaken = faults.reorder > 0 && self.stream(from, to).chance(faults.reorder * 5, 100);
            if is_overtaken || self.impairment_hits(Fault::Reorder, from, to) {
                delay += delay * 20;
                let what = || Act::of(Deed::FrameOvertaken { link: acts::link((from, to), self.nodes), takes: delay });
                world.fault_counts.add_described(Fault::Reorder, what);
            }
            let slot = self.free_slots.pop().unwrap_or(self.datagrams.len() as u32);
            if copy > 0
                && !self.copies_held_for.is_zero()
                && !self.is_cut(from, to)
                && self.stream(from, to).chance(1, 2)
            {
                delay += self.release_time(world.now, from, to).since(world.now);
                self.held.push(slot);
            }
            if copies > 1 || delay > self.prompt_delay {
                self.mark_unreliable((from, to), world.now + delay);
            }
            if slot as usize == self.datagrams.len() {
                self.datagrams.push(None);
            }
            self.datagrams[slot as usize] = Some((number, lane, parcel.clone()));
            self.schedule(world, world.now + delay, number, ClusterEvent::Datagram { slot });
        }
    }
}
