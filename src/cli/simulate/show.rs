//! Code that commands share: reading seeds, printing outcomes, and turning them into JSON.

use std::collections::BTreeMap;
use std::fmt::Display;
use std::os::unix::ffi::OsStrExt;
use std::path::{Path, PathBuf};
use std::time::Duration;

use crate::adapters::builds;
use crate::campaign::store::{build, files, results};
use crate::campaign::{Named, ordered};
use crate::check::counter::Counter;
use crate::check::{self, Evidence, kinds};
use crate::cli::shared::detail::Detail;
use crate::cli::shared::stdout::complain;
use crate::os::usage::{cpu_time, peak_rss_bytes};
use crate::outcome::{Exit, Outcome, Verdict};
use crate::report::index::commands::run_words;
use crate::report::schema::disks::OrderedRun;
use crate::report::schema::flags::RunFlags;
use crate::report::schema::real::RealKey;
use crate::report::schema::run::RunFigures;
use crate::report::schema::{self, Hexadecimal};
use crate::scenario::drawn::{Expect, Plan};
use crate::sim::Finished;
use crate::sim::adapter_protocol::core::shown;
use crate::sim::monitor::coverage::{RUN_WITH_CHANGE, RUN_WITH_CHANGE_AND_CLEANING, RUN_WITH_FETCH, VoterMark};
use crate::sort::IntoMap;
use crate::text::plain;
use crate::text::stack;
use crate::trace::core_log;
use crate::trace::event::SnapshotEvent;

/// The properties that a core leaves unjudged: a line for all that lack the same, and one for those that cannot apply.
pub(super) fn unjudged(properties: &[String], shown: Evidence) -> Vec<String> {
    let line = |(missing, properties): (Vec<&str>, Vec<&str>)| match missing.is_empty() {
        true => format!("not checked: {}", properties.join(", ")),
        false => format!("not checked without {}: {}", missing.join(" and "), properties.join(", ")),
    };
    let others = Some(check::inapplicable(properties, shown).join(", ")).filter(|names| !names.is_empty());
    let others = others.map(|names| format!("cannot apply, because they are about other kinds of core: {names}"));
    check::by_missing(properties.iter().map(String::as_str), shown).into_iter().map(line).chain(others).collect()
}

/// Reads a seed: decimal, `0x…`, or a git hash, of which the first 64 bits count.
pub fn parse_seed(text: &str) -> Result<u64, String> {
    if let Some(digits) = text.strip_prefix("0x").or_else(|| text.strip_prefix("0X")) {
        let wrong = || format!("\"{text}\" is no seed: expected 1 to 16 hexadecimal digits after 0x");
        let is_hexadecimal = digits.bytes().all(|byte| byte.is_ascii_hexdigit());
        return u64::from_str_radix(digits, 16).ok().filter(|_| is_hexadecimal).ok_or_else(wrong);
    }
    // A short hash without a letter is read as a decimal number.
    let has_letter = text.bytes().any(|byte| byte.is_ascii_alphabetic());
    let has_length = text.len() == 40 || (has_letter && (7..=64).contains(&text.len()));
    if has_length && text.bytes().all(|byte| byte.is_ascii_hexdigit()) {
        return u64::from_str_radix(&text[..text.len().min(16)], 16).map_err(|error| error.to_string());
    }
    text.parse().map_err(|_| {
        format!("\"{text}\" is no seed: expected a decimal number from 0 to 2^64 - 1, 0x and hexadecimal digits, or a git hash of 7 digits or more")
    })
}

/// A digest as the last line of a run has it.
pub fn parse_digest(text: &str) -> Result<u64, String> {
    let digits = text.strip_prefix("0x").filter(|digits| digits.len() == 16);
    let parsed = digits.and_then(|digits| u64::from_str_radix(digits, 16).ok());
    parsed
        .ok_or_else(|| format!("\"{text}\" is no digest: expected one as `run` prints it, such as 0x0123456789abcdef"))
}

/// Reads a number of jobs.
pub fn parse_jobs(text: &str) -> Result<usize, String> {
    let wrong = || format!("\"{text}\" is no number of jobs: expected 1 to {JOBS_MAX}");
    let jobs: usize = text.parse().map_err(|_| wrong())?;
    match jobs {
        0 => Err(format!("at least one job is needed: expected 1 to {JOBS_MAX}")),
        1..=JOBS_MAX => Ok(jobs),
        _ => Err(wrong()),
    }
}

/// As many as there are processors.
pub fn default_jobs() -> usize {
    std::thread::available_parallelism().map_or(1, usize::from)
}

/// The one line that replays a run of a command with these options. `named` is the scenario as the run has played it.
pub(crate) fn replay(named: &Named, seed: u64, flags: &RunFlags) -> String {
    replay_with(named, seed, &flags.as_played(&named.scenario))
}

