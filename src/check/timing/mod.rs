//! Properties of timers, and of the reaction of a quiet cluster to a single fault.

pub(super) mod cut_off_follower_disturbs_nobody;
pub(super) mod cut_off_leader_steps_down;
pub(super) mod handover_is_prompt;
pub(super) mod requests_are_timely;
mod rivals;
pub(super) mod service_is_steady;
pub(super) mod timers_are_kept;
