//! The kernel of a paused process: it accepts connections and keeps what arrives.
//!
//! Other hosts cannot see that the process is paused: they connect and send, and get no answer. When the process continues,
//! it finds all that at once, so it may read requests that are older than its leader.

use std::time::Duration;

use crate::sim::HostId;
use crate::sim::context::Context;
use crate::sim::net::{HostState, Network, Packet};

impl Network {
    /// The process that should accept a connection is paused. Its kernel does so, and keeps what the opener sends.
    pub(super) fn accept_in_kernel(&mut self, world: &mut Context<'_>, number: u32) {
        let connection = &mut self.connections[number];
        let is_new = matches!(connection.lanes[0].in_flight.front(), Some(Packet::Syn));
        if is_new && !std::mem::replace(&mut connection.is_in_backlog, true) {
            self.put(world, number, 1, Packet::Accepted);
        }
    }

    /// Ends the connections that the kernel of a paused process has accepted, and the process never will.
    pub(super) fn drop_backlog(&mut self, world: &mut Context<'_>, host: HostId, presence: HostState) {
        for number in self.connections.in_order_if(|it| it.ends[1].host == host && it.is_in_backlog) {
            let connection = &mut self.connections[number];
            connection.is_in_backlog = false;
            connection.lanes[0].in_flight.clear();
            connection.lanes[0].blocked = 0;
            if presence == HostState::Down {
                self.put(world, number, 1, Packet::Closed);
            }
            self.connections.release(number);
        }
    }

    /// A paused host continues. Packets that its kernel kept arrive at once, and so before its timers. Some belong to connections
    /// that the process does not know yet, or has closed.
    pub fn host_continues(&mut self, world: &mut Context<'_>, host: HostId) {
        for number in self.connections.in_order_if(|it| it.lanes.iter().any(|lane| lane.blocked > 0)) {
            for lane in 0..2 {
                if self.receiver(number, lane) == host {
                    self.unblock(world, number, lane, Some(Duration::ZERO));
                }
            }
        }
    }
}
