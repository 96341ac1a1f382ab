//! The kept failures of a sweep: their key in `sweep.json`, and what their runs are worth.

use std::collections::BTreeMap;

use serde::{Deserialize, Serialize};

use crate::outcome::Exit;
use crate::outcome::core_build::CoreBuild;
use crate::report::index::{Index, RunFailure};
use crate::report::schema::flags::RunFlags;
use crate::report::stored;
use crate::scenario::kept::{Kept, RUNS_WITHOUT_PROMISE};
use crate::text::plain::{self, counted};

/// The kept failures that a sweep was asked for, also those that its core cannot run.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
pub struct KeptKey {
    /// The kept failures that the sweep was asked for, by the paths of their files.
    #[serde(default, skip_serializing_if = "BTreeMap::is_empty")]
    pub kept: BTreeMap<String, Measurement>,
}

/// The fields of the key `kept` of a scenario.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct Measurement {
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
        let property = failure.split(": ").next().unwrap_or_default();
        let failure = failure.replacen(property, crate::check::present_name(property), 1);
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

    /// A sentence for each file that lacks runs, or whose runs could not show its failure.
    pub fn untested(&self, index: &Index, flags: &RunFlags) -> Vec<String> {
        let runs_of = index.runs_by_path();
        // A single shard answers only for its share.
        let shares = index.shards.first().filter(|_| !index.is_joined).map_or(1, |shard| shard.partition.1);
        let sentence = |(path, then): (&String, &Measurement)| {
            let runs = runs_of.get(path.as_str()).copied().unwrap_or_default();
            let needed = then.runs.unwrap_or(RUNS_WITHOUT_PROMISE) / shares;
            let lack = if index.scenarios.iter().all(|swept| swept.path != *path) {
                "is left out".to_owned()
            } else if then.is_among(&flags.waive) {
                "has a failure that --waive turns off".to_owned()
            } else if then.is_among(&index.maker.unjudged) {
                "has a failure for which this core is not checked".to_owned()
            } else if runs < needed && index.is_partial() {
                format!("has had {runs} of its {}", counted(needed, "run"))
            } else {
                return None;
            };
            Some(format!("the kept file {path} {lack}"))
        };
        self.kept.iter().filter_map(sentence).collect()
    }
}

impl Measurement {
    /// Whether one of the names is the property or the kind of the failure.
    fn is_among<'a>(&self, names: impl IntoIterator<Item = &'a String>) -> bool {
        names.into_iter().any(|name| self.failure.split(": ").any(|part| part == name))
    }

    fn worth(&self, path: &str, index: &Index, builds: &[CoreBuild], flags: &RunFlags) -> String {
        let Some(scenario) = index.scenarios.iter().position(|swept| swept.path == path) else {
            return "not tested, because this core cannot run it, or --without leaves it out".to_owned();
        };
        let runs = index.runs.iter().filter(|run| run.scenario == scenario);
        let signatures = Vec::from_iter(runs.clone().filter_map(|run| run.trouble.as_ref()?.signature.as_ref()));
        let older = |failure: &RunFailure| {
            Some(stored::without_origin(failure.details.as_ref()?)?.signature(failure.property.as_ref()?))
        };
        let is_as_older =
            runs.clone().any(|run| run.trouble.as_deref().and_then(older).as_ref() == Some(&self.failure));
        let decided = (runs.filter(|run| run.exit == Exit::Passed).count() + signatures.len()) as u64;
        let [then, now] = [self.found_in.as_deref(), builds.first().map(|build| &*build.name)]
            .map(|name| name.unwrap_or("kraftbed's own node"));
        let doubt = match self.runs {
            _ if signatures.contains(&&self.failure) || is_as_older => String::new(),
            _ if !signatures.is_empty() => ", in another way".to_owned(),
            _ if then != now => format!(", but with {then}, and this sweep tests {now}; see --core"),
            _ if self.is_among(index.maker.unjudged.iter().chain(&flags.waive)) => {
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
