//! The recorded replay of a run that has failed in a sweep, and the search for the cause if the replay differs.

use std::cell::RefCell;
use std::rc::Rc;

use crate::adapters::processes::limits;
use crate::adapters::{Tape, runner};
use crate::campaign::attempts::is_silent;
use crate::campaign::sweep::{Failure, SweepSettings, Update, plan_for};
use crate::progress::Task;
use crate::scenario::drawn::Plan;
use crate::sim::RunOptions;
use crate::sim::adapter_protocol::turns::wait;
use crate::sim::runner::{Played, Runner};
use crate::trace::recorder::Trace;
use crate::trace::states::NodeStates;

/// Runs the smallest seed again, recorded; it must fail as it did in the sweep. `None` if no time is left for that.
pub(super) fn record(
    failure: &mut Failure,
    nondeterminism: &mut Option<(String, u64, u64, u64)>,
    options: &SweepSettings,
    report: &dyn Fn(Update<'_>),
) -> Option<NodeStates> {
    #[cfg(test)]
    if options.made_up.is_some() {
        return None;
    }
    if let Some(real) = &options.real {
        let (finished, states) = real.take(&failure.named, failure.seed)?;
        failure.finished = Some(finished);
        return Some(states);
    }
    let plan = plan_for(&failure.named, failure.seed, options.plants);
    runner::end_used_processes(&plan);
    let Played { finished, states, .. } = runner::play_in_time(&plan, recorded(options))?;
    let is_decided = !is_silent(&plan, &finished.outcome);
    if !is_decided || finished.outcome.digest != failure.digest {
        if is_decided {
            let digests = (failure.named.name.clone(), failure.seed, failure.digest, finished.outcome.digest);
            nondeterminism.get_or_insert(digests);
        }
        let difference = is_decided.then(|| first_difference(&plan, options)).flatten();
        report(Update::OtherReplay { named: &failure.named, finished: &finished, states: &states, difference });
    }
    // A run that did not fail again says nothing about the failure.
    failure.finished = Some(finished).filter(|again| again.outcome.signature().as_ref() == Some(&failure.signature));
    Some(states)
}

/// Makes the run without and then with a recording, and describes the first answer of a core that differs.
fn first_difference(plan: &Plan, options: &SweepSettings) -> Option<String> {
    let _task = Task::begin(format_args!("comparing two runs of {} with seed {}", plan.name, plan.seed));
    let (tape, is_wanted) = (Rc::new(RefCell::new(Tape::recording())), || !limits::is_overdue());
    let run = |options| wait(runner::take_turns(plan, Runner { is_wanted: &is_wanted, ..Runner::new(options) }, &tape));
    run(options.run());
    tape.borrow_mut().play();
    run(recorded(options));
    tape.take().difference
}

fn recorded(options: &SweepSettings) -> RunOptions {
    RunOptions { trace: Trace::Recorded, ..options.run() }
}
