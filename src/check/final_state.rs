//! Judges a run of real processes at its end: by the history of its clients, and by the logs in the files of its nodes.
//!
//! Such a run shows no message and no file operation, so most properties cannot judge it. The properties of histories do, as in a
//! simulated run. The comparison of the logs reports the kinds of the properties that watch simulated disks.

use std::collections::BTreeMap;

use crate::check::counter::Counter;
use crate::check::event::{Observation, ObservedEvent};
use crate::check::facts::Checksum;
use crate::check::kinds::{Value, ViolationKind, clients, replication, storage};
use crate::check::{End, Judge, OF_SCENARIOS, Options, Subject, Violation, descriptions};
use crate::history::operation::{Completion, Invocation, Operation, Outcome};
use crate::history::{ClientId, value};
use crate::ids::Offset;
use crate::record::RecordBatch;
use crate::sort::Sort;
use crate::time::Instant;

/// The batches in the files of one node.
#[derive(Debug)]
pub(crate) struct NodeLog {
    pub node: usize,
    pub batches: Vec<RecordBatch>,
}

/// The logs of a quiet cluster.
#[derive(Debug)]
pub(crate) struct FinalLogs {
    pub logs: Vec<NodeLog>,
    /// Each node has reported this as its high watermark, and as its durable end.
    pub end: Offset,
    /// Whether a log may lack its oldest records.
    pub are_cleaned: bool,
}

/// The result of the checks so far.
#[derive(Debug, Default)]
pub(crate) struct Findings {
    /// Properties and kinds of violation that are not judged.
    pub waive: Vec<String>,
    /// The first violation.
    pub violation: Option<Violation>,
    /// The first reason why the run cannot be judged.
    pub undecided: Option<String>,
    /// The marks of the properties that have been put to the test.
    pub exercised: BTreeMap<String, u64>,
}

impl Findings {
    /// Counts a check of a property, and keeps its violation unless that is waived or another one came first.
    pub fn note(&mut self, property: &'static str, at: Instant, found: Option<(Option<usize>, &dyn ViolationKind)>) {
        if self.is_waived(property) {
            return;
        }
        Counter::Checks.add(&mut self.exercised, property, 1);
        if let Some((node, kind)) = found.filter(|(_, kind)| !self.is_waived(kind.word())) {
            self.violation.get_or_insert_with(|| kind.violation(property, at, node));
        }
    }

    /// Judges the answers to the clients.
    pub fn judge_history(&mut self, at: Instant, history: &[Operation]) {
        let others = descriptions().filter(|it| it.judges != Subject::History).map(|it| it.name.to_owned());
        let waive = others.chain(self.waive.iter().cloned()).collect();
        let mut judge = Judge::new(&Options { waive, ..Options::default() });
        let mut events = Vec::new();
        for (index, operation) in history.iter().enumerate() {
            events.push((operation.invoked, ObservedEvent::Invoked { index, operation }));
            events.extend(operation.returned.map(|at| (at, ObservedEvent::Returned { index, operation })));
        }
        events.sort_stable_by_key(|(at, _)| *at);
        let observation = |(at, what)| Observation { at, node: Observation::NO_NODE, incarnation: 0, disks: &[], what };
        let found = events.into_iter().find_map(|event| judge.observe(&observation(event)));
        let (settle, unanswered) = (None, None);
        let end = End { at, views: &[], disks: &[], history, settle, unfinished: 0, efforts: &[], unanswered };
        let found = found.or_else(|| judge.finish(&end));
        self.violation = self.violation.take().or(found);
        self.undecided = self.undecided.take().or(judge.undecided());
        for (property, checks) in judge.exercised().into_iter().filter(|(_, checks)| *checks > 0) {
            Counter::Checks.add(&mut self.exercised, property, checks);
        }
    }

    /// Compares each log with the acknowledgements, and then the logs with each other.
    pub fn judge_logs(&mut self, at: Instant, history: &[Operation], all: &FinalLogs) {
        let told = told_of(history);
        for log in all.logs.iter().filter(|_| !told.is_empty()) {
            let is_first = self.violation.is_none();
            let found = compare_with_answers(log, all, &told).err();
            self.note(ACKED_WRITES_SURVIVE, at, found.as_ref().map(|kind| (Some(log.node), kind as _)));
            if let Some(violation) = self.violation.as_mut().filter(|_| is_first) {
                violation.message = format!("in the files of node {}, {}", log.node, violation.message);
            }
        }
        for (index, log) in all.logs.iter().enumerate() {
            self.judge_extent(at, log, all);
            all.logs[..index].iter().for_each(|earlier| self.compare_logs(at, [earlier, log], all.end));
        }
    }

