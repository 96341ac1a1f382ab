//! The reasons why the answers about a set conflict.

use std::collections::BTreeSet;

use crate::history::engine::sets::seen;
use crate::history::explain::claim::Claim;
use crate::history::explain::explanation::Case;
use crate::history::explain::reason::{Anomaly, Reason};
use crate::history::name::Name;
use crate::history::objects::{Action, Entry};

pub(super) fn reason(case: &Case<'_>) -> Option<Reason> {
    // One of the others says it all. The rest only say that it had not been so before.
    let others = || case.others.iter().take(OTHERS_MAX);
    let of_earlier = || others().find_map(|other| of_lost(case, other).or_else(|| of_returned(case, other)));
    of_stray(case).or_else(of_earlier).or_else(|| others().find_map(|other| of_concurrent(case, other)))
}

/// An element was seen that was not there yet, or never.
fn of_stray(case: &Case<'_>) -> Option<Reason> {
    let in_time = case.of(Action::Insert).filter(|add| !case.precedes(&case.wrong, add));
    let added = BTreeSet::from_iter(in_time.map(|add| add.a));
    let element = *seen(&case.wrong, &case.history.lists).iter().find(|element| !added.contains(element))?;
    let adds = Vec::from_iter(case.of(Action::Insert).filter(|add| add.a == element).copied());
    case.of_unwritten(returned(case, &case.wrong, &[element]), element, &adds)
}

/// An element was missed that had been there.
fn of_lost(case: &Case<'_>, other: &Entry) -> Option<Reason> {
    let pair = [*other, case.wrong];
    let element = vanished(case, [other, &case.wrong]).filter(|_| case.precedes(other, &case.wrong))?;
    let is_removed = case.of(Action::Discard).any(|remove| remove.a == element);
    let reason = Reason::new(Anomaly::MissingElement, pair.map(|entry| returned(case, &entry, &[element])));
    Some(reason.and(is_removed.then_some(Claim::NotRemovedBetween { element, pair })).and(others_missed(case)))
}

/// An element was seen after it had been removed, or missed.
fn of_returned(case: &Case<'_>, other: &Entry) -> Option<Reason> {
    let (wrong, pair) = (&case.wrong, [*other, case.wrong]);
    if wrong.action == Action::Insert || !case.precedes(other, wrong) {
        return None;
    }
    let added = changed_between(case, Action::Insert, [other, wrong]);
    let is_back = |element: &&Name| lacks(case, other, **element) && !added.contains(element);
    let value = *seen(wrong, &case.history.lists).iter().find(is_back)?;
    let reason = Reason::new(Anomaly::StaleRead, pair.map(|entry| returned(case, &entry, &[value])));
    Some(reason.and([Claim::NotWrittenBetween { value, pair, spent: Vec::new() }]).and(case.failed_write(value)))
}

/// A read lacks an element, and would have to take effect before `other`. But another of its elements forbids that.
fn of_concurrent(case: &Case<'_>, other: &Entry) -> Option<Reason> {
    let wrong = &case.wrong;
    let element = vanished(case, [other, wrong])?;
    let both = |anomaly, second| Reason::new(anomaly, [other, wrong].map(|it| returned(case, it, &[element, second])));
    let in_time =
        BTreeSet::from_iter(case.of(Action::Insert).filter(|add| !case.precedes(other, add)).map(|add| add.a));
    let is_later = |add: &&Entry| !in_time.contains(&add.a) && has(case, wrong, add.a);
    if let Some(later) = case.of(Action::Insert).find(is_later) {
        return Some(both(Anomaly::Reorder, later.a).and([Claim::Called(*later)]));
    }
    let second = vanished(case, [wrong, other]).filter(|_| other.action == Action::Elements)?;
    Some(both(Anomaly::ContradictoryReads, second).and([Claim::NeitherFirst { reads: [*other, *wrong] }]))
}

/// An element that the first operation shows and the second lacks, and that no remove can take away between them.
fn vanished(case: &Case<'_>, pair @ [first, second]: [&Entry; 2]) -> Option<Name> {
    let removed = changed_between(case, Action::Discard, pair);
    let is_missed = |element: &Name| second.action != Action::Discard && lacks(case, second, *element);
    seen(first, &case.history.lists).iter().copied().find(|element| is_missed(element) && !removed.contains(element))
}

fn changed_between(case: &Case<'_>, action: Action, pair: [&Entry; 2]) -> BTreeSet<Name> {
    case.between(pair).filter(|entry| entry.action == action).map(|entry| entry.a).collect()
}

fn has(case: &Case<'_>, entry: &Entry, element: Name) -> bool {
    seen(entry, &case.history.lists).binary_search(&element).is_ok()
}

/// Whether the element is gone after the operation.
fn lacks(case: &Case<'_>, entry: &Entry, element: Name) -> bool {
    match entry.action {
        Action::Elements => !has(case, entry, element),
        Action::Discard | Action::Lacks => entry.a == element,
        _ => false,
    }
}

/// The return of an operation. For a read of the whole set, it says which of these elements were there.
fn returned(case: &Case<'_>, entry: &Entry, elements: &[Name]) -> Claim {
    if entry.action != Action::Elements {
        return Claim::Returned(*entry);
    }
    let (with, without) = elements.iter().partition(|element| has(case, entry, **element));
    Claim::ReadElements { read: *entry, with, without }
}

