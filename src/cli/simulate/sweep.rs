//! `kraftbed sweep SCENARIO… --seeds N`: many seeds over many scenarios, and a verdict.
#![expect(clippy::disallowed_types, reason = "the threads of a sweep share its log")]

mod lines;
mod values;
mod values_summary;

use std::error::Error;
use std::path::{Path, PathBuf};
use std::sync::{Mutex, PoisonError};
use std::time::Duration;

use crate::adapters::build::kafka::adapter;
use crate::adapters::builds;
use crate::adapters::processes::pool;
use crate::campaign::admission::order::DEFAULT_SEED_BASE;
use crate::campaign::library::LeftOut;
use crate::campaign::shrinker::{ShrinkOptions, options};
use crate::campaign::store::files::WriteError;
use crate::campaign::store::linked_runs::LinkedRuns;
use crate::campaign::store::results::Remarks;
use crate::campaign::store::stored::Stored;
use crate::campaign::store::{index, results};
use crate::campaign::sweep::{Mildest, Update, plan_for, run_sweep};
use crate::campaign::verdict::JudgedSweep;
use crate::campaign::{Failure, Library, Named, SweepSettings, SweptRuns, ordered, release};
use crate::cli::shared::detail::{self, Detail};
use crate::cli::shared::numbers;
use crate::cli::shared::numbers::{parse_ratio, parse_seeds};
use crate::cli::shared::signals::Interrupted;
use crate::cli::shared::stdout::{Unwritten, complain, remark};
use crate::cli::simulate::code_coverage::{self, Measurement};
use crate::cli::simulate::shards::{self, Share};
use crate::cli::simulate::shown_failures::{self, KeptFailure, ShownFailure, replay, replay_of};
use crate::cli::simulate::sweep_log::{self, Caller, SweepLog};
use crate::cli::simulate::sweep_summary::Summary;
use crate::cli::simulate::{baseline, environment, left_out, real, run_flags, selection, show, shrink};
use crate::os::usage::{cpu_time, descendants_cpu_time};
use crate::outcome::Exit;
use crate::outcome::core_build::CoreBuild;
use crate::outcome::coverage::CoverageKey;
use crate::report::comparison::side::SIDES_MAX;
use crate::report::index::Index;
use crate::report::index::baseline::Comparison;
use crate::report::index::kept::KeptKey;
use crate::report::schema::flags::RunFlags;
use crate::report::schema::shards::ShardKeys;
use crate::scenario::combinations::Combination;
use crate::sort::IntoMap;
use crate::trace::states::NodeStates;

