//! The answers about each key are those of one register, in real time.
//!
//! When the run ends, each key has an order of its operations in which every get returns the value that was put last, every
//! compare-and-set compares with it, and no operation comes before one that had returned at its invocation. An operation with an
//! unknown outcome (it timed out) may have a place anywhere after its invocation, or none.
//!
//! Source: Herlihy and Wing, "Linearizability": a history is linearizable if it is for each object alone.
//!
//! **How it is decided.** Machines apply the commands in the order in which they were committed. That order is a witness: if it
//! explains all answers about a key, no search is needed. It never decides alone. If it does not explain them,
//! [`decide()`] looks for another order: with monitors where values are distinct, else with a search, whose budget is counted in
//! steps, so that equal seeds end equally. (If the budget does not suffice, the run is undecided.) If there is no order, clients
//! got wrong answers. If there is another one, either the record of commits or an answer is wrong, which is a violation as well.

use std::collections::BTreeMap;

use litemap::LiteMap;

use crate::check::clients::contradiction::Contradiction;
use crate::check::event::{ObservedEvent, Seen};
use crate::check::kinds::clients::Kind;
use crate::check::{BuiltIn, Description, End, Evidence, ExercisedBy, Interests, Ledger, Subject, Violation};
use crate::history::engine::Budget;
use crate::history::engine::decide::{self, Part, Verdict, by_witness, decide};
use crate::history::engine::precedence::Precedence;
use crate::history::explain::{accusation, explanation, words};
use crate::history::format::intervals::{Interval, place};
use crate::history::key::{Held, KeyOperation};
use crate::history::model::Model;
use crate::history::name::{NIL, Name};
use crate::history::objects::{Action, Clock, Entry, OPEN, ObjectHistory};
use crate::history::operation::{Invocation, Operation, Outcome};
use crate::history::value;
use crate::ids::Offset;
use crate::machine::Command;
use crate::record::RecordBatch;
use crate::time::Instant;

#[derive(Debug)]
pub struct KvLinearizable {
    history: ObjectHistory,
    /// Operations under way, by their index in the run's history: which entry each is.
    running: LiteMap<usize, usize>,
    /// Entries without information: operations that did not happen, and gets without an answer.
    silent: Vec<usize>,
    /// The client and the time of each invocation, and its index in the run's history.
    invocations: Vec<(u32, u64, usize)>,
    commits: Commits,
    answers: u64,
    undecided: Option<String>,
}

/// The order in which changes were committed.
#[derive(Debug, Default)]
struct Commits {
    /// The end of the log that machines have applied so far.
    read: Offset,
    /// Positions of the calls of changes that were committed.
    order: Vec<u32>,
    /// How many commands each client has sent. It numbers them from 0 on.
    sent: BTreeMap<u32, u32>,
    /// Commands that were sent and are not committed, by their number: entries.
    awaited: BTreeMap<u64, usize>,
}

impl Default for KvLinearizable {
    fn default() -> KvLinearizable {
        KvLinearizable {
            history: ObjectHistory::new(Model::Kv, Clock::Nanoseconds),
            running: LiteMap::new(),
            silent: Vec::new(),
            invocations: Vec::new(),
            commits: Commits::default(),
            answers: 0,
            undecided: None,
        }
    }
}

impl KvLinearizable {
    fn on_invoked(&mut self, at: Instant, index: usize, operation: &Operation) {
        let Some(KeyOperation { key, command }) = operation.ask.on_key() else { return };
        let key = self.history.keys.name(&key.to_string());
        let (action, a, b) = match (command.expects(), command.writes()) {
            (_, None) => (Action::Read, NIL, NIL),
            (None, Some(value)) => (Action::Write, self.name(value), NIL),
            (Some(from), Some(to)) => (Action::Cas, self.name(from), self.name(to)),
        };
        let (process, call) = (operation.client.0, self.position(at));
        self.running.insert(index, self.history.entries.len());
        self.invocations.push((process, at.0, index));
        if action != Action::Read {
            let sent = self.commits.sent.entry(process).or_default();
            let number = value::number(operation.client, *sent);
            *sent += 1;
            self.commits.awaited.insert(number, self.history.entries.len());
        }
        self.history.entries.push(Entry { action, a, b, key, process, call, ret: OPEN });
    }

