//! The state of an object in words, beside an order of its operations.
//!
//! A long queue or set keeps its beginning and its end, and the elements that a violation is about. A set is sorted.

use std::collections::BTreeSet;

use crate::history::model::state::State;
use crate::history::name::Name;
use crate::history::objects::{Action, Entry, ObjectHistory};
use crate::sort::Sort;

/// The state of one object.
pub(super) struct ShownState<'h> {
    history: &'h ObjectHistory,
    state: State,
    /// The elements of a set. They stay sorted, because each step of an order shows them.
    sorted: BTreeSet<Element<'h>>,
}

/// An element of a set in a reader's order: integers by their values, and then the other texts.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
enum Element<'h> {
    Integer(i128, Name),
    Text(&'h str, Name),
}

/// The elements of a read of a whole set, in a reader's order.
pub(crate) fn sorted_elements(history: &ObjectHistory, read: &Entry) -> Vec<Name> {
    let mut elements = Vec::from_iter(history.lists[read.a as usize].iter().map(|&name| Element::new(history, name)));
    elements.sort_stable();
    elements.iter().map(Element::name).collect()
}

impl<'h> ShownState<'h> {
    /// The state before the first operation.
    pub fn new(history: &'h ObjectHistory) -> ShownState<'h> {
        ShownState { history, state: State::new(history), sorted: BTreeSet::new() }
    }

    /// Lets the next operation of a valid order take effect.
    pub fn apply(&mut self, entry: &Entry) {
        self.state.apply(self.history, entry);
        match (&self.state, entry.action) {
            (State::Set(_), Action::Insert) => _ = self.sorted.insert(Element::new(self.history, entry.a)),
            (State::Set(_), Action::Discard) => _ = self.sorted.remove(&Element::new(self.history, entry.a)),
            _ => {}
        }
    }

    /// The number of elements of a queue or a set, and 0 for other objects.
    pub fn element_count(&self) -> usize {
        if let State::Queue(queue) = &self.state { queue.len() } else { self.sorted.len() }
    }

    /// Whether the words leave elements out.
    pub fn is_abridged(&self) -> bool {
        self.element_count() > 2 * ELEMENTS_AT_END + 1
    }

    /// The state in words. An abridged one shows the elements in `focus`, or says that it lacks them.
    pub fn words(&self, focus: &[Name]) -> String {
        match &self.state {
            State::Value(value) => self.text(*value),
            State::Text(grown) => shortened(grown),
            State::Queue(queue) => self.listed(['[', ']'], queue.iter().copied(), focus),
            State::Set(_) => self.listed(['{', '}'], self.sorted.iter().map(Element::name), focus),
            State::Lock(Some(client)) => format!("held by c{client}"),
            State::Lock(None) => "free".to_owned(),
        }
    }

    fn text(&self, name: Name) -> String {
        shortened(self.history.values.text(name))
    }

    fn listed(
        &self,
        [open, close]: [char; 2],
        elements: impl DoubleEndedIterator<Item = Name> + ExactSizeIterator + Clone,
        focus: &[Name],
    ) -> String {
        if !self.is_abridged() {
            let texts = Vec::from_iter(elements.map(|name| self.text(name)));
            return format!("{open}{}{close}", texts.join(", "));
        }
        let placed = elements.enumerate();
        let mut shown = Vec::from_iter(placed.clone().take(ELEMENTS_AT_END));
        shown.extend(placed.clone().rev().take(ELEMENTS_AT_END));
        let mut absences = String::new();
        for &name in focus {
            match placed.clone().find(|&(_, element)| element == name) {
                Some(found) => shown.push(found),
                None => absences += &format!(", without {}", self.text(name)),
            }
        }
        shown.sort_stable();
        shown.dedup();
        let (mut texts, mut next_place) = (Vec::new(), 0);
        for (place, name) in shown {
            match place - next_place {
                0 => {}
                1 => texts.extend(placed.clone().nth(next_place).map(|(_, between)| self.text(between))),
                count => texts.push(format!("{count} more")),
            }
            texts.push(self.text(name));
            next_place = place + 1;
        }
        format!("{open}{}{close}{absences}", texts.join(", "))
    }
}

impl<'h> Element<'h> {
    fn new(history: &'h ObjectHistory, name: Name) -> Element<'h> {
        let text = history.values.text(name);
        text.parse().map_or(Element::Text(text, name), |integer| Element::Integer(integer, name))
    }

    fn name(&self) -> Name {
        let (Element::Integer(_, name) | Element::Text(_, name)) = *self;
        name
    }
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
