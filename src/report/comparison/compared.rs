//! [`Compared`]: the rows of a comparison, and the verdict on each later side in each row.
//!
//! Rows pair scenarios by name. If every side has only one scenario, these are paired whatever their names are.

use std::collections::{BTreeMap, BTreeSet};
use std::fmt;

use crate::outcome::Exit;
use crate::plain::counted;
use crate::report::availability::distribution::Distribution;
use crate::report::availability::figure::Figure;
use crate::report::comparison::scan::{Difference, Direction, NEGLIGIBLE, Scan};
use crate::report::comparison::side::{Figures, Side, letter};
use crate::report::comparison::splits::CERTAIN;

/// Two or more sweeps, compared.
#[derive(Debug)]
pub(crate) struct Compared<'a> {
    pub(super) sides: &'a [Side],
    /// By scenario, then by figure.
    pub(super) rows: Vec<Row<'a>>,
    /// Sentences about scenarios that are not compared, or whose texts differ.
    pub(super) notes: Vec<String>,
    /// The number by which each p-value is multiplied.
    pub(super) tests: u64,
    /// The value of `--max-regression`.
    pub(super) limit_percent: Option<u64>,
}

/// One figure of one scenario.
#[derive(Debug)]
pub(super) struct Row<'a> {
    pub scenario: String,
    pub figure: Figure,
    /// One for each side.
    pub cells: Vec<Cell<'a>>,
}

/// One side in a row.
#[derive(Debug)]
pub(super) struct Cell<'a> {
    /// `None` if the side has not measured the figure.
    pub distribution: Option<&'a Distribution>,
    /// `None` for the first side, and if this side or the first one lacks the distribution.
    pub verdict: Option<Verdict>,
}

/// How a later side compares with the first one. It can be both worse and better, in different parts of the distribution.
#[derive(Debug)]
pub(super) struct Verdict {
    pub worse: Option<Difference>,
    pub better: Option<Difference>,
    pub has_enough_runs: bool,
    /// Whether the side is worse by more than the limit.
    pub is_regression: bool,
}

/// A later side that has no scenario of the first one.
#[derive(Debug)]
pub(crate) struct NothingInCommon {
    first: String,
    later: String,
}

