//! Puts the path, the history and the faults together, and shortens each part.

use std::collections::{BTreeMap, BTreeSet};

use crate::check::Details;
use crate::report::story::brokers::focus::{self, Focus};
use crate::report::story::brokers::path::Path;
use crate::report::story::brokers::{background, history, path};
use crate::report::story::past::Past;
use crate::report::story::{Moment, Weight, chapters, faults, servers, topics};
use crate::sort::{Sort, map_of};
use crate::trace::brokers::BrokerEventKind as Of;
use crate::trace::words;

/// Empty if the trace has no broker events about the subjects of the violation.
pub(crate) fn moments(past: &Past<'_>, details: &Details) -> Vec<Moment> {
    let (all, focus, named) = (focus::rows(past), Focus::of(past, details), topics::events(past, details));
    if !all.iter().any(|it| it.what.kind != Of::Subjects && focus.has_subject(it.what)) {
        return Vec::new();
    }
    let Path { of_records, of_transactions, losses } = path::of(past, &all, &focus, &named);
    let mut told = nearest(past, losses, &named, LOSSES_MAX);
    let kept_for_transactions = of_transactions.len().min(TRANSACTIONS_MIN);
    told.extend(nearest(past, of_records, &named, PATH_MAX - told.len() - kept_for_transactions));
    told.extend(nearest(past, of_transactions, &named, PATH_MAX - told.len()));
    told.extend(named);
    let changes = history::moments(past, &focus, &told);
    let mut faults = background::faults(past, if told.is_empty() { &changes } else { &told });
    servers::fold_failed_starts(past, &mut faults);
    told.extend(changes);
    told.extend(nearest(past, faults, &told, FAULTS_MAX));
    told.push(chapters::violation(past));
    told.sort_stable_by_key(|moment| moment.row);
    told.extend(faults::in_force(past, &told));
    told.extend(defect_moments(past, &told));
    told.sort_stable_by_key(|moment| moment.row);
    told.dedup_by_key(|moment| moment.row);
    told
}

/// A known defect whose cause occurs without its workaround.
pub(crate) struct Defect<'p> {
    pub name: &'p str,
    /// Whether the cause occurs at the time and place of another moment of the story.
    pub is_in_story: bool,
    pub row: usize,
}

/// The defects in the story, or else those nearest to it. Many causes occur without any harm.
pub(crate) fn defects<'p>(past: &Past<'p>, told: &[Moment]) -> Vec<Defect<'p>> {
    let causes = map_of(focus::rows(past).into_iter().filter_map(|it| match &it.what.kind {
        Of::Defect { name } => Some((it.row, name.as_str())),
        _ => None,
    }));
    let others = || told.iter().map(|moment| moment.row).filter(|row| !causes.contains_key(row));
    let step = |row: usize| (past.trace[row].at, past.trace[row].place);
    let defect = |(&row, &name)| Defect { name, row, is_in_story: others().any(|other| step(other) == step(row)) };
    let (mut found, mut seen) = (Vec::from_iter(causes.iter().map(defect)), BTreeSet::new());
    found.sort_stable_by_key(|it| (!it.is_in_story, others().map(|other| other.abs_diff(it.row)).min()));
    let is_any_in_story = found.first().is_some_and(|it| it.is_in_story);
    found.retain(|it| it.is_in_story == is_any_in_story && seen.insert(it.name));
    found.truncate(DEFECTS_MAX);
    found
}

pub(crate) fn defect_moments(past: &Past<'_>, told: &[Moment]) -> Vec<Moment> {
    defects(past, told).iter().map(|it| Moment::essential(it.row, words::what(&past.trace[it.row]))).collect()
}

/// The most important of these moments. Of equally important moments, those nearest to an essential anchor stay.
fn nearest(past: &Past<'_>, moments: Vec<Moment>, anchors: &[Moment], most: usize) -> Vec<Moment> {
    let anchors = || anchors.iter().filter(|anchor| anchor.weight == Weight::Essential);
    let mut moments = without_repeats(past, moments);
    moments.sort_stable_by_key(|it| (it.weight, anchors().map(|anchor| anchor.row.abs_diff(it.row)).min(), it.row));
    moments.truncate(most);
    moments
}

/// Of the moments with one sentence at one place, the first and the last stay.
fn without_repeats(past: &Past<'_>, mut moments: Vec<Moment>) -> Vec<Moment> {
    moments.sort_stable_by_key(|moment| moment.row);
    let mut alike = BTreeMap::<_, Vec<Moment>>::new();
    for moment in moments {
        alike.entry((past.trace[moment.row].place, moment.what.clone())).or_default().push(moment);
    }
    for repeats in alike.values_mut().filter(|repeats| repeats.len() > 2) {
        let count = repeats.len();
        repeats.drain(1..count - 1);
        repeats[1].what += &format!(" ({count} times so far)");
    }
    alike.into_values().flatten().collect()
}

const PATH_MAX: usize = 16;
const LOSSES_MAX: usize = 3;
const TRANSACTIONS_MIN: usize = 6;
const FAULTS_MAX: usize = 4;
const DEFECTS_MAX: usize = 3;
