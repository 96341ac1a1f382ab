//! One side of a comparison: the distributions of a sweep, and the code and options with which it ran.
//!
//! The list of runs in `sweep.json` is skipped, so that a sweep of a million runs is read quickly.

use std::collections::BTreeMap;
use std::fmt;

use serde::Deserialize;

use crate::outcome::core_build::CoreBuild;
use crate::report::availability::conditions::Conditions;
use crate::report::availability::distribution::{Distribution, Figures};
use crate::report::comparison::splits::RUNS_MAX;
use crate::report::index::json::VERSION;
use crate::report::schema::Hexadecimal;
use crate::report::schema::flags::RunFlags;
use crate::report::schema::sweep::ScenarioLine;
use crate::text::plain::counted;

/// The runs of one scenario. Each distribution has runs.
#[derive(Debug, Default)]
pub(super) struct Sample {
    pub figures: Figures,
    /// `None` for an older result.
    pub conditions: Option<Conditions>,
}

/// A sweep. It has at least one sample.
#[derive(Debug)]
pub(crate) struct Side {
    /// The file or folder, as the user has named it.
    pub name: String,
    pub(super) scenarios: BTreeMap<String, Sample>,
    pub(super) keys: Keys,
    /// Only in the comparison that a sweep with several values makes.
    pub(super) chosen: Option<ChosenValues>,
}

/// The values by which a side differs from the others.
#[derive(Debug)]
pub(crate) struct ChosenValues {
    /// Each as `KEY=VALUE`.
    pub set: Vec<String>,
    /// The values without their keys.
    pub values: String,
    /// The link from the page of the comparison to that of the sweep.
    pub page: String,
}

/// The keys of `sweep.json` that a comparison reads.
#[derive(Debug, Deserialize)]
pub(super) struct Keys {
    version: u64,
    kraftbed: String,
    #[serde(default)]
    commit: String,
    program: Hexadecimal,
    partial: bool,
    pub runs_made: u64,
    pub failed: u64,
    undecided: u64,
    scenarios: Vec<ScenarioLine>,
    #[serde(default)]
    pub options: RunFlags,
    #[serde(default)]
    pub core_builds: Vec<CoreBuild>,
    availability: Option<BTreeMap<String, Figures>>,
    #[serde(default)]
    measurement: BTreeMap<String, Conditions>,
}

/// The reason why a file cannot be compared. Its text follows the name of the file.
#[derive(Debug)]
pub(crate) enum SideError {
    Malformed(serde_json::Error),
    OtherVersion(u64),
    Older,
    NothingMeasured,
    WrongCounts { scenario: String },
}

impl Side {
    /// Reads the text of a `sweep.json`.
    pub fn parse(name: String, text: &str) -> Result<Side, SideError> {
        let mut keys: Keys = serde_json::from_str(text).map_err(SideError::Malformed)?;
        if keys.version != VERSION {
            return Err(SideError::OtherVersion(keys.version));
        }
        let mut scenarios: BTreeMap<String, Sample> = BTreeMap::new();
        for (scenario, figures) in keys.availability.take().ok_or(SideError::Older)? {
            scenarios.entry(scenario).or_default().figures = figures;
        }
        for (scenario, conditions) in std::mem::take(&mut keys.measurement) {
            scenarios.entry(scenario).or_default().conditions = Some(conditions);
        }
        let has_runs_without_figures = |conditions: &Conditions| conditions.runs() > conditions.measured;
        scenarios
            .retain(|_, it| !it.figures.is_empty() || it.conditions.as_ref().is_some_and(has_runs_without_figures));
        if scenarios.is_empty() {
            return Err(SideError::NothingMeasured);
        }
        let has_possible_counts =
            |distribution: &Distribution| (1..=keys.runs_made.min(RUNS_MAX)).contains(&distribution.runs());
        if let Some((scenario, _)) = scenarios.iter().find(|(_, it)| !it.figures.values().all(has_possible_counts)) {
            return Err(SideError::WrongCounts { scenario: scenario.clone() });
        }
        Ok(Side { name, scenarios, keys, chosen: None })
    }

    /// The same side, which the output names by these values.
    pub fn with_values(self, chosen: ChosenValues) -> Side {
        Side { chosen: Some(chosen), ..self }
    }

    /// Its name in the list of sides.
    pub(super) fn title(&self) -> String {
        self.chosen.as_ref().map_or_else(|| self.name.clone(), |chosen| chosen.set.join(", "))
    }

    /// Its name in a table: the letter of its position, and its values if they are short.
    pub(super) fn label(&self, position: usize) -> String {
        match self.chosen.as_ref().filter(|chosen| chosen.values.len() <= LABEL_BYTES_MAX) {
            Some(chosen) => format!("{} ({})", letter(position), chosen.values),
            None => letter(position).to_string(),
        }
    }

    /// The build of kraftbed that made the sweep.
    pub(super) fn program(&self) -> String {
        let Keys { kraftbed, commit, program, .. } = &self.keys;
        let commit = if commit.is_empty() { String::new() } else { format!(" of commit {commit:.10}") };
        format!("kraftbed {kraftbed}{commit}, program {program}")
    }

    /// The runs, the core and the options. The program is named only if some side has another one.
    pub(super) fn description(&self, all: &[Side]) -> String {
        let keys = &self.keys;
        let mut runs = vec![counted(keys.runs_made, "run")];
        runs.extend((keys.failed > 0).then(|| format!("{} failed", keys.failed)));
        runs.extend((keys.undecided > 0).then(|| format!("{} undecided", keys.undecided)));
        runs.extend(keys.partial.then(|| "cut short".to_owned()));
        let mut parts = vec![runs.join(", ")];
        parts.extend(keys.core_builds.iter().map(CoreBuild::code));
        parts
            .extend((keys.core_builds.is_empty() && keys.options.core.is_none()).then(|| "kraftbed's node".to_owned()));
        let mut options = keys.options.clone();
        options.set.retain(|given| self.chosen.iter().all(|chosen| !chosen.set.contains(given)));
        parts.extend(options.words().strip_prefix(' ').map(str::to_owned));
        parts.extend(all.iter().any(|other| other.keys.program != keys.program).then(|| self.program()));
        parts.join("; ")
    }

    /// The hash of a scenario's text.
    pub(super) fn hash_of(&self, scenario: &str) -> Option<Hexadecimal> {
        self.keys.scenarios.iter().find(|line| line.name == scenario || line.path == scenario).map(|line| line.hash)
    }
}

impl fmt::Display for SideError {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            SideError::Malformed(error) => write!(f, "is not the result of a sweep: {error}"),
            SideError::OtherVersion(other) => {
                write!(f, "has schema version {other}; this program reads version {VERSION}")
            }
            SideError::Older => {
                write!(f, "is from an older kraftbed, which did not measure availability; repeat the sweep")
            }
            SideError::NothingMeasured => {
                write!(f, "has no run whose availability was measured; a scenario needs a workload for that")
            }
            SideError::WrongCounts { scenario } => {
                write!(f, "is damaged: a distribution of {scenario} has no runs, or more runs than the sweep")
            }
        }
    }
}

/// The letter of the side at this position.
pub(crate) fn letter(side: usize) -> char {
    char::from(b'A' + side as u8)
}

/// The page has so many kinds of line.
pub(crate) const SIDES_MAX: usize = 12;

const LABEL_BYTES_MAX: usize = 24;
