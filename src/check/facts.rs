//! The facts of a violation as data: values by name, such as `epoch` 7 and `nodes` 1 and 3.
//!
//! The last word of a name is the type of the fact: a `node`, an `epoch`, an `offset`, a `value`, a `key`, or `operations` by
//! their index in the history; plural for several. So a reader finds every epoch of a violation without knowing the property.

pub(super) mod crash;

use std::collections::BTreeMap;
use std::time::Duration;

use serde::{Deserialize, Serialize};

use crate::ids::{Epoch, Offset, ReplicaId};
use crate::log::FileName;
use crate::raft::view::RoleKind;

/// One fact. In JSON it is a number, a text or a list.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(untagged, expecting = "expected a whole number, a text or a list of them")]
#[non_exhaustive]
pub enum Fact {
    /// A number: of a node, an epoch, an offset or an operation, or a count.
    Number(u64),
    /// Everything else: a value as histories name it, a role, a file, a duration with its unit, a checksum.
    Text(String),
    /// Several.
    List(Vec<Fact>),
}

/// A violation as data.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Details {
    /// A stable word for the contradiction: `two_leaders`.
    pub kind: String,
    /// The nodes, epochs, offsets, values and operations that were seen.
    pub facts: Facts,
}

impl Details {
    /// Operations that cannot all be true, by index in the history, and the key that they are about if it is one.
    pub(crate) fn of_conflict(kind: &str, key: Option<String>, operations: Vec<usize>) -> Details {
        let facts = Facts::default().with("key", key.known()).with("operations", operations.known());
        Details { kind: kind.to_owned(), facts }
    }

    /// Whether both are about one conflict of the same operations.
    pub(crate) fn is_same_conflict(&self, other: &Details) -> bool {
        let operations = |details: &Details| details.facts.numbers("operation");
        self.kind == other.kind && !operations(self).is_empty() && operations(self) == operations(other)
    }

    /// Groups failures that probably have the same cause: by property, by kind, and by the failed check where a kind stands for many.
    /// Faults are left out on purpose: a swarm also switches on faults that have nothing to do with the failure, and one bug
    /// would fall apart into many groups. Crashes are grouped by their words and their function.
    pub fn signature(&self, property: &str) -> String {
        let text = |name| self.facts.get(name).and_then(Fact::text);
        let end = text("trouble").filter(|_| self.kind == "core_ended");
        match text("panic").or(text("start_error")).map(crash::of_panic).or(end.map(crash::of_end)) {
            Some(crash) => format!("{property}: {}: {crash}", self.kind),
            None => {
                let origin = text(ORIGIN).map(|origin| format!(": {origin}"));
                self.signature_by_check(property) + &origin.unwrap_or_default()
            }
        }
    }

    /// The core's text, if the violation is a panic or an endless loop that the core has reported.
    pub(crate) fn crash(&self) -> Option<&str> {
        self.facts.get(if self.kind == "task_spins" { "place" } else { "panic" })?.text()
    }

    /// The signature of a failure that is no crash.
    pub(crate) fn signature_by_check(&self, property: &str) -> String {
        let check = CHECKS.iter().find_map(|name| self.facts.get(name)?.text());
        let check = check.map_or(String::new(), |check| format!(": {check}"));
        format!("{property}: {}{check}", self.kind)
    }
}

/// The fact `assertion`: the start of a message, which is the same in all runs.
pub(crate) fn before_numbers(message: &str) -> String {
    message.split(|c: char| c.is_ascii_digit()).next().unwrap_or_default().trim_end().to_owned()
}

/// The fact that tells apart the failures of one check: the statement or the method that has thrown, without lines and values.
pub(crate) const ORIGIN: &str = "origin";

/// The facts that say which check failed: the assertion of a panic, the question that was answered wrongly, the rule that
/// another core broke.
const CHECKS: [&str; 3] = ["assertion", "question", "rule"];

/// Facts by name, ascending. An unknown fact has no entry.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
#[serde(try_from = "BTreeMap<String, Fact>")]
pub struct Facts(BTreeMap<String, Fact>);

impl TryFrom<BTreeMap<String, Fact>> for Facts {
    type Error = &'static str;

    fn try_from(facts: BTreeMap<String, Fact>) -> Result<Facts, &'static str> {
        let lists = facts.values().filter_map(|fact| if let Fact::List(items) = fact { Some(items) } else { None });
        match lists.flatten().any(|item| matches!(item, Fact::List(_))) {
            false => Ok(Facts(facts)),
            true => Err("expected lists that hold no lists"),
        }
    }
}

impl Facts {
    /// The same facts without the one of this name.
    pub(crate) fn without(mut self, name: &str) -> Facts {
        self.0.remove(name);
        self
    }

    /// These and one more, if it is known.
    #[must_use]
    #[doc(hidden)]
    pub fn with(mut self, name: &str, fact: Option<Fact>) -> Facts {
        self.0.extend(fact.map(|fact| (name.to_owned(), fact)));
        self
    }

    /// The fact of that name.
    pub fn get(&self, name: &str) -> Option<&Fact> {
        self.0.get(name)
    }

