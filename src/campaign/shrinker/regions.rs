//! The proposal of a scenario without regions. All other proposals keep them.

use crate::campaign::shrinker::simplifications::{changed, targets_of};
use crate::campaign::shrinker::trials::Failed;
use crate::scenario::drawn::Plan;
use crate::scenario::script::Target;

/// All hosts in one place, if no step can name a region.
pub(super) fn no_regions(plan: &Plan, _: &Failed) -> Vec<Plan> {
    let may_have_names = plan.conditions().next().is_some() || plan.steps.iter().any(|step| !step.bind.is_empty());
    let mut actions = Vec::from_iter(plan.actions().cloned());
    if may_have_names || !actions.iter_mut().flat_map(targets_of).all(|target| has_only_numbers(target)) {
        return Vec::new();
    }
    changed(plan, |plan| plan.regions.clear()).into_iter().collect()
}

fn has_only_numbers(target: &Target) -> bool {
    match target {
        Target::List(targets) => targets.iter().all(has_only_numbers),
        other => matches!(other, Target::Id(_) | Target::Clients(_)),
    }
}
