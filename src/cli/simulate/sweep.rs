//! `kraftbed sweep SCENARIO… --seeds N`: many seeds over many scenarios, and a verdict.

use std::error::Error;
use std::path::{Path, PathBuf};
use std::time::Duration;

use crate::campaign::shrink::ShrinkOptions;
use crate::campaign::store::files::WriteError;
use crate::campaign::store::results::Remarks;
use crate::campaign::store::{evidence, files, index, results};
use crate::campaign::sweep::{full_plan_of, run_sweep};
use crate::campaign::{Failure, Library, Named, Progress, Sweep, SweepSettings, coverage, ordered};
use crate::check;
use crate::cli::shared::progress::ProgressLine;
use crate::cli::shared::signals::Interrupted;
use crate::cli::shared::stdout::{Unwritten, complain, complain_lines, say, say_lines};
use crate::cli::simulate::shards::{self, Share};
use crate::cli::simulate::{baseline, core_name, environment, known, power_loss, show, shrink};
use crate::foreign::builds;
use crate::outcome::Exit;
use crate::outcome::core_build::CoreBuild;
use crate::plain;
use crate::plain::counted;
use crate::plant::{Plant, Plants};
use crate::report::index::Index;
use crate::report::index::baseline::Comparison;
use crate::report::junit;
use crate::report::schema::baseline::BaselineKey;
use crate::report::schema::disks::OrderedRun;
use crate::report::schema::sweep::{FailureOutput, NondeterminismLine, SweepOutput, UndecidedRun};
use crate::report::schema::{self, Hexadecimal, Joined};
use crate::sim::foreign::core::is_misfit;

/// Arguments of `sweep`.
#[derive(Debug, clap::Args)]
pub struct Arguments {
    /// Scenarios: names, files or folders. Without them, all but those in `planted`, `cores` and `mistakes`.
    scenarios: Vec<String>,
    /// The number of runs in all. The scenarios take turns, those of a folder by their weights. [default: 1000]
    #[arg(long, value_name = "RUNS", value_parser = parse_seeds, allow_hyphen_values = true)]
    seeds: Option<u64>,
    /// The first seed: decimal, 0x…, or a git hash. [default: 1]
    #[arg(long, value_parser = show::parse_seed, allow_hyphen_values = true)]
    seed_base: Option<u64>,
    /// The number of parallel runs. Without it, one for each processor.
    #[arg(long, short = 'j', value_parser = show::parse_jobs, allow_hyphen_values = true)]
    jobs: Option<usize>,
    /// Run only the m-th of n shares of the runs: slice:m/n. With auto, the share is read from the environment of a job
    /// in Slurm, GitLab and others. Kubernetes needs auto/n, for n jobs.
    #[arg(long, value_parser = shards::parse, default_value = "slice:1/1")]
    partition: Share,
    /// Begin no run after this time, such as 90s or 5m.
    #[arg(long, value_parser = parse_limit, allow_hyphen_values = true)]
    time_limit: Option<Duration>,
    /// Stop a run after this many events; it is then undecided. [default: 100000000]
    #[arg(long, value_parser = clap::value_parser!(u64).range(1..))]
    events_max: Option<u64>,
    /// Switch on a planted bug in every run.
    #[arg(long, value_parser = show::parse_plant)]
    plant: Vec<Plant>,
    #[command(flatten)]
    core: core_name::Arguments,
    #[command(flatten)]
    power_loss: power_loss::Arguments,
    #[command(flatten)]
    known: known::Arguments,
    #[command(flatten)]
    baseline: baseline::Arguments,
    /// Make this share of the runs twice, and compare them: a ratio from 0 to 1. [default: 0.05; 1 without a ratio]
    #[arg(long, num_args = 0..=1, default_missing_value = "1", value_parser = parse_ratio, value_name = "RATIO")]
    check_determinism: Option<(u64, u64)>,
    /// The runs whose results are kept: the smallest seed of each failure, or all. `--keep` alone means all.
    #[arg(long, num_args = 0..=1, value_parser = ["failures", "all"], default_value = "failures", default_missing_value = "all")]
    keep: String,
    /// Look for the smallest scenario that fails like the smallest seed of each failure, and write it to its folder.
    #[arg(long)]
    shrink: bool,
    /// Where sweep.json and index.html go. [default: sim-results/sweep, and with --partition auto sim-results/shards/M-of-N]
    #[arg(long, value_name = "FOLDER")]
    index: Option<PathBuf>,
    /// Begin no run after this many failures, without those that the baseline has too.
    #[arg(long, value_name = "N", value_parser = clap::value_parser!(u64).range(1..))]
    max_fail: Option<u64>,
    /// Exit with 7, not with 0, if a time limit cut the sweep short.
    #[arg(long)]
    complete: bool,
    /// Write a JUnit report, too.
    #[arg(long, value_name = "FILE")]
    junit: Option<PathBuf>,
    /// One JSON object on stdout.
    #[arg(long, value_parser = ["text", "json"], default_value = "text")]
    output: String,
    /// Use the scenarios in this folder, not those in `scenarios` or in the program.
    #[arg(long, value_name = "FOLDER")]
    library: Option<PathBuf>,
}

