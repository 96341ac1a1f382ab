//! The dependencies through a list. A read shows the order of all appends before it.

use crate::history::transactions::graph::Dependency::{ReadWrite, WriteRead, WriteWrite};
use crate::history::transactions::graph::{Anchor, Basis, Graph};
use crate::history::transactions::history::{Ending, History};
use crate::history::transactions::reads::{Order, Reads};
use crate::history::transactions::writes::Writes;

/// Adds the dependencies through one list. Returns whether the order of all its appends is known.
pub(super) fn infer(history: &History, writes: &Writes, reads: &Reads, key: usize, graph: &mut Graph) -> bool {
    let is_unread = |&append: &usize| reads.seen_by[append].is_none() && reads.took_effect[history.owner(append)];
    let unread = Vec::from_iter(writes.of(key).filter(is_unread));
    let has_one_unread_writer = unread.iter().all(|&append| history.owner(append) == history.owner(unread[0]));
    let traced = &reads.keys[key];
    let Some((longest, contradicting)) = traced.orders.split_first() else {
        return has_one_unread_writer;
    };
    connect_appends(history, longest, 0, graph);
    for order in contradicting {
        let shared = order.appends.iter().zip(&longest.appends).take_while(|(one, other)| one == other).count();
        connect_appends(history, order, shared, graph);
    }

    // A list only grows, so an append that no read has follows all appends of the longest read.
    let after_longest = graph.junction(unread.iter().map(|&append| Anchor::at(append)));
    let last = longest.appends.last().copied();
    let last_committed = longest.appends.iter().copied().rfind(|&append| history.ending(append) == Ending::Committed);
    for append in last.into_iter().chain(last_committed.filter(|_| last_committed != last)) {
        graph.enter(WriteWrite.by(Basis::Unread), Anchor::at(append).shown_by(longest.read), after_longest);
    }

    let list = history.values(longest.read);
    for observation in &traced.observations {
        let read = Anchor::at(observation.read);
        if let Some(source) = observation.source {
            graph.connect(WriteRead.by(Basis::Direct), Anchor::at(source), read);
        }
        if !contradicting.is_empty() && !list.starts_with(history.values(observation.read)) {
            continue;
        }
        let Some(&next_value) = list.get(observation.length) else {
            graph.enter(ReadWrite.by(Basis::Unread), read, after_longest);
            continue;
        };
        let is_news = !history.values(observation.read).contains(&next_value);
        let next = writes.find(key, next_value).filter(|&next| is_news && reads.took_effect[history.owner(next)]);
        if let Some(next) = next {
            graph.connect(ReadWrite.by(Basis::Direct), read, Anchor::at(next));
        }
    }
    has_one_unread_writer && contradicting.is_empty()
}

/// Connects each append from the place `start` on with the append before it.
fn connect_appends(history: &History, order: &Order, start: usize, graph: &mut Graph) {
    let mut last = None;
    // Under read uncommitted, a transaction with an unknown ending may have aborted although it was read.
    let mut last_committed = None;
    for (place, &append) in order.appends.iter().enumerate() {
        if place >= start {
            for earlier in last.into_iter().chain(last_committed.filter(|_| last_committed != last)) {
                let cause = Anchor::at(earlier).shown_by(order.read);
                graph.connect(WriteWrite.by(Basis::Direct), cause, Anchor::at(append));
            }
        }
        last = Some(append);
        if history.ending(append) == Ending::Committed {
            last_committed = last;
        }
    }
}
