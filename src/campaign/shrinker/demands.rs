//! The demands that a scenario makes itself: its conditions, and its number of leader changes.
//!
//! A changed scenario can miss them with correct code. For example, no record is committed without a client. So if the failure is a
//! missed demand, the search changes nothing that the demand may need. For any other failure, the smaller scenario waives its demands.

use crate::adapters::runner;
use crate::check;
use crate::scenario::drawn::Plan;
use crate::scenario::script::{Condition, LeaderIs};

/// Whether this property is a demand of the scenario.
pub(crate) fn is_demand(property: &str) -> bool {
    check::OF_SCENARIOS.iter().any(|(name, _)| *name == property)
}

/// Whether correct code may need the random faults in order to meet the demands.
pub(super) fn may_need_faults(plan: &Plan) -> bool {
    // Only elections add records if no client writes to the end.
    let has_endless_writer = plan.workload.iter().any(|work| work.operations.is_none());
    let needs_faults = |condition: &Condition| {
        condition.high_watermark_ahead_of.is_some()
            || condition.log_start_ahead_of.is_some()
            || matches!(condition.leader, Some(LeaderIs::One(_) | LeaderIs::Not(_)))
            || (condition.is_about_offsets() && !has_endless_writer)
    };
    plan.expect.leader_changes.is_some_and(|(least, _)| least > 0) || plan.conditions().any(needs_faults)
}

/// Waives the demands that the plan still has, and no others. Their keys stay, because they also shape the run.
pub(crate) fn waive_demands(plan: &mut Plan) {
    let (waits, counts_changes) = (plan.conditions().next().is_some(), plan.expect.leader_changes.is_some());
    plan.waive.retain(|name| !is_demand(name));
    plan.waive.extend(waits.then(|| check::UNTIL.to_owned()));
    plan.waive.extend(counts_changes.then(|| check::LEADER_CHANGES.to_owned()));
    plan.waive.extend(plan.expect.longest_outage.map(|_| check::LONGEST_OUTAGE.to_owned()));
}

/// Removes the waivers that only the plan's cores have brought. Correct code may need each of the others.
pub(crate) fn drop_waivers_of_cores(plan: &mut Plan) {
    if let Some(evidence) = runner::evidence(plan) {
        plan.waive.retain(|name| check::unjudged(evidence).all(|unjudged| unjudged != name));
    }
}
