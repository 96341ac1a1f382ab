//! The second algorithm: breadth first, from return to return, with every state that any order can have led to.
//!
//! It has none of the search's rules, and its steps are those of the brute force. It can decide what that cannot: long histories
//! of a few clients.

use std::collections::BTreeSet;

use kraftbed::internal::history::{Entry, OPEN, ObjectHistory};

use super::brute::{self, Held};

/// The operations under way that were done, in ascending order, and what the object holds.
type State = (Vec<usize>, Held);

/// Whether the history of one object is linearizable, and if not, the return that no order gets past.
pub fn decide(history: &ObjectHistory, entries: &[Entry]) -> Result<(), Entry> {
    let mut returns: Vec<usize> = (0..entries.len()).filter(|&index| entries[index].ret != OPEN).collect();
    returns.sort_by_key(|&index| entries[index].ret);
    let mut states = BTreeSet::from([(Vec::new(), brute::start(history))]);
    for (passed, &returned) in returns.iter().enumerate() {
        let over = &returns[..passed];
        let moment = entries[returned].ret;
        let is_under_way = |index: &usize| entries[*index].call < moment && !over.contains(index);
        let under_way: Vec<usize> = (0..entries.len()).filter(is_under_way).collect();
        states = reachable(history, entries, &under_way, states);
        let without_returned = |(mut done, held): State| {
            done.remove(done.binary_search(&returned).ok()?);
            Some((done, held))
        };
        states = states.into_iter().filter_map(without_returned).collect();
        if states.is_empty() {
            return Err(entries[returned]);
        }
    }
    Ok(())
}

fn reachable(
    history: &ObjectHistory,
    entries: &[Entry],
    under_way: &[usize],
    states: BTreeSet<State>,
) -> BTreeSet<State> {
    let mut fresh: Vec<State> = states.iter().cloned().collect();
    let mut all = states;
    while let Some((done, held)) = fresh.pop() {
        for &index in under_way {
            let Err(place) = done.binary_search(&index) else { continue };
            let Some(held) = brute::apply(history, &held, &entries[index]) else { continue };
            let next = ([&done[..place], &[index], &done[place..]].concat(), held);
            if !all.contains(&next) {
                all.insert(next.clone());
                fresh.push(next);
            }
        }
    }
    all
}
