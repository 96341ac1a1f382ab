//! `check` and `report` on histories of Jepsen's Kafka workload.
#![expect(clippy::disallowed_methods, reason = "reads and writes a golden file")]

use std::fs;
use std::path::{Path, PathBuf};

use crate::program::{Desk, ROOT};

fn folder() -> PathBuf {
    Path::new(ROOT).join("tests/histories/kafka")
}

fn fixture(name: &str) -> String {
    fs::read_to_string(folder().join(name)).expect("a history")
}

#[test]
fn every_example_has_its_verdict() {
    let desk = Desk::new("kafka_histories/examples");
    let names = fs::read_dir(folder()).expect("a folder").map(|entry| entry.expect("an entry").file_name());
    let mut names = Vec::from_iter(names.filter_map(|name| name.into_string().ok()).filter(|name| name != VERDICTS));
    names.sort();
    let mut text = String::new();
    for name in &names {
        desk.write(name, fixture(name));
        let answer = desk.call(&["check", name]);
        let lines = Vec::from_iter(answer.stdout.lines());
        let (verdict, _) = lines[0].split_once(" (kafka, ").unwrap_or_else(|| panic!("{name}: {}", answer.stdout));
        text += &format!("{verdict}; exit code {}\n", answer.code);
        text.extend(lines[1..lines.len() - 1].iter().map(|line| format!("{line}\n")));
    }
    if std::env::var_os("UPDATE_GOLDENFILES").is_some() {
        fs::write(folder().join(VERDICTS), &text).expect("the verdicts are written");
    }
    assert_eq!(text, fixture(VERDICTS), "UPDATE_GOLDENFILES=1 writes {VERDICTS} anew");
}

