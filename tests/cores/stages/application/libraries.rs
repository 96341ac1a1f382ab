//! The faults reach the error paths of applications and of their libraries, and share groups are judged.

use std::fs;
use std::path::PathBuf;

use super::{ONE_JVM, fails_with, maven, project};
use crate::support::program::shell;

#[test]
fn public_bugs_of_spring_and_camel_lose_records_until_their_fixes() {
    let project = project_with_libraries();
    let faulty = [ONE_JVM, "-Dspring=3.1.2", "-Dcamel=4.1.0"];
    let words = ["has no result", "throws Unavailable", "its next commit fails with"];
    fails_with(&project, "LibrariesTest#springRetriesFromTheFailedRecord", &faulty, &words);
    fails_with(&project, "LibrariesTest#camelBreaksOnTheFirstError", &faulty, &["has no result", "commits offset"]);
    let fixed = [ONE_JVM, "-Dspring=3.1.3", "-Dcamel=4.3.0", "-Dkraftbed.seeds=15"];
    let told = maven(&project, "LibrariesTest", &fixed).unwrap();
    assert_eq!(told.matches("passes 15 runs").count(), 2, "{told}");
}

#[test]
fn mistakes_in_error_paths_fail() {
    let project = project("application-error-paths", "shop");
    let words = ["reaches out\" is broken", "fails with TimeoutException", "reaches rows\" is broken", "Unavailable"];
    fails_with(&project, "ErrorPathsTest#takesAFlushForSuccess+rewindsOnlyTheFailedPartition", &[ONE_JVM], &words);
}

/// The first application sends nothing, and the second calls no database. Neither lack is worth a word.
#[test]
fn a_passing_test_names_only_the_possible_situations_that_it_never_met() {
    let project = project("application-situations", "shop");
    let tests = "ErrorPathsTest#isSlowAndBacksOff+neverGivesUpASend";
    let told = maven(&project, tests, &[ONE_JVM, "-Dkraftbed.seeds=12"]).unwrap();
    let unmet = Vec::from_iter(told.lines().filter_map(|line| Some(line.split_once("never met: ")?.1)));
    assert_eq!(unmet, ["a failed send"], "{told}");
}

#[test]
fn a_share_group_must_acknowledge_each_record_after_its_processing() {
    let words = [
        "acknowledgesAfterItProcesses passes 8 runs",
        "has no result",
        "with ACCEPT",
        "the share group workers never acknowledges offset",
        "brokers without share groups; expected 4.2.0 or later",
        "Tests run: 4, Failures: 3, Errors: 0",
    ];
    fails_with(&project("application-shares", "shares"), "SharesTest", &[ONE_JVM, "-Dkraftbed.seeds=8"], &words);
}

/// The properties `spring` and `camel` choose the versions.
fn project_with_libraries() -> PathBuf {
    let project = project("application-libraries", "libraries");
    let libraries = [
        ("org.slf4j", "slf4j-simple", "2.0.17"),
        ("org.apache.kafka", "kafka-clients", "3.7.1"),
        ("org.springframework.kafka", "spring-kafka", "${spring}"),
        ("org.apache.camel", "camel-kafka", "${camel}"),
        ("org.apache.camel", "camel-core-engine", "${camel}"),
        ("org.apache.camel", "camel-core-languages", "${camel}"),
    ]
    .map(|(group, name, version)| {
        format!(
            "<groupId>{group}</groupId><artifactId>{name}</artifactId><version>{version}</version>\
            </dependency><dependency>"
        )
    });
    let mut pom = fs::read_to_string(project.join("pom.xml")).expect("a POM");
    let own = pom.find("<groupId>org.apache.kafka").expect("Kafka")..pom.find("<groupId>kraftbed").expect("the kit");
    pom.replace_range(own, &libraries.concat());
    fs::write(project.join("pom.xml"), pom).expect("a file");
    shell(&project, "rm -r src/*/java/shop");
    project
}