    fn on_returned(&mut self, at: Instant, index: usize, operation: &Operation) {
        let Some(entry) = self.running.remove(&index) else { return };
        let read = match (&operation.ask, &operation.outcome) {
            (_, Outcome::Open) => return,
            (ask @ Invocation::Key(KeyOperation { command, .. }), Outcome::Ok(told)) if ask.is_answered_by(told) => {
                told.found().filter(|found| command.expects() != Some(*found))
            }
            // The operation did not happen, or its answer cannot be read, which another property reports.
            _ => return self.silent.push(entry),
        };
        self.answers += 1;
        // A compare-and-set that found something else has only read it.
        if let Some(value) = read {
            let a = self.name(value);
            self.history.entries[entry] = Entry { action: Action::Read, a, b: NIL, ..self.history.entries[entry] };
        }
        self.history.entries[entry].ret = self.position(at);
    }

    /// Machines were given these batches. A batch counts when the first machine gets it.
    fn on_applied(&mut self, batches: &[RecordBatch]) {
        for batch in batches {
            if batch.base_offset() != self.commits.read {
                continue;
            }
            self.commits.read = batch.end();
            if !batch.is_control() && !self.commits.awaited.is_empty() {
                // A leader reads a batch before it appends it, so every committed batch is readable.
                let _ = batch.each_value(|_, value| {
                    value.and_then(Command::parse).into_iter().for_each(|(number, _)| self.commits(number));
                });
            }
        }
    }

    /// A command was committed. Its number tells it from equal commands, which may have been refused or lost.
    fn commits(&mut self, number: u64) {
        if let Some(entry) = self.commits.awaited.remove(&number) {
            self.commits.order.push(self.history.entries[entry].call);
        }
    }

    /// A new position for an event, after those of all earlier ones.
    fn position(&mut self, at: Instant) -> u32 {
        let position = u32::try_from(self.history.stamps.len()).expect("invariant: a run has fewer than 2³² events");
        self.history.stamps.push(at.0);
        position
    }

    fn name(&mut self, value: Held) -> Name {
        value.map_or(NIL, |value| self.history.values.name(&value::word(value)))
    }

    /// Events of one instant are ordered as in a history that was written down, so that both are judged alike.
    fn join_instants(&mut self) {
        let stamps = std::mem::take(&mut self.history.stamps);
        let entries = std::mem::take(&mut self.history.entries);
        let interval = |&Entry { action, a, b, key, process, call, ret }: &Entry| Interval {
            action,
            a,
            b,
            key,
            process,
            invoked: stamps[call as usize],
            returned: stamps.get(ret as usize).copied(),
        };
        let intervals: Vec<Interval> = entries.iter().map(interval).collect();
        let places = place(&mut self.history, &intervals);
        for call in &mut self.commits.order {
            let known = entries.binary_search_by_key(call, |entry| entry.call);
            *call = known.map_or(OPEN, |index| self.history.entries[places[index] as usize].call);
        }
    }

    fn judge(&mut self, end: &End<'_>, committed: Offset) -> Result<(), Violation> {
        let is_open_get = |entry: &usize| self.history.entries[*entry].action == Action::Read;
        self.silent.extend(self.running.values().filter(|entry| is_open_get(entry)));
        self.silent.sort();
        let silent = std::mem::take(&mut self.silent);
        let mut index = 0..;
        self.history.entries.retain(|_| index.next().is_some_and(|index| silent.binary_search(&index).is_err()));
        self.join_instants();
        // The order of commits is a witness only if machines have applied the whole committed log.
        let has_seen_all = self.commits.read > Offset::ZERO && self.commits.read >= committed;
        let orders = self.orders();
        let parts = decide::parts(&self.history);
        for (index, part) in parts.iter().enumerate() {
            let calls = orders.get(&part.key.0).map_or(&[][..], |calls| calls);
            let misfit = match has_seen_all.then(|| by_witness(&self.history, &part.entries, &numbers(part, calls))) {
                // The witness knows no ties.
                Some(Ok(_)) if !Precedence::of(&self.history, &part.entries).has_ties() => continue,
                Some(Err(misfit)) => Some(misfit),
                Some(Ok(_)) | None => None,
            };
            self.decide(end, &parts, index, misfit)?;
        }
        Ok(())
    }

    /// The calls of the changes of each key, in the order in which they were committed.
    fn orders(&self) -> BTreeMap<Name, Vec<u32>> {
        let mut orders: BTreeMap<Name, Vec<u32>> = BTreeMap::new();
        for call in &self.commits.order {
            let entries = &self.history.entries;
            let entry = entries.binary_search_by_key(call, |entry| entry.call).map(|index| &entries[index]);
            if let Some(entry) = entry.ok().filter(|entry| !entry.is_observation()) {
                orders.entry(entry.key).or_default().push(*call);
            }
        }
        orders
    }

