//! Runs a plan to its end, or until the caller stops it.

use std::cell::Cell;
use std::rc::Rc;

use crate::check::Violation;
use crate::check::property::Property;
use crate::outcome::Verdict;
use crate::outcome::missed::MissedStep;
use crate::scenario::drawn::Plan;
use crate::sim::Finished;
use crate::sim::adapter_protocol::answer::Prevented;
use crate::sim::adapter_protocol::{CoreError, Cores, ForeignNodes};
use crate::sim::cluster::faults::enacted::TimedAction;
use crate::sim::roster::Roster;
use crate::sim::world::World;
use crate::sim::world::branching::{DrawNotes, DrawingEvent};
use crate::time::Instant;
use crate::trace::packed::PackedEvents;
use crate::trace::recorder::Trace;
use crate::trace::run_timeline::{self, Entry};
use crate::trace::states::NodeStates;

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

/// The way in which a plan is run.
pub(crate) struct Runner<'r> {
    pub options: RunOptions,
    /// The run stops when this returns false.
    pub is_wanted: &'r dyn Fn() -> bool,
    /// These are judged after the built-in ones. The first run takes them.
    pub properties: Vec<Box<dyn Property>>,
    /// Whether the caller takes the earlier events of a long run from [`Played::earlier`].
    pub packs_events: bool,
    /// Whether the caller wants [`Played::draws`].
    pub notes_draws: bool,
}

/// A run that is over.
#[derive(Debug)]
pub struct Played {
    pub finished: Finished,
    /// The faults of the nemesis and the steps of the script, if the run was recorded.
    pub actions: Vec<TimedAction>,
    /// The events before the trace of the outcome. A story needs the whole trace, so after a violation the
    /// trace has all events, or none if they are too many.
    pub earlier: PackedEvents,
    pub states: NodeStates,
    /// The violations that cures of its cores have prevented.
    pub prevented: Vec<Prevented>,
    /// The first harmless violation of each kind, in the order of time.
    pub warnings: Vec<Violation>,
    pub missed_steps: Vec<MissedStep>,
    /// Empty unless the run was recorded.
    pub timeline: Vec<Entry>,
    /// The events that have drawn random numbers, if the runner was asked for them.
    pub(crate) draws: Vec<DrawingEvent>,
}

impl<'r> Runner<'r> {
    /// A runner that goes on to the end, with the built-in properties.
    pub fn new(options: RunOptions) -> Runner<'r> {
        Runner { options, is_wanted: &|| true, properties: Vec::new(), packs_events: false, notes_draws: false }
    }

    /// Runs a plan with kraftbed's own nodes.
    pub async fn with_own_nodes(&mut self, plan: &Plan) -> Played {
        assert!(plan.cores.is_empty(), "the verdict of kraftbed's nodes would say nothing about another core");
        self.play(World::of(plan, self.options.trace, ForeignNodes::none())).await
    }

    /// Runs a plan with these cores, after it is fitted to what they can do. While the run waits for a core, other runs
    /// have their [turns](crate::sim::adapter_protocol::turns).
    pub async fn with_cores(&mut self, plan: &Plan, cores: &mut Cores) -> Played {
        let plan = cores.fitted(plan.clone());
        let of_upgrade = plan.upgrade.as_ref().and_then(|_| cores.refuse_upgrade());
        if let Some(why) = of_upgrade.or_else(|| cores.refusal(&plan)) {
            return Played::not_begun(&plan, CoreError::Silent(why));
        }
        let foreign_nodes = ForeignNodes::new(cores, Roster::initial(&plan).node_count());
        let played = self.play(World::of(&plan, self.options.trace, foreign_nodes)).await;
        Played { prevented: cores.take_prevented(), ..played }
    }

    async fn play(&mut self, mut world: World<'_>) -> Played {
        world.cluster.monitor_mut().run_judge_mut().add_properties(std::mem::take(&mut self.properties));
        if self.packs_events {
            world.cluster.monitor_mut().pack_events();
        }
        world.begin();
        let most = self.options.events_max.unwrap_or(EVENTS_MAX);
        // A step that has found the run unwanted may have left its work half done.
        let is_stopped = Cell::new(false);
        let is_wanted = || {
            is_stopped.set(is_stopped.get() || !(self.is_wanted)());
            !is_stopped.get()
        };
        let mut draws = self.notes_draws.then(DrawNotes::default);
        for step in 0u64.. {
            let has_questions = world.cluster.cores().have_questions();
            if has_questions {
                world.await_answers().await;
            }
            draws.iter_mut().for_each(|notes| world.note_draws(notes));
            // A single answer of another core can take long.
            let is_due = has_questions || is_stopped.get() || step.is_multiple_of(STEPS_BETWEEN_CALLS);
            if world.events() >= most || (is_due && !is_wanted()) || !world.step_while(self.options.until, &is_wanted) {
                break;
            }
        }
        world.cluster.end_foreign().await;
        let (is_spent, actions) = (world.events() >= most, world.cluster.faults().enacted.actions().to_vec());
        let (warnings, missed_steps) = (world.cluster.monitor().run_judge().warnings(), world.missed_steps());
        let (mut timeline, plan) = (world.cluster.timeline_mut().take_entries(), Rc::clone(world.cluster.plan()));
        let (mut finished, earlier, states) = world.finish_packed();
        if let Some(measured) = states.availability.as_ref().filter(|_| self.options.trace == Trace::Recorded) {
            run_timeline::add_measured(&mut timeline, measured);
        }
        if is_spent && finished.outcome.is_stopped {
            finished.outcome.verdict = Verdict::Undecided(format!("after {most} events it is not over"));
        }
        finished.outcome.doubt_expectations(&plan, &missed_steps);
        let (prevented, draws) = (Vec::new(), draws.unwrap_or_default().events);
        let mut played =
            Played { finished, actions, earlier, states, prevented, warnings, missed_steps, timeline, draws };
        played.drop_figures_if_in_vain();
        if matches!(played.finished.outcome.verdict, Verdict::Violated(_)) {
            played.try_unpack();
        }
        played
    }
}

