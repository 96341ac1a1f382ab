//! The work that a sweep was asked for, and has not done although its runs have passed. Such a sweep ends with exit code 7.
//!
//! A scenario without a run is not among this work, because a short sweep is only asked for a sample of its scenarios.

use crate::outcome::missed::{MissCause, exceeds_chance};
use crate::report::index::Index;
use crate::report::schema::warnings::MissedStepLine;
use crate::text::plain::{self, counted};

/// A line for each kept file without its runs, and for each step that was in vain in all runs of its scenario, beyond chance.
pub(crate) fn lines(index: &Index) -> Vec<String> {
    let runs_of = index.runs_by_path();
    let of_step = |(place, step): (&String, &MissedStepLine)| {
        let runs = *runs_of.get(step.scenario.as_str())?;
        // The text of a kept file may be odd, and `keep` has measured that this text shows the bug.
        let is_measured = step.cause == MissCause::Text && index.kept.kept.contains_key(&step.scenario);
        let never_acts = step.runs_in_vain >= runs && exceeds_chance(runs, runs);
        (never_acts && !is_measured && !step.excused)
            .then(|| format!("{place}: the step was in vain in all {}: {}", counted(runs, "run"), step.why))
    };
    let of_steps = index.warnings.missed_steps.iter().filter_map(of_step);
    let of_kept_files = index.kept.untested(index, &index.flags.of_command(index));
    of_kept_files.into_iter().chain(of_steps).map(|why| plain::line(format_args!("not tested: {why}"))).collect()
}
