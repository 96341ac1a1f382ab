//! The parts of a sweep that its core leaves out: one line that counts them, and the list of `--dry-run`.
#![expect(clippy::disallowed_methods, reason = "commands know how they were called")]

use std::os::unix::ffi::OsStrExt;

use crate::adapters::runner;
use crate::campaign::SweepSettings;
use crate::campaign::library::LeftOut;
use crate::campaign::store::index;
use crate::campaign::sweep::plan_for;
use crate::check::{self, Evidence};
use crate::cli::shared::stdout::{Unwritten, say_folded};
use crate::cli::simulate::show;
use crate::report::index::Index;
use crate::text::plain::{self, counted};

/// The line of counts, with the command that lists them; `None` if kraftbed's own core played all nodes.
pub(super) fn counts(index: &Index, left_out: &LeftOut) -> Option<String> {
    index.judged_words()?;
    let (scenarios, faults) = (counted(left_out.scenarios.len(), "scenario"), counted(left_out.faults, "fault"));
    let judged = check::judged_count(&index.exercised, &index.maker.unjudged);
    let words = std::env::args_os().skip(2).map(|word| format!(" {}", plain::word(word.as_bytes())));
    let command = format!("{} sweep --dry-run{}", show::program(), words.collect::<String>());
    Some(format!("{judged}, {scenarios} and {faults} left out; to list them: {command}"))
}

/// Lists the scenarios, faults and properties that the sweep would leave out.
pub(super) fn say_all(options: &SweepSettings, left_out: &LeftOut) -> Result<(), Unwritten> {
    let foreign = options.scenarios.iter().find(|named| named.scenario.cores().next().is_some());
    let shown = foreign.and_then(|named| runner::evidence(&plan_for(named, options.seed_base, options.plants)));
    let unjudged = show::unjudged(&index::unjudged(options), shown.unwrap_or(Evidence::ALL));
    left_out.lines().chain(&unjudged).try_for_each(say_folded)?;
    say_folded(format_args!("{} would be run; no run was made", counted(options.scenarios.len(), "scenario")))
}
