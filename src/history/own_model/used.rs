//! The open operations that orders have used, as multisets of their groups.
//!
//! A multiset is an earlier one and one more group. So each takes constant memory, and two are compared only as far
//! back as their common beginning.

/// The number of a multiset.
pub(super) type Used = u32;

/// The empty multiset.
pub(super) const NONE_USED: Used = 0;

/// All multisets of one search.
pub(super) struct UsedSets {
    links: Vec<Link>,
    /// The groups by which two multisets differ from their common beginning. They are kept to save allocations.
    differences: [Vec<u32>; 2],
}

#[derive(Clone, Copy)]
struct Link {
    earlier: Used,
    group: u32,
    size: u32,
}

impl UsedSets {
    /// A table that has only [`NONE_USED`].
    pub fn new() -> UsedSets {
        UsedSets { links: vec![Link { earlier: NONE_USED, group: 0, size: 0 }], differences: Default::default() }
    }

    /// The multiset with one more operation of a group.
    pub fn with(&mut self, earlier: Used, group: usize) -> Used {
        self.links.push(Link { earlier, group: group as u32, size: self.size(earlier) + 1 });
        self.links.len() as Used - 1
    }

    /// Whether `outer` has at least as many of each group as `inner`.
    pub fn is_within(&mut self, mut inner: Used, mut outer: Used) -> bool {
        if self.size(inner) > self.size(outer) {
            return false;
        }
        let [of_inner, of_outer] = &mut self.differences;
        of_inner.clear();
        of_outer.clear();
        // A multiset has a higher number than those before it.
        while inner != outer {
            let (later, groups) =
                if inner > outer { (&mut inner, &mut *of_inner) } else { (&mut outer, &mut *of_outer) };
            let link = self.links[*later as usize];
            groups.push(link.group);
            *later = link.earlier;
        }
        of_inner.sort();
        of_outer.sort();
        let mut offered = of_outer.iter();
        of_inner.iter().all(|group| offered.any(|other| other == group))
    }

    /// The number of operations in a multiset.
    pub fn size(&self, used: Used) -> u32 {
        self.links[used as usize].size
    }

    /// The number of operations of each of so many groups.
    pub fn counts(&self, mut used: Used, groups: usize) -> Vec<usize> {
        let mut counts = vec![0; groups];
        while used != NONE_USED {
            let link = self.links[used as usize];
            counts[link.group as usize] += 1;
            used = link.earlier;
        }
        counts
    }

    /// The memory of all multisets.
    pub fn bytes(&self) -> usize {
        self.links.capacity() * size_of::<Link>()
    }
}
