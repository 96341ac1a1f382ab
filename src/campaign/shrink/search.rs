//! The search: one kind of simplification after another, until none of them works any more.

use std::sync::atomic::AtomicBool;

use crate::campaign::shrink::simplifications::{PASSES, Pass, as_steps, count_parts};
use crate::campaign::shrink::trials::{Failed, Trials, read};
use crate::foreign;
use crate::outcome::Verdict;
use crate::scenario::FullPlan;
use crate::scenario::full_plan::{COVERS_WITHIN, LaterKeys};
use crate::scenario::plan::{Expect, Plan};
use crate::scenario::voter_step::{Verb, VoterStep};
use crate::sim::observe::recorder::Trace;
use crate::sim::{Finished, RunOptions};

pub use crate::campaign::shrink::options::{Progress, ShrinkOptions};

/// The smallest scenario that was found.
#[derive(Debug)]
pub struct Shrunk {
    /// The scenario as a file.
    pub text: String,
    pub plan: Plan,
    /// Its run, recorded.
    pub finished: Finished,
    /// The recorded run of the original scenario.
    pub original: Finished,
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
pub fn shrink(
    plan: &Plan,
    options: &ShrinkOptions,
    interrupted: &AtomicBool,
    report: &dyn Fn(Progress),
) -> Result<Shrunk, NotShrunk> {
    shrink_full(&plan.clone().into(), options, interrupted, report)
}

/// The same with every key of the scenario. Of the later keys, only those about snapshots, voters and dense faults change.
pub(crate) fn shrink_full(
    plan: &FullPlan,
    options: &ShrinkOptions,
    interrupted: &AtomicBool,
    report: &dyn Fn(Progress),
) -> Result<Shrunk, NotShrunk> {
    let recorded = RunOptions { trace: Trace::Recorded, ..RunOptions::default() };
    let original = foreign::run_full(plan, recorded);
    let Some(first) = Failed::of(&original.outcome) else { return Err(NotShrunk::Passed(Box::new(original))) };
    let mut trials = Trials::new(options, interrupted, &first).with_later_keys(plan.later());
    let (mut best, mut failed) = (Plan::clone(plan), first.clone());
    // The goals of the operator become steps, too. If the failure is lost that way, the operator stays.
    let without_operator = vec![LaterKeys { operator: None, ..plan.later().clone() }];
    let stepped = trials.first_with(without_operator, &as_steps(plan, &original.actions, &failed), TRIES_AS_STEPS);
    let stepped = stepped.or_else(|| {
        plan.later().operator?;
        let mut faults = original.actions.clone();
        faults.retain(|(_, action)| VoterStep::of(action).is_none_or(|step| matches!(step.verb, Verb::Reformat(_))));
        trials.first(&as_steps(plan, &faults, &failed), TRIES_AS_STEPS)
    });
    if let Some(found) = stepped {
        (best, failed) = found;
    }
    loop {
        while let Some(found) =
            trials.first_with(trials.later_keys().simpler(), std::slice::from_ref(&best), TRIES_WITH_SIMPLER_KEYS)
        {
            (best, failed) = found;
        }
        let before = best.clone();
        for Pass { propose, tries } in PASSES {
            while let Some(found) = trials.first(&propose(&best, &failed), *tries) {
                (best, failed) = found;
                report(trials.progress(count_parts(&best)));
            }
            report(trials.progress(count_parts(&best)));
        }
        if best == before || trials.is_over() {
            break;
        }
    }
    let progress = trials.progress(count_parts(&best));
    let text = file_of(FullPlan::new(best, trials.later_keys().clone()), &original);
    let scenario = read(&text).map_err(|error| NotShrunk::Unreadable(error.to_string()))?;
    let plan = scenario.draw_full(scenario.seed().unwrap_or(1), &plan.name);
    let finished = foreign::run_full(&plan, recorded);
    match Failed::of(&finished.outcome) {
        Some(again) if again.signature == first.signature => {
            Ok(Shrunk { text, plan: plan.into_plan(), finished, original, progress })
        }
        _ => Err(NotShrunk::Unstable(text)),
    }
}

/// The scenario as a file that says where it comes from, and expects its violation if a bug is planted.
fn file_of(mut plan: FullPlan, original: &Finished) -> String {
    let Verdict::Violated(violation) = &original.outcome.verdict else {
        unreachable!("only failures are made smaller")
    };
    let (scenario, seed) = (&original.outcome.scenario, original.outcome.seed);
    plan.about = format!("The violation of {} by {scenario} with seed {seed}, made smaller.", violation.property);
    let is_planted = plan.quirks.each().any(|plant| !plant.is_harmless());
    // The search has removed the expected changes of leadership, unless they are what is violated.
    let violates = (is_planted || plan.expect.violates.is_some()).then(|| violation.property.to_owned());
    plan.expect = Expect { violates, within_seeds: None, leader_changes: plan.expect.leader_changes };
    plan.covers_within = COVERS_WITHIN;
    plan.to_short_text()
}

/// Seeds with which the faults as steps are tried.
const TRIES_AS_STEPS: u64 = 50;

/// Seeds with which simpler keys about snapshots, voters and dense faults are tried.
const TRIES_WITH_SIMPLER_KEYS: u64 = 8;
