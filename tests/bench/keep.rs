//! Does a kept failure still show its bug after a harmless change of the core?
//!
//! For each core, the benchmark takes the first candidates that pass 20 runs of the default sweep, and fail later. It keeps the
//! first failure, makes the edits of `tests/bugs/harmless.toml`, and sweeps the kept file with and without the bug. The CPU
//! time of a sweep is the one that it reports, which includes the core's start and the recording of the failure.
//!
//! Each step leaves its files in `target/tmp/keep/results`, and is not made again. Remove that folder for a new measurement.
#![expect(clippy::disallowed_methods, reason = "a benchmark writes files and starts programs")]

#[path = "../bugs/mod.rs"]
mod bugs;
#[expect(dead_code, reason = "other benchmarks count instructions")]
mod measured;

use std::cell::LazyCell;
use std::collections::BTreeMap;
use std::fs;
use std::path::{Path, PathBuf};
use std::sync::LazyLock;

use clap::Parser;
use serde::{Deserialize, Serialize};
use serde_json::Value;

use bugs::inject::{Build, Injector};
use bugs::{Edit, List, Source};

#[derive(Parser)]
struct Options {
    /// Measure only these cores.
    #[arg(value_parser = CORES.map(|core| core.name))]
    cores: Vec<String>,
    /// The build of kraftbed to measure. It must have the source of this checkout.
    #[arg(long, default_value = env!("CARGO_BIN_EXE_kraftbed"), value_parser = |path: &str| fs::canonicalize(path))]
    program: PathBuf,
    /// The wall time of each search, in place of the core's own. A busy machine needs more.
    #[arg(long)]
    time_limit: Option<String>,
    /// Only choose the bugs.
    #[arg(long)]
    choose: bool,
    /// cargo passes it.
    #[arg(long, hide = true)]
    bench: bool,
}

fn main() {
    let (options, lists, mut rows) = (Options::parse(), bugs::lists(), Vec::new());
    let harmless: BTreeMap<String, Vec<Edit>> = toml::from_str(include_str!("../bugs/harmless.toml")).expect("edits");
    for core in CORES.iter().filter(|core| options.cores.is_empty() || options.cores.iter().any(|it| it == core.name)) {
        let mut left = core.bugs;
        for list in core.lists.iter().map(|name| lists.iter().find(|list| list.name == *name).expect(name)) {
            let mut changed = Injector::new(list);
            (changed.harmless, changed.profile) = (&harmless[core.name], "quick");
            let trials = candidates(list).into_iter().map(|bug| Trial { options: &options, core, list, bug });
            for (failure, trial) in trials.filter_map(|trial| Some((trial.find()?, trial))).take(left) {
                left -= 1;
                rows.extend((!options.choose).then(|| trial.measure(&failure, &changed)));
            }
        }
    }
    if !rows.is_empty() {
        summarize(&rows);
    }
}

/// Our node has the plants of `first_failure.txt` from its end, because scenarios were tuned with its first half. Then come the
/// other plants that `hunt` does not catch in the scenario `standard`.
fn candidates(list: &List) -> Vec<&str> {
    static HUNT: LazyLock<Value> =
        LazyLock::new(|| include_str!("../../sim-results/summary/hunt.json").parse().expect("JSON"));
    if list.source != Some(Source::Node) {
        return list.bugs.keys().map(String::as_str).collect();
    }
    let mistakes = include_str!("first_failure.txt").lines().rev().filter_map(|line| line.split_once('\t'));
    let listed = Vec::from_iter(mistakes.map(|(_, mistake)| mistake).filter(|mistake| !mistake.contains('\t')));
    let uncaught = HUNT["plants"].as_array().into_iter().flatten().filter(|it| it["failed_in_standard"] == 0);
    let others = uncaught.filter_map(|it| it["plant"].as_str()).filter(|plant| !listed.contains(plant));
    listed.iter().copied().chain(others).collect()
}

