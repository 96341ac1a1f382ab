//! The end of a run accuses no correct cluster: the calm period, the handover, and the examiner's connections.

use kraftbed::internal::adapters::run;
use kraftbed::internal::sim::RunOptions;
use kraftbed::outcome::Verdict;
use kraftbed::scenario::Scenario;

#[test]
fn links_and_syncs_become_fast_enough_for_every_timeout() {
    for settings in [
        r#""latency": "300ms", "election_timeout": "10s", "old_voters": 1, "old_fetch_version": 13"#,
        r#""latency": "300ms", "request_timeout": "20ms""#,
        r#""sync": ["1ms", "300ms"], "election_timeout": "10s", "fetch_timeout": "200ms""#,
    ] {
        let text = format!(
            r#"{{ "about": "Slow.", "version": 1, "voters": 3, "observers": 1, "duration": "1s", "settings": {{ {settings} }} }}"#
        );
        let scenario = Scenario::parse("slow.json", &text, &[]).unwrap();
        let outcome = run(&scenario.plan(2, "slow"), RunOptions::default()).outcome;
        assert_eq!(outcome.verdict, Verdict::Passed, "{settings}");
    }
}

#[test]
fn a_cluster_that_cannot_rest_settles_between_two_elections() {
    let text = r#"{
        "about": "Followers give up their leader before it answers a fetch.", "version": 1, "voters": 3,
        "settings": { "election_timeout": "100ms", "fetch_timeout": "150ms", "election_backoff_max": "50ms" },
        "duration": "2s"
    }"#;
    let scenario = Scenario::parse("restless.json", text, &[]).unwrap();
    for seed in 1..=4 {
        let outcome = run(&scenario.plan(seed, "restless"), RunOptions::default()).outcome;
        assert_eq!(outcome.verdict, Verdict::Passed, "seed {seed}");
    }
}

#[test]
fn a_cluster_that_cannot_rest_may_change_its_leader_while_clients_finish() {
    let text = r#"{
        "about": "Clients work for seconds after the faults.", "version": 1, "voters": 3,
        "settings": { "election_timeout": "100ms", "fetch_timeout": "50ms" },
        "workload": [{ "clients": 1, "kind": "kv", "operations": 1000 }],
        "duration": "1s"
    }"#;
    let scenario = Scenario::parse("restless.json", text, &[]).unwrap();
    for seed in 1..=4 {
        let outcome = run(&scenario.plan(seed, "restless"), RunOptions::default()).outcome;
        assert_eq!(outcome.verdict, Verdict::Passed, "seed {seed}");
    }
}

/// Runs the first seeds of a scenario. About half of them end with a handover.
fn all_pass(text: &str) {
    let scenario = Scenario::parse("handover.json", text, &[]).expect("a scenario");
    for seed in 1..=12 {
        let outcome = run(&scenario.plan(seed, "handover"), RunOptions::default()).outcome;
        assert_eq!(outcome.verdict, Verdict::Passed, "seed {seed} of {text}");
    }
}

#[test]
fn a_leader_that_resigned_may_campaign_before_the_second_successor() {
    all_pass(
        r#"{
            "about": "Voters that wait longer for their turn than for an election.", "version": 1, "voters": 4,
            "settings": { "election_timeout": "100ms" }, "duration": "2s"
        }"#,
    );
}

#[test]
fn a_successor_that_has_restarted_may_be_told_twice() {
    all_pass(
        r#"{
            "about": "The leader does not notice that its followers restart.", "version": 1, "voters": 3,
            "settings": { "latency": "200us", "sync": "200us" },
            "steps": [
                { "after": "3s", "do": { "crash": "followers" } },
                { "after": "30ms", "do": { "restart": "all" } }
            ],
            "duration": "5s"
        }"#,
    );
}

#[test]
fn connections_for_calls_about_listeners_leave_no_room_for_the_examiner() {
    let text = r#"{
        "about": "Many nodes with two listeners.", "version": 1, "voters": 3, "observers": 5, "duration": "1s",
        "settings": { "listeners": 2, "connections_max": 16 }
    }"#;
    let scenario = Scenario::parse("listeners.json", text, &[]).unwrap_or_else(|error| panic!("{error}"));
    assert_eq!(run(&scenario.plan(2, "listeners"), RunOptions::default()).outcome.verdict, Verdict::Passed);
}

#[test]
fn connections_of_nodes_that_lost_power_leave_no_room_for_the_examiner() {
    let crash = r#"{ "after": "1s", "do": { "crash": "followers", "lasting": "50ms" } }"#;
    let text = format!(
        r#"{{
            "about": "Followers lose power again and again.", "version": 1, "voters": 3, "duration": "10s",
            "settings": {{ "connections_max": 16 }},
            "workload": [{{ "clients": 1, "kind": "append", "rate": "10/s" }}],
            "steps": [{{ "after": "2s", "do": "heal" }}, {}]
        }}"#,
        [crash; 7].join(", ")
    );
    let scenario = Scenario::parse("power.json", &text, &[]).unwrap_or_else(|error| panic!("{error}"));
    for seed in 1..=24 {
        let outcome = run(&scenario.plan(seed, "power"), RunOptions::default()).outcome;
        assert_eq!(outcome.verdict, Verdict::Passed, "seed {seed}");
    }
}
