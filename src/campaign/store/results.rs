//! The stored result of a run: `sim-results/<scenario>/<seed>/`.
//!
//! ```text
//! verdict.json     the judgement and everything needed to name the run again
//! events.jsonl     every event, one JSON object a line
//! trace.kbed       the same, compact
//! history.jsonl    operations of clients, with their answers
//! linearizability.json  the verdict on that alone, and the operations that conflict
//! scenario.json    the resolved scenario: every draw explicit; it is itself a scenario
//! smaller.json     the smallest scenario that fails in the same way, if `shrink` made one
//! summary.txt      the drawn parameters and the verdict, for people
//! core.log         the standard error of another core, if it wrote any
//! nodes/<id>/      each node's files at the end, in Kafka's layout
//! report.html      of a failure: all of it as one page
//! ```
#![expect(clippy::disallowed_methods, reason = "results are files")]

use std::fmt;
use std::os::unix::ffi::OsStrExt;
use std::os::unix::fs::MetadataExt;
use std::path::{Path, PathBuf};

use crate::campaign::Named;
use crate::campaign::store::build;
use crate::campaign::store::evidence;
use crate::campaign::store::place::{self, Source};
use crate::client::Kind;
use crate::history::Operation;
use crate::history::format::{Format, Hints, lines};
use crate::outcome::Verdict;
use crate::plain;
use crate::recorded::check;
use crate::report;
use crate::report::result::Core;
use crate::report::schema::history::{HistoryVerdict, UnreadableHistory};
use crate::report::schema::run::{CuredRun, RunVerdict};
use crate::report::schema::{self, Hexadecimal};
use crate::scenario::plan::Plan;
use crate::sim::Finished;
use crate::time::Instant;
use crate::trace;
use crate::trace::timeline;

/// A result that could not be written.
#[derive(Debug)]
pub struct WriteError {
    path: PathBuf,
    error: std::io::Error,
}

impl fmt::Display for WriteError {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(f, "cannot write {}: {}", self.path.display(), self.error)
    }
}

impl std::error::Error for WriteError {}

impl WriteError {
    /// This file or folder could not be written.
    pub fn new(path: &Path, error: std::io::Error) -> WriteError {
        WriteError { path: path.to_owned(), error }
    }
}

/// Writes a recorded run below `root`, and returns its folder. Without `replay`, the command that repeats the run names the
/// resolved scenario. A run with `until` has another folder than the whole run, whose result stays.
pub fn write(
    root: &Path,
    plan: &Plan,
    finished: &Finished,
    (until, replay): (Option<Instant>, Option<&str>),
) -> Result<PathBuf, WriteError> {
    let folder = root.join(&plan.name).join(run_name(plan, until));
    place::remove(&folder)?;
    fill(folder, None, plan, finished, (replay, None))
}

/// Writes a run of a scenario file, as [`write()`] does. The result of another file with the same name stays; [`place`] says
/// where the new one goes then.
pub fn write_of(
    named: &Named,
    root: &Path,
    plan: &Plan,
    finished: &Finished,
    (until, replay): (Option<Instant>, Option<&str>),
) -> Result<PathBuf, WriteError> {
    write_known(named, root, plan, finished, (until, replay, None))
}

/// Writes a run of a scenario file, as [`write_of()`] does, with the known findings in which it ended.
pub fn write_known(
    named: &Named,
    root: &Path,
    plan: &Plan,
    finished: &Finished,
    (until, replay, known): (Option<Instant>, Option<&str>, Option<CuredRun>),
) -> Result<PathBuf, WriteError> {
    let source = Source { name: &plan.name, file: &named.path, hash: plan.hash };
    let (folder, _claimed) = place::claim(root, source, &run_name(plan, until), finished.outcome.digest)?;
    fill(folder, Some(&named.path), plan, finished, (replay, known))
}

fn run_name(plan: &Plan, until: Option<Instant>) -> String {
    until.map_or(plan.seed.to_string(), |_| format!("{}-until", plan.seed))
}

