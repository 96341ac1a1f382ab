//! The pages show the findings that the program has.

use kraftbed::campaign::Known;

use crate::support::program::{folder, printed};
use crate::support::tickets::findings_of_the_page;

/// Another build of the JDK may give other numbers.
#[test]
fn the_readme_shows_what_its_command_for_a_finding_prints() {
    let mut lines = include_str!("../../../README.md").lines();
    let typed = lines.find_map(|line| line.strip_prefix("$ kraftbed ").filter(|line| line.contains("kafka-server")));
    let told = printed(&folder("kafka-server-readme"), typed.expect("a command"), 1);
    let wording = |text: &str| text.replace(|it: char| !it.is_alphabetic(), "").replace("cleaned", "numbers");
    for shown in lines.take_while(|line| *line != "```") {
        assert!(wording(&told).contains(&wording(shown)), "README.md shows {shown:?}; the command prints\n{told}");
    }
    let story = Vec::from_iter(told.split_whitespace()).join(" ");
    for step in ["cut one way: n1 to c0", "NEVER ARRIVES: Produce response", "Produce response: OUT_OF_ORDER_SEQUENCE"]
    {
        assert!(story.contains(step), "the story lacks {step}:\n{told}");
    }
    assert_eq!(story.matches(" n1 appends ").count(), 2, "{told}");
}

#[test]
fn every_known_finding_is_on_the_page() {
    let page = findings_of_the_page();
    for list in Known::lists(None, "kafka").expect("the lists that come with the core") {
        for finding in &list.findings {
            assert!(page.iter().any(|shown| shown.finding == finding.name), "FINDINGS.md lacks {}", finding.name);
        }
    }
    for finding in Known::lists(None, "kafka-server").expect("the lists").iter().flat_map(|list| &list.findings) {
        assert!(PAGE.contains(&format!("`{}`", finding.name)), "FINDINGS.md lacks {}", finding.name);
    }
}

#[test]
fn the_table_has_the_tickets_of_each_core_in_their_order() {
    for (folder, order) in [
        ("", include_str!("../../../src/cores/kafka/defects/gravest_first.txt")),
        ("../kafka-server/", include_str!("../../../src/cores/kafka-server/defects/gravest_first.txt")),
    ] {
        let link = format!("`]({folder}defects/tickets/");
        let names = PAGE.lines().filter_map(|row| Some(row.strip_prefix("| [`")?.split_once(&link)?.0));
        assert_eq!(Vec::from_iter(names), Vec::from_iter(order.lines()));
    }
}

const PAGE: &str = include_str!("../../../src/cores/kafka/FINDINGS.md");
