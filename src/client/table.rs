//! A client of the key-value machine: one operation at a time, each with several requests.
//!
//! | operation | requests | result |
//! |---|---|---|
//! | put | Produce | the acknowledgement |
//! | compare-and-set | Produce, Fetches up to its record | what the client's machine found when it applied that record |
//! | get | ListOffsets(latest), Fetches up to that offset | what the client's machine holds at that offset |
//!
//! A Produce response contains the offset of a command, but not its result. So the client has a machine of its own, and
//! applies the log to it from the beginning. The machine's code is the same as in the nodes, so it has the same state
//! at the same offset. A get is linearizable because the end of the log is: everything that was acknowledged before the
//! get was invoked lies below that end.
//!
//! If the leader has cleaned the records that the client needs, the client restores its machine from the leader's snapshot. A get
//! may answer from this later state. A compare-and-set whose record the snapshot covers has an unknown outcome.
//!
//! **Invariants**: the machine has applied exactly the commands below `position`; a command's number is used once.

use bytes::Bytes;

use crate::client::Completion;
use crate::client::invocation::{Invocation, NextStep};
use crate::client::snapshots::LogStart;
use crate::history;
use crate::history::key::{self, KeyOperation};
use crate::history::{ClientId, Outcome, value};
use crate::ids::Offset;
use crate::log::SnapshotId;
use crate::log::snapshot::Snapshot;
use crate::machine::{Command, KvMachine};
use crate::plant::{Plant, Plants};
use crate::protocol::errors;
use crate::record::RecordBatch;

/// The client's machine and its operation under way. The module page explains the requests.
#[derive(Clone, Debug)]
pub struct Table {
    client: ClientId,
    value_bytes: usize,
    machine: KvMachine,
    position: Offset,
    commands: u32,
    task: Option<Task>,
    plants: Plants,
}

/// The operation under way.
#[derive(Clone, Copy, Debug)]
enum Task {
    /// A put waits for its acknowledgement.
    Put,
    /// A compare-and-set waits for its acknowledgement.
    Cas { key: u32, number: u64 },
    /// A compare-and-set was acknowledged at this offset, and the client reads up to it.
    Compare { number: u64, at: Offset, found: Option<Found> },
    /// A get waits for the end of the log.
    Get { key: u32 },
    /// A get reads up to the end that it was told.
    Look { key: u32, end: Offset },
}

/// The command at an acknowledged offset, and the value that it found.
#[derive(Clone, Copy, Debug)]
struct Found {
    number: u64,
    value: Option<u64>,
}

impl Table {
    /// A client that has read nothing yet.
    pub fn new(client: ClientId, value_bytes: usize, plants: Plants) -> Table {
        let (machine, position) = (KvMachine::new(plants), Offset::ZERO);
        Table { client, value_bytes, machine, position, commands: 0, task: None, plants }
    }

    /// The first request of an operation on a key; `None` for other operations.
    pub(crate) fn on_invocation(&mut self, ask: &history::Invocation) -> Option<Invocation> {
        let KeyOperation { key, command } = ask.on_key()?;
        let command = match command {
            key::Command::Get if self.plants.contains(Plant::GetsSkipTail) => {
                self.start(Task::Look { key, end: self.position });
                return Some(Invocation::Fetch { from: self.position });
            }
            key::Command::Get => {
                self.start(Task::Get { key });
                return Some(Invocation::Tail);
            }
            key::Command::Put { value } => Command::Put { key, value },
            key::Command::Cas { from, to } => Command::Cas { key, from, to },
            key::Command::Delete => unreachable!("only the clients of a whole server delete keys"),
        };
        let number = value::number(self.client, self.commands);
        self.commands = self.commands.checked_add(1).expect("invariant: a client writes fewer than 2³² commands");
        self.start(if matches!(command, Command::Put { .. }) {
            Task::Put
        } else {
            Task::Cas { key: command.key(), number }
        });
        Some(Invocation::Produce { values: vec![command.encode(number, self.value_bytes)] })
    }

