//! The results of a sweep: `sweep.json` with every run, and the summary that `sweep --output-format json` prints.

use std::collections::BTreeMap;

use serde::{Deserialize, Deserializer, Serialize};

use crate::check::Facts;
use crate::outcome::Exit;
use crate::outcome::core_build::StoredBuilds;
use crate::outcome::coverage::CoverageKey;
use crate::report::availability::table::Table;
use crate::report::index::commands::FlagsOfSweep;
use crate::report::index::kept::KeptKey;
use crate::report::index::scenarios_run::ScenariosRun;
use crate::report::schema::Hexadecimal;
use crate::report::schema::baseline::BaselineReport;
use crate::report::schema::mildest::MildestKey;
use crate::report::schema::real::RealKey;
use crate::report::schema::shards::ShardKeys;
use crate::report::schema::warnings::WarningsKey;

/// The folder of each sweep has the file `sweep.json`.
#[derive(Serialize)]
pub(crate) struct SweepFile<'a> {
    #[serde(flatten)]
    pub index: SweepIndex,
    #[serde(flatten)]
    pub flags: &'a FlagsOfSweep,
    #[serde(flatten)]
    pub for_merge: &'a ShardKeys,
    #[serde(flatten)]
    pub builds: StoredBuilds,
    #[serde(flatten)]
    pub warnings: &'a WarningsKey,
    #[serde(flatten)]
    pub kept: &'a KeptKey,
    #[serde(flatten)]
    pub mildest: &'a MildestKey,
    #[serde(flatten)]
    pub scenarios_run: ScenariosRun<'a>,
    #[serde(flatten)]
    pub availability: Table<'a>,
    /// The comparison with `--baseline`.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub baseline: Option<&'a BaselineReport>,
}

/// The runs of a sweep, and their sums. Sums are there for readers that only need them; kraftbed counts them again from the runs
/// when it reads the file.
#[derive(Clone, Debug, PartialEq, Serialize, Deserialize)]
pub struct SweepIndex {
    /// The version of this schema.
    pub version: u64,
    /// The version of kraftbed.
    pub kraftbed: String,
    /// The commit that kraftbed was built from; empty if it is unknown.
    #[serde(default)]
    pub commit: String,
    /// A digest of the program's sources, libraries, compiler and target. Only shards of one program are joined.
    pub program: Hexadecimal,
    /// Planted bugs that were switched on in every run.
    pub plants: Vec<String>,
    /// After how many events a run was given up as undecided; null for the default.
    pub events_max: Option<u64>,
    /// The value of `--known`, a path or `none`; absent without that flag.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub known_file: Option<String>,
    /// The word of the exit code. Here old failures count too; the key `baseline` has the verdict without them.
    pub verdict: String,
    /// The digest of all runs, which does not depend on their order.
    pub digest: Hexadecimal,
    /// Whether runs are missing, because a limit or a signal ended the sweep or a shard is not there.
    pub partial: bool,
    /// Whether shards were joined.
    #[serde(default)]
    pub joined: bool,
    /// The shares of the sweep of which there is no shard: `slice:2/4`.
    pub missing_shares: Vec<String>,
    /// Runs that ended.
    pub runs_made: usize,
    /// Runs in which nothing forbidden was seen.
    pub passed: u64,
    /// Runs with a violation that no scenario expects of its planted bug.
    pub failed: u64,
    /// Runs that violated a property as their scenario says.
    #[serde(default)]
    pub as_expected: u64,
    /// Runs that were given up.
    pub undecided: u64,
    /// Simulated events of all runs.
    pub events: u64,
    /// Frames that were delivered.
    pub messages: u64,
    /// Client operations that ended.
    pub operations: u64,
    /// The virtual time of all runs, in nanoseconds.
    pub virtual_ns: u64,
    /// The shards; a sweep by itself is one.
    pub shards: Vec<ShardLine>,
    /// The scenarios.
    pub scenarios: Vec<ScenarioLine>,
    /// The groups of similar failures, the most frequent first.
    pub failures: Vec<FailureLine>,
    /// Seeds that came out differently the second time.
    pub nondeterminism: Vec<NondeterminismLine>,
    /// How often each kind of fault was injected.
    pub faults: BTreeMap<String, u64>,
    /// Two kinds of fault, and the number of runs with both. A kind with itself has the number of runs with that kind.
    pub fault_pairs: Vec<(String, String, u64)>,
    /// How often each mark was reached. The prefix says what it counts: `property:` checks, `fault:` faults, `hit:` the
    /// roles that they hit, `note:` events of replicas, `left:` and `changed:` changes of role, `answered:` errors,
    /// `truncated:` and `recovery_cut:` cuts of logs, `snapshot:` and `stopped_in:` work on snapshots and stops in it,
    /// `voters:` changes of voters, and `limit:` limits that were reached. Three groups of marks count runs:
    /// `judged:NAME` those in which a property was checked, `known:PROPERTY:FINDING` those in which a known finding
    /// violated it, and `core_lacks:EVIDENCE` those whose core does not provide that evidence.
    ///
    /// The files of earlier versions lack these three groups.
    pub exercised: BTreeMap<String, u64>,
    /// The marks that these scenarios should reach.
    pub expected: Vec<String>,
    /// Those of them that no run reached, once every scenario has had enough runs.
    pub never_exercised: Vec<String>,
    /// Every run, by scenario and seed. Only a run that did not pass has the optional keys of a violation.
    pub runs: Vec<RunLine>,
    /// The core that played the nodes, if it was not kraftbed's own.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub core: Option<String>,
    /// The properties for which that core shows too little.
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    pub unjudged: Vec<String>,
    /// The known findings of that core in which runs ended, by name.
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    pub known: Vec<KnownFinding>,
}

