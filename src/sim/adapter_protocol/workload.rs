//! The feature `workload`: the operations that the author of a server has written, and the settings that decide how often they run.
//!
//! The core runs them on the cluster's `client_machines`. Weights and rate are settings of the core, so a scenario or a
//! `+` word can fix them, and `shrink` and `keep` can turn an operation off.

use std::collections::BTreeMap;
use std::time::Duration;

use serde::Deserialize;

use crate::scenario::core_settings::{CoreSetting, is_switch};
use crate::sim::adapter_protocol::declared::Draw;
use crate::sim::adapter_protocol::features::Feature;

/// The field `workload` of `hello_ok`.
#[derive(Clone, Debug, Default, Deserialize)]
#[serde(default)]
pub(crate) struct DeclaredWorkload {
    /// The least weight of each operation in the runs that have it.
    operations: BTreeMap<String, u64>,
    #[serde(rename = "set_up")]
    pub has_set_up: bool,
    #[serde(rename = "check")]
    pub has_check: bool,
}

/// A workload with the settings of one run.
#[derive(Clone, Debug)]
pub(crate) struct DrawnWorkload {
    /// The weight of each operation. It is 0 if the operation is off.
    pub weights: Vec<(String, u64)>,
    /// For all clients together. It is not 0.
    pub operations_per_second: u64,
    /// The time that the core asks for its set-up and its check.
    pub long_timeout: Duration,
    pub has_set_up: bool,
    pub has_check: bool,
}

impl DeclaredWorkload {
    /// The settings that seeds draw for it. A server without keys has no other clients, so its heaviest operation is never off.
    pub(super) fn settings(&self, features: &[Feature]) -> Result<Vec<(String, Draw)>, String> {
        let heaviest = self.operations.iter().max_by_key(|(_, weight)| **weight).map(|(name, _)| name);
        let always_on = heaviest.filter(|_| !features.contains(&Feature::KeyValues));
        let mut settings = vec![(RATE.to_owned(), Draw::Between(RATES.map(CoreSetting::Number)))];
        for (name, &weight) in &self.operations {
            if !is_switch(name) {
                return Err(format!("an operation is called {name:?}, expected small letters, digits and _"));
            }
            if !(1..=WEIGHT_MAX).contains(&weight) {
                return Err(format!("the operation `{name}` has the weight {weight}, expected 1 to {WEIGHT_MAX}"));
            }
            let never_off = Draw::Between([weight, weight * WEIGHT_SPREAD].map(CoreSetting::Number));
            settings
                .push((weight_setting(name), if always_on == Some(name) { never_off } else { Draw::Weight(weight) }));
        }
        Ok(settings)
    }

    /// `None` if the rate turns the workload off.
    pub(super) fn with(&self, drawn: &[(String, CoreSetting)]) -> Option<DrawnWorkload> {
        let number = |setting: &str| match drawn.iter().find(|(name, _)| name == setting) {
            Some((_, CoreSetting::Number(number))) => *number,
            Some((_, CoreSetting::Switch(is_on))) => u64::from(*is_on),
            None => 0,
        };
        let weight = |name: &String| (name.clone(), number(&weight_setting(name)).min(WEIGHT_MAX * WEIGHT_SPREAD));
        Some(DrawnWorkload {
            weights: self.operations.keys().map(weight).collect(),
            operations_per_second: Some(number(RATE)).filter(|rate| *rate > 0)?,
            long_timeout: Duration::from_millis(number(LONG_TIMEOUT).min(u32::MAX.into())),
            has_set_up: self.has_set_up,
            has_check: self.has_check,
        })
    }
}

fn weight_setting(operation: &str) -> String {
    format!("weight_{operation}")
}

/// The setting with the operations per second of all clients together. With 0, a run has no workload.
pub(crate) const RATE: &str = "workload_rate";

/// The range of that setting, unless the core declares another.
const RATES: [u64; 2] = [16, 255];

/// The optional setting with the time for the set-up and for the check.
const LONG_TIMEOUT: &str = "workload_timeout_ms";

/// A run gives an operation up to so many times its declared weight.
pub(super) const WEIGHT_SPREAD: u64 = 16;

const WEIGHT_MAX: u64 = 1_000_000;

#[cfg(test)]
mod tests {
    use crate::scenario::Scenario;
    use crate::sim::adapter_protocol::declared::Declared;

    fn parse(operations: &str) -> Result<Declared, String> {
        let features = r#""features":["key_values","workload"]"#;
        Declared::parse(format!(r#"[{{{features},"workload":{{"operations":{operations}}}}}]"#).as_bytes())
    }

    #[test]
    fn seeds_draw_the_weights_and_turn_some_operations_off() {
        let declared = parse(r#"{"transfer":4}"#).expect("a declaration");
        let scenario = Scenario::parse("test.json", r#"{ "about": "A test.", "version": 1, "voters": 3 }"#, &[]);
        let scenario = scenario.expect("a scenario");
        let weights = |core| {
            let drawn = (0..400).filter_map(|seed| declared.drawn_workload(&scenario.plan(seed, "test"), core));
            Vec::from_iter(drawn.map(|workload| workload.weights[0].1))
        };
        let drawn = weights("mine");
        assert!((70..130).contains(&drawn.iter().filter(|weight| **weight == 0).count()));
        assert!(drawn.iter().all(|weight| *weight == 0 || (4..=64).contains(weight)), "{drawn:?}");
        assert_eq!(weights("mine +weight_transfer=3"), [3; 400]);
        assert_eq!(weights("mine +workload_rate=0"), [0; 0]);
    }

    #[test]
    fn a_wrong_operation_is_named() {
        assert!(parse(r#"{"Transfer":1}"#).unwrap_err().starts_with(r#"an operation is called "Transfer""#));
        assert!(parse(r#"{"transfer":0}"#).unwrap_err().starts_with("the operation `transfer` has the weight 0"));
    }
}