fn summarize(rows: &[Row]) {
    let count = |is_counted: fn(&Row) -> bool| rows.iter().filter(|row| is_counted(row)).count();
    let median = |figure: fn(&Row) -> f64| {
        let mut all = Vec::from_iter(rows.iter().map(figure));
        all.sort_by(f64::total_cmp);
        all[(all.len() - 1) / 2].midpoint(all[all.len() / 2])
    };
    println!("{} bugs, {} too rare for a promise", rows.len(), count(|it| it.is_too_rare));
    println!("replays: {} take another course, {} pass", count(|it| it.replay_differs), count(|it| it.replay_passes));
    println!("kept files: {} fail with the bug, {} pass without it", count(|it| it.fails), count(|it| it.fix_passes));
    println!("median search: {:.0} CPU-seconds", median(|it| it.search_seconds));
    println!("median CPU time to the first failure: {:.3} of the default sweep's", median(|it| it.cpu_share));
}

struct Core {
    /// Its key in `harmless.toml`.
    name: &'static str,
    lists: &'static [&'static str],
    bugs: usize,
    /// A candidate that passes so many runs is left out.
    runs_max: u64,
    time_limit: &'static str,
}

/// The steps with one bug.
struct Trial<'a> {
    options: &'a Options,
    core: &'a Core,
    list: &'a List,
    bug: &'a str,
}

/// The first failure of the default sweep.
struct Failure {
    /// Its result, below the folder of the bug.
    folder: String,
    sweep_seconds: f64,
}

/// The measurement of one bug.
struct Row {
    search_seconds: f64,
    is_too_rare: bool,
    replay_differs: bool,
    replay_passes: bool,
    /// With the kind of violation that was kept.
    fails: bool,
    fix_passes: bool,
    /// Infinite if the kept file does not fail.
    cpu_share: f64,
}

/// A call of kraftbed that has ended.
#[derive(Deserialize, Serialize)]
struct Step {
    exit: u8,
    cpu_seconds: f64,
    /// Its output, if that is JSON.
    report: Value,
}

