//! The verdict on the history of a run's clients, or on a history that was recorded elsewhere.

use serde::{Deserialize, Serialize};
use serde_json::Value;

use crate::check::Facts;
use crate::report::availability::measured::MeasuredKey;

/// `linearizability.json`, and one history of `check --output-format json`. Take an absent key for an empty one.
///
/// A reader takes absent fields for empty ones: the results of commit 50809fa lack `facts`, `kind` and `notes`, and an
/// [`UnreadableHistory`] lacks more.
#[derive(Clone, Debug, Default, PartialEq, Serialize, Deserialize)]
#[serde(default)]
pub struct HistoryVerdict {
    /// Answers that the verdict rests on. Without any, nothing was checked.
    pub answers: u64,
    /// The operations that cannot all be true.
    pub core: Vec<CoreOperation>,
    /// CPU time of all threads.
    ///
    /// Only `check` tells this and the other fields that may be absent, but for `version`.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub cpu_seconds: Option<f64>,
    /// The dialect in which the file was read, where its format has several.
    pub dialect: Option<String>,
    /// The conflict as data: the key, and the operations by index.
    pub facts: Option<Facts>,
    /// The history's file.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub file: Option<String>,
    /// The format of the file, in a word.
    pub format: String,
    /// The kind of the conflict, a word that never changes.
    pub kind: Option<String>,
    /// The conflict in a sentence, or the reason why the history is undecided.
    pub message: Option<String>,
    /// The model of the operations, in a word; of several, joined by `+`.
    pub model: String,
    /// Parts of the file that were skipped, and words with more than one possible meaning, each with its line and column.
    pub notes: Vec<String>,
    /// Operations that were asked for.
    pub operations: u64,
    /// Why no order of the operations in `core` works, a sentence for each order that gets far.
    pub orders: Vec<String>,
    /// The most memory that the process has had until the end of this history.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub peak_rss_bytes: Option<u64>,
    /// How long reading and deciding took.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub seconds: Option<f64>,
    /// `linearizable`, `not_linearizable` or `undecided`.
    pub verdict: String,
    /// The version of this schema, 1. Only the file has the key.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub version: Option<u64>,
}

/// `linearizability.json` of a run in which a client was told what no history can hold.
#[derive(Clone, Debug, Default, PartialEq, Serialize, Deserialize)]
pub struct UnreadableHistory {
    /// Empty.
    pub core: Vec<CoreOperation>,
    /// Null.
    pub facts: Option<Facts>,
    /// Null.
    pub kind: Option<String>,
    /// The answer that no history can hold.
    pub message: String,
    /// `undecided`.
    pub verdict: String,
    /// As in [`HistoryVerdict`].
    pub version: u64,
}

/// An operation that conflicts with others.
#[derive(Clone, Debug, Default, PartialEq, Serialize, Deserialize)]
pub struct CoreOperation {
    /// The client, by number.
    pub client: u64,
    /// The operation's name, in the words of its model: `append`, `read`, `cas`.
    pub f: String,
    /// Its place among the operations of the history; null where the history has no place for it.
    pub index: Option<usize>,
    /// When it was asked: nanoseconds, lines or events, whatever the clock of the history counts.
    pub invoked: u64,
    /// When it was answered; null if it never was.
    pub returned: Option<u64>,
    /// The value for people; of a long answer, the part that conflicts.
    #[serde(default)]
    pub told: String,
    /// The value as the history has it.
    pub value: Value,
}

/// The verdicts on the keys of a history in `check --output-format json`. A key that is in neither list has no violation.
#[derive(Debug, Serialize)]
pub(crate) struct KeyVerdicts {
    /// The number of all keys; 0 for a log, and if the check did not get to them.
    pub keys: usize,
    /// The keys on which the check has reached a limit. A key in neither list has no violation.
    pub undecided_keys: Vec<UndecidedKey>,
    /// The reason why the log beside the keys is undecided.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub undecided_log: Option<String>,
    /// The keys that are not linearizable. The details of a key may be empty.
    pub violated_keys: Vec<ViolatedKey>,
}

/// The name of a key of a history.
#[derive(Debug, Serialize)]
pub(crate) struct KeyName {
    /// The element of a set whose elements are checked separately.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub element: Option<String>,
    /// Null if the history has only one object.
    pub key: Option<String>,
}

