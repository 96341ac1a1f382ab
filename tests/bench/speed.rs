//! What the machine can do, and what of it is left when everything is on. `cargo bench` prints a table.
//!
//! Figures of one machine say little, so each is shown beside a bare event loop of the same minute: pop the earliest
//! event, call a boxed node, draw, push a new one. That loop is the ceiling; the ratio is the result.
//!
//! ```sh
//! cargo bench --bench speed | tee earlier.txt
//! cargo bench --bench speed -- --compare earlier.txt    # fails if an event costs 2 % more instructions, or 25 % more time
//! ```
#![expect(clippy::disallowed_methods, reason = "a benchmark starts processes and reads files")]

mod ceiling;
mod measured;
mod price;

use std::env;
use std::ffi::OsStr;
use std::fs;
use std::hint::black_box;
use std::process;

use kraftbed::check;
use kraftbed::history::{Invocation, Operation};
use kraftbed::protocol::Frame;
use kraftbed::record::{BatchBuilder, RecordBatch};
use kraftbed::scenario::Scenario;
use kraftbed::scenario::plan::Plan;
use kraftbed::sim::recorder::Trace;
use kraftbed::sim::{RunOptions, World, run};
use kraftbed::time::Timestamp;

use price::Price;

fn main() {
    let arguments: Vec<String> = env::args().skip(1).filter(|argument| argument != "--bench").collect();
    match &arguments.iter().map(String::as_str).collect::<Vec<_>>()[..] {
        [] => {
            show_all();
            show_prices();
        }
        [COMPARE, file] => {
            let earlier = fs::read_to_string(file).unwrap_or_else(|error| refuse(&format!("{file}: {error}")));
            let verdict = show_prices().compare(&earlier);
            println!("{}", verdict.as_ref().unwrap_or_else(|worse| worse));
            process::exit(i32::from(verdict.is_err()));
        }
        [RUN] => {
            let (events, messages) = run_seeds(&scenario("standard"));
            println!("{events} {messages}");
        }
        others => {
            refuse(&format!("expected no arguments or {COMPARE} FILE, found {}", others.join(" ")));
        }
    }
}

fn refuse(why: &str) -> ! {
    eprintln!("{why}");
    process::exit(2);
}

/// Prints the prices of an event and of a message. Returns the price of an event.
fn show_prices() -> Price {
    let ceiling = rate(2_000_000, ceiling::events);
    let program = env::current_exe().expect("this program has a path");
    let process = measured::run([program.as_os_str(), OsStr::new(RUN)]).expect("this program runs");
    let counts: Vec<f64> =
        process.output.split_whitespace().take(2).map(|count| count.parse().expect("a number")).collect();
    let ours = Price::of("standard: an event, everything on", &process, counts[0], ceiling);
    ours.show();
    Price::of("standard: a message, with its other events", &process, counts[1], ceiling).show();
    ours
}

/// Runs the seeds, and returns the numbers of their events and messages.
fn run_seeds(scenario: &Scenario) -> (u64, u64) {
    (0..SEEDS).fold((0, 0), |(events, messages), seed| {
        let outcome = run(&scenario.draw(seed, "standard"), RunOptions::default()).outcome;
        (events + outcome.events, messages + outcome.messages)
    })
}

fn show_all() {
    // First, before other figures leave freed memory behind.
    long_run();
    let ceiling = rate(2_000_000, ceiling::events);
    let show = |name: &str, per_second: f64| {
        let nanos = 1e9 / per_second;
        println!("{name:<44} {per_second:>12.0}/s {nanos:>12.0} ns {:>10.1} x bare event", ceiling / per_second);
    };
    show("bare event loop, 100 pending", ceiling);
    show("record batch of 100 B: parse and verify", rate(500_000, parse));
    show("record batch of 100 B: build", rate(500_000, build));

    let standard = scenario("standard");
    let started = cpu_seconds();
    let (events, _) = run_seeds(&standard);
    let seconds = cpu_seconds() - started;
    show("standard: events, everything on", events as f64 / seconds);
    show("standard: seeds", SEEDS as f64 / seconds);
    let plan = standard.draw(1, "standard");
    show("standard: start of a world", rate(2_000, |count| begin(&plan, count)));
}

