//! Operations with two times each become a history: all calls and returns in one order.
//!
//! Events at one time count as concurrent, so calls come first. There is one exception. If a client has one operation
//! at a time, its next call comes after its last answer, even if both have the same time. A total order of events can
//! express this for only one client at each time, because it would also order the events of the others. So the rule
//! applies to the first such client.

use std::collections::BTreeMap;

use crate::history::name::Name;
use crate::history::objects::{Action, Entry, OPEN, ObjectHistory};

/// An operation with its times.
#[derive(Clone, Copy, Debug)]
pub struct Interval {
    /// The operation.
    pub action: Action,
    /// The first name.
    pub a: Name,
    /// The second.
    pub b: Name,
    /// Of which object.
    pub key: Name,
    /// The client.
    pub process: u32,
    /// When it was called.
    pub invoked: u64,
    /// When it returned, if it did.
    pub returned: Option<u64>,
}

/// Bytes that an interval needs, with its place in the history and the index to find that place.
pub const BYTES_PER_INTERVAL: usize =
    size_of::<Interval>() + size_of::<Entry>() + 2 * (8 + size_of::<(u64, bool, u32)>());

/// Puts them into the history, which has none yet. Says which entry each became.
pub fn place(history: &mut ObjectHistory, intervals: &[Interval]) -> Vec<u32> {
    let mut events: Vec<Event> = Vec::with_capacity(intervals.len() * 2);
    for (index, interval) in (0..).zip(intervals) {
        events.push((interval.invoked, Rank::Call, index));
        events.extend(interval.returned.map(|at| (at, Rank::Return, index)));
    }
    events.sort();
    rank_instants(&mut events, intervals);
    let mut places = vec![OPEN; intervals.len()];
    history.entries.reserve(intervals.len());
    history.stamps.reserve(events.len());
    for (position, (stamp, rank, index)) in (0..).zip(events) {
        history.stamps.push(stamp);
        if matches!(rank, Rank::AnswerBefore | Rank::Return) {
            history.entries[places[index as usize] as usize].ret = position;
            continue;
        }
        places[index as usize] = history.entries.len() as u32;
        let Interval { action, a, b, key, process, .. } = intervals[index as usize];
        history.entries.push(Entry { action, a, b, key, process, call: position, ret: OPEN });
    }
    places
}

/// When, what, and of which interval.
type Event = (u64, Rank, u32);

/// The order of events of one instant.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
enum Rank {
    Call,
    /// The answer after which the same client calls again.
    AnswerBefore,
    CallAfter,
    Return,
}

/// Finds, for each time, the first client that called again when it got its answer.
fn rank_instants(events: &mut [Event], intervals: &[Interval]) {
    // The number of operations under way, by client, without those that never return.
    let mut running: BTreeMap<u32, u32> = BTreeMap::new();
    let process = |event: &Event| intervals[event.2 as usize].process;
    for instant in events.chunk_by_mut(|a, b| a.0 == b.0) {
        let returns = instant.partition_point(|event| event.1 == Rank::Call);
        let (calls, answers) = instant.split_at_mut(returns);
        let has_begun = |event: &Event| intervals[event.2 as usize].invoked < event.0;
        let is_alone = |event: &&mut Event| has_begun(event) && running.get(&process(event)) == Some(&1);
        let mut pairs = answers.iter_mut().filter(is_alone).filter_map(|answer| {
            let mut next = calls.iter().enumerate().filter(|(_, call)| process(call) == process(answer));
            next.next().filter(|_| next.next().is_none()).map(|(place, _)| (answer, place))
        });
        if let Some((answer, place)) = pairs.next() {
            (answer.1, calls[place].1) = (Rank::AnswerBefore, Rank::CallAfter);
        }
        for event in instant.iter() {
            let count = running.entry(process(event)).or_default();
            match event.1 {
                Rank::AnswerBefore | Rank::Return => *count -= 1,
                Rank::Call | Rank::CallAfter => *count += u32::from(intervals[event.2 as usize].returned.is_some()),
            }
        }
        instant.sort();
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::history::model::Model;
    use crate::history::name::NIL;
    use crate::history::objects::Clock;

    /// Calls and returns by interval, in their order.
    fn placed(times: &[(u32, u64, u64)]) -> Vec<(u32, u32)> {
        let interval = |&(process, invoked, returned): &(u32, u64, u64)| Interval {
            action: Action::Read,
            a: NIL,
            b: NIL,
            key: NIL,
            process,
            invoked,
            returned: Some(returned),
        };
        let mut history = ObjectHistory::new(Model::Register, Clock::Nanoseconds);
        let places = place(&mut history, &times.iter().map(interval).collect::<Vec<_>>());
        let of = |&place: &u32| (history.entries[place as usize].call, history.entries[place as usize].ret);
        places.iter().map(of).collect()
    }

    #[test]
    fn the_next_call_of_a_client_comes_after_its_answer() {
        assert_eq!(placed(&[(0, 1, 5), (0, 5, 9)]), [(0, 1), (2, 3)]);
        // Others of that instant are concurrent with both.
        assert_eq!(placed(&[(0, 1, 5), (1, 2, 5), (0, 5, 9), (2, 5, 6)]), [(0, 3), (1, 5), (4, 7), (2, 6)]);
    }

    #[test]
    fn a_client_with_several_operations_may_have_called_before_the_answer() {
        assert_eq!(placed(&[(0, 1, 5), (0, 2, 7), (0, 5, 9)]), [(0, 3), (1, 4), (2, 5)]);
        assert_eq!(placed(&[(0, 1, 5), (0, 5, 8), (0, 5, 9)]), [(0, 3), (1, 4), (2, 5)]);
        assert_eq!(placed(&[(0, 5, 5), (0, 5, 9)]), [(0, 2), (1, 3)]);
    }

    #[test]
    fn the_exception_applies_to_the_first_of_several_clients() {
        assert_eq!(placed(&[(0, 1, 5), (1, 2, 5), (0, 5, 9), (1, 5, 10)]), [(0, 3), (1, 5), (4, 6), (2, 7)]);
    }
}
