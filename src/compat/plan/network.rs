//! The released network, whose methods take a context with a released plan.

use std::time::Duration;

use crate::compat::plan::plan::Plan;
use crate::compat::sim::scheduled::ScheduledEvent;
use crate::protocol::ConnectionId;
use crate::sim::HostId;
use crate::sim::cluster::faults::fault_counts::FaultCounts;
use crate::sim::context::Context;
use crate::sim::decide::Decider;
use crate::sim::net::{self, Arrival, FlowControl, HostState, Packet};
use crate::sim::queue::Queue;
use crate::sim::scheduled::Scheduled;
use crate::time::Instant;

/// All links and connections of a world.
#[derive(Debug)]
pub struct Network {
    network: net::Network,
    /// Frames handed to their receiver.
    pub delivered: u64,
}

/// The state of the world that one of its parts, such as the network, may use while it acts.
#[derive(Debug)]
pub struct WorldContext<'a> {
    /// The simulated time, without any clock's error.
    pub now: Instant,
    pub queue: &'a mut Queue<ScheduledEvent>,
    pub plan: &'a Plan,
    /// Counts of the faults that took effect.
    pub fault_counts: &'a mut FaultCounts,
}

impl WorldContext<'_> {
    /// Lets the live network act, and moves the events that it schedules into the released queue.
    fn with_live<T>(&mut self, act: impl FnOnce(&mut Context<'_>) -> T) -> T {
        let mut queue = Queue::new(None);
        let result = act(&mut Context { now: self.now, queue: &mut queue, fault_counts: self.fault_counts });
        while let Some((at, Scheduled::Cluster(event))) = queue.pop() {
            self.queue.push(at, event.into());
        }
        result
    }
}

impl Network {
    /// A network of healthy links between the plan's nodes and `clients` clients.
    pub fn new(plan: &Plan, decider: &Decider, clients: usize) -> Network {
        Network { network: net::Network::new(&plan.live(), decider, clients), delivered: 0 }
    }

    /// Ends the random faults, and sets the latency of healthy links.
    pub fn calm(&mut self, latency: (Duration, Duration)) {
        self.network.calm(latency);
    }

    /// Opens a connection to another host; `Accepted` or `Closed` comes back.
    pub fn connect(
        &mut self,
        world: &mut WorldContext<'_>,
        opener: HostId,
        id: ConnectionId,
        acceptor: Option<HostId>,
    ) {
        world.with_live(|live| self.network.connect(live, opener, id, acceptor.into()));
    }

    /// Sends a frame. If the connection is gone, the frame is lost without an error, as on a socket that was just
    /// reset.
    pub fn send(&mut self, world: &mut WorldContext<'_>, from: HostId, id: ConnectionId, parcel: Packet) {
        world.with_live(|live| self.network.send(live, from, id, parcel));
    }

    /// Closes a connection from one side. Packets sent before still arrive; then the other side learns of it.
    pub fn close(&mut self, world: &mut WorldContext<'_>, from: HostId, id: ConnectionId) {
        world.with_live(|live| self.network.close(live, from, id));
    }

    /// The number of connections that can still have events.
    pub fn connections(&self) -> usize {
        self.network.connections()
    }

    /// Whether a packet that a fault has delayed is still under way.
    pub fn has_late_packets(&self, now: Instant) -> bool {
        self.network.has_late_packets(now)
    }

    /// The host at the other end.
    pub fn peer(&self, host: HostId, id: ConnectionId) -> Option<HostId> {
        self.network.peer(host, id)
    }

    /// Stops or resumes the deliveries to this side.
    pub fn hold(&mut self, world: &mut WorldContext<'_>, host: HostId, id: ConnectionId, hold: FlowControl) {
        world.with_live(|live| self.network.hold(live, host, id, hold));
    }

    /// A process ends. After a kill, its kernel closes the connections; after a power loss, peers get no close.
    pub fn host_down(&mut self, world: &mut WorldContext<'_>, host: HostId, presence: HostState) {
        world.with_live(|live| self.network.host_down(live, host, presence));
    }

    /// A paused host continues. Packets that its kernel kept arrive at once, and so before its timers. Some belong to connections
    /// that the process does not know yet, or has closed.
    pub fn host_continues(&mut self, world: &mut WorldContext<'_>, host: HostId) {
        world.with_live(|live| self.network.host_continues(live, host));
    }

    /// Cuts a link in one direction. Each cut must be healed separately.
    pub fn cut(&mut self, from: HostId, to: HostId) {
        self.network.cut(from, to);
    }

    /// Heals one cut.
    pub fn heal(&mut self, world: &mut WorldContext<'_>, from: HostId, to: HostId) {
        world.with_live(|live| self.network.heal(live, from, to));
    }

    /// Heals all cuts of these links.
    pub fn heal_all(&mut self, world: &mut WorldContext<'_>, is_healed: impl Fn(HostId, HostId) -> bool) {
        world.with_live(|live| self.network.heal_all(live, is_healed));
    }

    /// Resets an open connection, which `pick` chooses by its index; its packets are lost.
    pub fn reset_one(&mut self, world: &mut WorldContext<'_>, pick: impl FnOnce(usize) -> usize) -> bool {
        world.with_live(|live| self.network.reset_one(live, pick))
    }

    /// The receiver of this direction.
    pub fn receiver(&self, number: u32, lane: usize) -> HostId {
        self.network.receiver(number, lane)
    }

    /// Delivers the first packet of a lane, unless the link is cut or the receiver does not read.
    pub fn arrive(
        &mut self,
        world: &mut WorldContext<'_>,
        number: u32,
        lane: usize,
        receiver: HostState,
    ) -> Option<Arrival> {
        let arrival = world.with_live(|live| self.network.arrive(live, number, lane, receiver));
        self.delivered += u64::from(arrival.as_ref().is_some_and(|it| matches!(it.parcel, Packet::Frame { .. })));
        arrival
    }

    /// Resets a connection if a cut still blocks this lane.
    pub fn lane_timeout(&mut self, world: &mut WorldContext<'_>, number: u32, lane: usize) {
        world.with_live(|live| self.network.lane_timeout(live, number, lane));
    }

    /// Closes a connection that was not accepted in time.
    pub fn connect_timeout(&mut self, world: &mut WorldContext<'_>, number: u32) {
        world.with_live(|live| self.network.connect_timeout(live, number));
    }

    /// The receiver of this datagram.
    pub fn datagram_receiver(&self, slot: u32) -> Option<HostId> {
        self.network.datagram_receiver(slot)
    }

    /// Delivers a datagram, unless the link is cut or the receiver is not up.
    pub fn datagram(&mut self, world: &mut WorldContext<'_>, slot: u32, receiver: HostState) -> Option<Arrival> {
        let arrival = world.with_live(|live| self.network.datagram(live, slot, receiver));
        self.delivered += u64::from(arrival.as_ref().is_some_and(|it| matches!(it.parcel, Packet::Frame { .. })));
        arrival
    }
}
