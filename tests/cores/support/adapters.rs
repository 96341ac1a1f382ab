//! Checks that apply to any shipped adapter.

use std::path::Path;

use kraftbed::internal::adapters::refusal;
use kraftbed::outcome::Verdict;

use crate::support::program::{call, call_line, folder, read_json};
use crate::support::runs::{build, changes, play};

/// Ten seeds pass, and the first three have the same digests in another process: each thread has its own.
pub fn pass_with_equal_digests(core: &str) {
    let sweep = |seeds: u64| (1..=seeds).map(|seed| play(core, seed)).collect::<Vec<_>>();
    let (here, there) = std::thread::scope(|scope| {
        let there = scope.spawn(|| sweep(3));
        (sweep(10), there.join().expect("no run panics"))
    });
    for one in &here {
        assert_eq!(one.verdict, Verdict::Passed, "seed {}", one.seed);
    }
    for (one, other) in here.iter().zip(&there) {
        assert_eq!(one.digest, other.digest, "seed {}", one.seed);
    }
}

pub fn keeps_the_protocol(core: &str) {
    let (code, told) = call(&folder(&format!("checked {core}")), &["core", "check", core]);
    assert_eq!(code, 0, "{told}");
}

/// A run of a built core builds nothing. Its result has the hash of this library, and a runtime whose name begins like this.
pub fn names_its_build(core: &str, (library, runtime): (&str, &str)) {
    build(core);
    let folder = folder(&format!("build of {core}"));
    let (_, told) = call_line(&folder, &format!("run light --core {core}"));
    assert!(!told.contains("building"), "{core} was built before");
    let named = read_json(&folder.join("sim-results/light/1/verdict.json"))["core_builds"][0].take();
    assert!(named["libraries"][library].as_str().is_some_and(|hash| hash.len() > 40), "{named}");
    assert!(named["runtime"].as_str().is_some_and(|name| name.starts_with(runtime)), "{named}");
}

/// The reason why a core does not play an upgrade with changes of voters.
pub fn refusal_of_changes(core: &str) -> String {
    build(core);
    refusal(&changes("static", core, &[0, 1, 2, 3])).expect("a refusal")
}

pub fn has_one_digest(folder: &Path, core: &str) {
    let [shared, apart] = [core, &format!("{core} +process_per_node")].map(|core| {
        let (code, told) = call(folder, &["run", "server_restarts", "--seed", "1", "--core", core]);
        assert_eq!(code, 0, "{told}");
        told.split("digest ").nth(1).and_then(|rest| rest.split_whitespace().next()).expect(&told).to_owned()
    });
    assert_eq!(shared, apart);
}
