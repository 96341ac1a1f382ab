//! `kraftbed merge DIR…`: the indexes of shards joined into one.

use std::error::Error;
use std::path::{Path, PathBuf};

use crate::campaign::release;
use crate::campaign::store::files::{self, WriteError};
use crate::campaign::store::index;
use crate::campaign::store::linked_runs::LinkedRuns;
use crate::campaign::store::stored::Stored;
use crate::campaign::verdict::JudgedSweep;
use crate::check::kinds;
use crate::cli::junit::summary;
use crate::cli::shared::detail::Detail;
use crate::cli::shared::paths::warn_of_format;
use crate::cli::shared::stdout::{Unwritten, complain, say, say_folded, say_lines};
use crate::cli::simulate::{assertions, baseline, few_lines, headlines, junit_report, shards, show, warnings};
use crate::junit::judged::Judged;
use crate::junit::results::Results;
use crate::junit::saved;
use crate::outcome::Exit;
use crate::report::availability::table::Table;
use crate::report::index::baseline::{Baseline, Comparison};
use crate::report::index::scenarios_run::ScenariosRun;
use crate::report::index::{Index, Nondeterminism};
use crate::report::schema::mildest::MildestKey;
use crate::report::schema::real::RealKey;
use crate::report::schema::shards::Stop;
use crate::sort::Sort;
use crate::text::plain;
use crate::text::plain::counted;
use crate::text::stack;

/// Arguments of `merge`.
#[derive(Debug, clap::Args)]
#[command(after_help = AFTER_HELP)]
pub struct Arguments {
    /// Folders with the sweep.json of a shard, in them or in their folder `sweep`. The tests.json of `junit` is joined, too.
    #[arg(required = true, value_name = "DIR")]
    shards: Vec<PathBuf>,
    /// Where the joined sweep.json and index.html go, with copies of the runs to which the page links.
    #[arg(long = "out", short = 'o', value_name = "FOLDER", default_value = "sim-results/sweep")]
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
    prepare_files(arguments)?;
    let has = |stored: Stored| arguments.shards.iter().any(|shard| stored.find(shard).is_ok());
    if has(Stored::TESTS) && !has(Stored::SCENARIOS) {
        return merge_tests(arguments);
    }
    let (names, files) = find_shards(arguments, Stored::SCENARIOS)?;
    let mut joined = index::join(names, &files, &arguments.output)?;
    note_absent_shards(arguments, Stored::SCENARIOS, &joined)?;
    let linked = LinkedRuns::relink(&mut joined, &arguments.output);
    let baseline = arguments.baseline.read(&arguments.output, &joined.flags.of_command(&joined))?;
    // As in an undivided sweep, a baseline replaces the comparison with the release, and a failed sweep needs none.
    if baseline.as_ref().is_some_and(Baseline::replaces_release) || joined.failed() > 0 {
        joined.forget_release();
    } else if let Some(repeated) = joined.for_merge.with_release.clone() {
        release::compare_joined(&mut joined, &repeated).unwrap_or_else(|why| baseline::say_uncompared(&why));
    }
    let mut judged = JudgedSweep::new(joined, baseline.as_ref());
    if arguments.complete {
        judged.demand_all_runs();
    }
    let unwritten = judged.write(&arguments.output, arguments.junit.as_deref()).and(linked.copy()).err();
    let page = arguments.output.join(index::HTML);
    let said = print(&judged, unwritten.is_none().then_some(&*page));
    let exit = show::unless_unwritten(judged.exit, unwritten);
    Ok(show::unless_unwritten(exit, said.err()))
}

/// Refuses places that have other files, or a shard's own result. If this command refuses its shards or is killed, no earlier result
/// may pass for its own.
fn prepare_files(arguments: &Arguments) -> Result<(), WriteError> {
    let shards_with = |stored: Stored| Vec::from_iter(arguments.shards.iter().flat_map(|shard| stored.find(shard)));
    let all = [Stored::SCENARIOS, Stored::TESTS];
    // Without any shard, the command may be meant for either kind.
    let kinds = all.into_iter().find(|stored| !shards_with(*stored).is_empty()).map_or(all.to_vec(), |it| vec![it]);
    let inputs = Vec::from_iter(kinds.iter().flat_map(|stored| shards_with(*stored)));
    let written = Vec::from_iter(kinds.iter().flat_map(|stored| stored.files(&arguments.output)));
    junit_report::reserve(arguments.junit.as_deref(), &[&inputs[..], &written].concat())?;
    written.iter().try_for_each(|file| files::apart(file, &inputs))?;
    for stored in &kinds {
        arguments.baseline.check(*stored, &arguments.output)?;
        stored.check(&arguments.output)?;
    }
    for stored in kinds.iter().filter(|stored| arguments.output.join(stored.file).is_file()) {
        // If the folder cannot be changed, the command says so when it writes its own result.
        let _ = stored.set_aside(&arguments.output);
    }
    Ok(())
}

