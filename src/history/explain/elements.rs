//! Sentences about a wrong element of a set or a queue.

use crate::history::engine::sets::{seen, stray_element};
use crate::history::explain::reason::Reason;
use crate::history::explain::words::Words;
use crate::history::name::Name;
use crate::history::objects::{Action, Entry, OPEN};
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
    let (found, text) = (finding(words, read, element), words.text(element));
    let added = all.iter().filter(|entry| entry.action == Action::Insert && entry.a == element);
    let reason = match added.min_by_key(|entry| entry.call) {
        Some(first) => {
            let moment = words.history.moment(first.call);
            Reason::with(format!("{found}, before {text} was first asked to be added, {moment}"), vec![*first])
        }
        None => Reason::new(format!("{found}, which was never added{}", words.failed(read, element))),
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
    let text = words.text(element);
    let lacks = match last.action {
        Action::Elements => format!("{} lacks {text}", words.seen(last)),
        _ => format!("client {} did not find {text} {}", last.process, words.history.moment(last.ret)),
    };
    let moment = words.history.moment(other.ret);
    let since = match other.action {
        Action::Insert => format!("its add was acknowledged to client {} {moment}", other.process),
        _ => format!("client {} had found it {moment}", other.process),
    };
    if other.ret < last.call {
        let is_removed = all.iter().any(|entry| removed(&entry));
        let unremoved = if is_removed { " and nothing removed it since" } else { "" };
        let more = others_missed(all, last, here);
        return Some(Reason::new(format!("{lacks}, although {since}{unremoved}{more}")).about(&[element]));
    }
    // The read may have taken effect before that, but for another element that it has.
    let adds = all.iter().filter(|entry| entry.action == Action::Insert && here.binary_search(&entry.a).is_ok());
    let is_first =
        |add: &&Entry| !all.iter().any(|of| of.action == Action::Insert && of.a == add.a && of.call < add.call);
    if let Some(later) = adds.filter(|add| add.call > other.ret).find(is_first) {
        let (has, moment) = (words.text(later.a), words.history.moment(later.call));
        let text =
            format!("{lacks} and has {has}, although {since}, before {has} was first asked to be added, {moment}");
        return Some(Reason::with(text, vec![*later]).about(&[element, later.a]));
    }
    let second = here.iter().copied().find(|name| there.binary_search(name).is_err())?;
    let has = words.text(second);
    let reason = Reason::new(format!(
        "{lacks} and has {has}, and {} has {text} and lacks {has}: neither can be the earlier one",
        words.seen(other)
    ));
    Some(reason.about(&[element, second]))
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
    let moment = words.history.moment(other.ret);
    let gone = match other.action {
        Action::Discard => format!("its removal was acknowledged to client {} {moment}", other.process),
        _ => format!("client {} had not found it {moment}", other.process),
    };
    let failed = words.failed(last, element);
    let found = finding(words, last, element);
    Some(Reason::new(format!("{found}, although {gone} and nothing added it since{failed}")))
}

fn finding(words: &Words<'_>, read: &Entry, element: Name) -> String {
    let text = words.text(element);
    match read.action {
        Action::Elements => format!("{} has {text}", words.seen(read)),
        _ => format!("client {} found {text} {}", read.process, words.history.moment(read.ret)),
    }
}

/// How many other elements the read lacks whose adds had been acknowledged.
fn others_missed(all: &[Entry], read: &Entry, here: &[Name]) -> String {
    if read.action != Action::Elements {
        return String::new();
    }
    let is_missed = |entry: &&Entry| {
        entry.action == Action::Insert && entry.ret < read.call && here.binary_search(&entry.a).is_err()
    };
    let mut missed: Vec<Name> = all.iter().filter(is_missed).map(|entry| entry.a).collect();
    missed.sort_stable();
    missed.dedup();
    if missed.len() < 2 || all.iter().any(|entry| entry.action == Action::Discard) {
        return String::new();
    }
    format!("; it lacks {} acknowledged elements in all", missed.len())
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
    let (taken, text) = (words.seen(last), words.text(last.a));
    let of = |action, element| all.iter().filter(move |entry| entry.action == action && entry.a == element);
    let Some(inserted) = of(Action::Insert, last.a).min_by_key(|entry| entry.call) else {
        return Some(Reason::new(format!("{taken}, which was never enqueued{}", words.failed(last, last.a))));
    };
    if inserted.call > last.ret {
        let moment = words.history.moment(inserted.call);
        let text = format!("{taken}, before {text} was first asked to be enqueued, {moment}");
        return Some(Reason::with(text, vec![*inserted]));
    }
    let [other] = others else { return None };
    let moment = words.history.moment(other.ret);
    if other.action == Action::Remove && other.a == last.a && of(Action::Insert, last.a).count() == 1 {
        let text = format!("{taken}, which client {} had dequeued {moment}; it was enqueued once", other.process);
        return Some(Reason::with(text, vec![*inserted]));
    }
    if other.action != Action::Insert || other.ret > inserted.call || of(Action::Insert, last.a).count() > 1 {
        return None;
    }
    let (older, since) = (words.text(other.a), words.history.moment(inserted.call));
    let (left, removal) = stays(words, all, other.a);
    let text = format!(
        "{taken}, although {older} was in the queue before it: its enqueue was acknowledged to client {} {moment}, that of {text} \
         was asked {since}, and {left}",
        other.process
    );
    Some(Reason::with(text, [*inserted].into_iter().chain(removal).collect()))
}

