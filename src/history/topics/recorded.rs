//! A history of Jepsen's Kafka workload, and its translation into the events of the model.
//!
//! The file leaves some things unsaid, which are read as Jepsen's checker reads them:
//! - Consumers read committed records, and partitions keep all records.
//! - If any operation is a `txn` or has several steps, each operation is a transaction.
//! - After an operation that did not succeed, its consumer is where it was before.
//! - A subscribed consumer may be rebalanced between any two operations.
//! - A record that no poll returns is lost if some poll has returned a higher offset.

use std::collections::{BTreeMap, BTreeSet};

use crate::history::name::Name;
use crate::history::objects::Names;
use crate::history::topics::read_from::ReadFrom;
use crate::history::topics::{Anomaly, AnomalyKind, Ending, Isolation, Sending, TopicChecker, TopicEvent};

/// The operations of clients that are each a producer and a consumer.
#[derive(Debug, Default)]
pub(crate) struct KafkaHistory {
    /// In the order of their invocations.
    pub operations: Vec<KafkaOperation>,
    /// The operation of each invocation and completion, in the order of the file.
    pub events: Vec<u32>,
    /// Each key stands for a partition.
    pub keys: Names,
    pub values: Names,
    /// Whether operations list their rebalances. The lines of a log do not.
    pub tells_rebalances: bool,
}

#[derive(Debug)]
pub(crate) struct KafkaOperation {
    pub process: u32,
    pub f: &'static str,
    /// Those of the completion, if there is one.
    pub steps: Vec<Step>,
    /// The keys of an `assign` or a `subscribe`, or else those that were rebalanced during the operation.
    pub keys: Vec<Name>,
    pub seeks_to_beginning: bool,
    pub outcome: Ending,
    pub invoked: Moment,
    pub completed: Option<Moment>,
}

/// The place of an invocation or a completion.
#[derive(Clone, Copy, Debug)]
pub(crate) struct Moment {
    /// Its index in [`KafkaHistory::events`].
    pub event: u32,
    pub line: u32,
    pub time: Option<u64>,
}

/// A part of an operation. Jepsen calls it a micro-operation.
#[derive(Debug)]
pub(crate) enum Step {
    Send {
        key: Name,
        value: Name,
        offset: Option<u64>,
    },
    /// The offsets and values for each key.
    Poll(Vec<(Name, Vec<(u64, Name)>)>),
    /// A poll whose result is not in the file.
    BlankPoll,
}

/// The result of the model on a history.
#[derive(Debug)]
pub(crate) struct Findings {
    /// The first one of each kind, causes before their consequences.
    pub anomalies: Vec<Anomaly>,
    /// The number of acknowledged records behind the last polled offset of their keys, and the first one in words.
    pub unpolled: Option<(usize, String)>,
    /// For each key, the first anomaly of the kind that stands first.
    pub by_key: BTreeMap<Name, Anomaly>,
    /// The keys of the records that `unpolled` counts.
    pub unpolled_keys: BTreeSet<Name>,
}

impl KafkaHistory {
    /// Returns `None` if `is_over` ends it early.
    pub fn judge(&self, is_over: &dyn Fn() -> bool) -> Option<Findings> {
        let value_names = (0..self.values.len()).map(|name| self.values.text(name as Name).to_owned()).collect();
        let has_transactions = self.operations.iter().any(|it| it.f == "txn" || it.steps.len() > 1);
        let mut translation = Translation {
            history: self,
            checker: TopicChecker::with_value_names(value_names),
            partitions: (0..self.keys.len()).map(|key| format!("key {}", self.keys.text(key as Name))).collect(),
            has_transactions,
            reads: if has_transactions { ReadFrom::of(self) } else { ReadFrom::default() },
            consumers: BTreeMap::new(),
        };
        // Each partition gets the number of its key.
        for name in &translation.partitions {
            translation.checker.partition(name);
        }
        let (mut first, mut by_key) = (BTreeMap::<AnomalyKind, Anomaly>::new(), BTreeMap::<Name, Anomaly>::new());
        let mut keep = |found: Vec<Anomaly>| {
            for anomaly in found {
                let is_first = |key: &Name| by_key.get(key).is_none_or(|known| anomaly.kind < known.kind);
                if let Some(key) = anomaly.partition.map(|key| key as Name).filter(is_first) {
                    by_key.insert(key, anomaly.clone());
                }
                first.entry(anomaly.kind).or_insert(anomaly);
            }
        };
        let mut cyclic = BTreeSet::new();
        while let Some(anomaly) = translation.reads.uncommitted_read(self, &cyclic).filter(|_| !is_over()) {
            cyclic.extend(anomaly.partition.map(|key| key as Name));
            keep(vec![anomaly]);
        }
        // An operation that never completes has an unknown outcome.
        let open = (0..).zip(&self.operations).filter(|(_, it)| it.completed.is_none()).map(|(index, _)| index);
        for (event, index) in self.events.iter().copied().chain(open).enumerate() {
            if event % EVENTS_BETWEEN_LOOKS == 0 && is_over() {
                return None;
            }
            let played = match self.operations[index as usize].invoked.event == event as u32 {
                true => translation.on_invoked(index as usize),
                false => translation.on_completed(index as usize),
            };
            played.expect("invariant: the reader has refused repeated values and unpaired events");
            keep(translation.checker.take_anomalies());
        }
        let unpolled = translation.checker.finish_with_all_polls();
        keep(translation.checker.take_anomalies());
        let unpolled_keys = translation.checker.unpolled_partitions().map(|key| key as Name).collect();
        Some(Findings { anomalies: first.into_values().collect(), unpolled, by_key, unpolled_keys })
    }

