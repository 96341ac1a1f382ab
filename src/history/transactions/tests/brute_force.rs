//! The levels of isolation as databases implement them, without dependencies: tries every order of the commits.

use crate::history::transactions::tests::samples::{Sample, State, Step};
use crate::history::transactions::{Ending, KeyKind};
use crate::history::workload::promise::Level;

/// Whether a database at this level could have given the answers.
pub fn is_possible(sample: &Sample, level: Level) -> bool {
    Execution { sample, level, order: Vec::new(), states: vec![sample.empty_state()] }.can_finish()
}

struct Execution<'a> {
    sample: &'a Sample,
    level: Level,
    /// The transactions that have committed so far.
    order: Vec<usize>,
    /// The state before the first commit, and after each.
    states: Vec<State>,
}

impl Execution<'_> {
    fn can_finish(&mut self) -> bool {
        let transactions = &self.sample.transactions;
        let waiting = Vec::from_iter((0..transactions.len()).filter(|number| !self.order.contains(number)));
        if waiting.iter().all(|&number| transactions[number].0.ending != Ending::Committed) {
            return self.level != Level::ReadUncommitted || self.explains_dirty_reads();
        }
        for next in waiting {
            if !self.may_commit(next) {
                continue;
            }
            let mut state = self.states[self.order.len()].clone();
            for (key, value) in self.writes(next) {
                self.sample.write(&mut state, key, value);
            }
            self.order.push(next);
            self.states.push(state);
            if self.can_finish() {
                return true;
            }
            self.order.pop();
            self.states.pop();
        }
        false
    }

    fn may_commit(&self, next: usize) -> bool {
        let transaction = self.sample.transactions[next].0;
        let now = self.order.len();
        let is_too_late = transaction.ending == Ending::Committed
            && self.order.iter().any(|&earlier| transaction.returned < self.sample.transactions[earlier].0.invoked);
        match (transaction.ending, self.level) {
            (Ending::Aborted, _) | (Ending::Unknown, Level::ReadUncommitted) => false,
            (Ending::Unknown, _) | (_, Level::ReadUncommitted) => true,
            (_, Level::ReadCommitted) => self.reads_from(next, &self.states),
            (_, Level::SnapshotIsolation) => (0..=now).any(|snapshot| {
                let is_untouched = |(key, _): (usize, u32)| self.states[snapshot][key] == self.states[now][key];
                self.writes(next).all(is_untouched) && self.reads_from(next, &self.states[snapshot..=snapshot])
            }),
            (_, Level::Serializable) => self.reads_from(next, &self.states[now..]),
            (_, Level::StrictSerializable) => !is_too_late && self.reads_from(next, &self.states[now..]),
        }
    }

    /// Whether each read saw one of these states. A write locks its key, so later reads see the current state.
    fn reads_from(&self, reader: usize, states: &[State]) -> bool {
        let mut current = self.states[self.order.len()].clone();
        let mut locked = Vec::new();
        self.sample.transactions[reader].1.iter().all(|step| match step {
            Step::Write(key, value) => {
                self.sample.write(&mut current, *key, *value);
                locked.push(*key);
                true
            }
            Step::Read(key, values) if locked.contains(key) => current[*key] == *values,
            Step::Read(key, values) => states.iter().any(|state| state[*key] == *values),
        })
    }

    /// A read may have any values that were written, once each. The committed ones must begin the final list.
    fn explains_dirty_reads(&self) -> bool {
        let last = &self.states[self.order.len()];
        let written = Vec::from_iter((0..self.sample.transactions.len()).flat_map(|number| self.writes(number)));
        self.order.iter().flat_map(|&number| &self.sample.transactions[number].1).all(|step| {
            let Step::Read(key, values) = step else { return true };
            let is_new =
                |place: usize| written.contains(&(*key, values[place])) && !values[..place].contains(&values[place]);
            let committed = Vec::from_iter(values.iter().copied().filter(|value| last[*key].contains(value)));
            let is_in_order = self.sample.keys[*key] == KeyKind::Register || last[*key].starts_with(&committed);
            (0..values.len()).all(is_new) && is_in_order
        })
    }

    fn writes(&self, writer: usize) -> impl Iterator<Item = (usize, u32)> {
        self.sample.transactions[writer].1.iter().filter_map(|step| match *step {
            Step::Write(key, value) => Some((key, value)),
            Step::Read(..) => None,
        })
    }
}
