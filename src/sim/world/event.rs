//! The events in the queue of a world.

use crate::sim::HostId;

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
