//! Errors that say that a key had no value, such as Maelstrom's `:key-does-not-exist`, or that a queue was empty.
//!
//! Such an error is an answer, unless `--nil-read silent` says otherwise.

use crate::history::format::error_words;
use crate::history::format::event::Event;
use crate::history::format::names::{Form, NOTHING, Values};
use crate::history::format::operation_kind::{Kind, OperationKind};
use crate::history::objects::Action;

/// Whether the word of this operation's error is one of these.
pub(super) fn is_error(deed: OperationKind, word: &str) -> bool {
    let errors = if deed == OperationKind::Dequeue { &OF_QUEUES[..] } else { &OF_KEYS[..] };
    let letters = String::from_iter(word.chars().filter(char::is_ascii_alphanumeric)).to_ascii_lowercase();
    errors.contains(&letters.as_str())
}

/// The observation of an operation that failed with such an error.
pub(super) fn observation(call: &Event, completion: &Event, values: &Values) -> Option<Action> {
    let (Form::One(name), Kind::Fail) = (completion.value, completion.kind) else { return None };
    let action = match call.deed {
        OperationKind::Read | OperationKind::Get | OperationKind::Cas => Action::Read,
        // A write without a value is a delete.
        OperationKind::Write | OperationKind::Put if lacks_value(call.value, values) => Action::Read,
        OperationKind::Remove => Action::Lacks,
        OperationKind::Dequeue => Action::Empty,
        _ => return None,
    };
    let word = error_words::word_of_reason(values.names.text(name))?;
    is_error(call.deed, word).then_some(action)
}

/// Whether it is nil, or `[key nil]`.
pub(super) fn lacks_value(given: Form, values: &Values) -> bool {
    values.pair(given).map_or(given, |(_, value)| value) == NOTHING
}

/// The errors of Maelstrom, by name and by code, and of etcd, ZooKeeper, Consul and other stores, without case and punctuation.
const OF_KEYS: [&str; 8] =
    ["keydoesnotexist", "20", "keynotfound", "notfound", "nosuchkey", "nonode", "doesnotexist", "missingkey"];

const OF_QUEUES: [&str; 3] = ["empty", "queueempty", "emptyqueue"];