/// Runs it.
pub fn run(arguments: &Arguments) -> Result<Exit, Box<dyn Error>> {
    results::silence_panics();
    let interrupted = Interrupted::catch()?;
    let index_folder = index_folder(arguments);
    let options = options(arguments, &index_folder)?;
    if options.scenarios.is_empty() || options.seeds == 0 {
        let why = match options.seeds {
            0 => "--seeds asks for 0 runs".to_owned(),
            _ => format!("no scenario is in {}", arguments.scenarios.join(", ")),
        };
        complain(format_args!("kraftbed: nothing to run: {why}"));
        return Ok(Exit::NothingSelected);
    }
    if let Some(junit) = &arguments.junit {
        files::apart(junit, &[index::JSON, index::HTML].map(|file| index_folder.join(file)))?;
    }
    if options.partition.1 > 1 {
        // If this job is killed, `merge` must miss its share, and not take the result of an earlier sweep for it.
        index::remove(&index_folder)?;
    }
    // The sweep is made even if its output is on a full disk.
    let unannounced = if arguments.output == "text" { announce(arguments, &options).err() } else { None };
    let line = ProgressLine::new("{bar:32} {pos}/{len} runs  {msg}");
    let mut result = run_sweep(&options, interrupted.flag(), &|progress| report(&line, progress));
    line.clear();
    // The speed of the sweep does not include the time to write results and to make failures smaller.
    let (cpu, _) = show::resources();
    if let Some((path, seed)) = &result.panicked {
        complain(format_args!("kraftbed: the run of {path} with seed {seed} panicked; the other results follow"));
    }
    let unwritten = result.unwritten.take();
    let compared = ordered::compare_failures(&result, &options);
    let (folders, mut unkept) = keep(&options, &result, &compared);
    let index = index_of(&index_folder, &options, &result, &folders);
    let (comparison, misfit) = (options.baseline.as_ref().map(|baseline| baseline.compare(&index)), misfit(&index));
    let comparison = comparison.as_ref();
    let verdict = comparison.map_or_else(|| index.exit(), |comparison| comparison.report.verdict);
    // A folder that cannot be written ends the sweep early, which no limit asked for.
    let must_be_complete = arguments.complete || unwritten.is_some();
    let exit = || match interrupted.exit() {
        Some(exit) => exit,
        None if result.panicked.is_some() => Exit::Panicked,
        None if misfit.is_some() => Exit::Usage,
        None if must_be_complete && result.partial && verdict == Exit::Passed => Exit::Missed,
        None => verdict,
    };
    let unindexed = write(arguments, &index_folder, (&index, &builds_of(&options), comparison), exit()).err();
    // The search takes minutes. If the job is killed meanwhile, the result of the sweep is there.
    if arguments.shrink && unkept.is_none() {
        unkept = make_smaller(&options, (&result, comparison), &folders, &interrupted).err();
    }
    // A signal may have come meanwhile.
    let exit = exit();
    let said = match arguments.output.as_str() {
        _ if misfit.is_some() && result.failed == 0 => Ok(()),
        "json" => {
            index.judged_words().into_iter().for_each(|judged| complain(format_args!("kraftbed: {judged}")));
            let keys = BaselineKey { baseline: comparison.map(|comparison| &comparison.report) };
            say_lines(schema::pretty(&Joined { file: output(&result, &options, (exit, cpu)), keys }))
        }
        _ => {
            let page = unindexed.is_none().then(|| index_folder.join(index::HTML));
            let notes = notes(arguments, &options, &index);
            print_sweep((&result, comparison), &options, (&folders, &compared), (page.as_deref(), &notes, exit, cpu))
        }
    };
    misfit.into_iter().for_each(complain_lines);
    let exit = show::unless_unwritten(exit, unwritten.or(unkept).or(unindexed));
    Ok(show::unless_unwritten(exit, unannounced.or(said.err())))
}

