//! The clients, the operator and the audit of whole servers, tried with a mock.

use serde_json::Value;

use crate::designs::{passes, run, violates};
use crate::program::{Answer, Desk};

/// In the scenario, node 1 restarts, and node 3 replaces node 0.
fn desk(name: &str) -> Desk {
    let desk = Desk::new(&format!("servers/{name}"));
    desk.write("core.py", include_str!("shared_store.py"));
    let scenario = r#"{ "about": "A restart and a new member.", "version": 1, "voters": 3, "observers": 1, "quorum": "dynamic",
        "workload": [{ "clients": 3, "kind": "kv", "rate": "40/s", "operations": 90 }], "duration": "2s", "steps": [
        { "when": { "acknowledged": 10 }, "do": [{ "kill": 1, "lasting": "100ms" }, { "add_voter": 3 }] },
        { "when": { "voters": 4 }, "do": { "remove_voter": 0 } },
        { "when": { "voters": 3 }, "do": "heal" }] }"#;
    desk.write("busy.json", scenario);
    desk
}

/// Runs three servers with these steps.
fn run_steps(desk: &Desk, arguments: &str, steps: &str) -> Answer {
    let scenario = r#"{ "about": "Few faults.", "version": 1, "voters": 3, "duration": "2s",
        "workload": [{ "clients": 3, "kind": "kv", "rate": "40/s" }], "steps": [STEPS] }"#;
    desk.write("busy.json", scenario.replace("STEPS", steps));
    run(desk, arguments)
}

fn events(desk: &Desk) -> String {
    desk.read("sim-results/busy/1/events.jsonl")
}

#[test]
fn a_start_may_give_up_once_and_a_follower_may_refuse_gets() {
    passes(run(&desk("passes"), ""));
}

#[test]
fn a_call_from_another_region_takes_a_round_trip() {
    let desk = desk("regions");
    let regions = r#"regions={"servers": {"nodes": "rest", "to": {"office": "30ms"}}, "office": {"clients": "rest"}}"#;
    let run = desk.json(&["run", "busy.json", "--core", "python3 core.py", "--set", regions], 0);
    let median_ms = run["availability"]["latency_nanoseconds"]["median"].as_u64().expect("a latency") / 1_000_000;
    assert!((60..120).contains(&median_ms), "{run}");
}

