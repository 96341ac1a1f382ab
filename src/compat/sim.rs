//! Old paths and names in `sim`.

pub(crate) mod answers;
mod drivers;
mod faults;
pub(crate) mod host;
pub(crate) mod scheduled;

use crate::compat::plan::network::{Network, WorldContext};
use crate::compat::plan::plan::Plan;
use crate::sim::foreign::{CoreError, Cores, ForeignNodes};
use crate::sim::{HostId, World};
use crate::trace::recorder::Trace;

pub(crate) mod connections {
    #[doc(hidden)]
    pub use crate::sim::connections::Direction as Lane;
}

pub(crate) mod disk {
    #[doc(hidden)]
    pub use crate::sim::disk::CacheMismatch as Parted;
}

pub(crate) mod fault_counts {
    #[doc(hidden)]
    pub use crate::sim::cluster::faults::fault_counts::FaultCounts as Doses;
}

pub(crate) mod image {
    #[doc(hidden)]
    pub use crate::sim::image::CrashModel as Liberties;

    use crate::ids::Offset;
    use crate::sim::decide::Stream;
    use crate::sim::disk::Disk;
    use crate::sim::image::{CrashModel, SyncedFiles, copy_after_loss};

    /// A copy of the disk as a power loss at this time might leave it, without the segments below `from` and their indexes.
    /// The disk itself does not change.
    pub fn imagine(disk: &Disk, from: Offset, crash_model: CrashModel, stream: &mut Stream) -> Disk {
        copy_after_loss(disk, from, SyncedFiles::Copied, crash_model, stream)
    }
}

pub(crate) mod marks {
    #[doc(hidden)]
    pub use crate::sim::monitor::marks::DamagePoint as Rotten;
}

pub(crate) mod root {
    pub use crate::compat::plan::runs::simulated::{
        not_run, run, run_full_with, run_while, run_with, run_with_properties, take_turns,
    };
    /// A simulated machine: its disk, its clocks and its node.
    pub mod host {
        #[doc(hidden)]
        pub use crate::compat::plan::parts::crash_model as liberties;
        pub use crate::compat::plan::parts::{client_listener, connects_max, crash_model, node_config};
        #[doc(hidden)]
        pub use crate::compat::sim::host::PlannedCrash as Fall;
        pub use crate::compat::sim::host::{Host, PlannedCrash};
        pub use crate::sim::hosts::config::{host_at, listener};
        pub use crate::sim::hosts::host::{Boot, CrashMoment, Deferred, Loads, PlannedRestart, State};
        #[doc(hidden)]
        pub use crate::sim::hosts::host::{CrashMoment as Moment, Deferred as Waiting};
        pub use crate::sim::hosts::work::WorkCounter;
        #[doc(hidden)]
        pub use crate::sim::hosts::work::WorkCounter as Toil;
    }
    /// The network: connections that carry whole frames, and their faults.
    pub mod network {
        pub use crate::compat::plan::network::Network;
        #[doc(hidden)]
        pub use crate::compat::plan::network::WorldContext as Scene;
        pub use crate::sim::connections::Packet;
        #[doc(hidden)]
        pub use crate::sim::connections::Packet as Parcel;
        pub use crate::sim::net::{Arrival, FlowControl, HostState};
        #[doc(hidden)]
        pub use crate::sim::net::{FlowControl as Hold, HostState as Presence};
    }
    /// Runs a plan to its end, or until the caller stops it.
    pub mod run {
        pub use crate::compat::plan::runs::simulated::*;
        pub use crate::sim::{Finished, RunOptions};
    }
    #[doc(hidden)]
    pub use crate::compat::sim::world::crashes as falls;
    #[doc(hidden)]
    pub use crate::compat::sim::world::files_at_rest as shelf;
    #[doc(hidden)]
    pub use crate::compat::sim::world::rot;
    #[doc(hidden)]
    pub use crate::compat::sim::world::{boot, clients, storage};
    #[doc(hidden)]
    pub use crate::sim::WorldSize as Holdings;
    pub use crate::sim::cluster::faults::fault_counts;
    #[doc(hidden)]
    pub use crate::sim::cluster::faults::fault_counts as doses;
    #[doc(hidden)]
    pub use crate::sim::drivers::ending::drills;
    #[doc(hidden)]
    pub use crate::sim::drivers::ending::examination;
    #[doc(hidden)]
    pub use crate::sim::drivers::ending::settle;
    #[doc(hidden)]
    pub use crate::sim::drivers::nemesis::nemesis;
    #[doc(hidden)]
    pub use crate::sim::drivers::script::script;
    pub use crate::sim::monitor::audit;
    pub use crate::sim::monitor::coverage;
    pub use crate::sim::monitor::marks;
    pub use crate::sim::monitor::peer_requests;
    #[doc(hidden)]
    pub use crate::sim::monitor::peer_requests as wiretap;
    /// Writes the trace of a run that is recorded.
    pub mod recorder {
        pub use crate::trace::recorder::{Recorder, Trace};
    }
    pub use crate::sim::monitor::run_judge;
    #[doc(hidden)]
    pub use crate::sim::monitor::run_judge as court;
    #[doc(hidden)]
    pub use crate::sim::world::size as holdings;
}

