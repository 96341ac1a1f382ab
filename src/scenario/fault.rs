//! The kinds of fault, their families, and their names.
//!
//! One table describes all kinds. To add a kind:
//! 1. Add a row at the end of the table, and its `severity`. No family has it, so users' scenarios stay as they are. Name it in
//!    the shipped swarms.
//! 2. Give it an `Effect` in `sim/cluster/faults/effect.rs`, which counts it, records it and carries it out.
//! 3. Let the nemesis choose that effect, in `sim/drivers/nemesis/choices.rs`. (A fault of single frames or syncs needs neither
//!    step: `sim/net.rs` or `sim/cluster/storage.rs` draws it, and calls `FaultCounts::add_described`.)
//! 4. Describe it in `scenarios/REFERENCE.md` and `scenarios/schema.json`.
//!
//! The nemesis then injects it into kraftbed's node. Other cores get it only if `sim/adapter_protocol/fitting.rs` keeps it in their
//! plans. For scenarios and `shrink` to name it, it also needs a step: follow `Action::Advertise` from `script/action.rs`.

/// A family of faults, as scenarios name them under `"faults": {"swarm": […]}`.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub enum Family {
    /// Cuts, resets, stalls, jitter.
    Network,
    /// Losses in a power failure, slow and failed syncs, rot.
    Disk,
    /// Kill, power, pause, wipe, graceful stops.
    Process,
    /// Drift, offsets, jumps.
    Clock,
}

impl Family {
    /// All families, in the order of declaration.
    pub const ALL: [Family; 4] = [Family::Network, Family::Disk, Family::Process, Family::Clock];

    /// The name used in scenarios.
    pub fn name(self) -> &'static str {
        match self {
            Family::Network => "network",
            Family::Disk => "disk",
            Family::Process => "process",
            Family::Clock => "clock",
        }
    }
}

/// The part of the simulator that injects a kind of fault.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum Source {
    /// The nemesis, at random times.
    Nemesis,
    /// The nemesis, by a power loss during a sync.
    PowerLoss,
    /// Each link, disk or clock draws it for itself.
    Ambient,
}

/// The traits that a cluster needs for a kind of fault.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum Needs {
    Nothing,
    /// Datagram mode, in which frames are lost one by one.
    Datagrams,
    /// Three voters or more, because the fault destroys synced data.
    ThreeVoters,
}

/// The description of a kind of fault.
#[derive(Debug)]
pub(crate) struct Row {
    /// The name in scenarios, counts and reports.
    pub(crate) name: &'static str,
    pub(crate) family: Family,
    pub(crate) source: Source,
    pub(crate) needs: Needs,
    /// One line for `kraftbed list faults`.
    pub(crate) about: &'static str,
}

