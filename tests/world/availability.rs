//! Runs measure the outages that their clients saw, a scenario limits them, and a sweep gives their distributions.

use serde_json::Value;

use crate::program::{Desk, unfolded};

/// No majority runs from 5 s to 15 s.
fn desk(name: &str, keys: &str) -> Desk {
    let desk = Desk::new(&format!("availability/{name}"));
    let scenario = format!(
        r#"{{ "about": "Two of three voters are down.", "version": 1, "voters": 3, "duration": "22s", {keys}
        "workload": [{{ "clients": 2, "kind": "append", "rate": "5/s" }}],
        "steps": [{{ "at": "5s", "do": {{ "kill": [0, 1], "lasting": "10s" }} }}] }}"#
    );
    desk.write("down.json", scenario);
    desk
}

fn seconds(nanoseconds: &Value) -> f64 {
    nanoseconds.as_u64().expect("a number") as f64 / 1e9
}

#[test]
fn a_run_shows_its_outage_in_the_timeline_in_a_line_and_in_its_verdict() {
    let desk = desk("run", "");
    let measured = desk.json(&["run", "down.json"], 0)["availability"].take();
    let [outage] = &measured["outages"].as_array().expect("a list")[..] else { panic!("{measured}") };
    assert!((4.9..5.6).contains(&seconds(&outage["from"])), "{measured}");
    assert!((15.0..20.0).contains(&seconds(&outage["to"])), "{measured}");
    assert_eq!(measured["longest_outage_nanoseconds"], measured["total_outage_nanoseconds"]);
    assert!(seconds(&measured["latency_nanoseconds"]["median"]) < 0.1, "{measured}");
    assert_eq!(measured["elections"], 1, "neither the first election nor the examiner's counts");
    let verdict: Value = serde_json::from_str(&desk.read("sim-results/down/1/verdict.json")).expect("JSON");
    assert_eq!(verdict["availability"], measured);
    let printed = desk.call(&["run", "down.json"]).stdout;
    assert!(printed.contains("s  outage of ") && printed.contains("\navailability: longest outage "), "{printed}");
}

