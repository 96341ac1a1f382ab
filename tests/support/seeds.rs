//! Finds a seed whose run shows what a test demands, so that a change of the simulator breaks no test.
//!
//! A search tries its hint, and then the seeds from 1 to its budget. Hints only save time. Each suite has a file of
//! them in `tests/golden`, which `.ci/rewrite` writes.
#![allow(clippy::disallowed_methods, clippy::disallowed_types, reason = "the tests share one file of hints")]

use std::collections::BTreeMap;
use std::fs;
use std::sync::{LazyLock, Mutex};

/// The value of `run` for the first seed that it accepts. An error of `run` says what that seed showed instead.
///
/// `name` is the key of the hint, and must be unique in the suite.
pub fn find<T>(name: &str, budget: u64, run: impl FnMut(u64) -> Result<T, String>) -> Result<T, String> {
    find_among(name, 1..=budget, run)
}

/// The same with other seeds, which are not asked for while the hint holds.
pub fn find_among<T>(
    name: &str,
    seeds: impl Iterator<Item = u64>,
    mut run: impl FnMut(u64) -> Result<T, String>,
) -> Result<T, String> {
    let hint = HINTS.lock().expect("the hints").get(name).copied();
    let mut last = String::new();
    for seed in hint.into_iter().chain(seeds.filter(|seed| Some(*seed) != hint)) {
        match run(seed) {
            Ok(found) => {
                remember(name, seed);
                return Ok(found);
            }
            Err(instead) => last = format!("seed {seed}: {instead}"),
        }
    }
    Err(format!("{name}: no seed shows it; the last was {last}"))
}

/// Finishes all searches, and then fails with every miss.
#[track_caller]
pub fn all<T>(searches: impl IntoIterator<Item = Result<T, String>>) -> Vec<T> {
    let mut misses = Vec::new();
    let found = searches.into_iter().filter_map(|search| search.map_err(|miss| misses.push(miss)).ok()).collect();
    assert!(misses.is_empty(), "{} of the searches found no seed:\n{}", misses.len(), misses.join("\n"));
    found
}

fn remember(name: &str, seed: u64) {
    let mut hints = HINTS.lock().expect("the hints");
    hints.insert(name.to_owned(), seed);
    hints.retain(|_, seed| *seed > 1);
    if std::env::var_os("UPDATE_GOLDENFILES").is_some() {
        fs::write(FILE, format!("{:#}\n", serde_json::json!(*hints))).expect(FILE);
    }
}

static HINTS: LazyLock<Mutex<BTreeMap<String, u64>>> = LazyLock::new(|| {
    Mutex::new(fs::read_to_string(FILE).map(|text| serde_json::from_str(&text).expect(FILE)).unwrap_or_default())
});

const FILE: &str = concat!(env!("CARGO_MANIFEST_DIR"), "/tests/golden/", env!("CARGO_CRATE_NAME"), "_seeds.json");
