//! A run that measures has the Kafka that an operator gets.

use std::fs;
use std::path::Path;
use std::time::Duration;

use serde_json::{Value, json};

use crate::KAFKA;
use crate::support::controllers::Controllers;
use crate::support::patches::class_path;
use crate::support::program::{call, folder, printed};

/// A Fetch waits for 500 ms, and an idle controller appends a record about as often. So followers with a shorter timeout give up
/// each leader. One test has all timeouts, so that only three controllers run at once.
#[test]
fn an_idle_quorum_has_as_many_elections_as_real_controllers() {
    let jars = class_path("kafka-server", &folder("real jars").join("jars.txt"));
    for (fetch_timeout_ms, is_stable) in [(400, false), (500, true), (2000, true)] {
        let folder = folder(&format!("real controllers {fetch_timeout_ms}"));
        let simulated = simulated_elections(&folder, fetch_timeout_ms);
        let property = format!("controller.quorum.fetch.timeout.ms={fetch_timeout_ms}");
        let mut controllers = Controllers::start(&folder, &jars, &property);
        let real = real_elections(&mut controllers);
        println!("{fetch_timeout_ms} ms: {real} real and {simulated} simulated elections in {WINDOW:?}");
        match is_stable {
            true => assert_eq!((real, simulated), (0, 0), "at {fetch_timeout_ms} ms"),
            false => assert!(real >= 10 && (real / 2..=real * 2).contains(&simulated), "{real} and {simulated}"),
        }
    }
}

/// The fewest of some windows. The controllers' start, and other work of this machine, can only add elections.
fn real_elections(controllers: &mut Controllers) -> u64 {
    let mut fewest = u64::MAX;
    for _ in 0..WINDOWS {
        if fewest > 0 {
            fewest = fewest.min(controllers.epochs_within(WINDOW));
        }
    }
    fewest
}

fn simulated_elections(folder: &Path, fetch_timeout_ms: u64) -> u64 {
    let scenario = json!({
        "about": "An idle quorum.", "version": 1, "voters": 3, "duration": format!("{}s", WINDOW.as_secs()),
        "settings": { "fetch_timeout": format!("{fetch_timeout_ms}ms") },
        "faults": { "examined": false },
    });
    fs::write(folder.join("idle.json"), scenario.to_string()).expect("a file");
    let (code, told) = call(folder, &["run", "idle.json", "--core", KAFKA, "--output-format", "json"]);
    assert_eq!(code, 0, "{told}");
    let output: Value = serde_json::from_str(&told).expect("JSON");
    output["leader_changes"].as_u64().expect("a count")
}

#[test]
fn the_scenarios_of_availability_pass_without_a_drawn_setting() {
    let folder = folder("deployed");
    printed(&folder, &format!("sweep availability --core {KAFKA} --seeds 12"), 0);
    let run = format!("run leader_killed --core {KAFKA} --verbose");
    let deployed = printed(&folder, &run, 0);
    assert!(deployed.contains("+segment_ms=604800000") && !deployed.contains("\ndrawn "), "{deployed}");
    let drawn = printed(&folder, &format!("{run} --set faults.drawn_settings=true"), 0);
    assert!(drawn.contains("the settings of n0 are {") && !drawn.contains("\ndeployed "), "{drawn}");
}

const WINDOW: Duration = Duration::from_secs(20);

/// The most windows that a real quorum gets.
const WINDOWS: usize = 4;
