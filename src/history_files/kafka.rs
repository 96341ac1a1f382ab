//! The verdict on a history of Jepsen's Kafka workload, in the form of the verdicts on other histories.

use serde_json::{Value, json};

use crate::check::Details;
use crate::history::engine::Exhausted;
use crate::history::format::kafka::{self, KafkaFile};
use crate::history::format::{Allowance, ParseError, ParseErrorKind, format_of};
use crate::history::name::Name;
use crate::history::topics::recorded::{Findings, KafkaHistory, KafkaOperation, Step};
use crate::history::topics::{Anomaly, AnomalyKind, Ending};
use crate::history_files::check::{Checked, Options, Verdict};
use crate::history_files::conflict::CoreOperation;
use crate::history_files::files::CheckedFile;
use crate::history_files::keys::{Key, KeyConflict, KeyVerdicts, ViolatedKey};
use crate::history_files::reading::Watch;
use crate::sort::Sort;
use crate::text::plain::counted;

/// The name of the model in verdicts.
pub(crate) const MODEL: &str = "kafka";

/// Returns `None` if the bytes are no such history. The result has no operations if the budget ended its reading.
pub(super) fn read_and_decide(
    bytes: &[u8],
    options: &Options,
    watch: &Watch<'_>,
) -> Option<Result<CheckedFile, ParseError>> {
    let is_over = || watch.is_over();
    Some(match kafka::read(bytes, &options.hints, &Allowance::new(options.bytes_max, &is_over))? {
        Ok(file) => {
            let findings = file.history.judge(&is_over);
            let checked = decide(&file, findings.as_ref());
            let is_violated = matches!(checked.verdict, Verdict::NotLinearizable { .. });
            let keys = findings.filter(|it| is_violated || it.anomalies.is_empty()).map(|it| keys_of(&file, &it));
            // The operations take about as much memory as their text.
            let (keys, kept_bytes) = (keys.unwrap_or_default(), bytes.len() as u64);
            Ok(CheckedFile { keys, kept_bytes, kafka: Some(file), ..CheckedFile::from(checked) })
        }
        Err(error) => match error.exhausted() {
            Some(why) => Ok(Checked::unread(format_of(bytes), why, &format!("at line {}", error.line)).into()),
            None => Err(error),
        },
    })
}

fn decide(file: &KafkaFile, findings: Option<&Findings>) -> Checked {
    let (operations, answers) = (file.history.operations.len() as u64, file.history.answers() as u64);
    let mut checked = Checked { operations, answers, notes: file.notes.clone(), ..Checked::blank(Some(file.format)) };
    let Some(Findings { anomalies, unpolled, .. }) = findings else {
        let why = format!("{} exhausted on {operations} operations", Exhausted::Time.name());
        return Checked { verdict: Verdict::Undecided { why }, ..checked };
    };
    let misses_records = anomalies.first().map_or(unpolled.is_some(), |first| first.kind == AnomalyKind::LostRecord);
    if let Some(line) = file.history.first_blank_poll().filter(|_| misses_records) {
        let why = format!(
            "some acknowledged records are in no poll, but the result of the poll in line {line} is missing. \
             Maelstrom writes the results of its last polls only to history.txt: check that file"
        );
        checked.verdict = Verdict::Undecided { why };
    } else if let [first, others @ ..] = &anomalies[..] {
        let core = first.operations.iter().map(|&index| core_operation(file, index)).collect();
        checked.verdict = Verdict::NotLinearizable { message: first.message.clone(), core, orders: Vec::new() };
        checked.details = Some(Details::of_conflict(first.kind.word(), None, first.operations.clone()));
        checked.notes.extend(others.iter().map(|other| note(&file.history, other)));
    } else if let Some((count, first)) = unpolled {
        let records = counted(*count as u64, "acknowledged record");
        let why = format!("no poll has reached {records}, first {first}, so the history cannot tell a loss from a lag");
        checked.verdict = Verdict::Undecided { why };
    }
    checked
}

