//! `kraftbed list findings` answers which defects a release has, and starts no core.

use serde_json::Value;

use crate::program::{Desk, unfolded};

#[test]
fn a_release_has_exactly_the_findings_whose_records_name_it() {
    let desk = Desk::new("list_findings/releases");
    let all = findings(&desk, &[]);
    for release in ["3.9.0", "4.0.2", "4.1.2", "4.4.0"] {
        let evidence = |finding: &Value| {
            let mut releases = finding["releases"].as_array().expect("a list").iter();
            releases.find(|it| it["release"] == release).map(|it| (finding["name"].clone(), it["evidence"].clone()))
        };
        let of_kafka = all.iter().filter(|finding| finding["core"] == "kafka" || finding["core"] == "kafka-server");
        let listed = findings(&desk, &["--core", &format!("kafka-server:{release}")]);
        let named = listed.iter().map(|finding| (finding["name"].clone(), finding["evidence"].clone()));
        assert_eq!(Vec::from_iter(named), Vec::from_iter(of_kafka.filter_map(evidence)), "{release}");
        assert!(listed.is_sorted_by_key(|finding| finding["rank"].as_u64().expect("a rank")), "{release}");
    }
}

#[test]
fn the_list_of_4_1_2_has_the_backport_and_the_raft_client_and_no_later_defect() {
    let desk = Desk::new("list_findings/text");
    let mut without_tools = desk.command(&["list", "findings", "--core", "kafka-server:4.1.2"]);
    let output = without_tools.env("PATH", "").env_remove("KRAFTBED_JDK").output().expect("the program starts");
    assert!(output.status.success() && output.stderr.is_empty(), "{output:?}");
    let text = String::from_utf8(output.stdout).expect("UTF-8");
    assert!(text.contains("\ndirectory_assignment_erases_eligible_leaders (controller; run; "), "{text}");
    assert!(text.contains("\ninstall_leaves_hole (Raft client; "), "{text}");
    assert!(!text.contains("\nleaderless_partition_misses_marker"), "{text}");
    let marks =
        ["\n  advice (tried): ", "\n  advice (tried in part): ", "\n  advice (untried): ", "\n  advice: none known\n"];
    let advices: usize = marks.iter().map(|mark| text.matches(mark).count()).sum();
    assert_eq!(advices, text.matches("\n  harm: ").count());
}

#[test]
fn each_shipped_core_has_a_list_whose_commands_name_shipped_scenarios() {
    let desk = Desk::new("list_findings/cores");
    let (cores, scenarios) = (desk.json(&["list", "cores"], 0), desk.call(&["list", "scenarios"]).stdout);
    let names = cores["cores"].as_array().expect("a list").iter().filter_map(|core| core["name"].as_str());
    for core in names.filter(|name| *name != "(default)" && !name.ends_with(":PATH")) {
        let listed = findings(&desk, &["--core", core]);
        assert_eq!(listed.is_empty(), core == "toy", "{core}");
        for command in listed.iter().filter_map(|finding| finding["reproduce"].as_str()) {
            let (_, arguments) = command.split_once(" sweep ").expect("a sweep");
            let (scenario, _) = arguments.split_once(' ').expect("options");
            assert!(scenarios.contains(&format!("/{scenario}.json")), "{command}");
        }
    }
}

#[test]
fn a_name_shows_the_whole_record_and_whether_the_release_has_the_defect() {
    let desk = Desk::new("list_findings/record");
    let record = |core: &str| desk.call(&["list", "findings", "leaderless_partition_misses_marker", "--core", core]);
    assert!(record("kafka-server:4.1.2").stdout.contains("\n  kafka-server 4.1.2: not affected\n"));
    let affected = unfolded(&record("kafka-server:4.4.0").stdout);
    for part in
        ["4.4.0: affected (run)", "cause: ", "seen first by: KAFKA-20734", " --core kafka-server:4.4.0 --seeds "]
    {
        assert!(affected.contains(part), "{part}: {affected}");
    }
    let newer = record("kafka-server:4.4.9");
    assert!(newer.stdout.contains("4.4.9: affected (inferred)") && newer.stderr.contains("4.4.9 was not examined"));
    let by_ticket = desk.call(&["list", "findings", "kafka-20734"]).stdout;
    assert!(by_ticket.starts_with("leaderless_partition_misses_marker (kafka-server, broker)\n"), "{by_ticket}");
}

#[test]
fn a_wrong_question_gets_one_error_that_says_what_is_expected() {
    let desk = Desk::new("list_findings/errors");
    for (line, told) in [
        ("list findings install_leaves_whole", "did you mean install_leaves_hole?"),
        ("list findings install_leaves_hole --core etcd", "no finding of etcd 3.7.0 is called"),
        ("list findings --core kafka-server:3.8.1", "expected one of the examined releases: 3.9.0, "),
        ("list findings --core kafka-server:4.12", "expected one of the examined releases: 3.9.0, "),
        ("list findings 4.1.2", "--core kafka-server:4.1.2"),
        ("list findings --core kafka-server:./kafka", "expected a release, such as kafka-server:4.4.0"),
        ("list findings --core zookeeper", "expected one of toy, etcd,"),
        ("list faults --core etcd", "only `kraftbed list findings` takes"),
        ("core ticket late_heartbeat_takes_assignment folder", "has no test and no fix"),
    ] {
        let answer = desk.call(&Vec::from_iter(line.split(' ')));
        assert!(answer.code == 2 && answer.stdout.is_empty() && answer.stderr.contains(told), "{}", answer.stderr);
    }
}

fn findings(desk: &Desk, options: &[&str]) -> Vec<Value> {
    let listed = desk.json(&[&["list", "findings"], options].concat(), 0);
    listed["findings"].as_array().expect("a list").clone()
}
