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
fn a_story_has_the_history_of_its_subjects_and_counts_the_log_lines_that_name_them() {
    for mistake in ["loses traces", "breaks traces"] {
        let told = told(&desk("history"), mistake);
        for words in [
            "t-0: leader n0 → n1",
            "polls while paused (7 times, until ",
            "c0 flushed t-0 up to 0 (×40)",
            "WARN dropped <b>t-0</b>",
            "subjects: partition t-0",
            " report sim-results/busy/1 --subject t-0 ",
        ] {
            assert!(told.replace("c1", "c0").contains(words), "{words}: {told}");
        }
        assert!(!told.contains("elsewhere") && !told.contains("t-01"), "{told}");
        let writes_in_story = told.replace(" due writes ", " ").matches(" writes ").count();
        assert_eq!(writes_in_story, if mistake == "breaks traces" { 6 } else { 0 }, "{told}");
        assert_eq!(told.contains("key k7 is stale"), mistake == "breaks traces", "{told}");
    }
}

#[test]
fn report_prints_all_about_one_subject() {
    let desk = desk("subject");
    violates("topics_keep_promises", run(&desk, "loses traces"));
    let report = |name| desk.call(&["report", "sim-results/busy/1", "--subject", name]);
    let all = report("t-0").stdout;
    let steps = ["t-0 is created", "sends value 3", "polls while paused", "log: [main]", "has read all of t-0"];
    assert!(steps.map(|step| all.find(step).unwrap_or_else(|| panic!("{step}: {all}"))).is_sorted(), "{all}");
    assert_eq!([all.matches("polls while").count(), all.matches("flushed").count()], [7, 40]);
    assert!(!all.contains("elsewhere") && !all.contains("t-01"), "{all}");
    assert!(all.contains("value 3 is acknowledged") && all.contains("meets a defect"), "{all}");
    assert_eq!(report("partition t-0").stdout, all);
    assert!(report("n1").stdout.lines().all(|line| line.contains(" n1 ")));
    let unknown = report("t-9");
    assert!(unknown.code == 2 && unknown.stderr.contains("has \"t-9\"; expected a name such as n0, t-0"));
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
