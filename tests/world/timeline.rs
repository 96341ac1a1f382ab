//! The timeline of `run` has each step with its nodes and its end, the links that work after the step, and each election.

use crate::program::Desk;

/// The lines of the timeline of a passing run of three voters with these further keys.
fn timeline(name: &str, keys: &str, flags: &[&str]) -> Vec<String> {
    let desk = Desk::new(&format!("timeline/{name}"));
    desk.write("a.json", format!(r#"{{ "about": "Steps.", "version": 1, "voters": 3, {keys} }}"#));
    let answer = desk.call(&[&["run", "a.json", "--seed", "1"], flags].concat());
    assert_eq!(answer.code, 0, "{}", answer.printed);
    let (warnings, misses) = (answer.printed.matches("a.json:").count(), answer.stdout.matches(" missed: ").count());
    assert_eq!(warnings, misses, "only a step that has missed gets a warning:\n{}", answer.printed);
    let (_, rest) = answer.stdout.split_once("timeline:\n").expect("a timeline");
    rest.lines().take_while(|line| line.starts_with(' ')).map(|line| line.trim().to_owned()).collect()
}

#[track_caller]
fn assert_has(lines: &[String], wanted: &str) {
    assert!(lines.iter().any(|line| line.contains(wanted)), "no `{wanted}` in {lines:#?}");
}

#[test]
fn a_step_has_its_nodes_its_end_and_the_links_after_it() {
    let steps = r#""duration": "12s", "steps": [
        { "at": "3s", "do": { "connect_only": [[0, 1], [1, 2]] } },
        { "at": "4s", "do": { "connect_only": [0, "rest"], "lasting": "9s" } },
        { "at": "5s", "do": ["heal", { "cut_one_way": [[2, 1]], "lasting": "1s" }] },
        { "at": "7s", "let": { "late": 2 }, "do": [{ "kill": "late", "lasting": "8s" }, { "pause": 1, "lasting": "1s" }] },
        { "at": "6s", "do": [{ "pause": 2, "lasting": "1s" }, { "stall": [[0, 1]], "by": "30ms", "lasting": "1s" }] }
    ]"#;
    let lines = timeline("steps", steps, &[]);
    for line in [
        "3.000s  step 1: connect_only n0 n1 | n1 n2 until 4.000s ⇒ connected: n0 n1 n2, but not n0 ↔ n2",
        "4.000s  step 2: connect_only n0 | n1 n2 until 5.000s ⇒ connected: n0 | n1 n2",
        "5.000s  step 3: heal all; cut_one_way n2 → n1 until 6.000s ⇒ connected: n0 n1 n2, but not n2 → n1",
        "7.000s  step 4: let late = n2; kill n2 until 15.000s; pause n1 until 8.000s ⇒ connected: n0; paused: n1; down: n2",
        "7.000s  step 5: missed: n2 is not paused: it is down; stall between n0 and n1 by 30ms until 8.000s",
        "15.000s  the faults end",
        " is elected in epoch 1",
    ] {
        assert_has(&lines, line);
    }
}

#[test]
fn a_long_timeline_counts_random_faults_and_repeats() {
    let keys = r#""faults": { "kill": "weak", "every": "1s" },
        "steps": [{ "repeat": 20, "steps": [{ "after": "1s", "do": { "isolate": 0, "lasting": "500ms" } }] }]"#;
    let lines = timeline("long", keys, &[]);
    assert!(lines.len() <= 16, "{lines:#?}");
    assert_has(&lines, " random faults, 19 repeated steps");
    let all = timeline("verbose", keys, &["--verbose"]);
    assert_eq!(all.iter().filter(|line| line.contains("step 1: isolate n0 until")).count(), 20, "{all:#?}");
    assert_has(&all, "random: kill n");
}

#[test]
fn the_examiner_is_named_as_the_cause_of_its_test() {
    let desk = Desk::new("timeline/examiner");
    desk.write("a.json", r#"{ "about": "Nothing goes wrong.", "version": 1, "voters": 3, "duration": "5s" }"#);
    let told = desk.call(&["run", "a.json", "--without", "isolate", "--trace"]).stdout;
    assert_eq!(told.matches(" by the examiner ").count(), 2, "in the trace and in the timeline:\n{told}");
    assert!(!told.contains("world  fault") && told.contains("faults: none"), "{told}");
}

#[test]
fn the_node_with_the_shortest_election_timeout_is_elected_first() {
    for node in 0..3 {
        let keys = format!(r#""duration": "1s", "node_settings": {{ "{node}": {{ "election_timeout": "200ms" }} }}"#);
        let lines = timeline("timeouts", &keys, &[]);
        assert!(
            lines[0].starts_with("0.") && lines[0].ends_with(&format!("n{node} is elected in epoch 1")),
            "{lines:#?}"
        );
    }
}
