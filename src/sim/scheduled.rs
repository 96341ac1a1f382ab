//! The events in the queue of a world.

use crate::sim::HostId;
use crate::sim::queue::Queue;
use crate::time::Instant;

/// An event in the queue, by the part of the world that handles it.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum Scheduled {
    Cluster(ClusterEvent),
    Driver(Timer),
}

/// An event of the network, a disk or a process.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum ClusterEvent {
    /// The first packet of one direction of a connection (a lane) arrives.
    Arrive { connection: u32, lane: u8 },
    /// A link with a bandwidth has sent the bytes that a lane has booked.
    BurstLeaves { connection: u32, lane: u8 },
    /// A client's call to a whole server in another region arrives, or its reply does.
    CallArrives { call: u32 },
    /// A datagram arrives.
    Datagram { slot: u32 },
    /// A lane was blocked by a cut for too long.
    LaneTimeout { connection: u32, lane: u8 },
    /// An attempt to connect has timed out.
    ConnectTimeout { connection: u32 },
    /// The deadline of a node, or of a client's machine, may have come.
    Tick { host: HostId },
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
    /// The fault `task_stall` pauses a process that has no separate tasks.
    Stall { host: HostId, incarnation: u32 },
    /// The time of a cut is over.
    CutEnds { number: u32 },
    /// The time of an impairment is over.
    ImpairmentEnds { number: u32 },
}

/// A timer that a driver has set.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum Timer {
    /// The deadline of this client of the workload may have come.
    Client(u32),
    /// This client runs the next part of the workload that its core brings.
    AuthoredClient(u32),
    /// The operator's next goal or request may be due.
    Operator,
    /// The nemesis chooses its next fault.
    Nemesis,
    /// The fault of this number is due, which the nemesis has chosen earlier.
    DelayedFault(u32),
    /// The script checks whether its next step is due.
    Script,
    /// A step's crash may have waited long enough for its moment.
    OverdueCrash,
    /// The run checks whether its present phase is over.
    Phase,
}

impl Queue<Scheduled> {
    /// Schedules an event of the cluster.
    pub(crate) fn schedule(&mut self, at: Instant, event: ClusterEvent) {
        self.push(at, Scheduled::Cluster(event));
    }
}
