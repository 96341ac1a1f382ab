//! Short names of operations, for the bars of a diagram: `cas 2→4 failed`.

use crate::history::Model;
use crate::history::explain::words::Words;
use crate::history::key::{KeyOperation, word};
use crate::history::name::NIL;
use crate::history::objects::{Action, Entry, ObjectHistory};
use crate::history::operation::{Completion, Operation, Outcome};
use crate::plain::counted;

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
        (Action::Elements, _) => format!("read {}", counted(history.lists[entry.a as usize].len(), "element")),
        (Action::Acquire, _) => "acquire".to_owned(),
        (Action::Release, _) => "release".to_owned(),
    };
    match entry.key {
        NIL => label,
        key => format!("{}: {label}", history.keys.text(key)),
    }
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
