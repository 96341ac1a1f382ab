//! The shortcuts for long histories: against the definition on short ones, and within a budget on long ones.

#[path = "../../bench/histories/timeouts.rs"]
mod timeouts;

use std::sync::atomic::{AtomicU32, Ordering};

use kraftbed::internal::history::{
    Action, Budget, Entry, Model, OPEN, ObjectHistory, Start, Verdict, by_search, by_shortcuts, conflict_of, decide,
    parts,
};
use kraftbed::prng::Prng;

use super::random::{self, Shape};
use super::{breadth, brute};
use timeouts::{Anomaly, Case, WORKLOADS, Workload};

#[test]
fn shortcuts_agree_with_all_orders() {
    for (number, shape) in (0..).zip(shapes(10, 5, &[0, 15, 50])) {
        let (mut prng, mut counts) = (Prng::new(30, number), [0, 0]);
        for round in 0..HISTORIES {
            let history = drawn(&mut prng, shape);
            for part in parts(&history) {
                let Some(verdict) = by_shortcuts(&history, &part.entries, &Budget::BOUNDLESS) else { continue };
                let expected = brute::is_linearizable(&with_entries(&history, &part.entries));
                assert_eq!(
                    verdict == Verdict::Linearizable,
                    expected,
                    "round {round} of {shape:?}: {:#?}",
                    part.entries
                );
                counts[usize::from(expected)] += 1;
            }
        }
        assert!(counts.iter().all(|&count| count > HISTORIES / 200), "{shape:?} needs both verdicts: {counts:?}");
    }
}

#[test]
fn shortcuts_agree_with_a_search_in_breadth_on_longer_histories() {
    let mut counts = [0, 0];
    for (number, shape) in (0..).zip(shapes(60, 5, &[0, 8])) {
        let mut prng = Prng::new(31, number);
        for round in 0..HISTORIES / 10 {
            let history = drawn(&mut prng, Shape { bent: 3, ..shape });
            for part in parts(&history) {
                let Some(verdict) = by_shortcuts(&history, &part.entries, &Budget::BOUNDLESS) else { continue };
                let expected = breadth::decide(&history, &part.entries).is_ok();
                assert_eq!(
                    verdict == Verdict::Linearizable,
                    expected,
                    "round {round} of {shape:?}: {:#?}",
                    part.entries
                );
                counts[usize::from(expected)] += 1;
            }
        }
    }
    assert!(counts.iter().all(|&count| count > HISTORIES / 4), "both verdicts are to be common: {counts:?}");
}

/// An excerpt leaves out optional changes. If it left out one that matters, a conflict would accuse correct answers.
#[test]
fn the_answers_of_a_conflict_have_no_order_whatever_the_other_operations_did() {
    let mut conflicts = 0;
    for (number, shape) in (0..).zip(shapes(20, 4, &[0, 25])) {
        let mut prng = Prng::new(32, number);
        for _ in 0..HISTORIES / 10 {
            let history = drawn(&mut prng, shape);
            for part in parts(&history) {
                let verdict = by_shortcuts(&history, &part.entries, &Budget::BOUNDLESS);
                let Some(Verdict::NotLinearizable(refutation)) = verdict else { continue };
                let conflict = conflict_of(&history, &refutation, &Budget::BOUNDLESS);
                let answers = Vec::from_iter(conflict.required().copied());
                let begin = if conflict.start == Start::Unknown { answers[0].call } else { 0 };
                let relaxed = |entry: &Entry| if answers.contains(entry) { Some(*entry) } else { entry.relaxed() };
                let all = Vec::from_iter(part.entries.iter().filter(|entry| entry.ret > begin).filter_map(relaxed));
                // Within so few steps, the search takes no shortcut.
                let searched =
                    by_search(&history, &all, conflict.start, &Budget { steps_max: 20_000, ..Budget::BOUNDLESS });
                assert_ne!(searched.verdict, Verdict::Linearizable, "{conflict:#?} of {:#?}", part.entries);
                conflicts += u64::from(matches!(searched.verdict, Verdict::NotLinearizable(_)));
            }
        }
    }
    assert!(conflicts > HISTORIES / 4, "{conflicts} conflicts");
}