    /// The indexes of these entries in the run's history. A client has one operation on keys at a time.
    fn places(&self, entries: &[Entry]) -> Vec<usize> {
        let place = |entry: &Entry| {
            let invocation = (entry.process, self.history.stamps[entry.call as usize]);
            self.invocations.iter().find(|(client, at, _)| (*client, *at) == invocation).map(|(.., index)| *index)
        };
        entries.iter().filter_map(place).collect()
    }

    /// Decides about a key without the order of commits. `misfit` is an operation that contradicts that order; `None` if the
    /// order is incomplete.
    fn decide(&mut self, end: &End<'_>, parts: &[Part], index: usize, misfit: Option<Entry>) -> Result<(), Violation> {
        let (history, part) = (&self.history, &parts[index]);
        let key = |part: &Part| history.keys.text(part.key.0).to_owned();
        match (decide(history, part, &BUDGET).verdict, misfit) {
            (Verdict::Linearizable, None) => Ok(()),
            (Verdict::Linearizable, Some(misfit)) => {
                let (operations, operation_told) = (self.places(&[misfit]), words::describe(history, &misfit));
                let kind = Kind::CommitsContradictAnswers { key: key(part), operations, operation_told };
                self.violated_in_the_end(end, None, kind)
            }
            (Verdict::NotLinearizable(refutation), _) => {
                let accused = accusation::first(history, parts, (index, &refutation), &BUDGET);
                let first = accused.part;
                let explanation = explanation::of_reason(history, &parts[first].entries, &accused.reason);
                let contradiction = Contradiction {
                    kind: accused.conflict.kind(),
                    key: Some(key(&parts[first])),
                    operations: self.places(&explanation.operations),
                    sentence: explanation.sentence,
                };
                Err(contradiction.violation(Self::DESCRIPTION.name, end.at))
            }
            (Verdict::Undecided(exhausted), _) => {
                let why = format!("{} exhausted on the operations of key {}", exhausted.name(), key(part));
                self.undecided.get_or_insert(why);
                Ok(())
            }
        }
    }
}

/// The entries of a part that have these calls.
fn numbers(part: &Part, calls: &[u32]) -> Vec<u32> {
    let number = |call: &u32| part.entries.binary_search_by_key(call, |entry| entry.call);
    calls.iter().map(|call| number(call).expect("invariant: a key's entries are in its part") as u32).collect()
}

impl BuiltIn for KvLinearizable {
    const DESCRIPTION: Description = Description {
        name: "kv_linearizable",
        statement: "For each key there is an order of its operations, in real time, that explains every answer \
                    (Herlihy and Wing, linearizability).",
        needs: &[Evidence::KEYS],
        not_for_kafka: Some("its adapter offers appends and reads, and no operations on keys"),
        judges: Subject::History,
        exercised_by: ExercisedBy::KeyOperations,
        not_for_libraries: Some("an adapter offers appends and reads, which `log_linearizable` judges"),
        ..Description::SAFETY
    };

    fn interests(&self) -> Interests {
        Interests::INVOKED | Interests::RETURNED | Interests::APPLIED
    }

    fn observe(&mut self, seen: &Seen<'_>) -> Result<(), Violation> {
        let at = seen.observation.at;
        match seen.observation.what {
            ObservedEvent::Invoked { index, operation } => self.on_invoked(at, index, operation),
            ObservedEvent::Returned { index, operation } => self.on_returned(at, index, operation),
            ObservedEvent::Applied { batches, .. } => self.on_applied(batches),
            _ => {}
        }
        Ok(())
    }

    fn finish(&mut self, end: &End<'_>, ledger: &Ledger) -> Result<(), Violation> {
        self.judge(end, ledger.committed_end())
    }

    fn undecided(&self) -> Option<&str> {
        self.undecided.as_deref()
    }

    fn entries(&self) -> usize {
        self.running.len() + self.commits.awaited.len()
    }

    fn exercised(&self) -> u64 {
        self.answers
    }
}

/// The limits of a decision about one key. A search of a run takes some thousand steps.
const BUDGET: Budget<'static> = Budget { steps_max: 20_000_000, bytes_max: 256 << 20, is_over: &|| false };

