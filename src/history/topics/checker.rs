//! The state of the model of topics, and its entry points.
//!
//! **Invariants**
//! - An outcome changes only from unknown to a known one.
//! - Records, partitions and transactions have dense numbers, in the order of their first event.

use std::collections::{BTreeMap, BTreeSet};

use crate::history::topics::absences::WholeRead;
use crate::history::topics::commits::Commits;
use crate::history::topics::gaps::Gaps;
use crate::history::topics::losses::Loss;
use crate::history::topics::polls::Cursor;
use crate::history::topics::records::{Record, Transaction};
use crate::history::topics::{Anomaly, AnomalyKind, Cleanup, Ending, TopicEvent};

/// Judges the events of one history.
#[derive(Debug, Default)]
pub(crate) struct TopicChecker {
    /// The operation of each event.
    operations: Vec<u32>,
    value_names: Vec<String>,
    pub(super) partitions: Vec<Partition>,
    partition_numbers: BTreeMap<String, usize>,
    pub(super) records: Vec<Record>,
    pub(super) by_value: BTreeMap<u64, usize>,
    /// The records with their offsets other than the first.
    pub(super) copies: BTreeSet<(usize, u64)>,
    /// The visible records that were made from each input.
    pub(super) outputs: BTreeMap<u64, Vec<usize>>,
    pub(super) transactions: Vec<Transaction>,
    transaction_numbers: BTreeMap<u64, usize>,
    pub(super) commits: Commits,
    /// The first condition that has ceased to hold for all partitions and groups.
    pub(super) unprotected: Option<String>,
    found: Vec<Anomaly>,
}

/// The number of an event, which stands for its time.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub(super) struct At(pub u32);

#[derive(Debug, Default)]
pub(super) struct Partition {
    pub name: String,
    pub deletes: bool,
    pub compacts: bool,
    pub losses: Vec<Loss>,
    /// Its records in the order of sending.
    pub records: Vec<usize>,
    /// The same for each key.
    pub by_key: BTreeMap<u64, Vec<usize>>,
    /// The first record that was acknowledged or read at each offset.
    pub by_offset: BTreeMap<u64, (usize, At)>,
    /// The offsets of acknowledged records, by producer and record.
    pub acknowledged: BTreeMap<(u64, usize), u64>,
    pub cursors: BTreeMap<u64, Cursor>,
    /// For each level of isolation.
    pub gaps: [Gaps; 2],
    pub whole_reads: Vec<WholeRead>,
}

/// An outcome, with the time at which it became known.
#[derive(Clone, Copy, Debug, Default)]
pub(super) struct Ended {
    pub outcome: Ending,
    pub at: Option<At>,
}

impl Ended {
    /// Returns false if the outcome was known before.
    pub fn set(&mut self, outcome: Ending, at: At) -> bool {
        let was_unknown = self.outcome == Ending::Unknown;
        if was_unknown {
            *self = Ended { outcome, at: Some(at) };
        }
        was_unknown
    }

    /// The time of its success.
    pub fn ok(self) -> Option<At> {
        self.at.filter(|_| self.outcome == Ending::Ok)
    }

    /// The time of its failure.
    pub fn failed(self) -> Option<At> {
        self.at.filter(|_| self.outcome == Ending::Failed)
    }
}

impl TopicChecker {
    /// A checker whose sentences name each value by the entry at its low 32 bits.
    pub fn with_value_names(value_names: Vec<String>) -> TopicChecker {
        TopicChecker { value_names, ..TopicChecker::default() }
    }

