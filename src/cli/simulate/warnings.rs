//! The warnings in the output of `run`, `sweep` and `merge`.

use std::collections::BTreeMap;

use crate::campaign::Named;
use crate::check::Violation;
use crate::cli::shared::detail::Detail;
use crate::cli::shared::stdout::{Unwritten, say, say_folded};
use crate::report::schema::warnings::{Warning, WarningsKey};
use crate::sort::IntoMap;
use crate::text::plain::{self, counted};

/// The warnings of one run. The replay of each is strict, and waives the earlier ones, so that it ends at this one.
pub(super) fn of_run(named: &Named, seed: u64, found: &[Violation], replay: impl Fn(&Named) -> String) -> WarningsKey {
    let mut strict = named.clone();
    strict.scenario.strict = true;
    let warning = |found: &Violation| {
        let (message, property) = (found.message.clone(), found.property.to_owned());
        let warning = Warning { message, property, replay: replay(&strict), runs: 1, seed };
        strict.scenario.waive(found.kind());
        (found.kind().to_owned(), warning)
    };
    WarningsKey { warnings: found.iter().map(warning).into_map(), ..WarningsKey::default() }
}

/// Prints the steps that need a change, and each kind of warning with its replay line. `runs_of` has the number of runs of each
/// scenario, by its path. With `--verbose`, it also prints the steps that have missed by chance, or had nothing to do.
pub(super) fn say_all(all: &WarningsKey, runs_of: &BTreeMap<&str, u64>, detail: Detail) -> Result<(), Unwritten> {
    if detail == Detail::Verbose {
        all.step_remarks(runs_of).iter().try_for_each(|step| say_folded(plain::line(format_args!("note: {step}"))))?;
    }
    let steps = all.step_warnings(runs_of);
    steps.iter().take(STEPS_MAX).try_for_each(|step| say_folded(plain::line(step)))?;
    if let Some(more @ 1..) = steps.len().checked_sub(STEPS_MAX) {
        say(format_args!(
            "the same holds for {}; the JSON has all in `missed_steps`",
            counted(more as u64, "further step")
        ))?;
    }
    all.warnings.iter().try_for_each(|(kind, Warning { message, replay, runs, .. })| {
        say_folded(plain::line(format_args!("WARNING {kind}, in {}: {message}", counted(*runs, "run"))))?;
        say(format_args!("replay: {replay}"))
    })?;
    match all.warnings.is_empty() {
        true => Ok(()),
        false => say(
            "a warning fails no run, but may be the cause of a failure; its replay line makes it fail, to show its story",
        ),
    }
}

/// The most steps that the terminal names.
const STEPS_MAX: usize = 5;
