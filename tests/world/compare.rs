//! `kraftbed compare`: the table, the page, the limit, and results that cannot be compared.

use serde_json::{Value, json};

use crate::program::{Answer, Desk, unfolded};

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
fn a_verdict_has_the_size_of_the_difference_and_counts_with_their_totals() {
    let desk = desk_with_a_result("compare sizes");
    write_result(&desk, "slow.json", &[("kill", &[(2000, 249), (2200, 50), (3000, 1)])]);
    write_result(&desk, "quick.json", &[("kill", &[(500, 191), (1500, 8), (3000, 1)])]);
    let told = call(&desk, "compare slow.json quick.json", 0).stdout;
    assert_has(&told, "better, p<0.001: median -1.5s (-75%)");
    assert_has(&told, "1 of 200 runs above 1.5s, A has 300 of 300");
}

#[test]
fn a_limit_passes_only_if_every_figure_was_compared() {
    let desk = desk_with_a_result("compare all");
    write_result(&desk, "whole.json", &[("calm", QUICK), ("kill", QUICK)]);
    write_result(&desk, "few.json", &[("calm", QUICK), ("kill", &[(20_000, 1)])]);
    write_result(&desk, "renamed.json", &[("calm", QUICK), ("crash", &[(20_000, 30)])]);
    call(&desk, "compare whole.json whole.json --max-regression 10%", 0);
    let told = unfolded(&call(&desk, "compare whole.json few.json --max-regression 10%", 3).stdout);
    assert_has(&told, "first on \"longest outage\" of kill: 30 and 1 runs are too few");
    let told = unfolded(&call(&desk, "compare whole.json renamed.json --max-regression 10%", 3).stdout);
    assert_has(&told, "The limit of 10% cannot be judged: a scenario has no figures to compare");
}

#[test]
fn sides_that_are_not_alike_get_no_verdict_on_the_figures_concerned() {
    let desk = Desk::new("compare unlike");
    desk.write("short.json", paused("1s"));
    call(&desk, "sweep short.json --seeds 10 --out a", 0);
    let latencies = ["median_latency_microseconds", "p99_latency_microseconds"];
    for (keys, obstacle, concerned, spared) in [
        ("workload.0.kind=producer", "other_clients", latencies[1], "longest_outage_microseconds"),
        ("workload.0.rate=30/s", "other_clients", latencies[0], "total_outage_microseconds"),
        ("duration=20s", "other_clients", "late_writes_per_million", "longest_outage_microseconds"),
        ("workload.0.rate=1/5s", "blind_spots", "longest_outage_microseconds", "elections"),
        ("outage_threshold=2s", "other_threshold", "longest_outage_microseconds", latencies[1]),
    ] {
        call(&desk, &format!("sweep short.json --seeds 10 --set {keys} --out b"), 0);
        let output = desk.json(&["compare", "a", "b", "--max-regression", "10%"], 3);
        let rows = output["rows"].as_array().expect("a list");
        let later = |figure: &str| &rows.iter().find(|row| row["figure"] == figure).expect("a row")["sides"][1];
        assert!(later(concerned)["obstacle"] == obstacle && later(concerned)["enough_runs"].is_null(), "{output}");
        assert!(later(spared)["obstacle"].is_null() && later(spared)["enough_runs"] == true, "{output}");
    }
    let mut older: Value = serde_json::from_str(&desk.read("a/sweep.json")).expect("JSON");
    older.as_object_mut().expect("an object").remove("measurement");
    desk.write("older.json", older.to_string());
    assert_has(&call(&desk, "compare older.json a --max-regression 10%", 3).stdout, "A is from an older kraftbed");
}

#[test]
fn runs_that_end_at_a_violation_or_lack_their_fault_make_no_side_better() {
    let desk = Desk::new("compare without figures");
    desk.write("long.json", paused("2s"));
    call(&desk, "sweep long.json --seeds 20 --out a", 0);
    call(&desk, "sweep long.json --seeds 20 --set expect.longest_outage=1s --out violated", 5);
    let told = unfolded(&call(&desk, "compare a violated", 3).stdout);
    assert_has(&told, "20 of 20 runs ended at a violation, and gave no figures");
    desk.call(&Vec::from_iter("sweep long.json --seeds 20 --set steps.0.at=0s --out early".split(' ')));
    let told = unfolded(&call(&desk, "compare a early --max-regression 10%", 3).stdout);
    assert_has(&told, "20 of 20 runs had a step in vain, and gave no figures");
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