fn index_folder(arguments: &Arguments) -> PathBuf {
    arguments.index.clone().unwrap_or_else(|| match arguments.partition {
        // The jobs may share a folder.
        Share { share: (m, n), is_chosen: true } => show::results_root().join("shards").join(format!("{m}-of-{n}")),
        Share { .. } => show::results_root().join(index::SWEEP),
    })
}

/// The error of an adapter that does not fit the build of its core, and the line that shows it again.
fn misfit(index: &Index) -> Option<String> {
    let mut undecided = index.runs.iter().filter_map(|run| run.trouble.as_deref()).filter(|it| it.property.is_none());
    let found = undecided.find(|trouble| is_misfit(&trouble.message))?;
    Some(format!("kraftbed: {}\nreplay: {}", plain::line(&found.message), plain::line(&found.replay)))
}

/// Says how many runs of which scenarios follow.
fn announce(arguments: &Arguments, options: &SweepSettings) -> Result<(), Unwritten> {
    let library = Library::choose(arguments.library.as_deref()).to_string();
    let are_files =
        !arguments.scenarios.is_empty() && arguments.scenarios.iter().all(|named| Path::new(named).exists());
    let named = arguments.scenarios.join(" ");
    let from = match () {
        () if named.is_empty() => library,
        () if are_files => named,
        () => format!("{named}, from {library}"),
    };
    say(format_args!("{} of {from}", counted(options.seeds, "run")))?;
    builds_of(options).iter().try_for_each(|build| say(format_args!("core: {build}")))
}

fn builds_of(options: &SweepSettings) -> Vec<CoreBuild> {
    builds::of(options.scenarios.iter().flat_map(|named| named.scenario.cores()))
}

fn index_of(folder: &Path, options: &SweepSettings, result: &Sweep, folders: &[Option<PathBuf>]) -> Index {
    let plants: Vec<Plant> = options.plants.each().collect();
    let mut index = index::of(result, options, &|named, seed| {
        show::replay(&result.known.played(named, seed), seed, &plants, &options.known, options.events_max)
    });
    // As in the index, unexpected failures replace expected ones with the same signature.
    let failures = result.failures.iter().zip(folders).rev();
    let folders = failures.filter_map(|(failure, folder)| Some((failure.signature.clone(), folder.clone()?))).collect();
    index::name_folders(&mut index, &folders, folder);
    index
}

/// Writes the index, and JUnit's XML where it is asked for.
fn write(
    arguments: &Arguments,
    folder: &Path,
    (index, builds, comparison): (&Index, &[CoreBuild], Option<&Comparison>),
    exit: Exit,
) -> Result<(), WriteError> {
    let indexed = index::write_with(index, (builds, comparison), folder);
    match &arguments.junit {
        None => indexed,
        // The report may go to another disk.
        Some(file) => {
            files::put(file, junit::document(&junit::suites_with(index, exit, comparison)).as_bytes()).and(indexed)
        }
    }
}