    /// For each key, the operations that send or poll its records.
    pub fn operations_by_key(&self) -> BTreeMap<Name, Vec<usize>> {
        let mut all = BTreeMap::<Name, Vec<usize>>::new();
        for (index, operation) in self.operations.iter().enumerate() {
            let keys = BTreeSet::from_iter(operation.steps.iter().flat_map(|step| match step {
                Step::Send { key, .. } => vec![*key],
                Step::Poll(polled) => polled.iter().map(|(key, _)| *key).collect(),
                Step::BlankPoll => Vec::new(),
            }));
            keys.into_iter().for_each(|key| all.entry(key).or_default().push(index));
        }
        all
    }

    /// The number of polls that have returned records, and of sends that have returned an offset.
    pub fn answers(&self) -> usize {
        let is_answer = |step: &&Step| match step {
            Step::Send { offset, .. } => offset.is_some(),
            Step::Poll(polled) => polled.iter().any(|(_, records)| !records.is_empty()),
            Step::BlankPoll => false,
        };
        self.operations.iter().flat_map(|operation| &operation.steps).filter(is_answer).count()
    }

    /// The line of the first poll that has succeeded, and whose records are not in the file.
    pub fn first_blank_poll(&self) -> Option<u32> {
        let mut succeeded = self.operations.iter().filter(|it| it.outcome == Ending::Ok);
        Some(succeeded.find(|it| it.steps.iter().any(|step| matches!(step, Step::BlankPoll)))?.completed?.line)
    }

    /// The arguments and answers of an operation, for people.
    pub fn words(&self, operation: &KafkaOperation) -> String {
        let of_key = |(key, records): &(Name, Vec<(u64, Name)>)| {
            let record = |&(offset, value): &(u64, Name)| format!("{} at {offset}", self.values.text(value));
            let shown = match &records[..] {
                [first, _, _, _, .., last] => {
                    format!("{}, {} more, {}", record(first), records.len() - 2, record(last))
                }
                few => Vec::from_iter(few.iter().map(record)).join(", "),
            };
            format!("key {}: {shown}", self.keys.text(*key))
        };
        let of_step = |step: &Step| match step {
            Step::Send { key, value, offset } => {
                let answer = offset.map_or(String::new(), |offset| format!(" ⇒ offset {offset}"));
                format!("{} to key {}{answer}", self.values.text(*value), self.keys.text(*key))
            }
            Step::BlankPoll => "⇒ no result".to_owned(),
            Step::Poll(polled) if polled.is_empty() => "⇒ nothing".to_owned(),
            Step::Poll(polled) => format!("⇒ {}", Vec::from_iter(polled.iter().map(of_key)).join("; ")),
        };
        match operation.f {
            "assign" | "subscribe" => {
                let keys = Vec::from_iter(operation.keys.iter().map(|&key| self.keys.text(key))).join(", ");
                format!("[{keys}]{}", if operation.seeks_to_beginning { " from the beginning" } else { "" })
            }
            _ => Vec::from_iter(operation.steps.iter().map(of_step)).join("; "),
        }
    }
}

struct Translation<'h> {
    history: &'h KafkaHistory,
    checker: TopicChecker,
    /// By key.
    partitions: Vec<String>,
    has_transactions: bool,
    reads: ReadFrom,
    consumers: BTreeMap<u32, Consumer>,
}

#[derive(Default)]
struct Consumer {
    is_subscribed: bool,
    /// The offset at which it goes on, for each key where that is known.
    positions: BTreeMap<Name, u64>,
}

