//! Decides a finished history of a log with two checkers. The [`sweep`](crate::history::engine::sweep) is many times
//! faster, and the [monitor](crate::history::engine::log) gives reasons.
//!
//! A long history that the sweep accepts is not checked again. A short one is checked by both, and they must agree. The
//! monitor decides a history that the sweep rejects, or that does not fit into its table.

use hashbrown::HashTable;

use crate::history::engine::log::{self, Violation};
use crate::history::engine::sweep::{INVENTED, LogEntry, LogHistory, OperationKind, is_legal};
use crate::history::engine::{log_conflict, producer};
use crate::history::objects::OPEN;
use crate::history::{Completion, Invocation, Model, Operation, Outcome, value};

/// Judges a finished history of a log, or of a log and its producers. Appended values must be distinct. The operations
/// of a violation are a conflict: each of them is needed (`log_conflict.rs`).
pub fn check(history: &[Operation], model: Model) -> Result<(), Violation> {
    check_within(history, model, &|| false).expect("invariant: time is never over")
}

/// The same; `None` if time is over before there is a verdict.
pub fn check_within(history: &[Operation], model: Model, is_over: &dyn Fn() -> bool) -> Option<Result<(), Violation>> {
    let again = |operations: &[Operation]| decide(operations, model, &|| false).expect("invariant: time is never over");
    let decided = decide(history, model, is_over)?;
    Some(decided.map_err(|violation| log_conflict::shrink(history, &violation.operations, again)))
}

/// The same without a search for a conflict: a violation may name more operations than it needs.
fn decide(history: &[Operation], model: Model, is_over: &dyn Fn() -> bool) -> Option<Result<(), Violation>> {
    let swept = LogHistory::of(history).and_then(|history| is_legal(&history));
    if swept != Some(true) || history.len() <= BOTH_MAX {
        let told = log::check_within(history, is_over)?;
        assert!(
            swept.is_none_or(|is_legal| is_legal == told.is_ok()),
            "invariant: sweep and monitor agree, but the sweep says {swept:?} and the monitor {told:?}"
        );
        if told.is_err() {
            return Some(told);
        }
    }
    Some(if model == Model::Producer { producer::check(history) } else { Ok(()) })
}

impl LogHistory {
    /// The same history in integers; `None` if an answer is impossible for a log, or the numbers do not fit.
    pub fn of(history: &[Operation]) -> Option<LogHistory> {
        let events = Events::of(history);
        let (calls, places) = events.positions();
        let mut entries = Vec::with_capacity(history.len());
        // The appended values, if any values were read, and the cells that were read.
        let (mut appended, mut values, mut cells) = (0u32, Vec::new(), Vec::new());
        for index in calls {
            let Operation { client, ask, outcome, .. } = &history[index as usize];
            let (mut first, mut count) = (appended, 0);
            if let Invocation::Append { values: of_it } = ask {
                count = u32::try_from(of_it.len()).ok()?;
                appended = appended.checked_add(count)?;
                if events.has_cells {
                    values.extend_from_slice(of_it);
                }
            }
            let deed = match (ask, outcome) {
                (Invocation::Append { .. }, Outcome::Ok(Completion::Appended { offset }))
                    if *offset <= log::OFFSET_MAX =>
                {
                    OperationKind::Append { first, count, base: Some(*offset) }
                }
                (Invocation::Append { .. }, Outcome::Open) => OperationKind::Append { first, count, base: None },
                (Invocation::Append { .. }, Outcome::Failed) => OperationKind::Failed { first, count },
                (Invocation::Tail, Outcome::Ok(Completion::Tail { end })) => OperationKind::Tail { end: *end },
                (Invocation::Read { from }, Outcome::Ok(Completion::Read { values, next })) => {
                    is_ascending(values, *from, *next).then_some(())?;
                    (first, count) = (cells.len() as u32, values.len() as u32);
                    cells.extend_from_slice(values);
                    OperationKind::Read { first, count, from: *from, next: *next }
                }
                (_, Outcome::Failed | Outcome::Open) => continue,
                (_, Outcome::Ok(told)) if !ask.is_on_log() && ask.is_answered_by(told) => continue,
                (_, Outcome::Ok(_)) => return None,
            };
            let (call, ret) = places[index as usize];
            entries.push(LogEntry { deed, call, ret, process: client.0 });
        }
        let numbers = Numbers::of(&values);
        let cells = cells.into_iter().map(|(offset, value)| (offset, numbers.get(value))).collect();
        Some(LogHistory { entries, values: appended, cells })
    }
}

