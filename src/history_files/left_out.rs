//! The operations that a page shows although no verdict depends on them: failed ones, and reads that say nothing.
//!
//! An outage often has no others. On the page, they follow the operations of the history.

use std::collections::{BTreeMap, BTreeSet};
use std::ops::Range;

use crate::history::format::origins::LeftOut;
use crate::history::name::NIL;
use crate::history::objects::{Failed, ObjectHistory};
use crate::history_files::files::CheckedFile;
use crate::report::content::KeyMarks;
use crate::report::listing::Listing;
use crate::sort::Sort;

/// Those of a file that its page has.
pub(super) struct ShownLeftOut<'f> {
    history: Option<&'f ObjectHistory>,
    all: &'f [LeftOut],
    /// Indexes in `all`.
    shown: BTreeSet<usize>,
}

impl<'f> ShownLeftOut<'f> {
    /// None of them so far. A log lists its failed operations itself.
    pub fn of(file: &'f CheckedFile) -> ShownLeftOut<'f> {
        let history = file.subject.objects.as_deref().filter(|_| file.subject.log.is_empty());
        let all = if history.is_some() { &file.unchecked.origins.left_out[..] } else { &[] };
        ShownLeftOut { history, all, shown: BTreeSet::new() }
    }

    /// Their share of the memory of a page.
    pub fn share_of(&self, free_bytes: u64, listing: &Listing<'_>) -> u64 {
        free_bytes / (self.all.len() + listing.len()).max(1) as u64 * self.all.len() as u64
    }

    /// Shows those of the time of a range of operations. Of too many, those nearest to the operation `middle` remain.
    pub fn add_around(&mut self, listing: &Listing<'_>, range: &Range<usize>, middle: usize, count_max: usize) {
        let invoked = |index: usize| (index < listing.len()).then(|| listing.operation(index).invoked.0);
        let begin = range.start.checked_sub(1).and_then(invoked).unwrap_or(0);
        let (end, middle) = (invoked(range.end).unwrap_or(u64::MAX), invoked(middle).unwrap_or(0));
        let is_within = |index: &usize| (begin..=end).contains(&self.all[*index].invoked);
        let mut within = Vec::from_iter((0..self.all.len()).filter(is_within));
        within.sort_stable_by_key(|&index| self.all[index].invoked.abs_diff(middle));
        self.shown.extend(within.into_iter().take(count_max));
    }

    /// Shows one that an explanation names.
    pub fn add(&mut self, failed: &Failed) {
        self.shown.extend(self.index_of(failed));
    }

    /// The place of a failed operation among the shown ones.
    pub fn place_of(&self, failed: &Failed) -> Option<usize> {
        let index = self.index_of(failed).filter(|index| self.shown.contains(index))?;
        Some(self.shown.range(..index).count())
    }

    /// The shown ones, in the order of the page.
    pub fn iter(&self) -> impl Iterator<Item = &'f LeftOut> {
        self.shown.iter().map(|&index| &self.all[index])
    }

    /// Adds each to its key, and gives it the verdict of that key. The first has the number `first` on the page.
    pub fn join_keys(&self, marks: &mut KeyMarks, first: usize) {
        let Some(history) = self.history else { return };
        let mut keys = BTreeMap::new();
        keys.extend(marks.all.iter().map(|(name, _)| name.clone()).zip(0..));
        let violated = BTreeSet::from_iter(marks.violated.iter().copied());
        let undecided = BTreeSet::from_iter(marks.undecided.iter().copied());
        for (number, operation) in (first..).zip(self.iter()) {
            let (object, element) = names_of_key(history, operation);
            let known = keys.get(&object).or(element.and_then(|element| keys.get(&element))).copied();
            let key = match known {
                Some(key) => key,
                None if object.is_empty() => continue,
                None => {
                    keys.insert(object.clone(), marks.all.len());
                    marks.all.push((object, Vec::new()));
                    marks.all.len() - 1
                }
            };
            let operations = &mut marks.all[key].1;
            operations.push(number);
            marks.violated.extend(violated.contains(&operations[0]).then_some(number));
            marks.undecided.extend(undecided.contains(&operations[0]).then_some(number));
        }
    }

    fn index_of(&self, failed: &Failed) -> Option<usize> {
        let place = self.history?.failed.iter().position(|other| other == failed)?;
        self.all.iter().position(|operation| operation.failed == Some(place as u32))
    }
}

/// The name of an operation's object, and that of its element. A set that is never read whole has a key for each element.
fn names_of_key(history: &ObjectHistory, operation: &LeftOut) -> (String, Option<String>) {
    let object = (operation.key != NIL).then(|| history.values.text(operation.key));
    let changed = operation.failed.and_then(|index| history.failed.get(index as usize)).map(|failed| failed.deed.1);
    let element = operation.element.or(changed).map(|element| history.values.text(element));
    let with_object = |element| Vec::from_iter(object.into_iter().chain([element])).join(": ");
    (object.unwrap_or_default().to_owned(), element.map(with_object))
}
