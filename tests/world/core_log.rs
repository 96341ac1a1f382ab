//! The log lines of another core: where they are shown, and that they change nothing else.

use std::task::Poll;

use kraftbed::internal::adapters::compare;
use kraftbed::internal::sim::{Core, Cores, Finished, Rule, RunOptions, run_with};
use kraftbed::internal::trace::Trace;
use kraftbed::outcome::Verdict;
use kraftbed::scenario::Scenario;

use crate::foreign::toy_in_one_file;
use crate::program::Desk;
use crate::swarm::SCENARIO;

/// A run of one node whose core has these features. `answer` gets each `start` and `tick`, and the time a second later.
fn play(features: &str, trace: Trace, answer: impl Fn(&str, u64) -> String + 'static) -> Finished {
    let hello = format!(
        r#"[{{"type":"hello_ok","protocol":1,"name":"mine","version":"1","wire":"opaque","files":"opaque","disk":"blocking","operations":[],"faults":[],"features":{features}}}]"#
    );
    let pipe = move |line: &[u8]| {
        let [message]: [serde_json::Value; 1] = serde_json::from_slice(line).expect("one message");
        let line = match message["type"].as_str() {
            Some("hello") => hello.clone(),
            Some("start" | "tick") => answer(&message.to_string(), message["now"].as_u64().expect("a time") + 1000),
            _ => "[{}]".to_owned(),
        };
        Poll::Ready(Ok(line.into_bytes()))
    };
    let mut cores = Cores::new(vec![Core::open(Box::new(pipe)).expect("a greeting")], vec![Some(0)]);
    let text = r#"{"about": "One node.", "version": 1, "voters": 1, "duration": "3s"}"#;
    let plan = Scenario::parse("one.json", text, &[]).expect("a scenario").plan(1, "one");
    run_with(&plan, RunOptions { trace, ..RunOptions::default() }, &mut cores)
}

