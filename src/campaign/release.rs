//! Compares the known findings of a checkout or patch with those of its release, because a new bug can look like one.
//!
//! The release repeats the runs of the sweep, so no stored rate can become outdated. It goes on only while a finding is *suspect*:
//! frequent enough to fail the sweep, and not yet seen about as often with the release. A finding fails the sweep only after all
//! runs, so the early looks add no false alarm.
//!
//! A shard cannot know which findings are suspect in the whole sweep. So it repeats all its runs, and `merge` compares them.
//!
//! The runs of the release count towards `--time-limit`. Chance fails at most one sweep in 1,000, so a finding needs
//! about 15 runs.
#![expect(clippy::disallowed_types, reason = "campaigns bring threads and clocks")]

use std::collections::{BTreeMap, BTreeSet};
use std::sync::atomic::{AtomicBool, AtomicUsize, Ordering};
use std::sync::mpsc;
use std::time::Instant;

use crate::adapters;
use crate::adapters::name::{CoreName, is_command, with_patch};
use crate::adapters::processes::limits;
use crate::campaign::attempts::run_with_cures;
use crate::campaign::sweep::{SweepSettings, SweptRuns, WORLDS_EACH};
use crate::campaign::{FindingList, Named};
use crate::outcome::Exit;
use crate::progress::Task;
use crate::report::index::baseline::Baseline;
use crate::report::index::release::Frequency;
use crate::report::index::{Index, Run};
use crate::report::schema::shards::ReleaseRuns;
use crate::sim::adapter_protocol::core::{split_settings, with_setting};
use crate::sim::adapter_protocol::turns::in_turn;
use crate::sort::{Sort, map_of};

/// Marks the findings that have risen. A user's baseline or list replaces this comparison, and a failed sweep needs none.
/// A shard returns the runs of the release. The error says why the release could not make its runs.
pub(crate) fn compare(
    sweep: &mut SweptRuns,
    options: &SweepSettings,
    interrupted: &AtomicBool,
    tell: &dyn Fn(&str),
) -> Result<Option<ReleaseRuns>, String> {
    let cores = BTreeSet::from_iter(options.scenarios.iter().flat_map(|named| named.scenario.cores()));
    let releases = map_of(cores.into_iter().filter_map(|core| Some((core, release_of(core)?))));
    let has_failed = sweep.failed > 0 || sweep.panicked.is_some();
    let has_baseline = options.baseline.as_ref().is_some_and(Baseline::replaces_release);
    if releases.is_empty() || has_baseline || options.known.asked.is_some() || has_failed {
        return Ok(None);
    }
    let with_release = |mut named: Named| {
        named.scenario.change_cores(|core| releases.get(core).map_or(core, String::as_str).to_owned());
        named
    };
    let released = SweepSettings {
        jobs: options.jobs,
        events_max: options.events_max,
        plants: options.plants,
        known: options.known.clone(),
        ..SweepSettings::new(options.scenarios.iter().cloned().map(with_release).collect(), options.seeds)
    };
    let deadline = options.time_limit.and_then(|limit| Instant::now().checked_add(limit.saturating_sub(sweep.wall)));
    let mut repeated = ReleaseRuns { listed_findings: options.known.findings.len() as u64, met: BTreeMap::new() };
    // Each finding is one more opportunity for chance.
    let one_in = ONE_IN * repeated.listed_findings;
    if repeated.listed_findings == 0 {
        return Ok(None);
    }
    let (runs, mut unopened) = (in_order(&sweep.made), BTreeSet::from_iter(releases.values()));
    let _task = Task::begin("comparing the known findings with the release");
    let mut repeat_batch = |batch: &[Run], repeated: &mut ReleaseRuns| {
        if interrupted.load(Ordering::Relaxed) || deadline.is_some_and(|at| Instant::now() >= at) {
            return Err("no time is left".to_owned());
        }
        while let Some(core) = unopened.pop_first() {
            tell(&format!("repeating runs with {core}, to compare how often it shows the known findings"));
            adapters::open(core, tell).map_err(|error| error.to_string())?;
        }
        let met = repeat(batch, &released, deadline, interrupted).ok_or("one of its runs did not end in time")?;
        for (run, findings) in met {
            repeated.met.entry(run.scenario).or_default().insert(run.seed, findings);
        }
        Ok(())
    };
    // Each shard is one more opportunity for chance, too.
    let shares = options.partition.1;
    let mut done = 0;
    let risen = risen(&runs, one_in.saturating_mul(shares), |batch| {
        repeat_batch(batch, &mut repeated)?;
        done += batch.len();
        findings_in(batch, &repeated)
    })?;
    risen.into_iter().for_each(|(name, frequency)| frequency.mark(name, &mut sweep.exercised));
    if shares == 1 {
        return Ok(None);
    }
    runs[done..].chunks(BATCH_RUNS).try_for_each(|batch| repeat_batch(batch, &mut repeated))?;
    Ok(Some(repeated))
}

