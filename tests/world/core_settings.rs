//! Settings of another core: behind its command, and in a scenario's `core_settings`.

use std::collections::BTreeSet;

use kraftbed::internal::scenario::{Plan, with_setting};
use kraftbed::internal::sim::settings_for;
use kraftbed::scenario::Scenario;
use serde_json::{Value, json};

use crate::foreign::toy_in_one_file;
use crate::program::Desk;

fn scenario(settings: &str) -> Result<Scenario, String> {
    let text = format!(r#"{{"about": "Settings.", "version": 1, "voters": 3, "core_settings": {settings}}}"#);
    Scenario::parse("settings.json", &text, &[]).map_err(|error| error.to_string())
}

fn played(mut scenario: Scenario, core: &str, seed: u64) -> Plan {
    scenario.set_core(core);
    scenario.plan(seed, "settings")
}

/// The `settings` of the first node's `start`.
fn sent(plan: &Plan) -> Value {
    json!(settings_for(&plan.settings, &plan.cores[&0], &[]))
}

#[test]
fn the_seed_draws_settings_and_those_of_the_user_win() {
    let scenario = scenario(r#"{"delay": [0, 300], "size": 7, "on": true, "off": false}"#).expect("a scenario");
    assert!(scenario.plan(1, "settings").cores.is_empty(), "kraftbed's own node ignores them");
    let delays = (1..=20).map(|seed| sent(&played(scenario.clone(), "toy", seed))["delay"].as_u64());
    let delays: BTreeSet<u64> = delays.map(|delay| delay.expect("a number")).collect();
    assert!(delays.len() > 10 && delays.last() <= Some(&300), "{delays:?}");
    let drawn = sent(&played(scenario.clone(), "toy", 1));
    assert_eq!([&drawn["size"], &drawn["on"], &drawn["off"]], [&json!(7), &json!(true), &Value::Null]);
    let chosen = sent(&played(scenario, "toy +size=9 +on=false +off", 1));
    assert_eq!([&chosen["size"], &chosen["on"], &chosen["off"]], [&json!(9), &Value::Null, &json!(true)]);
}

#[test]
fn a_resolved_scenario_keeps_its_settings_for_any_core() {
    let plan = played(scenario(r#"{"delay": [0, 300], "on": true}"#).expect("a scenario"), "toy +cure", 3);
    let mut resolved = Scenario::parse("resolved.json", &plan.to_scenario_text(), &[]).expect("a scenario");
    assert_eq!(resolved.plan(3, "settings").cores, plan.cores);
    let other = sent(&played(resolved.clone(), "etcd", 3));
    assert_eq!([&other["delay"], &other["on"], &other["cure"]], [&sent(&plan)["delay"], &json!(true), &Value::Null]);
    resolved.change_cores(|core| with_setting(core, "on"));
    assert_eq!(resolved.plan(3, "settings").cores, plan.cores, "the switch is on already");
}

#[test]
fn wrong_settings_are_refused() {
    for (settings, told) in [
        (r#"{"Delay": 1}"#, "small letters"),
        (r#"{"delay": "1s"}"#, "true, false, a whole number"),
        (r#"{"delay": [3, 1]}"#, "the smaller end"),
        (r#"{"fetch_timeout_ms": 1}"#, r#"it in "settings""#),
    ] {
        let error = scenario(settings).expect_err(settings);
        assert!(error.contains(told), "{error}");
    }
    let desk = Desk::new("core settings");
    for (core, told) in [
        ("kafka +send_delay_ms", r#"expected "+send_delay_ms=NUMBER""#),
        ("kafka +send_at_once=1", "takes no number"),
        ("kafka +send_dealy_ms=1", r#"did you mean "+send_delay_ms"?"#),
        ("kafka +send_delay_ms=1s", "is no setting"),
        ("toy +fetch_timeout_ms=1", "set it in the scenario"),
    ] {
        let answer = desk.call(&["run", "check_calm", "--core", core]);
        assert!(answer.code == 2 && answer.stderr.contains(told), "{core}: {}", answer.stderr);
    }
}

#[test]
fn a_failure_names_the_skipped_entry_and_only_settings_that_the_core_has() {
    let desk = Desk::new("settings of a failure");
    let skipping = "[self.log[at] for at in range(self.commit, end) if at != 3]";
    desk.write("toy.py", toy_in_one_file().replace("self.log[self.commit : end]", skipping));
    let scenario = json!({
        "about": "Settings.", "version": 1, "voters": 3, "duration": "3s",
        "settings": { "election_timeout": "200ms", "fetch_timeout": "500ms", "request_timeout": "600ms", "cleanup": "delete" },
        "workload": [{ "clients": 1, "kind": "append", "rate": "20/s" }],
    });
    desk.write("skip.json", scenario.to_string());
    let run = ["run", "skip.json", "--core", "python3 toy.py +entries_max=9", "--verbose"];
    assert!(!desk.call(&run[..4]).stdout.contains("\nsettings "));
    let told = desk.call(&run).stdout;
    assert!(told.contains(" skips offset 3; counted from 1, it goes on with index 5 after 3"), "{told}");
    assert!(
        told.contains("\nsettings  election_timeout 200ms, request_timeout 600ms\nwith      +entries_max=9\n"),
        "{told}"
    );
}