    /// The files have every batch that their node has reported as durable.
    fn judge_extent(&mut self, at: Instant, log: &NodeLog, all: &FinalLogs) {
        let mut durable = all.start_of(log);
        for batch in &log.batches {
            durable = if batch.base_offset() == durable { batch.end() } else { durable };
        }
        let found = (durable < all.end)
            .then_some(storage::Kind::FlushedNotDurable { flushed_offset: all.end, durable_offset: durable });
        self.note(FLUSHED_IS_DURABLE, at, found.as_ref().map(|kind| (Some(log.node), kind as _)));
    }

    fn compare_logs(&mut self, at: Instant, logs: [&NodeLog; 2], end: Offset) {
        let start = logs.iter().filter_map(|log| log.batches.first()).map(RecordBatch::base_offset).max();
        let [one, other] =
            logs.map(|log| &log.batches[log.batches.partition_point(|it| Some(it.base_offset()) < start)..]);
        let (mut of_content, mut of_epoch) = (None, None);
        if let Some((one, other)) = first_difference(one, other) {
            let (offset, both) = (one.base_offset(), [one, other]);
            let (epochs, checksums) =
                (both.map(|it| it.header.leader_epoch), both.map(|it| Checksum(it.header.crc.into())));
            if epochs[0] == epochs[1] {
                let (epoch, nodes, end_offsets) = (epochs[0], logs.map(|log| log.node), both.map(RecordBatch::end));
                of_content = Some(replication::Kind::ContentDiffers { offset, epoch, nodes, end_offsets, checksums });
            } else {
                let high_watermark_offset = end;
                of_epoch =
                    Some(replication::Kind::CommittedDiffers { offset, epochs, checksums, high_watermark_offset });
            }
        }
        for (property, found) in [(IDENTIFY_CONTENT, of_content), (COMMITTED_STAYS, of_epoch)] {
            self.note(property, at, found.as_ref().map(|kind| (Some(logs[1].node), kind as _)));
        }
    }

    fn is_waived(&self, name: &str) -> bool {
        self.waive.iter().any(|waived| waived == name)
    }
}

impl FinalLogs {
    /// The offset from which a log must have every record.
    fn start_of(&self, log: &NodeLog) -> Offset {
        match self.are_cleaned {
            true => log.batches.first().map_or(self.end, RecordBatch::base_offset),
            false => Offset::ZERO,
        }
    }
}

/// The first two batches at the same place that differ.
pub(crate) fn first_difference<'a>(
    one: &'a [RecordBatch],
    other: &'a [RecordBatch],
) -> Option<(&'a RecordBatch, &'a RecordBatch)> {
    one.iter().zip(other).find(|(one, other)| one != other)
}

/// The properties that these marks count as checked, in the order of the judge.
pub(crate) fn checked(exercised: &BTreeMap<String, u64>) -> Vec<&'static str> {
    let names = descriptions().map(|property| property.name).chain(OF_SCENARIOS.map(|(name, _)| name));
    names.filter(|name| Counter::Checks.is_reached(exercised, name)).collect()
}

/// The answer about a value.
#[derive(Clone, Copy, Debug)]
enum Told {
    At(u64),
    Refused,
}

/// The answers that have told the fate of a value. The record of a put or a compare-and-set begins with a value, too: a client
/// numbers these commands from 0 on.
fn told_of(history: &[Operation]) -> BTreeMap<u64, Told> {
    let (mut told, mut commands) = (BTreeMap::new(), BTreeMap::<ClientId, u32>::new());
    for Operation { client, ask, outcome, .. } in history {
        match (ask, outcome) {
            (Invocation::Append { values }, Outcome::Ok(Completion::Appended { offset })) => {
                told.extend(values.iter().copied().zip((*offset..).map(Told::At)));
            }
            (Invocation::Append { values }, Outcome::Failed) => {
                told.extend(values.iter().map(|value| (*value, Told::Refused)));
            }
            (Invocation::Key(operation), _) if operation.command.writes().is_some() => {
                let sent = commands.entry(*client).or_default();
                let offset = if let Outcome::Ok(answer) = outcome { answer.key_offset() } else { None };
                told.extend(offset.map(|offset| (value::number(*client, *sent), Told::At(offset))));
                *sent += 1;
            }
            _ => {}
        }
    }
    told
}

fn compare_with_answers(log: &NodeLog, all: &FinalLogs, told: &BTreeMap<u64, Told>) -> Result<(), clients::Kind> {
    use clients::Kind;
    let found = values_in(log)?;
    let (start, read_offset) = (all.start_of(log), log.batches.last().map_or(Offset::ZERO, RecordBatch::end));
    let wrong = |(&number, &told): (&u64, &Told)| {
        let value = Value(number);
        match (told, found.get(&number).copied()) {
            (Told::At(offset), None) if offset >= start.0 => {
                Some((offset, Kind::ValueLost { value, offset, read_offset }))
            }
            (Told::At(acknowledged_offset), Some(found_offset)) if acknowledged_offset != found_offset => {
                Some((acknowledged_offset, Kind::ValueMoved { value, acknowledged_offset, found_offset }))
            }
            (Told::Refused, Some(offset)) => Some((offset, Kind::RefusedValueFound { value, offset })),
            _ => None,
        }
    };
    told.iter().filter_map(wrong).min_by_key(|(offset, _)| *offset).map_or(Ok(()), |(_, kind)| Err(kind))
}

