//! `kraftbed keep RESULT --out FOLDER`: turns a failure into a regression test that survives changes of the code.

use std::error::Error;
use std::os::unix::ffi::OsStrExt;
use std::path::{Path, PathBuf};
use std::time::Duration;

use crate::adapters::processes::limits;
use crate::adapters::{self, builds, runner};
use crate::campaign::keeper::{Budget, Failure, KeepOptions, KeptFile, keep};
use crate::campaign::shrinker::trials::Failed;
use crate::campaign::store::{files, outputs, results};
use crate::campaign::{FindingList, Named, flags};
use crate::check;
use crate::cli::shared::numbers;
use crate::cli::shared::signals::Interrupted;
use crate::cli::shared::stdout::{Unwritten, complain, remark, say, say_folded, say_lines};
use crate::cli::simulate::failed_run::FailedRun;
use crate::cli::simulate::selection::KEPT;
use crate::cli::simulate::{failed_run, show};
use crate::outcome::{Exit, Verdict};
use crate::progress::Task;
use crate::report::schema;
use crate::report::schema::flags::RunFlags;
use crate::report::schema::run::RunVerdict;
use crate::report::schema::searches::KeepOutput;
use crate::scenario::core_settings::split_settings;
use crate::scenario::drawn::Plan;
use crate::scenario::kept::Kept;
use crate::sim::RunOptions;
use crate::text::plain::{self, counted};
use crate::text::stack;

/// Arguments of `keep`.
#[derive(Debug, clap::Args)]
pub(crate) struct Arguments {
    #[command(flatten)]
    run: failed_run::Arguments,
    /// The folder of your kept failures. No file in it is replaced.
    #[arg(long = "out", short = 'o', visible_alias = "to", value_name = "FOLDER", default_value = KEPT)]
    to: PathBuf,
    /// The longest time for the search and the measurement together, such as 90s or 10m.
    #[arg(long, value_parser = numbers::duration, default_value = "2m", allow_hyphen_values = true)]
    time_limit: Duration,
    /// The most runs for the search and the measurement together, in place of a time limit. The kept file is then the same on
    /// every machine.
    #[arg(long, value_name = "RUNS", value_parser = numbers::whole(1..=u64::MAX), conflicts_with = "time_limit")]
    runs_max: Option<u64>,
    /// The limit of events that the failed run had, as in its `replay:` line. [default: 100000000]
    #[arg(long, value_parser = numbers::whole(1..=u64::MAX))]
    events_max: Option<u64>,
}

/// Runs it.
pub(crate) fn run(arguments: &Arguments) -> Result<Exit, Box<dyn Error>> {
    results::silence_panics();
    let interrupted = Interrupted::catch()?;
    outputs::check_folder(&arguments.to)?;
    let FailedRun { named, plan, known, flags } = arguments.run.find("keep")?;
    let failure = failure_of(arguments, &named, &plan, &known);
    if let Some(exit) = interrupted.exit() {
        return Ok(exit);
    }
    let Some(failure) = failure? else {
        complain(format_args!(
            "kraftbed: {} with seed {} does not fail; `keep` needs the code with the bug",
            named.path, plan.seed
        ));
        return Ok(Exit::NothingSelected);
    };
    files::make_folder(&arguments.to)?;
    let budget = arguments.runs_max.map_or(Budget::Time(arguments.time_limit), Budget::Runs);
    let task = Task::begin("making a regression test").within(budget.time());
    let report = |runs, cost: Option<u64>| {
        task.count(runs, None, "run");
        task.note(match cost {
            None if runs == 0 => "shrinking the failure".to_owned(),
            None => "comparing the first scenarios".to_owned(),
            Some(cost) => format!("a failure now takes {cost} events"),
        });
    };
    let options =
        KeepOptions { jobs: arguments.run.jobs()?, budget, known, interrupted: interrupted.flag(), report: &report };
    let file = keep(&failure, options);
    if let Some(exit) = interrupted.exit() {
        return Ok(exit);
    }
    let file = file.ok_or_else(|| format!("{} cannot be kept: it needs its plant, or several cores", named.path))?;
    if file.kept.tried == 0 {
        complain("kraftbed: no new seed was run to its end in time, so no file is written; try a longer --time-limit");
        return Ok(Exit::Undecided);
    }
    let path = files::put_new(&arguments.to, &failure.property, file.text.as_bytes());
    arguments.run.say_scenario(&file.text, path.as_deref().ok())?;
    let Kept { failed, tried, runs, .. } = file.kept;
    let test = sweep_line(&arguments.to, &file, &plan, flags);
    let output = KeepOutput { failed, file: path?.display().to_string(), runs, test, tried };
    if arguments.run.is_json() { say_lines(schema::pretty(&output)) } else { say_kept(&output, budget) }?;
    Ok(if runs.is_some() { Exit::Passed } else { Exit::Undecided })
}

