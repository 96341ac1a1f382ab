//! A command replaces only what kraftbed wrote for the same purpose. One table has every command that writes.
#![expect(clippy::disallowed_methods, reason = "tests read what the program wrote")]

use std::collections::BTreeSet;
use std::fs::{self, File};
use std::path::Path;

use regex_lite::Regex;

use self::Trial::{Refusal, Whole};
use crate::program::{Answer, Desk, ROOT};

/// One way in which a command writes.
struct Row {
    /// The command, and its option or positional argument; or `default` for a path that the command chooses.
    option: (&'static str, &'static str),
    line: &'static str,
    /// The files that it would replace or remove. The command writes the first one.
    files: &'static [&'static str],
    trial: Trial,
}

/// How far a row is tried.
#[derive(PartialEq)]
enum Trial {
    /// It also runs to its end. Rows with the same name write files of the same purpose.
    Whole(&'static str),
    /// Its work needs a JDK, a build or a server, and the refusal comes before that.
    Refusal,
}

const fn row(
    option: (&'static str, &'static str),
    line: &'static str,
    files: &'static [&'static str],
    trial: Trial,
) -> Row {
    Row { option, line, files, trial }
}

const OF_SWEEP: &[&str] = &["out/index.html", "out/sweep.json", "out/sweep.earlier.json", "out"];
const OF_TESTS: &[&str] = &["out/index.html", "out/tests.json", "out/tests.earlier.json", "out"];
const USUAL_PAGE: &[&str] = &["sim-results/sweep/index.html", "sim-results/sweep/sweep.json"];

#[rustfmt::skip]
const ROWS: &[Row] = &[
    row(("run", "--junit"), "run passes.json --junit out", &["out"], Whole("JUnit")),
    row(("sweep", "--junit"), "sweep passes.json --seeds 1 --junit out", &["out"], Whole("JUnit")),
    row(("merge", "--junit"), "merge shard --junit out", &["out"], Whole("JUnit")),
    row(("junit", "--junit"), "junit --junit out", &["out"], Refusal),
    row(("sweep", "--out"), "sweep passes.json --seeds 1 --out out", OF_SWEEP, Whole("sweep")),
    row(("sweep", "--out"), "sweep misspelt --out out", OF_SWEEP, Refusal),
    row(("sweep", "default"), "sweep passes.json --seeds 1", USUAL_PAGE, Whole("sweep")),
    row(("sweep", "--baseline"), "sweep passes.json --baseline shard -o shard", &["shard/sweep.baseline.json"], Refusal),
    row(("merge", "--out"), "merge shard -o out", OF_SWEEP, Whole("sweep")),
    row(("merge", "--out"), "merge tests/first tests/second -o out", OF_TESTS, Whole("sweep")),
    row(("merge", "--out"), "merge misspelt -o out", OF_SWEEP, Refusal),
    row(("merge", "default"), "merge shard", USUAL_PAGE, Whole("sweep")),
    row(("junit", "--out"), "junit --out out", OF_TESTS, Refusal),
    row(("compare", "--out"), "compare shard shard -o out", &["out"], Whole("comparison")),
    row(("compare", "default"), "compare shard shard", &["sim-results/compare.html"], Whole("comparison")),
    row(("report", "--out"), "report failed -o out", &["out"], Whole("page")),
    row(("report", "default"), "report failed", &["failed/report.html"], Whole("page")),
    row(("report", "default"), "report failed/history.jsonl", &["failed/history.jsonl.html"], Whole("page")),
    row(("export", "--out"), "export failed --to perfetto -o out", &["out"], Whole("export")),
    row(("export", "--out"), "export failed --to shiviz -o out", &["out"], Whole("export")),
    row(("export", "--out"), "export failed --to porcupine -o out", &["out"], Whole("export")),
    row(("export", "default"), "export failed --to jepsen", &["failed/history.edn"], Whole("export")),
    row(("shrink", "--out"), "shrink fails.json --events-max 1 -o out", &["out"], Whole("smaller")),
    row(("shrink", "default"), "shrink failed --events-max 1", &["failed/smaller.json"], Whole("smaller")),
    row(("shrink", "--out"), "shrink test -o out.json", &["out.json", "out.log", "out.txt"], Refusal),
    row(("keep", "--out"), "keep failed -o out", &["out"], Refusal),
    row(("man", "folder"), "man out", &["out/kraftbed.1", "out/kraftbed-core-new.1", "out"], Whole("manual")),
    row(("new", "folder"), "core new out", &["out/toy.py", "out"], Refusal),
    row(("update", "folder"), "core update out", &["out/conversation.py"], Refusal),
    row(("ticket", "folder"), "core ticket all out", &["out/pom.xml", "out"], Refusal),
    row(("bench", "--dir"), "bench --dir out", &["out"], Refusal),
    row(("torture", "--dir"), "torture --dir out", &["out/torture.json", "out/node-1/data", "out"], Refusal),
    row(("start", "--dir"), "quorum start --dir out", &["out/node-1.properties", "out/quorum.properties"], Refusal),
    row(("producer-perf-test", "--history"), PERF_TEST, &["out"], Refusal),
    row(("verifiable-producer", "--history"), VERIFIABLE_PRODUCER, &["out"], Refusal),
    row(("bench-floor", "--file"), "bench-floor follow --file out", &["out"], Refusal),
];

