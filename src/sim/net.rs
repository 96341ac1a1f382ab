//! The network: connections that carry whole frames, and their faults.
//!
//! *Stream mode.* A connection has two directions (lanes), each first in, first out. As over TCP, packet loss and
//! reordering appear as delay, stalls and resets. There is no order across connections, so packets of an old connection
//! may arrive after those of a newer one. A cut link keeps its packets until it is healed or the connection times out.
//!
//! *Datagram mode* (only between replicas): single frames are lost, duplicated or reordered.

mod datagrams;
mod delays;
mod disturbances;
mod holds;
mod pipes;
mod ports;
mod under_way;

use std::collections::BTreeMap;
use std::time::Duration;

use litemap::LiteMap;

use crate::interpreter::routes::Routes;
use crate::protocol::ConnectionId;
use crate::scenario::Fault;
use crate::scenario::drawn::Plan;
use crate::sim::HostId;
use crate::sim::cluster::faults::held::{Impaired, Link as LinkOf};
use crate::sim::connections::{Connection, Connections, End};
use crate::sim::context::Context;
use crate::sim::decide::{Decider, Stream};
use crate::sim::roster::Roster;
use crate::sim::scheduled::ClusterEvent;
use crate::time::Instant;

pub(crate) use crate::sim::connections::Packet;
pub(crate) use ports::StreamState;

/// A packet that is delivered to a host.
#[derive(Debug)]
pub struct Arrival {
    /// The receiver.
    pub host: HostId,
    /// The sender.
    pub from: HostId,
    /// The connection, by the number that the receiver gave it.
    pub connection: ConnectionId,
    pub parcel: Packet,
}

/// How a host treats packets that arrive.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum HostState {
    /// It runs.
    Up,
    /// The process is paused; the kernel keeps the packets.
    Paused,
    /// No process listens; the kernel refuses connections.
    Down,
    /// The host has no power, and does not answer.
    Dark,
}

/// All links and connections of a world.
#[derive(Debug)]
pub(crate) struct Network {
    decider: Decider,
    hosts: usize,
    nodes: usize,
    links: Vec<Link>,
    /// All connections. In this file, the `number` of a connection is its place here.
    pub(super) connections: Connections,
    /// By host, and by the host's id of a connection: the number of the connection, and the host's side of it.
    tables: Vec<LiteMap<ConnectionId, (u32, usize)>>,
    /// By host: how many connections it has accepted.
    inbound: Vec<u64>,
    /// Datagrams on their way: the number of the connection, the lane and the packet.
    datagrams: Vec<Option<(u32, usize, Packet)>>,
    /// Places in `datagrams` that are free again.
    free_slots: Vec<u32>,
    is_datagram: bool,
    /// The longest time for which the network holds back the second copy of a datagram; zero if it holds back none.
    copies_held_for: Duration,
    /// The places in `datagrams` of those copies. They are past the place where a link is cut.
    held: Vec<u32>,
    /// When each link next releases them.
    releases: LiteMap<(HostId, HostId), Instant>,
    latency: (Duration, Duration),
    /// Only with regions or a bandwidth.
    routes: Option<Routes>,
    /// By the number of the connection, and the lane.
    outboxes: BTreeMap<(u32, usize), pipes::Outbox>,
    faults: FaultStrengths,
    holds: Option<holds::Holds>,
    /// Links that steps have impaired.
    pub(super) impaired: Impaired<LinkOf>,
    /// By host: the time of its last reset, or of the arrival of its last delayed packet.
    disturbed_until: Vec<Option<Instant>>,
    /// By link: the time of its last lost packet, or of the arrival of its last packet that was doubled or later than `prompt_delay`.
    unreliable_until: Vec<Option<Instant>>,
    prompt_delay: Duration,
    /// Frames handed to their receiver.
    pub delivered: u64,
    /// The bytes of all frames that were sent.
    pub sent_bytes: u64,
}

