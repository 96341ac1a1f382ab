//! The known findings that a checkout or patch shows far more often than its release. They fail a sweep.
//!
//! `campaign/release.rs` counts them. The counts are marks in [`Index::exercised`].

use std::collections::BTreeMap;

use crate::check::counter::Counter;
use crate::report::index::Index;
use crate::report::index::rate::{Rate, has_risen};
use crate::report::schema::baseline::RisenFinding;
use crate::report::schema::sweep::KnownFinding;
use crate::text::plain::counted;

/// How many of the same runs meet a finding with each core.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) struct Frequency {
    pub runs: u64,
    pub changed: u64,
    pub released: u64,
}

impl Frequency {
    /// A smaller rise fails no sweep, however many runs prove it.
    pub fn has_doubled(self) -> bool {
        self.changed >= 2 * self.released
    }

    /// Whether it has doubled, and chance explains that in fewer than one of so many sweeps.
    pub fn has_risen(self, one_in: u64) -> bool {
        let rate = |failed| Rate { failed, of: self.runs };
        self.has_doubled() && has_risen(&[(rate(self.released), rate(self.changed))], one_in)
    }

    /// Notes that this finding has risen.
    pub fn mark(self, finding: &str, marks: &mut BTreeMap<String, u64>) {
        marks.extend(marks_of(finding).into_iter().zip([self.runs, self.changed, self.released]));
    }
}

impl Index {
    /// Removes the result of an earlier comparison.
    pub(crate) fn forget_release(&mut self) {
        self.exercised.retain(|mark, _| COUNTERS.iter().all(|counter| counter.name_in(mark).is_none()));
    }

    pub(super) fn has_risen_since_release(&self) -> bool {
        Counter::RisenTo.counts(&self.exercised).next().is_some()
    }

    pub(crate) fn risen_since_release(&self) -> Vec<RisenFinding> {
        let risen = |KnownFinding { name, replay, .. }| {
            let [runs, changed, released] = marks_of(&name).map(|mark| self.exercised.get(&mark).copied());
            let rates = format!("{} of {}, and {} with the release", changed?, counted(runs?, "run"), released?);
            Some(RisenFinding { name, rates, replay })
        };
        self.known_findings().into_iter().filter_map(risen).collect()
    }
}

fn marks_of(finding: &str) -> [String; 3] {
    COUNTERS.map(|counter| counter.mark(finding))
}

const COUNTERS: [Counter; 3] = [Counter::RisenAmong, Counter::RisenTo, Counter::RisenFrom];