    /// Takes the result of a request of the operation under way, and returns the next step; `None` if no operation is
    /// under way.
    pub(crate) fn on_completion(&mut self, told: &Completion) -> Option<NextStep> {
        let task = self.task.take()?;
        Some(match (task, told) {
            (Task::Put, Completion::Produced { base }) => {
                NextStep::End(Outcome::Ok(history::Completion::Written { offset: Some(base.0) }))
            }
            (Task::Cas { .. }, Completion::Produced { base }) if *base < self.position => {
                unreadable(format!("acknowledged at offset {base}, which the client had read before its write"))
            }
            (Task::Cas { key, .. }, Completion::Produced { base }) if self.plants.contains(Plant::CasJudgedEarly) => {
                let (offset, found) = (base.0, self.machine.get(key));
                NextStep::End(Outcome::Ok(history::Completion::Compared { offset: Some(offset), found }))
            }
            (Task::Cas { number, .. }, Completion::Produced { base }) => {
                self.read_on(Task::Compare { number, at: *base, found: None })
            }
            (Task::Get { key }, Completion::Tail { end }) => self.look(Task::Look { key, end: *end }),
            (task, Completion::Fetched { batches, .. }) => {
                let task = self.apply(task, batches);
                self.look(task)
            }
            (_, Completion::Unreadable { reason }) => unreadable(reason.clone()),
            // The client reads only below an end that it was told.
            (Task::Look { .. } | Task::Compare { .. }, Completion::Failed { error: errors::OFFSET_OUT_OF_RANGE }) => {
                unreadable("an existing offset is out of range".to_owned())
            }
            // A read that does not finish has no effect, so it has failed.
            (Task::Get { .. } | Task::Look { .. }, _) => NextStep::End(Outcome::Failed),
            (Task::Put | Task::Cas { .. }, Completion::Failed { .. }) => NextStep::End(Outcome::Failed),
            // The command may be in the log; or it is there, but its result is unknown.
            (Task::Put | Task::Cas { .. } | Task::Compare { .. }, _) => NextStep::End(Outcome::Open),
        })
    }

    /// The leader has cleaned the records at the client's position. The next step fetches its snapshot, if it has one.
    pub(crate) fn on_below_start(&mut self, start: LogStart) -> NextStep {
        if let Some(id) = start.snapshot.filter(|id| id.end >= start.offset) {
            return NextStep::Ask(Invocation::Snapshot { id });
        }
        self.task = None;
        unreadable(format!("the log starts at offset {}, and no snapshot covers the records below it", start.offset))
    }

    /// Takes the file of that snapshot, and returns the next step of the operation under way.
    pub(crate) fn on_snapshot(&mut self, id: SnapshotId, file: &Bytes) -> NextStep {
        let task = self.task.take().expect("invariant: only an operation on a key fetches a snapshot");
        let Some(machine) = restored(id, file, self.plants) else {
            return unreadable(format!("the snapshot up to offset {} holds no key-value machine", id.end));
        };
        (self.machine, self.position) = (machine, id.end);
        match task {
            Task::Compare { at, .. } if at < id.end => NextStep::End(Outcome::Open),
            task => self.look(task),
        }
    }

    fn start(&mut self, task: Task) {
        assert!(self.task.is_none(), "a table has one operation at a time");
        self.task = Some(task);
    }

    /// Ends the operation if enough has been read; otherwise reads on.
    fn look(&mut self, task: Task) -> NextStep {
        match task {
            Task::Look { key, end } if end <= self.position => {
                NextStep::End(Outcome::Ok(history::Completion::Got { value: self.machine.get(key) }))
            }
            Task::Compare { number, at, found } if at < self.position => match found {
                Some(found) if found.number == number => {
                    NextStep::End(Outcome::Ok(history::Completion::Compared { offset: Some(at.0), found: found.value }))
                }
                _ => unreadable(format!("acknowledged at offset {at}, but another record is there")),
            },
            task => self.read_on(task),
        }
    }

    fn read_on(&mut self, task: Task) -> NextStep {
        self.task = Some(task);
        NextStep::Ask(Invocation::Fetch { from: self.position })
    }

    /// Applies the batches that were not read before, and remembers what the client's own command found.
    fn apply(&mut self, mut task: Task, batches: &[RecordBatch]) -> Task {
        for batch in batches {
            if batch.end() <= self.position {
                continue;
            }
            let from = std::mem::replace(&mut self.position, batch.end());
            if batch.is_control() {
                continue;
            }
            let machine = &mut self.machine;
            // An invalid record is no command. Other readers report it.
            let _ = batch.each_value(|offset, value| {
                let Some((number, command)) = value.and_then(Command::parse).filter(|_| offset >= from) else { return };
                let value = machine.execute(offset, command);
                if let Task::Compare { at, found, .. } = &mut task
                    && *at == offset
                {
                    *found = Some(Found { number, value });
                }
            });
        }
        task
    }
}

