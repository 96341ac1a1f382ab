//! Properties of timers, and of the reaction of a quiet cluster to a single fault.

pub(crate) mod cut_off_follower_disturbs_nobody;
pub(crate) mod cut_off_leader_steps_down;
pub(crate) mod handover_is_prompt;
pub(crate) mod requests_are_timely;
pub(crate) mod timers_are_kept;
