//! Sentences about a wrong element of a set or a queue.

use crate::history::engine::sets::{seen, stray_element};
use crate::history::explain::reason::{self, Fact, Reason};
use crate::history::explain::words::Words;
use crate::history::name::Name;
use crate::history::objects::{Action, Entry, OPEN};
use crate::plain::counted;
use crate::sort::Sort;

/// Why no set can have answered this.
pub(super) fn of_set(words: &Words<'_>, all: &[Entry], required: &[&Entry]) -> Option<Reason> {
    let last = **required.iter().max_by_key(|entry| entry.ret)?;
    let mut others: Vec<&Entry> = required.iter().copied().filter(|entry| **entry != last).collect();
    others.sort_stable_by_key(|entry| std::cmp::Reverse(entry.ret));
    if others.is_empty() {
        return of_stray(words, all, &last);
    }
    // One of them says it all; others may only say that it had not been so before.
    let reason = |other: &&Entry| of_lost(words, all, other, &last).or_else(|| of_returned(words, all, other, &last));
    others.iter().take(OTHERS_MAX).find_map(reason)
}

/// An element was seen that was not there yet, or never.
fn of_stray(words: &Words<'_>, all: &[Entry], read: &Entry) -> Option<Reason> {
    let element = stray_element(all, seen(read, &words.history.lists), read)?;
    let found = returned(words, read, &[element]);
    let added = all.iter().filter(|entry| entry.action == Action::Insert && entry.a == element);
    let reason = match added.min_by_key(|entry| entry.call) {
        Some(first) => words.of_early(first, found, element, "added"),
        None => words.of_unwritten(read, found, element, "added"),
    };
    Some(reason.about(&[element]))
}

/// An element was missed that had been there.
fn of_lost(words: &Words<'_>, all: &[Entry], other: &Entry, last: &Entry) -> Option<Reason> {
    let lists = &words.history.lists;
    let (there, here) = (seen(other, lists), seen(last, lists));
    let is_missed = |name: &Name| match last.action {
        Action::Elements => here.binary_search(name).is_err(),
        Action::Lacks => *name == last.a,
        _ => false,
    };
    let element = there.iter().copied().find(is_missed)?;
    let removed = |entry: &&Entry| entry.action == Action::Discard && entry.a == element;
    if all.iter().filter(removed).any(|entry| entry.ret > other.call && entry.call < last.ret) {
        return None;
    }
    let both = |anomaly, elements: &[Name]| {
        Reason::new(anomaly, vec![returned(words, other, elements), returned(words, last, elements)]).about(elements)
    };
    if other.ret < last.call {
        let is_removed = all.iter().any(|entry| removed(&entry));
        let unremoved = is_removed.then(|| format!("nothing removed {} in between", words.text(element)));
        let remarks = unremoved.into_iter().chain(others_missed(all, last, here));
        return Some(remarks.fold(both(reason::MISSING_ELEMENT, &[element]), Reason::remark));
    }
    // The read may have taken effect before that, but for another element that it has.
    let adds = all.iter().filter(|entry| entry.action == Action::Insert && here.binary_search(&entry.a).is_ok());
    let is_first =
        |add: &&Entry| !all.iter().any(|of| of.action == Action::Insert && of.a == add.a && of.call < add.call);
    if let Some(later) = adds.filter(|add| add.call > other.ret).find(is_first) {
        return Some(both(reason::REORDER, &[element, later.a]).fact(words.called(later)).naming([*later]));
    }
    let second = here.iter().copied().find(|name| there.binary_search(name).is_err())?;
    Some(both(reason::CONTRADICTORY_READS, &[element, second]).remark("neither can be the earlier one"))
}

/// An element was seen after it had been missed, or removed.
fn of_returned(words: &Words<'_>, all: &[Entry], other: &Entry, last: &Entry) -> Option<Reason> {
    let element = last.a;
    let is_gone = matches!(other.action, Action::Discard | Action::Lacks) && other.a == element;
    let is_added = |entry: &Entry| {
        entry.action == Action::Insert && entry.a == element && entry.ret > other.call && entry.call < last.ret
    };
    if last.action != Action::Contains || !is_gone || all.iter().any(is_added) {
        return None;
    }
    let reason = Reason::new(reason::STALE_READ, vec![words.returned(other), words.returned(last)]);
    Some(
        reason.remark(format!("nothing added {} in between", words.text(element))).despite(words.failed(last, element)),
    )
}

/// The return of an operation on a set. For a read of the whole set, it says which of these elements were there.
fn returned(words: &Words<'_>, entry: &Entry, elements: &[Name]) -> Fact {
    let mut fact = words.returned(entry);
    for element in elements.iter().filter(|_| entry.action == Action::Elements) {
        let is_there = seen(entry, &words.history.lists).binary_search(element).is_ok();
        fact.text += &format!(", {} {}", if is_there { "with" } else { "without" }, words.text(*element));
    }
    fact
}

