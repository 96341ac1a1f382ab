//! Decides the keys of a history of objects, and explains the violated ones.

use std::time::Duration;

use crate::history::engine::conflict::TRIAL_STEPS_MAX;
use crate::history::engine::decide::{Part, Refutation, Verdict, parts};
use crate::history::engine::{Budget, Exhausted};
use crate::history::explain::accusation::{self, Accusation};
use crate::history::explain::claim::Claim;
use crate::history::explain::reason::Evidence;
use crate::history::explain::{explanation, orders, words};
use crate::history::name::NIL;
use crate::history::objects::ObjectHistory;
use crate::history_files::check::Options;
use crate::history_files::conflict::{self, CoreOperation};
use crate::history_files::decisions::{Goal, Limits, decide_parts};
use crate::history_files::keys::{Key, KeyConflict, KeyVerdicts, ViolatedKey};
use crate::history_files::reading::Watch;

/// The first violated key is the one with the earliest unexplained answer, and it has a conflict. The lists are complete only if
/// the goal is every part.
pub(super) fn decide(
    history: &ObjectHistory,
    failed_returns: &[Option<u64>],
    goal: Goal,
    options: &Options,
    watch: &Watch<'_>,
    hear: &(dyn Fn(usize, usize) + Sync),
) -> KeyVerdicts {
    let parts = parts(history);
    let threads = if history.entries.len() < ALONE_MAX { 1 } else { options.jobs };
    let (steps_max, bytes_max) = (options.steps_max, options.bytes_max);
    let limits = Limits { steps_max, bytes_max, threads, is_over: &|| watch.is_over(), hear };
    let decisions = decide_parts(history, &parts, &limits, goal);
    let refuted = Vec::from_iter(decisions.iter().enumerate().filter_map(|(index, it)| match &it.verdict {
        Verdict::NotLinearizable(refutation) => Some((index, refutation)),
        _ => None,
    }));
    let mut keys = KeyVerdicts { count: parts.len(), ..KeyVerdicts::default() };

    // The verdict is certain, so the explanations have a budget of their own.
    let own = Watch::new(Some(options.time_max.unwrap_or(CORE_WITHIN).min(CORE_WITHIN)), None);
    let is_over = || own.is_over() || watch.is_interrupted();
    let budget = Budget { steps_max: TRIAL_STEPS_MAX, bytes_max, is_over: &is_over };
    let first = refuted.first().map(|&known| {
        let (first, conflict) = refute(history, failed_returns, &parts, known, &budget);
        keys.violated.push(ViolatedKey { key: key_of(history, &parts[first]), conflict: Some(conflict) });
        first
    });
    for &(index, refutation) in refuted.iter().filter(|it| goal != Goal::FirstViolation && Some(it.0) != first) {
        let is_explained = keys.violated.len() < EXPLAINED_MAX && !is_over();
        let conflict =
            is_explained.then(|| refute(history, failed_returns, &parts[index..=index], (0, refutation), &budget).1);
        keys.violated.push(ViolatedKey { key: key_of(history, &parts[index]), conflict });
    }

    for (index, decision) in decisions.iter().enumerate().filter(|it| Some(it.0) != first) {
        let why = match decision.verdict {
            Verdict::Undecided(Exhausted::Time) if watch.is_interrupted() => "interrupted".to_owned(),
            Verdict::Undecided(Exhausted::Time) if options.time_max.is_none() => AFTER_VIOLATION.to_owned(),
            Verdict::Undecided(why) => format!("{} exhausted", why.name()),
            Verdict::Linearizable | Verdict::NotLinearizable(_) => continue,
        };
        keys.undecided.push((key_of(history, &parts[index]), why));
    }
    keys
}

/// Looks for the first unexplained answer of these parts, and for its smallest conflict. Also returns the index of its part.
fn refute(
    history: &ObjectHistory,
    failed_returns: &[Option<u64>],
    parts: &[Part],
    known: (usize, &Refutation),
    budget: &Budget<'_>,
) -> (usize, KeyConflict) {
    let Accusation { part: first, conflict, reason } = accusation::first(history, parts, known, budget);
    let mut message = explanation::message(history, &parts[first].entries, &reason);
    let lists_conflict = reason.claims.iter().any(|claim| matches!(claim, Claim::NoOrder { .. }));
    if lists_conflict && !conflict.is_minimal {
        message += ". Fewer operations may conflict: the budget ended before all were tried";
    }
    let (evidence, elements) = (reason.evidence(history), reason.elements());
    // The dead ends name the answers of the conflict.
    let is_shown = conflict.required().all(|answer| evidence.contains(&Evidence::Entry(*answer)));
    let ends = if is_shown { orders::dead_ends(history, &conflict) } else { Vec::new() };
    let mut orders: Vec<String> = ends.iter().take(ORDERS_SHOWN).map(|end| words::dead_end(history, end)).collect();
    if ends.len() > ORDERS_SHOWN {
        orders.push(format!("and {} orders more", ends.len() - ORDERS_SHOWN));
    }
    let (mut core, mut failed) = (Vec::new(), Vec::new());
    for operation in &evidence {
        match operation {
            Evidence::Entry(entry) => {
                let shown = conflict::of_object(history, entry);
                core.push(CoreOperation {
                    told: words::long_answer(history, entry, &elements).unwrap_or(shown.told),
                    ..shown
                });
            }
            Evidence::Failed(operation) => {
                failed.push((core.len(), *operation));
                core.push(conflict::of_failed(history, operation, failed_returns));
            }
        }
    }
    let explanation = Some(conflict::written_reason(history, &reason, &evidence));
    (first, KeyConflict { kind: conflict.kind(), message, core, orders, failed, explanation })
}

fn key_of(history: &ObjectHistory, Part { key: (key, element), entries }: &Part) -> Key {
    Key {
        name: (*key != NIL).then(|| history.keys.text(*key).to_owned()),
        element: element.map(|element| history.values.text(element).to_owned()),
        operations: entries.iter().map(|entry| history.index_of(entry)).collect(),
    }
}

/// The reason why a key is undecided if no time limit was given.
const AFTER_VIOLATION: &str = "the search ends soon after a violation, unless --time-limit gives it longer";

/// Histories with fewer operations are decided on one thread.
const ALONE_MAX: usize = 5_000;

/// How long the search for all conflicts may take.
const CORE_WITHIN: Duration = Duration::from_secs(10);

/// The violated keys that get a conflict. The others are only named.
const EXPLAINED_MAX: usize = 100;

/// The number of orders of a conflict that are explained: those that get furthest.
const ORDERS_SHOWN: usize = 8;
