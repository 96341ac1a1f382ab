//! Laws of explanations: the table has only the operations that it needs, and the headline, the table and the page's
//! order accuse one operation.

use std::collections::{BTreeMap, BTreeSet};

use kraftbed::prng::Prng;
use serde_json::{Value, json};

use super::anomalies::{explained, is_unambiguous};
use super::definition::{Deed, History, MODELS, Model, Operation, Outcome};
use super::random::{self, Recording};
use super::{claims, page_data};
use crate::cases;
use crate::program::Desk;

/// The fields of a claim that have places in the table.
const OPERATION_FIELDS: [&str; 16] = [
    "operation",
    "read",
    "write",
    "pair",
    "spent",
    "reads",
    "swaps",
    "answers",
    "append",
    "appends",
    "after",
    "answer",
    "dequeue",
    "enqueues",
    "release",
    "acquire",
];

/// The operations in these fields of the claims that have one of these names, or of all claims if `names` is empty.
fn named<'h>(core: &[&'h Operation], violated: &Value, names: &[&str], fields: &[&str]) -> Vec<&'h Operation> {
    let claims = violated["explanation"]["claims"].as_array().expect("a list").iter();
    let meant = claims.filter(|claim| names.is_empty() || names.iter().any(|name| claim["claim"] == *name));
    let values = meant.flat_map(|claim| fields.iter().map(move |field| &claim[field]));
    let places = values.flat_map(|value| value.as_array().map_or(std::slice::from_ref(value), Vec::as_slice));
    places.filter_map(Value::as_u64).map(|place| core[place as usize]).collect()
}

/// Panics if the table has an operation that the explanation does not need.
pub fn assert_all_are_needed(history: &History, core: &[&Operation], violated: &Value) {
    let claimed = named(core, violated, &[], &OPERATION_FIELDS);
    let answers = named(core, violated, &["no_order"], &["answers"]);
    let stays = named(core, violated, &["never_empty"], &["enqueues"]);
    let sightings = named(core, violated, &["saw"], &["read"]);
    for &row in core.iter().filter(|row| !claimed.contains(row)) {
        let ends_stay = stays.iter().any(|enqueue| row.deed == Deed::Dequeue(enqueue.deed.value().to_owned()));
        let rules_out_source = sightings.iter().any(|read| history.precedes(row, read));
        let may_help = !answers.is_empty() && core.iter().any(|other| *other != row && may_lead_to(row, other));
        assert!(ends_stay || rules_out_source || may_help, "nothing needs {row:?}");
    }
    for &answer in &answers {
        let others = Vec::from_iter(answers.iter().copied().filter(|other| *other != answer));
        assert!(has_order_with_only(history, &others), "the conflict does not need {answer:?}");
    }
}

/// Whether a change has to do with the answer of another operation.
fn may_lead_to(change: &Operation, other: &Operation) -> bool {
    match (&change.deed, &other.deed) {
        (Deed::Acquire, Deed::Release) | (Deed::Release, Deed::Acquire) => true,
        (Deed::Dequeue(element), enqueue) => enqueue.writes() == Some(element),
        (write, Deed::Refused(_)) => write.writes().is_some(),
        (write, read) => write.writes() == Some(read.value()),
    }
}

/// Whether there is an order if no other operation had returned.
fn has_order_with_only(history: &History, answers: &[&Operation]) -> bool {
    let mut doubted = history.clone();
    for operation in doubted.0.iter_mut().filter(|it| it.outcome == Outcome::Ok && !answers.contains(&&**it)) {
        operation.outcome = Outcome::Open;
    }
    doubted.has_order(&|operation| operation.outcome == Outcome::Ok)
}

/// A history with several faults, many operations under way and many timeouts, so that several answers can be accused.
fn crowded(prng: &mut Prng, model: Model) -> History {
    let (values, spread, open_percent) = (*prng.pick(&[3, u64::MAX]), prng.below(6), *prng.pick(&[0, 20, 40]));
    let count = 6 + prng.below(7);
    let mut recording = Recording { values, spread, open_percent, ..Recording::new(prng, model) };
    recording.run(count);
    for _ in 0..=recording.prng.below(3) {
        recording.bend();
    }
    recording.finish()
}

