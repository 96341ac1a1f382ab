//! Changes of voters in scenarios: their keys and steps, the fault budget, the mistakes of operators, and `shrink`.

use kraftbed::campaign::Library;
use kraftbed::check;
use kraftbed::internal::adapters::run;
use kraftbed::internal::scenario::{Fault, Plan};
use kraftbed::internal::trace::Trace;
use kraftbed::outcome::{Outcome, Verdict};
use kraftbed::scenario::Scenario;

use crate::cases;
use crate::plants::{caught, play};
use crate::program::{Desk, ROOT};
use crate::seeds;

const OPERATOR: &str = r#""workload": [{"clients": 1, "kind": "operator", "rate": "2/s"}]"#;

fn scenario(keys: &str) -> Scenario {
    reread(&format!(r#"{{"about": "x", "version": 1, "voters": 3, "duration": "8s", {keys}}}"#))
}

fn reread(text: &str) -> Scenario {
    let properties: Vec<&str> = check::all().iter().map(|(name, _)| *name).collect();
    Scenario::parse("x.json", text, &properties).unwrap_or_else(|error| panic!("{error}"))
}

fn passed(keys: &str) -> Outcome {
    let outcome = run(&scenario(keys).plan(1, "x"), Default::default()).outcome;
    assert_eq!(outcome.verdict, Verdict::Passed, "{keys}");
    outcome
}

fn count(outcome: &Outcome, mark: &str) -> u64 {
    outcome.exercised.get(&format!("voters:{mark}")).copied().unwrap_or(0)
}

#[test]
fn a_resolved_scenario_keeps_the_keys_and_steps_about_voters() {
    let library = Library::new(format!("{ROOT}/scenarios"));
    for named in ["voters", "mistakes", "elections"].iter().flat_map(|folder| library.find(folder).expect("they ship"))
    {
        for plan in (1..=8).map(|seed| named.scenario.plan(seed, "x")) {
            for text in [plan.to_scenario_text(), plan.to_short_text()] {
                let again = reread(&text).plan(plan.seed, "x");
                assert_eq!(Plan { hash: plan.hash, ..again }, plan, "{text}");
            }
        }
    }
    let plan = scenario(&format!(r#""settings": {{"auto_join": true}}, {OPERATOR}"#)).plan(1, "x");
    assert!(plan.to_string().contains("\nquorum    static at first, auto join, an operator who acts every 500ms\n"));
}

/// The second removal hits the three voters that the first two changes have left, and no other node.
#[test]
fn targets_follow_the_voters() {
    let outcome = passed(
        r#""observers": 2, "until": {"voters": 1, "leader": [1, 2, 3, 4], "at_most": "60s"}, "steps": [
            {"do": ["upgrade", {"add_voter": "observers"}]},
            {"when": {"voters": 5}, "do": {"remove_voter": 0}},
            {"when": {"voters": 4, "leader": "voters"}, "do": {"remove_voter": "followers"}}]"#,
    );
    assert_eq!(["upgraded", "added", "removed"].map(|mark| count(&outcome, mark)), [1, 2, 4]);
}

#[test]
fn the_budget_counts_dead_keys_and_open_requests() {
    let wipes = |steps: &str| {
        let steps = format!(r#""steps": [{{"when": {{"leader": "agreed", "high_watermark_over": 0}}, {steps}}}]"#);
        passed(&format!(r#""quorum": "dynamic", {steps}"#)).doses.get(&Fault::Wipe).copied().unwrap_or(0)
    };
    assert_eq!(wipes(r#""do": {"wipe": 0}}, {"after": "5s", "do": {"wipe": 1}"#), 1);
    assert_eq!(wipes(r#""do": [{"wipe": 0}, {"add_voter": 0}]}, {"after": "20s", "do": {"wipe": 1}"#), 2);
    assert_eq!(wipes(r#""do": [{"isolate": "all"}, {"remove_voter": 0}]}, {"after": "1s", "do": {"wipe": 1}"#), 0);
}

#[test]
fn every_mistake_has_the_result_that_its_scenario_names() {
    let mistakes = Library::new(format!("{ROOT}/scenarios")).find("mistakes").expect("they ship");
    for named in mistakes.iter().filter(|named| named.scenario.expect().violates.is_none()) {
        assert_eq!(play(named, 1, Trace::Digest).outcome.verdict, Verdict::Passed, "{}", named.name);
    }
    seeds::all(
        mistakes
            .iter()
            .filter(|named| named.scenario.expect().violates.is_some())
            .map(|named| caught(named, Trace::Digest)),
    );
}

#[test]
fn shrink_turns_the_operator_into_steps() {
    let desk = Desk::new("fewer_changes");
    let text = format!(r#"{{"about": "x", "version": 1, "voters": 3, "quorum": "dynamic", {OPERATOR}}}"#);
    desk.write("x.json", text);
    for (plant, needs_change) in [("vote_not_written", false), ("change_acked_at_append", true)] {
        let said = desk.call(&["shrink", "x.json", "--plant", plant, "--events-max", "100000"]).stdout;
        let found = ["\"plant\"", "\"operator\"", "\"dynamic\"", "_voter\""].map(|word| said.contains(word));
        assert_eq!(found, [true, false, needs_change, needs_change], "{said}");
    }
}

/// Nodes 0 and 1 know each other, and so need no new files. Without node 1, the majority needs the node that has moved.
#[test]
fn bootstrap_servers_are_corrected_if_a_removal_will_break_their_majority() {
    let desk = Desk::new("corrected_servers");
    for (removal, is_corrected) in [("", false), (r#", {"remove_voter": 1}"#, true)] {
        let steps = format!(r#""duration": "5s", "steps": [{{"at": "4999ms", "do": [{{"move": 2}}{removal}]}}]"#);
        desk.write("x.json", format!(r#"{{"about": "x", "version": 1, "voters": 3, "quorum": "dynamic", {steps}}}"#));
        let said = desk.call(&["run", "x.json", "--trace"]).stdout;
        assert!(said.contains("\nPASSED"), "{removal}");
        assert_eq!(said.contains("n0 restarts with the present addresses"), is_corrected, "{removal}");
    }
}

/// The hardest case of R26: few retries fit into a timeout, and one of the nodes behind the name stays away.
#[test]
fn seven_moved_nodes_find_each_other_behind_one_name() {
    let desk = Desk::new("seven_moved");
    let scenario = r#"{
        "about": "x", "version": 1, "voters": 5, "observers": 2, "quorum": "dynamic", "duration": "2s",
        "settings": {
            "bootstrap_name": true, "silent_addresses": [false, true], "latency": ["200us", "5ms"], "retry_backoff": "40ms",
            "election_timeout": "150ms", "election_backoff_max": "185ms", "fetch_timeout": "400ms", "request_timeout": "400ms",
            "fetch_max_wait": "166ms"
        },
        "workload": [{ "clients": 1, "kind": "append", "rate": "3/s" }],
        "faults": { "outage": true, "examined": false }, "steps": [{ "at": "1990ms", "do": { "move": "all" } }]
    }"#;
    desk.write("x.json", scenario);
    let runs = if cases::are_all() { 200 } else { 20 };
    assert_eq!(desk.json(&["sweep", "x.json", "--seeds", &runs.to_string()], 0)["passed"], runs);
}

/// The leader announces a wrong address. Its probes are announcements, too, and several arrive within one backoff of a follower.
#[test]
fn frequent_announcements_do_not_keep_a_follower_from_the_recorded_address() {
    let desk = Desk::new("frequent_announcements");
    let scenario = r#"{
        "about": "x", "version": 1, "voters": 3, "quorum": "dynamic", "duration": "150s",
        "settings": {
            "election_timeout": "12s", "fetch_timeout": "32s", "request_timeout": "30s", "retry_backoff": "4s", "fetch_max_wait": "10s"
        },
        "faults": { "examined": false }, "steps": [{ "at": "50s", "do": { "advertise": "all", "as": "localhost" } }]
    }"#;
    desk.write("x.json", scenario);
    assert_eq!(desk.json(&["sweep", "x.json", "--seeds", "20"], 0)["passed"], 20);
}

/// The observers fail at the leader's old address. Within that backoff, they reach it as a bootstrap server, and need its snapshot.
#[test]
fn a_leader_that_is_found_as_a_bootstrap_server_is_asked_for_its_snapshot_at_once() {
    let desk = Desk::new("snapshot_after_move");
    let scenario = r#"{
        "about": "x", "version": 1, "voters": 3, "observers": 2, "quorum": "dynamic", "duration": "100s",
        "settings": {
            "election_timeout": "12s", "fetch_timeout": "32s", "request_timeout": "30s", "retry_backoff": "4s", "fetch_max_wait": "10s",
            "cleanup": "delete", "snapshot_bytes": 512, "segment_bytes": 1024, "retention_bytes": 0
        },
        "workload": [{ "clients": 1, "kind": "append", "rate": "1/s" }], "faults": { "examined": false },
        "steps": [{ "at": "30s", "do": { "kill": [3, 4] } }, { "at": "99s", "do": { "move": "all" } }]
    }"#;
    desk.write("x.json", scenario);
    assert_eq!(desk.json(&["sweep", "x.json", "--seeds", "20"], 0)["passed"], 20);
}
