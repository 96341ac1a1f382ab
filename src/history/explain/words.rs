//! Operations and dead ends in words.

use std::borrow::Cow;

use crate::history::explain::orders::{DeadEnd, ObjectState, UnusableReason};
use crate::history::model::Model;
use crate::history::model::register::{ABSENT, FREE, HELD, PRESENT};
use crate::history::name::{NIL, Name};
use crate::history::objects::{Action, Entry, OPEN, ObjectHistory};

/// A summary of a read that is too long to show: the number of elements, and whether it contains these.
pub fn long_answer(history: &ObjectHistory, entry: &Entry, elements: &[Name]) -> Option<String> {
    let list = (entry.action == Action::Elements).then(|| &history.lists[entry.a as usize])?;
    let told = |element: &Name| {
        let (verb, text) =
            (if list.binary_search(element).is_ok() { "with" } else { "without" }, history.values.text(*element));
        format!(", {verb} {}", printed(text))
    };
    let told: String = elements.iter().map(told).collect();
    (list.len() > ELEMENTS_MAX).then(|| format!("{} elements{told}", list.len()))
}

/// An operation with its client and times: `write of 5 by client 2 (at 1.0s to 1.1s)`.
pub fn describe(history: &ObjectHistory, entry: &Entry) -> String {
    Words { history }.told(entry)
}

/// How far an order of a conflict's operations gets, and why it does not go on.
pub fn dead_end(history: &ObjectHistory, end: &DeadEnd) -> String {
    let words = Words { history };
    let by = |entry: &Entry| format!("{} by client {}", words.deed(entry), entry.process);
    let order: Vec<String> = end.order.iter().map(by).collect();
    let order = if order.is_empty() { "at first".to_owned() } else { order.join(", ") };
    let held = match &end.held[..] {
        [first, others @ ..] if others.len() >= STATES_MAX => {
            format!("{}, or one of {} other states", words.held(first), others.len())
        }
        all => Vec::from_iter(all.iter().map(|held| words.held(held))).join(" or "),
    };
    let next = end.next.iter().map(|(next, sources)| {
        let why = |(source, why): &(Entry, UnusableReason)| match why {
            UnusableReason::Placed => format!("{} has come before", by(source)),
            UnusableReason::TooLate => format!("{} can only come later", by(source)),
            UnusableReason::NeedsOther => format!("{} cannot come either", by(source)),
        };
        let mut reasons: Vec<String> = sources.iter().take(SOURCES_MAX).map(why).collect();
        if sources.len() > SOURCES_MAX {
            reasons.push(format!("and so on for {} more", sources.len() - SOURCES_MAX));
        }
        let reasons = if reasons.is_empty() { String::new() } else { format!(" ({})", reasons.join("; ")) };
        format!("{} cannot come next{reasons}", by(next))
    });
    let next = next.collect::<Vec<String>>().join(", and ");
    format!("{order}: {} {held}; {next}", words.holder())
}

/// The words of a history.
pub(super) struct Words<'h> {
    pub(super) history: &'h ObjectHistory,
}

impl Words<'_> {
    pub(super) fn text(&self, name: Name) -> Cow<'_, str> {
        printed(self.history.values.text(name))
    }

    pub(super) fn object(&self, key: Name) -> Option<String> {
        (key != NIL).then(|| format!("key {}", printed(self.history.keys.text(key))))
    }

    /// An operation as a noun: `write of 5`.
    pub(super) fn deed(&self, entry: &Entry) -> String {
        if entry.action == Action::Elements {
            let count = self.history.lists[entry.a as usize].len();
            return format!("read of {count} element{}", if count == 1 { "" } else { "s" });
        }
        let (a, b) = (self.text(entry.a), self.text(entry.b));
        match entry.action {
            Action::Read => format!("read of {a}"),
            Action::Write => format!("write of {a}"),
            Action::Cas => format!("compare-and-set from {a} to {b}"),
            Action::Refused => format!("compare-and-set that found something other than {a}"),
            Action::Append => format!("append of {a}"),
            Action::Insert if self.history.model == Model::Set => format!("add of {a}"),
            Action::Insert => format!("enqueue of {a}"),
            Action::Discard => format!("remove of {a}"),
            Action::Remove => format!("dequeue of {a}"),
            Action::Take => "dequeue of something".to_owned(),
            Action::Contains => format!("finding of {a}"),
            Action::Lacks => format!("not finding of {a}"),
            Action::Empty => "dequeue that found nothing".to_owned(),
            Action::Elements => unreachable!("invariant: told above, since it names no value"),
            Action::Acquire => "acquire".to_owned(),
            Action::Release => "release".to_owned(),
        }
    }

    fn told(&self, entry: &Entry) -> String {
        let call = self.history.moment(entry.call);
        match entry.ret {
            OPEN => format!("{} by client {} (asked {call}, never answered)", self.deed(entry), entry.process),
            ret => {
                let ret = self.history.moment(ret);
                let ret = ret.strip_prefix("at ").unwrap_or(&ret);
                format!("{} by client {} ({call} to {ret})", self.deed(entry), entry.process)
            }
        }
    }

    /// The object of a dead end, with its verb.
    fn holder(&self) -> &'static str {
        match self.history.model {
            Model::Set => "the element is",
            Model::Lock => "the lock is",
            _ => "it holds",
        }
    }

    fn held(&self, held: &ObjectState) -> String {
        match (held, self.history.model) {
            (ObjectState::AnythingBut(values), _) if values.is_empty() => "anything".to_owned(),
            (ObjectState::AnythingBut(values), _) => {
                let values: Vec<Cow<'_, str>> = values.iter().map(|value| self.text(*value)).collect();
                format!("anything but {}", values.join(", "))
            }
            (ObjectState::Value(PRESENT), Model::Set) => "present".to_owned(),
            (ObjectState::Value(ABSENT), Model::Set) => "absent".to_owned(),
            (ObjectState::Value(HELD), Model::Lock) => "held".to_owned(),
            (ObjectState::Value(FREE), Model::Lock) => "free".to_owned(),
            (ObjectState::Value(name), _) => self.text(*name).into_owned(),
            (ObjectState::Text(text), _) => format!("{text:?}"),
            (ObjectState::Unobserved, _) => "a text that none of these saw".to_owned(),
            (ObjectState::Elements(elements), _) => {
                let elements: Vec<Cow<'_, str>> = elements.iter().map(|element| self.text(*element)).collect();
                format!("[{}]", elements.join(", "))
            }
        }
    }

    /// `cas 2→4`. A history need not have the new value of one that failed.
    pub(super) fn cas(&self, entry: &Entry) -> String {
        match (entry.action, entry.b) {
            (Action::Refused, NIL) => format!("cas from {}", self.text(entry.a)),
            _ => format!("cas {}→{}", self.text(entry.a), self.text(entry.b)),
        }
    }
}

/// Escapes characters that would end the line, move the cursor or change the text's direction.
fn printed(text: &str) -> Cow<'_, str> {
    let is_plain = |c: char| !c.is_control() && !matches!(c, '\u{2028}'..='\u{202e}' | '\u{2066}'..='\u{2069}');
    if text.chars().all(is_plain) {
        return Cow::Borrowed(text);
    }
    let shown = |c: char| if is_plain(c) { c.to_string() } else { c.escape_default().to_string() };
    Cow::Owned(text.chars().map(shown).collect())
}

/// Elements of a read that are shown.
const ELEMENTS_MAX: usize = 16;

/// The most states that a dead end lists.
const STATES_MAX: usize = 3;

/// The most operations that a dead end lists as unusable.
const SOURCES_MAX: usize = 3;
