//! The workload, the assertions and the rare pauses of a whole server, tried with a mock.

use serde_json::Value;

use crate::designs::{passes, run, violates};
use crate::program::Desk;

const RESULT: &str = "sim-results/busy/1";
const KILL: &str = r#"{ "at": "1s", "do": { "kill": 0, "lasting": "100ms" } }"#;

/// Both operations are on in its scenario.
fn desk(name: &str, steps: &str) -> Desk {
    let desk = Desk::new(&format!("workloads/{name}"));
    desk.write("core.py", include_str!("counter_server.py"));
    let scenario = r#"{ "about": "Few faults.", "version": 1, "voters": 3, "duration": "3s", "steps": [STEPS],
        "settings": { "election_timeout": "200ms", "request_timeout": "400ms" },
        "core_settings": { "weight_add": 1, "weight_idle": 1, "workload_rate": 50, "rare_pauses": 0 },
        "workload": [{ "clients": 2, "kind": "kv", "rate": "10/s" }] }"#;
    desk.write("busy.json", scenario.replace("STEPS", steps));
    desk
}

/// The name and the outcome of each of the workload's operations.
fn operations(desk: &Desk) -> Vec<String> {
    let history = desk.read(&format!("{RESULT}/history.jsonl"));
    let lines = history.lines().map(|line| serde_json::from_str::<Value>(line).expect("a line of JSON"));
    lines.filter_map(|line| Some(format!("{}: {}", line["operation"].as_str()?, line["outcome"].as_str()?))).collect()
}

#[test]
fn the_set_up_is_repeated_and_each_client_checks_after_the_operations() {
    let desk = desk("order", KILL);
    passes(run(&desk, ""));
    let mut all = operations(&desk);
    assert_eq!(all[..2], ["the workload's set-up: failed", "the workload's set-up: ok"]);
    assert_eq!(all.split_off(all.len() - 2), ["the workload's check: ok"; 2]);
    assert!(all[2..].iter().all(|it| it.starts_with("add: ") || it.starts_with("idle: ")), "{all:?}");
    passes(run(&desk, "+weight_idle=0"));
    assert!(operations(&desk).iter().all(|it| !it.starts_with("idle")));
    passes(run(&desk, "+workload_rate=0"));
    assert_eq!(operations(&desk), [""; 0]);
}

