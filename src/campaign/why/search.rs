//! Chooses the branches that narrow each jump of the chance down to one event.
//!
//! A bisection that trusts each estimate goes wrong for good after one unlucky sample. This search weighs all results so far, and
//! runs single branches where they tell most. The results that have led to an event are biased by that, so only new branches confirm it.

use std::collections::BTreeMap;

use crate::campaign::why::evidence::{JumpPlace, Tally};

/// Runs the branches of one failed run.
pub(crate) trait Brancher {
    /// The ends of these branches, in their order.
    fn run(&mut self, branches: &[Trial]) -> Vec<Ending>;

    /// Whether a time limit or a signal has ended the search.
    fn is_over(&self) -> bool;

    /// Whether the runs so far have cost so much that only the first answer is worth more.
    fn is_costly(&self) -> bool;
}

/// One branch.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) struct Trial {
    /// The index of its first event among the drawing ones.
    pub position: usize,
    pub salt: u64,
    /// Whether it draws the numbers of the seed again after that event.
    pub is_single: bool,
}

/// The end of a branch.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum Ending {
    SameFailure,
    OtherFailure,
    Passed,
    /// It counts for no chance.
    Undecided,
}

/// All that the branches have shown.
#[derive(Debug, Default)]
pub(crate) struct Findings {
    /// By position. The position after the last drawing event stands for the failed run itself.
    pub tallies: BTreeMap<usize, Tally>,
    /// The largest one first.
    pub jumps: Vec<Jump>,
    /// The positions between which a jump most likely is, if the search for it was cut short.
    pub suspected: Option<(usize, usize)>,
    pub runs: u64,
    pub other_failures: u64,
}

/// A decisive event.
#[derive(Clone, Copy, Debug)]
pub(crate) struct Jump {
    pub position: usize,
    /// The branches that have confirmed it.
    pub before: Tally,
    pub after: Tally,
    /// The nearest branch that passes.
    pub passing: Option<Trial>,
}

/// Searches a run with so many drawing events. `profile` has further positions, at which the chance is measured for a plot.
pub(crate) fn search(brancher: &mut dyn Brancher, events: usize, profile: &[usize]) -> Findings {
    let mut search = Search { brancher, end: events, passed: BTreeMap::new(), findings: Findings::default() };
    search.findings.tallies.insert(events, CERTAIN);
    if !search.measure(0, FIRST_RUNS).rises_to(CERTAIN) {
        search.measure(0, FIRST_RUNS);
    }
    let mut stretches = vec![(0, events)];
    for _ in 0..SEARCHES_MAX {
        stretches.retain(|&(first, end)| first < end && search.tally(first).rises_to(search.tally(end)));
        let is_enough = !search.findings.jumps.is_empty() && search.brancher.is_costly();
        let rise = |&(first, end): &(usize, usize)| search.tally(end).share() - search.tally(first).share();
        stretches.sort_by(|one, other| rise(one).total_cmp(&rise(other)));
        let Some((first, end)) = stretches.pop().filter(|_| !is_enough) else { break };
        let Some(position) = search.locate((first, end)) else { break };
        search.confirm(position);
        stretches.extend([(first, position), (position + 1, end)]);
    }
    for &position in profile {
        if !search.brancher.is_costly() {
            search.measure(position, PROFILE_RUNS.saturating_sub(search.tally(position).runs));
        }
    }
    let size = |jump: &Jump| jump.after.share() - jump.before.share();
    search.findings.jumps.sort_by(|one, other| size(other).total_cmp(&size(one)));
    search.findings
}

struct Search<'b> {
    brancher: &'b mut dyn Brancher,
    /// The position after the last drawing event.
    end: usize,
    /// By position: the first branch that has passed.
    passed: BTreeMap<usize, Trial>,
    findings: Findings,
}

impl Search<'_> {
    fn tally(&self, position: usize) -> Tally {
        self.findings.tallies.get(&position).copied().unwrap_or_default()
    }

    /// Runs one new branch at each of these positions, each with a salt of its own.
    fn run(&mut self, positions: &[usize], is_single: bool) -> Vec<(Trial, Ending)> {
        if self.brancher.is_over() {
            return Vec::new();
        }
        let salts = self.findings.runs + 1..;
        let trials =
            Vec::from_iter(positions.iter().zip(salts).map(|(&position, salt)| Trial { position, salt, is_single }));
        self.findings.runs += trials.len() as u64;
        let endings = self.brancher.run(&trials);
        trials.into_iter().zip(endings).collect()
    }

    /// Adds one new branch at each of these positions to the tallies, and returns their sum.
    fn sample(&mut self, positions: &[usize]) -> Tally {
        let mut sum = Tally::default();
        for (trial, ending) in self.run(positions, false).into_iter().filter(|(_, ending)| *ending != Ending::Undecided)
        {
            let one = Tally { runs: 1, failed: u64::from(ending == Ending::SameFailure) };
            self.findings.tallies.insert(trial.position, self.tally(trial.position) + one);
            self.findings.other_failures += u64::from(ending == Ending::OtherFailure);
            if ending == Ending::Passed {
                self.passed.entry(trial.position).or_insert(trial);
            }
            sum = sum + one;
        }
        sum
    }

    /// The results of so many new branches at one position.
    fn measure(&mut self, position: usize, runs: u64) -> Tally {
        if position == self.end { CERTAIN } else { self.sample(&vec![position; runs as usize]) }
    }

    /// The most likely position of a jump in this stretch; `None` if the search is cut short.
    fn locate(&mut self, (first, end): (usize, usize)) -> Option<usize> {
        for _ in 0..ROUNDS_MAX {
            let place = JumpPlace::between(&self.findings.tallies, (first, end));
            if self.brancher.is_over() {
                self.findings.suspected = Some((place.quantile(0.1), place.quantile(0.9)));
                return None;
            }
            if place.best().1 >= PROBABILITY_MIN {
                break;
            }
            self.sample(&QUANTILES.map(|probability| place.quantile(probability).clamp(first + 1, end - 1)));
        }
        Some(JumpPlace::between(&self.findings.tallies, (first, end)).best().0)
    }

    /// Keeps the jump at this position if new branches show it.
    fn confirm(&mut self, position: usize) {
        let (mut before, mut after) = (Tally::default(), Tally::default());
        for _ in 0..CONFIRMATIONS_MAX {
            before = before + self.measure(position, CONFIRMING_RUNS);
            after =
                if position + 1 == self.end { CERTAIN } else { after + self.measure(position + 1, CONFIRMING_RUNS) };
            if before.rises_to(after) {
                let passing = self.nearest_passing(position);
                return self.findings.jumps.push(Jump { position, before, after, passing });
            }
            if !before.may_rise_to(after) {
                break;
            }
        }
        self.findings.suspected = self.brancher.is_over().then_some((position, position));
    }

    /// A branch that differs only in the numbers of this event shows their effect best.
    fn nearest_passing(&mut self, position: usize) -> Option<Trial> {
        let mut tried = (0..SINGLE_ROUNDS).flat_map(|_| self.run(&[position; QUANTILES.len()], true));
        let single = tried.find(|(_, ending)| *ending == Ending::Passed).map(|(trial, _)| trial);
        single.or(self.passed.get(&position).copied())
    }
}

