//! The commands of the simulator, and the options and output that they share.

mod baseline;
mod consent;
pub mod core;
mod core_limits;
pub(crate) mod core_name;
mod core_new;
mod debug;
pub mod environment;
pub mod export;
mod findings;
pub mod hunt;
pub mod known;
mod left_out;
pub mod list;
pub mod merge;
pub mod origin;
mod overrides;
pub mod report;
pub mod run;
pub mod shards;
pub mod show;
pub mod shrink;
pub mod sweep;
mod sweep_log;
mod sweep_summary;
mod ticket;
mod warnings;