fn fill(
    folder: PathBuf,
    scenario_file: Option<&str>,
    plan: &Plan,
    finished: &Finished,
    (replay, known): (Option<&str>, Option<CuredRun>),
) -> Result<PathBuf, WriteError> {
    let outcome = &finished.outcome;
    let replay = replay.map_or_else(|| replay_of(&folder) + &build::argument(), str::to_owned);
    let verdict = RunVerdict { known, ..verdict(plan, finished, (scenario_file, &replay)) };
    let verdict = schema::pretty(&verdict) + "\n";
    put_at_once(&folder.join(VERDICT), verdict.as_bytes())?;
    put(&folder.join(SCENARIO), resolved(plan, finished).to_scenario_text().as_bytes())?;
    put(&folder.join("trace.kbed"), &trace::codec::encode(&outcome.trace))?;
    let events: String = outcome.trace.iter().map(|event| timeline::json_line(event) + "\n").collect();
    put(&folder.join("events.jsonl"), events.as_bytes())?;
    put(&folder.join("history.jsonl"), text_of_run(plan, &finished.history).as_bytes())?;
    let linearizability = linearizability(plan, &finished.history);
    put(&folder.join(LINEARIZABILITY), linearizability.as_bytes())?;
    put(&folder.join("summary.txt"), summary(plan, finished).as_bytes())?;
    if !finished.core_log.is_empty() {
        put(&folder.join("core.log"), finished.core_log.as_bytes())?;
    }
    for (node, files) in finished.disks.iter().enumerate() {
        for (path, bytes) in files {
            put(&folder.join("nodes").join(node.to_string()).join(path), bytes)?;
        }
    }
    if let Verdict::Violated(_) = outcome.verdict {
        let core = Core::parse(&linearizability);
        let page = report::result::page_of(&verdict, core.as_ref(), &outcome.trace, &replay);
        put(&folder.join(PAGE), page.expect("invariant: what was just written is read").as_bytes())?;
    }
    Ok(folder)
}

/// The line that runs what is in a result's folder.
pub fn replay_of(folder: &Path) -> String {
    format!("kraftbed run {}", plain::path_word(folder.join(SCENARIO).as_os_str().as_bytes()))
}

/// The plan in which everything that this run drew is decided.
fn resolved(plan: &Plan, finished: &Finished) -> Plan {
    plan.decided(finished.decisions.clone())
}

/// Writes a history into a file, a line for each operation.
pub fn write_history(file: &Path, history: &[Operation]) -> Result<(), WriteError> {
    put(file, history_text(lines::HEADER, history).as_bytes())
}

fn history_text(header: &str, history: &[Operation]) -> String {
    let mut text = header.to_owned();
    history.iter().enumerate().for_each(|(index, operation)| lines::write(index, operation, &mut text));
    text
}

fn text_of_run(plan: &Plan, history: &[Operation]) -> String {
    let has_producers = plan.workload.iter().any(|work| work.kind == Kind::Producer);
    history_text(if has_producers { lines::HEADER_OF_PRODUCERS } else { lines::HEADER }, history)
}

/// The verdict on a run's history alone, as `check` gives it for `history.jsonl`.
pub fn checked(plan: &Plan, history: &[Operation]) -> Result<check::Checked, check::Unreadable> {
    let hints = Hints { format: Some(Format::Lines), ..Hints::default() };
    let options = check::Options { hints, time_max: None, bytes_max: BYTES_MAX, steps_max: STEPS_MAX, jobs: 1 };
    check::check_simulated(text_of_run(plan, history).as_bytes(), &options)
}

fn linearizability(plan: &Plan, history: &[Operation]) -> String {
    let version = 1;
    let text = match checked(plan, history) {
        Ok(checked) => schema::pretty(&HistoryVerdict { version: Some(version), ..check::verdict_of(&checked) }),
        // A client may have been told what no history can hold; the run's own verdict says so.
        Err(error) => schema::pretty(&UnreadableHistory {
            message: format!("history.jsonl{error}"),
            verdict: "undecided".to_owned(),
            version,
            ..UnreadableHistory::default()
        }),
    };
    text + "\n"
}

/// A panic of a node is a verdict, not a message on the terminal.
pub fn silence_panics() {
    let shown = std::panic::take_hook();
    std::panic::set_hook(Box::new(move |panic| {
        let is_in_node =
            panic.location().is_some_and(|at| NODE_FOLDERS.iter().any(|folder| at.file().contains(folder)));
        if !is_in_node {
            shown(panic);
        }
    }));
}

/// Writes a file, and the folders above it.
pub fn put(path: &Path, bytes: &[u8]) -> Result<(), WriteError> {
    let fail = |error| WriteError { path: path.to_owned(), error };
    if let Some(folder) = path.parent() {
        std::fs::create_dir_all(folder).map_err(fail)?;
    }
    std::fs::write(path, bytes).map_err(fail)
}

/// Writes a file atomically: a reader sees all of the old text or all of the new one.
pub fn put_at_once(path: &Path, bytes: &[u8]) -> Result<(), WriteError> {
    // Another process may write the same file.
    let unfinished = path.with_extension(format!("unfinished-{}", std::process::id()));
    // If the disk is full, the unfinished file must not keep its space.
    put(&unfinished, bytes).inspect_err(|_| drop(std::fs::remove_file(&unfinished)))?;
    std::fs::rename(&unfinished, path).map_err(|error| WriteError::new(path, error))
}

/// Writes a file that must not be one of these, which were read or written before.
pub fn put_apart(path: &Path, bytes: &[u8], others: &[PathBuf]) -> Result<(), WriteError> {
    apart(path, others)?;
    put(path, bytes)
}

