//! Explains a conflict in a few sentences: chooses the reason that fits its model and its last operation.

use crate::history::engine::conflict::Conflict;
use crate::history::explain::elements;
use crate::history::explain::reason::Reason;
use crate::history::explain::words::Words;
use crate::history::model::Model;
use crate::history::name::{NIL, Name};
use crate::history::objects::{Action, Entry, ObjectHistory};
use crate::sort::Sort;

/// Why a conflict cannot be explained.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Explanation {
    /// The name of the anomaly, then the facts in the order of time.
    pub sentence: String,
    /// The operations of the conflict that must be explained, and others that the sentence tells of, by call.
    pub operations: Vec<Entry>,
    /// The elements of a set that it is about.
    pub elements: Vec<Name>,
}

/// Why the conflict cannot be explained, with the operations that show it. `all` are those of the object, whenever they happened.
pub fn explain(history: &ObjectHistory, all: &[Entry], conflict: &Conflict) -> Explanation {
    let required: Vec<&Entry> = conflict.required().collect();
    let words = Words { history };
    let last = required.iter().max_by_key(|entry| entry.ret);
    let reason = last.and_then(|last| match last.action {
        _ if history.model == Model::Set => elements::of_set(&words, all, &required),
        _ if history.model == Model::Queue => elements::of_queue(&words, all, &required),
        _ if history.model == Model::Lock => words.of_lock(all, conflict, last),
        Action::Read | Action::Cas => words.of_value(all, &required, last),
        Action::Refused => words.of_refusal(all, &required, last),
        _ => None,
    });
    let reason = reason.unwrap_or_else(|| words.of_any(all, conflict, &required));
    let sentence = reason.message(words.object(required.first().map_or(NIL, |entry| entry.key)));
    let Reason { named, elements, .. } = reason;
    let mut operations: Vec<Entry> = required.into_iter().copied().chain(named).collect();
    operations.sort_stable_by_key(|entry| entry.call);
    operations.dedup_by_key(|entry| entry.call);
    Explanation { sentence, operations, elements }
}

/// The sentence of [`explain`] alone.
pub fn sentence(history: &ObjectHistory, all: &[Entry], conflict: &Conflict) -> String {
    explain(history, all, conflict).sentence
}