fn options(arguments: &Arguments, index_folder: &Path) -> Result<SweepSettings, Box<dyn Error>> {
    let baseline = arguments.baseline.read(index_folder)?;
    let library = Library::choose(arguments.library.as_deref());
    let mut scenarios: Vec<Named> = Vec::new();
    for wanted in &arguments.scenarios {
        let mut found = library.find(wanted)?;
        // Scenarios that are named one by one take equal turns.
        if let [single] = &mut found[..] {
            single.scenario.ignore_weight();
        }
        for found in found {
            // The index knows scenarios by their paths. A folder and a scenario in it may both be asked for.
            if scenarios.iter().all(|named| named.path != found.path) {
                scenarios.push(found);
            }
        }
    }
    if arguments.scenarios.is_empty() {
        scenarios = library.sound()?;
    }
    arguments.core.play(&mut scenarios)?;
    arguments.power_loss.apply(&mut scenarios);
    let known = arguments.known.list_for(&scenarios)?;
    let seeds = environment::SEEDS.or_flag(arguments.seeds, parse_seeds)?;
    let seed_base = environment::SEED.or_flag(arguments.seed_base, show::parse_seed)?;
    let jobs = environment::JOBS.or_flag(arguments.jobs, show::parse_jobs)?;
    let check_determinism = environment::CHECK_DETERMINISM.or_flag(arguments.check_determinism, parse_ratio)?;
    Ok(SweepSettings {
        scenarios,
        seeds: seeds.unwrap_or(1000),
        seed_base: seed_base.unwrap_or(1),
        jobs: jobs.unwrap_or_else(show::default_jobs),
        partition: arguments.partition.share,
        failures_max: arguments.max_fail,
        time_limit: environment::TIME_LIMIT.or_flag(arguments.time_limit, parse_limit)?,
        events_max: arguments.events_max,
        plants: arguments.plant.iter().copied().fold(Plants::NONE, Plants::and),
        known,
        baseline,
        check_determinism: check_determinism.unwrap_or((5, 100)),
        keep_all_below: (arguments.keep == "all").then(show::results_root),
    })
}

/// Writes the folders of failures. Where one cannot be written, the others are not tried.
fn keep(
    options: &SweepSettings,
    result: &Sweep,
    compared: &[Option<OrderedRun>],
) -> (Vec<Option<PathBuf>>, Option<WriteError>) {
    let mut folders = Vec::new();
    let mut unwritten = None;
    for (failure, ordered) in result.failures.iter().zip(compared) {
        let folder = failure.finished.as_ref().filter(|_| unwritten.is_none()).map(|finished| {
            let plan = full_plan_of(&failure.named, failure.seed, options.plants);
            let replay = replay(failure, options);
            let remarks = Remarks { replay: Some(&replay), ordered: ordered.clone(), ..Remarks::default() };
            results::write_run(&failure.named, &show::results_root(), &plan, finished, remarks)
        });
        match folder {
            None => folders.push(None),
            Some(Ok(folder)) => folders.push(Some(folder)),
            Some(Err(error)) => {
                folders.push(None);
                unwritten = Some(error);
            }
        }
    }
    (folders, unwritten)
}

/// Writes a smaller scenario into the folder of each failure that is not old.
fn make_smaller(
    options: &SweepSettings,
    (result, comparison): (&Sweep, Option<&Comparison>),
    folders: &[Option<PathBuf>],
    interrupted: &Interrupted,
) -> Result<(), WriteError> {
    for (failure, folder) in result.failures.iter().zip(folders) {
        let is_old = comparison.is_some_and(|comparison| comparison.is_all_old(&failure.signature));
        let Some(folder) = folder.as_ref().filter(|_| !is_old && interrupted.exit().is_none()) else { continue };
        let plan = full_plan_of(&failure.named, failure.seed, options.plants);
        let search = ShrinkOptions { jobs: options.jobs, events_max: shrink::events_max(&plan) };
        let Ok(shrunk) = shrink::search_smaller(&plan, &search, interrupted) else { continue };
        files::put(&folder.join(files::SMALLER), shrunk.text.as_bytes())?;
    }
    Ok(())
}

