//! The summary of a sweep is complete: it counts its scenarios, its links work on another machine, and Jenkins reads it.

use std::fs;

use serde_json::{Value, json};

use crate::junit_schema::assert_valid;
use crate::program::{Answer, Desk, unfolded};

/// Three scenarios. With [`PLANT`], each fails in every run; `power.json` has the harsher fault.
fn desk(name: &str) -> Desk {
    let desk = Desk::new(name);
    for (file, action) in [("kill.json", "kill"), ("power.json", "crash"), ("third.json", "kill")] {
        let steps = json!([{ "at": "200ms", "do": { action: 0, "lasting": "100ms" } }]);
        let scenario = json!({ "about": "A restart.", "version": 1, "voters": 1, "duration": "1s", "steps": steps });
        desk.write(file, scenario.to_string());
    }
    desk
}

const PLANT: &str = "--plant restarts_as_leader";

fn call(desk: &Desk, line: &str, code: i32) -> Answer {
    let answer = desk.call(&Vec::from_iter(line.split(' ')));
    assert_eq!(answer.code, code, "{line}: {}{}", answer.stdout, answer.stderr);
    answer
}

/// The links of the page in this folder to other pages. Each must lead to a file in the folder.
fn links(desk: &Desk, folder: &str) -> Vec<String> {
    let page = desk.read(&format!("{folder}/index.html"));
    let links = Vec::from_iter(page.split("href=\"./").skip(1).map(|rest| rest[..rest.find('"').unwrap()].to_owned()));
    for link in &links {
        assert!(!link.contains("..") && desk.folder.join(folder).join(link).is_file(), "{folder}: {link}");
    }
    links
}

#[test]
fn a_sweep_says_how_many_of_its_scenarios_ran() {
    let (desk, sweep) = (desk("scenarios that ran"), "sweep kill.json power.json third.json");
    let told = call(&desk, &format!("{sweep} --seeds 1"), 0).stdout;
    assert!(told.contains("\n1 run: 1 passed, 0 failed, 0 undecided; 1 of 3 scenarios ran\n"), "{told}");
    let page = desk.read("sim-results/sweep/index.html");
    assert!(page.contains("; 1 of 3 scenarios ran</h1>") && page.contains("power.json, third.json"), "{page}");
    let printed = call(&desk, &format!("{sweep} --seeds 1 --output json"), 0).stdout;
    for text in [printed, desk.read("sim-results/sweep/sweep.json")] {
        let told: Value = serde_json::from_str(&text).expect("JSON");
        let counts = json!([told["scenarios_run"], told["scenarios_selected"], told["scenarios_not_run"]]);
        assert_eq!(counts, json!([1, 3, ["power.json", "third.json"]]));
    }
    for share in [1, 2] {
        call(&desk, &format!("{sweep} --seeds 3 --partition slice:{share}/2 --out {share}"), 0);
    }
    assert!(call(&desk, "merge 1", 7).stdout.contains("; 2 of 3 scenarios ran\n"));
    assert!(call(&desk, "merge 1 2", 0).stdout.contains("; 3 of 3 scenarios ran\n"));
}

#[test]
fn the_folder_of_a_shard_holds_what_its_page_links_to() {
    let (desk, elsewhere) = (desk("linked runs"), Desk::new("linked runs elsewhere"));
    // The first shard links to its smallest seed, and to its mildest run.
    let sweep = format!("sweep power.json third.json --seeds 4 {PLANT} --partition");
    call(&desk, &format!("{sweep} slice:1/2 --out first --shrink"), 1);
    call(&desk, &format!("{sweep} slice:2/2"), 1);
    for (from, to) in [("first", "first"), ("sim-results/sweep", "second")] {
        fs::rename(desk.folder.join(from), elsewhere.folder.join(to)).expect("a folder");
    }
    fs::remove_dir_all(desk.folder.join("sim-results")).expect("a folder");
    assert_eq!(links(&elsewhere, "first"), ["runs/third/2/report.html", "runs/power/1/report.html"]);
    assert!(elsewhere.folder.join("first/runs/third/2/smaller.json").is_file());
    assert!(!links(&elsewhere, "second").is_empty());
    call(&elsewhere, "merge first second -o both", 1);
    fs::remove_dir_all(elsewhere.folder.join("first/runs")).expect("a folder");
    assert_eq!(links(&elsewhere, "both"), ["runs/third/1/report.html", "runs/power/1/report.html"]);
    call(&elsewhere, "run both/runs/third/1", 1);
    // A shard that was copied without its runs gets no dead link.
    call(&elsewhere, "merge first -o bare", 1);
    assert_eq!(links(&elsewhere, "bare"), [""; 0]);
}

