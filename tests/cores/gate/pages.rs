//! The pages' commands that need a JDK work, and the pages show the findings that the program has.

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
fn the_readme_begins_a_project_with_each_kit_in_java() {
    let (readme, folder) = (repository::read("README.md"), folder("readme-projects"));
    for kit in ["java-server", "kafka-application"] {
        let is_for_kit = |text: &&str| text.starts_with("kraftbed core new ") && text.ends_with(kit);
        let command = readme.split('`').find(is_for_kit).expect(kit);
        let told = printed(&folder, &command["kraftbed ".len()..], 0);
        assert!(told.contains("and the kit's Maven artifact"), "{told}");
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

/// The name and the entry of each finding in any version of a core.
fn findings_of(core: &str) -> Vec<(String, Value)> {
    let list: Value = repository::read(&format!("src/cores/{core}/known/all.json")).parse().expect("JSON");
    let named = |finding: &Value| (finding["name"].as_str().expect("a name").to_owned(), finding.clone());
    list["findings"].as_array().expect("the findings").iter().map(named).collect()
}
