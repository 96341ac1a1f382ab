//! How time and memory grow with the work: `cargo bench --bench costs` prints a table of each kind of work at 1, 10 and 100 times its
//! usual size.
//!
//! Every figure is that of a process of its own, which this program starts: CPU time of all its threads, and the most memory it had.
//! Where cost grows with the work and no faster, a row grows tenfold from column to column, and less while the work is small beside
//! the start of the process.

#![expect(clippy::disallowed_methods, reason = "a benchmark starts processes and reads clocks")]

#[path = "costs/explained.rs"]
mod explained;
#[path = "costs/work.rs"]
mod work;

use std::env;
use std::fs;
use std::process::Command;

use rustix::time::{ClockId, clock_gettime};

use work::{WORK, largest_node_kib};

fn main() {
    let arguments: Vec<String> = env::args().collect();
    if let [_, flag, kind, size] = &arguments[..]
        && flag == MEASURE
    {
        return measure(kind, size.parse().expect("a size is a number"));
    }
    println!(
        "{:<44} {:>10} {:>10} {:>10} {:>10} {:>9} {:>8} {:>8} {:>8}",
        "", "usual size", "s", "x10", "x100", "x100/x10", "MiB", "x10", "x100"
    );
    for work in WORK {
        let cells = [1, 10, 100].map(|times| measured(work.name, work.usual * times));
        let [one, ten, hundred] = cells;
        println!(
            "{:<44} {:>10} {:>10.3} {:>10.3} {:>10.3} {:>9.1} {:>8.0} {:>8.0} {:>8.0}",
            work.name,
            work.usual,
            one.seconds,
            ten.seconds,
            hundred.seconds,
            hundred.seconds / ten.seconds,
            one.mib,
            ten.mib,
            hundred.mib
        );
    }
    let [ten, hundred] = [300, 3_000].map(largest_node_kib);
    println!("the largest node with cleaning, in KiB of its printed state: {ten} in 300 s, {hundred} in 3000 s");
}

/// The time and memory of one process.
#[derive(Clone, Copy)]
struct Cost {
    seconds: f64,
    mib: f64,
}

/// Does the work in a process of its own.
fn measured(name: &str, size: u64) -> Cost {
    let program = env::current_exe().expect("this program has a path");
    let output = Command::new(program).args([MEASURE, name, &size.to_string()]).output().expect("it can be started");
    assert!(output.status.success(), "{name}, {size}: {}", String::from_utf8_lossy(&output.stderr));
    let text = String::from_utf8_lossy(&output.stdout);
    let figures: Vec<f64> = text.split_whitespace().map(|word| word.parse().expect("a figure")).collect();
    Cost { seconds: figures[0], mib: figures[1] }
}

/// Does the work and prints seconds and MiB.
fn measure(kind: &str, size: u64) {
    let work = WORK.iter().find(|work| work.name == kind).expect("a kind of work");
    (work.run)(size);
    let spent = clock_gettime(ClockId::ProcessCPUTime);
    println!("{} {}", spent.tv_sec as f64 + spent.tv_nsec as f64 / 1e9, peak_mib());
}

/// The most memory that this process had. (Linux: `VmHWM` in `proc(5)`.)
fn peak_mib() -> f64 {
    let status = fs::read_to_string("/proc/self/status").expect("Linux tells of each process");
    let line = status.lines().find_map(|line| line.strip_prefix("VmHWM:")).expect("a process has used memory");
    line.trim().trim_end_matches(" kB").parse::<f64>().expect("a number of KiB") / 1024.0
}

/// Tells a process which work to measure.
const MEASURE: &str = "--measure";
