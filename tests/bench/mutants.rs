//! How many mistakes in the code of the node does a sweep notice? `cargo bench --bench mutants` puts mistakes into a copy of the
//! source, all behind one switch. It tries each with those runs of `kraftbed sweep --seeds 1000` that reach it.
//! That takes half an hour.
//!
//! | option | |
//! |---|---|
//! | `--every 10 --first 3` | tries every tenth mistake, from the fourth on; `--every 1` tries all |
//! | `--at src/raft/gate.rs:40` | tries all mistakes of a line, a file or a folder; may be repeated |
//! | `--seeds 1000` | the runs of the sweep |
//! | `--unchanged 40` | gives a mistake up if it changes none of the first 40 runs that reach it |
//!
//! The score is the share of the caught mistakes among those that change a run. The other mistakes are listed, too: they do no harm,
//! or the scenarios lack something. `mutate/src/main.rs` describes the classes of mistakes.

#![expect(clippy::disallowed_methods, clippy::disallowed_types, reason = "a benchmark reads files and clocks")]

#[path = "mutants/program.rs"]
mod program;
#[path = "mutants/runs.rs"]
mod runs;

use std::collections::BTreeMap;
use std::path::Path;
use std::sync::Mutex;
use std::thread;

use program::{Mistake, Program};
use runs::{Ending, SoundRun};

fn main() {
    let arguments: Vec<String> = std::env::args().skip(1).collect();
    let values = |name: &'static str| arguments.windows(2).filter(move |pair| pair[0] == name).map(|pair| &pair[1]);
    let option = |name, default: usize| {
        let parse = |text: &String| text.parse().unwrap_or_else(|_| panic!("{name} is {text}, expected a number"));
        values(name).next().map_or(default, parse)
    };
    let (every, first, unchanged_max) = (option("--every", 10).max(1), option("--first", 0), option("--unchanged", 40));
    let program = Program::build(Path::new(env!("CARGO_MANIFEST_DIR")));
    let sample: Vec<&Mistake> = match values("--at").next() {
        None => program.mistakes.iter().skip(first).step_by(every).collect(),
        Some(_) => program.mistakes.iter().filter(|mistake| values("--at").any(|at| mistake.is_at(at))).collect(),
    };
    let sweep = runs::list(&program, option("--seeds", 1000));
    let sound = in_parallel(sweep, |thread, run| SoundRun::make(&program, thread, run));
    let fates = in_parallel(sample, |thread, mistake| {
        let (fate, details) = judge(&program, thread, mistake, &sound, unchanged_max);
        let Mistake { class, place, code, .. } = mistake;
        println!("{}: {class} at {place}: {code}{details}", FATES[fate as usize]);
        (mistake, fate)
    });
    print_table(&fates);
}

/// The result of a mistake, in the order of the columns.
#[derive(Clone, Copy, PartialEq, Eq)]
enum Fate {
    Caught,
    /// It changes runs, and all of them pass.
    Survived,
    /// It changes none of the runs that were tried.
    WithoutEffect,
    /// No run comes to a state in which it would make a difference.
    NotReached,
}

/// Makes the runs that reach a mistake, until one fails. Returns the end of its line, too.
fn judge(
    program: &Program,
    thread: usize,
    mistake: &Mistake,
    sound: &[SoundRun],
    unchanged_max: usize,
) -> (Fate, String) {
    let (mut tried, mut changed) = (0, 0);
    for sound in sound.iter().filter(|sound| sound.reached.contains(&mistake.number)) {
        tried += 1;
        match sound.run.make(program, thread, mistake.number) {
            Ending::Failed(why) => return (Fate::Caught, format!(" ({why} in {})", sound.run)),
            Ending::Passed { digest, .. } => changed += usize::from(digest != sound.digest),
        }
        if changed == 0 && tried >= unchanged_max {
            break;
        }
    }
    match (tried, changed) {
        (0, _) => (Fate::NotReached, String::new()),
        (_, 0) => (Fate::WithoutEffect, format!(" ({tried} runs)")),
        _ => (Fate::Survived, format!(" (changes {changed} of {tried} runs)")),
    }
}

/// One row for each folder, for each class, and for all.
fn print_table(fates: &[(&Mistake, Fate)]) {
    let mut table: BTreeMap<(u8, String), [usize; FATES.len()]> = BTreeMap::new();
    for &(mistake, fate) in fates {
        let folder = mistake.place.split('/').take(2).collect::<Vec<_>>().join("/");
        for row in [(0, folder), (1, mistake.class.clone()), (2, "all".to_owned())] {
            table.entry(row).or_default()[fate as usize] += 1;
        }
    }
    println!("\n{:<12}{}{:>8}", "", FATES.map(|name| format!("{name:>16}")).concat(), "score");
    for ((_, row), counts) in table {
        let (caught, survived) = (counts[Fate::Caught as usize], counts[Fate::Survived as usize]);
        let score = (100 * caught).checked_div(caught + survived).map_or("-".to_owned(), |score| format!("{score} %"));
        println!("{row:<12}{}{score:>8}", counts.map(|count| format!("{count:>16}")).concat());
    }
}

/// The results of the work for each item, in the order of the items. The work gets the number of its thread.
fn in_parallel<T: Send, R: Send>(items: Vec<T>, work: impl Fn(usize, T) -> R + Sync) -> Vec<R> {
    let (items, results) = (Mutex::new(items.into_iter().enumerate()), Mutex::new(BTreeMap::new()));
    let next = || items.lock().expect("no thread has panicked").next();
    let work_on = |thread| {
        while let Some((index, item)) = next() {
            let result = work(thread, item);
            results.lock().expect("no thread has panicked").insert(index, result);
        }
    };
    thread::scope(|scope| {
        for thread in 0..thread::available_parallelism().map_or(1, usize::from) {
            scope.spawn(move || work_on(thread));
        }
    });
    results.into_inner().expect("no thread has panicked").into_values().collect()
}

const FATES: [&str; 4] = ["caught", "survived", "without effect", "not reached"];
