//! The tickets for Kafka: each test fails on the released jars, and each fix removes its finding.

use std::fs;
use std::process::Command;

use kraftbed::internal::campaign::FindingList;
use kraftbed::outcome::Verdict;

use crate::KAFKA;
use crate::support::program::{call_line, folder};
use crate::support::runs::{build, play_cured, shipped};
use crate::support::shown::{self, Shown};
use crate::support::tickets::{maven, tickets};

#[test]
fn every_test_fails_on_both_releases_and_the_fixes_remove_every_finding() {
    build(KAFKA);
    let folder = folder("tickets");
    let (code, printed) = call_line(&folder, "core ticket all all");
    assert_eq!(code, 0, "{printed}");
    let project = folder.join("all");
    let (tests, passed) = maven(&project, "-P!fixed", "4.3.1-released");
    assert_eq!(passed, 0);
    assert_eq!(maven(&project, "-P4.4.0", "4.4.0-released"), (tests, 0));
    assert_eq!(maven(&project, "-Pfixed", "4.3.1-fixed"), (tests, tests));

    let core = format!("{KAFKA} patch:{}", project.join("fixed").display());
    let (tickets, mut known) = (tickets(), FindingList::choose(None, [KAFKA]).expect("the shipped list"));
    known.findings.retain(|finding| !tickets.contains(&finding.name));
    for finding in tickets {
        let Shown { scenario, seed, .. } = shown::search(&finding).expect("a run");
        assert_eq!(play_cured(&shipped(&scenario, &core), seed, &known).made.verdict, Verdict::Passed, "{finding}");
    }
}

#[test]
fn the_patch_of_a_ticket_turns_the_released_source_into_the_fixed_one() {
    let folder = folder("ticket");
    let (package, class) = ("org/apache/kafka/raft", "QuorumState");
    // This finding is a further symptom of `restarted_loser_fails`.
    let ticket = "core ticket removed_loser_fails_to_start ticket";
    for line in [ticket, &format!("core source {KAFKA} {class} raft/src/main/java/{package}")] {
        let (code, printed) = call_line(&folder, line);
        assert_eq!(code, 0, "{printed}");
    }
    let mut git = Command::new("git");
    git.args(["apply", "ticket/fix.patch"]).env("GIT_CEILING_DIRECTORIES", env!("CARGO_TARGET_TMPDIR"));
    assert!(git.current_dir(&folder).status().expect("git starts").success());
    let read = |root: &str| fs::read_to_string(folder.join(format!("{root}/{package}/{class}.java"))).expect("a file");
    assert_eq!(read("raft/src/main/java"), read("ticket/fixed"));
    let licence: String = read("ticket/fixed").split_inclusive('\n').take_while(|line| *line != " */\n").collect();
    assert!(licence.contains("Apache License"), "{licence}");
    for class in ["RestartedLoserFailsTest", "Quorums"] {
        let path = |root: &str| folder.join(format!("{root}/src/test/java/{package}/{class}.java"));
        let [added, written] = ["raft", "ticket"].map(|root| fs::read_to_string(path(root)).expect("a test"));
        assert_eq!(added, written);
        assert!(added.starts_with(&format!("{licence} */\npackage ")), "{added}");
    }

    for (line, told) in [
        (ticket, "has files already"),
        ("core ticket install_leaves_whole new", "did you mean install_leaves_hole?"),
        ("core ticket leader_replaces_vote new", "has a ticket already: KAFKA-17642"),
    ] {
        let (code, printed) = call_line(&folder, line);
        assert!(code == 2 && printed.contains(told), "{printed}");
    }
}
