//! The feature `habits`: the reasons for a core's steps that a run does not show.

use std::collections::BTreeMap;

use serde_json::{Map, Value};

use crate::check::{Evidence, Habits};
use crate::scenario::drawn::Plan;
use crate::sim::HostId;
use crate::sim::adapter_protocol::ForeignNodes;
use crate::sim::adapter_protocol::features::Feature;
use crate::sim::adapter_protocol::spelling::misspelt;

/// The names of a core's habits, each with the flags that turn it on. A habit without flags is always on.
#[derive(Clone, Debug, Default)]
pub(super) struct DeclaredHabits(BTreeMap<String, Vec<String>>);

impl DeclaredHabits {
    /// Reads the field `habits` of `hello_ok`. A later version may know more habits, so an unknown one is no error.
    pub(super) fn parse(
        fields: Map<String, Value>,
        is_setting: impl Fn(&String) -> bool,
        warnings: &mut Vec<String>,
    ) -> Result<DeclaredHabits, String> {
        let mut habits = BTreeMap::new();
        for (name, flags) in fields {
            let flags: Vec<String> = serde_json::from_value(flags.clone())
                .map_err(|_| format!("the habit `{name}` has {flags}, expected a list of the flags that turn it on"))?;
            warnings.extend(misspelt("habit", &name, &NAMES));
            for flag in flags.iter().filter(|flag| !is_setting(flag)) {
                warnings.push(format!("the habit `{name}` names the flag `{flag}`, which `settings` does not declare"));
            }
            habits.insert(name, flags);
        }
        Ok(DeclaredHabits(habits))
    }
}

impl ForeignNodes<'_> {
    /// The habits that the present core of a node has in this run. Those of Kafka follow from its messages.
    pub(super) fn habits(&self, plan: &Plan, host: HostId) -> Habits {
        let Some(core) = self.core(host).filter(|core| core.has(Feature::Habits)) else {
            let are_unknown = !self.evidence.has(Evidence::WIRE);
            return Habits { are_unknown, calls_time_out: true, no_first_entry: true, ..Habits::default() };
        };
        let text = self.core_text(plan, host);
        let is_on = core.declared.switches(plan, &text);
        let has =
            |name| core.declared.habits.0.get(name).is_some_and(|flags| flags.is_empty() || flags.iter().any(&is_on));
        let [leases, calls_time_out, unprompted_campaigns, early_snapshots, abandons_calls, no_first_entry] =
            NAMES.map(has);
        Habits {
            are_unknown: false,
            leases,
            calls_time_out,
            unprompted_campaigns,
            early_snapshots,
            abandons_calls,
            no_first_entry,
        }
    }
}

const NAMES: [&str; 6] =
    ["leases", "calls_time_out", "unprompted_campaigns", "early_snapshots", "abandons_calls", "no_first_entry"];