/// How many other elements the read lacks whose adds had been acknowledged.
fn others_missed(all: &[Entry], read: &Entry, here: &[Name]) -> Option<String> {
    if read.action != Action::Elements {
        return None;
    }
    let is_missed = |entry: &&Entry| {
        entry.action == Action::Insert && entry.ret < read.call && here.binary_search(&entry.a).is_err()
    };
    let mut missed: Vec<Name> = all.iter().filter(is_missed).map(|entry| entry.a).collect();
    missed.sort_stable();
    missed.dedup();
    if missed.len() < 2 || all.iter().any(|entry| entry.action == Action::Discard) {
        return None;
    }
    Some(format!("this read lacks {} acknowledged elements in all", missed.len()))
}

/// Why no queue can have answered this.
pub(super) fn of_queue(words: &Words<'_>, all: &[Entry], required: &[&Entry]) -> Option<Reason> {
    let last = **required.iter().max_by_key(|entry| entry.ret)?;
    let others: Vec<&Entry> = required.iter().copied().filter(|entry| **entry != last).collect();
    match last.action {
        Action::Remove => of_removal(words, all, &others, &last),
        Action::Empty => of_empty(words, all, &others, &last),
        _ => None,
    }
}

fn of_removal(words: &Words<'_>, all: &[Entry], others: &[&Entry], last: &Entry) -> Option<Reason> {
    let taken = words.returned(last);
    let of = |action, element| all.iter().filter(move |entry| entry.action == action && entry.a == element);
    let Some(inserted) = of(Action::Insert, last.a).min_by_key(|entry| entry.call) else {
        return Some(words.of_unwritten(last, taken, last.a, "enqueued"));
    };
    if inserted.call > last.ret {
        return Some(words.of_early(inserted, taken, last.a, "enqueued"));
    }
    let [other] = others else { return None };
    let facts = vec![words.returned(other), words.called(inserted), taken];
    if other.action == Action::Remove && other.a == last.a && of(Action::Insert, last.a).count() == 1 {
        let remark = format!("nothing else enqueued {}", words.text(last.a));
        return Some(Reason::new(reason::DUPLICATE, facts).remark(remark).naming([*inserted]));
    }
    if other.action != Action::Insert || other.ret > inserted.call || of(Action::Insert, last.a).count() > 1 {
        return None;
    }
    let anomaly = if removal(all, other.a).is_some() { reason::REORDER } else { reason::MISSING_ELEMENT };
    Some(with_removal(Reason::new(anomaly, facts).naming([*inserted]), words, all, other.a))
}

fn of_empty(words: &Words<'_>, all: &[Entry], others: &[&Entry], last: &Entry) -> Option<Reason> {
    if others.is_empty() || others.iter().any(|other| other.action != Action::Insert) {
        return None;
    }
    let empty = Reason::new(reason::MISSING_ELEMENT, vec![words.returned(last)]);
    if let [other] = others {
        return Some(with_removal(empty.fact(words.returned(other)), words, all, other.a));
    }
    let open = all.iter().filter(|entry| entry.action == Action::Take && entry.call < last.ret).count();
    if open > 0 {
        let left = format!("the answered dequeues had left {} elements in it", others.len());
        let taken = format!("{} without an answer cannot have taken them all", counted(open, "dequeue"));
        return (others.len() > open).then(|| empty.remark(left).remark(taken));
    }
    let mut elements: Vec<_> = others.iter().take(ELEMENTS_SHOWN).map(|other| words.text(other.a)).collect();
    if others.len() > ELEMENTS_SHOWN {
        elements.push(format!("and {} more", others.len() - ELEMENTS_SHOWN).into());
    }
    let removals = others.iter().take(ELEMENTS_SHOWN).filter_map(|other| removal(all, other.a));
    Some(empty.remark(format!("during that call, it always held one of {}", elements.join(", "))).naming(removals))
}

/// Adds when an element of a queue was dequeued, or that it never was.
fn with_removal(reason: Reason, words: &Words<'_>, all: &[Entry], element: Name) -> Reason {
    match removal(all, element) {
        Some(removal) => reason.fact(words.called(&removal)).naming([removal]),
        None => reason.remark(format!("no dequeue returned {}", words.text(element))),
    }
}

fn removal(all: &[Entry], element: Name) -> Option<Entry> {
    all.iter().find(|entry| entry.action == Action::Remove && entry.a == element && entry.ret != OPEN).copied()
}

/// So many operations of a conflict are tried for a reason.
const OTHERS_MAX: usize = 12;

/// Elements of a queue that are told one by one.
const ELEMENTS_SHOWN: usize = 6;

