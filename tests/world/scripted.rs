//! Each shipped scenario with steps proves its purpose. The stages of whole servers do that for `servers` and `brokers`.

use std::process::Command;

use crate::program::ROOT;
use crate::{cases, purposes};

#[test]
fn each_scenario_with_steps_reaches_its_situation_or_catches_its_bug() {
    let mut scenarios = purposes::scripted("");
    let is_for_others = |path: &str| ["/servers/", "/brokers/", "/cores/"].iter().any(|folder| path.contains(folder));
    // The tests of plants and of mistakes demand the violations that scenarios expect.
    scenarios.retain(|(named, _)| !is_for_others(&named.path) && named.scenario.expect().violates.is_none());
    purposes::prove(&cases::sample(20, scenarios), None, 21);
}

/// The tests of a core demand each finding with the scenario that its list names.
#[test]
fn each_scenario_for_another_core_belongs_to_a_finding_or_a_test() {
    for (named, _) in purposes::scripted("cores/") {
        let mut search = Command::new("git");
        search.args(["-c", "safe.directory=*", "grep", "--quiet", "--word-regexp", &named.name, "--"]);
        let found = search.args(["src/cores/*.json", "tests/*.rs", "tests/bugs"]).current_dir(ROOT).status();
        assert!(found.expect("git starts").success(), "nothing uses {}", named.path);
    }
}