fn restored(id: SnapshotId, file: &Bytes, plants: Plants) -> Option<KvMachine> {
    KvMachine::restored(&Snapshot::parse(id, file).ok()?.state?.machine, plants)
}

fn unreadable(reason: String) -> NextStep {
    NextStep::End(Outcome::Ok(history::Completion::Unreadable { reason }))
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::ids::Epoch;
    use crate::log::ProducerTable;
    use crate::log::snapshot::SnapshotState;
    use crate::machine::SavedMachine;
    use crate::record::BatchBuilder;
    use crate::time::Timestamp;

    const PUT: history::Invocation = history::Invocation::put(1, 5);
    const CAS: history::Invocation = history::Invocation::cas(1, Some(5), 6);
    const GET: history::Invocation = history::Invocation::get(1);

    /// A put by another client.
    fn put(value: u64) -> bytes::Bytes {
        Command::Put { key: 1, value }.encode(value::number(ClientId(9), value as u32), 0)
    }

    fn fetched(base: u64, values: &[bytes::Bytes]) -> Completion {
        let mut builder = BatchBuilder::new(Timestamp(0));
        values.iter().for_each(|value| builder.push(None, Some(value)));
        let batch = builder.build().stamped(Offset(base), Epoch(1));
        Completion::Fetched { from: Offset(base), high_watermark: Some(batch.end()), batches: vec![batch] }
    }

    /// A client that has invoked a compare-and-set, and the command that it sent.
    fn compares() -> (Table, bytes::Bytes) {
        let mut table = Table::new(ClientId(0), 0, Plants::NONE);
        let Some(Invocation::Produce { values }) = table.on_invocation(&CAS) else { panic!("a command is produced") };
        (table, values[0].clone())
    }

    fn fetches(table: &mut Table, told: &Completion, expected: u64) {
        let next = table.on_completion(told);
        assert!(matches!(next, Some(NextStep::Ask(Invocation::Fetch { from })) if from.0 == expected), "{next:?}");
    }

    fn ends(table: &mut Table, told: &Completion) -> Outcome {
        match table.on_completion(told) {
            Some(NextStep::End(outcome)) => outcome,
            next => panic!("goes on with {next:?}"),
        }
    }

    #[test]
    fn a_compare_and_set_is_told_what_it_found_where_it_stands() {
        let (mut table, command) = compares();
        fetches(&mut table, &Completion::Produced { base: Offset(2) }, 0);
        fetches(&mut table, &fetched(0, &[put(5)]), 1);
        // Nothing was committed in time, so the client fetches again.
        fetches(&mut table, &Completion::Fetched { from: Offset(1), batches: vec![], high_watermark: None }, 1);
        let outcome = ends(&mut table, &fetched(1, &[put(7), command, put(8)]));
        assert_eq!(outcome, Outcome::Ok(history::Completion::Compared { offset: Some(2), found: Some(7) }));
        // The records after the command were applied, too.
        table.on_invocation(&GET).unwrap();
        assert_eq!(
            ends(&mut table, &Completion::Tail { end: Offset(4) }),
            Outcome::Ok(history::Completion::Got { value: Some(8) })
        );
    }

    #[test]
    fn a_get_sees_all_below_the_end_it_was_told_and_a_batch_once() {
        let mut table = Table::new(ClientId(0), 0, Plants::NONE);
        table.on_invocation(&GET).unwrap();
        fetches(&mut table, &Completion::Tail { end: Offset(3) }, 0);
        fetches(&mut table, &fetched(0, &[put(1), put(2)]), 2);
        // A leader may send the whole batch that contains the offset.
        let outcome = ends(&mut table, &fetched(1, &[put(3), put(4)]));
        assert_eq!(outcome, Outcome::Ok(history::Completion::Got { value: Some(4) }));
    }

    #[test]
    fn a_command_that_is_not_where_it_was_acknowledged_is_evidence() {
        let (mut table, _) = compares();
        fetches(&mut table, &Completion::Produced { base: Offset(0) }, 0);
        let outcome = ends(&mut table, &fetched(0, &[put(5)]));
        assert!(matches!(outcome, Outcome::Ok(history::Completion::Unreadable { .. })), "{outcome:?}");
        table.on_invocation(&CAS).unwrap();
        let outcome = ends(&mut table, &Completion::Produced { base: Offset(0) });
        assert!(matches!(outcome, Outcome::Ok(history::Completion::Unreadable { .. })), "{outcome:?}");
    }

    #[test]
    fn the_plants_ask_less_than_they_should() {
        let mut table = Table::new(ClientId(0), 0, Plants::NONE.and(Plant::GetsSkipTail));
        assert!(matches!(table.on_invocation(&GET), Some(Invocation::Fetch { from: Offset(0) })));
        let nothing = Completion::Fetched { from: Offset(0), batches: vec![], high_watermark: Some(Offset(0)) };
        assert_eq!(ends(&mut table, &nothing), Outcome::Ok(history::Completion::Got { value: None }));
        let mut table = Table::new(ClientId(0), 0, Plants::NONE.and(Plant::CasJudgedEarly));
        table.on_invocation(&CAS).unwrap();
        let told = history::Completion::Compared { offset: Some(7), found: None };
        assert_eq!(ends(&mut table, &Completion::Produced { base: Offset(7) }), Outcome::Ok(told));
    }

    #[test]
    fn only_a_refused_command_has_failed() {
        let (failed, open) = (Completion::Failed { error: 7 }, Completion::Open);
        let mut table = Table::new(ClientId(0), 0, Plants::NONE);
        for ask in [PUT, CAS] {
            table.on_invocation(&ask).unwrap();
            assert_eq!(ends(&mut table, &failed), Outcome::Failed);
            table.on_invocation(&ask).unwrap();
            assert_eq!(ends(&mut table, &open), Outcome::Open);
        }
        table.on_invocation(&CAS).unwrap();
        fetches(&mut table, &Completion::Produced { base: Offset(0) }, 0);
        assert_eq!(ends(&mut table, &failed), Outcome::Open, "the command is in the log, but its result is unknown");
        table.on_invocation(&GET).unwrap();
        assert_eq!(ends(&mut table, &failed), Outcome::Failed);
    }

    /// The snapshot of a machine that has applied one put.
    fn snapshot(end: u64) -> (SnapshotId, Bytes) {
        let mut machine = KvMachine::new(Plants::NONE);
        machine.execute(Offset(0), Command::Put { key: 1, value: 5 });
        let (producers, machine) = (ProducerTable::new(1), machine.save().into());
        let state = Some(SnapshotState { producers, times: Bytes::new(), machine_name: "kv".into(), machine });
        let id = SnapshotId { end: Offset(end), epoch: Epoch(1) };
        (id, Snapshot { id, written: Timestamp(0), controls: Vec::new(), state }.encode(1 << 10))
    }

    #[test]
    fn a_snapshot_answers_a_get_and_leaves_a_compare_and_set_that_it_covers_open() {
        let (id, file) = snapshot(3);
        let mut table = Table::new(ClientId(0), 0, Plants::NONE);
        table.on_invocation(&GET).unwrap();
        fetches(&mut table, &Completion::Tail { end: Offset(2) }, 0);
        let next = table.on_below_start(LogStart { offset: Offset(1), snapshot: Some(id) });
        assert!(matches!(next, NextStep::Ask(Invocation::Snapshot { id: asked }) if asked == id), "{next:?}");
        let next = table.on_snapshot(id, &file);
        assert!(matches!(next, NextStep::End(Outcome::Ok(history::Completion::Got { value: Some(5) }))), "{next:?}");
        let restored = |at| {
            let (mut table, _) = compares();
            fetches(&mut table, &Completion::Produced { base: Offset(at) }, 0);
            table.on_snapshot(id, &file)
        };
        assert!(matches!(restored(2), NextStep::End(Outcome::Open)));
        assert!(matches!(restored(3), NextStep::Ask(Invocation::Fetch { from: Offset(3) })));
    }

    #[test]
    fn a_start_without_a_whole_snapshot_is_evidence() {
        let is_evidence = |next| matches!(next, NextStep::End(Outcome::Ok(history::Completion::Unreadable { .. })));
        let (id, file) = snapshot(3);
        assert!(is_evidence(compares().0.on_below_start(LogStart { offset: Offset(4), snapshot: Some(id) })));
        assert!(is_evidence(compares().0.on_snapshot(id, &file.slice(..file.len() - 1))));
    }
}