#[test]
fn every_junit_report_keeps_the_schema_of_jenkins() {
    let desk = desk("junit schema");
    for (line, code, part) in [
        ("run kill.json".to_owned(), 0, "\nverdict=passed\n"),
        (format!("run kill.json {PLANT}"), 1, "\nfacts={"),
        ("run kill.json --events-max 1".to_owned(), 3, "<error type=\"undecided\""),
        (format!("sweep kill.json --seeds 2 {PLANT} --out before"), 1, "<system-out>digest=0x"),
        (format!("sweep kill.json --seeds 2 {PLANT} --baseline before"), 0, " skipped=\"2\""),
        ("merge before --baseline before".to_owned(), 0, "\nold_failure=leaders_are_elected: "),
        ("run missing.json".to_owned(), 2, "<error type=\"unfinished\""),
    ] {
        call(&desk, &format!("{line} --junit junit.xml"), code);
        let report = desk.read("junit.xml");
        assert_valid(&report);
        assert!(report.contains(part), "{line}: {report}");
    }
}

#[test]
fn the_page_of_a_sweep_begins_with_its_failures() {
    let desk = desk("failures first");
    call(&desk, &format!("sweep kill.json --seeds 1 {PLANT}"), 1);
    let page = desk.read("sim-results/sweep/index.html");
    let (_, first) = page.split_once("<section").expect("a section");
    assert!(first.starts_with(" id=\"failures\"") && first.contains("<details open><summary>the events"), "{first}");
    assert!(!page.contains("position: sticky") && !page.contains("position: fixed"), "such a box covers text");
}

#[test]
fn a_smaller_scenario_names_the_scenario_of_its_result() {
    let desk = desk("name of the smaller");
    call(&desk, &format!("run kill.json {PLANT}"), 1);
    let told = call(&desk, "shrink sim-results/kill/1", 0).stdout;
    assert!(told.contains(" by kill with seed 1, made smaller."), "{told}");
}

#[test]
fn one_seed_of_a_sweep_is_its_seed_base() {
    let told = call(&desk("tip of a seed"), "sweep kill.json --seed 7", 2).stderr;
    assert!(told.contains("'--seed-base'") && !told.contains("--seeds"), "{told}");
}

#[test]
fn scenarios_are_listed_in_100_columns_and_faults_with_their_families() {
    let desk = Desk::new("short lists");
    let scenarios = call(&desk, "list scenarios", 0).printed;
    assert_eq!(scenarios.lines().find(|line| line.chars().count() > 100), None);
    let faults = call(&desk, "list faults", 0).stdout;
    let families = Vec::from_iter(faults.lines().map(|line| Vec::from_iter(line.split_whitespace().take(2))));
    for pair in [["cut", "network"], ["rot", "disk"], ["kill", "process"], ["jump", "clock"], ["disk_full", "-"]] {
        assert!(families.contains(&pair.to_vec()), "{pair:?}: {faults}");
    }
    assert_eq!(desk.json(&["list", "faults"], 0)["faults"][0]["family"], "network");
}

#[test]
fn the_headline_of_each_failure_stands_directly_above_the_verdict() {
    let desk = desk("headlines");
    let sweep = format!("sweep kill.json power.json --seeds 4 {PLANT}");
    for share in [1, 2] {
        call(&desk, &format!("{sweep} --partition slice:{share}/2 --out {share}"), 1);
    }
    for line in [sweep.as_str(), "merge 1 2"] {
        let told = call(&desk, line, 1).stdout;
        let end = Vec::from_iter(told[told.rfind("FAILED ").expect("a headline")..].lines());
        let [headline @ .., replay, "VIOLATED"] = &end[..] else { panic!("{told}") };
        let words = unfolded(&headline.join("\n"));
        assert!(headline.len() <= 2 && words.starts_with("FAILED leaders_are_elected: node 0 leads "), "{told}");
        assert!(words.ends_with(" (kill seed 1, and 3 other runs)"), "{told}");
        assert!(replay.starts_with("replay: ") && replay.contains(" run kill.json --seed 1 "), "{told}");
    }
    let old = call(&desk, &format!("{sweep} --baseline sim-results/sweep --out later"), 0).stdout;
    assert!(!old.contains("FAILED"), "{old}");
}