fn of_empty(words: &Words<'_>, all: &[Entry], others: &[&Entry], last: &Entry) -> Option<Reason> {
    if others.is_empty() || others.iter().any(|other| other.action != Action::Insert) {
        return None;
    }
    let found = format!("client {} found the queue empty {}", last.process, words.history.moment(last.ret));
    if let [other] = others {
        let (text, moment) = (words.text(other.a), words.history.moment(other.ret));
        let (left, removal) = stays(words, all, other.a);
        let text = format!(
            "{found}, although the enqueue of {text} was acknowledged to client {} {moment}, and {left}",
            other.process
        );
        return Some(Reason::with(text, removal.into_iter().collect()));
    }
    let open = all.iter().filter(|entry| entry.action == Action::Take && entry.call < last.ret).count();
    if open > 0 {
        let (count, known) =
            (others.len(), if open == 1 { "1 dequeue".to_owned() } else { format!("{open} dequeues") });
        let text = format!(
            "{found}, although {count} elements that nothing is known to have taken out before were in it, and {known} without an \
             answer can have taken one each"
        );
        return (count > open).then(|| Reason::new(text));
    }
    let mut elements: Vec<_> = others.iter().take(ELEMENTS_SHOWN).map(|other| words.text(other.a)).collect();
    if others.len() > ELEMENTS_SHOWN {
        elements.push(format!("and {} more", others.len() - ELEMENTS_SHOWN).into());
    }
    let removals = others.iter().take(ELEMENTS_SHOWN).filter_map(|other| stays(words, all, other.a).1).collect();
    let text = format!("{found}, although at every moment one of these was in it: {}", elements.join(", "));
    Some(Reason::with(text, removals))
}

