//! The released functions that run a plan.

use crate::compat::plan::plan::{KEYS_MISSING, is_incomplete};
use crate::scenario::drawn as live;
use crate::sim::Finished;
use crate::sim::foreign::CoreError;
use crate::sim::runner::Played;

/// The functions of `sim`, which start no process.
pub(crate) mod simulated {
    use crate::check::Detailed;
    use crate::compat::check::property::{Property, adapted_properties};
    use crate::compat::plan::full_plan::FullPlan;
    use crate::compat::plan::plan::Plan;
    use crate::compat::plan::runs::if_incomplete;
    use crate::scenario::drawn as live;
    use crate::sim::foreign::turns::wait;
    use crate::sim::foreign::{CoreError, Cores};
    use crate::sim::runner::{Played, Runner};
    use crate::sim::{Finished, RunOptions};

    /// Runs a plan to its end. It starts no other core than kraftbed's, so a plan that names one is undecided.
    /// [`Run`](crate::campaign::Run) runs every scenario.
    pub fn run(plan: &Plan, options: RunOptions) -> Finished {
        run_while(plan, options, || true)
    }

    /// Runs a plan until it is done, or until `is_wanted` returns false. Like [`run()`], it starts no other core.
    pub fn run_while(plan: &Plan, options: RunOptions, is_wanted: impl Fn() -> bool) -> Finished {
        with_own_nodes(&plan.live(), Runner { is_wanted: &is_wanted, ..Runner::new(options) })
    }

    /// Like [`run()`], and judges these properties after the built-in ones.
    pub fn run_with_properties(
        plan: &Plan,
        options: RunOptions,
        properties: Vec<Box<dyn Property<Detailed>>>,
    ) -> Finished {
        with_own_nodes(&plan.live(), Runner { properties: adapted_properties(properties), ..Runner::new(options) })
    }

    /// Like [`run_while`], with other cores than ours. The plan is fitted to what they can do: see [`Cores::fit`].
    pub fn run_with(plan: &Plan, options: RunOptions, cores: &mut Cores, is_wanted: impl Fn() -> bool) -> Finished {
        wait(take_turns(plan, options, cores, is_wanted))
    }

    /// Like [`run_with`], with every key of the scenario.
    pub fn run_full_with(
        plan: &FullPlan,
        options: RunOptions,
        cores: &mut Cores,
        is_wanted: impl Fn() -> bool,
    ) -> Finished {
        wait(with_cores(&plan.live(), Runner { is_wanted: &is_wanted, ..Runner::new(options) }, cores))
    }

    /// Like [`run_with`], while other runs have their turns: see [`crate::sim::foreign::turns`].
    pub async fn take_turns(
        plan: &Plan,
        options: RunOptions,
        cores: &mut Cores,
        is_wanted: impl Fn() -> bool,
    ) -> Finished {
        with_cores(&plan.live(), Runner { is_wanted: &is_wanted, ..Runner::new(options) }, cores).await
    }

    /// The result of a run that could not begin because of its cores.
    pub fn not_run(plan: &Plan, error: CoreError) -> Finished {
        Played::not_begun(&plan.live(), error).finished
    }

    fn with_own_nodes(plan: &live::Plan, mut runner: Runner<'_>) -> Finished {
        if let Some(core) = plan.cores.values().next() {
            let why =
                format!("the core {core:?} was not started: `kraftbed::foreign::run` runs plans with other cores");
            return Played::not_begun(plan, CoreError::Silent(why)).finished;
        }
        if_incomplete(plan).unwrap_or_else(|| wait(runner.with_own_nodes(plan)).finished)
    }

    async fn with_cores(plan: &live::Plan, mut runner: Runner<'_>, cores: &mut Cores) -> Finished {
        match if_incomplete(plan) {
            Some(undecided) => undecided,
            None => runner.with_cores(plan, cores).await.finished,
        }
    }
}

/// The functions of `foreign`, which start the cores that a plan names.
pub(crate) mod with_processes {
    use std::cell::RefCell;
    use std::rc::Rc;

    use crate::check::Evidence;
    use crate::compat::plan::full_plan::FullPlan;
    use crate::compat::plan::plan::Plan;
    use crate::compat::plan::runs::if_incomplete;
    use crate::foreign::{Tape, runner};
    use crate::sim::foreign::turns::wait;
    use crate::sim::runner::Runner;
    use crate::sim::{Finished, RunOptions};

    /// Runs a plan to its end, with the cores that it names.
    pub fn run(plan: &Plan, options: RunOptions) -> Finished {
        run_while(plan, options, || true)
    }

    /// Like [`run()`], with every key of the scenario. [`FullPlan`] has an example.
    pub fn run_full(plan: &FullPlan, options: RunOptions) -> Finished {
        let plan = plan.live();
        if_incomplete(&plan).unwrap_or_else(|| runner::run(&plan, options))
    }

    /// Runs a plan to its end, or until `is_wanted` returns false, with the cores that it names.
    pub fn run_while(plan: &Plan, options: RunOptions, is_wanted: impl Fn() -> bool) -> Finished {
        wait(take_turns(plan, options, &is_wanted, &Rc::default()))
    }

    /// The same, while other runs of this thread have their turns. The tape records the messages and answers, or
    /// compares them with those of an earlier run. A run that is compared gets another process than the earlier one.
    pub async fn take_turns(
        plan: &Plan,
        options: RunOptions,
        is_wanted: &impl Fn() -> bool,
        tape: &Rc<RefCell<Tape>>,
    ) -> Finished {
        let plan = plan.live();
        match if_incomplete(&plan) {
            Some(undecided) => undecided,
            None => runner::take_turns(&plan, Runner { is_wanted, ..Runner::new(options) }, tape).await.finished,
        }
    }

    /// The plan that its cores can play: without the faults that one of them cannot take, and without the properties
    /// for which one of them shows too little. The plan as it is, if a core cannot be started.
    pub fn fit(plan: Plan) -> Plan {
        runner::fit(plan.live()).into()
    }

    /// Like [`fit`], with every key of the scenario.
    pub fn fit_full(plan: FullPlan) -> FullPlan {
        runner::fit(plan.live()).into()
    }

    /// The evidence that the nodes of a plan provide to the judge. `None` if a core cannot be started.
    pub fn evidence(plan: &Plan) -> Option<Evidence> {
        runner::evidence(&plan.live())
    }

    /// Why the cores of a plan cannot play it; `None` if they can.
    pub fn refusal(plan: &Plan) -> Option<String> {
        runner::refusal(&plan.live())
    }
}

/// The undecided result of a plan that has lost keys of its scenario.
pub(super) fn if_incomplete(plan: &live::Plan) -> Option<Finished> {
    is_incomplete(plan).then(|| Played::not_begun(plan, CoreError::Silent(KEYS_MISSING.to_owned())).finished)
}
