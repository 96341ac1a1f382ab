//! The errors of failed operations, and the values that stand for them in events.

use crate::history::format::names::{Form, Values};

/// Whether a compare-and-set that failed with this error found another value. Other errors say that it never got so far.
pub fn is_refusal(error: &str) -> bool {
    let word = error.trim_start_matches(['[', ':']);
    error == "22" || is_blank(error) || REFUSALS.iter().any(|refusal| word.starts_with(refusal))
}

/// Tables write NaN, or an empty text, where there is no error.
pub(super) fn is_blank(error: &str) -> bool {
    matches!(error, "" | "NaN" | "\"\"")
}

/// A value that is no form, such as `:timed-out`, says nothing.
pub fn is_reason(values: &Values, form: Form) -> bool {
    matches!(form, Form::One(name) if values.names.text(name).starts_with(':'))
}

/// The word of the error that a value stands for; `None` if the value is no reason.
pub(super) fn word_of_reason(text: &str) -> Option<&str> {
    text.strip_prefix(MARK).or(text.starts_with(':').then_some(text))
}

/// The errors of Jepsen's tests of etcd, of Hazelcast, and of Dgraph and Aerospike; and error 22 of Maelstrom with its name.
const REFUSALS: [&str; 5] = ["did-not-succeed", "cas-failed", "value-mismatch", "precondition-failed", "22 "];

/// Stands before the word in the value of an event. The colon makes that value a reason.
pub(super) const MARK: &str = ":error ";
