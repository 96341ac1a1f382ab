//! Faults: the random ones of the [`nemesis`], the steps of a [`script`], and their effects on nodes, links and disks.

pub mod awaited_role;
pub mod crashes;
pub mod enacted;
pub mod fault_counts;
pub mod hits;
pub mod impaired;
pub mod nemesis;
pub mod rot;
pub mod script;
pub mod targets;
