//! The kinds of work whose cost is measured, each at any size.

use std::fmt::Write as _;
use std::hint::black_box;

use kraftbed::campaign::check::{Options, Verdict, check};
use kraftbed::check::all;
use kraftbed::foreign::run_full;
use kraftbed::history::Model;
use kraftbed::history::engine::Budget;
use kraftbed::history::engine::decide;
use kraftbed::history::format::Hints;
use kraftbed::history::objects::{Action, Clock, Entry, NIL, OPEN, ObjectHistory};
use kraftbed::outcome;
use kraftbed::scenario::Scenario;
use kraftbed::sim::recorder::Trace;
use kraftbed::sim::{RunOptions, World};
use kraftbed::time::Instant;

use crate::explained::{self, explain};

/// One kind of work.
pub struct Work {
    pub name: &'static str,
    /// The size that most people bring.
    pub usual: u64,
    pub run: fn(u64),
}

/// All kinds.
pub const WORK: &[Work] = &[
    Work { name: "three runs with faults, virtual seconds", usual: 30, run: |seconds| long_runs(seconds, "") },
    Work { name: "the same with cleaning", usual: 30, run: |seconds| long_runs(seconds, CLEANING) },
    Work { name: "appends without faults, operations", usual: 1_000, run: |size| operations("append", size) },
    Work { name: "producers without faults, operations", usual: 1_000, run: |size| operations("producer", size) },
    Work { name: "scenario on one line, decisions", usual: 1_000, run: one_line },
    Work { name: "check a file, operations", usual: 1_000, run: read_and_check },
    Work { name: "queue, a twentieth of dequeues unanswered", usual: 1_000, run: open_dequeues },
    Work { name: "unanswered compare-and-sets of one key", usual: 300, run: unanswered },
    Work { name: "explain a set that lost an element", usual: 1_000, run: |size| explained_kind(0, size) },
    Work { name: "explain a queue that lost an element", usual: 1_000, run: |size| explained_kind(1, size) },
    Work { name: "explain a lock that is granted twice", usual: 1_000, run: |size| explained_kind(2, size) },
    Work { name: "explain a lock without answered releases", usual: 1_000, run: |size| explained_kind(3, size) },
    Work { name: "explain a stale read of a register", usual: 1_000, run: |size| explained_kind(4, size) },
];

/// The settings of a long run whose nodes clean their logs.
const CLEANING: &str = r#""cleanup": "delete", "snapshot_bytes": 16384, "retention_bytes": 65536"#;

/// For a long run with cleaning, the largest node in KiB at any tenth second: see [`World::largest_node`].
pub fn largest_node_kib(seconds: u64) -> usize {
    let plan = scenario(&long_run(seconds, CLEANING)).draw_full(1, "costs");
    let mut world = World::with_full_plan(&plan, Trace::Digest);
    world.begin();
    let size_at = |second: u64| {
        while world.step(Some(Instant(second * 1_000_000_000))) {}
        world.largest_node() >> 10
    };
    (10..=seconds).step_by(10).map(size_at).max().unwrap_or(0)
}

/// Each seed has other faults and clients, and so other costs.
fn long_runs(seconds: u64, settings: &str) {
    (1..=3).for_each(|seed| passes(seed, &long_run(seconds, settings)));
}

fn long_run(seconds: u64, settings: &str) -> String {
    format!(
        r#"{{ "about": "Long.", "version": 1, "voters": 3, "duration": "{seconds}s", "settings": {{ {settings} }},
            "workload": [{{ "clients": 3, "kind": "append", "rate": "20/s" }}],
            "faults": {{ "swarm": ["network", "disk", "process", "clock"] }} }}"#
    )
}

fn operations(kind: &str, count: u64) {
    passes(
        1,
        &format!(
            r#"{{ "about": "Much to do.", "version": 1, "voters": 3,
            "workload": [{{ "clients": 3, "kind": "{kind}", "operations": {count} }}] }}"#
        ),
    );
}

fn passes(seed: u64, text: &str) {
    let finished = run_full(&scenario(text).draw_full(seed, "costs"), RunOptions::default());
    assert_eq!(finished.outcome.verdict, outcome::Verdict::Passed);
}

fn scenario(text: &str) -> Scenario {
    let properties: Vec<&str> = all().into_iter().map(|(name, _)| name).collect();
    Scenario::parse("costs.json", text, &properties).unwrap_or_else(|error| panic!("{error}"))
}

fn one_line(decisions: u64) {
    let mut text = r#"{"about":"One line.","version":1,"voters":1,"decisions":["#.to_owned();
    for number in 0..decisions {
        let comma = if number == 0 { "" } else { "," };
        write!(text, r#"{comma}{{"stream":"link 1>2","n":{number},"is":7}}"#).expect("a text takes all");
    }
    black_box(scenario(&(text + "]}")));
}

fn read_and_check(operations: u64) {
    let mut text = "{\"kraftbed_history\":1,\"clock\":\"nanoseconds\"}\n".to_owned();
    for number in 0..operations / 2 {
        let (write, read) = (number * 20, number * 20 + 10);
        for (f, at) in [("write", write), ("read", read)] {
            let (returned, client) = (at + 5, number % 5);
            writeln!(
                text,
                r#"{{"client":{client},"invoked":{at},"returned":{returned},"f":"{f}","value":{number},"outcome":"ok"}}"#
            )
            .expect("a text takes all");
        }
    }
    let hints = Hints::default();
    let options = Options { hints, time_max: None, bytes_max: u64::MAX, steps_max: u64::MAX, jobs: 1 };
    let checked = check(text.as_bytes(), &options, &|_, _| {}).unwrap_or_else(|error| panic!("{error}"));
    assert_eq!(checked.verdict, Verdict::Linearizable);
}

/// One entry after the other; those that are open never returned.
fn history(model: Model, values: u64, entries: impl Iterator<Item = (Action, u32, u32, bool)>) -> ObjectHistory {
    let mut history = ObjectHistory::new(model, Clock::Events);
    (0..values).for_each(|value| _ = history.values.name(&value.to_string()));
    history.entries = (0..)
        .step_by(2)
        .zip(entries)
        .map(|(call, (action, a, b, is_open))| {
            let ret = if is_open { OPEN } else { call + 1 };
            Entry { action, a, b, key: NIL, process: call, call, ret }
        })
        .collect();
    history
}

fn is_legal(history: &ObjectHistory) {
    let part = &decide::parts(history)[0];
    assert_eq!(decide::decide(history, part, &Budget::BOUNDLESS).verdict, decide::Verdict::Linearizable);
}

/// Every twentieth element is taken by a dequeue that never returns.
fn open_dequeues(operations: u64) {
    let entries = (1..operations as u32 / 2).flat_map(|element| {
        let is_open = element % 20 == 0;
        let (action, taken) = if is_open { (Action::Take, NIL) } else { (Action::Remove, element) };
        [(Action::Insert, element, NIL, false), (action, taken, NIL, is_open)]
    });
    is_legal(&history(Model::Queue, operations, entries));
}

/// Ten of them must have happened.
fn unanswered(count: u64) {
    let open = (0..count).map(|_| (Action::Cas, 1, 2, true));
    let seen = (0..10).flat_map(|_| [(Action::Write, 1, NIL, false), (Action::Read, 2, NIL, false)]);
    is_legal(&history(Model::CasRegister, 4, open.chain(seen)));
}

fn explained_kind(kind: usize, operations: u64) {
    let (_, make) = explained::MADE[kind];
    black_box(explain(&make(operations as u32)));
}
