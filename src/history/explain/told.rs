//! The operations of a log's conflict in words: the request, and the part of the answer that other operations of the conflict refer to.
//!
//! A read may return a thousand values, of which one conflicts. The conflict itself tells which: the values that it appends, and
//! the offsets at which they stand or were reported.

use std::collections::BTreeSet;

use crate::history::key::{KeyOperation, word};
use crate::history::operation::{Completion, Invocation, Operation, Outcome};
use crate::history::value;

/// The request and answer of each operation of a conflict, without the operation's name.
pub fn of_log(conflict: &[&Operation]) -> Vec<String> {
    let conflict = Vec::from_iter(conflict.iter().copied().cloned());
    let offsets = offsets(&conflict);
    conflict.iter().map(|operation| words(operation, &offsets)).collect()
}

/// A sentence about the value that a read found at an offset.
pub fn found(read: &str, offset: u64, value: Option<u64>) -> String {
    format!("{read} and found {} at offset {offset}", value.map_or("nothing".to_owned(), value::name))
}

/// The place of a value that a read did not return, from the other values of the same append.
pub fn beside_what_was_read(read: &str, offset: u64, value: u64) -> String {
    format!("{read}, and the values that it found put {} at offset {offset}", value::name(value))
}

/// A violation by a read that found only a part of an append. The missing part would stand at this offset.
pub fn part_of_append(read: &str, offset: u64, both: [Option<u64>; 2]) -> String {
    match both.map(|value| value.map(value::name)) {
        [Some(one), Some(other)] => {
            format!("{read}, and the values that it found put both {one} and {other} at offset {offset}")
        }
        [one, other] => {
            let missed = one.or(other).unwrap_or_default();
            format!("{read} and found only a part of an append: {missed} is missing at offset {offset}")
        }
    }
}

/// The offsets that a conflict is about.
fn offsets(conflict: &[Operation]) -> BTreeSet<u64> {
    let (mut offsets, mut values): (BTreeSet<u64>, BTreeSet<u64>) = Default::default();
    for operation in conflict {
        if let Invocation::Append { values: appended } = &operation.ask {
            values.extend(appended);
            if let Outcome::Ok(Completion::Appended { offset }) = operation.outcome {
                // An answer may tell of an offset that no log reaches.
                offsets.extend((0..appended.len() as u64).map_while(|place| offset.checked_add(place)));
            }
        }
    }
    for operation in conflict {
        if let Outcome::Ok(Completion::Read { values: read, .. }) = &operation.outcome {
            offsets.extend(read.iter().filter(|(_, value)| values.contains(value)).map(|(offset, _)| offset));
        }
    }
    offsets
}

fn words(operation: &Operation, offsets: &BTreeSet<u64>) -> String {
    let asked = match &operation.ask {
        Invocation::Append { values } => names(values),
        Invocation::Tail => String::new(),
        Invocation::Read { from } => format!("from {from}"),
        Invocation::Key(KeyOperation { key, command }) => command.words(*key).1,
        Invocation::Authored { text, .. } => text.clone(),
    };
    let told = match &operation.outcome {
        Outcome::Open => "never answered".to_owned(),
        Outcome::Failed => "refused".to_owned(),
        Outcome::Ok(Completion::Written { offset: None } | Completion::Done) => "ok".to_owned(),
        Outcome::Ok(Completion::Compared { offset: None, found }) => format!("found {}", word(*found)),
        Outcome::Ok(Completion::Appended { offset } | Completion::Written { offset: Some(offset) }) => {
            format!("offset {offset}")
        }
        Outcome::Ok(Completion::Tail { end }) => format!("ends at {end}"),
        Outcome::Ok(Completion::Read { values, next }) => {
            let from = if let Invocation::Read { from } = operation.ask { from } else { 0 };
            let mut cells = cells(from, values, *next, offsets);
            cells.push(format!("next {next}"));
            cells.join(", ")
        }
        Outcome::Ok(Completion::Got { value }) => word(*value),
        Outcome::Ok(Completion::Compared { offset: Some(offset), found }) => {
            format!("offset {offset}, found {}", word(*found))
        }
        Outcome::Ok(Completion::Unreadable { reason }) => reason.clone(),
    };
    format!("{asked} ⇒ {told}").trim_start().to_owned()
}