    /// Takes the next event, which belongs to this operation. The error says how it contradicts earlier events.
    pub fn observe(&mut self, event: TopicEvent<'_>, operation: usize) -> Result<(), String> {
        self.operations.push(operation as u32);
        match event {
            TopicEvent::Partition { partition, cleanup } => {
                let partition = self.partition(partition);
                self.partitions[partition].deletes |= cleanup == Cleanup::Delete;
                self.partitions[partition].compacts |= cleanup == Cleanup::Compact;
            }
            TopicEvent::Sending(sending) => self.on_sending(sending)?,
            TopicEvent::Sent { value, outcome, offset } => self.on_sent(value, outcome, offset)?,
            TopicEvent::Resent { value } => self.on_resent(value)?,
            TopicEvent::Ended { transaction, outcome } => self.on_ended(transaction, outcome)?,
            TopicEvent::Polled { consumer, partition, records, isolation } => {
                let partition = self.partition(partition);
                records.iter().for_each(|&record| self.on_polled(consumer, partition, record, isolation));
            }
            TopicEvent::Moved { consumer, partition, offset } => self.on_moved(consumer, partition, offset),
            TopicEvent::ReadAll { consumer, partition, start, end } => {
                self.on_read_all(consumer, partition, start..end)?;
            }
            TopicEvent::Committing { commit, group, partition, offset, transaction } => {
                let register = self.commits.register(group, partition);
                self.on_committing(commit, register, offset, transaction)?;
            }
            TopicEvent::Committed { commit, outcome, may_repeat } => {
                self.on_committed(commit, outcome)?.may_repeat |= may_repeat;
            }
            TopicEvent::Fetching { fetch } => self.on_fetching(fetch)?,
            TopicEvent::Fetched { fetch, group, partition, offset } => {
                let register = self.commits.register(group, partition);
                self.on_fetched(fetch, register, offset)?;
            }
            TopicEvent::Unprotected { partition, offset, condition } => {
                self.on_unprotected(partition, offset.unwrap_or(0), condition);
            }
            TopicEvent::Protected { partition } => self.on_protected(partition),
            TopicEvent::Began { transaction, partition } => {
                let transaction = self.transaction(transaction);
                self.transactions[transaction].coordinator = Some((self.partition(partition), self.now()));
            }
            TopicEvent::Group { group, partition } => {
                let partition = self.partition(partition);
                self.commits.coordinators.insert(group.to_owned(), partition);
            }
        }
        Ok(())
    }

    /// Judges the cases that later events could have explained. Call it once, after the last event.
    pub fn finish(&mut self) {
        self.finish_fetches();
        self.finish_absences();
    }

    /// The anomalies since the last call, in the order in which they became certain.
    pub fn take_anomalies(&mut self) -> Vec<Anomaly> {
        std::mem::take(&mut self.found)
    }

    /// The number of events so far.
    pub fn events(&self) -> usize {
        self.operations.len()
    }

    pub(super) fn now(&self) -> At {
        At(self.operations.len() as u32 - 1)
    }

    pub(super) fn partition(&mut self, name: &str) -> usize {
        self.partition_numbers.get(name).copied().unwrap_or_else(|| {
            self.partition_numbers.insert(name.to_owned(), self.partitions.len());
            self.partitions.push(Partition { name: name.to_owned(), ..Partition::default() });
            self.partitions.len() - 1
        })
    }

    pub(super) fn transaction(&mut self, id: u64) -> usize {
        *self.transaction_numbers.entry(id).or_insert_with(|| {
            self.transactions.push(Transaction { id, ..Transaction::default() });
            self.transactions.len() - 1
        })
    }

    pub(super) fn value_name(&self, value: u64) -> String {
        format!("value {}", self.value_names.get(value as u32 as usize).cloned().unwrap_or_else(|| value.to_string()))
    }

    pub(super) fn name(&self, record: usize) -> String {
        self.value_name(self.records[record].value)
    }

    pub(super) fn report(
        &mut self,
        kind: AnomalyKind,
        partition: Option<usize>,
        text: &str,
        events: &[Option<At>],
        excuse: Option<String>,
    ) {
        let operations = events.iter().flatten().map(|at| self.operations[at.0 as usize] as usize);
        let operations = BTreeSet::from_iter(operations).into_iter().collect();
        self.found.push(Anomaly { kind, partition, message: format!("{}: {text}", kind.name()), operations, excuse });
    }
}
