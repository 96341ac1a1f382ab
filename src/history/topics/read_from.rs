//! Which operations of a recorded history have polled the records of which others.
//!
//! A `read_committed` poll gets a record only after the commit of its transaction, and before the commit of the poll's own
//! transaction. So a poll proves a commit, and a cycle of such reads contains a read of an uncommitted record.

use std::collections::{BTreeMap, BTreeSet};

use crate::history::name::Name;
use crate::history::topics::recorded::{KafkaHistory, Step};
use crate::history::topics::{Anomaly, AnomalyKind};

/// Operations have their index in the history, and records their key and value.
#[derive(Default)]
pub(super) struct ReadFrom {
    /// By reader: each writer, with one of the records.
    writers: Vec<BTreeMap<usize, (Name, Name)>>,
    pub polled: BTreeSet<(Name, Name)>,
    /// The writers of those records.
    pub committed: BTreeSet<usize>,
}

#[derive(Clone, Copy, PartialEq, Eq)]
enum Visit {
    New,
    OnPath,
    Done,
}

impl ReadFrom {
    /// For a history whose operations are transactions.
    pub fn of(history: &KafkaHistory) -> ReadFrom {
        let steps = || (0..).zip(&history.operations).flat_map(|(at, it)| it.steps.iter().map(move |step| (at, step)));
        let sender_of = BTreeMap::from_iter(steps().filter_map(|(index, step)| match *step {
            Step::Send { key, value, .. } => Some(((key, value), index)),
            Step::Poll(_) | Step::BlankPoll => None,
        }));
        let mut found = ReadFrom { writers: vec![BTreeMap::new(); history.operations.len()], ..ReadFrom::default() };
        for (reader, step) in steps() {
            let Step::Poll(polled) = step else { continue };
            for record in polled.iter().flat_map(|(key, records)| records.iter().map(|(_, value)| (*key, *value))) {
                let Some(&writer): Option<&usize> = sender_of.get(&record) else { continue };
                found.writers[reader].entry(writer).or_insert(record);
                found.polled.insert(record);
                found.committed.insert(writer);
            }
        }
        found
    }

    /// The first cycle of reads that avoids these keys, as an anomaly. Its partition is a key.
    pub fn uncommitted_read(&self, history: &KafkaHistory, avoided: &BTreeSet<Name>) -> Option<Anomaly> {
        let (cycle, kind) = (self.cycle(avoided)?, AnomalyKind::UncommittedRead);
        let (reader, writer) = (cycle[0], cycle[1 % cycle.len()]);
        let (key, value) = self.writers[reader][&writer];
        let read = format!(
            "transaction {reader} polled value {} of key {}",
            history.values.text(value),
            history.keys.text(key)
        );
        let why = match cycle.len() {
            1 => ", which it had sent itself and not yet committed".to_owned(),
            count => format!(" from transaction {writer}, in a cycle of {count} transactions that each poll the next"),
        };
        let operations = BTreeSet::from_iter(cycle).into_iter().collect();
        Some(Anomaly {
            kind,
            partition: Some(key as usize),
            message: format!("{}: {read}{why}", kind.name()),
            operations,
            excuse: None,
        })
    }

    /// A search in depth. Its path can be as long as the history, so it does not recurse.
    fn cycle(&self, avoided: &BTreeSet<Name>) -> Option<Vec<usize>> {
        let mut visits = vec![Visit::New; self.writers.len()];
        let writers_of = |reader: usize| {
            self.writers[reader].iter().filter(move |(_, (key, _))| !avoided.contains(key)).map(|(writer, _)| writer)
        };
        for first in 0..visits.len() {
            let mut path = vec![(first, writers_of(first))];
            while let Some((reader, writers)) = path.last_mut() {
                visits[*reader] = Visit::OnPath;
                match writers.find(|writer| visits[**writer] != Visit::Done) {
                    Some(&writer) if visits[writer] == Visit::OnPath => {
                        return Some(path.iter().map(|(it, _)| *it).skip_while(|it| *it != writer).collect());
                    }
                    Some(&writer) => path.push((writer, writers_of(writer))),
                    None => {
                        visits[*reader] = Visit::Done;
                        path.pop();
                    }
                }
            }
        }
        None
    }
}
