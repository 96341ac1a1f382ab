//! Packets that wait for the bandwidth of their link. [`crate::interpreter::routes`] describes how connections share it.
//!
//! A packet meets the latency and the faults of its link when its last byte has left.
//!
//! **Invariant.** A lane has an outbox exactly while the queue has its event `BurstLeaves`.

use std::collections::VecDeque;
use std::time::Duration;

use bytes::Bytes;

use crate::sim::context::Context;
use crate::sim::net::{Network, Packet};
use crate::sim::scheduled::ClusterEvent;

/// The packets of one lane that have not left, oldest first.
pub(super) type Outbox = VecDeque<Unsent>;

#[derive(Debug)]
pub(super) struct Unsent {
    packet: Packet,
    /// Its bytes that are in no burst yet.
    unbooked_bytes: u64,
}

impl Network {
    /// Sends a packet on a lane. It leaves after all earlier ones.
    pub(in crate::sim) fn put(&mut self, world: &mut Context<'_>, number: u32, lane: usize, packet: Packet) {
        if self.routes.is_none() {
            return self.launch(world, number, lane, packet);
        }
        let unbooked_bytes = packet.frame().map_or(0, |frame| frame.len() as u64 + LENGTH_FIELD_BYTES);
        if let Some(outbox) = self.outboxes.get_mut(&(number, lane)) {
            return outbox.push_back(Unsent { packet, unbooked_bytes });
        }
        if unbooked_bytes == 0 || self.burst_bytes_max(number, lane).is_none() {
            return self.launch(world, number, lane, packet);
        }
        self.book_burst(world, number, lane, Outbox::from([Unsent { packet, unbooked_bytes }]));
    }

    /// The burst of a lane has left: its whole packets begin to travel, and the lane books its next burst.
    pub(crate) fn burst_leaves(&mut self, world: &mut Context<'_>, number: u32, lane: usize) {
        let connection = &self.connections[number];
        let is_established = connection.is_accepted && !connection.is_in_backlog;
        if is_established && connection.ends.iter().all(|end| !end.is_open) {
            // The receiver has given up, and its reset has reached the sender.
            self.drop_unsent(number, lane);
        }
        let is_unlimited = self.burst_bytes_max(number, lane).is_none();
        // A fault may reset the connection at any packet, which empties the outbox.
        while let Some(outbox) = self.outboxes.get_mut(&(number, lane))
            && outbox.front().is_some_and(|first| first.unbooked_bytes == 0 || is_unlimited)
            && let Some(Unsent { packet, .. }) = outbox.pop_front()
        {
            self.launch(world, number, lane, packet);
        }
        if let Some(outbox) = self.outboxes.remove(&(number, lane)).filter(|outbox| !outbox.is_empty()) {
            self.book_burst(world, number, lane, outbox);
        }
        self.connections.served(number);
    }

    /// Loses the packets of a lane that have not left.
    pub(super) fn drop_unsent(&mut self, number: u32, lane: usize) {
        self.outboxes.get_mut(&(number, lane)).into_iter().for_each(Outbox::clear);
    }

    /// The frames that have not left, in one direction of all connections.
    pub(super) fn unsent_frames_in(&self, lane: usize) -> impl Iterator<Item = &Bytes> {
        let outboxes = self.outboxes.iter().filter(move |((_, own_lane), _)| *own_lane == lane);
        outboxes.flat_map(|(_, outbox)| outbox).filter_map(|unsent| unsent.packet.frame())
    }

    /// Shortens every longer distance to this one, and removes all limits of bandwidth.
    pub(crate) fn speed_up(&mut self, distance_max: Duration) {
        self.routes.iter_mut().for_each(|routes| routes.speed_up(distance_max));
    }

    fn book_burst(&mut self, world: &mut Context<'_>, number: u32, lane: usize, mut outbox: Outbox) {
        let burst_bytes_max = self.burst_bytes_max(number, lane).expect("invariant: only a limited link has bursts");
        let mut burst_bytes = 0;
        for unsent in &mut outbox {
            let taken = unsent.unbooked_bytes.min(burst_bytes_max - burst_bytes);
            unsent.unbooked_bytes -= taken;
            burst_bytes += taken;
            if burst_bytes == burst_bytes_max {
                break;
            }
        }
        let link = self.hosts_of(number, lane);
        let routes = self.routes.as_mut().expect("invariant: a limited link has a route");
        let leaves_at = routes.book(link, world.now, burst_bytes);
        if burst_bytes == burst_bytes_max {
            // The link is saturated, so a core must expect timeouts.
            self.disturb(link, leaves_at);
        }
        self.outboxes.insert((number, lane), outbox);
        self.schedule(world, leaves_at, number, ClusterEvent::BurstLeaves { connection: number, lane: lane as u8 });
    }

    fn burst_bytes_max(&self, number: u32, lane: usize) -> Option<u64> {
        self.routes.as_ref()?.burst_bytes_max(self.hosts_of(number, lane))
    }
}

/// A packet has its frame without this field.
const LENGTH_FIELD_BYTES: u64 = 4;
