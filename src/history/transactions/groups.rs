//! Items grouped by a dense number, in one allocation.

/// The items of each group keep the order in which they were given.
pub(super) struct Groups<T> {
    items: Vec<T>,
    /// The start of each group in `items`, and the end of the last.
    starts: Vec<usize>,
}

impl<T: Copy> Groups<T> {
    /// Makes `count` groups, in linear time.
    pub(super) fn new(count: usize, given: &[T], group_of: impl Fn(&T) -> usize) -> Groups<T> {
        let mut starts = vec![0; count + 1];
        for item in given {
            starts[group_of(item) + 1] += 1;
        }
        for group in 0..count {
            starts[group + 1] += starts[group];
        }
        let mut next = starts.clone();
        let mut items = given.to_vec();
        for item in given {
            let place = &mut next[group_of(item)];
            items[*place] = *item;
            *place += 1;
        }
        Groups { items, starts }
    }

    /// The items of one group, to reorder them.
    pub(super) fn of_mut(&mut self, group: usize) -> &mut [T] {
        &mut self.items[self.starts[group]..self.starts[group + 1]]
    }

    /// The items of one group.
    pub(super) fn of(&self, group: usize) -> &[T] {
        &self.items[self.starts[group]..self.starts[group + 1]]
    }

    /// The number of groups.
    pub(super) fn count(&self) -> usize {
        self.starts.len() - 1
    }

    /// The items of all groups.
    pub(super) fn all(&self) -> &[T] {
        &self.items
    }
}
