//! An order that explains a linearizable part, for a reader.
//!
//! The monitors of queues and sets decide without an order, and a search for one may take exponential time. So their orders are
//! built here in O(n log n), and replayed. The search is left for the parts that it has decided before.

use std::collections::{BTreeMap, BTreeSet, VecDeque};

use crate::history::engine::precedence::Precedence;
use crate::history::engine::queue::{self, Queues};
use crate::history::engine::search::Found;
use crate::history::engine::sets::{self, Sets};
use crate::history::engine::zones::{self, Zones};
use crate::history::engine::{Budget, decide, locks};
use crate::history::model::state::State;
use crate::history::model::{Model, Start};
use crate::history::name::Name;
use crate::history::objects::{Action, Entry, OPEN, ObjectHistory};
use crate::sort::Sort;

/// The entries that take effect, in their order. `None` if the part has no order, or the budget ends first.
pub(crate) fn of_part(
    history: &ObjectHistory,
    entries: &[Entry],
    precedence: &Precedence,
    budget: &Budget<'_>,
) -> Option<Vec<Entry>> {
    let searched = || match decide::searched(history, entries, Start::Holds(history.initial), precedence, budget).0 {
        Found::Order(order) => Some(order.into_iter().map(|index| entries[index as usize]).collect()),
        _ => None,
    };
    built(history, entries).filter(|order| precedence.allows(order)).or_else(searched)
}

/// An order that needs no search. It may contradict ties.
pub(super) fn built(history: &ObjectHistory, entries: &[Entry]) -> Option<Vec<Entry>> {
    Some(built_indexes(history, entries)?.into_iter().map(|index| entries[index as usize]).collect())
}

/// The same with the indexes of the entries.
pub(super) fn built_indexes(history: &ObjectHistory, entries: &[Entry]) -> Option<Vec<u32>> {
    let replayed = |order: Vec<u32>| {
        let (listed, mut state) = (|| order.iter().map(|&index| &entries[index as usize]), State::new(history));
        let holds = listed().all(|entry| state.apply(history, entry));
        (holds && follows_time(listed().map(|entry| (entry.call, entry.ret)))).then_some(order)
    };
    match history.model {
        Model::Queue if queue::decide(entries) == Some(Queues::Legal) => replayed(of_queue(entries)),
        Model::Set if !decide::is_element(entries) && sets::decide(entries, &history.lists) == Some(Sets::Legal) => {
            replayed(of_set(entries, &history.lists))
        }
        Model::Queue | Model::Set => None,
        Model::Lock => locks::order(entries, false).ok(),
        _ => match zones::decide(entries, history.initial) {
            Some(Zones::Order(order)) => Some(order),
            _ => None,
        },
    }
}

/// One order of the operations on several objects. Each operation takes effect as soon as it and those before it are called.
pub(crate) fn merged<T>(orders: Vec<Vec<T>>, call: impl Fn(&T) -> u64) -> Vec<T> {
    let mut placed = Vec::new();
    for order in orders {
        placed.extend(moments(order.iter().map(&call)).into_iter().zip(order));
    }
    placed.sort_stable_by_key(|(moment, _)| *moment);
    placed.into_iter().map(|(_, operation)| operation).collect()
}

/// Adds operations that change nothing. Each comes with the number of operations of the order that must stand before it.
pub(super) fn with_followers(order: &[u32], followers: &[(u32, usize)], call: impl Fn(u32) -> u64) -> Vec<u32> {
    let moments = moments(order.iter().map(|&operation| call(operation)));
    let place = |&(operation, after): &(u32, usize)| {
        (after.max(moments.partition_point(|&moment| moment <= call(operation))), call(operation), operation)
    };
    let mut all = Vec::from_iter(followers.iter().map(place));
    all.extend(order.iter().enumerate().map(|(place, &operation)| (place, u64::MAX, operation)));
    all.sort_stable();
    all.into_iter().map(|(.., operation)| operation).collect()
}

/// Whether no operation stands behind one that was called after its return. The items are calls and returns.
pub(super) fn follows_time<Time: Copy + Ord + Default>(mut order: impl Iterator<Item = (Time, Time)>) -> bool {
    let mut latest_call = Time::default();
    order.all(|(call, ret)| {
        latest_call = latest_call.max(call);
        latest_call <= ret
    })
}

