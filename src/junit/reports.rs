//! The results of a sweep as a page, as JSON, and as JUnit's XML with one case for each test.

use std::collections::{BTreeMap, BTreeSet};

use serde::Serialize;

use crate::junit::deaths::DyingThread;
use crate::junit::judged::Judged;
use crate::junit::results::{Results, TestResult, Verdict};
use crate::junit::run::Category;
use crate::junit::story;
use crate::outcome::Exit;
use crate::report::html::{escaped_text, filled, hash};
use crate::report::index::baseline::Comparison;
use crate::report::index::html::STYLE;
use crate::report::junit::Problem;
use crate::report::schema;
use crate::report::schema::baseline::BaselineReport;
use crate::report::xml::{self, Cause, Ending, TestCase, TestSuite};
use crate::sort::{IntoMap, Sort};

/// `tests.json`, and `junit --output-format json`.
#[derive(Serialize)]
struct TestsFile<'a> {
    /// The word of the exit code.
    verdict: Exit,
    /// The number of tests with each verdict.
    counts: BTreeMap<Verdict, usize>,
    /// The digest of all runs.
    digest: String,
    /// The comparison with `--baseline`.
    #[serde(skip_serializing_if = "Option::is_none")]
    baseline: Option<&'a BaselineReport>,
    /// The tests that fail, or are undecided, only as in the baseline.
    old_tests: &'a BTreeSet<String>,
    /// The tests with a new failure or timeout, by the category of their gravest one.
    categories: BTreeMap<Category, Vec<&'a String>>,
    /// The threads that die of an exception only under delays, by the name of the test.
    dying_threads: BTreeMap<&'a String, Vec<DyingThread<'a>>>,
    #[serde(flatten)]
    results: &'a Results,
}

/// The text of `tests.json`, and of `--output-format json`.
pub(crate) fn json(judged: &Judged) -> String {
    let Judged { results, index, comparison, old, changes, exit } = judged;
    let categories = changes.values().filter_map(|change| change.category);
    let categories = categories.map(|category| (category, judged.tests_with(category).collect())).into_map();
    let dying_threads = results.tests.iter().map(|(name, test)| (name, test.dying_threads()));
    let dying_threads = dying_threads.filter(|(_, threads)| !threads.is_empty()).into_map();
    let (baseline, digest) = (comparison.as_ref().map(|it| &it.report), index.digest());
    let digest = format!("{digest:#018x}");
    schema::pretty(&TestsFile {
        verdict: *exit,
        counts: results.verdicts(),
        digest,
        baseline,
        old_tests: old,
        categories,
        dying_threads,
        results,
    })
}

/// The text of `index.html`. New failures come first.
pub(crate) fn page(judged: &Judged) -> String {
    let Judged { results, index, comparison, old, exit, .. } = judged;
    let mut tests = Vec::from_iter(&results.tests);
    tests.sort_stable_by_key(|(name, _)| judged.rank(name));
    let (mut rows, mut troubles) = (String::new(), String::new());
    for (number, (name, test)) in tests.into_iter().enumerate() {
        let (mut shown, sentence) = (escaped_text(name), escaped_text(&test.sentence()));
        let as_before = if old.contains(name) { ", as in the baseline" } else { "" };
        if test.verdict < Verdict::NotRun {
            let story = Vec::from_iter(story::of_test(judged, name).lines().map(escaped_text)).join("\n");
            let tone = tone(if old.contains(name) { Exit::Undecided } else { judged.changes[name].verdict.exit() });
            let head = format!("<h3>{shown} {sentence}{as_before}</h3>");
            troubles += &format!("<article class=\"{tone}\" id=\"t{number}\">{head}<pre>{story}</pre></article>\n");
            shown = format!("<a href=\"#t{number}\">{shown}</a>");
        } else if test.verdict != Verdict::Passed {
            shown = format!("{shown} {sentence}");
        }
        let failed = test.runs.values().filter(|run| run.ending.outcome.is_failure()).count();
        let numbers =
            [test.runs.len(), failed, wall_ms(test) as usize].map(|it| format!("<td class=\"number\">{it}</td>"));
        rows += &format!("<tr><td>{}{as_before}</td>{}<td>{shown}</td></tr>\n", test.verdict.words(), numbers.concat());
    }
    for (name, test) in &results.tests {
        for thread in test.dying_threads() {
            let [name, sentence, replay] =
                [name.clone(), thread.sentence(), thread.replay()].map(|it| escaped_text(&it));
            troubles += &format!(
                "<article class=\"unsure\"><h3>In {name}, {sentence}</h3><pre>replay: {replay}</pre></article>\n"
            );
        }
    }
    for (name, why) in &results.left_out {
        rows += &format!(
            "<tr><td colspan=\"4\">left out</td><td>{}: {}</td></tr>\n",
            escaped_text(name),
            escaped_text(why)
        );
    }
    let missing = index.missing_words().map(|missing| format!("missing: {missing}"));
    let notes = story::of_categories(judged).into_iter().rev().chain(missing);
    let notes = notes.chain(comparison.iter().map(Comparison::words)).chain(results.unfollowed.clone());
    let notes = notes.chain(results.undelayed_words());
    let parts = [
        ("hash", hash(STYLE)),
        ("style", STYLE.to_owned()),
        ("tone", tone(*exit).to_owned()),
        ("word", story::word(*exit).to_lowercase()),
        ("counts", results.counts()),
        ("kraftbed", escaped_text(&results.kraftbed)),
        ("notes", notes.map(|note| format!("<p class=\"note\">{}</p>\n", escaped_text(&note))).collect()),
        ("troubles", troubles),
        ("rows", rows),
    ];
    filled(include_str!("page.html"), &parts)
}

/// A suite for each class. An undecided test is an error, and so are missing runs if the command fails because of them.
pub(crate) fn xml(judged: &Judged) -> String {
    let mut classes: BTreeMap<&str, Vec<TestCase>> = BTreeMap::new();
    let case =
        |name: &str, wall_ms, ending| TestCase { name: name.to_owned(), wall_ms, properties: Vec::new(), ending };
    for (name, test) in &judged.results.tests {
        let (class, method) = name.split_once('#').unwrap_or((name, name));
        let message = format!("the test {}", test.sentence());
        let cause =
            |message| Cause { kind: test.verdict.words().to_owned(), message, text: story::of_test(judged, name) };
        let ending = match judged.changes[name].verdict.exit() {
            _ if judged.old.contains(name) => Ending::of_old(&message),
            Exit::Passed => Ending::Passed,
            Exit::NothingSelected => Ending::Skipped(message),
            Exit::Violated => Ending::Failure(cause(message)),
            _ => Ending::Error(cause(message)),
        };
        let properties = test.dying_threads().iter().map(|thread| ("dying_thread", thread.sentence())).collect();
        classes.entry(class).or_default().push(TestCase { properties, ..case(method, wall_ms(test), ending) });
    }
    if let Some(gaps) = Problem::of_gaps(&judged.index, judged.exit) {
        classes.entry("kraftbed").or_default().push(case("finishes", 0, gaps.into()));
    }
    let suite = |(name, cases): (&str, _)| TestSuite { name: name.to_owned(), properties: Vec::new(), cases };
    xml::document(&Vec::from_iter(classes.into_iter().map(suite)))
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
