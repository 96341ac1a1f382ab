//! The laws that hold between the commands of CI jobs: shards, merges, baselines, and the files that they leave.

use std::fs;

use serde_json::json;

use crate::cli::simulate::verdict_laws::cases;
use crate::cli::simulate::verdict_laws::code::{Bug, Code};
use crate::cli::simulate::verdict_laws::project::{FURTHER, KEPT, ORDINARY, Project};
use crate::outcome::Exit;
use crate::prng::Prng;

fn random_bug(prng: &mut Prng) -> Bug {
    Bug { symptom: prng.below(2), scenario: *prng.pick(&[ORDINARY, KEPT]), percent: *prng.pick(&[20, 50, 100]) }
}

fn code_with(bug: Bug) -> Code {
    Code::default().with(bug)
}

fn random_seeds(prng: &mut Prng, runs: u64) -> String {
    format!("--seeds {runs} --seed-base {}", prng.below(1 << 40))
}

fn has_failed(exit: Exit) -> bool {
    matches!(exit, Exit::Violated | Exit::NoProgress)
}

/// A job whose result replaces its baseline, as one sweep or as two shards.
fn job_in_place(project: &Project, code: &Code, flags: &str, prng: &mut Prng) -> Exit {
    if prng.chance(2, 3) {
        return project.sweep(code, &format!("{flags} --baseline @last"), "last");
    }
    let shards = project.sweep_shards(code, flags, 2);
    project.merge(&format!("{shards} --baseline @last"), "last")
}

#[test]
fn each_division_into_shards_ends_as_the_undivided_sweep() {
    for mut prng in cases(10) {
        let project = Project::new();
        project.keep(prng.range(6..13));
        let old_code = code_with(random_bug(&mut prng));
        project.sweep(&old_code, &random_seeds(&mut prng, 12), "before");
        let code = if prng.chance(3, 4) { old_code.with(random_bug(&mut prng)) } else { old_code };
        let baseline = if prng.chance(3, 4) { "--baseline @before" } else { "" };
        let seeds = random_seeds(&mut prng, 12);

        let undivided = project.sweep(&code, &format!("{seeds} {baseline}"), "whole");
        let baseline_of_shards = if prng.chance(1, 4) { baseline } else { "" };
        let shards = project.sweep_shards(&code, &format!("{seeds} {baseline_of_shards}"), prng.range(2..5));
        assert_eq!(project.merge(&format!("{shards} {baseline} --complete"), "joined"), undivided);
        let (whole, joined) = (project.result("whole"), project.result("joined"));
        for key in ["failures", "baseline", "digest", "options"] {
            assert_eq!(joined[key], whole[key], "{key}");
        }
    }
}

#[test]
fn shards_that_stop_at_an_old_failure_do_not_pass() {
    for mut prng in cases(2) {
        let project = Project::new();
        project.keep(4);
        let old_code = code_with(Bug { symptom: 0, scenario: KEPT, percent: 100 });
        project.sweep(&old_code, "--seeds 4", "before");
        let code = old_code.with(Bug { symptom: 1, scenario: ORDINARY, percent: 100 });
        let flags = format!("--seeds 4 --max-fail {}", prng.range(1..3));
        assert!(has_failed(project.sweep(&code, &format!("{flags} --baseline @before"), "whole")));
        let shards = project.sweep_shards(&code, &flags, 2);
        assert_ne!(project.merge(&format!("{shards} --baseline @before"), "joined"), Exit::Passed);
    }
}

#[test]
fn a_new_or_renamed_scenario_is_held_to_the_rate_of_the_baseline() {
    for mut prng in cases(4) {
        let project = Project::new();
        let rare = Bug { symptom: prng.below(2), scenario: ORDINARY, percent: 15 };
        let before = random_seeds(&mut prng, 24);
        project.sweep(&code_with(rare), &before, "before");
        let scenario = *prng.pick(&[ORDINARY, FURTHER]);
        if scenario == ORDINARY {
            fs::remove_file(project.path("all/ordinary.json")).expect("a file");
        }
        project.add_scenario("other", scenario);
        assert_eq!(project.sweep(&code_with(rare), &format!("{before} --baseline @before"), "after"), Exit::Passed);
        let code = code_with(rare).with(Bug { scenario, percent: 100, ..rare });
        assert!(has_failed(project.sweep(&code, "--seeds 24 --baseline @before", "after")));
    }
}

