//! How soon does the default sweep fail if the node has a mistake? `cargo bench --bench first_failure` sweeps with each mistake of
//! `first_failure.txt` until the first failure, and prints the geometric mean of the CPU times.
//!
//! | option | |
//! |---|---|
//! | `--half tuning` | tries the half of the list with which scenarios and weights may be tuned; by default, the half `control` |
//! | `--sweeps 3` | the sweeps for each mistake, from the seeds 1001, 2001 and so on |
//! | `--library FOLDER` | other scenarios than those of the checkout, to try a change without a build |
//!
//! The list has mistakes that took more than 20 runs when it was made. A line names a plant, or a mistake of `mutants`: its class,
//! its file, its code, and which of the equal ones in that file it is.

#![expect(clippy::disallowed_methods, reason = "a benchmark reads files and starts programs")]

#[path = "mutants/program.rs"]
mod program;

use std::fs;
use std::path::Path;
use std::process::Command;

use serde_json::Value;

use program::Program;

fn main() {
    let arguments: Vec<String> = std::env::args().collect();
    let option = |name: &str| arguments.windows(2).find(|pair| pair[0] == name).map(|pair| pair[1].as_str());
    let half = option("--half").unwrap_or("control");
    let sweeps: u64 = option("--sweeps").unwrap_or("3").parse().expect("--sweeps is a number");
    let root = Path::new(env!("CARGO_MANIFEST_DIR"));
    let library = root.join(option("--library").unwrap_or("scenarios"));
    let mistakes: Vec<&str> = LIST.lines().filter_map(|line| line.strip_prefix(half)?.strip_prefix('\t')).collect();
    assert!(!mistakes.is_empty(), "--half is {half}, expected tuning or control");
    let (program, mut all) = (Program::build(root), Vec::new());
    for mistake in mistakes {
        let ends: Vec<End> = (1..=sweeps).map(|number| sweep(&program, &library, mistake, number * 1000 + 1)).collect();
        let runs = ends.iter().map(|end| format!("{}{}", if end.has_failed { "" } else { "over " }, end.runs));
        let (seconds, runs) = (geometric_mean(&ends), runs.collect::<Vec<_>>().join(", "));
        println!("{seconds:6.2} s  {} (runs: {runs})", mistake.replace('\t', " "));
        all.extend(ends);
    }
    let passed = all.iter().filter(|end| !end.has_failed).count();
    println!("geometric mean {:.3} CPU-seconds; {passed} of {} sweeps did not fail", geometric_mean(&all), all.len());
}

/// The end of one sweep.
struct End {
    has_failed: bool,
    runs: u64,
    /// The CPU time of the whole process, which includes the report of the failure.
    seconds: f64,
}

fn sweep(program: &Program, library: &Path, mistake: &str, seed_base: u64) -> End {
    let folder = program.folder.join("target/first-failure");
    drop(fs::remove_dir_all(&folder));
    fs::create_dir_all(&folder).expect("a folder");
    let mut command = Command::new("bash");
    command.args(["-c", r#""$0" "$@"; times >&2"#]).arg(program.path()).arg("sweep").arg("--library").arg(library);
    command.args(["--jobs", "1", "--max-fail", "1", "--seeds", "100000", "--time-limit", "60s", "--output", "json"]);
    command.args(["--events-max", "2000000", "--seed-base", &seed_base.to_string()]).env("LC_ALL", "C");
    let number = match mistake.split('\t').collect::<Vec<_>>()[..] {
        [class, file, code, nth] => {
            let mut equal = program.mistakes.iter().filter(|it| it.is_at(file) && it.class == class && it.code == code);
            let found = equal.nth(nth.parse::<usize>().expect("a number") - 1);
            found.unwrap_or_else(|| panic!("{file} has lost the mistake {code}: replace it in the list")).number
        }
        _ => {
            command.args(["--plant", mistake]);
            program.mistakes.len() + 1
        }
    };
    let output = command.env("KRAFTBED_MISTAKE", number.to_string()).current_dir(folder).output().expect("a process");
    let told: Value = serde_json::from_slice(&output.stdout).unwrap_or_default();
    let stderr = String::from_utf8_lossy(&output.stderr);
    let runs = told["runs"].as_u64().unwrap_or_else(|| panic!("the sweep with {mistake} did not run: {stderr}"));
    // The last line of `times` has the user and system time of the program: `0m1.250s 0m0.016s`.
    let seconds = |time: &str| {
        let (minutes, seconds) = time.strip_suffix('s')?.split_once('m')?;
        Some(60.0 * minutes.parse::<f64>().ok()? + seconds.parse::<f64>().ok()?)
    };
    let times = stderr.lines().last().unwrap_or_default().split(' ');
    End { has_failed: told["failed"] != 0, runs, seconds: times.map(seconds).sum::<Option<f64>>().expect("two times") }
}

fn geometric_mean(ends: &[End]) -> f64 {
    (ends.iter().map(|end| end.seconds.ln()).sum::<f64>() / ends.len() as f64).exp()
}

const LIST: &str = include_str!("first_failure.txt");
