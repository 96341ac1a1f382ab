//! The output of `sweep` while it runs: its progress, and each new result at once, since the job may be killed at any time.
//!
//! These lines go to standard error, because their order depends on the threads.

use std::collections::{BTreeMap, BTreeSet};

use crate::campaign::missed_steps;
use crate::campaign::schedule::Schedule;
use crate::campaign::store::files::WriteError;
use crate::campaign::store::results::{self, Remarks};
use crate::campaign::sweep::{Update, plan_for};
use crate::campaign::{Named, Progress, SweepSettings};
use crate::cli::shared::detail::Notices;
use crate::cli::shared::progress;
use crate::cli::shared::stdout::{complain_lines, remark};
use crate::cli::simulate::shown_failures::replay_of;
use crate::cli::simulate::{show, warnings};
use crate::outcome::{Exit, Verdict};
use crate::progress::Task;
use crate::report::availability::conditions::Conditions;
use crate::report::availability::distribution::Distributions;
use crate::report::index::Index;
use crate::report::index::commands::FlagsOfSweep;
use crate::report::schema::warnings::WarningsKey;
use crate::sim::Finished;
use crate::sort::IntoMap;
use crate::text::plain::{self, counted};
use crate::text::stack;
use crate::trace::states::NodeStates;

/// The origin of a sweep.
#[derive(Clone, Copy, PartialEq, Eq)]
pub(super) enum Caller {
    User,
    /// The test of a Kafka application. Its runs are few and slow, and the next test uses the same processes.
    Test,
}

/// The updates of a sweep so far.
pub(super) struct SweepLog<'a> {
    pub caller: Caller,
    options: &'a SweepSettings,
    notices: Notices,
    /// The signatures of the failures that have been printed.
    printed: BTreeSet<String>,
    /// The lines that follow the verdict of an undecided run with a folder, by its seed and its scenario's path.
    pub undecided: BTreeMap<(u64, String), String>,
    /// The lines about each replay that has differed from its failed run.
    pub other_replays: Vec<String>,
    /// Whether those lines name the first step that differs.
    pub is_difference_named: bool,
    /// The seeds of the runs that were stopped, by the name of their scenario.
    unfinished: BTreeMap<String, BTreeSet<u64>>,
    warnings: WarningsKey,
    availability: Distributions,
    pub flags: FlagsOfSweep,
    pub unwritten: Option<WriteError>,
}

