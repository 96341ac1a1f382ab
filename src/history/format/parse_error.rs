//! Errors in a file, with their place.

use std::fmt::{self, Write};

use crate::history::Model;
use crate::history::engine::Exhausted;
use crate::time::Instant;

/// A file that is no history, or not one that can be judged.
#[derive(Clone, Debug, PartialEq, Eq)]
#[non_exhaustive]
pub struct ParseError {
    /// From 1.
    pub line: usize,
    /// From 1, in characters.
    pub column: usize,
    pub wrong: ParseErrorKind,
}

/// The kinds of errors.
#[derive(Clone, Debug, PartialEq, Eq)]
#[non_exhaustive]
pub enum ParseErrorKind {
    /// Other text than the expected one.
    Expected {
        expected: &'static str,
        found: String,
    },
    /// Text that is not UTF-8.
    NotText,
    /// More forms within each other than [`DEPTH_MAX`](crate::history::format::edn::DEPTH_MAX).
    Nested,
    /// More than 4 GiB.
    TooLarge,
    /// There is nothing in it.
    Empty,
    /// No format looks like this.
    UnknownFormat {
        found: String,
    },
    /// An operation without this.
    Missing {
        what: &'static str,
    },
    UnknownOperation {
        name: String,
    },
    /// A version of our own format that is not known here.
    UnknownVersion {
        version: u64,
    },
    /// An operation that the model does not have.
    NotOfModel {
        name: String,
        model: Model,
    },
    /// Operations of different models, without a `--model` that chooses one.
    Mixed {
        name: String,
        other: String,
    },
    /// A process asks again before it was answered.
    AsksTwice {
        process: u32,
        line: usize,
    },
    /// An answer to nothing.
    NeverAsked {
        process: u32,
    },
    /// An answer to something else.
    OtherAnswer {
        asked: String,
        answered: String,
    },
    /// A return before its call.
    Backwards,
    /// A value of a log that was appended before.
    AppendedTwice {
        value: String,
    },
    /// Values of unknown outcome may stand below this offset in too many ways.
    TooManyHoles {
        end: u64,
    },
    /// The text "nil" where texts grow: it could not be told from nothing.
    TextNil,
    /// A part that may stand only once stands there again.
    Twice {
        what: String,
    },
    /// The answer has another value than the call.
    OtherValue {
        asked: String,
        answered: String,
        line: usize,
    },
    /// The initial value of registers is no value.
    Initial {
        text: String,
    },
    /// Another tool checks such histories.
    Elsewhere {
        what: &'static str,
        tool: &'static str,
    },
    /// The operations are of a workload that makes another promise than linearizability.
    OtherPromise {
        what: &'static str,
    },
    /// Times and lines say different orders.
    OutOfOrder {
        time: Instant,
        before: Instant,
        line: usize,
    },
    /// There is something in it, but no operation.
    NoOperation,
    /// Nothing is wrong, but something was passed over or may have been meant otherwise.
    Note {
        text: String,
    },
    /// Nothing is wrong, but messages name the values of this log in another way than the file: this number has this name.
    Renamed {
        value: u64,
        name: String,
    },
    /// The memory or the time was used up before the end of the file. No error was found until then.
    Exhausted(Exhausted),
}

/// An error, and its offset in the file in bytes.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Bad {
    /// Byte offset.
    pub at: usize,
    pub wrong: ParseErrorKind,
}

impl ParseError {
    /// The exhausted resource, if that is the only reason why the file was not read to its end.
    pub(crate) fn exhausted(&self) -> Option<Exhausted> {
        match self.wrong {
            ParseErrorKind::Exhausted(what) => Some(what),
            _ => None,
        }
    }
}

impl Bad {
    /// Something else was due there.
    pub fn expected(at: usize, expected: &'static str, found: impl Into<String>) -> Bad {
        Bad { at, wrong: ParseErrorKind::Expected { expected, found: found.into() } }
    }

    /// The error with its line and column.
    pub fn located(self, bytes: &[u8]) -> ParseError {
        let before = &bytes[..self.at.min(bytes.len())];
        let start = before.iter().rposition(|&byte| byte == b'\n').map_or(0, |at| at + 1);
        let column = before[start..].iter().filter(|&&byte| byte & 0xc0 != 0x80).count() + 1;
        ParseError { line: line_of(bytes, self.at), column, wrong: self.wrong }
    }
}

/// The line of a byte, from 1.
pub fn line_of(bytes: &[u8], at: usize) -> usize {
    newlines(&bytes[..at.min(bytes.len())]) + 1
}

/// How many bytes there are until a line ends, eight at a time.
pub fn line_length(bytes: &[u8]) -> usize {
    let (words, rest) = bytes.as_chunks::<8>();
    for (place, word) in words.iter().enumerate() {
        // A zero byte borrows from the next one, so only the first match is certain.
        let differs = u64::from_le_bytes(*word) ^ 0x0a0a_0a0a_0a0a_0a0a;
        let ends = differs.wrapping_sub(0x0101_0101_0101_0101) & !differs & 0x8080_8080_8080_8080;
        if ends != 0 {
            return place * 8 + ends.trailing_zeros() as usize / 8;
        }
    }
    let before = words.len() * 8;
    before + rest.iter().position(|&byte| byte == b'\n').unwrap_or(rest.len())
}

