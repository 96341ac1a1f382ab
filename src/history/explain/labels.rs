//! Short names of operations, for the bars of a diagram: `cas 2→4 failed`.

use crate::history::explain::states::sorted_elements;
use crate::history::explain::words::Words;
use crate::history::key::{KeyOperation, word};
use crate::history::name::{NIL, Name};
use crate::history::objects::{Action, Entry, ObjectHistory};
use crate::history::operation::{Completion, Operation, Outcome};
use crate::history::{Model, value};

/// An operation on an object, after its key if it has one.
pub(crate) fn of_object(history: &ObjectHistory, entry: &Entry) -> String {
    let words = Words { history };
    let with_value = |name: &str| format!("{name} {}", words.text(entry.a));
    let label = match (entry.action, history.model) {
        (Action::Read, Model::Kv) => with_value("get"),
        (Action::Read, _) => with_value("read"),
        (Action::Write, Model::Kv) if entry.a == NIL => "delete".to_owned(),
        (Action::Write, Model::Kv) => with_value("put"),
        (Action::Write, _) => with_value("write"),
        (Action::Cas, _) => words.cas(entry),
        (Action::Refused, _) => format!("{} failed", words.cas(entry)),
        (Action::Append, _) => with_value("append"),
        (Action::Insert, Model::Set) => with_value("add"),
        (Action::Insert, _) => with_value("enqueue"),
        (Action::Discard, _) => with_value("remove"),
        (Action::Remove, _) => with_value("dequeue"),
        (Action::Take, _) => "dequeue".to_owned(),
        (Action::Empty, _) => "dequeue: empty".to_owned(),
        (Action::Contains, _) => with_value("contains") + ": yes",
        (Action::Lacks, _) => with_value("contains") + ": no",
        (Action::Elements, _) => format!("read {}", elements(history, entry, ELEMENTS_IN_LABEL)),
        (Action::Acquire, _) => "acquire".to_owned(),
        (Action::Release, _) => "release".to_owned(),
    };
    match entry.key {
        NIL => label,
        key => format!("{}: {label}", history.keys.text(key)),
    }
}

/// The whole answer of an operation on an object, as far as a tip has room for it. `None` if its label has all of it.
pub(crate) fn long_answer(history: &ObjectHistory, entry: &Entry) -> Option<String> {
    let is_long = entry.action == Action::Elements && history.lists[entry.a as usize].len() > ELEMENTS_IN_LABEL;
    is_long.then(|| elements(history, entry, ELEMENTS_IN_TIP))
}

/// The same for an operation on a log.
pub(crate) fn long_answer_of_log(operation: &Operation) -> Option<String> {
    let Outcome::Ok(Completion::Read { values, .. }) = &operation.outcome else { return None };
    let cell = |&(offset, value): &(u64, u64)| format!("{} at {offset}", value::name(value));
    (!values.is_empty()).then(|| listed(values, CELLS_IN_TIP, cell))
}

fn elements(history: &ObjectHistory, read: &Entry, count_max: usize) -> String {
    let text = |&element: &Name| Words { history }.text(element).into_owned();
    format!("{{{}}}", listed(&sorted_elements(history, read), count_max, text))
}

/// A long list keeps its beginning and its end.
fn listed<T>(items: &[T], count_max: usize, text: impl Fn(&T) -> String) -> String {
    if items.len() <= count_max {
        return Vec::from_iter(items.iter().map(text)).join(", ");
    }
    let kept = (count_max - 1) / 2;
    let [first, last] = [&items[..kept], &items[items.len() - kept..]].map(|end| Vec::from_iter(end.iter().map(&text)));
    format!("{}, {} more, {}", first.join(", "), items.len() - 2 * kept, last.join(", "))
}

/// An operation of a run on a key; `None` for one on the log, and for an impossible answer.
pub(crate) fn of_key(operation: &Operation) -> Option<String> {
    let KeyOperation { key, command } = operation.ask.on_key()?;
    let arguments = Vec::from_iter(command.arguments().map(|(_, value)| word(value))).join("→");
    let asked = format!("{key}: {} {arguments}", command.name()).trim_end().to_owned();
    match &operation.outcome {
        Outcome::Failed => Some(format!("{asked} not done")),
        Outcome::Ok(Completion::Got { value }) => Some(format!("{asked} {}", word(*value))),
        Outcome::Ok(told @ Completion::Compared { found, .. }) if command.is_refused_by(told) => {
            Some(format!("{asked} failed, found {}", word(*found)))
        }
        Outcome::Open | Outcome::Ok(Completion::Written { .. } | Completion::Compared { .. }) => Some(asked),
        Outcome::Ok(_) => None,
    }
}

const ELEMENTS_IN_LABEL: usize = 6;

const ELEMENTS_IN_TIP: usize = 101;

/// The values of a read from a log, each with its offset.
const CELLS_IN_TIP: usize = 13;
