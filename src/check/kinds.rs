//! The kinds of violation, their facts, and the sentence about each.
//!
//! The word of a kind never changes, because groups of failures and other programs rely on it. Its facts are data
//! ([`Facts`](crate::check::Facts)). The sentence is for people, and may change. In every sentence `{node}` is the node on which the
//! violation was seen.
//!
//! Contradictory answers to clients ([`Contradiction`](crate::check::clients::contradiction::Contradiction)) are the exception: [`crate::history::engine`] has their kinds
//! and sentences, because it judges other histories as well.

use std::fmt;

use crate::check::facts::{Details, Fact, Known};
use crate::check::{Detailed, End, Observation, Property, Seen, Violation};
use crate::history::value;
use crate::time::Instant;

pub use table::Kind;

/// How a property says what it found.
pub trait Reports: Property<Detailed> {
    /// The violation of this property by an observation.
    #[cold]
    fn violated(&self, seen: &Seen<'_>, kind: Kind) -> Result<(), Detailed> {
        let Observation { at, node, .. } = *seen.observation;
        Err(kind.violation(self.name(), at, (node != Observation::NO_NODE).then_some(node)))
    }

    /// The violation of this property at the end of a run, on a node if it belongs to one.
    fn violated_in_the_end(&self, end: &End<'_>, node: Option<usize>, kind: Kind) -> Result<(), Detailed> {
        Err(kind.violation(self.name(), end.at, node))
    }
}

impl<P: Property<Detailed> + ?Sized> Reports for P {}

impl Kind {
    /// The violation of a property by this.
    pub fn violation(&self, property: &'static str, at: Instant, node: Option<usize>) -> Detailed {
        let facts = self.facts().with("node", node.known());
        let message = self.sentence(node.unwrap_or(Observation::NO_NODE));
        let details = Some(Details { kind: self.word().to_owned(), facts });
        Detailed { violation: Violation { property, message, at, node }, details }
    }
}

macro_rules! kinds {
    (on $node:ident; $($name:ident $word:literal { $($fact:ident: $type:ty),* } ($($sentence:tt)+))*) => {
        /// The kinds of violation.
        #[derive(Clone, Debug, PartialEq, Eq)]
        pub enum Kind {
            $($name { $($fact: $type),* },)*
        }

        impl Kind {
            /// Its word.
            pub fn word(&self) -> &'static str {
                match self {
                    $(Kind::$name { .. } => $word,)*
                }
            }

            pub(super) fn facts(&self) -> Facts {
                match self {
                    $(Kind::$name { $($fact),* } => Facts::default()$(.with(stringify!($fact), $fact.known()))*,)*
                }
            }

            #[expect(unused_variables, reason = "some facts are for programs alone")]
            pub(super) fn sentence(&self, $node: usize) -> String {
                match self {
                    $(Kind::$name { $($fact),* } => format!($($sentence)+),)*
                }
            }

            #[cfg(test)]
            pub(super) const WORDS: &[&str] = &[$($word),*];
        }
    };
}

// After the macro, which it uses.
mod table;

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

#[cfg(test)]
mod tests {
    use super::*;
    use crate::ids::{Epoch, ReplicaId};

    #[test]
    fn a_kind_has_a_word_of_its_own() {
        let words: std::collections::BTreeSet<_> = Kind::WORDS.iter().collect();
        assert_eq!(words.len(), Kind::WORDS.len());
        for word in words {
            assert!(word.chars().all(|c| c.is_ascii_lowercase() || c == '_'), "{word} is not snake case");
        }
    }

    #[test]
    fn facts_and_sentence_say_the_same() {
        let kind = Kind::TwoLeaders { epoch: Epoch(7), nodes: [1, 3].map(ReplicaId), named_by_nodes: [0, 2] };
        let Detailed { violation, details } = kind.violation("one_leader_per_epoch", Instant::ZERO, Some(2));
        let details = details.expect("a kind has details");
        assert_eq!(details.signature("one_leader_per_epoch"), "one_leader_per_epoch: two_leaders");
        assert_eq!(details.facts.numbers("epoch"), [7]);
        assert_eq!(details.facts.get("nodes"), Some(&Fact::List(vec![Fact::Number(1), Fact::Number(3)])));
        assert_eq!(
            violation.message,
            "epoch 7 has two leaders: node 1 according to node 0, and node 3 according to node 2"
        );
    }
}
