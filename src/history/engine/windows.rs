//! Excerpts of a register's history: few operations that have an order if the whole history has one.
//!
//! An excerpt relaxes the history as `conflict` does. It then drops the optional changes that cannot help its answers,
//! so it is small however many operations have timed out.

use std::collections::{BTreeMap, BTreeSet};

use crate::history::model::Start;
use crate::history::name::Name;
use crate::history::objects::{Action, Entry, OPEN};

/// Operations of a history, some of them relaxed, and the object's value before them.
#[derive(Clone, Debug)]
pub(super) struct Excerpt {
    pub start: Start,
    /// By call.
    pub entries: Vec<Entry>,
}

impl Excerpt {
    /// The operations from the call at `moment` on. Earlier ones that are still under way are in doubt.
    pub fn since(entries: &[Entry], moment: u32) -> Excerpt {
        let unfinished = entries.iter().filter(|entry| entry.ret > moment);
        let kept = unfinished.filter_map(|entry| if entry.call < moment { entry.relaxed() } else { Some(*entry) });
        Excerpt::new(kept.collect(), Start::Unknown)
    }

    /// These operations without the optional changes that no order needs.
    ///
    /// Between two answers, the optional changes of a shortest order lead to a value that the second answer needs, and
    /// no value comes twice. So of equal changes, as many as there are answers are enough, and the earliest serve best.
    pub fn new(mut entries: Vec<Entry>, start: Start) -> Excerpt {
        let answers = Vec::from_iter(entries.iter().filter(|entry| entry.ret != OPEN).copied());
        let has_refusal = answers.iter().any(|entry| entry.action == Action::Refused);
        let needed = needed_values(&entries, &answers);
        let mut counts: BTreeMap<(Option<Name>, Option<Name>), usize> = BTreeMap::new();
        entries.retain(|entry| {
            if entry.ret != OPEN {
                return true;
            }
            let Some(value) = written(entry) else { return false };
            // Any other value helps a refusal, and all that no answer names help it equally.
            let named = needed.contains(&value).then_some(value);
            if named.is_none() && !has_refusal {
                return false;
            }
            let count = counts.entry((expected(entry), named)).or_default();
            *count += 1;
            *count <= answers.len()
        });
        Excerpt { start, entries }
    }

    /// The operations as if all values but one were equal. An order of the excerpt is an order of these, too.
    pub fn focused_on(&self, value: Name) -> Vec<Entry> {
        let merged = |name: Name| Name::from(name == value);
        let kept = self.entries.iter().filter(|entry| entry.action != Action::Refused || entry.a == value);
        kept.map(|entry| Entry { a: merged(entry.a), b: merged(entry.b), ..*entry }).collect()
    }
}

/// The value that the operation writes, unless it changes nothing.
pub(super) fn written(entry: &Entry) -> Option<Name> {
    match entry.action {
        Action::Write => Some(entry.a),
        Action::Cas if entry.a != entry.b => Some(entry.b),
        _ => None,
    }
}

/// The value that the register must hold before the operation.
pub(super) fn expected(entry: &Entry) -> Option<Name> {
    matches!(entry.action, Action::Read | Action::Cas).then_some(entry.a)
}

/// The values that the answers name, and those from which optional compare-and-sets lead to these.
fn needed_values(entries: &[Entry], answers: &[Entry]) -> BTreeSet<Name> {
    let optional = entries.iter().filter(|entry| entry.ret == OPEN);
    let swaps = BTreeSet::from_iter(optional.filter_map(|entry| Some((written(entry)?, expected(entry)?))));
    let mut unvisited = Vec::from_iter(answers.iter().filter(|it| it.action != Action::Write).map(|it| it.a));
    let mut needed = BTreeSet::new();
    while let Some(value) = unvisited.pop() {
        if needed.insert(value) {
            unvisited.extend(swaps.range((value, 0)..=(value, Name::MAX)).map(|&(_, from)| from));
        }
    }
    needed
}
