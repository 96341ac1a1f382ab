//! Snapshots in scenarios: their keys, the faults that aim at them, and their place in traces and in `shrink`.

use kraftbed::check;
use kraftbed::internal::adapters::run;
use kraftbed::internal::history;
use kraftbed::internal::history::Invocation;
use kraftbed::internal::scenario::Plan;
use kraftbed::internal::sim::RunOptions;
use kraftbed::internal::trace::{Event, EventKind, Trace, event_in_words};
use kraftbed::outcome::{Outcome, Verdict};
use kraftbed::scenario::Scenario;

use crate::program::Desk;

const CLEANING: &str = r#""cleanup": "delete", "snapshot_bytes": 2048, "retention_bytes": 0"#;

fn text(settings: &str, keys: &str) -> String {
    let workload = r#"[{"clients": 2, "kind": "append", "rate": "40/s"}]"#;
    format!(
        r#"{{"about": "x", "version": 1, "voters": 3, "workload": {workload}, "settings": {{{settings}}}, {keys}}}"#
    )
}

fn parse(text: &str) -> Scenario {
    let properties: Vec<&str> = check::all().iter().map(|(name, _)| *name).collect();
    Scenario::parse("x.json", text, &properties).unwrap_or_else(|error| panic!("{error}"))
}

/// A follower is down until it needs a snapshot. Then it starts, and this action is carried out.
fn late_follower(action: &str) -> String {
    let kill = r#"{"when": {"high_watermark_over": 5}, "let": {"late": {"any": "followers"}}, "do": {"kill": "late"}}"#;
    let when = r#"{"log_start_ahead_of": "late", "log_start_over": 20, "on": "leader"}"#;
    text(
        CLEANING,
        &format!(r#""steps": [{kill}, {{"when": {when}, "do": [{{"restart": "late"}}, {action}]}}], "duration": "6s""#),
    )
}

fn passed(text: &str) -> Outcome {
    let options = RunOptions { trace: Trace::Recorded, ..RunOptions::default() };
    let outcome = run(&parse(text).plan(1, "x"), options).outcome;
    assert_eq!(outcome.verdict, Verdict::Passed, "{text}");
    outcome
}

#[test]
fn a_resolved_scenario_keeps_settings_conditions_and_moments() {
    let plan = parse(&late_follower(r#"{"kill": "late", "during": "install"}"#)).plan(3, "x");
    for text in [plan.to_scenario_text(), plan.to_short_text()] {
        let again = parse(&text).plan(3, "x");
        assert_eq!(Plan { hash: plan.hash, ..again }, plan, "{text}");
    }
    assert!(
        plan.to_string().contains("\nsnapshots cleanup delete, snapshot_bytes 2048, retention_bytes 0\n"),
        "{plan}"
    );
}

#[test]
fn a_step_stops_a_node_in_each_task() {
    for task in ["snapshot", "download", "install", "cleaning"] {
        let outcome = passed(&late_follower(&format!(
            r#"{{"crash": "late", "during": {{"after": "{task}"}}, "lasting": "100ms"}}"#
        )));
        for mark in [&format!("stopped_in:{task}"), "snapshot:saved_and_fetched_in_run"] {
            assert_eq!(outcome.exercised.get(mark), Some(&1), "{mark}");
        }
    }
}

#[test]
fn neither_cleaning_nor_an_install_is_a_truncation() {
    let outcome = passed(&late_follower(r#""heal""#));
    assert!(!outcome.exercised.contains_key("truncated:whole_segment"));
    let lines: Vec<String> = outcome.trace.iter().map(event_in_words).collect();
    assert!(!lines.iter().any(|line| line.starts_with("disk remove") && line.ends_with(".log")));
    for words in [".log, below a snapshot", "has saved snapshot ", "has installed snapshot ", "cleans its log below "] {
        assert!(lines.iter().any(|line| line.contains(words)), "{words}");
    }
}

#[test]
fn shrink_keeps_snapshots_only_if_the_failure_needs_them() {
    let desk = Desk::new("fewer_snapshots");
    desk.write("x.json", text(CLEANING, r#""duration": "4s""#));
    for (plant, needs_snapshots) in [("appends_not_synced", false), ("snapshot_renamed_unsynced", true)] {
        let said = desk.call(&["shrink", "x.json", "--plant", plant, "--events-max", "100000"]);
        let has = |key: &str| said.stdout.contains(&format!("\"{key}\""));
        assert_eq!(
            (has("plant"), has("cleanup"), has("snapshot_bytes")),
            (true, false, needs_snapshots),
            "{}",
            said.stdout
        );
    }
}

#[test]
fn replicas_and_clients_below_the_start_go_on() {
    let kinds = ["append", "kv", "cas"].map(|kind| format!(r#"{{"clients": 1, "kind": "{kind}", "rate": "40/s"}}"#));
    let text = late_follower(r#""heal""#)
        .replace(r#"{"clients": 2, "kind": "append", "rate": "40/s"}"#, &kinds.join(", "))
        .replace("2048", r#"256, "snapshot_chunk_bytes": 128"#);
    let options = RunOptions { trace: Trace::Recorded, ..RunOptions::default() };
    let finished = run(&parse(&text).plan(1, "x"), options);
    assert_eq!(finished.outcome.verdict, Verdict::Passed);
    for words in ["FetchSnapshot v0#", " from byte 128", " bytes 128..256 of "] {
        let has_words = |event: &Event| matches!(&event.kind, EventKind::Sent { message, .. } if message.to_string().contains(words));
        assert!(finished.outcome.trace.iter().any(has_words), "{words}");
    }
    let reads = finished.history.iter().filter(|operation| matches!(operation.ask, Invocation::Read { .. }));
    let mut later = reads.map(|read| &read.outcome).skip_while(|outcome| **outcome != history::Outcome::Failed);
    assert!(later.any(|outcome| matches!(outcome, history::Outcome::Ok(_))), "a read succeeds after a failed one");
}
