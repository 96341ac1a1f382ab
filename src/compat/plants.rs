//! `Quirk`, the released part of the plants, and the functions that take or give one.

use std::fmt;
use std::sync::atomic::AtomicBool;

use crate::campaign::FindingList;
use crate::campaign::Named;
use crate::campaign::hunt::{HuntOptions, PlantHunt, hunt_plants};
use crate::campaign::sweep::plan_for;
use crate::cli::simulate::known::Again;
use crate::cli::simulate::{known_run, show};
use crate::compat::known::Known;
use crate::foreign::runner;
use crate::outcome::Outcome;
use crate::plant::{Plant, Plants, Quirk};
use crate::report::schema::flags::RunFlags;
use crate::sim::RunOptions;

impl Quirk {
    /// The quirk of that name.
    pub fn parse(name: &str) -> Option<Quirk> {
        Plant::parse(name)?.released()
    }

    /// The name used in scenarios and on the command line.
    pub fn name(self) -> &'static str {
        self.plant().name()
    }

    /// One line for `kraftbed list plants`.
    pub fn about(self) -> &'static str {
        self.plant().about()
    }

    /// Whether this variant must never fail.
    pub fn is_harmless(self) -> bool {
        self.plant().is_harmless()
    }

    fn plant(self) -> Plant {
        Plant::ALL[self as usize]
    }
}

impl Plant {
    fn released(self) -> Option<Quirk> {
        Quirk::ALL.get(self as usize).copied()
    }
}

impl fmt::Display for Quirk {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        self.plant().fmt(f)
    }
}

impl Plants {
    /// These and one more.
    #[must_use]
    pub fn with(self, quirk: Quirk) -> Plants {
        self.and(quirk.plant())
    }

    /// Whether the quirk is on.
    pub fn has(self, quirk: Quirk) -> bool {
        self.contains(quirk.plant())
    }

    /// The quirks that are on. Plants that are no [`Quirk`] are left out.
    pub fn iter(self) -> impl Iterator<Item = Quirk> {
        self.each().filter_map(Plant::released)
    }
}

/// The result for one plant.
#[derive(Clone, Debug)]
pub struct PlantResult {
    pub plant: Quirk,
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

impl PlantResult {
    /// Whether the plant met its fate: caught, or, when it is harmless, never accused.
    pub fn is_as_expected(&self) -> bool {
        match self.plant.is_harmless() {
            true => !self.is_caught && self.standard.0 == 0,
            false => self.is_caught,
        }
    }
}

/// Hunts every plant that is a [`Quirk`], one after another, until it is interrupted.
pub fn hunt<'a>(options: &'a HuntOptions, interrupted: &'a AtomicBool) -> impl Iterator<Item = PlantResult> + 'a {
    hunt_plants(options, interrupted).filter_map(
        |PlantHunt { plant, scenario, is_caught, property, seeds_to_catch, standard }| {
            Some(PlantResult { plant: plant.released()?, scenario, is_caught, property, seeds_to_catch, standard })
        },
    )
}

/// Reads the name of a planted bug.
pub fn parse_plant(text: &str) -> Result<Quirk, String> {
    show::parse_plant(text)?
        .released()
        .ok_or_else(|| format!("the injected bug \"{text}\" is newer than the type `Quirk`"))
}

/// The one line that replays a run.
pub fn replay(named: &Named, seed: u64, quirks: &[Quirk], known: &Known, events_max: Option<u64>) -> String {
    show::replay(named, seed, &flags_of(&plants_of(quirks), &known.list(), events_max))
}

/// Makes a run that ended in a known finding again with its cure. `None` where the run ended in no known finding.
pub fn run_cured(
    known: &Known,
    (named, seed, quirks): (&Named, u64, &[Quirk]),
    (outcome, options): (&Outcome, RunOptions),
) -> Option<Again> {
    let (known, plants) = (known.list(), plants_of(quirks));
    known.finding(named, outcome)?;
    let all = plants.iter().copied().fold(Plants::NONE, Plants::and);
    let play = |named: &Named| runner::play(&plan_for(named, seed, all), options);
    let flags = flags_of(&plants, &known, options.events_max);
    known_run::play(&known, named, play, |named| show::replay(named, seed, &flags)).known
}

/// The options that the released functions take.
pub(super) fn flags_of(plants: &[Plant], known: &FindingList, events_max: Option<u64>) -> RunFlags {
    let plant = plants.iter().map(Plant::to_string).collect();
    RunFlags { plant, events_max, ..RunFlags::default() }.with_known(known)
}

fn plants_of(quirks: &[Quirk]) -> Vec<Plant> {
    quirks.iter().map(|quirk| quirk.plant()).collect()
}
