//! The properties of changing voters (KIP-853).

pub(super) mod electable_nodes_are_complete;
pub(super) mod keys_are_not_reused;
pub(super) mod quorum_is_described_truly;
pub(super) mod recorded_addresses_are_right;
pub(super) mod voter_changes_are_true;
pub(super) mod voter_changes_finish;
pub(super) mod voter_changes_have_reasons;
pub(super) mod voters_change_one_by_one;
pub(super) mod voters_follow_log;