/// The strength of each network fault; 0 is off.
#[derive(Clone, Copy, Debug, Default)]
struct FaultStrengths {
    reset: u64,
    stall: u64,
    jitter: u64,
    drop: u64,
    duplicate: u64,
    reorder: u64,
}

#[derive(Debug)]
struct Link {
    /// The number of cuts. The link works only without any.
    cuts: u32,
    stream: Option<Box<Stream>>,
}

/// The other end of an attempt to connect.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum Acceptor {
    Host(HostId),
    /// No host has the address, and the attempt fails at once.
    Refused,
    /// No host has the address, and the attempt times out.
    Silent,
}

impl Acceptor {
    /// The host that accepts the connection, if one does.
    pub fn host(self) -> Option<HostId> {
        if let Acceptor::Host(host) = self { Some(host) } else { None }
    }
}

impl From<Option<HostId>> for Acceptor {
    fn from(host: Option<HostId>) -> Acceptor {
        host.map_or(Acceptor::Refused, Acceptor::Host)
    }
}

impl Network {
    /// A network of healthy links between the plan's nodes and `clients` clients.
    pub fn new(plan: &Plan, decider: &Decider, clients: usize) -> Network {
        let nodes = Roster::initial(plan).node_count();
        let hosts = nodes + clients;
        let strength = |kind| u64::from(plan.faults.get(&kind).copied().unwrap_or(0));
        Network {
            decider: decider.clone(),
            hosts,
            nodes,
            links: (0..hosts * hosts).map(|_| Link { cuts: 0, stream: None }).collect(),
            connections: Connections::default(),
            tables: vec![LiteMap::new(); hosts],
            inbound: vec![0; hosts],
            datagrams: Vec::new(),
            free_slots: Vec::new(),
            is_datagram: plan.datagram,
            copies_held_for: Duration::ZERO,
            held: Vec::new(),
            releases: LiteMap::new(),
            latency: plan.settings.latency,
            routes: Routes::of(plan),
            outboxes: BTreeMap::new(),
            faults: FaultStrengths {
                reset: strength(Fault::Reset),
                stall: strength(Fault::Stall),
                jitter: strength(Fault::Jitter),
                drop: strength(Fault::Drop),
                duplicate: strength(Fault::Duplicate),
                reorder: strength(Fault::Reorder),
            },
            holds: None,
            impaired: Impaired::default(),
            disturbed_until: vec![None; hosts],
            unreliable_until: vec![None; hosts * hosts],
            prompt_delay: plan.shortest_settings().election_timeout / disturbances::PROMPT_DELAY_DIVISOR,
            delivered: 0,
            sent_bytes: 0,
        }
    }

    /// Ends the random faults, and sets the latency of healthy links.
    pub fn calm(&mut self, latency: (Duration, Duration)) {
        (self.faults, self.holds) = (FaultStrengths::default(), None);
        self.latency = latency;
    }

    /// Opens a connection to another host; `Accepted` or `Closed` comes back.
    pub fn connect(&mut self, world: &mut Context<'_>, opener: HostId, id: ConnectionId, acceptor: Acceptor) {
        let end = |host, id, is_open| End { host, id, is_open, is_held: false };
        let peer = acceptor.host().unwrap_or(opener);
        let number = self.connections.open([end(opener, id, true), end(peer, ConnectionId(u64::MAX), false)]);
        self.tables[opener.index()].insert(id, (number, 0));
        match acceptor {
            Acceptor::Host(_) => self.put(world, number, 0, Packet::Syn),
            Acceptor::Refused => return self.put_local(world, number, 1, Packet::Closed),
            Acceptor::Silent => {}
        }
        let is_deployed_client = self.routes.is_some() && opener.index() >= self.nodes;
        let usual = if is_deployed_client { CLIENT_CONNECT_TIMEOUT } else { CONNECT_TIMEOUT };
        // Over a slow link, even a prompt answer takes longer than the usual limit.
        let patience = usual.max((self.longest_latency() + self.longest_jitter(opener, peer)) * 4);
        self.schedule(world, world.now + patience, number, ClusterEvent::ConnectTimeout { connection: number });
    }

