//! The files that `export` makes for other tools.

use std::collections::{BTreeMap, BTreeSet};

use serde_json::Value;

use crate::cases;
use crate::program::Desk;
use crate::seeds;

/// What a format makes of a run.
fn exported(desk: &Desk, run: &str, format: &str) -> String {
    let answer = desk.call(&["export", run, "--to", format, "-o", "out"]);
    assert_eq!((answer.code, answer.stdout.as_str()), (0, "out\n"), "{}", answer.stderr);
    desk.read("out")
}

fn run(desk: &Desk, scenario: &str) -> String {
    let answer = desk.call(&["run", scenario]);
    assert!([0, 1].contains(&answer.code), "{}", answer.stderr);
    format!("sim-results/{scenario}/1")
}

/// Perfetto binds each end of an arrow to the slice that its track has at that time.
#[test]
fn an_arrow_in_perfetto_joins_the_two_slices_of_one_message() {
    let desk = Desk::new("perfetto arrows");
    let folder = run(&desk, "restarts_as_leader");
    let trace: Value = serde_json::from_str(&exported(&desk, &folder, "perfetto")).expect("JSON");
    let of = |phase: &'static str| {
        trace["traceEvents"].as_array().expect("a list").iter().filter(move |it| it["ph"] == phase)
    };
    let nanoseconds = |event: &Value| (event["ts"].as_f64().expect("a time") * 1000.0).round() as u64;
    let place = |event: &Value, at: u64| (event["pid"].as_u64(), event["tid"].as_u64(), at);
    let name = |name: &Value| name.as_str().expect("a name").to_owned();
    let processes = BTreeMap::from_iter(
        of("M").filter(|it| it["name"] == "process_name").map(|it| (it["pid"].as_u64(), name(&it["args"]["name"]))),
    );
    let mut slices: BTreeMap<_, Vec<String>> = BTreeMap::new();
    for slice in of("X") {
        // A slice lasts one nanosecond, and both of its ends count.
        (0..2).for_each(|later| {
            slices.entry(place(slice, nanoseconds(slice) + later)).or_default().push(name(&slice["name"]))
        });
    }
    let bound = |end: &Value| (slices[&place(end, nanoseconds(end))].clone(), &processes[&end["pid"].as_u64()]);
    let starts = BTreeMap::from_iter(of("s").map(|start| (start["id"].as_u64(), bound(start))));
    assert!(starts.len() > 100);
    for end in of("f") {
        let ((sent, sender), (received, receiver)) = (&starts[&end["id"].as_u64()], bound(end));
        let message = sent[0].strip_prefix(&format!("→ {receiver} ")).expect("a message to the receiver");
        assert_eq!((sent.len(), received), (1, vec![format!("← {sender} {message}")]));
    }
}

