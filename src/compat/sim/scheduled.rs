//! The released form of the events in the queue of a world.

use crate::sim::HostId;
use crate::sim::scheduled::{ClusterEvent, Scheduled, Timer};
use crate::sim::world::World;

/// An event in the queue.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum ScheduledEvent {
    /// The first packet of one direction of a connection (a lane) arrives.
    Arrive { connection: u32, lane: u8 },
    /// A datagram arrives.
    Datagram { slot: u32 },
    /// A lane was blocked by a cut for too long.
    LaneTimeout { connection: u32, lane: u8 },
    /// An attempt to connect has timed out.
    ConnectTimeout { connection: u32 },
    /// A node's deadline may have come.
    Timer { host: HostId },
    /// A client's deadline may have come.
    ClientTimer { client: u32 },
    /// A disk has finished the operation under way.
    Disk { host: HostId, incarnation: u32 },
    /// A file operation of recovery or of formatting is finished.
    Boot { host: HostId, incarnation: u32 },
    /// A read is finished.
    Load { host: HostId, incarnation: u32, load: u32 },
    /// A host that is down starts, if nothing has started it since.
    Restart { host: HostId, incarnation: u32 },
    /// A paused process continues.
    Continue { host: HostId, incarnation: u32 },
    /// The nemesis injects its next fault.
    Nemesis,
    /// A fault of the nemesis ends.
    Relief { number: u32 },
    /// The time of an impairment is over.
    Lasted { number: u32 },
    /// The script checks whether its next step is due.
    Script,
    /// The run checks whether its faults, or the quiet time after them, are over.
    Phase,
}

impl World<'_> {
    /// The next event, and the receiver if it is an arrival. Profilers use it.
    pub fn next(&self) -> Option<(ScheduledEvent, Option<HostId>)> {
        let (_, event) = self.cluster.next_event()?;
        let network = self.cluster.network();
        let released = match event {
            Scheduled::Cluster(event) => event.into(),
            Scheduled::Driver(Timer::Client(client) | Timer::AuthoredClient(client)) => {
                ScheduledEvent::ClientTimer { client }
            }
            Scheduled::Driver(Timer::Operator) => {
                ScheduledEvent::ClientTimer { client: self.cluster.clients().operator_number() as u32 }
            }
            Scheduled::Driver(Timer::Nemesis) => ScheduledEvent::Nemesis,
            Scheduled::Driver(Timer::DelayedFault(number)) => ScheduledEvent::Relief { number },
            Scheduled::Driver(Timer::Script | Timer::OverdueCrash) => ScheduledEvent::Script,
            Scheduled::Driver(Timer::Phase) => ScheduledEvent::Phase,
        };
        let receiver = match released {
            ScheduledEvent::Arrive { connection, lane } => Some(network.receiver(connection, lane as usize)),
            ScheduledEvent::Datagram { slot } => network.datagram_receiver(slot),
            _ => None,
        };
        Some((released, receiver))
    }
}

impl From<ClusterEvent> for ScheduledEvent {
    fn from(event: ClusterEvent) -> ScheduledEvent {
        match event {
            ClusterEvent::Arrive { connection, lane } => ScheduledEvent::Arrive { connection, lane },
            ClusterEvent::Datagram { slot } => ScheduledEvent::Datagram { slot },
            ClusterEvent::LaneTimeout { connection, lane } => ScheduledEvent::LaneTimeout { connection, lane },
            ClusterEvent::ConnectTimeout { connection } => ScheduledEvent::ConnectTimeout { connection },
            ClusterEvent::Tick { host } | ClusterEvent::Stall { host, .. } => ScheduledEvent::Timer { host },
            ClusterEvent::Disk { host, incarnation } => ScheduledEvent::Disk { host, incarnation },
            ClusterEvent::Boot { host, incarnation } => ScheduledEvent::Boot { host, incarnation },
            ClusterEvent::Load { host, incarnation, load } => ScheduledEvent::Load { host, incarnation, load },
            ClusterEvent::Restart { host, incarnation } => ScheduledEvent::Restart { host, incarnation },
            ClusterEvent::Continue { host, incarnation } => ScheduledEvent::Continue { host, incarnation },
            ClusterEvent::CutEnds { number } => ScheduledEvent::Relief { number },
            ClusterEvent::ImpairmentEnds { number } => ScheduledEvent::Lasted { number },
        }
    }
}