/// Makes [`Fault`] and its rows from one table.
macro_rules! faults {
    ($($kind:ident: $name:literal, $family:ident, $source:ident, $needs:ident, $about:literal;)*) => {
        /// A kind of fault.
        #[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
        #[non_exhaustive]
        pub enum Fault {
            $(#[doc = concat!("`", $name, "`: ", $about, ".")] $kind,)*
        }

        impl Fault {
            /// All kinds, in the order of the table.
            pub const ALL: &[Fault] = &[$(Fault::$kind),*];
        }

        const ROWS: &[Row] = &[$(
            Row { name: $name, family: Family::$family, source: Source::$source, needs: Needs::$needs, about: $about }
        ),*];
    };
}

faults! {
    Cut: "cut", Network, Nemesis, Nothing, "links between groups of nodes are cut";
    CutOneWay: "cut_one_way", Network, Nemesis, Nothing, "links are cut in one direction";
    Isolate: "isolate", Network, Nemesis, Nothing, "one node is cut off from all others";
    Reset: "reset", Network, Nemesis, Nothing, "a connection is reset, and messages on their way are lost";
    Stall: "stall", Network, Ambient, Nothing, "a connection delivers nothing for a while";
    Jitter: "jitter", Network, Ambient, Nothing, "messages take longer, each by another time";
    Drop: "drop", Network, Ambient, Datagrams, "a frame is lost (datagram transport)";
    Duplicate: "duplicate", Network, Ambient, Datagrams, "a frame arrives twice (datagram transport)";
    Reorder: "reorder", Network, Ambient, Datagrams,
        "a later frame arrives before an earlier one (datagram transport)";
    Torn: "torn", Disk, PowerLoss, Nothing, "a power loss keeps part of an unsynced write";
    LostSectors: "lost_sectors", Disk, PowerLoss, Nothing,
        "a power loss keeps an arbitrary subset of unsynced sectors";
    LostEntries: "lost_entries", Disk, Ambient, Nothing, "a power loss undoes a create, rename or removal";
    SlowSync: "slow_sync", Disk, Ambient, Nothing, "syncs take long";
    FailedSync: "failed_sync", Disk, Ambient, Nothing, "a sync fails and the node must stop";
    Rot: "rot", Disk, Nemesis, ThreeVoters, "synced bytes of a file are damaged, gone or unreadable";
    Kill: "kill", Process, Nemesis, Nothing, "the process dies; its files keep everything that it wrote";
    Power: "power", Process, Nemesis, Nothing, "the power fails: the disk may lose data that was not synced";
    KillInRecovery: "kill_in_recovery", Process, Nemesis, Nothing, "the process dies during recovery";
    Pause: "pause", Process, Nemesis, Nothing, "the process does nothing for a while";
    Wipe: "wipe", Process, Nemesis, ThreeVoters, "the disk is replaced by an empty one";
    Shutdown: "shutdown", Process, Nemesis, Nothing, "a graceful stop and a restart";
    Resign: "resign", Process, Nemesis, Nothing, "the leader is asked to resign";
    Drift: "drift", Clock, Ambient, Nothing, "a node's clocks run fast or slow";
    Offset: "offset", Clock, Ambient, Nothing, "a node's wall clock is wrong from the start";
    Jump: "jump", Clock, Nemesis, Nothing, "a node's wall clock jumps";
    DiskFull: "disk_full", Disk, Nemesis, Nothing,
        "a disk has no space left and the node must stop (in no family)";
    Move: "move", Network, Nemesis, Nothing, "one node or all restart at other addresses (in no family)";
    Advertise: "advertise", Network, Nemesis, Nothing,
        "a node restarts, and advertises a wrong address (in no family)";
    TaskStall: "task_stall", Process, Nemesis, Nothing,
        "single goroutines or tasks stall (for a core with tasks, on wherever pause is)";
}

/// The harm that a fault can do, the mildest first.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub enum Severity {
    NoFault,
    /// Faults of the network and of clocks, pauses and slow syncs. No process ends.
    Timing,
    /// Processes end, and their files keep all that they wrote.
    Kills,
    PowerLosses,
    /// Writes or syncs fail.
    DiskErrors,
    /// Synced data is lost or damaged.
    DiskDamage,
}

impl Fault {
    /// Its rank when a sweep looks for the run with the mildest faults.
    pub(crate) fn severity(self) -> Severity {
        match self {
            Fault::Cut | Fault::CutOneWay | Fault::Isolate | Fault::Reset | Fault::Stall => Severity::Timing,
            Fault::Jitter | Fault::Drop | Fault::Duplicate | Fault::Reorder | Fault::SlowSync => Severity::Timing,
            Fault::Pause | Fault::TaskStall | Fault::Resign => Severity::Timing,
            Fault::Drift | Fault::Offset | Fault::Jump => Severity::Timing,
            Fault::Kill | Fault::KillInRecovery | Fault::Shutdown | Fault::Move | Fault::Advertise => Severity::Kills,
            Fault::Power | Fault::Torn | Fault::LostSectors | Fault::LostEntries => Severity::PowerLosses,
            Fault::FailedSync | Fault::DiskFull => Severity::DiskErrors,
            Fault::Wipe | Fault::Rot => Severity::DiskDamage,
        }
    }

    pub(crate) fn row(self) -> &'static Row {
        &ROWS[self as usize]
    }

    /// The name used in scenarios, counts and reports.
    pub fn name(self) -> &'static str {
        self.row().name
    }

    /// Whether it needs datagram mode, in which frames are lost one by one.
    pub(crate) fn needs_datagrams(self) -> bool {
        self.row().needs == Needs::Datagrams
    }

    /// Whether it destroys synced data, which a quorum of fewer than three voters cannot survive.
    pub(crate) fn is_durable(self) -> bool {
        self.row().needs == Needs::ThreeVoters
    }

    /// Whether it changes the address at which a node listens, or the one that it advertises.
    pub(crate) fn is_about_addresses(self) -> bool {
        matches!(self, Fault::Move | Fault::Advertise)
    }

    /// Whether another core gets it only if its greeting lists it. The other kinds depend on the core's features.
    pub(crate) fn is_in_greetings(self) -> bool {
        !self.is_about_addresses() && self != Fault::TaskStall
    }

    /// Whether a swarm of its family may turn it on. A swarm must name a later kind.
    pub(crate) fn is_in_swarms(self) -> bool {
        self < Fault::DiskFull
    }
}

/// How strong a fault is: the words of scenarios for 1, 2 and 3.
pub const STRENGTHS: [&str; 3] = ["weak", "medium", "strong"];
