//! A moment between two file operations of a node, for which a `kill` or a `crash` waits: `"during": "rename"`.
//!
//! [`Action`] and [`Moment`] are released and get no further variant. A table beside the plan would not do either: `shrink`
//! moves actions, and a run returns its faults as bare actions. So such a step is an `Action::Timed` around a `OneOf`, which no
//! scenario can express. Its first alternative is the kill or the crash, and its second one holds the moment as a name. Only
//! [`FileMoment::delay`] and [`FileMoment::of`] know this form.

use std::time::Duration;

use crate::scenario::error::ScenarioError;
use crate::scenario::json::{Shape, Value};
use crate::scenario::keys::{self, word_for};
use crate::scenario::plan::{Action, Moment, Target};
use crate::scenario::reader::{Node, Reader};

/// The moment before or after a certain file operation.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(crate) struct FileMoment {
    pub side: Side,
    pub operation: Operation,
    /// The end of the file's name, of either one for a rename; empty for any file.
    pub file: String,
    /// Which of the operations that fit, from 1.
    pub nth: u64,
}

/// Whether the operation that a moment names is the first that is not carried out, or the last that is.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum Side {
    Before,
    After,
}

/// A kind of file operation, or several kinds.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum Operation {
    /// The first write to a file.
    Create,
    Write,
    /// A change of a file's length without a write.
    Truncate,
    Rename,
    Remove,
    Sync,
    /// A create, a rename or a removal.
    Name,
    Any,
    /// Any operation of this task.
    Of(Task),
}

/// A series of file operations about a snapshot.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum Task {
    /// The node writes a snapshot of its own, and names it.
    Snapshot,
    /// It writes the chunks of its leader's snapshot.
    Download,
    /// It names that snapshot, and replaces its log.
    Install,
    /// It removes segments and snapshots that a newer snapshot covers.
    Cleaning,
}

impl FileMoment {
    /// Reads the value of `during`; `None` if it is a word for a [`Moment`].
    pub(super) fn read<'a>(reader: &Reader<'a>, node: &Node<'a>) -> Result<Option<FileMoment>, ScenarioError> {
        if !matches!(node.value.shape, Shape::Object(_)) {
            let moments = keys::MOMENTS.iter().map(|&(word, _)| (word, None));
            let others = OPERATIONS.iter().filter(|(_, operation)| *operation != Operation::Sync);
            let words: Vec<_> = moments.chain(others.map(|&(word, operation)| (word, Some(operation)))).collect();
            let moment = |operation| match operation {
                Operation::Of(task) => task.moment(|least, most| reader.draws.between(&node.path, least, most)),
                _ => FileMoment::new(Side::Before, operation, 1),
            };
            return Ok(reader.word(node, &words)?.map(moment));
        }
        let object = reader.object(node, &["before", "after", "file", "nth"])?;
        let (side, operation) = match (object.get("before"), object.get("after")) {
            (Some(operation), None) => (Side::Before, operation),
            (None, Some(operation)) => (Side::After, operation),
            _ => return Err(reader.refuse(node, "no single moment", r#"exactly one of "before" or "after""#)),
        };
        let file = object.get("file").map(|node| reader.text(&node)).transpose()?.unwrap_or_default().to_owned();
        let nth = object.get("nth").map_or(Ok(1), |node| reader.number(&node, 1, NTH_MAX))?;
        Ok(Some(FileMoment { side, operation: reader.word(&operation, OPERATIONS)?, file, nth }))
    }

    /// A moment in any file.
    pub fn new(side: Side, operation: Operation, nth: u64) -> FileMoment {
        FileMoment { side, operation, file: String::new(), nth }
    }

    /// The kill or the crash in the inner action of an `Action::Timed`, and the moment for which it waits. `None` if it
    /// waits for no file operation.
    pub fn of(timed: &Action) -> Option<(&Action, FileMoment)> {
        let Action::OneOf(parts) = timed else { return None };
        let [action, Action::Restart(Target::Name(text))] = parts.as_slice() else { return None };
        let [side, operation, nth, file] = text.splitn(4, ' ').collect::<Vec<_>>()[..] else { return None };
        let (_, side) = *SIDES.iter().find(|(word, _)| *word == side)?;
        let (_, operation) = *OPERATIONS.iter().find(|(word, _)| *word == operation)?;
        Some((action, FileMoment { side, operation, file: file.to_owned(), nth: nth.parse().ok()? }))
    }

    /// A kill or a crash that waits for this moment. The node starts again after `lasting`.
    pub fn delay(&self, action: Action, lasting: Option<Duration>) -> Action {
        let text = format!("{} {} {} {}", word_for(SIDES, &self.side), self.operation.name(), self.nth, self.file);
        let action = Box::new(Action::OneOf(vec![action, Action::Restart(Target::Name(text))]));
        Action::Timed { action, during: Some(Moment::Sync), lasting }
    }

    /// The value of `during`, in the fewest words.
    pub(super) fn to_value(&self) -> Value {
        let operation = Value::text(self.operation.name());
        let has_word = !matches!(self.operation, Operation::Sync | Operation::Of(_));
        if has_word && *self == FileMoment::new(Side::Before, self.operation, 1) {
            return operation;
        }
        let file = (!self.file.is_empty()).then(|| ("file", Value::text(&*self.file)));
        let nth = (self.nth > 1).then(|| ("nth", Value::number(self.nth)));
        Value::object([(word_for(SIDES, &self.side), operation)].into_iter().chain(file).chain(nth))
    }
}

impl Operation {
    /// The word in a scenario.
    pub fn name(self) -> &'static str {
        word_for(OPERATIONS, &self)
    }

    /// Whether an operation of this single kind and of this task is meant.
    pub fn includes(self, kind: Operation, task: Option<Task>) -> bool {
        match self {
            Operation::Of(meant) => task == Some(meant),
            Operation::Any => true,
            Operation::Name => matches!(kind, Operation::Create | Operation::Rename | Operation::Remove),
            _ => self == kind,
        }
    }
}

impl Task {
    /// A moment after one of the task's operations. `draw` gives a number between two others, both included.
    pub fn moment(self, draw: impl FnOnce(u64, u64) -> u64) -> FileMoment {
        // About as many as the task has. A higher number would be met only by the next such task, and installs are rare.
        let operations = match self {
            Task::Download => 2,
            Task::Snapshot | Task::Cleaning => 12,
            Task::Install => 20,
        };
        FileMoment::new(Side::After, Operation::Of(self), draw(1, operations))
    }
}

const SIDES: &[(&str, Side)] = &[("before", Side::Before), ("after", Side::After)];

const OPERATIONS: &[(&str, Operation)] = &[
    ("create", Operation::Create),
    ("write", Operation::Write),
    ("truncate", Operation::Truncate),
    ("rename", Operation::Rename),
    ("remove", Operation::Remove),
    ("sync", Operation::Sync),
    ("name", Operation::Name),
    ("any", Operation::Any),
    ("snapshot", Operation::Of(Task::Snapshot)),
    ("download", Operation::Of(Task::Download)),
    ("install", Operation::Of(Task::Install)),
    ("cleaning", Operation::Of(Task::Cleaning)),
];

const NTH_MAX: u64 = 1_000_000;