/// The same with the options of that very run. By the commit and the hash of the scenario, `run` notices another build and another
/// file.
pub(super) fn replay_with(Named { path, scenario, .. }: &Named, seed: u64, flags: &RunFlags) -> String {
    let words = run_words(path, scenario.seed().is_none().then_some(seed), flags);
    let cores = builds::replay_options(scenario.cores(), scenario.core().into_iter().chain(scenario.chosen_upgrade()));
    format!("{} {words}{cores}{} --scenario-hash {}", program(), build::argument(), digest(scenario.hash()))
}

/// The line with the digest of a sweep. A sweep of real nodes has none, and says what it has checked.
pub(super) fn digest_or_checks(of_sweep: u64, real: &RealKey) -> String {
    match real.checked {
        None => format!("digest {}", digest(of_sweep)),
        Some(_) => plain::folded(real.lines().trim_end()),
    }
}

/// This program as it was called, so that a printed line can be pasted into the shell it came from.
#[expect(clippy::disallowed_methods, reason = "commands know how they were called")]
pub fn program() -> String {
    std::env::args_os().next().map_or("kraftbed".to_owned(), |program| plain::word(program.as_bytes()))
}

/// The word with which a violation begins.
pub fn word_of(is_expected: bool) -> &'static str {
    if is_expected { "CAUGHT as expected by" } else { "FAILED" }
}

/// The faults that a run has injected, with their numbers. A step may do nothing.
pub fn faults(outcome: &Outcome) -> String {
    let doses: Vec<String> = outcome.faults().map(|(name, count)| format!("{name} ×{count}")).collect();
    if doses.is_empty() { "none".to_owned() } else { doses.join(", ") }
}

/// The line that counts the kills and power losses between two file operations, by the next operation; `None` without any.
pub(crate) fn stops(exercised: &BTreeMap<String, u64>) -> Option<String> {
    let stops =
        Counter::StoppedBefore.counts(exercised).map(|(operation, count)| format!("before {operation} {count}"));
    let stops: Vec<String> = stops.collect();
    (!stops.is_empty()).then(|| format!("stops between file operations: {}", stops.join(", ")))
}

/// The line that counts snapshots; `None` if no node has saved one.
pub(crate) fn snapshots(exercised: &BTreeMap<String, u64>) -> Option<String> {
    let count = |name| Counter::Snapshot.count(exercised, name).unwrap_or(0);
    let events = [SnapshotEvent::Saved, SnapshotEvent::Installed, SnapshotEvent::Cleaned];
    let [saved, installed, cleaned] = events.map(|event| count(event.name()));
    let runs = count(RUN_WITH_FETCH);
    (saved > 0).then(|| {
        format!("snapshots: saved {saved}, installed {installed}, logs cleaned {cleaned}; runs that saved and fetched one {runs}")
    })
}

/// The line that counts the committed changes of voters; `None` without any.
pub(crate) fn voters(exercised: &BTreeMap<String, u64>) -> Option<String> {
    let count = |name| Counter::Voters.count(exercised, name).unwrap_or(0);
    let marks = [VoterMark::Added, VoterMark::Removed, VoterMark::Upgraded];
    let [added, removed, upgraded] = marks.map(|mark| count(mark.name()));
    let (runs, cleaned) = (count(RUN_WITH_CHANGE), count(RUN_WITH_CHANGE_AND_CLEANING));
    (added + removed + upgraded > 0).then(|| {
        format!("voters: added {added}, removed {removed}, upgrades {upgraded}; runs that changed voters {runs}, and also cleaned a log {cleaned}")
    })
}

/// The folder of a failure, and the name of its first subject.
pub(crate) struct Stored<'a> {
    pub folder: &'a Path,
    pub subject: Option<String>,
}

/// A violation without subjects, for people.
pub fn failure(outcome: &Outcome, word: &str, evidence: &str, replay: &str, folder: Option<&Path>) -> String {
    stored_failure(outcome, word, evidence, replay, folder.map(|folder| Stored { folder, subject: None }))
}

