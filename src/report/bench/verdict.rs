//! One result against an earlier one: the verdict on the rate and on the median latency of each load.
//!
//! Each round is a sample. A figure is *worse* if its loss exceeds the tolerance, and half of the tolerance beyond doubt. It is
//! *not worse* if its loss is within the tolerance, and more than twice the tolerance is unlikely. Otherwise the rounds differ too
//! much to tell. Few slow syncs decide the 99th percentile, so that one is not compared.
#![expect(
    clippy::disallowed_methods,
    reason = "measured times are compared, so the last digit of a logarithm decides nothing"
)]

use std::fmt;

use crate::outcome::Exit;
use crate::report::bench::case::Case;
use crate::report::bench::interval::Differences;
use crate::report::schema::bench::{BenchResult, BenchRound, BenchRow};

/// The values that are compared.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum Basis {
    /// Each round relative to the floor's round before it, where both results have a floor. That takes the machine's speed out.
    Floor,
    /// The figures as they were measured.
    Absolute,
}

/// One figure of one load in two results.
#[derive(Clone, Debug, PartialEq)]
pub(crate) struct Difference {
    /// As in the later result.
    pub case: Case,
    pub figure: Figure,
    pub basis: Basis,
    /// The later figure divided by the earlier one.
    pub factor: f64,
    /// The factors between which the true one probably lies.
    pub likely: (f64, f64),
    pub verdict: Verdict,
}

/// A figure that is compared.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum Figure {
    Rate,
    MedianLatency,
}

/// The judgement of the later figure.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum Verdict {
    Better,
    NotWorse,
    Worse,
    TooNoisy,
    TooFewRounds,
}

/// Compares the loads that both results have. It is an error if there is none.
pub(crate) fn compare(
    before: &BenchResult,
    after: &BenchResult,
    basis: Basis,
    tolerance: f64,
) -> Result<Vec<Difference>, String> {
    let pairs = Vec::from_iter(after.rows.iter().filter_map(|row| Some((Case::of(row).find(&before.rows)?, row))));
    if pairs.is_empty() {
        return Err("the two results have no load in common".into());
    }
    let judge = Judge { tolerance, risk: FALSE_ALARMS / (pairs.len() * FIGURES.len()) as f64 };
    let mut all = Vec::new();
    for (earlier, later) in pairs {
        let floors = Case::of(earlier).find(&before.floor).zip(Case::of(later).find(&after.floor));
        let floors = floors.filter(|_| basis == Basis::Floor);
        all.extend(FIGURES.into_iter().filter_map(|figure| judge.figure(figure, (earlier, later), floors)));
    }
    if all.is_empty() { Err("the two results have no figure in common".into()) } else { Ok(all) }
}

/// The exit code for these differences.
pub(crate) fn exit(differences: &[Difference]) -> Exit {
    let has = |verdict| differences.iter().any(|difference| difference.verdict == verdict);
    match (has(Verdict::Worse), has(Verdict::TooNoisy) || has(Verdict::TooFewRounds)) {
        (true, _) => Exit::Missed,
        (false, true) => Exit::Undecided,
        (false, false) => Exit::Passed,
    }
}

struct Judge {
    tolerance: f64,
    /// The probability of a false alarm for one figure.
    risk: f64,
}

/// The earlier row, and the later one.
type Pair<'a> = (&'a BenchRow, &'a BenchRow);

