//! The properties and faults that a run with another core judges or leaves out.

use serde_json::Value;

use crate::foreign::toy_in_one_file;
use crate::program::{Answer, Desk};

/// An adapter that answers every message, and does nothing. It lists faults that cannot affect it.
const IDLE: &str = r#"
import json, sys
HELLO = {"type": "hello_ok", "protocol": 1, "name": "idle", "version": "1", "wire": "kafka", "files": "opaque",
         "disk": "blocking", "operations": [], "view": [], "faults": ["kill", "disk_full", "jump", "offset", "rot", "drop"]}
def answer(kind):
    return HELLO if kind == "hello" else {} if "later" not in kind else {"type": "error", "code": 10, "text": kind}
for line in sys.stdin:
    print(json.dumps([answer(message["type"]) for message in json.loads(line)]), flush=True)
"#;

const CORE: &str = "python3 idle.py";

const NOTHING_JUDGED: &str = "nothing was judged: a core served no client and showed no fact";

fn desk(name: &str) -> Desk {
    let desk = Desk::new(name);
    desk.write("idle.py", IDLE);
    desk
}

/// Runs a scenario of three voters with these further keys.
fn run(desk: &Desk, keys: &str, flags: &[&str]) -> Answer {
    let text = format!(r#"{{ "about": "A test.", "version": 1, "voters": 3, "duration": "4s", {keys} }}"#);
    desk.write("test.json", text);
    desk.call(&[&["run", "test.json"], flags].concat())
}

/// The numbers in the line before the last: properties that were judged, all, those that cannot apply, left out, and with nothing to judge.
fn counts(told: &Answer) -> Vec<usize> {
    let line = told.stdout.lines().rev().nth(1).filter(|line| line.contains(" properties were checked"));
    let line = line.unwrap_or_else(|| panic!("no count in {}{}", told.stdout, told.stderr));
    line.split([' ', '(']).filter_map(|word| word.parse().ok()).collect()
}

#[test]
fn a_run_in_which_nothing_was_judged_ends_with_4() {
    let desk = desk("unjudged_run");
    let told = desk.call(&["run", "check_calm", "--core", CORE, "--junit", "junit.xml"]);
    assert_eq!((told.code, counts(&told)[0]), (4, 0), "{}", told.stdout);
    assert!(told.stdout.contains(NOTHING_JUDGED) && !told.stdout.contains("PASSED"), "{}", told.stdout);
    let stored: Value = serde_json::from_str(&desk.read("sim-results/check_calm/1/verdict.json")).expect("JSON");
    for told in [stored, desk.json(&["run", "check_calm", "--core", CORE], 4)] {
        assert_eq!((&told["verdict"], &told["message"]), (&"nothing_selected".into(), &NOTHING_JUDGED.into()));
    }
    assert!(desk.read("junit.xml").contains("tests=\"1\" failures=\"0\" errors=\"1\""));
    assert_eq!(desk.call(&["report", "sim-results/check_calm/1"]).code, 0);
    assert!(desk.read("sim-results/check_calm/1/report.html").contains(NOTHING_JUDGED));
    // Two sound nodes say nothing about the third.
    let mixed = run(&desk, &format!(r#""core": {{ "2": "{CORE}" }}"#), &[]);
    assert_eq!(mixed.code, 4, "{}", mixed.stdout);
}

#[test]
fn a_sweep_and_its_merged_shards_end_with_4_too() {
    let desk = desk("unjudged_sweep");
    for (share, folder) in [("slice:1/2", "one"), ("slice:2/2", "two")] {
        let told = desk.call(&[
            "sweep",
            "check_calm",
            "--seeds",
            "4",
            "--core",
            CORE,
            "--partition",
            share,
            "--index",
            folder,
        ]);
        assert_eq!((told.code, counts(&told)[0]), (4, 0), "{}", told.stdout);
        assert!(!told.stdout.contains("UNDECIDED") && !told.stdout.contains("not checked without"), "{}", told.stdout);
    }
    let told = desk.call(&["merge", "one", "two", "--out", "both", "--junit", "junit.xml"]);
    assert_eq!((told.code, counts(&told)[0]), (4, 0), "{}", told.stdout);
    assert!(told.stdout.contains(NOTHING_JUDGED) && told.stdout.contains("0 passed, 0 failed, 4 undecided"));
    assert!(desk.read("junit.xml").contains("tests=\"4\" failures=\"0\" errors=\"4\""));
    assert!(desk.read("both/sweep.json").contains("\n  \"verdict\": \"nothing_selected\""));
    assert!(!told.stdout.contains("UNDECIDED") && told.stdout.ends_with("\nNOTHING_SELECTED\n"), "{}", told.stdout);
    let page = desk.read("both/index.html");
    assert!(page.contains("4 undecided") && page.contains(&format!("○ {} not checked", kraftbed::check::all().len())));
}

#[test]
fn core_check_tries_the_rules_of_an_adapter_that_offers_nothing() {
    let told = desk("unjudged_check").call(&["core", "check", "--verbose", CORE]).stdout;
    assert!(told.contains("FAILED  check_calm, seed 1: no client was served"), "{told}");
    assert_eq!(told.matches("kept    rule ").count(), 8, "{told}");
    assert!(told.contains("rule 6, nodes share no state") && told.ends_with("\nFAILED: 2 runs failed\n"), "{told}");
}

#[test]
fn the_last_lines_count_the_properties() {
    let desk = desk("judged_count");
    let told = desk.call(&["run", "check_calm", "--core", "toy", "--verbose"]);
    let stored: Value = serde_json::from_str(&desk.read("sim-results/check_calm/1/verdict.json")).expect("JSON");
    let [judged, all, cannot_apply, left_out, idle] = counts(&told)[..] else { panic!("{}", told.stdout) };
    let listed = |key: &str| stored[key].as_array().map_or(0, Vec::len);
    assert_eq!((all, cannot_apply, left_out), (kraftbed::check::all().len(), 22, 15));
    assert_eq!((listed("cannot_apply"), listed("unjudged")), (cannot_apply, cannot_apply + left_out));
    assert!(told.code == 0 && judged > 20 && judged + cannot_apply + left_out + idle == all, "{}", told.stdout);
    assert_eq!(counts(&desk.call(&["sweep", "check_calm", "--seeds", "1", "--core", "toy", "-v"])), counts(&told));
    assert!(!desk.call(&["run", "check_calm"]).stdout.contains("were checked"), "kraftbed's own core shows everything");
}

#[test]
fn clients_alone_are_enough_for_a_pass() {
    let desk = desk("judged_clients");
    let toy = toy_in_one_file();
    let blind = toy.replacen(r#""role", "epoch", "leader", "vote", "high_watermark", "log_end""#, "", 1);
    desk.write("blind.py", blind);
    let flags = ["--core", "python3 blind.py"];
    let served = run(&desk, r#""workload": [{ "clients": 1, "kind": "append", "rate": "5/s" }]"#, &flags);
    assert_eq!(served.code, 0, "{}", served.stdout);
    let alone = run(&desk, r#""workload": []"#, &flags);
    assert!(alone.code == 4 && alone.stderr.contains("is left out: the scenario has no clients"), "{}", alone.stderr);
}

/// Sweeps the toy with only these facts and no feature. `body` is that of a subclass of its node.
fn sweep_with_facts(desk: &Desk, facts: &str, body: &str) -> Answer {
    desk.write("toy.py", toy_in_one_file());
    let serve = format!("serve({{**HELLO, 'view': '{facts}'.split(), 'features': []}}, Changed)");
    desk.write("core.py", format!("from toy import *\nclass Changed(Node):\n    {body}\n{serve}\n"));
    desk.call(&["sweep", "check_calm", "--seeds", "1", "--check-determinism", "0", "--core", "python3 core.py"])
}

#[test]
fn a_sweep_that_passes_names_the_guarantees_that_went_unchecked() {
    let desk = desk("unchecked");
    let body = "def say(self, word, /, **fields): word == 'applied' or super().say(word, **fields)";
    let line = "\nwent unchecked: election safety (needs the fact `role`), agreement of logs (needs the feature `entries`), \
                progress (needs the fact `role`)\n";
    for told in [sweep_with_facts(&desk, "epoch", body), desk.call(&["merge", "sim-results", "--out", "again"])] {
        assert!(told.code == 0 && told.stdout.contains(line), "{}{}", told.stdout, told.stderr);
    }
}

#[test]
fn role_and_epoch_show_two_leaders() {
    let body = "def view(self): return {**super().view(), 'role': 'leader' if self.term else self.role}";
    let told = sweep_with_facts(&desk("roles and leaders"), "role epoch", body);
    assert!(told.code == 1 && told.stdout.contains("FAILED one_leader_per_epoch: "), "{}{}", told.stdout, told.stderr);
}

#[test]
fn a_step_that_cannot_affect_a_core_leaves_its_scenario_out() {
    let desk = desk("left_out_steps");
    for (action, why) in [
        (r#"{ "disk_full": 0, "lasting": "1s" }"#, "`disk_full`, which cannot affect idle"),
        (r#"{ "one_of": [{ "kill": 0 }, { "jump": "all" }] }"#, "`jump`, which cannot affect idle"),
        (r#"{ "rot": 1, "lasting": "1s" }"#, "`rot`, which cannot affect idle"),
        (r#"{ "drop": [[0, 1]] }"#, "`drop`, which idle cannot take"),
    ] {
        let told =
            run(&desk, &format!(r#""datagram": true, "steps": [{{ "at": "1s", "do": {action} }}]"#), &["--core", CORE]);
        let line = format!("test.json is left out: the scenario asks for the fault {why}");
        assert!(told.code == 4 && told.stderr.contains(&line), "{action}: {}", told.stderr);
    }
}

#[test]
fn in_a_mixed_quorum_such_a_step_may_hit_only_our_own_nodes() {
    let desk = desk("left_out_mixed");
    for (target, is_left_out) in [("0", false), ("[0, 1]", false), ("2", true), (r#""all""#, true)] {
        let step = format!(r#"{{ "at": "1s", "let": {{ "it": {target} }}, "do": {{ "jump": "it" }} }}"#);
        let told = run(&desk, &format!(r#""core": {{ "2": "{CORE}" }}, "steps": [{step}]"#), &[]);
        assert_eq!(told.stderr.contains("`jump`, which cannot affect idle"), is_left_out, "{target}: {}", told.stderr);
        assert_eq!(told.stdout.contains("faults: jump"), !is_left_out, "{target}: {}", told.stdout);
    }
}

#[test]
fn random_faults_that_are_left_out_are_named() {
    let desk = desk("left_out_faults");
    let faults = r#""datagram": true, "faults": { "swarm": ["clock"], "disk_full": "strong", "drop": "weak" }"#;
    let told = run(&desk, faults, &["--core", CORE, "--verbose"]);
    assert!(told.stderr.contains("because the core cannot take them: drop, reorder, drift\n"), "{}", told.stderr);
    assert!(told.stderr.contains("because they cannot affect the core: offset, jump, disk_full\n"), "{}", told.stderr);
    assert!(told.stdout.contains("faults: none"), "{}", told.stdout);
    let expects =
        r#""faults": { "disk_full": "strong", "jitter": "weak" }, "expect": { "leader_changes": { "at_least": 1 } }"#;
    let told = run(&desk, expects, &["--core", "toy"]);
    let why = "is left out: the scenario expects a change of leader from the fault `disk_full`";
    assert!(told.code == 4 && told.stderr.contains(why), "{}", told.stderr);
}

/// The gateway refuses a Produce with `acks=0` by closing its connection, while further frames of it wait for the node's disk.
#[test]
fn frames_of_a_closed_connection_do_not_reach_the_core() {
    let told = desk("closed_connection").call(&["run", "flooded_disk", "--core", "toy", "--events-max", "20000"]);
    assert_eq!(told.code, 0, "{}{}", told.stdout, told.stderr);
}

#[test]
fn mistakes_in_showing_the_log_are_blamed_on_the_adapter() {
    let desk = desk("shown_wrongly");
    let toy = toy_in_one_file();
    let stored = r#"self.output("stored", file="journal""#;
    for (right, wrong, told) in [
        (stored, r#"self.output("stored", file="wal""#, r#"`stored` names the file "wal", but"#),
        (stored, &format!("self.flush(); {stored}"), "has not changed it since its last `sync`"),
        (r#"self.output("recovered", **self.content(0))"#, "pass", "writes `recovered` before its first view"),
        (r#"self.say("label", **label)"#, "self.flush()", "has no `label` before it"),
        (r#"self.say("label", **label)"#, r#"[self.say("label", **label) for _ in "12"]"#, "has no `send` directly"),
        (r#"base64.b64decode(value or ""))]"#, r#"(value or "").encode())]"#, "expected the CRC-32 of a value"),
    ] {
        assert!(toy.contains(right), "{right}");
        desk.write("wrong.py", toy.replace(right, wrong));
        let run = desk.call(&["run", "check_calm", "--core", "python3 wrong.py"]);
        assert!(run.code != 0 && run.stdout.contains(told), "{wrong}: {}{}", run.stdout, run.stderr);
    }
}

/// A client without reads asks for the end of the log once, when the faults are over. Here a leader has just won at that time.
#[test]
fn a_core_without_linearizable_reads_is_not_held_to_them() {
    let told = desk("last_read").call(&["run", "cleaned_diverging_tails", "--seed", "1", "--core", "toy"]);
    assert_eq!(told.code, 0, "{}{}", told.stdout, told.stderr);
}

#[test]
fn progress_is_checked_without_the_fact_leader() {
    let (desk, with_log) = (desk("roles and progress"), "role epoch high_watermark log_end");
    for (facts, stuck, property) in
        [("role epoch", "epoch=0", "leader_emerges"), (with_log, "high_watermark=0", "nodes_catch_up")]
    {
        let sound = sweep_with_facts(&desk, facts, "pass");
        assert!(sound.code == 0 && !sound.stdout.contains("unchecked"), "{}{}", sound.stdout, sound.stderr);
        let body = format!(
            "def view(self): return dict(super().view(), {stuck}) if self.role == 'follower' else super().view()"
        );
        let told = sweep_with_facts(&desk, facts, &body);
        assert!(told.code == 5 && told.stdout.contains(&format!("FAILED {property}: ")), "{}", told.stdout);
    }
}
