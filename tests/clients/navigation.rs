//! A reader finds lines, keys, outages, states and runs on the pages, in a browser. `navigation.js` has the expectations.

use std::fs;
use std::path::Path;

use libtest_mimic::Failed;

use crate::browser::{Test, desk, run_driver};
use crate::tested;

/// Each test starts one browser.
pub fn tests() -> Vec<Test> {
    vec![
        ("page_selects_the_operation_of_each_line_of_a_file", lines),
        ("page_keeps_violation_order_and_window_on_one_key", keys),
        ("page_marks_a_wrong_answer_only_while_it_is_in_sight", mark),
        ("page_draws_every_concurrent_operation_to_its_end", depths),
        ("page_shows_the_failed_operations_of_an_outage", outage),
        ("page_expands_a_long_state", states),
        ("page_plots_a_steady_rate_to_the_end", rate),
        ("page_of_a_sweep_leads_to_a_failed_run_and_back", sweep),
    ]
}

/// Histories in several formats, with and without times. Each has operations that a check leaves out, or lines without any.
fn lines() -> Result<(), Failed> {
    let events = [
        (1, "invoke", "write", "1"),
        (2, "invoke", "write", "2"),
        (1, "ok", "write", "1"),
        (2, "info", "write", "2"),
        (3, "invoke", "write", "3"),
        (4, "invoke", "read", "nil"),
        (3, "fail", "write", "3"),
        (4, "info", "read", "nil"),
        (5, "invoke", "read", "nil"),
        (5, "ok", "read", "7"),
    ];
    let timed = events.iter().zip(1..).map(|(&(process, kind, f, value), at)| event(process, kind, (f, value), at));
    let timed = "; The history begins here.\n".to_owned() + &String::from_iter(timed);
    let logged = events.map(|(process, kind, f, value)| format!("{process} :{kind} :{f} {value}\n")).concat();
    let unsorted = [interval(1, (5, 6), "put", "a", "1"), "\n".to_owned(), interval(2, (1, 2), "put", "b", "1")];
    let unsorted = unsorted.concat() + &interval(3, (3, 4), "put", "a", "2").replace("\"ok\"", "\"failed\"");
    // More clients than lanes, and each of them waits to the end.
    let crowd = String::from_iter((0..130).map(|client| event(client, "invoke", ("write", "1"), client)));
    let broadcast = [
        event(1, "invoke", ("broadcast", "1"), 1),
        event(1, "ok", ("broadcast", "1"), 2),
        event(2, "invoke", ("read", "nil"), 3),
        event(2, "ok", ("read", "[1]"), 4),
    ];
    let (kafka, log) = (include_str!("../histories/kafka/lost_record.edn"), include_str!("../histories/log.jsonl"));
    let others = [("broadcast", &*broadcast.concat()), ("kafka", kafka), ("log", log)];
    let files = [("timed", &*timed), ("logged", &logged), ("unsorted", &unsorted), ("crowd", &crowd)];
    read_histories("lines", &[&files[..], &others].concat())
}

/// The keys `a` and `c` are violated, and `b` is sound. Each has its own part of the time.
fn keys() -> Result<(), Failed> {
    let mut history = String::new();
    for (key, begin, seen) in [("a", 0, "1"), ("b", 100, "40"), ("c", 200, "1")] {
        let put = |value: u64| interval(1, (begin + 2 * value, begin + 2 * value + 1), "put", key, &value.to_string());
        history.extend((1..=40).map(put));
        history += &interval(2, (begin + 90, begin + 91), "get", key, seen);
    }
    read_histories("keys", &[("keys", &history)])
}

/// A stale read in the lines 125 and 126, with many writes on both sides.
fn mark() -> Result<(), Failed> {
    let write = |value: u32| format!("1 :invoke :write {value}\n1 :ok :write {value}\n");
    let history =
        [write(1), write(2).repeat(61), "1 :invoke :read nil\n1 :ok :read 1\n".to_owned(), write(3).repeat(60)];
    read_histories("mark", &[("mark", &history.concat())])
}

/// Each producer of the run has five appends under way in an outage. The client of the history has 300 writes under way.
fn depths() -> Result<(), Failed> {
    let desk = desk("browser-navigation-depths")?;
    let writes = (0..300).map(|number| interval(1, (number, 1_000 + number), "put", "a", "1"));
    make_page(&desk, "deep", &String::from_iter(writes))?;
    let scenario = r#"{ "about": "The leader is killed.", "version": 1, "voters": 3, "duration": "10s",
        "workload": [{ "clients": 2, "kind": "producer", "rate": "20/s" }],
        "steps": [{ "at": ["5s", "6s"], "when": { "leader": "agreed" }, "do": { "kill": "leader" } }] }"#;
    fs::write(desk.join("kill.json"), scenario)?;
    call(&desk, &["run", "kill.json"], 0)?;
    call(&desk, &["report", "sim-results/kill/1", "-o", "run.html"], 0)?;
    run_driver("navigation.js", "depths", &desk, &desk)
}

