//! Why no order explains a conflict: how far orders get, and what stops them there.
//!
//! A conflict has few operations, so all their orders can be tried. An order that cannot go on is a *dead end*; it is reported if no
//! other order places the same operations and more. Each dead end comes with the object's value at that point and the operations
//! that cannot come next, with the operations that might have made them possible and why they do not.
//!
//! This module explains a verdict and does not decide one: `engine::conflict` has already proved that no order exists. A conflict that
//! is too large to try gets no explanation.

use std::collections::{BTreeMap, BTreeSet};

use crate::history::engine::conflict::Conflict;
use crate::history::model::register::{ABSENT, FREE, HELD, PRESENT};
use crate::history::model::{Model, Start};
use crate::history::name::Name;
use crate::history::objects::{Action, Entry, OPEN, ObjectHistory};
use crate::sort::Sort;

/// Orders of operations that place the same ones and cannot go on.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct DeadEnd {
    /// One of these orders. Operations that never return are in it where they help.
    pub order: Vec<Entry>,
    /// The possible values of the object at that point, one for each order.
    pub held: Vec<ObjectState>,
    /// The operations that have to come next, none of which can, each with what might have led to it.
    pub next: Vec<(Entry, Vec<(Entry, UnusableReason)>)>,
}

/// Why an operation that leaves what was observed is of no use.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum UnusableReason {
    /// It has a place before.
    Placed,
    /// It is possible only where something else is held.
    NeedsOther,
    /// It can only come later.
    TooLate,
}

/// A value of an object.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub enum ObjectState {
    /// An unknown value, other than these.
    AnythingBut(BTreeSet<Name>),
    Value(Name),
    /// A text that grows, and begins one that was observed.
    Text(String),
    /// A text that no read returned; none will until another value is put.
    Unobserved,
    /// The elements of a queue, the oldest first.
    Elements(Vec<Name>),
}

/// The dead ends of a conflict, the ones that get furthest first; none where there is too much to try.
pub fn dead_ends(history: &ObjectHistory, conflict: &Conflict) -> Vec<DeadEnd> {
    let Some(mut trials) = OrderSearch::new(history, conflict) else { return Vec::new() };
    if !trials.try_all(0, 0, trials.start.clone()) {
        return Vec::new();
    }
    let masks: Vec<u32> = trials.reached.keys().copied().collect();
    let is_furthest = |mask: &u32| masks.iter().all(|other| other == mask || other & mask != *mask);
    let mut furthest: Vec<u32> = masks.iter().copied().filter(is_furthest).collect();
    furthest.sort_stable_by_key(|mask| std::cmp::Reverse(mask.count_ones()));
    furthest.into_iter().map(|mask| trials.dead_end(mask)).collect()
}

struct OrderSearch<'h> {
    history: &'h ObjectHistory,
    start: ObjectState,
    required: Vec<Entry>,
    optional: Vec<Entry>,
    /// Whether the conflict has a compare-and-set that was refused.
    is_refused: bool,
    observed: Vec<&'h str>,
    /// The required operations that were placed, the optional ones, and the state of the object.
    tried: BTreeSet<(u32, u128, ObjectState)>,
    /// By the required operations that were placed: the first order of them, and the possible states after it.
    reached: BTreeMap<u32, (Vec<Entry>, Vec<ObjectState>)>,
    order: Vec<Entry>,
}

