//! The part of a violated log that a page orders: the answers before the accused one.
//!
//! A report prefers a wrong record to an earlier answer that was only out of date. No order has such an earlier
//! answer, so the prefix leaves it out, and the order still ends at the answer that the report accuses.

use crate::history::engine::{finished, log_conflict};
use crate::history::model::Model;
use crate::history::{Invocation, Operation, Outcome};
use crate::sort::Sort;

/// A log as it was known just before one of its answers. It has an order.
pub(super) struct LogPrefix {
    /// The operations keep their indexes.
    pub operations: Vec<Operation>,
    /// The number of earlier answers that it leaves out.
    pub left_out: usize,
}

/// The answer of a conflict that contradicts the earlier ones. A later one only shows where its values came from.
pub(super) fn accused(log: &[Operation], conflict: &[usize]) -> Option<usize> {
    let mut answers = Vec::from_iter(conflict.iter().copied().filter(|&index| is_answer(&log[index])));
    answers.sort_stable_by_key(|&index| log[index].returned);
    let completes_conflict = |answer: &usize| {
        let is_known = |index: &usize| match log[*index].outcome {
            Outcome::Ok(_) => is_answer(&log[*index]) && log[*index].returned <= log[*answer].returned,
            _ => log[*index].ask.is_on_log(),
        };
        let mut known = Vec::from_iter(conflict.iter().copied().filter(is_known));
        known.sort_stable();
        known.dedup();
        finished::check(&log_conflict::relaxed(log, &known).0, Model::Log).is_err()
    };
    answers.iter().rev().copied().take_while(completes_conflict).last().or(answers.last().copied())
}

impl LogPrefix {
    /// `None` if too many earlier answers are wrong.
    pub fn before(log: &[Operation], answer: usize) -> Option<LogPrefix> {
        let end = log[answer].returned;
        let known = |operation: &Operation| match operation.returned {
            Some(_) if operation.returned < end => operation.clone(),
            _ if Some(operation.invoked) <= end => without_answer(operation),
            _ => without_effect(operation),
        };
        let mut prefix = LogPrefix { operations: log.iter().map(known).collect(), left_out: 0 };
        for round in 0..ROUNDS_MAX {
            let Err(earlier) = finished::check(&prefix.operations, Model::Log) else { return Some(prefix) };
            let wrong = accused(&prefix.operations, &earlier.operations)?;
            // A leader that was cut off may answer thousands of tails, and each round checks the whole log.
            if round >= SINGLE_TAILS_MAX && log[wrong].ask == Invocation::Tail {
                let is_later_tail = |it: &Operation| it.ask == Invocation::Tail && it.returned >= log[wrong].returned;
                (0..log.len()).filter(|&index| is_later_tail(&log[index])).for_each(|index| prefix.leave_out(index));
            } else {
                prefix.leave_out(wrong);
            }
        }
        None
    }

    fn leave_out(&mut self, index: usize) {
        self.left_out += usize::from(is_answer(&self.operations[index]));
        self.operations[index] = without_answer(&self.operations[index]);
    }
}

fn is_answer(operation: &Operation) -> bool {
    operation.ask.is_on_log() && matches!(operation.outcome, Outcome::Ok(_))
}

/// An append may still have taken effect.
fn without_answer(operation: &Operation) -> Operation {
    match operation.ask {
        Invocation::Append { .. } => Operation { returned: None, outcome: Outcome::Open, ..operation.clone() },
        _ => without_effect(operation),
    }
}

fn without_effect(&Operation { client, invoked, .. }: &Operation) -> Operation {
    Operation { client, ask: Invocation::Tail, invoked, returned: None, outcome: Outcome::Open }
}

/// The most checks of one prefix.
const ROUNDS_MAX: usize = 32;

/// After so many wrong answers, a wrong tail is left out together with all later tails.
const SINGLE_TAILS_MAX: usize = 8;
