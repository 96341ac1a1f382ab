//! The property that a planted scenario names catches its bug, within the seeds that the scenario allows.

use kraftbed::campaign::{Library, Named};
use kraftbed::internal::adapters::run;
use kraftbed::internal::sim::{Finished, RunOptions};
use kraftbed::internal::trace::Trace;
use kraftbed::outcome::Verdict;
use kraftbed::plant::Plant;
use kraftbed::scenario::Scenario;

use crate::cases;
use crate::decisions::assert_replays;
use crate::program::{Answer, Desk, ROOT};
use crate::seeds;

pub fn shipped(name: &str) -> Named {
    Library::new(format!("{ROOT}/scenarios")).find(name).unwrap_or_else(|error| panic!("{error}")).remove(0)
}

pub fn play(named: &Named, seed: u64, trace: Trace) -> Finished {
    let options = RunOptions { trace, ..RunOptions::default() };
    run(&named.scenario.plan(seed, &named.name), options)
}

/// A run that violates the property that its scenario expects.
pub fn caught(named: &Named, trace: Trace) -> Result<Finished, String> {
    let expect = named.scenario.expect();
    seeds::find(&named.name, expect.within_seeds.expect("a budget"), |seed| {
        let finished = play(named, seed, trace);
        match &finished.outcome.verdict {
            Verdict::Violated(violation) if expect.violates.as_deref() == Some(violation.property) => Ok(finished),
            verdict => Err(format!("{verdict:?}")),
        }
    })
}

/// A seed with which `run` prints this text, and the answer of that run. The name of the desk is the key of the hint.
pub fn showing(desk: &Desk, words: &[&str], text: &str) -> (String, Answer) {
    let found = seeds::find(&desk.folder.file_name().expect("a name").to_string_lossy(), 300, |seed| {
        let answer = desk.call(&[&["run", "--seed", &seed.to_string()], words].concat());
        if answer.stdout.contains(text) { Ok((seed.to_string(), answer)) } else { Err(answer.stdout + &answer.stderr) }
    });
    seeds::all([found]).remove(0)
}

/// Harmless plants are never accused; so many seeds of each are tried.
const SEEDS_OF_HARMLESS: u64 = 4;

#[test]
fn every_plant_that_does_harm_is_caught_and_its_resolved_scenario_fails_again() {
    let mut harmful = Library::new(format!("{ROOT}/scenarios")).planted().expect("they ship");
    harmful.retain(|named| named.scenario.expect().violates.is_some());
    let planted = cases::sample(8, harmful).into_iter();
    seeds::all(planted.map(|named| caught(&named, Trace::Recorded).map(|finished| assert_replays(&named, &finished))));
}

/// `kraftbed hunt --standard-seeds 20 --output json > sim-results/summary/hunt.json` makes the table anew.
#[test]
fn the_committed_table_of_the_hunt_has_every_plant_with_its_property() {
    let table: serde_json::Value =
        serde_json::from_str(include_str!("../../sim-results/summary/hunt.json")).expect("JSON");
    let rows = table["plants"].as_array().expect("a list");
    for named in Library::new(format!("{ROOT}/scenarios")).planted().expect("they ship") {
        let row = rows.iter().find(|row| row["scenario"] == format!("scenarios/planted/{}.json", named.name));
        let row = row.unwrap_or_else(|| panic!("the table lacks {}", named.name));
        assert_eq!(row["property"].as_str(), named.scenario.expect().violates.as_deref(), "{}", named.name);
        assert_eq!(row["as_expected"], true, "{}", named.name);
    }
}

#[test]
fn harmless_plants_are_never_accused() {
    for plant in Plant::ALL.iter().filter(|plant| plant.is_harmless()) {
        let named = shipped(plant.name());
        for seed in 1..=SEEDS_OF_HARMLESS {
            let outcome = run(&named.scenario.plan(seed, plant.name()), RunOptions::default()).outcome;
            assert_eq!(outcome.verdict, Verdict::Passed, "{plant} seed {seed}");
        }
    }
}

/// The leader is cut off after it has appended the batch. A client that is refused appends it again at the next leader.
#[test]
fn a_refusal_of_an_appended_batch_is_caught_without_clients() {
    let text = r#"{
        "about": "A cluster without faults.", "version": 1, "voters": 3, "duration": "1s",
        "plant": "unknown_said_refused"
    }"#;
    let scenario = Scenario::parse("refused.json", text, &[]).expect("a scenario");
    match run(&scenario.plan(1, "refused"), RunOptions::default()).outcome.verdict {
        Verdict::Violated(violation) => assert_eq!(violation.property, "answers_are_right", "{violation}"),
        verdict => panic!("{verdict:?}"),
    }
}