/// The failure that a result has stored, or else that of the run; `None` if there is neither.
fn failure_of(
    arguments: &Arguments,
    named: &Named,
    plan: &Plan,
    known: &FindingList,
) -> Result<Option<Failure>, String> {
    let _task = runner::task_of(plan);
    let options = RunOptions { events_max: arguments.events_max, ..RunOptions::default() };
    let time_limit = arguments.runs_max.is_none().then_some(arguments.time_limit);
    let outcome = limits::within(time_limit, || runner::play_until_overdue(plan, options)).finished.outcome;
    adapters::misfit(&outcome).map_or(Ok(()), Err)?;
    let stored = results::verdict_beside(Path::new(&named.path));
    let is_same = |property: &str| stored.as_ref().and_then(|it| it.property.as_ref()).is_none_or(|it| it == property);
    let (property, failed) = match (&outcome.verdict, Failed::of(&outcome)) {
        (Verdict::Violated(violation), Some(failed)) if is_same(violation.property) => {
            (violation.property.to_owned(), failed)
        }
        _ => {
            let Some(failure) = stored.as_ref().and_then(stored_failure) else {
                let Verdict::Undecided(why) = &outcome.verdict else { return Ok(None) };
                return Err(format!("{} with seed {} is undecided: {why}", named.path, plan.seed));
            };
            remark("the run takes another course now, so only other seeds can show its failure");
            failure
        }
    };
    if let Some((finding, _)) = known.finding(named, &outcome) {
        remark(format_args!(
            "a sweep may count this as the known finding {}; to keep that, add --known none",
            finding.name
        ));
    }
    let stored_flags = results::flags_beside(Path::new(&named.path)).unwrap_or_default();
    let original = match stored.as_ref().and_then(|it| it.scenario_file.as_ref()) {
        Some(file) => {
            let found = arguments.run.library().find(file).ok().and_then(|mut found| found.pop());
            found.and_then(|file| arguments.run.flags.as_in_result(file, &stored_flags))
        }
        None => Some(named.clone()),
    };
    // The text of the scenario would bring back the faults that are left out.
    let has_all_faults = named.scenario.without.is_empty() && stored_flags.without.is_empty();
    // The result may name any file. The search replaces its core, but would start the commands of its roles.
    let allowed = builds::commands(plan.all_cores());
    let is_allowed =
        |file: &Named| builds::commands(file.scenario.cores_of_roles()).iter().all(|it| allowed.contains(it));
    let original = original.filter(|file| has_all_faults && is_allowed(file)).map(|it| it.scenario.root);
    let (name, seed) = stored.as_ref().map_or((&named.name, plan.seed), |it| (&it.scenario, it.seed));
    let message = stored.as_ref().and_then(|it| it.message.as_deref()).or(outcome.verdict.message());
    let about = format!("Kept from {name} with seed {seed}: {}", stack::headline(message.unwrap_or_default()));
    Ok(Some(Failure { plan: plan.clone(), property, failed, original, about }))
}

fn stored_failure(verdict: &RunVerdict) -> Option<(String, Failed)> {
    // The name becomes that of a file, and the result may come from anywhere.
    let property = verdict.property.clone().filter(|name| check::kinds::rule(name, None).is_some())?;
    let (at, operations) = (Duration::from_nanos(verdict.virtual_nanoseconds), verdict.operations.unwrap_or(0));
    Some((
        property,
        Failed { signature: verdict.signature.clone()?, at, events: verdict.events, operations, is_late: true },
    ))
}

fn say_kept(KeepOutput { failed, file, runs, test, tried }: &KeepOutput, budget: Budget) -> Result<(), Unwritten> {
    let more = match budget {
        Budget::Time(_) => "a longer --time-limit",
        Budget::Runs(_) => "a higher --runs-max",
    };
    let measured = format!("{}: {failed} of {} fail", plain::line(file), counted(*tried, "new seed"));
    say_folded(match runs {
        Some(runs) => format!("KEPT {measured}; {runs} runs miss this bug less than once in 1,000 sweeps"),
        None => format!("TOO RARE {measured}, so a pass of this file proves nothing; try {more}"),
    })?;
    say(format_args!("test: {test}"))
}

/// The command that sweeps the folder with the code that has failed.
fn sweep_line(folder: &Path, file: &KeptFile, plan: &Plan, flags: RunFlags) -> String {
    // The scenario of the failed run may have named that code itself.
    let of_code = RunFlags {
        upgrade_to: plan.upgrade.as_ref().map(|upgrade| split_settings(&upgrade.to).0.to_owned()),
        plant: flags::names_of(plan.plants),
        ..flags.with_cores(file.core.as_deref(), [])
    };
    let folder = plain::path_word(folder.as_os_str().as_bytes());
    format!("{} sweep {folder}{}", show::program(), of_code.beside_kept_file().words())
}