impl Judge {
    fn figure(&self, figure: Figure, rows: Pair<'_>, floors: Option<Pair<'_>>) -> Option<Difference> {
        let (mut before, mut after) = (figure.costs(rows.0)?, figure.costs(rows.1)?);
        let floors = floors.and_then(|(then, now)| figure.costs(then).zip(figure.costs(now)));
        let floors = floors.filter(|(then, now)| (then.len(), now.len()) == (before.len(), after.len()));
        let mut drift = 0.0;
        if let Some((then, now)) = &floors {
            before.iter_mut().zip(then).for_each(|(cost, floor)| *cost -= floor);
            after.iter_mut().zip(now).for_each(|(cost, floor)| *cost -= floor);
            drift = Differences::of(then, now).median().abs();
        }
        let differences = Differences::of(&before, &after);
        let (estimate, likely) = (differences.median(), differences.bounds(UNLIKELY));
        // A busier machine does not slow the quorum and the floor alike, so a part of the floor's change counts as doubt.
        let (least, most) = differences.bounds(self.risk);
        let (least, most) = (least - drift * DRIFT_SHARE, most + drift * DRIFT_SHARE);
        let has_enough_rounds = differences.least_risk() <= FALSE_ALARMS;
        let is_beyond = |estimate: f64, least: f64| {
            has_enough_rounds && figure.loss(estimate) > self.tolerance && figure.loss(least) > self.tolerance / 2.0
        };
        let is_within = figure.loss(estimate) <= self.tolerance && figure.loss(likely.1) <= 2.0 * self.tolerance;
        let verdict = if is_beyond(estimate, least) {
            Verdict::Worse
        } else if is_beyond(-estimate, -most) {
            Verdict::Better
        } else if is_within && before.len() * after.len() > 1 {
            Verdict::NotWorse
        } else if has_enough_rounds {
            Verdict::TooNoisy
        } else {
            Verdict::TooFewRounds
        };
        let (one, other) = (figure.factor(likely.0), figure.factor(likely.1));
        Some(Difference {
            case: Case::of(rows.1),
            figure,
            basis: if floors.is_some() { Basis::Floor } else { Basis::Absolute },
            factor: figure.factor(estimate),
            likely: (one.min(other), one.max(other)),
            verdict,
        })
    }
}

impl Figure {
    /// Its key in a row.
    pub fn key(self) -> &'static str {
        match self {
            Figure::Rate => "records_per_second",
            Figure::MedianLatency => "p50_us",
        }
    }

    /// The logarithm of each round's figure, signed so that more is worse. A row without rounds is one round.
    fn costs(self, row: &BenchRow) -> Option<Vec<f64>> {
        let cost = |round: &BenchRound| match self {
            Figure::Rate => -round.records_per_second.max(f64::MIN_POSITIVE).ln(),
            Figure::MedianLatency => (round.p50_us.max(1) as f64).ln(),
        };
        match &row.rounds[..] {
            [] => Some(vec![cost(&BenchRound { p50_us: row.p50_us?, records_per_second: row.records_per_second? })]),
            rounds => Some(rounds.iter().take(ROUNDS_MAX).map(cost).collect()),
        }
    }

    /// The factor by which the figure changes if its cost rises by so much.
    fn factor(self, rise: f64) -> f64 {
        match self {
            Figure::Rate => (-rise).exp(),
            Figure::MedianLatency => rise.exp(),
        }
    }

    /// The share by which the figure then gets worse.
    fn loss(self, rise: f64) -> f64 {
        match self {
            Figure::Rate => 1.0 - self.factor(rise),
            Figure::MedianLatency => self.factor(rise) - 1.0,
        }
    }
}

impl Verdict {
    /// Its word in JSON.
    pub fn name(self) -> &'static str {
        ["better", "not_worse", "worse", "too_noisy", "too_few_rounds"][self as usize]
    }
}

impl fmt::Display for Difference {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        let verdict = match self.verdict {
            Verdict::Better => "is better",
            Verdict::NotWorse => "is not worse",
            Verdict::Worse => "is worse",
            Verdict::TooNoisy => "is too noisy to tell",
            Verdict::TooFewRounds => "has too few rounds to tell",
        };
        let figure = match self.figure {
            Figure::Rate => "the rate",
            Figure::MedianLatency => "p50",
        };
        let percent = |factor: f64| ((factor - 1.0) * 100.0).round() as i64;
        let [change, least, most] = [self.factor, self.likely.0, self.likely.1].map(percent);
        let basis = if self.basis == Basis::Floor { " relative to the floor" } else { "" };
        write!(f, "{}: {figure} {verdict}: {change:+} %{basis}", self.case)?;
        if self.verdict == Verdict::TooFewRounds { Ok(()) } else { write!(f, " ({least:+} % to {most:+} %)") }
    }
}

/// The default of `--tolerance`.
pub(crate) const TOLERANCE: f64 = 0.1;

