//! The log monitor: were these answers given by one log?
//!
//! In general that question is a search through all orders of the operations. Offsets answer it: an acknowledged append
//! *says* where it stands, so the order is known, and what remains is to check that it is possible. Three statements
//! are checked, each in O(log n) for every value or answer:
//!
//! 1. **Content.** An offset holds one value or none, for ever; a value stands at one offset; the values of one append
//!    are adjacent; the log holds no value whose append failed or was not invoked yet. Two answers that
//!    disagree are a violation whichever of them came first. An open append stands once or not at all: clients that
//!    cannot recognise their own duplicates never send a value twice, and those that can must not see one.
//! 2. **Real time of appends and tails.** Each answer proves that the log had reached some length: an append at `b` of
//!    `n` values, `b + n`; a tail read, its end; a read of committed values, the offset after its last. Operations invoked
//!    after that answer must find at least this length: a later append gets a larger offset, a later tail read no smaller end.
//!    (For a log with offsets this is the whole condition: no operation of a lower position is called after one of a
//!    higher position has returned.)
//! 3. **Reads** of committed values need not be up to date, a plain consumer is not promised that; but what they return
//!    is committed, so it counts as proof in 1 and 2.
//!
//! **What plain consumers are promised** is less than a linearizable tail, and is checked of every read `R`, which was asked for
//! `from` and told cells (offset, value) and `next`:
//!
//! | promise | formally | if broken |
//! |---|---|---|
//! | committed | `(o, v)` in `R` implies an append `A` of `v` that did not fail, and `A` was called before `R` returned | [`Anomaly::DirtyRead`], [`Anomaly::Invented`] |
//! | monotonic | offsets in `R` ascend from `from` on: a position never goes back | [`Anomaly::Nonmonotonic`] |
//! | no rewrite | `(o, v)` in `R` and `(o, w)` in another read imply `v = w` | [`Anomaly::Rewritten`] |
//! | no gap | an append was told offset `o` for `v`, and `from <= o < next`, imply `(o, v)` in `R` | [`Anomaly::LostWrite`] |
//!
//! How far `next` gets is not promised: after an election the high watermark may lag behind what an earlier leader had told.
//!
//! **The anomaly that is reported.** A lost or replaced value breaks real time as well: later appends land too low, and later
//! ends are too small. So when an answer breaks statement 2, and the finished history breaks statement 1 anywhere, the
//! violation of statement 1 is reported.
//!
//! Offsets between values are legal: a new leader writes a record of its own. Hence an open append that no read has returned
//! needs no place. For the same reason the monitor is exact: if 1 and 2 hold, the appends and tails in the order of
//! their positions are the log's history. (A test compares it with brute force over all orders.)
//!
//! **Use.** Tell [`LogMonitor`] of invokes and returns in the order in which they happened, as `check` does during a run,
//! or give a finished history to [`check`].

use std::collections::BTreeMap;

use crate::history::engine::gaps::Gaps;
use crate::history::explain::headline::headline;
use crate::history::explain::told;
use crate::history::{ClientId, Completion, Invocation, Operation, Outcome, value};
use crate::time::Instant;

/// The kinds of violation.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub enum Anomaly {
    /// An acknowledged value is not where it was said to be.
    LostWrite,
    /// One value at two offsets.
    Duplicate,
    /// Two appends were acknowledged at one offset, so that one of them is lost.
    SharedOffset,
    /// A read returned a value that another answer contradicts: the value was not committed when it was read.
    Rewritten,
    /// The values of one append are not adjacent, or the log ended between them.
    TornBatch,
    /// A value was read whose append failed.
    DirtyRead,
    /// A read returned a value that was never appended.
    Invented,
    /// A read went back below the offset that it was at.
    Nonmonotonic,
    /// A tail read ends below what was known before it was asked.
    StaleTail,
    /// An append stands below what was known before it was asked.
    Reordered,
    /// Two appends of one client stand in another order than it sent them. (Of producers alone.)
    OutOfSequence,
    /// An answer that no log could have given.
    Unreadable,
}

