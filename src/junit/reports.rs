//! The results of a sweep as a page, and as JUnit's XML with one case for each test.

use std::collections::BTreeMap;

use crate::junit::results::{Results, TestResult, Verdict};
use crate::junit::story;
use crate::outcome::Exit;
use crate::report::html::{escaped_text, filled, hash};
use crate::report::index::html::STYLE;
use crate::report::junit::{self, escaped};
use crate::sort::Sort;

/// The page of a sweep whose command ends with `exit`.
pub(crate) fn page(results: &Results, exit: Exit) -> String {
    let mut tests = Vec::from_iter(&results.tests);
    tests.sort_stable_by_key(|(_, test)| test.verdict);
    let (mut rows, mut troubles) = (String::new(), String::new());
    for (number, (name, test)) in tests.into_iter().enumerate() {
        let mut name = escaped_text(name);
        if test.verdict < Verdict::Passed {
            let story = Vec::from_iter(story::of_test(test).lines().map(escaped_text)).join("\n");
            let (tone, sentence) = (tone(test.verdict.exit()), test.sentence());
            troubles += &format!(
                "<article class=\"{tone}\" id=\"t{number}\"><h3>{name} {sentence}</h3><pre>{story}</pre></article>\n"
            );
            name = format!("<a href=\"#t{number}\">{name}</a>");
        }
        let failed = test.runs.values().filter(|run| run.outcome.is_failure()).count();
        let numbers =
            [test.runs.len(), failed, wall_ms(test) as usize].map(|it| format!("<td class=\"number\">{it}</td>"));
        rows += &format!("<tr><td>{}</td>{}<td>{name}</td></tr>\n", test.verdict.words(), numbers.concat());
    }
    let parts = [
        ("hash", hash(STYLE)),
        ("style", STYLE.to_owned()),
        ("tone", tone(exit).to_owned()),
        ("word", story::word(exit).to_lowercase()),
        ("counts", results.counts()),
        ("kraftbed", escaped_text(&results.kraftbed)),
        ("troubles", troubles),
        ("rows", rows),
    ];
    filled(include_str!("page.html"), &parts)
}

/// A suite for each class. An undecided test is an error, and so are missing runs if the command fails because of them.
pub(crate) fn xml(results: &Results, exit: Exit) -> String {
    if exit != Exit::Passed && matches!(results.exit(), Exit::Passed | Exit::NothingSelected) && exit != results.exit()
    {
        return junit::unfinished();
    }
    let mut classes: BTreeMap<&str, Vec<(&str, &TestResult)>> = BTreeMap::new();
    for (name, test) in &results.tests {
        let (class, method) = name.split_once('#').unwrap_or((name, ""));
        classes.entry(class).or_default().push((method, test));
    }
    let mut out = format!("{} {}>\n", junit::BEGINNING, counts(&Vec::from_iter(results.tests.values())));
    for (class, tests) in classes {
        let (class, counts) = (escaped(class), counts(&Vec::from_iter(tests.iter().map(|(_, test)| *test))));
        let skipped = tests.iter().filter(|(_, test)| element(test) == Some("skipped")).count();
        out += &format!("  <testsuite name=\"{class}\" {counts} skipped=\"{skipped}\">\n");
        for (method, test) in tests {
            let (name, time) = (escaped(method), junit::seconds(wall_ms(test)));
            out += &format!("    <testcase name=\"{name}\" classname=\"{class}\" time=\"{time}\">");
            if let Some(element) = element(test) {
                let text = Vec::from_iter(story::of_test(test).lines().map(escaped)).join("\n");
                out += &format!("<{element} message=\"the test {}\">{text}</{element}>", test.sentence());
            }
            out += "</testcase>\n";
        }
        out += "  </testsuite>\n";
    }
    out + "</testsuites>\n"
}

/// The schema of Jenkins' xUnit plugin allows no count of skipped tests at the root.
fn counts(tests: &[&TestResult]) -> String {
    let count = |wanted| tests.iter().filter(|test| element(test) == Some(wanted)).count();
    let [failures, errors] = ["failure", "error"].map(count);
    let time = junit::seconds(tests.iter().copied().map(wall_ms).sum());
    format!(r#"tests="{}" failures="{failures}" errors="{errors}" time="{time}""#, tests.len())
}

fn element(test: &TestResult) -> Option<&'static str> {
    match test.verdict.exit() {
        Exit::Passed => None,
        Exit::Violated => Some("failure"),
        Exit::NothingSelected => Some("skipped"),
        _ => Some("error"),
    }
}

fn tone(exit: Exit) -> &'static str {
    match exit {
        Exit::Passed => "good",
        Exit::Violated => "bad",
        _ => "unsure",
    }
}

fn wall_ms(test: &TestResult) -> u64 {
    test.runs.values().map(|run| run.wall_ms).sum()
}
