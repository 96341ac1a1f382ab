//! How many mistakes in another core does a sweep notice? `cargo bench --bench bugs` puts each mistake of
//! `tests/support/mistakes.rs` into the toy or into etcd's raft, and runs `kraftbed sweep --seeds 1000` until its first failure.
//!
//! | option | |
//! |---|---|
//! | `--only vote` | tries the mistakes whose names have this text; may be repeated |
//! | `--seeds 1000` | the runs of the sweep |

#![expect(clippy::disallowed_methods, reason = "a benchmark writes files and starts programs")]

#[path = "../support/mistakes.rs"]
mod mistakes;

use std::collections::BTreeMap;
use std::path::Path;
use std::process::Command;

use serde_json::Value;

use mistakes::MISTAKES;

fn main() {
    let arguments: Vec<String> = std::env::args().skip(1).collect();
    let values = |name: &'static str| arguments.windows(2).filter(move |pair| pair[0] == name).map(|pair| &pair[1]);
    let seeds = values("--seeds").next().map_or("1000", String::as_str);
    let is_wanted = |name: &str| values("--only").next().is_none() || values("--only").any(|text| name.contains(text));
    let folder = Path::new(env!("CARGO_TARGET_TMPDIR")).join("mistakes");
    let mut counts: BTreeMap<&str, (usize, usize)> = BTreeMap::new();
    for mistake in MISTAKES.iter().filter(|mistake| is_wanted(mistake.name)) {
        let failure = first_failure(&mistake.put_into(&folder), seeds, &folder);
        let (core, _) = mistake.name.split_once(':').expect("a name begins with its core");
        let (caught, tried) = counts.entry(core).or_default();
        (*caught, *tried) = (*caught + usize::from(failure.is_some()), *tried + 1);
        match failure {
            Some(failure) => println!("caught    {}: {failure}", mistake.name),
            None => println!("survived  {}", mistake.name),
        }
    }
    for (core, (caught, tried)) in counts {
        println!("{seeds} runs catch {caught} of {tried} mistakes in {core}");
    }
}

fn first_failure(core: &str, seeds: &str, folder: &Path) -> Option<String> {
    let mut sweep = Command::new(env!("CARGO_BIN_EXE_kraftbed"));
    sweep.args(["sweep", "--core", core, "--seeds", seeds, "--max-fail", "1", "--check-determinism", "0"]);
    // The builds of the changed cores do not fill the user's cache.
    sweep.env("XDG_CACHE_HOME", folder.with_file_name("mistakes-cache"));
    let output = sweep.args(["--output", "json"]).current_dir(folder).output().expect("kraftbed starts");
    let told: Value = serde_json::from_slice(&output.stdout).unwrap_or_default();
    let Some(failures) = told["failures"].as_array() else {
        panic!("the sweep of {core} did not run: {}{told}", String::from_utf8_lossy(&output.stderr));
    };
    let text = |key: &str| failures[0][key].as_str().unwrap_or_default();
    let seed = &failures.first()?["seed"];
    Some(format!(
        "{} ({}) in {}, seed {seed}, within {} runs",
        text("property"),
        text("kind"),
        text("scenario"),
        told["runs"]
    ))
}