#[cfg(test)]
pub(super) mod tests {
    use crate::history::Model;
    use crate::history::engine::Budget;
    use crate::history::engine::conflict::Conflict;
    use crate::history::engine::decide::{Part, Verdict, conflict_of, decide, parts};
    use crate::history::explain::explanation::explain;
    use crate::history::explain::words::deed;
    use crate::history::format::{Hints, import};
    use crate::history::objects::ObjectHistory;

    /// The explanation of the first part that is not linearizable, and the operations that show it.
    pub fn told(model: Model, lines: &str) -> (String, Vec<String>) {
        let (history, part, conflict) = refuted(model, lines);
        let told = explain(&history, &part.entries, &conflict);
        (told.sentence, told.operations.iter().map(|entry| deed(&history, entry)).collect())
    }

    /// The first part that is not linearizable, with its conflict. A line is `process type f value`.
    pub fn refuted(model: Model, lines: &str) -> (ObjectHistory, Part, Conflict) {
        let map = |line: &str| {
            let [process, kind, f, value] = line.trim().splitn(4, ' ').collect::<Vec<_>>()[..] else {
                panic!("{line}")
            };
            format!("{{:process {process}, :type :{kind}, :f :{f}, :value {value}}}\n")
        };
        let text: String = lines.split(';').map(map).collect();
        let hints = Hints { model: Some(model), ..Hints::default() };
        let history = import(text.as_bytes(), &hints).expect("a history").subject.objects.expect("objects");
        for part in parts(&history) {
            if let Verdict::NotLinearizable(refutation) = decide(&history, &part, &Budget::BOUNDLESS).verdict {
                let conflict = conflict_of(&history, &refutation, &Budget::BOUNDLESS);
                return (*history, part, conflict);
            }
        }
        panic!("it is linearizable")
    }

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
             1 element, without 1, with 2"
        );
        assert_eq!(operations, ["read of 1 element", "add of 1", "add of 2"]);
        let lines =
            "0 invoke add 1; 1 invoke add 2; 2 invoke read nil; 3 invoke read nil; 2 ok read #{1}; 3 ok read #{2}";
        let (sentence, _) = told(Model::Set, lines);
        assert_eq!(
            sentence,
            "contradictory reads: at line 5, client 2 read 1 element, with 1, without 2. At line 6, client 3 read 1 \
             element, without 1, with 2. Neither can be the earlier one"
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

    #[test]
    fn an_element_of_a_queue() {
        let sentence = |lines: &str| told(Model::Queue, lines);
        let (one, two) = ("0 invoke enqueue 1; 0 ok enqueue 1", "0 invoke enqueue 2; 0 ok enqueue 2");
        let take = |value: &str| format!("1 invoke dequeue nil; 1 ok dequeue {value}");
        assert_eq!(
            sentence(&format!("{one}; {}", take("9"))),
            (
                "invented value: at line 4, client 1 dequeued 9. Nothing ever enqueued 9".into(),
                vec!["dequeue of 9".into()]
            )
        );
        assert_eq!(
            sentence(&format!("{}; {one}", take("1"))),
            (
                "read from the future: at line 2, client 1 dequeued 1. At line 3, client 0 began its enqueue of 1. \
             Nothing enqueued 1 before that"
                    .into(),
                vec!["dequeue of 1".into(), "enqueue of 1".into()]
            )
        );
        assert_eq!(
            sentence(&format!("{one}; {}; {}", take("1"), take("1"))),
            (
                "duplicate: at line 1, client 0 began its enqueue of 1. At line 4, client 1 dequeued 1. At line 6, \
             client 1 dequeued 1. Nothing else enqueued 1"
                    .into(),
                vec!["enqueue of 1".into(), "dequeue of 1".into(), "dequeue of 1".into()]
            )
        );
        let (lost, operations) = sentence(&format!("{one}; {two}; {}", take("2")));
        assert_eq!(
            lost,
            "missing element: at line 2, client 0 enqueued 1. At line 3, client 0 began its enqueue of 2. At line \
             6, client 1 dequeued 2. No dequeue returned 1"
        );
        assert_eq!(operations, ["enqueue of 1", "enqueue of 2", "dequeue of 2"]);
        let (late, _) = sentence(&format!("{one}; {two}; {}; {}", take("2"), take("1")));
        assert!(late.ends_with("At line 7, client 1 began its dequeue of 1"), "{late}");
        let (empty, operations) = sentence(&format!("{one}; {}; {}", take("nil"), take("1")));
        assert_eq!(
            empty,
            "missing element: at line 2, client 0 enqueued 1. At line 4, client 1 found the queue empty. At line 5, \
             client 1 began its dequeue of 1"
        );
        assert_eq!(operations, ["enqueue of 1", "dequeue that found nothing", "dequeue of 1"]);
    }
}
