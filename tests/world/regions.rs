//! Regions and bandwidth: their laws, their targets, the end of a slow run, and wrong keys.

use std::ops::Range;

use kraftbed::scenario::Scenario;
use serde_json::{Value, json};

use crate::program::Desk;

/// Node 0 leads. Its clients are 25 ms away, and the nearer follower is 10 ms away. The local network and the disks take no time.
fn three_regions() -> Value {
    json!({
        "about": "Three regions.", "version": 1, "voters": 3, "duration": "6s", "faults": { "examined": false },
        "regions": {
            "east": { "nodes": [0], "to": { "west": "10ms", "eu-1": "25ms" } },
            "west": { "nodes": [1], "to": { "eu-1": "30ms" } },
            "eu-1": { "nodes": "rest", "clients": "rest" }
        },
        "settings": { "latency": "0s", "sync": "0s" },
        "node_settings": { "0": { "election_timeout": "300ms" } },
        "workload": [{ "clients": 1, "kind": "append", "rate": "2/s", "reads": "none" }]
    })
}

/// One voter, and a client that writes 50 kB at a time.
fn large_values() -> Value {
    json!({
        "about": "Large values.", "version": 1, "voters": 1, "duration": "6s", "faults": { "examined": false },
        "settings": { "latency": "0s", "sync": "0s" },
        "workload": [{ "clients": 1, "kind": "append", "rate": "1/s", "value_bytes": 50_000, "reads": "none" }]
    })
}

fn run(desk: &Desk, scenario: &Value, flags: &[&str]) -> Value {
    desk.write("case.json", scenario.to_string());
    desk.json(&[&["run", "case.json"], flags].concat(), 0)
}

#[track_caller]
fn assert_median_ms(run: &Value, expected: Range<u64>) {
    let median_ms = run["availability"]["latency_nanoseconds"]["median"].as_u64().expect("a latency") / 1_000_000;
    assert!(expected.contains(&median_ms), "{median_ms} ms, not {expected:?}: {run}");
}

/// A connection to a lost region gets no answer. On real sockets, only the client's own timeout ends that attempt.
#[test]
fn a_client_waits_for_a_lost_region_as_long_as_for_a_response() {
    let trace = Desk::new("regions/connect").call(&["run", "region_lost", "--trace"]).stdout;
    let seconds = |line: &str| line.split_once('s').and_then(|(time, _)| time.parse::<f64>().ok());
    let searches = trace
        .lines()
        .filter(|line| line.split_whitespace().skip(1).take(2).eq(["c0", "→"]) && line.contains("Metadata"));
    let searches = Vec::from_iter(searches.filter_map(seconds).filter(|time| *time > 7.0));
    // The first search still names the lost leader.
    assert!(searches.len() >= 2 && searches[1] - searches[0] >= 2.0, "{searches:?}");
}

/// The time in milliseconds and the text of the first line of the timeline with these words.
fn line_with<'a>(run: &'a Value, words: &str) -> Option<(u64, &'a str)> {
    let lines = run["timeline"].as_array().expect("a timeline").iter();
    let mut lines =
        lines.filter_map(|line| Some((line["at_nanoseconds"].as_u64()? / 1_000_000, line["what"].as_str()?)));
    lines.find(|(_, what)| what.contains(words))
}

#[test]
fn a_write_takes_a_round_trip_to_the_leader_and_one_to_the_nearest_follower() {
    let (desk, mut scenario) = (Desk::new("regions/latency"), three_regions());
    let calm = run(&desk, &scenario, &[]);
    assert_median_ms(&calm, 70..72);
    assert_eq!(calm["faults"], json!({}), "regions are no faults");
    assert_median_ms(&run(&desk, &scenario, &["--set", "regions.east.to.west=20ms"]), 90..92);
    assert_median_ms(&run(&desk, &scenario, &["--set", "settings.latency=1ms"]), 74..76);
    scenario["steps"] = json!([{ "do": { "isolate": "west" } }, { "after": "100ms", "do": "heal" }]);
    assert_median_ms(&run(&desk, &scenario, &[]), 70..72);
}

