//! Counts for the page of a sweep: the runs in which each property was judged, and the reasons why it was not.
//!
//! They are marks in [`SweptRuns::exercised`], so `sweep.json` has them, and `merge` adds up those of the shards.
//! [`crate::report::index::properties`] reads them.

use std::collections::{BTreeMap, BTreeSet};

use crate::adapters::runner;
use crate::campaign::known::FindingList;
use crate::campaign::known::met::{MetFinding, Recognised};
use crate::campaign::sweep::{SweepSettings, SweptRuns, plan_for};
use crate::check::counter::{Counter, KnownPair};
use crate::check::{Violation, descriptions};
use crate::outcome::Outcome;

/// Counts one run. It was made once more for each known finding: `violations` are those of all attempts, `outcome` is the last.
pub(super) fn count_run(
    marks: &mut BTreeMap<String, u64>,
    outcome: &Outcome,
    violations: &[Violation],
    (list, found): (&FindingList, &[MetFinding]),
) {
    let checked = Counter::Checks.counts(&outcome.exercised).filter(|(_, checks)| *checks > 0).map(|(name, _)| name);
    let violated = violations.iter().map(|violation| violation.property);
    // The properties of a scenario, such as `until`, count no checks. So their runs are not known either.
    let violated = violated.filter(|name| descriptions().any(|property| property.name == *name));
    let judged: BTreeSet<&str> = checked.chain(violated).collect();
    let known = found.iter().filter_map(|found| {
        let property = match found.recognised {
            Recognised::BySymptom { property } => property,
            Recognised::ByCause => {
                let listed = list.findings.iter().find(|it| it.name == found.name)?;
                listed.violations.first().map(|first| &first.property).or(listed.threatens.as_ref())?
            }
        };
        Some(KnownPair { property, finding: &found.name })
    });
    judged.into_iter().for_each(|name| Counter::Judged.add(marks, name, 1));
    known.for_each(|pair| Counter::Known.add(marks, pair, 1));
}

/// Counts, for each kind of evidence, the runs whose cores do not provide it.
pub(super) fn count_missing_evidence(sweep: &mut SweptRuns, options: &SweepSettings) {
    for named in options.scenarios.iter().filter(|named| named.scenario.cores().next().is_some()) {
        let Some(&runs) = sweep.runs_of.get(&named.path) else { continue };
        let Some(shown) = runner::evidence(&plan_for(named, options.seed_base, options.plants)) else {
            continue;
        };
        for words in shown.missing() {
            Counter::CoreLacks.add(&mut sweep.exercised, words, runs);
        }
    }
}
