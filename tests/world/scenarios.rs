//! Every scenario that ships without a planted bug passes its first seeds.

use std::sync::atomic::AtomicBool;

use kraftbed::campaign::Library;
use kraftbed::check;
use kraftbed::internal::adapters::run;
use kraftbed::internal::campaign::{SweepSettings, run_sweep};
use kraftbed::internal::sim::RunOptions;
use kraftbed::outcome::Verdict;
use kraftbed::scenario::Scenario;

use crate::cases;
use crate::program::{Desk, ROOT};
use crate::repository;

/// A sweep of these scenarios, `each` seeds of every one.
pub fn options(wanted: &[&str], each: u64) -> SweepSettings {
    let library = Library::new(format!("{ROOT}/scenarios"));
    let scenarios: Vec<_> =
        wanted.iter().flat_map(|name| library.find(name).unwrap_or_else(|error| panic!("{error}"))).collect();
    let seeds = each * scenarios.len() as u64;
    SweepSettings { jobs: 2, ..SweepSettings::new(scenarios, seeds) }
}

/// Readers run the examples first. Unlike the scenarios that ship, these have Kafka's timeouts.
#[test]
fn examples_of_the_page_pass() {
    let page = ["scenarios/README.md", "scenarios/REFERENCE.md"].map(repository::read).concat();
    let properties: Vec<&str> = check::all().into_iter().map(|(name, _)| name).collect();
    let fence = "`".repeat(3);
    let begin = format!("{fence}json\n");
    assert!(page.contains(&begin), "the pages have no example");
    for text in page.split(&begin).skip(1).filter_map(|rest| rest.split(&fence).next()) {
        let scenario = Scenario::parse("example.json", text, &properties).expect("a scenario");
        if !scenario.plants().is_empty() {
            continue;
        }
        for seed in 1..=4 {
            let outcome = run(&scenario.plan(seed, "example"), RunOptions::default()).outcome;
            assert_eq!(outcome.verdict, Verdict::Passed, "seed {seed} of {text}");
        }
    }
}

#[test]
fn what_ships_passes() {
    let each = if cases::are_all() { 2 } else { 1 };
    let result = run_sweep(&options(&[&format!("{ROOT}/scenarios")], each), &AtomicBool::new(false), &|_| {}).0;

    let told: Vec<String> = result
        .failures
        .iter()
        .map(|failure| format!("{} seed {}: {}", failure.named.path, failure.seed, failure.signature))
        .collect();
    assert_eq!(result.panicked, None);
    assert!(result.runs > 60, "only {} runs: are the scenarios found?", result.runs);
    assert!(told.is_empty(), "{told:#?}");
    assert_eq!(result.passed, result.runs, "undecided: {}", result.undecided);
}

#[test]
fn a_flag_leaves_out_a_random_fault_and_skips_a_scenario_with_such_a_step() {
    let desk = Desk::new("without a fault");
    let scenario = |keys| format!(r#"{{ "about": "Kills.", "version": 1, "voters": 3, "duration": "30s", {keys} }}"#);
    desk.write("random.json", scenario(r#""faults": { "kill": "strong", "pause": "strong" }"#));
    desk.write("step.json", scenario(r#""steps": [{ "after": "1s", "do": { "kill": 0 } }]"#));
    assert!(desk.json(&["run", "random.json"], 0)["faults"]["kill"].is_u64());
    let without = desk.json(&["run", "random.json", "--without", "kill"], 0);
    assert!(without["faults"]["kill"].is_null() && without["faults"]["pause"].is_u64(), "{without}");
    assert!(without["replay"].to_string().contains(" --without kill"), "{without}");
    let skipped = desk.call(&["run", "step.json", "--without", "kill"]);
    assert!(skipped.code != 0 && skipped.stderr.contains("need this fault: step"), "{}", skipped.stderr);
}