#[test]
fn json_and_the_page_have_the_operations_of_the_anomaly() {
    let desk = Desk::new("kafka_histories/page");
    desk.write("lost.edn", fixture("lost_record.edn"));
    let told = desk.json(&["check", "lost.edn"], 1)["histories"][0].take();
    assert_eq!([&told["model"], &told["kind"], &told["verdict"]], ["kafka", "lost_record", "not_linearizable"]);
    assert_eq!(told["core"][1]["value"], serde_json::json!([["poll", { "1": [[1, 2]] }]]));
    assert_eq!(desk.call(&["report", "lost.edn"]).code, 0);
    let page = desk.read("lost.edn.html");
    assert!(page.contains("Lost record: value 1") && page.contains(r#""conflict":[[0,""],[2,""]]"#));
}

#[test]
fn a_consumer_moves_only_where_the_history_says_so() {
    let desk = Desk::new("kafka_histories/moves");
    for (from, to, kind) in [
        (":seek-to-beginning? true", ":seek-to-beginning? false", "poll_goes_back"),
        (":keys [1]", ":keys [2]", "poll_goes_back"),
        (":subscribe", ":assign", "poll_goes_back"),
        (":fail, :process 2", ":ok, :process 2", "poll_goes_back"),
        ("[[2 3] [6 5]]", "[[6 5]]", "poll_skips"),
        ("[[0 1] [1 2] [2 3] [6 5]]", "[[1 2] [2 3] [6 5]]", "poll_skips"),
    ] {
        desk.write("history.edn", fixture("legal.edn").replace(from, to));
        assert_eq!(desk.json(&["check", "history.edn"], 1)["histories"][0]["kind"], kind, "{to}");
    }
}

/// A case has the type, the process and the steps of each event.
#[test]
fn only_a_poll_by_another_transaction_proves_a_commit() {
    let desk = Desk::new("kafka_histories/transactions");
    let (two_sends, poll) = ("invoke 0 [:send 1 1] [:send 1 2]", "invoke 9 [:poll]");
    let (unknown, with_offsets) = ("info 0 [:send 1 1] [:send 1 2]", "info 0 [:send 1 [0 1]] [:send 1 [1 2]]");
    let (other_send, at_offset_1) = ("invoke 1 [:send 1 3]", "ok 1 [:send 1 [1 3]]");
    let crossed = ["invoke 1 [:send 1 3] [:send 1 4]", "ok 1 [:send 1 [1 3]] [:send 1 [2 4]]"];
    for (events, code, words) in [
        (&["invoke 0 [:send 1 1] [:poll]", "ok 0 [:send 1 [0 1]] [:poll {1 [[0 1]]}]"][..], 1, "had sent itself"),
        (&[two_sends, unknown, poll, "ok 9 [:poll {1 [[0 1] [1 2]]}]"], 0, "no anomaly"),
        (&[two_sends, unknown, poll, "ok 9 [:poll {1 [[0 2] [1 1]]}]"], 1, "REORDERED"),
        (&[two_sends, poll, "ok 9 [:poll {1 [[0 2] [1 1]]}]"], 1, "REORDERED"),
        (&[two_sends, with_offsets, other_send, at_offset_1, poll, "ok 9 [:poll {1 [[1 3]]}]"], 0, "no anomaly"),
        (&[two_sends, with_offsets, other_send, at_offset_1, poll, "ok 9 [:poll {1 [[0 1]]}]"], 1, "TWO RECORDS"),
        (&[poll, "ok 9 [:poll {1 [[1 3]]}]", other_send, at_offset_1], 1, "by then"),
        (&[other_send, "fail 1 [:send 1 [1 3]]", poll, "fail 9 [:poll {1 [[1 3]]}]"], 1, "ABORTED READ"),
        (&[two_sends, crossed[0], crossed[1], "ok 0 [:send 1 [0 1]] [:send 1 [3 2]]"], 3, "no poll has reached"),
    ] {
        let line = |event: &&str| {
            let [kind, process, steps] = Vec::from_iter(event.splitn(3, ' '))[..] else { panic!("{event}") };
            format!("{{:type :{kind}, :process {process}, :f :txn, :value [{steps}]}}\n")
        };
        desk.write("history.edn", String::from_iter(events.iter().map(line)));
        let answer = desk.call(&["check", "history.edn"]);
        assert!(answer.code == code && answer.stdout.contains(words), "{events:?}: {}", answer.printed);
    }
}

#[test]
fn a_new_assignment_excuses_no_order_of_sends() {
    let desk = Desk::new("kafka_histories/assignment");
    let mut lines = Vec::from_iter(fixture("reordered_records.edn").lines().map(str::to_owned));
    let assign = |kind| format!("{{:time 2500000, :type :{kind}, :process 0, :f :assign, :value [2]}}");
    lines.splice(2..2, ["invoke", "ok"].map(assign));
    desk.write("history.edn", lines.join("\n"));
    assert_eq!(desk.json(&["check", "history.edn"], 1)["histories"][0]["kind"], "reordered_records");
}

#[test]
fn a_poll_without_its_result_leaves_only_missing_records_undecided() {
    let desk = Desk::new("kafka_histories/blank");
    let poll = ["invoke", "ok"].map(|kind| format!("{{:type :{kind}, :process 9, :f :poll, :value [[:poll]]}}\n"));
    for (name, code) in [("lost_record.edn", 3), ("unpolled.edn", 3), ("duplicated_record.edn", 1), ("legal.edn", 0)] {
        desk.write(name, fixture(name) + &poll.concat());
        let answer = desk.call(&["check", name]);
        assert_eq!((answer.code, answer.stdout.contains("history.txt")), (code, code == 3), "{}", answer.stdout);
    }
}

#[test]
fn a_mistake_has_one_error_with_its_place() {
    let desk = Desk::new("kafka_histories/mistakes");
    for (from, to, words) in [
        ("[:send 1 [0 1]]", "[:send 1 [x 1]]", ":2:"),
        ("[:send 1 [0 1]]", "[:send 1 [0 7]]", "other sends than its :invoke in line 1"),
        ("[:send 1 2]", "[:send 1 1]", "value 1 is sent to key 1 again"),
        ("[:send 1 2]", "[:append 1 2]", ":send or :poll"),
        ("[:send 1 2]", "[:send 1]", "a number, a text or a keyword"),
        (":invoke, :process 1", ":invoke, :process 2", "without its :invoke"),
        (":f :poll", ":f :read", ":txn, :assign"),
        ("[[1 2]]}]]}", "[[1 2]]", "the end of the file"),
    ] {
        desk.write("history.edn", fixture("lost_record.edn").replace(from, to));
        let answer = desk.call(&["check", "history.edn"]);
        assert_eq!((answer.code, answer.stderr.lines().count()), (2, 1), "{to}: {}", answer.stderr);
        assert!(answer.stderr.contains(words), "{to}: {}", answer.stderr);
    }
}

const VERDICTS: &str = "verdicts.txt";