impl Anomaly {
    /// A word that never changes.
    pub fn kind(self) -> &'static str {
        match self {
            Anomaly::LostWrite => "lost_write",
            Anomaly::SharedOffset => "shared_offset",
            Anomaly::Duplicate => "duplicate",
            Anomaly::Rewritten => "rewritten",
            Anomaly::TornBatch => "torn_batch",
            Anomaly::DirtyRead => "dirty_read",
            Anomaly::Invented => "invented_value",
            Anomaly::Nonmonotonic => "nonmonotonic_read",
            Anomaly::StaleTail => "stale_tail_read",
            Anomaly::Reordered => "reordered",
            Anomaly::OutOfSequence => "out_of_sequence",
            Anomaly::Unreadable => "impossible_answer",
        }
    }

    /// The name in messages: Jepsen's for Kafka-like logs, where it has one. (`jepsen/tests/kafka.clj`.)
    pub fn name(self) -> &'static str {
        match self {
            Anomaly::LostWrite | Anomaly::SharedOffset => "lost write",
            Anomaly::Duplicate => "duplicate",
            Anomaly::Rewritten | Anomaly::DirtyRead => "dirty read",
            Anomaly::TornBatch => "torn batch",
            Anomaly::Invented => "invented value",
            Anomaly::Nonmonotonic => "nonmonotonic read",
            Anomaly::StaleTail => "stale read",
            Anomaly::Reordered | Anomaly::OutOfSequence => "reorder",
            Anomaly::Unreadable => "impossible answer",
        }
    }
}

/// Operations that cannot all have happened in one log.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Violation {
    pub anomaly: Anomaly,
    /// The name of the anomaly, then the facts in the order of time.
    pub message: String,
    /// The operations that conflict, by index in the history; the last is the one that gave it away.
    pub operations: Vec<usize>,
}

/// Follows a history as it happens.
#[derive(Clone, Debug, Default)]
pub struct LogMonitor {
    facts: Vec<KnownOperation>,
    /// Value → the append it belongs to, and its place among that append's values.
    origins: BTreeMap<u64, (usize, u64)>,
    /// Offset → the value there, and the operation whose answer said so first.
    contents: BTreeMap<u64, (u64, usize)>,
    /// Offsets that were read and hold no value.
    gaps: Gaps,
    /// Ends of the log that tail reads returned, each with the first operation that was told it.
    ends: BTreeMap<u64, usize>,
    /// The greatest length that was proved, and by which operation.
    known: Option<KnownLength>,
    answers: u64,
    judges: Judges,
}

/// Which statements are checked.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
enum Judges {
    #[default]
    All,
    /// Not the second, real time.
    Content,
}

/// The log had this length when this operation returned.
#[derive(Clone, Copy, Debug)]
struct KnownLength {
    end: u64,
    by: usize,
}

/// The part of an operation that later checks need.
#[derive(Clone, Debug)]
struct KnownOperation {
    client: ClientId,
    invoked: Instant,
    returned: Option<Instant>,
    /// The proven length of the log at the invocation.
    floor: Option<KnownLength>,
    said: LogEffect,
}

#[derive(Clone, Debug)]
enum LogEffect {
    Append { values: Vec<u64>, base: Option<u64>, is_failed: bool },
    Tail { end: Option<u64> },
    Read { from: u64, next: Option<u64> },
    OfKey,
}

/// Judges a finished history. Events of one instant count as concurrent.
pub fn check(history: &[Operation]) -> Result<(), Violation> {
    check_within(history, &|| false).expect("invariant: time is never over")
}

/// The same; `None` if time is over before the end.
pub fn check_within(history: &[Operation], is_over: &dyn Fn() -> bool) -> Option<Result<(), Violation>> {
    match follow(history, Judges::All, is_over)? {
        Err(late @ Violation { anomaly: Anomaly::StaleTail | Anomaly::Reordered, .. }) => {
            Some(Err(follow(history, Judges::Content, is_over)?.err().unwrap_or(late)))
        }
        judged => Some(judged),
    }
}

