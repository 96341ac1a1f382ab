//! Results of earlier runs, as `report` and `merge` read them.

use std::time::Duration;

use kraftbed::internal::adapters::run;
use kraftbed::internal::report::{
    Core, Index, Run, RunFailure, Shard, Summary, Swept, Target, index_page, page_of, read_index, write_index,
};
use kraftbed::internal::sim::RunOptions;
use kraftbed::internal::trace::{Trace, timeline_line};
use kraftbed::internal::{report, trace};
use kraftbed::outcome::Exit;
use kraftbed::scenario::Scenario;
use kraftbed::time::Instant;

/// The trace of a short run with faults.
pub fn traces() -> Vec<Vec<u8>> {
    let text = r#"{
        "about": "A short run with faults.", "version": 1, "voters": 3,
        "workload": [{ "clients": 2, "kind": "kv", "rate": "10/s" }], "faults": { "kill": "strong" }, "duration": "2s"
    }"#;
    let scenario = Scenario::parse("short.json", text, &[]).expect("a scenario");
    let options = RunOptions { trace: Trace::Recorded, until: Some(Instant(1_500_000_000)), events_max: None };
    let trace = run(&scenario.plan(1, "short"), options).outcome.trace;
    // Most events are alike, and changes of a small input reach more of it.
    [&trace[..50], &trace[trace.len() - 300..], &[]].map(trace::encode).into()
}

/// Reads a trace, and makes lines, a page and every export from it. The trace is written and read again as the same.
pub fn check_trace(input: &[u8]) -> bool {
    let events = match trace::decode(input) {
        Ok(events) => events,
        Err(error) => {
            assert!(error.at <= input.len(), "{error}");
            return false;
        }
    };
    assert_eq!(trace::decode(&trace::encode(&events)).as_ref(), Ok(&events));
    events.iter().for_each(|event| drop((timeline_line(event), trace::json_line(event))));
    let _ = trace::last_causes(&events, 10);
    let _ = page_of(VERDICT, None, &events, "");
    Target::ALL.into_iter().for_each(|format| drop(format.export(&events)));
    true
}

/// The verdict of a run, that of a history, and the index of a sweep.
pub fn samples() -> Vec<Vec<u8>> {
    [VERDICT.to_owned(), CORE.to_owned(), write_index(&index())].map(String::into_bytes).into()
}

/// Reads a result as each kind of result. An index is written and read again as the same.
pub fn check(input: &[u8]) -> bool {
    let Ok(text) = std::str::from_utf8(input) else { return false };
    let summary = Summary::parse(text).is_ok_and(|_| page_of(text, None, &[], "").is_ok());
    let index = read_index(text).or_else(|error| match error.split_once("its runs come to 0x") {
        // An index with a wrong digest does not reach the checks of the other fields.
        Some((_, digest)) => read_index(&with_digest(text, &digest[..16])),
        None => Err(error),
    });
    if let Ok(index) = &index {
        let again = read_index(&write_index(index));
        assert_eq!(again.as_ref(), Ok(index));
        let _ = index_page(index);
        let _ = report::join(vec![("one".to_owned(), index.clone()), ("other".to_owned(), index.clone())]);
    }
    summary | index.is_ok() | Core::parse(text).is_some()
}

/// The text with another digest of all runs, which is the first digest in the text.
fn with_digest(text: &str, digest: &str) -> String {
    let key = "\"digest\": \"0x";
    match text.split_once(key) {
        Some((before, after)) => format!("{before}{key}{digest}{}", after.get(16..).unwrap_or_default()),
        None => text.to_owned(),
    }
}

fn index() -> Index {
    let failure = RunFailure {
        property: Some("leaders_are_elected".to_owned()),
        details: None,
        message: "no leader".to_owned(),
        signature: Some("leaders_are_elected: no leader".to_owned()),
        replay: "kraftbed run a --seed 2".to_owned(),
    };
    let run = |seed, exit, trouble: Option<RunFailure>| Run {
        scenario: 0,
        seed,
        exit,
        digest: seed + 1,
        events: 9,
        wall_ms: 1,
        trouble: trouble.map(Box::new),
        known: Vec::new(),
    };
    let swept = Swept {
        path: "scenarios/a.json".to_owned(),
        name: "a".to_owned(),
        hash: 7,
        is_pinned: false,
        covers_within: 100,
        expects: None,
    };
    let wall = Duration::from_millis(3);
    let shard = Shard { seeds: 2, seed_base: 1, partition: (1, 1), is_partial: false, is_interrupted: false, wall };
    Index {
        scenarios: vec![swept],
        shards: vec![shard],
        runs: vec![run(1, Exit::Passed, None), run(2, Exit::Violated, Some(failure))],
        failures: [("leaders_are_elected: no leader".to_owned(), Default::default())].into(),
        faults: [("kill".to_owned(), 3)].into(),
        pairs: [(("kill".to_owned(), "kill".to_owned()), 1)].into(),
        exercised: [("fault:kill".to_owned(), 3)].into(),
        ..Index::default()
    }
}

const VERDICT: &str = r#"{"verdict": "violated", "scenario": "calm", "seed": 18446744073709551615, "plants": ["a", "b"],
    "at_nanoseconds": 5, "message": "two leaders", "property": "one_leader_per_epoch", "kind": "two_leaders",
    "facts": {"epoch": 7, "nodes": [1, 3]}, "faults": {"kill": 2}, "digest": "0x0000000000000001", "events": 3}"#;

const CORE: &str = r#"{"verdict": "not_linearizable", "message": "a stale read", "kind": "stale_read", "facts": {"operations": [0]},
    "core": [{"client": 1, "f": "read", "index": 0, "invoked": 1, "returned": 2, "told": "read 1", "value": 1}],
    "orders": ["none"], "answers": 1, "dialect": null, "format": "edn", "model": "register", "notes": [], "operations": 1}"#;
