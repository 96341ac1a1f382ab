//! The index of a sweep on disk: `sweep.json` for machines, `index.html` for people, in one folder.

use std::collections::{BTreeMap, BTreeSet};
use std::path::{Component, Path, PathBuf};
use std::time::Duration;

use crate::campaign::store::files::WriteError;
use crate::campaign::store::stored::{self, Stored};
use crate::campaign::store::{build, evidence, files};
use crate::campaign::sweep::{SweepSettings, SweptRuns, plan_for};
use crate::campaign::{Failure, Named, coverage, flags};
use crate::outcome::Exit;
use crate::outcome::core_build::CoreBuild;
use crate::report::index::baseline::Comparison;
use crate::report::index::{self, Index, Nondeterminism, Shard, SweepOrigin, Swept, Totals, html, join, json};
use crate::report::schema::mildest::MildestKey;
use crate::report::schema::shards::Stop;
use crate::sort::IntoMap;
use crate::trace::states::NodeStates;

/// The file for machines.
pub const JSON: &str = Stored::SCENARIOS.file;

/// The file for people.
pub const HTML: &str = stored::PAGE;

/// The index of a sweep. `states` are those of its first failures, and `replay` says the line that replays a run.
pub(crate) fn of(
    result: &SweptRuns,
    states: &[NodeStates],
    options: &SweepSettings,
    replay: &dyn Fn(&Named, u64) -> String,
) -> Index {
    let mut runs = result.made.clone();
    for run in &mut runs {
        if let Some(trouble) = &mut run.trouble {
            trouble.replay = replay(&options.scenarios[run.scenario], run.seed);
        }
    }
    let swept = |named: &Named| Swept {
        path: named.path.clone(),
        name: named.name.clone(),
        hash: named.scenario.hash(),
        is_pinned: named.scenario.seed().is_some(),
        covers_within: named.scenario.covers_within(),
        expects: named.scenario.expect().violates.clone().map(|property| (property, named.scenario.catches_within())),
    };
    let (seeds, seed_base, partition) = (options.seeds, options.seed_base, options.partition);
    let (is_partial, is_interrupted, wall) = (result.partial, is_interrupted(result, options), result.wall);
    let shard = Shard { seeds, seed_base, partition, is_partial, is_interrupted, wall };
    let differs = |(scenario, seed, first, second): &(String, u64, u64, u64)| Nondeterminism {
        scenario: scenario.clone(),
        seed: *seed,
        digests: (*first, *second),
    };
    // To find the marks of a scenario takes longer than a short run, so a sweep that ends early skips the others.
    let played: Vec<Named> =
        options.scenarios.iter().filter(|named| result.runs_of.contains_key(&named.path)).cloned().collect();
    let told = |(number, one): (usize, &Failure)| {
        (one.signature.clone(), told(one, states.get(number).unwrap_or(NodeStates::NONE), options))
    };
    let mut index = Index {
        maker: maker(options),
        scenarios: options.scenarios.iter().map(swept).collect(),
        shards: vec![shard],
        is_joined: false,
        runs,
        // Unexpected failures are the first ones, and replace expected ones with the same signature.
        failures: result.failures.iter().enumerate().rev().map(told).collect(),
        totals: Totals { messages: result.messages, operations: result.operations, virtual_time: result.virtual_time },
        faults: result.doses.iter().map(|(kind, count)| (kind.name().to_owned(), *count)).into_map(),
        pairs: result.pairs.clone(),
        exercised: result.exercised.clone(),
        expected: coverage::expected_in_parallel(&played, options.seed_base, options.jobs),
        nondeterminism: result.nondeterminism.iter().map(differs).collect(),
        ..Index::default()
    };
    index.sort();
    index
}

