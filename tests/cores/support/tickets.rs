//! The tickets for Kafka, and their tests.

use std::fs;
use std::path::Path;
use std::process::Command;

use serde_json::Value;

use crate::repository;

/// The names of the defects in the Raft client that have a ticket.
pub fn tickets() -> Vec<String> {
    let list: Value = repository::read("src/cores/kafka/known/all.json").parse().expect("JSON");
    let findings = list["findings"].as_array().expect("the findings").iter();
    let with_ticket = findings.filter(|finding| finding["assessment"]["group"] == "ticket");
    with_ticket.map(|finding| finding["name"].as_str().expect("a name").to_owned()).collect()
}

/// Runs the tests of a folder. Returns the numbers of all tests and of those that passed.
pub fn maven(project: &Path, profiles: &str, build: &str) -> (usize, usize) {
    let mut maven = Command::new("mvn");
    maven.args(["--batch-mode", "--quiet", "test", profiles]).env("MAVEN_OPTS", "-XX:TieredStopAtLevel=1");
    let output = maven.current_dir(project).output().expect("Maven starts");
    let reports = fs::read_dir(project.join("target").join(build).join("surefire-reports"));
    let reports = reports.unwrap_or_else(|_| panic!("{}", String::from_utf8_lossy(&output.stdout)));
    let reports = reports.map(|entry| entry.expect("a file").path()).filter(|file| stem(file).starts_with("TEST-"));
    let texts: Vec<String> = reports.map(|file| fs::read_to_string(file).expect("a report")).collect();
    let tickets = fs::read_to_string(project.join("ticket.md")).expect("the tickets");
    let tickets = tickets.lines().filter(|line| line.starts_with("# ")).count();
    assert_eq!(texts.len(), tickets, "each ticket has a test class");
    let cases: Vec<&str> = texts.iter().flat_map(|text| text.split("<testcase ").skip(1)).collect();
    (cases.len(), cases.iter().filter(|case| !case.contains("<failure") && !case.contains("<error")).count())
}

fn stem(file: &Path) -> String {
    file.file_stem().expect("a name").to_string_lossy().into_owned()
}
