//! The distributions of a sweep, each with its percentiles and the command of its worst run: as JSON, as text and as HTML.

use std::collections::BTreeMap;

use serde::Serialize;

use crate::history::availability::THRESHOLD;
use crate::report::availability::conditions::Conditions;
use crate::report::availability::distribution::{Distribution, Distributions, Figures};
use crate::report::availability::figure::Figure;
use crate::report::html::escaped_text;
use crate::report::index::Index;
use crate::sort::IntoMap;
use crate::text::plain;

/// A sweep has the distribution of each figure, and the conditions of the measurement.
#[derive(Serialize)]
pub(crate) struct Table<'a> {
    /// The distributions by scenario, and then by figure. Each has the unit of its figure.
    #[serde(skip_serializing_if = "Option::is_none")]
    availability: Option<BTreeMap<&'a str, BTreeMap<Figure, Percentiles<'a>>>>,
    /// The conditions of the runs, by scenario.
    #[serde(skip_serializing_if = "BTreeMap::is_empty")]
    measurement: BTreeMap<&'a str, &'a Conditions>,
}

/// One figure in the runs of one scenario, in the unit of the figure.
#[derive(Serialize)]
struct Percentiles<'a> {
    /// The number of runs that have measured the figure.
    runs: u64,
    /// The 50th percentile.
    median: u64,
    /// The 90th percentile.
    p90: u64,
    /// The 99th percentile.
    p99: u64,
    /// The command of the worst run.
    replay: Option<String>,
    #[serde(flatten)]
    distribution: &'a Distribution,
}

impl<'a> Table<'a> {
    /// The table of a sweep.
    pub fn of(index: &'a Index) -> Table<'a> {
        let rows = |(scenario, figures): (&'a String, &'a Figures)| {
            let number = index.scenarios.iter().position(|swept| swept.path == *scenario);
            let number = number.or_else(|| index.scenarios.iter().position(|swept| swept.name == *scenario));
            let runs = Vec::from_iter(index.runs.iter().filter(|run| Some(run.scenario) == number));
            let row = |distribution: &'a Distribution| {
                let [median, p90, p99] = [50, 90, 99].map(|percent| distribution.percentile(percent));
                let worst = runs.iter().find(|run| run.seed == distribution.worst.seed);
                let replay = worst.map(|run| index.flags.replay_without_doubt(index, run));
                Percentiles { runs: distribution.runs(), median, p90, p99, replay, distribution }
            };
            (scenario.as_str(), figures.iter().map(|(figure, distribution)| (*figure, row(distribution))).into_map())
        };
        let Distributions { availability, measurement } = &index.availability;
        Table {
            availability: availability.as_ref().map(|all| all.iter().map(rows).collect()),
            measurement: measurement.iter().map(|(scenario, conditions)| (scenario.as_str(), conditions)).into_map(),
        }
    }

    /// The lines for a terminal, if the sweep has few scenarios and several runs. The command is that of the run with the longest outage.
    pub fn lines(&self, index: &Index) -> Vec<String> {
        let is_shown = index.scenarios.len() <= SCENARIOS_SHOWN_MAX && index.runs.len() > 1;
        let shown = self.availability.iter().flatten().filter(|_| is_shown);
        let columns = |first: &str, cells: [String; 6]| {
            format!("{first:<FIRST_COLUMN$}{}", String::from_iter(cells.map(|cell| format!(" {cell:>8}"))))
        };
        let mut lines = Vec::new();
        for (scenario, rows) in shown {
            lines.push(columns(&plain::line(format_args!("availability of {scenario}")), HEADS.map(str::to_owned)));
            for (figure, row) in shown_rows(rows) {
                let indent = if figure.phase().is_some() { "    " } else { "  " };
                lines.push(columns(&format!("{indent}{}", figure.name()), row.cells(figure)));
            }
            lines.extend(self.remarks(scenario).into_iter().map(|remark| format!("  {remark}")));
            let longest = rows.get(&Figure::LongestOutage).filter(|row| row.distribution.worst.value > 0);
            lines.extend(
                longest
                    .and_then(|row| row.replay.as_ref())
                    .map(|replay| format!("  longest outage's replay: {replay}")),
            );
        }
        lines
    }

