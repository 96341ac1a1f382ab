//! Operations of one key that were never answered. A search limits only the operations that are under way and return.

use kraftbed::internal::history::{
    Action, Budget, Clock, Decision, Engine, Entry, Exhausted, Model, NIL, OPEN, ObjectHistory, Verdict, WIDTH_MAX,
    decide, parts,
};

/// Compare-and-sets from 1 to 2 without an answer; then 1 is written and 2 read, a few times, and something else last.
fn history(unanswered: usize, last: u32) -> ObjectHistory {
    let mut history = ObjectHistory::new(Model::CasRegister, Clock::Events);
    (0..4).for_each(|value| _ = history.values.name(&value.to_string()));
    let open = (0..unanswered).map(|_| (Action::Cas, 1, 2, true));
    let answered = (0..5).flat_map(|_| [(Action::Write, 1, NIL, false), (Action::Read, 2, NIL, false)]);
    let last = (Action::Read, last, NIL, false);
    history.entries = (0..)
        .step_by(2)
        .zip(open.chain(answered).chain([last]))
        .map(|(call, (action, a, b, is_open))| {
            let ret = if is_open { OPEN } else { call + 1 };
            Entry { action, a, b, key: NIL, process: call, call, ret }
        })
        .collect();
    history
}

fn decided(history: &ObjectHistory) -> Decision {
    let decision = decide(history, &parts(history)[0], &Budget::BOUNDLESS);
    assert_eq!(decision.engine, Engine::Search, "a monitor has no such limit");
    decision
}

#[test]
fn any_number_of_unanswered_operations_is_decided() {
    assert_eq!(decided(&history(2 * WIDTH_MAX, 2)).verdict, Verdict::Linearizable, "five of them happened");
    let refuted = decided(&history(2 * WIDTH_MAX, 1)).verdict;
    assert!(matches!(refuted, Verdict::NotLinearizable(_)), "1 was not written again");
}

#[test]
fn too_many_operations_under_way_are_undecided_at_once() {
    let mut history = history(WIDTH_MAX + 1, 2);
    let end = 2 * history.entries.len() as u32;
    history.entries.iter_mut().filter(|entry| entry.ret == OPEN).for_each(|entry| entry.ret = end + entry.call);
    let decision = decided(&history);
    assert_eq!((decision.verdict, decision.effort.steps), (Verdict::Undecided(Exhausted::Width), 0));
}
