//! The result of `why`: the chance of a failure along its run, and the events at which that chance jumps.
//!
//! An *event* is numbered here as `--branch` takes it: by the messages, timers and disk operations that the simulator has handled.

use serde::{Deserialize, Serialize};

use crate::report::schema::Hexadecimal;
use crate::report::schema::searches::Limit;

/// `why.json`, and `why --output-format json`.
#[derive(Debug, Serialize, Deserialize)]
pub(crate) struct WhyFile {
    /// The measured chances, in the order of their events. The first one is that of a new schedule from the start on.
    pub chances: Vec<Chance>,
    /// The answer in a sentence.
    pub conclusion: String,
    /// The events at which the chance jumps, the largest jump first. New branches have confirmed each.
    pub decisive: Vec<DecisiveEvent>,
    /// The digest of the failed run.
    pub digest: Hexadecimal,
    /// The limit that has ended the search; null if it was complete.
    pub limit: Option<Limit>,
    /// The property that the run violates.
    pub property: String,
    /// The branches that were run.
    pub runs: u64,
    /// 1.
    pub version: u32,
}

/// The branches that draw other random numbers from one event on.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
pub(crate) struct Chance {
    /// The time of the event.
    pub at_nanoseconds: u64,
    /// The first event of the branches, as `--branch` takes it.
    pub event: u64,
    /// So many of the `runs` have the same failure.
    pub failed: u64,
    /// The branches that have ended with a verdict.
    pub runs: u64,
}

/// An event whose random numbers make the failure much more likely.
#[derive(Debug, Serialize, Deserialize)]
pub(crate) struct DecisiveEvent {
    /// The branches that keep the numbers of this event.
    pub after: Chance,
    /// The branches that draw them anew.
    pub before: Chance,
    /// The decision that the numbers have made, in words, such as `the delay or loss of a message`.
    pub drawn: Vec<String>,
    /// The nearest branch that passes; null if none was found.
    pub passing: Option<PassingBranch>,
    /// The ids of the events in the failed run's trace that belong to this event: the first one, and the one after the last.
    pub trace_events: [u64; 2],
}

/// A branch that passes, although it equals the failed run up to a decisive event.
#[derive(Debug, Serialize, Deserialize)]
pub(crate) struct PassingBranch {
    /// The command that compares the two runs.
    pub diff: String,
    /// The folder of its result.
    pub folder: String,
    /// The command that runs it.
    pub replay: String,
}

/// `diff --output-format json` prints these keys. Each pair has the first run first.
#[derive(Debug, Serialize)]
pub(crate) struct DiffOutput {
    /// The number of events that both traces begin with.
    pub common_events: u64,
    /// The next changes of roles, faults and other notable events that the other run lacks.
    pub consequences: [Vec<DifferingEvent>; 2],
    /// Whether the traces are the same.
    pub equal: bool,
    /// The first event of each run that the other one lacks at any time; null if there is none.
    pub first: [Option<DifferingEvent>; 2],
    /// If the first event that differs has only another time: that event in each run.
    pub shift: Option<[DifferingEvent; 2]>,
}

/// An event of a trace.
#[derive(Debug, Serialize)]
pub(crate) struct DifferingEvent {
    /// Its virtual time.
    pub at_nanoseconds: u64,
    /// As in `events.jsonl`.
    pub id: u64,
    /// Such as `n1`, `c0` or `world`.
    pub place: String,
    /// In words, with the fields of a message.
    pub what: String,
}