/// Stands for the failed run, which fails each time that it is repeated.
pub(crate) const CERTAIN: Tally = Tally { runs: 32, failed: 32 };

const FIRST_RUNS: u64 = 12;
const PROFILE_RUNS: u64 = 6;

/// The searches for one jump each. A search that ends at a wrong event is followed by one beside that event.
const SEARCHES_MAX: usize = 4;

/// Each round of a search runs a branch at each of these quantiles.
const QUANTILES: [f64; 4] = [0.2, 0.4, 0.6, 0.8];
const ROUNDS_MAX: usize = 24;
/// A search ends when one event is so likely.
const PROBABILITY_MIN: f64 = 0.7;

/// The branches on each side of an event, and how often they are added while the result is in doubt.
const CONFIRMING_RUNS: u64 = 12;
const CONFIRMATIONS_MAX: usize = 2;

const SINGLE_ROUNDS: usize = 3;

#[cfg(test)]
mod tests {
    use super::*;
    use crate::prng::Prng;

    /// A run whose chances are known, in per cent.
    struct Known<'c> {
        chance_at: &'c dyn Fn(usize) -> u64,
        luck: Prng,
        runs_left: usize,
    }

    impl Brancher for Known<'_> {
        fn run(&mut self, branches: &[Trial]) -> Vec<Ending> {
            self.runs_left = self.runs_left.saturating_sub(branches.len());
            let fails = branches.iter().map(|trial| self.luck.chance((self.chance_at)(trial.position), 100));
            fails.map(|fails| if fails { Ending::SameFailure } else { Ending::Passed }).collect()
        }

        fn is_over(&self) -> bool {
            self.runs_left == 0
        }

        fn is_costly(&self) -> bool {
            false
        }
    }

    const EVENTS: usize = 20_000;

    /// The positions of the jumps that each of 200 searches reports, ascending.
    fn jumps_found(chance_at: &dyn Fn(usize) -> u64) -> Vec<Vec<usize>> {
        let one = |seed| {
            let findings =
                search(&mut Known { chance_at, luck: Prng::new(seed, 0), runs_left: usize::MAX }, EVENTS, &[]);
            let mut positions = Vec::from_iter(findings.jumps.iter().map(|jump| jump.position));
            positions.sort_unstable();
            positions
        };
        (0..200).map(one).collect()
    }

    fn count(found: &[Vec<usize>], wanted: &[usize]) -> usize {
        found.iter().filter(|positions| *positions == wanted).count()
    }

    #[test]
    fn one_jump_is_found_wherever_it_is() {
        for (jump, before) in [(0, 5), (777, 5), (12_345, 40), (EVENTS - 1, 5)] {
            let found = jumps_found(&|position| if position <= jump { before } else { 100 });
            assert!(count(&found, &[jump]) >= 190, "{jump}: {found:?}");
        }
    }

    #[test]
    fn two_jumps_are_told_apart() {
        let found = jumps_found(&|position| [0, 50, 100][usize::from(position > 500) + usize::from(position > 9000)]);
        assert!(found.iter().filter(|positions| !positions.is_empty()).count() >= 190, "{found:?}");
        assert!(count(&found, &[500, 9000]) >= 50, "{found:?}");
        assert!(found.iter().flatten().filter(|position| ![500, 9000].contains(position)).count() <= 6, "{found:?}");
    }

    #[test]
    fn no_event_is_named_without_a_jump() {
        assert_eq!(count(&jumps_found(&|_| 100), &[]), 200);
        assert!(count(&jumps_found(&|position| (position * 100 / EVENTS) as u64), &[]) >= 192);
    }

    #[test]
    fn a_search_that_is_cut_short_suspects_a_stretch_and_confirms_nothing() {
        let chance_at = &|position| if position <= 777 { 0 } else { 100 };
        let findings = search(&mut Known { chance_at, luck: Prng::new(1, 0), runs_left: 24 }, EVENTS, &[]);
        let (first, last) = findings.suspected.expect("a stretch");
        assert!(
            findings.jumps.is_empty() && (first..=last).contains(&777) && last - first < EVENTS / 20,
            "{findings:?}"
        );
    }
}