/// From 4 s to 7 s, 20 writes and 10 reads fail.
fn outage() -> Result<(), Failed> {
    let operation = |number: u64| {
        let outcome = if (40..70).contains(&number) { "fail" } else { "ok" };
        let (f, key) = (if number.is_multiple_of(3) { "read" } else { "write" }, number % 2);
        let (asked, told) = (format!("[{key} {}]", if f == "read" { "nil" } else { "1" }), format!("[{key} 1]"));
        let told = if outcome == "ok" { &told } else { &asked };
        event(key, "invoke", (f, &asked), number * 100) + &event(key, outcome, (f, told), number * 100 + 50)
    };
    read_histories("outage", &[("outage", &String::from_iter((1..100).map(operation)))])
}

/// The last answer of each history is wrong, and the state before it is long.
fn states() -> Result<(), Failed> {
    let in_turn = |operations: Vec<(&str, String)>| {
        let line = |((f, value), at): ((&str, String), u64)| interval(1, (2 * at, 2 * at + 1), f, "k", &value);
        String::from_iter(operations.into_iter().zip(0..).map(line))
    };
    let thirty = |f| Vec::from_iter((1..=30).rev().map(|element| (f, element.to_string())));
    let set = [thirty("add"), vec![("remove", "12".to_owned()), ("read", "[1]".to_owned())]];
    let queue = [thirty("enqueue"), vec![("dequeue", "30".to_owned()), ("dequeue", "5".to_owned())]];
    let mut text = Vec::from_iter((10..40).map(|number| ("append", format!("\"x{number}\""))));
    text.push(("get", "\"x10\"".to_owned()));
    read_histories(
        "states",
        &[("set", &in_turn(set.concat())), ("queue", &in_turn(queue.concat())), ("text", &in_turn(text))],
    )
}

/// A hundred writes a second. The rest after the last whole step of the plot is about a third of a step, or a hundredth.
fn rate() -> Result<(), Failed> {
    let steady =
        |count: u64| String::from_iter((0..count).map(|at| interval(1, (at * 10, at * 10 + 1), "put", "a", "1")));
    read_histories("rate", &[("third", &steady(604)), ("hundredth", &steady(601))])
}

/// The plant fails each run of three voters. The runs of a single voter pass, and have figures of availability.
fn sweep() -> Result<(), Failed> {
    let desk = desk("browser-navigation-sweep")?;
    let alone = r#"{ "about": "No faults.", "version": 1, "voters": 1, "duration": "2s",
        "workload": [{ "clients": 1, "kind": "producer", "rate": "10/s" }] }"#;
    fs::write(desk.join("alone.json"), alone)?;
    let flags = ["--seeds", "4", "--plant", "acks_when_flushed", "--out", "swept"];
    call(&desk, &[&["sweep", "leader_killed", "alone.json"][..], &flags].concat(), 1)?;
    run_driver("navigation.js", "sweep", &desk, &desk)
}

fn event(process: u64, kind: &str, (f, value): (&str, &str), time_ms: u64) -> String {
    format!("{{:process {process}, :type :{kind}, :f :{f}, :value {value}, :time {}}}\n", time_ms * 1_000_000)
}

fn interval(client: u64, (invoked_ms, returned_ms): (u64, u64), f: &str, key: &str, value: &str) -> String {
    let times = format!(r#""invoked":{},"returned":{}"#, invoked_ms * 1_000_000, returned_ms * 1_000_000);
    format!(r#"{{"client":{client},{times},"f":"{f}","key":"{key}","value":{value},"outcome":"ok"}}"#) + "\n"
}

fn read_histories(what: &str, histories: &[(&str, &str)]) -> Result<(), Failed> {
    let desk = desk(&format!("browser-navigation-{what}"))?;
    histories.iter().try_for_each(|(name, history)| make_page(&desk, name, history))?;
    run_driver("navigation.js", what, &desk, &desk)
}

fn make_page(desk: &Path, name: &str, history: &str) -> Result<(), Failed> {
    fs::write(desk.join(name), history)?;
    call(desk, &["report", name], 0)
}

fn call(desk: &Path, words: &[&str], code: i32) -> Result<(), Failed> {
    let output = tested::command().args(words).current_dir(desk).output()?;
    match output.status.code() == Some(code) {
        true => Ok(()),
        false => Err(format!("{words:?}: {}: {}", output.status, String::from_utf8_lossy(&output.stderr)).into()),
    }
}