    /// All of them, by name.
    pub fn iter(&self) -> impl Iterator<Item = (&str, &Fact)> {
        self.0.iter().map(|(name, fact)| (name.as_str(), fact))
    }

    /// Whether there is none.
    pub fn is_empty(&self) -> bool {
        self.0.is_empty()
    }

    /// The numbers that are called by a noun, ascending: for `epoch` those of `epoch`, `epochs` and `disk_epoch`.
    pub fn numbers(&self, noun: &str) -> Vec<u64> {
        let number = |fact: &Fact| if let Fact::Number(number) = fact { Some(*number) } else { None };
        let mut numbers: Vec<u64> = self.called(noun).into_iter().filter_map(number).collect();
        numbers.sort();
        numbers.dedup();
        numbers
    }

    /// The fact of this name, if it is a duration.
    pub(crate) fn duration(&self, name: &str) -> Option<Duration> {
        let text = self.get(name)?.text()?;
        let (number, unit) = text.split_at(text.find(char::is_alphabetic)?);
        let digits = 3 * ["ns", "µs", "ms", "s"].iter().position(|known| *known == unit)?;
        let (whole, fraction) = number.split_once('.').unwrap_or((number, ""));
        format!("{whole}{fraction:0<digits$.digits$}").parse().ok().map(Duration::from_nanos)
    }

    /// The texts that are called by a noun.
    pub fn texts(&self, noun: &str) -> Vec<&str> {
        self.called(noun).into_iter().filter_map(Fact::text).collect()
    }

    fn called(&self, noun: &str) -> Vec<&Fact> {
        let is_called = |name: &str| {
            let last = name.rsplit('_').next().unwrap_or_default();
            last == noun || last.strip_suffix('s') == Some(noun)
        };
        let facts = self.iter().filter(|(name, _)| is_called(name)).flat_map(|(_, fact)| match fact {
            Fact::List(facts) => facts.as_slice(),
            one => std::slice::from_ref(one),
        });
        facts.collect()
    }
}

impl Fact {
    /// The text, if it is one.
    pub(crate) fn text(&self) -> Option<&str> {
        if let Fact::Text(text) = self { Some(text) } else { None }
    }
}

/// Turns a property's value into a fact; `None` if the value is unknown.
pub trait Known {
    fn known(&self) -> Option<Fact>;
}

/// A checksum or a digest: its digits, because numbers of JSON lose the last bits.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Checksum(pub u64);

macro_rules! known {
    ($($type:ty: $it:ident => $fact:expr;)*) => {
        $(impl Known for $type {
            fn known(&self) -> Option<Fact> {
                let $it = self;
                Some($fact)
            }
        })*
    };
}

known! {
    usize: number => Fact::Number(*number as u64);
    u32: number => Fact::Number(u64::from(*number));
    u64: number => Fact::Number(*number);
    Offset: offset => Fact::Number(offset.0);
    Epoch: epoch => Fact::Number(u64::from(epoch.0));
    ReplicaId: node => Fact::Number(u64::from(node.0));
    &'static str: text => Fact::Text((*text).to_owned());
    String: text => Fact::Text(text.clone());
    RoleKind: role => Fact::Text(role.name().to_owned());
    FileName: file => Fact::Text(file.to_string());
    Duration: duration => Fact::Text(format!("{duration:?}"));
    Checksum: checksum => Fact::Text(format!("0x{:016x}", checksum.0));
}

impl<T: Known> Known for Option<T> {
    fn known(&self) -> Option<Fact> {
        self.as_ref().and_then(Known::known)
    }
}

impl<T: Known> Known for Vec<T> {
    fn known(&self) -> Option<Fact> {
        Some(Fact::List(self.iter().filter_map(Known::known).collect()))
    }
}

impl<T: Known, const N: usize> Known for [T; N] {
    fn known(&self) -> Option<Fact> {
        Some(Fact::List(self.iter().filter_map(Known::known).collect()))
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn facts_are_found_by_what_they_are() {
        let facts = Facts::default()
            .with("epoch", Epoch(7).known())
            .with("disk_epoch", Epoch(3).known())
            .with("epochs", [Epoch(7), Epoch(5)].known())
            .with("epoch_of_nothing", 1usize.known())
            .with("leader_node", None::<ReplicaId>.known())
            .with("value", Some(Fact::Text("c0-1".into())));
        assert_eq!(facts.numbers("epoch"), [3, 5, 7]);
        assert_eq!(facts.texts("value"), ["c0-1"]);
        assert!(facts.get("leader_node").is_none() && facts.numbers("node").is_empty());
    }

    #[test]
    fn facts_are_read_as_written() {
        let text = r#"{"epoch":18446744073709551615,"nodes":[1,3],"value":"c0-1"}"#;
        let facts: Facts = serde_json::from_str(text).expect("facts");
        assert_eq!((facts.numbers("node"), facts.numbers("epoch")), (vec![1, 3], vec![u64::MAX]));
        assert_eq!(serde_json::to_string(&facts).expect("a text"), text);
        for text in [r#"{"epoch":-1}"#, r#"{"nodes":[[1]]}"#, r#"{"node":null}"#, "[]", "7"] {
            assert!(serde_json::from_str::<Facts>(text).is_err(), "{text}");
        }
    }
}
