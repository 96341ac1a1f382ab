//! The order of the runs of a sweep, and the share of each job.
//!
//! A sweep consists of equal *rounds*. In a round, each scenario has as many runs as its weight, spread evenly. A scenario with a
//! seed of its own has one run, in the first round. The scenario and the seed of a run depend only on its number, so the shares of a
//! sweep add up to the whole, and a longer sweep begins with the runs of a shorter one.
//!
//! A short sweep must not forget the scenarios of low weight. So the first round takes their runs early: every third run is the first of
//! its scenario until all have had one, and the folders take turns.
//!
//! Without weights, all runs of a round have the same seed. With weights, each run has its own, because scenarios that share a seed
//! draw the same faults and settings.
//!
//! Scenarios with a main fault are in no round. The last runs of each *block* of a hundred are reserved for them, two for each, and
//! the rounds go on in the next block. So any hundred consecutive runs have each main fault twice, and a short sweep begins with the
//! scenarios that mix faults.
//!
//! That is the order of the default seed base. Any other seed base shuffles the scenarios, and the places in a block. So short
//! sweeps with different seed bases reach every scenario.
//!
//! Kept failures are in no round. They have their own runs, in addition to those that were asked for. While such runs are left,
//! every second run of a share is one of them, and the kept files take turns. So a time limit starves neither side.

use crate::campaign::admission::order::Shuffler;
use crate::campaign::library::Named;
use crate::scenario::kept::Kept;
use crate::scenario::sweep_keys::Turns;
use crate::sort::Sort;

/// The runs of one share of a sweep. Only a round is stored, so the length of a sweep costs no memory.
pub(crate) struct Schedule<'a> {
    scenarios: &'a [Named],
    /// This share's part of each kept failure.
    kept: Vec<KeptRuns>,
    /// The scenario of each run of the first round.
    first_round: Vec<usize>,
    /// The same for the other rounds.
    round: Vec<usize>,
    /// The same for the reserved runs of a block, and `None` for its other runs.
    block: Vec<Option<usize>>,
    /// Runs of all shares, without those of kept failures.
    all: u64,
    seed_base: u64,
    /// The m-th of n shares, from 1.
    partition: (u64, u64),
}

/// The runs of one kept failure in one of n shares: every n-th of its runs.
struct KeptRuns {
    scenario: usize,
    /// The number of the first one among the runs of all shares.
    first: u64,
    count: u64,
}

