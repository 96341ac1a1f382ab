//! The operations that a violation needs.
//!
//! To delete a write from a history would make an innocent read look wrong. So an operation is *released* instead: it
//! may take effect between its invocation and its return, or not at all. That only allows more orders. The conflict is
//! a set of operations that has no order although all others are released, and from which no further one can be
//! released.

use std::ops::Range;

use crate::history::engine::{Budget, Exhausted};
use crate::history::own_model::decide::reach;
use crate::history::own_model::plan::{Plan, Rank};
use crate::history::own_model::search::Goal;
use crate::history::own_model::{Call, Class, Stop, Transitions};

/// The operations that cannot all have ended as they did.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(crate) struct Conflict {
    /// The indexes of the calls that it needs, in the order of their returns. The accused call is the last.
    pub needed: Vec<usize>,
    /// The calls of which a limit left open whether it needs them.
    pub untested: Vec<usize>,
}

/// Reduces a violation whose proof took `proof_steps`. The only error is that of [`Stop::Broken`].
pub(crate) fn reduce(
    calls: &[Call],
    accused: usize,
    proof_steps: u64,
    model: &mut dyn Transitions,
    budget: &Budget<'_>,
) -> Result<Conflict, (Class, String)> {
    let plan = Plan::new(calls);
    let last = plan.rank(accused).expect("invariant: an accused call has returned");
    let trial_steps = proof_steps.saturating_mul(2).saturating_add(TRIAL_STEPS_MIN).min(budget.steps_max);
    let mut steps_left = trial_steps.saturating_mul(TRIALS_AT_FULL_COST).min(ALL_STEPS_MAX);
    let mut is_optional = vec![false; last as usize];
    let mut conflict = Conflict { needed: Vec::new(), untested: Vec::new() };
    // Late operations are tried last, so a conflict keeps those that are near the accused one.
    let mut ranges: Vec<Range<Rank>> = Vec::from_iter((last > 0).then_some(0..last));
    while let Some(range) = ranges.pop() {
        let ranks = range.start as usize..range.end as usize;
        is_optional[ranks.clone()].fill(true);
        let goal = Goal { plan: &plan, returns: last + 1, is_optional: &is_optional };
        let steps_max = trial_steps.min(steps_left);
        let trial = match steps_max {
            0 => Err(Stop::Exhausted(Exhausted::Steps)),
            _ => reach(goal, model, &Budget { steps_max, ..*budget }),
        };
        let cost = trial.as_ref().map_or(steps_max, |decision| decision.steps + calls.len() as u64);
        steps_left = steps_left.saturating_sub(cost);
        let has_order = match trial {
            Ok(decision) if decision.accused.is_some() => continue,
            Ok(_) => true,
            Err(Stop::Exhausted(_)) => false,
            Err(Stop::Broken(class, how)) => return Err((class, how)),
        };
        is_optional[ranks].fill(false);
        // Many released operations make a trial slow. Then only the latest ones get further trials.
        let is_worth_halving = has_order || range.end == last && steps_left > 0;
        if range.len() > 1 && is_worth_halving {
            let latest = if has_order { range.len() / 2 } else { (range.len() / 2).min(LATEST_MAX) };
            let middle = range.end - latest as Rank;
            ranges.extend([middle..range.end, range.start..middle]);
        } else {
            let list = if has_order { &mut conflict.needed } else { &mut conflict.untested };
            list.extend(range.map(|rank| plan.index(rank)));
        }
    }
    conflict.needed.push(accused);
    Ok(conflict)
}

/// The steps that a trial gets beyond twice those of the proof.
const TRIAL_STEPS_MIN: u64 = 50_000;

/// All trials together get the steps of so many.
const TRIALS_AT_FULL_COST: u64 = 32;

/// And at most so many steps.
const ALL_STEPS_MAX: u64 = 100_000_000;

/// The operations that get further trials after one that a limit has ended.
const LATEST_MAX: usize = 32;
