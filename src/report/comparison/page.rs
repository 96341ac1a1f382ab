//! A comparison as one page that loads nothing and has no script: a chart and a small table for each figure.

use crate::outcome::Exit;
use crate::report::comparison::chart;
use crate::report::comparison::compared::Compared;
use crate::report::comparison::row::{COLUMNS, Row, Verdict};
use crate::report::comparison::side::letter;
use crate::report::html::{escaped_text, filled, hash};
use crate::report::index::html::STYLE as SWEEP_STYLE;

/// The text of the HTML file.
pub(crate) fn render(compared: &Compared<'_>) -> String {
    let style = [SWEEP_STYLE, STYLE].concat();
    let policy = format!("default-src 'none'; style-src '{}'; base-uri 'none'; form-action 'none'", hash(&style));
    let notes = compared.notes.iter().map(|note| format!("<p class=\"note\">{}</p>\n", escaped_text(note)));
    let parts = [
        ("policy", policy),
        ("style", style),
        ("conclusions", Vec::from_iter(compared.conclusions().iter().map(|it| escaped_text(it))).join("<br>")),
        ("limit", limit(compared)),
        ("sides", sides(compared)),
        ("notes", notes.collect()),
        ("method", escaped_text(&compared.method())),
        ("scenarios", scenarios(compared)),
    ];
    filled(PAGE, &parts)
}

fn limit(compared: &Compared<'_>) -> String {
    let tone = match compared.exit() {
        Exit::Passed => "good",
        Exit::Undecided => "unsure",
        _ => "bad",
    };
    let words = compared.limit_words().map(|words| escaped_text(&words));
    words.map(|words| format!("<p class=\"limit {tone}\">{words}</p>\n")).unwrap_or_default()
}

fn sides(compared: &Compared<'_>) -> String {
    let item = |position: usize| {
        let side = &compared.sides[position];
        let (title, description) = (escaped_text(&side.title()), escaped_text(&side.description(compared.sides)));
        let name = match &side.chosen {
            Some(chosen) => format!("<a href=\"{}\">{title}</a>", escaped_text(&chosen.page)),
            None => title,
        };
        format!("<li>{} {} <b>{name}</b>: {description}</li>\n", line(position), letter(position))
    };
    (0..compared.sides.len()).map(item).collect()
}

/// The scenarios with a difference come first. Of many scenarios, the others are folded.
fn scenarios(compared: &Compared<'_>) -> String {
    let (notable, others): (Vec<_>, Vec<_>) = compared.scenarios().partition(|rows| rows.iter().any(Row::is_notable));
    let section = |rows: &[Row<'_>], attribute: &str| {
        let (name, figures) =
            (escaped_text(&rows[0].scenario), String::from_iter(rows.iter().map(|row| figure(row, compared))));
        format!(
            "<details{attribute}><summary><h2>{name}</h2></summary>\n<div class=\"figures\">\n{figures}</div></details>\n"
        )
    };
    let of_others = if compared.is_short() { " open" } else { "" };
    let notable = notable.into_iter().map(|rows| section(rows, " open"));
    notable.chain(others.into_iter().map(|rows| section(rows, of_others))).collect()
}

fn figure(row: &Row<'_>, compared: &Compared<'_>) -> String {
    let heads = String::from_iter(COLUMNS.map(|column| format!("<th>{column}</th>")));
    let (mut numbers, mut findings) = (String::new(), String::new());
    for (side, cell) in row.cells.iter().enumerate() {
        let cells = String::from_iter(row.numbers(side).map(|text| format!("<td>{}</td>", escaped_text(&text))));
        let label = escaped_text(&compared.sides[side].label(side));
        numbers += &format!("<tr><th scope=\"row\">{} {label}</th>{cells}</tr>", line(side));
        let tone = match cell.verdict {
            Some(Verdict { worse: Some(_), .. }) => "bad",
            Some(Verdict { better: Some(_), .. }) => "good",
            _ => "note",
        };
        let lines = Vec::from_iter(verdict_lines(row, side).iter().map(|line| escaped_text(line)));
        if !lines.is_empty() {
            findings += &format!("<p class=\"{tone}\">{}: {}</p>", letter(side), lines.join("<br>"));
        }
    }
    let (title, chart) = (row.figure.name(), chart::render(row));
    format!("<figure><h3>{title}</h3>{chart}<table><tr><td></td>{heads}</tr>{numbers}</table>{findings}</figure>\n")
}

/// With all pairs, the verdicts against all earlier sides come first, and then the size of a difference from the first side.
fn verdict_lines(row: &Row<'_>, side: usize) -> Vec<String> {
    let cell = &row.cells[side];
    if cell.against_earlier.is_empty() {
        return row.findings(side);
    }
    let mut lines = vec![row.ranking(side)];
    if cell.verdict.as_ref().is_some_and(Verdict::differs) {
        lines.extend(row.findings(side));
        lines[1].insert_str(0, "against A: ");
    }
    lines
}

/// A piece of a side's line.
fn line(side: usize) -> String {
    let line = format!("<path class=\"side{side}\" d=\"M0 8H64\"/>");
    format!("<svg class=\"line\" viewBox=\"0 0 64 16\" aria-hidden=\"true\">{line}</svg>")
}

const PAGE: &str = include_str!("page.html");

const STYLE: &str = include_str!("page.css");
