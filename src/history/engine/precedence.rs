//! Which operations on one object precede which.
//!
//! Positions say it for nearly all pairs: an operation precedes those that are called after its return. The exception is an instant
//! at which several clients each return and call again. Each of them keeps its own order, and is concurrent with the others. No
//! order of events has these two properties, so such a call stands before the return, and the pair is a *tie*.
//!
//! Ties only add constraints. So a history that is refuted by its positions is refuted, and the monitors ignore ties.

use std::collections::{BTreeMap, BTreeSet};

use crate::history::engine::search::Op;
use crate::history::objects::{Entry, OPEN, ObjectHistory};
use crate::sort::Sort;

/// The order in real time of the operations of one part, and of any selection of them.
#[derive(Clone, Debug, Default)]
pub(crate) struct Precedence {
    /// The clients that have ties, and whose operations never overlap.
    tied_clients: BTreeSet<u32>,
}

#[derive(Default)]
struct Client {
    last_return: Option<u32>,
    has_tie: bool,
    overlaps: bool,
}

impl Precedence {
    /// `entries` are all operations of a part.
    pub fn of(history: &ObjectHistory, entries: &[Entry]) -> Precedence {
        if !may_have_ties(history, entries) {
            return Precedence::default();
        }
        let mut clients: BTreeMap<u32, Client> = BTreeMap::new();
        for entry in entries {
            let client = clients.entry(entry.process).or_default();
            match client.last_return.filter(|&ret| ret > entry.call) {
                Some(ret) if are_simultaneous(history, entry.call, ret) => client.has_tie = true,
                Some(_) => client.overlaps = true,
                None => {}
            }
            client.last_return = Some(entry.ret).filter(|&ret| ret != OPEN).or(client.last_return);
        }
        clients.retain(|_, client| client.has_tie && !client.overlaps);
        Precedence { tied_clients: clients.into_keys().collect() }
    }

    /// Whether positions do not say everything.
    pub fn has_ties(&self) -> bool {
        !self.tied_clients.is_empty()
    }

    /// Whether `earlier` stands before `later` in every order that has both.
    pub fn precedes(&self, earlier: &Entry, later: &Entry) -> bool {
        let is_own_next = earlier.process == later.process && earlier.call < later.call;
        earlier.ret < later.call || earlier.ret != OPEN && is_own_next && self.tied_clients.contains(&later.process)
    }

    /// Whether a third operation may take effect after the first of a pair and before the second.
    pub fn may_be_between(&self, entry: &Entry, [first, second]: [&Entry; 2]) -> bool {
        let is_third = entry.call != first.call && entry.call != second.call;
        is_third && !self.precedes(entry, first) && !self.precedes(second, entry)
    }

    /// Whether an order respects all ties.
    pub fn allows<'e>(&self, order: impl IntoIterator<Item = &'e Entry>) -> bool {
        let mut latest_calls: BTreeMap<u32, u32> = BTreeMap::new();
        order.into_iter().filter(|entry| self.tied_clients.contains(&entry.process)).all(|entry| {
            let latest = latest_calls.entry(entry.process).or_default();
            *latest = entry.call.max(*latest);
            entry.ret == OPEN || entry.call == *latest
        })
    }

    /// For each entry, the index of the one that precedes it by a tie, or [`OPEN`].
    pub fn predecessors(&self, entries: &[Entry]) -> Vec<u32> {
        let mut last_answers: BTreeMap<u32, u32> = BTreeMap::new();
        let mut predecessors = vec![OPEN; entries.len()];
        for (index, entry) in (0..).zip(entries).filter(|(_, entry)| self.tied_clients.contains(&entry.process)) {
            let is_tied = |earlier: &&u32| entries[**earlier as usize].ret > entry.call;
            predecessors[index as usize] = last_answers.get(&entry.process).filter(is_tied).copied().unwrap_or(OPEN);
            if entry.ret != OPEN {
                last_answers.insert(entry.process, index);
            }
        }
        predecessors
    }

    /// The entries with new positions, at which each tied call follows the return of its predecessor, and the index of
    /// each among the given ones. An order of them respects all ties, but they may have fewer orders.
    pub fn untied(&self, entries: &[Entry]) -> (Vec<Entry>, Vec<u32>) {
        let delayed = |(entry, predecessor): (&Entry, u32)| {
            let earlier = entries.get(predecessor as usize).filter(|earlier| earlier.ret < entry.ret);
            let call = earlier.map_or(2 * entry.call, |earlier| 2 * earlier.ret + 1);
            Entry { call, ret: entry.ret.saturating_mul(2), ..*entry }
        };
        let mut untied = Vec::from_iter(entries.iter().zip(self.predecessors(entries)).map(delayed).zip(0u32..));
        untied.sort_stable_by_key(|(entry, _)| entry.call);
        untied.into_iter().unzip()
    }
}

/// Whether any of these operations returns at the time of the event before.
pub(super) fn may_have_ties(history: &ObjectHistory, entries: &[Entry]) -> bool {
    entries.iter().any(|entry| are_simultaneous(history, entry.ret.saturating_sub(1), entry.ret))
}

fn are_simultaneous(history: &ObjectHistory, earlier: u32, later: u32) -> bool {
    history.stamps.get(later as usize).is_some_and(|stamp| history.stamps[earlier as usize] == *stamp)
}

/// Gives an operation a class of its own if a tie forbids to swap it with an equal one (rule 4 of the search).
///
/// Of two equal operations, the one that returns first can come first, unless both return at one instant and the other one has a
/// successor. Likewise, of two optional ones that are called at one instant, the first may have to wait for its predecessor.
pub(super) fn separate_classes(history: &ObjectHistory, ops: &mut [Op], predecessors: &[u32]) {
    let mut is_bound = Vec::from_iter(ops.iter().zip(predecessors).map(|(op, &it)| op.ret == OPEN && it != OPEN));
    for &predecessor in predecessors.iter().filter(|&&predecessor| predecessor != OPEN) {
        is_bound[predecessor as usize] = true;
    }
    let group = |op: &Op| {
        let position = if op.ret == OPEN { op.call } else { op.ret };
        (op.class, op.ret == OPEN, history.stamps[position as usize])
    };
    let mut sizes: BTreeMap<(u64, bool, u64), u32> = BTreeMap::new();
    ops.iter().for_each(|op| *sizes.entry(group(op)).or_default() += 1);
    let mut numbers: BTreeMap<(u64, Option<usize>), u64> = BTreeMap::new();
    for (index, op) in ops.iter_mut().enumerate() {
        let is_apart = is_bound[index] && sizes[&group(op)] > 1;
        let next = numbers.len() as u64;
        op.class = *numbers.entry((op.class, is_apart.then_some(index))).or_insert(next);
    }
}
