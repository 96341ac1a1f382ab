//! The pages show the findings that the program has.

use std::fs;

use serde_json::Value;

use crate::repository;
use crate::support::program::{folder, printed};

/// Another build of the JDK may give other numbers.
#[test]
fn the_readme_and_the_guide_show_what_their_command_for_a_finding_prints() {
    let is_command = |line: &str| line.starts_with("$ kraftbed run ") && line.contains("kafka-server");
    let [readme, guide] = ["README.md", "src/cores/kafka-server/README.md"].map(|page| {
        let block = repository::read(page).leak().lines().skip_while(|line| !is_command(line));
        Vec::from_iter(block.take_while(|line| *line != "```"))
    });
    assert_eq!(readme[0], guide[0]);
    let told = printed(&folder("kafka-server-readme"), &readme[0]["$ kraftbed ".len()..], 1);
    let wording = |text: &str| text.replace(|it: char| !it.is_alphabetic(), "").replace("cleaned", "numbers");
    for shown in readme[1..].iter().chain(&guide[1..]) {
        assert!(wording(&told).contains(&wording(shown)), "a page shows {shown:?}; the command prints\n{told}");
    }
    let story = Vec::from_iter(told.split_whitespace()).join(" ");
    for step in ["cut one way: n1 to c0", "NEVER ARRIVES: Produce response", "Produce response: OUT_OF_ORDER_SEQUENCE"]
    {
        assert!(story.contains(step), "the story lacks {step}:\n{told}");
    }
    for history in ["numbers-0: leader n1 → ", "; by ", "what the code logged", "subjects: partition numbers-0"] {
        assert!(wording(&told).contains(&wording(history)), "the story lacks {history}:\n{told}");
    }
    assert_eq!(story.matches(" n1 appends ").count(), 2, "{told}");
}

#[test]
fn every_known_finding_is_on_the_page() {
    let page = repository::read(PAGE);
    for (name, _) in ["kafka", "kafka-server"].into_iter().flat_map(findings_of) {
        assert!(page.contains(&format!("`{name}`")), "FINDINGS.md lacks {name}");
    }
}

#[test]
fn the_page_names_the_findings_that_are_only_excused() {
    let page = repository::read(PAGE);
    let section = page.split("\n## ").find(|it| it.starts_with("Repaired or only excused")).expect("a section");
    for (name, finding) in findings_of("kafka-server") {
        assert_eq!(section.contains(&format!("`{name}`")), finding["cure_effect"] == "excuses", "{name}");
    }
}

/// An application inherits the workarounds of the brokers' release, and its clients can be of any other release.
#[test]
fn the_repairs_in_the_clients_of_applications_are_on_with_any_brokers() {
    let folder = format!("{}/src/kits/kafka-common/java/kraftbed/kafka/common/findings", crate::ROOT);
    let files = fs::read_dir(folder).expect("a folder").map(|entry| entry.expect("a file").path());
    let code = String::from_iter(files.map(|file| fs::read_to_string(file).expect("a text")));
    let mut findings = findings_of("kafka-server");
    findings.retain(|(name, _)| code.contains(&format!("Finding.{}", name.to_uppercase())));
    assert!(!findings.is_empty());
    for (name, finding) in findings {
        assert!(finding["versions"].is_null(), "{name} must test the client's release in its own code");
    }
}

#[test]
fn the_table_has_the_tickets_of_each_core_in_their_order() {
    let page = repository::read(PAGE);
    for folder in ["", "../kafka-server/"] {
        let mut order = repository::read(&format!("src/cores/kafka/{folder}defects/gravest_first.txt"));
        if !folder.is_empty() {
            order += &repository::read("src/cores/kafka-server/defects/backports.txt");
        }
        let link = format!("`]({folder}defects/tickets/");
        let names = page.lines().filter_map(|row| Some(row.strip_prefix("| [`")?.split_once(&link)?.0));
        assert_eq!(Vec::from_iter(names), Vec::from_iter(order.lines().filter_map(|line| line.split(' ').next())));
    }
}

/// The name and the entry of each finding in any version of a core.
fn findings_of(core: &str) -> Vec<(String, Value)> {
    let list: Value = repository::read(&format!("src/cores/{core}/known/all.json")).parse().expect("JSON");
    let named = |finding: &Value| (finding["name"].as_str().expect("a name").to_owned(), finding.clone());
    list["findings"].as_array().expect("the findings").iter().map(named).collect()
}

const PAGE: &str = "src/cores/kafka/FINDINGS.md";
