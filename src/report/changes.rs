//! The changes that the steps of an order make to their objects. `states.js` replays them to show a long state whole.
//!
//! The whole state after each step would need room for the square of the operations.

use serde::Serialize;

use crate::history::Model;
use crate::history::name::Name;
use crate::history::objects::{Action, Entry, ObjectHistory};

/// The changes of a history whose page has all operations.
#[derive(Debug, Serialize)]
pub(crate) struct Changes {
    /// `set`, `queue` or `value`.
    kind: &'static str,
    /// The value of each object at first.
    initial: String,
    /// For each operation: its object, the word for its change, and the value that the change needs.
    operations: Vec<(Name, &'static str, String)>,
}

impl Changes {
    /// `None` if these words of states leave nothing out.
    pub fn of<'w>(history: &ObjectHistory, mut states: impl Iterator<Item = &'w str>) -> Option<Changes> {
        let kind = match history.model {
            Model::Set => "set",
            Model::Queue => "queue",
            _ => "value",
        };
        let is_abridged = states.any(|words| words.contains('…') || words.contains(" more,"));
        is_abridged.then(|| Changes {
            kind,
            initial: history.values.text(history.initial).to_owned(),
            operations: history.entries.iter().map(|entry| change(history, entry)).collect(),
        })
    }
}

fn change(history: &ObjectHistory, entry: &Entry) -> (Name, &'static str, String) {
    let (word, value) = match entry.action {
        Action::Write => ("write", history.values.text(entry.a)),
        Action::Cas => ("write", history.values.text(entry.b)),
        Action::Append => ("append", history.text_of(entry.a)),
        Action::Insert => ("insert", history.values.text(entry.a)),
        Action::Discard => ("discard", history.values.text(entry.a)),
        Action::Remove | Action::Take => ("take", ""),
        Action::Read | Action::Refused | Action::Contains | Action::Lacks | Action::Empty | Action::Elements => {
            ("", "")
        }
        Action::Acquire | Action::Release => ("", ""),
    };
    (entry.key, word, value.to_owned())
}
