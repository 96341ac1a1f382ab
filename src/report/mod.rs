//! One run, or one recorded history, as one page: an HTML file that opens from disk and loads nothing from elsewhere.
//!
//! ```text
//!  verdict.json ─▶ result ─┐
//!  trace.kbed   ─▶ codec ──┤                      ┌─ columns  every event, in columns of numbers; texts once
//!                          ├─▶ Report ─▶ html ────┤─ tracks   what is known of every node, and since which event
//!  a history ──▶ recorded ──┘                     └─ page/    the page's own code: plain files, embedded as they are
//! ```
//!
//! **The order of a page.** First the violation in a sentence, with its likely cause and the rule; then the few operations or
//! events that show it, and the last moment without it; then the whole run, to explore. Nothing is left out: a
//! page has a row for every event of the trace, and where there are too many to draw, it draws how many there are.
//!
//! **Safety.** All content of a trace is text. It reaches the page as JSON in which no character can end a script
//! ([`html`]), and is shown by `textContent` alone. The page's policy forbids every source but its own code, which it names
//! by hash; so neither a trace nor any other text can make it run, load or send anything.
//!
//! **Typed events.** Reports match on `trace::event`. They show the sentence of an event and never search it, and neither does
//! the page's code, which gets columns for what it needs. `tests/tidy` checks both.
//!
//! **Derived facts.** A trace records sent and received messages; a message was *lost* if it has no arrival. The end of a node's
//! log is taken from its notes and from its fetches, so between two of them the page shows the last known end.
//!
//! **Beside the page.** [`schema`] has the types of all results in JSON. [`index`] is the summary of a sweep, [`junit`] the file
//! for build servers, [`export`] the files for other tools. Nothing here reads or writes a file: the caller passes the data and
//! gets text.

mod appearance;
pub(crate) mod availability;
pub(crate) mod bench;
pub(crate) mod chances;
pub(crate) mod changes;
pub(crate) mod columns;
pub(crate) mod comparison;
pub(crate) mod content;
pub(crate) mod difference;
pub(crate) mod export;
pub(crate) mod finding;
pub(crate) mod history_page;
pub(crate) mod html;
pub(crate) mod index;
pub(crate) mod junit;
pub(crate) mod listing;
pub(crate) mod plots;
pub(crate) mod result;
pub(crate) mod schema;
mod stored;
pub(crate) mod story;
pub(crate) mod tracks;
pub(crate) mod xml;

pub use content::Report;

use crate::time::Instant;

/// The finding, the most important part first.
#[derive(Clone, Debug, Default)]
pub struct Finding {
    /// The verdict in one word: `passed`, `violated`, `no_progress`, `undecided`, `nothing_to_check`.
    pub verdict: String,
    /// The verdict in one sentence.
    pub sentence: String,
    /// The violated property, and the rule that was broken.
    pub rule: Option<(String, String)>,
    /// The time of the violation.
    pub at: Option<Instant>,
    /// The operations that conflict, by number in [`Report::operations`], each with an explanation, which may be empty.
    pub conflict: Vec<(usize, String)>,
    /// Why no order explains these operations: a sentence for each order that cannot be continued.
    pub orders: Vec<String>,
    /// The part before the violation.
    pub prefix: Option<Prefix>,
    /// The events that led to the violation, by number in [`Report::events`], in their order.
    pub causes: Vec<usize>,
    /// A sentence for each of these events, from the `story` of the violation; empty if it has none.
    pub words: Vec<String>,
    /// How many equal events in a row each of these events stands for; empty if each stands for itself.
    pub times: Vec<usize>,
    /// The correct behaviour, from the story.
    pub remedy: Option<String>,
    /// Further explanations, a sentence each, with the event to look at where there is one.
    pub notes: Vec<(String, Option<usize>)>,
    /// The command that repeats the run or the check.
    pub replay: Option<String>,
}

/// The longest part of a run or history, from its beginning, that violates nothing.
#[derive(Clone, Debug)]
pub struct Prefix {
    /// In words: `The first 41 of 52 operations are those of one log.`
    pub sentence: String,
    /// Its last operations, by number in [`Report::operations`], in an order that explains them.
    pub order: Vec<usize>,
}

/// An operation of a client.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Operation {
    /// The client: `c0`.
    pub client: String,
    /// The operation and its answer.
    pub what: String,
    pub invoked: Instant,
    /// When the client learned the outcome; `None` if it never did.
    pub returned: Option<Instant>,
    pub ending: Ending,
    /// The places of its invocation and its completion among events of one time.
    pub places: (u32, u32),
}

impl Operation {
    /// At one time, invocations come before completions.
    pub const CONCURRENT: (u32, u32) = (0, 1);
}

/// How an operation ended.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub enum Ending {
    /// It happened between its invoke and its return.
    Done,
    /// It did not happen and never will.
    Failed,
    /// The outcome is unknown.
    Open,
}
