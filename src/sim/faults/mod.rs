//! Faults: the random ones of the nemesis, the steps of a script, and their effects on nodes, links and disks.
//!
//! | file | job |
//! |---|---|
//! | [`nemesis`], `cuts` | faults at random times |
//! | [`awaited_role`], [`hits`] | faults that wait until a node has a certain role, or for a critical moment |
//! | `moments` | the critical moments of a node: after a start, a vote, an election, a truncation or a change of voters |
//! | [`script`], [`targets`] | the steps of a scenario, and the nodes that they mean |
//! | `conditions` | the conditions for which steps wait |
//! | `voter_steps` | the steps that change voters or format a disk anew |
//! | [`impaired`], [`held`] | faults that a step puts on single nodes and links, and the list of those in force |
//! | [`crashes`] | crashes, wipes and pauses of nodes |
//! | `moves` | nodes that restart at other addresses, or advertise wrong ones |
//! | `stops` | kills and power losses that wait for a moment between two file operations |
//! | `budget` | the losses of disks and the changes of voters that a quorum survives |
//! | [`rot`], `skipped_damage` | damage to synced bytes, and that which no recovery reads |
//! | [`enacted`] | what nemesis and script did, as actions that steps can repeat |
//! | [`fault_counts`] | how many faults of each kind took effect |
//!
//! [`crate::scenario::fault`] lists the kinds of fault, and says how to add one.
//!
//! Some random faults wait for a role, a file operation or the work on a snapshot, because random times rarely hit
//! these. A long run has fewer lost and damaged disks, because a node must copy the whole log after each.

pub mod awaited_role;
mod budget;
mod conditions;
pub mod crashes;
mod cuts;
pub mod enacted;
pub mod fault_counts;
pub(crate) mod held;
pub mod hits;
pub mod impaired;
pub(crate) mod moments;
mod moves;
pub mod nemesis;
pub mod rot;
pub mod script;
pub(crate) mod skipped_damage;
pub(crate) mod stops;
pub mod targets;
mod voter_steps;

use crate::scenario::drawn::Plan;
use crate::sim::HostId;
use crate::sim::decide::Decider;
use crate::sim::monitor::recorder::Trace;

/// The sources of faults in a world, the faults in force, and the record of those that took effect.
#[derive(Debug)]
pub(crate) struct Faults {
    pub nemesis: nemesis::Nemesis,
    pub script: script::Script,
    pub stops: stops::Stops,
    /// Those of links are in the network.
    pub impaired: held::Impaired<HostId>,
    pub enacted: enacted::Enacted,
    pub counts: fault_counts::FaultCounts,
}

impl Faults {
    /// No fault has begun.
    pub fn new(plan: &Plan, decider: &Decider, trace: Trace) -> Faults {
        Faults {
            nemesis: nemesis::Nemesis::of(plan, decider),
            script: script::Script::of(plan, decider),
            stops: stops::Stops::new(decider),
            impaired: held::Impaired::default(),
            enacted: enacted::Enacted::new(trace),
            counts: fault_counts::FaultCounts::new(trace == Trace::Recorded),
        }
    }
}
