//! The index of a sweep: every run in a line, and what they have in common.
//!
//! ```text
//!  campaign::sweep ─▶ Index ─▶ json ─▶ sweep.json ─┐ several, of shards
//!                      │  ▲                         ▼
//!                      │  └────────────────────── join
//!                      └────▶ html ─▶ index.html, crate::report::junit
//! ```
//!
//! An index is all that remains of a sweep when its process is gone, so every sum is counted from its runs:
//! the digest, the failure groups, the number of passed runs. So the joined index of all shards equals that of a single sweep,
//! and a file that was changed by hand contradicts itself.

pub(crate) mod absence;
pub(crate) mod baseline;
pub(crate) mod commands;
mod heat;
pub(crate) mod html;
pub(crate) mod index;
pub(crate) mod join;
pub(crate) mod json;
pub(crate) mod kept;
mod numbers;
pub(crate) mod properties;
mod property_tables;
mod rate;
pub(crate) mod release;
pub(crate) mod run_text;
pub(crate) mod scenarios_run;
mod table;
mod tally;
pub(crate) mod untested;

pub use index::{count_pairs, digest_of, not_caught};

use std::collections::{BTreeMap, BTreeSet};
use std::time::Duration;

use crate::check::Details;
use crate::outcome::Exit;
use crate::outcome::core_build::CoreBuild;
use crate::report::availability::distribution::Distributions;
use crate::report::index::commands::FlagsOfSweep;
use crate::report::index::kept::KeptKey;
use crate::report::schema::mildest::MildestKey;
use crate::report::schema::shards::ShardKeys;
use crate::report::schema::sweep::KnownViolation;
use crate::report::schema::warnings::WarningsKey;

/// A sweep, or several joined.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Index {
    /// The program and options, which must be equal in shards that are joined.
    pub maker: SweepOrigin,
    pub scenarios: Vec<Swept>,
    /// The shards, a sweep by itself being one.
    pub shards: Vec<Shard>,
    /// Whether shards were joined. Then all shares of the sweep are expected, and those without a shard are missing.
    pub is_joined: bool,
    /// The runs, by scenario and seed.
    pub runs: Vec<Run>,
    /// Details of each failure group, by signature. If one scenario expects this failure and another does not, they
    /// describe the unexpected one.
    pub failures: BTreeMap<String, Failure>,
    /// Sums over all runs.
    pub totals: Totals,
    /// Doses given, by the name of their kind.
    pub faults: BTreeMap<String, u64>,
    /// In how many runs two kinds of fault were given, the names of a pair ascending; a kind with itself is how many runs
    /// it was given in.
    pub pairs: BTreeMap<(String, String), u64>,
    /// How often each mark was reached: `property:NAME`, `note:NAME`, `left:ROLE`, `fault:KIND`, `judged:NAME`.
    pub exercised: BTreeMap<String, u64>,
    /// The marks that the scenarios should reach, once each has had its runs.
    pub expected: BTreeSet<String>,
    /// Seeds that came out differently the second time.
    pub nondeterminism: Vec<Nondeterminism>,
    /// The builds of the cores that have played.
    pub builds: Vec<CoreBuild>,
    /// The warnings of the runs, and the steps that have missed.
    pub warnings: WarningsKey,
    /// The measurements of the kept files among the scenarios.
    pub kept: KeptKey,
    /// The mildest run of each failure group.
    pub mildest: MildestKey,
    /// The options of the command.
    pub flags: FlagsOfSweep,
    /// The facts that a shard stores for `merge`.
    pub for_merge: ShardKeys,
    /// The outages and latencies of the runs.
    pub availability: Distributions,
}

/// The program that ran a sweep, and its options.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct SweepOrigin {
    /// The version of kraftbed.
    pub version: String,
    /// The commit that it was built from; empty if unknown.
    pub commit: String,
    /// The digest of the program's sources and compiler, because changes since the commit are in no commit.
    pub program: u64,
    /// Planted bugs that were switched on in every run.
    pub plants: Vec<String>,
    /// After how many events a run is undecided, where that was said.
    pub events_max: Option<u64>,
    /// The value of `--known`, where one was given.
    pub known_file: Option<String>,
    /// The core that played the nodes, where it was not ours.
    pub core: Option<String>,
    /// The properties for which that core shows too little.
    pub unjudged: Vec<String>,
}

/// A scenario that was swept.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Swept {
    /// Its path as it was found.
    pub path: String,
    pub name: String,
    pub hash: u64,
    /// Whether the scenario pins its seed.
    pub is_pinned: bool,
    /// After how many runs it should have reached everything.
    pub covers_within: u64,
    /// The property that must catch its planted bug, and within how many seeds.
    pub expects: Option<(String, u64)>,
}

/// One sweep, which may be a share of a larger one.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub struct Shard {
    /// Runs in all, of all shares.
    pub seeds: u64,
    /// The first seed.
    pub seed_base: u64,
    /// `(m, n)` is the m-th of n shares.
    pub partition: (u64, u64),
    /// Whether a limit or a signal ended it early.
    pub is_partial: bool,
    /// Whether it ended early for another reason than its own limits, such as a signal.
    pub is_interrupted: bool,
    /// Real time that it took.
    pub wall: Duration,
}

/// One run.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Run {
    /// Its scenario, by number in [`Index::scenarios`].
    pub scenario: usize,
    pub seed: u64,
    /// The result.
    pub exit: Exit,
    pub digest: u64,
    /// Simulated events.
    pub events: u64,
    /// Real time.
    pub wall_ms: u64,
    /// The failure, if it did not pass.
    pub trouble: Option<Box<RunFailure>>,
    /// The known findings of another core in which the run ended, before it was repeated with their cures.
    pub known: Vec<KnownViolation>,
}

/// The failure of a run.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct RunFailure {
    /// The violated property; `None` if the run is undecided.
    pub property: Option<String>,
    /// The violation as data; `None` in the results of commit 50809fa as well.
    pub details: Option<Details>,
    /// In a sentence.
    pub message: String,
    /// Equal for failures that probably have the same cause.
    pub signature: Option<String>,
    /// The line that makes it happen again.
    pub replay: String,
}

/// Details of a failure group, from the recorded run of its smallest seed.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Failure {
    /// The events that led to the failure, as text with tables.
    pub causes: String,
    /// Its folder, from where the index is.
    pub folder: Option<String>,
}

/// Sums over all runs.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub struct Totals {
    /// Frames delivered.
    pub messages: u64,
    /// Client operations that ended.
    pub operations: u64,
    pub virtual_time: Duration,
}

/// A seed that came out differently the second time.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Nondeterminism {
    pub scenario: String,
    pub seed: u64,
    /// Both digests.
    pub digests: (u64, u64),
}

/// One way to fail: the runs with one signature.
#[derive(Clone, Debug)]
pub struct FailureGroup<'a> {
    /// The run of the smallest seed; of several, the first by its scenario's path.
    pub smallest: &'a Run,
    pub trouble: &'a RunFailure,
    /// Whether the scenarios expect it of their planted bugs.
    pub is_as_expected: bool,
    /// How many runs failed this way.
    pub count: u64,
    /// How many of them there were of each scenario, by name.
    pub runs_of: BTreeMap<&'a str, u64>,
}
