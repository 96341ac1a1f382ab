//! `shrink`: a failure becomes a scenario of a few lines, and the same one each time.
#![expect(clippy::disallowed_methods, reason = "tests read what the program wrote")]

use kraftbed::internal::trace::Trace;
use serde_json::Value;

use crate::cases;
use crate::plants::caught;
use crate::program::Desk;

fn read(desk: &Desk, file: &str) -> Value {
    let text = std::fs::read(desk.folder.join(file)).expect("it was written");
    serde_json::from_slice(&text).expect("a scenario is JSON")
}

/// Linearizability is judged at the end of a run, which comes later with the usual timeouts.
#[test]
fn no_setting_stays_that_only_makes_the_run_shorter() {
    let desk = Desk::new("shrink settings");
    let text = r#"{
        "about": "A compare-and-set that fails sets the value.", "version": 1, "seed": 2, "voters": 1, "duration": "1s",
        "settings": { "fetch_timeout": "322ms" }, "plant": "failed_cas_sets", "otherwise": "neutral",
        "workload": [{ "clients": 1, "kind": "cas", "operations": 1, "rate": "60/s", "reads": "none" }]
    }"#;
    desk.write("sets.json", text);
    let answer = desk.call(&["shrink", "sets.json"]);
    assert_eq!(answer.code, 0, "{}", answer.stderr);
    let small = read(&desk, "sim-results/sets/2/smaller.json");
    assert!(small.get("settings").is_none(), "{small}");
}

#[test]
fn a_failure_becomes_a_scenario_of_a_few_lines() {
    let desk = Desk::new("shrink");
    let answer = desk.call(&["shrink", "commits_older_epoch", "--seed", "1", "--jobs", "2"]);
    assert_eq!(answer.code, 0, "{}", answer.stderr);
    let small = read(&desk, "sim-results/commits_older_epoch/1/smaller.json");
    assert_eq!(small["otherwise"], "neutral", "{small}");
    assert!(small["steps"].as_array().is_none_or(|steps| steps.len() <= 2), "{small}");
    assert!(small.get("decisions").is_none() && small.get("faults").is_none(), "{small}");

    let told = desk.json(&["run", "sim-results/commits_older_epoch/1/smaller.json"], 0);
    assert_eq!((&told["verdict"], &told["as_expected"]), (&Value::from("violated"), &Value::from(true)), "{told}");

    // Threads must not matter.
    let again = desk.call(&["shrink", "commits_older_epoch", "--seed", "1", "--jobs", "1", "-o", "again.json"]);
    assert_eq!(again.code, 0, "{}", again.stderr);
    assert_eq!(read(&desk, "again.json"), small);
}

