//! Conflicts of logs: the few operations of a log's history that cannot be explained.
//!
//! The monitor names the operations that conflict. This module proves that they suffice and that each is needed: the conflict is
//! decided again, and it has an order once any of its operations is relaxed. As in [`crate::history::engine::conflict`] every step
//! relaxes the history, so a proof about the conflict is a proof about the whole:
//!
//! * A tail or a read is **dropped**: it changes nothing.
//! * An append is **doubted**: it may or may not have happened, at an unknown offset.
//!
//! An append in doubt matters only if a read of the conflict returned one of its values; the conflict then knows no more than its
//! invocation. It belongs to the conflict if it is part of the contradiction, such as a value that stands twice, and not if a read
//! merely returned it among a hundred others.

use crate::history::engine::log::Violation;
use crate::history::{Completion, Invocation, Operation, Outcome};
use crate::sort::Sort;

/// Shrinks a violation to its conflict. `named` are the operations that the monitor reported; the answer of the last one
/// contradicts the others. `decide` decides any part of the history.
pub fn shrink(
    history: &[Operation],
    named: &[usize],
    decide: impl Fn(&[Operation]) -> Result<(), Violation>,
) -> Violation {
    // Of operations answered later, only the invocations count so far.
    let end = named.last().map_or(u64::MAX, |&last| ended(&history[last]));
    let mut required: Vec<usize> = named.iter().copied().filter(|&index| ended(&history[index]) <= end).collect();
    required.sort_stable();
    required.dedup();
    let (few, which) = relaxed(history, &required);
    if decide(&few).is_ok() {
        // They do not conflict alone. The conflict may need any operation that had returned by then.
        let before = (0..history.len()).filter(|&index| ended(&history[index]) <= end).collect();
        return Shrinking { history, required: before, decide }.conflict();
    }
    let is_required = |index: &usize| required.binary_search(&which[*index]).is_ok();
    let required = (0..few.len()).filter(is_required).collect();
    let mut violation = Shrinking { history: &few, required, decide }.conflict();
    violation.operations.iter_mut().for_each(|index| *index = which[*index]);
    violation
}

/// The history in which only these operations (in ascending order) are certain, and the original index of each.
pub fn relaxed(history: &[Operation], required: &[usize]) -> (Vec<Operation>, Vec<usize>) {
    let seen = seen(history, required);
    let mut required = required.iter().peekable();
    let (mut rest, mut which) = (Vec::new(), Vec::new());
    for (index, operation) in history.iter().enumerate() {
        let left = match &operation.ask {
            _ if required.next_if_eq(&&index).is_some() => Some(operation.clone()),
            Invocation::Append { .. } if is_seen(operation, &seen) => {
                Some(Operation { outcome: Outcome::Open, returned: None, ..operation.clone() })
            }
            _ => None,
        };
        which.extend(left.is_some().then_some(index));
        rest.extend(left);
    }
    (rest, which)
}

/// The values that these operations read, sorted.
fn seen(history: &[Operation], by: &[usize]) -> Vec<u64> {
    let mut seen: Vec<u64> = Vec::new();
    for &index in by {
        if let Outcome::Ok(Completion::Read { values, .. }) = &history[index].outcome {
            seen.extend(values.iter().map(|&(_, value)| value));
        }
    }
    seen.sort_stable();
    seen
}

fn is_seen(append: &Operation, seen: &[u64]) -> bool {
    matches!(&append.ask, Invocation::Append { values } if values.iter().any(|value| seen.binary_search(value).is_ok()))
}

/// When it was answered. A failed operation may lack its time; it is judged at the end, and one without an answer not at all.
fn ended(operation: &Operation) -> u64 {
    operation.returned.map_or(u64::MAX, |at| at.0)
}

struct Shrinking<'h, D> {
    history: &'h [Operation],
    /// Ascending.
    required: Vec<usize>,
    decide: D,
}

impl<D: Fn(&[Operation]) -> Result<(), Violation>> Shrinking<'_, D> {
    fn conflict(mut self) -> Violation {
        let is_append = |index: &usize| matches!(self.history[*index].ask, Invocation::Append { .. });
        let (appends, observations): (Vec<usize>, Vec<usize>) =
            self.required.iter().partition(|index| is_append(index));
        self.relax(&observations);
        // An append that a read saw stays in the conflict in any case, so its answer is dropped last.
        let seen = seen(self.history, &self.required);
        let is_seen = |index: &usize| is_seen(&self.history[*index], &seen);
        let (seen, unseen): (Vec<usize>, Vec<usize>) = appends.iter().partition(|index| is_seen(index));
        self.relax(&unseen);
        self.relax(&seen);
        self.told()
    }

    /// Relaxes these operations, or as many of them as possible. Relaxing less never makes a history easier to explain, so an
    /// operation that was needed once stays needed.
    fn relax(&mut self, some: &[usize]) {
        if some.is_empty() {
            return;
        }
        let mut others = self.required.clone();
        others.retain(|index| some.binary_search(index).is_err());
        if (self.decide)(&relaxed(self.history, &others).0).is_err() {
            self.required = others;
            return;
        }
        if some.len() > 1 {
            let (first, second) = some.split_at(some.len() / 2);
            self.relax(second);
            self.relax(first);
        }
    }

    /// The violation that the monitor reports for the conflict alone.
    fn told(&self) -> Violation {
        let (conflict, which) = relaxed(self.history, &self.required);
        let violation = (self.decide)(&conflict).expect_err("invariant: a conflict cannot be explained");
        let named = violation.operations.iter().map(|&index| which[index]);
        let mut operations: Vec<usize> = self.required.iter().copied().chain(named).collect();
        operations.sort_stable_by_key(|&index| (self.history[index].invoked, index));
        operations.dedup();
        // The operation whose answer shows the conflict is last.
        let last = self.required.iter().copied().max_by_key(|&index| (ended(&self.history[index]), index));
        operations.sort_stable_by_key(|&index| Some(index) == last);
        Violation { operations, ..violation }
    }
}
