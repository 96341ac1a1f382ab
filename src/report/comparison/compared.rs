//! [`Compared`]: the verdict on each later side in each row, the conclusions, and the exit code.

use std::collections::BTreeMap;

use crate::outcome::Exit;
use crate::report::availability::conditions::Conditions;
use crate::report::availability::figure::Figure;
use crate::report::comparison::obstacle::{self, Obstacle, SampleOfSide};
use crate::report::comparison::pairs::{NothingInCommon, Pair, Pairs, listed};
use crate::report::comparison::row::{Cell, Row, Verdict};
use crate::report::comparison::scan::{Direction, Scan};
use crate::report::comparison::side::{Side, letter};
use crate::text::plain::counted;

/// Two or more sweeps, compared.
#[derive(Debug)]
pub(crate) struct Compared<'a> {
    pub(super) sides: &'a [Side],
    /// By scenario, then by figure.
    pub(super) rows: Vec<Row<'a>>,
    /// Sentences about scenarios that are not compared, whose texts differ, or whose runs lack figures.
    pub(super) notes: Vec<String>,
    /// Whether a scenario has no row, because it lacks a partner or its runs gave no figures.
    has_scenario_without_rows: bool,
    /// The number by which each p-value is multiplied.
    pub(super) tests: u64,
    /// The value of `--max-regression`.
    pub(super) limit_percent: Option<u64>,
    pub(super) against: Against,
}

/// The sides with which a later side is compared.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum Against {
    First,
    AllEarlier,
}

