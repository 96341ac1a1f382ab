//! Kafka's core takes, cleans and fetches snapshots: alone, and in one quorum with other versions and with our nodes.

use kraftbed::internal::adapters::run;
use kraftbed::internal::sim::RunOptions;
use kraftbed::internal::trace::{EventKind, Place, Trace};
use kraftbed::outcome::{Outcome, Verdict};
use kraftbed::scenario::Scenario;

use crate::KAFKA;
use crate::support::runs::{build, play_shipped};

const CURES: &str = "+keep_vote +sync_on_start +rest_when_idle";

/// Node 2 falls behind the start of the leader's log, fetches a snapshot in several chunks, and later starts from a snapshot.
fn catch_up(others: Option<&str>, late: Option<&str>, trace: Trace) -> Outcome {
    let named = |(node, core): (usize, Option<&str>)| Some(format!(r#""{node}": "{} {CURES}""#, core?));
    let cores: Vec<String> = [others, others, late].into_iter().enumerate().filter_map(named).collect();
    let text = format!(
        r#"{{
            "about": "A follower needs a snapshot.", "version": 1, "voters": 3, "core": {{ {} }},
            "settings": {{ "cleanup": "delete", "snapshot_bytes": 2048, "retention_bytes": 0, "snapshot_chunk_bytes": 128 }},
            "core_settings": {{ "segment_ms": 500, "clean_every_ms": 300 }}, "faults": {{ "drawn_settings": true }},
            "workload": [{{ "clients": 2, "kind": "append", "rate": "20/s" }}],
            "steps": [
                {{ "when": {{ "high_watermark_over": 5, "on": "all" }}, "do": {{ "kill": 2 }} }},
                {{ "when": {{ "log_start_over": 50, "on": "leader" }}, "do": {{ "restart": 2 }} }},
                {{ "after": "1s", "do": {{ "kill": 2, "lasting": "100ms" }} }}
            ],
            "duration": "8s"
        }}"#,
        cores.join(", ")
    );
    let plan = Scenario::parse("late.json", &text, &[]).expect("a scenario").plan(1, "late");
    let outcome = run(&plan, RunOptions { trace, ..RunOptions::default() }).outcome;
    assert_eq!(outcome.verdict, Verdict::Passed, "{others:?} and {late:?}");
    outcome
}

fn assert_catches_up(others: Option<&str>, late: Option<&str>) -> Outcome {
    let outcome = catch_up(others, late, Trace::Recorded);
    let count = |words: &str| {
        let has_words =
            |kind: &EventKind| matches!(kind, EventKind::State(what) if what.to_string().starts_with(words));
        outcome.trace.iter().filter(|event| event.place == Place::Node(2) && has_words(&event.kind)).count()
    };
    let counts = ["has installed snapshot", "restores its state", "has saved snapshot"].map(count);
    assert!(counts[0] > 0 && counts[1] > 1 && counts[2] > 0, "{others:?} and {late:?}: {counts:?}");
    outcome
}

#[test]
fn a_follower_of_kafka_installs_a_snapshot_with_one_digest_in_two_processes() {
    build(KAFKA);
    let here = assert_catches_up(Some(KAFKA), Some(KAFKA));
    let there = std::thread::spawn(|| catch_up(Some(KAFKA), Some(KAFKA), Trace::Digest).digest);
    assert_eq!(there.join().expect("no run panics"), here.digest);
}

#[test]
fn kafka_and_our_nodes_install_each_others_snapshots() {
    build(KAFKA);
    assert_catches_up(Some(KAFKA), None);
    assert_catches_up(None, Some(KAFKA));
}

#[test]
fn kafka_installs_the_snapshot_of_an_earlier_version() {
    build("kafka:3.9.0");
    build(KAFKA);
    assert_catches_up(Some("kafka:3.9.0"), Some(KAFKA));
}

/// The page of findings has the run in which 3.9.0 writes it (KAFKA-14619).
#[test]
fn kafka_refuses_a_snapshot_inside_a_batch_since_4_0() {
    assert_eq!(play_shipped("snapshot_inside_batch", "kafka:4.0.0", 1).outcome.verdict, Verdict::Passed);
}