/// The lines before the verdict, about the limits of this sweep. A sweep that has failed only counts its properties.
fn notes(arguments: &Arguments, options: &SweepSettings, index: &Index) -> Vec<String> {
    let mut notes = Vec::new();
    if index.failed() == 0 {
        notes.extend(index.escapes());
        // If no run has judged anything, one line has already said why.
        if index.count(Exit::NothingSelected) < index.runs.len() as u64 {
            notes.extend(show::unjudged(&index.maker.unjudged, index.evidence()));
        }
        notes.extend(hints(arguments, options));
    }
    notes.into_iter().chain(index.judged_words()).collect()
}

/// The scenarios that are made for the bugs of this sweep, as far as they are not part of it.
fn hints(arguments: &Arguments, options: &SweepSettings) -> Vec<String> {
    if arguments.plant.is_empty() {
        return Vec::new();
    }
    let planted = Library::choose(arguments.library.as_deref()).planted().unwrap_or_default();
    let made_for = |plant: &Plant| {
        let is_for = |named: &&Named| named.scenario.quirks().contains(*plant);
        planted.iter().find(is_for).map(|named| (named.path.clone(), *plant))
    };
    let is_new = |(path, _): &(String, Plant)| options.scenarios.iter().all(|named| named.path != *path);
    let found = arguments.plant.iter().filter_map(made_for).filter(is_new);
    found.map(|(path, plant)| format!("nothing failed; {path} is made for {plant}")).collect()
}

fn print_sweep(
    (result, comparison): (&Sweep, Option<&Comparison>),
    options: &SweepSettings,
    (folders, compared): (&[Option<PathBuf>], &[Option<OrderedRun>]),
    (page, notes, exit, cpu): (Option<&Path>, &[String], Exit, Duration),
) -> Result<(), Unwritten> {
    for ((failure, folder), ordered) in result.failures.iter().zip(folders).zip(compared) {
        let comparison = comparison.filter(|_| !failure.is_as_expected);
        let new = baseline::new_text(comparison, (&failure.signature, &replay(failure, options)));
        let whole = || failure_text(failure, result.runs, (folder.as_deref(), ordered.as_ref()), options) + &new;
        say_lines(baseline::old_text(comparison, &failure.signature).unwrap_or_else(whole))?;
    }
    baseline::say_gone(comparison)?;
    if let Some((scenario, seed, first, second)) = &result.nondeterminism {
        say(format_args!(
            "NONDETERMINISM {scenario} seed {seed}: digests {} and {}",
            show::digest(*first),
            show::digest(*second)
        ))?;
    }
    if let Some((seed, path, why)) = &result.first_undecided {
        let others =
            (result.undecided > 1).then(|| format!("; the smallest seed of {} undecided runs", result.undecided));
        say(show::undecided(path, *seed, why) + &others.unwrap_or_default())?;
    }
    known::say_seen(result, options)?;
    for what in coverage::missing_marks(result, options) {
        say(format_args!("never exercised: {what}"))?;
    }
    for (what, why) in coverage::silent_marks(result, options) {
        say(format_args!("never exercised, as in most sweeps: {what}: {why}"))?;
    }
    let per_cpu = |count: u64| count as f64 / cpu.as_secs_f64().max(1e-9);
    say(format_args!(
        "{}: {} passed, {} failed{}, {} undecided{}{}",
        counted(result.runs, "run"),
        result.passed,
        result.failed,
        match result.failures.iter().filter(|failure| !failure.is_as_expected).count() {
            0 => String::new(),
            1 => " in one way".to_owned(),
            ways => format!(" in {ways} ways"),
        },
        result.undecided,
        show::caught(result.caught),
        if result.partial { ", cut short" } else { "" },
    ))?;
    say(format_args!(
        "{}, {}, {}, {:.1} virtual hours in {:.1} s; {:.0} events and {:.1} runs per CPU-second",
        counted(result.events, "event"),
        counted(result.messages, "message"),
        counted(result.operations, "operation"),
        result.virtual_time.as_secs_f64() / 3600.0,
        result.wall.as_secs_f64(),
        per_cpu(result.events),
        per_cpu(result.runs),
    ))?;
    let doses: Vec<String> = result.doses.iter().map(|(kind, count)| format!("{} {count}", kind.name())).collect();
    say(format_args!("faults: {}", if doses.is_empty() { "none".to_owned() } else { doses.join(", ") }))?;
    [show::stops, show::snapshots, show::voters].iter().filter_map(|line| line(&result.exercised)).try_for_each(say)?;
    if let Some([p50, p99, most]) = settle_times(result) {
        say(format_args!("from the end of faults to quiet: p50 {p50:.2} s, p99 {p99:.2} s, most {most:.2} s"))?;
    }
    page.map_or(Ok(()), |page| say(format_args!("page: {}", page.display())))?;
    say(format_args!("digest {}", show::digest(result.digest)))?;
    notes.iter().try_for_each(say)?;
    comparison.map(Comparison::words).map_or(Ok(()), say)?;
    say(exit.word().to_uppercase())
}