    /// A host has left its address, so the attempts to connect that are on their way there fail.
    pub fn host_moved(&mut self, world: &mut Context<'_>, host: HostId) {
        for number in self.connections.in_order() {
            let connection = &self.connections[number];
            if connection.ends[1].host == host && matches!(connection.lanes[0].in_flight.front(), Some(Packet::Syn)) {
                self.reset(world, number);
            }
        }
    }

    /// Sends a frame. If the connection is gone, the frame is lost without an error, as on a socket that was just
    /// reset.
    pub fn send(&mut self, world: &mut Context<'_>, from: HostId, id: ConnectionId, parcel: Packet) {
        let Some(&(number, side)) = self.tables[from.index()].get(&id) else { return };
        self.sent_bytes += parcel.frame().map_or(0, |frame| frame.len() as u64);
        self.put(world, number, side, parcel);
    }

    /// Closes a connection from one side. Packets sent before still arrive; then the other side learns of it.
    pub fn close(&mut self, world: &mut Context<'_>, from: HostId, id: ConnectionId) {
        let Some((number, side)) = self.tables[from.index()].remove(&id) else { return };
        self.connections[number].ends[side].is_open = false;
        self.put(world, number, side, Packet::Closed);
    }

    /// The number of connections that can still have events.
    pub fn connections(&self) -> usize {
        self.connections.count()
    }

    /// Whether a packet that a fault has delayed is still under way.
    pub fn has_late_packets(&self, now: Instant) -> bool {
        self.connections.last_arrival().is_some_and(|at| at > now + self.longest_latency())
    }

    /// The number of connections that this host has opened or accepted, and not yet seen closed.
    pub(crate) fn open_at(&self, host: HostId) -> usize {
        self.tables[host.index()].len()
    }

    /// The host at the other end.
    pub fn peer(&self, host: HostId, id: ConnectionId) -> Option<HostId> {
        let &(number, side) = self.tables[host.index()].get(&id)?;
        Some(self.connections[number].ends[1 - side].host)
    }

    /// The number of a connection, which is the same at both its ends.
    pub(crate) fn number(&self, host: HostId, id: ConnectionId) -> Option<u32> {
        self.tables[host.index()].get(&id).map(|&(number, _)| number)
    }

    /// Stops or resumes the deliveries to this side.
    pub fn hold(&mut self, world: &mut Context<'_>, host: HostId, id: ConnectionId, hold: FlowControl) {
        let Some(&(number, side)) = self.tables[host.index()].get(&id) else { return };
        self.connections[number].ends[side].is_held = hold == FlowControl::Hold;
        if hold == FlowControl::Resume {
            self.unblock(world, number, 1 - side, None);
        }
    }

    /// A process ends. After a kill, its kernel closes the connections; after a power loss, peers get no close.
    pub fn host_down(&mut self, world: &mut Context<'_>, host: HostId, presence: HostState) {
        for (_, (number, side)) in std::mem::take(&mut self.tables[host.index()]) {
            self.connections[number].ends[side].is_open = false;
            if presence == HostState::Down {
                self.put(world, number, side, Packet::Closed);
            } else {
                self.drop_unsent(number, side);
            }
            self.connections.release(number);
        }
        self.drop_backlog(world, host, presence);
    }

    /// Cuts a link in one direction. Each cut must be healed separately.
    pub fn cut(&mut self, from: HostId, to: HostId) {
        let link = self.link_index(from, to);
        self.links[link].cuts += 1;
    }

    /// Heals one cut.
    pub fn heal(&mut self, world: &mut Context<'_>, from: HostId, to: HostId) {
        let link = self.link_index(from, to);
        self.links[link].cuts = self.links[link].cuts.saturating_sub(1);
        if self.links[link].cuts == 0 {
            self.unblock_link(world, from, to);
        }
    }

