//! The runs that a sweep makes for one seed: the first, those with the cures of known findings, and one that checks determinism.

use std::borrow::Borrow;
use std::cell::RefCell;
use std::convert::Infallible;
use std::rc::Rc;
use std::sync::atomic::{AtomicBool, Ordering};

use crate::campaign::known::Cured;
use crate::campaign::library::Named;
use crate::campaign::store::files::WriteError;
use crate::campaign::store::results::{self, Remarks};
use crate::campaign::sweep::{SweepSettings, plan_for};
use crate::check::{CORE, Violation};
use crate::foreign::{self, Tape, runner};
use crate::outcome::{Outcome, Verdict};
use crate::prng::Prng;
use crate::scenario::Scenario;
use crate::scenario::drawn::Plan;
use crate::sim::RunOptions;
use crate::sim::foreign::answer::Prevented;
use crate::sim::observe::recorder::Trace;
use crate::sim::runner::{Played, Runner};

/// A run, and the digests of its two runs where they differ.
pub(super) struct Made {
    pub outcome: Outcome,
    pub digests: Option<(u64, u64)>,
    /// Why its folder could not be written. The run counts all the same.
    pub unwritten: Option<WriteError>,
    prevented: Vec<Prevented>,
}

impl Borrow<Outcome> for Made {
    fn borrow(&self) -> &Outcome {
        &self.outcome
    }
}

/// Runs a seed with the reporting cures, and again with a further cure for each known finding. Returns the last run, and the
/// violations of all.
pub(super) async fn run_with_cures<'a>(
    named: &'a Named,
    seed: u64,
    options: &SweepSettings,
    interrupted: &AtomicBool,
) -> (Option<Cured<'a, Made>>, Vec<Violation>) {
    let (known, mut reporting) = (&options.known, options.known.reporting_cures(named));
    loop {
        let (mut violations, mut prevented) = (Vec::new(), Vec::new());
        let run = async |named: &Named| {
            let mut made = run_one(&named.with_cures(reporting.iter().copied()), seed, options, interrupted).await;
            if let Some(Made { outcome, prevented: reports, .. }) = &mut made {
                prevented.extend(reports.drain(..).filter(|report| reporting.contains(report.cure.as_str())));
                if let Verdict::Violated(violation) = &outcome.verdict {
                    violations.push(violation.clone());
                }
            }
            Ok::<_, Infallible>(made)
        };
        let Ok(Some(mut cured)) = known.take_turns(named, run).await else { return (None, violations) };
        if let Some(unlisted) = prevented.iter().find(|report| known.reported(named, report).is_none()) {
            reporting.remove(unlisted.cure.as_str());
            continue;
        }
        known.pass_if_uncured(&cured.named, &mut cured.made.outcome);
        prevented.into_iter().for_each(|report| cured.add_prevented(report));
        return (Some(cured), violations);
    }
}

/// Runs a seed, and runs it again if it was drawn for the check of determinism. `None` if a signal has cut the run short.
async fn run_one(named: &Named, seed: u64, options: &SweepSettings, interrupted: &AtomicBool) -> Option<Made> {
    let plan = plan_for(named, seed, options.plants);
    let is_wanted = || !interrupted.load(Ordering::Relaxed);
    let trace = if options.keep_all_below.is_some() { Trace::Recorded } else { Trace::default() };
    let is_checked = is_made_twice(&named.scenario, seed, options.check_determinism);
    let tape = Rc::new(RefCell::new(if is_checked { Tape::recording() } else { Tape::default() }));
    let run = |options| {
        runner::take_turns(&plan, Runner { is_wanted: &is_wanted, packs_events: true, ..Runner::new(options) }, &tape)
    };
    let Played { finished, earlier, states, prevented, .. } = run(RunOptions { trace, ..options.run() }).await;
    if finished.outcome.is_stopped && !is_wanted() {
        return None;
    }
    let root = options.keep_all_below.as_ref();
    let remarks = Remarks { earlier: Some(&earlier), states: Some(&states), ..Remarks::default() };
    let unwritten = root.and_then(|root| results::write_run(named, root, &plan, &finished, remarks).err());
    let outcome = Outcome { trace: Vec::new(), ..finished.outcome };
    if !is_checked || foreign::misfit(&outcome).is_some() {
        return Some(Made { outcome, digests: None, unwritten, prevented });
    }
    tape.borrow_mut().play();
    let again = run(options.run()).await.finished.outcome;
    let is_cut_short = again.is_stopped && !outcome.is_stopped && !is_wanted();
    let is_comparable = !is_cut_short && !is_silent(&plan, &outcome) && !is_silent(&plan, &again);
    let digests = (again.digest != outcome.digest && is_comparable).then_some((outcome.digest, again.digest));
    // If the core breaks a rule only in the second run, that is the result of this seed.
    let is_core = |outcome: &Outcome| matches!(&outcome.verdict, Verdict::Violated(lie) if lie.property == CORE);
    let outcome = if is_core(&again) { again } else { outcome };
    Some(Made { outcome, digests, unwritten, prevented })
}

/// Whether a run is made twice. That depends on the scenario as well as the seed, because a sweep of many scenarios has few
/// seeds of each.
fn is_made_twice(scenario: &Scenario, seed: u64, (share, of): (u64, u64)) -> bool {
    share > 0 && Prng::new(seed, scenario.hash()).chance(share, of)
}

/// Whether another core may not have answered in time, as on a busy machine. Such a run cannot be compared.
pub(super) fn is_silent(plan: &Plan, outcome: &Outcome) -> bool {
    !plan.cores.is_empty() && matches!(outcome.verdict, Verdict::Undecided(_))
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_sweep_of_one_seed_of_many_scenarios_compares_some() {
        let is_checked = |number: &u32| {
            let text = format!(r#"{{"about": "Calm {number}.", "version": 1, "voters": 1}}"#);
            is_made_twice(&Scenario::parse("calm.json", &text, &[]).expect("a scenario"), 1, (5, 100))
        };
        let checked = (0..200).filter(is_checked).count();
        assert!((3..=20).contains(&checked), "{checked} of 200");
    }
}
