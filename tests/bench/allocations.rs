//! Counts the allocations for each event of a run: `cargo bench --bench allocations`. Other load on the machine does not
//! change the counts. A buffer that grows counts again.
//!
//! To list the allocations by their source:
//!
//! ```sh
//! heaptrack --output /tmp/heap target/release/kraftbed sweep --seeds 150 --jobs 1 --check-determinism 0
//! heaptrack_print --print-peaks 0 --print-temporary 0 --merge-backtraces 0 --peak-limit 40 /tmp/heap.*
//! ```

use kraftbed::campaign::{Library, Named, Run};

fn main() {
    let library = Library::built_in();
    let standard = library.find("standard").expect("a scenario of the library");
    show("standard, 60 seeds", (1..=60).map(|seed| (&standard[0], seed)));
    let all = library.sound().expect("the scenarios of the library");
    show("each scenario of the default sweep once", all.iter().zip(1..));
}

/// Makes these runs, and prints a line for all of them. A seed that a scenario pins comes first.
fn show<'a>(name: &str, runs: impl Iterator<Item = (&'a Named, u64)>) {
    let mut events = 0;
    let counted = allocation_counter::measure(|| {
        for (Named { scenario, .. }, seed) in runs {
            events += Run::new(scenario).seed(scenario.seed().unwrap_or(seed)).finish().outcome.events;
        }
    });
    let [allocations, bytes] = [counted.count_total, counted.bytes_total].map(|total| total as f64 / events as f64);
    println!("{name:<40} {events:>8} events, each with {allocations:.2} allocations and {bytes:.0} bytes");
}