/// A violation for people: the word, the property, the message, the rule, the events that led to it, the files, the replay line.
pub(crate) fn stored_failure(
    outcome: &Outcome,
    word: &str,
    evidence: &str,
    replay: &str,
    stored: Option<Stored<'_>>,
) -> String {
    let Verdict::Violated(violation) = &outcome.verdict else { return String::new() };
    let property = violation.property;
    let mut text = format!(
        "{word} {property}: {} (at {})\n",
        plain::with_stacks(&stack::headline(&violation.message)),
        violation.at.rounded()
    );
    text.push_str(&kinds::rule_line(property, outcome.details()));
    if !evidence.is_empty() {
        text.push_str(evidence);
        text.push('\n');
    }
    text = plain::folded(&format!("{text}faults before it: {}\n", faults(outcome)));
    if let Some(Stored { folder, subject }) = stored {
        text.push_str(&format!("files: {}\n", plain::line(folder.display())));
        text.push_str(&format!("page: {}\n", plain::line(folder.join(files::PAGE).display())));
        // Real nodes have no digest, and cannot branch.
        if outcome.is_late() && outcome.digest != 0 {
            let folder = plain::path_word(folder.as_os_str().as_bytes());
            text.push_str(&format!("find the decisive event: {} why {folder}\n", program()));
        }
        if let Some(subject) = subject {
            let [folder, subject] = [folder.as_os_str().as_bytes(), subject.as_bytes()].map(plain::path_word);
            text.push_str(&format!("all about a subject: {} report {folder} --subject {subject}\n", program()));
        }
    }
    text.push_str(&format!("replay: {replay}\n"));
    text
}

/// The evidence of a failure, the parameters of its run, and its result with metadata in order.
pub(super) fn evidence(
    named: &Named,
    plan: &Plan,
    evidence: &str,
    ordered: Option<&OrderedRun>,
    detail: Detail,
) -> String {
    let parameters = match detail {
        Detail::Brief => plan.headline(),
        Detail::Verbose => results::changed_parameters(named, plan),
    };
    ordered::after(format!("{}\n\n{}", evidence.trim_end(), parameters.trim_end()), ordered)
}

/// The outcome of one run for programs.
pub fn run_figures(outcome: &Outcome, expect: &Expect, replay: &str) -> RunFigures {
    let violation = match &outcome.verdict {
        Verdict::Violated(violation) => Some(violation),
        Verdict::Passed | Verdict::Undecided(_) => None,
    };
    RunFigures {
        as_expected: outcome.as_expected(expect),
        at_seconds: violation.map(|violation| seconds(Duration::from_nanos(violation.at.0))),
        digest: Hexadecimal(outcome.digest),
        events: outcome.events,
        facts: schema::facts_of(outcome.details()),
        faults: outcome.faults().map(|(name, count)| (name.to_owned(), count)).into_map(),
        kind: schema::kind_of(outcome.details()),
        known: None,
        leader_changes: outcome.leader_changes,
        message: outcome.verdict.message().map(str::to_owned),
        messages: outcome.messages,
        operations: outcome.operations,
        property: violation.map(|violation| violation.property.to_owned()),
        replay: replay.to_owned(),
        scenario: outcome.scenario.clone(),
        seed: outcome.seed,
        settled_in_seconds: outcome.settled_in.map(seconds),
        signature: outcome.signature(),
        stopped_early: outcome.is_stopped,
        verdict: outcome.exit().word().to_owned(),
        virtual_seconds: seconds(outcome.virtual_time),
    }
}

/// Runs that violated a property as their scenario says, for a line of counts.
pub fn caught(runs: u64) -> String {
    if runs == 0 { String::new() } else { format!(", {runs} violated a property as expected") }
}

/// The line about a run without a verdict. It begins with the word that the last line of its sweep has.
pub(crate) fn undecided(path: &str, seed: u64, why: &str) -> String {
    format!("{} {path} seed {seed}: {why}", Exit::of_undecided(why).word().to_uppercase())
}

/// The last lines of the standard error of a run's core, with a heading; empty if there are none.
pub(super) fn last_output(finished: &Finished) -> String {
    const LINES_MAX: usize = 12;
    let lines = Vec::from_iter(core_log::standard_error(&finished.core_log).lines().rev().take(LINES_MAX));
    let shorten = |line: &&str| format!("  {}\n", plain::line(shown(line.replace('\t', "    ").as_bytes())));
    let text: String = lines.iter().rev().map(shorten).collect();
    if text.is_empty() { text } else { format!("the core's last output:\n{text}") }
}

/// A digest as it is printed everywhere.
pub fn digest(digest: u64) -> String {
    format!("0x{digest:016x}")
}

/// Seconds with microseconds, for JSON.
pub fn seconds(duration: Duration) -> f64 {
    duration.as_micros() as f64 / 1e6
}

/// CPU time of this process, and its largest resident size in bytes; that is 0 where the system does not tell it.
pub fn resources() -> (Duration, u64) {
    (cpu_time(), peak_rss_bytes())
}

/// The exit code of a command whose results could not all be written: a finding takes precedence over the write error.
pub fn unless_unwritten(exit: Exit, error: Option<impl Display>) -> Exit {
    let Some(error) = error else { return exit };
    complain(format_args!("kraftbed: {error}"));
    if matches!(exit, Exit::Passed | Exit::NothingSelected) { Exit::Usage } else { exit }
}

/// Where results go.
pub fn results_root() -> PathBuf {
    PathBuf::from("sim-results")
}

/// The limit of `--jobs`.
const JOBS_MAX: usize = 1024;
