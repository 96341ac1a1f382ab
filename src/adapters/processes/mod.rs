//! The processes of other cores.
//!
//! A `process` starts the command, waits a limited time for each answer, and keeps the end of its standard error. `limits`
//! has that time and the limit of memory, and `group` sees to it that no process outlives kraftbed.
//!
//! Processes stay from one run to the next, because some take seconds to start. `pool` says which run gets which, and runs
//! that take turns share a process through a `hub`. A `tape` records the messages of a run. `debug` lets a debugger follow a
//! run, through the port in `jdwp`.

pub(crate) mod debug;
pub(super) mod group;
pub(crate) mod hub;
mod jdwp;
pub(crate) mod limits;
pub(crate) mod pool;
pub(crate) mod process;
pub(crate) mod tape;
