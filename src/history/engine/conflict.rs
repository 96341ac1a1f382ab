//! Conflicts: the few operations of a history that cannot be explained.
//!
//! Every step *relaxes* the history: an order that explains the history also explains the relaxed one. So if the relaxed
//! history has no order, neither has the whole. Three relaxations are used, each as far as it goes:
//!
//! * **Forget the past.** Everything before some moment is dropped: operations that had returned are forgotten, operations
//!   under way may or may not have happened, and the object may hold any value.
//! * **Drop an observation**: a read, or a refused compare-and-set. It changes nothing.
//! * **Doubt a change**: it may take effect at any time after its call, or never. (Dropping it would not relax the history:
//!   other operations may need it.)
//!
//! The result is minimal: without any one of its operations, the rest has an order. Many operations are relaxed at once, and
//! half as many if that goes too far, so the cost depends on the size of the conflict and hardly on that of the history.

use std::collections::BTreeSet;

use crate::history::engine::Budget;
use crate::history::engine::decide::{self, Part, Refutation};
use crate::history::engine::precedence::Precedence;
use crate::history::engine::search::Found;
use crate::history::model::Start;
use crate::history::name::NIL;
use crate::history::objects::{Action, Entry, OPEN, ObjectHistory};

/// Operations that cannot be explained.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Conflict {
    /// The object's value before the first operation.
    pub start: Start,
    /// The operations, by call. Those that never return were relaxed, or never returned: they may have happened, and do not help.
    pub entries: Vec<Entry>,
    /// Whether every smaller one was tried. Not if the budget was exhausted on the way.
    pub is_minimal: bool,
}

impl Conflict {
    /// The kind of contradiction, as a stable word: either no order explains one answer by itself, or several answers contradict
    /// one another. The values and operations involved differ from run to run.
    pub fn kind(&self) -> &'static str {
        if self.required().count() == 1 { "unexplained_answer" } else { "contradictory_answers" }
    }

    /// The operations that must be explained.
    pub fn required(&self) -> impl Iterator<Item = &Entry> {
        self.entries.iter().filter(|entry| entry.ret != OPEN)
    }
}

/// Shrinks operations that cannot be explained. `is_impossible` decides again, and says nothing if its budget is exhausted.
pub fn shrink(
    entries: Vec<Entry>,
    start: Start,
    can_forget: bool,
    mut is_impossible: impl FnMut(&[Entry], Start) -> Option<bool>,
) -> Conflict {
    let all = if can_forget { entries.clone() } else { Vec::new() };
    let mut shrinking = Shrinking {
        conflict: Conflict { start, entries, is_minimal: true },
        is_impossible: &mut is_impossible,
        undecided: 0,
    };
    if can_forget {
        shrinking.forget();
    }
    shrinking.relax_most();
    if can_forget && shrinking.conflict.is_minimal {
        shrinking.forget_between(&all);
    }
    shrinking.conflict
}

/// Like [`decide::earliest`], but makes sure that the answers before the blocked one have an order.
pub(crate) fn earliest(
    history: &ObjectHistory,
    parts: &[Part],
    (mut known, refutation): (usize, &Refutation),
    budget: &Budget<'_>,
) -> (usize, Refutation) {
    let mut refutation = unblocked(refutation);
    loop {
        let (first, found) = decide::earliest(history, parts, (known, &refutation), budget);
        if first == known {
            return (first, found);
        }
        (known, refutation) = (first, unblocked(&found));
    }
}

/// A refutation that does not claim to know the first wrong answer. A search looks ahead, so it may be blocked by a
/// read that returns after that answer.
pub(super) fn unblocked(refutation: &Refutation) -> Refutation {
    Refutation { blocked: None, ..refutation.clone() }
}

/// A smaller conflict for one that has forgotten the past, if its object cannot have held just any value. It begins
/// with the first value, and all other changes are in doubt. `all` are the operations of the object.
pub(crate) fn from_first_value(
    history: &ObjectHistory,
    all: &[Entry],
    conflict: &Conflict,
    budget: &Budget<'_>,
) -> Option<Conflict> {
    let index_of = |answer: &Entry| all.partition_point(|entry| entry.call < answer.call) as u32;
    let answers = Vec::from_iter(conflict.required().map(index_of));
    let entries = beside(all, &answers);
    if conflict.start != Start::Unknown || entries.len() > answers.len() + DOUBTED_MAX {
        return None;
    }
    let precedence = Precedence::of(history, all);
    let is_impossible =
        |entries: &[Entry], start| match decide::searched(history, entries, start, &precedence, budget).0 {
            Found::Order(_) => Some(false),
            Found::Blocked { .. } => Some(true),
            Found::Undecided(_) => None,
        };
    let smaller = shrink(entries, Start::Holds(history.initial), false, is_impossible);
    (smaller.required().count() < answers.len()).then_some(smaller)
}

/// The history up to the return at `end`: operations under way at that moment may or may not have happened.
pub fn until(entries: &[Entry], end: u32) -> Vec<Entry> {
    let begun = entries.iter().filter(|entry| entry.call < end).copied();
    let open = |entry: Entry| (!entry.is_observation()).then_some(Entry { ret: OPEN, ..entry });
    begun.filter_map(|entry| if entry.ret <= end { Some(entry) } else { open(entry) }).collect()
}

/// These entries of a history, and beside them what else was asked before the last of them returned, which may have happened or not.
pub fn beside(entries: &[Entry], required: &[u32]) -> Vec<Entry> {
    let end = required.iter().map(|&index| entries[index as usize].ret).max().unwrap_or(0);
    let begun = (0..).zip(entries).filter(|(_, entry)| entry.call < end);
    let required = BTreeSet::from_iter(required);
    begun.filter_map(|(index, entry)| if required.contains(&index) { Some(*entry) } else { entry.relaxed() }).collect()
}

