//! The content of one object, as a reader sees it beside an order of operations.
//!
//! The states of the search cannot be shown: they are numbers, and one of them stands for all values that were never read.

use std::collections::{BTreeSet, VecDeque};

use crate::history::model::Model;
use crate::history::name::Name;
use crate::history::objects::{Action, Entry, ObjectHistory};

#[derive(Debug)]
pub(crate) enum State {
    Value(Name),
    /// A value that has grown by appends.
    Text(String),
    Queue(VecDeque<Name>),
    Set(BTreeSet<Name>),
    /// The client that has acquired it.
    Lock(Option<u32>),
}

impl State {
    /// The state before the first operation.
    pub fn new(history: &ObjectHistory) -> State {
        match history.model {
            Model::Queue => State::Queue(VecDeque::new()),
            Model::Set => State::Set(BTreeSet::new()),
            Model::Lock => State::Lock(None),
            _ => State::Value(history.initial),
        }
    }

    /// Whether the operation can end as it did.
    pub fn permits(&self, history: &ObjectHistory, entry: &Entry) -> bool {
        match (self, entry.action) {
            (State::Queue(queue), Action::Remove) => queue.front() == Some(&entry.a),
            (State::Queue(queue), Action::Take) => !queue.is_empty(),
            (State::Queue(queue), Action::Empty) => queue.is_empty(),
            (State::Set(set), Action::Elements) => set.iter().eq(&history.lists[entry.a as usize]),
            (State::Set(set), Action::Contains) => set.contains(&entry.a),
            (State::Set(set), Action::Lacks) => !set.contains(&entry.a),
            (State::Lock(holder), action) => holder.is_none() == (action == Action::Acquire),
            (_, Action::Read | Action::Cas) => self.holds(history, entry.a),
            (_, Action::Refused) => !self.holds(history, entry.a),
            _ => true,
        }
    }

    fn holds(&self, history: &ObjectHistory, value: Name) -> bool {
        match self {
            State::Value(held) => *held == value,
            State::Text(grown) => grown == history.text_of(value),
            State::Queue(_) | State::Set(_) | State::Lock(_) => false,
        }
    }

    /// Lets the operation take effect. Returns false, and changes nothing, if it cannot end as it did.
    pub fn apply(&mut self, history: &ObjectHistory, entry: &Entry) -> bool {
        if !self.permits(history, entry) {
            return false;
        }
        let text = |name: Name| history.text_of(name);
        match (&mut *self, entry.action) {
            (State::Queue(queue), Action::Remove | Action::Take) => _ = queue.pop_front(),
            (State::Queue(queue), Action::Insert) => queue.push_back(entry.a),
            (State::Set(set), Action::Insert) => _ = set.insert(entry.a),
            (State::Set(set), Action::Discard) => _ = set.remove(&entry.a),
            (State::Lock(holder), action) => *holder = (action == Action::Acquire).then_some(entry.process),
            (State::Text(grown), Action::Append) => grown.push_str(text(entry.a)),
            (&mut State::Value(value), Action::Append) => *self = State::Text([text(value), text(entry.a)].concat()),
            (_, Action::Write) => *self = State::Value(entry.a),
            (_, Action::Cas) => *self = State::Value(entry.b),
            _ => {}
        }
        true
    }

    /// The state in words. A long one keeps its beginning and its end.
    pub fn words(&self, history: &ObjectHistory) -> String {
        let text = |name: &Name| shortened(history.values.text(*name));
        match self {
            State::Value(value) => text(value),
            State::Text(grown) => shortened(grown),
            State::Queue(queue) => format!("[{}]", listed(queue.iter(), text)),
            State::Set(set) => format!("{{{}}}", listed(set.iter(), text)),
            State::Lock(Some(client)) => format!("held by c{client}"),
            State::Lock(None) => "free".to_owned(),
        }
    }
}

fn listed<'n>(
    mut elements: impl DoubleEndedIterator<Item = &'n Name> + ExactSizeIterator,
    text: impl Fn(&Name) -> String,
) -> String {
    let mut shown = Vec::from_iter(elements.by_ref().take(ELEMENTS_AT_END).map(&text));
    let last = Vec::from_iter(elements.by_ref().rev().take(ELEMENTS_AT_END).map(&text));
    match elements.len() {
        0 | 1 => shown.extend(elements.map(&text)),
        count => shown.push(format!("{count} more")),
    }
    shown.extend(last.into_iter().rev());
    shown.join(", ")
}

fn shortened(text: &str) -> String {
    let head = text.char_indices().nth(LETTERS_AT_END).map(|(at, _)| at);
    let tail = text.char_indices().nth_back(LETTERS_AT_END - 1).map(|(at, _)| at);
    match head.zip(tail) {
        Some((head, tail)) if head < tail => format!("{}…{}", &text[..head], &text[tail..]),
        _ if text.is_empty() => "\"\"".to_owned(),
        _ => text.to_owned(),
    }
}

/// The elements that are shown at each end of a queue or a set.
const ELEMENTS_AT_END: usize = 4;

/// The letters that are shown at each end of a value.
const LETTERS_AT_END: usize = 24;
