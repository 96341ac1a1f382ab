//! Finds the answer that a report accuses, with its conflict and its reason.
//!
//! The accused answer is the first one that no order gets past. It is the last answer of the conflict and of the
//! reason's claims, and the longest valid order ends before it.

use crate::history::engine::Budget;
use crate::history::engine::conflict::{self, Conflict};
use crate::history::engine::decide::{self, Part, Refutation};
use crate::history::engine::queue_prefix::QueuePrefixes;
use crate::history::explain::claim::Claim;
use crate::history::explain::explanation;
use crate::history::explain::reason::{Evidence, Reason};
use crate::history::model::{Model, Start};
use crate::history::objects::{Action, Entry, OPEN, ObjectHistory};

/// The first violation among some parts.
pub(crate) struct Accusation {
    /// The index of its part.
    pub part: usize,
    pub conflict: Conflict,
    pub reason: Reason,
}

/// The first violation of these parts, of which one is known to be refuted.
pub(crate) fn first(
    history: &ObjectHistory,
    parts: &[Part],
    known: (usize, &Refutation),
    budget: &Budget<'_>,
) -> Accusation {
    if history.model == Model::Queue {
        return of_queues(history, parts, known, budget);
    }
    let (part, refutation) = conflict::earliest(history, parts, known, budget);
    let (all, conflict) = (&parts[part].entries, decide::conflict_of(history, &refutation, budget));
    if let Some(reason) = explanation::by_rule(history, all, &conflict) {
        return Accusation { part, conflict, reason };
    }
    let conflict = conflict::from_first_value(history, all, &conflict, budget).unwrap_or(conflict);
    Accusation { part, reason: explanation::reason(history, all, &conflict), conflict }
}

fn of_queues(
    history: &ObjectHistory,
    parts: &[Part],
    (known, refutation): (usize, &Refutation),
    budget: &Budget<'_>,
) -> Accusation {
    let prefixes_of = |part: usize| QueuePrefixes::new(history, &parts[part].entries);
    let (mut part, mut wrong) = (known, prefixes_of(known).first_wrong(refutation, budget));
    for other in (0..parts.len()).filter(|&other| other != known) {
        if let Some(earlier) = prefixes_of(other).first_wrong_until(wrong.end, budget) {
            (part, wrong) = (other, earlier);
        }
    }
    // The rules need only the wrong answer. Shrinking is slow where hundreds of lost elements are counted.
    let all = &parts[part].entries;
    let unshrunk = Conflict { start: Start::Holds(history.initial), entries: wrong.entries.clone(), is_minimal: false };
    if let Some(reason) = explanation::by_rule(history, all, &unshrunk) {
        let is_counted = reason.claims.iter().any(|claim| matches!(claim, Claim::TooFewDequeues { .. }));
        let conflict = if is_counted { unshrunk } else { conflict_of_rule(history, &reason, wrong.end) };
        return Accusation { part, conflict, reason };
    }
    let conflict = prefixes_of(part).shrink(&wrong, budget);
    Accusation { part, reason: explanation::reason(history, all, &conflict), conflict }
}

/// The operations that a rule of queues names. One is optional if only its call matters, or if it returns after `end`.
fn conflict_of_rule(history: &ObjectHistory, reason: &Reason, end: u32) -> Conflict {
    let is_call = |claim: &Claim, entry: &Entry| matches!(claim, Claim::Called(called) if called == entry);
    let in_conflict = |evidence: Evidence| {
        let Evidence::Entry(entry) = evidence else { return None };
        let is_begun = entry.action == Action::Insert && reason.claims.iter().any(|claim| is_call(claim, &entry));
        Some(if is_begun || entry.ret > end { Entry { ret: OPEN, ..entry } } else { entry })
    };
    let entries = reason.evidence(history).into_iter().filter_map(in_conflict).collect();
    Conflict { start: Start::Holds(history.initial), entries, is_minimal: true }
}
