//! The history of a run as a file, and the verdict on that history alone.

use std::path::{Path, PathBuf};

use crate::campaign::store::files::{self, WriteError};
use crate::campaign::store::outputs;
use crate::campaign::store::purpose::Purpose;
use crate::client::Kind;
use crate::history::format::{Format, Hints, lines};
use crate::history::operation::Operation;
use crate::history_files::check;
use crate::report::schema;
use crate::report::schema::history::{HistoryVerdict, UnreadableHistory};
use crate::scenario::drawn::Plan;

/// Writes a history into a file, a line for each operation.
pub fn write_history(file: &Path, history: &[Operation]) -> Result<(), WriteError> {
    let mut text = lines::HEADER.to_owned();
    history.iter().enumerate().for_each(|(index, operation)| lines::write(index, operation, &mut text));
    outputs::write(file, Purpose::History, text.as_bytes())
}

/// Refuses another file, or an input, in the place of a history. Empties the history of an earlier test, so that it cannot pass for the history of
/// a test that is killed.
pub(crate) fn reserve_history(file: &Path, inputs: &[PathBuf]) -> Result<(), WriteError> {
    files::apart(file, inputs)?;
    outputs::reserve(file, Purpose::History, b"")
}

/// The content of `history.jsonl`.
pub(super) fn text_of_run(plan: &Plan, history: &[Operation]) -> String {
    let has_producers = plan.workload.iter().any(|work| work.kind == Kind::Producer);
    let mut text = if has_producers { lines::HEADER_OF_PRODUCERS } else { lines::HEADER }.to_owned();
    history.iter().enumerate().for_each(|(index, operation)| lines::write(index, operation, &mut text));
    text
}

/// The verdict on a run's history alone, as `check` gives it for `history.jsonl`.
pub(crate) fn check_history(plan: &Plan, history: &[Operation]) -> Result<check::Checked, check::Unreadable> {
    let hints = Hints { format: Some(Format::Lines), ..Hints::default() };
    let options = check::Options { hints, time_max: None, bytes_max: BYTES_MAX, steps_max: STEPS_MAX, jobs: 1 };
    check::check_run(text_of_run(plan, history).as_bytes(), history, &options)
}

/// The content of `linearizability.json`.
pub(super) fn linearizability(plan: &Plan, history: &[Operation]) -> String {
    let version = 1;
    let text = match check_history(plan, history) {
        Ok(checked) => schema::pretty(&HistoryVerdict { version: Some(version), ..check::verdict_of(&checked) }),
        // A client may have been told what no history can hold; the run's own verdict says so.
        Err(error) => schema::pretty(&UnreadableHistory {
            message: format!("history.jsonl{error}"),
            verdict: "undecided".to_owned(),
            version,
            ..UnreadableHistory::default()
        }),
    };
    text + "\n"
}

/// Operations that the search through the keys of a run may try.
const STEPS_MAX: u64 = 50_000_000;

/// Bytes that it may keep.
const BYTES_MAX: u64 = 1 << 30;