/// So many rounds in each result can show a loss beyond doubt.
pub(crate) const ROUNDS_ENOUGH: u32 = 4;

/// The most rounds of a load.
pub(crate) const ROUNDS_MAX: usize = 99;

const FIGURES: [Figure; 2] = [Figure::Rate, Figure::MedianLatency];

/// The probability that any figure of equal code is worse beyond doubt.
const FALSE_ALARMS: f64 = 0.02;

const UNLIKELY: f64 = 0.05;

const DRIFT_SHARE: f64 = 0.5;

#[cfg(test)]
mod tests {
    use super::*;
    use crate::prng::Prng;
    use crate::report::bench::case::Load;

    /// A machine, and a program that takes `slowness` times as long as the reference.
    #[derive(Clone, Copy)]
    struct Drawn {
        slowness: f64,
        /// The slowness of the machine, which the floor shares.
        machine: f64,
        /// A round takes up to this share more or less.
        noise: f64,
        rounds: usize,
    }

    const QUIET: Drawn = Drawn { slowness: 1.0, machine: 1.0, noise: 0.06, rounds: 10 };

    fn result(Drawn { slowness, machine, noise, rounds }: Drawn, prng: &mut Prng) -> BenchResult {
        let mut rows = |slowness: f64| {
            let mut row = |records| {
                let round = |_| {
                    let time = slowness * machine * (1.0 + noise * (prng.below(2001) as f64 / 1000.0 - 1.0));
                    BenchRound { p50_us: (time * 500.0) as u64, records_per_second: 1e5 / time }
                };
                let case = Case { nodes: Some(3), record_bytes: 100, load: Load::InFlight { records, clients: 1 } };
                BenchRow { rounds: (0..rounds).map(round).collect(), ..case.empty_row() }
            };
            vec![row(1), row(1000)]
        };
        BenchResult { rows: rows(slowness), floor: rows(0.7), ..BenchResult::default() }
    }

    /// Of 200 comparisons, how many pass, are undecided, and fail.
    fn exits(before: Drawn, after: Drawn) -> [usize; 3] {
        let prng = &mut Prng::new(1, 0);
        let compared = |_| compare(&result(before, prng), &result(after, prng), Basis::Floor, TOLERANCE);
        let exits = Vec::from_iter((0..200).map(compared).map(|all| exit(&all.expect("equal loads"))));
        [Exit::Passed, Exit::Undecided, Exit::Missed].map(|exit| exits.iter().filter(|it| **it == exit).count())
    }

    #[test]
    fn equal_code_passes_on_a_quiet_machine_of_any_speed() {
        assert_eq!(exits(QUIET, QUIET), [200, 0, 0]);
        assert_eq!(exits(QUIET, Drawn { machine: 3.0, ..QUIET }), [200, 0, 0]);
    }

    #[test]
    fn a_slower_build_fails_and_a_faster_one_passes() {
        assert_eq!(exits(QUIET, Drawn { slowness: 1.25, ..QUIET }), [0, 0, 200]);
        assert_eq!(exits(QUIET, Drawn { slowness: 0.5, ..QUIET }), [200, 0, 0]);
    }

    #[test]
    fn noise_neither_fails_equal_code_nor_passes_a_slower_build() {
        let busy = Drawn { noise: 0.7, ..QUIET };
        let ([_, undecided, failed], [passed, ..]) = (exits(busy, busy), exits(busy, Drawn { slowness: 1.25, ..busy }));
        assert!(
            failed <= 4 && undecided > 150 && passed <= 4,
            "{failed} failed, {undecided} undecided, {passed} passed"
        );
    }

    #[test]
    fn one_round_proves_nothing() {
        let once = Drawn { rounds: 1, ..QUIET };
        assert_eq!([1.0, 2.0].map(|slowness| exits(once, Drawn { slowness, ..once })), [[0, 200, 0]; 2]);
    }

    #[test]
    fn results_without_a_common_load_are_refused() {
        let some = result(QUIET, &mut Prng::new(1, 0));
        assert!(compare(&BenchResult::default(), &some, Basis::Floor, TOLERANCE).is_err());
    }
}
