//! The time until which resets and delayed packets have touched each host, for the reports of faults to a core.

use crate::sim::HostId;
use crate::sim::net::Network;
use crate::time::Instant;

impl Network {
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
