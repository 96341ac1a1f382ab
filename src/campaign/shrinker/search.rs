//! The search: one kind of simplification after another, until none of them works any more.

use std::sync::atomic::AtomicBool;

use crate::adapters::runner;
use crate::campaign::shrinker::demands::{drop_waivers_of_cores, is_demand, may_need_faults, waive_demands};
use crate::campaign::shrinker::options::{Progress, ShrinkOptions};
use crate::campaign::shrinker::simplifications::{
    PASSES, PASSES_FOR_DEMANDS, PASSES_WITH_ALL_FAULTS, PASSES_WITH_ROLES, Pass, as_steps, count_parts, usual_features,
};
use crate::campaign::shrinker::trials::{Failed, Trials, read};
use crate::outcome::Verdict;
use crate::scenario::drawn::{COVERS_WITHIN, Expect, Plan};
use crate::sim::cluster::faults::enacted::TimedAction;
use crate::sim::runner::Played;
use crate::sim::{Finished, RunOptions};
use crate::trace::recorder::Trace;

/// The smallest scenario that was found.
#[derive(Debug)]
pub(crate) struct Shrunk {
    /// The scenario as a file.
    pub text: String,
    pub plan: Plan,
    /// Its run, recorded.
    pub played: Played,
    /// The recorded run of the original scenario.
    pub original: Played,
    pub progress: Progress,
}

/// Why there is no smaller scenario.
#[derive(Debug)]
pub enum NotShrunk {
    /// The run does not fail, or comes to no verdict.
    Passed(Box<Finished>),
    /// The smallest scenario cannot be read again, for this reason.
    Unreadable(String),
    /// The smallest scenario, which did not fail when it was run again.
    Unstable(String),
}

/// Makes the failure of a plan smaller.
pub(crate) fn shrink(
    plan: &Plan,
    options: &ShrinkOptions,
    runs_max: Option<u64>,
    interrupted: &AtomicBool,
    report: &dyn Fn(Progress),
) -> Result<Shrunk, NotShrunk> {
    let recorded = RunOptions { trace: Trace::Recorded, ..RunOptions::default() };
    let original = runner::play_until_overdue(plan, recorded);
    let outcome = &original.finished.outcome;
    let (Some(first), Verdict::Violated(violation)) = (Failed::of(outcome), &outcome.verdict) else {
        return Err(NotShrunk::Passed(Box::new(original.finished)));
    };
    let mut trials = Trials::new(options, interrupted, &first).with_runs_max(runs_max.unwrap_or(u64::MAX));
    let mut start = plan.clone();
    drop_waivers_of_cores(&mut start);
    let best = if is_demand(violation.property) {
        let passes = if may_need_faults(plan) { PASSES_WITH_ALL_FAULTS } else { PASSES_FOR_DEMANDS };
        simplify(&mut trials, (start, first.clone()), passes.iter(), report)
    } else {
        let stepped = with_faults_as_steps(&mut trials, &start, original.actions.clone(), &first);
        let passes = if plan.roles.is_empty() { PASSES } else { PASSES_WITH_ROLES };
        let passes = [&USUAL_FEATURES].into_iter().chain(passes);
        let mut best = simplify(&mut trials, stepped.unwrap_or((start, first.clone())), passes, report);
        waive_demands(&mut best);
        best
    };
    let progress = trials.progress(count_parts(&best));
    let text = file_of(best, &original.finished);
    let scenario = read(&text).map_err(|error| NotShrunk::Unreadable(error.to_string()))?;
    let plan = scenario.plan(scenario.seed().unwrap_or(1), &plan.name);
    let played = runner::play(&plan, recorded);
    match Failed::of(&played.finished.outcome) {
        Some(again) if again.signature == first.signature => Ok(Shrunk { text, plan, played, original, progress }),
        _ => Err(NotShrunk::Unstable(text)),
    }
}

/// Repeats the passes until none of them finds a simpler plan, or until no more runs may be made.
fn simplify<'a>(
    trials: &mut Trials<'_>,
    (mut best, mut failed): (Plan, Failed),
    passes: impl Iterator<Item = &'a Pass> + Clone,
    report: &dyn Fn(Progress),
) -> Plan {
    loop {
        let before = best.clone();
        for Pass { propose, tries } in passes.clone() {
            report(trials.progress(count_parts(&best)));
            while let Some(found) = trials.first_failing(&propose(&best, &failed), *tries) {
                (best, failed) = found;
                report(trials.progress(count_parts(&best)));
            }
        }
        if best == before || trials.is_over() {
            report(trials.progress(count_parts(&best)));
            return best;
        }
    }
}

/// The plan with the faults of its run as steps, if it fails in the same way. The goals of the operator become steps, too.
/// If the failure is lost that way, the operator stays.
fn with_faults_as_steps(
    trials: &mut Trials<'_>,
    plan: &Plan,
    mut actions: Vec<TimedAction>,
    failed: &Failed,
) -> Option<(Plan, Failed)> {
    let without_operator = Plan { operator: None, ..as_steps(plan, &actions, failed) };
    trials.first_failing(&[without_operator], TRIES_AS_STEPS).or_else(|| {
        plan.operator?;
        actions.retain(|(_, action)| !action.is_request());
        trials.first_failing(&[as_steps(plan, &actions, failed)], TRIES_AS_STEPS)
    })
}

/// The scenario as a file that says where it comes from, and expects its violation if a bug is planted.
fn file_of(mut plan: Plan, original: &Finished) -> String {
    let Verdict::Violated(violation) = &original.outcome.verdict else {
        unreachable!("only failures are made smaller")
    };
    let (scenario, seed) = (&original.outcome.scenario, original.outcome.seed);
    plan.about = format!("The violation of {} by {scenario} with seed {seed}, made smaller.", violation.property);
    let is_planted = plan.plants.each().any(|plant| !plant.is_harmless());
    let violates = (is_planted || plan.expect.violates.is_some()).then(|| violation.property.to_owned());
    plan.expect = Expect { violates, within_seeds: None, ..plan.expect };
    plan.covers_within = COVERS_WITHIN;
    plan.to_short_text()
}

/// Seeds with which the faults as steps are tried.
const TRIES_AS_STEPS: u64 = 50;

/// Usual keys about snapshots, voters and dense faults.
const USUAL_FEATURES: Pass = Pass { propose: |plan, _| usual_features(plan), tries: 8 };
