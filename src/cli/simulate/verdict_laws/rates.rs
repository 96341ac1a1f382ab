//! The laws about the numbers of failures, which take many sweeps.

use crate::campaign::sweep::run_made;
use crate::cli::simulate::verdict_laws::cases;
use crate::cli::simulate::verdict_laws::code::{Bug, Code};
use crate::outcome::Exit;
use crate::prng::Prng;
use crate::report::index::baseline::Baseline;
use crate::report::index::{Index, Swept};
use crate::report::schema::baseline::BaselineReport;
use crate::report::schema::flags::RunFlags;
use crate::report::schema::sweep::KnownViolation;

/// A sweep with random seeds, and so many runs of each of the [`SCENARIOS`].
fn sweep(code: &Code, runs_each: u64, prng: &mut Prng) -> Index {
    weighted_sweep(code, [runs_each; SCENARIOS as usize], prng)
}

fn weighted_sweep(code: &Code, runs: [u64; SCENARIOS as usize], prng: &mut Prng) -> Index {
    let mut index = Index::default();
    let first_seed = prng.below(1 << 40);
    for number in 0..SCENARIOS {
        let (name, path) = (number.to_string(), format!("{number}.json"));
        index.scenarios.push(Swept { path, name, hash: number, is_pinned: false, covers_within: 0, expects: None });
        for seed in first_seed..first_seed + runs[number as usize] {
            index.runs.push(run_made(number as usize, &code.outcome((number, seed), &[]), Vec::new(), 0));
        }
    }
    index
}

fn compare(before: &Index, after: &Index) -> BaselineReport {
    Baseline::new(String::new(), before, &RunFlags::default()).compare(after).report
}

/// Code with up to so many bugs, each with one of these rates.
fn random_code(bugs_max: u64, percents: &[u64], prng: &mut Prng) -> Code {
    let bugs = prng.range(1..bugs_max + 1);
    let bug = |symptom| Bug { symptom, scenario: prng.below(SCENARIOS), percent: *prng.pick(percents) };
    Code { bugs: (0..bugs).map(bug).collect(), ..Code::default() }
}

/// The runs of a sweep fail one after another: in an old way, or at a known finding.
#[test]
fn a_further_failed_run_never_makes_a_failing_sweep_pass() {
    let mut failing_sweeps = 0;
    for mut prng in cases(25) {
        let code = random_code(3, &[20, 40], &mut prng);
        let before = sweep(&code, 10, &mut prng);
        let mut after = sweep(&Code::default(), 10, &mut prng);
        let mut order = Vec::from_iter(0..after.runs.len());
        prng.shuffle(&mut order);
        let mut has_failed = false;
        for number in order {
            let run = &mut after.runs[number];
            if prng.chance(1, 3) {
                let bug = Bug { percent: 100, ..*prng.pick(&code.bugs) };
                let outcome = Code::default().with(bug).outcome((bug.scenario, run.seed), &[]);
                *run = run_made(run.scenario, &outcome, Vec::new(), 0);
            } else {
                let name = if prng.chance(3, 4) { "frequent".to_owned() } else { format!("rare_{number}") };
                run.known.push(KnownViolation { name, ..KnownViolation::default() });
            }
            let fails = compare(&before, &after).verdict != Exit::Passed;
            assert!(fails || !has_failed, "run {number} has made the sweep pass");
            has_failed = fails;
        }
        failing_sweeps += u64::from(has_failed);
    }
    assert!(failing_sweeps >= 20, "only {failing_sweeps} sweeps have failed");
}

/// The baseline has twice as many runs, and can expect each bug about five times or more.
#[test]
fn unchanged_code_seldom_fails_against_its_own_baseline() {
    let (mut sweeps, mut failed, mut failed_unseen) = (0, 0, 0);
    for mut prng in cases(200) {
        let code = random_code(6, &[15, 20, 30], &mut prng);
        let report = compare(&sweep(&code, 40, &mut prng), &sweep(&code, 20, &mut prng));
        sweeps += 1;
        failed += u64::from(report.verdict != Exit::Passed);
        failed_unseen += u64::from(report.failures.iter().any(|failure| failure.baseline_runs == 0));
    }
    println!("{failed} of {sweeps} sweeps failed, {failed_unseen} of them for a bug that the baseline had missed");
    assert!(failed * 100 <= sweeps * 5);
}

#[test]
fn a_changed_weight_is_no_new_bug_and_hides_none() {
    let (mut sweeps, mut false_alarms) = (0, 0);
    for mut prng in cases(100) {
        let bug = Bug { symptom: 0, scenario: prng.below(SCENARIOS), percent: *prng.pick(&[40, 70, 100]) };
        let mut sweep_of = |bug: Bug| {
            let runs = [(); SCENARIOS as usize].map(|()| 30 * *prng.pick(&[1, 4, 10]));
            weighted_sweep(&Code::default().with(bug), runs, &mut prng)
        };
        let (before, after) = (sweep_of(bug), sweep_of(bug));
        sweeps += 1;
        false_alarms += u64::from(compare(&before, &after).verdict != Exit::Passed);
        let (rare, constant) = (sweep_of(Bug { percent: 20, ..bug }), sweep_of(Bug { percent: 100, ..bug }));
        assert_eq!(compare(&rare, &constant).verdict, Exit::Violated);
    }
    assert!(false_alarms * 100 <= sweeps * 3, "{false_alarms} of {sweeps} sweeps have failed");
}

const SCENARIOS: u64 = 3;