/// The cells that a read returned at these offsets, as far as the read got.
fn cells(from: u64, values: &[(u64, u64)], next: u64, offsets: &BTreeSet<u64>) -> Vec<String> {
    let found = |offset: u64| values.iter().find(|(at, _)| *at == offset).map(|(_, value)| value::name(*value));
    let cell = |&offset: &u64| match found(offset) {
        Some(value) => Some(format!("{value} at {offset}")),
        None => (from <= offset && offset < next).then(|| format!("nothing at {offset}")),
    };
    let mut cells: Vec<String> = offsets.iter().filter_map(cell).collect();
    if cells.len() > CELLS_MAX {
        let more = cells.split_off(CELLS_MAX).len();
        cells.push(format!("{more} more"));
    }
    cells
}

/// The values of an append; of many, the first and the last.
pub fn names(values: &[u64]) -> String {
    match values {
        [first, .., last] if values.len() > VALUES_MAX => {
            format!("{} … {} ({} values)", value::name(*first), value::name(*last), values.len())
        }
        _ => values.iter().map(|&value| value::name(value)).collect::<Vec<_>>().join(" "),
    }
}

/// The most values of a read that are shown.
const CELLS_MAX: usize = 6;

/// The most values of an append that are all shown. A row of a terminal has room for these and the answer.
const VALUES_MAX: usize = 4;

#[cfg(test)]
mod tests {
    use super::of_log;
    use crate::history::{ClientId, Completion, Invocation, Operation, Outcome};
    use crate::time::Instant;

    fn operation(ask: Invocation, outcome: Outcome) -> Operation {
        Operation { client: ClientId(0), ask, invoked: Instant(0), returned: Some(Instant(1)), outcome }
    }

    #[test]
    fn of_a_long_read_what_the_others_speak_of_is_told() {
        let acked = operation(Invocation::Append { values: vec![7] }, Outcome::Ok(Completion::Appended { offset: 3 }));
        let open = operation(Invocation::Append { values: vec![8] }, Outcome::Open);
        let told = Completion::Read { values: vec![(1, 5), (2, 6), (4, 8)], next: 9 };
        let read = operation(Invocation::Read { from: 0 }, Outcome::Ok(told));
        let tail = operation(Invocation::Tail, Outcome::Ok(Completion::Tail { end: 2 }));
        let told = of_log(&[&acked, &open, &read, &tail]);
        assert_eq!(
            told,
            ["c0-7 ⇒ offset 3", "c0-8 ⇒ never answered", "from 0 ⇒ nothing at 3, c0-8 at 4, next 9", "⇒ ends at 2"]
        );
    }

    #[test]
    fn of_a_long_append_the_first_and_the_last_value_are_told() {
        let ask = Invocation::Append { values: (0..200).collect() };
        let acked = operation(ask, Outcome::Ok(Completion::Appended { offset: 3 }));
        assert_eq!(of_log(&[&acked]), ["c0-0 … c0-199 (200 values) ⇒ offset 3"]);
    }

    #[test]
    fn of_what_a_read_did_not_look_at_nothing_is_told() {
        let acked =
            operation(Invocation::Append { values: vec![7, 8] }, Outcome::Ok(Completion::Appended { offset: 3 }));
        let read = operation(Invocation::Read { from: 4 }, Outcome::Ok(Completion::Read { values: vec![], next: 5 }));
        assert_eq!(of_log(&[&acked, &read]), ["c0-7 c0-8 ⇒ offset 3", "from 4 ⇒ nothing at 4, next 5"]);
    }
}