fn follow(history: &[Operation], judges: Judges, is_over: &dyn Fn() -> bool) -> Option<Result<(), Violation>> {
    let mut events: Vec<(Instant, bool, usize)> = Vec::with_capacity(history.len() * 2);
    for (index, operation) in history.iter().enumerate() {
        events.push((operation.invoked, false, index));
        // Failed operations may lack a time of return; they are judged at the end.
        let ends = operation.outcome != Outcome::Open;
        events.extend(ends.then_some((operation.returned.unwrap_or(Instant(u64::MAX)), true, index)));
    }
    events.sort();
    let mut numbers = vec![usize::MAX; history.len()];
    let mut monitor = LogMonitor { judges, ..LogMonitor::default() };
    for (place, (_, is_return, index)) in events.into_iter().enumerate() {
        if place % EVENTS_PER_LOOK == EVENTS_PER_LOOK - 1 && is_over() {
            return None;
        }
        if !is_return {
            numbers[index] = monitor.facts.len();
            monitor.on_invoked(numbers[index], &history[index]);
        } else if let Err(violation) = monitor.on_returned(numbers[index], &history[index]) {
            return Some(Err(violation.renumbered(&numbers)));
        }
    }
    Some(Ok(()))
}

/// How many events are judged between two looks at the caller's clock.
const EVENTS_PER_LOOK: usize = 4096;

impl LogMonitor {
    /// A monitor that has seen nothing.
    pub fn new() -> LogMonitor {
        LogMonitor::default()
    }

    /// How many answers were put to the test.
    pub fn answers(&self) -> u64 {
        self.answers
    }

    /// An operation was invoked. Operations are numbered from 0 in the order of their invokes; the outcome is not
    /// looked at.
    pub fn on_invoked(&mut self, index: usize, operation: &Operation) {
        assert_eq!(index, self.facts.len(), "operations are numbered in the order of their invokes");
        let said = match &operation.ask {
            Invocation::Append { values } => {
                for (place, value) in (0..).zip(values) {
                    let before = self.origins.insert(*value, (index, place));
                    assert!(before.is_none(), "value {} is appended twice: it must be unique", value::name(*value));
                }
                LogEffect::Append { values: values.clone(), base: None, is_failed: false }
            }
            Invocation::Tail => LogEffect::Tail { end: None },
            Invocation::Read { from } => LogEffect::Read { from: *from, next: None },
            Invocation::Key(_) | Invocation::Authored { .. } => LogEffect::OfKey,
        };
        let (client, invoked) = (operation.client, operation.invoked);
        let floor = self.known.filter(|_| self.judges == Judges::All);
        self.facts.push(KnownOperation { client, invoked, returned: None, floor, said });
    }

    /// An operation has ended as its outcome says.
    pub fn on_returned(&mut self, index: usize, operation: &Operation) -> Result<(), Violation> {
        if operation.outcome == Outcome::Open {
            return Ok(());
        }
        self.answers += 1;
        self.facts[index].returned = operation.returned;
        match (&operation.ask, &operation.outcome) {
            (_, Outcome::Open) => Ok(()),
            (_, Outcome::Ok(told)) if largest_offset(told) > OFFSET_MAX => {
                Err(self.unreadable(index, &format!("offset {}", largest_offset(told))))
            }
            (Invocation::Append { .. }, Outcome::Failed) => self.on_failed(index),
            (_, Outcome::Failed) => Ok(()),
            // This monitor does not judge the values of keys.
            (ask, Outcome::Ok(told)) if !ask.is_on_log() && ask.is_answered_by(told) => Ok(()),
            (Invocation::Append { values }, Outcome::Ok(Completion::Appended { offset })) => {
                self.place(index, *offset, index)?;
                self.prove(offset + values.len() as u64, index);
                Ok(())
            }
            (Invocation::Tail, Outcome::Ok(Completion::Tail { end })) => self.on_tail(index, *end),
            (Invocation::Read { from }, Outcome::Ok(Completion::Read { values, next })) => {
                self.on_read(index, *from, values, *next)
            }
            (_, Outcome::Ok(Completion::Unreadable { reason })) => Err(self.unreadable(index, reason)),
            (_, Outcome::Ok(_)) => Err(self.unreadable(index, "an answer to another question")),
        }
    }

    fn on_failed(&mut self, index: usize) -> Result<(), Violation> {
        let LogEffect::Append { base, is_failed, .. } = &mut self.facts[index].said else {
            unreachable!("appends fail")
        };
        *is_failed = true;
        match *base {
            None => Ok(()),
            Some(offset) => {
                let (value, by) = self.contents[&offset];
                let message = [self.found(by, offset, Some(value)), self.told(index)];
                Err(self.violation(Anomaly::DirtyRead, &[by, index], &message))
            }
        }
    }