pub(crate) mod peer_requests {
    #[doc(hidden)]
    pub use crate::sim::monitor::peer_requests::{PeerMessage as Heard, PeerRequests as Wiretap};
    pub use crate::trace::phrase::request as describe_request;
}

pub(crate) mod run_judge {
    #[doc(hidden)]
    pub use crate::sim::monitor::run_judge::RunJudge as Court;
}

pub(crate) mod world {
    pub use crate::compat::plan::script::EnactedAction;
    pub use crate::compat::sim::scheduled::ScheduledEvent;
    pub use crate::sim::client_hosts::CLIENTS_MAX;
    pub use crate::sim::drivers::ending::drills;
    pub use crate::sim::drivers::ending::examination;
    pub use crate::sim::drivers::ending::settle;
    pub use crate::sim::drivers::nemesis::awaited_role;
    /// The clients of a world.
    pub mod clients {
        pub use crate::compat::sim::drivers::Clients;
    }
    // These modules have never had a public item.
    #[doc(hidden)]
    pub mod boot {}
    #[doc(hidden)]
    pub mod crashes {}
    #[doc(hidden)]
    pub mod files_at_rest {}
    #[doc(hidden)]
    pub mod planned_crashes {}
    #[doc(hidden)]
    pub mod rot {}
    #[doc(hidden)]
    pub mod storage {}
    /// The faults of a recorded run, as actions that the steps of a scenario can repeat.
    pub mod enacted {
        pub use crate::compat::plan::script::EnactedAction;
        pub use crate::sim::cluster::faults::enacted::Enacted;
    }
    /// The part of a world that its parts share while they act.
    pub mod context {
        pub use crate::compat::plan::network::WorldContext;
    }
    #[doc(hidden)]
    pub use crate::compat::sim::scheduled::ScheduledEvent as Happening;
    pub use crate::sim::cluster::faults::impaired;
    pub use crate::sim::drivers::nemesis::hits;
    pub use crate::sim::drivers::nemesis::nemesis;
    pub use crate::sim::drivers::script::script;
    /// The nodes that a step means.
    pub mod targets {
        pub use crate::script::targets::leaves_out_named;
    }
}

pub(crate) mod world_world {
    pub use crate::compat::sim::scheduled::ScheduledEvent;
    pub use crate::sim::client_hosts::CLIENTS_MAX;
}

pub(crate) mod world_size {
    #[doc(hidden)]
    pub use crate::sim::world::size::WorldSize as Holdings;
}

pub(crate) mod foreign {
    #[doc(hidden)]
    pub use crate::sim::foreign::assignment::{self as seats, ForeignNodes as Seats};
    #[doc(hidden)]
    pub use crate::sim::foreign::core::CoreError as Trouble;
}

pub(crate) mod foreign_assignment {
    pub use crate::compat::plan::parts::settings;
    #[doc(hidden)]
    pub use crate::sim::foreign::assignment::ForeignNodes as Seats;
}

pub(crate) mod foreign_core {
    #[doc(hidden)]
    pub use crate::sim::foreign::core::CoreError as Trouble;
}

pub(crate) mod foreign_messages {
    pub use crate::compat::sim::answers::{Answer, Output};
}

pub(crate) mod foreign_reader {
    pub use crate::compat::sim::answers::answer;
}

pub(crate) mod foreign_gateway {
    #[doc(hidden)]
    pub use crate::sim::foreign::gateway::CoreRequest as Errand;
}

impl Network {
    /// The former name of [`Self::heal`].
    #[doc(hidden)]
    pub fn mend(&mut self, world: &mut WorldContext<'_>, from: HostId, to: HostId) {
        self.heal(world, from, to);
    }

    /// The former name of [`Self::heal_all`].
    #[doc(hidden)]
    pub fn mend_all(&mut self, world: &mut WorldContext<'_>, is_healed: impl Fn(HostId, HostId) -> bool) {
        self.heal_all(world, is_healed);
    }
}

impl<'p> World<'p> {
    /// The former name of [`Self::with_foreign_nodes`].
    #[doc(hidden)]
    pub fn with_seats(plan: &'p Plan, trace: Trace, foreign_nodes: ForeignNodes<'p>) -> World<'p> {
        World::with_foreign_nodes(plan, trace, foreign_nodes)
    }
}

impl ForeignNodes<'_> {
    /// The former name of [`Self::has_any`].
    #[doc(hidden)]
    pub fn are_taken(&self) -> bool {
        self.has_any()
    }
}

impl Cores {
    /// The former name of [`Self::error`].
    #[doc(hidden)]
    pub fn trouble(&self) -> Option<&CoreError> {
        self.error()
    }
}

pub(crate) mod ending_settle {
    pub use crate::compat::plan::parts::prompt;
    pub use crate::sim::limits::delay_max;
}