fn merge_tests(arguments: &Arguments) -> Result<Exit, Box<dyn Error>> {
    let (names, files) = find_shards(arguments, Stored::TESTS)?;
    let parts: Result<Vec<_>, _> = files.iter().map(|file| saved::read(file)).collect();
    let results = Results::join(names.into_iter().zip(parts?).collect())?;
    note_absent_shards(arguments, Stored::TESTS, &results.index())?;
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
    let with_result = |shard: &PathBuf| stored.find(shard).map(|file| (shard.display().to_string(), file));
    let found = Vec::from_iter(arguments.shards.iter().map(with_result));
    match found.iter().any(Result::is_ok) {
        true => Ok(found.into_iter().flatten().unzip()),
        false => found.into_iter().collect(),
    }
}

/// A killed job leaves a folder without a result, or no folder. If no share is missing, a path that is no folder is a mistake.
fn note_absent_shards(arguments: &Arguments, stored: Stored, joined: &Index) -> Result<(), String> {
    for shard in &arguments.shards {
        match stored.find(shard) {
            Ok(_) => {}
            Err(why) if !shard.is_dir() && joined.missing_shares().is_empty() => return Err(why),
            Err(why) => complain(format_args!("kraftbed: {why}; the others are joined")),
        }
    }
    Ok(())
}

/// Prints the result, and where its page is.
fn print(judged: &JudgedSweep, page: Option<&Path>) -> Result<(), Unwritten> {
    let JudgedSweep { index: ref joined, ref comparison, exit } = *judged;
    let (comparison, flags) = (comparison.as_ref(), joined.flags.of_command(joined));
    say_failures(joined, &joined.mildest, comparison)?;
    baseline::say_gone(comparison)?;
    warnings::say_all(&joined.warnings, &joined.runs_by_path(), Detail::Brief)?;
    say_undecided(joined)?;
    say_gaps(joined)?;
    for share in joined.for_merge.stopped_by(Stop::MaxFail).iter().filter(|_| exit == Exit::Missed) {
        say(format_args!("{share} has stopped at --max-fail for old failures; give --baseline to the shards, too"))?;
    }
    flags.waive.iter().try_for_each(|name| say(format_args!("{name} is waived, so no run was checked for it")))?;
    joined.kept.lines(joined, &joined.builds, &flags).into_iter().try_for_each(say_folded)?;
    if exit == Exit::Passed {
        Table::of(joined).lines(joined).into_iter().try_for_each(say)?;
    }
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
    say_lines(show::digest_or_checks(joined.digest(), &RealKey::of(&flags, &joined.exercised)))?;
    joined.unchecked_words(exit).map_or(Ok(()), say_folded)?;
    joined.judged_words().map_or(Ok(()), say)?;
    comparison.map(Comparison::words).map_or(Ok(()), say)?;
    headlines::say_all(judged)?;
    judged.reasons().into_iter().try_for_each(say_folded)?;
    say(exit.word().to_uppercase())
}

/// Says each unexpected failure by its mildest run, the mildest first.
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
        say_folded(format_args!("FAILED {property}: {}", stack::headline(message)))?;
        let rule = plain::folded(&kinds::rule_line(property, way.trouble.details.as_ref()));
        let new = baseline::new_text(signature, comparison, replay);
        let runs = milder.map_or(String::new(), |line| {
            format!("{} runs fail this way; this is one of {}\n", way.count, line.severity.words(line.runs))
        });
        say_lines(format!("{rule}replay: {}\n{runs}{new}", plain::line(replay)).trim_end())?;
    }
    Ok(())
}

/// Says what the runs have not exercised or caught, and the shares that are not whole.
fn say_gaps(joined: &Index) -> Result<(), Unwritten> {
    for what in joined.never_exercised() {
        say(format_args!("never exercised: {what}"))?;
    }
    assertions::within(&joined.exercised, few_lines::LINES_MAX).into_iter().try_for_each(say_lines)?;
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
