//! The kinds of violation: one table for each folder of properties, and one row for each kind.
//!
//! ```text
//! EpochFell "epoch_fell" { from_epoch: Epoch, to_epoch: Epoch }     the variant, the word and the facts
//!     ("node {node}: epoch {from_epoch} fell to {to_epoch}")        the message, as the arguments of `format!`
//!     [remedy: "node {node} stays in epoch {from_epoch}"]           optional sentences for reports
//! ```
//!
//! The word of a kind never changes, because groups of failures and other programs rely on it. Its facts are data
//! ([`Facts`](crate::check::Facts)). The sentences are for people, and may change. In every sentence `{node}` is the node on which
//! the violation was seen.
//!
//! Contradictory answers to clients are the exception: [`crate::history::engine`] has their kinds and messages, because it judges
//! other histories as well.

pub(crate) mod clients;
pub(crate) mod driver;
pub(crate) mod election;
pub(crate) mod liveness;
pub(crate) mod process;
pub(crate) mod replication;
pub(crate) mod storage;
mod table;
pub(crate) mod timing;

pub(crate) use table::{Explanation, Value, ViolationKind};

/// The sentences for reports about the kind with this word.
pub(crate) fn explanation(word: &str) -> Option<&'static Explanation> {
    explanations().find(|explanation| explanation.word == word)
}

fn explanations() -> impl Iterator<Item = &'static Explanation> {
    TABLES.iter().copied().flatten()
}

const TABLES: &[&[Explanation]] = &[
    clients::EXPLANATIONS,
    driver::EXPLANATIONS,
    election::EXPLANATIONS,
    liveness::EXPLANATIONS,
    process::EXPLANATIONS,
    replication::EXPLANATIONS,
    storage::EXPLANATIONS,
    timing::EXPLANATIONS,
    OF_HISTORIES,
];

/// The kinds of [`crate::history::engine`] that have a remedy.
const OF_HISTORIES: &[Explanation] = &[
    Explanation::of("stale_tail_read")
        .remedy("the node that answers late asks a majority whether it still leads, and learns that it does not"),
    Explanation::of("duplicate").remedy(
        "a leader refuses a batch only if it has not appended it, and answers the retry of an idempotent producer \
         with the first offset",
    ),
];

#[cfg(test)]
mod tests {
    use super::*;
    use crate::check::kinds::election::Kind;
    use crate::check::{Detailed, Fact};
    use crate::ids::{Epoch, ReplicaId};
    use crate::time::Instant;

    #[test]
    fn a_kind_has_a_word_of_its_own() {
        let words: std::collections::BTreeSet<_> = explanations().map(|explanation| explanation.word).collect();
        assert_eq!(words.len(), explanations().count());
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
