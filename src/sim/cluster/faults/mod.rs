//! The effects of faults on nodes, links and disks.
//!
//! The nemesis, the script and the last phases only choose an [`Effect`]. [`Cluster::inject`](crate::sim::cluster::Cluster::inject)
//! counts it, records it and carries it out. Links and disks draw their small faults themselves, for each frame or sync, and
//! count and record them with `FaultCounts::add_described`.
//!
//! | file | job |
//! |---|---|
//! | `state` | the faults of one cluster |
//! | `effect` | all effects, and the one function that injects them |
//! | `cuts` | links that are cut |
//! | [`impaired`], [`held`] | faults that last on single nodes and links, and the list of those in force |
//! | `moves` | nodes that restart at other addresses |
//! | `rot`, `corruption`, `backups` | damage to synced bytes, its kinds, and the operator of a node that cannot heal |
//! | `wrong_disk` | a node that runs on the disk of another quorum |
//! | `healing` | the end of all faults |
//! | `courses` | from when to when each lasting fault is in force, for stories |
//! | `timeline` | the steps, random faults and elections that `run` prints |
//! | [`enacted`] | the faults of a run, as actions that steps can repeat |
//! | [`fault_counts`] | how many faults of each kind took effect |
//!
//! [`crate::scenario::fault`] lists the kinds of fault, and says how to add one.

mod backups;
mod corruption;
mod courses;
pub(crate) mod cuts;
mod effect;
pub(crate) mod enacted;
pub(crate) mod fault_counts;
mod healing;
pub(crate) mod held;
pub(crate) mod impaired;
mod moves;
mod rot;
mod state;
mod timeline;
mod wrong_disk;

pub(crate) use effect::{Effect, Source, Stop};
pub(crate) use state::Faults;