/// A known finding of another core in the runs of a sweep.
#[derive(Clone, Debug, Default, PartialEq, Serialize, Deserialize)]
pub struct KnownFinding {
    /// The violation of the smallest seed in a sentence.
    pub message: String,
    /// The finding's name in the list of known findings.
    pub name: String,
    /// The command that repeats the run of the smallest seed.
    pub replay: String,
    /// The number of runs that ended in it.
    pub runs: u64,
    /// The path of the scenario of the smallest seed.
    pub scenario: String,
    /// The smallest seed.
    #[serde(flatten, with = "super::seeds::seed")]
    pub seed: u64,
    /// The ticket in the core's tracker; null where a search found none.
    pub ticket: Option<String>,
}

/// A known finding in which a run ended, before the run was made again with the cure.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
pub struct KnownViolation {
    /// The violation in a sentence.
    pub message: String,
    /// The finding's name.
    pub name: String,
    /// The ticket in the core's tracker.
    pub ticket: Option<String>,
}

/// A share of a sweep that one command ran.
#[derive(Clone, Debug, Default, PartialEq, Serialize, Deserialize)]
pub struct ShardLine {
    /// Whether it ended early for another reason than its own limits, such as a signal.
    #[serde(default)]
    pub interrupted: bool,
    /// Whether a limit or a signal ended it early.
    pub partial: bool,
    /// `slice:m/n`: every n-th run, beginning with the m-th.
    pub partition: String,
    /// The first seed.
    #[serde(flatten, with = "super::seeds::seed_base")]
    pub seed_base: u64,
    /// Runs of all shares together.
    pub seeds: u64,
    /// Real time, in milliseconds.
    pub wall_ms: u64,
}

/// A scenario that was swept.
#[derive(Clone, Debug, Default, PartialEq, Serialize, Deserialize)]
pub struct ScenarioLine {
    /// The number of runs after which it should have reached every mark.
    pub covers_within: u64,
    /// The hash of its text.
    pub hash: Hexadecimal,
    /// Its name.
    pub name: String,
    /// The path of its file.
    pub path: String,
    /// Whether it has a seed of its own, and so takes no other.
    pub pinned: bool,
    /// The property that must catch its planted bug; null if it expects no violation.
    pub violates: Option<String>,
    /// The number of seeds within which the bug must be caught.
    pub within_seeds: Option<u64>,
}

