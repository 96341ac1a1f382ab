//! The state of a disk after kills and power losses, under both models, and between any two file operations.
//!
//! The golden scripts have a core that carries out a list of file operations after one second, and nothing else.
//!
//! | command | does |
//! |---|---|
//! | `operations 'write FILE SECTOR LETTERS' 'truncate FILE SECTORS' 'rename FILE TO' 'remove FILE' 'sync FILE' sync_names` | sets the list; a letter is a sector |
//! | `step ACTION` | carries the action out before the operations, and shows the fault and the files |
//! | `losses MODEL` | cuts the power after the operations, with many seeds, and shows each state that occurs; `-` is a sector of zeros |

use std::collections::BTreeSet;
use std::error::Error;
use std::task::Poll;
use std::time::Duration;

use base64::Engine;
use base64::engine::general_purpose::STANDARD;
use goldenscript::{Command, Context, Runner};
use kraftbed::internal::adapters::run;
use kraftbed::internal::sim::{Core, Cores, Finished, RunOptions, run_with};
use kraftbed::internal::trace::{EventKind, Trace};
use kraftbed::outcome::Verdict;
use kraftbed::scenario::Scenario;
use kraftbed::time::Instant;
use serde_json::{Value, json};

use crate::program::{Desk, ROOT};
use crate::repository;

#[test]
fn golden_scripts() {
    for name in ["a_power_loss_keeps_metadata_in_order_if_asked", "a_node_stops_between_any_two_file_operations"] {
        let path = format!("{ROOT}/tests/golden/disk/{name}");
        goldenscript::run(&mut Script::default(), &path).unwrap_or_else(|error| panic!("{name}: {error}"));
    }
}

#[test]
fn random_kills_hit_another_core_between_operations_without_a_sync() {
    let outputs = ["write new 0 A", "rename new old", "remove old"].map(output);
    let keys = r#""faults": {"kill": "strong"}, "duration": "20s""#;
    let stops = (1..=30).flat_map(|seed| faults(&run_core(&outputs, keys, seed, 20)));
    let stops: BTreeSet<String> = stops.filter(|fault| fault.contains("between")).collect();
    for between in ["`create new` and `rename new old`", "`rename new old` and `remove old`"] {
        assert!(stops.contains(&format!("n0 killed: between {between}")), "{stops:?}");
    }
}

#[test]
fn a_sweep_counts_the_stops_of_our_own_node() {
    let said = Desk::new("stops").call(&["sweep", "between_file_operations", "--seeds", "2", "--verbose"]);
    assert_eq!(said.code, 0, "{}{}", said.stdout, said.stderr);
    let line = said.stdout.lines().find(|line| line.starts_with("stops between file operations: "));
    assert!(line.is_some_and(|line| line.contains("before rename")), "{}", said.stdout);
}