    /// Heals all cuts of these links.
    pub fn heal_all(&mut self, world: &mut Context<'_>, is_healed: impl Fn(HostId, HostId) -> bool) {
        let hosts = self.hosts as u32;
        for (from, to) in (0..hosts).flat_map(|from| (0..hosts).map(move |to| (HostId(from), HostId(to)))) {
            let link = self.link_index(from, to);
            if is_healed(from, to) && std::mem::take(&mut self.links[link].cuts) > 0 {
                self.unblock_link(world, from, to);
            }
        }
    }

    /// Resets an open connection, which `pick` chooses by its index; its packets are lost.
    pub fn reset_one(&mut self, world: &mut Context<'_>, pick: impl FnOnce(usize) -> usize) -> bool {
        let standing = self.standing();
        if standing.is_empty() {
            return false;
        }
        self.reset(world, standing[pick(standing.len())]);
        true
    }

    /// The numbers of the connections that are open at both ends.
    pub fn standing(&self) -> Vec<u32> {
        self.connections.in_order_if(|connection| connection.ends.iter().all(|end| end.is_open))
    }

    /// The receiver of this direction.
    pub fn receiver(&self, number: u32, lane: usize) -> HostId {
        self.hosts_of(number, lane).1
    }

    /// Delivers the first packet of a lane, unless the link is cut or the receiver does not read.
    pub fn arrive(
        &mut self,
        world: &mut Context<'_>,
        number: u32,
        lane: usize,
        receiver: HostState,
    ) -> Option<Arrival> {
        let arrival = self.take_front(world, number, lane, receiver);
        self.connections.served(number);
        arrival
    }

    fn take_front(
        &mut self,
        world: &mut Context<'_>,
        number: u32,
        lane: usize,
        receiver: HostState,
    ) -> Option<Arrival> {
        let connection = &self.connections[number];
        let (from, to) = (connection.ends[lane], connection.ends[1 - lane]);
        if connection.lanes[lane].in_flight.is_empty() {
            return None;
        }
        let is_cut = self.is_cut(from.host, to.host) && !connection.lanes[lane].is_broken;
        if is_cut || to.is_held || receiver == HostState::Paused {
            self.block(world, number, lane, is_cut);
            if !is_cut && lane == 0 {
                self.accept_in_kernel(world, number);
            }
            return None;
        }
        let parcel = self.connections[number].lanes[lane].in_flight.pop_front()?;
        self.take(world, number, lane, parcel, receiver)
    }

    /// Resets a connection if a cut still blocks this lane.
    pub fn lane_timeout(&mut self, world: &mut Context<'_>, number: u32, lane: usize) {
        let connection = &mut self.connections[number];
        connection.lanes[lane].is_timing_out = false;
        let (from, to) = (connection.ends[lane].host, connection.ends[1 - lane].host);
        if connection.lanes[lane].blocked > 0 && self.is_cut(from, to) {
            self.reset(world, number);
        }
        self.connections.served(number);
    }

    /// Closes a connection that was not accepted in time.
    pub fn connect_timeout(&mut self, world: &mut Context<'_>, number: u32) {
        let connection = &self.connections[number];
        if connection.ends[0].is_open && !connection.is_accepted {
            self.reset(world, number);
        }
        self.connections.served(number);
    }

