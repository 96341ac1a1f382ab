//! The page of a history has an order that explains it, as far as any does. The tests replay that order with a model of their own.

use std::collections::BTreeMap;

use kraftbed::prng::Prng;
use serde_json::{Value, json};

use super::definition::{self, History, MODELS, Operation, Outcome, State};
use super::{fixture, page_data, random};
use crate::program::Desk;

/// The content of an object. A register has at most one number, and so has a lock.
type Content = Vec<u64>;

/// Lets an operation take effect, and returns its answer.
fn apply(content: &mut Content, line: &Value) -> Value {
    let value = line["value"].as_u64();
    match line["f"].as_str().expect("a name") {
        "put" => *content = Vec::from_iter(value),
        "get" => return json!(content.first()),
        "enqueue" => content.extend(value),
        "dequeue" => return json!((!content.is_empty()).then(|| content.remove(0))),
        "add" => content.extend(value.filter(|value| !content.contains(value))),
        _ => return json!(sorted(content.clone())),
    }
    json!(value)
}

fn sorted(mut content: Content) -> Content {
    content.sort_unstable();
    content
}

/// Many short histories, each on a key of its own and with a last read. Each operation has its own client, whose number is that of its line.
fn drawn(change: &str, look: &str, values: u64) -> Vec<Value> {
    let (mut prng, mut lines) = (Prng::new(7, values), Vec::new());
    for key in 0..300 {
        let (mut content, spread) = (Content::new(), 1 + prng.below(60));
        for step in 0..12 {
            let (effect, is_open) = (100 + 10 * step, prng.below(8) == 0 && step < 11);
            let f = if prng.below(2) == 0 && content.len() < 6 && step < 11 { change } else { look };
            let mut line = json!({ "client": lines.len(), "key": format!("k{key}"), "f": f, "value": step % values,
                "invoked": effect - prng.below(spread), "returned": (!is_open).then(|| effect + prng.below(spread)),
                "outcome": if is_open { "open" } else { "ok" } });
            let answer = apply(&mut content, &line);
            line["value"] = if is_open && f == look { Value::Null } else { answer };
            lines.push(line);
        }
    }
    lines
}

/// The lines in the order of the page, each with its state. The order must have all answers, and follow their times.
fn order_of<'l>(desk: &Desk, lines: &'l [Value], flags: &[&str]) -> Vec<(&'l Value, String)> {
    desk.write("history", String::from_iter(lines.iter().map(|line| format!("{line}\n"))));
    let data = page_data(desk, "history", flags);
    assert_eq!(data["finding"]["verdict"], "passed", "{}", data["finding"]);
    let index = |value: &Value| value.as_u64().expect("an index") as usize;
    let step = |step: &Value| {
        let client = data["places"][index(&data["operations"][index(&step[0])][0])].as_str().expect("a client");
        (&lines[client[1..].parse::<usize>().expect("a number")], step[1].as_str().expect("a state").to_owned())
    };
    let order = Vec::from_iter(data["order"].as_array().expect("an order").iter().map(step));
    let is_answered = |line: &&Value| line["outcome"] == "ok";
    assert_eq!(order.iter().map(|step| step.0).filter(is_answered).count(), lines.iter().filter(is_answered).count());
    let mut latest_call = 0;
    for (line, _) in &order {
        latest_call = latest_call.max(line["invoked"].as_u64().expect("a time"));
        assert!(line["returned"].as_u64().is_none_or(|returned| latest_call <= returned), "{line}");
    }
    order
}

