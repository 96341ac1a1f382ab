//! `kraftbed shrink SCENARIO --seed N`: the smallest scenario in which a run fails in the same way.
#![expect(clippy::disallowed_types, reason = "commands have a clock")]

use std::error::Error;
use std::os::unix::ffi::OsStrExt;
use std::path::{Path, PathBuf};
use std::sync::atomic::{AtomicBool, Ordering};
use std::sync::mpsc::{self, RecvTimeoutError};
use std::time::{Duration, Instant};

use crate::adapters::processes::limits;
use crate::adapters::{self, builds};
use crate::campaign::shrinker::demands::is_demand;
use crate::campaign::shrinker::options::USUAL_TIME_LIMIT;
use crate::campaign::shrinker::simplifications::parts_in_words;
use crate::campaign::shrinker::{NotShrunk, Progress, ShrinkOptions, Shrunk, shrink};
use crate::campaign::store::files::WriteError;
use crate::campaign::store::purpose::Purpose;
use crate::campaign::store::results::Remarks;
use crate::campaign::store::{evidence, files, outputs, results};
use crate::campaign::{Named, ordered};
use crate::cli::junit::shrink::Search;
use crate::cli::shared::numbers;
use crate::cli::shared::paths::warn_of_format;
use crate::cli::shared::signals::Interrupted;
use crate::cli::shared::stdout::{Unwritten, complain, say, say_lines};
use crate::cli::simulate::failed_run::FailedRun;
use crate::cli::simulate::{failed_run, show};
use crate::junit::saved;
use crate::outcome::{Exit, Verdict};
use crate::progress::Task;
use crate::report::schema;
use crate::report::schema::flags::RunFlags;
use crate::report::schema::searches::{Limit, ShrinkOutput};
use crate::scenario::drawn::Plan;
use crate::sim::runner::Played;
use crate::sim::{Finished, RunOptions};
use crate::text::plain;
use crate::text::plain::counted;

/// Arguments of `shrink`.
#[derive(Debug, clap::Args)]
pub struct Arguments {
    #[command(flatten)]
    run: failed_run::Arguments,
    /// Where the smaller scenario goes. [default: smaller.json in the folder of the run's result]
    #[arg(long = "out", short = 'o', visible_alias = "file", value_name = "FILE")]
    file: Option<PathBuf>,
    /// End the search after this many events of all its runs. [default: 20000000, or 5000000 with another core than
    /// kraftbed's; each is one to two minutes of a processor]
    #[arg(long, value_parser = numbers::whole(1..=u64::MAX))]
    events_max: Option<u64>,
    /// End the search after this time, such as 90s or 1h, with the smallest scenario so far. [default: 10m]
    #[arg(long, value_parser = numbers::duration, allow_hyphen_values = true)]
    time_limit: Option<Duration>,
}

/// Runs it.
pub fn run(arguments: &Arguments) -> Result<Exit, Box<dyn Error>> {
    results::silence_panics();
    warn_of_format(arguments.file.as_deref());
    let interrupted = Interrupted::catch()?;
    let (folder, time_limit) = (Path::new(&arguments.run.scenario), arguments.time_limit.unwrap_or(USUAL_TIME_LIMIT));
    if folder.join(saved::RUN).is_file() && folder.join(saved::RUN).with_extension("log").is_file() {
        if arguments.run.is_json() {
            return Err("a run of `kraftbed junit` is shrunk only with --output-format text".into());
        }
        arguments.run.flags.core.limits.set();
        let search = Search { folder, file: arguments.file.clone(), time_limit, interrupted: &interrupted };
        return search.run(&arguments.run.flags.core.consent);
    }
    let (FailedRun { named, plan, flags, .. }, jobs) = (arguments.run.find("shrink")?, arguments.run.jobs()?);
    let named = &named;
    check_place(named, arguments.file.as_deref())?;
    let options = ShrinkOptions { jobs, events_max: arguments.events_max.unwrap_or(usual_events_max(&plan)) };
    let began = Instant::now();
    let shrunk = match search_smaller(&plan, &options, time_limit, &interrupted) {
        Ok(shrunk) => shrunk,
        Err(why) => return say_not_shrunk(arguments, named, &plan, why).map(|exit| interrupted.exit().unwrap_or(exit)),
    };
    let is_late = began.elapsed() >= time_limit;
    let replay = show::replay(named, plan.seed, &flags);
    let (replay, states) = (Some(&*replay), Some(&shrunk.original.states));
    let remarks = Remarks { replay, flags: Some(&flags), states, ..Remarks::default() };
    let file = write_original(named, &plan, &shrunk.original.finished, remarks)
        .and_then(|folder| write_smaller(&shrunk.text, &folder, arguments.file.as_deref()));
    arguments.run.say_scenario(&shrunk.text, file.as_deref().ok())?;
    let is_spent = shrunk.progress.events >= options.events_max;
    let limit = is_late.then_some(Limit::Time).or(is_spent.then_some(Limit::Events));
    let output = output(&shrunk, &file?, &flags, limit);
    if arguments.run.is_json() { say_lines(schema::pretty(&output)) } else { say_shrunk(&shrunk, &output, &options) }?;
    Ok(interrupted.exit().unwrap_or(Exit::Passed))
}

