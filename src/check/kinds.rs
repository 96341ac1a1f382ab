//! The kinds of violation: one table for each folder of properties, and one row for each kind.
//!
//! ```text
//! EpochFell "epoch_fell" { from_epoch: Epoch, to_epoch: Epoch }     the variant, the word and the facts
//!     ("node {node}: epoch {from_epoch} fell to {to_epoch}")        the message, as the arguments of `format!`
//!     [rule: "The epoch of a running node never falls."]            required: what reports print as the broken rule
//!     [remedy: "node {node} stays in epoch {from_epoch}"]           optional sentences for reports
//! ```
//!
//! The word of a kind never changes, because groups of failures and other programs rely on it. If a kind turns out to cover
//! several causes, a new row takes some of its violations, keeps its facts, and names it in `[was: "…"]`. Its facts are data
//! ([`Facts`](crate::check::Facts)). The sentences are for people, and may change. In a message or a remedy, `{node}` is the node on
//! which the violation was seen. A rule says what this one check demands, and is understood without another page.
//!
//! Contradictory answers to clients are the exception: [`crate::history::engine`] has their kinds and messages, because it judges
//! other histories as well. Their rules are in `histories.rs`.

mod checks;
pub(crate) mod clients;
pub(crate) mod driver;
pub(crate) mod duties;
pub(crate) mod election;
mod histories;
pub(crate) mod liveness;
pub(crate) mod process;
pub(crate) mod replication;
pub(crate) mod servers;
pub(crate) mod snapshots;
pub(crate) mod storage;
mod table;
pub(crate) mod timing;
pub(crate) mod topics;
pub(crate) mod voters;

pub(crate) use table::{Explanation, Value, ViolationKind, first_difference};

use crate::check::{self, Details};

/// The rule that a violation of this property breaks: that of its kind. Without a known kind, as in the results of commit 50809fa,
/// it is the statement of the property. `None` for a property of another crate.
pub(crate) fn rule(property: &str, details: Option<&Details>) -> Option<&'static str> {
    let mut statements = check::all().into_iter().chain(check::OF_SCENARIOS);
    let statement = statements.find(|(name, _)| *name == property).map(|(_, statement)| statement);
    if statement.is_none() && property != check::CORE {
        return None;
    }
    // A kind that was split off keeps the fact, and has a rule of its own.
    let unsplit = details.filter(|details| before_split(details).is_none());
    let of_check = unsplit.and_then(|details| checks::rule(details.facts.get("rule")?.text()?));
    of_check.or_else(|| Some(explanation(&details?.kind)?.rule)).or(statement)
}

/// The line of a text that states this rule; empty if the rule is unknown.
pub(crate) fn rule_line(property: &str, details: Option<&Details>) -> String {
    rule(property, details).map_or(String::new(), |rule| format!("the rule: {rule}\n"))
}

/// The sentences for reports about the kind with this word.
pub(crate) fn explanation(word: &str) -> Option<&'static Explanation> {
    explanations().find(|explanation| explanation.word == word)
}

/// The violation as the kind from which its own was split; `None` if there is no such kind.
pub(crate) fn before_split(details: &Details) -> Option<Details> {
    Some(Details { kind: explanation(&details.kind)?.was?.to_owned(), facts: details.facts.clone() })
}

/// The rows of all tables.
pub(crate) fn explanations() -> impl Iterator<Item = &'static Explanation> {
    TABLES.iter().copied().flatten()
}

const TABLES: &[&[Explanation]] = &[
    clients::EXPLANATIONS,
    driver::EXPLANATIONS,
    duties::EXPLANATIONS,
    election::EXPLANATIONS,
    histories::EXPLANATIONS,
    liveness::EXPLANATIONS,
    process::EXPLANATIONS,
    replication::EXPLANATIONS,
    servers::EXPLANATIONS,
    snapshots::EXPLANATIONS,
    storage::EXPLANATIONS,
    timing::EXPLANATIONS,
    topics::EXPLANATIONS,
    voters::EXPLANATIONS,
];

#[cfg(test)]
mod tests {
    use super::*;
    use crate::check::Fact;
    use crate::check::kinds::election::Kind;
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
    fn a_rule_is_a_sentence_that_needs_no_other_page() {
        for Explanation { word, rule, .. } in explanations() {
            assert!(rule.starts_with(char::is_uppercase) && rule.ends_with('.'), "{word}: {rule}");
            assert!(!rule.contains(['{', '(']) && !rule.contains("::"), "{word} cites something: {rule}");
        }
    }

    #[test]
    fn facts_and_sentence_say_the_same() {
        let kind = Kind::TwoLeaders { epoch: Epoch(7), nodes: [1, 3].map(ReplicaId), named_by_nodes: [0, 2] };
        let violation = kind.violation("one_leader_per_epoch", Instant::ZERO, Some(2));
        let details = violation.details.expect("a kind has details");
        assert_eq!(details.signature("one_leader_per_epoch"), "one_leader_per_epoch: two_leaders");
        assert_eq!(details.facts.numbers("epoch"), [7]);
        assert_eq!(details.facts.get("nodes"), Some(&Fact::List(vec![Fact::Number(1), Fact::Number(3)])));
        assert_eq!(violation.message, "epoch 7 has two leaders: node 1 and node 3");
    }

    #[test]
    fn a_split_kind_names_one_that_was_never_split_off() {
        for was in explanations().filter_map(|explanation| explanation.was) {
            assert_eq!(explanation(was).map(|former| former.was), Some(None), "{was}");
        }
    }

    #[test]
    fn a_difference_has_its_place_and_both_values() {
        assert_eq!(first_difference("entry", &[1, 2, 3], &[1, 5, 3]), "entry 2 is 2, expected 5");
        assert_eq!(first_difference("line", &["a"], &["a", "b"]), "line 2 is missing, expected \"b\"");
    }
}
