//! Other cores than ours, each a process that speaks the protocol of `src/foreign/PROTOCOL.md`.
//!
//! The simulator asks a core through a function from bytes to bytes ([`crate::sim::foreign`]). Here that function is a
//! [`Process`]: it starts the command, waits a limited time for each answer, and keeps the end of its standard error.
//!
//! `runner` runs a plan with the cores that it names. Processes stay from one run to
//! the next, because some take seconds to start; [`pool`] says which run gets which. Runs that take turns share a
//! process: see [`hub`].
//!
//! [`built_in`] builds the cores that come with kraftbed, and `cache` keeps them. `builds` remembers which build of
//! each core has played. [`check`] tries an adapter, rule by rule.

pub(crate) mod builds;
pub mod built_in;
pub(crate) mod cache;
pub mod check;
pub(crate) mod debug;
pub mod hub;
pub(crate) mod kafka_build;
mod library;
pub(crate) mod lists;
pub mod pool;
pub mod process;
pub(crate) mod runner;
pub mod tape;
mod tool;

pub use process::Process;
pub(crate) use runner::misfit;
pub use runner::open;
pub use tape::Tape;

pub use crate::compat::foreign::root::*;
