//! `check` and `report` on histories that promise less than linearizability.
#![expect(clippy::disallowed_methods, reason = "reads histories, and writes a golden file")]

use std::fs;
use std::path::{Path, PathBuf};

use crate::corpus::{self, Corpus};
use crate::program::{Desk, ROOT};

fn folder() -> PathBuf {
    Path::new(ROOT).join("tests/histories/promises")
}

fn fixture(name: &str) -> String {
    fs::read_to_string(folder().join(name)).expect("a history")
}

#[test]
fn every_example_is_recognised_and_has_its_verdict() {
    let desk = Desk::new("promises/examples");
    let names = fs::read_dir(folder()).expect("a folder").map(|entry| entry.expect("an entry").file_name());
    let mut names = Vec::from_iter(names.filter_map(|name| name.into_string().ok()).filter(|name| name != VERDICTS));
    names.sort();
    let mut text = String::new();
    for name in &names {
        desk.write(name, fixture(name));
        let answer = desk.call(&["check", name]);
        let lines = Vec::from_iter(answer.stdout.lines());
        let (verdict, _) = lines[0].split_once(", ").unwrap_or_else(|| panic!("{name}: {}", answer.stdout));
        text += &format!("{verdict}); exit code {}\n", answer.code);
        text.extend(lines[1..lines.len() - 1].iter().map(|line| format!("{line}\n")));
    }
    if std::env::var_os("UPDATE_GOLDENFILES").is_some() {
        fs::write(folder().join(VERDICTS), &text).expect("the verdicts are written");
    }
    assert_eq!(text, fixture(VERDICTS), "UPDATE_GOLDENFILES=1 writes {VERDICTS} anew");
}

#[test]
fn only_a_flag_weakens_the_promise_of_a_history_that_a_model_reads() {
    let desk = Desk::new("promises/flag");
    desk.write("set.edn", fixture("stale_broadcast.edn").replace(":broadcast", ":add"));
    assert_eq!(desk.json(&["check", "set.edn"], 1)["histories"][0]["model"], "set");
    let weaker = desk.json(&["check", "set.edn", "--promise", "eventual-set"], 0);
    assert_eq!(weaker["histories"][0]["promise"], "eventual-set");
    let other = desk.call(&["check", "set.edn", "--promise", "unique-ids"]);
    assert!(other.code == 2 && other.stderr.contains("set.edn:1:1: "), "{}", other.stderr);
}

#[test]
fn json_and_the_page_have_each_kind_of_anomaly() {
    let desk = Desk::new("promises/page");
    desk.write("lost.edn", fixture("lost_broadcast.edn"));
    let told = desk.json(&["check", "lost.edn"], 1)["histories"][0].take();
    assert_eq!([&told["anomalies"][0]["kind"], &told["anomalies"][1]["kind"]], ["lost_element", "invented_element"]);
    assert_eq!(told["core"][1]["value"], serde_json::json!([2, 7]));
    assert_eq!(desk.call(&["report", "lost.edn"]).code, 0);
    let page = desk.read("lost.edn.html");
    for part in ["Lost element: in line 2", "Invented element: in line 8", r#""conflict":[[0,""],[3,""]]"#] {
        assert!(page.contains(part), "{part}");
    }
}

#[test]
fn a_total_that_all_reads_agree_on_can_be_wrong() {
    let desk = Desk::new("promises/total");
    desk.write("bank.json", fixture("lost_money.json").replace("60", "55"));
    assert_eq!(desk.call(&["check", "bank.json"]).code, 0);
    assert_eq!(desk.json(&["check", "bank.json", "--initial", "100"], 1)["histories"][0]["kind"], "lost_money");
}

/// The folder is no part of the repository. The name of each file has the verdict of its workload's own checker.
#[test]
fn public_histories_have_their_known_verdicts() {
    let Some(Corpus::Named(folder) | Corpus::Beside(folder)) = corpus::with("jepsen-workloads") else { return };
    let entries = fs::read_dir(folder.join("jepsen-workloads")).expect("a folder of histories");
    let files = Vec::from_iter(entries.map(|entry| entry.expect("an entry").path()));
    assert!(files.len() > 1, "{} has no history of a workload", folder.display());
    let desk = Desk::new("promises/public");
    for path in files {
        let name = path.file_name().and_then(|name| name.to_str()).expect("a name");
        let (flags, code): (&[&str], _) = match name.split('.').next().expect("a stem") {
            "README" => continue,
            // It has one read, which a register can have, too.
            "bank-valid-2" => (&["--promise", "bank-total", "--initial", "30"], 0),
            // Its reads have elements twice. Jepsen's checker counts an element as duplicated if it occurs less than once.
            "broadcast-valid-4" => (&[], 1),
            // It has no read.
            "counter-valid-1" => (&["--promise", "counter"], 4),
            // Line 4 reads 3, and the only write is that of 2.
            "rw-register-valid-1" => (&[], 1),
            stem if stem.starts_with("txn-rw-register") => (&["--promise", "read-uncommitted"], 0),
            stem => (&[], i32::from(stem.contains("invalid"))),
        };
        let answer = desk.call(&[&["check", path.to_str().expect("a path")], flags].concat());
        assert_eq!(answer.code, code, "{name}: {}{}", answer.stdout, answer.stderr);
    }
}

const VERDICTS: &str = "verdicts.txt";
