//! Small random histories, from a database that breaks every rule now and then.

use crate::history::transactions::{Ending, History, KeyKind, Names, Transaction};
use crate::prng::Prng;

/// A history in a form that is easy to replay.
#[derive(Debug)]
pub struct Sample {
    pub keys: Vec<KeyKind>,
    pub transactions: Vec<(Transaction, Vec<Step>)>,
}

#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Step {
    Write(usize, u32),
    Read(usize, Vec<u32>),
}

/// The values of each key.
pub type State = Vec<Vec<u32>>;

/// Names everything by its number.
pub struct Numbers;

impl Sample {
    pub fn new(seed: u64) -> Sample {
        let prng = &mut Prng::new(seed, 0);
        let kinds = *prng.pick(&[&[KeyKind::List][..], &[KeyKind::Register], &[KeyKind::List, KeyKind::Register]]);
        let keys = Vec::from_iter((0..prng.range(1..4)).map(|_| *prng.pick(kinds)));
        let mut sample = Sample { keys, transactions: Vec::new() };
        let mut states = vec![sample.empty_state()];
        let percents = [(); 3].map(|()| *prng.pick(&[0, 0, 10, 50]));
        for _ in 0..prng.range(2..6) {
            sample.run(prng, &mut states, percents);
        }
        if prng.chance(1, 2) {
            let last = states.last().expect("there is a first state").iter().cloned().enumerate();
            let reads = last.map(|(key, values)| Step::Read(key, values)).collect();
            let reader = Transaction { client: 9, ending: Ending::Committed, invoked: 200, returned: 201 };
            sample.transactions.push((reader, reads));
        }
        if prng.chance(1, 4) {
            sample.damage_a_read(prng);
        }
        prng.shuffle(&mut sample.transactions);
        sample
    }

    /// Runs one transaction. The arguments are the chances of an old snapshot, an old read, and a misplaced write.
    fn run(&mut self, prng: &mut Prng, states: &mut Vec<State>, [old_snapshot, old_read, misplaced]: [u64; 3]) {
        let number = self.transactions.len() as u64;
        let mut state = states[states.len() - 1].clone();
        let mut view = if prng.chance(old_snapshot, 60) { prng.pick(states).clone() } else { state.clone() };
        let mut steps = Vec::new();
        for place in 0..prng.range(1..5) {
            let key = prng.below(self.keys.len() as u64) as usize;
            if prng.chance(1, 2) {
                let seen = if prng.chance(old_read, 100) { prng.pick(states) } else { &view };
                steps.push(Step::Read(key, seen[key].clone()));
                continue;
            }
            let value = (10 * number + place + 1) as u32;
            self.write(&mut view, key, value);
            self.write(&mut state, key, value);
            if prng.chance(misplaced, 200) {
                state[key].rotate_right(1);
            }
            steps.push(Step::Write(key, value));
        }
        let ending =
            if prng.chance(3, 4) { Ending::Committed } else { *prng.pick(&[Ending::Aborted, Ending::Unknown]) };
        if ending == Ending::Committed || prng.chance(if ending == Ending::Unknown { 5 } else { 1 }, 10) {
            states.push(state);
        }
        let instant = if prng.chance(1, 8) { prng.range(30..90) } else { 30 + 10 * number };
        let (invoked, returned) = (instant - prng.below(20), instant + prng.below(20));
        self.transactions.push((Transaction { client: prng.below(3) as usize, ending, invoked, returned }, steps));
    }

    fn damage_a_read(&mut self, prng: &mut Prng) {
        let all_steps = self.transactions.iter().flat_map(|(_, steps)| steps);
        let writes = Vec::from_iter(all_steps.filter(|step| matches!(step, Step::Write(..))).cloned());
        let victim = prng.below(self.transactions.len() as u64) as usize;
        let mut steps = self.transactions[victim].1.iter_mut();
        let Some(Step::Read(key, values)) = steps.find(|step| matches!(step, Step::Read(..))) else { return };
        let mut choices = vec![99];
        for write in writes {
            match write {
                Step::Write(written, value) if written == *key => choices.extend([value; 3]),
                _ => {}
            }
        }
        if self.keys[*key] == KeyKind::Register || prng.chance(1, 2) {
            values.pop();
        }
        values.push(*prng.pick(&choices));
    }

    pub fn empty_state(&self) -> State {
        vec![Vec::new(); self.keys.len()]
    }

    pub fn write(&self, state: &mut State, key: usize, value: u32) {
        if self.keys[key] == KeyKind::Register {
            state[key].clear();
        }
        state[key].push(value);
    }

    pub fn history(&self) -> History {
        let mut history = History::default();
        for &kind in &self.keys {
            history.add_key(kind);
        }
        for (transaction, steps) in &self.transactions {
            history.begin(*transaction);
            for step in steps {
                match step {
                    Step::Write(key, value) => history.write(*key, *value),
                    Step::Read(key, values) => history.read(*key, values),
                }
            }
        }
        history
    }
}

impl Names for Numbers {
    fn transaction(&self, transaction: usize) -> String {
        format!("T{transaction}")
    }

    fn key(&self, key: usize) -> String {
        key.to_string()
    }

    fn value(&self, value: u32) -> String {
        value.to_string()
    }

    fn initial(&self) -> String {
        "nil".to_owned()
    }
}