/// Whether a file is none of these, by whatever names and links.
pub fn apart(path: &Path, others: &[PathBuf]) -> Result<(), WriteError> {
    match others.iter().find(|other| is_same(path, other)) {
        None => Ok(()),
        Some(other) => {
            let why = format!("it is {}, which is read or written by the same command", other.display());
            Err(WriteError { path: path.to_owned(), error: std::io::Error::other(why) })
        }
    }
}

/// Whether two paths lead to one file. If there is no file yet, whether they would.
pub fn is_same(one: &Path, other: &Path) -> bool {
    let file = |path: &Path| std::fs::metadata(path).ok().map(|facts| (facts.dev(), facts.ino()));
    match (file(one), file(other)) {
        (Some(one), Some(other)) => one == other,
        (None, None) => real_path(one) == real_path(other),
        _ => false,
    }
}

/// The path of a file that may be missing, without symbolic links in the part that exists.
fn real_path(path: &Path) -> PathBuf {
    let absolute = std::path::absolute(path).unwrap_or_else(|_| path.to_owned());
    match (absolute.canonicalize(), absolute.parent(), absolute.file_name()) {
        (Ok(real), _, _) => real,
        (Err(_), Some(folder), Some(name)) => real_path(folder).join(name),
        // It ends with two dots.
        (Err(_), Some(folder), None) => real_path(folder).parent().map_or(absolute.clone(), Path::to_owned),
        _ => absolute,
    }
}

/// The content of `verdict.json`, with the file of the scenario and the command that repeats the run.
fn verdict(plan: &Plan, finished: &Finished, (scenario_file, replay): (Option<&str>, &str)) -> RunVerdict {
    let outcome = &finished.outcome;
    let violation = match &outcome.verdict {
        Verdict::Violated(violation) => Some(violation),
        Verdict::Passed | Verdict::Undecided(_) => None,
    };
    let is_foreign = !plan.cores.is_empty();
    RunVerdict {
        as_expected: outcome.as_expected(&plan.expect),
        at_nanoseconds: violation.map(|violation| violation.at.0),
        commit: build::COMMIT.to_owned(),
        core: is_foreign.then(|| plan.core_words()),
        digest: Some(Hexadecimal(outcome.digest)),
        events: outcome.events,
        facts: schema::facts_of(outcome.details.as_ref()),
        faults: outcome.doses.iter().map(|(kind, count)| (kind.name().to_owned(), *count)).collect(),
        kind: schema::kind_of(outcome.details.as_ref()),
        known: None,
        kraftbed: build::VERSION.to_owned(),
        leader_changes: Some(outcome.leader_changes),
        message: outcome.verdict.message().map(str::to_owned),
        messages: Some(outcome.messages),
        node: violation.and_then(|violation| violation.node),
        operations: Some(outcome.operations),
        plants: plan.quirks.iter().map(|quirk| quirk.name().to_owned()).collect(),
        property: violation.map(|violation| violation.property.to_owned()),
        replay: Some(replay.to_owned()),
        scenario: plan.name.clone(),
        scenario_file: scenario_file.map(str::to_owned),
        scenario_hash: Some(Hexadecimal(plan.hash)),
        seed: plan.seed,
        signature: outcome.signature(),
        unjudged: is_foreign.then(|| plan.waive.clone()),
        verdict: outcome.exit().word().to_owned(),
        version: 1,
        virtual_nanoseconds: outcome.virtual_time.as_nanos() as u64,
    }
}

fn summary(plan: &Plan, finished: &Finished) -> String {
    let outcome = &finished.outcome;
    let verdict = match &outcome.verdict {
        Verdict::Passed => "PASSED".to_owned(),
        Verdict::Undecided(why) => plain::line(format_args!("UNDECIDED {why}")),
        Verdict::Violated(violation) => {
            format!("{}\n\n{}", plain::line(format_args!("FAILED {violation}")), evidence::of_run(plan, finished))
        }
    };
    format!("{plan}\n{verdict}\n")
}

/// The verdict on a run, in the folder of its result.
pub const VERDICT: &str = "verdict.json";

/// The file with the scenario and every draw of the run.
pub const SCENARIO: &str = "scenario.json";

/// The scenario that `shrink` made of a result's run, in its folder.
pub const SMALLER: &str = "smaller.json";

/// The page of a result, in its folder.
pub const PAGE: &str = "report.html";

/// The verdict on a result's history alone, in its folder.
pub const LINEARIZABILITY: &str = "linearizability.json";

/// Panics in these folders are a node's.
const NODE_FOLDERS: [&str; 7] =
    ["src/raft", "src/log", "src/node", "src/record", "src/protocol", "src/machine", "src/ids"];

/// Operations that the search through the keys of a run may try.
const STEPS_MAX: u64 = 50_000_000;

/// Bytes that it may keep.
const BYTES_MAX: u64 = 1 << 30;
