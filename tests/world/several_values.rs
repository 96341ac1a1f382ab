//! `sweep --set KEY=A,B`: a sweep for each value on the same seeds, one comparison, and one verdict.

use std::io::{BufRead, BufReader, Read};
use std::process::{Command, Stdio};

use serde_json::{Value, json};

use crate::program::{Answer, Desk};

fn desk(name: &str) -> Desk {
    let scenario = json!({
        "about": "The only voter is paused.", "version": 1, "voters": 1, "duration": "3s",
        "workload": [{ "clients": 1, "kind": "append", "rate": "10/s" }],
        "faults": { "examined": false },
        "steps": [{ "at": "1s", "do": { "pause": 0, "lasting": "500ms" } }]
    });
    let desk = Desk::new(&format!("several-values/{name}"));
    desk.write("a.json", scenario.to_string());
    desk
}

#[track_caller]
fn call(desk: &Desk, line: &str, code: i32) -> Answer {
    let answer = desk.call(&Vec::from_iter(line.split(' ')));
    assert_eq!(answer.code, code, "{line}: {}{}", answer.stdout, answer.stderr);
    answer
}

#[track_caller]
fn result(desk: &Desk, line: &str, code: i32) -> Value {
    desk.json(&Vec::from_iter(line.split(' ')), code)
}

#[track_caller]
fn assert_has(text: &str, part: &str) {
    assert!(text.contains(part), "expected {part:?} in:\n{text}");
}

/// The `set` of each value.
fn combinations(output: &Value) -> Value {
    output["values"].as_array().expect("a list").iter().map(|value| value["set"].clone()).collect()
}

