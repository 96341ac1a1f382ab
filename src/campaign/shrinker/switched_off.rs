//! Proposals that turn off operations of a server's workload, the whole workload, or pauses at rare places.

use crate::adapters::builds;
use crate::campaign::shrinker::simplifications::changed;
use crate::campaign::shrinker::trials::Failed;
use crate::scenario::core_settings::{CoreSetting, with_setting};
use crate::scenario::drawn::Plan;
use crate::sim::adapter_protocol::workload::RATE;

/// Without the workload. Then without all that the seed has turned off anyway, and without half of the rest, a quarter, and so on.
pub(crate) fn fewer_authored_operations(plan: &Plan, _: &Failed) -> Vec<Plan> {
    let Some(core) = &plan.core_of(builds::node_of_workload(plan)) else { return Vec::new() };
    let (declared, off) = (builds::declared(core), CoreSetting::Number(0));
    // The workload judges the nodes of roles, so such a plan needs the workload.
    let has_spare_workload = plan.roles.is_empty() && declared.drawn_workload(plan, core).is_some();
    let is_open = |(name, _): &(String, CoreSetting)| {
        declared.can_be_turned_off(name) && CoreSetting::of(core, name) != Some(off)
    };
    let (unused, used): (Vec<_>, Vec<_>) =
        declared.draw(plan, core).into_iter().filter(is_open).partition(|(_, value)| *value == off);
    let mut groups = vec![Vec::from_iter(has_spare_workload.then(|| (RATE.to_owned(), off))), unused];
    for size in std::iter::successors(Some(used.len().div_ceil(2)), |size| (*size > 1).then(|| size.div_ceil(2))) {
        groups.extend(used.chunks(size.max(1)).map(<[_]>::to_vec));
    }
    let without = |group: Vec<(String, CoreSetting)>| {
        changed(plan, |plan| {
            for core in plan.cores.values_mut() {
                group.iter().for_each(|(name, _)| *core = with_setting(core, &format!("{name}=0")));
            }
        })
    };
    groups.into_iter().filter_map(without).collect()
}
