//! Each weaker promise on small histories: every anomaly, and the legal behaviour that is nearest to it.

use crate::history::format::workload::{Fields, read};
use crate::history::format::{Allowance, Hints};
use crate::history::workload::Promise;
use crate::history::workload::promise::Terms;

/// The kinds of the findings, or the other verdict. Each operation is `f asked outcome answered`, and ends before the next
/// begins. `final` after it marks it.
fn verdict(promise: Promise, operations: &[&str]) -> String {
    let mut text = String::new();
    for (process, operation) in operations.iter().enumerate() {
        let (operation, mark) = operation.strip_suffix(" final").map_or((*operation, false), |rest| (rest, true));
        let [f, asked, outcome, answered] = Vec::from_iter(operation.splitn(4, ' '))[..] else { panic!("{operation}") };
        text += &format!("{{:process {process} :type :invoke :f :{f} :value {asked} :final? {mark}}}\n");
        text += &format!("{{:process {process} :type :{outcome} :f :{f} :value {answered}}}\n");
    }
    let history = read(text.as_bytes(), &Hints::default(), Fields::Usual, &Allowance::boundless()).unwrap();
    match promise.judge(&history, &Terms { initial: None, is_over: &|| false }) {
        Err(error) => error.to_string(),
        Ok(it) if !it.findings.is_empty() => Vec::from_iter(it.findings.iter().map(|it| it.kind)).join(" "),
        Ok(it) if it.undecided.is_some() => "undecided".to_owned(),
        Ok(it) => (if it.answers == 0 { "nothing" } else { "kept" }).to_owned(),
    }
}

fn expect(promise: Promise, cases: &[(&str, &[&str])]) {
    for (expected, operations) in cases {
        assert_eq!(verdict(promise, operations), *expected, "{operations:?}");
    }
}

#[test]
fn an_eventual_set_may_be_stale_until_its_final_reads() {
    let cases: &[(&str, &[&str])] = &[
        ("kept", &["add 1 ok 1", "read nil ok []", "read nil ok [1]"]),
        ("kept", &["add 1 ok 1", "add 2 info 2", "add 3 fail 3", "read nil ok #{1}"]),
        ("kept", &["add 1 ok 1", "add 2 info 2", "read nil ok [2 1]"]),
        ("lost_element", &["add 1 ok 1", "read nil ok [1]", "read nil ok []"]),
        ("lost_element", &["add 1 ok 1", "read nil ok nil final", "read nil ok [1] final"]),
        ("lost_element", &["add 1 ok 1", "add 2 info 2", "read nil ok [2]", "read nil ok [1]"]),
        ("invented_element", &["add 1 ok 1", "read nil ok [1 2]"]),
        ("invented_element", &["add 1 ok 1", "add 2 fail 2", "read nil ok [1 2]"]),
        ("invented_element", &["read nil ok [1]", "add 1 ok 1", "read nil ok [1]"]),
        ("duplicated_element", &["add 1 ok 1", "read nil ok [1 1]"]),
        ("undecided", &["read nil ok []", "add 1 ok 1"]),
        ("undecided", &["add 1 ok 1", "read nil ok [1]", "read nil info nil final"]),
        ("nothing", &["add 1 ok 1", "read nil fail nil"]),
    ];
    expect(Promise::EventualSet, cases);
}

#[test]
fn a_counter_has_its_acknowledged_adds_and_some_of_the_open_ones() {
    let cases: &[(&str, &[&str])] = &[
        ("kept", &["add 2 ok 2", "add 3 info 3", "read nil ok 2", "read nil ok 5"]),
        ("kept", &["inc nil ok 1", "inc nil ok 2", "dec nil ok 1", "read nil ok 1"]),
        ("lost_add", &["add 2 ok 2", "read nil ok 0", "read nil ok 2"]),
        ("lost_add", &["add 5 ok 5", "add -2 ok -2", "read nil ok 5"]),
        ("invented_add", &["add 2 ok 2", "add 2 fail 2", "read nil ok 4"]),
        ("impossible_sum", &["add 2 ok 2", "add 3 info 3", "read nil ok 4"]),
        ("nothing", &["add 2 ok 2"]),
    ];
    expect(Promise::Counter, cases);
    let cases: &[(&str, &[&str])] = &[
        ("kept", &["add 2 ok 2", "read nil ok 0", "read nil ok 2 final"]),
        ("lost_add", &["add 2 ok 2", "read nil ok 0 final", "read nil ok 2 final"]),
        ("invented_add", &["add 2 ok 2", "read nil ok 3", "read nil ok 2 final"]),
        ("undecided", &["add 2 ok 2", "read nil ok 0", "read nil info nil final"]),
    ];
    expect(Promise::EventualCounter, cases);
}

#[test]
fn ids_are_equal_only_if_their_values_are() {
    let cases: &[(&str, &[&str])] = &[
        ("kept", &["generate nil ok 1", "generate nil ok \"1\"", "generate nil info 1"]),
        ("duplicated_id", &["generate nil ok {:a 1 :b 2}", "generate nil ok {:b 2 :a 1}"]),
        ("nothing", &["generate nil ok 1"]),
    ];
    expect(Promise::UniqueIds, cases);
}

#[test]
fn a_drained_queue_returns_each_element_once() {
    let cases: &[(&str, &[&str])] = &[
        ("kept", &["enqueue 1 ok 1", "enqueue 2 ok 2", "dequeue nil ok 2", "drain nil ok [1]"]),
        ("kept", &["enqueue 1 ok 1", "enqueue 1 info 1", "drain nil ok [1 1]"]),
        ("lost_element", &["enqueue 1 ok 1", "enqueue 1 ok 1", "drain nil ok [1]"]),
        ("lost_element", &["enqueue 1 ok 1", "enqueue 2 ok 2", "dequeue nil info nil", "drain nil ok []"]),
        ("undecided", &["enqueue 1 ok 1", "dequeue nil info nil", "drain nil ok []"]),
        ("undecided", &["drain nil ok []", "enqueue 1 ok 1"]),
        ("duplicated_element", &["enqueue 1 ok 1", "dequeue nil ok 1", "drain nil ok [1]"]),
        ("invented_element", &["enqueue 1 fail 1", "drain nil ok [1]"]),
        ("invented_element", &["dequeue nil ok 1", "enqueue 1 ok 1", "drain nil ok []"]),
    ];
    expect(Promise::DrainedQueue, cases);
}

#[test]
fn a_bank_keeps_its_total() {
    let cases: &[(&str, &[&str])] = &[
        ("kept", &["read nil ok {0 5, 1 0}", "transfer nil ok {:from 0}", "read nil ok {0 -1, 1 6}"]),
        ("lost_money", &["read nil ok [5 0]", "read nil ok [1 3]", "read nil ok [2 2]"]),
        ("lost_money", &["read nil ok {0 2, 1 3}", "read nil ok {0 2, 1 nil}"]),
        ("invented_money", &["read nil ok [5 0]", "read nil ok [5 1]"]),
        ("nothing", &["read nil ok [5 0]"]),
    ];
    expect(Promise::BankTotal, cases);
}

#[test]
fn an_operation_of_another_workload_is_refused_with_its_line() {
    let error = verdict(Promise::EventualSet, &["add 1 ok 1", "remove 1 ok 1"]);
    assert!(error.starts_with("3:1: ") && error.contains("`remove`"), "{error}");
}
