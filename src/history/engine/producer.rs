//! The order of numbered producers: a stricter promise than the log's own rules. Each record is in the log once (the log's rules
//! already forbid duplicates), and the records of one client are in the order in which the client sent them.
//!
//! A client that does not wait has several appends under way. It sent them in the order of the history, though their calls may
//! have the same time. The offset of an append is known from its answer or from a read. For an append without an acknowledgement
//! the only question is whether it stands below an earlier one of the client: it may enter the log at any time after it was sent.

use std::collections::BTreeMap;

use crate::history::engine::log::{Anomaly, Violation};
use crate::history::explain::headline::headline;
use crate::history::explain::told;
use crate::history::{ClientId, Completion, Invocation, Operation, Outcome};

/// Judges a finished history that the log monitor found legal.
pub fn check(history: &[Operation]) -> Result<(), Violation> {
    let seen = seen(history);
    let mut order: Vec<usize> = (0..history.len()).collect();
    order.sort_by_key(|&index| history[index].invoked);
    // The acknowledged append of each client that stands highest.
    let mut highest: BTreeMap<ClientId, Place> = BTreeMap::new();
    for append in order {
        let Operation { client, ask: Invocation::Append { .. }, outcome, .. } = &history[append] else { continue };
        let place = match outcome {
            Outcome::Ok(Completion::Appended { offset }) => Some(Place { append, base: *offset, by: append }),
            _ => seen.get(&append).copied(),
        };
        let Some(place) = place else { continue };
        match highest.get(client) {
            Some(above) if above.base > place.base => return Err(violation(history, *above, place)),
            _ if matches!(outcome, Outcome::Ok(_)) => _ = highest.insert(*client, place),
            _ => {}
        }
    }
    Ok(())
}

/// Where an append stands, as an operation was told.
#[derive(Clone, Copy)]
struct Place {
    append: usize,
    base: u64,
    by: usize,
}

/// Where reads have seen open appends, any of their values.
fn seen(history: &[Operation]) -> BTreeMap<usize, Place> {
    let mut origins: BTreeMap<u64, (usize, u64)> = BTreeMap::new();
    for (index, operation) in history.iter().enumerate() {
        let (Invocation::Append { values }, Outcome::Open) = (&operation.ask, &operation.outcome) else { continue };
        origins.extend(values.iter().zip(0..).map(|(&value, place)| (value, (index, place))));
    }
    let mut seen = BTreeMap::new();
    let reads = history.iter().enumerate().filter(|_| !origins.is_empty());
    for (by, operation) in reads {
        let Outcome::Ok(Completion::Read { values, .. }) = &operation.outcome else { continue };
        for (offset, value) in values {
            // One that stands too low for the values before it is torn, which the log's rules tell.
            if let Some(&(append, place)) = origins.get(value)
                && let Some(base) = offset.checked_sub(place)
            {
                seen.entry(append).or_insert(Place { append, base, by });
            }
        }
    }
    seen
}

fn violation(history: &[Operation], earlier: Place, later: Place) -> Violation {
    let name = |place: Place| match &history[place.append].ask {
        Invocation::Append { values } => told::names(values),
        _ => unreachable!("only appends stand in a log"),
    };
    let sent = |place: Place| {
        let Operation { client, invoked, .. } = &history[place.append];
        (Some(*invoked), format!("at {invoked}, client {client} sent {}", name(place)))
    };
    let placed = |place: Place| {
        let Operation { client, returned, .. } = &history[place.by];
        let at = returned.map_or("some time".to_owned(), |at| at.to_string());
        let how = if place.by == place.append { "acknowledged".to_owned() } else { format!("read by client {client}") };
        (*returned, format!("at {at}, the append of {} was {how} at offset {}", name(place), place.base))
    };
    let mut facts = [sent(earlier), sent(later), placed(earlier), placed(later)];
    facts.sort_by_key(|(at, _)| (at.is_none(), *at));
    let anomaly = Anomaly::OutOfSequence;
    let message = headline(anomaly.name(), &facts.map(|(_, sentence)| sentence));
    let mut operations = vec![earlier.append, later.append, earlier.by, later.by];
    operations.sort();
    operations.dedup();
    operations.sort_by_key(|&index| history[index].returned);
    Violation { anomaly, message, operations }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::history::engine::log;
    use crate::time::Instant;

    /// Sent by client 0 at these moments, answered at the tenth.
    fn operation(invoked: u64, ask: Invocation, outcome: Outcome) -> Operation {
        let returned = (outcome != Outcome::Open).then_some(Instant(10));
        Operation { client: ClientId(0), ask, invoked: Instant(invoked), returned, outcome }
    }

    fn open(invoked: u64) -> Operation {
        operation(invoked, Invocation::Append { values: vec![1, 2] }, Outcome::Open)
    }

    fn acked(invoked: u64) -> Operation {
        operation(invoked, Invocation::Append { values: vec![3] }, Outcome::Ok(Completion::Appended { offset: 7 }))
    }

    fn read(from: u64, values: &[(u64, u64)]) -> Operation {
        operation(10, Invocation::Read { from }, Outcome::Ok(Completion::Read { values: values.to_vec(), next: 9 }))
    }

    /// Callers that skip the log's rules must not cause a panic.
    #[test]
    fn a_batch_that_would_begin_before_the_log_does_is_left_to_the_rules_of_the_log() {
        let history = [acked(0), open(1), read(0, &[(0, 2), (7, 3)])];
        assert_eq!(check(&history), Ok(()));
        assert_eq!(log::check(&history).map_err(|violation| violation.anomaly), Err(Anomaly::TornBatch));
    }

    #[test]
    fn a_batch_of_which_one_value_was_seen_stands_from_its_first() {
        let violation = check(&[acked(0), open(1), read(4, &[(4, 2), (7, 3)])]).unwrap_err();
        assert_eq!(violation.operations, [1, 0, 2]);
        assert!(violation.message.contains("client 0 sent c0-1 c0-2. "), "{violation:?}");
        assert!(violation.message.contains("c0-1 c0-2 was read by client 0 at offset 3"), "{violation:?}");
        assert_eq!(check(&[acked(1), open(0), read(4, &[(4, 2), (7, 3)])]), Ok(()));
    }
}
