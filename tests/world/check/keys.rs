//! A check names or counts every key that is violated or undecided.

use serde_json::{Value, json};

use super::page_data;
use crate::program::Desk;

/// One client's operations, one after the other. Each is the rest of a line.
fn history(operations: impl IntoIterator<Item = String>) -> String {
    let line = |(index, rest): (u64, String)| {
        format!("{{\"client\":1,\"invoked\":{},\"returned\":{},\"outcome\":\"ok\",{rest}}}\n", 2 * index, 2 * index + 1)
    };
    (0..).zip(operations).map(line).collect()
}

/// A put of 1, and a get that returns `got`.
fn put_and_get(key: &str, got: &str) -> [String; 2] {
    [("put", "1"), ("get", got)].map(|(f, value)| format!(r#""f":"{f}","key":"{key}","value":{value}"#))
}

fn named(keys: &Value, field: &str) -> Vec<Value> {
    keys.as_array().expect("a list").iter().map(|key| key[field].clone()).collect()
}

#[test]
fn each_violated_key_is_in_the_text_in_json_and_on_the_page() {
    let desk = Desk::new("check-keys");
    desk.write(
        "h",
        history([put_and_get("apple", "7"), put_and_get("fig", "1"), put_and_get("pear", "null")].concat()),
    );
    let told = desk.call(&["check", "h"]).stdout;
    assert!(
        told.contains("\n  also stale read on key pear: ") && told.contains("2 of 3 keys are violated: apple, pear"),
        "{told}"
    );
    let verdict = desk.json(&["check", "h"], 1)["histories"][0].take();
    assert_eq!(named(&verdict["violated_keys"], "key"), ["apple", "pear"]);
    assert_eq!((&verdict["keys"], &verdict["violated_keys"][0]["core"]), (&json!(3), &verdict["core"]));
    let data = page_data(&desk, "h", &[]);
    assert_eq!((&data["keys"]["violated"], &data["keys"]["further"][0][1]), (&json!([0, 1, 4, 5]), &json!([4, 5])));
    assert_eq!(data["leads"][0][0], "2 of 3 keys are violated: apple, pear");
}

#[test]
fn many_violated_keys_are_counted_on_any_number_of_threads() {
    let desk = Desk::new("check-many-keys");
    let of_key = |key: u32| put_and_get(&format!("k{key}"), if key.is_multiple_of(10) { "2" } else { "1" });
    desk.write("h", history((0..3000).flat_map(of_key)));
    let told = desk.call(&["check", "h"]).stdout;
    assert!(told.contains("300 of 3000 keys are violated: k0, k10, ") && told.contains(", and 280 more\n"), "{told}");
    assert!(told.lines().count() < 20, "{told}");
    let violated = |jobs| desk.json(&["check", "h", jobs], 1)["histories"][0]["violated_keys"].take();
    assert_eq!((named(&violated("-j1"), "key").len(), violated("-j1")), (300, violated("-j3")));
}

/// The values of `hard` repeat, so it needs a search.
#[test]
fn a_key_that_a_limit_leaves_undecided_is_named_beside_the_violation() {
    let desk = Desk::new("check-undecided-key");
    let hard = [put_and_get("hard", "1"), put_and_get("hard", "1"), put_and_get("hard", "1")].concat();
    desk.write("h", history([&put_and_get("lost", "null")[..], &hard].concat()));
    let told = desk.call(&["check", "h", "--steps", "1"]);
    assert!(
        told.code == 1 && told.stdout.contains("1 of 2 keys is undecided (steps exhausted): hard"),
        "{}",
        told.stdout
    );
    assert_eq!(
        named(&desk.json(&["check", "h", "--steps", "1"], 1)["histories"][0]["undecided_keys"], "key"),
        ["hard"]
    );
    assert_eq!(page_data(&desk, "h", &["--steps", "1"])["keys"]["undecided"], json!([2, 3, 4, 5, 6, 7]));
    assert!(!desk.call(&["check", "h"]).stdout.contains("keys"), "the message names the only violated key");
}

#[test]
fn queues_locks_elements_and_keys_beside_a_violated_log_are_all_checked() {
    let desk = Desk::new("check-models");
    let twice = |rest: &str| ["1", "2"].map(|name| rest.replace('#', name));
    let lacks = twice(r#""f":"contains","value":#,"found":false"#);
    let log = [r#""f":"append","values":[1],"offset":4"#, r#""f":"tail","end":0"#].map(str::to_owned);
    for (operations, expected) in [
        (twice(r#""f":"dequeue","key":#,"value":5"#).to_vec(), "2 of 2 keys are violated: 1, 2"),
        (twice(r#""f":"release","key":#"#).to_vec(), "2 of 2 keys are violated: 1, 2"),
        ([twice(r#""f":"add","value":#"#), lacks].concat(), "2 of 2 elements are violated: 1, 2"),
        ([log, put_and_get("a", "null")].concat(), "also stale read on key a"),
    ] {
        desk.write("h", history(operations));
        let told = desk.call(&["check", "h"]).stdout;
        assert!(told.contains(expected), "{told}");
    }
}

#[test]
fn each_key_of_a_kafka_workload_is_named() {
    let desk = Desk::new("check-kafka-keys");
    let operation = |(f, asked, told): (&str, &str, &str)| {
        let event = |kind, steps: &str| format!("{{:type :{kind}, :process 0, :f :{f}, :value [{steps}]}}\n");
        event("invoke", asked) + &event("ok", told)
    };
    let check = |operations: &[(&str, &str, &str)]| {
        desk.write("h", String::from_iter(operations.iter().copied().map(operation)));
        desk.json(&["check", "h"], 1)["histories"][0].take()
    };
    let verdict = check(&[
        ("send", "[:send 1 7]", "[:send 1 [0 7]]"),
        ("send", "[:send 2 7]", "[:send 2 [0 7]]"),
        ("send", "[:send 3 7]", "[:send 3 [0 7]]"),
        ("poll", "[:poll]", "[:poll {1 [[0 7] [1 7]], 2 [[0 7] [1 7]]}]"),
    ]);
    assert_eq!(named(&verdict["violated_keys"], "kind"), ["duplicated_record"; 2]);
    assert_eq!(named(&verdict["undecided_keys"], "key"), ["3"]);
    let verdict = check(&[
        ("txn", "[:send 1 7] [:poll]", "[:send 1 [0 7]] [:poll {1 [[0 7]]}]"),
        ("txn", "[:send 2 7] [:poll]", "[:send 2 [0 7]] [:poll {2 [[0 7]]}]"),
    ]);
    assert_eq!(named(&verdict["violated_keys"], "kind"), ["uncommitted_read"; 2]);
}