#[test]
fn a_run_without_faults_has_no_outage_and_one_without_clients_has_no_figures() {
    let desk = Desk::new("availability/calm");
    let start = r#"{ "about": "Nothing goes wrong.", "version": 1, "voters": 3, "duration": "6s""#;
    desk.write(
        "calm.json",
        format!(r#"{start}, "workload": [{{ "clients": 1, "kind": "append", "rate": "1/s" }}] }}"#),
    );
    let measured = desk.json(&["run", "calm.json"], 0)["availability"].take();
    assert_eq!([&measured["total_outage_nanoseconds"], &measured["elections"]], [0, 0], "{measured}");
    desk.write("idle.json", format!(r#"{start}, "workload": [] }}"#));
    assert_eq!(desk.json(&["run", "idle.json"], 0).get("availability"), None);
    desk.write("limited.json", format!(r#"{start}, "workload": [], "expect": {{ "longest_outage": "1s" }} }}"#));
    let printed = desk.call(&["run", "limited.json"]).stdout;
    assert!(printed.contains("UNDECIDED expect.longest_outage cannot be judged"), "{printed}");
}

#[test]
fn an_outage_above_the_limit_fails_the_run_and_the_limit_changes_no_event() {
    let unlimited = desk("unlimited", "").json(&["run", "down.json"], 0);
    let wide = desk("wide", r#""expect": { "longest_outage": "20s" },"#).json(&["run", "down.json"], 0);
    assert_eq!(wide["digest"], unlimited["digest"]);
    let desk = desk("narrow", r#""expect": { "longest_outage": "5s" },"#);
    for scenario in ["down.json", "sim-results/down/1"] {
        let answer = desk.call(&["run", scenario]);
        assert!(answer.code != 0 && answer.stdout.contains("FAILED longest_outage: from "), "{}", answer.stdout);
        assert!(
            answer.stdout.contains("the scenario allows 5s") && answer.stdout.contains("(at 10."),
            "{}",
            answer.stdout
        );
    }
    assert_eq!(desk.call(&["run", "down.json", "--waive", "longest_outage"]).code, 0);
}

/// The output of a run of three voters, with these further keys.
fn printed_for(name: &str, keys: &str, code: i32) -> String {
    let desk = Desk::new(&format!("availability/{name}"));
    desk.write(
        "case.json",
        format!(r#"{{ "about": "A case.", "version": 1, "voters": 3, "duration": "12s", {keys} }}"#),
    );
    let answer = desk.call(&["run", "case.json"]);
    assert_eq!(answer.code, code, "{}{}", answer.stdout, answer.stderr);
    unfolded(&(answer.stdout + &answer.stderr))
}

const TWO_PRODUCERS: &str = r#""workload": [{ "clients": 2, "kind": "producer", "rate": "20/s", "reads": "none" }]"#;

#[test]
fn a_client_that_is_cut_off_alone_is_the_worst_client() {
    let cut = r#""steps": [{ "at": "5s", "do": { "cut": [[{ "clients": [1] }, "all"]], "lasting": "5s" } }]"#;
    let printed = printed_for("one client", &format!("{TWO_PRODUCERS}, {cut}"), 0);
    assert!(printed.contains("no outage above 200ms") && printed.contains("; worst client c1: "), "{printed}");
    assert!(!printed.contains("fell short"), "{printed}");
}

#[test]
fn a_rate_beyond_the_limits_of_the_clients_is_a_short_load_and_no_outage() {
    let printed = printed_for("short", r#""workload": [{ "clients": 1, "kind": "append", "rate": "1000/s" }]"#, 0);
    assert!(printed.contains("no outage above 200ms") && printed.contains("due writes (100%)"), "{printed}");
    assert!(printed.contains("load: the clients fell short of their rate, and sent only "), "{printed}");
}

#[test]
fn a_scenario_sets_the_threshold_but_not_above_its_limit() {
    let pause = r#""steps": [{ "at": "5s", "do": { "pause": "leader", "lasting": "500ms" } }]"#;
    let with = |keys: &str, code| printed_for("threshold", &format!("{TWO_PRODUCERS}, {pause} {keys}"), code);
    assert!(with("", 0).contains("longest outage 5"));
    assert!(with(r#", "outage_threshold": "1s""#, 0).contains("no outage above 1s"));
    assert!(with(r#", "outage_threshold": "1s", "expect": { "longest_outage": "300ms" }"#, 2).contains("300ms"));
}

#[test]
fn an_outage_without_an_end_says_so() {
    let kill = r#""steps": [{ "at": "5s", "do": { "kill": [0, 1] } }], "expect": { "longest_outage": "3s" }"#;
    let printed = printed_for("endless", &format!("{TWO_PRODUCERS}, {kill}"), 5);
    assert!(printed.contains("without an end in this run") && printed.contains("outage has no end"), "{printed}");
}

#[test]
fn a_limit_is_not_judged_if_the_clients_had_finished_before_the_fault() {
    let workload = r#""workload": [{ "clients": 1, "kind": "append", "rate": "20/s", "operations": 60 }]"#;
    let pause = r#""steps": [{ "at": "6s", "do": { "pause": "all", "lasting": "4s" } }]"#;
    let printed = printed_for("idle", &format!(r#"{workload}, {pause}, "expect": {{ "longest_outage": "1s" }}"#), 3);
    assert!(printed.contains("no write was due for 6s after the fault at 6.000s"), "{printed}");
}

#[test]
fn an_outage_that_the_end_of_the_faults_cuts_short_meets_no_limit() {
    let late =
        |keys: &str| format!(r#"{TWO_PRODUCERS}, "steps": [{{ "at": "11s", "do": {{ "kill": "all" {keys} }} }}]"#);
    let cut_short = "the end of the faults at 12.000s cut an outage short";
    assert!(printed_for("late", &late(""), 0).contains(&format!("the true outages may be longer: {cut_short}")));
    let limit = r#", "expect": { "longest_outage": "9s" }"#;
    assert!(printed_for("late", &(late("") + limit), 3).contains(cut_short));
    assert!(!printed_for("late", &(late(r#", "lasting": "2s""#) + limit), 0).contains("cut an outage short"));
}

#[test]
fn a_run_whose_step_was_in_vain_gives_no_figures() {
    let kill = r#""steps": [{ "at": "100ms", "do": { "kill": "leader" } }]"#;
    let printed = printed_for("in vain", &format!("{TWO_PRODUCERS}, {kill}"), 0);
    assert!(printed.contains("finds no leader") && !printed.contains("availability: "), "{printed}");
}

#[test]
fn a_sweep_has_the_distribution_of_its_runs_and_shards_add_up_to_it() {
    let desk = desk("sweep", "");
    let sweep = ["sweep", "down.json", "--seeds", "4"];
    let whole = desk.json(&sweep, 0)["availability"].take();
    let longest_of = |seed: u64| {
        let run = desk.json(&["run", "down.json", "--seed", &seed.to_string()], 0);
        (run["availability"]["longest_outage_nanoseconds"].as_u64().expect("a number") / 1000, seed)
    };
    let (value, seed) = (1..=4).map(longest_of).max().expect("runs");
    let longest = &whole["down"]["longest_outage_microseconds"];
    assert_eq!([&longest["runs"], &longest["worst"]["value"], &longest["worst"]["seed"]], [4, value, seed]);
    assert!(longest["replay"].as_str().expect("a command").contains(&format!("run down.json --seed {seed}")));
    for share in ["1", "2"] {
        desk.json(&[&sweep[..], &["--partition", &format!("slice:{share}/2"), "--out", share]].concat(), 0);
    }
    let printed = desk.call(&["merge", "2", "1", "--out", "joined"]).stdout;
    assert!(printed.contains("availability of down") && printed.contains("\n  longest outage "), "{printed}");
    let joined: Value = serde_json::from_str(&desk.read("joined/sweep.json")).expect("JSON");
    assert_eq!(joined["availability"], whole);
    assert!(desk.read("joined/index.html").contains("<summary>down: longest outage "));
}
