//! The pages show the findings that the program has.

use kraftbed::campaign::Known;

use crate::support::program::{folder, printed};
use crate::support::tickets::{findings_of_the_page, tickets};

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
}

#[test]
fn the_pages_count_the_rows_of_the_table_and_each_ticket_has_one() {
    let page = include_str!("../../../src/cores/kafka/FINDINGS.md");
    let table = page.lines().skip_while(|line| !line.starts_with("|--")).skip(1).take_while(|it| it.starts_with('|'));
    let (cosmetic, grave): (Vec<&str>, Vec<&str>) = table.partition(|row| row.starts_with("| cosmetic |"));
    assert_eq!(grave.len(), tickets().len());
    for name in tickets().keys() {
        assert!(grave.iter().any(|row| row.contains(&format!("(defects/tickets/{name}.md)"))), "{name}");
    }
    let order: Vec<&str> = include_str!("../../../src/cores/kafka/defects/gravest_first.txt").lines().collect();
    assert_eq!(grave.iter().filter_map(|row| row.split('`').nth(1)).collect::<Vec<_>>(), order);
    let count = format!("**{} defects**", cosmetic.len() + grave.len());
    assert!(page.contains(&count) && include_str!("../../../README.md").contains(&count), "{count}");
}
