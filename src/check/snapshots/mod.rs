//! Properties of snapshots, and of the cleaning of the log below them.

pub(super) mod disk_is_bounded;
pub(super) mod retained_records_survive;
pub(super) mod snapshot_covers_start;
pub(super) mod snapshots_equal_replay;