fn logging(text: &str, next: u64) -> String {
    format!(r#"[{{"next": {next}, "outputs": [ {{"type": "log", "text": {}}} ]}}]"#, serde_json::json!(text))
}

#[test]
fn log_lines_change_neither_the_digest_nor_the_events() {
    let silent = play("[]", Trace::Recorded, |_, next| format!(r#"[{{"next":{next}}}]"#));
    let empty = play("[]", Trace::Digest, |_, next| format!(r#"[{{"outputs":[],"next":{next}}}]"#));
    let talking = play(r#"["log"]"#, Trace::Recorded, |_, next| logging("one\n\u{1b}[2Jtwo", next));
    assert_eq!([empty.outcome.digest, talking.outcome.digest], [silent.outcome.digest; 2]);
    assert_eq!(talking.outcome.trace, silent.outcome.trace);
    assert!(talking.core_log.lines().all(|line| line.ends_with(r"one\n\u001b[2Jtwo")), "{}", talking.core_log);
    assert!(talking.core_log.lines().count() >= 3);
    let later = play("[]", Trace::Digest, |_, next| format!(r#"[{{"next":{}}}]"#, next + 1));
    assert_ne!(later.outcome.digest, silent.outcome.digest);

    let same = |one: &str, other: &str| compare(Rule::SameAnswers, b"[]", one.as_bytes(), other.as_bytes()).is_ok();
    assert!(same(&logging("@1f", 5), &logging("@2e", 5)) && same(r#"[{"next":5}]"#, &logging("@1f", 5)));
    assert!(!same(&logging("@1f", 5), &logging("@1f", 6)));
}

#[test]
fn only_a_recorded_run_asks_for_log_lines_and_only_of_a_core_that_has_them() {
    for (features, trace, is_asked) in [
        (r#"["of_a_later_version", "log"]"#, Trace::Recorded, true),
        (r#"["log"]"#, Trace::Digest, false),
        ("7", Trace::Recorded, false),
    ] {
        play(features, trace, move |message, next| {
            assert!(!message.contains("start") || message.contains(r#""log":true"#) == is_asked, "{message}");
            format!(r#"[{{"next":{next}}}]"#)
        });
    }
}

#[test]
fn a_core_that_spins_and_logs_is_idle() {
    let outcome = play(r#"["log"]"#, Trace::Recorded, |_, _| logging("again", 0)).outcome;
    assert!(matches!(outcome.verdict, Verdict::Violated(_)));
    assert_eq!(outcome.details().expect("a violation").kind, "idle_ticks");
}

#[test]
fn a_run_keeps_the_end_of_a_long_log() {
    let line = format!(r#"{{"type":"log","text":"{}"}}"#, "x".repeat(5000));
    let finished = play(r#"["log"]"#, Trace::Recorded, move |message, next| {
        let count = if message.contains("start") { 4200 } else { 0 };
        format!(r#"[{{"next":{next},"outputs":[{}]}}]"#, vec![line.as_str(); count].join(","))
    });
    let mut lines = finished.core_log.lines();
    assert!(lines.next().is_some_and(|first| first.ends_with("has left out 107 lines)")));
    assert!(lines.all(|line| line.ends_with("x…") && line.len() < 4200));
}

#[test]
fn log_lines_reach_the_terminal_the_page_and_perfetto() {
    let desk = Desk::new("core log");
    let toy = toy_in_one_file();
    let toy = toy.replace("recovered term", "</script> recovered term");
    let crash = r#"self.outputs.append({"type": "crashed", "text": "no"})"#;
    let toy = toy.replace("    def on_tick(self, _):\n", &format!("    def on_tick(self, _):\n        {crash}\n"));
    desk.write("toy.py", toy);
    desk.write("foreign.json", SCENARIO);
    let said = "INFO </script> recovered term 0 and 0 entries";
    let run = desk.call(&["run", "foreign.json", "--core", "python3 toy.py", "--trace"]).stdout;
    let lines: Vec<&str> = run.lines().collect();
    let at = lines.iter().position(|line| line.ends_with(&format!("n0     log: {said}"))).expect(&run);
    assert!(lines[..at].iter().any(|line| line.contains("n0     starts")), "{run}");
    assert!(run.split_once(" in core.log:\n").is_some_and(|(_, last)| last.contains(said)), "{run}");

    let read = |file: &str| std::fs::read_to_string(desk.folder.join("sim-results/foreign/1").join(file)).expect(file);
    let page = read("report.html");
    assert!(page.contains(r"\u003c/script\u003e recovered term") && !page.contains(said));
    desk.call(&["report", "sim-results/foreign/1"]);
    assert_eq!(read("report.html"), page);
    desk.call(&["export", "sim-results/foreign/1", "--to", "perfetto"]);
    assert!(read("perfetto.json").contains(said));
}

#[test]
fn a_replay_that_logging_changes_is_explained_and_kept() {
    let desk = Desk::new("other replay");
    desk.write("foreign.json", SCENARIO);
    let crash = r#"self.output("crashed", text="bad describer")"#;
    for (with_logging, code, words) in [
        (
            crash,
            6,
            ["which fails never_panics", "bad describer", "a run without logging and a run with logging break rule"],
        ),
        ("sys.exit(75)", 1, ["which is undecided: ", "the core cannot go on", "real bug"]),
    ] {
        let tick = "    def on_tick(self, _):\n";
        let both = format!(
            "{tick}        {with_logging} if self.is_logging else {}\n",
            crash.replace("bad describer", "real bug")
        );
        desk.write("toy.py", toy_in_one_file().replace(tick, &both));
        let _ = std::fs::remove_dir_all(desk.folder.join("sim-results"));
        let sweep = desk.call(&["sweep", "foreign.json", "--core", "python3 toy.py", "--seeds", "1"]);
        let has = |text: &str| sweep.stdout.contains(text);
        assert!(sweep.code == code && words.into_iter().all(has), "{}", sweep.stdout);
        assert!(has("\nfiles: sim-results/foreign/1\n"), "{}", sweep.stdout);
        assert!(desk.read("sim-results/foreign/1/core.log").contains("recovered term"));
    }
}