impl SweepLog<'_> {
    /// An empty log.
    pub fn new(caller: Caller, options: &SweepSettings, notices: Notices) -> SweepLog<'_> {
        let (printed, undecided, other_replays, unfinished, warnings) = Default::default();
        SweepLog {
            caller,
            options,
            notices,
            printed,
            undecided,
            other_replays,
            unfinished,
            warnings,
            availability: Distributions::new(),
            flags: flags_of(options),
            is_difference_named: false,
            unwritten: None,
        }
    }

    /// Prints an update if it is the first of its kind, and keeps what the summary needs.
    pub fn on_update(&mut self, update: Update<'_>, task: &Task) {
        match update {
            Update::Progress(Progress { done, total, failed, .. }) => {
                task.count(done, Some(total), "run");
                task.note(format!("{failed} failed"));
                if self.caller == Caller::Test {
                    progress::write_line();
                }
            }
            Update::Failed(named, seed, failure) => {
                if self.printed.insert(failure.signature.clone().unwrap_or_default()) {
                    let property = failure.property.as_deref().unwrap_or_default();
                    let headline = stack::headline(&failure.message);
                    self.print(named, seed, &format!("fails {property}: {}", plain::without_stacks(&headline)));
                }
            }
            Update::Cured(named, seed) => {
                let runs = self.flags.options_with_workarounds.entry(named.path.clone()).or_default();
                runs.insert(seed, self.options.flags.as_played(&named.scenario));
            }
            Update::Warned(named, seed, found) => {
                self.warnings.join(warnings::of_run(named, seed, found, |named| replay_of(named, seed, self.options)));
            }
            Update::Measured(named, seed, measured) => {
                let namesakes = self.options.scenarios.iter().filter(|other| other.name == named.name).count();
                let scenario = if namesakes > 1 { &named.path } else { &named.name };
                self.availability.add(scenario, seed, measured, || Conditions::new(&named.scenario.plan(1, scenario)));
            }
            Update::Missed(named, seed, steps) => {
                self.warnings.join(missed_steps::of_run(named, seed, steps, &self.options.flags))
            }
            Update::Nondeterministic(named, seed) => self.print(named, seed, "gives two different runs"),
            Update::Undecided(named, finished, states) => self.on_undecided(named, finished, states),
            Update::OtherReplay { named, finished, states, difference } => {
                self.on_other_replay(named, finished, states, difference)
            }
            Update::OtherFolder(named, seed, folder) => {
                remark(format_args!(
                    "{} seed {seed}: the usual folder is taken; files: {}",
                    named.name,
                    folder.display()
                ));
            }
            Update::Unfinished(named, seed) => self.unfinished.entry(named.name.clone()).or_default().extend([seed]),
        }
    }

    /// The run is not made again for its events: it could hang again, and another run would say nothing about this one.
    fn on_undecided(&mut self, named: &Named, finished: &Finished, states: &NodeStates) {
        let (seed, why) = (finished.outcome.seed, finished.outcome.verdict.message().unwrap_or_default());
        let run = (seed, named.path.clone());
        let is_smallest = self.undecided.keys().all(|other| run < *other);
        if finished.outcome.exit() != Exit::Undecided || (self.undecided.len() >= FOLDERS_MAX && !is_smallest) {
            return;
        }
        let mut text = format!("{}replay: {}", show::last_output(finished), replay_of(named, seed, self.options));
        // With `--keep all`, the sweep has written the folder.
        if self.options.keep_all_below.is_none() {
            text += &self.write(named, finished, states);
        }
        if self.undecided.is_empty() {
            self.print(named, seed, &format!("is undecided: {why}"));
        }
        self.undecided.insert(run, text);
    }

    fn on_other_replay(&mut self, named: &Named, finished: &Finished, states: &NodeStates, difference: Option<String>) {
        let (name, seed) = (&named.name, finished.outcome.seed);
        let result = match &finished.outcome.verdict {
            Verdict::Passed => "passes".to_owned(),
            Verdict::Violated(violation) => format!("fails {}: {}", violation.property, violation.message),
            Verdict::Undecided(why) => format!("is undecided: {why}"),
        };
        self.is_difference_named |= difference.is_some();
        let replay =
            format!("{name} seed {seed} has failed, but its replay with logging is another run, which {result}");
        let difference = difference.map(|it| format!("a run without logging and a run with logging break {it}"));
        let indented =
            |text: String| Vec::from_iter(text.replace('\t', "    ").lines().map(plain::line)).join("\n    ");
        let sentences = [replay].into_iter().chain(difference).map(|it| indented(it) + "\n");
        let text = plain::folded(&sentences.collect::<String>()) + &show::last_output(finished);
        // With `--keep all`, the folder has the failed run.
        let files = self.options.keep_all_below.is_none().then(|| self.write(named, finished, states));
        self.other_replays.push(text.trim_end().to_owned() + &files.unwrap_or_default());
    }

    /// Writes the folder of a run. Returns a further line that names the folder.
    fn write(&mut self, named: &Named, finished: &Finished, states: &NodeStates) -> String {
        let seed = finished.outcome.seed;
        let (plan, replay) = (plan_for(named, seed, self.options.plants), replay_of(named, seed, self.options));
        let flags = Some(&self.options.flags);
        let remarks = Remarks { replay: Some(&replay), flags, states: Some(states), ..Remarks::default() };
        let written = results::write_run(named, &show::results_root(), &plan, finished, remarks);
        let folder = written.map_err(|error| self.unwritten = Some(error));
        folder.map(|folder| format!("\nfiles: {}", plain::line(folder.display()))).unwrap_or_default()
    }

    fn print(&self, named: &Named, seed: u64, result: &str) {
        if !self.notices.are_wanted() {
            return;
        }
        let headline = plain::folded(&plain::line(format_args!("kraftbed: {} seed {seed} {result}", named.name)));
        complain_lines(format_args!("{headline}\nreplay: {}", replay_of(named, seed, self.options)));
    }

    /// Adds the parts of the sweep's result that its updates have brought.
    pub fn add_to(&self, index: Index) -> Index {
        let (warnings, flags) = (self.warnings.clone(), self.flags.clone());
        Index { warnings, flags, availability: self.availability.clone(), ..index }
    }

    /// A sentence with the runs that a signal has stopped.
    pub fn unfinished_words(&self) -> Option<String> {
        let runs = self
            .unfinished
            .iter()
            .flat_map(|(name, seeds)| seeds.iter().map(move |seed| format!("{name} seed {seed}")));
        let runs = Vec::from_iter(runs);
        (!runs.is_empty())
            .then(|| format!("{}, not counted: {}", counted(runs.len(), "unfinished run"), runs.join(", ")))
    }
}

fn flags_of(options: &SweepSettings) -> FlagsOfSweep {
    let waivers = options.scenarios.iter().map(|named| (named.path.clone(), named.scenario.least.waive.clone()));
    FlagsOfSweep {
        called_as: Some(show::program()),
        options: Some(options.flags.clone()),
        options_with_workarounds: BTreeMap::new(),
        waived_by_scenarios: waivers.filter(|(_, waived)| !waived.is_empty()).into_map(),
    }
}

/// The task of a sweep that begins.
pub(super) fn task_of(options: &SweepSettings) -> Task {
    let task = Task::begin("sweeping").within(options.time_limit);
    let runs = Schedule::new(&options.scenarios, options.seeds, options.seed_base, options.partition).runs();
    task.count(0, Some(runs), "run");
    task
}

/// The number of undecided runs that get a folder. The one with the smallest seed always gets one.
const FOLDERS_MAX: usize = 32;
