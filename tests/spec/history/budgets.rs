//! What a budget may and may not do to a verdict: a monitor's is made sure of however small it is, and a core that could not be
//! shrunk says so.

use kraftbed::internal::history::{
    Budget, ClientId, Completion, Engine, Invocation, Model, Operation, Outcome, Verdict, by_search,
    check_finished_within, conflict_of, decide, parts,
};
use kraftbed::prng::Prng;
use kraftbed::time::Instant;

use super::random::{self, Shape};
use super::shapes;

#[test]
fn what_a_monitor_found_costs_no_budget() {
    let (mut legal, mut refuted) = (0, 0);
    for (number, shape) in (0..).zip(shapes().into_iter().filter(|shape| shape.open == 0)) {
        let mut prng = Prng::new(20, number);
        for _ in 0..400 {
            let history = random::draw(&mut prng, shape);
            for part in parts(&history) {
                let whole = decide(&history, &part, &Budget::BOUNDLESS);
                if whole.engine == Engine::Search {
                    continue;
                }
                let bounded = decide(&history, &part, &TINY);
                assert_eq!((bounded.engine, &bounded.verdict), (whole.engine, &whole.verdict), "{:#?}", part.entries);
                match whole.verdict {
                    Verdict::Linearizable => legal += 1,
                    _ => refuted += 1,
                }
            }
        }
    }
    assert!(legal > 200 && refuted > 200, "{legal} legal, {refuted} refuted");
}

#[test]
fn a_core_says_whether_everything_smaller_was_tried() {
    let (mut minimal, mut other) = (0, 0);
    for (number, shape) in (0..).zip(shapes()) {
        let mut prng = Prng::new(21, number);
        for _ in 0..200 {
            let history = random::draw(&mut prng, Shape { operations: 12, ..shape });
            for part in parts(&history) {
                let whole = decide(&history, &part, &Budget::BOUNDLESS).verdict;
                let Verdict::NotLinearizable(refutation) = whole else { continue };
                let core = conflict_of(&history, &refutation, &TINY);
                let searched = |entries: &[_]| by_search(&history, entries, core.start, &Budget::BOUNDLESS).verdict;
                let is_needed = |entry: &_| {
                    let weaker =
                        core.entries.iter().map(|other| if other == entry { other.relaxed() } else { Some(*other) });
                    searched(&weaker.flatten().collect::<Vec<_>>()) == Verdict::Linearizable
                };
                assert_ne!(searched(&core.entries), Verdict::Linearizable, "{core:#?}");
                assert!(!core.is_minimal || core.required().all(is_needed), "{core:#?}");
                *if core.is_minimal { &mut minimal } else { &mut other } += 1;
            }
        }
    }
    assert!(minimal > 20 && other > 200, "{minimal} minimal, {other} perhaps not");
}

/// A signal comes as time that is over: what goes on after it keeps people waiting.
#[test]
fn shrinking_and_logs_end_when_time_is_over() {
    let over = Budget { is_over: &|| true, ..Budget::BOUNDLESS };
    let shape = shapes().into_iter().find(|shape| shape.model == Model::CasRegister).expect("a shape");
    let (mut prng, mut cut) = (Prng::new(23, 0), 0);
    for _ in 0..200 {
        let history = random::draw(&mut prng, Shape { operations: 30, ..shape });
        for part in parts(&history) {
            if let Verdict::NotLinearizable(refutation) = decide(&history, &part, &Budget::BOUNDLESS).verdict {
                let core = conflict_of(&history, &refutation, &over);
                assert!(!core.is_minimal && core.entries == refutation.conflict, "{core:?}");
                cut += 1;
            }
        }
    }
    assert!(cut > 50, "{cut} cores");

    let append = |number: u64| Operation {
        client: ClientId(1),
        ask: Invocation::Append { values: vec![number] },
        invoked: Instant(2 * number),
        returned: Some(Instant(2 * number + 1)),
        outcome: Outcome::Ok(Completion::Appended { offset: number }),
    };
    let mut log: Vec<Operation> = (0..5_000).map(append).collect();
    log.push(Operation { ask: Invocation::Tail, outcome: Outcome::Ok(Completion::Tail { end: 1 }), ..append(5_000) });
    assert_eq!(check_finished_within(&log, Model::Log, &|| true), None);
    assert!(check_finished_within(&log, Model::Log, &|| false).is_some_and(|judged| judged.is_err()));
}

/// Hardly enough for a search to begin.
const TINY: Budget<'static> = Budget { steps_max: 2, ..Budget::BOUNDLESS };