/// The keys with an anomaly, first that of the verdict, and the keys whose records may be lost or only not polled yet.
fn keys_of(file: &KafkaFile, Findings { anomalies, by_key, unpolled_keys, .. }: &Findings) -> KeyVerdicts {
    let operations = file.history.operations_by_key();
    let key_of = |key: &Name| Key {
        name: Some(file.history.keys.text(*key).to_owned()),
        element: None,
        operations: operations.get(key).cloned().unwrap_or_default(),
    };
    let has_blank_poll = file.history.first_blank_poll().is_some();
    let (doubtful, mut certain): (Vec<_>, Vec<_>) =
        by_key.iter().partition(|(_, anomaly)| has_blank_poll && anomaly.kind == AnomalyKind::LostRecord);
    certain.sort_stable_by_key(|(_, anomaly)| anomalies.first() != Some(*anomaly));
    let violated = |(key, anomaly): (&Name, &Anomaly)| {
        let core = anomaly.operations.iter().map(|&index| core_operation(file, index)).collect();
        let (kind, message) = (anomaly.kind.word(), anomaly.message.clone());
        let conflict = KeyConflict { kind, message, core, orders: Vec::new(), failed: Vec::new(), explanation: None };
        ViolatedKey { key: key_of(key), conflict: Some(conflict) }
    };
    let unpolled = unpolled_keys.iter().filter(|key| !by_key.contains_key(*key));
    let undecided = unpolled.chain(doubtful.into_iter().map(|(key, _)| key));
    KeyVerdicts {
        count: operations.len(),
        violated: certain.into_iter().map(violated).collect(),
        undecided: undecided.map(|key| (key_of(key), "no poll has some acknowledged records".to_owned())).collect(),
        log: None,
    }
}

/// A further anomaly, at the line of its last operation.
fn note(history: &KafkaHistory, anomaly: &Anomaly) -> ParseError {
    let operations = anomaly.operations.iter().map(|&index| &history.operations[index]);
    let line = operations.map(|operation| operation.completed.unwrap_or(operation.invoked).line).max().unwrap_or(1);
    ParseError { line: line as usize, column: 1, wrong: ParseErrorKind::Note { text: anomaly.message.clone() } }
}

fn core_operation(file: &KafkaFile, index: usize) -> CoreOperation {
    let operation = &file.history.operations[index];
    let ending = match operation.outcome {
        Ending::Ok => "",
        Ending::Failed => "(failed) ",
        Ending::Unknown => "(unknown) ",
    };
    CoreOperation {
        index: Some(index),
        client: operation.process.into(),
        f: operation.f.to_owned(),
        value: value_of(&file.history, operation),
        told: format!("{ending}{}", file.history.words(operation)),
        invoked: file.stamp(operation.invoked),
        returned: operation.completed.map(|moment| file.stamp(moment)),
    }
}

/// The operation's `:value` in JSON.
fn value_of(history: &KafkaHistory, operation: &KafkaOperation) -> Value {
    let plain = |text: &str| text.parse::<i64>().map_or_else(|_| Value::from(text), Value::from);
    let key = |key: &Name| plain(history.keys.text(*key));
    let value = |value: &Name| plain(history.values.text(*value));
    let of_step = |step: &Step| match step {
        Step::Send { key: to, value: sent, offset } => json!(["send", key(to), [offset, value(sent)]]),
        Step::BlankPoll => json!(["poll"]),
        Step::Poll(polled) => {
            let entries = polled.iter().map(|(key, records)| {
                let records = records.iter().map(|(offset, polled)| json!([offset, value(polled)]));
                (history.keys.text(*key), Value::from_iter(records))
            });
            json!(["poll", Value::from_iter(entries)])
        }
    };
    match operation.f {
        "assign" | "subscribe" => operation.keys.iter().map(key).collect(),
        _ => operation.steps.iter().map(of_step).collect(),
    }
}
