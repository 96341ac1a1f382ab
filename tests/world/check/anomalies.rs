//! Each kind of anomaly is planted in random histories of each model. The explanation must name it, and make only true claims.

use std::collections::BTreeSet;
use std::panic::{AssertUnwindSafe, catch_unwind};

use kraftbed::prng::Prng;
use serde_json::Value;

use super::definition::{self, Deed, History, MODELS, Model, Operation, Outcome, key_number};
use super::random::{self, Recording};
use super::{accusations, claims};
use crate::cases;
use crate::program::Desk;

/// The anomaly and its operations. `;` separates operations that follow each other, and `|` those that overlap. A `!` marks an
/// operation that the table must have, and `?` a failed one, which it must have too. A read of a set also has the earlier elements.
const PLANTS: [(Model, &str, &str); 34] = [
    (Model::Register, "invented value", "!get X"),
    (Model::Register, "dirty read", "?put X; !get X"),
    (Model::Register, "read from the future", "!get X; !put X"),
    (Model::Register, "stale read", "put X; put Y; !get X"),
    (Model::Register, "stale compare-and-set", "put X; put Y; !cas X Z"),
    (Model::Register, "wrongly failed compare-and-set", "!put X; !refused X"),
    (Model::Register, "contradictory reads", "put X | put Y; !get X | !get Y"),
    (Model::Register, "lost update", "put X; !cas X Y | !cas X Z"),
    (Model::Text, "invented value", "put P; append x; !get Pxy"),
    (Model::Text, "dirty read", "put P; append x; ?append y; !get Pxy"),
    (Model::Text, "read from the future", "put P; !get Px; !append x"),
    (Model::Text, "missing append", "put P; append xy,; append yx,; !append x,; !get Pxy,yx,; append y,"),
    (Model::Text, "stale read", "put P; append x; !put Q; !get Px"),
    (Model::Text, "duplicate", "put P; !append x; !get Pxx"),
    (Model::Text, "reorder", "put P; !append x; !append y; !get Pyx"),
    (Model::Text, "contradictory reads", "put P; append x | append y | !get Px | !get Py"),
    (Model::Queue, "invented value", "!dequeue X"),
    (Model::Queue, "dirty read", "?enqueue X; !dequeue X"),
    (Model::Queue, "read from the future", "!dequeue X; !enqueue X"),
    (Model::Queue, "duplicate", "!enqueue X; !dequeue X; !dequeue X"),
    (Model::Queue, "missing element", "!enqueue X; enqueue Y; !dequeue Y"),
    (Model::Queue, "missing element", "!enqueue X; !dequeue"),
    (Model::Queue, "reorder", "!enqueue X; !enqueue Y; !dequeue Y; !dequeue X"),
    (Model::Set, "invented value", "!read X"),
    (Model::Set, "dirty read", "?add X; !read X"),
    (Model::Set, "read from the future", "!read X; !add X"),
    (Model::Set, "missing element", "!add X; !read"),
    (Model::Set, "missing element", "add X; remove X; !add X; !read"),
    (Model::Set, "stale read", "add X; !remove X; !read X"),
    (Model::Set, "stale read", "add X; !remove X; !contains X"),
    (Model::Set, "contradictory reads", "add X | add Y | !read X | !read Y"),
    (Model::Lock, "lock held twice", "acquire; !acquire"),
    (Model::Lock, "lock held twice", "acquire; ?release; !acquire"),
    (Model::Lock, "release of a free lock", "acquire; release; !release"),
];

/// A history with this plant, and the indexes of the operations that its table must have.
fn planted(prng: &mut Prng, (model, anomaly, plant): (Model, &str, &str)) -> (History, Vec<usize>) {
    // Another write could explain a refusal, and an open dequeue or release a lost element or a second holder.
    let is_alone = anomaly.starts_with("wrongly") || model == Model::Text && anomaly.starts_with("contradictory");
    let open_percent = if is_alone || matches!(model, Model::Queue | Model::Lock) { 0 } else { 10 };
    let (count, values) = (prng.below(10), if model == Model::Set { 4 } else { u64::MAX });
    let mut recording = Recording { open_percent, values, ..Recording::new(prng, model) };
    recording.run(count);
    while let (Model::Queue, Some(oldest)) = (model, recording.state.elements.first()) {
        recording.does(Deed::Dequeue(oldest.clone()));
    }
    if model == Model::Lock && !recording.state.text.is_empty() {
        recording.does(Deed::Release);
    }
    recording.now += if is_alone { 10 } else { 1 };
    let mut shown = Vec::new();
    for step in plant.split("; ") {
        for (place, words) in (0..).zip(step.split(" | ")) {
            shown.extend(words.starts_with(['!', '?']).then_some(recording.operations.len()));
            let outcome = if words.starts_with('?') { Outcome::Failed } else { Outcome::Ok };
            // The first of several operations returns last.
            let times = [recording.now, recording.now + if step.contains('|') { 5 - place } else { 1 }];
            let deed = deed(words.trim_start_matches(['!', '?']), &recording.state.elements);
            recording.record(times, deed, outcome);
        }
        recording.now += if step.contains('|') { 6 } else { 2 };
    }
    recording.now += 10;
    recording.run(3);
    (recording.finish(), shown)
}