#[test]
fn only_a_stop_between_operations_catches_a_removal_before_a_rename() {
    let desk = Desk::new("removal");
    let caught = desk.call(&["run", "removes_before_rename"]);
    let stop = "killed: between `remove __cluster_metadata-0/quorum-state` and `rename";
    assert!(caught.stdout.contains("CAUGHT") && caught.stdout.contains(stop), "{}", caught.stdout);
    let smaller = desk.call(&["shrink", "removes_before_rename", "--events-max", "50000"]);
    assert!(smaller.stdout.contains(r#""during": {"before": "rename""#), "{}{}", smaller.stdout, smaller.stderr);
    let text = repository::read("scenarios/planted/removes_before_rename.json");
    let in_sync = text.replace(r#"{ "before": "rename", "file": "quorum-state" }"#, r#""sync""#);
    assert_ne!(in_sync, text);
    let properties: Vec<&str> = kraftbed::check::all().iter().map(|(name, _)| *name).collect();
    let in_sync = Scenario::parse("sync.json", &in_sync, &properties).expect("a scenario");
    for seed in 1..=3 {
        assert_eq!(run(&in_sync.plan(seed, "sync"), RunOptions::default()).outcome.verdict, Verdict::Passed);
    }
}

#[test]
fn a_failure_says_whether_it_needs_all_that_posix_allows() {
    let desk = Desk::new("models");
    let read = |file: &str| std::fs::read_to_string(desk.folder.join("sim-results").join(file)).expect("a result");
    for (command, name, words) in
        [("run", "segment_name_not_synced", "passes"), ("sweep", "appends_not_synced", "also fails in this way")]
    {
        let said = desk.call(&[command, name, if command == "run" { "--seed" } else { "--seeds" }, "1", "-v"]).stdout;
        let words = format!("this seed {words} with --power-loss ordered");
        assert!(said.contains(&format!("\ndisks: {words}")), "{said}");
        assert!(read(&format!("{name}/1/report.html")).contains(&words));
        let verdict: Value = serde_json::from_str(&read(&format!("{name}/1/verdict.json"))).expect("JSON");
        assert_eq!(verdict["with_ordered"]["same_failure"], command == "sweep");
    }
    let ordered = desk.json(&["run", "appends_not_synced", "--power-loss", "ordered"], 0);
    assert_eq!((&ordered["power_loss"], &ordered["with_ordered"]), (&json!("ordered"), &Value::Null));
    assert!(ordered["replay"].as_str().is_some_and(|replay| replay.contains(" --power-loss ordered")));
    let again = desk.json(&["run", ordered["folder"].as_str().expect("a folder")], 0);
    assert_eq!((&again["power_loss"], &again["digest"]), (&ordered["power_loss"], &ordered["digest"]));
    let smaller = desk.call(&["shrink", "appends_not_synced", "--power-loss", "ordered", "--events-max", "9000"]);
    assert!(smaller.stdout.contains(r#""power_loss": "ordered""#), "{}{}", smaller.stdout, smaller.stderr);
    let wrong = desk.call(&["run", "light", "--power-loss", "ext4"]);
    assert!(wrong.code == 2 && wrong.stderr.contains(r#""posix" or "ordered""#), "{}", wrong.stderr);
}

#[test]
fn a_seed_gives_the_same_run_under_both_models_while_no_loss_is_out_of_order() {
    let digest = |model: &str, seed| {
        let keys = r#""faults": {"power": "strong", "torn": "strong"}, "settings": {"preallocate_bytes": 0}"#;
        let workload = r#"[{"clients": 2, "kind": "append", "rate": "10/s", "value_bytes": 900}]"#;
        let keys = format!(r#"{keys}, "workload": {workload}, "duration": "12s", "power_loss": "{model}""#);
        let outcome = run(&scenario(&keys).plan(seed, "disk"), RunOptions::default()).outcome;
        assert!(outcome.verdict == Verdict::Passed && !outcome.doses.is_empty(), "{:?}", outcome.verdict);
        outcome.digest
    };
    (1..=3).for_each(|seed| assert_eq!(digest("posix", seed), digest("ordered", seed)));
}

#[derive(Default)]
struct Script {
    outputs: Vec<Value>,
}

impl Runner for Script {
    type Command = Command;

    fn run(&mut self, command: &Command, _: &Context) -> Result<String, Box<dyn Error>> {
        let mut args = command.consume_args();
        let words: Vec<String> = std::iter::from_fn(|| args.next_pos().map(str::to_owned)).collect();
        match (command.name.as_str(), &words[..]) {
            ("operations", _) => {
                self.outputs = words.iter().map(|words| output(words)).collect();
                Ok(String::new())
            }
            ("step", [action]) => {
                let finished = run_core(&self.outputs, &format!(r#""steps": [{{"do": {action}}}]"#), 1, 1);
                Ok(faults(&finished).into_iter().chain([files(&finished)]).collect::<Vec<_>>().join("\n"))
            }
            ("losses", [model]) => {
                let faults = r#""faults": {"torn": "strong", "lost_sectors": "strong", "lost_entries": "strong"}"#;
                let steps = r#""steps": [{"at": "1400ms", "do": {"crash": 0}}]"#;
                let keys = format!(r#"{faults}, {steps}, "power_loss": "{model}""#);
                let states: BTreeSet<String> =
                    (1..=200).map(|seed| files(&run_core(&self.outputs, &keys, seed, 1))).collect();
                Ok(states.into_iter().collect::<Vec<_>>().join("\n"))
            }
            (name, _) => Err(format!("unknown command {name}").into()),
        }
    }
}

fn scenario(keys: &str) -> Scenario {
    let text = format!(r#"{{"about": "A disk.", "version": 1, "voters": 1, {keys}}}"#);
    Scenario::parse("disk.json", &text, &[]).unwrap_or_else(|error| panic!("{error}"))
}

/// Runs a core that has these outputs once a second, for so many seconds and a half.
fn run_core(outputs: &[Value], keys: &str, seed: u64, seconds: u64) -> Finished {
    let outputs = outputs.to_vec();
    let answer = move |message: &Value| {
        let next = message["now"].as_u64().unwrap_or_default() + 1000;
        match message["type"].as_str() {
            Some("hello") => json!({"type": "hello_ok", "protocol": 1, "name": "files", "version": "1",
                "wire": "opaque", "files": "opaque", "disk": "blocking", "operations": [],
                "faults": ["kill", "power", "torn", "lost_sectors", "lost_entries"]}),
            Some("start") => json!({"next": next}),
            Some("tick") => json!({"next": next, "outputs": outputs}),
            _ => json!({}),
        }
    };
    let core = Core::open(Box::new(move |line| {
        let messages: Vec<Value> = serde_json::from_slice(line).expect("a list of messages");
        Poll::Ready(Ok(messages.iter().map(&answer).collect::<Value>().to_string().into_bytes()))
    }));
    let mut cores = Cores::new(vec![core.unwrap_or_else(|error| panic!("{error}"))], vec![Some(0)]);
    let until = Some(Instant::ZERO + Duration::from_millis(seconds * 1000 + 500));
    let options = RunOptions { trace: Trace::Recorded, until, ..RunOptions::default() };
    let finished = run_with(&scenario(keys).plan(seed, "disk"), options, &mut cores);
    assert!(!matches!(finished.outcome.verdict, Verdict::Violated(_)), "{:?}", finished.outcome.verdict);
    finished
}

fn output(words: &str) -> Value {
    let bytes_of = |sectors: &str| sectors.parse::<usize>().expect("a number") * SECTOR_BYTES;
    match words.split(' ').collect::<Vec<_>>()[..] {
        ["write", file, at, letters] => {
            let bytes: Vec<u8> = letters.bytes().flat_map(|letter| [letter; SECTOR_BYTES]).collect();
            json!({"type": "write", "file": file, "at": bytes_of(at), "bytes": STANDARD.encode(bytes)})
        }
        ["truncate", file, length] => json!({"type": "truncate", "file": file, "length": bytes_of(length)}),
        ["rename", file, to] => json!({"type": "rename", "file": file, "to": to}),
        [kind, file] => json!({"type": kind, "file": file}),
        _ => json!({"type": words}),
    }
}

fn faults(finished: &Finished) -> Vec<String> {
    let fault = |kind: &EventKind| match kind {
        EventKind::Fault(act) if act.kind.is_some() => Some(act.to_string()),
        _ => None,
    };
    finished.outcome.trace.iter().filter_map(|event| fault(&event.kind)).collect()
}

fn files(finished: &Finished) -> String {
    let file = |(name, bytes): &(String, Vec<u8>)| {
        let sectors: String = bytes.chunks(SECTOR_BYTES).map(|sector| char::from(sector[0].max(b'-'))).collect();
        format!("{name}={sectors}")
    };
    let files: BTreeSet<String> = finished.disks[0].iter().map(file).collect();
    if files.is_empty() { "no file".to_owned() } else { files.into_iter().collect::<Vec<_>>().join(" ") }
}

const SECTOR_BYTES: usize = 512;
