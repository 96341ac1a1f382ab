//! The explanation of outages, and the nodes that catch up. The message of a failed law has the outage.

use std::collections::BTreeSet;

use serde_json::{Value, json};

use crate::cases;
use crate::foreign::toy;
use crate::program::Desk;

/// A desk with `case.json`: three voters and two producers, with these further keys.
fn desk(name: &str, keys: &Value) -> Desk {
    let mut scenario = json!({
        "about": "An outage.", "version": 1, "voters": 3, "duration": "12s", "faults": { "examined": false },
        "workload": [{ "clients": 2, "kind": "producer", "rate": "20/s", "reads": "none" }],
        "expect": { "leader_changes": { "at_least": 0 } }
    });
    keys.as_object().expect("keys").iter().for_each(|(key, value)| scenario[key] = value.clone());
    let desk = Desk::new(&format!("outages/{name}"));
    desk.write("case.json", scenario.to_string());
    desk
}

/// The keys of a scenario whose only step acts on a quorum with a leader.
fn step(action: &Value) -> Value {
    json!({ "steps": [{ "at": "4s", "when": { "leader": "agreed" }, "do": action }] })
}

fn list(value: &Value) -> &[Value] {
    value.as_array().map_or(&[], Vec::as_slice)
}

fn length(span: &Value) -> u64 {
    span["to"].as_u64().expect("an end") - span["from"].as_u64().expect("a beginning")
}

fn kind(part: &Value) -> &str {
    part["kind"].as_str().expect("a kind")
}

/// The parts of each outage cover it without a gap or an overlap. Returns the parts of the longest outage.
fn checked_parts(run: &Value) -> &[Value] {
    assert!(run["availability"]["total_outage_nanoseconds"].is_u64(), "no figures: {run}");
    let outages = list(&run["availability"]["outages"]);
    for outage in outages {
        let mut reached = &outage["from"];
        for part in list(&outage["parts"]) {
            assert!(part["from"] == *reached && length(part) > 0, "{outage}\n{}", run["replay"]);
            reached = &part["to"];
        }
        assert_eq!(*reached, outage["to"], "{outage}\n{}", run["replay"]);
    }
    outages.iter().max_by_key(|outage| length(outage)).map_or(&[], |outage| list(&outage["parts"]))
}

fn longest_part(run: &Value) -> &Value {
    checked_parts(run).iter().max_by_key(|part| length(part)).expect("an outage")
}

/// R30. Without its rules, one failover in six has such a part.
#[test]
fn no_failover_over_three_regions_waits_for_its_dead_leader_again_or_splits_the_votes() {
    let desk = Desk::new("outages/turns");
    for seed in 1..=20 {
        let run = desk.json(&["run", "stalling_regions", "--seed", &seed.to_string()], 0);
        let is_needless = |part: &&Value| kind(part) == "waiting_again" || part["failure"] == "split_vote";
        let parts = checked_parts(&run);
        assert!(!parts.is_empty(), "no failover: {}", run["replay"]);
        assert_eq!(parts.iter().find(is_needless), None, "{}", run["replay"]);
    }
}

#[test]
fn the_parts_add_up_to_each_outage_under_random_faults() {
    let desk = Desk::new("outages/random");
    let mut kinds = BTreeSet::new();
    for scenario in ["standard", "dense_elections", "distant_voter"] {
        for seed in 1..=if cases::are_all() { 100 } else { 8 } {
            let run = desk.json(&["run", scenario, "--seed", &seed.to_string()], 0);
            checked_parts(&run);
            let parts = list(&run["availability"]["outages"]).iter().flat_map(|outage| list(&outage["parts"]));
            kinds.extend(parts.map(|part| kind(part).to_owned()));
        }
    }
    assert!(kinds.len() >= 7, "the runs have too few kinds of parts: {kinds:?}");
}

#[test]
fn a_failover_is_noticed_after_the_fetch_timeout_by_any_core() {
    let desk = desk("failover", &step(&json!({ "kill": "leader" })));
    let toy = toy("");
    for core in [&[][..], &["--core", &toy]] {
        let run = desk.json(&[&["run", "case.json"], core].concat(), 0);
        let parts = checked_parts(&run);
        assert_eq!((kind(&parts[0]), &parts[0]["lost"]["loss"]), ("unnoticed", &json!("down")), "{parts:?}");
        assert!(length(&parts[0]) > 900_000_000, "{parts:?}");
        let [.., election, commit, clients] = parts else { panic!("{parts:?}") };
        assert_eq!([election, commit, clients].map(kind), ["election", "first_commit", "finding_leader"]);
        assert_ne!(election["leader"], parts[0]["lost"]["node"]);
    }
    let printed = desk.call(&["run", "case.json"]).stdout;
    assert!(printed.contains(" notices that n"), "{printed}");
}

#[test]
fn an_outage_without_an_election_names_its_own_cause() {
    let causes = [
        (json!({ "pause": "leader", "lasting": "1s" }), "unnoticed"),
        (json!({ "pause": "all", "lasting": "1s" }), "no_majority"),
        (json!({ "slow_sync": "all", "by": "900ms", "lasting": "500ms" }), "slow_disk"),
        (json!({ "slow_sync": "followers", "by": "900ms", "lasting": "500ms" }), "uncommitted"),
        (json!({ "cut": [["clients", "all"]], "lasting": "3s" }), "clients_cut_off"),
    ];
    for (action, cause) in causes {
        let run = desk(cause, &step(&action)).json(&["run", "case.json"], 0);
        assert_eq!((kind(longest_part(&run)), &run["availability"]["elections"]), (cause, &json!(0)), "{run}");
        assert!(checked_parts(&run).iter().all(|part| part.get("candidate").is_none()), "{run}");
    }
}