impl Schedule<'_> {
    /// The schedule of so many runs, from this seed on.
    pub fn new(scenarios: &[Named], runs: u64, seed_base: u64, partition: (u64, u64)) -> Schedule<'_> {
        let has_rounds = scenarios.iter().any(|Named { scenario, .. }| {
            scenario.turns() != Turns::Reserved && scenario.seed().is_none() && scenario.kept.is_none()
        });
        let weights = Vec::from_iter(scenarios.iter().map(|named| match named.scenario.turns() {
            Turns::Weight(weight) => weight,
            Turns::Reserved if has_rounds => 0,
            // No other scenario would fill the blocks.
            Turns::Reserved => 1,
        }));
        let kept_runs = |scenario: usize| scenarios[scenario].scenario.kept.as_ref().map(Kept::sweep_runs);
        let mut order = Vec::from_iter((0..scenarios.len()).filter(|&it| kept_runs(it).is_none()));
        let mut shuffler = Shuffler::new(seed_base, 0);
        shuffler.shuffle(&mut order);
        let (reserved, weighted): (Vec<usize>, Vec<usize>) = order.into_iter().partition(|&it| weights[it] == 0);
        let places = round_of(&Vec::from_iter(weighted.iter().map(|&it| weights[it])));
        let mut round = Vec::from_iter(places.into_iter().map(|place| weighted[place]));
        let first_round = with_early_first_runs(&round, weighted, scenarios, &mut shuffler);
        round.retain(|&scenario| scenarios[scenario].scenario.seed().is_none());
        let all = if round.is_empty() { runs.min(first_round.len() as u64) } else { runs };
        // Without other scenarios, the kept failures share the runs that were asked for, if those are more.
        let least = if first_round.is_empty() { runs / scenarios.len().max(1) as u64 } else { 0 };
        let kept = (0..scenarios.len()).filter_map(|it| Some((it, kept_runs(it)?.max(least))));
        let (kept, block) = (share_of_kept(kept, all, partition), block_of(&reserved, &mut shuffler));
        Schedule { scenarios, kept, first_round, round, block, all, seed_base, partition }
    }

    /// Runs of this share.
    pub fn runs(&self) -> u64 {
        self.kept_runs().saturating_add(self.ordinary_runs())
    }

    /// The scenario and the seed of this share's run, by number from 0.
    pub fn run(&self, turn: u64) -> Option<(usize, u64)> {
        match take_turns(&[self.kept_runs(), self.ordinary_runs()], turn)? {
            (0, turn) => self.kept_run(turn),
            (_, turn) => self.ordinary_run(turn),
        }
    }

    fn kept_runs(&self) -> u64 {
        self.kept.iter().map(|kept| kept.count).fold(0, u64::saturating_add)
    }

    fn ordinary_runs(&self) -> u64 {
        let whole = self.all / self.partition.1;
        whole + u64::from(self.index(whole).is_some())
    }

    fn kept_run(&self, turn: u64) -> Option<(usize, u64)> {
        let (file, turn) = take_turns(&Vec::from_iter(self.kept.iter().map(|kept| kept.count)), turn)?;
        let KeptRuns { scenario, first, .. } = self.kept[file];
        Some((scenario, self.seed_base.wrapping_add(first + turn * self.partition.1)))
    }

    fn ordinary_run(&self, turn: u64) -> Option<(usize, u64)> {
        let index = self.index(turn)?;
        let (blocks, place) = (index / self.block.len() as u64, (index % self.block.len() as u64) as usize);
        if let Some(reserved) = self.block[place] {
            return Some((reserved, self.seed_base.wrapping_add(index)));
        }
        let unreserved = |places: &[Option<usize>]| places.iter().filter(|place| place.is_none()).count() as u64;
        let in_rounds = blocks * unreserved(&self.block) + unreserved(&self.block[..place]);
        let (scenario, rounds) = match in_rounds.checked_sub(self.first_round.len() as u64) {
            None => (self.first_round[in_rounds as usize], 0),
            Some(later) => {
                let each = self.round.len() as u64;
                (self.round[(later % each) as usize], 1 + later / each)
            }
        };
        let has_weights = self.has_reserved_runs() || self.first_round.len() + self.kept.len() > self.scenarios.len();
        let seed = self.seed_base.wrapping_add(if has_weights { index } else { rounds });
        Some((scenario, self.scenarios[scenario].scenario.seed().unwrap_or(seed)))
    }

    fn has_reserved_runs(&self) -> bool {
        self.block.iter().any(Option::is_some)
    }

    /// The place of this share's run among the runs of all shares. Each share has one of every n runs, and not always the same one:
    /// otherwise, each of four shares would have only one of four scenarios.
    fn index(&self, turn: u64) -> Option<u64> {
        let (share, of) = self.partition;
        let each = if self.has_reserved_runs() { self.block.len() } else { self.round.len().max(1) } as u64;
        let divisor = greatest_common_divisor(each, of);
        let shift = if divisor == 1 { 0 } else { turn / (each / divisor) % of };
        turn.checked_mul(of)?.checked_add((share - 1 + shift) % of).filter(|&index| index < self.all)
    }
}

/// Takes from queues of these lengths in turn, and skips the empty ones. Returns the queue of this turn, and the number of its
/// earlier turns.
fn take_turns(lengths: &[u64], mut turn: u64) -> Option<(usize, u64)> {
    let mut rounds = 0;
    loop {
        let open = Vec::from_iter((0..lengths.len()).filter(|&queue| lengths[queue] > rounds));
        let (shortest, width) = (open.iter().map(|&queue| lengths[queue]).min()?, open.len() as u64);
        if turn / width < shortest - rounds {
            return Some((open[(turn % width) as usize], rounds + turn / width));
        }
        turn -= (shortest - rounds) * width;
        rounds = shortest;
    }
}