/// Refuses another file, or the scenario itself, in the place of the smaller scenario.
fn check_place(named: &Named, asked: Option<&Path>) -> Result<(), WriteError> {
    let input = Path::new(&named.path);
    let usual = results::folder_of(input).map(|folder| folder.join(files::SMALLER));
    let Some(file) = asked.or(usual.as_deref()) else { return Ok(()) };
    files::apart(file, &[input.to_owned()])?;
    outputs::check(file, Purpose::SmallerScenario)
}

/// Says why there is no smaller scenario, and returns how the command ends.
fn say_not_shrunk(arguments: &Arguments, named: &Named, plan: &Plan, why: NotShrunk) -> Result<Exit, Box<dyn Error>> {
    match why {
        NotShrunk::Passed(finished) => {
            adapters::misfit(&finished.outcome).map_or(Ok(()), Err)?;
            let run = format!("{} with seed {}", named.path, plan.seed);
            let Verdict::Undecided(why) = &finished.outcome.verdict else {
                complain(format_args!("kraftbed: {run} does not fail"));
                return Ok(Exit::NothingSelected);
            };
            complain(format_args!("kraftbed: {run} is undecided: {}", plain::line(why)));
            Ok(finished.outcome.exit())
        }
        NotShrunk::Unreadable(error) => {
            Err(format!("this is a bug in kraftbed: it cannot read the smaller scenario: {error}").into())
        }
        NotShrunk::Unstable(text) => {
            let cause = if plan.cores.is_empty() { "a bug in kraftbed" } else { "that the core is not deterministic" };
            arguments.run.say_scenario(&text, None)?;
            Err(format!("this scenario did not fail the second time, which shows {cause}").into())
        }
    }
}

/// The result of a search whose smaller scenario is in this file.
fn output(shrunk: &Shrunk, file: &Path, flags: &RunFlags, limit: Option<Limit>) -> ShrinkOutput {
    let Played { finished, states, .. } = &shrunk.played;
    let ordered = ordered::compare(&shrunk.plan, &finished.outcome, RunOptions::default());
    ShrinkOutput {
        causes: ordered::after(evidence::of_failure(&shrunk.plan, finished, states), ordered.as_ref()),
        file: file.display().to_string(),
        left: parts_in_words(&shrunk.plan),
        limit,
        message: finished.outcome.verdict.message().unwrap_or_default().to_owned(),
        replay: replay_of_smaller(file, flags, shrunk.plan.all_cores()),
        runs: shrunk.progress.runs,
    }
}

