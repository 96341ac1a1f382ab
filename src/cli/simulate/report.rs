//! `kraftbed report RESULT|HISTORY`: a run that was kept, a result of `bench`, or a recorded history, as one page; or all about one subject of a run.
#![expect(clippy::disallowed_methods, reason = "results are files")]

use std::error::Error;
use std::os::unix::ffi::OsStrExt;
use std::path::{Path, PathBuf};

use crate::campaign::store::purpose::Purpose;
use crate::campaign::store::{evidence, files, index, outputs, results};
use crate::cli::histories::deciding::Flags;
use crate::cli::servers::bench::results as benchmarks;
use crate::cli::shared::paths::warn_of_format;
use crate::cli::shared::signals::Interrupted;
use crate::cli::shared::stdout::{complain, say};
use crate::cli::simulate::show;
use crate::history_files::folders;
use crate::history_files::page::{self, Heading};
use crate::outcome::Exit;
use crate::progress::Task;
use crate::report::story::mentions::{self, Mentions};
use crate::report::{bench, result};
use crate::text::plain;
use crate::trace::codec;

/// Arguments of `report`.
#[derive(Debug, clap::Args)]
pub struct Arguments {
    /// A folder that `run` or `sweep` left, such as sim-results/standard/11; a result of `bench`; or a history or a Jepsen test, as `check` reads them.
    #[arg(value_name = "RESULT|HISTORY")]
    result: PathBuf,
    /// Where the page goes. [default: RESULT/report.html, or HISTORY.html]
    #[arg(long = "out", short = 'o', value_name = "FILE")]
    output: Option<PathBuf>,
    /// Make no page, and print all events and log lines of one subject of a run, in their order: a partition, a group, a client, a
    /// key, a node such as n3, or any other words.
    #[arg(long, value_name = "NAME", conflicts_with = "output")]
    subject: Option<String>,
    #[command(flatten, next_help_heading = "Of a history, as `check` takes them")]
    flags: Flags,
}

/// Makes the page.
pub fn run(arguments: &Arguments) -> Result<Exit, Box<dyn Error>> {
    warn_of_format(arguments.output.as_deref());
    let result = &arguments.result;
    if result.as_os_str() == "-" && arguments.output.is_none() {
        return Err("standard input has no name that the page could have: -o says where it goes".into());
    }
    if result.as_os_str() != "-" && !result.exists() {
        let expected = "expected a folder that `run` left, or a history, or a result of `bench`";
        return Err(format!("{}: found nothing, {expected}", result.display()).into());
    }
    if let Some(name) = &arguments.subject {
        of_subject(result, name)?.into_iter().try_for_each(say)?;
        return Ok(Exit::Passed);
    }
    if benchmarks::is_result(result) {
        let output = arguments.output.clone().unwrap_or_else(|| benchmarks::page_of(result));
        outputs::write(
            &output,
            Purpose::BenchPage,
            bench::page::of_result(&benchmarks::read_named(result)?, &[]).as_bytes(),
        )?;
        say(output.display())?;
        return Ok(Exit::Passed);
    }
    let interrupted = Interrupted::catch()?;
    let _task = Task::begin(format_args!("making the page of {}", result.display()));
    let is_run = result.is_dir() && (result.join(files::VERDICT).exists() || folders::history_in(result).is_none());
    let usual = || match is_run {
        true => result.join(files::PAGE),
        false => with_html(&folders::history_in(result).unwrap_or_else(|| result.clone())),
    };
    let output = arguments.output.clone().unwrap_or_else(usual);
    outputs::check(&output, Purpose::RunPage)?;
    let page = if is_run { of_run(result)? } else { of_history(result, &arguments.flags, &interrupted)? };
    outputs::write(&output, Purpose::RunPage, page.as_bytes())?;
    say(output.display())?;
    Ok(interrupted.exit().unwrap_or(Exit::Passed))
}

/// Writes the page in the folder of a run anew, and returns its path.
pub(super) fn rewrite_page(folder: &Path) -> Result<PathBuf, Box<dyn Error>> {
    let page = folder.join(files::PAGE);
    outputs::write(&page, Purpose::RunPage, of_run(folder)?.as_bytes())?;
    Ok(page)
}