#[test]
fn another_core_has_the_same_distances() {
    assert_median_ms(&run(&Desk::new("regions/toy"), &three_regions(), &["--core", "toy"]), 70..100);
}

#[test]
fn a_value_takes_its_bytes_over_the_bandwidth_of_each_link_and_disk() {
    let (desk, scenario) = (Desk::new("regions/transfer"), large_values());
    let [link, disk] = ["settings.bandwidth=4Mbit/s", "settings.disk_bandwidth=0.25MB/s"];
    assert_median_ms(&run(&desk, &scenario, &[]), 0..1);
    assert_median_ms(&run(&desk, &scenario, &["--set", link]), 100..102);
    assert_median_ms(&run(&desk, &scenario, &["--set", disk]), 200..203);
    assert_median_ms(&run(&desk, &scenario, &["--set", link, "--set", disk]), 300..304);
}

/// Two observers fetch 500 kB each, which the link carries in a second.
#[test]
fn connections_between_two_regions_share_their_link() {
    let (desk, mut scenario) = (Desk::new("regions/shared"), large_values());
    let link = json!({ "latency": "1ms", "bandwidth": "1MB/s" });
    scenario["observers"] = json!(2);
    scenario["regions"] =
        json!({ "home": { "nodes": [0], "clients": [0], "to": { "far": link } }, "far": { "nodes": "rest" } });
    scenario["workload"][0]["operations"] = json!(10);
    scenario["workload"][0]["rate"] = json!("10/s");
    for (started, datagram, expected_ms) in [(json!(1), false, 500), (json!("far"), false, 1000), (json!(1), true, 500)]
    {
        scenario["datagram"] = json!(datagram);
        scenario["steps"] = json!([
            { "do": { "kill": "far" } },
            { "at": "4s", "do": { "restart": started } },
            { "when": { "high_watermark_over": 10, "on": started }, "let": { "done": started } }
        ]);
        let run = run(&desk, &scenario, &[]);
        let took_ms = line_with(&run, "let done").expect("the last step").0 - 4_000;
        assert!((expected_ms..expected_ms + 100).contains(&took_ms), "{took_ms} ms: {run}");
    }
}

/// A turn of the large values takes 50 ms, and a whole one takes 500 ms.
#[test]
fn a_small_message_waits_for_one_turn_of_a_transfer_in_its_direction() {
    let (desk, mut scenario) = (Desk::new("regions/turns"), large_values());
    let link = json!({ "latency": "0s", "bandwidth": "100kB/s" });
    scenario["regions"] = json!({ "home": { "nodes": [0], "to": { "far": link } }, "far": { "clients": "rest" } });
    scenario["workload"][0]["rate"] = json!("2/s");
    let small = json!({ "clients": 1, "kind": "append", "rate": "8/s", "reads": "none" });
    scenario["workload"].as_array_mut().expect("a list").push(small);
    assert_median_ms(&run(&desk, &scenario, &[]), 10..55);
    scenario["regions"]["home"]["clients"] = json!([0]);
    assert_median_ms(&run(&desk, &scenario, &[]), 0..5);
}

