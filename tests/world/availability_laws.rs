//! The laws of the figures of availability, on generated scenarios. The message of a failed test has the scenario.

use kraftbed::prng::Prng;
use serde_json::{Value, json};

use crate::cases;
use crate::program::Desk;

/// The random numbers of each case.
fn cases(count: u64) -> impl Iterator<Item = Prng> {
    let count = if cases::are_all() { 10 * count } else { count };
    (0..count).map(|case| Prng::new(case, 0))
}

fn one_of<T: Copy>(prng: &mut Prng, choices: &[T]) -> T {
    choices[prng.below(choices.len() as u64) as usize]
}

fn milliseconds(count: u64) -> String {
    format!("{count}ms")
}

fn delays(most_ms: u64) -> [String; 2] {
    [most_ms * 9 / 10, most_ms].map(milliseconds)
}

/// A quorum without faults, and a group of clients of any kind.
fn calm(prng: &mut Prng, voters: u64) -> Value {
    let kind = one_of(prng, &["append", "producer", "kv", "cas"]);
    let reads = one_of(prng, &["none", "tail", if matches!(kind, "kv" | "cas") { "tail" } else { "committed" }]);
    let rate = format!("{}/s", prng.range(10..50));
    json!({
        "about": "Generated.", "version": 1, "voters": voters, "duration": "22s", "faults": { "examined": false },
        "workload": [{ "clients": prng.range(1..4), "kind": kind, "reads": reads, "rate": rate }],
        "expect": { "leader_changes": { "at_least": 0 } }
    })
}

/// The same scenario, in which a fault stops all voters at this time.
fn stopped(scenario: &Value, fault: &str, (at_ms, lasting_ms): (u64, u64)) -> Value {
    let mut stopped = scenario.clone();
    let action = json!({ fault: "all", "lasting": milliseconds(lasting_ms) });
    stopped["steps"] = json!([{ "at": milliseconds(at_ms), "do": action }]);
    stopped
}

/// The same scenario, whose load ends soon after this time.
fn ending_after(scenario: &Value, end_ms: u64) -> Value {
    let mut shorter = scenario.clone();
    shorter["duration"] = json!(milliseconds(end_ms + RECOVERY_MS));
    shorter
}

/// The same scenario, in which the nodes are so far apart.
fn distant(scenario: &Value, one_way_ms: u64) -> Value {
    let mut distant = scenario.clone();
    distant["steps"] = json!([{ "do": { "jitter": [["all", "all"]], "by": delays(one_way_ms) } }]);
    distant
}

fn measured(desk: &Desk, scenario: &Value, seed: u64) -> Value {
    desk.write("case.json", scenario.to_string());
    desk.json(&["run", "case.json", "--seed", &seed.to_string()], 0)["availability"].take()
}

/// The comparison of a later side with a first one, each of twelve seeds.
fn compared(desk: &Desk, [first, later]: [&Value; 2], code: i32) -> Value {
    for (scenario, folder) in [(first, "first"), (later, "later")] {
        desk.write("case.json", scenario.to_string());
        desk.json(&["sweep", "case.json", "--seeds", "12", "--check-determinism", "0", "--out", folder], 0);
    }
    desk.json(&["compare", "first", "later", "--max-regression", "10%"], code)
}

fn assert_later_side_is_never_better(comparison: &Value, scenario: &Value) {
    for row in comparison["rows"].as_array().expect("a list") {
        assert!(row["sides"][1]["better"].is_null(), "{row}\n{scenario}");
    }
}

#[test]
fn the_longest_outage_is_at_least_the_time_for_which_all_voters_are_stopped() {
    let desk = Desk::new("availability laws/stop");
    for mut prng in cases(40) {
        let (voters, fault) = (one_of(&mut prng, &[1, 3, 5]), one_of(&mut prng, &["pause", "kill", "crash"]));
        let (at_ms, lasting_ms) = (prng.range(100..8000), prng.range(2000..20_000));
        let scenario = ending_after(&calm(&mut prng, voters), at_ms + lasting_ms);
        let scenario = stopped(&scenario, fault, (at_ms, lasting_ms));
        let seed = prng.range(1..1000);
        let figures = measured(&desk, &scenario, seed);
        let longest_ms = figures["longest_outage_nanoseconds"].as_u64().unwrap_or_default() / 1_000_000;
        assert!(longest_ms + LAST_ANSWER_MS >= lasting_ms, "{figures}\nseed {seed} of {scenario}");
    }
}

#[test]
fn a_longer_outage_makes_no_figure_and_no_verdict_better() {
    let desk = Desk::new("availability laws/longer");
    for mut prng in cases(6) {
        let (scenario, fault) = (calm(&mut prng, 3), one_of(&mut prng, &["pause", "kill"]));
        let (at_ms, short_ms) = (one_of(&mut prng, &[500, 5000]), prng.range(3000..6000));
        // Clients give an operation up after 10 s.
        let long_ms = prng.range(10_500..16_000);
        let scenario = ending_after(&scenario, at_ms + long_ms);
        let [short, long] = [short_ms, long_ms].map(|lasting_ms| stopped(&scenario, fault, (at_ms, lasting_ms)));
        assert_later_side_is_never_better(&compared(&desk, [&short, &long], 7), &long);
        desk.json(&["compare", "later", "first", "--max-regression", "10%"], 0);
    }
}

#[test]
fn a_quorum_that_elects_no_leader_is_worse_than_a_healthy_one() {
    let desk = Desk::new("availability laws/leaderless");
    for mut prng in cases(2) {
        let one_way_ms = prng.range(80..200);
        let healthy = distant(&calm(&mut prng, 3), one_way_ms);
        let mut leaderless = healthy.clone();
        leaderless["settings"] = json!({ "election_timeout": milliseconds(one_way_ms / 2) });
        let figures = measured(&desk, &leaderless, 1);
        assert!(figures["longest_outage_nanoseconds"].as_u64() > Some(21_000_000_000), "{figures}\n{leaderless}");
        assert_later_side_is_never_better(&compared(&desk, [&healthy, &leaderless], 7), &leaderless);
    }
}

#[test]
fn a_run_without_faults_has_no_outage_at_any_distance_that_its_timeouts_allow() {
    let desk = Desk::new("availability laws/distance");
    for mut prng in cases(40) {
        let (voters, one_way_ms) = (one_of(&mut prng, &[3, 5]), prng.range(1..200));
        let mut scenario = calm(&mut prng, voters);
        if prng.chance(1, 2) {
            scenario = distant(&scenario, one_way_ms);
        } else {
            scenario["settings"] = json!({ "latency": delays(one_way_ms) });
        }
        let seed = prng.range(1..1000);
        let figures = measured(&desk, &scenario, seed);
        assert_eq!(figures["total_outage_nanoseconds"], 0, "{figures}\nseed {seed} of {scenario}");
        assert_eq!(figures["served"]["in_time"], figures["served"]["due"], "{figures}\nseed {seed} of {scenario}");
    }
}

/// The time for which the load goes on after a stop. Most elections end within it, and some do not.
const RECOVERY_MS: u64 = 2000;

/// An answer that has left its node before the stop still arrives within this time.
const LAST_ANSWER_MS: u64 = 3;
