//! Traces each read to the writes that it saw, and finds the anomalies that need no cycle.
//!
//! All reads of a list should be prefixes of its longest read. So only that read, and the reads that contradict it, are
//! traced element by element.

use crate::history::transactions::anomaly::{Examples, Kind};
use crate::history::transactions::groups::Groups;
use crate::history::transactions::history::{Ending, History, KeyKind};
use crate::history::transactions::words::Words;
use crate::history::transactions::writes::Writes;
use crate::history::workload::promise::Level;

/// The facts that the reads of a history show.
pub(super) struct Reads {
    pub(super) keys: Vec<KeyReads>,
    /// By transaction: it committed, or its ending is unknown and a read saw one of its writes.
    pub(super) took_effect: Vec<bool>,
    /// By step: the last read that was traced to this write.
    pub(super) seen_by: Vec<Option<usize>>,
}

/// The facts about one key.
#[derive(Default)]
pub(super) struct KeyReads {
    /// In the order of the steps.
    pub(super) observations: Vec<Observation>,
    /// For a list: its longest read, and then the reads that contradict it.
    pub(super) orders: Vec<Order>,
}

/// A read of a state that other transactions made. It excludes the reader's own appends.
#[derive(Clone, Copy)]
pub(super) struct Observation {
    pub(super) read: usize,
    /// The number of values in the state.
    pub(super) length: usize,
    /// The write that made the state, or `None` for the empty state.
    pub(super) source: Option<usize>,
    /// The first write of the reader to the key, if the read precedes it.
    pub(super) update: Option<usize>,
}

/// The order of appends that one read of a list shows.
pub(super) struct Order {
    pub(super) read: usize,
    /// Without those of aborted transactions, and without repetitions.
    pub(super) appends: Vec<usize>,
}

impl Reads {
    /// Adds the anomalies of the reads to `examples`.
    pub(super) fn new(history: &History, writes: &Writes, words: &Words, examples: &mut Examples) -> Reads {
        let took_effect = history.transactions.iter().map(|transaction| transaction.ending == Ending::Committed);
        let seen_by = vec![None; history.steps.len()];
        let reads = Reads { keys: Vec::new(), took_effect: took_effect.collect(), seen_by };
        let mut tracer = Tracer { history, writes, words, examples, reads };
        let steps = Vec::from_iter(0..history.steps.len());
        let by_key = Groups::new(history.keys.len(), &steps, |&step| history.steps[step].key);
        for key in 0..history.keys.len() {
            let traced = tracer.trace_key(key, by_key.of(key));
            tracer.reads.keys.push(traced);
        }
        tracer.reads
    }
}

struct Tracer<'a> {
    history: &'a History,
    writes: &'a Writes,
    words: &'a Words<'a>,
    examples: &'a mut Examples,
    reads: Reads,
}

