//! Faults: the random ones of the nemesis, the steps of a script, and their effects on nodes, links and disks.
//!
//! | file | job |
//! |---|---|
//! | [`nemesis`], `cuts` | faults at random times |
//! | [`awaited_role`], [`hits`] | faults that wait until a node has a certain role, or for a critical moment |
//! | `moments` | the critical moments of a node: after a start, a vote, an election, a truncation or a change of voters |
//! | [`script`], [`targets`] | the steps of a scenario, and the nodes that they mean |
//! | `voter_steps` | the steps that change voters or format a disk anew |
//! | [`impaired`], [`held`] | faults that a step puts on single nodes and links, and the list of those in force |
//! | [`crashes`] | crashes, wipes and pauses of nodes |
//! | `stops` | kills and power losses that wait for a moment between two file operations |
//! | `budget` | the losses of disks and the changes of voters that a quorum survives |
//! | [`rot`] | damage to synced bytes |
//! | [`enacted`] | what nemesis and script did, as actions that steps can repeat |
//! | [`fault_counts`] | how many faults of each kind took effect |
//!
//! [`crate::scenario::fault`] lists the kinds of fault, and says how to add one.

pub mod awaited_role;
mod budget;
pub mod crashes;
mod cuts;
pub mod enacted;
pub mod fault_counts;
pub(crate) mod held;
pub mod hits;
pub mod impaired;
pub(crate) mod moments;
pub mod nemesis;
pub mod rot;
pub mod script;
pub(crate) mod stops;
pub mod targets;
mod voter_steps;