    /// The section of a sweep's page; empty if nothing was measured.
    pub fn section(&self, index: &Index) -> String {
        let heads = String::from_iter(HEADS.map(|head| format!("<th scope=\"col\" class=\"number\">{head}</th>")));
        let open = if index.scenarios.len() <= SCENARIOS_SHOWN_MAX { " open" } else { "" };
        let table = |(scenario, rows): (&&str, &BTreeMap<Figure, Percentiles<'_>>)| {
            let worst =
                rows.get(&Figure::LongestOutage).map(|row| Figure::LongestOutage.words(row.distribution.worst.value));
            let summary =
                escaped_text(scenario) + &worst.map_or(String::new(), |worst| format!(": longest outage {worst}"));
            let rows = String::from_iter(shown_rows(rows).map(|(figure, row)| row.html(figure)));
            let note = |remark: String| format!("<p class=\"note\">{remark}.</p>");
            let remarks = String::from_iter(self.remarks(scenario).into_iter().map(note));
            format!(
                "<details{open}><summary>{summary}</summary><div class=\"wide\"><table class=\"list\">\n\
                 <tr><td></td>{heads}<th scope=\"col\">replay of the worst run</th></tr>\n{rows}</table></div>{remarks}</details>\n"
            )
        };
        match String::from_iter(self.availability.iter().flatten().map(table)) {
            tables if tables.is_empty() => tables,
            tables => format!(
                "<section id=\"availability\">\n<h2>Availability</h2>\n<p class=\"note\">Each run has one value of each figure. An \
                 outage is a time above the threshold in which a write is due and none succeeds. A write is late if it does not \
                 succeed within the threshold. The indented rows are the parts of each run's longest outage.</p>\n{tables}</section>\n"
            ),
        }
    }

    /// The clauses about a threshold other than the usual one, and about the runs that a reader must know of.
    fn remarks(&self, scenario: &str) -> Vec<String> {
        let Some(conditions) = self.measurement.get(scenario) else { return Vec::new() };
        let usual = THRESHOLD.as_micros() as u64;
        let is_unusual = conditions.threshold_microseconds.is_some_and(|thresholds| thresholds != (usual, usual));
        let threshold = is_unusual.then(|| format!("the threshold of an outage is {}", conditions.threshold_words()));
        threshold.into_iter().chain(conditions.remarks()).collect()
    }
}

impl Percentiles<'_> {
    fn cells(&self, figure: Figure) -> [String; 6] {
        let worst = self.distribution.worst;
        let [median, p90, p99, value] = [self.median, self.p90, self.p99, worst.value].map(|value| figure.words(value));
        [self.runs.to_string(), median, p90, p99, value, worst.seed.to_string()]
    }

    fn html(&self, figure: Figure) -> String {
        let cells = String::from_iter(self.cells(figure).map(|cell| format!("<td class=\"number\">{cell}</td>")));
        let replay = escaped_text(self.replay.as_deref().unwrap_or_default());
        let class = if figure.phase().is_some() { " class=\"phase\"" } else { "" };
        format!("<tr><th scope=\"row\"{class}>{}</th>{cells}<td><code>{replay}</code></td></tr>\n", figure.name())
    }
}

/// All rows but the phases that no run has had.
fn shown_rows<'r, 'a>(
    rows: &'r BTreeMap<Figure, Percentiles<'a>>,
) -> impl Iterator<Item = (Figure, &'r Percentiles<'a>)> {
    let rows = rows.iter().map(|(figure, row)| (*figure, row));
    rows.filter(|(figure, row)| figure.phase().is_none() || row.distribution.worst.value > 0)
}

const HEADS: [&str; 6] = ["runs", "median", "p90", "p99", "worst", "its seed"];

const FIRST_COLUMN: usize = 40;

/// With more scenarios, the terminal shows no table, and the page folds its tables.
const SCENARIOS_SHOWN_MAX: usize = 6;
