//! The main faults of default sweeps, as a user of the commands meets them.

use serde_json::Value;

use crate::program::Desk;

#[test]
fn each_kind_of_fault_is_frequent_in_two_of_a_hundred_default_runs() {
    let desk = Desk::new("main faults/default");
    let told = desk.call(&["sweep", "--seeds", "100", "--seed-base", "4711", "--check-determinism", "0", "--verbose"]);
    assert_eq!(told.code, 0, "{}", told.stdout);
    let sweep: Value = serde_json::from_str(&desk.read("sim-results/sweep/sweep.json")).expect("JSON");
    let listed = desk.call(&["list", "faults"]).stdout;
    for kind in listed.lines().filter_map(|line| line.split(' ').next()) {
        let count = |what: &str| sweep["exercised"][format!("main_fault_{what}:{kind}")].as_u64().unwrap_or(0);
        // A wrong clock counts once for each node. Only some power losses lose sectors or names, and rot waits for repairs.
        let least = if ["drift", "offset", "lost_sectors", "lost_entries", "rot"].contains(&kind) { 6 } else { 10 };
        assert!(count("runs") == 2 && count("times") >= least, "{kind}: {}", told.stdout);
        assert!(told.stdout.contains(&format!(" {kind} 2 ({})", count("times"))), "{kind}: {}", told.stdout);
    }
    assert!(!told.stdout.contains("the main fault of no run"), "{}", told.stdout);
}

#[test]
fn a_scenario_is_left_out_and_named_if_its_main_fault_cannot_happen() {
    let desk = Desk::new("main faults/left out");
    let sweep = ["sweep", "frequent_jump", "frequent_kill", "--dry-run"];
    for (flags, why) in [
        (["--core", "toy"], "frequent_jump.json is left out: the core cannot have its main fault, `jump`"),
        (["--without", "jump"], "skips the scenarios that need this fault: frequent_jump"),
    ] {
        let answer = desk.call(&[&sweep[..], &flags].concat());
        let told = answer.stdout + &answer.stderr;
        assert!(told.contains(why) && told.contains("1 scenario would be run"), "{told}");
    }
}

#[test]
fn a_main_fault_must_be_injected_and_takes_no_weight() {
    let desk = Desk::new("main faults/refused");
    let kills = r#""about": "Kills.", "version": 1, "voters": 3, "faults": { "kill": "strong" }"#;
    for (keys, expected) in [
        (r#""main_fault": "kil""#, r#""kill""#),
        (r#""main_fault": "jump""#, r#"expected a kind of fault that "faults" or a step injects"#),
        (r#""main_fault": "kill", "weight": 3"#, r#"expected no "weight" beside "main_fault""#),
    ] {
        desk.write("a.json", format!("{{ {kills}, {keys} }}"));
        let told = desk.call(&["run", "a.json"]);
        assert!(told.code == 2 && told.stderr.contains(expected), "{}", told.stderr);
    }
}
