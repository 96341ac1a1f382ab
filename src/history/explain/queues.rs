//! The reasons why the answers about a queue conflict.

use std::collections::BTreeMap;

use crate::history::explain::claim::Claim;
use crate::history::explain::explanation::Case;
use crate::history::explain::reason::{Anomaly, Reason};
use crate::history::name::Name;
use crate::history::objects::{Action, Entry, OPEN};
use crate::sort::Sort;

/// The operations on one element.
#[derive(Default)]
struct Element {
    enqueues: Vec<Entry>,
    dequeues: Vec<Entry>,
}

struct Queue<'c> {
    case: &'c Case<'c>,
    elements: BTreeMap<Name, Element>,
}

pub(super) fn reason<'c>(case: &'c Case<'c>) -> Option<Reason> {
    let mut elements: BTreeMap<Name, Element> = BTreeMap::new();
    case.of(Action::Insert).for_each(|entry| elements.entry(entry.a).or_default().enqueues.push(*entry));
    case.of(Action::Remove).for_each(|entry| elements.entry(entry.a).or_default().dequeues.push(*entry));
    let queue = Queue { case, elements };
    let of_wrong = queue.of_element().or_else(|| queue.of_passed_over(&case.wrong));
    of_wrong.or_else(|| queue.of_never_empty(&case.wrong)).or_else(|| queue.of_late_dequeue())
}

impl Queue<'_> {
    /// The dequeued element was not enqueued by then, or was dequeued before.
    fn of_element(&self) -> Option<Reason> {
        let wrong = Some(self.case.wrong).filter(|wrong| wrong.action == Action::Remove)?;
        let Element { enqueues, dequeues } = &self.elements[&wrong.a];
        self.case.of_unwritten(Claim::Returned(wrong), wrong.a, enqueues).or_else(|| {
            let (&[enqueue], earlier) = (&enqueues[..], dequeues.iter().find(|it| it.ret < wrong.ret)?) else {
                return None;
            };
            let claims = [Claim::Called(enqueue), Claim::Returned(*earlier), Claim::Returned(wrong)];
            Some(Reason::new(Anomaly::Duplicate, claims).and([Claim::EnqueuedOnce { element: wrong.a }]))
        })
    }

    /// A dequeue returned a later element, or none, although an earlier one was still in the queue.
    fn of_passed_over(&self, answer: &Entry) -> Option<Reason> {
        let case = self.case;
        let after = match (answer.action, self.elements.get(&answer.a).map(|element| &element.enqueues[..])) {
            (Action::Empty, _) => *answer,
            (Action::Remove, Some(&[enqueue])) => enqueue,
            _ => return None,
        };
        let is_left = |enqueue: &&Entry| self.elements[&enqueue.a].dequeues.iter().all(|it| case.precedes(answer, it));
        let earlier = case.of(Action::Insert).filter(|enqueue| case.precedes(enqueue, &after));
        let left = Vec::from_iter(earlier.filter(is_left));
        let open = case.of(Action::Take).filter(|take| !case.precedes(answer, take)).count();
        let claims = [Claim::Returned(*answer)].into_iter().chain((after != *answer).then_some(Claim::Called(after)));
        let is_certain = |enqueue: &&Entry| {
            let Element { enqueues, dequeues } = &self.elements[&enqueue.a];
            open == 0 || enqueues.len() == 1 && !dequeues.is_empty()
        };
        let Some(enqueue) = left.iter().copied().find(is_certain) else {
            let lost = left.iter().filter(|enqueue| self.elements[&enqueue.a].dequeues.is_empty());
            let lost = BTreeMap::from_iter(lost.map(|enqueue| (enqueue.a, **enqueue)));
            let count = Claim::TooFewDequeues { after, answer: *answer, elements: lost.len(), open };
            return (lost.len() > open).then(|| Reason::new(Anomaly::MissingElement, claims).and([count]));
        };
        let (anomaly, fate) = match self.elements[&enqueue.a].dequeues.first() {
            Some(dequeue) if answer.action == Action::Remove => (Anomaly::Reorder, Claim::Called(*dequeue)),
            Some(dequeue) => (Anomaly::MissingElement, Claim::Called(*dequeue)),
            None => (Anomaly::MissingElement, Claim::NeverDequeued { element: enqueue.a }),
        };
        Some(Reason::new(anomaly, claims).and([Claim::Returned(*enqueue), fate]))
    }

    /// An earlier answer passed over the element. A dequeue without an answer might have taken it, until this one
    /// returned it.
    fn of_late_dequeue(&self) -> Option<Reason> {
        let wrong = self.case.wrong;
        let is_fate = |claim: &Claim| matches!(claim, Claim::Called(dequeue) if *dequeue == wrong);
        let mut reasons = self.case.others.iter().take(OTHERS_MAX).filter_map(|answer| self.of_passed_over(answer));
        Some(reasons.find(|reason| reason.claims.iter().any(is_fate))?.and([Claim::Returned(wrong)]))
    }

    /// A dequeue returned nothing, although the stays of several elements cover its whole call.
    fn of_never_empty(&self, dequeue: &Entry) -> Option<Reason> {
        let has_takes = self.case.of(Action::Take).any(|take| take.call < dequeue.ret);
        let stay = |element: &Element| match (&element.enqueues[..], element.dequeues.first()) {
            (&[enqueue], Some(dequeue)) => Some((enqueue, dequeue.call)),
            (&[enqueue], None) if !has_takes => Some((enqueue, OPEN)),
            _ => None,
        };
        let mut stays =
            Vec::from_iter(self.elements.values().filter_map(stay).filter(|_| dequeue.action == Action::Empty));
        stays.sort_stable_by_key(|(enqueue, _)| enqueue.ret);
        let (mut covered_until, mut enqueues) = (dequeue.call, Vec::new());
        while covered_until < dequeue.ret {
            let begun = &stays[..stays.partition_point(|(enqueue, _)| enqueue.ret < covered_until)];
            let &(enqueue, end) = begun.iter().max_by_key(|(_, end)| end).filter(|(_, end)| *end > covered_until)?;
            enqueues.push(enqueue);
            covered_until = end;
        }
        // The calls of their dequeues end the stays.
        let context =
            enqueues.iter().filter_map(|enqueue| self.elements[&enqueue.a].dequeues.first().copied()).collect();
        let claims = [Claim::Returned(*dequeue), Claim::NeverEmpty { dequeue: *dequeue, enqueues }];
        Some(Reason { context, ..Reason::new(Anomaly::MissingElement, claims) })
    }
}

/// So many operations of a conflict are tried for a reason.
const OTHERS_MAX: usize = 12;

#[cfg(test)]
mod tests {
    use crate::history::Model;
    use crate::history::explain::explanation::tests::told;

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
