//! `kraftbed compare`: the table, the page, the limit, and results that cannot be compared.

use serde_json::{Value, json};

use crate::program::{Answer, Desk};

/// One voter, which is paused for this time while a client writes.
fn paused(time: &str) -> String {
    let scenario = json!({
        "about": "The only voter is paused.", "version": 1, "voters": 1, "duration": "8s",
        "workload": [{ "clients": 1, "kind": "append", "rate": "10/s" }],
        "steps": [{ "at": "4s", "do": { "pause": "leader", "lasting": time } }]
    });
    scenario.to_string()
}

fn call(desk: &Desk, line: &str, code: i32) -> Answer {
    let answer = desk.call(&Vec::from_iter(line.split(' ')));
    assert_eq!(answer.code, code, "{line}: {}{}", answer.stdout, answer.stderr);
    answer
}

fn assert_has(text: &str, part: &str) {
    assert!(text.contains(part), "expected {part:?} in:\n{text}");
}

/// A desk with the result of one run in `one`.
fn desk_with_a_result(name: &str) -> Desk {
    let desk = Desk::new(name);
    desk.write("short.json", paused("1s"));
    call(&desk, "sweep short.json --seeds 1 --out one", 0);
    desk
}

/// Writes a result whose scenarios have these longest outages, each as milliseconds and a number of runs.
fn write_result(desk: &Desk, file: &str, scenarios: &[(&str, &[(u64, u64)])]) {
    let mut result: Value = serde_json::from_str(&desk.read("one/sweep.json")).expect("JSON");
    let sample = result["availability"].as_object().and_then(|all| all.values().next()).expect("a scenario");
    let sample = sample["longest_outage_microseconds"].clone();
    let figures = |outages: &[(u64, u64)]| {
        let mut distribution = sample.clone();
        distribution["counts"] = Value::from_iter(outages.iter().map(|(ms, runs)| ((ms * 1000).to_string(), *runs)));
        distribution["worst"]["value"] = json!(outages.iter().map(|(ms, _)| ms * 1000).max());
        json!({ "longest_outage_microseconds": distribution })
    };
    result["availability"] = Value::from_iter(scenarios.iter().map(|(name, outages)| (*name, figures(outages))));
    result["runs_made"] = json!(1000);
    desk.write(file, result.to_string());
}

const QUICK: &[(u64, u64)] = &[(2000, 10), (2100, 10), (2200, 10)];

const WITH_SPLIT_VOTES: &[(u64, u64)] = &[(2000, 7), (2100, 7), (2200, 6), (3100, 5), (3800, 5)];

#[test]
fn a_longer_pause_is_a_regression_and_other_seeds_are_none() {
    let desk = Desk::new("compare sweeps");
    desk.write("short.json", paused("1s"));
    desk.write("long.json", paused("2s"));
    call(&desk, "sweep short.json --seeds 10 --out short", 0);
    call(&desk, "sweep short.json --seeds 10 --seed-base 100 --out again", 0);
    call(&desk, "sweep long.json --seeds 10 --out long", 0);

    let told = call(&desk, "compare short long/sweep.json", 0).stdout;
    for part in ["A: short: 10 runs; kraftbed's node", "\nshort / long\n", "  worse, p", "Method: "] {
        assert_has(&told, part);
    }
    let page = desk.read("sim-results/compare.html");
    assert!(page.contains("<path class=\"side1\" d=\"M84 ") && !page.contains("<script"));

    assert_has(&call(&desk, "compare short long --max-regression 10%", 7).stdout, "REGRESSION, p");
    call(&desk, "compare long short --max-regression 1000%", 0);
    call(&desk, "compare short again --max-regression 10%", 0);
}

#[test]
fn a_difference_in_the_tail_is_found_and_measured_against_the_limit() {
    let desk = desk_with_a_result("compare tails");
    write_result(&desk, "quick.json", &[("kill", QUICK)]);
    write_result(&desk, "split.json", &[("kill", WITH_SPLIT_VOTES)]);
    let output = desk.json(&["compare", "split.json", "quick.json", "split.json", "--max-regression", "0%"], 0);
    let [first, patched, same] = [0, 1, 2].map(|side| &output["rows"][0]["sides"][side]);
    assert_eq!(first["median"], json!(2_200_000));
    assert_eq!(patched["better"]["threshold"], json!(2_200_000));
    assert_eq!(patched["better"]["runs_above_in_a"], json!(10));
    assert!(patched["worse"].is_null() && same["worse"].is_null() && same["better"].is_null(), "{output}");

    call(&desk, "compare quick.json split.json --max-regression 20%", 7);
    assert_has(&call(&desk, "compare quick.json split.json --max-regression 80%", 0).stdout, "worse, p");
}

#[test]
fn too_few_runs_pass_no_limit() {
    let desk = desk_with_a_result("compare few");
    assert_has(&call(&desk, "compare one one", 0).stdout, "The runs are too few to compare B with A");
    call(&desk, "compare one one --max-regression 10%", 3);
}

#[test]
fn scenarios_of_one_side_are_named_and_escaped() {
    let desk = desk_with_a_result("compare names");
    write_result(&desk, "a.json", &[("<i>\u{1b}", QUICK), ("old", QUICK)]);
    write_result(&desk, "b.json", &[("<i>\u{1b}", QUICK), ("<u>", QUICK)]);
    let (told, page) = (call(&desk, "compare a.json b.json -o page.html", 0).stdout, desk.read("page.html"));
    assert_has(&told, "measured only in A: old.");
    assert_has(&told, "measured only in B: <u>.");
    assert_has(&page, "<h2>&lt;i&gt;");
    assert!(!told.contains('\u{1b}') && !page.contains("<u>"));
    assert_has(&call(&desk, "compare a.json one", 2).stderr, "no measured scenario in common");
}

#[test]
fn results_that_cannot_be_compared_say_why() {
    let desk = desk_with_a_result("compare refusals");
    let mut older: Value = serde_json::from_str(&desk.read("one/sweep.json")).expect("JSON");
    older.as_object_mut().expect("an object").remove("availability");
    desk.write("older.json", older.to_string());
    write_result(&desk, "damaged.json", &[("kill", &[(1, u64::MAX), (2, 2)])]);
    for (line, why) in [
        ("compare one older.json", "older.json is from an older kraftbed"),
        ("compare one damaged.json", "damaged.json is damaged"),
        ("compare one short.json", "short.json is not the result of a sweep"),
        ("compare one absent", "absent: found no sweep.json"),
        ("compare one one --max-regression 0.1", "such as 10%"),
        ("compare one one -o one/sweep.json", "cannot write one/sweep.json: found another file"),
    ] {
        assert_has(&call(&desk, line, 2).stderr, why);
    }
}