/// `None` unless the read lacks several acknowledged elements.
fn others_missed(case: &Case<'_>) -> Option<Claim> {
    let read = case.wrong;
    let removed = BTreeSet::from_iter(case.of(Action::Discard).map(|remove| remove.a));
    let acknowledged = case.of(Action::Insert).filter(|add| case.precedes(add, &read)).map(|add| add.a);
    let count = BTreeSet::from_iter(acknowledged.filter(|&it| lacks(case, &read, it) && !removed.contains(&it))).len();
    (count > 1).then_some(Claim::LacksAcknowledged { read, count })
}

/// So many operations of a conflict are tried for a reason.
const OTHERS_MAX: usize = 12;

#[cfg(test)]
mod tests {
    use crate::history::Model;
    use crate::history::explain::explanation::tests::told;

    #[test]
    fn an_element_of_a_set_that_nothing_added_or_only_later() {
        let add = "0 invoke add 1; 0 ok add 1";
        assert_eq!(
            told(Model::Set, &format!("{add}; 1 invoke read nil; 1 ok read #{{1 9}}")),
            (
                "invented value: at line 4, client 1 read 2 elements, with 9. Nothing ever added 9".into(),
                vec!["read of 2 elements".into()]
            )
        );
        assert_eq!(
            told(Model::Set, &format!("1 invoke read nil; 1 ok read #{{1}}; {add}")),
            (
                "read from the future: at line 2, client 1 read 1 element, with 1. At line 3, client 0 began its add of \
             1. Nothing added 1 before that".into(),
                vec!["read of 1 element".into(), "add of 1".into()]
            )
        );
        let failed = "2 invoke add 9; 2 fail add 9";
        let (sentence, _) = told(Model::Set, &format!("{failed}; {add}; 1 invoke read nil; 1 ok read #{{1 9}}"));
        assert_eq!(
            sentence,
            "dirty read: at line 1, client 2 began its add of 9, which failed. At line 6, client 1 read 2 elements, \
             with 9. Nothing else added 9. If the failure was a timeout, record it as :info or open"
        );
    }

    #[test]
    fn an_element_of_a_set_that_was_lost() {
        let both = "0 invoke add 1; 0 ok add 1; 0 invoke add 2; 0 ok add 2";
        let (sentence, operations) = told(Model::Set, &format!("{both}; 1 invoke read nil; 1 ok read #{{2}}"));
        assert_eq!(
            sentence,
            "missing element: at line 2, client 0 added 1. At line 6, client 1 read 1 element, without 1"
        );
        assert_eq!(operations, ["add of 1", "read of 1 element"]);
        let (sentence, _) = told(Model::Set, &format!("{both}; 1 invoke read nil; 1 ok read #{{}}"));
        assert!(sentence.ends_with("without 1. This read lacks 2 acknowledged elements in all"), "{sentence}");
        // It may have been added never, but was seen.
        let seen = "0 invoke add 1; 1 invoke read nil; 1 ok read #{1}; 2 invoke read nil; 2 ok read #{}";
        let (sentence, operations) = told(Model::Set, seen);
        assert_eq!(
            sentence,
            "missing element: at line 3, client 1 read 1 element, with 1. At line 5, client 2 read 0 elements, \
             without 1"
        );
        assert_eq!(operations, ["read of 1 element", "read of 0 elements"]);
    }

    #[test]
    fn a_read_of_a_set_that_has_the_later_element_alone() {
        let lines = "2 invoke read nil; 0 invoke add 1; 0 ok add 1; 0 invoke add 2; 0 ok add 2; 2 ok read #{2}";
        let (sentence, operations) = told(Model::Set, lines);
        assert_eq!(
            sentence,
            "reorder: at line 3, client 0 added 1. At line 4, client 0 began its add of 2. At line 6, client 2 read \
             1 element, with 2, without 1"
        );
        assert_eq!(operations, ["read of 1 element", "add of 1", "add of 2"]);
        let lines =
            "0 invoke add 1; 1 invoke add 2; 2 invoke read nil; 3 invoke read nil; 2 ok read #{1}; 3 ok read #{2}";
        let (sentence, _) = told(Model::Set, lines);
        assert_eq!(
            sentence,
            "contradictory reads: at line 5, client 2 read 1 element, with 1, without 2. At line 6, client 3 read 1 \
             element, with 2, without 1. Neither can be the earlier one"
        );
    }

    #[test]
    fn an_element_of_a_set_by_itself() {
        let add = "0 invoke add 1; 0 ok add 1";
        let found = |is_found: bool| format!("1 invoke contains 1; 1 ok contains [1 {is_found}]");
        let sentence = |lines: &str| told(Model::Set, lines).0;
        assert_eq!(sentence(&found(true)), "invented value: at line 2, client 1 found 1. Nothing ever added 1");
        assert_eq!(
            sentence(&format!("{}; {add}", found(true))),
            "read from the future: at line 2, client 1 found 1. At line 3, client 0 began its add of 1. Nothing \
             added 1 before that"
        );
        assert_eq!(
            sentence(&format!("{add}; {}", found(false))),
            "missing element: at line 2, client 0 added 1. At line 4, client 1 did not find 1"
        );
        let removed = "0 invoke remove 1; 0 ok remove 1";
        assert_eq!(
            sentence(&format!("{add}; {removed}; {}", found(true))),
            "stale read: at line 4, client 0 removed 1. At line 6, client 1 found 1. Nothing added 1 in between"
        );
        assert_eq!(
            sentence(&format!("{removed}; {add}; {}", found(false))),
            "missing element: at line 4, client 0 added 1. At line 6, client 1 did not find 1. Nothing removed 1 in \
             between"
        );
    }
}
