//! A comparison for a script. `report::schema::compare` describes the keys.

use crate::outcome::Exit;
use crate::report::comparison::compared::Compared;
use crate::report::comparison::row::{Row, Size, Verdict};
use crate::report::comparison::scan::{Difference, Direction};
use crate::report::comparison::side::{Side, letter};
use crate::report::comparison::splits::CERTAIN;
use crate::report::schema::compare::{CellLine, CompareOutput, DifferenceLine, RowLine, SideLine, probability};
use crate::report::schema::pretty;
use crate::report::schema::values::PairLine;

/// The text of the JSON object. `page` is the path of the page, if it was written.
pub(crate) fn render(compared: &Compared<'_>, page: Option<String>, exit: Exit) -> String {
    pretty(&output(compared, page, exit))
}

/// The same object, to be part of another one.
pub(crate) fn output(compared: &Compared<'_>, page: Option<String>, exit: Exit) -> CompareOutput {
    CompareOutput {
        max_regression_percent: compared.limit_percent,
        method: compared.method(),
        notes: compared.notes.clone(),
        page,
        rows: compared.rows.iter().map(row_line).collect(),
        sides: compared.sides.iter().enumerate().map(side_line).collect(),
        tests: compared.tests,
        verdict: exit,
    }
}

/// A line for every two sides of a comparison of all pairs.
pub(crate) fn pairs(compared: &Compared<'_>) -> Vec<PairLine> {
    let line = |(first, later): (usize, usize)| {
        let rows_with = |difference: fn(Verdict) -> Option<Difference>| {
            let has_it =
                |&row: &usize| compared.rows[row].cells[later].against_earlier[first].and_then(difference).is_some();
            (0..compared.rows.len()).filter(has_it).collect()
        };
        PairLine {
            contrast: compared.contrast((first, later)),
            first: letter(first),
            later: letter(later),
            later_is_better: rows_with(|verdict| verdict.better),
            later_is_worse: rows_with(|verdict| verdict.worse),
        }
    };
    compared.pairs_of_sides().map(line).collect()
}

fn side_line((position, side): (usize, &Side)) -> SideLine {
    SideLine {
        core_builds: side.keys.core_builds.clone(),
        failed: side.keys.failed,
        letter: letter(position),
        options: side.keys.options.clone(),
        path: side.name.clone(),
        program: side.program(),
        runs: side.keys.runs_made,
    }
}

fn row_line(row: &Row<'_>) -> RowLine {
    let sides = (0..row.cells.len()).map(|side| cell_line(row, side)).collect();
    RowLine { figure: row.figure, scenario: row.scenario.clone(), sides }
}

fn cell_line(row: &Row<'_>, side: usize) -> Option<CellLine> {
    let cell = &row.cells[side];
    let (distribution, verdict) = (cell.distribution?, cell.verdict.as_ref());
    let line = |difference, direction| difference_line(difference, row.size(side, direction));
    Some(CellLine {
        better: verdict.and_then(|verdict| verdict.better).map(|better| line(better, Direction::Better)),
        enough_runs: verdict.map(|verdict| verdict.has_enough_runs),
        median: distribution.percentile(50),
        obstacle: cell.obstacle,
        p90: distribution.percentile(90),
        p99: distribution.percentile(99),
        regression: verdict.is_some_and(|verdict| verdict.is_regression),
        runs: distribution.runs(),
        worse: verdict.and_then(|verdict| verdict.worse).map(|worse| line(worse, Direction::Worse)),
        worst: distribution.worst.value,
    })
}

fn difference_line(Difference { threshold, above, chance, .. }: Difference, size: Size) -> DifferenceLine {
    DifferenceLine {
        p_value: probability(chance, CERTAIN),
        runs_above: above.later,
        runs_above_in_a: above.first,
        size: size.first.abs_diff(size.later),
        size_at: size.column.to_owned(),
        threshold,
    }
}
