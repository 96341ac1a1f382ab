//! A few runs whose digests are compared between processes and builds.

use kraftbed::campaign::Library;
use kraftbed::internal::adapters::run;
use kraftbed::internal::sim::RunOptions;
use kraftbed::internal::trace::Trace;

use crate::program::ROOT;

/// Scenario and seed: every family of faults, datagrams, one voter, many clients.
pub const SAMPLE: [(&str, u64); 5] =
    [("standard", 3), ("disk_faults", 5), ("datagrams", 2), ("single_voter", 9), ("clock_faults", 4)];

/// The digest of a run in this process, as the program prints it.
pub fn digest_here(name: &str, seed: u64, trace: Trace) -> String {
    let named = Library::new(format!("{ROOT}/scenarios")).find(name).expect("it ships").remove(0);
    let finished = run(&named.scenario.plan(seed, name), RunOptions { trace, ..RunOptions::default() });
    format!("0x{:016x}", finished.outcome.digest)
}
