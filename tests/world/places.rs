//! Where commands write: the share of a job, the folder of a result, and paths that look like formats.
#![expect(clippy::disallowed_methods, reason = "tests read what the program wrote")]

use crate::program::{Answer, Desk};

/// A desk with a scenario that passes and one that fails, both of a few events.
fn desk(name: &str) -> Desk {
    let desk = Desk::new(name);
    let passes = r#""about": "One voter.", "version": 1, "voters": 1, "duration": "1s", "otherwise": "neutral""#;
    let fails = r#""plant": "restarts_as_leader", "steps": [{"at": "60ms", "do": {"kill": 0, "lasting": "1s"}}]"#;
    for (file, text) in [("passes.json", format!("{{{passes}}}")), ("fails.json", format!("{{{passes}, {fails}}}"))] {
        desk.write(file, text);
    }
    desk
}

/// Runs one job of a Slurm array.
fn job(desk: &Desk, partition: &str, (array, step): (&[u64], u64), id: u64) -> Answer {
    let mut command = desk.command(&["sweep", "passes.json", "--seeds", "4", "--partition", partition]);
    let (count, least, most) = (array.len() as u64, array[0], array[array.len() - 1]);
    for (name, value) in [("ID", id), ("COUNT", count), ("MIN", least), ("MAX", most), ("STEP", step)] {
        command.env(format!("SLURM_ARRAY_TASK_{name}"), value.to_string());
    }
    Answer::of(command.output().expect("the built program starts"))
}

fn shares(desk: &Desk) -> Vec<String> {
    let folders = std::fs::read_dir(desk.folder.join("sim-results/shards")).expect("a job has run");
    let mut names: Vec<String> = folders.flatten().map(|of| of.file_name().to_string_lossy().into_owned()).collect();
    names.sort();
    names
}

#[test]
fn a_slurm_array_with_a_stride_runs_all_shares() {
    for (array, step) in [([0, 2, 4, 6], 2), ([7, 11, 15, 19], 4), ([101, 102, 103, 104], 1)] {
        for partition in ["auto", "auto/4"] {
            let desk = desk("strides");
            for id in array {
                let answer = job(&desk, partition, (&array, step), id);
                assert_eq!(answer.code, 0, "{}", answer.stderr);
            }
            assert_eq!(shares(&desk), ["1-of-4", "2-of-4", "3-of-4", "4-of-4"], "{array:?} with {partition}");
        }
    }
}

#[test]
fn a_slurm_list_repeats_shares_or_is_refused() {
    let desk = desk("lists");
    for partition in ["auto", "auto/3"] {
        let answer = job(&desk, partition, (&[1, 4, 5], 1), 4);
        assert_eq!(answer.code, 2);
        assert!(answer.stderr.contains("uneven gaps") && answer.stderr.contains("--array=0-2"), "{}", answer.stderr);
    }
    for id in [1, 3] {
        assert_eq!(job(&desk, "auto/4", (&[1, 3], 2), id).code, 0);
    }
    assert_eq!(shares(&desk), ["2-of-4", "4-of-4"], "the shares of jobs 1 and 3 of --array=0-3");
}

#[test]
fn shrink_writes_into_the_result_that_it_was_given() {
    let desk = desk("shrink of a result");
    assert_eq!(desk.call(&["run", "fails.json"]).code, 1);
    std::fs::rename(desk.folder.join("sim-results/fails/1"), desk.folder.join("report")).expect("a result");
    std::fs::remove_dir_all(desk.folder.join("sim-results")).expect("a folder");
    let verdict = || std::fs::read(desk.folder.join("report/verdict.json")).expect("a verdict");
    let before = verdict();
    for given in ["./report", "report/scenario.json"] {
        let answer = desk.call(&["shrink", given]);
        assert_eq!(answer.code, 0, "{}", answer.stderr);
        assert!(answer.stdout.contains("report/smaller.json\n"), "{}", answer.stdout);
        std::fs::remove_file(desk.folder.join("report/smaller.json")).expect("it was written");
    }
    assert!(verdict() == before && !desk.folder.join("sim-results").exists());
}

#[test]
fn a_command_says_that_it_takes_json_for_a_path() {
    let desk = desk("json as a path");
    assert_eq!(desk.call(&["sweep", "fails.json", "--seeds", "1"]).code, 1);
    let (result, written) = ("sim-results/fails/1", desk.folder.join("json"));
    for words in
        [&["report", result][..], &["export", result, "--to", "shiviz"], &["shrink", result], &["merge", "sim-results"]]
    {
        let answer = desk.call(&[words, &["-o", "json"]].concat());
        assert!(answer.stderr.contains("takes a path, not a format: the result goes to ./json"), "{}", answer.stderr);
        assert!(written.exists(), "{words:?}");
        assert!(!desk.call(&[words, &["-o", "./json"]].concat()).stderr.contains("not a format"), "{words:?}");
        let _ = std::fs::remove_file(&written);
    }
}

#[test]
fn the_replay_of_a_result_is_named_after_its_scenario() {
    let desk = desk("replay of a result");
    assert_eq!(desk.call(&["run", "fails.json"]).code, 1);
    for result in ["sim-results/fails/1", "sim-results/fails-replay/1"] {
        let answer = desk.call(&["run", result]);
        assert!(answer.stdout.contains("\nfiles: sim-results/fails-replay/1\n"), "{}", answer.stdout);
    }
    // A name that is a path is not taken.
    let file = desk.folder.join("sim-results/fails/1/verdict.json");
    let verdict = std::fs::read_to_string(&file).expect("a verdict");
    std::fs::write(file, verdict.replace("\"scenario\": \"fails\"", "\"scenario\": \"../out\"")).expect("written");
    let answer = desk.call(&["run", "sim-results/fails/1"]);
    assert!(answer.stdout.contains("\nfiles: sim-results/scenario/1\n"), "{}", answer.stdout);
}