impl Translation<'_> {
    fn on_invoked(&mut self, index: usize) -> Result<(), String> {
        let operation = &self.history.operations[index];
        let (producer, transaction) = (operation.process.into(), self.has_transactions.then_some(index as u64));
        for step in &operation.steps {
            let &Step::Send { key, value, .. } = step else { continue };
            let (partition, value) = (&self.partitions[key as usize], unique(key, value));
            let sending = Sending { producer, partition, value, transaction, ..Sending::default() };
            self.checker.observe(TopicEvent::Sending(sending), index)?;
        }
        Ok(())
    }

    fn on_completed(&mut self, index: usize) -> Result<(), String> {
        let operation = &self.history.operations[index];
        if matches!(operation.f, "assign" | "subscribe") {
            return self.on_assigned(index);
        }
        self.on_polls(index)?;
        let mut has_sent = false;
        for step in &operation.steps {
            let &Step::Send { key, value, offset } = step else { continue };
            let outcome = match operation.outcome {
                // The record of an aborted transaction may be in the log, and its offset promises nothing.
                Ending::Failed if self.has_transactions => Ending::Unknown,
                // Only a poll shows that a transaction with an unknown outcome was not aborted.
                Ending::Unknown if self.reads.polled.contains(&(key, value)) => Ending::Ok,
                Ending::Unknown if offset.is_some() && self.reads.committed.contains(&index) => Ending::Ok,
                outcome => outcome,
            };
            self.checker.observe(TopicEvent::Sent { value: unique(key, value), outcome, offset }, index)?;
            has_sent = true;
        }
        if has_sent && self.has_transactions {
            let ended = TopicEvent::Ended { transaction: index as u64, outcome: operation.outcome };
            self.checker.observe(ended, index)?;
        }
        Ok(())
    }

    fn on_assigned(&mut self, index: usize) -> Result<(), String> {
        let operation = &self.history.operations[index];
        if operation.outcome == Ending::Failed {
            return Ok(());
        }
        let consumer = self.consumers.entry(operation.process).or_default();
        let was_subscribed = std::mem::replace(&mut consumer.is_subscribed, operation.f == "subscribe");
        let is_certain = operation.outcome == Ending::Ok;
        let stays = is_certain && !was_subscribed && !operation.seeks_to_beginning;
        let kept = BTreeSet::from_iter(operation.keys.iter().filter(|_| stays));
        let mut moves =
            Vec::from_iter(consumer.positions.keys().filter(|key| !kept.contains(key)).map(|&key| (key, None)));
        if is_certain && operation.seeks_to_beginning {
            moves.extend(operation.keys.iter().map(|&key| (key, Some(0))));
        }
        moves.into_iter().try_for_each(|(key, offset)| self.move_to(index, key, offset))
    }

    fn on_polls(&mut self, index: usize) -> Result<(), String> {
        let operation = &self.history.operations[index];
        let rebalanced = BTreeSet::from_iter(&operation.keys);
        let mut before = BTreeMap::new();
        let polls = operation.steps.iter().filter_map(|step| if let Step::Poll(all) = step { Some(all) } else { None });
        for (key, records) in polls.flatten() {
            let Some(&(last, _)) = records.last() else { continue };
            let consumer = self.consumers.entry(operation.process).or_default();
            let may_be_untold = !before.contains_key(key) || !self.history.tells_rebalances;
            before.entry(*key).or_insert(consumer.positions.get(key).copied());
            if rebalanced.contains(key) || consumer.is_subscribed && may_be_untold {
                self.move_to(index, *key, None)?;
            }
            let records = &Vec::from_iter(records.iter().map(|&(offset, value)| (offset, unique(*key, value))));
            let (consumer, partition) = (operation.process.into(), &self.partitions[*key as usize]);
            let polled = TopicEvent::Polled { consumer, partition, records, isolation: Isolation::Committed };
            self.checker.observe(polled, index)?;
            self.consumers.entry(operation.process).or_default().positions.insert(*key, last.saturating_add(1));
        }
        before.retain(|_, _| operation.outcome != Ending::Ok);
        before.into_iter().try_for_each(|(key, offset)| self.move_to(index, key, offset))
    }

    fn move_to(&mut self, index: usize, key: Name, offset: Option<u64>) -> Result<(), String> {
        let process = self.history.operations[index].process;
        let positions = &mut self.consumers.entry(process).or_default().positions;
        match offset {
            Some(offset) => positions.insert(key, offset),
            None => positions.remove(&key),
        };
        let moved = TopicEvent::Moved { consumer: process.into(), partition: &self.partitions[key as usize], offset };
        self.checker.observe(moved, index)
    }
}

/// Jepsen's values are unique only within their key.
fn unique(key: Name, value: Name) -> u64 {
    u64::from(key) << u32::BITS | u64::from(value)
}

const EVENTS_BETWEEN_LOOKS: usize = 1024;
