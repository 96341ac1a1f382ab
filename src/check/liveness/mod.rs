//! Properties of the progress that a cluster must make after the faults have ended.

pub(crate) mod leader_emerges;
pub(crate) mod leader_is_stable;
pub(crate) mod nodes_catch_up;
pub(crate) mod operations_finish;
