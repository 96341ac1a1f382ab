//! An operation that conflicts with others, as results show it: the invocation and its answer, as JSON and for people.

use serde::Serialize;
use serde_json::Value;

use crate::history::explain::claim::{Claim, Field};
use crate::history::explain::reason::{Evidence, Reason};
use crate::history::explain::states::sorted_elements;
use crate::history::key::KeyOperation;
use crate::history::name::{NIL, Name};
use crate::history::objects::{Action, Entry, Failed, OPEN, ObjectHistory};
use crate::history::operation::offset_in_file;
use crate::history::{Completion, Invocation, Model, Operation, Outcome, value};
use crate::report::schema::history as written;

/// An operation on an object, as results show it.
pub fn of_object(history: &ObjectHistory, entry: &Entry) -> CoreOperation {
    let name = value_by_name(history);
    let is_kv = history.model == Model::Kv;
    let (f, value) = match entry.action {
        Action::Read if is_kv => ("get", name(entry.a)),
        Action::Read => ("read", name(entry.a)),
        Action::Write if is_kv => ("put", name(entry.a)),
        Action::Write => ("write", name(entry.a)),
        Action::Cas => ("cas", vec![name(entry.a), name(entry.b)].into()),
        Action::Refused => ("refused cas", name(entry.a)),
        Action::Append => ("append", name(entry.a)),
        Action::Insert if history.model == Model::Set => ("add", name(entry.a)),
        Action::Insert => ("enqueue", name(entry.a)),
        Action::Remove => ("dequeue", name(entry.a)),
        Action::Take | Action::Empty => ("dequeue", Value::Null),
        Action::Discard => ("remove", name(entry.a)),
        Action::Contains => ("contains", vec![name(entry.a), true.into()].into()),
        Action::Lacks => ("contains", vec![name(entry.a), false.into()].into()),
        Action::Elements => ("read", sorted_elements(history, entry).into_iter().map(&name).collect()),
        Action::Acquire => ("acquire", Value::Null),
        Action::Release => ("release", Value::Null),
    };
    let value = match entry.key {
        NIL => value,
        key => vec![plain(history.keys.text(key)), value].into(),
    };
    let (invoked, returned) = (history.stamp(entry.call), (entry.ret != OPEN).then(|| history.stamp(entry.ret)));
    let told = value.to_string();
    let index = history.entries.binary_search_by_key(&entry.call, |entry| entry.call).ok();
    CoreOperation { index, client: u64::from(entry.process), f: f.to_owned(), value, told, invoked, returned }
}

/// The same for a failed one, which has no index.
pub(super) fn of_failed(history: &ObjectHistory, failed: &Failed, failed_returns: &[Option<u64>]) -> CoreOperation {
    let shown = of_object(history, &failed.as_entry());
    let returned = history.failed.iter().zip(failed_returns).find(|(other, _)| *other == failed).and_then(|it| *it.1);
    CoreOperation { told: format!("(failed) {}", shown.told), invoked: failed.invoked, returned, ..shown }
}

/// A reason for programs. `evidence` are its operations.
pub(super) fn written_reason(history: &ObjectHistory, reason: &Reason, evidence: &[Evidence]) -> written::Explanation {
    let name = value_by_name(history);
    let place = |operation: Evidence| Value::from(evidence.iter().position(|other| *other == operation));
    let written = |field: Field<'_>| match field {
        Field::Operation(operation) => place(operation),
        Field::Operations(entries) => entries.iter().map(|entry| place(Evidence::Entry(*entry))).collect(),
        Field::Value(value) => name(value),
        Field::Values(values) => values.iter().map(|&value| name(value)).collect(),
        Field::Count(count) => count.into(),
        Field::Moment(position) => history.stamp(position).into(),
    };
    let of_claim = |claim: &Claim| {
        let (kind, fields) = claim.fields();
        fields.into_iter().map(|(name, field)| (name, written(field))).chain([("claim", kind.into())]).collect()
    };
    written::Explanation { anomaly: reason.anomaly.name(), claims: reason.claims.iter().map(of_claim).collect() }
}

/// The values of a history in JSON. Where texts grow, all are strings.
fn value_by_name(history: &ObjectHistory) -> impl Fn(Name) -> Value {
    let actions = history.entries.iter().map(|entry| entry.action).chain(history.failed.iter().map(|it| it.deed.0));
    let is_text = history.model == Model::Kv && actions.into_iter().any(|action| action == Action::Append);
    move |name| match history.values.text(name) {
        text if is_text && name != NIL => Value::from(text),
        text => plain(text),
    }
}

