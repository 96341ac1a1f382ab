//! Whether a failure comes from state that the nodes share in the process of their core, such as a package variable of Go.
//!
//! The seed is run once more with a process for each node. Without shared state, that run is the same.

use crate::adapters::{builds, runner};
use crate::outcome::{Outcome, Verdict};
use crate::scenario::core_settings::{CoreSetting, with_setting};
use crate::scenario::drawn::Plan;
use crate::sim::RunOptions;
use crate::trace::recorder::Trace;

/// The evidence of a failure, and a first line if the run has another result with a process for each node.
pub(crate) fn before(evidence: String, plan: &Plan, outcome: &Outcome, options: RunOptions) -> String {
    compare(plan, outcome, options).map_or(String::new(), |line| line + "\n") + &evidence
}

fn compare(plan: &Plan, outcome: &Outcome, options: RunOptions) -> Option<String> {
    if !matches!(outcome.verdict, Verdict::Violated(_)) || !may_share(plan) {
        return None;
    }
    let mut apart = plan.clone();
    apart.cores.values_mut().for_each(|core| *core = with_setting(core, SWITCH));
    apart.upgrade.iter_mut().for_each(|upgrade| upgrade.to = with_setting(&upgrade.to, SWITCH));
    let again = runner::play_in_time(&apart, RunOptions { trace: Trace::Digest, ..options })?.finished.outcome;
    let result = match again.verdict {
        Verdict::Passed => "passes",
        Verdict::Violated(_) if again.signature() != outcome.signature() => "fails in another way",
        Verdict::Violated(_) | Verdict::Undecided(_) => return None,
    };
    Some(format!("shared state: this seed {result} with +{SWITCH} behind the core, so {CAUSE}"))
}

/// A line for the user about two runs of this plan that differ.
pub(crate) fn suspicion(plan: &Plan) -> Option<String> {
    may_share(plan).then(|| format!("if +{SWITCH} behind the core makes the runs equal, {CAUSE}"))
}

/// Whether all cores of the plan have the switch, and it is off.
fn may_share(plan: &Plan) -> bool {
    let off = (SWITCH.to_owned(), CoreSetting::Switch(false));
    !plan.cores.is_empty() && plan.cores.values().all(|core| builds::declared(core).draw(plan, core).contains(&off))
}

const SWITCH: &str = "process_per_node";
const CAUSE: &str = "the nodes share a package variable; keep that switch, or avoid the variable";
