//! The counters of runs and sweeps.
//!
//! A *mark* is a [`Counter`] with a name, such as the checks of one property. Results have marks as text,
//! `property:until`, in their maps `exercised`. This file writes and reads that text.

use std::collections::BTreeMap;
use std::fmt;

/// A kind of mark. The order is that of their words.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub(crate) enum Counter {
    /// The checks of an assertion of a whole server.
    Always,
    /// The answers of nodes, by API and error.
    Answered,
    /// The changes from one role to another.
    Changed,
    /// The runs whose cores do not provide a kind of evidence.
    CoreLacks,
    /// The faults that took effect.
    Fault,
    /// The faults, by the role of the node that they hit.
    Hit,
    /// The runs in which a property was checked at least once.
    Judged,
    /// The runs in which a known finding has violated a property, by [`KnownPair`].
    Known,
    /// The exits from a role.
    Left,
    /// The times that a node has reached a limit.
    Limit,
    /// The runs that had a kind of fault as their main fault.
    MainFaultRuns,
    /// The times that it took effect in those runs.
    MainFaultTimes,
    /// The notes of replicas.
    Note,
    /// The checks of a property. The mark is absent if the property was switched off in every run.
    Checks,
    /// The cuts in recovery, by the kind of file.
    RecoveryCut,
    /// The repairs of damaged files, and the excuses for a node that cannot heal.
    Repair,
    /// The runs in which a known finding was compared with the release of its core.
    RisenAmong,
    /// Those of them that meet the finding with the release.
    RisenFrom,
    /// Those of them that meet it with the changed core.
    RisenTo,
    /// The events of snapshots.
    Snapshot,
    /// An event of a whole server that must sometimes happen.
    Sometimes,
    /// The stops between two file operations, by the second one.
    StoppedBefore,
    /// The ends of processes, by the task that they interrupt.
    StoppedIn,
    /// The successes of an operation in the workload of a whole server.
    Succeeded,
    /// The truncations of logs, by their shape.
    Truncated,
    /// The uses of an item on a checklist of a whole server, by [`ChecklistItem`].
    Used,
    /// The events about voters.
    Voters,
}

impl Counter {
    /// The text of its mark with this name.
    pub fn mark(self, name: impl fmt::Display) -> String {
        format!("{}:{name}", self.word())
    }

    /// Raises the count of a name.
    pub fn add(self, marks: &mut BTreeMap<String, u64>, name: impl fmt::Display, count: u64) {
        *marks.entry(self.mark(name)).or_default() += count;
    }

    /// The name in a mark; `None` if the mark belongs to another counter.
    pub fn name_in(self, mark: &str) -> Option<&str> {
        mark.strip_prefix(self.word())?.strip_prefix(':')
    }

    /// The count of a name. A mark can be present with a count of 0.
    pub fn count(self, marks: &BTreeMap<String, u64>, name: &str) -> Option<u64> {
        marks.get(&self.mark(name)).copied()
    }

    /// Whether the count of a name is above 0.
    pub fn is_reached(self, marks: &BTreeMap<String, u64>, name: &str) -> bool {
        self.count(marks, name) > Some(0)
    }

    /// All its names, with their counts.
    pub fn counts(self, marks: &BTreeMap<String, u64>) -> impl Iterator<Item = (&str, u64)> {
        marks.iter().filter_map(move |(mark, count)| Some((self.name_in(mark)?, *count)))
    }

    fn word(self) -> &'static str {
        match self {
            Counter::Always => "always",
            Counter::Answered => "answered",
            Counter::Changed => "changed",
            Counter::CoreLacks => "core_lacks",
            Counter::Fault => "fault",
            Counter::Hit => "hit",
            Counter::Judged => "judged",
            Counter::Known => "known",
            Counter::Left => "left",
            Counter::Limit => "limit",
            Counter::MainFaultRuns => "main_fault_runs",
            Counter::MainFaultTimes => "main_fault_times",
            Counter::Note => "note",
            Counter::Checks => "property",
            Counter::RecoveryCut => "recovery_cut",
            Counter::Repair => "repair",
            Counter::RisenAmong => "risen_among",
            Counter::RisenFrom => "risen_from",
            Counter::RisenTo => "risen_to",
            Counter::Snapshot => "snapshot",
            Counter::Sometimes => "sometimes",
            Counter::StoppedBefore => "stopped_before",
            Counter::StoppedIn => "stopped_in",
            Counter::Succeeded => "succeeded",
            Counter::Truncated => "truncated",
            Counter::Used => "used",
            Counter::Voters => "voters",
        }
    }
}

/// The name of a mark of [`Counter::Known`].
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) struct KnownPair<'a> {
    pub property: &'a str,
    pub finding: &'a str,
}

impl KnownPair<'_> {
    /// All pairs among these marks, with their runs.
    pub fn counts(marks: &BTreeMap<String, u64>) -> impl Iterator<Item = (KnownPair<'_>, u64)> {
        Counter::Known.counts(marks).filter_map(|(name, runs)| {
            let (property, finding) = name.split_once(':')?;
            Some((KnownPair { property, finding }, runs))
        })
    }
}

impl fmt::Display for KnownPair<'_> {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(f, "{}:{}", self.property, self.finding)
    }
}

/// The name of a mark of [`Counter::Used`]. The name of the list has no colon.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) struct ChecklistItem<'a> {
    pub list: &'a str,
    pub name: &'a str,
}

impl ChecklistItem<'_> {
    /// All items among these marks, with their uses. The items of one list are adjacent.
    pub fn counts(marks: &BTreeMap<String, u64>) -> impl Iterator<Item = (ChecklistItem<'_>, u64)> {
        Counter::Used.counts(marks).filter_map(|(text, uses)| {
            let (list, name) = text.split_once(": ")?;
            Some((ChecklistItem { list, name }, uses))
        })
    }
}

impl fmt::Display for ChecklistItem<'_> {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(f, "{}: {}", self.list, self.name)
    }
}
