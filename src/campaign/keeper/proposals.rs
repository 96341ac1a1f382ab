//! Changes of a scenario that may make its failure cheaper. None of them demands more of a correct core than the original does.

use std::time::Duration;

use crate::adapters::builds;
use crate::campaign::shrinker::simplifications::{
    changed, fewer_clients, fewer_faults, fewer_nodes, fewer_steps, usual_features, usual_settings,
};
use crate::campaign::shrinker::switched_off::fewer_authored_operations;
use crate::campaign::shrinker::trials::Failed;
use crate::scenario::core_settings::{split_settings, with_setting};
use crate::scenario::dense_keys::DenseKeys;
use crate::scenario::drawn::Plan;
use crate::scenario::fault::STRENGTHS;
use crate::sim::adapter_protocol::workload::RATE;

/// One kind of change.
pub(super) struct Pass {
    pub propose: fn(&Plan, &Failed) -> Vec<Plan>,
    /// A proposal is taken if a failure then costs at most this many percent of the events. A simpler file may cost a little more.
    pub cost_percent_max: u64,
}

/// Those that gain most come first, because a slow core has time for few.
pub(super) const PASSES: &[Pass] = &[
    Pass { propose: shorter, cost_percent_max: 110 },
    Pass { propose: more_faults, cost_percent_max: 80 },
    Pass { propose: fewer_clients, cost_percent_max: 110 },
    Pass { propose: fewer_nodes, cost_percent_max: 110 },
    Pass { propose: fewer_authored_operations, cost_percent_max: 110 },
    Pass { propose: far_fewer_faults, cost_percent_max: 120 },
    Pass { propose: fewer_steps, cost_percent_max: 120 },
    Pass { propose: fewer_faults, cost_percent_max: 120 },
    Pass { propose: |plan, _| usual_features(plan), cost_percent_max: 100 },
    Pass { propose: usual_settings, cost_percent_max: 120 },
    Pass { propose: fewer_core_settings, cost_percent_max: 120 },
];

/// The plan with a fault in each half of an election timeout, of which half wait for a critical moment.
pub(super) fn dense(plan: &Plan) -> Plan {
    let every = plan.dense.every.unwrap_or(Duration::MAX).min(half(plan.settings.election_timeout));
    Plan {
        dense: DenseKeys { every: Some(every), aimed: plan.dense.aimed.or(Some((1, 2))), ..plan.dense },
        ..plan.clone()
    }
}

fn shorter(plan: &Plan, _: &Failed) -> Vec<Plan> {
    let less_work = changed(plan, |plan| {
        for work in &mut plan.workload {
            work.operations = work.operations.map(|count| count.div_ceil(2));
            work.rate = work.rate.map(|(count, per)| (count.div_ceil(2), per));
        }
    });
    let early_end = changed(plan, |plan| (plan.dense.ends_early, plan.dense.outage) = (true, false));
    let half_time = changed(plan, |plan| plan.duration = half(plan.duration));
    [early_end, half_time, less_work].into_iter().flatten().collect()
}

fn more_faults(plan: &Plan, _: &Failed) -> Vec<Plan> {
    let changes = [
        changed(plan, |plan| plan.dense.every = Some(half(plan.dense.every.unwrap_or(plan.settings.election_timeout)))),
        changed(plan, |plan| plan.faults.values_mut().for_each(|strength| *strength = STRENGTHS.len() as u8)),
        changed(plan, |plan| plan.dense.aimed = Some((3, 4))),
        changed(plan, |plan| plan.duration = plan.duration.max((plan.duration * 2).min(DURATION_MAX))),
    ];
    changes.into_iter().flatten().filter(|plan| !plan.faults.is_empty()).collect()
}

/// Without a quarter of the kinds of fault. Related kinds are neighbours.
fn far_fewer_faults(plan: &Plan, _: &Failed) -> Vec<Plan> {
    let kinds = Vec::from_iter(plan.faults.keys());
    let quarters = kinds.chunks(kinds.len().div_ceil(4).max(2));
    quarters.filter_map(|part| changed(plan, |plan| plan.faults.retain(|kind, _| !part.contains(&kind)))).collect()
}

/// Lets the seed draw all settings of the core, and then each one. Operations and pauses that are turned off stay so.
fn fewer_core_settings(plan: &Plan, _: &Failed) -> Vec<Plan> {
    let Some((command, words)) = plan.cores.values().next().map(|core| split_settings(core)) else { return Vec::new() };
    let declared = builds::declared(command);
    let is_off = |word: &&str| word.strip_suffix("=0").is_some_and(|it| it == RATE || declared.can_be_turned_off(it));
    let (off, words): (Vec<&str>, Vec<&str>) = words.into_iter().partition(is_off);
    let command = off.iter().fold(command.to_owned(), |core, it| with_setting(&core, it));
    let without =
        |word| words.iter().filter(|it| *it != word).fold(command.clone(), |core, it| with_setting(&core, it));
    let cores = std::iter::once(command.clone()).chain(words.iter().map(without));
    cores.filter_map(|core| changed(plan, |plan| plan.cores.values_mut().for_each(|it| it.clone_from(&core)))).collect()
}

/// Rounded up to 10 ms.
fn half(time: Duration) -> Duration {
    Duration::from_millis((time.as_millis() as u64).div_ceil(20).max(1) * 10)
}

const DURATION_MAX: Duration = Duration::from_secs(60);
