//! The first wrong answer of a queue, and the order before it.
//!
//! A *prefix* of a history has the answers up to some return, and its other changes are optional. A dequeue under way
//! can take only the element that it returns later. If the elements are distinct, an element that any later dequeue
//! returns is *reserved*: a dequeue without an answer cannot have taken it. Without these two rules, the first wrong
//! answer would be one at which the other dequeues run out, far from the element that was passed over.
//!
//! The monitor knows no reserved elements, so a prefix is *completed* for it. The dequeue of each reserved element
//! returns after all calls, and each other element that is left gets a late dequeue without an answer. These dequeues
//! can empty the queue in any order, so the completed history has an order exactly if the prefix has one.

use std::borrow::Cow;
use std::collections::BTreeSet;

use crate::history::engine::conflict::{self, Conflict};
use crate::history::engine::decide::{self, Refutation};
use crate::history::engine::precedence::Precedence;
use crate::history::engine::queue::{self, Queues};
use crate::history::engine::search::Found;
use crate::history::engine::{Budget, order};
use crate::history::model::Start;
use crate::history::name::{NIL, Name};
use crate::history::objects::{Action, Entry, OPEN, ObjectHistory};
use crate::sort::{self, Sort};

/// The prefixes of the history of one queue. In a prefix, the dequeue of a reserved element has no return.
pub(crate) struct QueuePrefixes<'h> {
    history: &'h ObjectHistory,
    all: &'h [Entry],
    precedence: Precedence,
    reserves: bool,
}

/// A prefix without an order.
pub(crate) struct WrongPrefix {
    /// The position of its last return.
    pub end: u32,
    /// Some of its operations, which have no order either. They may be more than a conflict needs.
    pub entries: Vec<Entry>,
}

/// The verdict on some operations of a prefix.
enum Trial {
    Possible,
    Impossible(Vec<Entry>),
    Undecided,
}