impl<'h> OrderSearch<'h> {
    fn new(history: &'h ObjectHistory, conflict: &Conflict) -> Option<OrderSearch<'h>> {
        // Without reads of all its elements a set is one object for each, and a conflict is about one of them.
        let element = conflict.required().next()?.a;
        let is_other = |entry: &Entry| history.model == Model::Set && entry.a != element;
        if conflict.entries.iter().any(|entry| entry.action == Action::Elements) || conflict.required().any(is_other) {
            return None;
        }
        let is_text = conflict.entries.iter().any(|entry| entry.action == Action::Append);
        let start = match (conflict.start, history.model) {
            (_, Model::Queue) => ObjectState::Elements(Vec::new()),
            (_, Model::Set) => ObjectState::Value(ABSENT),
            (Start::Unknown, _) => ObjectState::AnythingBut(BTreeSet::new()),
            _ if is_text => ObjectState::Text(history.text_of(history.initial).to_owned()),
            (Start::Holds(name), _) => ObjectState::Value(name),
        };
        let (required, mut optional): (Vec<Entry>, Vec<Entry>) =
            conflict.entries.iter().filter(|entry| !is_other(entry)).partition(|entry| entry.ret != OPEN);
        if matches!(start, ObjectState::AnythingBut(_) | ObjectState::Value(_)) {
            optional = useful(&required.iter().collect::<Vec<_>>(), optional);
        }
        let observes = |entry: &&Entry| matches!(entry.action, Action::Read | Action::Cas | Action::Refused);
        let observed =
            conflict.entries.iter().filter(|_| is_text).filter(observes).map(|entry| history.text_of(entry.a));
        let is_small = required.len() <= REQUIRED_MAX && optional.len() <= u128::BITS as usize;
        is_small.then(|| OrderSearch {
            history,
            start,
            required,
            optional,
            is_refused: conflict.entries.iter().any(|entry| entry.action == Action::Refused),
            observed: observed.collect(),
            tried: BTreeSet::new(),
            reached: BTreeMap::new(),
            order: Vec::new(),
        })
    }

    /// Tries all continuations. False if one of them places all operations, or if there are too many to try.
    fn try_all(&mut self, placed: u32, used: u128, held: ObjectState) -> bool {
        if placed.count_ones() as usize == self.required.len() || self.tried.len() >= TRIES_MAX {
            return false;
        }
        if !self.tried.insert((placed, used, held.clone())) {
            return true;
        }
        let order = &self.order;
        let (_, states) = self.reached.entry(placed).or_insert_with(|| (order.clone(), Vec::new()));
        if !states.contains(&held) {
            states.push(held.clone());
        }
        for (entry, placed, used) in self.candidates(placed, used) {
            let Some(then) = self.after(&held, &entry) else { continue };
            if entry.ret == OPEN && (then == held || then == ObjectState::Unobserved && !self.is_refused) {
                continue;
            }
            self.order.push(entry);
            let has_no_order = self.try_all(placed, used, then);
            self.order.pop();
            if !has_no_order {
                return false;
            }
        }
        true
    }

    fn after(&self, held: &ObjectState, entry: &Entry) -> Option<ObjectState> {
        let words = |name: Name| self.history.text_of(name);
        let now = match held {
            ObjectState::Text(now) => Some(now.as_str()),
            ObjectState::Unobserved => None,
            _ => return after(held, entry),
        };
        let then = match entry.action {
            Action::Read => (now? == words(entry.a)).then(|| now.map(str::to_owned))?,
            Action::Cas => (now? == words(entry.a)).then(|| Some(words(entry.b).to_owned()))?,
            Action::Refused => (now != Some(words(entry.a))).then(|| now.map(str::to_owned))?,
            Action::Append => now.map(|now| format!("{now}{}", words(entry.a))),
            _ => Some(words(entry.a).to_owned()),
        };
        let is_begun = |then: &String| self.observed.iter().any(|observed| observed.starts_with(then.as_str()));
        Some(then.filter(is_begun).map_or(ObjectState::Unobserved, ObjectState::Text))
    }

    /// The operations that real time allows next, each with the placed and used operations after it.
    fn candidates(&self, placed: u32, used: u128) -> Vec<(Entry, u32, u128)> {
        let required = self.required.iter().enumerate();
        let required = required.filter(|(index, _)| placed >> index & 1 == 0);
        let required = required.map(|(index, entry)| (*entry, placed | 1 << index, used));
        let optional = self.optional.iter().enumerate();
        let optional = optional.filter(|(index, _)| used >> index & 1 == 0);
        let optional = optional.map(|(index, entry)| (*entry, placed, used | 1 << index));
        required.chain(optional).filter(|(entry, ..)| self.may_come(placed, entry)).collect()
    }

    /// Whether all operations that returned before its call have a place.
    fn may_come(&self, placed: u32, entry: &Entry) -> bool {
        let missing = self.required.iter().enumerate().filter(|(index, _)| placed >> index & 1 == 0);
        missing.into_iter().all(|(_, missing)| missing.ret > entry.call)
    }

    fn dead_end(&self, placed: u32) -> DeadEnd {
        let (order, held) = self.reached[&placed].clone();
        let is_next = |(index, entry): &(usize, &Entry)| placed >> index & 1 == 0 && self.may_come(placed, entry);
        let next = self
            .required
            .iter()
            .enumerate()
            .filter(is_next)
            .map(|(_, next)| (*next, self.sources(placed, &order, next)));
        let next = next.collect();
        DeadEnd { order, held, next }
    }

    /// The operations that produce the value observed by `next`, and why each is of no use after this order.
    fn sources(&self, placed: u32, order: &[Entry], next: &Entry) -> Vec<(Entry, UnusableReason)> {
        if !matches!(next.action, Action::Read | Action::Cas) || matches!(self.start, ObjectState::Text(_)) {
            return Vec::new();
        }
        let all = self.required.iter().chain(&self.optional);
        let sources = all.filter(|entry| leaves(entry) == Some(next.a));
        let why = |entry: &Entry| match () {
            () if order.contains(entry) => UnusableReason::Placed,
            () if !self.may_come(placed, entry) => UnusableReason::TooLate,
            () => UnusableReason::NeedsOther,
        };
        sources.map(|entry| (*entry, why(entry))).collect()
    }
}

/// The optional operations that may lead to what the required ones observe.
pub(super) fn useful(required: &[&Entry], optional: Vec<Entry>) -> Vec<Entry> {
    if required.iter().any(|entry| matches!(entry.action, Action::Refused | Action::Lacks)) {
        return optional;
    }
    let mut wanted: BTreeSet<Name> = required.iter().copied().filter_map(needs).collect();
    loop {
        let is_useful = |entry: &&Entry| leaves(entry).is_some_and(|value| wanted.contains(&value));
        let more: Vec<Name> = optional.iter().filter(is_useful).filter_map(needs).collect();
        let before = wanted.len();
        wanted.extend(more);
        if wanted.len() == before {
            break;
        }
    }
    optional.into_iter().filter(|entry| leaves(entry).is_some_and(|value| wanted.contains(&value))).collect()
}

/// The value that the operation needs.
fn needs(entry: &Entry) -> Option<Name> {
    match entry.action {
        Action::Read | Action::Cas => Some(entry.a),
        Action::Acquire => Some(FREE),
        Action::Release => Some(HELD),
        Action::Contains => Some(PRESENT),
        _ => None,
    }
}

/// The value that the operation leaves.
pub(super) fn leaves(entry: &Entry) -> Option<Name> {
    match entry.action {
        Action::Write => Some(entry.a),
        Action::Cas if entry.a != entry.b => Some(entry.b),
        Action::Acquire => Some(HELD),
        Action::Release => Some(FREE),
        Action::Insert => Some(PRESENT),
        Action::Discard => Some(ABSENT),
        _ => None,
    }
}

/// The object's value after the operation; `None` if the operation cannot end this way.
fn after(held: &ObjectState, entry: &Entry) -> Option<ObjectState> {
    match held {
        ObjectState::AnythingBut(values) => match (entry.action, needs(entry)) {
            (Action::Refused, _) => Some(ObjectState::AnythingBut(values.iter().copied().chain([entry.a]).collect())),
            (_, Some(needed)) if values.contains(&needed) => None,
            (_, needed) => leaves(entry).or(needed).map(ObjectState::Value),
        },
        ObjectState::Value(value) => {
            let is_possible = match entry.action {
                Action::Refused => *value != entry.a,
                Action::Lacks => *value == ABSENT,
                _ => needs(entry).is_none_or(|needed| needed == *value),
            };
            is_possible.then(|| ObjectState::Value(leaves(entry).unwrap_or(*value)))
        }
        ObjectState::Elements(elements) => {
            let then = match entry.action {
                Action::Insert => Some(elements.iter().copied().chain([entry.a]).collect()),
                Action::Remove => (elements.first() == Some(&entry.a)).then(|| elements[1..].to_vec()),
                Action::Empty => elements.is_empty().then(Vec::new),
                _ => Some(elements.iter().skip(1).copied().collect()),
            };
            then.map(ObjectState::Elements)
        }
        ObjectState::Text(_) | ObjectState::Unobserved => unreachable!("texts are told by their words"),
    }
}

/// The most operations of a conflict that is explained.
const REQUIRED_MAX: usize = 12;

/// The limit of steps that an explanation may take.
const TRIES_MAX: usize = 20_000;

#[cfg(test)]
mod tests {
    use super::*;
    use crate::history::explain::explanation::tests::refuted;
    use crate::history::explain::words;
    use crate::history::name::NIL;

