//! The outages and latencies that `check` measures in a history with times.

use serde_json::{Value, json};

use crate::program::Desk;

/// A write succeeds at 0.01 s and another at 3.01 s. Between them, two compare-and-sets end at 1.5 s and 3 s with `completion`.
fn history(completion: &str) -> String {
    let event = |kind: &str, operation: &str, time_ms: u64| {
        format!("{{:process 0, :type {kind}, {operation}, :time {}}}\n", time_ms * 1_000_000)
    };
    let (write, cas, read) = (":f :write, :value 1", ":f :cas, :value [7 8]", ":f :read, :value 1");
    let operations = [
        (write, 0, ":ok", 10),
        (read, 20, ":ok", 30),
        (cas, 1490, completion, 1500),
        (cas, 2990, completion, 3000),
        (write, 3000, ":ok", 3010),
    ];
    let lines =
        |(operation, invoked, kind, returned)| event(":invoke", operation, invoked) + &event(kind, operation, returned);
    operations.map(lines).concat()
}

fn measured(desk: &Desk, text: &str) -> (Option<String>, Value) {
    desk.write("h", text);
    let stdout = desk.call(&["check", "h"]).stdout;
    let line = stdout.lines().find_map(|line| line.strip_prefix("  availability: ")).map(str::to_owned);
    let output = desk.call(&["check", "h", "--output-format", "json"]).stdout;
    let output: Value = serde_json::from_str(&output).expect("JSON");
    (line, output["histories"][0]["availability"].clone())
}

#[test]
fn writes_that_fail_with_an_error_are_an_outage() {
    let (line, figures) = measured(&Desk::new("check-outage"), &history(":fail, :error :no-leader"));
    let expected = "longest outage 1.52s, total 1.52s; latency: median 10ms, p99 10ms; 2 failed, 0 open";
    assert_eq!(line.as_deref(), Some(expected));
    assert_eq!(figures["outages"], json!([{ "from": 1_490_000_000u64, "to": 3_010_000_000u64 }]));
}

#[test]
fn a_compare_and_set_that_fails_without_an_error_is_an_answer() {
    let (line, figures) = measured(&Desk::new("check-refusal"), &history(":fail"));
    assert!(line.as_ref().is_some_and(|line| line.starts_with("no outage")), "{line:?}");
    assert_eq!((&figures["succeeded"], &figures["failed"]), (&json!(4), &json!(0)));
}

#[test]
fn a_history_without_times_or_shorter_than_an_outage_is_not_measured() {
    let desk = Desk::new("check-unmeasured");
    let timed = history(":fail");
    for text in [timed.replace(":time", ":moment"), timed.replace("000000}", "}")] {
        assert_eq!(measured(&desk, &text), (None, Value::Null));
    }
}