    fn on_tail(&mut self, index: usize, end: u64) -> Result<(), Violation> {
        self.facts[index].said = LogEffect::Tail { end: Some(end) };
        if let Some(floor) = self.facts[index].floor.filter(|floor| end < floor.end) {
            let message = [self.told(floor.by), self.asked(index), format!("the answer was {end}")];
            return Err(self.violation(Anomaly::StaleTail, &[floor.by, index], &message));
        }
        if let Some(append) = end.checked_sub(1).and_then(|last| self.append_at(last))
            && self.append_at(end) == Some(append)
        {
            let message = [self.told(index), format!("that is inside the append of {}", self.names_of(append))];
            let by = self.contents[&end].1;
            return Err(self.violation(Anomaly::TornBatch, &[append, by, index], &message));
        }
        self.ends.entry(end).or_insert(index);
        self.prove(end, index);
        Ok(())
    }

    fn on_read(&mut self, index: usize, from: u64, values: &[(u64, u64)], next: u64) -> Result<(), Violation> {
        self.facts[index].said = LogEffect::Read { from, next: Some(next) };
        // Most reads return what is known from acknowledgements and earlier reads.
        let known = self.contents.range(from..next.max(from)).map(|(&offset, &(value, _))| (offset, value));
        let is_known = known.eq(values.iter().copied());
        let mut due = from;
        for &(offset, value) in values {
            if offset < due {
                return Err(self.went_back(index, (offset, value), due));
            }
            if offset >= next {
                let reason = format!("{} at offset {offset}, and the next offset is {next}", value::name(value));
                return Err(self.unreadable(index, &reason));
            }
            self.on_gap(index, due, offset)?;
            if !is_known {
                self.on_value(index, offset, value)?;
            }
            due = offset + 1;
        }
        if due > next {
            return Err(self.unreadable(index, &format!("goes on at {next}, below {due}")));
        }
        self.on_gap(index, due, next)?;
        if next > from {
            self.prove(next, index);
        }
        Ok(())
    }

    /// A read found no value at these offsets.
    fn on_gap(&mut self, index: usize, from: u64, to: u64) -> Result<(), Violation> {
        if from == to {
            return Ok(());
        }
        if let Some((&offset, &(value, by))) = self.contents.range(from..to).next() {
            return Err(self.disagree(offset, (Some(value), by), (None, index)));
        }
        self.gaps.insert(from, to, index);
        Ok(())
    }

    /// A read found this value at this offset.
    fn on_value(&mut self, index: usize, offset: u64, value: u64) -> Result<(), Violation> {
        if self.contents.get(&offset).is_some_and(|&(there, _)| there == value) {
            return Ok(());
        }
        let found = || self.found(index, offset, Some(value));
        let Some(&(append, place)) = self.origins.get(&value) else {
            let message = [found(), "no client had appended this value".to_owned()];
            return Err(self.violation(Anomaly::Invented, &[index], &message));
        };
        let LogEffect::Append { base, is_failed, .. } = &self.facts[append].said else {
            unreachable!("values are appended")
        };
        if *is_failed {
            let message = [self.told(append), found()];
            return Err(self.violation(Anomaly::DirtyRead, &[append, index], &message));
        }
        if let Some(before) = base.map(|base| base + place).filter(|before| *before != offset) {
            let by = self.contents[&before].1;
            let again = if by == index { format!("it found this value again at offset {offset}") } else { found() };
            let message = [self.found(by, before, Some(value)), again];
            return Err(self.violation(Anomaly::Duplicate, &[append, by, index], &message));
        }
        let Some(base) = offset.checked_sub(place) else {
            let message = [found(), format!("that is too low for the append of {}", self.names_of(append))];
            return Err(self.violation(Anomaly::TornBatch, &[append, index], &message));
        };
        self.place(append, base, index)
    }

