//! All that the readers of events collect from a file.

use crate::history::Operation;
use crate::history::format::event::{Event, LogEvent};
use crate::history::format::names::{Form, Values};
use crate::history::format::origins::FileLines;
use crate::history::format::skipped::Skipped;
use crate::history::format::times::Times;
use crate::history::objects::{Entry, Names};

/// The events of a file.
#[derive(Clone, Debug, Default)]
pub struct Recording {
    /// In their order.
    pub events: Vec<Event>,
    pub values: Values,
    /// The values that failed compare-and-sets found, by the place of the event.
    pub found: Vec<(u32, Form)>,
    /// Events of a log; appends without a key are among the others as well, until it is known what they are.
    pub logs: Vec<LogEvent>,
    /// Whether anything can only be done to a log.
    pub has_log: bool,
    /// Whether the file says that it was exported from a run.
    pub is_ours: bool,
    /// Whether the nemesis did anything: that is a history, even if no client did.
    pub has_nemesis: bool,
    /// Clients that have names, which stand for numbers from the last one down.
    pub clients: Names,
    /// How times are written.
    pub times: Times,
    /// Whether events were put into the order of their times.
    pub is_sorted: bool,
    /// The parts of the file that were skipped.
    pub passed: Skipped,
}

impl Recording {
    /// Bytes that the events need, with the operations that they become.
    pub fn kept_bytes(&self) -> usize {
        let event = size_of::<Event>() + size_of::<Entry>() + size_of::<u64>() + size_of::<FileLines>();
        let log_event = size_of::<LogEvent>() + size_of::<Operation>();
        let names = if self.clients.len() > 1 { self.clients.kept_bytes() } else { 0 };
        let texts = self.values.kept_bytes() + names + self.passed.nemesis.kept_bytes();
        self.events.len() * event + self.logs.len() * log_event + texts
    }
}
