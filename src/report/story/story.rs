//! A story, put together from the moments of its subjects.

use std::collections::BTreeMap;

use crate::check::{Details, kinds};
use crate::report::story::beliefs::{self, Belief};
use crate::report::story::moment::{Moment, Weight};
use crate::report::story::past::Past;
use crate::report::story::subjects::{self, Subject};
use crate::report::story::tail::KeptTail;
use crate::report::story::{
    authored, brokers, chapters, clients, faults, loops, remedy, requests, servers, snapshots, standstill, topics,
    voters,
};
use crate::sort::Sort;
use crate::trace::{Event, Place};

/// Why a run violated a property.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Story {
    /// The events that the violation depends on, in their order.
    pub moments: Vec<Moment>,
    /// The state of each node after the last of these events.
    pub beliefs: Vec<Belief>,
    /// The correct behaviour; `None` for kinds of violation without such a sentence.
    pub remedy: Option<String>,
}

impl Story {
    /// The story of a violation with these details; `None` if the trace has no event of its subjects.
    pub fn of(details: &Details, events: &[Event]) -> Option<Story> {
        let past = Past::before_violation(events)?;
        let moments = of_subjects(&past, details);
        (!moments.is_empty()).then(|| Story::around(moments, &past, details))
    }

    /// The story of any violation. Without events of its subjects, it has the last events of the accused node.
    pub(crate) fn of_past(past: &Past<'_>, details: &Details) -> Story {
        let mut own = [authored::moments, brokers::moments].into_iter().map(|moments| moments(past, details));
        if let Some(moments) = own.find(|moments| !moments.is_empty()) {
            let moments = with_origin(moments, past, details, past.last());
            return Story { moments, beliefs: beliefs::of(past, past.last()), remedy: None };
        }
        let moments = of_subjects(past, details);
        Story::around(if moments.is_empty() { chapters::recent(past) } else { moments }, past, details)
    }

    /// Adds the end of the story and the restarts to these moments.
    fn around(mut moments: Vec<Moment>, past: &Past<'_>, details: &Details) -> Story {
        let subjects = subjects::of(details);
        moments.extend(voters::miscounted(past));
        moments.extend(servers::last_loss(past));
        let tail = KeptTail::of_accused(past);
        // Of several moments of one event, the first one stays.
        moments.splice(..0, tail.iter().map(KeptTail::moment).chain(voters::joint(past)));
        // The checker finds contradictory answers when the run ends. The story ends with the last of these answers.
        let answers = subjects.iter().filter_map(|subject| match subject {
            Subject::Answer { operation } => past.answered(*operation),
            _ => None,
        });
        let end = answers.map(|(row, _)| row).max().filter(|_| !kinds::servers::has(&details.kind));
        let end = end.or_else(|| Some(loops::connections(past, details)?.row));
        match end {
            Some(end) => moments.retain(|moment| moment.row <= end),
            None => moments.extend(chapters::last_step(past).into_iter().chain([chapters::violation(past)])),
        }
        let end = end.unwrap_or(past.last());
        moments.extend(restarts(past, &moments, end));
        // The sentence about a stale answer is about a leader that was deposed.
        let has_remedy = details.kind != "stale_tail_read" || clients::is_from_earlier_epoch(past, end);
        let remedy = tail.as_ref().map(KeptTail::remedy).or_else(|| remedy::of(details).filter(|_| has_remedy));
        let mut beliefs = beliefs::of(past, end);
        if let Some(tail) = tail
            && let Some(belief) = beliefs.iter_mut().find(|belief| belief.node == tail.node)
        {
            // The track of a log takes an install for its end.
            belief.end = belief.end.max(Some(tail.offsets.end.0));
        }
        servers::fold_failed_starts(past, &mut moments);
        let mut moments = with_origin(shortened(moments), past, details, end);
        moments.extend(brokers::defect_moments(past, &moments));
        moments.extend(faults::in_force(past, &moments));
        moments.sort_stable_by_key(|moment| moment.row);
        Story { moments, beliefs, remedy }
    }
}

/// The moments of the subjects, and of the snapshots, voters and stops around them; empty if the subjects have none.
fn of_subjects(past: &Past<'_>, details: &Details) -> Vec<Moment> {
    let mut moments: Vec<Moment> =
        subjects::of(details).iter().flat_map(|subject| chapters::of(past, subject)).collect();
    moments.extend(requests::of(past, details));
    moments.extend(clients::acknowledged_twice(past, details));
    moments.extend(clients::judged_answer(past));
    moments.extend(topics::events(past, details));
    moments.extend(servers::unanswered(past, details));
    moments.extend(servers::stops(past, details));
    moments.extend(servers::leaders(past, details));
    moments.extend(chapters::lasting_faults(past, details));
    moments.extend(loops::of(past, details));
    let background = [snapshots::of_accused(past, details), voters::of(past, details)].concat();
    let has_subjects = !moments.is_empty() || background.iter().any(|moment| moment.weight == Weight::Essential);
    moments.extend(background.into_iter().filter(|_| has_subjects));
    moments.extend(chapters::last_stop(past).filter(|stop| has_subjects || stop.weight == Weight::Essential));
    moments
}

/// Adds the request of the violation, and the beginning of a standstill, up to the event `end`. They may be much earlier than the
/// other moments, and no limit leaves them out.
fn with_origin(mut moments: Vec<Moment>, past: &Past<'_>, details: &Details, end: usize) -> Vec<Moment> {
    let request = requests::of(past, details).into_iter().filter(|moment| moment.weight == Weight::Essential);
    for moment in request.filter(|moment| moment.row <= end) {
        moments.retain(|told| told.row != moment.row);
        moments.push(moment);
    }
    for moment in standstill::of(past, details) {
        if moment.row <= end && moments.iter().all(|told| told.row != moment.row) {
            moments.push(moment);
        }
    }
    moments.sort_stable_by_key(|moment| moment.row);
    moments
}

/// The restarts of each node between its first and its last moment. The event `end` counts as a moment, too.
fn restarts(past: &Past<'_>, moments: &[Moment], end: usize) -> Vec<Moment> {
    let mut spans: BTreeMap<u32, (usize, usize)> = BTreeMap::new();
    for row in moments.iter().map(|moment| moment.row).chain([end]) {
        let Place::Node(node) = past.trace[row].place else { continue };
        let (first, last) = spans.entry(node).or_insert((row, row));
        (*first, *last) = ((*first).min(row), (*last).max(row));
    }
    spans.into_iter().flat_map(|(node, span)| chapters::restarts(past, node, span)).collect()
}

/// The moments in their order, one for each event. If there are too many, the least important are left out, the earliest first.
fn shortened(mut moments: Vec<Moment>) -> Vec<Moment> {
    moments.sort_stable_by_key(|moment| (moment.row, moment.weight));
    moments.dedup_by_key(|moment| moment.row);
    while moments.len() > MOMENTS_MAX {
        let least = moments.iter().map(|moment| moment.weight).max();
        let first = moments.iter().position(|moment| Some(moment.weight) == least);
        moments.remove(first.expect("invariant: one of them is the least important"));
    }
    moments
}

/// The most moments in a story beside its faults and its origin, so that a reader can survey them.
const MOMENTS_MAX: usize = 14;
