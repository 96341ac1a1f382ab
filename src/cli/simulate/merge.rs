//! `kraftbed merge DIR…`: the indexes of shards joined into one.

use std::error::Error;
use std::path::{Path, PathBuf};

use crate::campaign::store::files::WriteError;
use crate::campaign::store::linked_runs::LinkedRuns;
use crate::campaign::store::stored::Stored;
use crate::campaign::store::{files, index};
use crate::check::kinds;
use crate::cli::junit::summary;
use crate::cli::shared::detail::Detail;
use crate::cli::shared::paths::warn_of_format;
use crate::cli::shared::stdout::{Unwritten, complain, say, say_folded, say_lines};
use crate::cli::simulate::{assertions, baseline, shards, show, warnings};
use crate::junit::judged::Judged;
use crate::junit::results::Results;
use crate::junit::saved;
use crate::outcome::Exit;
use crate::plain;
use crate::plain::counted;
use crate::report::index::baseline::Comparison;
use crate::report::index::join::join;
use crate::report::index::json::Additions;
use crate::report::index::scenarios_run::ScenariosRun;
use crate::report::index::{Index, Nondeterminism};
use crate::report::junit;
use crate::report::schema::mildest::MildestKey;
use crate::sort::Sort;

/// Arguments of `merge`.
#[derive(Debug, clap::Args)]
#[command(after_help = AFTER_HELP)]
pub struct Arguments {
    /// Folders with the sweep.json of a shard, in them or in their folder `sweep`. The tests.json of `junit` is joined, too.
    #[arg(required = true, value_name = "DIR")]
    shards: Vec<PathBuf>,
    /// Where the joined sweep.json and index.html go, with copies of the runs to which the page links.
    #[arg(
        long = "out",
        short = 'o',
        visible_alias = "output",
        value_name = "FOLDER",
        default_value = "sim-results/sweep"
    )]
    output: PathBuf,
    /// Exit with 7, not with 0, if a time limit cut a shard short.
    #[arg(long)]
    complete: bool,
    #[command(flatten)]
    baseline: baseline::Arguments,
    /// Write a JUnit report, too.
    #[arg(long, value_name = "FILE")]
    junit: Option<PathBuf>,
}

/// Joins them; the end is that of one sweep of all their runs.
pub fn run(arguments: &Arguments) -> Result<Exit, Box<dyn Error>> {
    warn_of_format(Some(&arguments.output));
    arguments.junit.iter().for_each(|file| files::void_junit(file));
    let has = |stored: Stored| arguments.shards.iter().any(|shard| stored.find(shard).is_ok());
    if has(Stored::TESTS) && !has(Stored::SCENARIOS) {
        return merge_tests(arguments);
    }
    let (names, files) = find_shards(arguments, Stored::SCENARIOS)?;
    let parts: Result<Vec<_>, _> = files.iter().map(|file| index::read(file, &arguments.output)).collect();
    let mut joined = join(names.into_iter().zip(parts?).collect())?;
    let mut additions = index::additions_of(&files, &arguments.output)?;
    let linked = LinkedRuns::relink(&mut joined, &mut additions.mildest, &arguments.output);
    let written = [index::JSON, index::HTML].map(|file| arguments.output.join(file));
    written.iter().try_for_each(|file| files::apart(file, &files))?;
    if let Some(junit) = &arguments.junit {
        files::apart(junit, &[&files[..], &written].concat())?;
    }
    let comparison = arguments.baseline.read(&arguments.output)?.map(|baseline| baseline.compare(&joined));
    let comparison = comparison.as_ref();
    let exit = match comparison.map_or_else(|| joined.exit(), |comparison| comparison.report.verdict) {
        Exit::Passed if arguments.complete && joined.is_partial() => Exit::Missed,
        exit => exit,
    };
    let unwritten = write(arguments, &joined, &additions, comparison, exit).and(linked.copy()).err();
    let page = arguments.output.join(index::HTML);
    let said = print(&joined, &additions, comparison, exit, unwritten.is_none().then_some(&*page));
    let exit = show::unless_unwritten(exit, unwritten);
    Ok(show::unless_unwritten(exit, said.err()))
}

fn merge_tests(arguments: &Arguments) -> Result<Exit, Box<dyn Error>> {
    let (names, files) = find_shards(arguments, Stored::TESTS)?;
    arguments.junit.iter().try_for_each(|junit| files::apart(junit, &files))?;
    let parts: Result<Vec<_>, _> = files.iter().map(|file| saved::read(file)).collect();
    let results = Results::join(names.into_iter().zip(parts?).collect())?;
    let baseline = summary::read_baseline(&arguments.baseline, &arguments.output)?;
    let mut judged = Judged::new(results, baseline.as_ref());
    if arguments.complete {
        judged.demand_all_runs();
    }
    let unwritten = summary::write(&judged, &arguments.output, arguments.junit.as_deref()).err();
    summary::say_all(&judged, unwritten.is_none().then_some(&arguments.output))?;
    Ok(show::unless_unwritten(judged.exit, unwritten))
}

/// The names of the shards that have a result, and their files.
fn find_shards(arguments: &Arguments, stored: Stored) -> Result<(Vec<String>, Vec<PathBuf>), String> {
    let (mut names, mut files) = (Vec::new(), Vec::new());
    let found: Vec<_> = arguments.shards.iter().map(|shard| (shard, stored.find(shard))).collect();
    let is_any = found.iter().any(|(_, file)| file.is_ok());
    for (shard, file) in found {
        // A job that was killed while it wrote has left a folder without a result. Its share is missing.
        if let Err(why) = &file
            && is_any
            && shard.is_dir()
        {
            complain(format_args!("kraftbed: {why}; the others are joined"));
            continue;
        }
        files.push(file?);
        names.push(shard.display().to_string());
    }
    Ok((names, files))
}

