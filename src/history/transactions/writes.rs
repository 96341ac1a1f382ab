//! The step that wrote each value, and the other writes of its transaction to the same key.

use crate::history::transactions::groups::Groups;
use crate::history::transactions::history::History;

/// An index of the writes of a history, whatever the endings of their transactions.
pub(super) struct Writes {
    /// The value and the step of each write, by key, ascending.
    by_key: Groups<(u32, usize)>,
    /// By step: the previous write of the same transaction to the same key.
    previous: Vec<Option<usize>>,
    /// By step: the next such write.
    next: Vec<Option<usize>>,
}

/// A value was written to a key twice, so a read of it does not name its writer.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) struct RepeatedWrite {
    pub(crate) key: usize,
    pub(crate) value: u32,
    /// The two transactions, which may be the same.
    pub(crate) transactions: [usize; 2],
}

impl Writes {
    /// Fails if a value is written to a key twice.
    pub(super) fn new(history: &History) -> Result<Writes, RepeatedWrite> {
        let steps = (0..history.steps.len()).filter(|&step| history.is_write(step));
        let all = Vec::from_iter(steps.map(|step| (history.values(step)[0], step)));
        let mut by_key = Groups::new(history.keys.len(), &all, |&(_, step)| history.steps[step].key);
        let mut previous = vec![None; history.steps.len()];
        let mut next = vec![None; history.steps.len()];
        for key in 0..history.keys.len() {
            let writes = by_key.of_mut(key);
            for pair in writes.windows(2) {
                let (earlier, later) = (pair[0].1, pair[1].1);
                if history.owner(earlier) == history.owner(later) {
                    previous[later] = Some(earlier);
                    next[earlier] = Some(later);
                }
            }
            writes.sort();
            if let Some(pair) = writes.windows(2).find(|pair| pair[0].0 == pair[1].0) {
                let transactions = [history.owner(pair[0].1), history.owner(pair[1].1)];
                return Err(RepeatedWrite { key, value: pair[0].0, transactions });
            }
        }
        Ok(Writes { by_key, previous, next })
    }

    /// The step that wrote this value to this key.
    pub(super) fn find(&self, key: usize, value: u32) -> Option<usize> {
        let writes = self.by_key.of(key);
        let place = writes.binary_search_by_key(&value, |&(value, _)| value).ok()?;
        Some(writes[place].1)
    }

    /// The steps that wrote to this key.
    pub(super) fn of(&self, key: usize) -> impl Iterator<Item = usize> {
        self.by_key.of(key).iter().map(|&(_, step)| step)
    }

    /// The previous write of the same transaction to the same key.
    pub(super) fn previous(&self, write: usize) -> Option<usize> {
        self.previous[write]
    }

    /// The next write of the same transaction to the same key.
    pub(super) fn next(&self, write: usize) -> Option<usize> {
        self.next[write]
    }
}
