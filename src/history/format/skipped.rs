//! Counts the parts of a file that were skipped, by kind and with the first place of each, so that the user sees them.

use crate::history::availability::Attempt;
use crate::history::format::meanings::Meanings;
use crate::history::format::nemesis::Nemesis;
use crate::history::format::origins::Origins;
use crate::history::format::parse_error::Bad;
use crate::history::format::unknown_fields::UnknownFields;
use crate::history::format::{ParseError, ParseErrorKind};

/// The skipped parts of a file, and notes about words with more than one possible meaning.
#[derive(Clone, Debug, Default)]
pub struct Skipped {
    parts: Vec<Part>,
    notes: Vec<Bad>,
    /// The first place of an unknown field, and the names of such fields.
    fields: Option<(usize, Vec<Box<[u8]>>)>,
    /// The fields that may change the verdict.
    pub(super) unknown_fields: UnknownFields,
    pub(super) nemesis: Nemesis,
    pub(super) meanings: Meanings,
    /// The stamp of the return of each [`Failed`](crate::history::objects::Failed) operation.
    pub(super) failed_returns: Vec<Option<u64>>,
    /// The operations on objects that have no entry with a return, if the history has times.
    pub(super) attempts: Vec<Attempt>,
    pub(super) origins: Origins,
}

#[derive(Clone, Debug)]
struct Part {
    at: usize,
    count: u64,
    what: SkippedKind,
    name: Box<[u8]>,
}

/// The kinds of skipped parts.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum SkippedKind {
    /// Lines of a log that hold no operation.
    Line,
    /// Fields of operations, by name.
    Key,
    /// Times in a form that is not known.
    Time,
    /// Entries of a map that has the operations in another entry.
    Entry,
    /// Events of a process that is no client, by its name.
    Event,
}

impl Skipped {
    /// One more of these.
    pub fn add(&mut self, at: usize, what: SkippedKind, name: &[u8]) {
        if what == SkippedKind::Key {
            let (_, names) = self.fields.get_or_insert_with(|| (at, Vec::new()));
            if names.len() <= PARTS_MAX && names.iter().all(|known| **known != *name) {
                names.push(name.into());
            }
            return;
        }
        let is_same = |part: &Part| part.what == what && *part.name == *name;
        match self.parts.iter().position(is_same) {
            Some(place) => self.parts[place].count += 1,
            None if self.parts.len() < PARTS_MAX => {
                self.parts.push(Part { at, count: 1, what, name: name.into() });
            }
            None => self.parts[PARTS_MAX - 1].count += 1,
        }
    }

    /// Notes the chosen meaning of a word that has another possible one.
    pub fn note(&mut self, at: usize, text: String) {
        self.notes.push(Bad { at, wrong: ParseErrorKind::Note { text } });
    }

    /// The same for a note that many lines may cause.
    pub(super) fn note_once(&mut self, at: usize, text: String) {
        let wrong = ParseErrorKind::Note { text };
        if self.notes.len() < PARTS_MAX && self.notes.iter().all(|note| note.wrong != wrong) {
            self.notes.push(Bad { at, wrong });
        }
    }

    /// Whether nothing was passed over.
    pub fn is_empty(&self) -> bool {
        self.parts.is_empty() && self.fields.is_none()
    }

    /// All of it in words, with line and column.
    pub fn notes(self, bytes: &[u8]) -> Vec<ParseError> {
        let of_part = |part: Part| Bad { at: part.at, wrong: ParseErrorKind::Note { text: part.words() } };
        let mut notes = self.notes;
        let of_fields =
            |(at, names): (usize, Vec<_>)| Bad { at, wrong: ParseErrorKind::Note { text: ignored(&names) } };
        notes.extend(self.fields.map(of_fields).into_iter().chain(self.parts.into_iter().map(of_part)));
        notes.into_iter().map(|note| note.located(bytes)).collect()
    }
}

impl Part {
    fn words(&self) -> String {
        let name = String::from_utf8_lossy(&self.name);
        let counted = |one: &str, many: &str| match self.count {
            1 => format!("1 {one}"),
            count => format!("{count} {many}"),
        };
        let what = match self.what {
            SkippedKind::Line => counted("line without an operation", "lines without an operation"),
            SkippedKind::Key => unreachable!("invariant: fields have their own list"),
            SkippedKind::Time => {
                counted("time that is no number and no date", "times that are no numbers and no dates")
            }
            SkippedKind::Entry => format!("{} beside the operations", counted("entry", "entries")),
            SkippedKind::Event => format!("{} of {name}, which is no client", counted("event", "events")),
        };
        format!("passed over {what}{}", if self.count == 1 { "" } else { "; the first is here" })
    }
}

/// `ignored the fields zone, term`.
fn ignored(names: &[Box<[u8]>]) -> String {
    let shown = Vec::from_iter(names.iter().take(PARTS_MAX).map(|name| String::from_utf8_lossy(name))).join(", ");
    let more = if names.len() > PARTS_MAX { ", and others" } else { "" };
    format!("ignored the field{} {shown}{more}", if names.len() == 1 { "" } else { "s" })
}

/// The number of fields that are named, and of kinds that are counted apart. Further kinds count as the last one.
const PARTS_MAX: usize = 16;