const PERF_TEST: &str = "producer-perf-test --topic t --num-records 1 --record-size 9 --throughput -1 --history out \
    --command-property bootstrap.servers=127.0.0.1:1";
const VERIFIABLE_PRODUCER: &str =
    "verifiable-producer --topic t --max-messages 1 --bootstrap-server 127.0.0.1:1 --history out";

/// These write only after a download or a build. `core source` refuses every existing file, and
/// `core maven` writes below a folder that is named after the hash of its content.
const WRITE_AFTER_A_BUILD: [(&str, &str); 2] = [("source", "folder"), ("maven", "repository")];

/// The options and positional arguments whose paths are only read.
const READ: &str = "--baseline --class-path --command-config --config --core-patch --delays --general --known --library \
    --node-program --payload-file --producer.config file files first later one other run shards";

const OF_USER: &str = "<!doctype html>\n<title>My notes on kraftbed</title>\n";

/// A desk with the inputs of all rows.
fn desk(name: &str) -> Desk {
    let desk = Desk::new(name);
    let passes = r#""about": "One voter.", "version": 1, "voters": 1, "duration": "1s", "otherwise": "neutral",
        "workload": [{"clients": 1, "kind": "append", "rate": "20/s"}]"#;
    let restarts = format!(r#"{passes}, "steps": [{{"at": "600ms", "do": {{"kill": 0, "lasting": "100ms"}}}}]"#);
    desk.write("passes.json", format!("{{{passes}}}"));
    desk.write("restarts.json", format!("{{{restarts}}}"));
    desk.write("fails.json", format!(r#"{{{restarts}, "plant": "restarts_as_leader"}}"#));
    assert_eq!(call(&desk, "sweep passes.json --seeds 1 --out shard").code, 0);
    assert_eq!(call(&desk, "run fails.json").code, 1);
    fs::rename(desk.folder.join("sim-results/fails/1"), desk.folder.join("failed")).expect("a result");
    let released = Path::new(ROOT).join("tests/stored/fb8a05ca/junit");
    for (from, to) in [
        ("first/tests.json", "tests/first/tests.json"),
        ("second/tests.json", "tests/second/tests.json"),
        ("second/shop.FlakyTest.losesAnUpdate/6/run.json", "test/run.json"),
        ("second/shop.FlakyTest.losesAnUpdate/6/run.log", "test/run.log"),
    ] {
        desk.write(to, fs::read(released.join(from)).expect(from));
    }
    desk
}

fn call(desk: &Desk, line: &str) -> Answer {
    desk.call(&Vec::from_iter(line.split_whitespace()))
}

/// Removes the results of a row.
fn clean(desk: &Desk, row: &Row) {
    for file in row.files.iter().chain(&["out", "sim-results"]).map(|file| desk.folder.join(file)) {
        let _ = fs::remove_dir_all(&file).or_else(|_| fs::remove_file(&file));
    }
}

#[track_caller]
fn assert_refused(desk: &Desk, row: &Row, file: &str, content: &str) {
    clean(desk, row);
    desk.write(file, content);
    let answer = call(desk, row.line);
    let told = format!("`{}` with {file}: {}{}", row.line, answer.stdout, answer.stderr);
    assert!(answer.code != 0 && desk.read(file) == content, "{told}");
    // No work has begun, and the error names the place.
    let top = file.split('/').next().expect("a name");
    assert!(answer.stdout.is_empty() && answer.stderr.contains(top), "{told}");
    clean(desk, row);
}

#[test]
fn no_command_replaces_a_file_of_the_user() {
    let desk = desk("files of the user");
    for row in ROWS {
        row.files.iter().for_each(|file| assert_refused(&desk, row, file, OF_USER));
    }
}

#[test]
fn a_command_replaces_an_empty_file_and_its_own_but_none_of_another_purpose() {
    let desk = desk("files of kraftbed");
    let mut written = vec![("scenario", desk.read("fails.json")), ("verdict", desk.read("failed/verdict.json"))];
    for row in ROWS {
        let Whole(purpose) = row.trial else { continue };
        desk.write(row.files[0], "");
        for _ in 0..2 {
            let answer = call(&desk, row.line);
            assert!(answer.code < 2 && !answer.stderr.contains("cannot write"), "{}: {}", row.line, answer.stderr);
            assert_ne!(desk.read(row.files[0]), "", "{}", row.line);
        }
        if written.iter().all(|(other, _)| *other != purpose) {
            written.push((purpose, desk.read(row.files[0])));
        }
        clean(&desk, row);
    }
    for row in ROWS {
        let Whole(purpose) = row.trial else { continue };
        let others = written.iter().filter(|(other, _)| *other != purpose);
        others.for_each(|(_, content)| assert_refused(&desk, row, row.files[0], content));
    }
}

/// A shell may have opened a log for the output, with `>>`.
#[test]
fn standard_output_may_be_written_and_keeps_its_earlier_lines() {
    let desk = desk("standard output");
    for row in ROWS.iter().filter(|row| row.trial != Refusal && row.files == ["out"]) {
        desk.write("log", OF_USER);
        let log = File::options().append(true).open(desk.folder.join("log")).expect("a file");
        let line = row.line.replace(" out", " /dev/stdout");
        let ended = desk.command(&Vec::from_iter(line.split(' '))).stdout(log).output().expect("it starts");
        assert!(ended.status.success(), "{line}: {}", String::from_utf8_lossy(&ended.stderr));
        assert_eq!(call(&desk, row.line).code, 0);
        let (log, file) = (desk.read("log"), desk.read("out"));
        assert!(log.starts_with(OF_USER) && log.contains(&file[..30]), "{line}: {log}");
        clean(&desk, row);
    }
}

/// The completions of zsh name each option that takes a path.
#[test]
fn each_option_that_takes_a_path_has_a_row_or_only_reads() {
    let script = Desk::new("options with paths").call(&["completions", "zsh"]).printed;
    let pattern = |text| Regex::new(text).expect("a pattern");
    let command = pattern(r"^\s*\(([a-z-]+)\)$");
    let option = pattern(r"^'(?:\(.*?\))?\*?(--[\w.-]+)=\[(.*)\]::?(?:(?:FILE|FOLDER|DIR):\w+|.*:_files)' \\$");
    let positional = pattern(r"^'\*?::?(?:(folder|file|dir) -- .*|(\w+) -- .*:_files)' \\$");
    let (mut current, mut described, mut paths) = ("", BTreeSet::new(), BTreeSet::new());
    for line in script.lines() {
        let text = |found: Option<regex_lite::Match<'_>>| &line[found.expect("a group").range()];
        if let Some(found) = command.captures(line) {
            current = text(found.get(1));
        } else if let Some(found) = option.captures(line) {
            // An alias has the description of the option before it.
            paths.extend(described.insert((current, text(found.get(2)))).then(|| (current, text(found.get(1)))));
        } else if let Some(found) = positional.captures(line) {
            paths.insert((current, text(found.get(1).or(found.get(2)))));
        }
    }
    assert!(paths.contains(&("run", "--junit")) && paths.contains(&("ticket", "folder")), "{paths:?}");
    paths.retain(|path| !ROWS.iter().any(|row| row.option == *path) && !WRITE_AFTER_A_BUILD.contains(path));
    paths.retain(|(_, name)| !READ.split_whitespace().any(|read| read == *name));
    assert!(paths.is_empty(), "add a row to ROWS, or the name to READ: {paths:?}");
}

#[test]
fn an_input_stays_although_it_has_the_purpose_of_the_output() {
    let desk = desk("inputs");
    assert_eq!(call(&desk, "shrink failed --events-max 1").code, 0);
    assert!(call(&desk, "run failed/smaller.json").code < 2);
    desk.write("shard/sweep.earlier.json", desk.read("shard/sweep.json"));
    let perf_test = PERF_TEST.replace(" out", " failed/history.jsonl");
    for (line, input) in [
        ("shrink failed/smaller.json -o failed/smaller.json", "failed/smaller.json"),
        ("shrink failed -o sim-results/smaller/1/scenario.json", "sim-results/smaller/1/scenario.json"),
        ("shrink test -o test/run.json", "test/run.json"),
        ("merge shard -o shard", "shard/sweep.json"),
        ("merge tests/first tests/second -o tests/first", "tests/first/tests.json"),
        ("sweep passes.json --baseline shard/sweep.earlier.json -o shard", "shard/sweep.earlier.json"),
        (&perf_test, "failed/history.jsonl"),
    ] {
        let (before, answer) = (desk.read(input), call(&desk, line));
        assert!(answer.code != 0 && answer.stderr.contains(&format!("cannot write {input}")), "{}", answer.stderr);
        assert!(desk.read(input) == before, "{line}");
    }
}

#[test]
fn the_results_of_releases_are_replaced() {
    let desk = desk("results of releases");
    let released = |file: &str| fs::read(Path::new(ROOT).join("tests/stored").join(file)).expect(file);
    desk.write("old/sweep.json", released("fb8a05ca/kafka/sweep/sweep.json"));
    desk.write("old/tests.json", released("fb8a05ca/junit/first/tests.json"));
    for (line, file) in [
        ("sweep passes.json --seeds 1 -o old", "old/sweep.json"),
        ("merge tests/first tests/second -o old", "old/tests.json"),
    ] {
        let (before, answer) = (desk.read(file), call(&desk, line));
        assert!(desk.read(file) != before, "{line}: {}", answer.stderr);
    }
}

const PLANTED: &str = "restarts.json --plant restarts_as_leader";

#[test]
fn a_failed_run_is_replaced_only_by_the_same_failure_with_the_same_options() {
    let desk = desk("failed runs");
    assert_eq!(call(&desk, &format!("run {PLANTED}")).code, 1);
    let verdict = desk.read("sim-results/restarts/1/verdict.json");
    for (line, folder) in [
        ("run restarts.json".to_owned(), "1-2"),
        ("sweep restarts.json --seeds 1 --keep all".to_owned(), "1-2"),
        (format!("sweep {PLANTED} --seeds 1 --events-max 99999 --out other"), "1-2"),
        (format!("shrink {PLANTED} --events-max 1 --without wipe"), "1-3"),
        (format!("run {PLANTED}"), "1"),
    ] {
        let answer = call(&desk, &line);
        let printed = answer.stdout + &answer.stderr;
        let named = Regex::new(&format!(r"files?: sim-results/restarts/{folder}[/\s]")).expect("a pattern");
        assert!(named.is_match(&printed), "{line}: {printed}");
        assert_eq!(desk.read("sim-results/restarts/1/verdict.json"), verdict, "{line}");
    }
    let copy = desk.read("other/runs/restarts/1-2/verdict.json");
    fs::remove_dir_all(desk.folder.join("sim-results/restarts/1-2")).expect("a result");
    assert_eq!(call(&desk, &format!("sweep {PLANTED} --seeds 1 --strict --out other")).code, 1);
    assert_eq!(desk.read("other/runs/restarts/1-2/verdict.json"), copy, "the copy of a failed run stays, too");
    assert!(desk.read("other/index.html").contains("runs/restarts-2/1-2/report.html"));
}

#[test]
fn a_run_leaves_the_files_of_the_user_in_its_folder() {
    let desk = desk("folders of runs");
    desk.write("sim-results/passes/1/summary.txt", OF_USER);
    assert!(call(&desk, "run passes.json").stdout.contains("files: sim-results/passes/1-2 "));
    desk.write("sim-results/passes/1-2/notes.txt", OF_USER);
    desk.write("sim-results/passes/1-2/smaller.json", OF_USER);
    assert!(call(&desk, "run passes.json --without wipe").stdout.contains("files: sim-results/passes/1-2 "));
    for file in ["1/summary.txt", "1-2/notes.txt", "1-2/smaller.json"] {
        assert_eq!(desk.read(&format!("sim-results/passes/{file}")), OF_USER);
    }
}
