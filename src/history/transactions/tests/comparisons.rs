//! Verdicts, lengths of cycles and sentences, each against a naive twin.

use std::collections::BTreeSet;

use crate::history::transactions::anomaly::{CycleEdge, Kind, Timing};
use crate::history::transactions::checker::infer;
use crate::history::transactions::graph::{Basis, Dependency, Edge};
use crate::history::transactions::groups::Groups;
use crate::history::transactions::paths::{Paths, Rule};
use crate::history::transactions::tests::brute_force::is_possible;
use crate::history::transactions::tests::samples::{Numbers, Sample, Step};
use crate::history::transactions::words::Words;
use crate::history::transactions::{Ending, History, KeyKind, Transaction, check};
use crate::history::workload::promise::Level::{self, *};

#[test]
fn verdicts_are_never_false_alarms_and_are_complete_where_all_dependencies_are_known() {
    let mut words = BTreeSet::new();
    let mut proofs = 0;
    for seed in 0..SAMPLES {
        let sample = Sample::new(seed);
        let conclusion = check(&sample.history(), &Numbers).unwrap();
        words.extend(conclusion.anomalies.iter().map(|anomaly| anomaly.word()));
        for level in [ReadUncommitted, ReadCommitted, SnapshotIsolation, Serializable, StrictSerializable] {
            let is_ruled_out = conclusion.ruled_out().is_some_and(|weakest| weakest <= level);
            // Read uncommitted promises nothing about the order within a read, but the brute force assumes one.
            let is_disordered = conclusion.anomalies.iter().any(|anomaly| anomaly.kind == Kind::IncompatibleOrder);
            let is_proof = conclusion.unordered_keys(level) == 0 && !(level == ReadUncommitted && is_disordered);
            if is_ruled_out || is_proof {
                assert_eq!(is_possible(&sample, level), !is_ruled_out, "{seed} {level:?}\n{sample:?}\n{conclusion:#?}");
            }
            proofs += u64::from(is_proof && !is_ruled_out);
        }
    }
    assert!(proofs > SAMPLES, "{proofs}");
    let cycles = ["G0", "G1c", "G-single", "G2-item"];
    let variants = cycles.iter().flat_map(|kind| ["", "-process", "-realtime"].map(|timing| format!("{kind}{timing}")));
    let others = "G1a G1b G-nonadjacent internal lost-update incompatible-order duplicate-elements garbage-read";
    for word in variants.chain(others.split(' ').map(str::to_owned)) {
        assert!(words.contains(word.as_str()), "no sample has {word}");
    }
}

#[test]
fn each_search_finds_a_shortest_cycle() {
    for seed in 0..SAMPLES / 4 {
        let history = Sample::new(seed).history();
        let (_, edges) = infer(&history, &Words { history: &history, names: &Numbers }).unwrap();
        let count = history.transactions.len();
        let dependencies = Vec::from_iter((0..count).flat_map(|from| dependencies_of(from, count, &edges)));
        let mut paths = Paths::new(&history, edges);
        for timing in [Timing::Untimed, Timing::Process, Timing::RealTime] {
            for kind in [Kind::G1c, Kind::GSingle, Kind::GNonadjacent, Kind::G2Item] {
                let rule = Rule { kind, timing, has_deduced_orders: false };
                let mut found = None;
                let is_exhaustive = paths.search(rule, |cycle| {
                    assert!(obeys(rule, cycle), "{seed} {rule:?}");
                    found = Some(cycle.len());
                    true
                });
                let has_cycle = |&length: &usize| closes(rule, &dependencies, &mut Vec::new(), length);
                assert!(is_exhaustive);
                assert_eq!(found, (2..=count).find(has_cycle), "{seed} {rule:?}");
            }
        }
    }
}

#[test]
fn each_edge_of_a_cycle_has_a_true_sentence() {
    for seed in 0..SAMPLES {
        let sample = Sample::new(seed);
        for anomaly in check(&sample.history(), &Numbers).unwrap().anomalies {
            for (place, edge) in anomaly.cycle.iter().enumerate() {
                assert_eq!(edge.to, anomaly.cycle[(place + 1) % anomaly.cycle.len()].from);
                assert_eq!(edge.from, anomaly.transactions[place]);
                assert!(true_sentences(&sample, edge).contains(&edge.sentence), "{seed} {edge:?}\n{sample:?}");
            }
        }
    }
}

