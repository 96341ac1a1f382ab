//! Which scenarios of a sweep had a run: keys of `sweep.json`, and of the JSON output of `sweep`.
//!
//! A short sweep, a shard, or a sweep that ends early says nothing about its other scenarios.

use serde::Serialize;

use crate::report::index::Index;
use crate::text::plain::counted;

/// The scenarios that the core cannot run are not among the selected ones.
#[derive(Debug, Serialize)]
pub(crate) struct ScenariosRun<'a> {
    /// The paths of the selected scenarios without a run.
    pub scenarios_not_run: Vec<&'a str>,
    /// The number of scenarios with at least one run.
    pub scenarios_run: usize,
    /// The number of scenarios that the sweep could choose from, without those that the core cannot run.
    pub scenarios_selected: usize,
}

impl ScenariosRun<'_> {
    /// Counted from the runs, so it is right for joined shards and for the results of earlier versions.
    pub fn of(index: &Index) -> ScenariosRun<'_> {
        let mut unrun = Vec::from_iter(index.scenarios.iter().map(|swept| Some(swept.path.as_str())));
        index.runs.iter().for_each(|run| unrun[run.scenario] = None);
        let (scenarios_selected, scenarios_not_run) = (unrun.len(), Vec::from_iter(unrun.into_iter().flatten()));
        let scenarios_run = scenarios_selected - scenarios_not_run.len();
        ScenariosRun { scenarios_not_run, scenarios_run, scenarios_selected }
    }

    /// The end of the line with the totals: `; 1 of 3 scenarios ran`. Empty if the only scenario ran.
    pub fn clause(&self) -> String {
        match (self.scenarios_run, self.scenarios_selected) {
            (1, 1) => String::new(),
            (run, selected) => format!("; {run} of {} ran", counted(selected, "scenario")),
        }
    }
}