impl<'a> Compared<'a> {
    /// Compares each later side with the first one.
    pub fn new(sides: &'a [Side], limit_percent: Option<u64>) -> Result<Compared<'a>, NothingInCommon> {
        let mut compared = Compared { limit_percent, ..Compared::untested(sides, Against::First)? };
        compared.add_verdicts(compared.count_tests());
        Ok(compared)
    }

    /// The rows and the notes, without verdicts.
    pub(super) fn untested(sides: &'a [Side], against: Against) -> Result<Compared<'a>, NothingInCommon> {
        let Pairs { common, unpaired, edited } = Pairs::of(sides)?;
        let mut has_scenario_without_rows = !unpaired.is_empty();
        let (mut rows, mut scenarios_by_remark) = (Vec::new(), BTreeMap::<String, Vec<&str>>::new());
        for pair in &common {
            let obstacles = obstacles_of(sides, pair);
            let of_scenario = rows_of(pair, &obstacles);
            has_scenario_without_rows |= of_scenario.is_empty();
            rows.extend(of_scenario);
            for remark in remarks(pair, &obstacles, against) {
                scenarios_by_remark.entry(remark).or_default().push(&pair.name);
            }
        }
        let remarks =
            scenarios_by_remark.into_iter().map(|(remark, names)| format!("In {}, {remark}.", listed(&names)));
        let notes = unpaired.into_iter().chain(edited).chain(remarks).collect();
        Ok(Compared { sides, rows, notes, has_scenario_without_rows, tests: 0, limit_percent: None, against })
    }

    /// The number of tests against the first side that could show a difference.
    pub(super) fn count_tests(&self) -> u64 {
        self.rows.iter().flat_map(Row::scans).flatten().filter(Scan::can_differ).count() as u64
    }

    /// Tests each figure that can be compared, with the correction for so many tests.
    pub(super) fn add_verdicts(&mut self, tests: u64) {
        self.tests = tests.max(1);
        for row in &mut self.rows {
            test_row(row, self.tests, self.limit_percent);
        }
    }

    /// With a limit, a comparison passes only if each figure could have failed. Without one, it passes if each later side has a
    /// figure to show beside that of the first.
    pub fn exit(&self) -> Exit {
        let has_both =
            |row: &Row<'_>, side: usize| row.cells[0].distribution.and(row.cells[side].distribution).is_some();
        let lacks_figures = |side: usize| !self.rows.iter().any(|row| has_both(row, side));
        match self.limit_percent {
            Some(_) if self.regressions() > 0 => Exit::Missed,
            Some(_) if self.unjudged_words().is_some() => Exit::Undecided,
            _ if (1..self.sides.len()).any(lacks_figures) => Exit::Undecided,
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

    /// A sentence for each later side, or the sentences about all pairs.
    pub(super) fn conclusions(&self) -> Vec<String> {
        if self.against == Against::AllEarlier {
            return self.contrast_words();
        }
        (1..self.sides.len()).map(|side| self.conclusion(side)).collect()
    }

    /// The sentence about the limit, if there is one.
    pub(super) fn limit_words(&self) -> Option<String> {
        let percent = self.limit_percent?;
        Some(match (self.regressions(), self.unjudged_words()) {
            (0, None) => format!("No regression by more than {percent}% exceeds chance."),
            (0, Some(why)) => format!("The limit of {percent}% cannot be judged: {why}."),
            (regressions, _) => format!("{} by more than {percent}%.", counted(regressions, "regression")),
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

    /// The reason why some figure could not have shown a regression.
    fn unjudged_words(&self) -> Option<String> {
        let cells = || self.rows.iter().flat_map(|row| (1..self.sides.len()).map(move |side| (row, side)));
        let is_judged = |cell: &Cell<'_>| cell.verdict.as_ref().is_some_and(|verdict| verdict.has_enough_runs);
        let needed = cells().filter(|(row, _)| !row.figure.is_optional());
        let unjudged = Vec::from_iter(needed.filter(|(row, side)| !is_judged(&row.cells[*side])));
        let Some(&(row, side)) = unjudged.first() else {
            let why = "a scenario has no figures to compare, as the notes above say";
            return self.has_scenario_without_rows.then(|| why.to_owned());
        };
        let (first, later) = (&row.cells[0], &row.cells[side]);
        let why = match (first.distribution, later.distribution, later.obstacle) {
            (None, ..) => "A has not measured it".to_owned(),
            (_, None, _) => format!("{} has not measured it", letter(side)),
            (_, _, Some(obstacle)) => format!("the sides have {}", obstacle.words()),
            (Some(first), Some(later), None) => {
                format!("{} and {} runs are too few; sweep with more --seeds", first.runs(), later.runs())
            }
        };
        let (count, all) = (unjudged.len(), counted(cells().count(), "figure"));
        Some(format!(
            "there is no verdict on {count} of {all}, first on \"{}\" of {}: {why}",
            row.figure.name(),
            row.scenario
        ))
    }

    fn conclusion(&self, side: usize) -> String {
        let count = |is_counted: fn(&Verdict) -> bool| self.verdicts_of(side).filter(|it| is_counted(it)).count();
        let (worse, better) = (count(|it| it.worse.is_some()), count(|it| it.better.is_some()));
        let (all, too_few) = (count(|_| true), count(|it| !it.has_enough_runs));
        let (side, figures) = (letter(side), counted(all, "figure"));
        if all == 0 {
            return format!("No figure of {side} can be compared with A.");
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

/// For each side: the obstacles to a comparison with the first one.
fn obstacles_of(sides: &[Side], pair: &Pair<'_>) -> Vec<Vec<(Obstacle, String)>> {
    let sample_of = |position: usize| {
        Some(SampleOfSide { side: &sides[position], letter: letter(position), sample: pair.samples[position]? })
    };
    let of_side = |position: usize| match sample_of(0).zip(sample_of(position)) {
        Some((first, later)) if position > 0 => obstacle::between(first, later),
        _ => Vec::new(),
    };
    (0..sides.len()).map(of_side).collect()
}

/// The rows of one scenario, without verdicts.
fn rows_of<'a>(pair: &Pair<'a>, obstacles: &[Vec<(Obstacle, String)>]) -> Vec<Row<'a>> {
    let row = |figure: Figure| {
        let cell = |side: usize| Cell {
            distribution: pair.samples[side].and_then(|sample| sample.figures.get(&figure)),
            obstacle: obstacles[side].iter().map(|(obstacle, _)| *obstacle).find(|obstacle| obstacle.concerns(figure)),
            verdict: None,
            against_earlier: Vec::new(),
        };
        Row { scenario: pair.name.clone(), figure, cells: (0..pair.samples.len()).map(cell).collect() }
    };
    let is_measured = |row: &Row<'_>| row.cells.iter().any(|cell| cell.distribution.is_some());
    Figure::ALL.into_iter().map(row).filter(is_measured).collect()
}

/// The clauses about one scenario: its obstacles, and the runs of each side that a reader must know of.
fn remarks(pair: &Pair<'_>, obstacles: &[Vec<(Obstacle, String)>], against: Against) -> Vec<String> {
    let verdict = if against == Against::First { "verdict" } else { "verdict against A" };
    let mut remarks = Vec::new();
    for (side, sample) in pair.samples.iter().enumerate() {
        let letter = letter(side);
        let of_runs = sample.and_then(|sample| sample.conditions.as_ref()).map(Conditions::remarks).unwrap_or_default();
        remarks.extend(of_runs.into_iter().map(|remark| format!("side {letter}: {remark}")));
        let no_verdict = |(obstacle, why): &(Obstacle, String)| {
            format!("side {letter} gets no {verdict} on {}, because {why}", obstacle.figures())
        };
        remarks.extend(obstacles[side].iter().map(no_verdict));
    }
    remarks
}

fn test_row(row: &mut Row<'_>, tests: u64, limit_percent: Option<u64>) {
    let (first, scans) = (row.cells[0].distribution, row.scans());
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

/// With more scenarios, a reader first sees only the rows with a difference.
const SHORT_SCENARIOS_MAX: usize = 8;