/// The operation as it was recorded, for one that may have been relaxed. `all` are those of its object.
pub(crate) fn recorded(all: &[Entry], entry: &Entry) -> Entry {
    all[all.partition_point(|other| other.call < entry.call)]
}

struct Shrinking<'s> {
    conflict: Conflict,
    is_impossible: &'s mut dyn FnMut(&[Entry], Start) -> Option<bool>,
    /// The number of trials without a result since the last one that had one.
    undecided: usize,
}

impl Shrinking<'_> {
    fn try_this(&mut self, entries: Vec<Entry>, start: Start) -> bool {
        let is_impossible = (self.is_impossible)(&entries, start);
        self.undecided = if is_impossible.is_none() { self.undecided + 1 } else { 0 };
        match is_impossible {
            Some(true) => {
                (self.conflict.entries, self.conflict.start) = (entries, start);
                true
            }
            Some(false) => false,
            None => {
                self.conflict.is_minimal = false;
                false
            }
        }
    }

    /// Forgets as much of the past as possible: the later the moment, the less is known. Contradictions are mostly near the end,
    /// and a short history is decided quickly, so the search starts there and doubles its distance each time.
    fn forget(&mut self) {
        let all = self.conflict.entries.clone();
        let mut kept = 1;
        while !self.forgets(&all, all.len().saturating_sub(kept)) {
            if kept >= all.len() {
                return;
            }
            kept *= 2;
        }
        // Impossible with so many kept, and not with half as many.
        let (mut low, mut high) = (all.len().saturating_sub(kept), all.len() - kept / 2);
        while low + 1 < high {
            let middle = low.midpoint(high);
            if self.forgets(&all, middle) {
                low = middle;
            } else {
                high = middle;
            }
        }
    }

    /// Tries the moments inside the conflict as well, the latest first. Whether an operation under way at the cut can explain the rest
    /// is not monotonic in the moment: with more history, or with less, it may.
    fn forget_between(&mut self, all: &[Entry]) {
        let first = self.conflict.clone();
        let calls: Vec<u32> = first.required().map(|entry| entry.call).collect();
        for &call in calls.iter().skip(1).rev().take(MOMENTS_MAX) {
            let from = all.partition_point(|entry| entry.call < call);
            if self.forgets(all, from) {
                self.relax_most();
                if self.conflict.required().count() < calls.len() {
                    return;
                }
            }
        }
        self.conflict = first;
    }

    /// Relaxes until nothing more can be.
    fn relax_most(&mut self) {
        loop {
            let before = self.conflict.required().count();
            self.relax_all(Entry::is_observation);
            self.relax_all(|entry| !entry.is_observation());
            if self.conflict.required().count() == before {
                return;
            }
        }
    }

    /// Whether what was called from operation `first` on cannot be explained, whatever was before.
    fn forgets(&mut self, all: &[Entry], first: usize) -> bool {
        let Some(moment) = all.get(first).map(|entry| entry.call) else { return false };
        let after = |entry: &Entry| {
            if entry.call >= moment {
                Some(*entry)
            } else if entry.ret > moment {
                entry.relaxed()
            } else {
                None
            }
        };
        self.try_this(all.iter().filter_map(after).collect(), Start::Unknown)
    }

    fn relax_all(&mut self, is_meant: impl Fn(&Entry) -> bool) {
        let calls =
            self.conflict.required().filter(|entry| is_meant(entry)).map(|entry| entry.call).collect::<Vec<u32>>();
        self.relax(&calls);
    }

    /// Relaxes these operations (by their calls), or as many of them as can be.
    fn relax(&mut self, calls: &[u32]) {
        if calls.is_empty() || self.undecided >= UNDECIDED_TRIALS_MAX {
            return;
        }
        let relaxed = |entry: &Entry| match calls.binary_search(&entry.call) {
            Ok(_) => entry.relaxed(),
            Err(_) => Some(*entry),
        };
        let entries: Vec<Entry> = self.conflict.entries.iter().filter_map(relaxed).collect();
        if self.try_this(entries, self.conflict.start) || calls.len() == 1 {
            return;
        }
        let (first, second) = calls.split_at(calls.len() / 2);
        self.relax(second);
        self.relax(first);
    }
}

/// The steps of each search on the way to the first wrong answer and its conflict. A check and its page have the same
/// limit, so that they find the same answer.
pub(crate) const TRIAL_STEPS_MAX: u64 = 1_000_000;

/// With more changes in doubt, a search is slow, and the object can have held nearly any value.
const DOUBTED_MAX: usize = 16;

/// Shrinking ends after so many trials in a row without a result. When the time is up, no trial has one.
const UNDECIDED_TRIALS_MAX: usize = 64;

/// So many moments of a conflict are tried for a smaller one.
const MOMENTS_MAX: usize = 8;

impl Entry {
    /// Whether it only tells what was there.
    pub fn is_observation(&self) -> bool {
        match self.action {
            Action::Read | Action::Refused | Action::Contains | Action::Lacks | Action::Empty | Action::Elements => {
                true
            }
            Action::Cas => self.a == self.b,
            Action::Write | Action::Append | Action::Insert | Action::Remove | Action::Take => false,
            Action::Acquire | Action::Release | Action::Discard => false,
        }
    }

    /// This entry when its outcome is in doubt; `None` for an observation, which is dropped.
    pub fn relaxed(&self) -> Option<Entry> {
        match self.action {
            // It took something, then, or nothing.
            Action::Remove => Some(Entry { action: Action::Take, a: NIL, ret: OPEN, ..*self }),
            _ => (!self.is_observation()).then_some(Entry { ret: OPEN, ..*self }),
        }
    }
}
