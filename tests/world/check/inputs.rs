//! The clock of a history, folders in the place of files, and a slow pipe.

use std::fs;
use std::io::{BufRead, BufReader};
use std::process::Stdio;

use super::fixture;
use crate::program::Desk;

/// A stale read that returns at the time 6.
const STALE: &str = r#"{"client":1,"invoked":1,"returned":2,"f":"put","key":"x","value":1,"outcome":"ok"}
{"client":2,"invoked":5,"returned":6,"f":"get","key":"x","value":null,"outcome":"ok"}
"#;

fn header(clock: &str) -> String {
    format!("{{\"clock\":{clock},\"kraftbed_history\":1}}\n")
}

/// The time at which the read returns, and the notes.
fn read(desk: &Desk, text: &str) -> (Option<u64>, String) {
    desk.write("h", text);
    let verdict = desk.json(&["check", "h"], 1)["histories"][0].take();
    (verdict["core"][1]["returned"].as_u64(), verdict["notes"].to_string())
}

#[test]
fn the_unit_of_the_clock_is_followed_in_any_usual_spelling() {
    let desk = Desk::new("check-clock");
    for (unit, names) in [
        (1, &["nanoseconds", "ns", "System.nanoTime"][..]),
        (1_000, &["microseconds", "us", "µs", "Micros", "usec"]),
        (1_000_000, &["milliseconds", "MS", "millis", "unix_ms", "milliseconds since the epoch"]),
        (1_000_000_000, &["seconds", "s", "sec", "Second"]),
    ] {
        for name in names {
            assert_eq!(read(&desk, &(header(&format!("\"{name}\"")) + STALE)), (Some(6 * unit), "[]".into()), "{name}");
        }
    }
    let seconds = header("\"s\"");
    assert_eq!(read(&desk, &format!("{STALE}{seconds}")).0, Some(6_000_000_000), "sorted lines end with the header");
    assert_eq!(read(&desk, &(seconds + &STALE.replace(":6,", ":6.25,"))).0, Some(6_250_000_000));
    assert!(desk.call(&["check", "h"]).stdout.contains("At 6.25s, client 2 read nil"));
}

#[test]
fn a_clock_that_cannot_be_followed_gets_a_note() {
    let desk = Desk::new("check-other-clock");
    for clock in ["\"lamport\"", "\"10ms\"", "\"\"", "1000", "null", "{\"unit\":\"ms\"}"] {
        let (returned, notes) = read(&desk, &(header(clock) + STALE));
        assert!(returned == Some(6) && notes.contains("1:10: this clock is not one of seconds, "), "{clock}: {notes}");
    }
    let (returned, notes) = read(&desk, &(header("\"s\"") + &STALE.replace(":6,", ":1800000000000,")));
    assert!(returned == Some(1_800_000_000_000) && notes.contains("beyond 584 years"), "{notes}");
    let (_, notes) = read(&desk, &(header("\"ms\"").replace("clock", "unit") + STALE));
    assert!(notes.contains("passed over the key unit of the header"), "{notes}");
}

#[test]
fn the_folder_of_a_jepsen_test_stands_for_its_history() {
    let desk = Desk::new("check-folders");
    let put = |file: &str, example: &str| {
        let file = desk.folder.join(file);
        fs::create_dir_all(file.parent().expect("a folder")).expect("a folder");
        fs::copy(fixture(example), file).expect("a copy");
    };
    let checked = |folder: &str| desk.call(&["check", folder]).stdout;
    put("store/etcd/1/jepsen.log", "etcd.log");
    assert!(checked("store/etcd/1").starts_with("store/etcd/1/jepsen.log: "));
    put("store/etcd/1/history.edn", "stale_read.edn");
    assert!(checked("store/etcd/1/").starts_with("store/etcd/1/history.edn: NOT linearizable"));
    assert_eq!(desk.call(&["report", "store/etcd/1"]).stdout, "store/etcd/1/history.edn.html\n");
    let refused = desk.call(&["check", "store"]);
    assert!(refused.code == 2 && refused.stderr.contains("; store/etcd/1 has one"), "{}", refused.stderr);

    // Maelstrom's history.edn lacks the results of the last polls.
    put("maelstrom/history.txt", "kafka/maelstrom.txt");
    put("maelstrom/history.edn", "kafka/legal.edn");
    assert!(checked("maelstrom").starts_with("maelstrom/history.edn: "));
    let poll = ["invoke", "ok"].map(|kind| format!("{{:type :{kind}, :process 77, :f :poll, :value [[:poll]]}}\n"));
    desk.write("maelstrom/history.edn", desk.read("maelstrom/history.edn") + &poll.concat());
    assert!(checked("maelstrom").starts_with("maelstrom/history.txt: POLL SKIPS"), "{}", checked("maelstrom"));
}