    /// The dead ends of the first part that is not linearizable, in words.
    fn told(model: Model, lines: &[&str]) -> Vec<String> {
        let (history, _, conflict) = refuted(model, &lines.join(";"));
        dead_ends(&history, &conflict).iter().map(|end| words::dead_end(&history, end)).collect()
    }

    #[test]
    fn a_value_that_was_overwritten() {
        let told = told(
            Model::Register,
            &[
                "0 invoke write 1",
                "0 ok write 1",
                "0 invoke write 2",
                "0 ok write 2",
                "1 invoke read nil",
                "1 ok read 1",
            ],
        );
        assert_eq!(told, ["write of 2 by client 0: it holds 2; read of 1 by client 1 cannot come next"]);
    }

    #[test]
    fn two_reads_in_either_order() {
        let told = told(
            Model::CasRegister,
            &[
                "0 invoke write 1",
                "0 ok write 1",
                "1 invoke cas [1 2]",
                "2 invoke cas [1 3]",
                "3 invoke read nil",
                "4 invoke read nil",
                "3 ok read 2",
                "4 ok read 3",
            ],
        );
        assert_eq!(
            told,
            [
                "read of 2 by client 3: it holds 2; \
                 read of 3 by client 4 cannot come next (compare-and-set from 1 to 3 by client 2 cannot come either)",
                "read of 3 by client 4: it holds 3; \
                 read of 2 by client 3 cannot come next (compare-and-set from 1 to 2 by client 1 cannot come either)",
            ]
        );
    }