/// Arguments of `sweep`.
#[derive(Clone, Debug, clap::Args)]
pub struct Arguments {
    /// Scenarios: names, files or folders. Without them, all but those in `planted`, `cores`, `mistakes`, `availability`,
    /// `servers` and `brokers`. A whole server gets the scenarios of `servers` instead, and whole Kafka those of `brokers`.
    /// The files of a folder `kept` then run, too.
    scenarios: Vec<String>,
    /// The number of runs in all. The scenarios take turns, those of a folder by their weights. The files of `keep` have their
    /// own runs in addition. [default: 1000]
    #[arg(long, value_name = "RUNS", value_parser = parse_seeds, allow_hyphen_values = true)]
    seeds: Option<u64>,
    /// The first seed: decimal, 0x…, or a git hash. It also decides the order in which the scenarios get their first runs.
    /// [default: 1]
    #[arg(long, value_parser = show::parse_seed, allow_hyphen_values = true)]
    seed_base: Option<u64>,
    /// The number of parallel runs. Without it, one for each processor.
    #[arg(long, short = 'j', value_parser = show::parse_jobs, allow_hyphen_values = true)]
    jobs: Option<usize>,
    /// Run only the m-th of n shares of the runs: slice:m/n. With auto, the share is read from the environment of a job
    /// in Slurm, GitLab and others. Kubernetes needs auto/n, for n jobs.
    #[arg(long, value_parser = shards::parse, default_value = "slice:1/1")]
    partition: Share,
    /// Begin only runs that are likely to end within this time, such as 90s or 5m. A run that has not ended five seconds later
    /// is undecided.
    #[arg(long, value_parser = parse_limit, allow_hyphen_values = true)]
    time_limit: Option<Duration>,
    /// Stop a run after this many events; it is then undecided. [default: 100000000]
    #[arg(long, value_parser = numbers::whole(1..=u64::MAX))]
    events_max: Option<u64>,
    #[command(flatten)]
    flags: run_flags::Arguments,
    #[command(flatten)]
    real: real::Arguments,
    #[command(flatten)]
    baseline: baseline::Arguments,
    #[command(flatten)]
    coverage: code_coverage::Arguments,
    /// Make this share of the runs twice, and compare them: a ratio from 0 to 1. [default: 0.05; 1 without a ratio]
    #[arg(long, num_args = 0..=1, default_missing_value = "1", value_parser = parse_ratio, value_name = "RATIO")]
    #[arg(conflicts_with = "real")]
    check_determinism: Option<(u64, u64)>,
    /// The runs whose results are kept: the smallest seed of each failure, or all. `--keep` alone means all.
    #[arg(long, num_args = 0..=1, value_parser = ["failures", "all"], default_value = "failures", default_missing_value = "all")]
    keep: String,
    /// Look for the smallest scenario that fails like the smallest seed of each failure, and write it to its folder.
    #[arg(long, conflicts_with = "real")]
    shrink: bool,
    /// Where sweep.json and index.html go, with copies of the runs to which the page links. [default: sim-results/sweep, and
    /// with --partition auto sim-results/shards/M-of-N]
    #[arg(long = "out", short = 'o', visible_alias = "index", value_name = "FOLDER")]
    index: Option<PathBuf>,
    /// Begin no run after this many failures. Failures that the baseline has too do not count.
    #[arg(long, value_name = "N", value_parser = numbers::whole(1..=u64::MAX))]
    max_fail: Option<u64>,
    /// Exit with 7, not with 0, if a time limit cut the sweep short.
    #[arg(long)]
    complete: bool,
    #[command(flatten)]
    detail: detail::Arguments,
    /// Make no run, and list the scenarios, faults and properties that the core leaves out.
    #[arg(long)]
    dry_run: bool,
    /// Write a JUnit report, too.
    #[arg(long, value_name = "FILE")]
    junit: Option<PathBuf>,
    /// With json, stdout has one JSON object.
    #[arg(long = "output-format", visible_alias = "output", value_name = "FORMAT")]
    #[arg(value_parser = ["text", "json"], default_value = "text")]
    output: String,
    /// Use the scenarios in this folder, not those in `scenarios` or in the program.
    #[arg(long, value_name = "FOLDER")]
    library: Option<PathBuf>,
    /// Run the shipped scenarios of the default sweep, too. Otherwise a folder `scenarios` takes their place.
    #[arg(long)]
    shipped: bool,
    #[cfg(test)]
    #[arg(skip)]
    pub(super) made_up: Option<crate::campaign::attempts::MadeUpRuns>,
}

impl Arguments {
    /// The same arguments with these values of `--set`.
    fn with_set(&self, set: &[String]) -> Arguments {
        let mut changed = self.clone();
        changed.flags.given.set = set.to_vec();
        changed
    }
}

