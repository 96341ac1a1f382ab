//! Runs a plan to its end, or until the caller stops it.

use crate::check::{Detailed, Property};
use crate::outcome::Verdict;
use crate::scenario::full_plan::{COVERS_WITHIN, LaterKeys};
use crate::scenario::{FullPlan, Plan};
use crate::sim::foreign::turns::wait;
use crate::sim::foreign::{CoreError, Cores, ForeignNodes};
use crate::sim::observe::recorder::Trace;
use crate::sim::roster::Roster;
use crate::sim::world::World;
use crate::time::Instant;

pub use crate::sim::world::finish::Finished;

/// The options of a run.
#[derive(Clone, Copy, Debug, Default)]
pub struct RunOptions {
    /// Whether to record events.
    pub trace: Trace,
    /// Stop at this virtual time.
    pub until: Option<Instant>,
    /// Stop after this many events, undecided; a hundred million unless given.
    pub events_max: Option<u64>,
}

/// Runs a plan to its end. It starts no other core than kraftbed's, so a plan that names one is undecided:
/// `kraftbed::foreign::run` runs it.
pub fn run(plan: &Plan, options: RunOptions) -> Finished {
    run_while(plan, options, || true)
}

/// Runs a plan until it is done, or until `is_wanted` returns false. Like [`run()`], it starts no other core.
pub fn run_while(plan: &Plan, options: RunOptions, is_wanted: impl Fn() -> bool) -> Finished {
    run_own_nodes((plan, LaterKeys::default()), options, Vec::new(), is_wanted)
}

/// Like [`run()`], and judges these properties after the built-in ones. [The first page](crate#adding-a-property) has an example.
pub fn run_with_properties(plan: &Plan, options: RunOptions, properties: Vec<Box<dyn Property<Detailed>>>) -> Finished {
    run_own_nodes((plan, LaterKeys::default()), options, properties, || true)
}

/// Like [`run_while`], with every key of the scenario.
pub(crate) fn run_full_while(plan: &FullPlan, options: RunOptions, is_wanted: impl Fn() -> bool) -> Finished {
    run_own_nodes((plan, plan.later().clone()), options, Vec::new(), is_wanted)
}

fn run_own_nodes(
    (plan, later): (&Plan, LaterKeys),
    options: RunOptions,
    properties: Vec<Box<dyn Property<Detailed>>>,
    is_wanted: impl Fn() -> bool,
) -> Finished {
    // Kraftbed's own nodes would play instead, and their verdict would say nothing about that core.
    if let Some(core) = plan.cores.values().next() {
        let why = format!("the core {core:?} was not started: `kraftbed::foreign::run` runs plans with other cores");
        return not_run(plan, CoreError::Silent(why));
    }
    let mut world = World::with_later_keys(plan, later, options.trace, ForeignNodes::none());
    world.run_judge.judge.add(properties);
    wait(run_world(world, options, is_wanted))
}

/// The same, with other cores than ours. The plan is fitted to what they can do: see [`Cores::fit`].
pub fn run_with(plan: &Plan, options: RunOptions, cores: &mut Cores, is_wanted: impl Fn() -> bool) -> Finished {
    wait(take_turns(plan, options, cores, is_wanted))
}

/// Like [`run_with`], with every key of the scenario. [`FullPlan`] has an example of such a run.
pub fn run_full_with(
    plan: &FullPlan,
    options: RunOptions,
    cores: &mut Cores,
    is_wanted: impl Fn() -> bool,
) -> Finished {
    wait(take_turns_full(plan, options, cores, is_wanted))
}

/// Like [`run_with`], while other runs have their turns: see [`crate::sim::foreign::turns`].
pub async fn take_turns(plan: &Plan, options: RunOptions, cores: &mut Cores, is_wanted: impl Fn() -> bool) -> Finished {
    take_turns_full(&plan.clone().into(), options, cores, is_wanted).await
}

pub(crate) async fn take_turns_full(
    plan: &FullPlan,
    options: RunOptions,
    cores: &mut Cores,
    is_wanted: impl Fn() -> bool,
) -> Finished {
    let plan = cores.fit_full(plan);
    let of_upgrade = plan.later().upgrade.as_ref().and_then(|_| cores.refuse_upgrade());
    if let Some(why) = of_upgrade.or_else(|| cores.refuse_with(&plan, plan.later())) {
        return not_run(&plan, CoreError::Silent(why));
    }
    let foreign_nodes = ForeignNodes::new(cores, Roster::initial(&plan).node_count());
    let world = World::with_later_keys(&plan, plan.later().clone(), options.trace, foreign_nodes);
    run_world(world, options, is_wanted).await
}

/// The result of a run that could not begin because of its cores.
pub fn not_run(plan: &Plan, error: CoreError) -> Finished {
    // The error is the reason, even if the plan lacks its later keys.
    let plan = Plan { covers_within: COVERS_WITHIN, ..plan.clone() };
    let mut world = World::new(&plan, Trace::Digest);
    world.accuse_core(None, error);
    world.finish()
}

async fn run_world(mut world: World<'_>, options: RunOptions, is_wanted: impl Fn() -> bool) -> Finished {
    world.begin();
    let most = options.events_max.unwrap_or(EVENTS_MAX);
    loop {
        if world.foreign_nodes.have_questions() {
            world.await_answers().await;
        }
        let goes_on = world.events < most && (!world.events.is_multiple_of(EVENTS_BETWEEN_CALLS) || is_wanted());
        if !goes_on || !world.step(options.until) {
            break;
        }
    }
    world.end_foreign().await;
    let is_spent = world.events >= most;
    let mut finished = world.finish();
    if is_spent && finished.outcome.is_stopped {
        finished.outcome.verdict = Verdict::Undecided(format!("after {most} events it is not over"));
    }
    finished
}

/// The limit of events, after which a run counts as endless: a thousand times what the longest scenario needs.
const EVENTS_MAX: u64 = 100_000_000;

/// The number of events between two calls of `is_wanted`. They take a few milliseconds.
const EVENTS_BETWEEN_CALLS: u64 = 4096;
