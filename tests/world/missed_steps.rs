//! A step that was asked for happens, or the output says that it did not.

use kraftbed::campaign::Library;

use crate::program::{Desk, ROOT};

/// A desk with the scenario `a.json`. Its first step is on line 3.
fn with_steps(name: &str, keys: &str, steps: &[&str]) -> Desk {
    let desk = Desk::new(&format!("missed-steps/{name}"));
    let head = format!(r#"{{ "about": "Steps.", "version": 1, "duration": "4s", {keys},"#);
    desk.write("a.json", format!("{head}\n\"steps\": [\n{}\n] }}", steps.join(",\n")));
    desk
}

fn trace_of(name: &str, steps: &[&str]) -> String {
    let answer = with_steps(name, r#""voters": 3"#, steps).call(&["run", "a.json", "--seed", "1", "--trace"]);
    assert!(answer.code == 0 && !answer.printed.contains("a.json:"), "{}", answer.printed);
    answer.stdout
}

#[test]
fn rest_and_any_leave_out_the_other_groups_wherever_they_stand() {
    for (action, cut) in [
        (r#""partition": [["rest"], [1]]"#, "cut between n0 n2 and n1"),
        (r#""partition": [{ "any": [0, 1] }, 0, 2]"#, "cut between n1 and n0"),
        (r#""cut": [["rest", [0, 1]]]"#, "cut between n2 and n0 n1"),
    ] {
        let trace = trace_of("rest", &[&format!(r#"{{ "at": "1s", "do": {{ {action} }} }}"#)]);
        assert!(trace.contains(cut), "{action}:\n{trace}");
    }
}

#[test]
fn a_healed_pair_leaves_the_other_links_of_its_nodes_cut() {
    let trace = trace_of("heal", &[r#"{ "do": [{ "cut": [[0, 1], [0, 2], [1, 2]] }, { "heal": [[1, 0]] }] }"#]);
    let (partly, _) = trace.split_once("the faults are over").expect("the run has an end");
    assert!(partly.contains("links between n1 and n0 healed") && partly.contains("← n0") && partly.contains("← n1"));
    assert!(!partly.contains("← n2"), "the links of n2 stay cut");
}

#[test]
fn a_heal_of_a_sound_link_and_a_second_kill_are_named() {
    let steps = [r#"{ "do": [{ "cut": [[0, 2]] }, { "kill": 2 }] }"#, r#"{ "do": { "heal": [[0, 1]] } }"#];
    let desk = with_steps("twice", r#""voters": 3"#, &[steps[0], steps[1], r#"{ "do": { "kill": 2 } }"#]);
    let missed = desk.json(&["run", "a.json"], 0)["missed_steps"].take();
    assert_eq!(missed["a.json:4:1"]["why"], "heal between n0 and n1: no such link has a fault");
    assert_eq!(missed["a.json:5:1"]["why"], "the step finds no running process among n2");
    assert!(missed["a.json:3:1"].is_null());
}

#[test]
fn a_restart_acts_on_a_node_that_is_still_shutting_down() {
    let step = r#"{ "when": { "leader": "agreed" }, "let": { "old": "leader" }, "do": [{ "shutdown": "old" }, { "restart": "old" }] }"#;
    let told = with_steps("stopping", r#""voters": 3"#, &[step]).call(&["run", "a.json", "--trace"]).stdout;
    let (before, _) = told.split_once("the faults are over").expect("the run has an end");
    assert!(before.contains("starts again") && !told.contains("did not act"), "{told}");
}

#[test]
fn a_run_names_each_step_that_missed_and_a_sweep_counts_it() {
    let steps = [
        (r#"{ "do": { "power": "leader", "lasting": "1s" } }"#, "finds no leader"),
        (r#"{ "do": { "drift": { "any": "leader" } } }"#, "finds no leader"),
        (r#"{ "do": { "restart": 1 } }"#, "finds no node that is down or paused among n1"),
        (r#"{ "do": { "resign": "all" } }"#, "finds no running leader"),
        (r#"{ "do": { "kill": 0, "during": "install" } }"#, "n0 does not reach the moment"),
        (r#"{ "do": { "kill": 2, "during": "recovery" }, "after": "3s" }"#, "n2 does not reach the moment"),
        (r#"{ "do": [{ "pause": 1, "lasting": "10ms" }, { "shutdown": 1 }] }"#, "n1 does not stop: it is paused"),
    ];
    let desk = with_steps("missed", r#""voters": 3"#, &steps.map(|(step, _)| step));
    let (run, sweep) =
        (desk.call(&["run", "a.json", "--seed", "1"]), desk.json(&["sweep", "a.json", "--seeds", "3"], 0));
    assert!(
        run.stdout
            .contains("a.json:3:1: the step did not act as written in 1 run; with seed 1, the step finds no leader")
    );
    for (line, (step, why)) in (3..).zip(steps) {
        let missed = &sweep["missed_steps"][format!("a.json:{line}:1")];
        assert!(missed["runs"] == 3 && missed["why"].as_str().is_some_and(|it| it.contains(why)), "{step}: {missed}");
    }
    assert!(
        desk.read("sim-results/sweep/index.html").contains("a.json:9:1: the step did not act as written in 3 runs")
    );
}

#[test]
fn a_crash_that_meets_its_moment_has_not_missed() {
    for during in [r#""sync""#, r#"{ "before": "rename" }"#] {
        trace_of(
            "met",
            &[&format!(r#"{{ "do": {{ "kill": 0, "during": {during}, "lasting": "1s" }}, "at": "100ms" }}"#)],
        );
    }
}

#[test]
fn a_step_that_can_never_act_gets_a_warning_with_its_place() {
    for (action, why) in [
        (r#""kill": "observers""#, "the cluster has no observers"),
        (r#""cut": [["clients", 0]]"#, "the workload has no clients"),
        (r#""cut": [[1, 1]]"#, "a node has no link with itself"),
        (r#""partition": [["all"], ["leader"]]"#, "a group has no node"),
        (r#""partition": [["rest"], ["voters"]]"#, "a group has no node"),
        (r#""resign": "followers""#, "only the leader can resign"),
    ] {
        let desk = with_steps("never", r#""voters": 3"#, &[&format!(r#"{{ "at": "3s", "do": {{ {action} }} }}"#)]);
        let answer = desk.call(&["sweep", "a.json", "--dry-run"]);
        let warning = format!("a.json:3:1: this step can never act as written: {why}");
        assert!(answer.code == 0 && answer.stderr.contains(&warning), "{action}: {}", answer.printed);
    }
}

#[test]
fn no_shipped_scenario_has_a_step_that_can_never_act() {
    let mut scenarios = Library::new(format!("{ROOT}/scenarios")).all().expect("they ship");
    scenarios.retain(|named| named.scenario.cores().next().is_none());
    let tell = |line: &str| assert!(line.ends_with("cannot have its main fault, `task_stall`"), "{line}");
    kraftbed::campaign::library::play(&mut scenarios, None, &tell).expect("no other core");
}

#[test]
fn an_outage_counts_as_a_fault_and_stands_in_the_story() {
    let desk = Desk::new("missed-steps/outage");
    desk.write(
        "a.json",
        r#"{ "about": "The only fault is an outage.", "version": 1, "voters": 3, "duration": "2s", "faults": { "outage": "1/1" },
            "settings": { "election_timeout": "150ms", "fetch_timeout": "400ms", "request_timeout": "400ms" } }"#,
    );
    let swept = desk.call(&["sweep", "a.json", "--seeds", "20", "--plant", "restarts_as_leader"]);
    assert_eq!(swept.code, 1, "{}", swept.printed);
    assert!(swept.stdout.contains("kill ×1") && swept.stdout.contains(" stays down"), "{}", swept.stdout);
}
