//! Errors that may mean that a key had no value, such as Maelstrom's `:key-does-not-exist`.
//!
//! Such an error counts like a read of nil. With `--nil-read observes` it proves that the key had no value. Otherwise it proves
//! nothing, and a note says so where it may hide a lost write.

use crate::history::format::names::{Form, Values};
use crate::history::format::nil_reads::Written;
use crate::history::format::pair::{Event, Kind, OperationKind};
use crate::history::format::refusals;
use crate::history::name::Name;
use crate::history::objects::Entry;

/// Whether the word of an error is one of these.
pub(super) fn is_error(word: &str) -> bool {
    let letters = String::from_iter(word.chars().filter(char::is_ascii_alphanumeric)).to_ascii_lowercase();
    ERRORS.contains(&letters.as_str())
}

/// The error of a failed read or compare-and-set, if it is one of these.
pub(super) fn error_of<'v>(event: &Event, values: &'v Values) -> Option<&'v str> {
    let looks = matches!(event.deed, OperationKind::Read | OperationKind::Get | OperationKind::Cas);
    let (Form::One(name), Kind::Fail, true) = (event.value, event.kind, looks) else { return None };
    refusals::word_of_reason(values.names.text(name)).filter(|word| is_error(word))
}

/// The note with its place, if such an operation began after a write to its key was acknowledged. `failed` has the key and the call
/// of each, and the index of its error among the events.
pub(super) fn note(
    entries: &[Entry],
    failed: &[((Name, u32), u32)],
    events: &[Event],
    values: &Values,
) -> Option<(usize, String)> {
    let written = (!failed.is_empty()).then(|| Written::of(entries))??;
    let mut late = failed.iter().filter(|(call, _)| written.is_before(*call));
    let first = &events[late.next()?.1 as usize];
    let more = match late.count() {
        0 => String::new(),
        count => format!(", and so did {count} more"),
    };
    let text = format!(
        "an operation failed with {} after a write to its key was acknowledged{more}; if this error means that the key had no \
         value, --nil-read observes says so",
        error_of(first, values)?
    );
    Some((first.at as usize, text))
}

/// The errors of Maelstrom, by name and by code, and of etcd, ZooKeeper, Consul and other stores, without case and punctuation.
const ERRORS: [&str; 8] =
    ["keydoesnotexist", "20", "keynotfound", "notfound", "nosuchkey", "nonode", "doesnotexist", "missingkey"];
