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
    let expected = "longest outage 1.52s, total 1.52s; latency: median 20ms, p99 1.52s; 2 failed, 0 open";
    assert_eq!(line.as_deref(), Some(expected));
    assert_eq!(figures["outages"], json!([{ "from": 1_490_000_000u64, "to": 3_010_000_000u64 }]));
}

#[test]
fn a_fault_before_the_first_successful_write_begins_the_measurement() {
    let text = "{:process 0, :type :invoke, :f :write, :value 1, :time 0}
        {:process :nemesis, :type :info, :f :start, :value nil, :time 1000000000}
        {:process 0, :type :ok, :f :write, :value 1, :time 5000000000}
        {:process 0, :type :invoke, :f :read, :value nil, :time 5000000001}
        {:process 0, :type :ok, :f :read, :value 1, :time 5000000002}";
    let (_, figures) = measured(&Desk::new("check-early-fault"), text);
    assert_eq!(figures["outages"], json!([{ "from": 1_000_000_000u64, "to": 5_000_000_000u64 }]));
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
