//! The released options of a sweep, and the functions that take them. Options that came later are off.

use std::path::PathBuf;
use std::sync::atomic::AtomicBool;
use std::time::Duration;

use crate::campaign::store::index;
use crate::campaign::sweep::{Update, run_sweep};
use crate::campaign::{Named, Progress, Sweep, SweepSettings, coverage};
use crate::cli::shared::stdout::Unwritten;
use crate::cli::simulate::known;
use crate::compat::known::Known;
use crate::compat::plants::flags_of;
use crate::plant::Plants;
use crate::report::index::Index;
use crate::report::schema::sweep::KnownFinding;

/// The settings of a sweep.
#[derive(Debug)]
pub struct SweepOptions {
    /// The scenarios, in the order in which runs are dealt.
    pub scenarios: Vec<Named>,
    /// Runs in all.
    pub seeds: u64,
    /// The first seed.
    pub seed_base: u64,
    /// Threads.
    pub jobs: usize,
    /// This share of the runs: `(m, n)` is the m-th of n, from 1.
    pub partition: (u64, u64),
    /// Begin no run after this.
    pub time_limit: Option<Duration>,
    /// Begin no run after so many failed.
    pub failures_max: Option<u64>,
    /// A run that is not over after so many events is undecided.
    pub events_max: Option<u64>,
    /// Planted bugs, beside the scenarios' own.
    pub quirks: Plants,
    /// Findings of the core that are counted apart.
    pub known: Known,
    /// This share of passing runs is run twice: numerator and denominator.
    pub check_determinism: (u64, u64),
    /// Record every run and write its folder below this one; otherwise only failures are recorded, and none is written.
    pub keep_all_below: Option<PathBuf>,
}

impl SweepOptions {
    fn settings(&self) -> SweepSettings {
        let known = self.known.list();
        SweepSettings {
            flags: flags_of(&Vec::from_iter(self.quirks.each()), &known, self.events_max),
            seed_base: self.seed_base,
            jobs: self.jobs,
            partition: self.partition,
            time_limit: self.time_limit,
            failures_max: self.failures_max,
            events_max: self.events_max,
            plants: self.quirks,
            known,
            check_determinism: self.check_determinism,
            keep_all_below: self.keep_all_below.clone(),
            ..SweepSettings::new(self.scenarios.clone(), self.seeds)
        }
    }
}

/// Runs a sweep. `report` is called after every run; `interrupted` ends it early.
pub fn sweep(options: &SweepOptions, interrupted: &AtomicBool, report: &(dyn Fn(&Progress) + Sync)) -> Sweep {
    let on_update = |update: Update<'_>| {
        if let Update::Progress(progress) = update {
            report(&progress);
        }
    };
    run_sweep(&options.settings(), interrupted, &on_update).0
}

/// Expected marks that no run reached; empty while there are too few runs to expect them.
pub fn missing(sweep: &Sweep, options: &SweepOptions) -> Vec<String> {
    coverage::missing_marks(sweep, &options.settings())
}

/// Marks that no run reached, but that are too rare to expect, each with the reason.
pub fn silent(sweep: &Sweep, options: &SweepOptions) -> Vec<(&'static str, &'static str)> {
    coverage::silent_marks(sweep, &options.settings())
}

/// The index of a sweep. `replay` gives the line that replays a run.
pub fn index_of(result: &Sweep, options: &SweepOptions, replay: &dyn Fn(&Named, u64) -> String) -> Index {
    index::of(result, &[], &options.settings(), replay)
}

/// The known findings of a sweep, by name.
pub fn seen(result: &Sweep, options: &SweepOptions) -> Vec<KnownFinding> {
    known::seen(result, &options.settings())
}

/// Prints the known findings of a sweep, and those that are gone.
pub fn say_seen(result: &Sweep, options: &SweepOptions) -> Result<(), Unwritten> {
    known::say_seen(result, &options.settings())
}
