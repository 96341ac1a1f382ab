//! Queues whose elements are distinct, so that each removal identifies its insertion.
//!
//! There is an order if and only if none of these happened (Henzinger, Sezgin and Vafeiadis, "Aspect-oriented linearizability
//! proofs"; Bouajjani, Emmi, Enea and Hamza, "On reducing linearizability to state reachability"):
//!
//! 1. An element was taken out that was never put in, or before it was put in.
//! 2. An element was taken out twice.
//! 3. `a` was put in before `b`, and `b` was taken out before `a`, or `a` never.
//! 4. A queue was found empty while at every moment some element was certainly in it: its insertion had returned, and its
//!    removal was not called.
//!
//! A removal that never returned may have taken any element, or none. Such a removal can account for an element that stayed: for
//! one that breaks rule 3, if the removal was called in time, and for all that rule 4 finds in a queue that was empty. Each such
//! element has a deadline and needs a removal of its own that was called before it; the most urgent element is served first.
//!
//! For rule 4 there must be a moment at which the queue can have been empty: the elements put in before it that stayed are due
//! then. The later the moment between two of these insertions, the more removals were called before it. So each insertion is
//! followed by a time in which the queue cannot have been empty. After the nth such insertion, that time ends with
//! the call of the nth removal: the deadlines of rule 3 ascend with the insertions, so the removals serve the elements
//! in this order. This time counts like one in which the element was certainly in the queue.
//!
//! A removal of a known element that may not have happened is not decided here.

use crate::history::name::Name;
use crate::history::objects::{Action, Entry, OPEN};

/// The result.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Queues {
    /// There is an order.
    Legal,
    /// These entries alone cannot be explained.
    Conflict(Vec<u32>),
}

/// The operations on one element.
struct ElementLifetime {
    inserted: u32,
    removed: Option<u32>,
}

/// Decides a queue; `None` if an element was inserted twice, or if a removal of a known element has no answer.
pub fn decide(entries: &[Entry]) -> Option<Queues> {
    let of = |action| (0u32..).zip(entries).filter(move |(_, entry)| entry.action == action);
    let mut inserts: Vec<(Name, u32)> = of(Action::Insert).map(|(index, entry)| (entry.a, index)).collect();
    inserts.sort();
    // Rule 1 holds whatever else is there.
    let is_inserted = |entry: &Entry| inserts.binary_search_by_key(&entry.a, |&(element, _)| element).is_ok();
    if let Some((index, _)) = of(Action::Remove).find(|(_, entry)| entry.ret != OPEN && !is_inserted(entry)) {
        return Some(Queues::Conflict(vec![index]));
    }
    let is_doubtful = of(Action::Remove).any(|(_, entry)| entry.ret == OPEN);
    if is_doubtful || inserts.windows(2).any(|pair| pair[0].0 == pair[1].0) {
        return None;
    }
    let mut takes: Vec<u32> = of(Action::Take).map(|(_, entry)| entry.call).collect();
    takes.sort();
    let empties: Vec<u32> = of(Action::Empty).filter(|(_, entry)| entry.ret != OPEN).map(|(index, _)| index).collect();
    let mut ways: Vec<ElementLifetime> =
        inserts.iter().map(|&(_, inserted)| ElementLifetime { inserted, removed: None }).collect();
    for (index, entry) in of(Action::Remove) {
        let Ok(place) = inserts.binary_search_by_key(&entry.a, |&(element, _)| element) else {
            return Some(Queues::Conflict(vec![index]));
        };
        if let Some(other) = ways[place].removed.replace(index) {
            return Some(Queues::Conflict(vec![inserts[place].1, other, index]));
        }
        if entry.ret < entries[inserts[place].1 as usize].call {
            return Some(Queues::Conflict(vec![inserts[place].1, index]));
        }
    }
    // An insertion that never returned, and whose element was never removed, need not have happened.
    ways.retain(|way| way.removed.is_some() || entries[way.inserted as usize].ret != OPEN);
    let due = due(entries, &ways);
    let conflict = overtaken(entries, &ways)
        .or_else(|| missed(entries, &due, &takes))
        .or_else(|| never_empty(entries, &ways, &empties, &due, &takes));
    Some(conflict.map_or(Queues::Legal, Queues::Conflict))
}

/// An element that stayed, although a later element was removed.
struct OvertakenElement<'w> {
    /// The return of that removal. An open removal must have taken this element before it.
    deadline: u32,
    inserted: u32,
    /// The later element.
    witness: &'w ElementLifetime,
}

/// Rule 3, of elements that were taken out.
fn overtaken(entries: &[Entry], ways: &[ElementLifetime]) -> Option<Vec<u32>> {
    let entry = |index: u32| &entries[index as usize];
    let mut by_return: Vec<&ElementLifetime> = ways.iter().collect();
    by_return.sort_by_key(|way| entry(way.inserted).ret);
    // Of the elements up to each place that were taken out, the one whose removal was called last.
    let mut latest: Vec<Option<&ElementLifetime>> = Vec::with_capacity(ways.len());
    let removal_call = |way: &ElementLifetime| way.removed.map(|removed| entry(removed).call);
    for (place, way) in by_return.iter().enumerate() {
        let before = place.checked_sub(1).and_then(|before| latest[before]);
        let is_later = removal_call(way) > before.and_then(removal_call);
        latest.push(if is_later { Some(way) } else { before });
    }
    for (way, ret) in ways.iter().filter_map(|way| Some((way, entry(way.removed?).ret))) {
        let before = by_return.partition_point(|other| entry(other.inserted).ret < entry(way.inserted).call);
        let rival = before.checked_sub(1).and_then(|last| latest[last]);
        if let Some(rival) = rival.filter(|rival| removal_call(rival) > Some(ret)) {
            let removals = [rival.removed, way.removed].into_iter().flatten();
            return Some([rival.inserted, way.inserted].into_iter().chain(removals).collect());
        }
    }
    None
}

