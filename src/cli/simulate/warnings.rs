//! The warnings in the output of `run`, `sweep` and `merge`.

use crate::campaign::Named;
use crate::check::Detailed;
use crate::cli::shared::stdout::{Unwritten, say, say_folded};
use crate::plain::{self, counted};
use crate::report::schema::warnings::{MissedStepLine, Warning, WarningsKey};
use crate::sim::drivers::script::missed::MissedStep;

/// The warnings of one run. The replay of each is strict, and waives the earlier ones, so that it ends at this one.
pub(super) fn of_run(named: &Named, seed: u64, found: &[Detailed], replay: impl Fn(&Named) -> String) -> WarningsKey {
    let mut strict = named.clone();
    strict.scenario.strict = true;
    let warning = |found: &Detailed| {
        let (message, property) = (found.violation.message.clone(), found.violation.property.to_owned());
        let warning = Warning { message, property, replay: replay(&strict), runs: 1, seed };
        strict.scenario.waive(found.kind());
        (found.kind().to_owned(), warning)
    };
    WarningsKey { warnings: found.iter().map(warning).collect(), ..WarningsKey::default() }
}

/// The steps of one run that have missed. A step that is repeated has the reason of its first miss.
pub(super) fn of_steps(named: &Named, seed: u64, missed: &[MissedStep]) -> WarningsKey {
    let line = |MissedStep { step, why }: &MissedStep| {
        (named.scenario.place_of_step(seed, *step), MissedStepLine { why: why.clone(), runs: 1, seed })
    };
    WarningsKey { missed_steps: missed.iter().rev().map(line).collect(), ..WarningsKey::default() }
}

/// Prints the steps that have missed, and each kind of warning with its replay line.
pub(super) fn say_all(all: &WarningsKey) -> Result<(), Unwritten> {
    let steps = all.missed_in_words();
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
        false => say("these warnings break no promise; each replay line makes one of them fail, to show its story"),
    }
}

/// The most steps that the terminal names.
const STEPS_MAX: usize = 5;