    #[test]
    fn what_might_have_helped_has_come_before() {
        let told = told(
            Model::Register,
            &[
                "9 invoke write 4",
                "0 invoke read nil",
                "0 ok read 4",
                "1 invoke write 1",
                "1 ok write 1",
                "0 invoke read nil",
                "0 ok read 4",
            ],
        );
        assert_eq!(
            told,
            ["write of 4 by client 9, read of 4 by client 0, write of 1 by client 1: it holds 1; \
              read of 4 by client 0 cannot come next (write of 4 by client 9 has come before)"]
        );
    }

    #[test]
    fn texts_queues_and_locks() {
        let lines = ["0 invoke enqueue 1", "0 ok enqueue 1", "0 invoke enqueue 2", "0 ok enqueue 2"];
        let lines = [&lines[..], &["1 invoke dequeue nil", "1 ok dequeue 2", "1 invoke dequeue nil", "1 ok dequeue 1"]]
            .concat();
        assert_eq!(
            told(Model::Queue, &lines),
            ["enqueue of 1 by client 0: it holds [1] or [1, 2]; dequeue of 2 by client 1 cannot come next"]
        );
        let lines = ["0 invoke acquire nil", "0 ok acquire nil", "1 invoke acquire nil", "1 ok acquire nil"];
        assert_eq!(
            told(Model::Lock, &lines),
            ["acquire by client 0: the lock is held; acquire by client 1 cannot come next"]
        );
        let lines = [
            r#"2 invoke append "b", :key "k""#,
            r#"0 invoke append "a", :key "k""#,
            r#"0 ok append "a", :key "k""#,
            r#"1 invoke get nil, :key "k""#,
            r#"1 ok get "b", :key "k""#,
        ];
        let holds = "append of a by client 0: it holds a text that none of these saw";
        assert_eq!(told(Model::Kv, &lines), [format!("{holds}; read of b by client 1 cannot come next")]);
    }

