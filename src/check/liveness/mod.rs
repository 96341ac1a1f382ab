//! Properties of the progress that a cluster must make after the faults have ended.

pub(super) mod leader_emerges;
pub(super) mod leader_is_stable;
pub(super) mod majority_goes_on;
pub(super) mod nodes_catch_up;
pub(super) mod operations_finish;
