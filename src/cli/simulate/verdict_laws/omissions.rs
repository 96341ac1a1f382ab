//! The laws for sweeps that leave work out: exit code 0 means that the work which was asked for was judged, and held.

use std::fs;

use serde_json::json;

use crate::cli::simulate::verdict_laws::cases;
use crate::cli::simulate::verdict_laws::code::{Bug, Code};
use crate::cli::simulate::verdict_laws::project::{FURTHER, KEPT, Project, SCRIPTED};
use crate::outcome::Exit;
use crate::prng::Prng;

/// A sweep as one job or as shards, with or without a baseline. Its result is in the folder `result`.
fn any_job(project: &Project, code: &Code, flags: &str, prng: &mut Prng) -> Exit {
    project.sweep(&Code::default(), "--seeds 4", "before");
    let baseline = *prng.pick(&["", "--baseline @before", "--accept"]);
    if prng.chance(1, 2) {
        return project.sweep(code, &format!("{flags} {baseline}"), "result");
    }
    let shards = project.sweep_shards(code, flags, 2);
    project.merge(&format!("{shards} {baseline}"), "result")
}

/// A project whose scenario [`SCRIPTED`] may have an `expect`.
fn scripted(has_expect: bool) -> Project {
    let project = Project::new();
    project.add_scripted(if has_expect { json!({"leader_changes": {"at_most": 1}}) } else { json!({}) });
    project
}

#[test]
fn a_step_that_is_in_vain_in_every_run_does_not_pass() {
    for mut prng in cases(10) {
        let has_expect = prng.chance(1, 2);
        let (project, code) = (scripted(has_expect), Code { miss_percent: 100, ..Code::default() });
        let flags = format!("--seeds {} --seed-base {}", prng.range(10..30), prng.below(1 << 40));
        let expected = if has_expect { Exit::Undecided } else { Exit::Missed };
        assert_eq!(any_job(&project, &code, &flags, &mut prng), expected);
        assert!(project.report("result").contains("step was in vain"));
    }
}

#[test]
fn a_step_that_misses_by_chance_fails_nothing() {
    let mut misses = 0;
    for mut prng in cases(12) {
        let has_expect = prng.chance(1, 2);
        // One or two runs of a scenario say nothing about its step.
        let (miss_percent, runs) = if prng.chance(1, 2) { (100, prng.range(2..5)) } else { (10, prng.range(20..60)) };
        let (project, code) = (scripted(has_expect), Code { miss_percent, ..Code::default() });
        let flags = format!("--seeds {runs} --seed-base {}", prng.below(1 << 40));
        assert_eq!(any_job(&project, &code, &flags, &mut prng), Exit::Passed);
        let seeds = project.seeds_of("result", "scripted");
        let in_vain = seeds.into_iter().filter(|&seed| !code.missed_steps((SCRIPTED, seed)).is_empty()).count();
        let undecided = if has_expect { in_vain } else { 0 };
        assert_eq!(project.result("result")["undecided"], undecided);
        assert_eq!(project.report("result").matches("<skipped ").count(), undecided);
        misses += in_vain;
    }
    assert!(misses >= 10, "only {misses} steps have missed");
}

#[test]
fn a_sweep_without_a_decided_run_does_not_pass() {
    for mut prng in cases(3) {
        let (project, code) = (scripted(true), Code { miss_percent: 100, ..Code::default() });
        fs::remove_file(project.path("all/ordinary.json")).expect("a file");
        assert_eq!(any_job(&project, &code, &format!("--seeds {}", prng.range(2..4)), &mut prng), Exit::Undecided);
    }
}

#[test]
fn a_step_in_vain_hides_no_violation() {
    for mut prng in cases(3) {
        let bug = Bug { symptom: 0, scenario: SCRIPTED, percent: 100 };
        let (project, code) = (scripted(true), Code { miss_percent: 100, ..Code::default() }.with(bug));
        assert_eq!(project.sweep(&code, &format!("--seeds {}", prng.range(2..20)), "result"), Exit::Violated);
    }
}

#[test]
fn a_time_limit_may_leave_out_seeds_but_no_run_of_a_kept_file() {
    for mut prng in cases(8) {
        let (project, needed) = (Project::new(), *prng.pick(&[2, 5, ENDLESS]));
        project.keep(needed);
        let flags = format!("--seeds {ENDLESS} --time-limit {}ms", prng.range(5..30));
        let exit = match prng.chance(1, 2) {
            true => project.sweep(&Code::default(), &flags, "result"),
            false => project.merge(&project.sweep_shards(&Code::default(), &flags, 2), "result"),
        };
        let (kept, ordinary) = (project.seeds_of("result", "kept"), project.seeds_of("result", "ordinary"));
        assert_eq!(exit == Exit::Passed, kept.len() as u64 == needed, "{exit:?} after {} runs", kept.len());
        assert!(ordinary.len() + 2 >= kept.len(), "a kept file takes at most every second run of a share");
        assert!(exit != Exit::Missed || project.report("result").contains("kept.json has had "));
    }
}

#[test]
fn a_kept_file_that_needs_many_runs_starves_no_other_file() {
    for mut prng in cases(6) {
        let project = Project::new();
        project.keep(prng.range(1..9));
        project.keep_as(if prng.chance(1, 2) { "before" } else { "later" }, FURTHER, ENDLESS);
        let bug = Bug { symptom: 0, scenario: prng.below(KEPT + 1), percent: 100 };
        let flags = format!("--seeds {ENDLESS} --max-fail 1 --seed-base {}", prng.below(1 << 40));
        assert_eq!(project.sweep(&Code::default().with(bug), &flags, "result"), Exit::Violated);
        assert!(project.result("result")["runs_made"].as_u64() <= Some(3));
    }
}

#[test]
fn short_sweeps_with_different_seed_bases_find_the_bug_of_any_scenario() {
    for mut prng in cases(4) {
        let project = Project::new();
        (10..15).for_each(|number| project.add_scenario(&format!("scenario{number}"), number));
        let code = Code::default().with(Bug { symptom: 0, scenario: prng.range(10..15), percent: 100 });
        let (first, step) = (prng.below(1 << 40), *prng.pick(&[1, 6, 1000]));
        let job =
            |number: u64| project.sweep(&code, &format!("--seeds 3 --seed-base {}", first + number * step), "result");
        assert!((0..20).map(job).any(|exit| exit == Exit::Violated));
    }
}

/// No sweep of a test makes so many runs.
const ENDLESS: u64 = 4_000_000_000;
