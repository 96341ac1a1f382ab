//! The operations of a file as a user's model gets them: each as one JSON object, and grouped by the model's keys.

use std::collections::BTreeMap;

use serde_json::{Map, Value};

use crate::history::engine::{Budget, Exhausted};
use crate::history::format::Format;
use crate::history::own_model::{Call, Class, Transitions};
use crate::history::topics::Ending;
use crate::history::workload::recorded::{Recorded, RecordedOperation, Told};
use crate::history_files::model_cache::{CachedModel, Source, Unchanging};
use crate::history_files::model_process::Failure;
use crate::history_files::unknown_fields::is_named;
use crate::history_files::workload::json_of;

/// The operations of one key.
#[derive(Debug, Default)]
pub(super) struct Part {
    /// `None` if the model has no keys.
    pub key: Option<String>,
    pub calls: Vec<Call>,
    /// The index of each call among the operations of the file.
    pub operations: Vec<usize>,
}

impl Part {
    /// The line of its first operation of a class.
    pub fn line_of(&self, class: Class, history: &Recorded) -> u32 {
        let call = self.calls.iter().position(|call| call.class == class);
        let operation =
            &history.operations[self.operations[call.expect("invariant: a search asks about its own calls")]];
        operation.completed.unwrap_or(operation.invoked).line
    }
}

/// The parts, in the order of their first operations. An error comes with the index of the operation.
pub(super) fn parts<M: Source>(
    history: &Recorded,
    ignored: &[String],
    model: &mut CachedModel<M>,
    budget: &Budget<'_>,
) -> Result<Vec<Part>, (usize, Failure)> {
    let mut parts: Vec<Part> = Vec::new();
    let mut numbers: BTreeMap<Option<String>, usize> = BTreeMap::new();
    for (index, operation) in history.operations.iter().enumerate() {
        if (budget.is_over)() {
            return Err((index, Failure::Exhausted(Exhausted::Time)));
        }
        if model.bytes() > budget.bytes_max {
            return Err((index, Failure::Exhausted(Exhausted::Memory)));
        }
        let mut object = object_of(history, operation);
        let key = model.source.key(&object).map_err(|how| (index, Failure::Broken(how)))?;
        if parts.first().is_some_and(|first| first.key.is_some() != key.is_some()) {
            let how = "gives a key to some operations only: expected a key for all or for none";
            return Err((index, Failure::Broken(how.to_owned())));
        }
        let unchanging = match operation.outcome {
            Ending::Failed => Some(Unchanging::Failed),
            Ending::Ok | Ending::Unknown => model.source.is_read_only(&object).then_some(Unchanging::ReadOnly),
        };
        remove_fields(&mut object, &|name| model.source.ignores(name) || ignored.iter().any(|it| is_named(name, it)));
        let completed = operation.completed.filter(|_| operation.outcome != Ending::Unknown);
        let call = Call {
            invoked: operation.invoked.event.into(),
            returned: completed.map(|moment| moment.event.into()),
            class: model.class(object.to_string(), unchanging),
            is_read_only: unchanging.is_some(),
            predecessor: None,
        };
        let number = *numbers.entry(key.clone()).or_insert(parts.len());
        if number == parts.len() {
            parts.push(Part { key, ..Part::default() });
        }
        parts[number].calls.push(call);
        parts[number].operations.push(index);
    }
    if history.format == Format::Lines {
        parts.iter_mut().for_each(|part| keep_orders_of_clients(history, part));
    }
    Ok(parts)
}

