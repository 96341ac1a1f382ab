//! Properties of epochs, votes, roles and leaders.

pub(crate) mod epochs_and_votes_move_forward;
pub(crate) mod leader_change_is_true;
pub(crate) mod leaders_are_elected;
pub(crate) mod leaders_are_heeded;
pub(crate) mod leadership_announced_once;
pub(crate) mod one_leader_per_epoch;
pub(crate) mod restarts_keep_roles;
pub(crate) mod roles_are_valid;
pub(crate) mod successors_are_ranked;
pub(crate) mod vote_uniqueness;
pub(crate) mod votes_are_earned_back;
pub(crate) mod votes_are_fair;
