//! The tests of a class share their JVMs, and that changes no run.

use std::path::Path;

use super::{ONE_JVM, fails_with, maven, project};
use crate::support::program::read_json;

#[test]
fn a_test_has_the_same_runs_in_the_jvms_of_an_earlier_test() {
    let project = project("application-warm", "warm");
    let words = ["first starts", "1/2 runs, ", "first passes 2 runs", "second passes", "this test is broken"];
    let told = fails_with(&project, "WarmTest", &[ONE_JVM], &words);
    let processes =
        Vec::from_iter(told.lines().filter_map(|line| line.strip_prefix("processes: [")?.strip_suffix(']')));
    assert!(processes[0].contains(", ") && processes[0] == processes[1], "{processes:?}");
    for id in processes[0].split(", ") {
        assert!(!Path::new(&format!("/proc/{id}/exe")).exists(), "process {id} has outlived the tests");
    }

    let digest = || read_json(&project.join("sim-results/warm.WarmTest.second/sweep/sweep.json"))["digest"].clone();
    let warm = digest();
    maven(&project, "WarmTest#second", &[ONE_JVM]).unwrap();
    assert!(warm.is_string() && warm == digest());
}