#[test]
fn a_client_that_is_cut_off_gets_no_answer() {
    let unanswered = |name, steps| {
        let desk = desk(name, steps);
        passes(run(&desk, ""));
        operations(&desk).iter().filter(|it| *it == "add: open").count()
    };
    assert_eq!(unanswered("connected", ""), 0);
    assert!(unanswered("cut", r#"{ "at": "1s", "do": { "cut": [[0, "clients"]], "lasting": "1s" } }"#) > 0);
}

#[test]
fn a_broken_assertion_has_its_name_its_details_and_a_story() {
    let desk = desk("broken", KILL);
    let answer = run(&desk, "forgets");
    let told = answer.stdout.split_whitespace().collect::<Vec<_>>().join(" ");
    violates("assertions_hold", answer);
    for words in
        [r#"the assertion "the counter grows" is broken at client"#, ": 1 follows ", "add gives <1> ⇒ ok", "n0 down"]
    {
        assert!(told.contains(words), "{words}: {told}");
    }
    assert!(desk.read(&format!("{RESULT}/report.html")).contains("add gives"));
    passes(desk.call(&["run", "busy.json", "--core", "python3 core.py forgets", "--waive", "assertions_hold"]));
}

#[test]
fn other_checkers_get_the_history_without_the_workload() {
    let desk = desk("exports", KILL);
    passes(run(&desk, ""));
    for (format, file) in [("jepsen", "history.edn"), ("porcupine", "porcupine.json")] {
        passes(desk.call(&["export", RESULT, "--to", format]));
        assert!(!desk.read(&format!("{RESULT}/{file}")).contains("gives"));
    }
    let answer = desk.call(&["check", &format!("{RESULT}/history.jsonl")]);
    assert_eq!(format!("{}{}", answer.stdout, answer.stderr).matches("passed over").count(), 1);
    passes(answer);
}

#[test]
fn each_mistake_of_a_workload_violates_its_property() {
    let desk = desk("mistakes", KILL);
    for (mistake, property, words) in [
        ("set_up_fails", "cluster_serves", "the workload's set-up has not succeeded"),
        ("check_fails", "cluster_serves", "the workload's check has not succeeded"),
        ("crashes", "never_panics", "client 0 of the workload panicked: index out of range"),
        ("forgets names_no_operation", "core_keeps_rules", "1000000"),
    ] {
        let answer = run(&desk, mistake);
        assert!(answer.stdout.contains(words), "{mistake}: {}{}", answer.stdout, answer.stderr);
        violates(property, answer);
    }
}

#[test]
fn a_sweep_counts_events_and_names_those_that_never_happened() {
    let desk = desk("sweep", r#"{ "at": "1s", "do": { "pause": 1, "lasting": "100ms" } }"#);
    let answer = desk.call(&["sweep", "busy.json", "--seeds", "3", "--core", "python3 core.py +weight_idle=0"]);
    for words in [
        "\nsometimes: a count is even (",
        "; a node is told of its backlog (3)\n",
        "\nnever happened: pigs fly\n",
        "\nnever checked: nothing checks this\n",
        "\nnever succeeded: idle\n",
    ] {
        assert!(answer.stdout.contains(words), "{words}: {}", answer.stdout);
    }
    passes(answer);
}

#[test]
fn shrink_turns_off_the_operation_that_a_failure_does_not_need() {
    let desk = desk("shrink", KILL);
    violates("assertions_hold", run(&desk, "forgets"));
    desk.call(&["shrink", RESULT, "--run-commands", "yes", "--events-max", "50000", "-o", "small.json"]);
    let small = desk.read("small.json");
    assert!(small.contains("weight_idle=0") && !small.contains("weight_add=0"), "{small}");
}

#[test]
fn a_story_names_the_place_of_a_rare_pause() {
    let desk = desk("pause", r#"{ "at": "1s", "do": { "kill": 0, "lasting": "100ms" } }"#);
    let answer = run(&desk, "forgets +rare_pauses=7");
    assert!(answer.stdout.contains("a task of n0 is paused for 5s in add (counter.py:7)"), "{}", answer.stdout);
}

#[test]
fn a_server_learns_when_a_fault_begins_and_ends_at_each_machine() {
    let pause = r#"{ "at": "1500ms", "do": { "pause": 1, "lasting": "200ms" } }"#;
    let cut = r#"{ "at": "2s", "do": { "cut": [[2, { "clients": [1] }]], "lasting": "600ms" } }"#;
    let desk = desk("reports", &[&KILL.replace(": 0", ": 2"), pause, cut].join(","));
    passes(run(&desk, "notes_faults"));
    let reports = desk.read("faults.txt");
    assert!(reports.starts_with("0 first_start:0 first_start:1 first_start:2\n"), "{reports}");
    assert!(
        reports.contains("\n0\n1000 stop:2\n1000\n1500 delay:1\n1500\n2000 network:2 network:4\n2500\n"),
        "{reports}"
    );
}

#[test]
fn a_cut_link_counts_only_for_the_end_with_more_cut_links() {
    let node = r#"{ "at": "1s", "do": { "isolate": 2, "lasting": "600ms" } }"#;
    let client = r#"{ "at": "2s", "do": { "cut": [["all", { "clients": [1] }]], "lasting": "600ms" } }"#;
    let desk = desk("reports of cuts", &[node, client].join(","));
    passes(run(&desk, "notes_faults"));
    let reports = desk.read("faults.txt");
    assert!(reports.contains("\n1000 network:2\n1500\n2000 network:4\n2500\n"), "{reports}");
}