    /// The dead ends of these operations, in words: of each what it did, its value, and when it was called and returned. Clients are
    /// numbered as the operations are.
    fn told_of(model: Model, deeds: &[(Action, &str, u32, u32)]) -> Vec<String> {
        let mut history = ObjectHistory::new(model, crate::history::objects::Clock::Lines);
        let entry = |(process, &(action, value, call, ret))| {
            let a = history.values.name(value);
            Entry { action, a, b: NIL, key: NIL, process, call, ret }
        };
        let entries: Vec<Entry> = (0..).zip(deeds).map(entry).collect();
        let conflict = Conflict { start: Start::Holds(NIL), entries, is_minimal: true };
        dead_ends(&history, &conflict).iter().map(|end| words::dead_end(&history, end)).collect()
    }

    #[test]
    fn what_a_growing_text_must_not_be() {
        let put = [(Action::Write, "a", 0, 1), (Action::Append, "b", 2, 3)];
        let refused = |text| [&put[..], &[(Action::Refused, text, 4, 5)]].concat();
        assert_eq!(
            told_of(Model::Kv, &refused("ab")),
            ["write of a by client 0, append of b by client 1: it holds \"ab\"; \
              compare-and-set that found something other than ab by client 2 cannot come next"]
        );
        // The object may hold an unobserved text, so there is an order.
        assert_eq!(told_of(Model::Kv, &refused("b")), [""; 0]);
        // The optional put would explain the read if it came earlier.
        let late = [&refused("ab")[..], &[(Action::Write, "c", 6, OPEN)]].concat();
        assert_eq!(told_of(Model::Kv, &late).len(), 1);
        let in_time = [&refused("ab")[..], &[(Action::Write, "c", 3, OPEN)]].concat();
        assert_eq!(told_of(Model::Kv, &in_time), [""; 0]);
    }

    #[test]
    fn what_became_of_one_element_does_not_put_another_into_a_set() {
        let found = [(Action::Insert, "1", 0, OPEN), (Action::Contains, "2", 1, 2)];
        let words = ["at first: the element is absent; finding of 2 by client 1 cannot come next"];
        assert_eq!(told_of(Model::Set, &found), words);
        // A conflict of two elements is larger than need be, and is not explained.
        assert_eq!(told_of(Model::Set, &[&found[..], &[(Action::Contains, "1", 3, 4)]].concat()), [""; 0]);
    }

    #[test]
    fn too_much_to_try_is_not_explained() {
        let history = ObjectHistory::new(Model::Register, crate::history::objects::Clock::Lines);
        let read = |call| Entry { action: Action::Read, a: NIL, b: NIL, key: NIL, process: 0, call, ret: 100 + call };
        let entries: Vec<Entry> = (0..=REQUIRED_MAX as u32).map(read).collect();
        let conflict = Conflict { start: Start::Unknown, entries, is_minimal: true };
        assert_eq!(dead_ends(&history, &conflict), []);
    }
}