impl<'a> Compared<'a> {
    /// Compares each later side with the first one.
    pub fn new(sides: &'a [Side], limit_percent: Option<u64>) -> Result<Compared<'a>, NothingInCommon> {
        let (mut rows, notes) = match sides.iter().all(|side| side.scenarios.len() == 1) {
            true => rows_of_single_scenarios(sides),
            false => rows_by_name(sides)?,
        };
        let scans = Vec::from_iter(rows.iter().map(Row::scans));
        let tests = scans.iter().flatten().flatten().filter(|scan| scan.can_differ()).count().max(1) as u64;
        for (row, scans) in rows.iter_mut().zip(scans) {
            let first = row.cells[0].distribution;
            for (cell, scan) in row.cells[1..].iter_mut().zip(scans) {
                let (Some(first), Some(later), Some(scan)) = (first, cell.distribution, scan) else { continue };
                let exceeds = |percent| {
                    let raised = Scan::with_allowance(&first.counts, &later.counts, percent);
                    raised.difference(Direction::Worse, tests).is_some()
                };
                let difference = |direction| scan.can_differ().then(|| scan.difference(direction, tests)).flatten();
                let (worse, better) = (difference(Direction::Worse), difference(Direction::Better));
                let is_regression = worse.is_some() && limit_percent.is_some_and(exceeds);
                let has_enough_runs = worse.or(better).is_some() || scan.has_enough_runs(tests);
                cell.verdict = Some(Verdict { worse, better, has_enough_runs, is_regression });
            }
        }
        Ok(Compared { sides, rows, notes, tests, limit_percent })
    }

    /// Without a limit, every comparison passes. With one, a side passes only if it had enough runs to fail.
    pub fn exit(&self) -> Exit {
        let is_undecided = |side| self.verdicts_of(side).all(|verdict| !verdict.has_enough_runs);
        let mut later_sides = 1..self.sides.len();
        match self.limit_percent {
            Some(_) if self.regressions() > 0 => Exit::Missed,
            Some(_) if later_sides.any(is_undecided) => Exit::Undecided,
            _ => Exit::Passed,
        }
    }

    /// The rows of each scenario.
    pub(super) fn scenarios(&self) -> impl Iterator<Item = &[Row<'a>]> {
        self.rows.chunk_by(|one, next| one.scenario == next.scenario)
    }

    /// Whether there are so few scenarios that a reader wants to see all rows.
    pub(super) fn is_short(&self) -> bool {
        self.scenarios().count() <= SHORT_SCENARIOS_MAX
    }

    /// A sentence for each later side.
    pub(super) fn conclusions(&self) -> Vec<String> {
        (1..self.sides.len()).map(|side| self.conclusion(side)).collect()
    }

    /// The sentence about the limit, if there is one.
    pub(super) fn limit_words(&self) -> Option<String> {
        let percent = self.limit_percent?;
        Some(match self.exit() {
            Exit::Missed => format!("{} by more than {percent}%.", counted(self.regressions(), "regression")),
            Exit::Undecided => format!("The runs are too few to show a regression by more than {percent}%."),
            _ => format!("No regression by more than {percent}% exceeds chance."),
        })
    }

    /// The name of the method, and its promise.
    pub(super) fn method(&self) -> String {
        format!(
            "permutation test of the smallest Fisher p-value over thresholds (Berk-Jones), with Bonferroni's correction \
             for {}. Equal code shows a difference in at most 5 of 100 comparisons.",
            counted(self.tests, "test")
        )
    }

    fn conclusion(&self, side: usize) -> String {
        let count = |is_counted: fn(&Verdict) -> bool| self.verdicts_of(side).filter(|it| is_counted(it)).count();
        let (worse, better) = (count(|it| it.worse.is_some()), count(|it| it.better.is_some()));
        let (all, too_few) = (count(|_| true), count(|it| !it.has_enough_runs));
        let (side, figures) = (letter(side), counted(all, "figure"));
        if all == 0 {
            return format!("{side} has measured none of the figures of A.");
        }
        if too_few == all {
            return format!("The runs are too few to compare {side} with A; sweep with more --seeds.");
        }
        let found = match worse + better {
            0 => format!("{side} differs from A by no more than chance, in {figures}."),
            _ => format!("Of {figures}, {side} is worse than A in {worse}, and better in {better}."),
        };
        if too_few == 0 { found } else { format!("{found} The runs are too few for {too_few} of them.") }
    }

    fn verdicts_of(&self, side: usize) -> impl Iterator<Item = &Verdict> {
        self.rows.iter().filter_map(move |row| row.cells[side].verdict.as_ref())
    }

    fn regressions(&self) -> usize {
        (1..self.sides.len()).flat_map(|side| self.verdicts_of(side)).filter(|verdict| verdict.is_regression).count()
    }
}

impl Row<'_> {
    /// Whether a side differs beyond chance, or lacks a figure that another side has.
    pub fn is_notable(&self) -> bool {
        let differs = |verdict: &Verdict| verdict.worse.or(verdict.better).is_some();
        self.cells.iter().any(|cell| cell.distribution.is_none() || cell.verdict.as_ref().is_some_and(differs))
    }

    /// The texts of a side's cell under [`COLUMNS`].
    pub fn numbers(&self, side: usize) -> [String; 5] {
        let Some(distribution) = self.cells[side].distribution else { return COLUMNS.map(|_| "-".to_owned()) };
        let [median, p90, p99] = [50, 90, 99].map(|percent| self.figure.words(distribution.percentile(percent)));
        [distribution.runs().to_string(), median, p90, p99, self.figure.words(distribution.worst.value)]
    }

    /// The verdict on a side in words: one text, or two if the side is both worse and better.
    pub fn findings(&self, side: usize) -> Vec<String> {
        let cell = &self.cells[side];
        let Some(verdict) = &cell.verdict else {
            return Vec::from_iter(cell.distribution.is_none().then(|| "not measured".to_owned()));
        };
        let words = |word: &str, Difference { threshold, above, chance }| {
            let p_value = match chance < NEGLIGIBLE {
                true => "p<0.001".to_owned(),
                false => format!("p=0.{:03}", chance * 1000 / CERTAIN),
            };
            let (runs, threshold) = (counted(above.later, "run"), self.figure.words(threshold));
            format!("{word}, {p_value}: {runs} above {threshold}, A has {}", above.first)
        };
        let worse = verdict.worse.map(|it| words(if verdict.is_regression { "REGRESSION" } else { "worse" }, it));
        let found = Vec::from_iter(worse.into_iter().chain(verdict.better.map(|it| words("better", it))));
        let otherwise = if verdict.has_enough_runs { "within chance" } else { "too few runs" };
        if found.is_empty() { vec![otherwise.to_owned()] } else { found }
    }

