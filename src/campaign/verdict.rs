//! The exit code of a sweep, from its stored result alone. `sweep` and `merge` both end with it.

use std::path::Path;

use crate::campaign::store::files::WriteError;
use crate::campaign::store::purpose::Purpose;
use crate::campaign::store::{index, outputs};
use crate::outcome::Exit;
use crate::report::index::baseline::{Baseline, Comparison};
use crate::report::index::{Index, RunFailure, untested};
use crate::report::junit;
use crate::report::schema::shards::Stop;
use crate::sim::adapter_protocol::core::is_misfit;
use crate::text::plain::counted;

/// A sweep, or its joined shards, with the verdict.
pub(crate) struct JudgedSweep {
    pub index: Index,
    pub comparison: Option<Comparison>,
    pub exit: Exit,
}

impl JudgedSweep {
    /// Old failures count as passed.
    pub fn new(index: Index, baseline: Option<&Baseline>) -> JudgedSweep {
        let comparison = baseline.map(|baseline| baseline.compare(&index));
        let has_stopped = |reason| !index.for_merge.stopped_by(reason).is_empty();
        let exit = match comparison.as_ref().map_or_else(|| index.exit(), |comparison| comparison.report.verdict) {
            _ if has_stopped(Stop::Panic) => Exit::Panicked,
            _ if misfit(&index).is_some() => Exit::Usage,
            // The shard did not know that its failures are old. The undivided sweep would have gone on.
            Exit::Passed if has_stopped(Stop::MaxFail) => Exit::Missed,
            Exit::Passed if !untested::lines(&index).is_empty() => Exit::Missed,
            exit => exit,
        };
        let mut judged = JudgedSweep { index, comparison, exit };
        judged.end_with(exit);
        judged
    }

    /// For `--complete`: a sweep that was cut short does not pass.
    pub fn demand_all_runs(&mut self) {
        if self.exit == Exit::Passed && self.index.is_partial() {
            self.end_with(Exit::Missed);
        }
    }

    /// The reasons for an exit code that the counts of the runs do not explain, a line each.
    pub fn reasons(&self) -> Vec<String> {
        match (self.exit, self.index.undecided_by_chance().len()) {
            (Exit::Missed, _) => untested::lines(&self.index),
            (Exit::Passed, runs @ 1..) => {
                vec![format!(
                    "in {}, a step has missed by chance, which fails no sweep",
                    counted(runs, "undecided run")
                )]
            }
            _ => Vec::new(),
        }
    }

    /// Replaces the exit code, also in the comparison with the baseline.
    pub fn end_with(&mut self, exit: Exit) {
        self.exit = exit;
        self.comparison.iter_mut().for_each(|comparison| comparison.report.verdict = exit);
    }

    /// Writes `sweep.json` and the page to the folder, and a JUnit report if the user has asked for one.
    pub fn write(&self, folder: &Path, report_file: Option<&Path>) -> Result<(), WriteError> {
        let JudgedSweep { index, comparison, exit } = self;
        let indexed = index::write(index, comparison.as_ref(), *exit, folder);
        let Some(file) = report_file else { return indexed };
        // The report may go to another disk.
        let report = junit::of_sweep(index, *exit, comparison.as_ref());
        outputs::write(file, Purpose::JunitReport, report.as_bytes()).and(indexed)
    }
}

/// The error of an adapter that does not fit the build of its core.
pub(crate) fn misfit(index: &Index) -> Option<&RunFailure> {
    let troubles = index.runs.iter().filter_map(|run| run.trouble.as_deref());
    troubles.filter(|trouble| trouble.property.is_none()).find(|trouble| is_misfit(&trouble.message))
}