/// The offset of each value of a client.
fn values_in(log: &NodeLog) -> Result<BTreeMap<u64, u64>, clients::Kind> {
    let mut values = Vec::new();
    for batch in log.batches.iter().filter(|batch| !batch.is_control()) {
        let number = |bytes: Option<&[u8]>| Some(u64::from_be_bytes(*bytes?.first_chunk()?));
        let read = batch.each_value(|offset, bytes| values.extend(number(bytes).map(|number| (number, offset.0))));
        read.map_err(|error| clients::Kind::RecordUnreadable {
            offset: batch.base_offset(),
            error: error.to_string(),
        })?;
    }
    let mut offsets = BTreeMap::new();
    for (number, offset) in values {
        if let Some(first) = offsets.insert(number, offset) {
            return Err(clients::Kind::ValueTwice { value: Value(number), offsets: [first, offset] });
        }
    }
    Ok(offsets)
}

const ACKED_WRITES_SURVIVE: &str = "acked_writes_survive";
const IDENTIFY_CONTENT: &str = "offset_and_epoch_identify_content";
const COMMITTED_STAYS: &str = "committed_stays";
const FLUSHED_IS_DURABLE: &str = "flushed_is_durable";

#[cfg(test)]
mod tests {
    use super::*;
    use crate::ids::Epoch;
    use crate::record::BatchBuilder;
    use crate::time::Timestamp;

    /// One batch for each value, with its epoch.
    fn log(node: usize, first: u64, values: &[(u64, u32)]) -> NodeLog {
        let batch = |(offset, &(value, epoch)): (u64, &(u64, u32))| {
            let mut builder = BatchBuilder::new(Timestamp(1));
            builder.push(None, Some(&value.to_be_bytes()));
            builder.build().stamped(Offset(offset), Epoch(epoch))
        };
        NodeLog { node, batches: (first..).zip(values).map(batch).collect() }
    }

    /// Value 10 is acknowledged at offset 0 and value 11 at offset 1. Value 12 is refused, and value 13 stays open.
    fn judged(second: NodeLog, are_cleaned: bool) -> Option<String> {
        let acknowledged = |offset| Outcome::Ok(Completion::Appended { offset });
        let outcomes = [acknowledged(0), acknowledged(1), Outcome::Failed, Outcome::Open];
        let append = |(value, outcome)| {
            let ask = Invocation::Append { values: vec![value] };
            Operation { client: ClientId(0), ask, invoked: Instant(1), returned: Some(Instant(2)), outcome }
        };
        let logs = vec![log(0, 0, &[(10, 1), (11, 1), (13, 1)]), second];
        let mut findings = Findings::default();
        let history = Vec::from_iter((10..).zip(outcomes).map(append));
        findings.judge_logs(Instant(3), &history, &FinalLogs { logs, end: Offset(3), are_cleaned });
        let violation = findings.violation?;
        assert_eq!(violation.node, Some(1));
        assert!(checked(&findings.exercised).contains(&violation.property), "{violation}");
        Some(violation.details?.kind)
    }

    #[test]
    fn each_wrong_log_is_reported_with_its_kind() {
        type Records = &'static [(u64, u32)];
        let cases: [(Records, Option<&str>); 8] = [
            (&[(10, 1), (11, 1), (13, 1)], None),
            (&[(10, 1), (14, 1), (13, 1)], Some("acknowledged_value_lost")),
            (&[(11, 1), (10, 1), (13, 1)], Some("acknowledged_value_moved")),
            (&[(10, 1), (11, 1), (12, 1)], Some("refused_value_found")),
            (&[(10, 1), (11, 1), (11, 1)], Some("value_twice")),
            (&[(10, 1), (11, 1), (14, 1)], Some("content_differs")),
            (&[(10, 1), (11, 1), (13, 2)], Some("committed_differs")),
            (&[(10, 1), (11, 1)], Some("flushed_not_durable")),
        ];
        for (values, kind) in cases {
            assert_eq!(judged(log(1, 0, values), false).as_deref(), kind, "{values:?}");
        }
    }

    #[test]
    fn only_a_cleaned_log_may_lack_its_oldest_records() {
        assert_eq!(judged(log(1, 1, &[(11, 1), (13, 1)]), true), None);
        assert_eq!(judged(log(1, 1, &[(11, 1), (13, 1)]), false).as_deref(), Some("acknowledged_value_lost"));
        assert_eq!(judged(log(1, 1, &[(14, 1), (13, 1)]), true).as_deref(), Some("acknowledged_value_lost"));
    }
}
