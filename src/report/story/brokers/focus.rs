//! The records, transactions, partitions and groups that a violation is about.

use std::collections::{BTreeMap, BTreeSet};

use crate::check::{self, Details};
use crate::history::topics::AnomalyKind;
use crate::report::story::past::Past;
use crate::report::story::topics;
use crate::trace::brokers::{About, BrokerEvent, BrokerEventKind as Of};
use crate::trace::{Place, words};

/// A broker event with the index of its event in the trace.
#[derive(Clone, Copy)]
pub(super) struct Row<'p> {
    pub row: usize,
    pub place: Place,
    pub what: &'p BrokerEvent,
}

#[derive(Default)]
pub(crate) struct Focus {
    /// Values and commits.
    pub data: BTreeSet<About>,
    /// The partitions of that data, or else the partitions that the violation names.
    pub partitions: BTreeSet<String>,
    pub(super) groups: BTreeSet<About>,
}

impl Focus {
    /// Empty for a trace without broker events.
    pub fn of(past: &Past<'_>, details: &Details) -> Focus {
        let (all, named) = (rows(past), topics::events(past, details));
        let is_contested = details.kind == AnomalyKind::TwoRecordsAtOneOffset.word();
        let rivals = if is_contested { rivals(&all) } else { BTreeSet::new() };
        let mut focus = Focus::default();
        for Row { what, .. } in all.iter().filter(|it| named.iter().any(|moment| moment.row == it.row)) {
            // A poll has many records, and most of them are right.
            let is_subject = |about: &&About| about.is_data() && (what.kind == Of::Written || rivals.contains(about));
            focus.data.extend(what.about.iter().filter(is_subject).cloned());
        }
        if focus.data.is_empty() {
            focus.add_named(past, &all);
        }
        for Row { what, .. } in all.iter().filter(|it| it.what.about.iter().any(|about| focus.data.contains(about))) {
            let sent_to =
                what.about.iter().filter_map(|it| if let About::Partition(name) = it { Some(&**name) } else { None });
            focus.partitions.extend(sent_to.chain(what.partition()).map(str::to_owned));
        }
        focus
    }

    /// Whether the event carries one of the values or commits.
    pub fn has_data(&self, event: &BrokerEvent) -> bool {
        event.about.iter().any(|about| self.data.contains(about))
    }

    /// Whether the event changes one of the partitions, or is a remark about one.
    pub(super) fn has_partition(&self, event: &BrokerEvent) -> bool {
        let is_named = |about: &About| matches!(about, About::Partition(name) if self.partitions.contains(name));
        event.partition().is_some_and(|name| self.partitions.contains(name)) || event.about.iter().any(is_named)
    }

    /// The message may be that of any exception in Kafka, so only its words can tell its subjects.
    fn add_named(&mut self, past: &Past<'_>, all: &[Row<'_>]) {
        let message = words::what(&past.trace[past.last()]);
        let words = Vec::from_iter(message.split(|letter: char| !letter.is_alphanumeric() && !"_-".contains(letter)));
        let partitions = BTreeSet::from_iter(all.iter().filter_map(|it| it.what.partition()));
        let named = words.iter().filter(|word| partitions.contains(*word));
        self.partitions.extend(named.take(PARTITIONS_MAX).map(|word| (*word).to_owned()));
        let of_members = all.iter().filter(|it| matches!(it.place, Place::Client(_))).flat_map(|it| &it.what.about);
        let is_named = |about: &&About| matches!(about, About::Group(name) if words.contains(&name.as_str()));
        self.groups.extend(of_members.filter(is_named).cloned());
        if check::is_liveness(past.violation().property) {
            self.data.extend(self.oldest_open(all).cloned());
        }
    }

    /// The first record of a transaction that has no marker in the partitions, or in the offsets of the groups.
    fn oldest_open<'p>(&self, all: &[Row<'p>]) -> Option<&'p About> {
        let (mut open, mut seen) = (BTreeMap::new(), BTreeSet::new());
        for Row { row, what, .. } in all {
            let Of::Appended { partition, offset, epoch, .. } = &what.kind else { continue };
            let Some(producer) = producer(what).filter(|_| seen.insert((partition, offset, epoch))) else { continue };
            match what.about.iter().find(|about| about.is_data()) {
                Some(data) => _ = open.entry((partition, producer)).or_insert((*row, data)),
                None => _ = open.remove(&(partition, producer)),
            }
        }
        open.retain(|(partition, _), (_, data)| match data {
            About::Commit { group, .. } => self.groups.contains(&About::Group(group.clone())),
            _ => self.groups.is_empty() && self.partitions.contains(*partition),
        });
        open.into_values().min().map(|(_, data)| data)
    }
}

/// The broker events before the violation.
pub(super) fn rows<'p>(past: &Past<'p>) -> Vec<Row<'p>> {
    let rows = past.states.brokers.iter().filter_map(|placed| {
        let row = past.trace.binary_search_by_key(&placed.event, |event| event.id).ok()?;
        Some(Row { row, place: placed.place, what: &placed.what })
    });
    rows.collect()
}

pub(super) fn producer(event: &BrokerEvent) -> Option<&About> {
    event.about.iter().find(|about| matches!(about, About::Producer(_)))
}

/// The values that share their offset with another value.
fn rivals<'p>(all: &[Row<'p>]) -> BTreeSet<&'p About> {
    let (mut first, mut rivals) = (BTreeMap::new(), BTreeSet::new());
    for Row { what, .. } in all {
        let Of::Appended { partition, records, .. } = &what.kind else { continue };
        for ((offset, _), data) in records.iter().zip(&what.about) {
            let earlier = *first.entry((partition, offset)).or_insert(data);
            rivals.extend([earlier, data].into_iter().filter(|_| earlier != data));
        }
    }
    rivals
}

const PARTITIONS_MAX: usize = 2;