impl Played {
    /// The figures of a run that lacks a fault would pass for those of the scenario. Its timeline keeps the outages.
    pub fn drop_figures_if_in_vain(&mut self) {
        self.states.availability.take_if(|_| self.missed_steps.iter().any(MissedStep::is_in_vain));
    }

    /// Moves all events into the trace of the outcome. If they are too many, it packs all of them instead, and returns false.
    pub fn try_unpack(&mut self) -> bool {
        let (earlier, trace) = (&mut self.earlier, &mut self.finished.outcome.trace);
        if earlier.count() == 0 {
            return true;
        }
        let fits = earlier.count() + trace.len() <= STORY_EVENTS_MAX;
        match fits {
            true => *trace = std::mem::take(earlier).followed_by(trace).collect(),
            false => earlier.take_all(trace),
        }
        fits
    }

    /// The result of a run that could not begin because of its cores.
    pub fn not_begun(plan: &Plan, error: CoreError) -> Played {
        let mut world = World::of(plan, Trace::Digest, ForeignNodes::none());
        world.cluster.monitor_mut().run_judge_mut().on_core_error(Instant::ZERO, None, error);
        let (finished, earlier, states) = world.finish_packed();
        let (actions, prevented, warnings, missed_steps, timeline, draws) = Default::default();
        Played { finished, actions, earlier, states, prevented, warnings, missed_steps, timeline, draws }
    }
}

/// Runs a plan of kraftbed's own nodes to its end.
#[cfg(test)]
pub(crate) fn run(plan: &Plan, options: RunOptions) -> Finished {
    crate::sim::adapter_protocol::turns::wait(Runner::new(options).with_own_nodes(plan)).finished
}

/// Runs a plan to its end with cores that the caller has connected.
pub fn run_with(plan: &Plan, options: RunOptions, cores: &mut Cores) -> Finished {
    crate::sim::adapter_protocol::turns::wait(Runner::new(options).with_cores(plan, cores)).finished
}

/// The limit of events, after which a run counts as endless: a thousand times what the longest scenario needs.
const EVENTS_MAX: u64 = 100_000_000;

/// The number of steps between two calls of `is_wanted`. A step with large values takes milliseconds.
const STEPS_BETWEEN_CALLS: u64 = 64;

/// The most events for which a failure gets a story and a page. Both need all events in memory.
const STORY_EVENTS_MAX: usize = 1_000_000;