/// The latest call up to each place.
fn moments(calls: impl Iterator<Item = u64>) -> Vec<u64> {
    let mut latest = 0;
    Vec::from_iter(calls.map(|call| {
        latest = call.max(latest);
        latest
    }))
}

/// Elements are removed as early as possible, and inserted as late as possible. An element that stays is left to the next
/// removal without an answer.
fn of_queue(entries: &[Entry]) -> Vec<u32> {
    let of = |action| (0u32..).zip(entries).filter(move |(_, entry)| entry.action == action);
    let by_element = |action| BTreeMap::from_iter(of(action).map(|(index, entry)| (entry.a, index)));
    let (insertions, removals) = (by_element(Action::Insert), by_element(Action::Remove));
    let mut takes = of(Action::Take).map(|(index, _)| index);
    let mut events = Vec::from_iter((0u32..).zip(entries).flat_map(|(index, it)| [(it.call, index), (it.ret, index)]));
    events.retain(|&(position, _)| position != OPEN);
    events.sort_stable();
    let (mut order, mut empties) = (Vec::new(), Vec::new());
    // The insertions that are called and have no place, by the return of their removal.
    let mut waiting = BTreeSet::<(u32, u32)>::new();
    // The removal of each element in the queue.
    let mut queue = VecDeque::<Option<u32>>::new();
    let entry_at = |index: u32| &entries[index as usize];
    for (position, index) in events {
        let entry = entry_at(index);
        let removal = removals.get(&entry.a).copied();
        let insertion = insertions.get(&entry.a).copied().unwrap_or(index);
        let turn = (removal.map_or(OPEN, |removal| entry_at(removal).ret), insertion);
        match (entry.action, position == entry.call) {
            (Action::Insert, true) => _ = waiting.insert(turn),
            (Action::Empty, true) => empties.push(index),
            (Action::Insert | Action::Remove, false) if waiting.contains(&turn) => {
                waiting.remove(&turn);
                let removal = removal.or_else(|| takes.next());
                // An element that is gone before this one can be removed must stand before it.
                let due = removal.map_or(OPEN, |removal| entry_at(removal).call);
                while let Some((_, other)) = waiting.first().copied().filter(|&(gone, _)| gone < due) {
                    waiting.pop_first();
                    order.push(other);
                    queue.push_back(removals.get(&entry_at(other).a).copied());
                }
                order.push(insertion);
                queue.push_back(removal);
            }
            _ => {}
        }
        while let Some(removal) = queue.front().copied().flatten().filter(|&it| entry_at(it).call <= position) {
            queue.pop_front();
            order.push(removal);
        }
        if queue.is_empty() {
            order.append(&mut empties);
        }
    }
    order
}

/// The reads by size, and each element before the first read that has it, as [`sets`] explains.
fn of_set(entries: &[Entry], lists: &[Vec<Name>]) -> Vec<u32> {
    let (mut smallest_reads, mut returned) = (BTreeMap::<Name, usize>::new(), BTreeSet::<Name>::new());
    for entry in entries.iter().filter(|entry| entry.ret != OPEN) {
        let seen = sets::seen(entry, lists);
        returned.extend(seen.iter().copied());
        for &element in seen.iter().filter(|_| entry.action == Action::Elements) {
            smallest_reads.entry(element).and_modify(|size| *size = seen.len().min(*size)).or_insert(seen.len());
        }
    }
    let (mut ranked, mut repeated, mut added) = (Vec::new(), Vec::new(), BTreeSet::new());
    for (index, entry) in (0u32..).zip(entries) {
        if entry.action == Action::Elements {
            ranked.push((lists[entry.a as usize].len(), true, index));
        } else if returned.contains(&entry.a) && added.insert(entry.a) {
            ranked.push((smallest_reads.get(&entry.a).copied().unwrap_or(usize::MAX), false, index));
        } else if entry.ret != OPEN {
            repeated.push(index);
        }
    }
    ranked.sort_stable();
    let order = Vec::from_iter(ranked.into_iter().map(|(.., index)| index));
    let additions = order.iter().map(|&index| &entries[index as usize]).zip(1..);
    let additions = additions.filter(|(entry, _)| entry.action == Action::Insert);
    let after = BTreeMap::<Name, usize>::from_iter(additions.map(|(entry, count)| (entry.a, count)));
    let repeated = Vec::from_iter(repeated.into_iter().map(|index| (index, after[&entries[index as usize].a])));
    with_followers(&order, &repeated, |index| entries[index as usize].call.into())
}
