//! A result that a release has stored still opens. Never edit the files in these folders.
//!
//! | folder | written by |
//! |---|---|
//! | `e58c79c9` | `run restarts_as_leader --seed 1`; its trace has version 2 |
//! | `35ae5ae9` | the scenario of `tests/world/servers.rs`, with `shared_store.py deletes get_forgets_deletes`; version 3 |
//! | `71d7556f` | `run kafka_duplicates --seed 1 --core kafka-server --known none`; its trace has version 4 |
//! | `fb8a05ca/kafka` | `sweep kafka_duplicates --seeds 1` with the same core; its trace has version 5 |
//! | `fb8a05ca/junit` | two shares of `junit FlakyTest#losesAnUpdate --seeds 8 --shrink` in `tests/cores/junit_project` |
//! | `7589956e` | the command of `71d7556f`; its trace has version 6 |
//! | `6bbeb495` | `run dense_clients --seed 2 --plant search_ends_at_batch`; its trace has version 7 |
//! | `cd8daecb/bench.json` | `bench --nodes 1 --record-bytes 100 --in-flight 1,64 --time 200ms`; it has one round |
//! | `f4dfce89/baseline`, `f4dfce89/run` | `sweep light --seeds 6 --plant acks_when_flushed`, and its first run |
//! | `f4dfce89/availability` | `sweep leader_killed --seeds 10` |
//! | `f4dfce89/kept` | `keep standard --seed 2 --plant restarts_as_leader --runs-max 200` |
//! | `b0662cff/run`, `b0662cff/kept` | `run standard --seed 2 --plant restarts_as_leader`, then `shrink` and `keep --runs-max 200` |
//! | `b0662cff/why`, `b0662cff/branch` | `why dense_clients --seed 4 --plant resigned_forever`, and its branch that passes |
//! | `b0662cff/real` | `run leader_killed --real --set duration=8s` |
//! | `b0662cff/baseline`, `b0662cff/availability` | the two sweeps of `f4dfce89` |
//! | `b0662cff/bench.json` | the command of `cd8daecb` with `--rounds 3` |
//!
//! The nodes' files, Kafka's log, and the files that follow from the others are left out. The `+` behind the commit 71d7556f
//! stands for a change of kraftbed's own node, which takes no part in that run. A replay needs a JVM, so the stages
//! `kafka-server` and `junit` test it. The traces in `tests/golden/stories` have version 1.
#![expect(clippy::disallowed_methods, reason = "the tests read stored files")]

use std::fs;
use std::path::{Path, PathBuf};
use std::process::Command;

use kraftbed::campaign::Library;

#[test]
fn a_result_of_whole_kafka_gives_its_page_and_its_exports() {
    let folder = folder("pages");
    let of_clients = ["value 8 was sent once", "value 8 is acknowledged at offset 18"];
    let of_brokers = ["appends value 10 (producer id 0, epoch 1, sequence 0)", "which ends at offset 9"];
    let of_version_6 = ["appends value 12 (producer id 0, epoch 0, sequence 5)", "which ends at offset 10"];
    for (result, words) in KAFKA_RUNS.into_iter().zip([of_clients, of_brokers, of_version_6]) {
        let written = |command: &str, name: &str| {
            call(&folder, command, &[result], name, 0);
            fs::read_to_string(folder.join(name)).expect(name)
        };
        let page = written("report", "report.html");
        for words in words.into_iter().chain(["topics_keep_promises"]) {
            assert!(page.contains(words), "the page of {result} lacks: {words}");
        }
        for format in ["perfetto", "shiviz"] {
            assert!(written(&format!("export --to {format}"), format).contains("numbers-0"), "{format} of {result}");
        }
    }
}

#[test]
fn each_version_of_a_trace_is_stored() {
    let mut traces = vec!["../golden/stories/acks_when_flushed.kbed".to_owned()];
    for result in ["e58c79c9", "35ae5ae9"].into_iter().chain(KAFKA_RUNS).chain(["6bbeb495"]) {
        traces.push(format!("{result}/trace.kbed"));
    }
    for (version, trace) in (1..).zip(traces) {
        let bytes = fs::read(format!("{RESULTS}/{trace}")).expect(&trace);
        assert_eq!(bytes[4], version, "{trace}");
    }
}

#[test]
fn a_trace_of_version_2_gives_its_story_and_its_exports() {
    let page = written("e58c79c9", "report");
    for words in ["node 4 leads epoch 1 again", "starts again (process ended): log ends at 26"] {
        assert!(page.contains(words), "the page lacks: {words}");
    }
    assert!(written("e58c79c9", "export --to perfetto").contains("leader of epoch 1"));
    assert!(written("e58c79c9", "export --to shiviz").contains("VIOLATED leaders_are_elected"));
    assert!(written("e58c79c9", "export --to jepsen").contains(":process :nemesis"));
}

