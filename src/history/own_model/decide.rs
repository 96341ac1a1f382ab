//! The verdict on the operations of one key.
//!
//! A violation is slow to prove beside many open operations, because each choice among them must fail. So a search that
//! is stuck pauses now and then for a second one, in which open operations may repeat. If even that one cannot pass the
//! return at which the first is stuck, no order can.

use crate::history::engine::{Budget, Exhausted};
use crate::history::own_model::nodes::OpenUse;
use crate::history::own_model::plan::{Plan, Rank};
use crate::history::own_model::search::{Found, Goal, Search};
use crate::history::own_model::{Call, Placed, Stop, Transitions};

/// The verdict on one key.
#[derive(Clone, Debug)]
pub(crate) struct Decision {
    /// The index of the first call whose return no order passes; `None` if the calls are linearizable.
    pub accused: Option<usize>,
    /// An order that explains every answer before the return of the accused call, or else all answers.
    pub order: Vec<Placed>,
    /// The steps of all searches.
    pub steps: u64,
}

/// Decides the calls of one key.
pub(crate) fn decide(calls: &[Call], model: &mut dyn Transitions, budget: &Budget<'_>) -> Result<Decision, Stop> {
    let plan = Plan::new(calls);
    reach(Goal { plan: &plan, returns: plan.returns(), is_optional: &[] }, model, budget)
}

/// Decides whether an order reaches the goal.
pub(super) fn reach(goal: Goal<'_>, model: &mut dyn Transitions, budget: &Budget<'_>) -> Result<Decision, Stop> {
    let mut search = Search::new(goal, OpenUse::Once);
    let mut pause_steps = STEPS_PER_CALL * goal.plan.calls.len() as u64;
    let mut refuting_steps = 0;
    // The returns that repeated open operations are known to pass.
    let mut passable: Rank = if goal.plan.open_groups.is_empty() { Rank::MAX } else { 0 };
    let found = loop {
        let steps_left = budget.steps_max.saturating_sub(refuting_steps);
        if let Some(found) = search.run(model, &Budget { steps_max: pause_steps.min(steps_left), ..*budget })? {
            break found;
        }
        if search.steps() >= steps_left {
            return Err(Stop::Exhausted(Exhausted::Steps));
        }
        if search.passed() >= passable {
            let mut refuter = Search::new(Goal { returns: search.passed() + 1, ..goal }, OpenUse::Repeated);
            let steps_max = pause_steps.saturating_mul(GROWTH).min(steps_left - search.steps());
            let bytes_max = budget.bytes_max.saturating_sub(search.bytes());
            match refuter.run(model, &Budget { steps_max, bytes_max, ..*budget }) {
                Ok(Some(Found::NoOrder)) => {
                    refuting_steps += refuter.steps();
                    break Found::NoOrder;
                }
                Ok(Some(Found::Order)) => passable = refuter.passed(),
                Ok(None) => {}
                // The first search may still find an order in its own memory.
                Err(Stop::Exhausted(Exhausted::Memory)) => passable = Rank::MAX,
                Err(stop) => return Err(stop),
            }
            refuting_steps += refuter.steps();
        }
        pause_steps = pause_steps.saturating_mul(GROWTH);
    };
    let accused = (found == Found::NoOrder).then(|| goal.plan.index(search.passed()));
    Ok(Decision { accused, order: search.longest_order(), steps: search.steps() + refuting_steps })
}

/// The steps for each call before the first pause. Most valid histories need fewer.
const STEPS_PER_CALL: u64 = 32;

/// The factor by which the steps grow from pause to pause.
const GROWTH: u64 = 4;