/// Prints the result, and where its page is.
fn print(
    joined: &Index,
    additions: &Additions,
    comparison: Option<&Comparison>,
    exit: Exit,
    page: Option<&Path>,
) -> Result<(), Unwritten> {
    say_failures(joined, &additions.mildest, comparison)?;
    warnings::say_all(&additions.warnings, &joined.runs_by_path(), Detail::Brief)?;
    say_undecided(joined)?;
    say_gaps(joined)?;
    additions.kept.lines(joined, &additions.builds).try_for_each(say_folded)?;
    let failed = joined.failed();
    let (runs, passed, undecided) = (counted(joined.runs.len(), "run"), joined.count(Exit::Passed), joined.undecided());
    let caught = show::caught(joined.caught());
    let cut = if joined.is_partial() { ", cut short" } else { "" };
    let (shards, shares) = (joined.shards.len(), counted(joined.shares(), "share"));
    let scenarios = ScenariosRun::of(joined).clause();
    say_folded(format_args!(
        "{runs} of {shards} of {shares}: {passed} passed, {failed} failed, {undecided} undecided{caught}{cut}{scenarios}"
    ))?;
    if let Some(page) = page {
        say(format_args!("page: {}", page.display()))?;
    }
    say(format_args!("digest 0x{:016x}", joined.digest()))?;
    joined.unchecked_words(exit).map_or(Ok(()), say_folded)?;
    joined.judged_words().map_or(Ok(()), say)?;
    comparison.map(Comparison::words).map_or(Ok(()), say)?;
    say(exit.word().to_uppercase())
}

/// Writes the joined index, and JUnit's XML where it is asked for.
fn write(
    arguments: &Arguments,
    joined: &Index,
    additions: &Additions,
    comparison: Option<&Comparison>,
    exit: Exit,
) -> Result<(), WriteError> {
    let indexed = index::write_files(joined, additions, comparison, &arguments.output);
    match &arguments.junit {
        None => indexed,
        // The report may go to another disk.
        Some(file) => files::put(file, junit::of_sweep(joined, exit, comparison).as_bytes()).and(indexed),
    }
}

/// Says each unexpected failure by its mildest run, the mildest first, and those of the baseline that are gone.
fn say_failures(joined: &Index, mildest: &MildestKey, comparison: Option<&Comparison>) -> Result<(), Unwritten> {
    let unexpected = joined.ways().into_iter().filter(|way| !way.is_as_expected);
    let mut ways =
        Vec::from_iter(unexpected.map(|way| (way.trouble.signature.as_ref().and_then(|it| mildest.of(it)), way)));
    ways.sort_stable_by_key(|(line, _)| line.map(|line| line.severity));
    for (line, way) in ways {
        let signature = way.trouble.signature.as_deref().unwrap_or_default();
        if let Some(old) = baseline::old_text(comparison, signature, Detail::Verbose) {
            say_lines(old.trim_end())?;
            continue;
        }
        let property = way.trouble.property.as_deref().unwrap_or_default();
        let milder = line.filter(|line| line.runs < way.count);
        let (message, replay) =
            milder.map_or((&way.trouble.message, &way.trouble.replay), |it| (&it.message, &it.replay));
        say_folded(format_args!("FAILED {property}: {}", show::headline(message)))?;
        let rule = plain::folded(&kinds::rule_line(property, way.trouble.details.as_ref()));
        let new = baseline::new_text(signature, comparison, replay);
        let runs = milder.map_or(String::new(), |line| {
            format!("{} runs fail this way; this is one of {}\n", way.count, line.severity.words(line.runs))
        });
        say_lines(format!("{rule}replay: {}\n{runs}{new}", plain::line(replay)).trim_end())?;
    }
    baseline::say_changes(joined, comparison)
}

/// Says what the runs have not exercised or caught, and the shares that are not whole.
fn say_gaps(joined: &Index) -> Result<(), Unwritten> {
    for what in joined.never_exercised() {
        say(format_args!("never exercised: {what}"))?;
    }
    assertions::lines(&joined.exercised, Detail::Brief).into_iter().try_for_each(say_folded)?;
    for told in joined.escapes() {
        say_folded(format_args!("not caught: {told}"))?;
    }
    shards::say_missing(joined)
}

/// Says which seeds came out differently the second time, and the smallest one that is undecided.
fn say_undecided(joined: &Index) -> Result<(), Unwritten> {
    for Nondeterminism { scenario, seed, digests: (first, second) } in &joined.nondeterminism {
        let (first, second) = (show::digest(*first), show::digest(*second));
        say(format_args!("NONDETERMINISM {scenario} seed {seed}: digests {first} and {second}"))?;
    }
    let undecided = joined.runs.iter().filter(|run| matches!(run.exit, Exit::Undecided | Exit::NothingSelected));
    let Some(run) = undecided.min_by_key(|run| run.seed) else { return Ok(()) };
    let (path, why) =
        (&joined.scenarios[run.scenario].path, run.trouble.as_ref().map_or("", |trouble| &trouble.message));
    say_folded(show::undecided(path, run.seed, why))?;
    run.trouble.iter().try_for_each(|trouble| say(format_args!("replay: {}", trouble.replay)))
}

const AFTER_HELP: &str = "\
Exit codes: those of one sweep of all the runs; and 7 if all of them passed, but a share is missing or was interrupted.";
