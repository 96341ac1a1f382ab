//! Runs in which other cores than ours play nodes.

use std::cell::{Cell, RefCell};
use std::collections::BTreeSet;
use std::future::poll_fn;
use std::rc::Rc;
use std::task::Poll;

use crate::adapters::build::built_in;
use crate::adapters::builds;
use crate::adapters::lists;
use crate::adapters::name::CoreName;
use crate::adapters::processes::hub::Hub;
use crate::adapters::processes::limits;
use crate::adapters::processes::pool::{self, Choice};
use crate::adapters::processes::tape::Tape;
use crate::check::Evidence;
use crate::outcome::{Exit, Outcome, Verdict};
use crate::progress::Task;
use crate::scenario::drawn::Plan;
use crate::sim::adapter_protocol::core::{is_misfit, split_settings};
use crate::sim::adapter_protocol::features::Feature;
use crate::sim::adapter_protocol::turns::wait;
use crate::sim::adapter_protocol::{Core, CoreError, Cores};
use crate::sim::roster::Roster;
use crate::sim::runner::{Played, Runner};
use crate::sim::{Finished, RunOptions};
use crate::trace::core_log;

/// Runs a plan to its end, with the cores that it names.
pub fn run(plan: &Plan, options: RunOptions) -> Finished {
    play(plan, options).finished
}

/// The same, with the states of the nodes.
pub(crate) fn play(plan: &Plan, options: RunOptions) -> Played {
    wait(take_turns(plan, Runner::new(options), &Rc::default()))
}

/// The same for a run that only explains a result. `None` if a signal leaves no time for it.
pub(crate) fn play_in_time(plan: &Plan, options: RunOptions) -> Option<Played> {
    let _task = Task::begin(format_args!("repeating {} with seed {}, to explain its result", plan.name, plan.seed));
    let played = (!limits::is_overdue()).then(|| play_until_overdue(plan, options));
    played.filter(|played| !limits::is_overdue() || !played.finished.outcome.is_stopped)
}

/// The same as [`play`], but a signal or the thread's time limit leaves the run undecided. For a run that is expected to fail.
pub(crate) fn play_until_overdue(plan: &Plan, options: RunOptions) -> Played {
    let runner = Runner { is_wanted: &|| !limits::is_overdue(), packs_events: true, ..Runner::new(options) };
    let mut played = wait(take_turns(plan, runner, &Rc::default()));
    if !played.try_unpack() {
        (played.earlier, played.states.changes) = Default::default();
    }
    let outcome = &mut played.finished.outcome;
    let has_no_result = outcome.verdict == Verdict::Passed || outcome.exit() == Exit::NothingSelected;
    if outcome.is_stopped && has_no_result && limits::is_overdue() {
        outcome.verdict = Verdict::Undecided("the time limit or a signal has stopped the run".to_owned());
    }
    played
}

/// Ends the processes of those cores of a plan that ask for `fresh_replays`, so that its next run gets new ones.
pub(crate) fn end_used_processes(plan: &Plan) {
    let cores = plan.all_cores().filter(|core| builds::declared(core).features.contains(&Feature::FreshReplays));
    cores.for_each(|core| pool::retire_all(split_settings(core).0));
}

/// The same as [`play`] for a run that is written as a result. Most events of a long one stay packed.
pub(crate) fn run_packed(plan: &Plan, options: RunOptions) -> Played {
    let _task = task_of(plan);
    wait(take_turns(plan, Runner { packs_events: true, ..Runner::new(options) }, &Rc::default()))
}

/// The task of a command that makes only this run.
pub(crate) fn task_of(plan: &Plan) -> Task {
    Task::begin(format_args!("running {} with seed {}", plan.name, plan.seed))
}