/// Deals the runs of these kept failures to the shares, after so many other runs. Returns those of one share.
fn share_of_kept(kept: impl Iterator<Item = (usize, u64)>, dealt: u64, (share, of): (u64, u64)) -> Vec<KeptRuns> {
    let mut next_share = dealt % of;
    let deal = |(scenario, runs): (usize, u64)| {
        let first = (share - 1 + of - next_share) % of;
        next_share = (next_share + runs % of) % of;
        KeptRuns { scenario, first, count: runs.saturating_sub(first).div_ceil(of) }
    };
    kept.map(deal).collect()
}

/// The places of a block. It grows if a sweep has more scenarios with a main fault than there are kinds of fault.
fn block_of(reserved: &[usize], shuffler: &mut Shuffler) -> Vec<Option<usize>> {
    let reserved = reserved.repeat(RESERVED_EACH);
    let mut block = vec![None; BLOCK.saturating_sub(reserved.len()).max(UNRESERVED_MIN)];
    block.extend(reserved.into_iter().map(Some));
    shuffler.shuffle(&mut block);
    block
}

/// The runs of a round. A scenario of weight w has one run in each w-th of the round, and those of equal weight divide that part
/// among them in their order.
fn round_of(weights: &[u64]) -> Vec<usize> {
    let mut places = Vec::new();
    for (scenario, &weight) in weights.iter().enumerate() {
        let equals = |weights: &[u64]| weights.iter().filter(|&&other| other == weight).count() as u64;
        let (earlier, all) = (equals(&weights[..scenario]), equals(weights));
        let place = |before: u64| ((2 * (before * all + earlier) + 1) << 32) / (all * weight);
        places.extend((0..weight).map(|before| (place(before), scenario)));
    }
    places.sort_stable();
    places.into_iter().map(|(_, scenario)| scenario).collect()
}

/// The same runs in the order of the first round. `firsts` has each of their scenarios once.
fn with_early_first_runs(
    round: &[usize],
    mut firsts: Vec<usize>,
    scenarios: &[Named],
    shuffler: &mut Shuffler,
) -> Vec<usize> {
    if round.len() == firsts.len() {
        return round.to_vec();
    }
    let folder = |named: &Named| named.path.rsplit_once('/').map_or("", |(folder, _)| folder).to_owned();
    let folders = Vec::from_iter(scenarios.iter().map(folder));
    firsts.sort_by_cached_key(|&scenario| folders[..scenario].iter().filter(|it| **it == folders[scenario]).count());
    shuffler.shuffle(&mut firsts);
    let mut has_run = vec![false; scenarios.len()];
    let mut others = round.iter().copied().filter(|&scenario| std::mem::replace(&mut has_run[scenario], true));
    let mut order = Vec::new();
    for first in firsts {
        let mut three = Vec::from_iter(others.by_ref().take(2).chain([first]));
        shuffler.shuffle(&mut three);
        order.extend(three);
    }
    order.extend(others);
    order
}

fn greatest_common_divisor(one: u64, other: u64) -> u64 {
    if other == 0 { one } else { greatest_common_divisor(other, one % other) }
}

/// The runs of a block, those of each scenario with a main fault, and the fewest that remain for the rounds.
const BLOCK: usize = 100;
const RESERVED_EACH: usize = 2;
const UNRESERVED_MIN: usize = 40;

#[cfg(test)]
mod tests {
    use std::collections::BTreeSet;

    use super::*;
    use crate::campaign::library::{Library, OF_KAFKA, SERVERS};
    use crate::prng::Prng;
    use crate::scenario::{Fault, Scenario};