#[test]
fn a_kept_file_that_fails_is_old_only_if_it_failed_in_the_baseline() {
    for mut prng in cases(8) {
        let project = Project::new();
        let (runs, symptom) = (prng.range(1..5), prng.below(2));
        let similar = code_with(Bug { symptom, scenario: ORDINARY, percent: 100 });
        let returned = similar.with(Bug { symptom, scenario: KEPT, percent: 100 });
        let (was_swept, had_bug) = (prng.chance(2, 3), prng.chance(1, 2));
        if was_swept {
            project.keep(runs);
        }
        project.sweep(if had_bug { &returned } else { &similar }, "--seeds 4", "before");
        project.keep(runs);
        let exit = project.sweep(&returned, "--seeds 4 --baseline @before", "after");
        assert_eq!(exit == Exit::Passed, was_swept && had_bug);
        let reason = project.result("after")["baseline"]["failures"][0]["reason"].to_string();
        assert!(exit == Exit::Passed || reason.contains("kept.json"), "{reason}");
    }
}

#[test]
fn a_new_bug_stays_new_when_the_job_is_repeated() {
    for mut prng in cases(3) {
        let project = Project::new();
        project.keep(3);
        let old_code = code_with(Bug { symptom: 0, scenario: ORDINARY, percent: 100 });
        project.sweep(&old_code, "--seeds 4", "last");
        let code = old_code.with(Bug { symptom: prng.below(2), scenario: KEPT, percent: 100 });
        for _ in 0..3 {
            assert!(has_failed(job_in_place(&project, &code, &random_seeds(&mut prng, 4), &mut prng)));
            if prng.chance(1, 2) {
                assert_eq!(project.sweep(&code, "@nowhere --baseline @last", "last"), Exit::Usage);
            }
        }
        assert_eq!(job_in_place(&project, &old_code, "--seeds 4", &mut prng), Exit::Passed);
        assert!(has_failed(job_in_place(&project, &code, "--seeds 4", &mut prng)));
        // A cache may restore only a part of the folder.
        fs::remove_file(project.path("last/sweep.baseline.json")).expect("a file");
        assert_ne!(job_in_place(&project, &code, "--seeds 4", &mut prng), Exit::Passed);
    }
}

/// A job that takes the result of the job before it from another place than its own: as a folder, or as a single file.
fn next_job(project: &Project, code: &Code, (day, flags): (u64, &str), prng: &mut Prng) -> Exit {
    let mut baseline = format!("day{}", day - 1);
    if prng.chance(1, 3) {
        project.write("committed.json", &project.result(&baseline));
        baseline = "committed.json".to_owned();
    }
    let (seeds, out) = (random_seeds(prng, 24), format!("day{day}"));
    if prng.chance(2, 3) {
        return project.sweep(code, &format!("{seeds} --baseline @{baseline} {flags}"), &out);
    }
    let shards = project.sweep_shards(code, &seeds, 2);
    project.merge(&format!("{shards} --baseline @{baseline} {flags}"), &out)
}

#[test]
fn a_new_failure_stays_new_wherever_the_baseline_is_stored_until_it_is_accepted() {
    for mut prng in cases(6) {
        let project = Project::new();
        let old_code = code_with(Bug { symptom: 0, scenario: ORDINARY, percent: 15 });
        project.sweep(&old_code, &random_seeds(&mut prng, 48), "day0");
        // The new bug fails in another way, or makes the old failure more frequent.
        let code = code_with(Bug { symptom: prng.below(2), scenario: ORDINARY, percent: 100 });
        for day in 1..4 {
            assert!(has_failed(next_job(&project, &code, (day, ""), &mut prng)));
        }
        assert_eq!(next_job(&project, &code, (4, "--accept"), &mut prng), Exit::Passed);
        for day in 5..7 {
            assert_eq!(next_job(&project, &code, (day, ""), &mut prng), Exit::Passed);
        }
    }
}

#[test]
fn a_fixed_bug_leaves_a_baseline_that_is_handed_on_in_other_folders() {
    for mut prng in cases(3) {
        let (project, code) = (Project::new(), code_with(Bug { symptom: 0, scenario: ORDINARY, percent: 100 }));
        project.sweep(&code, "--seeds 24", "day0");
        assert_eq!(next_job(&project, &code, (1, ""), &mut prng), Exit::Passed);
        assert_eq!(next_job(&project, &Code::default(), (2, ""), &mut prng), Exit::Passed);
        assert!(has_failed(next_job(&project, &code, (3, ""), &mut prng)));
    }
}

#[test]
fn a_first_job_begins_a_baseline_that_excuses_nothing() {
    for mut prng in cases(4) {
        let (project, code) = (Project::new(), code_with(Bug { symptom: 0, scenario: ORDINARY, percent: 100 }));
        assert_eq!(project.sweep(&Code::default(), "--seeds 4 --baseline @mistyped", "other"), Exit::Usage);
        fs::create_dir(project.path("empty")).expect("a folder");
        assert_eq!(project.sweep(&Code::default(), "--seeds 4 --baseline @empty", "other"), Exit::Passed);
        for _ in 0..3 {
            assert!(has_failed(job_in_place(&project, &code, "--seeds 4", &mut prng)));
        }
        assert_eq!(project.sweep(&code, "--seeds 4 --baseline @last --accept", "last"), Exit::Passed);
        assert_eq!(job_in_place(&project, &code, "--seeds 4", &mut prng), Exit::Passed);
    }
}

