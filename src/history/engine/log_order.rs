//! An order that explains a legal history of a log, for a reader.
//!
//! Appends and tails stand in the order of their offsets. A read need not be up to date, so it only has to follow the append of
//! its last value. An append without an answer takes effect if a read has one of its values.

use std::collections::BTreeMap;

use crate::history::engine::order::{follows_time, with_followers};
use crate::history::{Completion, Invocation, Operation, Outcome};
use crate::sort::Sort;

/// The index of each operation on the log that takes effect, with the end of the log after it. `None` if the offsets contradict
/// the times.
pub(crate) fn of_log(history: &[Operation]) -> Option<Vec<(usize, u64)>> {
    let found = offsets_of_open_values(history);
    let (mut ranges, mut reads) = (Vec::new(), Vec::new());
    for (index, Operation { ask, outcome, invoked, .. }) in (0u32..).zip(history) {
        let values: &[u64] = if let Invocation::Append { values } = ask { values } else { &[] };
        let first = match outcome {
            Outcome::Ok(Completion::Appended { offset } | Completion::Tail { end: offset }) => Some(*offset),
            Outcome::Open => (0..).zip(values).find_map(|(place, value)| found[value]?.checked_sub(place)),
            Outcome::Ok(Completion::Read { values, .. }) => {
                reads.push((index, values.last().map(|&(offset, _)| offset)));
                None
            }
            _ => None,
        };
        ranges.extend(first.map(|first| (first, first.saturating_add(values.len() as u64), *invoked, index)));
    }
    ranges.sort_stable();
    let after = |last: Option<u64>| ranges.partition_point(|&(first, ..)| Some(first) <= last);
    let reads = Vec::from_iter(reads.into_iter().map(|(index, last)| (index, after(last))));
    let changes = Vec::from_iter(ranges.iter().map(|&(.., index)| index));
    let order = with_followers(&changes, &reads, |index| history[index as usize].invoked.0);
    let span = |&index: &u32| {
        let Operation { invoked, returned, outcome, .. } = &history[index as usize];
        (invoked.0, returned.filter(|_| *outcome != Outcome::Open).map_or(u64::MAX, |at| at.0))
    };
    let (mut ranges, mut end) = (ranges.iter().peekable(), 0);
    let step = |&index: &u32| {
        end = ranges.next_if(|range| range.3 == index).map_or(end, |range| range.1.max(end));
        (index as usize, end)
    };
    follows_time(order.iter().map(span)).then(|| order.iter().map(step).collect())
}

/// The values of the appends without an answer, each with the offset at which a read has it.
fn offsets_of_open_values(history: &[Operation]) -> BTreeMap<u64, Option<u64>> {
    let mut offsets = BTreeMap::new();
    for operation in history {
        if let (Invocation::Append { values }, Outcome::Open) = (&operation.ask, &operation.outcome) {
            offsets.extend(values.iter().map(|&value| (value, None)));
        }
    }
    for operation in history {
        let Outcome::Ok(Completion::Read { values, .. }) = &operation.outcome else { continue };
        for &(offset, value) in values {
            offsets.entry(value).and_modify(|found| *found = Some(offset));
        }
    }
    offsets
}
