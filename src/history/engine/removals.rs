//! Elements that are removed from a set whose reads return all elements.
//!
//! An operation *shows* that an element is there or gone: an add, a remove, or a read. Two rules find most violations in
//! O(n log n), in the elements of all reads. They are not sufficient, so the search decides the rest.
//!
//! 1. An element is there, later it is gone, and no remove can be between.
//! 2. An element is gone, later it is there, and no add can be between.
//!
//! Each rule gives a span of time in which all reads must have the element. Going through these reads costs no more than
//! reading them did, because the first one without the element ends the work.

use std::collections::{BTreeMap, BTreeSet};

use crate::history::engine::sets::seen;
use crate::history::name::Name;
use crate::history::objects::{Action, Entry, OPEN};

/// The operations on one element, by their indexes and in the order of their calls.
#[derive(Default)]
struct Element {
    adds: Vec<u32>,
    removes: Vec<u32>,
    /// The answered operations that show it.
    there: Vec<u32>,
    /// The same for its absence, without the reads of the whole set.
    gone: Vec<u32>,
}

struct Rules<'e> {
    entries: &'e [Entry],
    lists: &'e [Vec<Name>],
    whole_reads: Vec<u32>,
}

/// Two operations that break a rule, with the removes or adds that must stay before them.
pub(super) fn conflict(entries: &[Entry], lists: &[Vec<Name>]) -> Option<Vec<u32>> {
    let elements = removed_elements(entries, lists);
    let is_whole_read = |index: &u32| entries[*index as usize].action == Action::Elements;
    let rules = Rules { entries, lists, whole_reads: (0..entries.len() as u32).filter(is_whole_read).collect() };
    let missed = elements.iter().find_map(|(&name, element)| rules.missed(name, element));
    missed.or_else(|| elements.iter().find_map(|(&name, element)| rules.returned(name, element)))
}

fn removed_elements(entries: &[Entry], lists: &[Vec<Name>]) -> BTreeMap<Name, Element> {
    let removes = entries.iter().filter(|entry| entry.action == Action::Discard);
    let mut elements = BTreeMap::from_iter(removes.map(|entry| (entry.a, Element::default())));
    for (index, entry) in (0..).zip(entries) {
        let is_answered = entry.ret != OPEN;
        for name in seen(entry, lists) {
            let Some(element) = elements.get_mut(name) else { continue };
            element.adds.extend((entry.action == Action::Insert).then_some(index));
            element.there.extend(is_answered.then_some(index));
        }
        let shows_absence = matches!(entry.action, Action::Discard | Action::Lacks);
        if let Some(element) = elements.get_mut(&entry.a).filter(|_| shows_absence) {
            element.removes.extend((entry.action == Action::Discard).then_some(index));
            element.gone.extend(is_answered.then_some(index));
        }
    }
    elements
}

impl Rules<'_> {
    fn entry(&self, index: u32) -> &Entry {
        &self.entries[index as usize]
    }

    /// Rule 1. The span ends at the call of the first remove that may follow the operation that shows the element.
    fn missed(&self, name: Name, element: &Element) -> Option<Vec<u32>> {
        let latest_returns = self.latest_returns(&element.removes);
        let mut spans: BTreeMap<usize, u32> = BTreeMap::new();
        for &there in &element.there {
            let earlier_removes = latest_returns.partition_point(|&ret| ret < self.entry(there).call);
            let first = spans.entry(earlier_removes).or_insert(there);
            if self.entry(there).ret < self.entry(*first).ret {
                *first = there;
            }
        }
        spans.into_iter().find_map(|(earlier_removes, there)| {
            let end = element.removes.get(earlier_removes).map_or(OPEN, |&remove| self.entry(remove).call);
            let gone = self.gone_within(name, element, self.entry(there).ret..end)?;
            Some([&element.removes[..earlier_removes], &[there, gone]].concat())
        })
    }

    /// Rule 2. The span begins when all adds have returned that may precede the operation that shows the element.
    fn returned(&self, name: Name, element: &Element) -> Option<Vec<u32>> {
        let latest_returns = self.latest_returns(&element.adds);
        let earlier_adds =
            |there: u32| element.adds.partition_point(|&add| self.entry(add).call < self.entry(there).ret);
        // Of the operations with equal spans, the last one stays.
        let reads = element.there.iter().filter(|&&there| self.entry(there).action != Action::Insert);
        let spans = BTreeMap::from_iter(reads.map(|&there| (earlier_adds(there), there)));
        spans.into_iter().find_map(|(earlier_adds, there)| {
            let begin = latest_returns[earlier_adds.checked_sub(1)?];
            let gone = self.gone_within(name, element, begin..self.entry(there).call)?;
            Some([&element.adds[..earlier_adds], &[gone, there]].concat())
        })
    }

    /// The latest return up to each of these operations.
    fn latest_returns(&self, operations: &[u32]) -> Vec<u32> {
        let mut latest = 0;
        Vec::from_iter(operations.iter().map(|&index| {
            latest = self.entry(index).ret.max(latest);
            latest
        }))
    }

    /// An operation that lies wholly within the span, and shows that the element is gone.
    fn gone_within(&self, name: Name, element: &Element, span: std::ops::Range<u32>) -> Option<u32> {
        let shows_absence = |entry: &Entry| seen(entry, self.lists).binary_search(&name).is_err();
        [&element.gone, &self.whole_reads].into_iter().find_map(|operations| {
            let first = operations.partition_point(|&index| self.entry(index).call < span.start);
            let mut called = operations[first..].iter().copied().take_while(|&index| self.entry(index).call < span.end);
            called.find(|&index| self.entry(index).ret < span.end && shows_absence(self.entry(index)))
        })
    }
}

/// Operations that have an order exactly if these have one, with fewer optional changes.
///
/// Shrinking makes most changes optional, and a search would try all their subsets. But the optional changes of an element that no
/// operation shows need not happen. And if all reads have the element, one add that is called before them can happen at once.
pub(super) fn settled(entries: &[Entry], lists: &[Vec<Name>]) -> Vec<Entry> {
    let reads = Vec::from_iter(entries.iter().filter(|entry| entry.action == Action::Elements));
    let Some(first_call) = reads.first().map(|read| read.call) else { return entries.to_vec() };
    let answered = entries.iter().filter(|entry| entry.action != Action::Elements && entry.ret != OPEN);
    let fixed = BTreeSet::from_iter(answered.map(|entry| entry.a));
    let mut sightings: BTreeMap<Name, usize> = BTreeMap::new();
    reads.iter().flat_map(|read| seen(read, lists)).for_each(|&name| *sightings.entry(name).or_default() += 1);
    let is_early_add = |entry: &&Entry| entry.action == Action::Insert && entry.call < first_call;
    let is_always_there = |entry: &&Entry| sightings.get(&entry.a) == Some(&reads.len());
    let adds = entries.iter().filter(is_early_add).filter(is_always_there);
    let add_calls = BTreeMap::from_iter(adds.map(|add| (add.a, add.call)));
    let settle = |entry: &Entry| match add_calls.get(&entry.a) {
        _ if entry.action == Action::Elements || fixed.contains(&entry.a) => Some(*entry),
        Some(&call) => (call == entry.call).then_some(Entry { ret: call + 1, ..*entry }),
        None => sightings.contains_key(&entry.a).then_some(*entry),
    };
    entries.iter().filter_map(settle).collect()
}