#[test]
fn a_cycle_through_very_many_transactions_needs_no_deep_stack_and_no_quadratic_time() {
    const COUNT: usize = 50_000;
    let mut history = History::default();
    for _ in 0..COUNT {
        history.add_key(KeyKind::List);
    }
    for client in 0..COUNT {
        history.begin(Transaction { client, ending: Ending::Committed, invoked: 0, returned: 1 });
        history.read(client, &[1]);
        history.write((client + 1) % COUNT, 1);
    }
    let anomalies = check(&history, &Numbers).unwrap().anomalies;
    let found = Vec::from_iter(anomalies.iter().map(|anomaly| (anomaly.word(), anomaly.level, anomaly.cycle.len())));
    assert_eq!(found, [("G1c", Level::ReadCommitted, COUNT)]);
    assert!(anomalies[0].message.ends_with("T7 -wr→ … → T0"), "{}", anomalies[0].message);
}

/// The dependencies of a transaction on others, without junctions, and one of each kind.
fn dependencies_of(from: usize, count: usize, edges: &Groups<Edge>) -> Vec<Edge> {
    let mut pending = edges.of(from).to_vec();
    let mut found: Vec<Edge> = Vec::new();
    while let Some(edge) = pending.pop() {
        if edge.to() >= count {
            pending.extend(edges.of(edge.to()).iter().map(|next| edge.ending_with(next)));
        } else if edge.to() != from && !found.iter().any(|other| (other.to(), other.label) == (edge.to(), edge.label)) {
            found.push(edge);
        }
    }
    found
}

/// Whether the path can grow to a cycle of this length that obeys the rule. It begins at its lowest transaction.
fn closes(rule: Rule, dependencies: &[Edge], path: &mut Vec<Edge>, length: usize) -> bool {
    if path.len() == length {
        return path[length - 1].to() == path[0].from() && obeys(rule, path);
    }
    dependencies.iter().any(|edge| {
        let continues = path.last().is_none_or(|last| last.to() == edge.from() && edge.from() > path[0].from());
        if !continues || path.iter().any(|earlier| earlier.from() == edge.from()) {
            return false;
        }
        path.push(*edge);
        let is_closed = closes(rule, dependencies, path, length);
        path.pop();
        is_closed
    })
}

fn obeys(rule: Rule, cycle: &[Edge]) -> bool {
    let labels = Vec::from_iter(cycle.iter().map(|edge| edge.label.unwrap()));
    let is_in_time = labels.iter().all(|label| match (label.dependency, label.basis) {
        _ if label.is_deduced_order() => false,
        (Dependency::Process, _) => rule.timing == Timing::Process,
        (Dependency::RealTime, _) | (_, Basis::RealTime) => rule.timing == Timing::RealTime,
        _ => true,
    });
    let places = Vec::from_iter((0..labels.len()).filter(|&place| labels[place].dependency == Dependency::ReadWrite));
    is_in_time
        && match rule.kind {
            Kind::G1c => places.is_empty(),
            Kind::GSingle => places.len() <= 1,
            Kind::GNonadjacent => places.iter().all(|place| !places.contains(&((place + 1) % labels.len()))),
            _ => true,
        }
}

/// A step in the words of a sentence.
struct Fact {
    who: usize,
    key: usize,
    is_write: bool,
    values: Vec<u32>,
    /// The verb of a write, or "read".
    verb: &'static str,
    shown: String,
    clause: String,
}

fn facts(sample: &Sample) -> Vec<Fact> {
    let mut facts = Vec::new();
    for (who, (transaction, steps)) in sample.transactions.iter().enumerate() {
        for step in steps {
            match step.clone() {
                Step::Write(key, value) => {
                    let verb = if sample.keys[key] == KeyKind::List { "appended" } else { "wrote" };
                    let (shown, clause) = (value.to_string(), format!("T{who} {verb} {value} to key {key}"));
                    facts.push(Fact { who, key, is_write: true, values: vec![value], verb, shown, clause });
                }
                Step::Read(key, values) if transaction.ending == Ending::Committed => {
                    let last_eight = values.iter().skip(values.len().saturating_sub(8));
                    let joined = Vec::from_iter(last_eight.map(u32::to_string)).join(" ");
                    let shown = match sample.keys[key] {
                        KeyKind::List => format!("[{}{joined}]", if values.len() > 8 { "… " } else { "" }),
                        KeyKind::Register if values.is_empty() => "nil".to_owned(),
                        KeyKind::Register => joined,
                    };
                    let clause = format!("T{who} read key {key} as {shown}");
                    facts.push(Fact { who, key, is_write: false, values, verb: "read", shown, clause });
                }
                Step::Read(..) => {}
            }
        }
    }
    facts
}