/// The first scenario needs the name that its step binds, and the second a waived property. The third has a step without a node.
#[test]
fn a_smaller_scenario_can_always_be_read() {
    let desk = Desk::new("shrink readable");
    let returns = r#""voters": 3,
        "steps": [{ "at": "3s", "let": { "old": "leader" }, "do": { "isolate": "old", "lasting": "3s" } }],
        "until": { "leader": "old", "elapsed": "5s", "at_most": "20s" }"#;
    let emptied = r#""voters": 2, "plant": "emptied_votes_at_once", "duration": "5s",
        "workload": [{ "clients": 1, "kind": "append", "rate": "20/s" }],
        "steps": [{ "when": { "high_watermark_over": 5 }, "do": { "wipe": 0 } }],
        "beyond_budget": true, "waive": ["committed_stays", "acked_writes_survive"]"#;
    let early =
        r#""voters": 3, "plant": "vote_not_written", "steps": [{ "at": "0s", "do": { "slow_sync": "leader" } }]"#;
    for (events_max, text) in [("600000", returns), ("600000", emptied), ("1", early)] {
        desk.write("large.json", format!(r#"{{ "about": "Fails.", "version": 1, {text} }}"#));
        let answer = desk.call(&["shrink", "large.json", "--events-max", events_max]);
        assert_eq!(answer.code, 0, "{text}: {}", answer.stderr);
    }
}

#[test]
fn a_sweep_makes_its_failures_smaller() {
    let desk = Desk::new("sweep shrink");
    let answer = desk.call(&["sweep", "light", "--seeds", "8", "--plant", "vote_answered_before_sync", "--shrink"]);
    assert_eq!(answer.code, 1, "{}", answer.stderr);
    let line = answer.stdout.lines().find_map(|line| line.strip_prefix("smaller: "));
    let file = line.and_then(|line| line.split(" run ").nth(1)).expect("a line that runs it");
    let small = read(&desk, file);
    assert_eq!(small["plant"], serde_json::json!(["vote_answered_before_sync"]));

    // The job may be killed during the search.
    let written = |file: &str| std::fs::metadata(desk.folder.join(file)).and_then(|facts| facts.modified());
    let index = written("sim-results/sweep/sweep.json").expect("the result of the sweep");
    assert!(index <= written(file).expect("the smaller scenario"), "the sweep has its result before the search");

    // The search took a while, so the replay of the run keeps its result.
    let seed = file.split('/').nth(2).expect("the folder of a seed");
    let replay = desk.call(&["run", "light", "--seed", seed, "--plant", "vote_answered_before_sync"]);
    assert_eq!((replay.code, read(&desk, file)), (1, small), "{}", replay.stderr);
}

/// The smaller scenario must still say how often the leader may change.
#[test]
fn an_unexpected_change_of_leadership_can_be_made_smaller() {
    let desk = Desk::new("shrink changes");
    let text = r#"{
        "about": "The leader resigns, and no other may follow.", "version": 1, "voters": 3, "duration": "5s",
        "workload": [{ "clients": 1, "kind": "append", "rate": "20/s" }],
        "steps": [{ "when": { "high_watermark_over": 5 }, "do": { "resign": "leader" } }],
        "expect": { "leader_changes": 0 }
    }"#;
    desk.write("changes.json", text);
    let answer = desk.call(&["shrink", "changes.json"]);
    assert_eq!(answer.code, 0, "{}", answer.stderr);
    let small = read(&desk, "sim-results/changes/1/smaller.json");
    assert_eq!(small["expect"]["leader_changes"]["at_most"], 0, "{small}");
}

/// `until` is a property of scenarios, and not among those that judge every run.
#[test]
fn a_condition_that_does_not_come_true_can_be_made_smaller() {
    let desk = Desk::new("shrink until");
    let text = r#"{
        "about": "After its leader has resigned, the quorum goes on.", "version": 1, "voters": 1,
        "workload": [{ "clients": 1, "kind": "append", "rate": "10/s" }],
        "steps": [{ "when": { "high_watermark_over": 5 }, "do": { "resign": "leader" } }],
        "until": { "high_watermark_gains": 10, "at_most": "10s" },
        "waive": ["timers_are_kept"]
    }"#;
    desk.write("goes_on.json", text);
    let answer = desk.call(&["shrink", "goes_on.json", "--plant", "resigned_forever"]);
    assert_eq!(answer.code, 0, "{}", answer.stderr);
    assert_eq!(read(&desk, "sim-results/goes_on/1/smaller.json")["expect"]["violates"], "until");
}

/// Shrinks the failure of an injected bug, and runs the smaller scenario without that bug. Returns the violated property.
fn assert_needs_its_bug(desk: &Desk, words: &[&str], events_max: &str) -> Value {
    let answer = desk.call(&[&["shrink"], words, &["--events-max", events_max, "-o", "small.json"]].concat());
    assert_eq!(answer.code, 0, "{words:?}: {}", answer.stderr);
    let mut small = read(desk, "small.json");
    small.as_object_mut().and_then(|keys| keys.remove("plant")).expect("an injected bug");
    let violated = small["expect"].as_object_mut().and_then(|keys| keys.remove("violates")).expect("a property");
    desk.write("fixed.json", small.to_string());
    let fixed = desk.call(&["run", "fixed.json"]);
    assert_eq!(fixed.code, 0, "{words:?}: {small}\n{}{}", fixed.stdout, fixed.stderr);
    violated
}

