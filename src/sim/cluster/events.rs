//! The queue of a cluster: the next event, and its effects.

use crate::prng::Prng;
use crate::sim::cluster::cluster::view_of;
use crate::sim::cluster::{Cluster, Hooks};
use crate::sim::context::context;
use crate::sim::hosts::State;
use crate::sim::net::HostState;
use crate::sim::scheduled::{ClusterEvent, Scheduled, Timer};
use crate::time::Instant;
use crate::trace::Place;

impl Cluster<'_> {
    /// Sets a timer of a driver. No timer can be cancelled, so a driver ignores those that it no longer needs.
    pub(crate) fn set_timer(&mut self, at: Instant, timer: Timer) {
        self.queue.push(at, Scheduled::Driver(timer));
    }

    /// Shows the random numbers that each running node of kraftbed has of its own.
    pub(crate) fn visit_own_numbers(&mut self, visit: &mut dyn FnMut(Place, &mut Prng)) {
        for host in self.roster.nodes() {
            if let State::Up(node) = &mut self.hosts[host].state {
                node.random_numbers().into_iter().for_each(|prng| visit(Place::Node(host.0), prng));
            }
        }
    }

    /// Takes the earliest event from the queue, and lets its time come.
    pub(crate) fn begin_event(&mut self) -> Option<Scheduled> {
        let (at, event) = self.queue.pop()?;
        self.now = at;
        self.monitor.caused_by(None);
        Some(event)
    }

    /// Carries out an event of the network, a disk or a process.
    pub(crate) fn handle(&mut self, hooks: &mut impl Hooks, event: ClusterEvent) {
        match event {
            ClusterEvent::Arrive { connection, lane } => {
                if let Some(port) = self.network.port(connection) {
                    return self.stream_packet_arrives(connection, lane as usize, port);
                }
                let receiver = self.hosts.presence(self.network.receiver(connection, lane as usize));
                if let Some(arrival) = self.network.arrive(context!(self), connection, lane as usize, receiver) {
                    self.deliver(hooks, arrival);
                }
            }
            ClusterEvent::BurstLeaves { connection, lane } => {
                self.network.burst_leaves(context!(self), connection, lane as usize);
            }
            ClusterEvent::CallArrives { call } => self.call_arrives(hooks, call.into()),
            ClusterEvent::Datagram { slot } => {
                let receiver =
                    self.network.datagram_receiver(slot).map_or(HostState::Up, |host| self.hosts.presence(host));
                if let Some(arrival) = self.network.datagram(context!(self), slot, receiver) {
                    self.deliver(hooks, arrival);
                }
            }
            ClusterEvent::LaneTimeout { connection, lane } => {
                self.network.lane_timeout(context!(self), connection, lane as usize);
            }
            ClusterEvent::ConnectTimeout { connection } => self.network.connect_timeout(context!(self), connection),
            ClusterEvent::Tick { host } if host.index() >= self.hosts.len() => self.tick_machine(host),
            ClusterEvent::Tick { host } => self.tick(hooks, host),
            ClusterEvent::Disk { host, incarnation } => self.disk_done(hooks, host, incarnation),
            ClusterEvent::Boot { host, incarnation } => self.boot_done(hooks, host, incarnation),
            ClusterEvent::Load { host, incarnation, load } => self.load_done(hooks, host, incarnation, load),
            ClusterEvent::Restart { host, incarnation } => self.restart(hooks, host, incarnation),
            ClusterEvent::Continue { host, incarnation } => self.continue_if(hooks, host, incarnation),
            ClusterEvent::Stall { host, incarnation } => self.stall_process(hooks, host, incarnation),
            ClusterEvent::CutEnds { number } => self.end_cut(number),
            ClusterEvent::ImpairmentEnds { number } => self.impairment_has_lasted(number),
        }
    }

    /// Follows and records what the last event has changed.
    pub(crate) fn end_event(&mut self) {
        if self.membership.may_change() {
            self.follow_voters();
        }
        self.monitor.record_logs(view_of!(self));
        self.monitor.follow_access(view_of!(self));
        self.record_faults();
        self.end_courses();
        self.end_timeline_faults();
        self.admits_data(0);
    }
}
