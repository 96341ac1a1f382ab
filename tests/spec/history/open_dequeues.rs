//! Queues with dequeues that never returned, beside dequeues that found nothing: the monitor against all orders.

use kraftbed::internal::history::{
    Action, Budget, Clock, Engine, Entry, Model, NIL, OPEN, ObjectHistory, Queues, Verdict, conflict_of, decide,
    decide_queues, parts,
};
use kraftbed::prng::Prng;

use super::brute;
use super::random::{self, Shape};

/// Each open dequeue may have taken any element, or none.
#[test]
fn open_dequeues_are_decided_as_all_orders_decide_them() {
    let (mut prng, mut counts, mut cores) = (Prng::new(22, 0), [0, 0], 0);
    for round in 0..20_000 {
        let (open, bent) = (10 + 15 * (round % 4), 6 * (round % 3));
        let shape =
            Shape { model: Model::Queue, operations: 10, processes: 5, values: 30, is_unique: true, open, bent };
        let mut history = random::draw(&mut prng, shape);
        if round % 2 == 0 {
            // One dequeue finds the queue empty although it was not.
            let full = history.entries.iter_mut().filter(|entry| entry.action == Action::Remove);
            full.take(1).for_each(|entry| (entry.action, entry.a) = (Action::Empty, NIL));
        }
        let has = |action| history.entries.iter().any(|entry| entry.action == action);
        if !has(Action::Take) || !has(Action::Empty) {
            continue;
        }
        let expected = brute::is_linearizable(&history);
        let found = decide_queues(&history.entries).map(|found| found == Queues::Legal);
        assert!(found.is_none_or(|found| found == expected), "round {round}: {expected}: {:#?}", history.entries);
        counts[usize::from(expected)] += usize::from(found.is_some());
        let decided = decide(&history, &parts(&history)[0], &Budget::BOUNDLESS);
        if let (Engine::Queue, Verdict::NotLinearizable(refutation)) = (decided.engine, decided.verdict) {
            let core = conflict_of(&history, &refutation, &Budget::BOUNDLESS);
            let alone = ObjectHistory { entries: core.entries, ..history.clone() };
            assert!(core.is_minimal && !brute::is_linearizable(&alone), "round {round}: {:#?}", alone.entries);
            cores += 1;
        }
    }
    assert!(counts[0] > 500 && counts[1] > 500 && cores > 500, "{counts:?}, {cores} cores");
}

/// What grows with the number of open dequeues must not be the number of orders.
#[test]
fn a_queue_with_hundreds_of_open_dequeues_needs_no_search() {
    let mut history = ObjectHistory::new(Model::Queue, Clock::Lines);
    let mut at = 0;
    let mut push = |action, a, is_open: bool| {
        let (call, ret) = (at, if is_open { OPEN } else { at + 1 });
        at += 2;
        history.entries.push(Entry { action, a, b: NIL, key: NIL, process: call, call, ret });
    };
    for element in 1..=300 {
        push(Action::Insert, 2 * element, false);
        push(Action::Take, NIL, true);
        push(Action::Empty, NIL, false);
        push(Action::Insert, 2 * element + 1, false);
        push(Action::Remove, 2 * element + 1, false);
    }
    let engine = |history: &ObjectHistory| {
        let decided = decide(history, &parts(history)[0], &Budget { steps_max: 0, ..Budget::BOUNDLESS });
        (decided.engine, decided.verdict == Verdict::Linearizable)
    };
    assert_eq!(engine(&history), (Engine::Queue, true));
    // One element more than there are dequeues.
    history.entries.remove(1);
    assert_eq!(engine(&history), (Engine::Queue, false));
}
