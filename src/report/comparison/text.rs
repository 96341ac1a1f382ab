//! A comparison for a terminal: the sides, one table, and the conclusions.

use crate::report::comparison::compared::{Against, Compared};
use crate::report::comparison::row::{COLUMNS, Row};
use crate::report::comparison::side::letter;
use crate::text::plain;

/// Which rows the table has.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum Rows {
    All,
    /// Of many scenarios, and of all pairs, only the rows with a difference. All pairs also have each scenario's first
    /// row, and its rows whose medians are far apart.
    Notable,
}

/// The text, without a newline at its end. Users' texts in it are escaped.
pub(crate) fn render(compared: &Compared<'_>, rows: Rows) -> String {
    let sentence = |text: String| plain::folded(&plain::line(text));
    let mut lines = Vec::new();
    for (position, side) in compared.sides.iter().enumerate() {
        lines.push(sentence(format!("{}: {}: {}", letter(position), side.title(), side.description(compared.sides))));
    }
    let shows_all = rows == Rows::All || compared.is_short();
    let is_shown = |(number, row): &(usize, &Row<'_>)| match compared.against {
        Against::AllEarlier => {
            let is_of_interest = compared.is_short() && (*number == 0 || row.may_be_notable());
            rows == Rows::All || row.is_notable() || is_of_interest
        }
        Against::First => shows_all || row.is_notable(),
    };
    let shown = compared.scenarios().flat_map(|rows| rows.iter().enumerate()).filter(is_shown);
    let shown = Vec::from_iter(shown.map(|(_, row)| row));
    lines.push(String::new());
    if !shown.is_empty() {
        lines.extend(table(compared, &shown));
        lines.push(String::new());
    }
    let hidden = compared.rows.len() - shown.len();
    if hidden > 0 {
        lines.push(format!("--verbose shows {} without a difference or a verdict.", plain::counted(hidden, "figure")));
    }
    let notes_shown = if shows_all { compared.notes.len() } else { compared.notes.len().min(NOTES_SHOWN_MAX) };
    lines.extend(compared.notes[..notes_shown].iter().cloned().map(sentence));
    let hidden_notes = compared.notes.len() - notes_shown;
    lines.extend(
        (hidden_notes > 0).then(|| format!("--verbose shows {}.", plain::counted(hidden_notes, "further note"))),
    );
    lines.push(sentence(format!("Method: {}", compared.method())));
    lines.extend(compared.conclusions().into_iter().chain(compared.limit_words()).map(sentence));
    lines.join("\n")
}

fn table(compared: &Compared<'_>, rows: &[&Row<'_>]) -> Vec<String> {
    let labels = Vec::from_iter(compared.sides.iter().enumerate().map(|(at, side)| plain::line(side.label(at))));
    let label_width = labels.iter().map(|label| label.chars().count()).max().unwrap_or_default();
    let title_width = rows.iter().map(|row| row.figure.name().len()).max().unwrap_or_default();
    let mut widths = COLUMNS.map(str::len);
    for numbers in rows.iter().flat_map(|row| (0..row.cells.len()).map(|side| row.numbers(side))) {
        widths = std::array::from_fn(|column| widths[column].max(numbers[column].chars().count()));
    }
    let line = |title: &str, label: &str, numbers: [String; 5], finding: &str| {
        let numbers = String::from_iter(numbers.iter().zip(widths).map(|(text, width)| format!("  {text:>width$}")));
        format!("  {title:title_width$}  {label:label_width$}{numbers}  {finding}").trim_end().to_owned()
    };
    let has_all_pairs = compared.against == Against::AllEarlier;
    let heading = if has_all_pairs { "compared with the values above" } else { "compared with A" };
    let mut lines = vec![line("", "", COLUMNS.map(str::to_owned), heading)];
    for of_scenario in rows.chunk_by(|one, next| one.scenario == next.scenario) {
        lines.push(plain::folded(&plain::line(&of_scenario[0].scenario)));
        for row in of_scenario {
            for (side, label) in labels.iter().enumerate() {
                let title = if side == 0 { row.figure.name() } else { "" };
                let findings = if has_all_pairs { vec![row.ranking(side)] } else { row.findings(side) };
                let mut findings = findings.into_iter();
                lines.push(line(title, label, row.numbers(side), &findings.next().unwrap_or_default()));
                lines.extend(findings.map(|finding| line("", "", Default::default(), &finding)));
            }
        }
    }
    lines
}

/// Of many scenarios, most may have a note.
const NOTES_SHOWN_MAX: usize = 8;
