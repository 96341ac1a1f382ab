//! Kafka changes its voters under the operator: alone, and in one quorum with our nodes.

use kraftbed::internal::adapters::run;
use kraftbed::internal::scenario::Plan;
use kraftbed::internal::sim::RunOptions;
use kraftbed::outcome::{Outcome, Verdict};

use crate::KAFKA;
use crate::support::adapters::refusal_of_changes;
use crate::support::runs::{build, changes, play_shipped};

fn passed(plan: &Plan) -> Outcome {
    let outcome = run(plan, RunOptions::default()).outcome;
    assert_eq!(outcome.verdict, Verdict::Passed, "{:?}", plan.cores);
    outcome
}

#[test]
fn kafka_upgrades_and_changes_voters_with_one_digest_in_two_processes() {
    build(KAFKA);
    let digest = || passed(&changes("static", KAFKA, &[0, 1, 2, 3])).digest;
    assert_eq!(digest(), std::thread::spawn(digest).join().expect("no run panics"));
}

#[test]
fn kafka_and_our_nodes_add_and_remove_each_other() {
    build(KAFKA);
    for quorum in ["dynamic", "static"] {
        passed(&changes(quorum, KAFKA, &[0, 1, 2]));
        passed(&changes(quorum, KAFKA, &[1, 3]));
    }
}

/// The page of findings has the runs in which 3.9.0 fails (KAFKA-18001, KAFKA-17030).
#[test]
fn kafka_updates_its_entry_and_looks_for_the_leader_since_4_0() {
    for scenario in ["voter_has_second_listener", "removed_voter_starts"] {
        assert_eq!(play_shipped(scenario, "kafka:4.0.0", 1).outcome.verdict, Verdict::Passed, "{scenario}");
    }
}

#[test]
fn an_upgrade_of_the_quorum_is_refused_in_4_0() {
    let why = refusal_of_changes("kafka:4.0.0");
    assert!(why.contains("upgrades"), "{why}");
}
