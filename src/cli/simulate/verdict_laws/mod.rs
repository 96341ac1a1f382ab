//! The laws of a sweep's exit code, on random projects. A model of the code under test gives the outcome of each run.
//!
//! `jobs` calls `sweep` and `merge` as a CI job does, with their files. `rates` has the laws that need thousands of sweeps,
//! and so compares results in memory. `junit` has the laws for JUnit tests. `omissions` has those for sweeps that leave work out.
//! `KRAFTBED_ALL_CASES=1` takes twenty times as many cases.

mod code;
mod jobs;
mod junit;
mod omissions;
mod project;
mod rates;

use crate::cli::simulate::environment;
use crate::prng::Prng;

/// The random numbers of each case. The output of a failed test ends with the number of its case.
fn cases(count: u64) -> impl Iterator<Item = Prng> {
    let wants_all = environment::value_of("KRAFTBED_ALL_CASES").as_deref() == Some("1");
    let count = if wants_all { 20 * count } else { count };
    (0..count).inspect(|case| println!("case {case}")).map(|case| Prng::new(case, 0))
}
