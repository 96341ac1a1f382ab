//! The model of a history, from the names of its operations.

use crate::history::Model;
use crate::history::format::event::Event;
use crate::history::format::names::{Form, Values};
use crate::history::format::operation_kind::{Kind, OperationKind};
use crate::history::format::parse_error::{Bad, ParseErrorKind};

/// The model of a file's events.
pub(super) fn model_of_events(events: &[Event], values: &Values, is_keyed: bool) -> Result<Model, Bad> {
    let is_row = |event: &Event| {
        let value = values.pair(event.value).filter(|_| is_keyed).map_or(event.value, |(_, value)| value);
        event.kind == Kind::Ok && !matches!(value, Form::One(_))
    };
    // An answer says no more of the model than its call, but for what was read.
    let is_telling =
        |event: &&Event| event.kind == Kind::Invoke || event.kind == Kind::Ok && event.deed == OperationKind::Read;
    let deeds = events.iter().filter(is_telling).map(|event| (event.at as usize, event.deed, is_row(event)));
    model_of(&deeds.collect::<Vec<_>>())
}

/// The model of operations, each given with its place in the file and whether its answer had several values.
pub fn model_of(deeds: &[(usize, OperationKind, bool)]) -> Result<Model, Bad> {
    let mut model: Option<(Model, OperationKind)> = None;
    let has_set = deeds
        .iter()
        .any(|(_, deed, _)| matches!(deed, OperationKind::Add | OperationKind::Remove | OperationKind::Contains));
    for &(at, deed, _) in deeds {
        let this = if deed == OperationKind::Read && has_set { Model::Set } else { deed.models()[0] };
        model = match model {
            None => Some((this, deed)),
            Some((Model::Register, _)) if this == Model::CasRegister => Some((this, deed)),
            Some((Model::CasRegister, first)) if this == Model::Register => Some((Model::CasRegister, first)),
            // Compare-and-set belongs to both.
            Some((Model::CasRegister, OperationKind::Cas)) if this == Model::Kv => Some((this, deed)),
            Some((Model::Kv, first)) if deed == OperationKind::Cas => Some((Model::Kv, first)),
            Some((other, first)) if other == this => Some((other, first)),
            Some((_, first)) => {
                let (name, other) = (deed.name().to_owned(), first.name().to_owned());
                return Err(Bad { at, wrong: ParseErrorKind::Mixed { name, other } });
            }
        };
    }
    // Only read: of a set, if there was ever more than one thing in it.
    let is_only_read = || deeds.iter().all(|&(_, deed, _)| deed == OperationKind::Read);
    match model {
        Some((Model::Register, _)) if is_only_read() && deeds.iter().any(|&(.., is_row)| is_row) => Ok(Model::Set),
        Some((model, _)) => Ok(model),
        None => Ok(Model::Register),
    }
}
