//! Invocations without a value: the client chooses it later, and only the completion has it.

use std::collections::BTreeMap;

use crate::history::Model;
use crate::history::format::deletes;
use crate::history::format::error_words::is_reason;
use crate::history::format::event::{Asked, Event};
use crate::history::format::missing_keys::lacks_value;
use crate::history::format::names::{Form, NOTHING, Values};
use crate::history::format::operation_kind::{Kind, OperationKind};
use crate::history::format::recording::Recording;
use crate::text::plain::counted;

/// Gives each such invocation the value of its completion, whatever the outcome.
pub(super) fn fill_in(recording: &mut Recording, model: Option<Model>) {
    // The answer to a delete may have the old value.
    let has_deletes = deletes::write_of(&recording.events, model).is_some();
    let Recording { events, logs, values, passed, .. } = recording;
    let needs_value = |event: &Event| match event.deed {
        OperationKind::Remove => !has_deletes,
        OperationKind::Contains => event.value == NOTHING,
        deed => deed.is_echoed(),
    };
    let mut waiting: BTreeMap<u32, usize> = BTreeMap::new();
    let (mut is_any_filled, mut unknown) = (false, Vec::new());
    for index in 0..events.len() {
        let event = events[index];
        if event.kind == Kind::Invoke {
            waiting.extend((needs_value(&event) && lacks_value(event.value, values)).then_some((event.process, index)));
        } else if let Some(call) = waiting.remove(&event.process) {
            match late_value(events[call].value, &event, values) {
                Some(value) => (events[call].value, is_any_filled) = (value, true),
                None => unknown.extend((event.kind == Kind::Info).then_some(call)),
            }
        }
    }
    unknown.extend(waiting.into_values());
    if let Some(&first) = unknown.iter().min().filter(|_| is_any_filled) {
        let operations = counted(unknown.len(), "open operation");
        let text = format!("neither invocation nor completion has the value of {operations}, so it counts as nil");
        passed.note(events[first].at as usize, text);
    }
    let mut waiting: BTreeMap<u32, usize> = BTreeMap::new();
    for index in 0..logs.len() {
        let event = logs[index];
        if event.kind == Kind::Invoke {
            waiting.extend((event.asked == Asked::Append && event.value == NOTHING).then_some((event.process, index)));
        } else if let Some(call) = waiting.remove(&event.process).filter(|_| !is_reason(values, event.value)) {
            logs[call].value = event.value;
        }
    }
}

/// `None` if the completion has no value either, or is about another key.
fn late_value(given: Form, completion: &Event, values: &Values) -> Option<Form> {
    let told = completion.value;
    if completion.deed == OperationKind::Contains {
        return values.pair(told).map(|(element, _)| element);
    }
    let value = match values.pair(given) {
        Some((key, _)) => values.pair(told).filter(|(told_key, _)| key == NOTHING || *told_key == key)?.1,
        None => told,
    };
    let is_error = completion.kind != Kind::Ok && is_reason(values, value);
    (value != NOTHING && !is_error).then_some(told)
}