#[cfg(test)]
mod tests {
    use super::*;
    use crate::check::event::Observation;
    use crate::check::fixture::{Stage, mark, tail};
    use crate::history::{ClientId, Completion, key};
    use crate::ids::Epoch;
    use crate::raft::note::Note;
    use crate::record::BatchBuilder;
    use crate::time::Timestamp;

    /// Operations that a client has, one after another unless told otherwise.
    struct Keys {
        stage: Stage,
        operations: Vec<Operation>,
    }

    impl Keys {
        fn new() -> Keys {
            Keys { stage: Stage::of(KvLinearizable::default(), 3), operations: Vec::new() }
        }

        /// A client asks that has asked for nothing else.
        fn asks(&mut self, ask: Invocation) -> usize {
            self.asks_as(ClientId(self.operations.len() as u32), ask)
        }

        fn asks_as(&mut self, client: ClientId, ask: Invocation) -> usize {
            let index = self.operations.len();
            self.operations.push(Operation { client, ask, ..tail(Outcome::Open) });
            let operation = &self.operations[index];
            self.stage.see(Observation::NO_NODE, ObservedEvent::Invoked { index, operation }).unwrap();
            index
        }

        fn is_told(&mut self, index: usize, outcome: Outcome) {
            self.operations[index].outcome = outcome;
            let operation = &self.operations[index];
            self.stage.see(Observation::NO_NODE, ObservedEvent::Returned { index, operation }).unwrap();
        }

        fn does(&mut self, ask: Invocation, told: Completion) {
            let index = self.asks(ask);
            self.is_told(index, Outcome::Ok(told));
        }

        /// Machines are given what these operations asked for, in this order.
        fn are_committed(&mut self, base: u64, order: &[usize]) {
            let mut builder = BatchBuilder::new(Timestamp(0));
            for &index in order {
                let KeyOperation { key, command } = self.operations[index].ask.on_key().expect("a key");
                let command = match command {
                    key::Command::Put { value } => Command::Put { key, value },
                    key::Command::Cas { from, to } => Command::Cas { key, from, to },
                    _ => unreachable!("a command"),
                };
                let client = self.operations[index].client;
                let is_command = |operation: &&Operation| operation.client == client && operation.ask.is_write();
                let sent = self.operations[..index].iter().filter(is_command).count() as u32;
                builder.push(None, Some(&command.encode(value::number(client, sent), 0)));
            }
            let batch = builder.build().stamped(Offset(base), Epoch(1));
            let end = batch.end();
            // Every machine is given it.
            for node in 0..3 {
                self.stage
                    .see(node, ObservedEvent::Applied { batches: std::slice::from_ref(&batch), end, machine: 0 })
                    .unwrap();
            }
        }

        fn put(&mut self, value: u64) {
            self.does(Invocation::put(1, value), Completion::Written { offset: Some(0) });
        }

        fn get(&mut self, value: Option<u64>) {
            self.does(Invocation::get(1), Completion::Got { value });
        }

        fn cas(&mut self, from: Option<u64>, to: u64, found: Option<u64>) {
            self.does(Invocation::cas(1, from, to), Completion::Compared { offset: Some(0), found });
        }

        fn end(mut self) -> Result<u64, Violation> {
            self.stage.finish(End::default())?;
            Ok(self.stage.exercised())
        }
    }

    #[test]
    fn answers_of_one_register() {
        let mut keys = Keys::new();
        keys.get(None);
        keys.cas(None, 3, None);
        keys.put(4);
        keys.put(3);
        keys.cas(Some(4), 5, Some(3));
        keys.cas(Some(3), 5, Some(3));
        keys.get(Some(5));
        keys.does(Invocation::get(2), Completion::Got { value: None });
        assert_eq!(keys.end().unwrap(), 8);
    }

    #[test]
    fn what_timed_out_may_have_happened_late_or_never_and_what_was_refused_never() {
        let mut keys = Keys::new();
        let put = keys.asks(Invocation::put(1, 7));
        keys.is_told(put, Outcome::Open);
        let get = keys.asks(Invocation::get(1));
        keys.is_told(get, Outcome::Failed);
        keys.asks(Invocation::get(1));
        keys.asks(Invocation::cas(1, Some(9), 8));
        keys.put(9);
        keys.get(Some(9));
        keys.get(Some(7));
        keys.end().unwrap();
        let mut keys = Keys::new();
        let put = keys.asks(Invocation::put(1, 7));
        keys.is_told(put, Outcome::Failed);
        keys.get(Some(7));
        assert!(keys.end().unwrap_err().message.ends_with("Nothing ever wrote 7"));
    }

