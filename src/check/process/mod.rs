//! Properties of a node as a process: panics, CPU time and memory.

pub(super) mod canary;
pub(super) mod memory_is_bounded;
pub(super) mod never_panics;
pub(super) mod no_busy_loop;