/// Prints the result of a sweep. The path is that of its page, if that was written.
type Printer<'a> = &'a mut dyn FnMut(&Summary<'_>, &LeftOut, Option<&Path>) -> Result<(), Unwritten>;

/// A sweep whose cores have started.
struct Prepared {
    options: SweepSettings,
    left_out: LeftOut,
    tests: KeptKey,
    measurement: Option<Measurement>,
}

/// Runs it.
pub fn run(arguments: &Arguments) -> Result<Exit, Box<dyn Error>> {
    results::silence_panics();
    run_for(Caller::User, arguments, &Interrupted::catch()?)
}

pub(super) fn run_for(
    caller: Caller,
    arguments: &Arguments,
    interrupted: &Interrupted,
) -> Result<Exit, Box<dyn Error>> {
    let overrides = arguments.flags.given.overrides().expect("invariant: the given values are checked");
    let combinations = Combination::all(&overrides, SIDES_MAX)?;
    let [only] = &combinations[..] else { return values::run(caller, arguments, combinations, interrupted) };
    let arguments = &arguments.with_set(&only.set);
    let index_folder = index_folder(arguments);
    if !arguments.dry_run {
        arguments.baseline.check(Stored::SCENARIOS, &index_folder)?;
        arguments.partition.prepare_files(Stored::SCENARIOS, &index_folder, arguments.junit.as_deref())?;
    }
    let prepared = match prepare(caller, arguments, interrupted) {
        Ok(prepared) => prepared,
        // A signal also ends the build and the start of a core.
        Err(error) => return interrupted.exit().ok_or(error),
    };
    if arguments.dry_run {
        return Ok(left_out::say_all(&prepared.options, &prepared.left_out).map(|()| Exit::Passed)?);
    }
    if let Some(exit) = lines::refuse_nothing(arguments, &prepared) {
        return Ok(exit);
    }
    // The sweep is made even if its output is on a full disk.
    let unannounced = lines::announce(arguments, &prepared.options, 1).err();
    let print: Printer<'_> = &mut |summary, left_out, page| lines::say_result(arguments, summary, left_out, page);
    let (_, exit) = play(caller, arguments, prepared, interrupted, print);
    Ok(show::unless_unwritten(exit, unannounced))
}

/// Makes the runs, and writes their results. The exit code also counts the files that could not be written.
fn play(
    caller: Caller,
    arguments: &Arguments,
    Prepared { options, left_out, tests, measurement }: Prepared,
    interrupted: &Interrupted,
    print: Printer<'_>,
) -> (JudgedSweep, Exit) {
    let index_folder = index_folder(arguments);
    // The speed of the sweep does not include the time to build cores, to write results and to make failures smaller.
    let (detail, building) = (arguments.detail.detail(), cpu_time() + descendants_cpu_time());
    let (mut result, states, mildest, log) = run_with_progress(caller, arguments, &options, interrupted);
    let cpu = (cpu_time() + descendants_cpu_time()).saturating_sub(building);
    let (coverage, unmeasured) = write_coverage(measurement.as_ref(), interrupted);
    let shards = keys_for_merge(&mut result, &options, interrupted);
    let mut unkept = None;
    let all_states = states.iter().chain(std::iter::repeat(NodeStates::NONE));
    let kept = keep(&options, result.failures.iter().zip(all_states), &mut unkept);
    let milder = keep(&options, mildest.iter().map(|it| (&it.failure, &it.states)), &mut unkept);
    let shown = shown_failures::all(&kept, &mildest, &milder);
    let mut index = index_of(&index_folder, &options, (&result, &states), &kept, &log);
    index.mildest = shown_failures::key(&shown, &index, &options, &index_folder);
    let linked = linked_runs(arguments, &mut index);
    let index = log.add_to(Index { builds: builds_of(&options), kept: tests, for_merge: shards, ..index });
    let mut judged = JudgedSweep::new(index, options.baseline.as_ref());
    // A folder that cannot be written ends the sweep early, which no limit asked for.
    if arguments.complete || result.unwritten.is_some() {
        judged.demand_all_runs();
    }
    judged.end_with(interrupted.exit().unwrap_or(judged.exit));
    let unindexed = judged.write(&index_folder, arguments.junit.as_deref()).err();
    unkept = unkept.or(linked.copy().err());
    // The search takes minutes. If the job is killed meanwhile, the result of the sweep is there.
    if arguments.shrink && unkept.is_none() {
        unkept =
            make_smaller(&options, &shown, judged.comparison.as_ref(), interrupted).and_then(|()| linked.copy()).err();
    }
    // A signal may have come meanwhile.
    judged.end_with(interrupted.exit().unwrap_or(judged.exit));
    let summary = Summary {
        options: &options,
        result: &result,
        judged: &judged,
        shown: &shown,
        log: &log,
        coverage: &coverage,
        cpu,
        detail,
    };
    let page = unindexed.is_none().then(|| index_folder.join(index::HTML));
    let said = print(&summary, &left_out, page.as_deref());
    let exit = show::unless_unwritten(judged.exit, result.unwritten.take().or(log.unwritten).or(unkept).or(unindexed));
    (judged, show::unless_unwritten(show::unless_unwritten(exit, unmeasured), said.err()))
}

/// The reports, or the reason why there are none.
fn write_coverage(measurement: Option<&Measurement>, interrupted: &Interrupted) -> (CoverageKey, Option<String>) {
    match measurement.map(Measurement::write).transpose() {
        Ok(coverage) => (coverage.unwrap_or_default(), None),
        // A signal ends the tools, too.
        Err(_) if interrupted.exit().is_some() => {
            (CoverageKey::default(), Some("a signal leaves no time for --coverage; --time-limit does".to_owned()))
        }
        Err(why) => (CoverageKey::default(), Some(why)),
    }
}

fn run_with_progress<'a>(
    caller: Caller,
    arguments: &Arguments,
    options: &'a SweepSettings,
    interrupted: &Interrupted,
) -> (SweptRuns, Vec<NodeStates>, Vec<Mildest>, SweepLog<'a>) {
    let log = Mutex::new(SweepLog::new(caller, options, arguments.flags.core.consent.notices));
    let task = sweep_log::task_of(options);
    let report = |update: Update<'_>| log.lock().unwrap_or_else(PoisonError::into_inner).on_update(update, &task);
    let (mut result, states, mut mildest) = run_sweep(options, interrupted.flag(), &report);
    result.record_mildest(&mut mildest, options, &report);
    let log = log.into_inner().unwrap_or_else(PoisonError::into_inner);
    if let Some((path, seed)) = &result.panicked {
        complain(format_args!("kraftbed: the run of {path} with seed {seed} panicked; the other results follow"));
    }
    (result, states, mildest, log)
}

