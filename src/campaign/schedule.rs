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
//! Kept failures are in no round. Their own runs come first, in addition to those that were asked for.

use crate::campaign::library::Named;
use crate::scenario::kept::Kept;
use crate::scenario::sweep_keys::Turns;
use crate::sort::Sort;

/// The runs of one share of a sweep. Only a round is stored, so the length of a sweep costs no memory.
pub(crate) struct Schedule<'a> {
    scenarios: &'a [Named],
    /// The kept failures, each with its runs.
    kept: Vec<(usize, u64)>,
    /// The scenario of each run of the first round.
    first_round: Vec<usize>,
    /// The same for the other rounds.
    round: Vec<usize>,
    /// The same for the last runs of each block.
    reserved: Vec<usize>,
    /// Runs of all shares.
    all: u64,
    seed_base: u64,
    /// The m-th of n shares, from 1.
    partition: (u64, u64),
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
        let reserved = Vec::from_iter((0..scenarios.len()).filter(|&it| weights[it] == 0)).repeat(RESERVED_EACH);
        let mut round = round_of(&weights);
        let mut first_round = with_early_first_runs(&round, scenarios);
        let kept_runs = |scenario: usize| scenarios[scenario].scenario.kept.as_ref().map(Kept::sweep_runs);
        [&mut first_round, &mut round].into_iter().for_each(|round| round.retain(|&it| kept_runs(it).is_none()));
        round.retain(|&scenario| scenarios[scenario].scenario.seed().is_none());
        let all = if round.is_empty() { runs.min(first_round.len() as u64) } else { runs };
        // Without other scenarios, the kept failures share the runs that were asked for, if those are more.
        let least = if first_round.is_empty() { runs / scenarios.len().max(1) as u64 } else { 0 };
        let kept = Vec::from_iter((0..scenarios.len()).filter_map(|it| Some((it, kept_runs(it)?.max(least)))));
        let all = kept.iter().fold(all, |all, (_, runs)| all.saturating_add(*runs));
        Schedule { scenarios, kept, first_round, round, reserved, all, seed_base, partition }
    }

    /// Runs of this share.
    pub fn runs(&self) -> u64 {
        let whole = self.all / self.partition.1;
        whole + u64::from(self.index(whole).is_some())
    }

    /// The scenario and the seed of this share's run, by number from 0.
    pub fn run(&self, turn: u64) -> Option<(usize, u64)> {
        let mut index = self.index(turn)?;
        for &(scenario, runs) in &self.kept {
            match index.checked_sub(runs) {
                Some(later) => index = later,
                None => return Some((scenario, self.seed_base.wrapping_add(index))),
            }
        }
        let (blocks, place) = (index / self.block(), index % self.block());
        let unreserved = self.block() - self.reserved.len() as u64;
        if let Some(place) = place.checked_sub(unreserved) {
            return Some((self.reserved[place as usize], self.seed_base.wrapping_add(index)));
        }
        let in_rounds = blocks * unreserved + place;
        let (scenario, rounds) = match in_rounds.checked_sub(self.first_round.len() as u64) {
            None => (self.first_round[in_rounds as usize], 0),
            Some(later) => {
                let each = self.round.len() as u64;
                (self.round[(later % each) as usize], 1 + later / each)
            }
        };
        let has_weights = self.first_round.len() + self.kept.len() + self.reserved.len() > self.scenarios.len();
        let seed = self.seed_base.wrapping_add(if has_weights { index } else { rounds });
        Some((scenario, self.scenarios[scenario].scenario.seed().unwrap_or(seed)))
    }

    /// The runs of a block. It grows if a sweep has more scenarios with a main fault than there are kinds of fault.
    fn block(&self) -> u64 {
        BLOCK.max(self.reserved.len() as u64 + UNRESERVED_MIN)
    }

    /// The place of this share's run among the runs of all shares. Each share has one of every n runs, and not always the same one:
    /// otherwise, each of four shares would have only one of four scenarios.
    fn index(&self, turn: u64) -> Option<u64> {
        let (share, of) = self.partition;
        let each = if self.reserved.is_empty() { self.round.len().max(1) as u64 } else { self.block() };
        let divisor = greatest_common_divisor(each, of);
        let shift = if divisor == 1 { 0 } else { turn / (each / divisor) % of };
        turn.checked_mul(of)?.checked_add((share - 1 + shift) % of).filter(|&index| index < self.all)
    }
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

/// The same runs in the order of the first round.
fn with_early_first_runs(round: &[usize], scenarios: &[Named]) -> Vec<usize> {
    let mut firsts = Vec::from_iter((0..scenarios.len()).filter(|scenario| round.contains(scenario)));
    if round.len() == firsts.len() {
        return round.to_vec();
    }
    let folder = |named: &Named| named.path.rsplit_once('/').map_or("", |(folder, _)| folder).to_owned();
    let folders = Vec::from_iter(scenarios.iter().map(folder));
    firsts.sort_by_cached_key(|&scenario| folders[..scenario].iter().filter(|it| **it == folders[scenario]).count());
    let mut has_run = vec![false; scenarios.len()];
    let mut others = round.iter().copied().filter(|&scenario| std::mem::replace(&mut has_run[scenario], true));
    let mut order = Vec::new();
    for first in firsts {
        order.extend(others.by_ref().take(2).chain([first]));
    }
    order.extend(others);
    order
}

fn greatest_common_divisor(one: u64, other: u64) -> u64 {
    if other == 0 { one } else { greatest_common_divisor(other, one % other) }
}

/// The runs of a block, those of each scenario with a main fault, and the fewest that remain for the rounds.
const BLOCK: u64 = 100;
const RESERVED_EACH: usize = 2;
const UNRESERVED_MIN: u64 = 40;

#[cfg(test)]
mod tests {
    use super::*;
    use crate::campaign::library::{Library, OF_KAFKA, SERVERS};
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
        let made = runs(&Schedule::new(&scenarios(&[1, 4, 1]), 9, 10, (1, 1)));
        assert_eq!(made, [(1, 10), (1, 11), (0, 12), (1, 13), (1, 14), (2, 15), (1, 16), (0, 17), (1, 18)]);
        let made = runs(&Schedule::new(&scenarios(&[1, 1]), 5, 10, (1, 1)));
        assert_eq!(made, [(0, 10), (1, 10), (0, 11), (1, 11), (0, 12)]);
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
