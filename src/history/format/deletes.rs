//! Deletes of keys: a delete is a write of nil.
//!
//! The readers take `delete` for `remove`, the operation of a set. The other operations of the history decide which one is meant.

use crate::history::Model;
use crate::history::format::error_words::is_reason;
use crate::history::format::event::Event;
use crate::history::format::names::{Form, NOTHING};
use crate::history::format::operation_kind::{Kind, OperationKind};
use crate::history::format::pair::is_keyed;
use crate::history::format::parse_error::Bad;
use crate::history::format::recording::Recording;
use crate::history::name::NIL;

/// The write that a `remove` stands for in a history with these operations; `None` if it removes an element of a set. Each
/// operation comes with whether it was called with a value.
pub(super) fn as_write(
    calls: impl Iterator<Item = (OperationKind, bool)> + Clone,
    model: Option<Model>,
) -> Option<OperationKind> {
    use OperationKind::{Add, Append, Cas, Contains, Get, Put, Remove, Write};
    let has = |kinds: &[OperationKind]| calls.clone().any(|(kind, _)| kinds.contains(&kind));
    if !has(&[Remove]) || has(&[Add, Contains]) || model == Some(Model::Set) {
        return None;
    }
    if has(&[Get, Put, Append]) {
        return Some(Put);
    }
    (model.is_some() || has(&[Write, Cas]) || calls.clone().any(|call| call == (Remove, false))).then_some(Write)
}

/// The same for the events of a file.
pub(super) fn write_of(events: &[Event], model: Option<Model>) -> Option<OperationKind> {
    let calls = events.iter().filter(|event| event.kind == Kind::Invoke);
    as_write(calls.map(|call| (call.deed, call.value != NOTHING)), model)
}

/// Turns the deletes among the events into writes of nil, and returns whether there were any. The value in an answer is ignored.
pub(super) fn rewrite(recording: &mut Recording, model: Option<Model>) -> Result<bool, Bad> {
    let Recording { events, values, .. } = recording;
    let calls = events.iter().filter(|event| event.kind == Kind::Invoke);
    let Some(write) = write_of(events, model) else { return Ok(false) };
    let others: Vec<Event> = calls.filter(|call| call.deed != OperationKind::Remove).copied().collect();
    let (has_pairs, has_keys) = (is_keyed(&others, values), others.iter().any(|call| call.key != NIL));
    for event in events.iter_mut().filter(|event| event.deed == OperationKind::Remove) {
        let (at, given) = (event.at as usize, event.value);
        (event.deed, event.value) = (write, NOTHING);
        let key = values.pair(given).map_or(given, |(key, _)| key);
        match event.kind {
            Kind::Invoke if has_pairs && key == NOTHING && event.key == NIL => {
                return Err(Bad::expected(at, "the key of the delete, alone or as [key nil]", "nil"));
            }
            Kind::Invoke if has_pairs && event.key != NIL => event.value = values.row(&[Form::One(event.key), NOTHING]),
            Kind::Invoke if has_pairs => event.value = values.row(&[key, NOTHING]),
            Kind::Invoke if event.key != NIL || given == NOTHING => {}
            Kind::Invoke if has_keys => event.key = values.name_of(given),
            Kind::Invoke => {
                let expected = "a delete without a value, because the other operations have no keys";
                return Err(Bad::expected(at, expected, values.spelled(given)));
            }
            // The error may say that the key had no value.
            Kind::Fail if is_reason(values, given) => event.value = given,
            // The key stays, so that an answer about another key is noticed.
            _ if has_pairs && values.pair(given).is_some() => event.value = values.row(&[key, NOTHING]),
            _ => {}
        }
    }
    Ok(true)
}
