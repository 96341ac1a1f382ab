//! Laws of the verdict, on random histories whose operations often have equal times.

use std::collections::BTreeSet;

use kraftbed::prng::Prng;
use serde_json::Value;

use super::definition::{self, Deed, History, MODELS, Model, Operation, Outcome, key_number};
use super::random::{self, Recording};
use crate::cases;
use crate::program::Desk;

/// The keys of a file that are violated.
fn violated(desk: &Desk, text: &str) -> BTreeSet<usize> {
    desk.write("history", text);
    let verdict = desk.json(&["check", "history"], 1)["histories"][0].take();
    assert_eq!(verdict["undecided_keys"], Value::Array(Vec::new()));
    verdict["violated_keys"].as_array().expect("a list").iter().map(|key| key_number(&key["key"])).collect()
}

fn expected(histories: &[History]) -> BTreeSet<usize> {
    (0..histories.len()).filter(|&key| !histories[key].is_linearizable()).collect()
}

/// All keys have the same clients at the same times. In a quarter of the histories, the clients' operations overlap.
#[test]
fn the_verdict_on_a_key_depends_only_on_its_operations_and_their_times() {
    let desk = Desk::new("check-equal-times");
    let count = if cases::are_all() { 3_000 } else { 600 };
    for (model, seed) in MODELS
        .into_iter()
        .flat_map(|model| cases::sample(1, Vec::from_iter(0..8)).into_iter().map(move |seed| (model, seed)))
    {
        let mut prng = Prng::new(seed, model as u64);
        let mut histories = Vec::from_iter((0..count).map(|_| random::bent(&mut prng, model)));
        for history in histories.iter_mut().step_by(4) {
            history.0.sort_by_key(|operation| operation.invoked);
            history.0.iter_mut().enumerate().for_each(|(index, it)| (it.index, it.client) = (index, it.client % 2));
        }
        let (expected, file) = (expected(&histories), definition::file_of(&histories));
        assert!((count / 10..count * 9 / 10).contains(&expected.len()), "{model:?}: {}", expected.len());
        for text in [&file, &clients_shuffled(&file, &mut prng)] {
            if let Some(&key) = violated(&desk, text).symmetric_difference(&expected).next() {
                panic!("violated: {}\n{}", expected.contains(&key), definition::file_of(&histories[key..=key]));
            }
        }
    }
}

/// Another order of the lines, in which those of each client keep theirs.
fn clients_shuffled(file: &str, prng: &mut Prng) -> String {
    let mut by_client: Vec<Vec<&str>> = vec![Vec::new(); 16];
    for line in file.split_inclusive('\n').rev() {
        let client = serde_json::from_str::<Value>(line).expect("JSON")["client"].as_u64().expect("a client");
        by_client[client as usize].push(line);
    }
    let mut shuffled = String::new();
    while by_client.iter().any(|lines| !lines.is_empty()) {
        shuffled.extend(by_client[prng.below(16) as usize].pop());
    }
    shuffled
}

/// No order of single events has both clients in their order, and yet lets each be concurrent with the other.
#[test]
fn two_clients_with_equal_times_on_one_key_each_keep_their_order() {
    let desk = Desk::new("check-two-ties");
    let history = |reads: [&str; 2]| {
        let of_client = |client: usize| {
            let deeds = [Deed::Put(format!("v{client}")), Deed::Get(reads[client].to_owned())];
            (1..).zip(deeds).map(move |(invoked, deed)| {
                let index = 2 * client + invoked as usize;
                Operation { index, client: client as u64, invoked, returned: invoked + 1, deed, outcome: Outcome::Ok }
            })
        };
        History(of_client(0).chain(of_client(1)).collect())
    };
    let reads = [["v0", "v1"], ["v0", "v0"], ["v1", "v1"], ["", "v1"], ["v0", ""], ["v1", "v0"]];
    assert_eq!(violated(&desk, &definition::file_of(&reads.map(history))), BTreeSet::from([3, 4, 5]));
}

/// A clock of milliseconds gives nearly every operation the time of its neighbour.
#[test]
fn long_correct_histories_with_a_coarse_clock_are_decided() {
    let desk = Desk::new("check-coarse-clock");
    for model in [Model::Register, Model::Queue, Model::Set, Model::Lock] {
        let mut prng = Prng::new(3, model as u64);
        let (values, open_percent) =
            if model == Model::Set { (40, 0) } else { (u64::MAX, u64::from(model == Model::Queue)) };
        let mut recording = Recording { values, open_percent, ..Recording::new(&mut prng, model) };
        recording.run(10_000);
        desk.write("history", definition::file_of(&[recording.finish()]));
        let answer = desk.call(&["check", "history", "--steps", "5000000"]);
        assert_eq!(answer.code, 0, "{model:?}: {}", answer.stdout);
    }
}

/// Jepsen's events, in the order of their times. Each key has its own processes.
fn events(histories: &[History], invocation: impl Fn(usize, String) -> String) -> String {
    let mut events = Vec::new();
    for (key, operation) in histories.iter().enumerate().flat_map(|(key, it)| it.0.iter().map(move |it| (key, it))) {
        let or_nil = |text: &str| if text.is_empty() { "nil".to_owned() } else { format!("{text:?}") };
        let value = match &operation.deed {
            Deed::Cas(from, to) => format!("[{} {}]", or_nil(from), or_nil(to)),
            Deed::Refused(_) => continue,
            Deed::Contains(element, found) => format!("[{element:?} {found}]"),
            Deed::ReadAll(elements) => {
                format!("#{{{}}}", Vec::from_iter(elements.iter().map(|it| or_nil(it))).join(" "))
            }
            deed => or_nil(deed.value()),
        };
        let asked = match &operation.deed {
            Deed::Contains(element, _) => or_nil(element),
            Deed::Get(_) | Deed::ReadAll(_) | Deed::Dequeue(_) => "nil".to_owned(),
            _ => value.clone(),
        };
        let asked = if operation.deed.is_read() { format!("[k{key} {asked}]") } else { invocation(key, asked) };
        let head = format!(":process {}, :f :{}", key * 16 + operation.index, operation.deed.name());
        let kind = ["ok", "fail", "info"][operation.outcome as usize];
        events.push((operation.invoked, 0, format!("{{{head}, :type :invoke, :value {asked}}}\n")));
        events.push((operation.returned, 1, format!("{{{head}, :type :{kind}, :value [k{key} {value}]}}\n")));
    }
    events.sort_by_key(|&(time, rank, _)| (time, rank));
    events.into_iter().map(|(.., line)| line).collect()
}

#[test]
fn an_invocation_without_a_value_takes_that_of_its_completion() {
    let desk = Desk::new("check-late-values");
    let verdicts = |text: String| {
        desk.write("history", text);
        let keys =
            desk.json(&["check", "history", "--nil-read", "observes"], 1)["histories"][0]["violated_keys"].take();
        Vec::from_iter(keys.as_array().expect("a list").iter().map(|key| (key["key"].clone(), key["message"].clone())))
    };
    for model in [Model::Register, Model::Text, Model::Queue, Model::Set] {
        let mut prng = Prng::new(5, model as u64);
        let histories = Vec::from_iter((0..200).map(|_| random::bent(&mut prng, model)));
        let whole = verdicts(events(&histories, |key, value| format!("[k{key} {value}]")));
        assert_eq!(verdicts(events(&histories, |key, _| format!("[k{key} nil]"))), whole, "{model:?}");
        if model != Model::Queue {
            assert_eq!(verdicts(events(&histories, |_, _| "nil".to_owned())), whole, "{model:?}");
        }
    }
}