/// Says what happened to an element of a queue, with the operation that removed it.
fn stays(words: &Words<'_>, all: &[Entry], element: Name) -> (String, Option<Entry>) {
    let text = words.text(element);
    let removal = all.iter().find(|entry| entry.action == Action::Remove && entry.a == element && entry.ret != OPEN);
    match removal {
        Some(removal) => {
            let moment = words.history.moment(removal.call);
            (format!("{text} was dequeued only by a call {moment}"), Some(*removal))
        }
        None => (format!("{text} was never dequeued"), None),
    }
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
                "read of 2 elements by client 1 at line 4 has 9, which was never added".into(),
                vec!["read of 2 elements".into()]
            )
        );
        assert_eq!(
            told(Model::Set, &format!("1 invoke read nil; 1 ok read #{{1}}; {add}")),
            (
                "read of 1 element by client 1 at line 2 has 1, before 1 was first asked to be added, at line 3".into(),
                vec!["read of 1 element".into(), "add of 1".into()]
            )
        );
        let failed = "2 invoke add 9; 2 fail add 9";
        let (sentence, _) = told(Model::Set, &format!("{failed}; {add}; 1 invoke read nil; 1 ok read #{{1 9}}"));
        assert_eq!(
            sentence,
            "read of 2 elements by client 1 at line 6 has 9, which was never added; a failed operation never happened: add of 9 by \
             client 2, asked at line 1; record a timeout as :info or open"
        );
    }

    #[test]
    fn an_element_of_a_set_that_was_lost() {
        let both = "0 invoke add 1; 0 ok add 1; 0 invoke add 2; 0 ok add 2";
        let (sentence, operations) = told(Model::Set, &format!("{both}; 1 invoke read nil; 1 ok read #{{2}}"));
        assert_eq!(
            sentence,
            "read of 1 element by client 1 at line 6 lacks 1, although its add was acknowledged to client 0 at line 2"
        );
        assert_eq!(operations, ["add of 1", "read of 1 element"]);
        let (sentence, _) = told(Model::Set, &format!("{both}; 1 invoke read nil; 1 ok read #{{}}"));
        assert!(sentence.ends_with("at line 2; it lacks 2 acknowledged elements in all"), "{sentence}");
        // It may have been added never, but was seen.
        let seen = "0 invoke add 1; 1 invoke read nil; 1 ok read #{1}; 2 invoke read nil; 2 ok read #{}";
        let (sentence, operations) = told(Model::Set, seen);
        assert_eq!(
            sentence,
            "read of 0 elements by client 2 at line 5 lacks 1, although client 1 had found it at line 3"
        );
        assert_eq!(operations, ["read of 1 element", "read of 0 elements"]);
    }

    #[test]
    fn a_read_of_a_set_that_has_the_later_element_alone() {
        let lines = "2 invoke read nil; 0 invoke add 1; 0 ok add 1; 0 invoke add 2; 0 ok add 2; 2 ok read #{2}";
        let (sentence, operations) = told(Model::Set, lines);
        assert_eq!(
            sentence,
            "read of 1 element by client 2 at line 6 lacks 1 and has 2, although its add was acknowledged to client 0 at line 3, \
             before 2 was first asked to be added, at line 4"
        );
        assert_eq!(operations, ["read of 1 element", "add of 1", "add of 2"]);
        let lines =
            "0 invoke add 1; 1 invoke add 2; 2 invoke read nil; 3 invoke read nil; 2 ok read #{1}; 3 ok read #{2}";
        let (sentence, _) = told(Model::Set, lines);
        assert_eq!(
            sentence,
            "read of 1 element by client 3 at line 6 lacks 1 and has 2, and read of 1 element by client 2 at line 5 has 1 and lacks 2: \
             neither can be the earlier one"
        );
    }

    #[test]
    fn an_element_of_a_set_by_itself() {
        let add = "0 invoke add 1; 0 ok add 1";
        let found = |is_found: bool| format!("1 invoke contains 1; 1 ok contains [1 {is_found}]");
        let sentence = |lines: &str| told(Model::Set, lines).0;
        assert_eq!(sentence(&found(true)), "client 1 found 1 at line 2, which was never added");
        assert_eq!(
            sentence(&format!("{}; {add}", found(true))),
            "client 1 found 1 at line 2, before 1 was first asked to be added, at line 3"
        );
        assert_eq!(
            sentence(&format!("{add}; {}", found(false))),
            "client 1 did not find 1 at line 4, although its add was acknowledged to client 0 at line 2"
        );
        let removed = "0 invoke remove 1; 0 ok remove 1";
        assert_eq!(
            sentence(&format!("{add}; {removed}; {}", found(true))),
            "client 1 found 1 at line 6, although its removal was acknowledged to client 0 at line 4 and nothing added it since"
        );
        assert_eq!(
            sentence(&format!("{removed}; {add}; {}", found(false))),
            "client 1 did not find 1 at line 6, although its add was acknowledged to client 0 at line 4 and nothing removed it since"
        );
    }

    #[test]
    fn an_element_of_a_queue() {
        let sentence = |lines: &str| told(Model::Queue, lines);
        let (one, two) = ("0 invoke enqueue 1; 0 ok enqueue 1", "0 invoke enqueue 2; 0 ok enqueue 2");
        let take = |value: &str| format!("1 invoke dequeue nil; 1 ok dequeue {value}");
        assert_eq!(
            sentence(&format!("{one}; {}", take("9"))),
            ("dequeue of 9 by client 1 at line 4, which was never enqueued".into(), vec!["dequeue of 9".into()])
        );
        assert_eq!(
            sentence(&format!("{}; {one}", take("1"))),
            (
                "dequeue of 1 by client 1 at line 2, before 1 was first asked to be enqueued, at line 3".into(),
                vec!["dequeue of 1".into(), "enqueue of 1".into()]
            )
        );
        assert_eq!(
            sentence(&format!("{one}; {}; {}", take("1"), take("1"))),
            (
                "dequeue of 1 by client 1 at line 6, which client 1 had dequeued at line 4; it was enqueued once"
                    .into(),
                vec!["enqueue of 1".into(), "dequeue of 1".into(), "dequeue of 1".into()]
            )
        );
        let (lost, operations) = sentence(&format!("{one}; {two}; {}", take("2")));
        assert_eq!(
            lost,
            "dequeue of 2 by client 1 at line 6, although 1 was in the queue before it: its enqueue was acknowledged to client 0 at \
             line 2, that of 2 was asked at line 3, and 1 was never dequeued"
        );
        assert_eq!(operations, ["enqueue of 1", "enqueue of 2", "dequeue of 2"]);
        let (late, _) = sentence(&format!("{one}; {two}; {}; {}", take("2"), take("1")));
        assert!(late.ends_with("and 1 was dequeued only by a call at line 7"), "{late}");
        let (empty, operations) = sentence(&format!("{one}; {}; {}", take("nil"), take("1")));
        assert_eq!(
            empty,
            "client 1 found the queue empty at line 4, although the enqueue of 1 was acknowledged to client 0 at line 2, and 1 was \
             dequeued only by a call at line 5"
        );
        assert_eq!(operations, ["enqueue of 1", "dequeue that found nothing", "dequeue of 1"]);
    }
}