/// Compares the known findings with the release, and notes why the sweep has stopped.
fn keys_for_merge(result: &mut SweptRuns, options: &SweepSettings, interrupted: &Interrupted) -> ShardKeys {
    let with_release = release::compare(result, options, interrupted.flag(), &|line| remark(line));
    let with_release = with_release.inspect_err(|why| baseline::say_uncompared(why)).unwrap_or_default();
    let (share, shares) = options.partition;
    let stop = index::stop_of(result, options).map(|reason| (format!("slice:{share}/{shares}"), reason));
    ShardKeys { stopped_shares: stop.into_iter().collect(), with_release }
}

fn index_folder(arguments: &Arguments) -> PathBuf {
    let suffix = arguments.real.added_to(arguments.flags.flags()).folder_suffix();
    arguments.index.clone().unwrap_or_else(|| arguments.partition.folder_with_suffix(index::SWEEP, &suffix))
}

fn builds_of(options: &SweepSettings) -> Vec<CoreBuild> {
    builds::of(options.scenarios.iter().flat_map(|named| named.scenario.cores()))
}

fn index_of(
    folder: &Path,
    options: &SweepSettings,
    (result, states): (&SweptRuns, &[NodeStates]),
    kept: &[KeptFailure<'_>],
    log: &SweepLog<'_>,
) -> Index {
    let mut index = index::of(result, states, options, &|named, seed| {
        let cured = log.flags.with_workarounds(&named.path, seed);
        cured.map_or_else(|| replay_of(named, seed, options), |flags| show::replay_with(named, seed, flags))
    });
    // As in the index, unexpected failures replace expected ones with the same signature.
    let folders =
        kept.iter().rev().filter_map(|it| Some((it.failure.signature.clone(), it.folder.clone()?))).into_map();
    index::name_folders(&mut index, &folders, folder);
    // Also after the time limit, a signal leaves runs without a verdict.
    index.shards[0].is_interrupted |= log.unfinished_words().is_some();
    index
}

/// The page of a whole sweep in its usual folder needs no copies, because the runs lie beside that folder.
fn linked_runs(arguments: &Arguments, index: &mut Index) -> LinkedRuns {
    let Share { share: (_, shares), is_chosen } = arguments.partition;
    match arguments.index.is_some() || is_chosen || shares > 1 {
        true => LinkedRuns::relink(index, &index_folder(arguments)),
        false => LinkedRuns::default(),
    }
}

fn prepare(caller: Caller, arguments: &Arguments, interrupted: &Interrupted) -> Result<Prepared, Box<dyn Error>> {
    let index_folder = &index_folder(arguments);
    let session = if arguments.dry_run { None } else { arguments.coverage.begin() };
    let flags = arguments.real.added_to(RunFlags { events_max: arguments.events_max, ..arguments.flags.flags() });
    let baseline = arguments.baseline.read(index_folder, &flags)?;
    let library = Library::choose(arguments.library.as_deref());
    let (mut scenarios, empty_folders) = if arguments.scenarios.is_empty() {
        (library.sound()?, Vec::new())
    } else {
        selection::named(&library, &arguments.scenarios)?
    };
    let detail = if arguments.output == "json" { Detail::Verbose } else { arguments.detail.detail() };
    // Kept failures have their own numbers of runs.
    let are_all_kept = scenarios.iter().all(|named| named.scenario.kept.is_some());
    let usual = if are_all_kept && !arguments.shipped { 1 } else { 1000 };
    let chosen_seeds = environment::SEEDS.or_flag(arguments.seeds, parse_seeds)?;
    let chosen_jobs = environment::JOBS.or_flag(arguments.jobs, show::parse_jobs)?;
    let jobs = chosen_jobs.unwrap_or_else(show::default_jobs);
    adapter::expect_runs(chosen_seeds.unwrap_or(usual) / arguments.partition.share.1 / jobs.max(1) as u64);
    scenarios = with_defaults(arguments, &library, scenarios)?;
    let measurement = |named: &Named| Some((named.path.clone(), named.scenario.kept.clone()?.into()));
    let kept = KeptKey { kept: scenarios.iter().filter_map(measurement).into_map() };
    if !empty_folders.is_empty() && !scenarios.is_empty() {
        remark(format_args!("no scenario is in {}; the sweep runs only the others", empty_folders.join(", ")));
    }
    arguments.flags.given.set_keys(&mut scenarios)?;
    let (left_out, known) = arguments.flags.apply(&mut scenarios, &[], detail)?;
    arguments.real.select(&mut scenarios, detail)?;
    let seeds = chosen_seeds.unwrap_or(if flags.real { real::RUNS_EACH * scenarios.len() as u64 } else { usual });
    let seed_base = environment::SEED.or_flag(arguments.seed_base, show::parse_seed)?;
    let check_determinism = environment::CHECK_DETERMINISM.or_flag(arguments.check_determinism, parse_ratio)?;
    let mut settings = SweepSettings {
        scenarios,
        seeds,
        seed_base: seed_base.unwrap_or(DEFAULT_SEED_BASE),
        jobs,
        partition: arguments.partition.share,
        failures_max: arguments.max_fail,
        time_limit: environment::TIME_LIMIT.or_flag(arguments.time_limit, parse_limit)?,
        events_max: arguments.events_max,
        plants: arguments.flags.given.plants(),
        flags: flags.with_known(&known),
        known,
        baseline,
        check_determinism: check_determinism.unwrap_or((5, 100)),
        keep_all_below: (arguments.keep == "all" || arguments.real.real).then(show::results_root),
        real: arguments.real.runs(interrupted),
        #[cfg(test)]
        made_up: arguments.made_up.clone(),
    };
    let measurement = session.map(|session| Measurement::prepare(session, index_folder)).transpose()?;
    if caller == Caller::Test {
        settings.jobs = chosen_jobs.unwrap_or(jobs.min((settings.runs() / TEST_RUNS_PER_JOB).max(1) as usize));
        pool::keep_only(&Vec::from_iter(settings.scenarios.iter().flat_map(|named| named.scenario.cores())));
    }
    Ok(Prepared { options: settings, left_out, tests: kept, measurement })
}

/// A whole server has default scenarios of its own, and `--shipped` adds the shipped ones. A sweep without names also has
/// the project's kept files, except on real nodes, for which their numbers of runs were not measured.
fn with_defaults(
    arguments: &Arguments,
    library: &Library,
    mut scenarios: Vec<Named>,
) -> Result<Vec<Named>, Box<dyn Error>> {
    if arguments.scenarios.is_empty()
        && let Some(folder) = arguments.flags.core.folder_of_scenarios()?
    {
        scenarios = library.in_folder(folder)?.unwrap_or(scenarios);
    }
    if arguments.shipped {
        let shipped = selection::shipped(&arguments.flags.core)?;
        scenarios.extend(selection::not_among(&scenarios, shipped));
    }
    if arguments.scenarios.is_empty() && !arguments.real.real {
        scenarios.extend(selection::not_among(&scenarios, selection::kept()?));
    }
    Ok(scenarios)
}

/// Writes the folders of failures. Where one cannot be written, the others are not tried.
fn keep<'a>(
    options: &SweepSettings,
    failures: impl Iterator<Item = (&'a Failure, &'a NodeStates)>,
    unwritten: &mut Option<WriteError>,
) -> Vec<KeptFailure<'a>> {
    let mut kept = Vec::new();
    for (failure, states) in failures {
        let ordered = ordered::compare_failure(failure, options);
        let folder = failure.finished.as_ref().filter(|_| unwritten.is_none()).and_then(|finished| {
            let plan = plan_for(&failure.named, failure.seed, options.plants);
            let replay = replay(failure, options);
            let remarks = Remarks {
                replay: Some(&replay),
                flags: Some(&options.flags),
                ordered: ordered.clone(),
                states: Some(states),
                ..Remarks::default()
            };
            let written = results::write_run(&failure.named, &show::results_root(), &plan, finished, remarks);
            written.map_err(|error| *unwritten = Some(error)).ok()
        });
        kept.push(KeptFailure { failure, states, folder, ordered });
    }
    kept
}