/// Violated histories, each with clients of its own.
fn violated_histories(prng: &mut Prng, model: Model) -> Vec<History> {
    let draw = |round: usize| if round.is_multiple_of(4) { random::bent(prng, model) } else { crowded(prng, model) };
    let is_fit = |it: &History| it.parts().len() == 1 && is_unambiguous(it) && !it.is_linearizable();
    let mut histories = Vec::from_iter((0..).map(draw).filter(is_fit).take(100));
    for (key, history) in (0..).zip(&mut histories) {
        history.0.iter_mut().for_each(|operation| operation.client += key * CLIENTS_OF_KEY);
    }
    histories
}

#[test]
fn the_headline_the_table_and_the_order_accuse_one_operation() {
    let desk = Desk::new("check-accusations");
    for model in MODELS {
        for seed in cases::sample(3, Vec::from_iter(0..40)) {
            let histories = violated_histories(&mut Prng::new(seed, 20 + model as u64), model);
            let mut answers_by_key = BTreeMap::new();
            let judged = explained(&desk, &histories, |key, history, violated| {
                let core = claims::evidence(history, violated);
                claims::check(history, &core, violated);
                assert_all_are_needed(history, &core, violated);
                let answers = named(&core, violated, &["returned", "lasted", "read_elements"], &["operation", "read"]);
                let answers = Vec::from_iter(answers.into_iter().cloned());
                answers_by_key.insert(key as u64, (answers, violated["message"].clone()));
            });
            assert_eq!(judged.unwrap_or_else(|complaint| panic!("{complaint}")), histories.len());

            for stop in page_data(&desk, "history", &[])["stops"].as_array().expect("the wrong answers") {
                let (client, times) = accused_by_order(stop[2].as_str().expect("a sentence"));
                let key = client / CLIENTS_OF_KEY;
                let (answers, message) = answers_by_key.remove(&key).expect("one order for each key");
                let last_return = answers.iter().map(|answer| answer.returned).max();
                let is_accused = |it: &Operation| it.client == client && times_of(it) == times;
                let agrees = answers.iter().any(|it| is_accused(it) && Some(it.returned) == last_return);
                assert!(agrees, "{message}\n{stop}\n{}", file_of_key(&histories, key));
            }
            if let Some((key, (_, message))) = answers_by_key.pop_first() {
                panic!("no order: {message}\n{}", file_of_key(&histories, key));
            }
        }
    }
}

/// The client and the times in `No order gets past the read of 1 by client 2 (at 1s to 2s).`
fn accused_by_order(sentence: &str) -> (u64, &str) {
    let (_, rest) = sentence.split_once(" by client ").expect("a client");
    let (client, rest) = rest.split_once(" (at ").expect("a call");
    (client.parse().expect("a number"), rest.split_once(')').expect("a return").0)
}

fn times_of(operation: &Operation) -> String {
    let [invoked, returned] = [operation.invoked, operation.returned].map(kraftbed::time::Instant);
    format!("{invoked} to {returned}")
}

fn file_of_key(histories: &[History], key: u64) -> String {
    super::definition::file_of(std::slice::from_ref(&histories[key as usize]))
}

