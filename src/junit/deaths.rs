//! The threads that die of an exception only under delays. JUnit ignores such a thread, so its test can still pass.

use std::collections::BTreeMap;

use serde::{Deserialize, Serialize};

use crate::junit::results::TestResult;
use crate::junit::run::CALM;
use crate::junit::symptom::Symptom;
use crate::text::plain::{self, counted};

/// As the adapter reports it.
#[derive(Clone, Debug, Deserialize)]
pub(crate) struct ReportedDeath {
    thread: String,
    place: String,
    symptom: Symptom,
}

/// The death of a thread in one run.
#[derive(Debug, Serialize, Deserialize)]
pub(crate) struct Death {
    /// The name of the thread.
    thread: String,
    /// The class of the exception, and its line.
    place: String,
    /// Equal for the same kind of death.
    signature: String,
    /// The command that replays the run.
    replay: String,
}

/// One kind of death that the run without delays does not have.
#[derive(Serialize)]
pub(crate) struct DyingThread<'a> {
    #[serde(flatten)]
    first: &'a Death,
    /// The seeds with this death. The first seed is that of `replay`.
    seeds: Vec<u64>,
}

impl ReportedDeath {
    /// The entry of a run that this command replays.
    pub fn in_run(&self, replay: String) -> Death {
        Death { thread: self.thread.clone(), place: self.place.clone(), signature: self.symptom.signature(), replay }
    }
}

impl TestResult {
    /// Each kind once.
    pub fn dying_threads(&self) -> Vec<DyingThread<'_>> {
        let mut kinds: BTreeMap<&str, DyingThread<'_>> = BTreeMap::new();
        for (&seed, run) in &self.runs {
            for first in &run.deaths {
                kinds.entry(&first.signature).or_insert(DyingThread { first, seeds: Vec::new() }).seeds.push(seed);
            }
        }
        kinds.values_mut().for_each(|kind| kind.seeds.dedup());
        kinds.into_values().filter(|kind| !kind.seeds.contains(&CALM)).collect()
    }
}

impl DyingThread<'_> {
    /// One line, without the name of the test.
    pub fn sentence(&self) -> String {
        let (Death { thread, place, .. }, seeds) = (self.first, counted(self.seeds.len(), "seed"));
        let first = self.seeds[0];
        plain::line(format_args!("the thread \"{thread}\" dies of {place} with {seeds}, first with seed {first}"))
    }

    /// The command that shows the exception.
    pub fn replay(&self) -> String {
        plain::line(&self.first.replay)
    }
}