/// Failures that probably have the same cause.
#[derive(Clone, Debug, Default, PartialEq, Serialize, Deserialize)]
pub struct FailureLine {
    /// Whether the scenarios expect it of their planted bugs.
    #[serde(default)]
    pub as_expected: bool,
    /// The events that led to the failure of the smallest seed, as text.
    pub causes: String,
    /// The number of runs that failed this way.
    pub count: u64,
    /// The facts of the violation of the smallest seed.
    ///
    /// The results of commit 50809fa lack the key.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub facts: Option<Facts>,
    /// The folder of the smallest seed's result, from where this file is; null if it was not kept.
    pub folder: Option<String>,
    /// The kind of the violation.
    ///
    /// The results of commit 50809fa lack the key.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub kind: Option<String>,
    /// The violation of the smallest seed in a sentence.
    pub message: String,
    /// The violated property.
    pub property: Option<String>,
    /// The command that repeats the run of the smallest seed.
    pub replay: String,
    /// The number of these runs by the name of their scenario.
    pub runs_of: BTreeMap<String, u64>,
    /// The path of the scenario of the smallest seed.
    pub scenario: String,
    /// The smallest seed.
    #[serde(flatten, with = "super::seeds::seed")]
    pub seed: u64,
    /// The text that these failures have in common.
    pub signature: String,
}

/// A seed that came out differently the second time.
#[derive(Clone, Debug, PartialEq, Serialize, Deserialize)]
pub struct NondeterminismLine {
    /// The digests of both runs.
    pub digests: [Hexadecimal; 2],
    /// The name of the scenario.
    pub scenario: String,
    /// The seed.
    #[serde(flatten, with = "super::seeds::seed")]
    pub seed: u64,
}

/// One run. The fields that may be absent are those of a run that did not pass.
#[derive(Clone, Debug, PartialEq, Serialize, Deserialize)]
pub struct RunLine {
    /// The digest of its events.
    pub digest: Hexadecimal,
    /// Simulated events.
    pub events: u64,
    /// The facts of the violation.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub facts: Option<Facts>,
    /// The kind of the violation.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub kind: Option<String>,
    /// The known findings in which the run ended before. All else is that of the last run, with the cures.
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    pub known: Vec<KnownViolation>,
    /// The violation in a sentence, or the reason why the run is undecided.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub message: Option<String>,
    /// The violated property; null if the run is undecided.
    #[serde(default, skip_serializing_if = "Option::is_none", deserialize_with = "even_null")]
    pub property: Option<Option<String>>,
    /// The command that repeats the run.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub replay: Option<String>,
    /// The path of its scenario.
    pub scenario: String,
    /// Its seed.
    #[serde(flatten, with = "super::seeds::seed")]
    pub seed: u64,
    /// Equal for failures that probably have the same cause; null if the run is undecided.
    #[serde(default, skip_serializing_if = "Option::is_none", deserialize_with = "even_null")]
    pub signature: Option<Option<String>>,
    /// The result.
    pub verdict: Exit,
    /// Real time, in milliseconds.
    pub wall_ms: u64,
}

/// A field that is null is there.
fn even_null<'de, D: Deserializer<'de>>(field: D) -> Result<Option<Option<String>>, D::Error> {
    Option::deserialize(field).map(Some)
}

