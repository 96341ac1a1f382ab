//! The released functions that draw the plan of a named scenario, or write and explain the result of its run.

use std::path::{Path, PathBuf};

use crate::campaign::Named;
use crate::campaign::store::files::WriteError;
use crate::campaign::store::results::{self, Remarks};
use crate::campaign::store::{evidence, files, history};
use crate::cli::simulate::shrink;
use crate::compat::plan::plan::Plan;
use crate::compat::plan::runs::with_processes::fit;
use crate::compat::plan::shrink::Shrunk;
use crate::history::Operation;
use crate::plant::Plants;
use crate::recorded::check::{Checked, Unreadable};
use crate::report::schema::run::CuredRun;
use crate::sim::Finished;
use crate::time::Instant;
use crate::trace::states::NodeStates;

/// The plan of a scenario with a seed and additional planted bugs, as the cores that play it can play it.
pub fn plan_of(named: &Named, seed: u64, quirks: Plants) -> Plan {
    let mut plan = named.scenario.draw(seed, &named.name);
    plan.quirks = quirks.each().fold(plan.quirks, Plants::and);
    fit(plan)
}

/// Writes a recorded run below `root`, and returns its folder. Without `replay`, the command that repeats the run names the
/// resolved scenario. A run with `until` has another folder than the whole run, whose result stays.
pub fn write(
    root: &Path,
    plan: &Plan,
    finished: &Finished,
    (until, replay): (Option<Instant>, Option<&str>),
) -> Result<PathBuf, WriteError> {
    let folder =
        root.join(crate::campaign::store::place::folder_name(&plan.name)).join(results::run_name(&plan.live(), until));
    files::remove(&folder)?;
    results::fill(folder, None, &plan.live(), finished, Remarks { until, replay, ..Remarks::default() })
}

/// Writes a run of a scenario file, as [`write()`] does. The result of another file with the same name stays.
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
    results::write_run(named, root, &plan.live(), finished, Remarks { until, replay, known, ..Remarks::default() })
}

/// Writes the smaller scenario, and returns its file. The original run gets a result, unless it was read from one.
pub fn write_smaller(
    named: &Named,
    plan: &Plan,
    shrunk: &Shrunk,
    (replay, file): (&str, Option<&Path>),
) -> Result<PathBuf, WriteError> {
    let remarks = Remarks { replay: Some(replay), ..Remarks::default() };
    let folder = shrink::write_original(named, &plan.live(), &shrunk.original, remarks)?;
    shrink::write_smaller(&shrunk.text, &folder, file)
}

/// The evidence of a recorded run; empty without a violation.
pub fn of_run(plan: &Plan, finished: &Finished) -> String {
    evidence::of_failure(&plan.live(), finished, NodeStates::NONE)
}

/// The verdict on a run's history alone, as `check` gives it for `history.jsonl`.
pub fn checked(plan: &Plan, operations: &[Operation]) -> Result<Checked, Unreadable> {
    history::check_history(&plan.live(), &crate::history::operation::Operation::all_stored(operations))
}