/// Replaces the marks of the shards by those of the undivided sweep. After an error, the marks of the shards stay.
pub(crate) fn compare_joined(joined: &mut Index, repeated: &ReleaseRuns) -> Result<(), String> {
    let runs = in_order(&joined.runs);
    let risen = risen(&runs, ONE_IN.saturating_mul(repeated.listed_findings), |batch| findings_in(batch, repeated))?;
    joined.forget_release();
    risen.into_iter().for_each(|(name, frequency)| frequency.mark(name, &mut joined.exercised));
    Ok(())
}

fn in_order(runs: &[Run]) -> Vec<Run> {
    let mut runs = runs.to_vec();
    runs.sort_stable_by_key(|run| (run.seed, run.scenario));
    runs
}

/// The names of the findings that the release has met in these runs, once for each run.
fn findings_in(runs: &[Run], repeated: &ReleaseRuns) -> Result<Vec<String>, String> {
    let mut names = Vec::new();
    for run in runs {
        let met = repeated.met.get(&run.scenario).and_then(|seeds| seeds.get(&run.seed));
        names.extend(met.ok_or("a shard has not repeated its runs")?.iter().cloned());
    }
    Ok(names)
}

/// The release below a patch, or the one whose list a checkout gets, with the same settings. `None` for other cores.
fn release_of(core: &str) -> Option<String> {
    CoreName::parse(core).filter(|_| is_command(core))?;
    Some(with_patch(core, None)).filter(|unpatched| !is_command(unpatched)).or_else(|| {
        let listed = FindingList::choose(None, [core]).ok()?.core?;
        Some(split_settings(core).1.iter().fold(listed, |core, setting| with_setting(&core, setting)))
    })
}

/// `repeat` returns the names of the findings that the release meets in these runs, once for each run.
fn risen(
    runs: &[Run],
    one_in: u64,
    mut repeat: impl FnMut(&[Run]) -> Result<Vec<String>, String>,
) -> Result<BTreeMap<&str, Frequency>, String> {
    let meeting = |runs: &[Run], name: &str| {
        runs.iter().filter(|run| run.known.iter().any(|found| found.name == name)).count() as u64
    };
    let names = BTreeSet::from_iter(runs.iter().flat_map(|run| &run.known).map(|found| found.name.as_str()));
    let at_first = |name| (name, Frequency { runs: runs.len() as u64, changed: meeting(runs, name), released: 0 });
    let (mut suspects, mut done) = (map_of(names.into_iter().map(at_first)), 0);
    loop {
        suspects.retain(|name, whole| {
            let so_far = Frequency { runs: done as u64, changed: meeting(&runs[..done], name), ..*whole };
            whole.has_risen(one_in) && (so_far.released < SAMPLE_MIN || so_far.has_doubled())
        });
        let Some(batch) = runs[done..].chunks(BATCH_RUNS).next().filter(|_| !suspects.is_empty()) else {
            return Ok(suspects);
        };
        for name in repeat(batch)? {
            suspects.get_mut(name.as_str()).into_iter().for_each(|whole| whole.released += 1);
        }
        done += batch.len();
    }
}

