//! Plants every known bug in turn, and shows in how many seeds, and by which property, each is caught.

use std::sync::atomic::AtomicBool;
use std::time::Duration;

use crate::campaign::library::Named;
use crate::campaign::sweep::{Failure, SweepSettings, Update, run_sweep};
use crate::plant::{Plant, Plants};
use crate::progress::Task;
use crate::scenario::quorum_keys::OperatorKeys;
use crate::scenario::snapshot_keys::SnapshotKeys;
use crate::text::plain::counted;

/// How to hunt.
#[derive(Debug)]
pub struct HuntOptions {
    /// The planted scenarios: each names its plant.
    pub planted: Vec<Named>,
    /// The scenario whose rates are shown for all plants.
    pub standard: Named,
    /// Seeds of `standard` for each plant.
    pub standard_seeds: u64,
    /// Worlds at a time.
    pub jobs: usize,
}

/// The result for one plant.
#[derive(Clone, Debug)]
pub(crate) struct PlantHunt {
    pub plant: Plant,
    /// The scenario named for it.
    pub scenario: String,
    /// Whether it was caught there, by the property that the scenario names.
    pub is_caught: bool,
    /// The property that caught it.
    pub property: Option<String>,
    /// How many seeds it took, from 1.
    pub seeds_to_catch: Option<u64>,
    /// Runs of `standard` in which it failed, of how many.
    pub standard: (u64, u64),
}

impl PlantHunt {
    /// Whether the plant met its fate: caught, or, when it is harmless, never accused.
    pub fn is_as_expected(&self) -> bool {
        match self.plant.is_harmless() {
            true => !self.is_caught && self.standard.0 == 0,
            false => self.is_caught,
        }
    }
}

/// Hunts every plant, one after another. Once interrupted it ends before the first plant of which nothing is known yet.
pub(crate) fn hunt_plants<'a>(
    options: &'a HuntOptions,
    interrupted: &'a AtomicBool,
) -> impl Iterator<Item = PlantHunt> + 'a {
    let plants =
        options.planted.iter().flat_map(|named| named.scenario.plants().each().map(move |plant| (named, plant)));
    let plants = Vec::from_iter(plants);
    let (task, total) = (Task::begin("hunting"), plants.len() as u64);
    plants.into_iter().zip(0..).map_while(move |((named, plant), done)| {
        task.count(done, Some(total), "bug");
        hunt_one(options, (named, plant), interrupted, &task)
    })
}

/// Hunts one plant; `None` if a signal came before it was caught or had all its runs.
fn hunt_one(
    options: &HuntOptions,
    (named, plant): (&Named, Plant),
    interrupted: &AtomicBool,
    task: &Task,
) -> Option<PlantHunt> {
    let expected = named.scenario.expect().violates.as_deref();
    let within = named.scenario.catches_within();
    let swept = |options: SweepSettings| {
        let (scenario, before) = (&options.scenarios[0].name, options.seed_base - 1);
        let note = |runs: u64| task.note(format!("{plant} after {} of {scenario}", counted(before + runs, "run")));
        note(0);
        let (result, ..) = run_sweep(&options, interrupted, &|update| {
            if let Update::Progress(progress) = update {
                note(progress.done);
            }
        });
        assert_eq!(result.panicked, None, "invariant: the simulator does not panic");
        result
    };
    let mut caught: Option<Failure> = None;
    let mut from = 0;
    let mut is_partial = false;
    // Seeds are tried in growing strides, so that an easy catch is cheap and the smallest seed is still known.
    while from < within && caught.is_none() && !is_partial {
        let stride = (from.max(8)).min(within - from);
        let result = swept(sweep_of(named.clone(), 1 + from, stride, Plants::NONE, options.jobs));
        let fits =
            |failure: &Failure| plant.is_harmless() || expected.is_none_or(|expected| expected == failure.property);
        caught = result.failures.into_iter().filter(fits).min_by_key(|failure| failure.seed);
        is_partial = result.partial;
        from += stride;
    }
    let plants = Plants::NONE.and(plant);
    let mut standard = options.standard.clone();
    // By itself, that scenario takes no snapshot and changes no voters.
    let plan = named.scenario.plan(1, "");
    standard.scenario.snapshots = plan.snapshots.are_set().then(SnapshotKeys::small);
    let operator = OperatorKeys { pause: Duration::from_secs(1) };
    standard.scenario.operator = plan.may_change_voters().then_some(operator);
    let standard = swept(sweep_of(standard, 1, options.standard_seeds, plants, options.jobs));
    if (is_partial || standard.partial) && caught.is_none() {
        return None;
    }
    Some(PlantHunt {
        plant,
        scenario: named.path.clone(),
        is_caught: caught.is_some(),
        property: caught.as_ref().map(|failure| failure.property.clone()),
        // A scenario with a seed of its own has one run.
        seeds_to_catch: caught.map(|failure| if named.scenario.seed().is_some() { 1 } else { failure.seed }),
        standard: (standard.failed, standard.runs),
    })
}

fn sweep_of(named: Named, seed_base: u64, seeds: u64, plants: Plants, jobs: usize) -> SweepSettings {
    SweepSettings { seed_base, jobs, plants, ..SweepSettings::new(vec![named], seeds) }
}