#[test]
fn a_cut_of_a_region_includes_its_clients_and_a_crash_does_not() {
    let (desk, mut scenario) = (Desk::new("regions/targets"), three_regions());
    for (action, expected) in [
        (json!({ "crash": "eu-1" }), "crash n2 until"),
        (json!({ "kill": { "region_of": "leader" } }), "kill n0 until"),
        (json!({ "pause": { "any": "eu-1" } }), "pause n2 until"),
        (json!({ "isolate": "eu-1" }), "cut n2 c0 | n0 n1 until"),
        (json!({ "isolate": "led" }), "cut n0 | n1 n2 c0 until"),
        (json!({ "partition": ["west", "rest"] }), "cut n1 | n0 n2 c0 until"),
        (json!({ "cut": [["east", "eu-1"]] }), "cut n0 | n2 c0 until"),
        (json!({ "stall": [["east", "eu-1"]], "by": "1ms" }), "between n0 and n2 "),
    ] {
        let bind = json!({ "led": { "region_of": "leader" } });
        scenario["steps"] = json!([{ "at": "3s", "when": { "leader": "east" }, "let": bind, "do": action }]);
        let run = run(&desk, &scenario, &[]);
        assert!(line_with(&run, expected).is_some(), "{expected}: {}", run["timeline"]);
    }
    scenario["steps"] = json!([{ "at": "2s", "do": { "isolate": "eu-1" } }, { "at": "3s", "do": { "heal": "eu-1" } }]);
    let healed = run(&desk, &scenario, &[]);
    assert!(line_with(&healed, "n0 n1 until 3.000s").is_some(), "{}", healed["timeline"]);
}

