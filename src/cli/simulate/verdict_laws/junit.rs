//! The same laws for `kraftbed junit`. A model gives the adapter's answer for each run, and a test stands for a scenario.

use serde_json::{Value, json};

use crate::campaign::store::stored::Stored;
use crate::cli::junit::arguments::Arguments;
use crate::cli::junit::summary;
use crate::cli::simulate::verdict_laws::cases;
use crate::cli::simulate::verdict_laws::code::{Bug, Code};
use crate::cli::simulate::verdict_laws::project::Project;
use crate::junit::judged::Judged;
use crate::junit::results::{Results, RunResult, VERSION};
use crate::junit::run::{CALM, Run};
use crate::outcome::Exit;
use crate::prng::Prng;

/// The code, after an edit that has moved all lines by `shift`.
struct Edited<'a> {
    code: &'a Code,
    shift: u64,
}

impl Edited<'_> {
    /// Bugs come in pairs that have the same outcome and the same class of exception.
    fn run(&self, test: u64, seed: u64) -> Run {
        let Some(bug) = self.code.first_bug((test, seed), &[]).filter(|_| seed != CALM) else {
            return serde_json::from_value(json!({"outcome": "passed"})).expect("a run");
        };
        let (outcome, kind, exception) = KINDS[bug.symptom as usize / 2];
        let method = ["Shop.order", "Shop.sell"][bug.symptom as usize % 2];
        let part = json!({"exception": exception, "message": format!("item {seed} is lost"), "places": [method]});
        let place = format!("{exception} at ShopTest.java:{}", bug.symptom + self.shift);
        let answer = json!({"outcome": outcome, "place": place, "symptom": {"kind": kind, "parts": [part]}});
        serde_json::from_value(answer).expect("a run")
    }

    /// Judges and stores the runs as the command does.
    fn sweep(&self, project: &Project, flags: &str, out: &str) -> Exit {
        println!("with {:?}", self.code);
        let arguments: Arguments = project.parse(flags, out);
        let (folder, (share, shares)) = (arguments.folder(), arguments.partition.share);
        arguments.partition.prepare_files(Stored::TESTS, &folder, arguments.junit.as_deref()).expect("a folder");
        let baseline = summary::read_baseline(&arguments.baseline, &folder).expect("a baseline");
        let mut results = Results { version: VERSION, shares: ([share].into(), shares), ..Results::default() };
        for test in (0..TESTS).filter(|test| test % shares == share - 1) {
            let runs = results.tests.entry(format!("ShopTest#test{test}")).or_default();
            (CALM..=SEEDS).for_each(|seed| runs.add(seed, RunResult::new(&self.run(test, seed), 0)));
        }
        let judged = Judged::new(results, baseline.as_ref());
        summary::write(&judged, &folder, arguments.junit.as_deref()).expect("the files");
        project.checked(judged.exit, out)
    }
}

fn sweep(project: &Project, code: &Code, flags: &str, out: &str, prng: &mut Prng) -> Exit {
    Edited { code, shift: prng.below(100) }.sweep(project, flags, out)
}

fn random_bug(prng: &mut Prng) -> Bug {
    Bug { symptom: prng.below(2 * KINDS.len() as u64), scenario: prng.below(TESTS), percent: 40 }
}

/// Another bug in the same test, with the same class of exception.
fn sibling(bug: Bug) -> Bug {
    Bug { symptom: bug.symptom ^ 1, percent: 100, ..bug }
}

#[test]
fn a_failure_is_old_after_an_edit_and_another_failure_of_its_test_is_new() {
    for mut prng in cases(12) {
        let (project, bug) = (Project::of_tests(), random_bug(&mut prng));
        let old_code = Code::default().with(bug);
        let without_baseline = sweep(&project, &old_code, "", "before", &mut prng);
        assert_ne!(without_baseline, Exit::Passed);
        assert_eq!(sweep(&project, &old_code, "--baseline @before", "after", &mut prng), Exit::Passed);
        assert_eq!(project.result("after")["baseline"]["old_unsure"], 0);
        for code in [old_code.with(sibling(bug)), Code::default().with(Bug { percent: 40, ..sibling(bug) })] {
            assert_eq!(sweep(&project, &code, "--baseline @before", "after", &mut prng), without_baseline);
        }
    }
}

