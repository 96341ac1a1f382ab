//! Other cores change their voters under the operator. Kafka's does so alone, and in one quorum with our nodes.

use kraftbed::foreign::{refusal, run_full};
use kraftbed::outcome::{Outcome, Verdict};
use kraftbed::scenario::{FullPlan, Scenario};
use kraftbed::sim::RunOptions;

use crate::{KAFKA, is_there, play_shipped};

/// Nodes 0 to 2 begin as voters. Node 3 is added, the leader is removed, and the three that remain commit records.
fn changes(quorum: &str, core: &str, nodes: &[u32]) -> FullPlan {
    let cores: Vec<String> = nodes.iter().map(|node| format!(r#""{node}": "{core} +rest_when_idle""#)).collect();
    let upgrade = if quorum == "static" { r#""upgrade", "# } else { "" };
    let text = format!(
        r#"{{
            "about": "Voters change.", "version": 1, "voters": 3, "observers": 1, "quorum": "{quorum}", "core": {{ {} }},
            "settings": {{ "cleanup": "delete", "snapshot_bytes": 1024, "retention_bytes": 0 }},
            "workload": [{{ "clients": 1, "kind": "append", "rate": "10/s" }}],
            "steps": [
                {{ "when": {{ "high_watermark_over": 5, "on": "all" }}, "do": [{upgrade}{{ "add_voter": 3 }}] }},
                {{ "when": {{ "voters": 4 }}, "do": {{ "remove_voter": "leader" }} }}
            ],
            "until": {{ "voters": 3, "high_watermark_gains": 20, "on": "all", "at_most": "30s" }}
        }}"#,
        cores.join(", ")
    );
    Scenario::parse("changes.json", &text, &[]).expect("a scenario").draw_full(1, "changes")
}

fn passed(plan: &FullPlan) -> Outcome {
    let outcome = run_full(plan, RunOptions::default()).outcome;
    assert_eq!(outcome.verdict, Verdict::Passed, "{:?}", plan.cores);
    outcome
}

#[test]
fn kafka_upgrades_and_changes_voters_with_one_digest_in_two_processes() {
    if is_there(KAFKA, &["javac", "mvn"]) {
        let digest = || passed(&changes("static", KAFKA, &[0, 1, 2, 3])).digest;
        assert_eq!(digest(), std::thread::spawn(digest).join().expect("no run panics"));
    }
}

#[test]
fn kafka_and_our_nodes_add_and_remove_each_other() {
    if is_there(KAFKA, &["javac", "mvn"]) {
        for quorum in ["dynamic", "static"] {
            passed(&changes(quorum, KAFKA, &[0, 1, 2]));
            passed(&changes(quorum, KAFKA, &[1, 3]));
        }
    }
}

#[test]
fn a_core_plays_no_change_that_it_lacks() {
    for (core, tools, lacks) in [
        ("kafka:4.0.0", &["javac", "mvn"][..], "upgrades"),
        ("etcd", &["go"], "upgrades"),
        ("toy", &[], "changes voters"),
    ] {
        if is_there(core, tools) {
            let why = refusal(&changes("static", core, &[0, 1, 2, 3])).expect("a refusal");
            assert!(why.contains(lacks), "{why}");
        }
    }
}

/// The page of findings has the runs in which 3.9.0 fails (KAFKA-18001, KAFKA-17030).
#[test]
fn kafka_updates_its_entry_and_looks_for_the_leader_since_4_0() {
    if is_there("kafka:4.0.0", &["javac", "mvn"]) {
        for scenario in ["voter_has_second_listener", "removed_voter_starts"] {
            assert_eq!(play_shipped(scenario, "kafka:4.0.0", 1).outcome.verdict, Verdict::Passed, "{scenario}");
        }
    }
}

/// A run passes only if all nodes catch up after the faults.
#[test]
fn nodes_of_etcd_are_outside_the_cluster_until_they_are_added() {
    let text = r#"{
        "about": "Node 3 joins, node 0 leaves, and node 4 waits.", "version": 1, "voters": 3, "observers": 2, "quorum": "dynamic",
        "core": "etcd +pre_vote", "settings": { "joins": true },
        "workload": [{ "clients": 1, "kind": "append", "rate": "10/s", "reads": "none" }],
        "steps": [
            { "when": { "high_watermark_over": 5, "on": "all" }, "do": { "add_voter": 3 } },
            { "when": { "voters": 4 }, "do": { "remove_voter": 0 } }
        ],
        "until": { "voters": 3, "high_watermark_gains": 20, "on": NODES, "at_most": "20s" }
    }"#;
    if !is_there("etcd", &["go"]) {
        return;
    }
    for (nodes, get_log) in [(r#""all""#, true), ("0", false), ("4", false)] {
        let scenario = Scenario::parse("joins.json", &text.replace("NODES", nodes), &[]).expect("a scenario");
        match run_full(&scenario.draw_full(1, "joins"), RunOptions::default()).outcome.verdict {
            Verdict::Passed if get_log => {}
            Verdict::Violated(violation) if !get_log && violation.property == "until" => {}
            other => panic!("{nodes}: {other:?}"),
        }
    }
}
