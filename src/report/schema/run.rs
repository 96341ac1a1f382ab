//! The result of one run.

use std::borrow::Cow;
use std::collections::BTreeMap;

use serde::{Deserialize, Serialize};

use crate::check::Facts;
use crate::outcome::core_build::StoredBuilds;
use crate::report::availability::measured::MeasuredKey;
use crate::report::schema::Hexadecimal;
use crate::report::schema::disks::Disks;
use crate::report::schema::flags::FlagsOfRun;
use crate::report::schema::real::RealKey;
use crate::report::schema::sweep::KnownViolation;
use crate::report::schema::warnings::WarningsKey;

/// The folder of each run has the file `verdict.json`.
#[derive(Serialize)]
pub(crate) struct VerdictFile<'a> {
    #[serde(flatten)]
    pub verdict: RunVerdict,
    #[serde(flatten)]
    pub real: &'a RealKey,
    #[serde(flatten)]
    pub disks: Disks,
    #[serde(flatten)]
    pub flags: FlagsOfRun,
    #[serde(flatten)]
    pub measured: MeasuredKey,
    #[serde(flatten)]
    pub builds: StoredBuilds,
}

/// The verdict and the counts of a run. Results of commit 50809fa lack `as_expected`, `commit`, `facts` and `kind`.
#[derive(Clone, Debug, Default, PartialEq, Serialize, Deserialize)]
pub struct RunVerdict {
    /// Whether the violation is the one that the scenario expects; null without an expectation or a violation.
    pub as_expected: Option<bool>,
    /// The virtual time of the violation, in nanoseconds.
    pub at_nanoseconds: Option<u64>,
    /// The commit that kraftbed was built from, with a `+` if files had been changed; empty if it is unknown.
    #[serde(default)]
    pub commit: String,
    /// The core that played the nodes, if it was not kraftbed's own.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub core: Option<String>,
    /// The digest of all events in order: runs with equal digests are equal.
    pub digest: Option<Hexadecimal>,
    /// Events that the simulator took from its queue.
    ///
    /// `events.jsonl` has more lines: also what each of them caused, such as a message that was sent.
    #[serde(default)]
    pub events: u64,
    /// What the violation is about: `{"epoch": 7, "nodes": [1, 3]}`. The last word of a name is the type of the fact: a
    /// `node`, an `epoch`, an `offset`, a `value`, a `key`, or an `operation` by its index in `history.jsonl`.
    pub facts: Option<Facts>,
    /// How often each kind of fault was injected.
    #[serde(default)]
    pub faults: BTreeMap<String, u64>,
    /// The kind of the violation, a word that never changes.
    pub kind: Option<String>,
    /// The version of kraftbed.
    #[serde(default)]
    pub kraftbed: String,
    /// The known findings of another core in which the run ended; absent if it ended in none.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub known: Option<CuredRun>,
    /// Changes of leadership after the first election.
    pub leader_changes: Option<u64>,
    /// The violation in a sentence, or the reason why the run is undecided.
    pub message: Option<String>,
    /// Frames that were delivered.
    pub messages: Option<u64>,
    /// The node, if the violation belongs to one.
    pub node: Option<usize>,
    /// Client operations that ended.
    pub operations: Option<u64>,
    /// The planted bugs, by name.
    #[serde(default)]
    pub plants: Vec<String>,
    /// The violated property.
    pub property: Option<String>,
    /// The command that repeats the run.
    pub replay: Option<String>,
    /// The name of the scenario.
    pub scenario: String,
    /// The path of the scenario's file; absent if the scenario came from elsewhere.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub scenario_file: Option<String>,
    /// The hash of the scenario's text.
    pub scenario_hash: Option<Hexadecimal>,
    /// The seed.
    #[serde(flatten, with = "super::seeds::seed")]
    pub seed: u64,
    /// Equal for failures that probably have the same cause.
    pub signature: Option<String>,
    /// The properties for which another core shows too little; absent for kraftbed's own.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub unjudged: Option<Vec<String>>,
    /// The word of the run's exit code.
    pub verdict: String,
    /// The version of this schema, 1.
    #[serde(default)]
    pub version: u64,
    /// The virtual time that the run took, in nanoseconds.
    #[serde(default)]
    pub virtual_nanoseconds: u64,
}

