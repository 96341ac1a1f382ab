//! A recorded run in the formats of other tools, made from its trace alone.
//!
//! | | for | shows |
//! |---|---|---|
//! | [`perfetto`] | ui.perfetto.dev, chrome://tracing | roles, messages, disks, operations and faults over time |
//! | [`shiviz`] | ShiViz | which of the last events can have caused which, by vector clocks |
//! | [`jepsen`] | Knossos, Elle, Jepsen's checkers, `kraftbed check` | the operations of clients, with their answers |
//! | [`porcupine`] | Porcupine | the same, with faults and leaders as annotations |
//!
//! No format holds the whole trace. The page of each one says what is left out.

pub(crate) mod jepsen;
pub(crate) mod perfetto;
pub(crate) mod porcupine;
pub(crate) mod processes;
pub(crate) mod shiviz;

use crate::trace::Event;
use crate::trace::core_log::LogLine;

/// A format of another tool.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Target {
    /// Trace events in JSON.
    Perfetto,
    /// A log with vector clocks.
    Shiviz,
    /// A history in EDN.
    Jepsen,
    /// A history as calls and returns in JSON.
    Porcupine,
}

impl Target {
    /// All of them.
    pub const ALL: [Target; 4] = [Target::Perfetto, Target::Shiviz, Target::Jepsen, Target::Porcupine];

    /// The name on the command line.
    pub fn name(self) -> &'static str {
        match self {
            Target::Perfetto => "perfetto",
            Target::Shiviz => "shiviz",
            Target::Jepsen => "jepsen",
            Target::Porcupine => "porcupine",
        }
    }

    /// The name of this format's file in a result's folder.
    pub fn file(self) -> &'static str {
        match self {
            Target::Perfetto => "perfetto.json",
            Target::Shiviz => "shiviz.log",
            Target::Jepsen => "history.edn",
            Target::Porcupine => "porcupine.json",
        }
    }

    /// A trace in this format.
    pub fn export(self, events: &[Event]) -> String {
        self.export_run(events, &[])
    }

    /// The same with the log lines of its cores.
    pub(crate) fn export_run(self, events: &[Event], log: &[LogLine]) -> String {
        match self {
            Target::Perfetto => perfetto::write(events, log),
            Target::Shiviz => shiviz::write(events),
            Target::Jepsen => jepsen::write(events),
            Target::Porcupine => porcupine::write(events),
        }
    }
}