#[test]
fn the_outage_of_servers_that_show_no_roles_gets_no_explanation() {
    let answer = run_steps(&desk("unexplained"), "", r#"{ "at": "1s", "do": { "pause": "all", "lasting": "700ms" } }"#);
    let outages = Vec::from_iter(answer.stdout.lines().filter(|line| line.contains("s  outage of ")));
    assert!(!outages.is_empty() && outages.iter().all(|line| !line.contains('⇒')), "{}", answer.printed);
}

#[test]
fn only_a_server_with_the_feature_gets_deletes() {
    let desk = desk("deletes");
    let has_deletes = ["", "deletes"].map(|feature| {
        passes(run(&desk, feature));
        desk.read("sim-results/busy/1/history.jsonl").contains(r#""f":"delete""#)
    });
    assert_eq!(has_deletes, [false, true]);
}

#[test]
fn a_result_shows_the_delete_that_a_get_has_missed() {
    let (desk, folder) = (desk("stale delete"), "sim-results/busy/1");
    violates("kv_linearizable", run(&desk, "deletes get_forgets_deletes"));
    let read = |file: &str| desk.read(&format!("{folder}/{file}"));
    let (history, conflict) =
        (read("history.jsonl"), serde_json::from_str::<Value>(&read("linearizability.json")).unwrap());
    let index = conflict["core"][0]["index"].as_u64().expect("an operation");
    assert!(history.lines().nth(index as usize + 1).unwrap().contains(r#""f":"delete""#), "{conflict}");
    assert!(read("events.jsonl").contains(&format!(r#""operation":{index},"#)));
    for format in ["jepsen", "porcupine"] {
        passes(desk.call(&["export", folder, "--to", format]));
    }
    assert!(read("porcupine.json").contains(r#"{"f":"delete","key":"#));
    for file in ["history.jsonl", "history.edn"].map(|file| format!("{folder}/{file}")) {
        assert_eq!(desk.json(&["check", &file], 1)["histories"][0]["verdict"], "not_linearizable");
    }
    for source in [folder, &format!("{folder}/history.jsonl")] {
        desk.call(&["report", source, "-o", "page.html"]);
        assert!(desk.read("page.html").contains(": delete\""), "{source}");
    }
}

#[test]
fn each_mistake_of_a_server_violates_its_property() {
    let desk = desk("mistakes");
    for (mistake, property, words) in [
        ("start_fails", "nodes_start_again", "node 1 cannot start"),
        ("refuses_get", "cluster_serves", "a get at node 1"),
        ("refuses_get_local", "cluster_serves", "a local get at node"),
        ("refuses_cas", "cluster_serves", "a compare-and-set has not succeeded"),
        ("refuses_put", "cluster_serves", "a put has not succeeded"),
        ("refuses_add_member", "cluster_serves", "the request to add n3"),
        ("loses", "acked_puts_survive", "to key 0 was acknowledged"),
        ("loses_on_3", "replicas_agree", "key 0 is nil on node 3"),
        ("watch_skips", "watches_see_writes", "the watch of node"),
        ("stale_get", "kv_linearizable", "the operations that conflict"),
        ("deletes get_local_forgets_deletes", "acked_puts_survive", "the write of nil to key"),
        ("deletes get_forgets_deletes get_local_forgets_deletes", "acked_puts_survive", "also not linearizable"),
        ("deletes get_local_forgets_deletes_on_3", "replicas_agree", "on node 3 and nil on node"),
        ("deletes watch_skips_deletes", "watches_see_writes", "without having seen nil under key"),
    ] {
        let answer = run(&desk, mistake);
        assert!(answer.stdout.contains(words), "{mistake}: {}{}", answer.stdout, answer.stderr);
        violates(property, answer);
    }
}

#[test]
fn a_condition_that_never_holds_fails_after_a_clean_audit() {
    let desk = desk("condition");
    let scenario = r#"{ "about": "No client writes.", "version": 1, "voters": 3, "duration": "1s", "until": { "acknowledged": 1 } }"#;
    desk.write("busy.json", scenario);
    violates("until", run(&desk, ""));
}

#[test]
fn the_recovery_of_a_server_lasts_until_the_server_is_ready() {
    let desk = desk("slow start");
    let kills = r#"{ "at": "1s", "do": [{ "kill": 1, "during": "recovery" }, { "kill": 1, "lasting": "100ms" }] }"#;
    passes(run_steps(&desk, "directories starts_slowly", kills));
    assert!(events(&desk).contains("n1 dies while it recovers"));
}

#[test]
fn only_a_whole_server_gets_the_scenarios_of_servers() {
    let desk = desk("default");
    let has_them = |core: &str| {
        let answer = desk.call(&["sweep", "--dry-run", "--core", core]);
        (answer.stdout + &answer.stderr).contains("scenarios/servers/")
    };
    // Neither core has stalls of tasks, so each would name the scenarios that it leaves out.
    assert_eq!(["python3 core.py", "toy"].map(has_them), [true, false]);
}

#[test]
fn a_story_names_the_faults_in_force_at_its_nodes() {
    let desk = desk("faults in force");
    let story = |mistake: &str, steps: &str| run_steps(&desk, mistake, steps).stdout;
    let healed = r#"{ "at": "1ms", "do": { "isolate": 0, "lasting": "1ms" } }"#;
    let told = story(
        "stale_get_on_2",
        &format!(r#"{healed}, {{ "at": "5ms", "do": {{ "isolate": 2, "lasting": "1500ms" }} }}"#),
    );
    assert!(told.contains("n2 is cut off from n0 n1, until 1.50") && !told.contains("n0 is cut off"), "{told}");
    desk.call(&["report", "sim-results/busy/1", "-o", "page.html"]);
    assert!(desk.read("page.html").contains("n2 is cut off from n0 n1"));
}

#[test]
fn a_server_that_stops_serving_after_a_disk_error_is_restarted() {
    let (desk, full) = (desk("disk error"), r#"{ "at": "500ms", "do": { "disk_full": 2, "lasting": "100ms" } }"#);
    passes(run_steps(&desk, "directories disk_errors stops_after_error", full));
    assert!(events(&desk).contains("n2 is restarted, because it has got a disk error"));
    violates("cluster_serves", run_steps(&desk, "directories disk_errors refuses_get_local", full));
    let stale = run_steps(&desk, "directories disk_errors stale_after_error", full);
    assert!(stale.stdout.contains("a write of log fails on n2: no space left"), "{}", stale.stdout);
    violates("kv_linearizable", stale);
}

#[test]
fn a_damaged_minority_may_refuse_to_start_but_must_not_answer_wrongly() {
    let desk = desk("damage");
    let steps = r#"{ "at": "300ms", "do": { "rot": 2, "lasting": "10ms" } },
        { "at": "900ms", "do": [{ "rot": 0, "lasting": "10ms" }, { "kill": 0, "lasting": "10ms" }] }"#;
    for reaction in ["refuses_damage", "crashes_at_damage"] {
        passes(run_steps(&desk, &format!("directories detects_lost_tails {reaction}"), steps));
        let events = events(&desk);
        assert!(events.contains("log is cut to") && events.contains("n0 keeps its data: damaged nodes must stay"));
    }
    violates("never_panics", run_steps(&desk, "directories crashes_at_damage crashes_at_restart", steps));
    let wrong = run_steps(&desk, "directories detects_lost_tails ignores_damage", steps);
    assert!(wrong.stdout.contains("log is cut to"), "{}", wrong.stdout);
    violates("replicas_agree", wrong);
}

#[test]
fn only_a_server_that_claims_to_notice_damage_gets_it_at_random() {
    let desk = desk("random damage");
    let scenario = r#"{ "about": "Rot.", "version": 1, "voters": 3, "duration": "4s",
        "workload": [{ "clients": 1, "kind": "kv", "rate": "10/s" }], "faults": { "rot": "strong", "every": "100ms" } }"#;
    desk.write("busy.json", scenario);
    let damage = ["directories", "directories detects_lost_tails"].map(|features| {
        passes(run(&desk, features));
        ["log is cut to", "of log is changed"].map(|words| events(&desk).contains(words))
    });
    assert_eq!(damage, [[false, false], [true, false]]);
}

/// The mock asserts that no operation comes before the second `set_up`, and no third one after a restart.
#[test]
fn the_set_up_is_repeated_until_it_succeeds_once() {
    let desk = desk("set-up");
    passes(run(&desk, "set_up"));
    let never = run_steps(&desk, "set_up refuses_set_up", "");
    assert!(never.stdout.contains("the set-up has not succeeded"), "{}", never.stdout);
    violates("cluster_serves", never);
}

#[test]
fn a_step_finds_the_server_that_says_it_leads() {
    let (desk, step) =
        (desk("leader"), r#"{ "when": { "leader": 2 }, "do": { "kill": "leader", "lasting": "10ms" } }"#);
    passes(run_steps(&desk, "leaders", step));
    assert!(events(&desk).contains("n2 killed"));
    assert!(run_steps(&desk, "", step).stderr.contains("which the core does not report"));
}