/// The fields of both events. If a field has two values, that of a successful completion counts, and otherwise that of
/// the invocation. The other value is kept under `invocation` or `completion`.
fn object_of(history: &Recorded, operation: &RecordedOperation) -> Value {
    let asked = fields_of(history, &operation.asked);
    let answered = operation.answered.as_ref().map(|told| fields_of(history, told)).unwrap_or_default();
    let (mut object, others, others_name) = match operation.outcome {
        Ending::Ok => (answered, asked, INVOCATION),
        Ending::Failed | Ending::Unknown => (asked, answered, COMPLETION),
    };
    // Some testers record an argument only in the completion.
    if operation.outcome != Ending::Ok {
        object.insert("value".to_owned(), json_of(&history.values, operation.argument()));
    }
    let mut differing = Map::new();
    for (name, value) in others {
        match object.get(&name) {
            None => _ = object.insert(name, value),
            Some(known) if *known == value || value.is_null() => {}
            Some(_) => _ = differing.insert(name, value),
        }
    }
    if !differing.is_empty() {
        object.insert(others_name.to_owned(), differing.into());
    }
    let outcome = match operation.outcome {
        Ending::Ok => "ok",
        Ending::Failed => "failed",
        Ending::Unknown => "open",
    };
    // A line of `jsonl` has the field if its outcome is `refused` or `unreadable`.
    if history.format != Format::Lines || !object.contains_key("outcome") {
        object.insert("outcome".to_owned(), outcome.into());
    }
    object.entry("client").or_insert(operation.process.into());
    object.insert("f".to_owned(), history.f(operation).into());
    object.insert("invoked".to_owned(), history.stamp(operation.invoked).into());
    object.insert("returned".to_owned(), operation.completed.map(|moment| history.stamp(moment)).into());
    if operation.is_final {
        object.insert("final?".to_owned(), true.into());
    }
    object.into()
}

fn fields_of(history: &Recorded, told: &Told) -> Map<String, Value> {
    let values = &history.values;
    let fields = told.fields.iter().map(|&(name, form)| (values.names.text(name), form));
    fields.chain([("value", told.value)]).map(|(name, form)| (name.to_owned(), json_of(values, form))).collect()
}

fn remove_fields(operation: &mut Value, is_ignored: &dyn Fn(&str) -> bool) {
    let Value::Object(object) = operation else { return };
    object.retain(|name, value| match value {
        _ if is_ignored(name) => false,
        Value::Object(differing) if [INVOCATION, COMPLETION].contains(&name.as_str()) => {
            differing.retain(|name, _| !is_ignored(name));
            !differing.is_empty()
        }
        _ => true,
    });
}

/// In `jsonl`, equal times make operations concurrent. But a client whose operations on a key never overlap keeps their
/// order.
fn keep_orders_of_clients(history: &Recorded, part: &mut Part) {
    let operation = |call: usize| &history.operations[part.operations[call]];
    let return_time = |call: usize| operation(call).completed.and_then(|moment| moment.time);
    // A predecessor must return first, so the returns of one instant take the order of their invocations.
    let mut returns = Vec::from_iter((0..part.calls.len()).filter_map(|call| Some((part.calls[call].returned?, call))));
    returns.sort();
    for instant in returns.chunk_by(|one, other| return_time(one.1) == return_time(other.1)) {
        let mut calls = Vec::from_iter(instant.iter().map(|&(_, call)| call));
        calls.sort();
        calls.into_iter().zip(instant).for_each(|(call, &(position, _))| part.calls[call].returned = Some(position));
    }
    let mut by_client: BTreeMap<u32, Vec<usize>> = BTreeMap::new();
    (0..part.calls.len()).for_each(|call| by_client.entry(operation(call).process).or_default().push(call));
    for calls in by_client.into_values() {
        let (mut last_answered, mut overlaps, mut ties) = (None::<usize>, false, Vec::new());
        for call in calls {
            let is_under_way = |&earlier: &usize| part.calls[earlier].returned > Some(part.calls[call].invoked);
            if let Some(earlier) = last_answered.filter(is_under_way) {
                overlaps |= return_time(earlier) != operation(call).invoked.time;
                ties.push((earlier, call));
            }
            last_answered = part.calls[call].returned.map(|_| call).or(last_answered);
        }
        for (earlier, call) in ties.into_iter().filter(|_| !overlaps) {
            part.calls[call].predecessor = Some(earlier);
        }
    }
}

const INVOCATION: &str = "invocation";

const COMPLETION: &str = "completion";
