//! The operations of a file as it has them, before a promise gives them a meaning.
//!
//! **Invariants**: operations stand in the order of their invocations. All invocations and completions have distinct numbers of
//! events, so one operation precedes another if its completion has a lower number than the other's invocation.

use crate::history::format::names::{Form, NOTHING, Values};
use crate::history::format::nemesis::Fault;
use crate::history::format::unknown_fields::UnknownField;
use crate::history::format::{Format, ParseError, ParseErrorKind};
use crate::history::name::Name;
use crate::history::objects::Clock;
use crate::history::topics::Ending;
use crate::history::topics::recorded::Moment;
use crate::time::Instant;

/// A history of any workload.
#[derive(Debug)]
pub(crate) struct Recorded {
    pub operations: Vec<RecordedOperation>,
    /// The number of invocations and completions.
    pub events: usize,
    /// All values, and the names of operations and fields. Maps are kept as [`Form::Map`].
    pub values: Values,
    pub format: Format,
    pub clock: Clock,
    pub faults: Vec<Fault>,
    pub notes: Vec<ParseError>,
    /// The fields that the reader has not kept, and that may change the verdict.
    pub unknown_fields: Vec<UnknownField>,
}

/// An invocation with its completion.
#[derive(Debug)]
pub(crate) struct RecordedOperation {
    pub process: u32,
    /// The operation's name, without the colon of a keyword.
    pub f: Name,
    pub outcome: Ending,
    pub asked: Told,
    /// `None` if the file has no completion. A line of `jsonl` has all its fields in both.
    pub answered: Option<Told>,
    pub invoked: Moment,
    pub completed: Option<Moment>,
    /// Whether the test has marked it as `:final?`.
    pub is_final: bool,
}

/// The content of an invocation or a completion.
#[derive(Clone, Debug)]
pub(crate) struct Told {
    pub value: Form,
    /// The other fields by name. They are kept only for a model of the user.
    pub fields: Vec<(Name, Form)>,
}

impl Recorded {
    /// A moment on the clock of the file.
    pub fn stamp(&self, moment: Moment) -> u64 {
        moment.time.filter(|_| self.clock == Clock::Nanoseconds).unwrap_or(moment.line.into())
    }

    /// The name of an operation.
    pub fn f(&self, operation: &RecordedOperation) -> &str {
        self.values.names.text(operation.f)
    }

    /// The operations of these names, each with its index.
    pub fn named<'a>(&'a self, names: &'a [&str]) -> impl Iterator<Item = (usize, &'a RecordedOperation)> {
        self.operations.iter().enumerate().filter(|(_, operation)| names.contains(&self.f(operation)))
    }

    /// Refuses the first operation that has none of these names.
    pub fn expect_only(&self, names: &[&str], expected: &'static str) -> Result<(), ParseError> {
        let other = self.operations.iter().find(|operation| !names.contains(&self.f(operation)));
        other.map_or(Ok(()), |other| Err(wrong_at(other.invoked, expected, self.f(other))))
    }

    /// An error about the value of an operation.
    pub fn wrong_value(&self, operation: &RecordedOperation, expected: &'static str) -> ParseError {
        wrong_at(operation.end().unwrap_or(operation.invoked), expected, &self.values.spelled(operation.value()))
    }

    /// A value as a whole number.
    pub fn integer(&self, form: Form) -> Option<i64> {
        let Form::One(name) = form else { return None };
        self.values.names.text(name).parse().ok()
    }

    /// The value of an operation for people, and its other fields.
    pub fn words(&self, operation: &RecordedOperation) -> String {
        let (asked, value) = (operation.asked.value, operation.value());
        let (argument, result) = (self.values.spelled(asked), self.values.spelled(value));
        // A transaction's completion repeats its invocation, with the results filled in.
        let is_repeated =
            asked == NOTHING || argument == result || matches!(self.values.forms(asked), [Form::Row(..), ..]);
        let mut words = match value {
            NOTHING if asked == NOTHING => Vec::new(),
            _ if is_repeated => vec![result],
            _ => vec![argument, "⇒".to_owned(), result],
        };
        let fields = &operation.answered.as_ref().unwrap_or(&operation.asked).fields;
        let shown = fields
            .iter()
            .map(|(name, form)| (self.values.names.text(*name), form))
            .filter(|(name, _)| *name != "index");
        words.extend(shown.map(|(name, form)| format!("{name}={}", self.values.spelled(*form))));
        words.join(" ")
    }

    /// When an operation has ended, or else begun: `at 0.004s` or `in line 7`.
    pub fn when(&self, operation: &RecordedOperation) -> String {
        let stamp = self.stamp(operation.completed.unwrap_or(operation.invoked));
        match self.clock {
            Clock::Nanoseconds => format!("at {}", Instant(stamp)),
            Clock::Lines | Clock::Events => format!("in line {stamp}"),
        }
    }
}

impl RecordedOperation {
    /// The value of the completion if the operation has succeeded, and else that of the invocation.
    pub fn value(&self) -> Form {
        self.answered.as_ref().filter(|_| self.outcome == Ending::Ok).unwrap_or(&self.asked).value
    }

    /// The argument of a write. Some testers record it only in the completion.
    pub fn argument(&self) -> Form {
        let in_completion = self.answered.as_ref().filter(|_| self.asked.value == NOTHING);
        in_completion.unwrap_or(&self.asked).value
    }

    /// The completion, if the operation has succeeded.
    pub fn end(&self) -> Option<Moment> {
        self.completed.filter(|_| self.outcome == Ending::Ok)
    }

    /// Whether it had succeeded before the other was invoked.
    pub fn precedes(&self, other: &RecordedOperation) -> bool {
        self.end().is_some_and(|end| end.event < other.invoked.event)
    }

    /// Whether it may have taken effect before the other has returned.
    pub fn may_affect(&self, other: &RecordedOperation) -> bool {
        self.outcome != Ending::Failed && !other.precedes(self)
    }
}

fn wrong_at(moment: Moment, expected: &'static str, found: &str) -> ParseError {
    let found = format!("`{}`", String::from_iter(found.chars().take(FOUND_CHARACTERS_MAX)));
    ParseError { line: moment.line as usize, column: 1, wrong: ParseErrorKind::Expected { expected, found } }
}

const FOUND_CHARACTERS_MAX: usize = 40;