/// The fields are those of [`HistoryVerdict`]. They are empty if the key is only named.
#[derive(Debug, Serialize)]
pub(crate) struct ViolatedKey {
    /// The operations that conflict.
    pub core: Vec<CoreOperation>,
    /// The message as data.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub explanation: Option<Explanation>,
    #[serde(flatten)]
    pub name: KeyName,
    /// The kind of the violation.
    pub kind: Option<&'static str>,
    /// The violation in a sentence.
    pub message: Option<String>,
}

/// A message as data.
#[derive(Clone, Debug, Serialize)]
pub(crate) struct Explanation {
    /// The words with which the message begins.
    pub anomaly: &'static str,
    /// Each has its name in `claim`, and its parts. An operation is its place in `core`.
    pub claims: Vec<Value>,
}

/// A key without a verdict.
#[derive(Debug, Serialize)]
pub(crate) struct UndecidedKey {
    #[serde(flatten)]
    pub name: KeyName,
    /// The reason.
    pub message: String,
}

/// One history of `check`, with the verdicts on its keys and its availability.
#[derive(Serialize)]
pub(crate) struct CheckedHistory {
    #[serde(flatten)]
    pub verdict: HistoryVerdict,
    #[serde(flatten)]
    pub keys: KeyVerdicts,
    #[serde(flatten)]
    pub promise: Option<PromiseVerdict>,
    #[serde(flatten)]
    pub measured: MeasuredKey,
}

/// The further keys of a history that is checked against a promise, or against a model of the user. For such a history, the verdict
/// `linearizable` means that the promise is kept.
#[derive(Debug, Serialize)]
pub(crate) struct PromiseVerdict {
    /// One anomaly of each kind. The first is that of the verdict.
    pub anomalies: Vec<Anomaly>,
    /// The promise or user's model that was checked. The verdict `linearizable` then means that the history keeps it.
    pub promise: &'static str,
    /// Sentences about the verdict, such as the limits of a pass.
    pub remarks: Vec<String>,
    /// The levels of isolation that the history rules out.
    pub ruled_out: Vec<&'static str>,
}

/// A way in which a history breaks its promise.
#[derive(Debug, Serialize)]
pub(crate) struct Anomaly {
    /// The operations that show it.
    pub core: Vec<CoreOperation>,
    /// The dependencies between them, if the anomaly is a cycle.
    pub cycle: Vec<Dependency>,
    /// The kind of the anomaly, a word that never changes.
    pub kind: &'static str,
    /// The anomaly in a sentence.
    pub message: String,
}

/// A reason why one transaction comes before another.
#[derive(Debug, Serialize)]
pub(crate) struct Dependency {
    /// The place of the earlier transaction in `core`.
    pub from: usize,
    /// The kind of the dependency, such as `wr`.
    pub kind: &'static str,
    /// The reason in a sentence.
    pub message: String,
    /// The place of the later transaction in `core`.
    pub to: usize,
}

/// `check --output-format json` prints these keys.
#[derive(Serialize)]
pub(crate) struct CheckOutput {
    /// The verdict on each history.
    pub histories: Vec<CheckedHistory>,
    /// The counts of all histories.
    pub total: CheckTotal,
}

/// The histories of a `check` together.
#[derive(Clone, Debug, Default, PartialEq, Serialize, Deserialize)]
pub struct CheckTotal {
    /// CPU time of all threads.
    pub cpu_seconds: f64,
    /// Histories with a verdict.
    pub histories: u64,
    /// Whether a signal ended the command early.
    pub interrupted: bool,
    /// Linearizable histories.
    pub linearizable: u64,
    /// Histories that no order explains.
    pub not_linearizable: u64,
    /// Files that a signal came before.
    pub not_read: usize,
    /// Linearizable histories in which no answer could be checked.
    pub nothing_to_check: u64,
    /// Operations in all histories.
    pub operations: u64,
    /// The most memory that the process has had.
    pub peak_rss_bytes: u64,
    /// Real time.
    pub seconds: f64,
    /// Histories for which the time or the memory did not suffice.
    pub undecided: u64,
    /// Files that are no history.
    pub unreadable: Vec<UnreadableFile>,
}

/// A file that is no history.
#[derive(Clone, Debug, Default, PartialEq, Serialize, Deserialize)]
pub struct UnreadableFile {
    /// The column of the error, from 1; null if the file could not be opened or unpacked.
    pub column: Option<usize>,
    /// The file.
    pub file: String,
    /// The line of the error, from 1.
    pub line: Option<usize>,
    /// The text that was found, and the one that was expected.
    pub message: String,
}
