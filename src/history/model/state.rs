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
}