    /// The values of an append stand from `base` on, as operation `by` was told.
    fn place(&mut self, append: usize, base: u64, by: usize) -> Result<(), Violation> {
        let fact = &mut self.facts[append];
        let LogEffect::Append { values, base: known, .. } = &mut fact.said else {
            unreachable!("only appends have a place")
        };
        if let Some(before) = *known {
            if before == base {
                return Ok(());
            }
            let (value, seen) = self.contents[&before];
            let (now, then) = (self.acknowledged(append, base), self.found(seen, before, Some(value)));
            return Err(self.violation(Anomaly::Duplicate, &[seen, append], &[then, now]));
        }
        *known = Some(base);
        let values = values.clone();
        if let Some(floor) = fact.floor.filter(|floor| base < floor.end) {
            let message = [self.told(floor.by), self.asked(append), self.found(by, base, values.first().copied())];
            return Err(self.violation(Anomaly::Reordered, &[floor.by, append, by], &message));
        }
        if let Some((_, &tail)) = self.ends.range(base + 1..(base + values.len() as u64).max(base + 1)).next() {
            let (names, end) = (self.names_of(append), base + values.len() as u64);
            let message = [self.told(tail), format!("that is inside the append of {names} at offsets {base}..{end}")];
            return Err(self.violation(Anomaly::TornBatch, &[append, tail, by], &message));
        }
        for (offset, value) in (base..).zip(values) {
            self.put(offset, value, by)?;
        }
        Ok(())
    }

    /// A value stands at an offset, as operation `by` was told.
    fn put(&mut self, offset: u64, value: u64, by: usize) -> Result<(), Violation> {
        let other = self.contents.get(&offset).map(|&(_, other)| other).or_else(|| self.gaps.get(offset));
        let Some(other) = other else {
            self.contents.insert(offset, (value, by));
            return Ok(());
        };
        let there = self.contents.get(&offset).map(|&(there, _)| there);
        Err(self.disagree(offset, (there, other), (Some(value), by)))
    }

    /// The append whose value stands at this offset.
    fn append_at(&self, offset: u64) -> Option<usize> {
        let (value, _) = self.contents.get(&offset)?;
        self.origins.get(value).map(|&(append, _)| append)
    }

    /// An offset is said to hold one thing by one operation, and another, or nothing, by a later one.
    fn disagree(&self, offset: u64, then: (Option<u64>, usize), now: (Option<u64>, usize)) -> Violation {
        let append_of = |value: Option<u64>| Some(self.origins.get(&value?)?.0);
        let is_acked = |append: usize| self.is_acknowledged(append);
        let (earlier, later) = (append_of(then.0), append_of(now.0));
        let anomaly = match (earlier.is_some_and(is_acked), later.is_some_and(is_acked)) {
            // One answer that contradicts itself.
            _ if then.1 == now.1 => Anomaly::TornBatch,
            (true, true) => Anomaly::SharedOffset,
            (true, false) => Anomaly::LostWrite,
            (false, true) if earlier.is_none() => Anomaly::LostWrite,
            (false, _) => Anomaly::Rewritten,
        };
        // An acknowledgement is stronger evidence than the first read of the value.
        let witness = |append: Option<usize>, by: usize| append.filter(|&append| is_acked(append)).unwrap_or(by);
        let (first, second) = (witness(earlier, then.1), witness(later, now.1));
        let mut message = match then.1 == now.1 {
            true => vec![told::part_of_append(&self.told(now.1), offset, [then.0, now.0])],
            false => vec![self.found(first, offset, then.0), self.found(second, offset, now.0)],
        };
        if self.facts[second].returned < self.facts[first].returned {
            message.reverse();
        }
        let operations: Vec<usize> = earlier.into_iter().chain(later).chain([first, second, now.1]).collect();
        self.violation(anomaly, &operations, &message)
    }

    fn is_acknowledged(&self, append: usize) -> bool {
        let KnownOperation { returned, said, .. } = &self.facts[append];
        matches!(said, LogEffect::Append { is_failed: false, .. }) && returned.is_some()
    }

    /// A read was given an offset below the one that was due.
    fn went_back(&self, index: usize, given: (u64, u64), due: u64) -> Violation {
        let (offset, value) = given;
        let append = self.origins.get(&value).map(|&(append, _)| append);
        let message =
            [told::found(&self.told(index), offset, Some(value)), format!("the read was already at offset {due}")];
        let operations: Vec<usize> = append.into_iter().chain([index]).collect();
        self.violation(Anomaly::Nonmonotonic, &operations, &message)
    }

    fn prove(&mut self, end: u64, by: usize) {
        if self.known.is_none_or(|known| known.end < end) {
            self.known = Some(KnownLength { end, by });
        }
    }

