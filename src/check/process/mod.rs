//! Properties of a node as a process: panics, CPU time and memory.

pub(crate) mod canary;
pub(crate) mod memory_is_bounded;
pub(crate) mod never_panics;
pub(crate) mod no_busy_loop;
