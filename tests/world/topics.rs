//! The feature `topics` of a whole server, tried with a mock.

use crate::designs::{passes, run, violates};
use crate::program::Desk;

fn desk(name: &str) -> Desk {
    let desk = Desk::new(&format!("topics/{name}"));
    desk.write("core.py", include_str!("topic_server.py"));
    let scenario = r#"{ "about": "No faults.", "version": 1, "voters": 3, "duration": "1s",
        "core_settings": { "weight_produce": 1, "workload_rate": 50 },
        "workload": [{ "clients": 2, "kind": "kv", "rate": "10/s" }] }"#;
    desk.write("busy.json", scenario);
    desk
}

/// The output of a run, in one line.
fn told(desk: &Desk, mistakes: &str) -> String {
    let answer = run(desk, mistakes);
    answer.stdout.split_whitespace().chain(answer.stderr.split_whitespace()).collect::<Vec<_>>().join(" ")
}

#[test]
fn a_lost_record_fails_the_run_and_its_story_has_the_send_and_the_read() {
    let desk = desk("lost");
    passes(run(&desk, ""));
    violates("topics_keep_promises", run(&desk, "loses stops_early"));
    let told = told(&desk, "loses");
    for words in [
        "topics_keep_promises: lost record: value 3 was acknowledged at offset 3 of t-0",
        "producer 0 sends value 3 to t-0",
        "value 3 is acknowledged at offset 3",
        "has read all of t-0",
    ] {
        assert!(told.contains(words), "{words}: {told}");
    }
    passes(desk.call(&["run", "busy.json", "--core", "python3 core.py loses", "--waive", "lost_record"]));
}

#[test]
fn the_story_follows_only_the_lost_record_and_names_the_defect_on_its_path() {
    let told = told(&desk("followed"), "loses traces");
    let steps = [
        "a likely cause is the known defect cuts_log",
        "t-0 is created",
        "producer 0 sends value 3",
        "appends value 3",
        "meets a defect",
        "truncates; this replica has LOST the batch at offset 3",
        "has read all of t-0",
        "is a machine that runs clients",
    ];
    assert!(steps.map(|step| told.find(step).unwrap_or_else(|| panic!("{step}: {told}"))).is_sorted(), "{told}");
    assert_eq!(told.matches("appends value").count(), 1, "{told}");
}

#[test]
fn a_story_counts_failed_starts_in_one_line() {
    let told = told(&desk("starts"), "never_starts");
    assert!(
        told.contains("starts that ended before it was ready") && told.matches("starts again").count() == 1,
        "{told}"
    );
}

#[test]
fn a_loss_outside_the_promise_is_a_warning() {
    let desk = desk("unprotected");
    assert!(!told(&desk, "unprotected").contains("WARNING"));
    passes(run(&desk, "unprotected loses"));
    let told = told(&desk, "unprotected loses");
    assert!(told.contains("WARNING unprotected_loss, in 1 run: lost record") && told.contains("acks is 1"), "{told}");
}

#[test]
fn a_wrong_event_breaks_a_rule() {
    let desk = desk("wrong");
    for (mistake, words) in [
        ("omits_sending", "without its `sending`"),
        ("misspells", r#"`sent` has the `outcome` "fine", expected one of"#),
        ("lacks_feature", "`features` lacks `topics`"),
    ] {
        let told = told(&desk, mistake);
        assert!(told.contains(words), "{mistake}: {told}");
    }
}

#[test]
fn the_digest_covers_the_events() {
    let desk = desk("digest");
    let digest = |mistake| told(&desk, mistake).split_once("digest 0x").expect("a digest").1[..16].to_owned();
    assert_eq!(digest(""), digest("traces"));
    assert_ne!(digest(""), digest("other_values"));
}
