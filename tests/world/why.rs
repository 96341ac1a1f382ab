//! Branches of a run, `kraftbed why`, and `kraftbed diff`.

use serde_json::Value;

use crate::program::{Desk, FAILS};
use crate::seeds;

fn events(desk: &Desk, result: &Value) -> Vec<Value> {
    let file = format!("{}/events.jsonl", result["folder"].as_str().expect("a folder"));
    desk.read(&file).lines().map(|line| serde_json::from_str(line).expect("JSON")).collect()
}

fn json(desk: &Desk, words: &[&str]) -> Value {
    let answer = desk.call(&[words, &["--output-format", "json"]].concat());
    assert_eq!(answer.code, 0, "{words:?}: {}", answer.stderr);
    serde_json::from_str(&answer.stdout).expect("one JSON object on stdout")
}

/// The words after the program's name in a printed command.
fn words(command: &Value) -> Vec<&str> {
    command.as_str().expect("a command").split_whitespace().skip(1).collect()
}

#[test]
fn a_branch_equals_its_parent_up_to_its_start_and_replays() {
    let desk = Desk::new("branch");
    let run = |more: &[&str]| desk.json(&[&["run", "standard", "--seed", "7"], more].concat(), 0);
    let (parent, branch) = (run(&[]), run(&["--branch", "3s:1"]));
    let (of_parent, of_branch) = (events(&desk, &parent), events(&desk, &branch));
    let first_other = of_parent.iter().zip(&of_branch).find(|(one, other)| one != other).expect("the runs part").0;
    let at = first_other["at_ns"].as_u64().expect("a time");
    assert!((3_000_000_000..3_500_000_000).contains(&at), "{first_other}");

    assert_eq!(run(&["--branch", "3s:1"])["digest"], branch["digest"]);
    assert_ne!(run(&["--branch", "3s:2"])["digest"], branch["digest"]);
    assert_eq!(run(&["--branch", "3s:0"])["digest"], parent["digest"]);
    let resolved = format!("{}/scenario.json", branch["folder"].as_str().unwrap());
    let again = desk.json(&["run", &resolved], 0);
    assert_eq!(events(&desk, &again), of_branch);
}

#[test]
fn a_wrong_branch_is_refused_with_the_expected_form() {
    let desk = Desk::new("wrong-branch");
    for text in ["12", "soon:1", "12:x", ":"] {
        let answer = desk.call(&["run", "standard", "--branch", text]);
        assert!(answer.code == 2 && answer.stderr.contains("expected"), "{text}: {}", answer.stderr);
    }
}

#[test]
fn why_names_an_event_and_a_branch_that_passes() {
    let desk = Desk::new("why");
    let with_event = seeds::find("why: a decisive event", 40, |seed| {
        let run = desk.call(&["run", "dense_clients", "--seed", &seed.to_string(), "--plant", "resigned_forever"]);
        let folder = format!("sim-results/dense_clients/{seed}");
        let found = if run.code != 0 { json(&desk, &["why", &folder, "--jobs", "2"]) } else { Value::Null };
        let has_event = found["decisive"][0]["passing"].is_object();
        if has_event { Ok((folder, found)) } else { Err(found["conclusion"].to_string()) }
    });
    let (folder, found) = &with_event.unwrap();
    let decisive = &found["decisive"][0];
    let share = |chance: &Value| chance["failed"].as_f64().unwrap() / chance["runs"].as_f64().unwrap();
    assert!(share(&decisive["after"]) > share(&decisive["before"]) + 0.2, "{found}");

    assert_eq!(desk.call(&words(&decisive["passing"]["replay"])).code, 0);
    let difference = json(&desk, &words(&decisive["passing"]["diff"]));
    let first = decisive["trace_events"][0].as_u64().unwrap();
    let common = difference["common_events"].as_u64().unwrap();
    assert!(first <= common && difference["equal"] == false, "{difference}");
    assert!(desk.read(&format!("{folder}/report.html")).contains("raises the chance"));
    assert_eq!(serde_json::from_str::<Value>(&desk.read(&format!("{folder}/why.json"))).unwrap(), *found);
    assert_eq!(json(&desk, &["why", folder, "--jobs", "1"]), *found);
}

#[test]
fn why_names_no_event_if_every_schedule_fails_or_if_it_has_no_time() {
    let desk = Desk::new("why-without-event");
    let found = json(&desk, &["why", FAILS, "--seed", "1"]);
    let conclusion = found["conclusion"].as_str().unwrap();
    assert!(found["decisive"] == Value::Array(Vec::new()) && conclusion.starts_with("No moment stands out"), "{found}");

    let hurried = json(&desk, &["why", FAILS, "--seed", "1", "--time-limit", "1ms"]);
    assert!(hurried["decisive"] == Value::Array(Vec::new()) && hurried["limit"] == "time", "{hurried}");
    assert!(hurried["conclusion"].as_str().unwrap().contains("too few"), "{hurried}");

    let passes = desk.call(&["why", "standard", "--seed", "7"]);
    assert!(passes.code != 0 && passes.stderr.contains("does not fail"), "{}", passes.stderr);
}

#[test]
fn diff_of_one_seed_with_and_without_a_bug_begins_at_the_bug() {
    let desk = Desk::new("diff");
    desk.write("mended.json", desk.read(FAILS).replace(r#""plant": "restarts_as_leader", "#, ""));
    let (failed, passed) = (desk.json(&["run", FAILS], 1), desk.json(&["run", "mended.json"], 0));
    let [failed, passed] = [&failed, &passed].map(|result| result["folder"].as_str().unwrap());
    let difference = json(&desk, &["diff", failed, passed]);
    assert!(difference["first"][0]["what"].as_str().unwrap().contains("leader"), "{difference}");
    assert_eq!(json(&desk, &["diff", failed, failed])["equal"], true);

    let wrong = desk.call(&["diff", failed, "scenarios"]);
    assert!(wrong.code == 2 && wrong.stderr.contains("scenarios: found no readable verdict.json"), "{}", wrong.stderr);
}
