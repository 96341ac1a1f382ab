//! Decides the parts of a history on several threads. The result does not depend on the number of threads.
//!
//! One refuted part refutes the history, so the other parts need not be decided. But the part that is refuted first depends on
//! timing, and so would the conflict that the user sees. Therefore all parts get few steps at first. Parts that need more get them
//! in a further round, eight times as many each time, so at most an eighth of the work is wasted. The first round that refutes a
//! part ends the search. Of the parts that it refuted, the first in the file counts: parts behind it are
//! skipped as soon as it is known, and parts before it are decided with the steps of that round.
//!
//! If the goal is every part, a refuted part ends nothing, but the further rounds may get a time limit.
//!
//! Memory is shared. A part that has no room beside the others is decided alone, when they are done.

use std::sync::atomic::{AtomicUsize, Ordering};
use std::time::Duration;

use crate::history::engine::decide::{Decision, Part, Verdict, decide};
use crate::history::engine::{Budget, Exhausted};
use crate::history::objects::ObjectHistory;
use crate::history_files::reading::Watch;
use crate::sort::Sort;

/// The limits of a decision about one history.
pub struct Limits<'l> {
    /// Operations that the search of one part may try.
    pub steps_max: u64,
    /// Bytes of states that all searches together may keep.
    pub bytes_max: u64,
    pub threads: usize,
    /// Whether time is up.
    pub is_over: &'l (dyn Fn() -> bool + Sync),
    /// Called with the number of parts that are decided, and the number of all.
    pub hear: &'l (dyn Fn(usize, usize) + Sync),
}

/// The parts that get a decision.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum Goal {
    FirstViolation,
    /// `patience` limits the rounds that follow the first refutation.
    EveryPart {
        patience: Option<Duration>,
    },
}

/// Decides the parts, up to the first one that is refuted; the decisions are in the order of the parts.
pub fn decide_all(history: &ObjectHistory, parts: &[Part], limits: &Limits<'_>) -> Vec<Decision> {
    decide_parts(history, parts, limits, Goal::FirstViolation)
}

/// The same for any goal.
pub(super) fn decide_parts(history: &ObjectHistory, parts: &[Part], limits: &Limits<'_>, goal: Goal) -> Vec<Decision> {
    let mut decisions: Vec<Option<Decision>> = vec![None; parts.len()];
    let mut pending: Vec<usize> = (0..parts.len()).collect();
    pending.sort_stable_by_key(|&index| std::cmp::Reverse(parts[index].entries.len()));
    let mut steps_max = if parts.len() == 1 { u64::MAX } else { STEPS_FIRST };
    let mut since_refuted: Option<Watch<'_>> = None;
    loop {
        let is_over = move || (limits.is_over)() || since_refuted.is_some_and(|watch| watch.is_over());
        let limits = &Limits { is_over: &is_over, ..*limits };
        let round = Round { history, parts, limits, goal, steps_max: steps_max.min(limits.steps_max) };
        match (round.decide(&pending, &mut decisions), goal) {
            (usize::MAX, _) => {}
            (_, Goal::EveryPart { patience }) => _ = since_refuted.get_or_insert_with(|| Watch::new(patience, None)),
            (refuted, Goal::FirstViolation) => {
                decisions.truncate(refuted + 1);
                break;
            }
        }
        pending.retain(|&index| decisions[index].as_ref().is_some_and(needs_steps));
        if pending.is_empty() || steps_max >= limits.steps_max || (limits.is_over)() {
            break;
        }
        steps_max = steps_max.saturating_mul(STEPS_FACTOR);
    }
    decisions.into_iter().map(|decision| decision.expect("invariant: all up to the refuted one are decided")).collect()
}

fn needs_steps(decision: &Decision) -> bool {
    decision.verdict == Verdict::Undecided(Exhausted::Steps)
}

/// One round, in which each part that is not decided yet gets `steps_max` steps.
struct Round<'r> {
    history: &'r ObjectHistory,
    parts: &'r [Part],
    limits: &'r Limits<'r>,
    goal: Goal,
    steps_max: u64,
}

impl Round<'_> {
    /// Decides these parts. Returns the index of the first part that is refuted, or `usize::MAX`.
    fn decide(&self, pending: &[usize], decisions: &mut [Option<Decision>]) -> usize {
        let threads = self.limits.threads.clamp(1, pending.len().max(1));
        let bytes_max = self.limits.bytes_max / threads as u64;
        let (next, done, refuted) =
            (AtomicUsize::new(0), AtomicUsize::new(self.parts.len() - pending.len()), AtomicUsize::new(usize::MAX));
        let work = || {
            let mut decided = Vec::new();
            while let Some(&index) = pending.get(next.fetch_add(1, Ordering::Relaxed)) {
                let decision = self.one(index, bytes_max, &refuted);
                let finished = usize::from(!decision.as_ref().is_some_and(needs_steps));
                decided.extend(decision.map(|decision| (index, decision)));
                (self.limits.hear)(done.fetch_add(finished, Ordering::Relaxed) + finished, self.parts.len());
            }
            decided
        };
        let mut decided = Vec::new();
        if threads == 1 {
            decided.extend(work());
        } else {
            std::thread::scope(|scope| {
                let workers: Vec<_> = (0..threads).map(|_| scope.spawn(work)).collect();
                for worker in workers {
                    decided.extend(worker.join().unwrap_or_else(|panic| std::panic::resume_unwind(panic)));
                }
            });
        }
        decided.sort_stable_by_key(|&(index, _)| index);
        for (index, mut decision) in decided {
            if threads > 1 && decision.verdict == Verdict::Undecided(Exhausted::Memory) {
                let Some(alone) = self.one(index, self.limits.bytes_max, &refuted) else { continue };
                decision = alone;
            }
            decisions[index] = Some(decision);
        }
        refuted.into_inner()
    }

    /// Decides one part, unless the goal is met by one before it.
    fn one(&self, index: usize, bytes_max: u64, refuted: &AtomicUsize) -> Option<Decision> {
        let is_moot = || self.goal == Goal::FirstViolation && refuted.load(Ordering::Relaxed) < index;
        if is_moot() {
            return None;
        }
        let is_over = || is_moot() || (self.limits.is_over)();
        let budget = Budget { steps_max: self.steps_max, bytes_max, is_over: &is_over };
        let decision = decide(self.history, &self.parts[index], &budget);
        if matches!(decision.verdict, Verdict::NotLinearizable(_)) {
            refuted.fetch_min(index, Ordering::Relaxed);
        }
        Some(decision)
    }
}

/// The steps of a search in the first round.
const STEPS_FIRST: u64 = 1_000_000;

/// The factor by which the steps grow from round to round.
const STEPS_FACTOR: u64 = 8;