impl<'h> QueuePrefixes<'h> {
    /// `all` are the operations of one queue.
    pub fn new(history: &'h ObjectHistory, all: &'h [Entry]) -> QueuePrefixes<'h> {
        let is_enqueue = |entry: &Entry| entry.action == Action::Insert;
        let are_distinct = elements(all, is_enqueue).len() == all.iter().filter(|entry| is_enqueue(entry)).count();
        let has_doubtful_element = all.iter().any(is_optional_dequeue);
        let reserves = are_distinct && !has_doubtful_element;
        QueuePrefixes { history, all, precedence: Precedence::of(history, all), reserves }
    }

    /// The shortest prefix without an order, as far as the budget tells.
    pub fn first_wrong(&self, refutation: &Refutation, budget: &Budget<'_>) -> WrongPrefix {
        let end = last_return(&refutation.conflict);
        let known = WrongPrefix { end, entries: refutation.conflict.clone() };
        self.first_wrong_until(end, budget).unwrap_or(known)
    }

    /// The same among the prefixes that end at this position or before it.
    pub fn first_wrong_until(&self, end: u32, budget: &Budget<'_>) -> Option<WrongPrefix> {
        let wrong_at = |end: u32| match self.decide(&self.until(end), budget) {
            Trial::Impossible(entries) => Some(WrongPrefix { end: last_return(&entries), entries }),
            Trial::Possible | Trial::Undecided => None,
        };
        let mut first = wrong_at(end)?;
        let mut ends = Vec::from_iter(self.all.iter().map(|entry| entry.ret).filter(|&ret| ret < first.end));
        ends.sort_stable();
        // The first wrong answer is mostly near a known one, so the distance from that one doubles, up to the middle.
        let (mut candidates, mut distance) = (&ends[..], 1);
        while !candidates.is_empty() && !(budget.is_over)() {
            let place = candidates.len().saturating_sub(distance).max(candidates.len() / 2);
            match wrong_at(candidates[place]) {
                Some(earlier) => {
                    candidates = &candidates[..candidates.partition_point(|&end| end < earlier.end)];
                    first = earlier;
                }
                None => candidates = &candidates[place + 1..],
            }
            distance = distance.saturating_mul(2);
        }
        Some(first)
    }

    /// The conflict of a prefix, with only the answers that it needs.
    pub fn shrink(&self, wrong: &WrongPrefix, budget: &Budget<'_>) -> Conflict {
        let is_impossible = |entries: &[Entry], _: Start| {
            if (budget.is_over)() {
                return None;
            }
            match self.decide(&self.with_elements(entries), budget) {
                Trial::Impossible(_) => Some(true),
                Trial::Possible => Some(false),
                Trial::Undecided => None,
            }
        };
        let start = Start::Holds(self.history.initial);
        let is_whole_needed = is_impossible(&wrong.entries, start) == Some(false);
        let entries = if is_whole_needed { self.until(wrong.end) } else { wrong.entries.clone() };
        let shrunk = conflict::shrink(entries, start, false, is_impossible);
        // An optional operation on an element that no answer has cannot help.
        let involved = elements(&shrunk.entries, |entry| entry.ret != OPEN && entry.action != Action::Empty);
        let mut entries = self.with_elements(&shrunk.entries);
        entries.retain(|entry| matches!(entry.action, Action::Take | Action::Empty) || involved.contains(&entry.a));
        Conflict { entries, ..shrunk }
    }

    /// An order of the prefix that ends at this position. Its operations may lack their returns.
    pub fn order(&self, end: u32, budget: &Budget<'_>) -> Option<Vec<Entry>> {
        let prefix = self.until(end);
        let (completed, last_return) = (self.completed(&prefix), last_return(&prefix));
        let mut order = order::of_part(&self.stamped(&completed), &completed, &self.precedence, budget)?;
        let last_answer = order.iter().rposition(|entry| entry.ret <= last_return);
        order.truncate(last_answer.map_or(0, |place| place + 1));
        Some(order)
    }

    fn until(&self, end: u32) -> Vec<Entry> {
        let mut prefix = conflict::until(self.all, end);
        if self.reserves {
            let later = self.all.iter().filter(|entry| entry.call >= end && entry.action == Action::Remove);
            prefix.extend(later.map(|dequeue| Entry { ret: OPEN, ..*dequeue }));
        }
        prefix
    }

    /// Gives the dequeues that [`Entry::relaxed`] has made optional their elements back.
    fn with_elements(&self, entries: &[Entry]) -> Vec<Entry> {
        let with_element = |entry: &Entry| match entry.action {
            Action::Take => Entry { ret: OPEN, ..conflict::recorded(self.all, entry) },
            _ => *entry,
        };
        entries.iter().map(with_element).collect()
    }

    fn decide(&self, prefix: &[Entry], budget: &Budget<'_>) -> Trial {
        let completed = self.completed(prefix);
        match queue::decide(&completed) {
            Some(Queues::Conflict(indexes)) => {
                let calls = BTreeSet::from_iter(indexes.iter().map(|&index| completed[index as usize].call));
                return Trial::Impossible(prefix.iter().filter(|entry| calls.contains(&entry.call)).copied().collect());
            }
            Some(Queues::Legal) if !self.precedence.has_ties() => return Trial::Possible,
            Some(Queues::Legal) | None => {}
        }
        if order::built(self.history, &completed).is_some_and(|order| self.precedence.allows(&order)) {
            return Trial::Possible;
        }
        let start = Start::Holds(self.history.initial);
        match decide::searched(&self.stamped(&completed), &completed, start, &self.precedence, budget).0 {
            Found::Order(_) => Trial::Possible,
            Found::Blocked { .. } => Trial::Impossible(prefix.to_vec()),
            Found::Undecided(_) => Trial::Undecided,
        }
    }

    /// The history, with a stamp for each late call and return. A search looks them up if there are ties.
    fn stamped(&self, completed: &[Entry]) -> Cow<'h, ObjectHistory> {
        let last_call = completed.last().map_or(0, |entry| entry.call);
        let stamp_count = last_return(completed).max(last_call) as usize + 1;
        if !self.precedence.has_ties() || stamp_count <= self.history.stamps.len() {
            return Cow::Borrowed(self.history);
        }
        let mut extended = self.history.clone();
        extended.stamps.resize(stamp_count, u64::MAX);
        Cow::Owned(extended)
    }

    /// A history without reserved elements that has an order exactly if the prefix has one.
    fn completed(&self, prefix: &[Entry]) -> Vec<Entry> {
        let Some(last) = prefix.last().filter(|_| self.reserves) else { return prefix.to_vec() };
        let end = last_return(prefix);
        let dequeued = elements(prefix, |entry| entry.action == Action::Remove && entry.ret != OPEN);
        let is_left = |entry: &Entry| entry.action == Action::Insert && !dequeued.contains(&entry.a);
        let mut left = elements(prefix, |entry| is_left(entry) && entry.ret != OPEN);
        let left_count = left.len() as u32;
        let late_calls = end.max(last.call) + 1..;
        let mut late_returns = late_calls.start + left_count..;
        let begun = prefix.iter().filter(|entry| entry.call < end && self.precedence.has_ties());
        let last_calls = sort::map_of(begun.map(|entry| (entry.process, entry.call)));

        let mut completed = Vec::with_capacity(prefix.len());
        for entry in prefix {
            if !is_optional_dequeue(entry) {
                let is_useless = is_left(entry) && entry.ret == OPEN;
                completed.extend((!is_useless).then_some(*entry));
            } else if left.remove(&entry.a) {
                // A tie would force this dequeue before the next operation of its client, although it is optional.
                let keeps_ties = last_calls.get(&entry.process) == Some(&entry.call);
                let process = if keeps_ties { entry.process } else { NO_CLIENT };
                let ret = late_returns.next().expect("invariant: the range has no end");
                completed.push(Entry { process, ret, ..*entry });
            }
        }
        let take = |call| Entry { action: Action::Take, a: NIL, process: NO_CLIENT, call, ret: OPEN, ..*last };
        completed.extend(late_calls.take(left.len()).map(take));
        completed
    }
}

fn elements(entries: &[Entry], is_meant: impl Fn(&Entry) -> bool) -> BTreeSet<Name> {
    entries.iter().filter(|entry| is_meant(entry)).map(|entry| entry.a).collect()
}

/// Whether it takes a known element, or has no effect.
fn is_optional_dequeue(entry: &Entry) -> bool {
    entry.action == Action::Remove && entry.ret == OPEN
}

fn last_return(entries: &[Entry]) -> u32 {
    entries.iter().map(|entry| entry.ret).filter(|&ret| ret != OPEN).max().unwrap_or(0)
}

/// The client of a dequeue that has no ties.
const NO_CLIENT: u32 = u32::MAX;
