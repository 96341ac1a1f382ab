//! The macro that turns a table of kinds into an enum, and the parts of sentences that several tables use.

use std::any::Any;
use std::fmt;
use std::time::Duration;

use crate::check::Violation;
use crate::check::event::Observation;
use crate::check::facts::{Details, Fact, Facts, Known};
use crate::history::value;
use crate::ids::{Epoch, Offset, ReplicaId};
use crate::raft::view::RoleKind;
use crate::time::Instant;

/// A row of a table, with the values of its facts.
pub(crate) trait ViolationKind {
    fn word(&self) -> &'static str;

    fn facts(&self) -> Facts;

    fn sentence(&self, node: usize) -> String;

    /// The violation of a property by this.
    fn violation(&self, property: &'static str, at: Instant, node: Option<usize>) -> Violation {
        let facts = self.facts().with("node", node.known());
        let message = self.sentence(node.unwrap_or(Observation::NO_NODE));
        let details = Some(Details { kind: self.word().to_owned(), facts });
        Violation { property, message, at, node, details }
    }
}

/// The sentences in the brackets of a row. Reports fill in the names in braces from the facts of a result.
#[derive(Clone, Copy, Debug)]
pub(crate) struct Explanation {
    pub word: &'static str,
    /// The names of its facts.
    pub facts: &'static [&'static str],
    /// The rule that the check enforces, in whole sentences that need no other page. It has no names in braces.
    pub rule: &'static str,
    /// The correct behaviour instead of the violation. A row has one only if it holds for every cause of that kind.
    pub remedy: Option<&'static str>,
    /// The promise that the node made too early, and the part of it that a power loss would leave. `{place}` is the node as
    /// the trace names it, and a list stands for its length.
    pub stake: Option<&'static str>,
    /// The kind from which this one was split. Lists of findings and baselines with that word still match.
    pub was: Option<&'static str>,
}

impl Explanation {
    /// A kind with the facts of a contradiction in a history.
    pub(super) const fn of(word: &'static str, rule: &'static str) -> Explanation {
        Explanation { word, facts: &["key", "operations"], rule, remedy: None, stake: None, was: None }
    }

    pub(super) const fn facts(self, facts: &'static [&'static str]) -> Explanation {
        Explanation { facts, ..self }
    }

    pub(super) const fn remedy(self, sentence: &'static str) -> Explanation {
        Explanation { remedy: Some(sentence), ..self }
    }

    pub(super) const fn stake(self, sentence: &'static str) -> Explanation {
        Explanation { stake: Some(sentence), ..self }
    }

    pub(super) const fn was(self, word: &'static str) -> Explanation {
        Explanation { was: Some(word), ..self }
    }
}

/// Defines the enum `Kind` and the list `EXPLANATIONS`. The key in each bracket after the rule is a method of [`Explanation`].
macro_rules! kinds {
    (on $node:ident; $(
        $name:ident $word:literal { $($fact:ident: $type:ty),* } ($($sentence:tt)+)
        [rule: $rule:literal] $([$key:ident: $text:literal])*
    )*) => {
        #[derive(Clone, Debug, PartialEq, Eq)]
        pub(crate) enum Kind {
            $($name { $($fact: $type),* },)*
        }

        impl $crate::check::kinds::table::ViolationKind for Kind {
            fn word(&self) -> &'static str {
                match self {
                    $(Kind::$name { .. } => $word,)*
                }
            }

            fn facts(&self) -> $crate::check::Facts {
                use $crate::check::facts::{Facts, Known};
                match self {
                    $(Kind::$name { $($fact),* } => Facts::default()$(.with(stringify!($fact), $fact.known()))*,)*
                }
            }

            #[allow(unused_variables, reason = "some facts are for programs alone")]
            fn sentence(&self, $node: usize) -> String {
                match self {
                    $(Kind::$name { $($fact),* } => {
                        $(let $fact = &$crate::check::kinds::table::for_people($fact);)*
                        format!($($sentence)+)
                    })*
                }
            }
        }

        pub(super) const EXPLANATIONS: &[$crate::check::kinds::table::Explanation] = &[$(
            $crate::check::kinds::table::Explanation::of($word, $rule).facts(&[$(stringify!($fact)),*])$(.$key($text))*
        ),*];
    };
}

pub(super) use kinds;

/// A fact as a sentence shows it: a duration is rounded.
pub(super) fn for_people<T: Any + Clone>(fact: &T) -> T {
    let mut shown = fact.clone();
    if let Some(duration) = (&mut shown as &mut dyn Any).downcast_mut::<Duration>() {
        *duration = crate::text::plain::rounded(*duration);
    }
    shown
}

/// A client's value, by its number.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Value(pub u64);

impl fmt::Display for Value {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        value::write_name(self.0, f)
    }
}

impl Known for Value {
    fn known(&self) -> Option<Fact> {
        Some(Fact::Text(value::name(self.0)))
    }
}

/// The first place at which two lists differ, with both values: `line 3 is "2 7", expected "2 9"`. Places count from 1.
pub(crate) fn first_difference<T: PartialEq + fmt::Debug>(noun: &str, found: &[T], expected: &[T]) -> String {
    let index = found.iter().zip(expected).take_while(|(one, other)| one == other).count();
    let value = |list: &[T], absent: &str| list.get(index).map_or(absent.to_owned(), |value| format!("{value:?}"));
    format!("{noun} {} is {}, expected {}", index + 1, value(found, "missing"), value(expected, "none"))
}

/// The offsets from `first` up to the exclusive `end`: `offset 3`, `offsets 3 to 7`.
pub(super) fn span(first: &Offset, end: &Offset) -> String {
    if end.0 > first.0 + 1 { format!("offsets {first} to {}", end.0 - 1) } else { format!("offset {first}") }
}

/// The nodes of both sets of a joint configuration, the new one first; `None` outside of a joint change.
pub(crate) type Joint = Option<[Vec<usize>; 2]>;

/// The end of a sentence about a majority.
pub(super) fn in_joint(joint: &Joint) -> String {
    let words = |[new, old]: &[Vec<usize>; 2]| {
        format!("; the joint configuration {old:?} to {new:?} needs a majority of each set")
    };
    joint.as_ref().map_or(String::new(), words)
}

/// A node, or that there is none.
pub(super) fn name(node: &Option<ReplicaId>) -> String {
    node.map_or("no node".into(), |id| format!("node {id}"))
}

/// A node's new role and epoch, in words.
pub(super) fn state(role: &Option<RoleKind>, epoch: &Option<Epoch>) -> String {
    match (role, epoch) {
        (Some(role), Some(epoch)) => format!("{} in epoch {epoch}", role.name()),
        _ => "down".into(),
    }
}
