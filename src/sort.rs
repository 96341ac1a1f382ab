//! Stable sorting that is compiled once, and maps that are built without a sort.
//!
//! The standard library's sort is compiled anew for each element type and each closure, and those copies make the build
//! slow. These methods give the same order through one copy. The checker of histories sorts millions of elements, so it
//! uses the standard library's.

use std::cmp::Ordering;
use std::collections::BTreeMap;

use smallvec::SmallVec;

/// The counterparts of `sort`, `sort_by` and `sort_by_key`.
pub(crate) trait Sort<T> {
    fn sort_stable_by(&mut self, compare: impl Fn(&T, &T) -> Ordering);

    fn sort_stable(&mut self)
    where
        T: Ord,
    {
        self.sort_stable_by(T::cmp);
    }

    fn sort_stable_by_key<Key: Ord>(&mut self, key: impl Fn(&T) -> Key) {
        self.sort_stable_by(|one, other| key(one).cmp(&key(other)));
    }
}

impl<T> Sort<T> for [T] {
    fn sort_stable_by(&mut self, compare: impl Fn(&T, &T) -> Ordering) {
        for (one, other) in swaps(self.len(), &|one, other| compare(&self[one], &self[other])) {
            self.swap(one, other);
        }
    }
}

/// The counterpart of `collect` for a map, which compiles a sort for each place that calls it.
pub(crate) trait IntoMap<K: Ord, V>: Iterator<Item = (K, V)> + Sized {
    fn into_map(self) -> BTreeMap<K, V> {
        map_of(self)
    }
}

impl<K: Ord, V, I: Iterator<Item = (K, V)>> IntoMap<K, V> for I {}

/// The counterpart of `BTreeMap::from_iter`. The last value of a key counts.
pub(crate) fn map_of<K: Ord, V>(entries: impl IntoIterator<Item = (K, V)>) -> BTreeMap<K, V> {
    let mut map = BTreeMap::new();
    for (key, value) in entries {
        map.insert(key, value);
    }
    map
}

/// The swaps that sort a slice of this length. `compare` takes the indexes before any swap.
fn swaps(length: usize, compare: &dyn Fn(usize, usize) -> Ordering) -> SmallVec<[(usize, usize); SHORT]> {
    let mut swaps = SmallVec::new();
    if (1..length).all(|index| compare(index - 1, index).is_le()) {
        return swaps;
    }
    let mut sources = SmallVec::<[usize; SHORT]>::from_iter(0..length);
    sources.sort_by(|&one, &other| compare(one, other));
    // The first element of each cycle of the permutation is passed along it, to its place at the end.
    for first in 0..length {
        let mut place = first;
        loop {
            let source = std::mem::replace(&mut sources[place], place);
            if source == first {
                break;
            }
            swaps.push((place, source));
            place = source;
        }
    }
    swaps
}

/// Slices up to this length are sorted without an allocation.
const SHORT: usize = 8;

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn the_order_is_that_of_the_standard_library() {
        for length in 0..=6 {
            for digits in 0..4_u32.pow(length) {
                let mut sorted = Vec::from_iter((0..length).map(|place| (digits >> (2 * place) & 3, place)));
                let mut expected = sorted.clone();
                expected.sort_by_key(|(digit, _)| *digit);
                sorted.sort_stable_by_key(|(digit, _)| *digit);
                assert_eq!(sorted, expected);
            }
        }
    }
}