impl Tracer<'_> {
    fn trace_key(&mut self, key: usize, steps: &[usize]) -> KeyReads {
        let history = self.history;
        let mut traced = KeyReads::default();
        let reads = steps.iter().copied().filter(|&step| !history.is_write(step));
        match history.keys[key] {
            KeyKind::List => traced.orders = self.trace_lists(&Vec::from_iter(reads)),
            KeyKind::Register => {
                for read in reads {
                    if let Some(&value) = history.values(read).first() {
                        self.trace_value(read, value);
                    }
                }
            }
        }
        for own_steps in steps.chunk_by(|&one, &other| history.owner(one) == history.owner(other)) {
            self.observe(own_steps, &mut traced.observations);
        }
        self.find_lost_updates(&traced.observations);
        traced
    }

    fn trace_lists(&mut self, reads: &[usize]) -> Vec<Order> {
        let (history, words) = (self.history, self.words);
        let Some(&longest) = reads.iter().rev().max_by_key(|&&read| history.values(read).len()) else {
            return Vec::new();
        };
        let mut orders = vec![self.trace_list(longest)];
        for &read in reads.iter().filter(|&&read| !history.values(longest).starts_with(history.values(read))) {
            self.examples.add(Kind::IncompatibleOrder, Level::ReadCommitted, || {
                (words.diverging_lists(read, longest), vec![history.owner(read), history.owner(longest)])
            });
            orders.push(self.trace_list(read));
        }
        orders
    }

    fn trace_list(&mut self, read: usize) -> Order {
        let (history, words) = (self.history, self.words);
        let mut appends = Vec::new();
        for &value in history.values(read) {
            let Some(append) = self.trace_value(read, value) else { continue };
            let previous = self.writes.previous(append);
            if let Some(missing) = previous.filter(|&previous| self.reads.seen_by[previous] != Some(read)) {
                self.examples.add(Kind::IncompatibleOrder, Level::ReadCommitted, || {
                    let (reading, appending) = (words.step_around(read, value), words.step(missing));
                    let message = format!("{reading}, but {appending} before it appended {}", words.value(value));
                    (message, vec![history.owner(read), history.owner(append)])
                });
            }
            appends.push(append);
        }
        Order { read, appends }
    }

    /// The write of a value in a read, unless the value should not be there.
    fn trace_value(&mut self, read: usize, value: u32) -> Option<usize> {
        let (history, words) = (self.history, self.words);
        let reader = history.owner(read);
        let reading = || words.step_around(read, value);
        let Some(write) = self.writes.find(history.steps[read].key, value) else {
            self.examples.add(Kind::GarbageRead, Level::ReadUncommitted, || {
                let (verb, value) = (words.verb(read), words.value(value));
                (format!("{}, but no transaction {verb} {value} to that key", reading()), vec![reader])
            });
            return None;
        };
        let writer = history.owner(write);
        if self.reads.seen_by[write].replace(read) == Some(read) {
            self.examples.add(Kind::DuplicateElements, Level::ReadUncommitted, || {
                let (name, value) = (words.owner(write), words.value(value));
                let message = format!("{}, with {value} more than once, but {name} appended it once", reading());
                (message, vec![reader, writer])
            });
            return None;
        }
        if history.ending(write) == Ending::Aborted {
            self.examples.add(Kind::G1a, Level::ReadCommitted, || {
                let (name, verb, value) = (words.owner(write), words.verb(write), words.value(value));
                (format!("{}, but {name}, which {verb} {value}, failed", reading()), vec![reader, writer])
            });
            return None;
        }
        self.reads.took_effect[writer] = true;
        Some(write)
    }

    /// Goes through the steps of one transaction on one key.
    fn observe(&mut self, steps: &[usize], observations: &mut Vec<Observation>) {
        let (history, words) = (self.history, self.words);
        let first_write = steps.iter().copied().find(|&step| history.is_write(step));
        let mut own_values = Vec::new();
        let mut last_write = None;
        let mut last_read: Option<(usize, &[u32])> = None;
        for &step in steps {
            let values = history.values(step);
            let is_register = history.kind(step) == KeyKind::Register;
            if history.is_write(step) {
                if is_register {
                    own_values.clear();
                }
                own_values.push(values[0]);
                last_write = Some(step);
                continue;
            }
            let Some(state) = values.strip_suffix(own_values.as_slice()) else {
                let message = || words.missed_writes(step, &own_values);
                self.examples.add(Kind::Internal, Level::ReadCommitted, || (message(), vec![history.owner(step)]));
                continue;
            };
            if is_register && last_write.is_some() {
                continue;
            }
            if let Some((earlier, _)) = last_read.filter(|&(_, earlier_state)| earlier_state != state) {
                self.examples.add(Kind::Internal, Level::SnapshotIsolation, || {
                    let (first, second) = (words.step(earlier), words.result(step));
                    let message = format!("{first} and then as {second}, which its own writes do not explain");
                    (message, vec![history.owner(step)])
                });
            }
            last_read = Some((step, state));
            let update = first_write.filter(|_| last_write.is_none());
            observations.extend(self.observation(step, state, update));
        }
    }

    /// `None` if no other transaction that took effect made the state.
    fn observation(&mut self, read: usize, state: &[u32], update: Option<usize>) -> Option<Observation> {
        let (history, words) = (self.history, self.words);
        let Some(&last) = state.last() else {
            return Some(Observation { read, length: 0, source: None, update });
        };
        let source = self.writes.find(history.steps[read].key, last)?;
        let (reader, writer) = (history.owner(read), history.owner(source));
        if reader == writer {
            // An earlier write in this place is a duplicate or out of order, which `trace_list` reports.
            if source > read {
                self.examples.add(Kind::Internal, Level::ReadCommitted, || {
                    let (verb, value) = (words.verb(source), words.value(last));
                    (format!("{} before it {verb} {value} itself", words.step_around(read, last)), vec![reader])
                });
            }
            return None;
        }
        if history.ending(source) == Ending::Aborted {
            return None;
        }
        if let Some(next) = self.writes.next(source) {
            self.examples.add(Kind::G1b, Level::ReadCommitted, || {
                let (reading, name, verb) = (words.step_around(read, last), words.owner(source), words.verb(source));
                let (seen, following) = (words.value(last), words.value(history.values(next)[0]));
                (format!("{reading}, but {name} {verb} {seen} and then {following}"), vec![reader, writer])
            });
            return None;
        }
        Some(Observation { read, length: state.len(), source: Some(source), update })
    }

    fn find_lost_updates(&mut self, observations: &[Observation]) {
        let (history, words) = (self.history, self.words);
        let updates = observations.iter().filter_map(|seen| Some((seen.source, seen.update?, seen.read)));
        let mut updates = Vec::from_iter(updates);
        updates.sort();
        updates.dedup_by_key(|&mut (source, update, _)| (source, update));
        for pair in updates.windows(2) {
            let [(source, one_write, one_read), (other_source, other_write, other_read)] = [pair[0], pair[1]];
            if source == other_source && history.values(one_read) == history.values(other_read) {
                self.examples.add(Kind::LostUpdate, Level::SnapshotIsolation, || {
                    let message = words.lost_update(one_read, [one_write, other_write]);
                    (message, vec![history.owner(one_read), history.owner(other_read)])
                });
            }
        }
    }
}