/// The findings of each run. `None` if a run was cut short, and so may have missed a finding.
fn repeat<'a>(
    runs: &'a [Run],
    options: &SweepSettings,
    deadline: Option<Instant>,
    interrupted: &AtomicBool,
) -> Option<Vec<(&'a Run, BTreeSet<String>)>> {
    let (next, (sender, results)) = (AtomicUsize::new(0), mpsc::channel());
    let work = async || {
        while let Some(run) = runs.get(next.fetch_add(1, Ordering::Relaxed)) {
            let (cured, _) = run_with_cures(&options.scenarios[run.scenario], run.seed, options, interrupted).await;
            let whole = cured.filter(|it| it.made.outcome.exit() != Exit::Undecided || run.exit == Exit::Undecided);
            let met = whole.map(|cured| (run, cured.found.into_iter().map(|found| found.name).collect()));
            sender.send(met).expect("invariant: the receiver outlives the threads");
        }
    };
    let threads = options.jobs.clamp(1, runs.len());
    std::thread::scope(|scope| {
        for _ in 0..threads {
            scope.spawn(|| {
                limits::set_time_limit(deadline);
                in_turn((0..WORLDS_EACH.min(runs.len().div_ceil(threads) as u64)).map(|_| work()));
            });
        }
    });
    results.try_iter().collect()
}

/// Chance fails at most one of so many sweeps.
const ONE_IN: u64 = 1000;

/// The runs between two looks at the counts. The verdict must not depend on the number of jobs.
const BATCH_RUNS: usize = 32;

/// The release must meet a finding in so many runs before its rate can clear that finding.
const SAMPLE_MIN: u64 = 6;

#[cfg(test)]
mod tests {
    use super::*;
    use crate::report::schema::shards::ShardKeys;
    use crate::report::schema::sweep::KnownViolation;

    fn runs_meeting_every(changed: u64) -> Vec<Run> {
        let found = KnownViolation { message: String::new(), name: "one".to_owned(), ticket: None };
        let run = |seed: u64| {
            let known = Vec::from_iter(seed.is_multiple_of(changed).then(|| found.clone()));
            Run { scenario: 0, seed, exit: Exit::Passed, digest: 0, events: 0, wall_ms: 0, trouble: None, known }
        };
        (1..=1000).map(run).collect()
    }

    /// Each core meets a finding in every n-th of 1,000 runs. Returns whether it has risen, and the runs of the release.
    fn compared([changed, released]: [u64; 2]) -> (bool, usize) {
        let (runs, mut repeated) = (runs_meeting_every(changed), 0);
        let risen = risen(&runs, 20 * ONE_IN, |batch| {
            repeated += batch.len();
            Ok(batch.iter().filter(|run| run.seed.is_multiple_of(released)).map(|_| "one".to_owned()).collect())
        });
        (!risen.expect("all runs are made").is_empty(), repeated)
    }

    #[test]
    fn a_finding_rises_only_after_all_runs() {
        assert_eq!([[3, 300], [25, 300], [50, 2000]].map(compared), [(true, 1000); 3]);
    }

    #[test]
    fn the_release_stops_when_no_finding_is_suspect() {
        assert_eq!(compared([100, 2000]), (false, 0), "chance explains ten runs");
        assert_eq!(compared([2, 3]), (false, 32), "it has not doubled");
        assert_eq!(compared([25, 25]), (false, 160));
    }

    /// Each shard has too few runs with the finding to show the rise.
    #[test]
    fn joined_shards_rise_as_the_undivided_sweep_does() {
        for (changed, released) in [(50, 2000), (100, 2000), (25, 25), (25, 300)] {
            let mut joined = Index { runs: runs_meeting_every(changed), ..Index::default() };
            let mut keys = ShardKeys::default();
            for share in 0..4 {
                let met = |seed: u64| (seed, BTreeSet::from_iter(seed.is_multiple_of(released).then(|| "one".into())));
                let seeds = (1..=1000).filter(|seed| seed / 7 % 4 == share).map(met).collect();
                let with_release = Some(ReleaseRuns { listed_findings: 20, met: BTreeMap::from([(0, seeds)]) });
                let stored = serde_json::to_string(&ShardKeys { with_release, ..ShardKeys::default() }).expect("JSON");
                keys.join(serde_json::from_str(&stored).expect("the same keys"));
            }
            compare_joined(&mut joined, &keys.with_release.expect("runs")).expect("all runs were repeated");
            assert_eq!(!joined.exercised.is_empty(), compared([changed, released]).0, "{changed}, {released}");
        }
    }

    #[test]
    fn a_patch_is_compared_with_its_own_version_and_settings() {
        assert_eq!(release_of("kafka:4.3.0 patch:mine +log_debug").as_deref(), Some("kafka:4.3.0 +log_debug"));
        assert_eq!(["kafka:4.3.1", "etcd", "./adapter"].map(release_of), [None, None, None]);
    }
}
