//! A hint for histories whose registers may have held a value at first.
//!
//! `check` accuses a correct system if its registers did not begin with nil, and `--initial` does not say so.

use crate::history::format::{Format, Hints, NilRead, ParseError, ParseErrorKind, Subject, is_value};
use crate::history::name::NIL;
use crate::history::objects::{Action, Entry, OPEN};
use crate::history_files::check::{Checked, Verdict};
use crate::text::plain;

/// The hint, if the only conflict is a value that was seen before anything was written for certain.
pub fn hint(subject: &Subject, checked: &Checked, hints: &Hints) -> Option<ParseError> {
    let (Verdict::NotLinearizable { core, .. }, None) = (&checked.verdict, &hints.initial) else { return None };
    checked.details.as_ref().filter(|details| details.kind == "unexplained_answer")?;
    let dialect = checked.dialect.as_ref()?;
    // kraftbed's own histories begin with nil. They are in the log as well, or were exported: the first line of an export says that
    // reads of nil are observations.
    let observes = dialect.nil_read == NilRead::Observes && hints.nil_read.is_none();
    let history = subject.objects.as_ref().filter(|_| subject.log.is_empty())?;
    // The same holds for a history with deletes, which no export has.
    let has_deletes = history.entries.iter().any(|entry| entry.action == Action::Write && entry.a == NIL);
    if checked.format == Some(Format::Edn) && observes && !has_deletes {
        return None;
    }
    let mut entries = core.iter().filter_map(|of| history.entries.get(of.index?));
    let seen = entries.find(|entry| matches!(entry.action, Action::Read | Action::Cas) && entry.ret != OPEN)?;
    let is_change = |entry: &Entry| matches!(entry.action, Action::Write | Action::Append | Action::Cas);
    let is_before = |entry: &Entry| entry.key == seen.key && entry.ret < seen.call && is_change(entry);
    if seen.a == NIL || history.entries.iter().any(is_before) {
        return None;
    }
    let value = history.values.text(seen.a);
    // The flag takes a text of several words in quotes only.
    let one = if is_value(value) { value.to_owned() } else { format!("{value:?}") };
    let text = format!("if registers held {one} at first, --initial {} says so", plain::word(&one));
    Some(ParseError { line: 1, column: 1, wrong: ParseErrorKind::Note { text } })
}