    fn take(
        &mut self,
        world: &mut Context<'_>,
        number: u32,
        lane: usize,
        parcel: Packet,
        receiver: HostState,
    ) -> Option<Arrival> {
        let connection = &mut self.connections[number];
        let (from, to) = (connection.ends[lane].host, connection.ends[1 - lane].host);
        match (&parcel, receiver) {
            (Packet::Syn, HostState::Up) => self.accept(world, number),
            (Packet::Syn, HostState::Down) => {
                self.put(world, number, 1, Packet::Closed);
                return None;
            }
            (_, HostState::Dark) => return None,
            (Packet::Closed, _) => {
                // After a restart, the host may use the same number for another connection, which must stay.
                if !std::mem::replace(&mut connection.ends[1 - lane].is_open, false) {
                    return None;
                }
                self.tables[to.index()].remove(&self.connections[number].ends[1 - lane].id);
            }
            (Packet::Accepted, _) if connection.ends[1 - lane].is_open => connection.is_accepted = true,
            (Packet::Frame { .. } | Packet::Window { .. } | Packet::Accepted, _)
                if !connection.ends[1 - lane].is_open =>
            {
                // The receiving process has ended or closed: its kernel answers with a reset.
                self.put(world, number, 1 - lane, Packet::Closed);
                return None;
            }
            (Packet::Frame { .. } | Packet::Window { .. } | Packet::Syn | Packet::Accepted, _) => {}
        }
        self.delivered += u64::from(matches!(parcel, Packet::Frame { .. } | Packet::Window { .. }));
        let id = self.connections[number].ends[1 - lane].id;
        Some(Arrival { host: to, from, connection: id, parcel })
    }

    fn accept(&mut self, world: &mut Context<'_>, number: u32) {
        let end = &mut self.connections[number].ends[1];
        end.id = ConnectionId(self.inbound[end.host.index()]);
        end.is_open = true;
        self.inbound[end.host.index()] += 1;
        self.tables[end.host.index()].insert(end.id, (number, 1));
        if !std::mem::take(&mut self.connections[number].is_in_backlog) {
            self.put(world, number, 1, Packet::Accepted);
        }
    }

    fn reset(&mut self, world: &mut Context<'_>, number: u32) {
        self.disturb(self.hosts_of(number, 0), world.now);
        self.mark_unreliable(self.hosts_of(number, 0), world.now);
        self.connections[number].is_in_backlog = false;
        for lane in 0..2 {
            self.drop_unsent(number, lane);
            let lane = &mut self.connections[number].lanes[lane];
            lane.in_flight.clear();
            lane.blocked = 0;
        }
        self.put_local(world, number, 0, Packet::Closed);
        self.put_local(world, number, 1, Packet::Closed);
    }

    /// A packet leaves its sender. Unless it is a datagram, it arrives after all earlier ones of its lane.
    fn launch(&mut self, world: &mut Context<'_>, number: u32, lane: usize, parcel: Packet) {
        let is_data = matches!(parcel, Packet::Frame { .. } | Packet::Window { .. });
        if self.is_datagram && is_data && self.is_between_nodes(number) {
            return self.send_datagram(world, number, lane, parcel);
        }
        let (from, to) = self.hosts_of(number, lane);
        let delay = self.delay(world, from, to);
        let faults = self.faults;
        let is_reset = faults.reset > 0 && self.stream(from, to).chance(faults.reset, 4_000);
        if is_reset || self.impairment_hits(Fault::Reset, from, to) {
            return self.reset_by_frame(world, number, lane);
        }
        let lane_state = &mut self.connections[number].lanes[lane];
        let at = (world.now + delay).max(lane_state.last);
        lane_state.last = at;
        lane_state.in_flight.push_back(parcel);
        if at.since(world.now) > self.prompt_delay {
            self.mark_unreliable((from, to), at);
        }
        self.schedule(world, at, number, ClusterEvent::Arrive { connection: number, lane: lane as u8 });
    }

    /// Puts a packet of the local kernel on a lane, without the delay of a link.
    fn put_local(&mut self, world: &mut Context<'_>, number: u32, lane: usize, parcel: Packet) {
        let lane_state = &mut self.connections[number].lanes[lane];
        lane_state.is_broken = true;
        lane_state.in_flight.push_back(parcel);
        let arrive = ClusterEvent::Arrive { connection: number, lane: lane as u8 };
        self.schedule(world, world.now + LOCAL_DELAY, number, arrive);
    }

    /// Schedules an event of a connection. All of them must go through here, because they are counted.
    fn schedule(&mut self, world: &mut Context<'_>, at: Instant, number: u32, what: ClusterEvent) {
        self.connections[number].awaited += 1;
        world.queue.schedule(at, what);
    }