#[test]
fn equal_values_cannot_be_told_apart_and_others_can() {
    let desk = desk("apart");
    let line = "sweep a.json --seeds 8 --set steps.0.do.lasting=500ms,1s,1000ms --out out";
    let said = call(&desk, line, 0).stdout;
    assert_has(&said, "worse than A; within chance of B\n");
    assert_has(&said, "\nCannot be told apart: B (1s) and C (1000ms). More --seeds may still show a difference.\n");
    assert!(said.ends_with("page: out/compare.html\nPASSED\n"), "{said}");
    let page = desk.read("out/compare.html");
    assert_has(&page, "Cannot be told apart: B (1s) and C (1000ms).");
    assert_has(&page, r#"<a href="./steps.0.do.lasting=1s/index.html">"#);

    let output = result(&desk, line, 0);
    let pairs = output["pairs"].as_array().expect("a list");
    assert_eq!(Vec::from_iter(pairs.iter().map(|pair| &pair["contrast"])), ["differs", "differs", "within_chance"]);
    let worse = pairs[0]["later_is_worse"][0].as_u64().expect("a row") as usize;
    assert_eq!(output["comparison"]["rows"][worse]["figure"], "longest_outage_microseconds");
    let folders = "out/steps.0.do.lasting=500ms out/steps.0.do.lasting=1s out/steps.0.do.lasting=1000ms";
    let against_first = result(&desk, &format!("compare {folders}"), 0);
    assert!(output["comparison"]["tests"].as_u64() > against_first["tests"].as_u64(), "the third pair counts, too");
}

#[test]
fn each_combination_is_the_sweep_of_its_values() {
    let desk = desk("combinations");
    let lists = r#"--set voters=1,2 --set duration=4s --set settings.latency=["1ms","2ms"],3ms"#;
    let output = result(&desk, &format!("sweep a.json --seeds 2 --seed-base 7 {lists}"), 0);
    let (range, fixed) = (r#"settings.latency=["1ms","2ms"]"#, "settings.latency=3ms");
    let expected = json!([["voters=1", range], ["voters=1", fixed], ["voters=2", range], ["voters=2", fixed]]);
    assert_eq!(combinations(&output), expected);
    let alone = format!("sweep a.json --seeds 2 --seed-base 7 --set voters=2 --set duration=4s --set {range}");
    assert_eq!(output["values"][2]["sweep"]["digest"], result(&desk, &alone, 0)["digest"]);
    let contrasts = output["pairs"].as_array().expect("a list").iter().map(|pair| &pair["contrast"]);
    assert_eq!(Vec::from_iter(contrasts), ["too_few_runs"; 6]);
}

#[test]
fn a_failure_under_one_value_fails_the_command() {
    let desk = desk("failure");
    let line = "sweep a.json --seeds 2 --set expect.longest_outage=2s,300ms,3s --junit report.xml";
    let said = call(&desk, line, 5).stdout;
    let (_, verdict) = said.split_once("\nwith expect.longest_outage=300ms: NO_PROGRESS\n").expect(&said);
    assert_has(verdict, " run a.json --seed 1 --set expect.longest_outage=300ms ");
    assert_has(&said, "expect.longest_outage=3s: 2 runs: 2 passed");
    assert_has(&said, "\nNo verdict: A (2s) and B (300ms); B (300ms) and C (3s).");
    let report = desk.read("report.xml");
    assert_has(&report, r#"<testsuite name="a [expect.longest_outage=300ms]" tests="2" failures="2""#);
    assert_has(&report, r#"<testsuite name="a [expect.longest_outage=3s]" tests="2" failures="0""#);
}

#[test]
fn values_without_figures_are_still_judged() {
    let desk = desk("unmeasured");
    let said = call(&desk, "sweep a.json --seeds 1 --set workload=[] --set voters=1,2 --out out", 0);
    assert_has(&said.stderr, "not compared: the sweep with voters=2 has no run whose availability was measured");
    assert!(said.stdout.ends_with("results: out\nPASSED\n"), "{}", said.stdout);
}

#[test]
fn a_text_keeps_its_commas_and_a_later_value_replaces_a_list() {
    let desk = desk("texts");
    assert_eq!(result(&desk, "run a.json --set about=One,two.", 0)["options"]["set"], json!(["about=One,two."]));
    let replaced = result(&desk, "sweep a.json --seeds 1 --set voters=2,3 --set voters=1", 0);
    assert_eq!(replaced["options"]["set"], json!(["voters=1"]));
    let quoted = result(&desk, r#"sweep a.json --seeds 1 --set about="a,\"/b","A,\"/b" --out out"#, 0);
    assert_eq!(combinations(&quoted), json!([[r#"about="a,\"/b""#], [r#"about="A,\"/b""#]]));
    assert_eq!([0, 1].map(|value| &quoted["values"][value]["folder"]), ["out/about=_a,___b_", "out/about=_A,___b_-2"]);
}

#[test]
fn mistakes_are_refused_before_any_run() {
    let desk = desk("refused");
    desk.write("taken/compare.html", "mine");
    for (line, words) in [
        ("sweep a.json --set voters=1,30", "--set voters=30 does not fit a.json"),
        ("sweep a.json --set voters=1,2,1", "found the value 1 twice"),
        ("sweep a.json --set voters=1,", "found an empty value"),
        (
            "sweep a.json --set voters=1,2,3,4 --set observers=0,1,2,3",
            "found 16 combinations of values, expected at most 12",
        ),
        ("sweep a.json --set voters=1,2 --baseline old", "expected one with --baseline"),
        ("sweep a.json --set voters=1,2 --partition slice:1/2", "expected one with --partition"),
        ("sweep a.json --set voters=1,2 --out taken", "found another file"),
        ("sweep a.json --core toy --set settings.state_bytes=0,9", "but not with settings.state_bytes=9"),
        ("run a.json --set voters=1,2", "found 2 values, expected one; only the command `kraftbed sweep`"),
        ("shrink a.json --set voters=1,2", "found 2 values"),
        ("keep a.json --set voters=1,2", "found 2 values"),
    ] {
        let said = call(&desk, line, 2);
        assert_has(&said.stderr, words);
        assert_eq!(said.stdout, "", "{line}");
    }
    assert_has(&call(&desk, "sweep a.json --set voters=1,2 --dry-run", 0).stdout, "voters=2:\n1 scenario would be run");
    assert!(!desk.folder.join("sim-results").exists());
}

#[test]
fn each_value_gets_a_share_of_the_time_limit() {
    let output = result(&desk("limit"), "sweep a.json --seeds 1000000 --time-limit 2s --set voters=1,2", 0);
    for sweep in [0, 1].map(|value| &output["values"][value]["sweep"]) {
        assert!(sweep["partial"] == true && sweep["runs"].as_u64() > Some(0), "{sweep}");
    }
}

#[test]
fn a_signal_leaves_no_earlier_result_for_the_values_that_did_not_run() {
    let desk = desk("signal");
    call(&desk, "sweep a.json --seeds 1 --set voters=1,2 --out out", 0);
    let line = "sweep a.json --seeds 1000000 --time-limit 2m --jobs 1 --set voters=1,2 --out out --junit report.xml";
    let mut command = desk.command(&Vec::from_iter(line.split(' ')));
    let mut sweep = command.stdout(Stdio::piped()).stderr(Stdio::null()).spawn().expect("the program starts");
    let (mut output, mut said) = (BufReader::new(sweep.stdout.take().expect("a pipe")), String::new());
    output.read_line(&mut said).expect("the announcement");
    assert!(Command::new("kill").args(["-INT", &sweep.id().to_string()]).status().expect("kill").success());
    output.read_to_string(&mut said).expect("text");
    assert_eq!(sweep.wait().expect("it ends").code(), Some(130));
    assert!(said.ends_with("with voters=2: not run\nINTERRUPTED\n"), "{said}");
    assert!(["out/compare.html", "out/voters=2/sweep.json"].iter().all(|file| !desk.folder.join(file).exists()));
    assert_has(&desk.read("report.xml"), r#"<testsuite name="kraftbed [voters=2]" tests="1" failures="0" errors="1""#);
}
