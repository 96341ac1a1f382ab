//! The feature `deployed`: the settings with which a core runs in production. A run that measures gets them in place of drawn ones.

use std::collections::BTreeMap;
use std::time::Duration;

use serde_json::{Map, Value};

use crate::scenario::core_settings::{CoreSetting, NUMBER_MAX, TIMES, is_switch};
use crate::scenario::settings::Settings;
use crate::sim::adapter_protocol::declared::Draw;

/// The field `deployed` of `hello_ok`.
#[derive(Clone, Debug, Default)]
pub(super) struct Deployed {
    /// They may have names that the field `settings` lacks.
    pub settings: BTreeMap<String, CoreSetting>,
    /// The times that the core does not take from a scenario.
    fetch_max_wait: Option<Duration>,
    request_timeout: Option<Duration>,
}

impl Deployed {
    pub(super) fn parse(mut fields: Map<String, Value>) -> Result<Deployed, String> {
        let mut time = |name: &str| fields.remove(name).map(|value| constant_time(name, &value)).transpose();
        let (fetch_max_wait, request_timeout) = (time("fetch_max_wait_ms")?, time("request_timeout_ms")?);
        let settings = fields.iter().map(|(name, value)| Ok((name.clone(), setting(name, value)?)));
        Ok(Deployed { settings: settings.collect::<Result<_, String>>()?, fetch_max_wait, request_timeout })
    }

    /// Replaces the scenario's times, so that the limits of the judge fit the core.
    pub(super) fn fix_times(&self, settings: &mut Settings) {
        settings.fetch_max_wait = self.fetch_max_wait.unwrap_or(settings.fetch_max_wait);
        settings.request_timeout = self.request_timeout.unwrap_or(settings.request_timeout);
    }
}

/// The value of a declared setting that the field leaves out. `None` means that the seed still draws it.
pub(super) fn unlisted(draw: Draw) -> Option<CoreSetting> {
    match draw {
        Draw::Between([least @ CoreSetting::Switch(_), _]) => Some(least),
        Draw::Between(_) => None,
        Draw::Weight(_) | Draw::RarePauses => Some(CoreSetting::Number(0)),
    }
}

fn constant_time(name: &str, value: &Value) -> Result<Duration, String> {
    let millis = value.as_u64().filter(|millis| (1..=TIME_MS_MAX).contains(millis));
    millis
        .map(Duration::from_millis)
        .ok_or_else(|| format!("`deployed` has {value} for `{name}`, expected 1 to {TIME_MS_MAX}"))
}

fn setting(name: &str, value: &Value) -> Result<CoreSetting, String> {
    if !is_switch(name) || TIMES.contains(&name) {
        return Err(format!(
            "`deployed` has {name:?}, expected small letters, digits and _, and no timeout of the scenario"
        ));
    }
    let number = value.as_u64().filter(|number| *number <= NUMBER_MAX).map(CoreSetting::Number);
    let setting = value.as_bool().map(CoreSetting::Switch).or(number);
    setting.ok_or_else(|| format!("`deployed` has {value} for `{name}`, expected true, false or a whole number"))
}

/// An hour, as in a scenario.
const TIME_MS_MAX: u64 = 3_600_000;

#[cfg(test)]
mod tests {
    use std::collections::BTreeSet;

    use crate::scenario::Scenario;
    use crate::sim::adapter_protocol::declared::Declared;

    fn parse(deployed: &str) -> Result<Declared, String> {
        let settings = r#""settings":{"bytes":[1,1000],"pre_vote":[false,true],"stray_calls":[false,true]}"#;
        Declared::parse(
            format!(r#"[{{"features":["settings","deployed"],{settings},"deployed":{deployed}}}]"#).as_bytes(),
        )
    }

    /// The different settings of 20 seeds.
    fn settings(keys: &str, core: &str) -> BTreeSet<String> {
        let declared = parse(r#"{"bytes":4096,"pre_vote":true,"wait_ms":500}"#).expect("a declaration");
        let text = format!(r#"{{ {keys} "about": "A test.", "version": 1, "voters": 3, "core": "mine" }}"#);
        let scenario = Scenario::parse("test.json", &text, &[]).expect("a scenario");
        let words = |seed| {
            let plan = scenario.plan(seed, "test");
            let resolved = Scenario::parse("again.json", &plan.to_scenario_text(), &[]).expect("a resolved scenario");
            assert_eq!(declared.draw(&resolved.plan(seed, "test"), core), declared.draw(&plan, core));
            String::from_iter(declared.draw(&plan, core).iter().map(|(name, value)| format!("+{name}={value}")))
        };
        (0..20).map(words).collect()
    }

    #[test]
    fn a_scenario_without_random_faults_draws_no_setting() {
        let deployed = BTreeSet::from(["+bytes=4096+pre_vote=true+stray_calls=false+wait_ms=500".to_owned()]);
        for keys in [
            "",
            r#""steps": [{"at": "1s", "do": {"kill": 0}}],"#,
            r#""faults": {"examined": false},"#,
            r#""faults": {"cut": "weak", "drawn_settings": false},"#,
        ] {
            assert_eq!(settings(keys, "mine"), deployed, "{keys}");
        }
        let own = BTreeSet::from(["+bytes=7+pre_vote=true+stray_calls=false+wait_ms=9".to_owned()]);
        assert_eq!(settings("", "mine +bytes=7 +wait_ms=9"), own);
    }

    #[test]
    fn a_scenario_that_looks_for_bugs_draws_its_settings() {
        for keys in [
            r#""faults": {"swarm": ["clock"], "odds": "1/4"},"#,
            r#""faults": {"drawn_settings": true},"#,
            r#""seed": 3,"#,
            r#""kept": {"failure": "x", "failed": 1, "tried": 1},"#,
        ] {
            let drawn = settings(keys, "mine");
            assert!(drawn.len() > 10 && !drawn.iter().any(|words| words.contains("wait_ms")), "{keys}: {drawn:?}");
        }
    }

    #[test]
    fn a_wrong_value_is_named() {
        for (deployed, expected) in [
            (r#"{"bytes":-1}"#, "-1 for `bytes`"),
            (r#"{"fetch_timeout_ms":5}"#, "no timeout of the scenario"),
            (r#"{"fetch_max_wait_ms":0}"#, "expected 1 to"),
        ] {
            let error = parse(deployed).expect_err(deployed);
            assert!(error.contains(expected), "{error}");
        }
    }
}