/// Says the failure of the smaller scenario, and how the search ended.
fn say_shrunk(shrunk: &Shrunk, output: &ShrinkOutput, options: &ShrinkOptions) -> Result<(), Unwritten> {
    let (outcome, ShrinkOutput { causes, file, left, limit, replay, runs, .. }) =
        (&shrunk.played.finished.outcome, output);
    let is_expected = outcome.as_expected(&shrunk.plan.expect) == Some(true);
    say_lines(show::failure(outcome, show::word_of(is_expected), causes, replay, None))?;
    say(format_args!("left after {}: {left}; file: {}", counted(*runs, "run"), plain::line(file)))?;
    if matches!(&outcome.verdict, Verdict::Violated(violation) if is_demand(violation.property)) {
        say("the run misses a demand of the scenario itself, which may need all its nodes, clients and steps")?;
    }
    if shrunk.progress.events >= options.events_max {
        let longer = options.events_max.saturating_mul(4);
        say(format_args!("the search ended at its limit; with --events-max {longer} it may find a smaller one"))?;
    }
    if matches!(limit, Some(Limit::Time)) {
        say("the search ended at its time limit; with a longer --time-limit it may find a smaller one")?;
    }
    Ok(())
}

/// Makes the failure of a plan smaller, and shows how far the search is.
pub(crate) fn search_smaller(
    plan: &Plan,
    options: &ShrinkOptions,
    time_limit: Duration,
    interrupted: &Interrupted,
) -> Result<Shrunk, NotShrunk> {
    let task = Task::begin(format_args!("shrinking {} with seed {}", plan.name, plan.seed)).within(Some(time_limit));
    let report = |Progress { runs, events, parts }| {
        let percent = (events * 100 / options.events_max).min(100);
        task.count(runs, None, "run");
        task.note(format!("{percent}% of the events, {} so far", counted(parts, "part")));
    };
    task.note("0% of the events".to_owned());
    let (must_end, is_interrupted, began) = (&AtomicBool::new(false), interrupted.flag(), Instant::now());
    std::thread::scope(|scope| {
        let (_running, ended) = mpsc::channel::<()>();
        scope.spawn(move || {
            while ended.recv_timeout(Duration::from_millis(50)) == Err(RecvTimeoutError::Timeout) {
                must_end
                    .store(began.elapsed() >= time_limit || is_interrupted.load(Ordering::Relaxed), Ordering::Relaxed);
            }
        });
        limits::within(Some(time_limit), || shrink(plan, options, None, must_end, &report))
    })
}

/// Writes the result of the original run, unless the scenario was read from one, and returns the result's folder.
pub(crate) fn write_original(
    named: &Named,
    plan: &Plan,
    run: &Finished,
    remarks: Remarks<'_>,
) -> Result<PathBuf, WriteError> {
    if let Some(folder) = results::folder_of(Path::new(&named.path)) {
        return Ok(folder.to_owned());
    }
    let ordered = ordered::compare(plan, &run.outcome, RunOptions::default());
    results::write_run(named, &show::results_root(), plan, run, Remarks { ordered, ..remarks })
}

/// Writes the smaller scenario to `file`, or else into the folder of the original run, and returns its path.
pub(crate) fn write_smaller(text: &str, folder: &Path, file: Option<&Path>) -> Result<PathBuf, WriteError> {
    let file = file.map_or_else(|| folder.join(files::SMALLER), Path::to_owned);
    outputs::write(&file, Purpose::SmallerScenario, text.as_bytes())?;
    Ok(file)
}

/// The line that runs a smaller scenario.
pub fn replay_of(file: &Path) -> String {
    format!("{} run {}", show::program(), plain::path_word(file.as_os_str().as_bytes()))
}

/// The same, with these cores and with the options of the original run. The search has not applied that run's limit of events.
pub(super) fn replay_of_smaller<'a>(file: &Path, flags: &RunFlags, cores: impl Iterator<Item = &'a str>) -> String {
    let flags = RunFlags { events_max: None, ..flags.beside_resolved_file() };
    replay_of(file) + &flags.words() + &builds::replay_options(cores, None)
}

/// The events of one search, unless a flag says otherwise: one to two minutes of a processor.
pub(crate) fn usual_events_max(plan: &Plan) -> u64 {
    if plan.cores.is_empty() { 20_000_000 } else { 5_000_000 }
}
