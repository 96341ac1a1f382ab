//! Locks. Acquires and releases alternate, so a valid order needs no search.
//!
//! The order is built in the order of the returns. If an operation returns that has no place yet, and the lock is in
//! the wrong state for it, an operation of the other kind must come first. Of those under way, the one that returns
//! first is chosen, and one without an answer only if there is no other. This choice loses nothing: any valid order can
//! be turned into this one by swapping operations of one kind.
//!
//! A conflict is found by counting. In any span of time, the numbers of acquires and releases differ by at most one. So if
//! a lock was certainly acquired n times, and released at most n − 2 times, these n acquires conflict. The spans are
//! tried from the end backwards, because the shortest one has the fewest operations.

use std::collections::BTreeSet;

use crate::history::engine::conflict::Conflict;
use crate::history::model::Start;
use crate::history::objects::{Action, Entry, OPEN};

/// An order of all operations that returned, and of others that it needs; else the first return that no order gets past, and an
/// order up to there.
pub fn order(entries: &[Entry], is_held: bool) -> Result<Vec<u32>, (u32, Vec<u32>)> {
    let mut events: Vec<(u32, u32)> = Vec::with_capacity(entries.len() * 2);
    for (index, entry) in (0..).zip(entries) {
        events.push((entry.call, index));
        events.extend((entry.ret != OPEN).then_some((entry.ret, index)));
    }
    events.sort();
    // Under way without a place, by return: releases and acquires.
    let mut waiting = [BTreeSet::new(), BTreeSet::new()];
    let (mut order, mut is_held) = (Vec::new(), is_held);
    for (position, index) in events {
        let entry = &entries[index as usize];
        let kind = usize::from(entry.action == Action::Acquire);
        if position == entry.call {
            waiting[kind].insert((entry.ret, index));
        } else if waiting[kind].remove(&(entry.ret, index)) {
            if is_held == (entry.action == Action::Acquire) {
                let Some((_, other)) = waiting[1 - kind].pop_first() else { return Err((index, order)) };
                order.push(other);
            }
            order.push(index);
            is_held = entry.action == Action::Acquire;
        }
    }
    Ok(order)
}

/// Whether there is no order, whatever else is known.
pub fn is_impossible(entries: &[Entry], start: Start) -> bool {
    order(entries, false).is_err() && (start != Start::Unknown || order(entries, true).is_err())
}

/// The operations that are too many, up to the last return, and what was under way meanwhile and may have happened. `None` where
/// counting does not tell.
pub fn conflict(entries: &[Entry], start: Start) -> Option<Conflict> {
    let last = entries.iter().filter(|entry| entry.ret != OPEN).max_by_key(|entry| entry.ret)?;
    let (mut counted, mut others): (Vec<&Entry>, Vec<&Entry>) =
        entries.iter().filter(|entry| entry.call < last.ret).partition(|entry| entry.action == last.action);
    counted.retain(|entry| entry.ret != OPEN);
    counted.sort_by_key(|entry| std::cmp::Reverse(entry.call));
    others.sort_by_key(|entry| std::cmp::Reverse(entry.ret));
    let possible = |from: u32| others.partition_point(|entry| entry.ret > from);
    let surplus = (1..).zip(&counted).find(|&(count, entry)| count > possible(entry.call) + 1);
    let (from, start) = match surplus {
        Some((_, first)) => (first.call, Start::Unknown),
        // At first it is free.
        None if last.action == Action::Release && counted.len() > others.len() => (0, start),
        None => return None,
    };
    let of_time = entries.iter().filter(|entry| entry.call < last.ret && entry.ret > from);
    let is_counted = |entry: &Entry| entry.action == last.action && entry.call >= from;
    let entries = of_time.filter_map(|entry| if is_counted(entry) { Some(*entry) } else { entry.relaxed() });
    Some(Conflict { start, entries: entries.collect(), is_minimal: true })
}

/// An end of the history that has no order, if it is too long to shrink: each of its answers would need a trial.
pub fn long_conflict(entries: &[Entry], start: Start) -> Option<Conflict> {
    let mut kept = SHRUNK_MAX;
    while kept < entries.len() {
        let moment = entries[entries.len() - kept].call;
        let unfinished = entries.iter().filter(|entry| entry.ret > moment);
        let recent = unfinished.filter_map(|entry| if entry.call < moment { entry.relaxed() } else { Some(*entry) });
        let recent = Vec::from_iter(recent);
        if is_impossible(&recent, Start::Unknown) {
            return (kept > SHRUNK_MAX).then_some(Conflict {
                start: Start::Unknown,
                entries: recent,
                is_minimal: false,
            });
        }
        kept *= 2;
    }
    (kept > SHRUNK_MAX).then(|| Conflict { start, entries: entries.to_vec(), is_minimal: false })
}

/// The most operations of a conflict that is shrunk by trials.
const SHRUNK_MAX: usize = 512;
