//! Sets whose reads return all elements. An element that is added and never removed stays, so it is known to be in the
//! set from the first return of an operation that added it or saw it. A history violates this if one of these cases
//! occurs:
//!
//! 1. A read has an element whose `add` was not called before the read returned.
//! 2. A read lacks an element that was known to be in the set when the read was called, or when another element of the
//!    read was first added.
//! 3. Each of two reads has an element that the other lacks.
//!
//! For elements that an operation may have removed, the first rule counts, and those in `removals`. Without removals, and if
//! every read returns all elements, the rules are also sufficient. Then this order explains the history: the reads by size, and
//! each element before the first read that has it. (If an element is added several times, the first call adds it,
//! before any of them returns.) If real time contradicts this order, two operations stand in it the wrong way round.
//! Either one of them is a read that breaks a rule, or both are additions, and a read that has only the later one
//! breaks the second rule.

use crate::history::engine::removals;
use crate::history::name::Name;
use crate::history::objects::{Action, Entry, OPEN};

/// The result.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Sets {
    /// There is an order.
    Legal,
    /// No order explains these entries, whatever the others did. Without any one of them, there is an order.
    Conflict(Vec<u32>),
}

/// Decides a set; `None` if the rules hold but are not sufficient. O(n log n) in the elements of all reads.
pub fn decide(entries: &[Entry], lists: &[Vec<Name>]) -> Option<Sets> {
    let elements = Elements::new(entries, lists);
    let conflict = elements.stray().or_else(|| elements.lost()).or_else(|| elements.crossing());
    match conflict.or_else(|| removals::conflict(entries, lists)) {
        Some(conflict) => Some(Sets::Conflict(conflict)),
        None => elements.is_plain.then_some(Sets::Legal),
    }
}

/// The state of one element.
#[derive(Clone, Copy)]
struct Element {
    /// The first call that asks to add it, or [`OPEN`].
    asked: u32,
    /// The first return after which it is in the set for good, or [`OPEN`].
    since: u32,
    /// The entry that returned then.
    by: u32,
    is_removed: bool,
}

struct Elements<'e> {
    entries: &'e [Entry],
    lists: &'e [Vec<Name>],
    known: Vec<Element>,
    /// Whether the rules decide.
    is_plain: bool,
}

impl<'e> Elements<'e> {
    fn new(entries: &'e [Entry], lists: &'e [Vec<Name>]) -> Elements<'e> {
        let highest = |entry: &Entry| match entry.action {
            Action::Elements => lists[entry.a as usize].last().copied().unwrap_or(0),
            _ => entry.a,
        };
        let count = entries.iter().map(highest).max().map_or(0, |name| name as usize + 1);
        let unknown = Element { asked: OPEN, since: OPEN, by: OPEN, is_removed: false };
        let mut elements = Elements { entries, lists, known: vec![unknown; count], is_plain: true };
        for entry in entries {
            let known = |name: Name| name as usize;
            match entry.action {
                Action::Insert => {
                    let element = &mut elements.known[known(entry.a)];
                    element.asked = element.asked.min(entry.call);
                }
                Action::Elements => {}
                Action::Discard => {
                    elements.known[known(entry.a)].is_removed = true;
                    elements.is_plain = false;
                }
                _ => elements.is_plain = false,
            }
        }
        for (index, entry) in (0..).zip(entries).filter(|(_, entry)| entry.ret != OPEN) {
            for &name in seen(entry, lists) {
                let element = &mut elements.known[name as usize];
                if entry.ret < element.since && !element.is_removed {
                    (element.since, element.by) = (entry.ret, index);
                }
            }
        }
        elements
    }

    /// Reads that returned, with what they saw.
    fn reads(&self) -> impl Iterator<Item = (u32, &'e Entry, &'e [Name])> {
        let is_read = |entry: &Entry| matches!(entry.action, Action::Elements | Action::Contains) && entry.ret != OPEN;
        let reads = (0..).zip(self.entries).filter(move |(_, entry)| is_read(entry));
        reads.map(|(index, entry)| (index, entry, seen(entry, self.lists)))
    }

    /// Rule 1.
    fn stray(&self) -> Option<Vec<u32>> {
        let is_stray = |entry: &Entry, name: &Name| self.known[*name as usize].asked > entry.ret;
        let stray = self.reads().find(|(_, entry, seen)| seen.iter().any(|name| is_stray(entry, name)));
        stray.map(|(index, ..)| vec![index])
    }

    /// Rule 2.
    fn lost(&self) -> Option<Vec<u32>> {
        let mut present: Vec<(u32, Name)> =
            (0..).zip(&self.known).map(|(name, element)| (element.since, name)).collect();
        present.retain(|&(since, _)| since != OPEN);
        present.sort();
        let whole = self.reads().filter(|(_, entry, _)| entry.action == Action::Elements);
        let lost = whole.into_iter().find_map(|(index, entry, seen)| {
            let known = || seen.iter().map(|&name| &self.known[name as usize]);
            // An element that was in the set by then is in it when the read takes effect.
            let moment = known().map(|element| element.asked).max().unwrap_or(0).max(entry.call);
            let expected = present.partition_point(|&(since, _)| since < moment);
            if known().filter(|element| element.since < moment).count() == expected {
                return None;
            }
            let &(_, lost) = present[..expected].iter().find(|(_, name)| seen.binary_search(name).is_err())?;
            Some(vec![self.known[lost as usize].by, index])
        });
        lost.or_else(|| {
            let is_lost = |entry: &Entry| entry.action == Action::Lacks && entry.ret != OPEN;
            let mut lacking = (0..).zip(self.entries).filter(|(_, entry)| is_lost(entry));
            let (index, entry) = lacking.find(|(_, entry)| self.known[entry.a as usize].since < entry.call)?;
            Some(vec![self.known[entry.a as usize].by, index])
        })
    }

    /// Rule 3. Of reads in the order of their sizes each must be within the next.
    fn crossing(&self) -> Option<Vec<u32>> {
        let stays = |name: &&Name| !self.known[**name as usize].is_removed;
        let whole = self.reads().filter(|(_, entry, _)| entry.action == Action::Elements);
        let mut reads: Vec<(usize, u32, &[Name])> =
            whole.map(|(index, _, seen)| (seen.iter().filter(stays).count(), index, seen)).collect();
        reads.sort_by_key(|&(count, index, _)| (count, index));
        let is_within = |small: &[Name], large: &[Name]| {
            let mut rest = large.iter();
            small.iter().filter(stays).all(|name| rest.by_ref().find(|other| *other >= name) == Some(name))
        };
        let crossing = reads.windows(2).find(|pair| !is_within(pair[0].2, pair[1].2));
        crossing.map(|pair| vec![pair[0].1, pair[1].1])
    }
}

/// The elements that are in the set once the operation has returned, if nothing removes them.
pub fn seen<'s>(entry: &'s Entry, lists: &'s [Vec<Name>]) -> &'s [Name] {
    match entry.action {
        Action::Insert | Action::Contains => std::slice::from_ref(&entry.a),
        Action::Elements => &lists[entry.a as usize],
        _ => &[],
    }
}