#[test]
fn a_correct_core_passes_and_is_examined_at_any_distance_and_bandwidth() {
    let (desk, mut scenario) = (Desk::new("regions/slow"), three_regions());
    scenario["faults"] = json!({});
    scenario["workload"][0]["value_bytes"] = json!(10_000);
    for (change, stalls) in [
        ("regions.west.to.eu-1=140ms", false),
        ("settings.bandwidth=100kB/s", false),
        (r#"regions.east.to.west={"latency": "10ms", "bandwidth": "1kB/s"}"#, true),
        ("settings.disk_bandwidth=1kB/s", true),
        (r#"regions.east.to={"west": "3s", "eu-1": "3s"}"#, true),
    ] {
        let run = run(&desk, &scenario, &["--set", change]);
        assert_eq!(line_with(&run, "no progress").is_some(), stalls, "{change}: {}", run["timeline"]);
        assert_eq!(run["availability"]["stalled_nanoseconds"].is_u64(), stalls, "{change}: {}", run["availability"]);
        assert!(line_with(&run, "examiner").is_some(), "{change}: {}", run["timeline"]);
    }
}

#[test]
fn a_smaller_scenario_has_regions_only_if_its_failure_needs_them() {
    let mut scenario = three_regions();
    let shrunk = |scenario: &Value| -> Value {
        let desk = Desk::new("regions/shrink");
        desk.write("case.json", scenario.to_string());
        desk.call(&["shrink", "case.json", "--seed", "1"]);
        desk.read("sim-results/case/1/smaller.json").parse().expect("JSON")
    };
    scenario["expect"] = json!({ "longest_outage": "200ms" });
    scenario["regions"]["east"]["to"]["eu-1"] = json!("200ms");
    assert_eq!(shrunk(&scenario)["regions"]["eu-1"], json!({ "nodes": [2], "clients": [0] }));
    scenario = three_regions();
    scenario["faults"] = json!({});
    scenario["plant"] = json!("search_ends_at_batch");
    assert_eq!(shrunk(&scenario)["regions"], Value::Null);
}

#[test]
fn a_resolved_scenario_has_the_regions_of_its_seed() {
    let mut scenario = three_regions();
    scenario["voters"] = json!([2, 5]);
    scenario["workload"][0]["clients"] = json!([0, 3]);
    scenario["settings"]["disk_bandwidth"] = json!(["1MB/s", "1MiB/s"]);
    scenario["regions"]["east"]["to"]["west"] = json!({ "latency": ["1ms", "2ms"], "bandwidth": ["1kB/s", "1Gbit/s"] });
    scenario["steps"] = json!([{ "do": { "kill": ["west", { "region_of": { "any": "followers" } }] } }]);
    let parse = |text: &str| Scenario::parse("case.json", text, &[]).unwrap_or_else(|error| panic!("{error}"));
    for seed in 1..=20 {
        let plan = parse(&scenario.to_string()).plan(seed, "case");
        let mut again = parse(&plan.to_scenario_text()).plan(seed, "case");
        again.hash = plan.hash;
        assert_eq!(again, plan);
    }
}

#[test]
fn a_wrong_region_is_refused_with_its_place() {
    let desk = Desk::new("regions/wrong");
    desk.write("case.json", three_regions().to_string());
    for (change, expected) in [
        ("regions.eu-1.nodes=[]", "regions: found no region for node 2"),
        ("regions.eu-1.clients=[]", "regions: found no region for client 0"),
        ("regions.west.nodes=[0]", r#"regions.west.nodes[0]: found node 0, which is in "east" already"#),
        ("regions.west.nodes=[3]", "regions.west.nodes[0]: found 3, expected a node from 0 to 2"),
        ("regions.west.nodes=rest", r#"regions.west.nodes: found "rest", which "eu-1" has already"#),
        ("regions.west.to={}", r#"found no link between "eu-1" and "west""#),
        ("regions.west.to.east=1ms", "expected only regions.east.to.west, which holds in both directions"),
        ("regions.west.to.west=1ms", "regions.west.to.west: found a link of the region to itself"),
        ("regions.west.to.asia=1ms", r#"found the unknown region "asia""#),
        ("regions.east.to.west=2m", r#"expected a duration from "0s" to "1m""#),
        (r#"regions.east.to.west={"bandwidth": "1MB/s"}"#, r#"found no key "latency""#),
        ("regions.leader={}", r#"found the name "leader""#),
        ("regions.clients={}", r#"found the name "clients""#),
        (r#"steps=[{"let": {"east": 1}}]"#, "expected a name that no region has"),
        ("settings.bandwidth=10MB", r#"found "10MB", expected a bandwidth from "1kB/s""#),
        ("settings.disk_bandwidth=0MB/s", "expected a bandwidth"),
        ("settings.bandwidth=99999999999999999999GB/s", "expected a bandwidth"),
        ("faults.tight_bounds=true", "found tight bounds beside regions"),
    ] {
        let answer = desk.call(&["run", "case.json", "--set", change]);
        assert!(answer.code == 2 && answer.stderr.contains(expected), "{change}: {}", answer.stderr);
    }
}

/// A chunk of 1 MiB needs longer than the fetch timeout, so the voter gives up each download.
#[test]
fn a_catch_up_that_needs_fast_links_is_unfinished() {
    let scenario = json!({
        "about": "A thin link.", "version": 1, "voters": 3, "duration": "12s", "faults": { "examined": false },
        "regions": {
            "main": { "nodes": "rest", "clients": "rest", "to": { "remote": { "latency": "5ms", "bandwidth": "300kB/s" } } },
            "remote": { "nodes": [2] }
        },
        "settings": {
            "state_bytes": 1_500_000, "cleanup": "delete", "retention_bytes": 0, "snapshot_interval": "4s", "segment_bytes": 1024
        },
        "workload": [{ "clients": 1, "kind": "producer", "rate": "10/s", "reads": "none" }],
        "steps": [{ "do": { "kill": 2 } }, { "when": { "log_start_ahead_of": 2, "on": "leader" }, "do": { "restart": 2 } }]
    });
    let desk = Desk::new("regions/unfinished");
    let measured = &run(&desk, &scenario, &[])["availability"];
    let downloads = measured["downloads"].as_array().expect("downloads");
    assert!(downloads.iter().all(|download| download["ending"] != "installed"), "{measured}");
    assert_eq!(downloads[0]["why"], "no chunk has arrived within the fetch timeout", "{measured}");
    assert_eq!(measured["catch_ups"][0]["complete"], false, "{measured}");
    let swept = desk.call(&["sweep", "case.json", "--seeds", "2"]).stdout;
    assert!(swept.contains("2 of 2 runs STALLED"), "{swept}");
}

#[test]
fn one_very_slow_link_hides_no_failover() {
    let mut scenario = three_regions();
    scenario["regions"]["west"]["to"]["eu-1"] = json!("1s");
    let threshold = &run(&Desk::new("regions/threshold"), &scenario, &[])["availability"]["threshold_nanoseconds"];
    assert_eq!(threshold, 2_000_000_000u64);
}
