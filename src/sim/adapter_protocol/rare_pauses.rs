//! The feature `rare_pauses`: a whole server pauses single tasks for long, at a few places in its code that it rarely visits.
//!
//! Only the core knows its places. It picks them by a number that the seed draws, so no run depends on another one.

use crate::prng::Prng;
use crate::scenario::drawn::Plan;

/// The value of the setting. Half of the runs have no pauses, and neither has one without faults or with an expectation.
pub(crate) fn draw(prng: &mut Prng, plan: &Plan) -> u64 {
    let is_calm = plan.faults.is_empty() && plan.steps.is_empty();
    let has_expectation = plan.until.is_some() || plan.expect.leader_changes.is_some();
    if is_calm || has_expectation || prng.chance(1, 2) { 0 } else { prng.range(1..1 << 30) }
}

/// The setting with the number that picks the places. With 0, no task is paused.
pub(crate) const SETTING: &str = "rare_pauses";