/// Whether what was read is in order.
fn is_ascending(values: &[(u64, u64)], from: u64, next: u64) -> bool {
    let mut due = from;
    let is_next = |&(offset, _): &(u64, u64)| {
        let is_due = offset >= due && offset < next;
        due = offset.saturating_add(1);
        is_due
    };
    values.iter().all(is_next) && due <= next
}

/// The times of all operations, from which their order follows.
struct Events {
    /// Time and operation, in order.
    calls: Vec<(u64, u32)>,
    /// The time of the return, by operation; `None` if it never returned.
    ends: Vec<Option<u64>>,
    /// Whether any value was read.
    has_cells: bool,
}

impl Events {
    fn of(history: &[Operation]) -> Events {
        let (calls, ends) = (Vec::with_capacity(history.len()), Vec::with_capacity(history.len()));
        let mut events = Events { calls, ends, has_cells: false };
        for (index, operation) in (0..).zip(history) {
            events.calls.push((operation.invoked.0, index));
            events.ends.push(match &operation.outcome {
                Outcome::Open => None,
                // A failed operation may lack its time; then it is judged at the end.
                _ => Some(operation.returned.map_or(u64::MAX, |at| at.0)),
            });
            events.has_cells |=
                matches!(&operation.outcome, Outcome::Ok(Completion::Read { values, .. }) if !values.is_empty());
        }
        events.calls.sort();
        events
    }

    /// Operations by call, and for each its positions in the order of all events; calls come before returns of the same instant.
    ///
    /// The returns are grouped by the number of calls before them. Only the few returns of a group must be sorted,
    /// which is faster than to sort all of them.
    fn positions(&self) -> (impl Iterator<Item = u32>, Vec<(u32, u32)>) {
        let Events { calls, ends, .. } = self;
        let mut returns: Vec<(u32, u64, u32)> = Vec::with_capacity(calls.len());
        // First the size of each group, then the number of returns in the groups before it.
        let mut before = vec![0; calls.len() + 2];
        for (place, &(_, index)) in calls.iter().enumerate() {
            if let Some(end) = ends[index as usize] {
                let after = calls_until(calls, place, end);
                before[after as usize + 1] += 1;
                returns.push((after, end, index));
            }
        }
        for after in 1..before.len() {
            before[after] += before[after - 1];
        }
        let (mut sorted, mut next) = (vec![(0, 0); returns.len()], before.clone());
        for (after, end, index) in returns {
            sorted[next[after as usize] as usize] = (end, index);
            next[after as usize] += 1;
        }
        let mut places = vec![(OPEN, OPEN); calls.len()];
        for (place, &(_, index)) in (0..).zip(calls) {
            places[index as usize].0 = place + before[place as usize + 1];
        }
        for after in 0..=calls.len() {
            let of_it = before[after] as usize..before[after + 1] as usize;
            sorted[of_it.clone()].sort();
            for (rank, &(_, index)) in (before[after]..).zip(&sorted[of_it]) {
                places[index as usize].1 = rank + after as u32;
            }
        }
        (calls.iter().map(|&(_, index)| index), places)
    }
}

/// The number of calls up to a return. The search begins at the call of the same operation, because most operations are
/// short.
fn calls_until(calls: &[(u64, u32)], own: usize, end: u64) -> u32 {
    let (mut low, mut step) = (if calls[own].0 <= end { own } else { 0 }, 1);
    while calls.get(low + step).is_some_and(|&(at, _)| at <= end) {
        low += step;
        step *= 2;
    }
    let high = calls.len().min(low + step);
    (low + calls[low..high].partition_point(|&(at, _)| at <= end)) as u32
}

/// The number of each appended value.
struct Numbers {
    table: HashTable<(u64, u32)>,
}

impl Numbers {
    fn of(values: &[u64]) -> Numbers {
        let mut table = HashTable::with_capacity(values.len());
        for (number, &value) in (0..).zip(values) {
            table.insert_unique(value::hash(value), (value, number), |&(value, _)| value::hash(value));
        }
        Numbers { table }
    }

    fn get(&self, value: u64) -> u32 {
        self.table.find(value::hash(value), |&(other, _)| other == value).map_or(INVENTED, |&(_, number)| number)
    }
}

/// The most operations of a history that both checkers decide.
const BOTH_MAX: usize = 50_000;