/// Runs a plan while other runs of this thread have their turns. The tape records the messages and answers, or compares
/// them with those of an earlier run. A run that is compared gets another process than the earlier one.
pub(crate) async fn take_turns(plan: &Plan, mut runner: Runner<'_>, tape: &Rc<RefCell<Tape>>) -> Played {
    if plan.all_cores().next().is_none() {
        return runner.with_own_nodes(plan).await;
    }
    // A program's properties serve for one run.
    let can_repeat = runner.properties.is_empty();
    let mut choice = if tape.borrow().is_played() { Choice::Other } else { Choice::Own };
    let mut _turn = None;
    loop {
        let mut team = match Team::take(plan, choice, tape) {
            Ok(team) => team,
            Err(error) => return Played::not_begun(plan, error),
        };
        let mut played = runner.with_cores(plan, &mut team.cores).await;
        builds::remember_warnings(team.cores.warnings());
        let finished = &mut played.finished;
        let standard_error: String = team.hubs.iter().map(|hub| hub.take_log()).collect();
        if !finished.core_log.is_empty() && !standard_error.is_empty() {
            finished.core_log += core_log::STANDARD_ERROR;
        }
        finished.core_log += &standard_error;
        let Some(error) = team.cores.error().cloned() else { return played };
        pool::retire(&team.hubs);
        let is_shared = team.hubs.iter().any(|hub| hub.process().is_shared());
        if misfit(&finished.outcome).is_some() || !is_shared || !can_repeat {
            return played;
        }
        // Any world of the process may have caused it. A run in a process of its own shows whether it was this one.
        drop(team);
        _turn = Some(AloneTurn::wait().await);
        if !(runner.is_wanted)() || (matches!(error, CoreError::Silent(_)) && limits::short_wait().is_some()) {
            let why = format!(
                "the runs of one process ended together, and no time was left to find the one at fault; a sweep with \
                 --core-timeout and without a time limit finds it: {error}"
            );
            finished.outcome.verdict = Verdict::Undecided(why);
            return played;
        }
        tape.borrow_mut().rewind();
        choice = Choice::Alone;
    }
}

/// The difference, if a run has ended because its adapter does not fit the build of the core. Other runs would end so too.
pub(crate) fn misfit(outcome: &Outcome) -> Option<&str> {
    if let Verdict::Undecided(why) = &outcome.verdict { Some(why.as_str()).filter(|why| is_misfit(why)) } else { None }
}

/// Starts a core, so that one which cannot be started can be refused before anything is run. The next run of this
/// thread uses it. `tell` is called when it must be built first.
pub fn open(core: &str, tell: &dyn Fn(&str)) -> Result<(), CoreError> {
    let core = split_settings(core).0;
    built_in::command(core, tell)?;
    let _task = Task::begin(format_args!("starting the core {core}"));
    begin(core, Choice::Any, &Rc::default()).map(|_| ())
}

/// The plan that its cores can play: without the faults that one of them cannot take, and without the properties for
/// which one of them shows too little. The plan as it is, if a core cannot be started.
pub fn fit(plan: Plan) -> Plan {
    if plan.all_cores().next().is_none() {
        return plan;
    }
    match Team::take(&plan, Choice::Any, &Rc::default()) {
        Ok(team) => team.cores.fitted(plan),
        Err(_) => plan,
    }
}

/// The evidence that the nodes of a plan provide to the judge. `None` if a core cannot be started.
pub(crate) fn evidence(plan: &Plan) -> Option<Evidence> {
    Some(Team::take(plan, Choice::Any, &Rc::default()).ok()?.cores.evidence())
}

/// Why the nodes of a plan cannot get the core of its upgrade; `None` if they can, or if it has none.
pub(crate) fn refusal_of_upgrade(plan: &Plan) -> Option<String> {
    plan.upgrade.as_ref()?;
    Team::take(plan, Choice::Any, &Rc::default()).ok()?.cores.refuse_upgrade()
}

/// Whether a core of the plan need not have pre-votes.
pub(crate) fn lacks_pre_vote(plan: &Plan) -> bool {
    Team::take(plan, Choice::Any, &Rc::default()).is_ok_and(|team| team.cores.lack_pre_vote(plan))
}

/// Why the cores of a plan cannot play it; `None` if they can.
pub fn refusal(plan: &Plan) -> Option<String> {
    plan.all_cores().next()?;
    Team::take(plan, Choice::Any, &Rc::default()).ok()?.cores.refusal(plan)
}

