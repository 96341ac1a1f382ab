//! The operations of a recorded history, one at a time and as its page shows them.

use std::borrow::Cow;
use std::collections::BTreeMap;

use crate::history::engine::decide::parts;
use crate::history::explain::labels;
use crate::history::explain::steps::Numbering;
use crate::history::format::Subject;
use crate::history::format::kafka::KafkaFile;
use crate::history::format::operation_kind::Kind;
use crate::history::format::origins::LeftOut;
use crate::history::name::NIL;
use crate::history::objects::{Clock, OPEN, ObjectHistory};
use crate::history::workload::recorded::Recorded;
use crate::history::{self, topics};
use crate::report::{Ending, Operation, finding};
use crate::time::Instant;

pub(crate) struct Listing<'a> {
    source: Source<'a>,
    /// The times in the file, by [`Operation::places`].
    stamps: Cow<'a, [u64]>,
    /// Where the order of the lines decides, a stamp may be a little earlier than the one before it. These times never are.
    times: Vec<u64>,
}

#[derive(Clone, Copy)]
enum Source<'a> {
    Objects(&'a ObjectHistory),
    Log(&'a [history::Operation]),
    Kafka(&'a KafkaFile),
    Workload(&'a Recorded),
}

/// The name of each key, and its operations by their numbers on the page.
pub(crate) type Keys = Vec<(String, Vec<usize>)>;

impl<'a> Listing<'a> {
    /// In the history of a run, the log also has the operations by key.
    pub fn of(subject: &'a Subject) -> Listing<'a> {
        match &subject.objects {
            Some(history) if subject.log.is_empty() => {
                Listing::new(Source::Objects(history), history.stamps[..].into())
            }
            _ => Listing::new(Source::Log(&subject.log), Cow::default()),
        }
    }

    /// The operations of Jepsen's Kafka workload.
    pub fn of_kafka(file: &'a KafkaFile) -> Listing<'a> {
        let mut stamps = vec![0; file.history.events.len()];
        for moment in file.history.operations.iter().flat_map(|it| [Some(it.invoked), it.completed]).flatten() {
            stamps[moment.event as usize] = file.stamp(moment);
        }
        Listing::new(Source::Kafka(file), stamps.into())
    }

    /// The operations of a history that is checked against a promise, or against a model of the user.
    pub fn of_workload(history: &'a Recorded) -> Listing<'a> {
        let mut stamps = vec![0; history.events];
        for moment in history.operations.iter().flat_map(|it| [Some(it.invoked), it.completed]).flatten() {
            stamps[moment.event as usize] = history.stamp(moment);
        }
        Listing::new(Source::Workload(history), stamps.into())
    }

    fn new(source: Source<'a>, stamps: Cow<'a, [u64]>) -> Listing<'a> {
        let mut latest = 0;
        let times = Vec::from_iter(stamps.iter().map(|&stamp| {
            latest = stamp.max(latest);
            latest
        }));
        Listing { source, stamps, times }
    }

    /// The number of operations.
    pub fn len(&self) -> usize {
        match self.source {
            Source::Objects(history) => history.entries.len(),
            Source::Log(log) => log.len(),
            Source::Kafka(file) => file.history.operations.len(),
            Source::Workload(history) => history.operations.len(),
        }
    }

    /// Whether it is a history of Jepsen's Kafka workload.
    pub fn is_of_kafka(&self) -> bool {
        matches!(self.source, Source::Kafka(_))
    }

    /// The unit of its times.
    pub fn clock(&self) -> Clock {
        match self.source {
            Source::Objects(history) => history.clock,
            Source::Log(_) => Clock::Nanoseconds,
            Source::Kafka(file) => file.clock,
            Source::Workload(history) => history.clock,
        }
    }

    /// The times in the file, by [`Operation::places`].
    pub fn stamps(&self) -> &[u64] {
        &self.stamps
    }

    /// The operation with this index in its history.
    pub fn operation(&self, index: usize) -> Operation {
        let (client, what, ending, places) = match self.source {
            Source::Log(log) => return finding::shown_one(&log[index]),
            Source::Objects(history) => {
                let entry = &history.entries[index];
                let ending = if entry.ret == OPEN { Ending::Open } else { Ending::Done };
                (entry.process, labels::of_object(history, entry), ending, (entry.call, entry.ret))
            }
            Source::Kafka(KafkaFile { history, .. }) => {
                let operation = &history.operations[index];
                let what = format!("{} {}", operation.f, history.words(operation)).trim_end().to_owned();
                let places = (operation.invoked.event, operation.completed.map_or(OPEN, |moment| moment.event));
                (operation.process, what, ending_of(operation.outcome), places)
            }
            Source::Workload(history) => {
                let operation = &history.operations[index];
                let words = history.words(operation);
                let what = format!("{} {}", history.f(operation), abridged(&words).unwrap_or(words));
                let places = (operation.invoked.event, operation.completed.map_or(OPEN, |moment| moment.event));
                (operation.process, what.trim_end().to_owned(), ending_of(operation.outcome), places)
            }
        };
        let time = |place: u32| Instant(self.times.get(place as usize).copied().unwrap_or(place.into()));
        let returned = (places.1 != OPEN).then(|| time(places.1));
        Operation { client: format!("c{client}"), what, invoked: time(places.0), returned, ending, places }
    }

    /// An operation that a history of objects leaves out. Without places, its events are the last of their times.
    pub fn left_out(&self, operation: &LeftOut) -> Option<Operation> {
        let Source::Objects(history) = self.source else { return None };
        let (ending, remark) = match operation.ending {
            Kind::Ok => (Ending::Done, " (not checked)"),
            Kind::Fail => (Ending::Failed, " not done"),
            Kind::Info | Kind::Invoke => (Ending::Open, ""),
        };
        let places = operation.positions.unwrap_or((OPEN, OPEN));
        let time = |place: u32, stamp: u64| Instant(self.times.get(place as usize).copied().unwrap_or(stamp));
        let invoked = time(places.0, operation.invoked);
        let end = operation.returned.map(|stamp| time(places.1, stamp).max(invoked));
        let returned = end.or((ending != Ending::Open).then_some(invoked));
        let (client, what) = (format!("c{}", operation.process), label_of_left_out(history, operation) + remark);
        Some(Operation { client, what, invoked, returned, ending, places })
    }

    /// The answer of an operation whose words have only a part of it.
    pub fn long_answer(&self, index: usize) -> Option<String> {
        match self.source {
            Source::Objects(history) => labels::long_answer(history, &history.entries[index]),
            Source::Log(log) => labels::long_answer_of_log(&log[index]),
            Source::Kafka(_) => None,
            Source::Workload(history) => {
                Some(history.words(&history.operations[index])).filter(|words| abridged(words).is_some())
            }
        }
    }

    /// Whether the words of an operation may lack the part of its answer that conflicts.
    pub fn is_abridged(&self, index: usize) -> bool {
        match self.source {
            Source::Objects(history) => labels::long_answer(history, &history.entries[index]).is_some(),
            Source::Log(log) => matches!(log[index].ask, history::Invocation::Read { .. }),
            Source::Kafka(_) | Source::Workload(_) => false,
        }
    }

    /// The keys that have operations on the page.
    pub fn keys(&self, number: Numbering<'_>) -> Keys {
        let mut keys = match self.source {
            Source::Log(log) => keys_of_run(
                log.iter()
                    .enumerate()
                    .filter_map(|(index, it)| Some((number(index)?, it.ask.on_key().map(|asked| asked.key)))),
            ),
            Source::Objects(history) => Vec::from_iter(parts(history).iter().map(|part| {
                let key = (part.key.0 != NIL).then(|| history.keys.text(part.key.0));
                let names =
                    Vec::from_iter(key.into_iter().chain(part.key.1.map(|element| history.values.text(element))));
                (names.join(": "), part.entries.iter().filter_map(|entry| number(history.index_of(entry))).collect())
            })),
            Source::Kafka(KafkaFile { history, .. }) => {
                Vec::from_iter(history.operations_by_key().into_iter().map(|(key, indexes)| {
                    (history.keys.text(key).to_owned(), indexes.into_iter().filter_map(number).collect())
                }))
            }
            Source::Workload(_) => Vec::new(),
        };
        keys.retain(|(_, operations)| !operations.is_empty());
        keys
    }
}

fn ending_of(outcome: topics::Ending) -> Ending {
    match outcome {
        topics::Ending::Ok => Ending::Done,
        topics::Ending::Failed => Ending::Failed,
        topics::Ending::Unknown => Ending::Open,
    }
}

/// The beginning of words that are too long for a bar.
fn abridged(words: &str) -> Option<String> {
    words.char_indices().nth(LABEL_CHARACTERS_MAX).map(|(end, _)| format!("{}…", &words[..end]))
}

/// The request of such an operation, after its key if it has one.
fn label_of_left_out(history: &ObjectHistory, operation: &LeftOut) -> String {
    if let Some(failed) = operation.failed.and_then(|index| history.failed.get(index as usize)) {
        return labels::of_object(history, &failed.as_entry());
    }
    let key = (operation.key != NIL).then(|| format!("{}: ", history.values.text(operation.key)));
    let element = operation.element.map(|element| format!(" {}", history.values.text(element)));
    format!("{}{}{}", key.unwrap_or_default(), operation.deed.name(), element.unwrap_or_default())
}

/// The keys of a run, from the number and the key of each operation. Those without a key are on the log.
pub(super) fn keys_of_run(operations: impl Iterator<Item = (usize, Option<u32>)>) -> Keys {
    let mut keys: BTreeMap<Option<u32>, Vec<usize>> = BTreeMap::new();
    operations.for_each(|(number, key)| keys.entry(key).or_default().push(number));
    let name = |key: Option<u32>| key.map_or("the log".to_owned(), |key| key.to_string());
    keys.into_iter().map(|(key, operations)| (name(key), operations)).collect()
}

/// Adds all operations of a conflict to the key that has some of them.
pub(crate) fn join_key(keys: &mut Keys, conflict: &[usize]) {
    let has_any = |operations: &[usize]| conflict.iter().any(|number| operations.contains(number));
    if let Some((_, operations)) = keys.iter_mut().find(|(_, operations)| has_any(operations)) {
        let missing = Vec::from_iter(conflict.iter().filter(|number| !operations.contains(number)));
        operations.extend(missing);
    }
}

const LABEL_CHARACTERS_MAX: usize = 80;