/// `sweep --output-format json` prints these keys.
#[derive(Serialize)]
pub(crate) struct SweepOutput<'a> {
    #[serde(flatten)]
    pub figures: SweepFigures,
    /// The comparison with `--baseline`.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub baseline: Option<&'a BaselineReport>,
    #[serde(flatten)]
    pub warnings: &'a WarningsKey,
    #[serde(flatten)]
    pub kept: &'a KeptKey,
    #[serde(flatten)]
    pub coverage: &'a CoverageKey,
    #[serde(flatten)]
    pub mildest: &'a MildestKey,
    #[serde(flatten)]
    pub scenarios_run: ScenariosRun<'a>,
    #[serde(flatten)]
    pub flags: &'a FlagsOfSweep,
    #[serde(flatten)]
    pub availability: Table<'a>,
    #[serde(flatten)]
    pub real: RealKey,
}

/// The verdict and the counts in the output of `sweep`.
#[derive(Clone, Debug, Default, PartialEq, Serialize, Deserialize)]
pub struct SweepFigures {
    /// Runs that violated a property as their scenario says.
    pub as_expected: u64,
    /// CPU time of all threads.
    pub cpu_seconds: f64,
    /// As in [`SweepIndex`].
    pub digest: Hexadecimal,
    /// Simulated events of all runs.
    pub events: u64,
    /// Simulated events in a second of CPU time.
    pub events_per_cpu_second: f64,
    /// As in [`SweepIndex`].
    pub exercised: BTreeMap<String, u64>,
    /// Runs with a violation that no scenario expects of its planted bug.
    pub failed: u64,
    /// The groups of similar failures, the most frequent first.
    pub failures: Vec<FailureOutput>,
    /// The smallest seed that was given up.
    pub first_undecided: Option<UndecidedRun>,
    /// The known findings that did not show in as many runs as their list names.
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    pub gone: Vec<String>,
    /// As in [`SweepIndex`].
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    pub known: Vec<KnownFinding>,
    /// Frames that were delivered.
    pub messages: u64,
    /// As in [`SweepIndex`].
    pub never_exercised: Vec<String>,
    /// The first seed that came out differently the second time.
    #[serde(default)]
    pub nondeterminism: Vec<NondeterminismLine>,
    /// Client operations that ended.
    pub operations: u64,
    /// Whether a limit or a signal ended the sweep early.
    pub partial: bool,
    /// Runs in which nothing forbidden was seen.
    pub passed: u64,
    /// The most memory that the process has had.
    pub peak_rss_bytes: u64,
    /// Runs that ended.
    pub runs: u64,
    /// Runs in a second of CPU time.
    pub seeds_per_cpu_second: f64,
    /// Runs that were given up.
    pub undecided: u64,
    /// The word of the exit code.
    pub verdict: String,
    /// The virtual time of all runs.
    pub virtual_seconds: f64,
    /// Real time.
    pub wall_seconds: f64,
}

/// A group of similar failures in [`SweepFigures`].
#[derive(Clone, Debug, Default, PartialEq, Serialize, Deserialize)]
pub struct FailureOutput {
    /// Whether the scenarios expect it of their planted bugs.
    #[serde(default)]
    pub as_expected: bool,
    /// The number of runs that failed this way.
    pub count: u64,
    /// The facts of the violation of the smallest seed.
    pub facts: Option<Facts>,
    /// The kind of the violation.
    pub kind: Option<String>,
    /// The violated property.
    pub property: String,
    /// The command that repeats the run of the smallest seed.
    pub replay: String,
    /// The number of these runs by the name of their scenario.
    pub runs_of: BTreeMap<String, u64>,
    /// The name of the scenario of the smallest seed.
    pub scenario: String,
    /// The smallest seed.
    #[serde(flatten, with = "super::seeds::seed")]
    pub seed: u64,
    /// The text that these failures have in common.
    pub signature: String,
}

/// A run that was given up.
#[derive(Clone, Debug, Default, PartialEq, Serialize, Deserialize)]
pub struct UndecidedRun {
    /// The path of its scenario.
    pub scenario: String,
    /// Its seed.
    #[serde(flatten, with = "super::seeds::seed")]
    pub seed: u64,
    /// The budget that was exhausted.
    pub why: String,
}
