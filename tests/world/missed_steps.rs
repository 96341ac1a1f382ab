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
fn a_step_whose_goal_holds_is_only_counted() {
    let steps = [r#"{ "do": [{ "cut": [[0, 2]] }, { "kill": 2 }] }"#, r#"{ "do": { "heal": [[0, 1]] } }"#];
    let desk = with_steps("twice", r#""voters": 3"#, &[steps[0], steps[1], r#"{ "do": { "kill": 2 } }"#]);
    let missed = desk.json(&["run", "a.json"], 0)["missed_steps"].take();
    assert_eq!(missed["a.json:4:1"]["why"], "heal between n0 and n1: no such link has a fault");
    assert_eq!(missed["a.json:5:1"]["why"], "the step finds no running process among n2");
    assert!(missed["a.json:3:1"].is_null());
    for command in [&["run", "a.json"][..], &["sweep", "a.json", "--seeds", "9"]] {
        assert!(!desk.call(command).printed.contains("a.json:"), "{command:?}");
        assert!(
            desk.call(&[command, &["--verbose"]].concat())
                .stdout
                .contains("note: a.json:5:1: the step had nothing to do")
        );
    }
    assert!(!desk.read("sim-results/sweep/index.html").contains("missed step"));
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
        (r#"{ "do": { "kill": "followers" } }"#, "finds no leader"),
        (r#"{ "do": { "resign": "all" } }"#, "finds no running leader"),
        (r#"{ "do": { "kill": 0, "during": "install" } }"#, "n0 does not reach the moment"),
        (r#"{ "do": { "kill": 2, "during": "recovery" }, "after": "3s" }"#, "n2 does not reach the moment"),
        (r#"{ "do": [{ "pause": 1, "lasting": "10ms" }, { "shutdown": 1 }] }"#, "n1 does not stop: it is paused"),
    ];
    let desk = with_steps("missed", r#""voters": 3"#, &steps.map(|(step, _)| step));
    let (run, sweep) =
        (desk.call(&["run", "a.json", "--seed", "1"]), desk.json(&["sweep", "a.json", "--seeds", "3"], 0));
    assert!(run.stdout.contains("a.json:3:1: the step did not act as written: the step finds no leader"));
    for (line, (step, why)) in (3..).zip(steps) {
        let missed = &sweep["missed_steps"][format!("a.json:{line}:1")];
        assert!(missed["runs"] == 3 && missed["why"].as_str().is_some_and(|it| it.contains(why)), "{step}: {missed}");
    }
    assert!(
        desk.read("sim-results/sweep/index.html")
            .contains("a.json:9:1: the step did not act as written in 3 of 3 runs")
    );
}

const TOO_EARLY: &str = r#"{ "at": "100ms", "do": { "kill": "leader", "lasting": "1s" } }"#;

#[test]
fn a_sweep_whose_step_is_always_in_vain_says_so_and_does_not_pass() {
    let desk = with_steps("always", r#""voters": 3"#, &[TOO_EARLY]);
    let why = "not tested: a.json:3:1: the step was in vain in all 6 runs: the step finds no leader";
    let swept = desk.call(&["sweep", "a.json", "--seeds", "6", "--out", "swept"]);
    assert!(swept.code == 7 && swept.stdout.contains(why), "{}", swept.printed);
    let merged = desk.call(&["merge", "swept"]);
    assert!(merged.code == 7 && merged.stdout.contains(why), "{}", merged.printed);
    assert!(desk.call(&["sweep", "a.json", "--seeds", "6", "--output-format", "json"]).stderr.contains(why));
    assert_eq!(desk.call(&["run", "a.json"]).code, 0, "one run may have missed by chance");
}

#[test]
fn a_run_whose_step_was_in_vain_cannot_judge_its_expect() {
    for expect in [r#""longest_outage": "5s""#, r#""leader_changes": 0"#, r#""leader_changes": { "at_least": 1 }"#] {
        let clients = r#""workload": [{ "clients": 1, "kind": "append", "rate": "10/s" }]"#;
        let desk = with_steps("expect", &format!(r#""voters": 3, {clients}, "expect": {{ {expect} }}"#), &[TOO_EARLY]);
        let run = desk.call(&["run", "a.json"]);
        let why = "UNDECIDED `expect` cannot be judged, because a step was in vain: the step finds no leader";
        assert!(run.code == 3 && run.stdout.contains(why), "{expect}: {}", run.printed);
        assert_eq!(desk.call(&["report", "sim-results/a/1"]).code, 0);
        assert_eq!(desk.call(&["sweep", "a.json", "--seeds", "2"]).code, 3, "{expect}");
    }
}

#[test]
fn a_step_that_surprises_says_what_came_of_it() {
    let clients =
        r#""voters": 3, "quorum": "dynamic", "workload": [{ "clients": 1, "kind": "append", "rate": "20/s" }]"#;
    let waits = r#""when": { "high_watermark_gains": 3, "on": "all" }, "do": "heal""#;
    for (first, second, why) in [
        (
            r#""do": { "partition": [[0, 1], 2] }"#,
            r#""do": { "partition": [0, [1, 2]] }"#,
            "n1 and n2 are in one group",
        ),
        (r#""do": "heal""#, r#""do": { "partition": [[0, 1], [1, 2]] }"#, "n1 is in two groups"),
        (r#""do": { "shutdown": 0, "lasting": "9s" }"#, waits, "leaves out n0, which is still down"),
        (r#""do": "heal""#, r#""at": "1s", "do": { "kill": 1 }"#, "it acts at 3s, not at 1s"),
        (r#""do": "heal""#, r#""at": "9s", "do": { "isolate": 1 }"#, "its fault ends at once"),
        (r#""do": { "wipe": 1 }"#, r#""do": { "remove_voter": 2 }"#, "the operator does not remove n2"),
        (r#""do": { "kill": 1 }"#, r#""do": { "failed_sync": 1, "lasting": "500ms" }"#, "`failed_sync` hits no sync"),
    ] {
        let desk =
            with_steps("surprise", clients, &[&format!(r#"{{ "at": "3s", {first} }}"#), &format!("{{ {second} }}")]);
        let told = desk.call(&["run", "a.json"]).stdout;
        let warning = told.lines().find(|line| line.starts_with("a.json:4:1: the step did not act as written"));
        assert!(warning.is_some_and(|line| line.contains(why)), "{second}:\n{told}");
    }
}

/// The old leader takes longest to stop, and its log may grow meanwhile.
#[test]
fn a_rolling_restart_never_has_two_nodes_down() {
    let clients = r#""voters": 3, "workload": [{ "clients": 3, "kind": "kv", "rate": "40/s" }]"#;
    for (on, action) in
        [("all", r#"[{ "shutdown": N }, { "restart": N }]"#), ("voters", r#"{ "shutdown": N, "lasting": "1s" }"#)]
    {
        let step = |node| {
            format!(
                r#"{{ "when": {{ "high_watermark_gains": 3, "on": "{on}" }}, "do": {} }}"#,
                action.replace('N', node)
            )
        };
        let desk = with_steps("rolling", clients, &[&step("0"), &step("2"), &step("1")]);
        let told = desk.call(&["run", "a.json", "--trace"]).stdout;
        let (before, _) = told.split_once("the faults are over").expect("the run has an end");
        let turns = before.lines().filter(|line| line.contains("is asked to stop") || line.contains("starts again"));
        let stops = Vec::from_iter(turns.map(|line| line.contains("is asked to stop")));
        assert_eq!(stops, [true, false].repeat(3)[..stops.len().max(5)], "{action}");
        assert!(!told.contains("a.json:"), "{action}");
    }
}

#[test]
fn a_random_fault_that_needs_a_power_loss_gets_a_warning_without_one() {
    let faults = r#""voters": 3, "faults": { "lost_entries": "strong" }"#;
    let told = |step| with_steps("power", faults, &[step]).call(&["sweep", "a.json", "--dry-run"]).stderr;
    assert!(told(r#"{ "do": { "kill": 1 } }"#).contains("`lost_entries` can never act: no node loses power"));
    assert_eq!(told(r#"{ "do": { "crash": 1 } }"#), "");
}

#[test]
fn a_sweep_of_a_projects_folder_says_that_the_shipped_scenarios_are_left_out() {
    let desk = Desk::new("missed-steps/project");
    std::fs::remove_file(desk.folder.join("scenarios")).expect("the link to the shipped scenarios");
    desk.write("scenarios/mine.json", r#"{ "about": "Calm.", "version": 1, "voters": 1, "duration": "1s" }"#);
    let told = desk.call(&["sweep", "--seeds", "2"]).stdout;
    let hint =
        "2 runs of 1 scenario in the folder scenarios; the shipped scenarios are left out, and --shipped adds them";
    assert!(told.starts_with(hint), "{told}");
    assert_eq!(desk.call(&["sweep", "--seeds", "2", "--shipped"]).code, 0);
    let swept = desk.read("sim-results/sweep/sweep.json");
    assert!(swept.contains("scenarios/mine.json") && swept.contains("scenarios/standard.json"));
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
    let tell = |line: &str| panic!("{line}");
    kraftbed::internal::campaign::play(&mut scenarios, None, &tell).expect("no other core");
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

#[test]
fn a_crash_with_at_most_comes_without_its_moment() {
    let step =
        r#"{ "at": "3s", "do": { "kill": 1, "during": { "before": "remove", "at_most": "2s" }, "lasting": "1s" } }"#;
    let told = with_steps("at-most", r#""voters": 3"#, &[step]).call(&["run", "a.json", "--seed", "1"]).stdout;
    assert!(told.contains("5.000s  as planned: kill n1 until 6.000s") && !told.contains("a.json:"), "{told}");
}

#[test]
fn a_shutdown_that_never_ends_has_missed() {
    let step = r#"{ "at": "3s", "do": [{ "shutdown": "leader", "lasting": "1s" }, { "pause": "all" }] }, { "at": "4s", "do": "heal" }"#;
    let told = with_steps("unended", r#""voters": 3"#, &[step]).call(&["run", "a.json", "--seed", "1"]).stdout;
    assert!(told.contains("has not stopped when the faults end"), "{told}");
}

#[test]
fn a_sweep_leaves_out_a_scenario_that_needs_pre_votes_for_a_core_without_them() {
    let desk = Desk::new("missed-steps/pre-vote");
    desk.write("a.json", r#"{ "about": "Calm.", "version": 1, "voters": 3, "needs_pre_vote": true }"#);
    let is_left_out = |words: &[&str]| {
        desk.call(&[&["sweep", "--dry-run", "a.json"], words].concat()).printed.contains("a.json is left out: it needs")
    };
    assert!(is_left_out(&["light", "--core", "toy"]));
    assert!(!is_left_out(&["light"]) && !is_left_out(&["--core", "toy"]));
}
