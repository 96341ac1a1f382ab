//! The keys of a history that are violated or undecided. The verdict on the whole history explains only one of them.
//!
//! If no read returns a whole set, each element of the set counts as a key.

use std::collections::BTreeMap;

use crate::history::objects::Failed;
use crate::history_files::check::Verdict;
use crate::history_files::conflict::CoreOperation;
use crate::report::schema::history as written;
use crate::text::plain::counted;

/// A key that is in neither list has no violation.
#[derive(Debug, Default)]
pub(crate) struct KeyVerdicts {
    /// The number of all keys.
    pub count: usize,
    /// The verdict on the history has the conflict of the first, unless the log is violated.
    pub violated: Vec<ViolatedKey>,
    /// Each with the reason.
    pub undecided: Vec<(Key, String)>,
    /// The verdict on a log beside the keys. It is `None` if there is no such log.
    pub log: Option<Verdict>,
}

#[derive(Debug)]
pub(crate) struct Key {
    /// `None` if the history has only one object.
    pub name: Option<String>,
    pub element: Option<String>,
    /// Numbered like [`CoreOperation::index`].
    pub operations: Vec<usize>,
}

#[derive(Debug)]
pub(crate) struct ViolatedKey {
    pub key: Key,
    /// `None` if the limit of explanations was reached.
    pub conflict: Option<KeyConflict>,
}

#[derive(Debug)]
pub(crate) struct KeyConflict {
    pub kind: &'static str,
    pub message: String,
    pub core: Vec<CoreOperation>,
    pub orders: Vec<String>,
    /// The failed operations of `core`, by their places in it.
    pub failed: Vec<(usize, Failed)>,
    /// `None` in a Kafka workload.
    pub explanation: Option<written::Explanation>,
}

impl KeyVerdicts {
    /// The conflicts beside that of the verdict.
    pub fn further(&self) -> impl Iterator<Item = &KeyConflict> {
        let is_log_violated = matches!(self.log, Some(Verdict::NotLinearizable { .. }));
        self.violated.iter().skip(usize::from(!is_log_violated)).filter_map(|violated| violated.conflict.as_ref())
    }

    /// Sentences that count and name the keys. There are none if the verdict's message names the only such key.
    pub fn sentences(&self) -> Vec<String> {
        let of_log = self.log.iter().filter(|&log| *log != Verdict::Linearizable).count();
        if self.violated.len() + self.undecided.len() + of_log <= 1 {
            return Vec::new();
        }
        let mut groups = BTreeMap::<Option<&str>, Vec<&Key>>::new();
        self.violated.iter().for_each(|violated| groups.entry(None).or_default().push(&violated.key));
        self.undecided.iter().for_each(|(key, why)| groups.entry(Some(why.as_str())).or_default().push(key));
        let sentences = groups.iter().map(|(why, keys)| self.sentence(keys, *why));
        sentences.chain(self.undecided_log().map(|why| format!("the log is undecided: {why}"))).collect()
    }

    /// The same for programs.
    pub fn written(&self) -> written::KeyVerdicts {
        let named = |key: &Key| written::KeyName { element: key.element.clone(), key: key.name.clone() };
        let violated = |ViolatedKey { key, conflict, .. }: &ViolatedKey| written::ViolatedKey {
            name: named(key),
            core: conflict.iter().flat_map(|conflict| &conflict.core).map(CoreOperation::written).collect(),
            explanation: conflict.as_ref().and_then(|conflict| conflict.explanation.clone()),
            kind: conflict.as_ref().map(|conflict| conflict.kind),
            message: conflict.as_ref().map(|conflict| conflict.message.clone()),
        };
        let undecided = |(key, why): &(Key, String)| written::UndecidedKey { name: named(key), message: why.clone() };
        written::KeyVerdicts {
            keys: self.count,
            undecided_keys: self.undecided.iter().map(undecided).collect(),
            undecided_log: self.undecided_log().cloned(),
            violated_keys: self.violated.iter().map(violated).collect(),
        }
    }

    /// Gives the operations other numbers. Those without one leave their keys.
    pub(super) fn renumber(&mut self, place: impl Fn(usize) -> Option<usize>) {
        let conflicts = self.violated.iter_mut().filter_map(|violated| violated.conflict.as_mut());
        conflicts.flat_map(|conflict| &mut conflict.core).for_each(|of| of.index = of.index.and_then(&place));
        let violated = self.violated.iter_mut().map(|violated| &mut violated.key);
        for key in violated.chain(self.undecided.iter_mut().map(|(key, _)| key)) {
            key.operations = key.operations.iter().copied().filter_map(&place).collect();
        }
    }

    fn undecided_log(&self) -> Option<&String> {
        if let Some(Verdict::Undecided { why }) = &self.log { Some(why) } else { None }
    }

    /// `2 of 5 keys are violated: a, b`. Undecided keys have a reason.
    fn sentence(&self, keys: &[&Key], why: Option<&str>) -> String {
        let noun = if keys[0].element.is_some() { "element" } else { "key" };
        let verb = if keys.len() == 1 { "is" } else { "are" };
        let verdict = why.map_or("violated".to_owned(), |why| format!("undecided ({why})"));
        let names = Vec::from_iter(keys.iter().take(NAMES_MAX).map(|key| key.words())).join(", ");
        let more =
            if keys.len() > NAMES_MAX { format!(", and {} more", keys.len() - NAMES_MAX) } else { String::new() };
        format!("{} of {} {verb} {verdict}: {names}{more}", keys.len(), counted(self.count, noun))
    }
}

impl Key {
    fn words(&self) -> String {
        match (&self.name, &self.element) {
            (Some(name), Some(element)) => format!("{element} of key {name}"),
            (name, element) => name.as_deref().or(element.as_deref()).unwrap_or("nil").to_owned(),
        }
    }
}

/// The keys that a sentence names.
const NAMES_MAX: usize = 20;
