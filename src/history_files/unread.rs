//! A note for histories of a log that end without a read.
//!
//! Only a later read or append shows that a record was lost. So the verdict says nothing about a loss at the end of such a log.

use crate::history::format::{ParseError, ParseErrorKind, Subject};
use crate::history::{Completion, Invocation, Operation, Outcome};
use crate::history_files::check::{Checked, Verdict};
use crate::text::plain::counted;

/// The note, if a history passes and has acknowledged records above all that was read.
pub(crate) fn note(subject: &Subject, checked: &Checked) -> Option<ParseError> {
    let read_end = subject.log.iter().filter_map(read_end).max().unwrap_or(0);
    let unread: u64 = subject.log.iter().map(|operation| acknowledged_from(operation, read_end)).sum();
    let text =
        format!("no read covers the last {}, so a loss there cannot be seen", counted(unread, "acknowledged record"));
    let is_needed = unread > 0 && checked.verdict == Verdict::Linearizable;
    is_needed.then_some(ParseError { line: 1, column: 1, wrong: ParseErrorKind::Note { text } })
}

fn read_end(operation: &Operation) -> Option<u64> {
    match operation.outcome {
        Outcome::Ok(Completion::Read { next, .. }) => Some(next),
        _ => None,
    }
}

/// The number of records that an operation has appended at this offset or above.
fn acknowledged_from(operation: &Operation, from: u64) -> u64 {
    match (&operation.ask, &operation.outcome) {
        (Invocation::Append { values }, &Outcome::Ok(Completion::Appended { offset })) => {
            offset.saturating_add(values.len() as u64).saturating_sub(from.max(offset))
        }
        _ => 0,
    }
}