/// Writes a history in which no operations overlap, and each has its own client. A dequeue without a value is open.
fn write_sequence(desk: &Desk, operations: impl IntoIterator<Item = (&'static str, Value)>) {
    let line = |(index, (f, value)): (usize, (&str, Value))| {
        let (returned, outcome) = if value.is_null() { (None, "open") } else { (Some(2 * index + 1), "ok") };
        let line = json!({ "client": index, "invoked": 2 * index, "returned": returned, "f": f, "value": value,
            "outcome": outcome });
        format!("{line}\n")
    };
    desk.write("history", String::from_iter(operations.into_iter().enumerate().map(line)));
}

/// The open dequeues could have taken 0 to 19. But 10 is dequeued in the end, so it was still in the queue.
#[test]
fn a_reorder_among_open_dequeues_has_four_operations() {
    let desk = Desk::new("check-reorder-among-timeouts");
    let enqueues = (0..40).map(|element| ("enqueue", json!(element)));
    let open_dequeues = (0..20).map(|_| ("dequeue", Value::Null));
    let dequeues = [11, 30, 10].map(|element| ("dequeue", json!(element)));
    write_sequence(&desk, enqueues.chain(open_dequeues).chain(dequeues));
    let violated = desk.json(&["check", "history"], 1)["histories"][0]["violated_keys"][0].take();
    let clients = Vec::from_iter(violated["core"].as_array().expect("a table").iter().map(|row| &row["client"]));
    assert_eq!(clients, [10, 11, 60, 62], "{}", violated["message"]);
    let stop = page_data(&desk, "history", &[])["stops"][0].take();
    assert_eq!(accused_by_order(stop[2].as_str().expect("a sentence")).0, 60);
    assert_eq!(stop[1], "queue = [0, 1, 2, 3, 6 more, 10, 11, 24 more, 36, 37, 38, 39]");
}

#[test]
fn a_long_set_is_sorted_and_shows_the_element_of_the_violation() {
    let desk = Desk::new("check-long-set");
    let state_before = |read: BTreeSet<u64>| {
        let adds = (0..30).map(|step| ("add", json!(step * 7 % 30)));
        write_sequence(&desk, adds.chain([("read", json!(read))]));
        let mut data = page_data(&desk, "history", &[]);
        assert_eq!(data["order"][4][1], "set = {0, 7, 14, 21, 28}");
        assert_eq!(data["order"][5][1], "set = {0, 5, 7, 14, 21, 28}");
        data["stops"][0][1].take()
    };
    let without_17 = (0..30).filter(|&element| element != 17).collect();
    assert_eq!(state_before(without_17), "set = {0, 1, 2, 3, 13 more, 17, 8 more, 26, 27, 28, 29}");
    let with_99 = (0..30).chain([99]).collect();
    assert_eq!(state_before(with_99), "set = {0, 1, 2, 3, 22 more, 26, 27, 28, 29}, without 99");
}

/// The headline prefers the lost write to the stale tails before it. The read returns before the second append does.
#[test]
fn the_order_of_a_log_ends_at_the_answer_of_the_headline() {
    let desk = Desk::new("check-log-accusation");
    for stale_tails in [0, 1, 50] {
        let append = |value: u64| json!({ "f": "append", "values": [value], "offset": 1 });
        let read = json!({ "f": "read", "from": 1, "values": [[1, 8]], "next": 2 });
        let mut timed = vec![(1, 2, append(7))];
        timed.extend((10..10 + stale_tails).map(|at| (at, at + 1, json!({ "f": "tail", "end": 1 }))));
        timed.extend([(100, 110, append(8)), (101, 102, read)]);
        let line = |(client, (invoked, returned, mut line)): (usize, (u64, u64, Value))| {
            (line["client"], line["outcome"]) = (json!(client), json!("ok"));
            (line["invoked"], line["returned"]) = (json!(invoked), json!(returned));
            format!("{line}\n")
        };
        desk.write("history", String::from_iter(timed.into_iter().enumerate().map(line)));
        let reader = stale_tails + 2;
        let verdict = desk.json(&["check", "history"], 1)["histories"][0].take();
        let message = verdict["message"].as_str().expect("a message");
        assert!(message.starts_with("lost write") && message.contains(&format!("client {reader} read")), "{message}");
        let stop = page_data(&desk, "history", &[])["stops"][0].take();
        assert_eq!(stop[0], reader, "{stop}");
        let sentence = stop[2].as_str().expect("a sentence");
        assert_eq!(sentence.contains(&format!("leaves out {stale_tails} earlier")), stale_tails > 0, "{sentence}");
    }
}

/// The clients of key `k` have the numbers from `k` times this on.
const CLIENTS_OF_KEY: u64 = 100;
