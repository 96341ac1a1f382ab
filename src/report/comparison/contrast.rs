//! Compares each side with every other one, for a user who chooses among the values of a sweep.
//!
//! The correction of the p-values counts the tests of all pairs. So a difference from A needs more evidence than in `compare`.

use serde::Serialize;

use crate::report::comparison::compared::{Against, Compared};
use crate::report::comparison::pairs::{NothingInCommon, listed};
use crate::report::comparison::row::{Row, Verdict};
use crate::report::comparison::side::{Side, letter};

/// Whether the runs tell two values apart.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize)]
#[serde(rename_all = "snake_case")]
pub(crate) enum Contrast {
    /// Some figure differs beyond chance.
    Differs,
    /// No figure differs beyond chance. More runs may still show a difference.
    WithinChance,
    /// No figure differs, and for some figure not even the largest difference would exceed chance.
    TooFewRuns,
    /// No figure differs, and some figure could not be compared.
    NoVerdict,
}

impl<'a> Compared<'a> {
    /// Compares each side with all earlier ones. There must be two sides at least.
    pub fn of_all_pairs(sides: &'a [Side]) -> Result<Compared<'a>, NothingInCommon> {
        let with_later_sides = |first: usize| Compared::untested(&sides[first..], Against::AllEarlier);
        let mut by_first: Vec<Compared<'a>> = (0..sides.len() - 1).map(with_later_sides).collect::<Result<_, _>>()?;
        let tests = by_first.iter().map(Compared::count_tests).sum();
        by_first.iter_mut().for_each(|compared| compared.add_verdicts(tests));
        let mut all = by_first.remove(0);
        for row in &mut all.rows {
            let is_same = |other: &&Row<'_>| other.figure == row.figure && other.scenario == row.scenario;
            let later_rows = Vec::from_iter(by_first.iter().map(|compared| compared.rows.iter().find(is_same)));
            for (side, cell) in row.cells.iter_mut().enumerate().skip(1) {
                let against = |first: usize| later_rows[first - 1]?.cells[side - first].verdict;
                cell.against_earlier = [cell.verdict].into_iter().chain((1..side).map(against)).collect();
            }
        }
        Ok(all)
    }

    /// The positions of every two sides, the earlier one first.
    pub(super) fn pairs_of_sides(&self) -> impl Iterator<Item = (usize, usize)> {
        let count = self.sides.len();
        (0..count).flat_map(move |first| (first + 1..count).map(move |later| (first, later)))
    }

    /// The contrast of two sides, over all rows in which one of them has a distribution.
    pub(super) fn contrast(&self, (first, later): (usize, usize)) -> Contrast {
        let is_measured = |row: &&Row<'_>| row.cells[first].distribution.or(row.cells[later].distribution).is_some();
        let rows = self.rows.iter().filter(is_measured);
        let verdicts = Vec::from_iter(rows.map(|row| row.cells[later].against_earlier[first]));
        if verdicts.iter().flatten().any(Verdict::differs) {
            Contrast::Differs
        } else if verdicts.is_empty() || verdicts.iter().any(Option::is_none) {
            Contrast::NoVerdict
        } else if verdicts.iter().flatten().all(|verdict| verdict.has_enough_runs) {
            Contrast::WithinChance
        } else {
            Contrast::TooFewRuns
        }
    }

    /// The sentences that name the values which the runs do not tell apart.
    pub(super) fn contrast_words(&self) -> Vec<String> {
        let wordings = [
            (Contrast::WithinChance, "Cannot be told apart", "More --seeds may still show a difference."),
            (Contrast::TooFewRuns, "Cannot be told apart", "The runs are too few; sweep with more --seeds."),
            (Contrast::NoVerdict, "No verdict", "Some figures cannot be compared, and no other one differs."),
        ];
        let mut sentences = Vec::new();
        for (contrast, beginning, reason) in wordings {
            let pairs = self.pairs_of_sides().filter(|&pair| self.contrast(pair) == contrast);
            let names = Vec::from_iter(pairs.map(|pair| self.pair_words(pair)));
            if names.len() > 1 && names.len() == self.pairs_of_sides().count() {
                sentences.push(format!("{beginning}: any two of the values. {reason}"));
            } else if !names.is_empty() {
                sentences.push(format!("{beginning}: {}. {reason}", names.join("; ")));
            }
        }
        if sentences.is_empty() {
            sentences.push("Every two values differ beyond chance in some figure.".to_owned());
        }
        sentences
    }

    /// `B (1s) and C (750ms)`.
    fn pair_words(&self, (first, later): (usize, usize)) -> String {
        format!("{} and {}", self.sides[first].label(first), self.sides[later].label(later))
    }
}

impl Row<'_> {
    /// The verdicts on a side against all earlier ones: `worse than A; within chance of B, C`.
    pub(super) fn ranking(&self, side: usize) -> String {
        if self.cells[side].distribution.is_none() {
            return "not measured".to_owned();
        }
        let mut groups: Vec<(&str, Vec<char>)> = Vec::new();
        for (earlier, verdict) in self.cells[side].against_earlier.iter().enumerate() {
            let relation = relation(*verdict);
            match groups.iter_mut().find(|(known, _)| *known == relation) {
                Some((_, letters)) => letters.push(letter(earlier)),
                None => groups.push((relation, vec![letter(earlier)])),
            }
        }
        let clauses = groups.into_iter().map(|(relation, letters)| format!("{relation} {}", listed(&letters)));
        Vec::from_iter(clauses).join("; ")
    }
}

fn relation(verdict: Option<Verdict>) -> &'static str {
    match verdict {
        None => "no verdict against",
        Some(Verdict { worse: Some(_), better: Some(_), .. }) => "partly better, partly worse than",
        Some(Verdict { worse: Some(_), .. }) => "worse than",
        Some(Verdict { better: Some(_), .. }) => "better than",
        Some(Verdict { has_enough_runs: true, .. }) => "within chance of",
        Some(_) => "too few runs against",
    }
}