/// Rule 3, of elements that stayed: the most urgent first.
fn due<'w>(entries: &[Entry], ways: &'w [ElementLifetime]) -> Vec<OvertakenElement<'w>> {
    let entry = |index: u32| &entries[index as usize];
    let mut due = Vec::new();
    let mut removed: Vec<(&ElementLifetime, u32)> =
        ways.iter().filter_map(|way| Some((way, entry(way.removed?).ret))).collect();
    // The removal that returns first of those whose element was put in at or after each place.
    removed.sort_by_key(|(way, _)| entry(way.inserted).call);
    let mut first: Vec<(&ElementLifetime, u32)> = removed.clone();
    for place in (0..first.len().saturating_sub(1)).rev() {
        if first[place + 1].1 < first[place].1 {
            first[place] = first[place + 1];
        }
    }
    for way in ways.iter().filter(|way| way.removed.is_none()) {
        let after = removed.partition_point(|(other, _)| entry(other.inserted).call < entry(way.inserted).ret);
        if let Some(&(witness, deadline)) = first.get(after) {
            due.push(OvertakenElement { deadline, inserted: way.inserted, witness });
        }
    }
    due.sort_by_key(|due| (due.deadline, due.inserted));
    due
}

/// A conflict if more elements are due than open removals can have taken.
fn missed(entries: &[Entry], due: &[OvertakenElement<'_>], takes: &[u32]) -> Option<Vec<u32>> {
    let is_missed =
        |(place, due): &(usize, &OvertakenElement<'_>)| takes.get(*place).is_none_or(|&call| call > due.deadline);
    let (place, &OvertakenElement { deadline, .. }) = due.iter().enumerate().find(is_missed)?;
    // Nothing that was called in time is left for it: all that must share it conflict.
    let in_time = (0u32..).zip(entries).filter(|(_, entry)| entry.action == Action::Take && entry.call < deadline);
    let mut all: Vec<u32> = due[..=place].iter().flat_map(OvertakenElement::entries).collect();
    all.extend(in_time.map(|(index, _)| index));
    all.sort();
    all.dedup();
    Some(all)
}

/// Rule 4.
fn never_empty(
    entries: &[Entry],
    ways: &[ElementLifetime],
    empties: &[u32],
    due: &[OvertakenElement<'_>],
    takes: &[u32],
) -> Option<Vec<u32>> {
    if empties.is_empty() {
        return None;
    }
    let entry = |index: u32| &entries[index as usize];
    // When each element was certainly in it.
    let mut spans: Vec<(u32, u32, &ElementLifetime)> = Vec::new();
    for way in ways {
        let Some(removed) = way.removed else { continue };
        spans.push((entry(way.inserted).ret, entry(removed).call, way));
    }
    let mut stayed: Vec<&ElementLifetime> = ways.iter().filter(|way| way.removed.is_none()).collect();
    stayed.sort_by_key(|way| entry(way.inserted).ret);
    // From the last on: where the queue is occupied up to the next insertion, it is so as long as after that.
    let mut next = (OPEN, OPEN);
    for (place, way) in stayed.iter().enumerate().rev() {
        let from = entry(way.inserted).ret;
        let to = match takes.get(place).copied().unwrap_or(OPEN) {
            until if until < next.0 => until,
            _ => next.0.max(next.1),
        };
        spans.push((from, to, way));
        next = (from, to);
    }
    spans.retain(|(from, to, _)| from < to);
    spans.sort_by_key(|&(from, to, _)| (from, to));
    // Each span of time in which it was never empty, with its first span by place.
    let mut covered: Vec<(u32, u32, usize)> = Vec::new();
    for (place, &(from, to, _)) in spans.iter().enumerate() {
        match covered.last_mut().filter(|(_, end, _)| from < *end) {
            Some((_, end, _)) => *end = (*end).max(to),
            None => covered.push((from, to, place)),
        }
    }
    for &index in empties {
        let empty = entry(index);
        let at = covered.partition_point(|&(from, ..)| from < empty.call).checked_sub(1);
        if let Some(&(_, end, first)) = at.map(|at| &covered[at]).filter(|(_, end, _)| *end > empty.ret) {
            let of_it = spans[first..].iter().take_while(|(from, ..)| *from < end);
            let near = of_it.filter(|(from, to, _)| *from < empty.ret && *to > empty.call);
            let mut all = vec![index];
            all.extend(near.flat_map(|(_, _, way)| [Some(way.inserted), way.removed]).flatten());
            if !takes.is_empty() {
                let before = stayed.iter().map(|way| way.inserted).filter(|&inserted| entry(inserted).ret < empty.ret);
                all.extend(before.chain(due.iter().flat_map(OvertakenElement::entries)));
                all.extend(
                    (0..).zip(entries).filter(|(_, entry)| entry.action == Action::Take).map(|(index, _)| index),
                );
                all.sort();
                all.dedup();
            }
            return Some(all);
        }
    }
    None
}

impl OvertakenElement<'_> {
    fn entries(&self) -> impl Iterator<Item = u32> + use<> {
        [Some(self.inserted), Some(self.witness.inserted), self.witness.removed].into_iter().flatten()
    }
}