#[test]
fn perfetto_gets_spans_that_end_and_slices_that_nest() {
    let desk = Desk::new("perfetto");
    // Some seeds fail before the first commit.
    let found = seeds::find("perfetto", 50, |seed| {
        desk.call(&["run", "restarts_as_leader", "--seed", &seed.to_string()]);
        let text = exported(&desk, &format!("sim-results/restarts_as_leader/{seed}"), "perfetto");
        if text.contains(r#""high watermark""#) { Ok(text) } else { Err("no commit".to_owned()) }
    });
    let trace: Value = serde_json::from_str(&found.expect("a seed")).expect("JSON");
    let events = trace["traceEvents"].as_array().expect("a list");
    let number = |event: &Value, key: &str| event[key].as_f64().expect("a number");
    let mut open: BTreeSet<(String, u64)> = BTreeSet::new();
    let mut flows = BTreeMap::new();
    let mut slices: BTreeMap<(u64, u64), Vec<(u64, u64)>> = BTreeMap::new();
    let (mut phases, mut arrived, mut counters) = (BTreeSet::new(), BTreeSet::new(), BTreeSet::new());
    for event in events {
        let phase = event["ph"].as_str().expect("a phase");
        phases.insert(phase);
        let id = || (event["cat"].as_str().expect("a category").to_owned(), event["id"].as_u64().expect("an id"));
        match phase {
            "b" => assert!(open.insert(id()), "{event}: begins twice"),
            "e" => assert!(open.remove(&id()), "{event}: ends what has not begun"),
            "s" => assert!(flows.insert(id().1, number(event, "ts")).is_none(), "{event}"),
            "f" => {
                assert!(flows[&id().1] <= number(event, "ts"), "{event}: arrives before it leaves");
                arrived.insert(id().1);
            }
            "X" => {
                let track = (event["pid"].as_u64().expect("a process"), event["tid"].as_u64().expect("a track"));
                let nanoseconds = |key: &str| (number(event, key) * 1000.0).round() as u64;
                let (from, span) = (nanoseconds("ts"), nanoseconds("dur"));
                slices.entry(track).or_default().push((from, from + span));
            }
            "C" => {
                counters.insert(event["name"].as_str().expect("a name"));
            }
            _ => assert!(["M", "i"].contains(&phase), "{event}"),
        }
    }
    assert!(open.is_empty(), "{open:?} never end");
    assert!(flows.keys().eq(&arrived), "an arrow has two ends");
    assert_eq!(phases, BTreeSet::from(["M", "X", "b", "e", "s", "f", "i", "C"]));
    assert_eq!(counters, BTreeSet::from(["epoch", "high watermark", "log end"]));
    for (track, mut slices) in slices {
        slices.sort_by_key(|&(from, to)| (from, std::cmp::Reverse(to)));
        let mut around: Vec<u64> = Vec::new();
        for (from, to) in slices {
            while around.last().is_some_and(|&end| end <= from) {
                around.pop();
            }
            assert!(around.last().is_none_or(|&end| to <= end), "track {track:?}: {from}..{to} crosses another");
            around.push(to);
        }
    }
}

#[test]
fn shivizs_default_parser_takes_the_log_and_clocks_only_grow() {
    let desk = Desk::new("shiviz");
    for scenario in ["restarts_as_leader", "standard"] {
        let folder = run(&desk, scenario);
        let log = exported(&desk, &folder, "shiviz");
        let header: Vec<&str> = log.lines().take(2).collect();
        assert_eq!(
            header,
            [r"(?<event>.*)\n(?<host>\S*) (?<clock>{.*})", ""],
            "an upload begins with parser and delimiter"
        );
        let lines: Vec<&str> = log.lines().skip(2).collect();
        assert_eq!(lines.len() % 2, 0);
        let mut clocks: BTreeMap<String, BTreeMap<String, u64>> = BTreeMap::new();
        for pair in lines.chunks(2) {
            let (host, clock) = pair[1].split_once(' ').expect("a host and a clock");
            let clock: BTreeMap<String, u64> = serde_json::from_str(clock).expect("a clock is JSON");
            let before = clocks.entry(host.to_owned()).or_default();
            assert_eq!(clock[host], before.get(host).copied().unwrap_or_default() + 1, "{pair:?}");
            assert!(before.iter().all(|(other, count)| clock[other] >= *count), "{pair:?}");
            let known: Vec<_> =
                clock.iter().filter(|(other, _)| *other != host).map(|(o, c)| (o.clone(), *c)).collect();
            *before = clock;
            for (other, count) in known {
                assert!(clocks[&other][&other] >= count, "{pair:?}: knows of what has not happened");
            }
        }
        let is_cut = lines.len() == 2 * 2_001;
        assert_eq!(lines[0].contains("earlier events are left out"), is_cut, "{} lines", lines.len());
        assert!(scenario != "standard" || is_cut, "{} lines", lines.len());
    }
}

/// A scenario with clients that put, get and compare values by key.
const KEYS: &str = "key_values";

#[test]
fn a_process_in_jepsens_format_ends_with_an_unknown_outcome() {
    let desk = Desk::new("jepsen");
    for scenario in ["acks_when_flushed", "standard", KEYS] {
        let folder = run(&desk, scenario);
        let history = exported(&desk, &folder, "jepsen");
        let mut busy: BTreeMap<String, String> = BTreeMap::new();
        let mut gone: BTreeSet<String> = BTreeSet::new();
        let mut before = 0;
        for (index, line) in history.lines().enumerate() {
            let field = |key: &str| {
                let rest = line.split_once(&format!("{key} ")).unwrap_or_else(|| panic!("no {key} in {line}")).1;
                rest.split([',', '}']).next().unwrap_or_default().to_owned()
            };
            assert!(line.starts_with(&format!("{{:index {index}, :time ")) && line.ends_with('}'), "{line}");
            assert!(line.contains(":value "), "{line}");
            let time: u64 = field(":time").parse().expect("nanoseconds");
            assert!(time >= before, "{line}");
            before = time;
            let (process, kind, f) = (field(":process"), field(":type"), field(":f"));
            match kind.as_str() {
                _ if process == ":nemesis" => assert_eq!(kind, ":info", "{line}"),
                ":invoke" => {
                    assert!(!gone.contains(&process), "{line}: acts again");
                    assert!(busy.insert(process, f).is_none(), "{line}: asks twice");
                }
                ":ok" | ":fail" | ":info" => {
                    assert_eq!(busy.remove(&process), Some(f), "{line}: answers what was not asked");
                    if kind == ":info" {
                        gone.insert(process);
                    }
                }
                _ => panic!("{line}"),
            }
        }
        assert!(history.contains(":type :ok"), "{scenario}");
    }
}

/// Of registers, of compare-and-sets, of a log, of its producers; of what can be, and of what cannot.
#[test]
fn an_exported_history_is_judged_as_the_run_was() {
    let desk = Desk::new("round trip");
    let runs: [(&str, &[&str], i32); 6] = [
        (KEYS, &[], 0),
        ("standard", &[], 0),
        ("failed_cas_sets", &[], 1),
        ("standard", &["--model", "producer"], 0),
        ("duplicate_acked_at_end", &[], 1),
        ("duplicate_acked_at_end", &["--model", "producer"], 1),
    ];
    for (scenario, model, code) in cases::sample(3, runs) {
        desk.call(&["run", scenario]);
        let run = format!("sim-results/{scenario}/1");
        exported(&desk, &run, "jepsen");
        let facts = |file: &str, code: i32| {
            let told = desk.json(&[&["check", file], model].concat(), code);
            let history = told["histories"][0].clone();
            let core: Vec<Value> =
                history["core"].as_array().expect("a list").iter().map(|told| told["value"].clone()).collect();
            (history["operations"].clone(), history["verdict"].clone(), core.len())
        };
        assert_eq!(facts("out", code), facts(&format!("{run}/history.jsonl"), code), "{scenario}");
    }
}

#[test]
fn porcupines_calls_return_once() {
    let desk = Desk::new("porcupine");
    for scenario in ["restarts_as_leader", "standard", KEYS] {
        let folder = run(&desk, scenario);
        let history: Value = serde_json::from_str(&exported(&desk, &folder, "porcupine")).expect("JSON");
        let mut called: BTreeMap<u64, u64> = BTreeMap::new();
        let mut busy = BTreeSet::new();
        let (mut returned, mut before) = (BTreeSet::new(), 0);
        for event in history["events"].as_array().expect("a list") {
            let number = |key: &str| event[key].as_u64().unwrap_or_else(|| panic!("{key} of {event}"));
            let (id, client, time) = (number("id"), number("client"), number("time"));
            assert!(time >= before, "{event}");
            before = time;
            match event["kind"].as_str() {
                Some("call") => {
                    assert!(called.insert(id, client).is_none() && busy.insert(client), "{event}");
                    assert!(event["value"]["f"].is_string(), "{event}");
                }
                Some("return") => {
                    assert!(called.get(&id) == Some(&client) && returned.insert(id), "{event}");
                    busy.remove(&client);
                    assert!(event["value"]["ok"].is_object() || event["value"]["open"] == true, "{event}");
                }
                _ => panic!("{event}"),
            }
        }
        assert_eq!(called.len(), returned.len());
        assert!(!called.is_empty());
        let notes = history["annotations"].as_array().expect("a list");
        assert!(
            notes.iter().any(|note| note["description"].as_str().is_some_and(|what| what.starts_with("leader of")))
        );
        assert!(notes.iter().all(|note| note["start"].as_u64() <= note["end"].as_u64()));
    }
}

#[test]
fn what_is_no_result_is_not_exported() {
    let desk = Desk::new("no export");
    for (words, expected) in [
        (["export", "scenarios", "--to", "jepsen"], "scenarios/trace.kbed: No such file"),
        (["export", "scenarios", "--to", "jaeger"], "\"jaeger\" is no format: expected one of perfetto, shiviz,"),
    ] {
        let answer = desk.call(&words);
        assert_eq!(answer.code, 2, "{words:?}");
        assert!(answer.stderr.contains(expected), "{}", answer.stderr);
    }
}
