//! A core that cannot do a task is refused before any run.

use crate::support::adapters::refusal_of_changes;
use crate::support::coverage::advice;
use crate::support::program::{call_line, folder, printed};

#[test]
fn a_core_that_cannot_be_measured_is_refused_before_any_run() {
    let folder = folder("coverage-refused");
    assert_eq!(advice(&folder, ("  Go  ", "\n")), "go build -cover -o core .");
    for (line, instead) in [("sweep --coverage", "cargo llvm-cov"), ("sweep --coverage --core toy", "coverage run")] {
        let (code, told) = call_line(&folder, line);
        assert!(code == 2 && told.contains(instead), "{told}");
    }
    assert!(!folder.join("sim-results/sweep/sweep.json").exists());
}

#[test]
fn a_release_before_3_9_is_refused() {
    let printed = printed(&folder("kafka-server-old"), "run kafka_swarm --core kafka-server:3.8.1", 2);
    assert!(printed.contains("3.9.0"), "{printed}");
}

#[test]
fn a_core_plays_no_change_of_voters_that_it_lacks() {
    let why = refusal_of_changes("toy");
    assert!(why.contains("changes voters"), "{why}");
}