    fn block(&mut self, world: &mut Context<'_>, number: u32, lane: usize, is_cut: bool) {
        let (from, to) = self.hosts_of(number, lane);
        self.connections[number].lanes[lane].blocked += 1;
        if is_cut && !std::mem::replace(&mut self.connections[number].lanes[lane].is_timing_out, true) {
            let patience = Duration::from_nanos(self.stream(from, to).between(2_000_000_000, 12_000_000_000));
            let give_up = ClusterEvent::LaneTimeout { connection: number, lane: lane as u8 };
            self.schedule(world, world.now + patience, number, give_up);
        }
    }

    fn unblock_link(&mut self, world: &mut Context<'_>, from: HostId, to: HostId) {
        let is_blocked = |connection: &Connection| {
            connection.ends.iter().zip(&connection.lanes).any(|(sender, lane)| sender.host == from && lane.blocked > 0)
        };
        for number in self.connections.in_order_if(is_blocked) {
            for lane in 0..2 {
                if self.hosts_of(number, lane) == (from, to) {
                    self.unblock(world, number, lane, None);
                }
            }
        }
    }

    /// Lets blocked packets arrive after this time, or after the delay of their link.
    pub(super) fn unblock(&mut self, world: &mut Context<'_>, number: u32, lane: usize, after: Option<Duration>) {
        let blocked = std::mem::take(&mut self.connections[number].lanes[lane].blocked);
        if blocked == 0 {
            return;
        }
        let (from, to) = self.hosts_of(number, lane);
        let at = world.now + after.unwrap_or_else(|| self.delay(world, from, to));
        for _ in 0..blocked {
            self.schedule(world, at, number, ClusterEvent::Arrive { connection: number, lane: lane as u8 });
        }
        let last = &mut self.connections[number].lanes[lane].last;
        *last = at.max(*last);
    }

    fn hosts_of(&self, number: u32, lane: usize) -> (HostId, HostId) {
        let ends = &self.connections[number].ends;
        (ends[lane].host, ends[1 - lane].host)
    }

    fn is_between_nodes(&self, number: u32) -> bool {
        self.connections[number].ends.iter().all(|end| end.host.index() < self.nodes)
    }

    /// Whether the link is cut in this direction.
    pub(crate) fn is_cut(&self, from: HostId, to: HostId) -> bool {
        self.links[self.link_index(from, to)].cuts > 0
    }

    /// Whether the link between two hosts is cut or impaired, in either direction.
    pub(crate) fn has_fault(&self, one: HostId, other: HostId) -> bool {
        [(one, other), (other, one)].into_iter().any(|link| self.is_cut(link.0, link.1) || self.impaired.has_any(link))
    }

    fn link_index(&self, from: HostId, to: HostId) -> usize {
        from.index() * self.hosts + to.index()
    }

    pub(super) fn stream(&mut self, from: HostId, to: HostId) -> &mut Stream {
        let link = self.link_index(from, to);
        let decider = &self.decider;
        self.links[link].stream.get_or_insert_with(|| Box::new(decider.stream(&format!("link {}>{}", from.0, to.0))))
    }
}

/// Whether a reader stops or resumes reading.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum FlowControl {
    /// Stop reading.
    Hold,
    /// Resume reading.
    Resume,
}

fn nanos(duration: Duration) -> u64 {
    duration.as_nanos() as u64
}

/// The longest wait for a connection to be accepted, unless the latency of the links is high.
const CONNECT_TIMEOUT: Duration = Duration::from_secs(1);

/// The same for a client in a scenario with regions or a bandwidth. As on real sockets, its own request timeout usually comes first.
/// (Kafka: `socket.connection.setup.timeout.ms`.)
const CLIENT_CONNECT_TIMEOUT: Duration = Duration::from_secs(10);

/// The time after which the local kernel reports a broken connection.
const LOCAL_DELAY: Duration = Duration::from_micros(5);