/// How many times in a second of a processor `work` gets done; it is told how often, and done once before, to warm up.
fn rate(count: u64, mut work: impl FnMut(u64)) -> f64 {
    work(count / 10);
    let started = cpu_seconds();
    work(count);
    count as f64 / (cpu_seconds() - started)
}

/// What this thread has had of a processor so far, so that neighbours do not count.
fn cpu_seconds() -> f64 {
    let text = fs::read_to_string("/proc/thread-self/schedstat").expect("a Linux kernel that counts");
    let nanos: u64 = text.split_whitespace().next().and_then(|digits| digits.parse().ok()).expect("nanoseconds");
    nanos as f64 / 1e9
}

fn batch() -> RecordBatch {
    let mut builder = BatchBuilder::new(Timestamp(0));
    builder.push(None, Some(&[7; 100]));
    builder.build()
}

fn build(count: u64) {
    for _ in 0..count {
        black_box(batch());
    }
}

fn parse(count: u64) {
    let mut parts = Vec::new();
    batch().gather(&mut parts);
    let bytes = Frame { parts: [vec![vec![0; 4].into()], parts].concat().into() }.payload();
    for _ in 0..count {
        black_box(RecordBatch::parse(&bytes).expect("a batch"));
    }
}

fn begin(plan: &Plan, count: u64) {
    for _ in 0..count {
        let mut world = World::new(plan, Trace::Digest);
        world.begin();
        black_box(&world);
    }
}

/// Memory over virtual time, with a short tail of the log in memory: what grows must be the log on the disks, the history,
/// and a mark a batch, so each third grows like the one before, and little more than the first two.
fn long_run() {
    let text = r#"{
        "about": "One quiet hour.", "version": 1, "voters": 3, "duration": "1h",
        "settings": { "log_tail_bytes": 65536 },
        "workload": [{ "clients": 1, "kind": "append", "rate": "10/s", "reads": "none" }]
    }"#;
    let plan = parsed("hour.json", text).draw(1, "hour");
    let mut world = World::new(&plan, Trace::Digest);
    world.begin();
    println!("one hour of ten writes a second:");
    let started = resident();
    let mut before = started;
    for third in 1..=3u64 {
        let until = kraftbed::time::Instant(third * 1_200_000_000_000);
        while world.step(Some(until)) {}
        let now = resident();
        println!("  {:>3} min: {:>8} KiB resident, {:+} KiB", third * 20, now, now - before);
        before = now;
    }
    println!("  {:?}", world.holdings());
    let finished = world.finish();
    let log: usize = finished.disks.iter().flatten().map(|(_, bytes)| bytes.len()).sum();
    let history: usize = finished.history.iter().map(bytes_of).sum();
    println!("  log {} KiB on three disks, history {} KiB", log / 1024, history / 1024);
    let books = (before - started) * 1024 - (log + history) as i64;
    let (by_batch, by_byte) = (books / finished.history.len() as i64, books as f64 / log as f64);
    println!("  above both: {} KiB an hour, {by_batch} B a batch, {by_byte:.2} B a byte of the log", books / 1024);
}

/// What an operation of a history takes.
fn bytes_of(operation: &Operation) -> usize {
    let values = match &operation.ask {
        Invocation::Append { values } => size_of_val(values.as_slice()),
        _ => 0,
    };
    size_of::<Operation>() + values
}

/// Resident memory of this process, KiB.
fn resident() -> i64 {
    let status = fs::read_to_string("/proc/self/status").unwrap_or_default();
    let line = status.lines().find_map(|line| line.strip_prefix("VmRSS:")).unwrap_or("0");
    line.split_whitespace().next().and_then(|digits| digits.parse().ok()).unwrap_or(0)
}

fn scenario(name: &str) -> Scenario {
    let file = format!("{}/scenarios/{name}.json", env!("CARGO_MANIFEST_DIR"));
    parsed(name, &fs::read_to_string(file).expect("a scenario of the library"))
}

fn parsed(file: &str, text: &str) -> Scenario {
    let properties: Vec<&str> = check::all().into_iter().map(|(name, _)| name).collect();
    Scenario::parse(file, text, &properties).expect("a scenario")
}

const SEEDS: u64 = 60;

const COMPARE: &str = "--compare";
/// Only runs the seeds and prints the number of events. The benchmark starts itself with it.
const RUN: &str = "--run";