    /// One for each later side.
    fn scans(&self) -> Vec<Option<Scan>> {
        let scan = |cell: &Cell<'_>| Some(Scan::new(&self.cells[0].distribution?.counts, &cell.distribution?.counts));
        self.cells[1..].iter().map(scan).collect()
    }
}

impl fmt::Display for NothingInCommon {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(f, "the sweeps have no measured scenario in common: {}, and {}", self.first, self.later)
    }
}

impl std::error::Error for NothingInCommon {}

fn rows_of_single_scenarios(sides: &[Side]) -> (Vec<Row<'_>>, Vec<String>) {
    let (names, figures): (Vec<&str>, Vec<_>) =
        sides.iter().flat_map(|side| &side.scenarios).map(|(name, figures)| (name.as_str(), Some(figures))).unzip();
    match names.iter().all(|name| *name == names[0]) {
        true => (rows_of(names[0], &figures), Vec::from_iter(note_of_edits(sides, &names[..1]))),
        false => (rows_of(&names.join(" / "), &figures), Vec::new()),
    }
}

fn rows_by_name(sides: &[Side]) -> Result<(Vec<Row<'_>>, Vec<String>), NothingInCommon> {
    let first = &sides[0];
    let is_apart = |later: &&Side| later.scenarios.keys().all(|name| !first.scenarios.contains_key(name));
    if let Some(later) = sides[1..].iter().find(is_apart) {
        let words = |side: &Side| format!("{} has {}", side.name, listed(&Vec::from_iter(side.scenarios.keys())));
        return Err(NothingInCommon { first: words(first), later: words(later) });
    }
    let (mut rows, mut common, mut by_owners) = (Vec::new(), Vec::new(), BTreeMap::<_, Vec<_>>::new());
    for name in BTreeSet::from_iter(sides.iter().flat_map(|side| side.scenarios.keys())) {
        let figures = Vec::from_iter(sides.iter().map(|side| side.scenarios.get(name)));
        let owners = Vec::from_iter((0..sides.len()).filter(|&side| figures[side].is_some()).map(letter));
        if figures[0].is_some() && owners.len() > 1 {
            rows.extend(rows_of(name, &figures));
            common.push(name.as_str());
        } else {
            by_owners.entry(owners).or_default().push(name);
        }
    }
    let note = |(owners, names): (Vec<char>, Vec<_>)| {
        format!("Not compared, because measured only in {}: {}.", listed(&owners), listed(&names))
    };
    Ok((rows, by_owners.into_iter().map(note).chain(note_of_edits(sides, &common)).collect()))
}

/// The rows of one scenario, without verdicts. `figures` has an element for each side.
fn rows_of<'a>(scenario: &str, figures: &[Option<&'a Figures>]) -> Vec<Row<'a>> {
    let row = |figure: Figure| {
        let cell = |figures: &Option<&'a Figures>| Cell {
            distribution: figures.and_then(|figures| figures.get(&figure)),
            verdict: None,
        };
        Row { scenario: scenario.to_owned(), figure, cells: figures.iter().map(cell).collect() }
    };
    let is_measured = |row: &Row<'_>| row.cells.iter().any(|cell| cell.distribution.is_some());
    Figure::ALL.into_iter().map(row).filter(is_measured).collect()
}

fn note_of_edits(sides: &[Side], scenarios: &[&str]) -> Option<String> {
    let is_edited = |name: &&&str| {
        let hashes = BTreeSet::from_iter(sides.iter().filter_map(|side| side.hash_of(name)).map(|hash| hash.0));
        hashes.len() > 1
    };
    let edited = Vec::from_iter(scenarios.iter().filter(is_edited));
    (!edited.is_empty()).then(|| format!("The sides have different versions of {}.", listed(&edited)))
}

fn listed(names: &[impl fmt::Display]) -> String {
    Vec::from_iter(names.iter().map(ToString::to_string)).join(", ")
}

/// The headings of [`Row::numbers`].
pub(super) const COLUMNS: [&str; 5] = ["runs", "median", "p90", "p99", "worst"];

/// With more scenarios, a reader first sees only the rows with a difference.
const SHORT_SCENARIOS_MAX: usize = 8;
