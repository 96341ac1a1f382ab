//! `bench` at fixed rates and on a running quorum, and the other commands on its results. No test asserts a speed.

use std::fs;
use std::path::{Path, PathBuf};

use serde_json::{Value, json};

use crate::own_nodes::Tool;
use crate::quorum::{Quorum, Start, free_ports};

/// Runs a command to its end in a new folder.
fn finished(name: &str, line: &str, code: i32) -> Tool {
    let mut tool = Tool::start(name, line);
    assert_eq!(tool.await_exit(), Some(code), "{line}:\n{}{}", tool.read("out"), tool.read("error"));
    tool
}

/// The file that the output names after this word.
fn named(tool: &Tool, word: &str) -> PathBuf {
    tool.folder.join(tool.read("out").lines().find_map(|line| line.strip_prefix(word)).expect(word))
}

fn result_of(tool: &Tool) -> Value {
    serde_json::from_str(&text(&named(tool, "result: "))).expect("JSON")
}

fn text(file: &Path) -> String {
    fs::read_to_string(file).expect("a file")
}

fn number(value: &Value) -> f64 {
    value.as_f64().expect("a number")
}

#[test]
fn a_fixed_rate_is_measured_beside_the_floor_on_the_chosen_disk() {
    let line = "bench --nodes 3 --base-port 31730 --rate 200,1000 --time 500ms --rounds 2 --dir disk --override x.password=sesame";
    let tool = finished("bench-rates", line, 0);
    let result = result_of(&tool);
    for (place, rate) in [200.0, 1000.0].into_iter().enumerate() {
        for row in [&result["rows"][place], &result["floor"][place]] {
            assert_eq!((number(&row["rate"]), number(&row["records"])), (rate, rate), "{row}");
            assert!(number(&row["records_per_second"]) <= rate && row["rounds"][1].is_object(), "{row}");
            let windows = row["timeline"].as_array().expect("a timeline");
            assert_eq!(windows.iter().map(|window| number(&window["records"])).sum::<f64>(), rate);
        }
        let row = &result["rows"][place];
        assert_eq!(row["consumer_percentiles"][2]["percent"], 50.0, "{row}");
        let parts = row["commit_time"].as_object().expect("the parts of a commit");
        let mean_us: f64 = parts.values().map(number).sum();
        assert!(number(&parts["sync_us"]) > 0.0 && mean_us <= number(&row["max_us"]), "{row}");
    }
    let setup = &result["setup"];
    assert_eq!(
        (&setup["settings"]["rate"], &setup["settings"]["override"]),
        (&json!("200,1000"), &json!("x.password=[hidden]"))
    );
    assert!(setup["machine"].as_str().is_some_and(|it| it.contains("cores")) && setup["disk"].is_string(), "{setup}");
    assert_eq!(fs::read_dir(tool.folder.join("disk")).expect("it was made").count(), 0);
    let page = text(&named(&tool, "page: "));
    for title in ["Latency until a consumer", "Percentiles", "Latency over time", "Where a commit", "floor p99"] {
        assert!(page.contains(title), "the page lacks: {title}");
    }
    let again = finished("bench-report", &format!("report {} -o again.html", named(&tool, "result: ").display()), 0);
    assert_eq!(again.read("again.html").split_once("</h1>").map(|it| it.1), page.split_once("</h1>").map(|it| it.1));
}

#[test]
fn a_stall_counts_for_every_record_that_was_due() {
    let metrics = format!("localhost:{}", free_ports(1)[0]);
    let start = Start { arguments: vec!["--metrics".into(), metrics.clone()], ..Start::default() };
    let quorum = Quorum::start_as("bench-stall", 1, start);
    let line =
        format!("bench --bootstrap-server {} --metrics {metrics} --rate 500 --time 4s --rounds 1", quorum.bootstrap());
    let mut tool = Tool::start("bench-stall-tool", &line);
    // The warm-up has 500 records.
    quorum.wait_for("the measured load", || (quorum.said(1, "stdout").lines().count() > 600).then_some(()));
    quorum.signal(1, "STOP");
    std::thread::sleep(std::time::Duration::from_millis(1000));
    quorum.signal(1, "CONT");
    assert_eq!(tool.await_exit(), Some(0), "{}", tool.read("error"));
    let result = result_of(&tool);
    // A quarter of the records is due during the stall, so 5 % of all wait for 800 ms or more.
    let row = &result["rows"][0];
    assert!(number(&row["p95_us"]) > 700e3 && number(&row["consumer_percentiles"][5]["us"]) > 700e3, "{row}");
    assert!(
        row["commit_time"].is_object() && result["floor"] == json!([]) && result["setup"]["disk"].is_null(),
        "{result}"
    );
    assert_eq!(
        fs::read_dir(tool.folder.join("sim-results/bench")).expect("a folder").count(),
        2,
        "a result and its page"
    );
}

