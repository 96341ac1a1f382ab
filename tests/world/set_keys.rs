//! `--set KEY=VALUE` gives the run of an edited file, and stays with the results of that run.

use serde_json::{Value, json};

use crate::program::{Answer, Desk};

const SCENARIO: &str = r#"{"about": "A node restarts.", "version": 1, "voters": 3, "duration": "200ms",
"settings": {"election_timeout": "100ms", "fetch_timeout": "200ms", "request_timeout": "200ms"},
"steps": [{"when": {"leader": "agreed"}, "do": {"kill": "leader", "lasting": "10ms"}}]}"#;

fn desk(name: &str) -> Desk {
    let desk = Desk::new(&format!("set-keys/{name}"));
    desk.write("a.json", SCENARIO);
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
    serde_json::from_str(&call(desk, &format!("{line} --output-format json"), code).printed).expect("JSON")
}

fn file(desk: &Desk, path: &str) -> Value {
    serde_json::from_str(&desk.read(path)).expect("JSON")
}

#[test]
fn a_run_with_set_keys_is_that_of_an_edited_file() {
    let desk = desk("edited");
    let mut edited = file(&desk, "a.json");
    edited["voters"] = json!(5);
    edited["settings"]["latency"] = json!(["1ms", "3ms"]);
    edited["steps"][0]["do"]["lasting"] = json!("50ms");
    edited["steps"][0]["after"] = json!("20ms");
    edited["node_settings"] = json!({ "2": { "fetch_timeout": "150ms" } });
    desk.write("edited.json", edited.to_string());
    let values = [
        "voters=4",
        "voters=5",
        r#"settings.latency=["1ms","3ms"]"#,
        "steps[0].do.lasting=50ms",
        "steps.0.after=20ms",
        "node_settings.2.fetch_timeout=150ms",
    ];
    let run = result(&desk, &format!("run a.json --set {}", values.join(" --set ")), 0);
    assert_eq!(run["digest"], result(&desk, "run edited.json", 0)["digest"]);
    assert_eq!(run["options"]["set"], json!(values));
    let replay = run["replay"].as_str().expect("a command");
    assert!(replay.contains(r#" --set 'settings.latency=["1ms","3ms"]' "#), "{replay}");
    let folder = run["folder"].as_str().expect("a folder");
    assert_eq!(run["digest"], result(&desk, &format!("run {folder}"), 0)["digest"], "the resolved file has the values");
}

#[test]
fn a_wrong_key_or_value_is_refused_with_its_flag() {
    let desk = desk("wrong");
    for (value, words) in [
        ("voters", r#"found no "=", expected KEY=VALUE"#),
        ("settings..sync=1ms", r#"found the key "settings..sync""#),
        ("steps[0=1", r#"found the key "steps[0""#),
        ("settings.latency=[1ms,2ms]", "found a value that is not JSON"),
        ("fetch_timeout=1s", r#"fetch_timeout: found an unknown key, expected "settings.fetch_timeout""#),
        ("settings.fetch_timeot=1s", r#"settings.fetch_timeot: found an unknown key, expected "fetch_timeout""#),
        ("settings.fetch_timeout=1000", "found 1000, expected a duration"),
        ("steps.1.at=1s", r#"steps: found "1", expected an index of this list, from 0 to 0"#),
        ("duration.most=1s", r#"duration: found "200ms", expected an object or a list"#),
    ] {
        for command in ["run", "sweep"] {
            let error = call(&desk, &format!("{command} a.json --set {value} --set observers=1"), 2).stderr;
            let names_flag = error.contains("--set") && error.contains(value) && !error.contains("observers=1");
            assert!(names_flag && error.contains(words), "{value}: {error}");
        }
    }
}

#[test]
fn results_with_different_values_stay_apart() {
    let desk = desk("apart");
    let flags = ["", " --set voters=1", " --set voters=2"];
    for flag in flags {
        call(&desk, &format!("sweep a.json --seeds 1 --keep all{flag}"), 0);
    }
    let count = |folder: &str| std::fs::read_dir(desk.folder.join(folder)).expect("a folder").count();
    assert_eq!(count("sim-results/a"), flags.len(), "each value has its own folder for seed 1");
    assert_eq!(count("sim-results"), flags.len() + 1, "each value has its own folder for the sweep");
    assert_eq!(file(&desk, "sim-results/sweep/sweep.json")["options"], json!({}));
}

#[test]
fn only_shards_with_the_same_values_are_merged() {
    let desk = desk("shards");
    for (folder, share, voters) in [("one", 1, 2), ("two", 2, 2), ("other", 2, 1)] {
        call(
            &desk,
            &format!("sweep a.json --seeds 2 --partition slice:{share}/2 --set voters={voters} -o {folder}"),
            0,
        );
    }
    call(&desk, "merge one two -o joined", 0);
    assert_eq!(file(&desk, "joined/sweep.json")["options"]["set"], json!(["voters=2"]));
    let error = call(&desk, "merge one other -o mixed", 2).stderr;
    assert!(error.contains("--set differs: voters=2 in one, voters=1 in other"), "{error}");
}

#[test]
fn a_failure_that_needs_a_value_can_be_shrunk_and_kept() {
    let desk = desk("failure");
    // Without its step, the file has no restart that could show the bug.
    let mut calm = file(&desk, "a.json");
    let steps = calm["steps"].take();
    calm["steps"] = json!([]);
    desk.write("calm.json", calm.to_string());
    let words = format!("calm.json --plant restarts_as_leader --set steps={steps}");
    let run = result(&desk, &format!("run {words}"), 1);
    let folder = run["folder"].as_str().expect("a folder");
    call(&desk, &format!("shrink {words} --events-max 3000"), 0);
    let smaller = result(&desk, &format!("run {folder}/smaller.json"), 0);
    assert_eq!(smaller["property"], "leaders_are_elected", "the smaller file expects its violation");
    call(&desk, &format!("keep {folder} --out kept --runs-max 90"), 0);
    call(&desk, "sweep kept --plant restarts_as_leader", 1);
}
