//! The kept failures of a sweep: their key in `sweep.json`, and what their runs are worth.

use std::collections::BTreeMap;

use serde::{Deserialize, Serialize};

use crate::outcome::Exit;
use crate::outcome::core_build::CoreBuild;
use crate::plain::{self, counted};
use crate::report::index::{Index, RunFailure};
use crate::report::schema::flags::RunFlags;
use crate::scenario::kept::Kept;

/// The kept failures that a sweep was asked for, also those that its core cannot run.
#[derive(Clone, Debug, Default, Serialize, Deserialize)]
pub(crate) struct KeptKey {
    /// By the paths of their files.
    #[serde(default, skip_serializing_if = "BTreeMap::is_empty")]
    pub kept: BTreeMap<String, Measurement>,
}

/// The fields of the key `kept` of a scenario.
#[derive(Clone, Debug, Serialize, Deserialize)]
pub(crate) struct Measurement {
    /// The number of measured runs that had the failure.
    failed: u64,
    /// The property and the kind of the violation.
    failure: String,
    /// The core that had the failure; null for kraftbed's own.
    found_in: Option<String>,
    /// The number of runs that a sweep gives to the scenario; null if the failure is too rare to tell.
    runs: Option<u64>,
    /// The number of measured runs.
    tried: u64,
}

impl From<Kept> for Measurement {
    fn from(Kept { failure, found_in, failed, tried, runs }: Kept) -> Measurement {
        Measurement { failed, failure, found_in, runs, tried }
    }
}

impl KeptKey {
    /// A line for each file.
    pub fn lines(&self, index: &Index, builds: &[CoreBuild], flags: &RunFlags) -> Vec<String> {
        let line =
            |(path, then): (&String, &Measurement)| format!("{path}: {}", then.worth(path, index, builds, flags));
        self.kept.iter().map(line).map(plain::line).collect()
    }
}

impl Measurement {
    fn worth(&self, path: &str, index: &Index, builds: &[CoreBuild], flags: &RunFlags) -> String {
        let Some(scenario) = index.scenarios.iter().position(|swept| swept.path == path) else {
            return "not tested, because this core cannot run it, or --without leaves it out".to_owned();
        };
        let runs = index.runs.iter().filter(|run| run.scenario == scenario);
        let signatures = Vec::from_iter(runs.clone().filter_map(|run| run.trouble.as_ref()?.signature.as_ref()));
        // An earlier release has kept the signature without the origin of the failure.
        let older = |failure: &RunFailure| {
            Some(failure.details.as_ref()?.without_origin()?.signature(failure.property.as_ref()?))
        };
        let is_as_older =
            runs.clone().any(|run| run.trouble.as_deref().and_then(older).as_ref() == Some(&self.failure));
        let decided = (runs.filter(|run| run.exit == Exit::Passed).count() + signatures.len()) as u64;
        let is_unjudged = |name: &String| self.failure.split(": ").any(|part| part == name);
        let [then, now] = [self.found_in.as_deref(), builds.first().map(|build| &*build.name)]
            .map(|name| name.unwrap_or("kraftbed's own node"));
        let doubt = match self.runs {
            _ if signatures.contains(&&self.failure) || is_as_older => String::new(),
            _ if !signatures.is_empty() => ", in another way".to_owned(),
            _ if then != now => format!(", but with {then}, and this sweep tests {now}; see --core"),
            _ if index.maker.unjudged.iter().chain(&flags.waive).any(is_unjudged) => {
                ", but this sweep does not check for that failure".to_owned()
            }
            None => ", which is too rare: a pass proves nothing".to_owned(),
            Some(needed) if decided < needed => format!(", so a pass needs {needed} runs"),
            Some(_) => String::new(),
        };
        let verb = if signatures.len() == 1 { "fails" } else { "fail" };
        let now = format!("{} of {} {verb}", signatures.len(), counted(decided, "run"));
        format!("{now}; {} of {} did when this was kept{doubt}", self.failed, self.tried)
    }
}