/// All sentences about two transactions that the sample bears out.
fn true_sentences(sample: &Sample, &CycleEdge { from, to, .. }: &CycleEdge) -> Vec<String> {
    let facts = facts(sample);
    let mut sentences = Vec::new();
    if precedes(sample, from, to) {
        sentences.push(format!("T{from} completed before T{to} began"));
        if sample.transactions[from].0.client == sample.transactions[to].0.client {
            sentences.push(format!("T{from} completed before the same client began T{to}"));
        }
    }
    for cause in facts.iter().filter(|fact| fact.who == from) {
        for effect in facts.iter().filter(|fact| fact.who == to && fact.key == cause.key) {
            let (clause, later) = (&cause.clause, &effect.shown);
            if cause.is_write && !effect.is_write && effect.values.contains(&cause.values[0]) {
                sentences.push(format!("{clause}, and T{to} read it"));
            }
            if !effect.is_write {
                continue;
            }
            let is_complete = cause.values.is_empty() || sample.keys[cause.key] == KeyKind::List;
            if !cause.is_write && is_complete && !cause.values.contains(&effect.values[0]) {
                sentences.push(format!("{clause}, and so missed the {later} that T{to} {}", effect.verb));
            }
            let reasons = true_reasons(sample, &facts, [cause, effect]);
            sentences.extend(reasons.iter().map(|reason| match sample.keys[cause.key] {
                KeyKind::List => format!("{clause} before T{to} appended {later}: {reason}"),
                KeyKind::Register => format!("{clause}, and the {later} that T{to} wrote must be newer: {reason}"),
            }));
        }
    }
    sentences
}

/// All true reasons why the value of the first step is older than that of the second.
fn true_reasons(sample: &Sample, facts: &[Fact], [cause, effect]: [&Fact; 2]) -> Vec<String> {
    let (earlier, later) = (&cause.shown, &effect.shown);
    let on_key = || facts.iter().filter(|fact| fact.key == cause.key);
    let mut reasons = Vec::new();
    for read in on_key().filter(|fact| !fact.is_write) {
        let place = |fact: &Fact| read.values.iter().position(|value| fact.values.first() == Some(value));
        match (place(cause), place(effect)) {
            (Some(one), Some(other)) if one < other => reasons.push(format!("T{} read them in this order", read.who)),
            (Some(_), None) => reasons.push(format!("T{} read {earlier} without {later}", read.who)),
            _ => {}
        }
        if read.who == effect.who && read.values == cause.values {
            reasons.push(format!("T{} read {earlier} too, and then wrote", read.who));
        }
    }
    for first in on_key().filter(|fact| fact.values == cause.values) {
        for second in on_key().filter(|fact| fact.values == effect.values) {
            let party = |fact: &Fact, own: &Fact| match std::ptr::eq(fact, own) {
                true => format!("T{}", fact.who),
                false => format!("T{}, which {} {},", fact.who, fact.verb, fact.shown),
            };
            if precedes(sample, first.who, second.who) {
                reasons.push(format!("{} completed before {} began", party(first, cause), party(second, effect)));
            }
            let is_of_first = |read: &&Fact| {
                facts.iter().any(|write| write.is_write && write.who == first.who && write.values == read.values)
            };
            let sightings = facts.iter().filter(|fact| !fact.is_write && fact.who == second.who).filter(is_of_first);
            for sighting in sightings.filter(|_| first.is_write && !second.is_write) {
                let seen = format!("T{}, the writer of {earlier}, on key {}", first.who, sighting.key);
                reasons.push(format!("T{} read {later}, although it saw {seen}", second.who));
            }
        }
    }
    reasons
}

fn precedes(sample: &Sample, one: usize, other: usize) -> bool {
    let (one, other) = (sample.transactions[one].0, sample.transactions[other].0);
    one.ending == Ending::Committed && one.returned < other.invoked
}

const SAMPLES: u64 = 20_000;