/// The turn of the one run on this thread that has a process of its own. When a shared process ends, each of its runs
/// needs one, and all of them at once could take more memory than there is.
struct AloneTurn;

thread_local! {
    static ALONE_TURN_IS_TAKEN: Cell<bool> = const { Cell::new(false) };
}

impl AloneTurn {
    async fn wait() -> AloneTurn {
        poll_fn(|_| if ALONE_TURN_IS_TAKEN.replace(true) { Poll::Pending } else { Poll::Ready(()) }).await;
        AloneTurn
    }
}

impl Drop for AloneTurn {
    fn drop(&mut self) {
        ALONE_TURN_IS_TAKEN.set(false);
    }
}

/// The cores of one plan, each with a place in its process.
struct Team {
    cores: Cores,
    hubs: Vec<Rc<Hub>>,
}

impl Team {
    fn take(plan: &Plan, choice: Choice, tape: &Rc<RefCell<Tape>>) -> Result<Team, CoreError> {
        // Settings are told at the start of a node, so one process plays with and without them.
        let commands: BTreeSet<&str> = plan.all_cores().map(|core| split_settings(core).0).collect();
        let (mut cores, mut hubs) = (Vec::new(), Vec::new());
        for command in &commands {
            // A question about the core itself needs no process, which may hang or take long to start.
            let greeting = builds::greeting(command).filter(|_| choice == Choice::Any);
            if let Some(core) = greeting.and_then(|it| Core::open(Box::new(move |_| Poll::Ready(Ok(it.clone())))).ok())
            {
                cores.push(core);
                continue;
            }
            let (core, hub) = begin(command, choice, tape)?;
            cores.push(core);
            hubs.push(hub);
        }
        let index = |core: &str| commands.iter().position(|command| *command == split_settings(core).0);
        let (roster, of_node) = (Roster::initial(plan), |node| index(&plan.core_of(node)?));
        let of = roster.members().map(|node| of_node(node.0)).collect();
        let upgrade = plan.upgrade.as_ref().and_then(|upgrade| index(&upgrade.to));
        let mut cores = Cores::new(cores, of).with_upgrade(upgrade);
        cores.of_roles = roster.nodes_of_roles().filter_map(|node| of_node(node.0)).collect();
        cores.of_clients = of_node(builds::node_of_workload(plan));
        cores.are_users_own = commands.iter().all(|command| CoreName::parse(command).is_none());
        cores.are_compared = tape.borrow().is_on();
        Ok(Team { cores, hubs })
    }
}

/// A core for one run.
fn begin(core: &str, choice: Choice, tape: &Rc<RefCell<Tape>>) -> Result<(Core, Rc<Hub>), CoreError> {
    let (hub, slot) = pool::take(core, choice)?;
    let (name, tape) = (core.to_owned(), Rc::clone(tape));
    // The greeting belongs to no run.
    let mut is_greeted = false;
    let opened = Core::open(Box::new(move |line| {
        if !std::mem::replace(&mut is_greeted, true) {
            return Poll::Ready(slot.greet(line).inspect(|greeting| builds::remember(&name, greeting)));
        }
        let Poll::Ready(answer) = slot.ask(line)? else { return Poll::Pending };
        Poll::Ready(tape.borrow_mut().note(line, &answer).map(|()| answer))
    }));
    match opened {
        Ok(opened) => {
            lists::remember(core, opened.hello());
            Ok((opened, hub))
        }
        Err(error) => {
            pool::retire(&[hub]);
            Err(error)
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::sim::adapter_protocol::turns::in_turn;

    #[test]
    fn one_run_at_a_time_has_a_process_of_its_own() {
        let told = RefCell::new(Vec::new());
        let run = async |name: char| {
            let _turn = AloneTurn::wait().await;
            told.borrow_mut().push(format!("{name} begins"));
            let mut is_asked = false;
            poll_fn(|_| if std::mem::replace(&mut is_asked, true) { Poll::Ready(()) } else { Poll::Pending }).await;
            told.borrow_mut().push(format!("{name} ends"));
        };
        in_turn(['a', 'b'].map(run));
        assert_eq!(told.take(), ["a begins", "a ends", "b begins", "b ends"]);
    }
}