#[test]
fn each_division_of_tests_into_shards_ends_as_the_undivided_sweep() {
    for mut prng in cases(8) {
        let (project, old_code) = (Project::of_tests(), Code::default().with(random_bug(&mut prng)));
        sweep(&project, &old_code, "", "before", &mut prng);
        let code = if prng.chance(3, 4) { old_code.with(random_bug(&mut prng)) } else { old_code };
        let (code, shares) = (Edited { code: &code, shift: 7 }, prng.range(2..TESTS + 1));
        let undivided = code.sweep(&project, "--baseline @before", "whole");
        let mut shards = String::new();
        for share in 1..=shares {
            code.sweep(&project, &format!("--partition slice:{share}/{shares}"), &format!("shard{share}"));
            shards += &format!(" @shard{share}");
        }
        assert_eq!(project.merge(&format!("{shards} --baseline @before"), "joined"), undivided);
        for key in ["baseline", "categories", "digest", "old_tests"] {
            assert_eq!(project.result("joined")[key], project.result("whole")[key], "{key}");
        }
    }
}

#[test]
fn a_new_failure_of_a_known_test_stays_new_when_the_job_is_repeated() {
    for mut prng in cases(4) {
        let (project, bug) = (Project::of_tests(), random_bug(&mut prng));
        let old_code = Code::default().with(bug);
        sweep(&project, &old_code, "", "last", &mut prng);
        for _ in 0..3 {
            assert_ne!(
                sweep(&project, &old_code.with(sibling(bug)), "--baseline @last", "last", &mut prng),
                Exit::Passed
            );
        }
        assert_eq!(sweep(&project, &old_code, "--baseline @last", "last", &mut prng), Exit::Passed);
    }
}

#[test]
fn a_new_failure_of_a_test_stays_new_in_other_folders_until_it_is_accepted() {
    for mut prng in cases(3) {
        let (project, code) = (Project::of_tests(), Code::default().with(random_bug(&mut prng)));
        sweep(&project, &Code::default(), "", "day0", &mut prng);
        let passes = ["", "", "--accept", ""].into_iter().zip(0..).map(|(flags, day)| {
            let flags = format!("--baseline @day{day} {flags}");
            sweep(&project, &code, &flags, &format!("day{}", day + 1), &mut prng) == Exit::Passed
        });
        assert_eq!(Vec::from_iter(passes), [false, false, true, true]);
    }
}

#[test]
fn an_older_baseline_excuses_its_failures_and_says_that_it_cannot_tell_them_apart() {
    for mut prng in cases(4) {
        let (project, code) = (Project::of_tests(), Code::default().with(random_bug(&mut prng)));
        sweep(&project, &code, "", "before", &mut prng);
        let mut older = project.result("before");
        let tests = older["tests"].as_object_mut().expect("tests").values_mut();
        for run in tests.flat_map(|test| test["runs"].as_object_mut().expect("runs").values_mut()) {
            run["signature"] = Value::Null;
        }
        project.write("older.json", &older);
        assert_eq!(sweep(&project, &code, "--baseline @older.json", "after", &mut prng), Exit::Passed);
        let compared = &project.result("after")["baseline"];
        assert!(compared["old"] != 0 && compared["old_unsure"] == compared["old"], "{compared}");
    }
}

const TESTS: u64 = 3;
const SEEDS: u64 = 20;

/// The outcome, the kind of symptom, and the class of the exception.
const KINDS: [(&str, &str, &str); 4] = [
    ("failed", "assertion", "AssertionFailedError"),
    ("failed", "exception", "NullPointerException"),
    ("timed_out", "wait_timeout", "TimeoutException"),
    ("blocked", "blocked", ""),
];
