//! An input above a limit is refused with that limit, and a long run keeps all its events.
#![expect(clippy::disallowed_methods, reason = "scenarios and results are files")]

use std::fs;

use kraftbed::internal::trace;
use serde_json::{Value, json};

use crate::cases;
use crate::program::{Answer, Desk};

/// Runs a scenario of three voters with these further keys.
fn run(desk: &Desk, mut keys: Value, words: &[&str]) -> Answer {
    (keys["about"], keys["version"], keys["voters"]) = (json!("Limits."), json!(1), json!(3));
    desk.write("x.json", keys.to_string());
    desk.call(&[&["run", "x.json"], words].concat())
}

/// The output of a run whose first node starts with `count` times these outputs, each time for another file.
fn run_with_files(name: &str, count: u32, outputs: &Value) -> String {
    let desk = Desk::new(name);
    let core = format!(
        r#"import json, sys
def answer(message):
    if message["type"] == "hello":
        return dict(type="hello_ok", protocol=1, name="files", version="1", wire="opaque", files="opaque", disk="blocking",
                    operations=[], reads="committed", view=[], faults=[])
    count = {count} if message["type"] == "start" and message["node"] == 0 else 0
    named = lambda output, n: output if output["type"] == "sync_names" else dict(output, file=f"f{{n}}")
    return dict(outputs=[named(output, n) for n in range(count) for output in {outputs}]) if count else dict()
for line in sys.stdin:
    print(json.dumps([answer(message) for message in json.loads(line)]), flush=True)
"#
    );
    desk.write("files.py", core);
    let answer = run(&desk, json!({}), &["--core", "python3 files.py"]);
    fs::remove_dir_all(&desk.folder).unwrap();
    answer.stdout + &answer.stderr
}

#[test]
fn all_files_of_a_run_have_limits() {
    let write = |at: u64| json!({"type": "write", "at": at, "bytes": "AA=="});
    let truncate = |length: u64| json!({"type": "truncate", "length": length});
    let [sync, remove, sync_names] = ["sync", "remove", "sync_names"].map(|kind| json!({"type": kind}));
    let (far, bytes) = (120_000_000, "all files of a run have at most 805306368 bytes, and with \"f6\"");
    let limits = [
        (8, json!([write(far)]), bytes),
        (8, json!([write(0), truncate(far), remove]), bytes),
        (8, json!([write(far), sync, truncate(0)]), bytes),
        (50_001, json!([write(0), remove]), "a run has at most 50000 files"),
        (100_001, json!([remove]), "a node uses at most 100000 names"),
        // Space that is given back does not count. The run ends without a verdict, because this core does nothing else.
        (8, json!([write(far), sync, remove, sync_names]), "UNDECIDED"),
    ];
    for (count, outputs, expected) in cases::sample(1, limits) {
        let said = run_with_files("limits of files", count, &outputs);
        assert!(said.contains(expected), "{outputs}: {said}");
    }
}

#[test]
fn repetitions_without_a_step_are_skipped_and_large_ones_are_refused() {
    let desk = Desk::new("limits of repeat");
    let repeat = |times: u32, steps: Vec<Value>| json!({"repeat": times, "steps": steps});
    let empty = repeat(10_000, vec![repeat(10_000, vec![repeat(10_000, vec![])])]);
    assert_eq!(run(&desk, json!({"steps": [empty]}), &[]).code, 0);
    let step = |actions: usize| json!({"after": "1ms", "do": vec!["heal"; actions]});
    for steps in [vec![step(1000)], [vec![step(1)], vec![empty; 100]].concat()] {
        let said = run(&desk, json!({"steps": [repeat(100, vec![repeat(100, steps)])]}), &[]).stderr;
        assert!(said.contains("x.json:1:") && said.contains("bytes of steps, expected at most 8388608"), "{said}");
    }
}

#[test]
fn the_refusal_of_a_number_names_its_range() {
    let desk = Desk::new("limits of numbers");
    let said = run(&desk, json!({"workload": [{"clients": 1, "kind": "append", "rate": "1000000000/s"}]}), &[]).stderr;
    assert!(said.contains("of 1 to 1000000 in a time"), "{said}");
    for (command, option, range) in [
        ("run", "--events-max", "1 to 18446744073709551615"),
        ("run", "--until", "0s to 5124095h"),
        ("check", "--jobs", "1 to 1024"),
        ("check", "--memory", "1 to 2^64 - 1"),
        ("check", "--timeout", "1ns to 5124095h"),
        ("torture", "--nodes", "1 to 9"),
        ("bench", "--tolerance", "0% to 1000%"),
    ] {
        for value in ["-1", "99999999999999999999999", "many"] {
            let answer = desk.call(&[command, option, value]);
            assert!(answer.code == 2 && answer.stderr.contains(range), "{option} {value}: {}", answer.stderr);
        }
    }
}

#[test]
fn the_files_of_a_long_run_have_all_events_whether_it_passes_or_fails() {
    let desk = Desk::new("long run");
    let workload = json!([{"clients": 3, "kind": "append", "rate": "100/s"}]);
    for (expect, is_passed) in cases::sample(1, [(json!({"leader_changes": 1000}), false), (json!({}), true)]) {
        let answer = run(&desk, json!({"workload": workload, "duration": "40s", "expect": expect}), &["--trace"]);
        assert_eq!(answer.code == 0, is_passed, "{}", answer.stderr);
        let folder = desk.folder.join("sim-results/x/1");
        let events = trace::decode(&fs::read(folder.join("trace.kbed")).unwrap()).unwrap();
        assert!(events.len() > 1 << 16, "{} events fill no block", events.len());
        assert!((0..).zip(&events).all(|(id, event)| event.id.0 == id));
        let lines = fs::read_to_string(folder.join("events.jsonl")).unwrap();
        assert!(lines.lines().eq(events.iter().map(trace::json_line)));
        assert!(answer.stdout.lines().count() > events.len());
        assert_eq!(folder.join("report.html").exists(), !is_passed);
        fs::remove_dir_all(folder).unwrap();
    }
}
