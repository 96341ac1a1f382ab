//! The manual in the program: the table of contents, `help TOPIC` and `help --search`.

use std::collections::BTreeSet;
use std::path::Path;

use regex_lite::Regex;

use crate::program::{Desk, ROOT};
use crate::{cases, readme, repository};

/// Each topic of the table of contents, with the path of its page from `src`.
fn topics() -> Vec<(String, String)> {
    let link = Regex::new(r"\[`([a-z-]+)`\]\(([^)]+\.md)\)").expect("a pattern");
    let contents = repository::read("src/README.md");
    let listed = link.captures_iter(&contents).map(|link| (link[1].to_owned(), link[2].to_owned()));
    listed.chain([("contents".to_owned(), "README.md".to_owned())]).collect()
}

#[test]
fn the_contents_list_every_page_and_every_folder_of_the_source() {
    let source = Path::new(ROOT).join("src");
    let listed = topics().into_iter().map(|(_, path)| source.join(&path).canonicalize().expect(&path));
    let mut pages = readme::pages();
    pages.retain(|page| !page.parent().is_some_and(|folder| folder.ends_with("defects/tickets")));
    let pages = pages.iter().map(|page| page.canonicalize().expect("a page"));
    assert_eq!(BTreeSet::from_iter(listed), BTreeSet::from_iter(pages));
    let contents = repository::read("src/README.md");
    let (_, map) = contents.split_once("\n## The folders of src\n").expect("the map");
    for entry in source.read_dir().expect("a folder").map(|entry| entry.expect("an entry")) {
        let name = format!("`{}`", entry.file_name().display());
        assert!(!entry.path().is_dir() || map.contains(&name), "the map lacks {name}");
    }
}

#[test]
fn each_topic_prints_its_page_and_each_command_of_a_link_works() {
    let desk = Desk::new("manual/topics");
    let citation = Regex::new(r"kraftbed help ([a-z-]+#[\w-]+)").expect("a pattern");
    let mut cited = BTreeSet::new();
    for (topic, path) in topics() {
        let (answer, page) = (desk.call(&["help", &topic]), repository::read(&format!("src/{path}")));
        assert_eq!((answer.code, answer.printed.lines().next()), (0, page.lines().next()), "{topic}");
        assert!(!answer.printed.contains(".md)") || answer.printed.contains("://"), "{topic} still has a link");
        cited.extend(citation.captures_iter(&answer.printed).map(|citation| citation[1].to_owned()));
    }
    assert!(cited.len() > 50, "{cited:?}");
    for section in cases::sample(10, cited) {
        let answer = desk.call(&["help", &section]);
        assert!(answer.code == 0 && answer.printed.starts_with('#'), "{section}: {}", answer.stderr);
    }
}

#[test]
fn the_help_of_a_command_stays_that_of_its_flag() {
    let desk = Desk::new("manual/commands");
    for command in [&["sweep"][..], &["junit"], &["core", "findings"]] {
        let [by_command, by_flag] = [[&["help"], command].concat(), [command, &["--help"]].concat()];
        assert_eq!(desk.call(&by_command).printed, desk.call(&by_flag).printed);
    }
}

#[test]
fn a_search_puts_the_section_that_answers_a_question_first() {
    let desk = Desk::new("manual/first");
    for (question, section) in [
        ("How do I check a Jepsen history?", "histories#check-jepsens-files"),
        ("How do I limit the bandwidth of a link?", "scenarios-reference#bandwidth"),
        ("How do I recover from a corrupted segment?", "operations#damaged-files"),
        ("Which files does a run write?", "results-reference#files-of-a-run"),
    ] {
        let answer = desk.call(&["help", "--search", question]);
        assert!(answer.printed.starts_with(&format!("kraftbed help {section}\n")), "{question}:\n{}", answer.printed);
    }
}

#[test]
fn a_search_puts_the_section_with_the_answer_among_its_first_results() {
    let desk = Desk::new("manual/search");
    for (question, section) in [
        ("How do I attach a debugger?", "jvm-kit#use-a-debugger"),
        ("shard a sweep", "results-reference#shards"),
        ("Which keys has verdict.json?", "result-keys#verdictjson-and-the-output-of-run"),
        ("unit of a DRIFT", "scenario-keys#actions"),
        ("--max-regression", "compare"),
    ] {
        let answer = desk.call(&["help", "--search", question]);
        assert!(answer.printed.contains(&format!("kraftbed help {section}\n")), "{question}:\n{}", answer.printed);
    }
}

#[test]
fn a_wrong_topic_or_search_gets_one_message() {
    let desk = Desk::new("manual/errors");
    for (line, code, told) in [
        ("help glosary", 2, "did you mean glossary?"),
        ("help swep", 2, "did you mean sweep?"),
        ("help replace a disk", 2, "kraftbed help --search 'replace a disk'"),
        ("help results#nothing", 2, "expected one of read-a-failure, "),
        ("help --search", 2, "found no word after --search"),
        ("help --search xylophone", 4, "no section has these words"),
    ] {
        let answer = desk.call(&Vec::from_iter(line.split(' ')));
        assert!(answer.code == code && answer.stdout.is_empty() && answer.stderr.contains(told), "{}", answer.stderr);
    }
}
