//! `--baseline`, and an adapter that does not fit. The core greets like the toy, and answers `start` as the test says.

use serde_json::{Value, json};

use crate::program::{Answer, Desk, FAILS, ROOT};

const CALM: &str =
    r#"{"about": "Calm.", "version": 1, "voters": 1, "workload": [{"clients": 1, "kind": "append", "operations": 2}]}"#;

/// The toy, but one in `every` starts gets the answer in `answer.json`.
const CORE: &str = r#"
import json, subprocess, sys
toy = subprocess.Popen([sys.executable, sys.argv[1]], stdin=subprocess.PIPE, stdout=subprocess.PIPE, text=True)
every, answer = json.load(open("answer.json"))
for line in sys.stdin:
    print(line, end="", file=toy.stdin, flush=True)
    pairs = zip(json.loads(line), json.loads(toy.stdout.readline()))
    print(json.dumps([answer if it["type"] == "start" and int(it["seed"]) % every == 0 else own for it, own in pairs]), flush=True)
"#;

fn desk(name: &str) -> Desk {
    let desk = Desk::new(name);
    desk.write("calm.json", CALM);
    desk.write("core.py", CORE);
    desk
}

fn call(desk: &Desk, (every, answer): (u64, Value), line: &str) -> Answer {
    desk.write("answer.json", json!([every, answer]).to_string());
    let core = format!("python3 core.py {ROOT}/src/cores/toy/toy.py");
    desk.call(&line.split(' ').chain(["--core", &core]).collect::<Vec<_>>())
}

fn crash(every: u64, method: &str, line: u32) -> (u64, Value) {
    let text = format!("java.lang.IllegalStateException: epoch {line} at org.Raft.{method}(Raft.java:{line})");
    (every, json!({"outputs": [{"type": "crashed", "text": text}]}))
}

const SWEEP: &str = "sweep calm.json --seeds 24 --jobs 1 --check-determinism 0";

#[test]
fn an_undecided_sweep_accepts_nothing_and_keeps_its_baseline() {
    let desk = desk("baseline undecided");
    let job =
        |flags: &str| call(&desk, crash(4, "poll", 10), &format!("{SWEEP} --baseline last --out last{flags}")).code;
    assert_eq!([job(""), job(" --accept"), job("")], [1, 0, 0]);
    assert_eq!([job(" --accept --events-max 20"), job("")], [3, 0]);
}

#[test]
fn a_crash_is_old_in_another_line_and_new_in_another_method_or_more_often() {
    let desk = desk("baseline crashes");
    assert_eq!(call(&desk, crash(4, "poll", 10), &format!("{SWEEP} --index before")).code, 1);
    let compared = format!("{SWEEP} --baseline before --junit junit.xml");

    let moved = call(&desk, crash(4, "poll", 12), &format!("{compared} --max-fail 1"));
    assert_eq!(moved.code, 0, "{}", moved.stdout);
    assert!(moved.stdout.contains("OLD never_panics: ") && moved.stdout.contains("\n24 runs: "), "{}", moved.stdout);
    assert!(desk.read("junit.xml").contains("<skipped ") && !desk.read("junit.xml").contains("<failure "));
    assert!(desk.read("sim-results/sweep/index.html").contains("1. Old: never_panics"));

    let other = call(&desk, crash(4, "vote", 10), &compared);
    assert_eq!(other.code, 1);
    assert!(other.stdout.contains("new: the baseline has no failure like this"), "{}", other.stdout);
    assert!(other.stdout.contains("\nGONE never_panics: "), "{}", other.stdout);

    let often = call(&desk, crash(1, "poll", 10), &format!("{compared} --output json"));
    let failure = serde_json::from_str::<Value>(&often.stdout).unwrap()["baseline"]["failures"][0].take();
    assert_eq!((often.code, &failure["status"], &failure["runs"]), (1, &json!("new"), &json!(24)));
    assert!(failure["reason"].as_str().unwrap().starts_with("it has become more frequent: 24 of 24 runs"));
}

fn rust_panic(line: u32, text: &str) -> (u64, Value) {
    (4, json!({"outputs": [{"type": "crashed", "text": format!("panic at src/raft.rs:{line}: {text}")}]}))
}