fn deed(words: &str, elements: &[String]) -> Deed {
    let mut words = words.split(' ').map(str::to_owned);
    let (name, value) = (words.next().expect("a name"), words.next());
    let one = value.clone().unwrap_or_default();
    match name.as_str() {
        "get" => Deed::Get(one),
        "put" => Deed::Put(one),
        "cas" => Deed::Cas(one, words.next().expect("a second value")),
        "refused" => Deed::Refused(one),
        "append" => Deed::Append(one),
        "enqueue" => Deed::Enqueue(one),
        "dequeue" => Deed::Dequeue(one),
        "add" => Deed::Add(one),
        "remove" => Deed::Remove(one),
        "contains" => Deed::Contains(one, true),
        "read" => Deed::ReadAll(elements.iter().cloned().chain(value).collect()),
        "acquire" => Deed::Acquire,
        _ => Deed::Release,
    }
}

/// Calls `judge` with each violated key: its number, its history and its explanation. Returns the first complaint.
pub fn explained(
    desk: &Desk,
    histories: &[History],
    mut judge: impl FnMut(usize, &History, &Value),
) -> Result<usize, String> {
    desk.write("history", definition::file_of(histories));
    let verdict = desk.json(&["check", "history"], 1)["histories"][0].take();
    let keys = verdict["violated_keys"].as_array().expect("a list");
    for violated in keys.iter().filter(|violated| violated["message"].is_string()) {
        let number = key_number(&violated["key"]);
        let is_of_element =
            |part: &History| violated["element"].is_null() || violated["element"] == part.0[0].deed.value();
        let part = histories[number].parts().into_iter().find(is_of_element).expect("a part");
        if catch_unwind(AssertUnwindSafe(|| judge(number, &part, violated))).is_err() {
            return Err(format!("{}\n{}", violated["message"], definition::file_of(&[part])));
        }
    }
    Ok(keys.len())
}

/// Whether the table can tell all operations apart, by their clients and times.
pub fn is_unambiguous(history: &History) -> bool {
    let times = |it: &Operation| (it.client, it.invoked);
    BTreeSet::from_iter(history.0.iter().map(times)).len() == history.0.len()
}

#[test]
fn a_planted_anomaly_is_the_one_that_is_named() {
    let (desk, mut complaints) = (Desk::new("check-anomalies"), Vec::new());
    for (number, plant @ (_, anomaly, operations)) in (0..).zip(PLANTS) {
        let mut prng = Prng::new(1, number);
        let drawn = std::iter::repeat_with(|| planted(&mut prng, plant)).filter(|(history, _)| is_unambiguous(history));
        let (histories, shown): (Vec<History>, Vec<Vec<usize>>) = drawn.take(60).unzip();
        let mut named = BTreeSet::new();
        let judged = explained(&desk, &histories, |key, history, violated| {
            // The operations after the plant may violate another element.
            if violated["element"].as_str().is_some_and(|element| element.starts_with('v')) {
                return;
            }
            named.insert(key);
            assert!(violated["message"].as_str().expect("a message").starts_with(anomaly));
            let core = claims::evidence(history, violated);
            assert!(
                shown[key].iter().all(|index| core.iter().any(|it| it.index == *index)),
                "the table lacks an operation"
            );
            claims::check(history, &core, violated);
            accusations::assert_all_are_needed(history, &core, violated);
        });
        complaints.extend(judged.err().map(|complaint| format!("{anomaly} in {operations}: {complaint}")));
        assert!(!complaints.is_empty() || named.len() == histories.len(), "{operations}: only {named:?} are violated");
    }
    assert!(complaints.is_empty(), "{}", complaints.join("\n"));
}

#[test]
fn every_claim_about_a_random_history_is_true_and_its_table_needs_every_row() {
    let (desk, mut claimed) = (Desk::new("check-claims"), BTreeSet::new());
    for model in MODELS {
        for seed in cases::sample(6, Vec::from_iter(0..100)) {
            let mut prng = Prng::new(seed, 10 + model as u64);
            let drawn = std::iter::repeat_with(|| random::bent(&mut prng, model)).filter(is_unambiguous);
            let histories = Vec::from_iter(drawn.filter(|history| !history.is_linearizable()).take(100));
            let judged = explained(&desk, &histories, |_, history, violated| {
                let core = claims::evidence(history, violated);
                claimed.extend(claims::check(history, &core, violated));
                accusations::assert_all_are_needed(history, &core, violated);
            });
            assert!(judged.unwrap_or_else(|complaint| panic!("{complaint}")) >= histories.len());
        }
    }
    assert!(claimed.len() >= 20, "only these claims were made: {claimed:?}");
}