/// The input stays open, so the check lasts until it has shown its progress.
#[test]
fn a_long_check_shows_progress_in_a_pipe() {
    let desk = Desk::new("check-progress");
    let jobs = [&["check", "-"][..], &["report", "-", "-o", "page.html"]].map(|words| {
        let mut command = desk.command(&[words, &["--time-limit", "30s"]].concat());
        command.stdin(Stdio::piped()).stdout(Stdio::null()).stderr(Stdio::piped()).spawn().expect("the program starts")
    });
    for mut job in jobs {
        let mut line = String::new();
        BufReader::new(job.stderr.take().expect("a pipe")).read_line(&mut line).expect("text");
        job.wait().expect("the program ends with its input");
        assert!(line.contains("] checking -"), "{line}");
    }
}

#[test]
fn the_explanation_comes_first_and_one_note_lists_the_ignored_fields() {
    let desk = Desk::new("check-fields");
    let events = ["invoke :f :write :value 1", "ok :f :write :value 1", "invoke :f :read", "ok :f :read :value 2"];
    desk.write("h", events.map(|event| format!("{{:process 0 :zone 1 :type :{event} :term 2}}\n")).concat());
    let stdout = desk.call(&["check", "h"]).stdout;
    assert!(stdout.lines().nth(1).is_some_and(|line| line.starts_with("  invented value: ")), "{stdout}");
    let notes = Vec::from_iter(stdout.lines().filter(|line| line.contains("note:")));
    assert_eq!(notes, ["  note: h:1:13: ignored the fields zone, term"]);
}

#[test]
fn an_error_of_a_missing_key_says_that_the_key_had_no_value() {
    let desk = Desk::new("check-missing-key");
    let write = "{:process 0 :type :invoke :f :write :value [0 1]}\n{:process 0 :type :ok :f :write :value [0 1]}\n";
    let read = "{:process 0 :type :invoke :f :read :value [0 nil]}\n{:process 0 :type :ok :f :read :value [0 1]}\n";
    for (asked, error) in [
        (":read :value [0 nil]", r#"[:key-does-not-exist "no such key"]"#),
        (":cas :value [0 [1 2]]", ":not-found"),
        (":read :value [0 nil]", r#"[20 "no such key"]"#),
        (":delete :value [0 nil]", ":no-node"),
    ] {
        let failed =
            format!("{{:process 1 :type :invoke :f {asked}}}\n{{:process 1 :type :fail :f {asked} :error {error}}}\n");
        desk.write("late", [write, read, &failed].concat());
        desk.write("early", [&failed, write, read].concat());
        let codes = |flags: &[&str]| ["late", "early"].map(|file| desk.call(&[&["check", file], flags].concat()).code);
        assert_eq!([codes(&[]), codes(&["--nil-read", "observes"])], [[1, 0]; 2], "{error}");
        assert_eq!(codes(&["--nil-read", "silent"]), [0, 0], "{error}");
    }
}

#[test]
fn the_quotes_of_an_appended_text_are_no_second_spelling() {
    let desk = Desk::new("check-quotes");
    let line = |f: &str, at: u32| {
        format!(r#"{{"client":1,"invoked":{at},"returned":{at},"f":"{f}","value":"12,","outcome":"ok"}}"#)
    };
    desk.write("h", line("append", 1) + "\n" + &line("get", 2));
    assert_eq!(desk.json(&["check", "h"], 0)["histories"][0]["notes"], serde_json::json!([]));
}