/// Whether a sweep lacks runs that its limits allowed.
fn is_interrupted(result: &SweptRuns, options: &SweepSettings) -> bool {
    // A sweep begins no run that may take longer than the time left.
    let slowest = Duration::from_millis(result.made.iter().map(|run| run.wall_ms).max().unwrap_or(0));
    let is_late = options.time_limit.is_some_and(|limit| result.wall + slowest >= limit);
    match stop_of(result, options) {
        Some(Stop::Panic) => true,
        Some(Stop::MaxFail) => false,
        None => result.partial && !is_late,
    }
}

/// The reason why a sweep has ended early, unless that was its time limit or a signal.
pub(crate) fn stop_of(result: &SweptRuns, options: &SweepSettings) -> Option<Stop> {
    if result.panicked.is_some() {
        return Some(Stop::Panic);
    }
    let is_unexpected = |run: &&index::Run| {
        let violated = run.trouble.as_ref().and_then(|trouble| trouble.property.as_ref());
        violated.is_some() && violated != options.scenarios[run.scenario].scenario.expect().violates.as_ref()
    };
    let failed_anew = result.made.iter().filter(is_unexpected).filter(|run| !options.is_in_baseline(run));
    (result.partial && options.failures_max? <= failed_anew.count() as u64).then_some(Stop::MaxFail)
}

fn maker(options: &SweepSettings) -> SweepOrigin {
    let core = |named: &Named| {
        let upgrade = named.scenario.chosen_upgrade().map(|to| format!(", then {to}"));
        Some(named.scenario.core()?.to_owned() + &upgrade.unwrap_or_default())
    };
    SweepOrigin {
        version: build::VERSION.to_owned(),
        commit: build::commit().to_owned(),
        program: build::sources(),
        plants: flags::names_of(options.plants),
        events_max: options.events_max,
        known_file: options.known.asked.as_ref().map(|file| file.to_string_lossy().into_owned()),
        core: options.scenarios.iter().find_map(core),
        unjudged: unjudged(options),
    }
}

/// The properties that the core of a sweep leaves unjudged in every scenario.
pub(crate) fn unjudged(options: &SweepSettings) -> Vec<String> {
    let waived = |named: &Named| plan_for(named, options.seed_base, options.plants).waive.into_iter().collect();
    let foreign = options.scenarios.iter().filter(|named| named.scenario.cores().next().is_some());
    let all: Option<BTreeSet<String>> = foreign.map(waived).reduce(|all, more: BTreeSet<String>| &all & &more);
    all.into_iter().flatten().collect()
}

/// The details of a failure, without its folder.
pub(crate) fn told(failure: &Failure, states: &NodeStates, options: &SweepSettings) -> index::Failure {
    let plan = plan_for(&failure.named, failure.seed, options.plants);
    let causes = failure.finished.as_ref().map(|finished| evidence::of_failure(&plan, finished, states));
    index::Failure { causes: causes.unwrap_or_default(), folder: None }
}

/// Names the folders of failures, by signature, from where the index will be.
pub fn name_folders(index: &mut Index, folders: &BTreeMap<String, PathBuf>, from: &Path) {
    for (signature, failure) in &mut index.failures {
        failure.folder = folders.get(signature).map(|folder| relative(from, folder));
    }
}

/// Writes both files into a folder. `merge` may read them at any time, and a job may be killed at any time.
pub(crate) fn write(
    index: &Index,
    comparison: Option<&Comparison>,
    exit: Exit,
    folder: &Path,
) -> Result<(), WriteError> {
    let json = json::file_text(index, comparison, exit);
    let page = html::render(index, comparison, exit);
    Stored::SCENARIOS.write(folder, [&json, &page], comparison)
}