/// Writes a smaller scenario into the folder of each failure that is not old.
fn make_smaller(
    options: &SweepSettings,
    shown: &[ShownFailure<'_>],
    comparison: Option<&Comparison>,
    interrupted: &Interrupted,
) -> Result<(), WriteError> {
    for KeptFailure { failure, folder, .. } in shown.iter().map(|it| it.run) {
        let is_old = comparison.is_some_and(|comparison| comparison.is_all_old(&failure.signature));
        let Some(folder) = folder.as_ref().filter(|_| !is_old && interrupted.exit().is_none()) else { continue };
        let plan = plan_for(&failure.named, failure.seed, options.plants);
        let search = ShrinkOptions { jobs: options.jobs, events_max: shrink::usual_events_max(&plan) };
        let Ok(shrunk) = shrink::search_smaller(&plan, &search, options::USUAL_TIME_LIMIT, interrupted) else {
            continue;
        };
        shrink::write_smaller(&shrunk.text, folder, None)?;
    }
    Ok(())
}

fn parse_limit(text: &str) -> Result<Duration, String> {
    numbers::duration(text).map_err(|why| format!("\"{text}\" is no time limit: {why}"))
}

/// Each job of a test has two JVMs of its own, whose start costs as much as several runs.
const TEST_RUNS_PER_JOB: u64 = 6;
