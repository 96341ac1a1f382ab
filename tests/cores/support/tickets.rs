//! The findings and tickets for Kafka, as the pages show them.

use std::collections::BTreeMap;
use std::fs;
use std::path::Path;
use std::process::Command;

use crate::ROOT;

/// A finding on the page of findings or in a ticket, with the words of the command that shows it.
pub struct Shown {
    /// The whole ticket, section or row.
    pub text: &'static str,
    pub finding: &'static str,
    pub scenario: &'static str,
    pub seed: u64,
    pub core: &'static str,
    /// The line that begins with `FAILED`, where the output is shown.
    pub failure: Option<&'static str>,
}

/// A finding has a ticket's text, a section, or a row whose last column has the arguments of its run.
pub fn findings_of_the_page() -> Vec<Shown> {
    let page = include_str!("../../../src/cores/kafka/FINDINGS.md");
    let sections = tickets().into_values().chain(page.split("\n### ").skip(1));
    let rows = page.lines().filter(|line| line.rsplit_once(" | `").is_some_and(|(_, last)| last.contains(" --seed ")));
    let shown = |text: &'static str| {
        let (named, arguments) = match text.strip_suffix("` |") {
            Some(row) => (row.split_once('`')?.1, row.rsplit_once('`')?.1),
            None => {
                (text.split_once("\n\n`")?.1, text.split_once("$ kraftbed run ")?.1.split_once(" --known none\n")?.0)
            }
        };
        let (scenario, rest) = arguments.split_once(" --seed ")?;
        let (seed, core) = rest.split_once(" --core ")?;
        Some(Shown {
            text,
            finding: named.split_once('`')?.0,
            scenario,
            seed: seed.parse().ok()?,
            core: core.trim_matches('\''),
            failure: text.lines().find(|line| line.starts_with("FAILED ")),
        })
    };
    sections.chain(rows).map(|text| shown(text).unwrap_or_else(|| panic!("no name and command in\n{text}"))).collect()
}

/// The text of each ticket, by the name of its defect.
pub fn tickets() -> BTreeMap<String, &'static str> {
    let files = fs::read_dir(format!("{ROOT}/src/cores/kafka/defects/tickets")).expect("the folder of tickets");
    let read = |file: &Path| (stem(file), &*fs::read_to_string(file).expect("a ticket").leak());
    files.map(|entry| read(&entry.expect("a file").path())).collect()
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
