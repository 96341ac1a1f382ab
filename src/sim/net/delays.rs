//! The time that a packet travels: the latency of the local network, the distance between regions, and the delays of faults.

use std::time::Duration;

use crate::interpreter::acts;
use crate::interpreter::routes::Routes;
use crate::scenario::Fault;
use crate::sim::HostId;
use crate::sim::cluster::faults::fault_counts::FaultCounts;
use crate::sim::context::Context;
use crate::sim::net::{Network, nanos};
use crate::trace::event::{Act, Deed};

impl Network {
    /// The time until a packet arrives, with its distance, stalls and jitter.
    pub(super) fn delay(&mut self, world: &mut Context<'_>, from: HostId, to: HostId) -> Duration {
        let (least, most) = (nanos(self.latency.0), nanos(self.latency.1));
        let (faults, nodes) = (self.faults, self.nodes);
        let late = |fault_counts: &mut FaultCounts, kind: Fault, nanos: u64| {
            let more = Duration::from_nanos(nanos);
            fault_counts.add_described(kind, || Act::of(Deed::FrameLate { link: acts::link((from, to), nodes), more }));
        };
        let stream = self.stream(from, to);
        let mut delay = stream.between(least, most);
        if faults.jitter > 0
            && let Some(more) = stream.maybe((faults.jitter, 12), 0, most * 10 * faults.jitter)
        {
            delay += more;
            late(world.fault_counts, Fault::Jitter, more);
        }
        if faults.stall > 0
            && let Some(more) = stream.maybe((faults.stall, 1_500), 10_000_000, 1_500_000_000)
        {
            delay += more;
            late(world.fault_counts, Fault::Stall, more);
        }
        if let Some(more) = self.draw_hold(world.now, from, to) {
            delay += more;
            late(world.fault_counts, Fault::Stall, more);
        }
        for kind in [Fault::Jitter, Fault::Stall] {
            if let Some(more) = self.impairment_delays(kind, from, to) {
                delay += more;
                late(world.fault_counts, kind, more);
            }
        }
        let with_distance = Duration::from_nanos(delay) + self.draw_distance(from, to).unwrap_or_default();
        if delay > most {
            self.disturb((from, to), world.now + with_distance);
        }
        with_distance
    }

    /// The latency between the regions of two hosts, for one packet; `None` within a region.
    pub(crate) fn draw_distance(&mut self, from: HostId, to: HostId) -> Option<Duration> {
        let (least, most) = self.routes.as_ref()?.distance((from, to))?;
        Some(Duration::from_nanos(self.stream(from, to).between(nanos(least), nanos(most))))
    }

    /// The longest time that a packet travels without a fault.
    pub(crate) fn longest_latency(&self) -> Duration {
        self.latency.1 + self.longest_distance()
    }

    /// The longest latency between two regions, at present.
    pub(crate) fn longest_distance(&self) -> Duration {
        self.routes.as_ref().map_or(Duration::ZERO, Routes::longest_distance)
    }
}
