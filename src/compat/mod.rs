//! Old paths of released items. Nothing else in the crate uses them, and `tests/tidy` checks that.
//!
//! There is one file for each top-level module. In it, `root` has the old names of that module, and `a_b` those of its
//! submodule `a::b`. The module imports its block with one line: `pub use crate::compat::sim::host::*;`. Names that have a
//! public successor are hidden from the documentation.
//!
//! `known`, `plants` and `sweeps` hold released types that have a private successor, and `first_release` the items that only
//! commit 50809fa had. `plan` holds the released plan, and all functions that name it.
//!
//! `outcome::older` reads released result files. It is the only part that other code imports.

pub(crate) mod campaign;
pub(crate) mod check;
pub(crate) mod cli;
pub(crate) mod client;
pub(crate) mod first_release;
pub(crate) mod foreign;
pub(crate) mod history;
pub(crate) mod known;
pub(crate) mod lib;
pub(crate) mod log;
pub(crate) mod node;
pub(crate) mod outcome;
pub(crate) mod plan;
pub(crate) mod plants;
mod protocol;
pub(crate) mod raft;
pub(crate) mod report;
pub(crate) mod scenario;
pub(crate) mod server;
pub(crate) mod sim;
pub(crate) mod sweeps;