/// Reads and joins these files of shards. Errors use the shards' `names`. Folders are named as seen from `seen_from`.
pub(crate) fn join(names: Vec<String>, shards: &[PathBuf], seen_from: &Path) -> Result<Index, String> {
    let mut parts = Vec::new();
    for (name, file) in names.into_iter().zip(shards) {
        parts.push((name, Index { flags: files::keys_in(file), ..read(file, seen_from)? }));
    }
    let mut all = join::join(parts).map_err(|error| error.to_string())?;
    all.builds = builds_of(shards)?;
    all.kept = shards.first().map(|file| files::keys_in(file)).unwrap_or_default();
    for file in shards {
        all.for_merge.join(files::keys_in(file));
        all.warnings.join(files::keys_in(file));
        all.availability.join(files::keys_in(file));
        let MildestKey { mut mildest } = files::keys_in(file);
        for folder in mildest.iter_mut().filter_map(|line| line.folder.as_mut()) {
            *folder = relative(seen_from, &file.parent().unwrap_or(Path::new(".")).join(&folder));
        }
        all.mildest.join(mildest);
    }
    Ok(all)
}

/// The builds of the cores of these shards. Their runtimes may differ, but not their code.
fn builds_of(shards: &[PathBuf]) -> Result<Vec<CoreBuild>, String> {
    let mut all: Vec<(&Path, CoreBuild)> = Vec::new();
    for (file, build) in shards.iter().flat_map(|file| files::builds_in(file).into_iter().map(move |it| (file, it))) {
        if let Some((first, other)) = all.iter().find(|(_, it)| it.core == build.core && it.code() != build.code()) {
            let (first, file, expected, found) = (first.display(), file.display(), other.code(), build.code());
            return Err(format!("the build of the core differs: {first} has {expected}, and {file} has {found}"));
        }
        if all.iter().all(|(_, other)| *other != build) {
            all.push((file, build));
        }
    }
    Ok(all.into_iter().map(|(_, build)| build).collect())
}

/// The index that is in a folder, or in its folder `sweep`.
pub fn find(folder: &Path) -> Result<PathBuf, String> {
    Stored::SCENARIOS.find(folder)
}

/// Reads an index. Failures' folders are named as seen from `seen_from`.
pub fn read(file: &Path, seen_from: &Path) -> Result<Index, String> {
    let place = file.parent().unwrap_or(Path::new("."));
    let text = std::fs::read_to_string(file).map_err(|error| format!("{}: {error}", file.display()))?;
    let mut index = json::read(&text).map_err(|error| format!("{} {error}", file.display()))?;
    for failure in index.failures.values_mut() {
        failure.folder = failure.folder.take().map(|told| relative(seen_from, &place.join(told)));
    }
    Ok(index)
}

/// A path as seen from a folder: `../light/1` for `sim-results/light/1` from `sim-results/sweep`.
pub(crate) fn relative(from: &Path, path: &Path) -> String {
    let (from, path) = (parts_of(from), parts_of(path));
    let shared = from.iter().zip(&path).take_while(|(one, other)| one == other).count();
    let up = from[shared..].iter().map(|_| "..");
    let parts: Vec<&str> = up.chain(path[shared..].iter().map(String::as_str)).collect();
    parts.join("/")
}

/// The parts of a path from the root on, `..` taken back.
pub(super) fn parts_of(path: &Path) -> Vec<String> {
    let mut parts = Vec::new();
    for component in std::path::absolute(path).unwrap_or_default().components() {
        match component {
            Component::ParentDir => {
                parts.pop();
            }
            Component::Normal(part) => parts.push(part.to_string_lossy().into_owned()),
            Component::Prefix(_) | Component::RootDir | Component::CurDir => {}
        }
    }
    parts
}

/// Where `sweep` leaves its index, below the results.
pub const SWEEP: &str = Stored::SCENARIOS.folder;

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn paths_are_told_from_where_the_index_is() {
        let told = |from: &str, path: &str| relative(Path::new(from), Path::new(path));
        assert_eq!(told("sim-results/sweep", "sim-results/light/1"), "../light/1");
        assert_eq!(told("out", "a/sweep/../light/1"), "../a/light/1");
        assert_eq!(told("a", "a/b"), "b");
    }
}
