//! Counts the parts of a file that were skipped, by kind and with the first place of each, so that the user sees them.

use crate::history::format::nemesis::Nemesis;
use crate::history::format::parse_error::Bad;
use crate::history::format::{ParseError, ParseErrorKind};

/// The skipped parts of a file, and notes about words with more than one possible meaning.
#[derive(Clone, Debug, Default)]
pub struct Skipped {
    parts: Vec<Part>,
    notes: Vec<Bad>,
    pub(super) nemesis: Nemesis,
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
    /// Keys of operations, by name.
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
        self.parts.is_empty()
    }

    /// All of it in words, with line and column.
    pub fn notes(self, bytes: &[u8]) -> Vec<ParseError> {
        let of_part = |part: Part| Bad { at: part.at, wrong: ParseErrorKind::Note { text: part.words() } };
        let mut notes = self.notes;
        notes.extend(self.parts.into_iter().map(of_part));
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
            SkippedKind::Key => format!("the key {name} of {}", counted("operation", "operations")),
            SkippedKind::Time => {
                counted("time that is no number and no date", "times that are no numbers and no dates")
            }
            SkippedKind::Entry => format!("{} beside the operations", counted("entry", "entries")),
            SkippedKind::Event => format!("{} of {name}, which is no client", counted("event", "events")),
        };
        format!("passed over {what}{}", if self.count == 1 { "" } else { "; the first is here" })
    }
}

/// The number of kinds that are counted apart; further kinds count as the last one.
const PARTS_MAX: usize = 16;
