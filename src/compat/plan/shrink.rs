//! The released parts of the search for a smaller scenario.

use std::sync::atomic::AtomicBool;
use std::time::Duration;

use crate::campaign::shrinker::trials::{Failed, Trials};
use crate::campaign::shrinker::{self, NotShrunk, Progress, ShrinkOptions, simplifications};
use crate::cli::shared::signals::Interrupted;
use crate::cli::simulate::shrink as command;
use crate::compat::plan::plan::{Plan, is_incomplete};
use crate::compat::plan::runs::if_incomplete;
use crate::compat::plan::script::{EnactedAction, all};
use crate::scenario::drawn as live;
use crate::sim::Finished;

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

/// One kind of simplification.
pub struct Pass {
    pub propose: fn(&Plan, &Failed) -> Vec<Plan>,
    /// Seeds with which each proposal is tried.
    pub tries: u64,
}

/// All kinds, in the order in which they are tried. Those that make runs cheaper come first.
pub const PASSES: &[Pass] = &[
    pass::<0>(),
    pass::<1>(),
    pass::<2>(),
    pass::<3>(),
    pass::<4>(),
    pass::<5>(),
    pass::<6>(),
    pass::<7>(),
    pass::<8>(),
    pass::<9>(),
    pass::<10>(),
    pass::<11>(),
];

const fn pass<const PLACE: usize>() -> Pass {
    let propose = |plan: &Plan, failed: &Failed| all((simplifications::PASSES[PLACE].propose)(&plan.live(), failed));
    Pass { propose, tries: simplifications::PASSES[PLACE].tries }
}

/// Makes the failure of a plan smaller.
pub fn shrink(
    plan: &Plan,
    options: &ShrinkOptions,
    interrupted: &AtomicBool,
    report: &dyn Fn(Progress),
) -> Result<Shrunk, NotShrunk> {
    converted(plan, |plan| shrinker::shrink(plan, options, None, interrupted, report))
}

/// Makes the failure of a plan smaller, and shows how far the search is.
pub fn search(plan: &Plan, options: &ShrinkOptions, interrupted: &Interrupted) -> Result<Shrunk, NotShrunk> {
    converted(plan, |plan| command::search_smaller(plan, options, Duration::MAX, interrupted))
}

/// The events of one search, unless a flag says otherwise: one to two minutes of a processor.
pub fn events_max(plan: &Plan) -> u64 {
    command::usual_events_max(&plan.live())
}

/// The size of a scenario: its nodes, clients, faults, actions and decisions together.
pub fn count_parts(plan: &Plan) -> u64 {
    simplifications::count_parts(&plan.live())
}

/// The parts of a scenario in words: `3 nodes, 1 client, 2 actions`.
pub fn parts_in_words(plan: &Plan) -> String {
    simplifications::parts_in_words(&plan.live())
}

/// The plan with the faults of its run as steps. The steps of its own are among them.
pub fn as_steps(plan: &Plan, actions: &[EnactedAction], failed: &Failed) -> Vec<Plan> {
    let actions: Vec<_> = actions.iter().map(|(at, action)| (*at, action.clone().into())).collect();
    vec![simplifications::as_steps(&plan.live(), &actions, failed).into()]
}

impl Trials<'_> {
    /// The first plan that fails in the same way. Each is run with its own seed, and then with the seeds from 1 on.
    pub fn first(&mut self, plans: &[Plan], tries: u64) -> Option<(Plan, Failed)> {
        let plans: Vec<_> = plans.iter().map(Plan::live).filter(|plan| !is_incomplete(plan)).collect();
        self.first_failing(&plans, tries).map(|(plan, failed)| (plan.into(), failed))
    }
}

fn converted(
    plan: &Plan,
    search: impl FnOnce(&live::Plan) -> Result<shrinker::Shrunk, NotShrunk>,
) -> Result<Shrunk, NotShrunk> {
    let plan = plan.live();
    if let Some(undecided) = if_incomplete(&plan) {
        return Err(NotShrunk::Passed(Box::new(undecided)));
    }
    let shrinker::Shrunk { text, plan, played, original, progress } = search(&plan)?;
    Ok(Shrunk { text, plan: plan.into(), finished: played.finished, original: original.finished, progress })
}
