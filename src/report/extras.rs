//! The parts of a page for which the released [`Report`](crate::report::Report) has no fields.

use serde::Serialize;

use crate::history::explain::steps::Steps;
use crate::history::format::nemesis;
use crate::ids::Offset;
use crate::report::availability::measured::Measured;
use crate::report::listing::Keys;
use crate::report::plots::Plots;
use crate::report::story::brokers::Focus;
use crate::report::story::mentions::Mentions;
use crate::report::story::waits::Waiter;
use crate::trace::core_log::LogLine;
use crate::trace::states::NodeStates;

pub(crate) struct Extras<'a> {
    /// The log lines of the run's cores.
    pub log: &'a [LogLine],
    pub states: &'a NodeStates,
    pub contested: Option<Offset>,
    pub focus: Option<Focus>,
    pub waits: Vec<Waiter>,
    /// The times in the file of a history, by [`Operation::places`](crate::report::Operation::places).
    pub stamps: &'a [u64],
    /// The faults of a history without events.
    pub faults: &'a [nemesis::Fault],
    /// The sentences below the heading, each with the event to look at where there is one.
    pub leads: Vec<(String, Option<usize>)>,
    /// The meaning of the names in the story.
    pub names: Option<String>,
    /// The log lines beside the story: the index of each in `log`, and its short text.
    pub logged: Vec<(usize, String)>,
    /// The kind, the events and log lines, and the name of each subject of the violation.
    pub subjects: Vec<(&'static str, Mentions, String)>,
    pub keys: KeyMarks,
    /// The operations in the longest valid order, each with the state after it.
    pub order: Vec<(usize, String)>,
    /// The wrong answers at which the orders of keys end: the operation, the state before it, and a sentence.
    pub stops: Vec<(usize, String, String)>,
    /// The answers that the words of their operations abridge.
    pub answers: Vec<(usize, String)>,
    /// Whether the violation of a run is its conflict. The event of the violation may then come long after the wrong answer.
    pub is_about_conflict: bool,
    /// `None` for an older result, and for a history without times.
    pub availability: Option<Measured>,
    pub plots: Option<Plots>,
}

/// The keys of a history. The numbers are those of the page's operations.
#[derive(Serialize)]
pub(crate) struct KeyMarks {
    /// The conflicts beside that of the finding: a sentence, and its operations.
    pub further: Vec<(String, Vec<usize>)>,
    /// The operations of the violated keys.
    pub violated: Vec<usize>,
    pub undecided: Vec<usize>,
    pub all: Keys,
}

impl KeyMarks {
    pub const NONE: KeyMarks =
        KeyMarks { further: Vec::new(), violated: Vec::new(), undecided: Vec::new(), all: Vec::new() };
}

impl Extras<'_> {
    pub const NONE: Extras<'static> = Extras {
        log: &[],
        states: NodeStates::NONE,
        contested: None,
        focus: None,
        waits: Vec::new(),
        stamps: &[],
        faults: &[],
        leads: Vec::new(),
        names: None,
        logged: Vec::new(),
        subjects: Vec::new(),
        keys: KeyMarks::NONE,
        order: Vec::new(),
        stops: Vec::new(),
        answers: Vec::new(),
        is_about_conflict: false,
        availability: None,
        plots: None,
    };

    /// Adds the orders of the history.
    pub fn with_steps(self, mut steps: Steps) -> Self {
        let stops = steps.stops.drain(..).map(|stop| (stop.operation, stop.state, stop.sentence)).collect();
        Extras { stops, order: steps.into_order(), ..self }
    }
}
