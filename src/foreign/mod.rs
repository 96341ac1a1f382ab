//! Other cores than ours, each a process that speaks the protocol of `src/foreign/PROTOCOL.md`.
//!
//! The simulator asks a core through a function from bytes to bytes ([`crate::sim::foreign`]). Here that function is a
//! [`Process`]: it starts the command, waits a limited time for each answer, and keeps the end of its standard error.
//! `limits` has that time and the limit of memory, and `group` sees to it that no process outlives kraftbed.
//!
//! `runner` runs a plan with the cores that it names. Processes stay from one run to
//! the next, because some take seconds to start; [`pool`] says which run gets which. Runs that take turns share a
//! process: see [`hub`].
//!
//! `shipped` is the table of the cores that come with kraftbed, and `name` reads their names. [`built_in`] builds them, and
//! `cache` keeps them. `builds` remembers which build of each core has played. [`check`] tries an adapter, rule by rule.
//! `coverage` measures which code of a core a sweep reaches. `debug` lets a debugger follow a run, through the port in `jdwp`.
//!
//! The adapters are in `src/cores`, and the kits with their examples in `src/kits`; `kit_copy` updates a user's copy, and
//! `jvm_kit` writes the JVM kit's Maven artifact. `junit_build` makes a program of a project's tests.

pub(crate) mod builds;
pub(crate) mod built_in;
pub(crate) mod cache;
pub(crate) mod check;
pub(crate) mod coverage;
pub(crate) mod debug;
mod group;
pub(crate) mod hub;
mod jdwp;
pub(crate) mod junit_build;
pub(crate) mod jvm_kit;
pub(crate) mod kafka_build;
pub(crate) mod kit_copy;
mod library;
pub(crate) mod limits;
pub(crate) mod lists;
pub(crate) mod name;
pub(crate) mod pool;
pub(crate) mod process;
pub(crate) mod runner;
pub(crate) mod shipped;
pub(crate) mod tape;
mod tool;

pub use process::Process;
pub(crate) use process::Stop;
pub(crate) use runner::misfit;
pub use runner::open;
pub use tape::Tape;