/// How many lines end in these bytes.
pub fn newlines(bytes: &[u8]) -> usize {
    bytes.iter().filter(|&&byte| byte == b'\n').count()
}

impl fmt::Display for ParseError {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(f, "{}:{}: {}", self.line, self.column, self.wrong)
    }
}

/// A text of a file in an error: one line, and no longer than it takes to find it.
struct Short<'t>(&'t str);

impl fmt::Display for Short<'_> {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write_line(self.0, LETTERS_MAX, f)
    }
}

fn write_line(text: &str, letters_max: usize, f: &mut fmt::Formatter<'_>) -> fmt::Result {
    for (count, letter) in text.chars().enumerate() {
        match letter {
            _ if count == letters_max => return f.write_str("…"),
            '\n' => f.write_str("\\n")?,
            '\t' => f.write_str("\\t")?,
            other => f.write_char(other)?,
        }
    }
    Ok(())
}

/// How many letters of a text an error shows.
const LETTERS_MAX: usize = 100;

/// How many letters a note has at most.
const NOTE_LETTERS_MAX: usize = 500;

impl std::error::Error for ParseError {}

impl fmt::Display for ParseErrorKind {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            ParseErrorKind::Expected { expected, found } => write!(f, "expected {expected}, found {}", Short(found)),
            ParseErrorKind::NotText => f.write_str("this is not UTF-8"),
            ParseErrorKind::Nested => {
                write!(f, "more than {} forms within each other", crate::history::format::edn::DEPTH_MAX)
            }
            ParseErrorKind::TooLarge => f.write_str("a history has at most 4 GiB"),
            ParseErrorKind::Empty => f.write_str("the file is empty; --input-format says that no operations are meant"),
            ParseErrorKind::UnknownFormat { found } => write!(
                f,
                "no known format looks like this: expected Jepsen's or Knossos' EDN, the same in JSON, lines of a Jepsen log, \
                 Porcupine's key-value maps, eight columns, or JSON lines; found {}",
                Short(found)
            ),
            ParseErrorKind::Missing { what } => write!(f, "an operation without {what}"),
            ParseErrorKind::UnknownOperation { name } => write!(f, "the operation {} is not known", Short(name)),
            ParseErrorKind::UnknownVersion { version } => write!(f, "version {version} of JSON lines is not known"),
            ParseErrorKind::NotOfModel { name, model } => write!(f, "{} is no operation of a {model}", Short(name)),
            ParseErrorKind::Mixed { name, other } => {
                write!(f, "{} and {other} are operations of different things: --model says which is meant", Short(name))
            }
            ParseErrorKind::AsksTwice { process, line } => {
                write!(f, "process {process} asks before it was answered what it asked in line {line}")
            }
            ParseErrorKind::NeverAsked { process } => write!(f, "process {process} is answered, and had asked nothing"),
            ParseErrorKind::OtherAnswer { asked, answered } => write!(f, "{answered} does not answer {asked}"),
            ParseErrorKind::Backwards => f.write_str("the operation returned before it was called"),
            ParseErrorKind::AppendedTwice { value } => write!(
                f,
                "value {value} is appended twice: it must be unique, or one offset could not be told from another"
            ),
            ParseErrorKind::TooManyHoles { end } => write!(
                f,
                "too many values of unknown outcome may stand below offset {end} to tell which the hash means"
            ),
            ParseErrorKind::Twice { what } => Short(what).fmt(f),
            ParseErrorKind::OtherValue { asked, answered, line } => {
                let (asked, answered) = (Short(asked), Short(answered));
                write!(f, "expected {asked}, as was asked in line {line}, or nil; found {answered}")
            }
            ParseErrorKind::Initial { text } => write!(
                f,
                "--initial: expected one value as the history would write it, such as 0, nil or \"a\"; found {}",
                Short(text)
            ),
            ParseErrorKind::Elsewhere { what, tool } => {
                write!(f, "these are {what}, which fit no model: {tool} checks them")
            }
            ParseErrorKind::OtherPromise { what } => {
                write!(f, "these are {what}, which fit no model: `kraftbed check` without --model checks their promise")
            }
            ParseErrorKind::OutOfOrder { time, before, line } => write!(
                f,
                "times and the order of lines contradict each other: this was at {time}, and line {line}, before it, at {before}; \
                 --order times or --order lines says which is right"
            ),
            ParseErrorKind::NoOperation => f.write_str(
                "no operation of a client is in this file: expected operations as `kraftbed help history-formats` shows them",
            ),
            ParseErrorKind::Note { text } => write_line(text, NOTE_LETTERS_MAX, f),
            ParseErrorKind::Renamed { value, name } => write!(
                f,
                "the values of this log are numbers, and messages name them in another way: {value} is {name}"
            ),
            ParseErrorKind::Exhausted(what) => write!(f, "{} exhausted here", what.name()),
            ParseErrorKind::TextNil => f.write_str("the text \"nil\" cannot be told from nothing"),
        }
    }
}
