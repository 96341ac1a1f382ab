//! Scenario files of the same name in different folders keep their results apart.
#![expect(clippy::disallowed_methods, reason = "scenarios are files")]

use std::process::{Child, Stdio};

use serde_json::Value;

use crate::program::Desk;

/// Writes a small scenario with this reason.
fn write(desk: &Desk, folder: &str, about: &str) {
    let text = format!(
        r#"{{ "about": "{about}", "version": 1, "voters": 1, "duration": "1s",
             "workload": [{{ "clients": 1, "kind": "append", "operations": 3 }}] }}"#
    );
    std::fs::create_dir_all(desk.folder.join(folder)).expect("the folder can be made");
    std::fs::write(desk.folder.join(folder).join("small.json"), text).expect("the folder can be written");
}

/// The reason of the scenario whose result is in this folder.
fn about(desk: &Desk, result: &str) -> Option<String> {
    let text = std::fs::read_to_string(desk.folder.join("sim-results").join(result).join("scenario.json")).ok()?;
    let scenario: Value = serde_json::from_str(&text).expect("a result holds its scenario");
    scenario["about"].as_str().map(str::to_owned)
}

#[test]
fn a_result_replaces_only_results_of_its_own_scenario_file() {
    let desk = Desk::new("namesakes");
    write(&desk, "ours", "Ours.");
    write(&desk, "theirs", "Theirs.");
    let run = |file: &str, result: &str| {
        let answer = desk.call(&["run", file, "--seed", "3"]);
        assert_eq!(answer.code, 0, "{}", answer.stderr);
        assert!(answer.stdout.contains(&format!("files: sim-results/{result} ")), "{file}: {}", answer.stdout);
    };

    run("ours/small.json", "small/3");
    run("theirs/small.json", "theirs-small/3");
    assert_eq!(about(&desk, "small/3").as_deref(), Some("Ours."));
    assert_eq!(about(&desk, "theirs-small/3").as_deref(), Some("Theirs."));

    // An edited file is still the same scenario, by whatever path.
    write(&desk, "ours", "Ours, edited.");
    write(&desk, "theirs", "Theirs, edited.");
    run("./ours/../ours/small.json", "small/3");
    run("theirs/small.json", "theirs-small/3");
    assert_eq!(about(&desk, "small/3").as_deref(), Some("Ours, edited."));
    assert_eq!(about(&desk, "theirs-small/3").as_deref(), Some("Theirs, edited."));
}

/// Two terminals, or two jobs of a CI, may make the same run.
#[test]
fn a_result_is_whole_if_several_commands_write_it() {
    let desk = Desk::new("at_the_same_time");
    write(&desk, "ours", "Ours.");
    let mut run = desk.command(&["run", "ours/small.json", "--seed", "3"]);
    let start = |_| run.stdout(Stdio::null()).spawn().expect("the program starts");
    let runs: Vec<Child> = (0..8).map(start).collect();
    for mut run in runs {
        assert!(run.wait().expect("it ends").success());
    }
    let kept = ["verdict.json", "scenario.json", "trace.kbed", "summary.txt"];
    assert!(kept.iter().all(|file| desk.folder.join("sim-results/small/3").join(file).is_file()));
}

#[test]
fn a_sweep_keeps_the_results_of_both() {
    let desk = Desk::new("namesakes_in_a_sweep");
    write(&desk, "ours", "Ours.");
    write(&desk, "theirs", "Theirs.");
    let answer =
        desk.call(&["sweep", "ours/small.json", "theirs/small.json", "--seeds", "4", "--keep", "all", "--jobs", "2"]);
    assert_eq!(answer.code, 0, "{}", answer.stderr);
    for seed in [1, 2] {
        let folders = ["small", "ours-small", "theirs-small"].map(|name| about(&desk, &format!("{name}/{seed}")));
        let mut kept: Vec<String> = folders.into_iter().flatten().collect();
        kept.sort();
        assert_eq!(kept, ["Ours.", "Theirs."], "seed {seed}");
    }
}

#[test]
fn build_servers_get_a_different_name_for_each() {
    let desk = Desk::new("namesakes_in_junit");
    write(&desk, "ours", "Ours.");
    write(&desk, "theirs", "Theirs.");
    let sweep = ["sweep", "ours/small.json", "theirs/small.json", "--seeds", "2", "--index", "swept"];
    for words in [&sweep[..], &["merge", "swept"]] {
        let answer = desk.call(&[words, &["--junit", "junit.xml"]].concat());
        assert_eq!(answer.code, 0, "{}", answer.stderr);
        let report = desk.read("junit.xml");
        for name in ["ours/small", "theirs/small"] {
            assert!(report.contains(&format!("<testsuite name=\"{name}\"")), "{report}");
            assert!(report.contains(&format!("name=\"seed 1\" classname=\"{name}\"")), "{report}");
        }
    }
}
