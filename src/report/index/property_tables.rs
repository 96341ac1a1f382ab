//! A section of a sweep's page: the violated properties, then those that held, then those that were not judged.
//!
//! A violated property has a row of its own. The others are compact.

use std::collections::BTreeMap;

use crate::report::html::escaped_text;
use crate::report::index::Index;
use crate::report::index::numbers::{digits, grouped, rounded};
use crate::report::index::properties::{PropertyResult, Status, Violations, results};
use crate::sort::Sort;

/// The content of the section.
pub(super) fn section(index: &Index) -> String {
    let results = results(index, &index.ways());
    let held: Vec<_> = results.iter().filter(|result| result.status == Status::Held).collect();
    violated(index, &results) + &held_tables(&held) + &not_judged(&results)
}

/// The properties that were violated or stayed undecided. Unexpected violations come first, the most frequent at the top.
fn violated(index: &Index, results: &[PropertyResult<'_>]) -> String {
    let findings: Vec<String> = index.known_findings().into_iter().map(|finding| finding.name).collect();
    let mut rows = Vec::new();
    for result in results {
        let (rank, heading, runs) = match &result.status {
            Status::Violated(all) => {
                let links: Vec<String> = all.iter().map(|violations| link(violations, &findings)).collect();
                let (rank, heading) = match all[0] {
                    Violations::Group { number, is_as_expected: false, .. } => ((0, number), ("bad", "✗ violated")),
                    Violations::Group { number, .. } => ((2, number), ("good", "✓ violated as expected")),
                    Violations::Known { .. } => ((1, 0), ("unsure", "✗ violated, known")),
                };
                (rank, heading, links.join("<br>"))
            }
            Status::Undecided(runs) => ((3, 0), ("unsure", "? undecided"), format!("in {}", grouped(*runs, "run"))),
            Status::Held | Status::NotJudged(_) => continue,
        };
        rows.push((rank, violated_row(result, heading, &runs)));
    }
    rows.sort_stable_by_key(|(rank, _)| *rank);
    let rows: String = rows.into_iter().map(|(_, row)| row).collect();
    if rows.is_empty() { rows } else { format!("<table id=\"violated\">\n{rows}</table>\n") }
}

fn violated_row(result: &PropertyResult<'_>, (class, word): (&str, &str), runs: &str) -> String {
    let judged = result.runs.map(|runs| format!("checked in {}", grouped(runs, "run")));
    let checks = (result.checks > 0).then(|| grouped(result.checks, "check"));
    let counts: Vec<String> = judged.into_iter().chain(checks).collect();
    format!(
        "<tr class=\"{class}\"><td class=\"word\">{word}</td><td><b>{}</b></td><td class=\"runs\">{runs}</td>\
         <td class=\"counts\">{}</td></tr>\n",
        escaped_text(result.name),
        counts.join("<br>")
    )
}

/// A link to the article about these violations. `findings` are the names of the known findings, in the order of the page.
fn link(violations: &Violations<'_>, findings: &[String]) -> String {
    match violations {
        Violations::Group { number, runs, .. } => {
            format!("in {}: <a href=\"#way{number}\">failure {}</a>", grouped(*runs, "run"), number + 1)
        }
        Violations::Known { finding, runs } => {
            let number = findings.iter().position(|name| name == finding).unwrap_or_default();
            format!("in {}: <a href=\"#known{number}\">{}</a>", grouped(*runs, "run"), escaped_text(finding))
        }
    }
}

/// Several short tables, which stand side by side where there is room.
fn held_tables(held: &[&PropertyResult<'_>]) -> String {
    if held.is_empty() {
        return String::new();
    }
    let row = |result: &&PropertyResult<'_>| {
        format!(
            "<tr><td title=\"{statement}\">{}<small>{statement}</small></td><td class=\"number\">{}</td>\
             <td class=\"number\" title=\"{}\">{}</td></tr>\n",
            escaped_text(result.name),
            result.runs.map_or("–".to_owned(), digits),
            grouped(result.checks, "check"),
            rounded(result.checks),
            statement = escaped_text(result.statement),
        )
    };
    let table = |part: &[&PropertyResult<'_>]| {
        let rows: String = part.iter().map(row).collect();
        format!("<table>\n{HEAD}\n{rows}</table>\n")
    };
    let tables: String = held.chunks(held.len().div_ceil(TABLES)).map(table).collect();
    let checks = held.iter().fold(0, |sum: u64, result| sum.saturating_add(result.checks));
    format!(
        "<details id=\"held\" open><summary><b class=\"good\">✓ {} held</b> in {}</summary>\n{EXPLAINED}\n\
         <div class=\"columns\">\n{tables}</div></details>\n",
        held.len(),
        grouped(checks, "check")
    )
}

/// A row for each reason.
fn not_judged(results: &[PropertyResult<'_>]) -> String {
    let mut by_reason = BTreeMap::<&str, Vec<String>>::new();
    for result in results {
        let Status::NotJudged(reason) = &result.status else { continue };
        let (name, statement) = (escaped_text(result.name), escaped_text(result.statement));
        by_reason.entry(reason).or_default().push(format!("<span title=\"{statement}\">{name}</span>"));
    }
    let count: usize = by_reason.values().map(Vec::len).sum();
    if count == 0 {
        return String::new();
    }
    let row = |(reason, names): (&&str, &Vec<String>)| {
        format!("<tr><td>{}</td><td>{}</td></tr>\n", escaped_text(reason), names.join(", "))
    };
    let rows: String = by_reason.iter().map(row).collect();
    format!(
        "<details id=\"unjudged\" open><summary><b class=\"unsure\">○ {count} not checked</b></summary>\n\
         <table>\n{rows}</table></details>\n"
    )
}

/// The number of tables over which the properties that held are spread.
const TABLES: usize = 4;

const HEAD: &str = "<tr><th>property</th><th class=\"number\">runs</th><th class=\"number\">checks</th></tr>";

const EXPLAINED: &str = "<p class=\"note\">A check is one event or answer that a property has examined. A run counts if it \
    had at least one. <label><input type=\"checkbox\" id=\"statements\"> Show the statements</label></p>";
