//! `sweep --set KEY=A,B,C`: one sweep for each combination of values, with the same seeds, and a comparison of them all.
//!
//! Each sweep is an ordinary one, in a folder of its own below that of `--out`. All sweeps are prepared before the first run, so a
//! value that a scenario refuses costs no time. A failure under one value does not stop the others.

use std::error::Error;
use std::path::{Path, PathBuf};

use crate::campaign::store::files::{self, WriteError};
use crate::campaign::store::outputs;
use crate::campaign::store::purpose::Purpose;
use crate::campaign::store::stored::Stored;
use crate::cli::shared::signals::Interrupted;
use crate::cli::shared::stdout::{Unwritten, say};
use crate::cli::simulate::sweep::values_summary::{self, SweptValue};
use crate::cli::simulate::sweep::{self, Arguments, Prepared, Printer, lines};
use crate::cli::simulate::sweep_log::Caller;
use crate::cli::simulate::{junit_report, left_out, show};
use crate::outcome::Exit;
use crate::scenario::combinations::Combination;

/// The sweep of one combination, before its runs.
struct PlannedValue {
    combination: Combination,
    arguments: Arguments,
    prepared: Prepared,
}

/// Makes the sweeps. There must be two combinations at least.
pub(super) fn run(
    caller: Caller,
    arguments: &Arguments,
    combinations: Vec<Combination>,
    interrupted: &Interrupted,
) -> Result<Exit, Box<dyn Error>> {
    refuse_flags(arguments)?;
    let root = sweep::index_folder(arguments);
    let (page, folders) = (root.join(PAGE), folders_of(&combinations, &root));
    if !arguments.dry_run {
        prepare_files(arguments, &root, &folders)?;
    }
    let mut planned = Vec::new();
    for (combination, folder) in combinations.into_iter().zip(folders) {
        let arguments = Arguments { index: Some(folder), junit: None, ..arguments.with_set(&combination.set) };
        match sweep::prepare(caller, &arguments, interrupted) {
            Ok(prepared) => planned.push(PlannedValue { combination, arguments, prepared }),
            Err(error) => return interrupted.exit().ok_or(error),
        }
    }
    if arguments.dry_run {
        return Ok(planned.iter().try_for_each(say_left_out).map(|()| Exit::Passed)?);
    }
    refuse_other_scenarios(&planned)?;
    if let Some(exit) = lines::refuse_nothing(arguments, &planned[0].prepared) {
        return Ok(exit);
    }
    let count = planned.len() as u32;
    let unannounced = lines::announce(arguments, &planned[0].prepared.options, count).err();
    let mut swept = Vec::new();
    for mut value in planned {
        let limit = &mut value.prepared.options.time_limit;
        *limit = limit.map(|whole| whole / count);
        swept.push(sweep_value(caller, value, interrupted));
    }
    let exit = interrupted.exit().unwrap_or_else(|| gravest(&swept));
    let exit = values_summary::conclude(arguments, swept, &page, exit);
    Ok(show::unless_unwritten(exit, unannounced))
}

/// These flags are about the result of one sweep.
fn refuse_flags(arguments: &Arguments) -> Result<(), String> {
    let flags = [
        (arguments.baseline.is_given(), "--baseline or --accept"),
        (arguments.partition.share.1 > 1 || arguments.partition.is_chosen, "--partition"),
        (arguments.coverage.is_given(), "--coverage"),
    ];
    match flags.into_iter().find(|(is_given, _)| *is_given) {
        Some((_, flag)) => {
            Err(format!("found several values in --set, expected one with {flag}; sweep each value alone"))
        }
        None => Ok(()),
    }
}

/// Two values may differ only in characters that a name lacks, or in their case, which some file systems ignore.
fn folders_of(combinations: &[Combination], root: &Path) -> Vec<PathBuf> {
    let mut names: Vec<String> = Vec::new();
    for combination in combinations {
        let safe = |it: char| if it.is_ascii_alphanumeric() || "._=,-".contains(it) { it } else { '_' };
        let usual = String::from_iter(combination.assignments().join(",").chars().map(safe).take(NAME_BYTES_MAX));
        let is_free = |name: &String| !names.iter().any(|taken| taken.eq_ignore_ascii_case(name));
        let free = files::numbered(&usual).find(is_free).expect("invariant: the names do not end");
        names.push(free);
    }
    names.into_iter().map(|name| root.join(name)).collect()
}

/// Refuses places that have other files. If the command is killed, no earlier result may pass for its own.
fn prepare_files(arguments: &Arguments, root: &Path, folders: &[PathBuf]) -> Result<(), WriteError> {
    let (stored, page) = (Stored::SCENARIOS, root.join(PAGE));
    let all_folders = Vec::from_iter(folders.iter().map(PathBuf::as_path).chain([root]));
    let results = all_folders.iter().flat_map(|folder| stored.files(folder)).chain([page.clone()]);
    junit_report::reserve(arguments.junit.as_deref(), &Vec::from_iter(results))?;
    outputs::check(&page, Purpose::Comparison)?;
    all_folders.iter().try_for_each(|folder| stored.check(folder))?;
    all_folders.iter().try_for_each(|folder| stored.set_aside(folder))?;
    if outputs::is_earlier(&page, Purpose::Comparison) { files::remove(&page) } else { Ok(()) }
}

fn say_left_out(value: &PlannedValue) -> Result<(), Unwritten> {
    say(format_args!("{}:", value.combination.words()))?;
    left_out::say_all(&value.prepared.options, &value.prepared.left_out)
}

/// The scenarios take turns, so the seeds of all would change if a value left one of them out.
fn refuse_other_scenarios(planned: &[PlannedValue]) -> Result<(), String> {
    let has = |value: &PlannedValue, path: &str| value.prepared.options.scenarios.iter().any(|it| it.path == path);
    for one in planned {
        for path in one.prepared.options.scenarios.iter().map(|named| &named.path) {
            let Some(other) = planned.iter().find(|other| !has(other, path)) else { continue };
            let (with, without) = (one.combination.words(), other.combination.words());
            return Err(format!(
                "{path} can be played with {with}, but not with {without}; expected the same scenarios for all values. \
                 --dry-run says why"
            ));
        }
    }
    Ok(())
}

/// Makes no run after a signal.
fn sweep_value(caller: Caller, value: PlannedValue, interrupted: &Interrupted) -> SweptValue {
    let PlannedValue { combination, arguments, prepared } = value;
    let mut swept = SweptValue::new(combination, sweep::index_folder(&arguments));
    if interrupted.exit().is_none() {
        let print: Printer<'_> = &mut |summary, left_out, _| swept.note(&arguments, summary, left_out);
        swept.ending = Some(sweep::play(caller, &arguments, prepared, interrupted, print));
    }
    swept
}

fn gravest(swept: &[SweptValue]) -> Exit {
    let exits = Vec::from_iter(swept.iter().filter_map(|value| value.ending.as_ref()).map(|(_, exit)| *exit));
    GRAVEST_FIRST.into_iter().find(|exit| exits.contains(exit)).unwrap_or(Exit::Passed)
}

const GRAVEST_FIRST: [Exit; 8] = [
    Exit::Panicked,
    Exit::Nondeterminism,
    Exit::Violated,
    Exit::NoProgress,
    Exit::Usage,
    Exit::NothingSelected,
    Exit::Missed,
    Exit::Undecided,
];

/// The page of the comparison, in the folder of `--out`.
const PAGE: &str = "compare.html";

/// The longest name of a value's folder, without its number.
const NAME_BYTES_MAX: usize = 120;