/// An operation on a log, as results show it.
pub fn of_log(history: &[Operation], index: usize, told: String) -> CoreOperation {
    let Operation { client, ask, invoked, returned, outcome } = &history[index];
    let (f, asked) = match ask {
        Invocation::Append { values } => ("append", Asked::Values(values.iter().copied().map(value::name).collect())),
        Invocation::Tail => ("tail", Asked::Nothing),
        Invocation::Read { from } => ("read", Asked::Number(*from)),
        Invocation::Key(operation) => (operation.command.name(), asked_of_key(*operation)),
        Invocation::Authored { .. } => ("workload", Asked::Nothing),
    };
    let answered = match outcome {
        Outcome::Ok(Completion::Appended { offset }) => Answered::Appended { offset: *offset, values: asked },
        Outcome::Ok(Completion::Tail { end }) => Answered::Tail { end: *end },
        Outcome::Ok(Completion::Read { values, next }) => {
            let values = values.iter().map(|&(offset, value)| (offset, value::name(value))).collect();
            Answered::Read { from: asked, next: *next, values }
        }
        Outcome::Ok(Completion::Unreadable { reason }) => Answered::Unreadable { asked, unreadable: reason },
        Outcome::Ok(Completion::Got { value }) => Answered::Got { key: asked, value: value.map(value::word) },
        Outcome::Ok(Completion::Written { offset }) => Answered::Put { asked, offset: offset_in_file(*offset) },
        Outcome::Ok(Completion::Compared { offset, found }) => {
            Answered::Compared { asked, found: found.map(value::word), offset: offset_in_file(*offset) }
        }
        Outcome::Ok(Completion::Done) => Answered::Done { done: true },
        Outcome::Failed => Answered::Failed { asked, failed: true },
        Outcome::Open => Answered::Open { asked, open: true },
    };
    let value = serde_json::to_value(answered).expect("invariant: names are keys");
    let (client, invoked, returned) = (u64::from(client.0), invoked.0, returned.map(|at| at.0));
    CoreOperation { index: Some(index), client, f: f.to_owned(), value, told, invoked, returned }
}

fn asked_of_key(KeyOperation { key, command }: KeyOperation) -> Asked {
    match (command.expects(), command.writes().flatten()) {
        (_, None) => Asked::Number(key.into()),
        (None, Some(value)) => Asked::Put(key, value::word(value)),
        (Some(from), Some(to)) => Asked::Cas(key, (from.map(value::word), value::word(to))),
    }
}

/// An operation on a log.
#[derive(Serialize)]
#[serde(untagged)]
enum Asked {
    /// To append these values.
    Values(Vec<String>),
    /// Where the log ends.
    Nothing,
    /// To read from this offset, or what this key holds.
    Number(u64),
    /// That the key holds this value.
    Put(u32, String),
    /// That the key holds the second value if it holds the first.
    Cas(u32, (Option<String>, String)),
}

/// An operation on a log with its answer.
#[derive(Serialize)]
#[serde(untagged)]
enum Answered<'a> {
    /// The values are in the log, the first at this offset.
    Appended { offset: u64, values: Asked },
    /// The log ends here.
    Tail { end: u64 },
    /// Offsets and values up to `next`.
    Read { from: Asked, next: u64, values: Vec<(u64, String)> },
    /// An answer that no log could have given.
    Unreadable { asked: Asked, unreadable: &'a str },
    /// The key holds this value, or none.
    Got { key: Asked, value: Option<String> },
    /// The put is in the log, at this offset.
    Put { asked: Asked, offset: u64 },
    /// The compare-and-set is in the log, at this offset, and found this value.
    Compared { asked: Asked, found: Option<String>, offset: u64 },
    /// The end of an author's operation.
    Done { done: bool },
    /// It did not happen.
    Failed { asked: Asked, failed: bool },
    /// Its outcome is unknown.
    Open { asked: Asked, open: bool },
}

/// A value as JSON would have it.
fn plain(text: &str) -> Value {
    match text {
        "nil" => Value::Null,
        "true" => Value::Bool(true),
        "false" => Value::Bool(false),
        _ => match text.parse::<i64>() {
            Ok(number) => number.into(),
            Err(_) => text.strip_prefix('"').and_then(|text| text.strip_suffix('"')).unwrap_or(text).into(),
        },
    }
}

/// An operation of a conflict: the few operations whose answers contradict each other.
#[derive(Clone, Debug, PartialEq)]
#[non_exhaustive]
pub struct CoreOperation {
    /// Its index in [`Subject::log`](crate::history::format::Subject::log), or in [`ObjectHistory::entries`] if that log is empty. `None` if a file also has
    /// operations on keys by other programs, which the log cannot hold.
    pub index: Option<usize>,
    pub client: u64,
    /// The operation's name.
    pub f: String,
    /// The value, or values.
    pub value: Value,
    /// The value for people. A long answer is summarised.
    pub told: String,
    /// When, on the history's clock.
    pub invoked: u64,
    /// When it was answered.
    pub returned: Option<u64>,
}

impl CoreOperation {
    pub(super) fn written(&self) -> written::CoreOperation {
        written::CoreOperation {
            client: self.client,
            f: self.f.clone(),
            index: self.index,
            invoked: self.invoked,
            returned: self.returned,
            told: self.told.clone(),
            value: self.value.clone(),
        }
    }
}