    #[test]
    fn a_stale_get() {
        let mut keys = Keys::new();
        keys.put(3);
        keys.put(4);
        keys.get(Some(3));
        let message = keys.end().unwrap_err().message;
        assert!(message.starts_with("stale read on key 1: at"), "{message}");
        assert!(message.ends_with("client 2 read 3. Nothing wrote 3 in between"), "{message}");
    }

    #[test]
    fn only_one_of_two_equal_compare_and_sets_succeeds() {
        let mut keys = Keys::new();
        keys.put(3);
        keys.cas(Some(3), 4, Some(3));
        keys.cas(Some(3), 5, Some(3));
        assert!(keys.end().unwrap_err().message.starts_with("stale compare-and-set on key 1: at"));
    }

    #[test]
    fn the_order_of_commits_explains_what_overlaps() {
        let mut keys = Keys::new();
        let [first, second] = [3, 4].map(|value| keys.asks(Invocation::put(1, value)));
        let swap = keys.asks(Invocation::cas(1, Some(4), 5));
        let refused = keys.asks(Invocation::cas(1, Some(4), 6));
        keys.are_committed(0, &[second, swap, refused, first]);
        for put in [first, second] {
            keys.is_told(put, Outcome::Ok(Completion::Written { offset: Some(0) }));
        }
        keys.is_told(refused, Outcome::Ok(Completion::Compared { offset: Some(2), found: Some(5) }));
        keys.get(Some(3));
        keys.end().unwrap();
    }

    #[test]
    fn answers_must_fit_the_order_of_commits() {
        let mut keys = Keys::new();
        keys.put(3);
        keys.put(4);
        keys.get(Some(4));
        keys.are_committed(0, &[1, 0]);
        let message = keys.end().unwrap_err().message;
        assert!(message.contains("contradicts the order in which the commands were committed"), "{message}");
        // Where no order explains it, that is what is wrong.
        let mut keys = Keys::new();
        keys.put(3);
        keys.put(4);
        keys.get(Some(3));
        keys.are_committed(0, &[0, 1]);
        assert!(keys.end().unwrap_err().message.ends_with("Nothing wrote 3 in between"));
    }

    #[test]
    fn a_witness_that_has_not_seen_everything_is_not_heard() {
        let mut keys = Keys::new();
        keys.put(3);
        keys.are_committed(1, &[0]);
        keys.get(Some(3));
        keys.end().unwrap();
    }

    #[test]
    fn a_witness_that_has_not_seen_the_end_is_not_heard() {
        let mut keys = Keys::new();
        keys.put(3);
        keys.put(4);
        keys.stage.leads(0, 1).unwrap();
        for node in 0..3 {
            keys.stage.node(node).write(&[mark(0, 1, 1), mark(1, 2, 1)]).sync();
        }
        keys.stage.node(0).high_watermark(2);
        keys.stage.note(0, Note::HighWatermark { to: Offset(2) }).unwrap();
        keys.are_committed(0, &[0]);
        keys.get(Some(4));
        keys.end().unwrap();
    }

    #[test]
    fn of_equal_puts_of_a_client_the_first_is_committed_first() {
        let mut keys = Keys::new();
        let again = Invocation::put(1, 3);
        let first = keys.asks_as(ClientId(7), again.clone());
        keys.is_told(first, Outcome::Open);
        keys.put(4);
        let second = keys.asks_as(ClientId(7), again);
        keys.is_told(second, Outcome::Ok(Completion::Written { offset: Some(2) }));
        keys.are_committed(0, &[first, 1, second]);
        keys.get(Some(3));
        keys.end().unwrap();
    }

    #[test]
    fn a_put_that_was_given_up_is_not_taken_for_an_equal_one() {
        for given_up in [Outcome::Failed, Outcome::Open] {
            let mut keys = Keys::new();
            let again = Invocation::put(1, 3);
            let first = keys.asks_as(ClientId(7), again.clone());
            keys.is_told(first, given_up);
            let second = keys.asks_as(ClientId(7), again);
            keys.are_committed(0, &[second]);
            keys.is_told(second, Outcome::Ok(Completion::Written { offset: Some(0) }));
            keys.get(Some(3));
            keys.end().unwrap();
        }
    }
}