#[test]
fn a_panic_with_other_words_is_new_even_for_an_older_baseline() {
    let desk = desk("baseline words");
    assert_eq!(call(&desk, rust_panic(10, "3 apples"), &format!("{SWEEP} --index before")).code, 1);
    let (stored, signature) = (desk.read("before/sweep.json"), "N apples, in raft.rs");
    assert!(stored.contains(signature), "{stored}");
    desk.write("older.json", stored.replace(signature, "panic at src/raft.rs:"));
    for baseline in ["before", "older.json"] {
        let compared = format!("{SWEEP} --baseline {baseline}");
        let moved = call(&desk, rust_panic(12, "41 apples"), &compared);
        assert!(moved.code == 0 && moved.stdout.contains("41 apples\nreplay: "), "{}{}", moved.stdout, moved.stderr);
        assert_eq!(call(&desk, rust_panic(10, "3 pears"), &compared).code, 1, "{baseline}");
    }
}

#[test]
fn every_way_in_which_a_process_ends_has_its_headline_and_replay_line() {
    let desk = desk("many ends");
    let end = r#"    for it in json.loads(line):
        if it["type"] == "start": sys.exit("7 of " + "".join(chr(97 + int(digit)) for digit in str(it["seed"])))
    print(line"#;
    desk.write("core.py", CORE.replace("    print(line", end));
    let told = call(&desk, (1, Value::Null), "sweep calm.json --seeds 12 --jobs 1 --check-determinism 0").stdout;
    assert!(told.contains("12 failed in 12 ways"), "{told}");
    let (stories, headlines) = told.split_once("\ndigest ").expect("the totals");
    for line in ["\nFAILED core_keeps_rules: the core has ended with 7 of ", "\nreplay: "] {
        assert_eq!([stories, headlines].map(|part| part.matches(line).count()), [12, 12], "{told}");
    }
}

#[test]
fn a_new_failure_stays_new_when_the_sweep_replaces_its_baseline() {
    let desk = desk("baseline in place");
    assert_eq!(call(&desk, crash(4, "poll", 10), SWEEP).code, 1);
    for folder in ["sim-results", "sim-results/sweep", "sim-results/sweep/sweep.json"] {
        assert_eq!(call(&desk, crash(4, "vote", 10), &format!("{SWEEP} --baseline {folder}")).code, 1, "{folder}");
    }
    assert_eq!(call(&desk, crash(4, "poll", 10), &format!("{SWEEP} --baseline sim-results")).code, 0);
    let missing = desk.call(&["sweep", "calm.json", "--baseline", "nowhere"]);
    assert_eq!(missing.code, 2);
    assert!(missing.stderr.contains("--baseline: nowhere: found no sweep.json"), "{}", missing.stderr);
}

#[test]
fn merge_compares_the_shards_of_our_own_core() {
    let desk = desk("baseline merge");
    let shard = |share: &str| {
        desk.call(&["sweep", FAILS, "--seeds", "4", "--partition", &format!("slice:{share}/2"), "--index", share])
    };
    assert!([shard("1").code, shard("2").code].contains(&1));
    assert_eq!(desk.call(&["merge", "1", "2", "--out", "before"]).code, 1);
    let merged = desk.call(&["merge", "1", "2", "--baseline", "before"]);
    assert_eq!(merged.code, 0, "{}", merged.stdout);
    assert!(merged.stdout.contains("\n0 runs with a new failure, "), "{}", merged.stdout);
    assert_eq!(desk.call(&["merge", "sim-results", "--out", "again"]).code, 1, "the file keeps its failures");
}

#[test]
fn an_adapter_that_does_not_fit_ends_every_command_with_one_message() {
    let desk = desk("misfit");
    let why = "the adapter does not fit this build: it has no method poll";
    for line in ["sweep calm.json --seeds 1000", "run calm.json", "shrink calm.json"] {
        let answer = call(&desk, (1, json!({"type": "error", "code": 10, "text": why})), line);
        let printed = answer.stdout + &answer.stderr;
        assert_eq!((answer.code, printed.matches(why).count()), (2, 1), "{line}: {printed}");
    }
    let swept: Value = serde_json::from_str(&desk.read("sim-results/sweep/sweep.json")).unwrap();
    assert!(swept["runs_made"].as_u64() < Some(1000) && swept["failed"] == 0);
}