/// A single step shows that no search is needed.
#[test]
fn registers_queues_and_sets_have_an_order_with_the_right_states() {
    let desk = Desk::new("check-orders");
    for (change, look, values, steps) in [
        ("put", "get", 99, "1"),
        ("put", "get", 3, "1000000"),
        ("enqueue", "dequeue", 99, "1"),
        ("enqueue", "dequeue", 3, "1000000"),
        ("add", "read", 99, "1"),
        ("add", "read", 3, "1"),
    ] {
        let (lines, mut contents) = (drawn(change, look, values), BTreeMap::<&str, Content>::new());
        for (line, state) in order_of(&desk, &lines, &["--steps", steps]) {
            let key = line["key"].as_str().expect("a key");
            let content = contents.entry(key).or_default();
            let answer = apply(content, line);
            assert!(line["outcome"] == "open" || answer == line["value"], "{line} gets {answer}");
            let words = state.strip_prefix(&format!("{key} = ")).unwrap_or_else(|| panic!("{state}"));
            let shown = Vec::from_iter(words.split([',', ' ', '[', ']', '{', '}']).filter_map(|it| it.parse().ok()));
            let (shown, content) =
                if change == "add" { (sorted(shown), sorted(content.clone())) } else { (shown, content.clone()) };
            assert_eq!(shown, content, "after {line}");
        }
    }
}

/// The append of client 2 has no answer, but client 3 reads its value. The read of client 4 is not up to date.
#[test]
fn a_log_is_in_the_order_of_its_offsets() {
    let lines = [
        json!({"client":0,"invoked":1,"returned":9,"f":"append","values":[12],"outcome":"ok","offset":3}),
        json!({"client":1,"invoked":2,"returned":8,"f":"append","values":[10,11],"outcome":"ok","offset":1}),
        json!({"client":2,"invoked":3,"returned":null,"f":"append","values":[13],"outcome":"open"}),
        json!({"client":3,"invoked":4,"returned":12,"f":"read","from":3,"values":[[3,12],[4,13]],"next":5,"outcome":"ok"}),
        json!({"client":4,"invoked":13,"returned":14,"f":"read","from":1,"values":[[1,10]],"next":2,"outcome":"ok"}),
        json!({"client":5,"invoked":5,"returned":15,"f":"tail","end":4,"outcome":"ok"}),
        json!({"client":6,"invoked":6,"returned":null,"f":"append","values":[14],"outcome":"open"}),
    ];
    let order = order_of(&Desk::new("check-log-order"), &lines, &[]);
    let steps = Vec::from_iter(order.iter().map(|(line, state)| format!("{} {state}", line["client"])));
    let expected = [(1, 3), (0, 4), (5, 4), (2, 5), (3, 5), (4, 5)];
    assert_eq!(steps, expected.map(|(client, end)| format!("{client} the log ends at {end}")));
}

#[test]
fn locks_texts_and_elements_of_sets_have_their_states() {
    let desk = Desk::new("check-states");
    let states = |operations: &[Value]| {
        let lines = Vec::from_iter((0..).zip(operations).map(|(index, operation)| {
            let mut line = json!({ "client": index, "invoked": 2 * index, "returned": 2 * index + 1, "outcome": "ok" });
            line.as_object_mut().expect("a line").extend(operation.as_object().expect("an operation").clone());
            line
        }));
        Vec::from_iter(order_of(&desk, &lines, &[]).into_iter().map(|(_, state)| state))
    };
    let lacks = json!({ "f": "contains", "value": 1, "found": false });
    let of = |f: &str, value: Value| json!({ "f": f, "value": value });
    assert_eq!(states(&[json!({"f": "acquire"}), json!({"f": "release"})]), ["mutex = held by c0", "mutex = free"]);
    assert_eq!(
        states(&[of("append", "a".into()), of("append", "b".into()), of("get", "ab".into())]),
        ["value = a", "value = ab", "value = ab"]
    );
    assert_eq!(
        states(&[of("add", 1.into()), of("add", 2.into()), of("remove", 1.into()), lacks]),
        ["set = {1}", "set = {1, 2}", "set = {2}", "set = {2}"]
    );
    let long = states(&Vec::from_iter(
        (0..13).map(|step| of(if step < 12 { "enqueue" } else { "dequeue" }, (step % 12).into())),
    ));
    assert_eq!(long[11], "queue = [0, 1, 2, 3, 4 more, 8, 9, 10, 11]");
    desk.write("stale.edn", std::fs::read(fixture("stale_read.edn")).expect("a history"));
    assert_eq!(page_data(&desk, "stale.edn", &[])["order"], json!([[0, "value = 1"], [1, "value = 2"]]));
}

