//! Properties of epochs, votes, roles and leaders.

pub(super) mod epochs_and_votes_move_forward;
pub(super) mod leader_change_is_true;
pub(super) mod leaders_are_elected;
pub(super) mod leaders_are_heeded;
pub(super) mod leadership_announced_once;
pub(super) mod one_leader_per_epoch;
pub(super) mod restarts_keep_roles;
pub(super) mod roles_are_valid;
pub(super) mod successors_are_ranked;
pub(super) mod vote_uniqueness;
pub(super) mod votes_are_earned_back;
pub(super) mod votes_are_fair;
