//! Dense runs and weights, as a user of the commands meets them.
#![expect(clippy::disallowed_methods, reason = "tests read what the program wrote")]

use kraftbed::campaign::{Library, Named};
use serde_json::{Value, json};

use crate::cases;
use crate::program::Desk;

/// Saves a scenario of four seconds with short timeouts, and these keys in `faults`.
fn save(desk: &Desk, file: &str, faults: &Value, weight: u64) {
    let scenario = json!({
        "about": "Short.", "version": 1, "voters": 3, "observers": 1, "duration": "4s", "weight": weight, "faults": faults,
        "settings": { "election_timeout": "150ms", "fetch_timeout": "400ms", "request_timeout": "400ms", "fetch_max_wait": "150ms" },
        "workload": [{ "clients": [0, 1], "kind": "append", "rate": "4/s" }]
    });
    desk.write(file, scenario.to_string());
}

/// The resolved scenario has no range and no odds, and must still have every key that changes the run.
#[test]
fn the_resolved_scenario_of_a_dense_run_replays_it() {
    let desk = Desk::new("dense resolved");
    for Named { name, .. } in &cases::sample(3, Library::built_in().find("dense").expect("they ship")) {
        for seed in ["1", "2"] {
            let told = desk.json(&["run", name, "--seed", seed], 0);
            let again = desk.json(&["run", &format!("sim-results/{name}/{seed}/scenario.json")], 0);
            assert_eq!(again["digest"], told["digest"], "{name}, seed {seed}");
        }
    }
}

#[test]
fn only_an_outage_shows_a_node_that_the_healing_would_rescue() {
    let desk = Desk::new("dense outage");
    for (outage, code) in [(false, 0), (true, 5)] {
        save(&desk, "calm.json", &json!({ "outage": outage, "examined": false }), 1);
        let told = desk.json(&["sweep", "calm.json", "--seeds", "20", "--plant", "observer_asks_only_leader"], code);
        assert_eq!(told["failures"][0]["property"] == "majority_goes_on", outage, "{told}");
    }
}

#[test]
fn a_dense_failure_becomes_a_scenario_without_random_faults() {
    let desk = Desk::new("dense shrink");
    let faults = json!({ "power": "strong", "isolate": "weak", "every": "200ms", "aimed": "2/3", "held": "1/24", "outage": true });
    save(&desk, "dense.json", &faults, 1);
    let answer = desk.call(&[
        "sweep",
        "dense.json",
        "--seeds",
        "10",
        "--max-fail",
        "1",
        "--plant",
        "restarts_as_leader",
        "--shrink",
    ]);
    let line = answer.stdout.lines().find_map(|line| line.strip_prefix("smaller: ")).expect("a smaller scenario");
    let file = line.split(" run ").nth(1).expect("a line that runs it");
    let small: Value =
        serde_json::from_slice(&std::fs::read(desk.folder.join(file)).expect("it was written")).expect("JSON");
    assert!(small.get("faults").is_none(), "{small}");
    assert_eq!(desk.json(&["run", file], 0)["verdict"], "violated");
}

#[test]
fn a_weight_counts_in_a_folder_and_shards_merge_to_one_digest() {
    let desk = Desk::new("dense weights");
    std::fs::create_dir(desk.folder.join("mine")).expect("a folder of its own");
    save(&desk, "mine/heavy.json", &json!({ "kill": "weak", "examined": false }), 3);
    save(&desk, "mine/slight.json", &json!({ "examined": false }), 1);
    let sweep = |words: &[&str]| {
        let digest = desk.json(&[&["sweep", "--seeds", "12"], words].concat(), 0)["digest"].clone();
        let index = std::fs::read(desk.folder.join("sim-results/sweep/sweep.json")).expect("it was written");
        let index: Value = serde_json::from_slice(&index).expect("JSON");
        let runs = index["runs"].as_array().expect("a list");
        (
            digest,
            ["mine/heavy.json", "mine/slight.json"]
                .map(|path| runs.iter().filter(|run| run["scenario"] == path).count()),
        )
    };
    assert_eq!(sweep(&["mine/heavy.json", "mine/slight.json"]).1, [6, 6]);
    let (digest, runs) = sweep(&["mine"]);
    assert_eq!(runs, [9, 3]);
    for share in ["1", "2", "3"] {
        sweep(&["mine", "--partition", &format!("slice:{share}/3"), "--index", share]);
    }
    let merged = desk.call(&["merge", "1", "2", "3", "-o", "joined"]);
    assert!(merged.stdout.contains(digest.as_str().expect("a digest")), "{}", merged.stdout);
}

#[test]
fn tight_bounds_show_an_election_that_harms_no_record() {
    let desk = Desk::new("dense tight");
    let plant = ["--plant", "follower_grants_pre_votes", "--waive", "votes_are_fair"];
    let told =
        desk.json(&[&["sweep", "follower_loses_link", "--seeds", "100", "--max-fail", "1"][..], &plant].concat(), 5);
    assert_eq!(told["failures"][0]["property"], "service_is_steady", "{told}");
    let seed = told["failures"][0]["seed"].to_string();
    let story = desk.call(&[&["run", "follower_loses_link", "--seed", &seed][..], &plant].concat()).stdout;
    assert!(story.contains("world  cut"), "{story}");
    save(&desk, "paused.json", &json!({ "tight_bounds": true, "pause": "weak" }), 1);
    assert!(desk.call(&["run", "paused.json"]).stderr.contains("tight bounds beside other faults"));
}
