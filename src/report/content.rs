//! The content of a page: the finding, the events and operations, and their explanations.
//!
//! `result` collects it for a run, and `history_page` for a history. `html` turns it into the page.

use serde::Serialize;

use crate::history::explain::steps::Steps;
use crate::history::format::nemesis;
use crate::history::objects::{Clock, ObjectHistory};
use crate::ids::Offset;
use crate::report::availability::measured::Measured;
use crate::report::chances::Chances;
use crate::report::changes::Changes;
use crate::report::listing::Keys;
use crate::report::plots::Plots;
use crate::report::story::brokers::Focus;
use crate::report::story::mentions::Mentions;
use crate::report::story::waits::Waiter;
use crate::report::{Finding, Operation};
use crate::trace::Event;
use crate::trace::core_log::LogLine;
use crate::trace::states::NodeStates;

/// The content of a page.
pub struct Report<'a> {
    /// The title: `restarts_as_leader, seed 1`.
    pub title: String,
    pub finding: Finding,
    /// Further facts, as pairs of name and value.
    pub facts: Vec<(String, String)>,
    /// The unit of times.
    pub clock: Clock,
    /// Everything that happened; empty for a history that was recorded elsewhere.
    pub events: &'a [Event],
    /// The operations of clients, with their answers.
    pub operations: Vec<Operation>,
    /// The log lines of the run's cores.
    pub(crate) log: &'a [LogLine],
    pub(crate) states: &'a NodeStates,
    pub(crate) contested: Option<Offset>,
    pub(crate) focus: Option<Focus>,
    pub(crate) waits: Vec<Waiter>,
    /// The times in the file of a history, by [`Operation::places`].
    pub(crate) stamps: &'a [u64],
    /// The lines of a history's file in which each operation is invoked and completed; 0 is none.
    pub(crate) lines: Vec<(u32, u32)>,
    /// The faults of a history without events.
    pub(crate) faults: &'a [nemesis::Fault],
    /// The sentences below the heading, each with the event to look at where there is one.
    pub(crate) leads: Vec<(String, Option<usize>)>,
    /// The meaning of the names in the story.
    pub(crate) names: Option<String>,
    /// The log lines beside the story: the index of each in `log`, and its short text.
    pub(crate) logged: Vec<(usize, String)>,
    /// The kind, the events and log lines, and the name of each subject of the violation.
    pub(crate) subjects: Vec<(&'static str, Mentions, String)>,
    pub(crate) keys: KeyMarks,
    /// The cycle of the finding, and of each further conflict. A conflict of another kind has an empty one.
    pub(crate) cycles: Vec<Vec<CycleLink>>,
    /// The operations in the longest valid order, each with the state after it.
    pub(crate) order: Vec<(usize, String)>,
    /// The wrong answers at which the orders of keys end: the operation, the state before it, and a sentence.
    pub(crate) stops: Vec<(usize, String, String)>,
    /// `None` unless the words of some states are abridged.
    pub(crate) changes: Option<Changes>,
    /// The answers that the words of their operations abridge.
    pub(crate) answers: Vec<(usize, String)>,
    /// Whether the violation of a run is its conflict. The event of the violation may then come long after the wrong answer.
    pub(crate) is_about_conflict: bool,
    /// `None` for an older result, and for a history without times.
    pub(crate) availability: Option<Measured>,
    pub(crate) plots: Option<Plots>,
    pub(crate) chances: Option<Chances<'a>>,
}

/// The keys of a history. The numbers are those of the page's operations.
#[derive(Default, Serialize)]
pub(crate) struct KeyMarks {
    /// The conflicts beside that of the finding: a sentence, and its operations.
    pub further: Vec<(String, Vec<usize>)>,
    /// The operations of the violated keys.
    pub violated: Vec<usize>,
    pub undecided: Vec<usize>,
    pub all: Keys,
}

/// A transaction in a cycle, and the reason why it precedes the next.
#[derive(Serialize)]
pub(crate) struct CycleLink {
    /// Its number among the page's operations.
    pub operation: usize,
    pub name: String,
    /// The kind of dependency, such as `wr`.
    pub label: &'static str,
    pub sentence: String,
}

impl Default for Report<'_> {
    /// An empty page, whose times are nanoseconds.
    fn default() -> Self {
        Report {
            title: String::new(),
            finding: Finding::default(),
            facts: Vec::new(),
            clock: Clock::Nanoseconds,
            events: &[],
            operations: Vec::new(),
            log: &[],
            states: NodeStates::NONE,
            contested: None,
            focus: None,
            waits: Vec::new(),
            stamps: &[],
            lines: Vec::new(),
            faults: &[],
            leads: Vec::new(),
            names: None,
            logged: Vec::new(),
            subjects: Vec::new(),
            keys: KeyMarks::default(),
            cycles: Vec::new(),
            order: Vec::new(),
            stops: Vec::new(),
            changes: None,
            answers: Vec::new(),
            is_about_conflict: false,
            availability: None,
            plots: None,
            chances: None,
        }
    }
}

impl Report<'_> {
    /// Adds the orders of the history.
    pub(crate) fn with_steps(self, mut steps: Steps) -> Self {
        let stops = steps.stops.drain(..).map(|stop| (stop.operation, stop.state, stop.sentence)).collect();
        Report { stops, order: steps.into_order(), ..self }
    }

    /// Lets a reader expand the long states of the orders. The page must have all operations of this history, if there is one.
    pub(crate) fn with_changes(self, history: Option<&ObjectHistory>) -> Self {
        let of_stops = self.stops.iter().map(|(_, state, _)| state.as_str());
        let states = self.order.iter().map(|(_, state)| state.as_str()).chain(of_stops);
        let changes = history.and_then(|history| Changes::of(history, states));
        Report { changes, ..self }
    }
}
