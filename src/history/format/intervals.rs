//! Operations with two times each become a history: all calls and returns in one order.
//!
//! Events at one time count as concurrent, so calls come first. But a client whose operations on a key never overlap keeps
//! their order. If it is the only client that returns and calls on this key at an instant, the positions say so. For several
//! clients, no single order of events can say it, and `engine::precedence` adds the rest.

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
        events.push((interval.invoked, Kind::Call, index));
        events.extend(interval.returned.map(|at| (at, Kind::Return, index)));
    }
    events.sort();
    let is_tie = |pair: &[Event]| pair[0].0 == pair[1].0 && pair[0].1 != pair[1].1;
    if events.windows(2).any(is_tie) {
        keep_orders_of_clients(&mut events, intervals);
    }
    let mut places = vec![OPEN; intervals.len()];
    history.entries.reserve(intervals.len());
    history.stamps.reserve(events.len());
    for (position, (stamp, kind, index)) in (0..).zip(events) {
        history.stamps.push(stamp);
        if kind == Kind::Return {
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
type Event = (u64, Kind, u32);

#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
enum Kind {
    Call,
    Return,
}

/// Moves the returns and calls that a client has at one instant between the calls and the returns of the other clients.
fn keep_orders_of_clients(events: &mut [Event], intervals: &[Interval]) {
    let is_tied = tied_events(intervals);
    let interval = |event: &Event| &intervals[event.2 as usize];
    let is_tied = |event: &Event| is_tied[event.2 as usize][event.1 as usize];
    for instant in events.chunk_by_mut(|one, other| one.0 == other.0).filter(|instant| instant.iter().any(is_tied)) {
        // `None` stands for several clients.
        let mut clients: BTreeMap<Name, Option<u32>> = BTreeMap::new();
        for &Interval { key, process, .. } in instant.iter().filter(|event| is_tied(event)).map(interval) {
            clients.entry(key).or_insert(Some(process)).take_if(|client| *client != process);
        }
        instant.sort_by_key(|event @ &(_, kind, index)| {
            let is_moved = is_tied(event) && clients[&interval(event).key].is_some();
            let is_late = !is_moved && kind == Kind::Return;
            (is_late, is_moved.then_some(interval(event).invoked), index, kind)
        });
    }
}

/// For the call and the return of each interval: whether its client has the neighbouring event on that key at the same time.
fn tied_events(intervals: &[Interval]) -> Vec<[bool; 2]> {
    let client = |index: &u32| (intervals[*index as usize].key, intervals[*index as usize].process);
    let mut by_client = Vec::from_iter(0..intervals.len() as u32);
    by_client.sort_by_key(|index| (client(index), intervals[*index as usize].invoked));
    let mut is_tied = vec![[false; 2]; intervals.len()];
    for operations in by_client.chunk_by(|one, other| client(one) == client(other)) {
        for (earlier, later) in ties_of_client(operations, intervals).unwrap_or_default() {
            is_tied[earlier][Kind::Return as usize] = true;
            is_tied[later][Kind::Call as usize] = true;
        }
    }
    is_tied
}

/// The pairs of which the first returns when the second is called. `None` if the operations overlap.
fn ties_of_client(operations: &[u32], intervals: &[Interval]) -> Option<Vec<(usize, usize)>> {
    let (mut ties, mut last_answer) = (Vec::new(), None);
    for index in operations.iter().map(|&index| index as usize) {
        let Interval { invoked, returned, .. } = intervals[index];
        match last_answer {
            Some((_, at)) if at > invoked => return None,
            Some((earlier, at)) if at == invoked => ties.push((earlier, index)),
            _ => {}
        }
        last_answer = returned.map(|at| (index, at)).or(last_answer);
    }
    Some(ties)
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
        assert_eq!(placed(&[(0, 1, 5), (0, 5, 5), (0, 5, 9)]), [(0, 1), (2, 3), (4, 5)]);
        // Others of that instant are concurrent with both.
        assert_eq!(placed(&[(0, 1, 5), (1, 2, 5), (0, 5, 9), (2, 5, 6)]), [(0, 3), (1, 5), (4, 7), (2, 6)]);
    }

    #[test]
    fn a_client_with_several_operations_may_have_called_before_the_answer() {
        assert_eq!(placed(&[(0, 1, 5), (0, 2, 7), (0, 5, 9)]), [(0, 3), (1, 4), (2, 5)]);
        assert_eq!(placed(&[(0, 1, 5), (0, 5, 8), (0, 5, 9)]), [(0, 3), (1, 4), (2, 5)]);
    }

    #[test]
    fn no_client_of_several_is_preferred() {
        assert_eq!(placed(&[(0, 1, 5), (1, 2, 5), (0, 5, 9), (1, 5, 10)]), [(0, 4), (1, 5), (2, 6), (3, 7)]);
    }
}
