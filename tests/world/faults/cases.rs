//! The model judges random scenarios, and some that once did something else than their files said.

use std::time::Duration;

use kraftbed::internal::adapters::run;
use kraftbed::internal::scenario::{ACTION_OPTIONS, ACTIONS, CONDITION, TARGETS};
use kraftbed::internal::sim::RunOptions;
use kraftbed::internal::trace::Trace;
use kraftbed::outcome::Outcome;
use kraftbed::scenario::Scenario;
use kraftbed::time::Instant;
use serde_json::{Value, json};

use crate::cases;
use crate::faults::generate::{self, WAIVED, with_markers};
use crate::faults::laws::judge;
use crate::faults::state::sentence;

/// A condition may never hold, so the run is stopped after some seconds.
fn play(scenario: &Value, seed: u64) -> Outcome {
    let text = scenario.to_string();
    let parsed = Scenario::parse("random.json", &text, &[WAIVED]).unwrap_or_else(|error| panic!("{error}\n{text}"));
    let until = Some(Instant::ZERO + Duration::from_secs(5));
    run(&parsed.plan(seed, "random"), RunOptions { trace: Trace::Recorded, until, events_max: None }).outcome
}

#[track_caller]
fn obeys(keys: Value) {
    let scenario = with_markers(keys);
    let objection = judge(&scenario, &play(&scenario, 1).trace);
    assert_eq!(objection, Ok(()), "{scenario}");
}

#[test]
fn random_scenarios_do_what_the_reference_says() {
    let count = ACTIONS.len() as u64 * if cases::are_all() { 40 } else { 8 };
    let (mut objections, mut finished) = (Vec::new(), Vec::new());
    for number in 0..count {
        let scenario = generate::scenario(number);
        let trace = play(&scenario, number).trace;
        objections.extend(judge(&scenario, &trace).err().map(|it| format!("--seed {number}, {it}\n{scenario}")));
        let is_finished = trace.iter().any(|event| sentence(event).as_deref() == Some("the faults are over"));
        finished.extend(is_finished.then(|| scenario["steps"].to_string() + &scenario["until"].to_string()));
    }
    assert!(objections.is_empty(), "{} of {count} runs:\n{}", objections.len(), objections.join("\n"));
    let words = [ACTIONS, ACTION_OPTIONS, CONDITION, TARGETS].concat();
    let is_judged = |word: &&str| finished.iter().any(|steps| steps.contains(&format!("\"{word}\"")));
    assert_eq!(Vec::from_iter(words.into_iter().filter(|word| !is_judged(word))), [""; 0], "no finished run has these");
}

#[test]
fn a_fault_lasts_beyond_the_duration() {
    obeys(
        json!({ "voters": 3, "duration": "500ms", "steps": [{ "at": "500ms", "do": [{ "isolate": 1, "lasting": "2000ms" }] }] }),
    );
}

#[test]
fn a_list_keeps_a_node_that_has_another_name() {
    let step = json!({
        "at": "600ms", "let": { "old": "leader", "side": ["old", "observers"] },
        "do": [{ "partition": ["side", "rest"], "lasting": "900ms" }],
    });
    obeys(json!({ "voters": 3, "observers": 1, "duration": "2000ms", "steps": [step] }));
}

#[test]
fn nodes_exchange_their_addresses() {
    let step = json!({ "at": "600ms", "do": [{ "move": [0, 1, 2], "to": [1, 2, 0] }] });
    obeys(json!({ "voters": 3, "quorum": "dynamic", "duration": "2000ms", "steps": [step] }));
}

#[test]
fn a_planned_crash_waits_through_a_restart() {
    let actions = json!([{ "crash": 1, "during": "sync", "lasting": "300ms" }, { "kill": 1, "lasting": "100ms" }]);
    obeys(json!({ "voters": 3, "duration": "2000ms", "steps": [{ "at": "600ms", "do": actions }] }));
}

#[test]
fn the_running_nodes_agree_without_a_paused_leader() {
    let steps = json!([
        { "at": "600ms", "let": { "old": "leader" }, "do": [{ "pause": "old" }] },
        { "after": "900ms", "when": { "leader": "agreed" }, "do": [{ "restart": "old" }] },
    ]);
    obeys(json!({ "voters": 3, "duration": "2000ms", "steps": steps }));
}

/// The model reads another scenario than the run has played.
#[test]
fn the_model_objects_to_a_run_of_other_steps() {
    for (played, written, objection) in [
        (json!({ "isolate": 1 }), json!({ "isolate": 2 }), "crosses the cut link"),
        (
            json!({ "isolate": 1, "lasting": "200ms" }),
            json!({ "isolate": 1, "lasting": "400ms" }),
            "crosses the cut link",
        ),
        (json!({ "isolate": { "any": "followers" } }), json!("heal"), "hears nothing of the leader"),
        (json!({ "kill": 1, "lasting": "200ms" }), json!({ "kill": 1, "lasting": "400ms" }), "should be down"),
        (json!({ "kill": 1, "lasting": "900ms" }), json!({ "kill": 1, "lasting": "200ms" }), "has not started again"),
        (json!({ "jitter": [[0, "rest"]], "by": "10ms" }), json!({ "jitter": [[0, "rest"]], "by": "30ms" }), "escapes"),
    ] {
        let of = |action| {
            with_markers(json!({ "voters": 3, "duration": "2500ms", "steps": [{ "at": "800ms", "do": [action] }] }))
        };
        let found = judge(&of(&written), &play(&of(&played), 1).trace);
        assert!(found.as_ref().is_err_and(|found| found.contains(objection)), "{played} as {written}: {found:?}");
    }
}