fn of_run(folder: &Path) -> Result<String, String> {
    let [verdict_file, trace_file] = FILES_READ.map(|file| folder.join(file));
    if !verdict_file.exists() {
        return Err(wrong(folder, what_it_is(folder)));
    }
    let verdict = String::from_utf8(read(&verdict_file)?)
        .map_err(|error| wrong(&verdict_file, format!("{error}: expected JSON in UTF-8")))?;
    let (events, states) = codec::decode_with_states(&read(&trace_file)?).map_err(|error| wrong(&trace_file, error))?;
    // Without one, the page shows what the verdict names.
    let core = std::fs::read_to_string(folder.join(files::LINEARIZABILITY)).ok();
    let core = core.and_then(|text| result::Core::parse(&text));
    let (log, replay) = (results::log_of(folder), results::replay_of(folder));
    let builds = files::builds_in(&verdict_file);
    let about = |name: &str| evidence::about_defect(builds.iter().map(|build| build.core.as_str()), name);
    let why = results::why_of(folder)?;
    result::page_of_run(&verdict, core.as_ref(), (&events, &states), &log, &replay, &about, why.as_ref())
        .map_err(|error| wrong(&verdict_file, error))
}

fn of_subject(folder: &Path, name: &str) -> Result<Vec<String>, String> {
    let [verdict_file, trace_file] = FILES_READ.map(|file| folder.join(file));
    if !verdict_file.exists() {
        return Err(wrong(folder, what_it_is(folder)));
    }
    let (events, states) = codec::decode_with_states(&read(&trace_file)?).map_err(|error| wrong(&trace_file, error))?;
    let log = results::log_of(folder);
    let lines = Mentions::of(mentions::without_kind(name, &states), &events, &states, &log).in_words(&events, &log);
    if lines.is_empty() {
        let names = String::from_iter(mentions::listed(&states).iter().take(NAMES_SHOWN).map(|it| format!(", {it}")));
        return Err(wrong(folder, format!("no event and no log line has {name:?}; expected a name such as n0{names}")));
    }
    Ok(lines)
}

/// A description of a folder that holds no result.
fn what_it_is(folder: &Path) -> String {
    match files::entries(folder).iter().find(|inner| inner.join(FILES_READ[0]).exists()) {
        _ if folder.join(index::JSON).exists() => format!("is the index of a sweep: its page is its {}", index::HTML),
        Some(result) => format!("holds results, and a page shows one: name it, such as {}", result.display()),
        None => format!("found no {}, expected a folder that `run` left, or a history", FILES_READ[0]),
    }
}

/// Decides a history as `check` does, and shows it.
fn of_history(path: &Path, flags: &Flags, interrupted: &Interrupted) -> Result<String, String> {
    let options = flags.options(STEPS_MAX);
    let (file, read) = flags.check(path, &options, interrupted);
    let read = read.map_err(|error| format!("{}:{error}", file.display()))?;
    let replay =
        format!("{} check {}{}", show::program(), plain::path_word(file.as_os_str().as_bytes()), flags.words());
    let page = page::of(&read, Heading { name: file.display().to_string(), replay }, &options, interrupted.flag());
    if interrupted.exit().is_some() {
        complain(format_args!("kraftbed: the page is partial: {}", page::PARTIAL));
    }
    Ok(page)
}

fn with_html(file: &Path) -> PathBuf {
    let mut name = file.as_os_str().to_owned();
    name.push(".html");
    name.into()
}

fn read(path: &Path) -> Result<Vec<u8>, String> {
    std::fs::read(path).map_err(|error| wrong(path, format!("{error}: expected a file that `run` left")))
}

fn wrong(path: &Path, error: impl std::fmt::Display) -> String {
    format!("{}: {error}", path.display())
}

/// The files that a page needs.
const FILES_READ: [&str; 2] = [files::VERDICT, files::TRACE];

const NAMES_SHOWN: usize = 12;

/// A page is waited for: the search of a history that is not decided by then is left to `check`.
const STEPS_MAX: u64 = 100_000_000;