#[test]
fn a_fixed_bug_that_returns_is_new() {
    for mut prng in cases(6) {
        let project = Project::new();
        project.keep(3);
        let mut scenarios = [ORDINARY, KEPT];
        prng.shuffle(&mut scenarios);
        let [bug, similar] = scenarios.map(|scenario| Bug { symptom: 0, scenario, percent: 100 });
        let fixed = if prng.chance(1, 2) { code_with(similar) } else { Code::default() };
        project.sweep(&fixed.with(bug), "--seeds 3", "last");
        // Chance explains the absence in one of these jobs, but not in all.
        let has_fixed_seeds = prng.chance(1, 2);
        for _ in 0..3 {
            let seeds = if has_fixed_seeds { "--seeds 3".to_owned() } else { random_seeds(&mut prng, 3) };
            assert_eq!(job_in_place(&project, &fixed, &seeds, &mut prng), Exit::Passed);
        }
        for _ in 0..2 {
            assert!(has_failed(job_in_place(&project, &fixed.with(bug), "--seeds 3", &mut prng)));
        }
    }
}

#[test]
fn a_failure_stays_in_the_baseline_while_its_absence_proves_nothing() {
    for mut prng in cases(3) {
        let project = Project::new();
        let bug = Bug { symptom: prng.below(2), scenario: ORDINARY, percent: 100 };
        project.sweep(&code_with(bug), "--seeds 3", "last");
        let waiver = format!("--seeds 12 --waive {}", bug.property());
        assert_eq!(job_in_place(&project, &code_with(bug), &waiver, &mut prng), Exit::Passed);
        let same_runs = random_seeds(&mut prng, 3);
        for _ in 0..3 {
            assert_eq!(job_in_place(&project, &Code::default(), &same_runs, &mut prng), Exit::Passed);
        }
        assert_eq!(job_in_place(&project, &code_with(bug), "--seeds 3", &mut prng), Exit::Passed);
    }
}

#[test]
fn shards_with_different_options_are_refused() {
    let options = [
        ["", "--waive acked_writes_survive"],
        ["--without kill", "--without pause"],
        ["", "--power-loss ordered"],
        ["", "--strict"],
        ["", "--plant restarts_as_leader"],
        ["--events-max 7", "--events-max 8"],
        ["", "--known none"],
        ["--known @one.json", "--known @other.json"],
    ];
    let (project, code) = (Project::new(), Code::default());
    project.write("one.json", &json!({"about": "One list.", "findings": []}));
    project.write("other.json", &json!({"about": "Another list.", "findings": []}));
    for (mut prng, mut flags) in cases(8).zip(options.into_iter().cycle()) {
        prng.shuffle(&mut flags);
        let shards = project.sweep_shards(&code, &format!("--seeds 2 {}", flags[0]), 2);
        assert_eq!(project.merge(&shards, "joined"), Exit::Passed);
        let share = prng.range(1..3);
        project.sweep(&code, &format!("--seeds 2 {} --partition slice:{share}/2", flags[1]), &format!("shard{share}"));
        assert_eq!(project.merge(&shards, "joined"), Exit::Usage, "{flags:?}");
    }
}

#[test]
fn a_killed_missing_or_refused_shard_leaves_no_passed_result() {
    for mut prng in cases(10) {
        let (mut project, code) = (Project::new(), Code::default());
        let shards = project.sweep_shards(&code, "--seeds 6", 2);
        assert_eq!(project.merge(&shards, "joined"), Exit::Passed);
        let share = prng.range(1..3);
        let (flags, folder) = (format!("--seeds 6 --partition slice:{share}/2"), format!("shard{share}"));
        let expected = match prng.below(4) {
            0 => {
                project.signal_at_seed = Some(prng.range(1..4));
                assert_eq!(project.sweep(&code, &flags, &folder), Exit::Terminated);
                Exit::Missed
            }
            // SIGKILL leaves the same files as this error.
            1 => {
                assert_eq!(project.sweep(&code, &format!("@nowhere {flags}"), &folder), Exit::Usage);
                Exit::Missed
            }
            2 => {
                fs::remove_dir_all(project.path(&folder)).expect("a folder");
                Exit::Missed
            }
            _ => {
                project.write(&format!("{folder}/sweep.json"), &json!({"version": 1}));
                Exit::Usage
            }
        };
        let baseline = if prng.chance(1, 2) { "--baseline @joined" } else { "" };
        assert_eq!(project.merge(&format!("{shards} {baseline}"), "joined"), expected);
    }
}
