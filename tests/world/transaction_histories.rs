//! `check` on histories of Jepsen's workloads `list-append` and `rw-register`.
#![expect(clippy::disallowed_methods, reason = "reads and writes a golden file")]

use std::fs;
use std::path::{Path, PathBuf};

use serde_json::json;

use crate::program::{Desk, ROOT};

fn folder() -> PathBuf {
    Path::new(ROOT).join("tests/histories/transactions")
}

fn fixture(name: &str) -> String {
    fs::read_to_string(folder().join(name)).expect("a history")
}

/// Transactions that run one after the other, each on a client of its own.
fn in_sequence(transactions: &[&str]) -> String {
    let event = |process, kind, steps| format!("{{:process {process} :type :{kind} :f :txn :value {steps}}}\n");
    let events = transactions.iter().zip(0..).map(|(steps, n)| event(n, "invoke", steps) + &event(n, "ok", steps));
    events.collect()
}

#[test]
fn every_example_has_its_verdict() {
    let desk = Desk::new("transaction_histories/examples");
    let names = fs::read_dir(folder()).expect("a folder").map(|entry| entry.expect("an entry").file_name());
    let mut names = Vec::from_iter(names.filter_map(|name| name.into_string().ok()).filter(|name| name != VERDICTS));
    names.sort();
    let mut text = String::new();
    for name in &names {
        desk.write(name, fixture(name));
        let answer = desk.call(&["check", name]);
        let lines = Vec::from_iter(answer.stdout.lines());
        let (verdict, _) = answer.stdout.split_once(" (").unwrap_or_else(|| panic!("{name}: {}", answer.stderr));
        text += &format!("{verdict}; exit code {}\n", answer.code);
        text.extend(lines[1..lines.len() - 1].iter().map(|line| format!("{line}\n")));
    }
    if std::env::var_os("UPDATE_GOLDENFILES").is_some() {
        fs::write(folder().join(VERDICTS), &text).expect("the verdicts are written");
    }
    assert_eq!(text, fixture(VERDICTS), "UPDATE_GOLDENFILES=1 writes {VERDICTS} anew");
}

#[test]
fn an_anomaly_breaks_its_level_and_all_stronger_ones() {
    let desk = Desk::new("transaction_histories/levels");
    let levels = ["read-uncommitted", "read-committed", "snapshot-isolation", "serializable", "strict-serializable"];
    let examples = ["g0.edn", "g1a.edn", "long_fork.edn", "write_skew.edn", "stale_read.edn", "legal.edn"];
    for (weakest, name) in examples.into_iter().enumerate() {
        desk.write(name, fixture(name));
        for (place, level) in levels.into_iter().enumerate() {
            let answer = desk.json(&["check", "--promise", level, name], i32::from(place >= weakest));
            assert_eq!(answer["histories"][0]["ruled_out"], json!(levels[weakest..]), "{name} {level}");
        }
    }
}

#[test]
fn a_register_may_have_an_initial_value_and_any_keys_and_values() {
    let desk = Desk::new("transaction_histories/values");
    desk.write("zero.edn", in_sequence(&["[[:r 1 0] [:w 1 5]]", "[[:r 1 5] [:r 2 0]]"]));
    assert_eq!(desk.json(&["check", "zero.edn"], 1)["histories"][0]["kind"], "garbage-read");
    assert_eq!(desk.call(&["check", "--initial", "0", "zero.edn"]).code, 0);
    desk.write("pairs.edn", in_sequence(&["[[:w [:a 1] [1 2]]]", "[[:w [:a 1] {:b 3}]]", "[[:r [:a 1] [1 2]]]"]));
    let answer = desk.call(&["check", "pairs.edn"]);
    let sentence = "T5 read key [:a 1] as [1 2], and the {:b 3} that T3 wrote must be newer";
    assert!(answer.stdout.contains(sentence), "{}", answer.stdout);
}

#[test]
fn a_history_without_reads_does_not_pass() {
    let desk = Desk::new("transaction_histories/blind");
    desk.write("history.edn", in_sequence(&["[[:append 1 1]]", "[[:append 1 2]]"]));
    let answer = desk.call(&["check", "history.edn"]);
    assert!(answer.code != 0 && answer.stdout.contains("nothing to check"), "{}", answer.stdout);
}

#[test]
fn a_mistake_in_the_file_gets_one_error() {
    let desk = Desk::new("transaction_histories/mistakes");
    let after_append = |steps| in_sequence(&["[[:append 1 1]]", steps]);
    for (history, words) in [
        (after_append("[[:append 1 1]]"), "a second write of 1 to key 1, after the one in line 1"),
        (after_append("[[:w 1 2]]"), "either appends or writes to one key"),
        (after_append("[[:r 1 1]]"), "a vector or nil"),
        (after_append("[[:append 1 nil]]"), "a value to write"),
        (after_append("[[:cas 1 2]]"), "a step [:r key value]"),
        (after_append("[[:r 1]]"), "a step [:r key value]"),
        (after_append("7"), "a transaction such as"),
        (after_append("[[:r 2 nil]]").replacen("[:r 2", "[:r 3", 1), "the steps of the invocation"),
    ] {
        desk.write("history.edn", &history);
        let answer = desk.call(&["check", "history.edn"]);
        assert_eq!((answer.code, answer.stderr.lines().count()), (2, 1), "{history}{}", answer.stderr);
        assert!(answer.stderr.contains(words), "{history}{}", answer.stderr);
    }
}

const VERDICTS: &str = "verdicts.txt";