#[test]
fn a_smaller_scenario_keeps_all_that_its_own_demands_need() {
    let desk = Desk::new("shrink demands");
    let writer = r#""voters": 3, "workload": [{ "clients": 1, "kind": "append", "rate": "50/s" }]"#;
    let failover = r#""steps": [{ "at": "3s", "do": { "kill": "leader" } }], "duration": "12s",
        "until": { "high_watermark_gains": 150, "at_most": "12s" }"#;
    let with_jitter = format!(r#"{failover}, "faults": {{ "jitter": "weak" }}"#);
    let resigns = r#""steps": [{ "at": "3s", "do": { "resign": "leader" } }], "duration": "3500ms",
        "expect": { "leader_changes": { "at_least": 1 } }, "waive": ["timers_are_kept"]"#;
    for (keys, plant, property) in [
        (failover, "appends_wake_nobody", "until"),
        (&with_jitter, "appends_wake_nobody", "until"),
        (resigns, "succession_ignored", "leader_changes"),
    ] {
        desk.write("large.json", format!(r#"{{ "about": "Demands.", "version": 1, {writer}, {keys} }}"#));
        assert_eq!(assert_needs_its_bug(&desk, &["large.json", "--plant", plant], "300000"), property, "{keys}");
    }
}

/// A search that ends at its limit leaves a scenario that is only partly simplified.
#[test]
fn the_smaller_scenario_of_each_injected_bug_passes_without_it() {
    let desk = Desk::new("shrink plants");
    let planted = kraftbed::campaign::Library::built_in().planted().expect("the scenarios of the program");
    let harmful = planted.iter().filter(|named| named.scenario.expect().violates.is_some());
    let injected = harmful.filter(|named| named.scenario.cores().next().is_none());
    for (named, events_max) in cases::sample(2, injected.zip(["20000", "100000", "300000"].into_iter().cycle())) {
        let seed = caught(named, Trace::Digest).unwrap_or_else(|miss| panic!("{miss}")).outcome.seed;
        assert_needs_its_bug(&desk, &[&named.path, "--seed", &seed.to_string()], events_max);
    }
}

/// Its decisions are those of the seed, which it pins.
#[test]
fn the_resolved_scenario_of_a_result_can_be_made_smaller() {
    let desk = Desk::new("shrink resolved");
    let answer = desk.call(&["run", "vote_not_written"]);
    assert_eq!(answer.code, 0, "{}", answer.stderr);
    let answer = desk.call(&["shrink", "sim-results/vote_not_written/1/scenario.json", "-o", "small.json"]);
    assert_eq!(answer.code, 0, "{}", answer.stderr);
    let small = read(&desk, "small.json");
    assert!(small.get("decisions").is_none(), "{small}");
}

#[test]
fn a_run_that_passes_cannot_be_made_smaller() {
    let answer = Desk::new("shrink nothing").call(&["shrink", "light", "--seed", "3"]);
    assert_eq!(answer.code, 4);
    assert!(answer.stderr.contains("scenarios/light.json with seed 3 does not fail"), "{}", answer.stderr);
}

#[test]
fn a_smaller_scenario_that_cannot_be_written_is_shown() {
    let desk = Desk::new("shrink unwritten");
    let answer = desk.call(&["shrink", "vote_not_written", "-o", "restarts_as_leader.json/small.json"]);
    assert_eq!(answer.code, 2);
    assert!(answer.stdout.contains("\"voters\": 3"), "{}", answer.stdout);
}

#[test]
fn a_search_ends_at_its_time_limit_with_a_scenario_that_fails() {
    let desk = Desk::new("shrink time");
    let answer =
        desk.call(&["shrink", "standard", "--seed", "2", "--plant", "restarts_as_leader", "--time-limit", "1ms"]);
    assert!(answer.code == 0 && answer.stdout.contains("the search ended at its time limit"), "{}", answer.stdout);
    assert!(desk.call(&["run", "sim-results/standard/2/smaller.json"]).stdout.contains("leaders_are_elected"));
}
