//! The moment for which a `kill` or a `crash` waits: `"during": "sync"`, `"during": "rename"`.

use std::time::Duration;

use crate::scenario::error::ScenarioError;
use crate::scenario::json::{Shape, Value};
use crate::scenario::keys::word_for;
use crate::scenario::reader::{DAY, Node, Reader};
use crate::scenario::text::show_duration;

/// A moment in the work of a node, at which it can be most harmful to end its process.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Moment {
    /// The next sync.
    Sync,
    /// The first repair of a recovery. The node then starts again by itself.
    Recovery,
    File(FileMoment),
}

/// The moment before or after a certain file operation.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct FileMoment {
    pub side: Side,
    pub operation: Operation,
    /// The end of the file's name, of either one for a rename; empty for any file.
    pub file: String,
    /// Which of the operations that fit, from 1.
    pub nth: u64,
    /// The time after which the node is stopped without that operation, which a core may never carry out.
    pub at_most: Option<Duration>,
}

/// Whether the operation that a moment names is the first that is not carried out, or the last that is.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Side {
    Before,
    After,
}

/// A kind of file operation, or several kinds.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Operation {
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
pub enum Task {
    /// The node writes a snapshot of its own, and names it.
    Snapshot,
    /// It writes the chunks of its leader's snapshot.
    Download,
    /// It names that snapshot, and replaces its log.
    Install,
    /// It removes segments and snapshots that a newer snapshot covers.
    Cleaning,
}

impl Moment {
    /// Reads the value of `during`.
    pub(in crate::scenario) fn read<'a>(reader: &Reader<'a>, node: &Node<'a>) -> Result<Moment, ScenarioError> {
        if matches!(node.value.shape, Shape::Object(_)) {
            return FileMoment::read(reader, node).map(Moment::File);
        }
        let of_files = OPERATIONS.iter().filter(|(_, operation)| *operation != Operation::Sync);
        let words = [(SYNC, Some(Operation::Sync)), (RECOVERY, None)].into_iter();
        let words: Vec<_> = words.chain(of_files.map(|&(word, operation)| (word, Some(operation)))).collect();
        Ok(match reader.word(node, &words)? {
            None => Moment::Recovery,
            Some(Operation::Sync) => Moment::Sync,
            Some(Operation::Of(task)) => {
                Moment::File(task.moment(|least, most| reader.draws.between(&node.path, least, most)))
            }
            Some(operation) => Moment::File(FileMoment::new(Side::Before, operation, 1)),
        })
    }

    /// The value of `during`.
    pub(in crate::scenario) fn to_value(&self) -> Value {
        match self {
            Moment::Sync => Value::text(SYNC),
            Moment::Recovery => Value::text(RECOVERY),
            Moment::File(moment) => moment.to_value(),
        }
    }
}

impl FileMoment {
    /// A moment in any file.
    pub fn new(side: Side, operation: Operation, nth: u64) -> FileMoment {
        FileMoment { side, operation, file: String::new(), nth, at_most: None }
    }

    fn read<'a>(reader: &Reader<'a>, node: &Node<'a>) -> Result<FileMoment, ScenarioError> {
        let object = reader.object(node, &["before", "after", "file", "nth", "at_most"])?;
        let (side, operation) = match (object.get("before"), object.get("after")) {
            (Some(operation), None) => (Side::Before, operation),
            (None, Some(operation)) => (Side::After, operation),
            _ => return Err(reader.refuse(node, "no single moment", r#"exactly one of "before" or "after""#)),
        };
        let file = object.get("file").map(|node| reader.text(&node)).transpose()?.unwrap_or_default().to_owned();
        let nth = object.get("nth").map_or(Ok(1), |node| reader.number(&node, 1, NTH_MAX))?;
        let at_most = object.get("at_most").map(|node| reader.duration(&node, 1, DAY)).transpose()?;
        Ok(FileMoment { side, operation: reader.word(&operation, OPERATIONS)?, file, nth, at_most })
    }

    /// The moment in the fewest words.
    fn to_value(&self) -> Value {
        let operation = Value::text(self.operation.name());
        let has_word = !matches!(self.operation, Operation::Sync | Operation::Of(_));
        if has_word && *self == FileMoment::new(Side::Before, self.operation, 1) {
            return operation;
        }
        let file = (!self.file.is_empty()).then(|| ("file", Value::text(&*self.file)));
        let nth = (self.nth > 1).then(|| ("nth", Value::number(self.nth)));
        let at_most = self.at_most.map(|at_most| ("at_most", Value::text(show_duration(at_most))));
        Value::object([(word_for(SIDES, &self.side), operation)].into_iter().chain(file).chain(nth).chain(at_most))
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

const SYNC: &str = "sync";
const RECOVERY: &str = "recovery";

pub(crate) const SIDES: &[(&str, Side)] = &[("before", Side::Before), ("after", Side::After)];

pub(crate) const OPERATIONS: &[(&str, Operation)] = &[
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