    fn scenarios(weights: &[u64]) -> Vec<Named> {
        let named = |weight: &u64| {
            let text = format!(r#"{{"about": "Calm.", "version": 1, "voters": 1, "weight": {weight}}}"#);
            let scenario = Scenario::parse("calm.json", &text, &[]).expect("a scenario");
            Named { name: String::new(), path: String::new(), scenario }
        };
        weights.iter().map(named).collect()
    }

    fn runs(schedule: &Schedule<'_>) -> Vec<(usize, u64)> {
        assert_eq!(schedule.run(schedule.runs()), None);
        (0..schedule.runs()).map(|turn| schedule.run(turn).expect("a run")).collect()
    }

    #[test]
    fn a_scenario_has_as_many_runs_in_a_round_as_its_weight() {
        let made = runs(&Schedule::new(&scenarios(&[1, 4, 1]), 9, 1, (1, 1)));
        assert_eq!(made, [(1, 1), (1, 2), (0, 3), (1, 4), (1, 5), (2, 6), (1, 7), (0, 8), (1, 9)]);
        let made = runs(&Schedule::new(&scenarios(&[1, 1]), 5, 1, (1, 1)));
        assert_eq!(made, [(0, 1), (1, 1), (0, 2), (1, 2), (0, 3)]);
        for seed_base in 2..20 {
            let made = runs(&Schedule::new(&scenarios(&[1, 4, 1]), 12, seed_base, (1, 1)));
            assert!(made.iter().map(|run| run.1).eq(seed_base..seed_base + 12));
            assert_eq!([0, 1, 2].map(|scenario| made.iter().filter(|run| run.0 == scenario).count()), [2, 8, 2]);
        }
    }

    #[test]
    fn short_sweeps_with_different_seed_bases_reach_every_scenario() {
        let sound = Library::built_in().sound().expect("scenarios");
        for (all, runs_each, sweeps) in [(scenarios(&[1; 5]), 4, 5), (scenarios(&[9, 1, 1]), 1, 200), (sound, 20, 600)]
        {
            // Jobs count their seed bases up, in steps of one or of many seeds.
            for step in [1, 1000] {
                let schedules = (1..=sweeps).map(|job| Schedule::new(&all, runs_each, job * step, (1, 1)));
                let reached = BTreeSet::from_iter(schedules.flat_map(|it| runs(&it)).map(|run| run.0));
                assert_eq!(reached.len(), all.len(), "{runs_each} runs, in steps of {step}");
            }
        }
    }

    fn kept(runs: u64) -> Named {
        let key = format!(r#""kept": {{"failure": "until", "failed": 1, "tried": 2, "runs": {runs}}}"#);
        let text = format!(r#"{{"about": "Kept.", "version": 1, "voters": 1, {key}}}"#);
        let scenario = Scenario::parse("kept.json", &text, &[]).expect("a scenario");
        Named { name: String::new(), path: String::new(), scenario }
    }

    #[test]
    fn kept_files_and_scenarios_take_turns() {
        let all = [scenarios(&[1, 1]), vec![kept(4), kept(1)]].concat();
        let made = runs(&Schedule::new(&all, 3, 1, (1, 1)));
        assert_eq!(made, [(2, 1), (0, 1), (3, 1), (1, 1), (2, 2), (0, 2), (2, 3), (2, 4)]);
    }

    #[test]
    fn each_share_has_its_part_of_each_kept_file() {
        let mut prng = Prng::new(1, 0);
        for _ in 0..100 {
            let (needed, shares) = ([prng.range(1..30), prng.range(1..30)], prng.range(1..6));
            let all = [needed.map(kept).to_vec(), scenarios(&[1, prng.range(1..4)])].concat();
            let (asked, seed_base, mut joined) = (prng.range(1..20), prng.below(100), Vec::new());
            for share in 1..=shares {
                let made = runs(&Schedule::new(&all, asked, seed_base, (share, shares)));
                let runs_of = |file: usize| made.iter().filter(|run| run.0 == file).count() as u64;
                assert!((0..2).all(|file| runs_of(file) >= needed[file] / shares), "{made:?}");
                joined.extend(made);
            }
            let whole = BTreeSet::from_iter(runs(&Schedule::new(&all, asked, seed_base, (1, 1))));
            joined.sort();
            assert_eq!(whole.len() as u64, asked + needed[0] + needed[1]);
            assert_eq!(joined, Vec::from_iter(whole));
        }
    }

    #[test]
    fn every_folder_and_every_scenario_runs_early() {
        let mut scenarios = scenarios(&[500, 1, 1, 1, 1]);
        for (named, path) in scenarios.iter_mut().zip(["dense/a", "disks/a", "disks/b", "disks/c", "voters/a"]) {
            named.path = path.to_owned();
        }
        let made = runs(&Schedule::new(&scenarios, 15, 1, (1, 1)));
        assert_eq!(Vec::from_iter(made.iter().map(|run| run.0).filter(|&scenario| scenario > 0)), [1, 4, 2, 3]);
    }

    fn shipped(folder: &str) -> Vec<Named> {
        Library::built_in().in_folder(folder).expect("scenarios").expect("a folder")
    }

    #[test]
    fn each_kind_is_the_main_fault_of_two_in_any_hundred_default_runs() {
        // Whole servers use TCP at fixed addresses. Kafka's adapter cannot make a leader resign, and declares no damage.
        let not_of_servers = [Fault::Drop, Fault::Duplicate, Fault::Reorder, Fault::Move, Fault::Advertise];
        for (scenarios, impossible) in [
            (Library::built_in().sound().expect("scenarios"), Vec::new()),
            (shipped(SERVERS), not_of_servers.to_vec()),
            (shipped(OF_KAFKA), [&not_of_servers[..], &[Fault::Resign, Fault::Rot]].concat()),
        ] {
            let made = runs(&Schedule::new(&scenarios, 350, 770_001, (1, 1)));
            assert!(made.iter().map(|run| run.1).eq(770_001..770_351), "each run has its own seed");
            for hundred in made.windows(100) {
                for kind in Fault::ALL {
                    let found = hundred.iter().filter(|run| scenarios[run.0].scenario.main_fault() == Some(*kind));
                    let expected = if impossible.contains(kind) { 0 } else { 2 };
                    assert_eq!(found.count(), expected, "{kind:?} beside {}", scenarios[0].path);
                }
            }
        }
    }

    #[test]
    fn reserved_runs_take_no_run_out_of_a_round() {
        let (mixed, frequent) = (scenarios(&[1, 4, 2]), shipped("frequent"));
        let order = |all: &[Named]| Vec::from_iter(runs(&Schedule::new(all, 400, 1, (1, 1))).iter().map(|run| run.0));
        for copies in [1, 2] {
            let mut made = order(&[mixed.clone(), vec![frequent.clone(); copies].concat()].concat());
            made.retain(|&scenario| scenario < mixed.len());
            assert!(made.len() >= 120 && order(&mixed).starts_with(&made), "{made:?}");
        }
        assert!(order(&frequent).into_iter().eq((0..frequent.len()).cycle().take(400)), "alone, they take turns");
    }

    /// Gross mistakes in Kafka must be caught within these runs.
    #[test]
    fn thirty_runs_of_kafka_have_each_scenario_without_a_main_fault() {
        let scenarios = shipped(OF_KAFKA);
        let made = runs(&Schedule::new(&scenarios, 30, 1, (1, 1)));
        for (number, named) in scenarios.iter().enumerate() {
            assert_eq!(made.iter().any(|run| run.0 == number), named.scenario.main_fault().is_none(), "{}", named.name);
        }
    }

    /// Otherwise, the job with the slowest scenario would take the longest, and have fewer runs within a time limit.
    #[test]
    fn every_share_has_runs_of_every_scenario() {
        for weights in [[1, 1, 1, 1], [1, 4, 2, 1]] {
            let (scenarios, mut all) = (scenarios(&weights), Vec::new());
            for share in 1..=4 {
                let made = runs(&Schedule::new(&scenarios, 42, 1, (share, 4)));
                assert!((0..4).all(|scenario| made.iter().any(|run| run.0 == scenario)), "{made:?}");
                all.extend(made);
            }
            let mut whole = runs(&Schedule::new(&scenarios, 42, 1, (1, 1)));
            all.sort();
            whole.sort();
            whole.dedup();
            assert_eq!((all.len(), all), (42, whole));
        }
    }
}
