//! The runs of a sweep, each made by a process of its own, with one mistake or none.

use std::collections::BTreeSet;
use std::fmt;
use std::fs;
use std::process::{Command, Output};

use serde_json::Value;

use crate::program::Program;

/// A scenario with a seed.
pub struct Run {
    /// The path below the root of the checkout.
    scenario: String,
    seed: u64,
}

/// A run without a mistake.
pub struct SoundRun {
    pub run: Run,
    pub digest: String,
    /// The numbers of the mistakes that would make a difference in it.
    pub reached: BTreeSet<usize>,
}

pub enum Ending {
    Passed {
        digest: String,
        reached: BTreeSet<usize>,
    },
    /// With the violated property, or another reason.
    Failed(String),
}

/// The runs of a general sweep, in the order of their seeds.
pub fn list(program: &Program, seeds: usize) -> Vec<Run> {
    // The runs end at once; only their names are needed.
    let mut command = Command::new(program.path());
    command.args(["sweep", "--events-max", "1", "--index", "target/listed", "--seeds", &seeds.to_string()]);
    command.current_dir(&program.folder).output().expect("a process");
    let index = fs::read(program.folder.join("target/listed/sweep.json")).expect("the index of the sweep");
    let index: Value = serde_json::from_slice(&index).expect("JSON");
    let read = |run: &Value| Some(Run { scenario: run["scenario"].as_str()?.to_owned(), seed: run["seed"].as_u64()? });
    let mut runs: Vec<Run> = index["runs"].as_array().expect("runs").iter().filter_map(read).collect();
    runs.sort_by_key(|run| run.seed);
    runs
}

impl Run {
    /// Makes the run with a mistake; 0 is none. Each thread has a folder for its results.
    pub fn make(&self, program: &Program, thread: usize, mistake: usize) -> Ending {
        let folder = program.folder.join(format!("target/thread-{thread}"));
        fs::create_dir_all(&folder).expect("a folder");
        let mut command = Command::new("sh");
        command.args(["-c", LIMITED]).arg(program.path()).arg("sweep").arg(program.folder.join(&self.scenario));
        command.args(["--seeds", "1", "--seed-base", &self.seed.to_string(), "--check-determinism", "0"]);
        command.args(["--events-max", "2000000", "--output", "json"]).env("KRAFTBED_MISTAKE", mistake.to_string());
        ending(&command.current_dir(folder).output().expect("a process"))
    }
}

impl fmt::Display for Run {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(f, "{}, seed {}", self.scenario, self.seed)
    }
}

impl SoundRun {
    pub fn make(program: &Program, thread: usize, run: Run) -> SoundRun {
        match run.make(program, thread, 0) {
            Ending::Passed { digest, reached } => SoundRun { run, digest, reached },
            Ending::Failed(why) => panic!("{run} fails without a mistake: {why}"),
        }
    }
}

fn ending(output: &Output) -> Ending {
    let told: Value = serde_json::from_slice(&output.stdout).unwrap_or_default();
    if !output.status.success() {
        let why = told["failures"][0]["property"].as_str().or(told["verdict"].as_str());
        return Ending::Failed(why.map_or_else(|| output.status.to_string(), str::to_owned));
    }
    let number = |line: &str| line.strip_prefix("reached ")?.parse().ok();
    let reached = String::from_utf8_lossy(&output.stderr).lines().filter_map(number).collect();
    Ending::Passed { digest: told["digest"].to_string(), reached }
}

/// A mistake may let a node loop for ever, and fill the memory. The limits are 10 s of CPU time and 4 GB.
const LIMITED: &str = r#"ulimit -t 10; ulimit -v 4000000; exec "$0" "$@""#;