#[test]
fn timeouts_cost_steps_and_memory_in_proportion_to_the_operations() {
    let operations = 5_000;
    let budget = Budget { steps_max: 400 * operations, bytes_max: 4_000 * operations, ..Budget::BOUNDLESS };
    for &(workload, anomalies) in WORKLOADS {
        for anomaly in [None].into_iter().chain(anomalies.iter().copied().map(Some)) {
            for (clients, open_percent) in [(5, 5), (50, 2), (50, 30)] {
                let case = Case { workload, anomaly, operations, clients, open_percent };
                let history = timeouts::history(case, 1);
                match decide(&history, &parts(&history)[0], &budget).verdict {
                    Verdict::Linearizable => assert_eq!(anomaly, None, "{case:?}"),
                    Verdict::NotLinearizable(refutation) => {
                        assert_ne!(anomaly, None, "{case:?}");
                        let answers = refutation.conflict.iter().filter(|entry| entry.ret != OPEN).count();
                        let is_counted = matches!(workload, Workload::Queue | Workload::Lock);
                        assert!(is_counted || answers < 200, "{case:?} is refuted by {answers} answers");
                    }
                    Verdict::Undecided(why) => panic!("{case:?}: {why:?}"),
                }
            }
        }
    }
}

/// With a clock in milliseconds, many clients return and call again at one instant.
#[test]
fn a_coarse_clock_does_not_make_the_search_explode() {
    let budget = Budget { steps_max: 2_000_000, ..Budget::BOUNDLESS };
    for workload in [Workload::Register(5), Workload::Cas(5), Workload::Text, Workload::Lock] {
        let case = Case { workload, anomaly: None, operations: 5_000, clients: 50, open_percent: 5 };
        let history = in_milliseconds(timeouts::history(case, 1));
        assert_eq!(decide(&history, &parts(&history)[0], &budget).verdict, Verdict::Linearizable, "{case:?}");
    }
}

#[test]
fn a_conflict_of_a_lock_needs_no_trial_for_each_of_thousands_of_answers() {
    let anomaly = Some(Anomaly::TwoHolders);
    let case = Case { workload: Workload::Lock, anomaly, operations: 20_000, clients: 5, open_percent: 5 };
    let history = timeouts::history(case, 1);
    let verdict = decide(&history, &parts(&history)[0], &Budget::BOUNDLESS).verdict;
    let Verdict::NotLinearizable(refutation) = verdict else { panic!("{verdict:?}") };
    let trials = AtomicU32::new(0);
    let is_over = || trials.fetch_add(1, Ordering::Relaxed) > 100;
    let conflict = conflict_of(&history, &refutation, &Budget { is_over: &is_over, ..Budget::BOUNDLESS });
    assert!(conflict.required().count() > 1 && trials.into_inner() < 100);
}

fn in_milliseconds(mut history: ObjectHistory) -> ObjectHistory {
    let mut events = Vec::new();
    for (index, entry) in history.entries.iter().enumerate() {
        let positions = [(false, entry.call), (true, entry.ret)].into_iter().filter(|&(_, position)| position != OPEN);
        events.extend(positions.map(|(is_return, at)| (history.stamps[at as usize] / 1_000_000, is_return, at, index)));
    }
    events.sort();
    for (position, (time, is_return, _, index)) in (0u32..).zip(events) {
        let entry = &mut history.entries[index];
        *(if is_return { &mut entry.ret } else { &mut entry.call }) = position;
        history.stamps[position as usize] = time * 1_000_000;
    }
    history
}

fn shapes(operations: u64, processes: u32, open_percents: &[u64]) -> Vec<Shape> {
    let kinds = [
        (Model::Register, 2, false),
        (Model::Register, 4, false),
        (Model::CasRegister, 2, false),
        (Model::CasRegister, 4, false),
        (Model::CasRegister, 60, true),
        (Model::Kv, 8, false),
        (Model::Kv, 52, true),
        (Model::Set, 3, false),
    ];
    let of_kind = |(model, values, is_unique)| {
        open_percents.iter().map(move |&open| Shape { model, operations, processes, values, is_unique, open, bent: 12 })
    };
    kinds.into_iter().flat_map(of_kind).collect()
}

/// Besides the bent answers, some reads get the answer of another read, and some writes become compare-and-sets.
fn drawn(prng: &mut Prng, shape: Shape) -> ObjectHistory {
    let mut history = random::draw(prng, shape);
    let reads = history.entries.iter().filter(|entry| entry.action == Action::Read);
    let seen = Vec::from_iter(reads.map(|entry| entry.a));
    for entry in history.entries.iter_mut().filter(|_| !seen.is_empty()) {
        let percent = if entry.ret == OPEN { 50 } else { shape.bent };
        match entry.action {
            Action::Read if prng.chance(percent, 100) => entry.a = *prng.pick(&seen),
            Action::Write if shape.model != Model::Register && prng.chance(percent, 100) => {
                (entry.action, entry.a, entry.b) = (Action::Cas, *prng.pick(&seen), entry.a);
            }
            _ => {}
        }
    }
    history
}

fn with_entries(history: &ObjectHistory, entries: &[Entry]) -> ObjectHistory {
    ObjectHistory { entries: entries.to_vec(), ..history.clone() }
}

/// Histories of each shape.
const HISTORIES: u64 = 3000;