/// The result of a run that ended in known findings, and was made again with their cures.
#[derive(Clone, Debug, Default, PartialEq, Serialize, Deserialize)]
pub struct CuredRun {
    /// The findings, in the order in which they were cured.
    pub findings: Vec<KnownViolation>,
    /// The command that repeats the run with the cures.
    pub replay: String,
    /// The word of the exit code. This run had the cures.
    pub verdict: String,
}

/// The content of `verdict.json` until the run has its verdict: the scenario that the folder belongs to.
#[derive(Clone, Debug, Default, PartialEq, Serialize, Deserialize)]
#[serde(default)]
pub struct FolderOwner {
    /// The path of the scenario's file.
    pub scenario_file: Option<String>,
    /// The hash of the scenario's text.
    pub scenario_hash: String,
}

/// `run --output-format json` prints these keys.
#[derive(Serialize)]
pub(crate) struct RunOutput<'a> {
    #[serde(flatten)]
    pub figures: RunFigures,
    #[serde(flatten)]
    pub warnings: &'a WarningsKey,
    #[serde(flatten)]
    pub disks: Disks,
    #[serde(flatten)]
    pub flags: FlagsOfRun,
    /// All steps, random faults and elections, in the order of time.
    pub timeline: Vec<TimelineLine>,
    #[serde(flatten)]
    pub measured: MeasuredKey,
    #[serde(flatten)]
    pub real: RealKey,
    /// The events that led to the violation, as text; empty without a violation.
    pub causes: &'a str,
    /// The folder of the run's files; null if it cannot be written.
    pub folder: Option<Cow<'a, str>>,
}

/// The verdict and the counts in the output of `run`.
#[derive(Clone, Debug, Default, PartialEq, Serialize, Deserialize)]
pub struct RunFigures {
    /// As in [`RunVerdict`].
    pub as_expected: Option<bool>,
    /// The virtual time of the violation, in seconds.
    pub at_seconds: Option<f64>,
    /// As in [`RunVerdict`].
    pub digest: Hexadecimal,
    /// As in [`RunVerdict`].
    pub events: u64,
    /// As in [`RunVerdict`].
    pub facts: Option<Facts>,
    /// How often each kind of fault was injected.
    pub faults: BTreeMap<String, u64>,
    /// As in [`RunVerdict`].
    pub kind: Option<String>,
    /// As in [`RunVerdict`].
    #[serde(skip_serializing_if = "Option::is_none")]
    pub known: Option<CuredRun>,
    /// Changes of leadership after the first election.
    pub leader_changes: u64,
    /// The violation in a sentence, or the reason why the run is undecided.
    pub message: Option<String>,
    /// Frames that were delivered.
    pub messages: u64,
    /// Client operations that ended.
    pub operations: u64,
    /// The violated property.
    pub property: Option<String>,
    /// The command that repeats the run.
    pub replay: String,
    /// The name of the scenario.
    pub scenario: String,
    /// The seed.
    #[serde(flatten, with = "super::seeds::seed")]
    pub seed: u64,
    /// From the end of the faults to the last client operation, in seconds of virtual time.
    pub settled_in_seconds: Option<f64>,
    /// Equal for failures that probably have the same cause.
    pub signature: Option<String>,
    /// Whether the run was stopped before its end, and judged up to there only.
    pub stopped_early: bool,
    /// As in [`RunVerdict`].
    pub verdict: String,
    /// The virtual time that the run took, in seconds.
    pub virtual_seconds: f64,
}

/// One line of the timeline of a run.
#[derive(Debug, Serialize)]
pub(crate) struct TimelineLine {
    /// The virtual time.
    pub at_nanoseconds: u64,
    /// A sentence for people, whose words may change.
    pub what: String,
}