/// The history of this run has operations on the log and on keys.
#[test]
fn the_history_of_a_run_has_one_order() {
    let desk = Desk::new("check-run-order");
    let scenario = r#"{"about": "Calm.", "version": 1, "voters": 1, "duration": "1s", "workload": [
        {"clients": 2, "kind": "append", "rate": "20/s"}, {"clients": 2, "kind": "kv", "rate": "20/s"}]}"#;
    desk.write("calm.json", scenario);
    assert_eq!(desk.call(&["run", "calm.json"]).code, 0);
    assert_eq!(
        desk.json(&["check", "sim-results/calm/1"], 0)["histories"][0]["file"],
        "sim-results/calm/1/history.jsonl"
    );
    let data = page_data(&desk, "sim-results/calm/1/history.jsonl", &[]);
    let answered = data["operations"].as_array().expect("operations").iter().filter(|operation| operation[2] == 0);
    assert!(data["order"].as_array().expect("an order").len() >= answered.count(), "{}", data["order"]);
    assert!(["the log ends at", " = "].iter().all(|words| data["order"].to_string().contains(words)));
}

/// The order of each violated key must be valid, explain all answers before the first wrong one, and have no room for another.
#[test]
fn a_violated_key_has_its_longest_valid_order() {
    let desk = Desk::new("check-longest-orders");
    for model in MODELS {
        let mut prng = Prng::new(2, model as u64);
        let drawn = std::iter::repeat_with(|| random::bent(&mut prng, model));
        let is_plain = |it: &History| it.parts().len() == 1 && it.0.iter().all(|it| it.outcome != Outcome::Failed);
        let mut histories = Vec::from_iter(drawn.filter(|it| is_plain(it) && !it.is_linearizable()).take(300));
        for (key, history) in (0..).zip(&mut histories) {
            // Each operation gets a client and times of its own, so that the page's names tell it.
            for it in &mut history.0 {
                let index = it.index as u64;
                (it.client, it.invoked, it.returned) =
                    (key * 100 + index, it.invoked * 100 + index, it.returned * 100 + 50 + index);
            }
        }
        desk.write("history", definition::file_of(&histories));
        let data = page_data(&desk, "history", &[]);
        let operation = |number: &Value| {
            let place = data["operations"][number.as_u64().expect("a number") as usize][0].as_u64().expect("a place");
            let client: usize =
                data["places"][place as usize].as_str().expect("a name")[1..].parse().expect("a client");
            &histories[client / 100].0[client % 100]
        };
        let steps = Vec::from_iter(data["order"].as_array().expect("an order").iter().map(|step| operation(&step[0])));
        let stops = data["stops"].as_array().expect("the wrong answers");
        assert_eq!(stops.len(), histories.iter().filter(|history| !history.is_linearizable()).count(), "{model:?}");
        for stop in stops {
            let wrong = operation(&stop[0]);
            let order = Vec::from_iter(steps.iter().copied().filter(|step| step.client / 100 == wrong.client / 100));
            let history = &histories[wrong.client as usize / 100];
            let count = format!("has {} of the {} operation", order.len(), history.0.len());
            let is_right = stop[2].as_str().expect("a sentence").contains(&count) && is_longest(history, &order, wrong);
            assert!(is_right, "{stop}: {order:#?}\n{}", definition::file_of(std::slice::from_ref(history)));
        }
    }
}

fn is_longest(history: &History, order: &[&Operation], wrong: &Operation) -> bool {
    let Some(state) = order.iter().try_fold(State::default(), |state, step| state.after(step)) else { return false };
    let may_follow = |next: &Operation, placed: &[&Operation]| {
        history.0.iter().all(|earlier| !history.precedes(earlier, next) || placed.contains(&earlier))
    };
    let is_in_time = (0..order.len()).all(|place| may_follow(order[place], &order[..place]));
    let mut left = history.0.iter().filter(|it| it.outcome == Outcome::Ok && !order.contains(it));
    let is_due = |it: &Operation| it.outcome == Outcome::Ok && it.returned <= wrong.returned;
    is_in_time
        && !history.has_order_reserving(&history.reserved(), &is_due)
        && left.all(|it| it.returned >= wrong.returned && !(may_follow(it, order) && state.after(it).is_some()))
}
