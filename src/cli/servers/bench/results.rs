//! The stored results of `bench`, for `--baseline`, `report` and `compare`.
#![expect(clippy::disallowed_methods, reason = "results are files")]

use std::fs;
use std::path::{Path, PathBuf};

use crate::campaign::store::outputs;
use crate::campaign::store::purpose::Purpose;
use crate::report::bench::verdict::{self, Basis, Difference, Verdict};
use crate::report::bench::{Named, tables};
use crate::report::comparison::side::letter;
use crate::report::schema;
use crate::report::schema::bench::{BenchDifference, BenchResult};
use crate::text::encoding;

/// Whether this file is a result of `bench`, perhaps a broken one.
pub(crate) fn is_result(path: &Path) -> bool {
    outputs::is_earlier(path, Purpose::BenchResult)
}

/// Reads a result. The error does not name the file.
pub(crate) fn read(path: &Path) -> Result<BenchResult, String> {
    let bytes = fs::read(path).map_err(|error| error.to_string())?;
    let text = encoding::decode(&bytes).map_err(|garbled| garbled.to_string())?;
    let value = serde_json::from_slice(&text).map_err(|error| format!("{error}: expected a result of `bench`"))?;
    schema::read::read(&value).map_err(|misfit| format!("{misfit} in a result of `bench`"))
}

/// The same with its name, also in the error.
pub(crate) fn read_named(path: &Path) -> Result<Named, String> {
    let name = path.display().to_string();
    Ok(Named { result: read(path).map_err(|error| format!("{name}: {error}"))?, name })
}

/// The usual place of a result's page.
pub(crate) fn page_of(result: &Path) -> PathBuf {
    result.with_extension("html")
}

/// Why a comparison is undecided, and what helps.
pub(crate) fn doubts(differences: &[Difference]) -> impl Iterator<Item = &'static str> {
    let advice = [
        (
            Verdict::TooNoisy,
            "the machine is too noisy to tell. Measure both results on a quieter one, or with more --rounds",
        ),
        (Verdict::TooFewRounds, MORE_ROUNDS),
    ];
    advice.into_iter().filter(|(verdict, _)| differences.iter().any(|it| it.verdict == *verdict)).map(|(_, text)| text)
}

/// Each later result against the first one.
pub(crate) struct Compared {
    /// With the number of the later result.
    differences: Vec<(usize, Difference)>,
    pub sides: Vec<Named>,
}

impl Compared {
    /// Results of the same machine and disk are compared relative to their floors. Otherwise the machines are the question.
    pub fn new(sides: Vec<Named>, tolerance: f64) -> Result<Compared, String> {
        let (first, mut differences) = (&sides[0], Vec::new());
        for (side, later) in sides.iter().enumerate().skip(1) {
            let [one, other] = [first, later].map(|named| (&named.result.setup.machine, &named.result.setup.disk));
            let basis = if one == other { Basis::Floor } else { Basis::Absolute };
            let compared = verdict::compare(&first.result, &later.result, basis, tolerance);
            let compared = compared.map_err(|why| format!("{} and {}: {why}", first.name, later.name))?;
            differences.extend(compared.into_iter().map(|difference| (side, difference)));
        }
        Ok(Compared { differences, sides })
    }

    /// The differences of all later results.
    pub fn all(&self) -> Vec<Difference> {
        self.differences.iter().map(|(_, difference)| difference.clone()).collect()
    }

    /// The differences, the highest rates, and the reasons for doubt.
    pub fn findings(&self) -> Vec<String> {
        let differences = self.differences.iter().map(|(side, it)| format!("{} against A, {it}", letter(*side)));
        let highest = self.sides.iter().enumerate().flat_map(|(side, named)| {
            tables::highest_rates(&named.result).map(move |line| format!("{}, {line}", letter(side)))
        });
        differences.chain(highest).chain(doubts(&self.all()).map(|doubt| format!("undecided: {doubt}"))).collect()
    }

    /// The comparison as the lines of a terminal.
    pub fn lines(&self) -> Vec<String> {
        let names = self.sides.iter().enumerate().map(|(side, named)| format!("{}: {}", letter(side), named.name));
        [names.collect(), tables::side_by_side(&self.sides).lines(), self.findings()].join(&String::new())
    }

    /// The differences for JSON.
    pub fn written(&self) -> Vec<BenchDifference> {
        let written = |(side, difference): &(usize, Difference)| BenchDifference {
            factor: difference.factor,
            factor_least: difference.likely.0,
            factor_most: difference.likely.1,
            figure: difference.figure.key().to_owned(),
            load: difference.case.to_string(),
            relative_to_floor: difference.basis == Basis::Floor,
            result: self.sides[*side].name.clone(),
            verdict: difference.verdict.name().to_owned(),
        };
        self.differences.iter().map(written).collect()
    }
}

pub(super) const MORE_ROUNDS: &str =
    "a verdict needs four rounds in each result. Measure both with a longer --time, or with --rounds 5";
