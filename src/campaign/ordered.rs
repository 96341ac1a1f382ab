//! Whether a failure needs all the freedom that POSIX gives a power loss.
//!
//! The seed is run once more with metadata in order. Both runs make the same draws, and are equal up to the first power loss whose
//! result the stricter model forbids: see [`crate::sim::image`].

use crate::adapters::runner;
use crate::campaign::sweep::{Failure, SweepSettings, plan_for};
use crate::outcome::{Outcome, Verdict};
use crate::report::schema::disks::OrderedRun;
use crate::scenario::Fault;
use crate::scenario::drawn::Plan;
use crate::scenario::power_loss::PowerLoss;
use crate::sim::RunOptions;
use crate::trace::recorder::Trace;

/// Makes a failed run again with metadata in order. `None` if it has not failed, or if the model cannot have mattered.
pub(crate) fn compare(plan: &Plan, outcome: &Outcome, options: RunOptions) -> Option<OrderedRun> {
    let Verdict::Violated(violation) = &outcome.verdict else { return None };
    let has_lost_power = CUT_POWER.iter().any(|kind| outcome.doses.contains_key(kind));
    // These properties ask what a power loss would leave, even if none happens.
    let is_about_durability = violation.property.contains("durable");
    if plan.power_loss != PowerLoss::Posix || !(has_lost_power || is_about_durability) {
        return None;
    }
    let ordered = Plan { power_loss: PowerLoss::Ordered, ..plan.clone() };
    let again = runner::play_in_time(&ordered, RunOptions { trace: Trace::Digest, ..options })?.finished.outcome;
    let property = match &again.verdict {
        Verdict::Violated(violation) => Some(violation.property.to_owned()),
        Verdict::Passed | Verdict::Undecided(_) => None,
    };
    let same_failure = again.signature() == outcome.signature();
    Some(OrderedRun { property, same_failure, verdict: again.exit().word().to_owned() })
}

/// The same for a failure of a sweep, if it is recorded.
pub(crate) fn compare_failure(failure: &Failure, options: &SweepSettings) -> Option<OrderedRun> {
    let limits = RunOptions { events_max: options.events_max, ..RunOptions::default() };
    let outcome = &failure.finished.as_ref()?.outcome;
    compare(&plan_for(&failure.named, failure.seed, options.plants), outcome, limits)
}

/// The evidence of a failure, and a last line with the result of the comparison.
pub(crate) fn after(evidence: String, ordered: Option<&OrderedRun>) -> String {
    match ordered {
        None => evidence,
        Some(ordered) => format!("{evidence}\ndisks: {}", ordered.words()),
    }
}

/// The faults in which a node may lose power.
const CUT_POWER: [Fault; 4] = [Fault::Power, Fault::FailedSync, Fault::Rot, Fault::KillInRecovery];
