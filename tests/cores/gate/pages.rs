//! The pages show the findings that the program has.

use kraftbed::campaign::Known;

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
    let (page, lists) = (repository::read(PAGE), ["kafka", "kafka-server"].map(|core| Known::lists(None, core)));
    for finding in lists.into_iter().flat_map(|lists| lists.expect("the lists")).flat_map(|list| list.findings) {
        assert!(page.contains(&format!("`{}`", finding.name)), "FINDINGS.md lacks {}", finding.name);
    }
}

#[test]
fn the_table_has_the_tickets_of_each_core_in_their_order() {
    let page = repository::read(PAGE);
    for folder in ["", "../kafka-server/"] {
        let order = repository::read(&format!("src/cores/kafka/{folder}defects/gravest_first.txt"));
        let link = format!("`]({folder}defects/tickets/");
        let names = page.lines().filter_map(|row| Some(row.strip_prefix("| [`")?.split_once(&link)?.0));
        assert_eq!(Vec::from_iter(names), Vec::from_iter(order.lines()));
    }
}

const PAGE: &str = "src/cores/kafka/FINDINGS.md";