fn failure_text(
    failure: &Failure,
    runs: u64,
    (folder, ordered): (Option<&Path>, Option<&OrderedRun>),
    options: &SweepSettings,
) -> String {
    let replay = replay(failure, options);
    let told = match &failure.finished {
        Some(finished) => {
            let plan = full_plan_of(&failure.named, failure.seed, options.plants);
            show::failure(
                &finished.outcome,
                show::word_of(failure.is_as_expected),
                &ordered::after(evidence::of_run(&plan, finished), ordered),
                &replay,
                folder,
            )
        }
        None => {
            let word = show::word_of(failure.is_as_expected);
            let rule = check::kinds::rule_line(&failure.property, failure.details.as_ref());
            format!("{word} {}\n{rule}replay: {replay}\n", plain::line(&failure.signature))
        }
    };
    let scenarios = match failure.runs_of.len() {
        1 => format!("of {}", plain::line(&failure.named.name)),
        several => format!("in {several} scenarios"),
    };
    let (count, seed) = (failure.count, failure.seed);
    let smaller = folder.map(|folder| folder.join(files::SMALLER)).filter(|file| file.exists());
    let cores = builds::replay_options(failure.named.scenario.cores(), None);
    let smaller = smaller.map_or(String::new(), |file| format!("smaller: {}{cores}\n", shrink::replay_of(&file)));
    let (runs, verb) = (counted(runs, "run"), if count == 1 { "fails" } else { "fail" });
    format!("{told}{smaller}{count} of {runs} {verb} this way, {scenarios}; seed {seed} is the smallest\n")
}

fn replay(failure: &Failure, options: &SweepSettings) -> String {
    let plants: Vec<Plant> = options.plants.each().collect();
    show::replay(&failure.named, failure.seed, &plants, &options.known, options.events_max)
}

fn settle_times(result: &Sweep) -> Option<[f64; 3]> {
    let mut times = result.settle_times.clone();
    times.sort();
    let at = |percent: usize| times[(times.len() - 1) * percent / 100].as_secs_f64();
    (!times.is_empty()).then(|| [at(50), at(99), at(100)])
}