/// Such a trace has the operations from the first delete on beside its events.
#[test]
fn a_trace_of_version_3_gives_its_deletes() {
    assert!(written("35ae5ae9", "report").contains("delete key 19 ⇒ ok"));
    assert!(written("35ae5ae9", "export --to porcupine").contains(r#"{"f":"delete","key":19"#));
    assert!(written("35ae5ae9", "export --to jepsen").contains(":value [19 nil]"));
}

#[test]
fn a_trace_of_version_7_gives_the_fields_of_its_messages() {
    let page = written("6bbeb495", "report");
    for words in ["(leader_epoch=5 timestamp=1700001273288)", "offset=131 timestamp=1700001273289)"] {
        assert!(page.contains(words), "the page lacks: {words}");
    }
    assert!(written("6bbeb495", "export --to perfetto").contains("leader of epoch 5"));
    assert!(written("6bbeb495", "export --to shiviz").contains("VIOLATED answers_are_right"));
    assert!(written("6bbeb495", "export --to jepsen").contains(":process :nemesis"));
}

#[test]
fn the_resolved_scenario_of_whole_kafka_is_a_scenario() {
    for result in KAFKA_RUNS {
        let file = format!("{RESULTS}/{result}/scenario.json");
        Library::built_in().find(&file).unwrap_or_else(|error| panic!("{error}"));
    }
}

#[test]
fn a_sweep_of_whole_kafka_is_merged() {
    let folder = folder("sweep");
    let told = call(&folder, "merge", &["fb8a05ca/kafka"], "merged", 1);
    for words in ["value 10 was sent once", "the runs reached 1 of 21 operations", "digest 0xaf469c5deb72345c"] {
        assert!(told.contains(words), "{told}");
    }
    assert!(fs::read_to_string(folder.join("merged/index.html")).expect("a page").contains("NEVER ARRIVES"));
}

#[test]
fn shares_of_junit_are_merged() {
    let folder = folder("junit");
    let told = call(&folder, "merge --junit report.xml", &["fb8a05ca/junit/first", "fb8a05ca/junit/second"], ".", 1);
    assert!(told.contains("losesAnUpdate is flaky: it fails with 2 of 8 seeds"), "{told}");
    for file in ["index.html", "report.xml"] {
        assert!(fs::read_to_string(folder.join(file)).expect(file).contains("in add(Stock.java:20)"), "{file}");
    }
}

#[test]
fn results_of_junit_are_a_baseline() {
    let (folder, shares) = (folder("junit-baseline"), ["fb8a05ca/junit/first", "fb8a05ca/junit/second"]);
    fs::copy(format!("{RESULTS}/{}/tests.json", shares[1]), folder.join("old.json")).expect("a copy");
    let told = call(&folder, "merge --baseline old.json", &shares, "all", 0);
    assert!(told.contains("OLD shop.FlakyTest#losesAnUpdate is flaky"), "{told}");
    let told = call(&folder, "merge --baseline old.json", &shares[1..], "half", 7);
    assert!(told.contains("missing: slice:1/2"), "{told}");
}

#[test]
fn a_result_of_our_node_gives_its_page_and_its_exports() {
    for (result, of_page, of_events) in [
        ("f4dfce89/run", "values below offset 2 are acknowledged, but the committed log ends at 1", "VIOLATED acked_"),
        ("b0662cff/run", "node 0 leads epoch 1 again, after a restart", "VIOLATED leaders_are_elected"),
        ("b0662cff/real", "does not replay exactly", "kill"),
    ] {
        assert!(written(result, "report").contains(of_page), "the page of {result} lacks: {of_page}");
        assert!(written(result, "export --to shiviz").contains(of_events), "the events of {result} lack: {of_events}");
    }
}

#[test]
fn the_history_of_a_result_is_checked() {
    for (result, size) in [("b0662cff/run", "producer, 112 operations"), ("b0662cff/real", "producer, 126 operations")]
    {
        let told = printed(&folder("history"), "check", &[&format!("{result}/history.jsonl")], 0);
        assert!(told.contains(size), "{told}");
    }
}

#[test]
fn the_scenarios_of_a_result_are_scenarios() {
    for file in ["run/scenario.json", "run/smaller.json", "branch/scenario.json", "real/scenario.json"] {
        Library::built_in().find(&format!("{RESULTS}/b0662cff/{file}")).unwrap_or_else(|error| panic!("{error}"));
    }
}

#[test]
fn a_result_of_why_gives_its_chances_and_differs_from_its_branch() {
    let conclusion = "Event 1112 at 1.967s raises the chance of this failure from 25% (3 of 12) to 100% (12 of 12).";
    assert!(written("b0662cff/why", "report").contains(conclusion));
    let told = printed(&folder("diff"), "diff", &["b0662cff/why", "b0662cff/branch"], 0);
    assert!(told.contains("fault slow_sync: a sync of n1 takes 380ms"), "{told}");
}

#[test]
fn a_sweep_of_our_node_is_merged() {
    let told = call(&folder("own-sweep"), "merge", &["b0662cff/baseline"], "merged", 1);
    for words in ["0 passed, 6 failed", "digest 0x0d9633b7a8b8bcc5"] {
        assert!(told.contains(words), "{told}");
    }
}

#[test]
fn a_sweep_of_our_node_is_a_baseline() {
    let sweep = "sweep light --seeds 6 --plant acks_when_flushed --waive clients_are_answered --baseline";
    for release in RELEASES {
        let told = call(&folder("baseline"), sweep, &[&format!("{release}/baseline")], "sweep", 0);
        assert!(told.contains("0 runs with a new failure, 6 with an old one"), "{release}: {told}");
    }
}

#[test]
fn sweeps_of_availability_are_compared() {
    for release in RELEASES {
        let sweep = format!("{release}/availability");
        let told = call(&folder("compare"), "compare", &[&sweep, &sweep], "compare.html", 0);
        assert!(told.contains("B differs from A by no more than chance"), "{release}: {told}");
    }
}

#[test]
fn a_kept_file_fails_with_its_bug_and_passes_without() {
    for release in RELEASES {
        let kept = format!("{release}/kept");
        let told = call(&folder("kept-bug"), "sweep --plant restarts_as_leader", &[&kept], "sweep", 1);
        assert!(told.contains("leaders_are_elected"), "{release}: {told}");
        call(&folder("kept"), "sweep", &[&kept], "sweep", 0);
    }
}

#[test]
fn a_result_of_bench_gives_its_page_and_is_compared() {
    let (folder, result) = (folder("bench"), "cd8daecb/bench.json");
    call(&folder, "report", &[result], "report.html", 0);
    let page = fs::read_to_string(folder.join("report.html")).expect("a page");
    assert!(page.contains("floor p99") && page.contains("<td>64 in flight</td>"), "{page}");
    let said = call(&folder, "compare --max-regression 10%", &[result, result], "compare.html", 3);
    assert!(said.contains("the rate has too few rounds to tell: +0 %"), "{said}");
}

#[test]
fn a_result_of_bench_with_rounds_gives_its_page_and_is_compared() {
    let result = "b0662cff/bench.json";
    let page = written(result, "report");
    assert!(page.contains("floor p99") && page.contains("<td>64 in flight</td>"), "{page}");
    let said = call(&folder("bench-rounds"), "compare", &[result, result], "compare.html", 0);
    assert!(said.contains("+0 %") && !said.contains("too few rounds"), "{said}");
}

/// The file that a command makes from one result.
#[track_caller]
fn written(result: &str, command: &str) -> String {
    let folder = folder(&format!("{result} {command}"));
    call(&folder, command, &[result], "written", 0);
    fs::read_to_string(folder.join("written")).expect("the command has written it")
}

fn folder(name: &str) -> PathBuf {
    let folder = Path::new(env!("CARGO_TARGET_TMPDIR")).join("stored").join(name);
    let _ = fs::remove_dir_all(&folder);
    fs::create_dir_all(&folder).expect("a folder");
    folder
}

/// The output of a command that reads these results, writes `out`, and ends with this code.
#[track_caller]
fn call(folder: &Path, command: &str, results: &[&str], out: &str, code: i32) -> String {
    // The last option may take the results as its value.
    let (verb, options) = command.split_once(' ').unwrap_or((command, ""));
    printed(folder, &format!("{verb} -o {out} {options}"), results, code)
}

/// The output of a command that reads these results, and ends with this code.
#[track_caller]
fn printed(folder: &Path, command: &str, results: &[&str], code: i32) -> String {
    let mut program = Command::new(env!("CARGO_BIN_EXE_kraftbed"));
    program.args(command.split_whitespace()).args(results.iter().map(|result| format!("{RESULTS}/{result}")));
    let output = program.current_dir(folder).output().expect("the program");
    assert_eq!(output.status.code(), Some(code), "{command} {results:?}: {}", String::from_utf8_lossy(&output.stderr));
    String::from_utf8(output.stdout).expect("UTF-8")
}

const RESULTS: &str = concat!(env!("CARGO_MANIFEST_DIR"), "/tests/stored");

/// The releases of which a baseline, a sweep of availability and a kept file are stored.
const RELEASES: [&str; 2] = ["f4dfce89", "b0662cff"];

const KAFKA_RUNS: [&str; 3] = ["71d7556f", "fb8a05ca/kafka/kafka_duplicates/1", "7589956e"];