    fn unreadable(&self, index: usize, reason: &str) -> Violation {
        let message = [self.asked(index), format!("no log can give its answer: {reason}")];
        self.violation(Anomaly::Unreadable, &[index], &message)
    }

    /// Each operation once, and the last one last.
    fn violation(&self, anomaly: Anomaly, operations: &[usize], sentences: &[String]) -> Violation {
        let mut distinct: Vec<usize> = Vec::with_capacity(operations.len());
        for &index in operations.iter().rev() {
            if !distinct.contains(&index) {
                distinct.insert(0, index);
            }
        }
        Violation { anomaly, message: headline(anomaly.name(), sentences), operations: distinct }
    }

    /// How an operation knows what stands at an offset: by its acknowledgement, or by a read of it or of the same append.
    fn found(&self, by: usize, offset: u64, value: Option<u64>) -> String {
        match (&self.facts[by].said, value) {
            (LogEffect::Append { .. }, _) => self.told(by),
            (&LogEffect::Read { from, next: Some(next) }, Some(value)) if !(from..next).contains(&offset) => {
                told::beside_what_was_read(&self.told(by), offset, value)
            }
            _ => told::found(&self.told(by), offset, value),
        }
    }

    /// The values of an append.
    fn names_of(&self, append: usize) -> String {
        let LogEffect::Append { values, .. } = &self.facts[append].said else {
            unreachable!("only appends have values")
        };
        names(values)
    }

    /// The call of an operation: `at 2s, client 1 began its append of c1-3`.
    fn asked(&self, index: usize) -> String {
        let KnownOperation { client, invoked, said, .. } = &self.facts[index];
        match said {
            LogEffect::Append { values, .. } => {
                format!("at {invoked}, client {client} began its append of {}", names(values))
            }
            LogEffect::Tail { .. } => format!("at {invoked}, client {client} asked where the log ends"),
            LogEffect::Read { from, .. } => format!("at {invoked}, client {client} began to read from {from}"),
            LogEffect::OfKey => format!("at {invoked}, client {client} began an operation on a key"),
        }
    }

    /// An operation with its answer, for a sentence.
    fn told(&self, index: usize) -> String {
        let KnownOperation { client, said, .. } = &self.facts[index];
        let at = self.facts[index].returned.map_or("some time".to_owned(), |at| at.to_string());
        match said {
            LogEffect::Append { values, is_failed: true, .. } => {
                format!("at {at}, client {client}'s append of {} failed", names(values))
            }
            LogEffect::Append { base: Some(base), .. } => self.acknowledged(index, *base),
            LogEffect::Append { values, base: None, .. } => format!("client {client} appended {}", names(values)),
            LogEffect::Tail { end } => {
                format!("at {at}, client {client} was told that the log ends at {}", known(*end))
            }
            LogEffect::Read { from, next } => format!("at {at}, client {client} read {from}..{}", known(*next)),
            LogEffect::OfKey => format!("at {at}, client {client} got an answer about a key"),
        }
    }

    fn acknowledged(&self, append: usize, base: u64) -> String {
        let KnownOperation { client, returned, .. } = &self.facts[append];
        let at = returned.map_or("some time".to_owned(), |at| at.to_string());
        format!("at {at}, client {client}'s append of {} was acknowledged at offset {base}", self.names_of(append))
    }
}

impl Violation {
    /// Back from the order of invokes to the order of the history.
    fn renumbered(mut self, numbers: &[usize]) -> Violation {
        for operation in &mut self.operations {
            *operation = numbers.iter().position(|number| number == operation).expect("invariant: all were numbered");
        }
        self
    }
}

fn names(values: &[u64]) -> String {
    if values.is_empty() { "nothing".to_owned() } else { told::names(values) }
}

fn known(offset: Option<u64>) -> String {
    offset.map_or("an unknown offset".to_owned(), |offset| offset.to_string())
}

fn largest_offset(told: &Completion) -> u64 {
    match told {
        Completion::Appended { offset } => *offset,
        Completion::Tail { end } => *end,
        Completion::Read { next, .. } => *next,
        Completion::Got { .. }
        | Completion::Written { .. }
        | Completion::Done
        | Completion::Compared { .. }
        | Completion::Unreadable { .. } => 0,
    }
}

/// Offsets have 62 bits here, so that sums of them do not overflow. (Kafka's have 63.)
pub const OFFSET_MAX: u64 = 1 << 62;