impl Trial<'_> {
    /// `None` if the default sweep fails too soon, or not at all.
    fn find(&self) -> Option<Failure> {
        let words = format!("{SWEEP} --max-fail 1 --seeds {}", self.core.runs_max);
        let sweep = self.step("default", || self.command(&self.unchanged(), &self.with_plant(&words)));
        let index = self.read("default/sim-results/sweep/sweep.json");
        // The seeds of the default sweep count its runs.
        let Some(first) = failures(&index).min_by_key(|it| it["seed"].as_u64()) else {
            println!("{}: no failure; {sweep}", self.bug);
            return None;
        };
        println!("{}: run {} fails {}; {sweep}", self.bug, first["seed"], first["signature"]);
        let folder = format!("default/sim-results/sweep/{}", first["folder"].as_str().expect("a stored result"));
        (first["seed"].as_u64() > Some(20)).then(|| Failure { folder, sweep_seconds: sweep.reported_seconds() })
    }

    /// The changed core replaces the unchanged one at its path, which the stored result names.
    fn measure(&self, Failure { folder, sweep_seconds }: &Failure, injector: &Injector<'_>) -> Row {
        let limit = self.options.time_limit.as_deref().unwrap_or(self.core.time_limit);
        let words = format!("keep ../{folder} --to ../kept --jobs 1 --time-limit {limit}");
        let search = self.step("keep", || self.without_core(&self.unchanged(), &words));
        let changed =
            LazyCell::new(|| if self.is_plant() { injector.without_bug() } else { injector.with_bug(self.bug) });
        let replay = self.step("replay", || self.without_core(&changed, &format!("run ../{folder} --output json")));
        let sweep = format!("{SWEEP} ../kept");
        let with_bug = self.step("changed", || self.command(&changed, &self.with_plant(&sweep)));
        // The changed node is not optimized, so the unchanged one gives the time, and makes the many runs without the bug.
        let timed =
            self.is_plant().then(|| self.step("timed", || self.command(&self.unchanged(), &self.with_plant(&sweep))));
        let timed = timed.as_ref().unwrap_or(&with_bug);
        let correct = || if self.is_plant() { self.unchanged() } else { injector.without_bug() };
        let fixed = self.step("fixed", || self.command(&correct(), &sweep));
        println!("    keep: exit {}, {:.0} CPU-seconds; replay: exit {}", search.exit, search.cpu_seconds, replay.exit);
        println!("    changed: {with_bug}; timed: {timed}; without the bug: {fixed}");
        let stored = self.read(&format!("{folder}/verdict.json"));
        let fails = |step: &Step| failures(&step.report).any(|it| it["signature"] == stored["signature"]);
        Row {
            search_seconds: search.cpu_seconds,
            is_too_rare: search.exit != 0,
            replay_differs: replay.report["digest"] != stored["digest"],
            replay_passes: replay.exit == 0,
            fails: fails(&with_bug),
            fix_passes: fixed.exit == 0,
            cpu_share: if fails(timed) { timed.reported_seconds() / sweep_seconds } else { f64::INFINITY },
        }
    }

    /// Runs a command in a folder of its own, unless its result is there.
    fn step(&self, name: &str, command: impl FnOnce() -> Vec<String>) -> Step {
        let folder = self.folder().join(name);
        if let Ok(stored) = fs::read(folder.join("step.json")) {
            return serde_json::from_slice(&stored).expect("a step");
        }
        fs::create_dir_all(&folder).expect("target/tmp can be written");
        let shell = ["sh", "-c", r#"cd "$0" && "$@" >stdout 2>stderr; echo $?"#, &folder.display().to_string()]
            .map(String::from);
        let process = measured::run(shell.into_iter().chain(command())).expect("a shell");
        let exit = process.output.lines().next().and_then(|line| line.parse().ok()).expect("an exit code");
        assert!(VERDICTS.contains(&exit), "{}: exit code {exit}; expected one of {VERDICTS:?}", folder.display());
        let step = Step { exit, cpu_seconds: process.seconds, report: self.read(&format!("{name}/stdout")) };
        fs::write(folder.join("step.json"), serde_json::to_vec(&step).expect("JSON")).expect("a file in target/tmp");
        step
    }

    fn unchanged(&self) -> Build {
        if self.is_plant() {
            Build::Node(self.options.program.clone())
        } else {
            Injector::new(self.list).with_bug(self.bug)
        }
    }

    fn command(&self, build: &Build, words: &str) -> Vec<String> {
        let mut command = self.without_core(build, words);
        if let Build::Core(core) = build {
            command.push(format!("--core={core}"));
        }
        command
    }

    fn without_core(&self, build: &Build, words: &str) -> Vec<String> {
        let program = if let Build::Node(program) = build { program } else { &self.options.program };
        [program.display().to_string()].into_iter().chain(words.split(' ').map(String::from)).collect()
    }

    fn with_plant(&self, words: &str) -> String {
        if self.is_plant() { format!("{words} --plant {}", self.bug) } else { words.to_owned() }
    }

    fn is_plant(&self) -> bool {
        self.list.source == Some(Source::Node)
    }

    fn read(&self, file: &str) -> Value {
        serde_json::from_slice(&fs::read(self.folder().join(file)).expect(file)).unwrap_or_default()
    }

    fn folder(&self) -> PathBuf {
        Path::new(env!("CARGO_TARGET_TMPDIR")).join("keep/results").join(self.bug.replace(' ', "_"))
    }
}

impl Step {
    /// The CPU time of a sweep, without the build of its core.
    fn reported_seconds(&self) -> f64 {
        self.report["cpu_seconds"].as_f64().expect("the report of a sweep")
    }
}

impl std::fmt::Display for Step {
    fn fmt(&self, out: &mut std::fmt::Formatter<'_>) -> std::fmt::Result {
        write!(out, "exit {}, {} runs, {:.2} s", self.exit, self.report["runs"], self.reported_seconds())
    }
}

fn failures(sweep: &Value) -> impl Iterator<Item = &Value> {
    sweep["failures"].as_array().into_iter().flatten().filter(|it| it["as_expected"] != true)
}

const CORES: [Core; 3] = [
    Core { name: "node", lists: &["unseen/node"], bugs: 15, runs_max: 1000, time_limit: "20s" },
    Core { name: "go", lists: &["rare/go_example"], bugs: 3, runs_max: 300, time_limit: "50s" },
    Core { name: "kafka", lists: &["real/kafka"], bugs: 2, runs_max: 300, time_limit: "120s" },
];

const SWEEP: &str = "sweep --jobs 1 --seed-base 1 --output json";

/// The exit codes that are a result, and not a mistake of the benchmark.
const VERDICTS: [u8; 5] = [0, 1, 3, 5, 7];
