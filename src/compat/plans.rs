//! Released functions that take or return a `Plan`, and whose successors have a `FullPlan`.

use std::path::{Path, PathBuf};

use crate::campaign::Named;
use crate::campaign::shrink::{NotShrunk, ShrinkOptions, Shrunk};
use crate::campaign::store::files::WriteError;
use crate::campaign::store::place;
use crate::campaign::store::results::{self, Remarks};
use crate::cli::shared::signals::Interrupted;
use crate::cli::simulate::shrink;
use crate::foreign;
use crate::plant::Plants;
use crate::report::schema::run::CuredRun;
use crate::scenario::Plan;
use crate::sim::Finished;
use crate::time::Instant;

/// The plan of a scenario with a seed and additional planted bugs, as the cores that play it can play it.
pub fn plan_of(named: &Named, seed: u64, quirks: Plants) -> Plan {
    let mut plan = named.scenario.draw(seed, &named.name);
    plan.quirks = quirks.each().fold(plan.quirks, Plants::and);
    foreign::fit(plan)
}

/// Writes a recorded run below `root`, and returns its folder. Without `replay`, the command that repeats the run names the
/// resolved scenario. A run with `until` has another folder than the whole run, whose result stays.
pub fn write(
    root: &Path,
    plan: &Plan,
    finished: &Finished,
    (until, replay): (Option<Instant>, Option<&str>),
) -> Result<PathBuf, WriteError> {
    let folder = root.join(&plan.name).join(results::run_name(plan, until));
    place::remove(&folder)?;
    results::fill(folder, None, &plan.clone().into(), finished, Remarks { until, replay, ..Remarks::default() })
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
    results::write_run(
        named,
        root,
        &plan.clone().into(),
        finished,
        Remarks { until, replay, known, ..Remarks::default() },
    )
}

/// Makes the failure of a plan smaller, and shows how far the search is.
pub fn search(plan: &Plan, options: &ShrinkOptions, interrupted: &Interrupted) -> Result<Shrunk, NotShrunk> {
    shrink::search_smaller(&plan.clone().into(), options, interrupted)
}

/// Writes the smaller scenario, and returns its file. The original run gets a result, unless it was read from one.
pub fn write_smaller(
    named: &Named,
    plan: &Plan,
    shrunk: &Shrunk,
    (replay, file): (&str, Option<&Path>),
) -> Result<PathBuf, WriteError> {
    shrink::write_smaller(named, &plan.clone().into(), shrunk, (replay, file))
}