#[test]
fn an_outage_with_two_elections_has_both() {
    let steps = json!({ "voters": 5, "steps": [
        { "at": "4s", "when": { "leader": "agreed" }, "do": [{ "cut": [["clients", "all"]], "lasting": "7s" }, { "kill": "leader" }] },
        { "after": "100ms", "when": { "leader": "agreed" }, "do": { "kill": "leader" } }
    ] });
    let run = desk("two elections", &steps).json(&["run", "case.json"], 0);
    let elections = checked_parts(&run).iter().filter(|part| kind(part) == "election");
    assert_eq!(BTreeSet::from_iter(elections.map(|part| part["leader"].as_u64())).len(), 2, "{run}");
}

#[test]
fn an_endless_outage_in_which_nothing_ever_succeeded_is_explained() {
    let keys = json!({
        "settings": { "election_timeout": "75ms" },
        "steps": [{ "do": { "jitter": [["all", "all"]], "by": "80ms" } }]
    });
    let desk = desk("endless", &keys);
    let run = desk.json(&["run", "case.json", "--until", "8s"], 0);
    assert_eq!(run["availability"]["succeeded"], 0, "{run}");
    assert_eq!(run["availability"]["outages"][0]["endless"], true, "{run}");
    let rounds = checked_parts(&run).iter().filter(|part| part["failure"] == "too_few_answers");
    assert!(rounds.count() > 20, "{run}");
    let line = list(&run["timeline"]).iter().filter_map(|line| line["what"].as_str()).find(|it| it.contains("outage"));
    assert!(line.is_some_and(|line| line.contains(" failed rounds (") && line.len() < 300), "{line:?}");
}

#[test]
fn a_sweep_has_the_phases_of_the_longest_outage_of_each_run() {
    let desk = desk("sweep", &step(&json!({ "isolate": "leader" })));
    let sweep = desk.json(&["sweep", "case.json", "--seeds", "1", "--out", "one"], 0);
    let value = |name: &str| sweep["availability"]["case"][format!("{name}_microseconds")]["worst"]["value"].as_u64();
    let phases = ["no_majority", "noticing", "failed_rounds", "winning_round", "first_commit", "finding_leader"];
    let sum: u64 = phases.into_iter().chain(["with_leader"]).map(|phase| value(phase).expect(phase)).sum();
    assert!(value("longest_outage").is_some_and(|whole| whole.abs_diff(sum) < 7), "each is rounded down: {sweep}");
    let printed = desk.call(&["sweep", "case.json", "--seeds", "3", "--out", "three"]).stdout;
    for text in [printed, desk.read("three/index.html")] {
        assert!(text.contains("until a node notices") && !text.contains("without a connected majority"), "{text}");
    }
}

/// The leader cleans its log while a follower is away, and the follower's link is slow when it returns.
fn late_follower(fault: &str, one_way: &str) -> Value {
    json!({
        "duration": "16s", "outage_threshold": "200ms",
        "settings": { "cleanup": "delete", "snapshot_bytes": 2000, "retention_bytes": 2000, "segment_bytes": 2000 },
        "steps": [
            { "at": "3s", "when": { "leader": "agreed" }, "let": { "late": { "any": "followers" } },
              "do": { fault: "late", "lasting": "6s" } },
            { "do": { "jitter": [["late", "leader"]], "by": one_way } }
        ]
    })
}

#[test]
fn a_node_that_returns_has_its_download_within_its_catch_up() {
    for (fault, after) in [("kill", "start"), ("pause", "pause"), ("isolate", "cut")] {
        let desk = desk(&format!("late/{fault}"), &late_follower(fault, "40ms"));
        let run = desk.json(&["run", "case.json"], 0);
        let measured = &run["availability"];
        let ([catch_up], [download, ..]) = (list(&measured["catch_ups"]), list(&measured["downloads"])) else {
            panic!("{measured}")
        };
        assert_eq!((&catch_up["after"], &catch_up["complete"]), (&json!(after), &json!(true)), "{measured}");
        assert_eq!((&download["node"], &download["ending"]), (&catch_up["node"], &json!("installed")), "{measured}");
        assert!(download["bytes"].as_u64() > Some(0) && length(download) >= 80_000_000, "{measured}");
        assert!(catch_up["from"].as_u64() <= download["from"].as_u64(), "{measured}");
        assert!(download["to"].as_u64() <= catch_up["to"].as_u64(), "{measured}");
        assert_eq!(measured["longest_catch_up_nanoseconds"], length(catch_up));
        let printed = desk.call(&["run", "case.json"]).stdout;
        assert!(printed.contains(" catches up in ") && printed.contains(" downloads a snapshot of "), "{printed}");
    }
}

#[test]
fn a_slower_catch_up_is_a_regression_and_a_side_without_one_is_still_judged() {
    let desk = desk("compare", &late_follower("kill", "5ms"));
    for (folder, change) in [("near", "steps.1.do.by=5ms"), ("far", "steps.1.do.by=60ms"), ("none", "steps=[]")] {
        desk.json(&["sweep", "case.json", "--seeds", "10", "--set", change, "--out", folder], 0);
    }
    let comparison = desk.json(&["compare", "near", "far", "--max-regression", "10%"], 7);
    let row = list(&comparison["rows"]).iter().find(|row| row["figure"] == "longest_catch_up_microseconds");
    assert!(row.is_some_and(|row| !row["sides"][1]["worse"].is_null()), "{comparison}");
    desk.json(&["compare", "near", "none", "--max-regression", "1000%"], 0);
}