fn output(result: &Sweep, options: &SweepSettings, (exit, cpu): (Exit, Duration)) -> SweepOutput {
    let (_, peak) = show::resources();
    let failure = |failure: &Failure| FailureOutput {
        as_expected: failure.is_as_expected,
        count: failure.count,
        facts: schema::facts_of(failure.details.as_ref()),
        kind: schema::kind_of(failure.details.as_ref()),
        property: failure.property.clone(),
        replay: replay(failure, options),
        runs_of: failure.runs_of.clone(),
        scenario: failure.named.name.clone(),
        seed: failure.seed,
        signature: failure.signature.clone(),
    };
    let undecided = |(seed, scenario, why): &(u64, String, String)| UndecidedRun {
        scenario: scenario.clone(),
        seed: *seed,
        why: why.clone(),
    };
    let nondeterminism = |(scenario, seed, first, second): &(String, u64, u64, u64)| NondeterminismLine {
        digests: [Hexadecimal(*first), Hexadecimal(*second)],
        scenario: scenario.clone(),
        seed: *seed,
    };
    let cpu_seconds = cpu.as_secs_f64().max(1e-9);
    SweepOutput {
        as_expected: result.caught,
        cpu_seconds: show::seconds(cpu),
        digest: Hexadecimal(result.digest),
        events: result.events,
        events_per_cpu_second: result.events as f64 / cpu_seconds,
        exercised: result.exercised.clone(),
        failed: result.failed,
        failures: result.failures.iter().map(failure).collect(),
        first_undecided: result.first_undecided.as_ref().map(undecided),
        gone: options
            .known
            .gone(&result.known, &options.scenarios, &result.runs_of)
            .into_iter()
            .map(|finding| finding.name.clone())
            .collect(),
        known: known::seen(result, options),
        messages: result.messages,
        never_exercised: coverage::missing_marks(result, options),
        nondeterminism: result.nondeterminism.iter().map(nondeterminism).collect(),
        operations: result.operations,
        partial: result.partial,
        passed: result.passed,
        peak_rss_bytes: peak,
        runs: result.runs,
        seeds_per_cpu_second: result.runs as f64 / cpu_seconds,
        undecided: result.undecided,
        verdict: exit.word().to_owned(),
        virtual_seconds: show::seconds(result.virtual_time),
        wall_seconds: show::seconds(result.wall),
    }
}

/// How far a sweep is, how fast, and how many runs failed.
fn report(line: &ProgressLine, progress: &Progress) {
    let runs = progress.done as f64 / line.seconds();
    let hours = progress.virtual_time.as_secs_f64() / 3600.0 / line.seconds();
    let rate = |number: f64| if number < 10.0 { format!("{number:.1}") } else { format!("{number:.0}") };
    let message = format!("{} runs/s  {} virtual hours/s  {} failed", rate(runs), rate(hours), progress.failed);
    line.show((progress.done, progress.total), &format!("{}/{} runs", progress.done, progress.total), message);
}

fn parse_seeds(text: &str) -> Result<u64, String> {
    text.parse().map_err(|_| format!("\"{text}\" is no number of runs: expected 0 to {}", u64::MAX))
}

fn parse_limit(text: &str) -> Result<Duration, String> {
    let wrong = || format!("\"{text}\" is no time limit: expected a number and ms, s, m or h");
    crate::scenario::text::parse_duration(text).ok_or_else(wrong)
}

/// A ratio from 0 to 1 as numerator and denominator.
fn parse_ratio(text: &str) -> Result<(u64, u64), String> {
    let wrong = || format!("\"{text}\" is no ratio: expected a number from 0 to 1, such as 0.05");
    let (whole, fraction) = text.split_once('.').unwrap_or((text, ""));
    if fraction.len() > 6 {
        return Err(wrong());
    }
    let whole: u64 = whole.parse().map_err(|_| wrong())?;
    let millionths: u64 = format!("{fraction:0<6}").parse().map_err(|_| wrong())?;
    match whole {
        0 => Ok((millionths, MILLION)),
        1 if millionths == 0 => Ok((MILLION, MILLION)),
        _ => Err(wrong()),
    }
}

const MILLION: u64 = 1_000_000;