#[test]
fn a_wrong_topic_is_named() {
    let quorum = Quorum::start("bench-topic", 1);
    let tool =
        finished("bench-topic-tool", &format!("bench --bootstrap-server {} --topic wrong", quorum.bootstrap()), 2);
    assert!(tool.read("error").contains("topic wrong: UnknownTopicOrPartition"), "{}", tool.read("error"));
}

#[test]
fn the_search_names_a_rate_only_if_one_keeps_the_threshold() {
    let line = "bench --nodes 1 --base-port 31740 --rate auto --time 100ms --threshold p50<1us";
    let result = result_of(&finished("bench-no-rate", line, 7));
    assert_eq!(result["highest_rates"], json!([{ "nodes": 1, "rate": null, "record_bytes": 100 }]));
    let line = "bench --nodes 1 --base-port 31740 --rate auto --time 100ms --record-bytes 10000 --threshold p50<1s --output json";
    let mut tool = Tool::start("bench-highest-rate", line);
    let code = tool.await_exit();
    let result: Value = serde_json::from_str(&tool.read("out")).expect("one object");
    let rows = result["rows"].as_array().expect("rows");
    let is_kept = |row: &&Value| {
        number(&row["records_per_second"]) >= 0.95 * number(&row["rate"]) && number(&row["p50_us"]) < 1e6
    };
    let highest = rows.iter().filter(is_kept).filter_map(|row| row["rate"].as_u64()).max();
    assert_eq!(
        (result["highest_rates"][0]["rate"].as_u64(), code),
        (highest, Some(if highest.is_some() { 0 } else { 7 }))
    );
}

#[test]
fn compare_judges_the_rounds_of_two_results() {
    let file = |name: &str, slowness: f64, spread: f64| {
        let round = |round: u32| {
            let time = slowness * (1.0 + spread * f64::from(round));
            json!({ "p50_us": (500.0 * time) as u64, "records_per_second": 1e5 / time })
        };
        let row =
            json!({ "nodes": 3, "record_bytes": 100, "in_flight": 64, "rounds": Vec::from_iter((0..10).map(round)) });
        let file = crate::folder::of_this_run().join(format!("bench-{name}.json"));
        fs::write(&file, json!({ "floor": [], "rows": [row] }).to_string()).expect("target/tmp can be written");
        file.display().to_string()
    };
    let (usual, slower, noisy) = (file("usual", 1.0, 0.01), file("slower", 1.25, 0.01), file("noisy", 0.5, 0.3));
    for (later, code, words) in
        [(&usual, 0, "is not worse"), (&slower, 7, "p50 is worse: +25 %"), (&noisy, 3, "too noisy")]
    {
        let tool = finished("bench-compare", &format!("compare {usual} {later} --max-regression 10%"), code);
        assert!(
            tool.read("out").contains(words) && text(&named(&tool, "page: ")).contains(words),
            "{}",
            tool.read("out")
        );
    }
    let line = format!("bench --rate 1000 --baseline {usual}");
    assert!(finished("bench-other-loads", &line, 2).read("error").contains("expected a load in common"));
}

#[test]
fn options_that_cannot_work_together_are_refused_before_measuring() {
    for (options, reason) in [
        ("--check --clean", "cleaning removes them"),
        ("--check --override kraftbed.log.cleanup=delete", "cleaning removes them"),
        ("--dir disk --override log.dirs=other", "both say where"),
        ("--bootstrap-server localhost:1 --nodes 3", "cannot be used with"),
        ("--bootstrap-server localhost:1 --dir disk", "cannot be used with"),
        ("--topic test --base-port 31740", "name it with --bootstrap-server"),
        ("--threshold consumer_p99<1s", "only with --rate"),
        ("--rate auto --threshold throughput>1MB/s", "upper bounds on latencies"),
        ("--rate 2 --time 100ms", "no record is due"),
        ("--rate 0", "expected auto, or records a second"),
    ] {
        let tool = finished("bench-refused", &format!("bench {options}"), 2);
        assert!(tool.read("error").contains(reason), "{options}: {}", tool.read("error"));
        assert!(!tool.folder.join("sim-results").exists(), "{options}");
    }
}
