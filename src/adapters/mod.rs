//! Builds and runs other cores than ours. Each is a process that speaks the protocol of `src/adapters/PROTOCOL.md`.
//!
//! The simulator asks a core through a function from bytes to bytes ([`crate::sim::adapter_protocol`]). Here that function
//! is a process. `runner` runs a plan with the cores that it names: `build` makes their programs, and `processes` starts them.
//!
//! `shipped` is the table of the cores that come with kraftbed, `name` reads their names, and `lists` has their known
//! findings. `builds` remembers which build of each core has played. `check` tries an adapter, rule by rule. `coverage`
//! measures which code of a core a sweep reaches.
//!
//! The sources of the shipped adapters are in `src/cores`, and the kits with their examples in `src/kits`.

pub(crate) mod build;
pub(crate) mod builds;
pub(crate) mod check;
pub(crate) mod coverage;
pub(crate) mod lists;
pub(crate) mod name;
pub(crate) mod processes;
pub(crate) mod runner;
pub(crate) mod shipped;

pub(crate) use processes::process::{Process, Stop};
pub(crate) use processes::tape::Tape;
pub(crate) use runner::{misfit, open};
