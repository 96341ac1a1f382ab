//! The result of a sweep for each property: violated, held or not judged, and how often it was checked.
//!
//! Violations are counted from the runs. Everything else is read from the marks in [`Index::exercised`].

use crate::check::counter::{Counter, KnownPair};
use crate::check::{self, ExercisedBy};
use crate::outcome::Exit;
use crate::report::index::{FailureGroup, Index};

/// One property in a sweep.
#[derive(Debug)]
pub(super) struct PropertyResult<'a> {
    pub name: &'a str,
    /// Empty for a property that this program does not list.
    pub statement: &'static str,
    /// The runs in which it was judged. `None` where they were not counted, as in the files of earlier versions.
    pub runs: Option<u64>,
    /// The events or answers that it has examined.
    pub checks: u64,
    pub status: Status<'a>,
}

#[derive(Debug, PartialEq, Eq)]
pub(super) enum Status<'a> {
    /// The list is not empty.
    Violated(Vec<Violations<'a>>),
    /// No run has violated it, but so many runs exhausted the budget of its checker.
    Undecided(u64),
    Held,
    /// The reason, in a sentence.
    NotJudged(String),
}

/// Runs that have violated a property in one way.
#[derive(Debug, PartialEq, Eq)]
pub(super) enum Violations<'a> {
    /// A group of failures, by its place in [`Index::ways`].
    Group { number: usize, runs: u64, is_as_expected: bool },
    /// A known finding of another core.
    Known { finding: &'a str, runs: u64 },
}

/// Every built-in property, and every other one that a run has violated, by name.
pub(super) fn results<'a>(index: &'a Index, ways: &[FailureGroup<'a>]) -> Vec<PropertyResult<'a>> {
    let violated = ways.iter().filter_map(|way| way.trouble.property.as_deref());
    let known = KnownPair::counts(&index.exercised).map(|(pair, _)| pair.property);
    let mut names: Vec<&str> = violated.chain(known).collect();
    names.extend(check::descriptions().map(|property| property.name).collect::<Vec<&str>>());
    names.sort();
    names.dedup();
    let statements: Vec<_> = check::all().into_iter().chain(check::OF_SCENARIOS).collect();
    let result = |name: &'a str| PropertyResult {
        name,
        statement: statements.iter().find(|(listed, _)| *listed == name).map_or("", |(_, statement)| *statement),
        runs: Counter::Judged.count(&index.exercised, name),
        checks: Counter::Checks.count(&index.exercised, name).unwrap_or_default(),
        status: status(index, ways, name),
    };
    names.into_iter().map(result).collect()
}

fn status<'a>(index: &'a Index, ways: &[FailureGroup<'_>], name: &str) -> Status<'a> {
    let groups = ways.iter().enumerate().filter(|(_, way)| way.trouble.property.as_deref() == Some(name));
    let groups =
        groups.map(|(number, way)| Violations::Group { number, runs: way.count, is_as_expected: way.is_as_expected });
    let known = KnownPair::counts(&index.exercised).filter(|(pair, _)| pair.property == name);
    let violations: Vec<_> =
        groups.chain(known.map(|(KnownPair { finding, .. }, runs)| Violations::Known { finding, runs })).collect();
    // The reason of an undecided run begins with the property that gave up.
    let reasons = index.runs.iter().filter_map(|run| run.trouble.as_deref()).filter(|run| run.property.is_none());
    let undecided = reasons.filter(|run| run.message.split_once(": ").is_some_and(|(first, _)| first == name)).count();
    match () {
        () if !violations.is_empty() => Status::Violated(violations),
        () if undecided > 0 => Status::Undecided(undecided as u64),
        () if Counter::Checks.is_reached(&index.exercised, name) => Status::Held,
        () => Status::NotJudged(reason(index, name)),
    }
}

/// Why a property has no check.
fn reason(index: &Index, name: &str) -> String {
    let missing = check::missing(name, index.evidence());
    let is_left_out = index.maker.unjudged.iter().any(|unjudged| unjudged == name);
    let needs = check::descriptions().find(|property| property.name == name).and_then(|it| needs(it.exercised_by));
    match (Counter::Checks.count(&index.exercised, name), needs) {
        (Some(_), Some(needs)) => format!("Nothing to check in these runs. Needs {needs}."),
        (Some(_), None) => "Nothing to check in these runs.".to_owned(),
        (None, _) if !missing.is_empty() => match check::only_for_ours(name) {
            _ if let Some(reason) = check::not_for_libraries(name).filter(|_| index.evidence().has_entries()) => {
                format!("Cannot apply to a Raft library: {reason}.")
            }
            Some(reason) => format!("Cannot apply to another core: {reason}."),
            None if check::cannot_apply(name, index.evidence()) => {
                format!("Cannot apply: it needs {}.", missing.join(" and "))
            }
            None => format!("Needs {}.", missing.join(" and ")),
        },
        (None, _) if is_left_out => "Left out with this core, or waived by the scenarios.".to_owned(),
        (None, _) if index.runs.is_empty() => "No run was made.".to_owned(),
        (None, _) if index.count(Exit::NothingSelected) > 0 => "A core served no client and showed no fact.".to_owned(),
        (None, _) => "Switched off by the scenarios.".to_owned(),
    }
}

/// The content that a scenario needs, in words; `None` if any scenario can exercise the property.
fn needs(exercised_by: ExercisedBy) -> Option<&'static str> {
    Some(match exercised_by {
        ExercisedBy::AnyPlan => return None,
        ExercisedBy::AnyClient => "clients",
        ExercisedBy::Appends => "clients that append",
        ExercisedBy::AcknowledgedAppends => "acknowledged appends",
        ExercisedBy::AcknowledgedWrites => "acknowledged writes",
        ExercisedBy::TailReads => "clients that read the end of the log",
        ExercisedBy::LogReads => "clients that read the log",
        ExercisedBy::KeyOperations => "clients that read and write keys",
        ExercisedBy::Snapshots => "a small `snapshot_bytes`",
        ExercisedBy::Cleaning => "`cleanup` set to `delete`",
        ExercisedBy::VoterChanges => "a dynamic quorum",
        ExercisedBy::Handovers => "a leader that hands its role over",
        ExercisedBy::WholeServer => "a whole server as the core",
        ExercisedBy::TightBounds => "`tight_bounds` in `faults`, and fast links and disks",
        ExercisedBy::DeclaredLimits => "a core with the feature `limits`",
        ExercisedBy::Assertions => "a whole server with assertions",
        ExercisedBy::Topics => "a whole server with the feature `topics`",
        ExercisedBy::WrongDisks => "`wipe` and `wrong_disks` in `faults`",
        ExercisedBy::Outage => "`outage` in `faults`",
        ExercisedBy::CanaryPlant => "the injected bug `canary`",
    })
}
