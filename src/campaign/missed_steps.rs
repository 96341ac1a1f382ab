//! The steps that have missed in a run, as results count them.

use std::cmp::Reverse;
use std::collections::{BTreeMap, BTreeSet};

use crate::campaign::{Named, library};
use crate::outcome::missed::{MissCause, MissedStep};
use crate::report::schema::flags::RunFlags;
use crate::report::schema::warnings::{MissedStepLine, WarningsKey};

/// The steps of one run that have missed. A step that is repeated has the first reason of its gravest cause.
pub(crate) fn of_run(named: &Named, seed: u64, missed: &[MissedStep], flags: &RunFlags) -> WarningsKey {
    let has_other_core = named.scenario.cores().next().is_some();
    let excused = has_other_core && flags.set.is_empty() && library::is_shipped(&named.scenario);
    let places = if missed.is_empty() { Vec::new() } else { named.scenario.places_of_steps(seed) };
    let mut by_place: BTreeMap<&String, Vec<&MissedStep>> = BTreeMap::new();
    missed.iter().for_each(|miss| by_place.entry(&places[miss.step]).or_default().push(miss));
    let line = |(place, misses): (&String, Vec<&MissedStep>)| {
        let shown =
            misses.iter().min_by_key(|miss| (Reverse(miss.cause), miss.step)).expect("invariant: it has missed");
        let in_vain = BTreeSet::from_iter(misses.iter().filter(|it| it.is_in_vain()).map(|it| it.step));
        let repetitions = places.iter().filter(|other| *other == place).count();
        let runs_in_vain = u64::from(2 * in_vain.len() > repetitions || shown.cause == MissCause::Text);
        let (why, scenario) = (shown.why.clone(), named.path.clone());
        (place.clone(), MissedStepLine { why, cause: shown.cause, excused, runs: 1, runs_in_vain, scenario, seed })
    };
    WarningsKey { missed_steps: by_place.into_iter().map(line).collect(), ..WarningsKey::default() }
}
