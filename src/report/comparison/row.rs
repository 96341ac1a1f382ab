//! One figure of one scenario on all sides, and its verdicts in words.

use crate::report::availability::distribution::Distribution;
use crate::report::availability::figure::Figure;
use crate::report::comparison::obstacle::Obstacle;
use crate::report::comparison::scan::{Difference, Direction, NEGLIGIBLE, Scan};
use crate::report::comparison::splits::CERTAIN;
use crate::text::plain::counted;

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
    pub obstacle: Option<Obstacle>,
    /// `None` for the first side, with an obstacle, and if this side or the first one lacks the distribution.
    pub verdict: Option<Verdict>,
    /// The same against each earlier side, if all pairs are compared. Otherwise it is empty.
    pub against_earlier: Vec<Option<Verdict>>,
}

/// How a later side compares with the first one. It can be both worse and better, in different parts of the distribution.
#[derive(Clone, Copy, Debug)]
pub(super) struct Verdict {
    pub worse: Option<Difference>,
    pub better: Option<Difference>,
    pub has_enough_runs: bool,
    /// Whether the side is worse by more than the limit.
    pub is_regression: bool,
}

/// The size of a difference, at one place of the distributions.
#[derive(Clone, Copy, Debug)]
pub(super) struct Size {
    /// One of [`COLUMNS`].
    pub column: &'static str,
    pub first: u64,
    pub later: u64,
}

impl Verdict {
    /// Whether the side is worse or better beyond chance.
    pub fn differs(&self) -> bool {
        self.worse.or(self.better).is_some()
    }
}

impl Row<'_> {
    /// Whether a side differs beyond chance, or lacks a figure that another side has.
    pub fn is_notable(&self) -> bool {
        let differs =
            |cell: &Cell<'_>| cell.against_earlier.iter().chain([&cell.verdict]).flatten().any(Verdict::differs);
        self.cells.iter().any(|cell| cell.distribution.is_none() || differs(cell))
    }

    /// Whether the runs are too few for a verdict, although the medians are far apart.
    pub fn may_be_notable(&self) -> bool {
        let medians = self.cells.iter().filter_map(|cell| Some(cell.distribution?.percentile(50)));
        let (least, most) = (medians.clone().min().unwrap_or(0), medians.max().unwrap_or(0));
        let mut verdicts = self.cells.iter().flat_map(|cell| &cell.against_earlier).flatten();
        most > least.saturating_add(least / 4) && verdicts.any(|verdict| !verdict.has_enough_runs)
    }

    /// The texts of a side's cell under [`COLUMNS`].
    pub fn numbers(&self, side: usize) -> [String; 5] {
        let Some(distribution) = self.cells[side].distribution else { return COLUMNS.map(|_| "-".to_owned()) };
        let [median, p90, p99, worst] = values_of(distribution).map(|value| self.figure.words(value));
        [distribution.runs().to_string(), median, p90, p99, worst]
    }

    /// The verdict on a side in words: for each direction in which it differs, a line with the size and one with the counts.
    pub fn findings(&self, side: usize) -> Vec<String> {
        let cell = &self.cells[side];
        let Some(verdict) = &cell.verdict else {
            let unmeasured = cell.distribution.is_none().then(|| "not measured".to_owned());
            return Vec::from_iter(unmeasured.or(cell.obstacle.map(|it| format!("no verdict: {}", it.words()))));
        };
        let worse = if verdict.is_regression { "REGRESSION" } else { "worse" };
        let mut found = Vec::new();
        for (word, direction, difference) in
            [(worse, Direction::Worse, verdict.worse), ("better", Direction::Better, verdict.better)]
        {
            let Some(difference) = difference else { continue };
            let size = self.size_words(self.size(side, direction));
            found.push(format!("{word}, {}: {size}", p_value(difference)));
            found.push(self.count_words(difference));
        }
        let otherwise = if verdict.has_enough_runs { "within chance" } else { "too few runs" };
        if found.is_empty() { vec![otherwise.to_owned()] } else { found }
    }

    /// The first of the median, the percentiles and the worst run that moves in this direction at least half as much as any of
    /// them, in proportion. Both sides must have a distribution.
    pub fn size(&self, side: usize, direction: Direction) -> Size {
        let values =
            |side: usize| values_of(self.cells[side].distribution.expect("invariant: the sides were compared"));
        let (first, later) = (values(0), values(side));
        let sizes =
            [0, 1, 2, 3].map(|place| Size { column: COLUMNS[place + 1], first: first[place], later: later[place] });
        let moved = |size: &Size| {
            let (low, high) =
                if direction == Direction::Worse { (size.first, size.later) } else { (size.later, size.first) };
            u128::from(high.saturating_sub(low)) * 1000 / u128::from(high.max(1))
        };
        let most = sizes.iter().map(moved).max().unwrap_or_default();
        sizes.into_iter().find(|size| moved(size) * 2 >= most).expect("invariant: one size moves the most")
    }

    /// One for each later side; `None` if it cannot be compared.
    pub fn scans(&self) -> Vec<Option<Scan>> {
        let scan = |cell: &Cell<'_>| {
            let later = cell.distribution.filter(|_| cell.obstacle.is_none())?;
            Some(Scan::new(&self.cells[0].distribution?.counts, &later.counts))
        };
        self.cells[1..].iter().map(scan).collect()
    }

    /// `median +1.06s (+50%)`.
    fn size_words(&self, Size { column, first, later }: Size) -> String {
        let (sign, change) = (if later < first { '-' } else { '+' }, first.abs_diff(later));
        let percent = (u128::from(change) * 100 + u128::from(first / 2)).checked_div(first.into());
        let proportion = match self.figure {
            Figure::LateWrites | Figure::LateWritesOfWorstClient => " of the writes".to_owned(),
            _ => percent.map(|percent| format!(" ({sign}{percent}%)")).unwrap_or_default(),
        };
        format!("{column} {sign}{}{proportion}", self.figure.words(change))
    }

    /// `9 of 300 runs above 1s, A has 300 of 300`.
    fn count_words(&self, Difference { threshold, above, runs, .. }: Difference) -> String {
        let (of_later, threshold) = (counted(runs.later, "run"), self.figure.words(threshold));
        format!("{} of {of_later} above {threshold}, A has {} of {}", above.later, above.first, runs.first)
    }
}

fn values_of(distribution: &Distribution) -> [u64; 4] {
    let [median, p90, p99] = [50, 90, 99].map(|percent| distribution.percentile(percent));
    [median, p90, p99, distribution.worst.value]
}

fn p_value(Difference { chance, .. }: Difference) -> String {
    if chance < NEGLIGIBLE { "p<0.001".to_owned() } else { format!("p=0.{:03}", chance * 1000 / CERTAIN) }
}

/// The headings of [`Row::numbers`].
pub(super) const COLUMNS: [&str; 5] = ["runs", "median", "p90", "p99", "worst"];
