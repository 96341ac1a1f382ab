//! The records and the other subjects that a violation is about.

use std::collections::{BTreeMap, BTreeSet};

use crate::check::{self, Details};
use crate::history::topics::AnomalyKind;
use crate::report::story::mentions::{has_word, is_distinct};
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
    /// The partitions of that data, the subjects of the violation that have names, and the groups of its clients.
    pub subjects: BTreeSet<About>,
}

impl Focus {
    /// Empty for a trace without broker events.
    pub fn of(past: &Past<'_>, details: &Details) -> Focus {
        let (all, named) = (rows(past), topics::events(past, details));
        let is_contested = details.kind == AnomalyKind::TwoRecordsAtOneOffset.word();
        let rivals = if is_contested { rivals(&all) } else { BTreeSet::new() };
        let named = Vec::from_iter(all.iter().filter(|it| named.iter().any(|moment| moment.row == it.row)));
        let mut focus = Focus::default();
        for Row { what, .. } in &named {
            // A poll has many records, and most of them are right.
            let is_subject = |about: &&About| about.is_data() && (what.kind == Of::Written || rivals.contains(about));
            focus.data.extend(what.about.iter().filter(is_subject).cloned());
        }
        let carried = named.into_iter().chain(carried(past, &all, details)).flat_map(|it| &it.what.about);
        focus.subjects.extend(carried.filter(|about| about.named().is_some()).cloned());
        if focus.data.is_empty() && !focus.subjects.iter().any(is_stored) {
            focus.add_mentioned(past, &all);
        }
        let is_client = |about: &About| matches!(about, About::Client(_)) && focus.subjects.contains(about);
        let of_clients = all.iter().filter(|it| it.what.about.iter().any(is_client)).flat_map(|it| &it.what.about);
        let groups = Vec::from_iter(of_clients.filter(|about| matches!(about, About::Group(_))).cloned());
        focus.subjects.extend(groups);
        if focus.data.is_empty() && check::is_liveness(past.violation().property) {
            focus.data.extend(focus.oldest_open(&all).cloned());
        }
        for Row { what, .. } in all.iter().filter(|it| it.what.about.iter().any(|about| focus.data.contains(about))) {
            let sent_to = what.about.iter().filter(|about| matches!(about, About::Partition(_))).cloned();
            focus.subjects.extend(sent_to.chain(what.partition().map(|name| About::Partition(name.to_owned()))));
        }
        focus
    }

    /// The kind and the name of each subject.
    pub fn named(&self) -> impl Iterator<Item = (&'static str, String)> {
        self.subjects.iter().filter_map(About::named)
    }

    /// The names of the subjects that are partitions.
    pub fn partitions(&self) -> impl Iterator<Item = &String> {
        self.subjects.iter().filter_map(|about| if let About::Partition(name) = about { Some(name) } else { None })
    }

    /// Whether the event carries one of the values or commits.
    pub fn has_data(&self, event: &BrokerEvent) -> bool {
        event.about.iter().any(|about| self.data.contains(about))
    }

    /// Whether the event changes one of the subjects, or names one.
    pub(super) fn has_subject(&self, event: &BrokerEvent) -> bool {
        self.subjects.iter().any(|subject| event.is_about(subject))
    }

    /// The message may be that of any exception in Kafka, or of a user's assertion. Then only its words tell its subjects.
    fn add_mentioned(&mut self, past: &Past<'_>, all: &[Row<'_>]) {
        let message = words::what(&past.trace[past.last()]);
        let partitions = BTreeSet::from_iter(all.iter().filter_map(|it| it.what.partition()));
        let partitions = partitions.into_iter().filter(|name| has_word(&message, name)).take(MENTIONED_MAX);
        self.subjects.extend(partitions.map(|name| About::Partition(name.to_owned())));
        let of_members = all.iter().filter(|it| matches!(it.place, Place::Client(_))).flat_map(|it| &it.what.about);
        let is_named = |about: &&About| matches!(about, About::Group(name) if has_word(&message, name));
        self.subjects.extend(of_members.filter(is_named).cloned());
        let keys = BTreeSet::from_iter(all.iter().flat_map(|it| &it.what.about));
        let is_named =
            |about: &&About| matches!(about, About::Key(name) if is_distinct(name) && has_word(&message, name));
        self.subjects.extend(keys.into_iter().filter(is_named).take(MENTIONED_MAX).cloned());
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
        let has_group = self.subjects.iter().any(|about| matches!(about, About::Group(_)));
        open.retain(|(partition, _), (_, data)| match data {
            About::Commit { group, .. } => self.subjects.contains(&About::Group(group.clone())),
            _ => !has_group && self.partitions().any(|name| name == *partition),
        });
        open.into_values().min().map(|(_, data)| data)
    }
}

/// The event with the subjects of the violation. A cluster that does not serve is accused some time after the last attempt.
fn carried<'a, 'p>(past: &Past<'_>, all: &'a [Row<'p>], details: &Details) -> Option<&'a Row<'p>> {
    let mut events = all.iter().filter(|it| it.what.kind == Of::Subjects);
    match details.kind.as_str() {
        "not_served" => events.next_back(),
        _ => events.find(|it| past.trace[it.row].at == past.trace[past.last()].at),
    }
}

/// Whether the brokers keep its state.
fn is_stored(subject: &About) -> bool {
    matches!(subject, About::Partition(_) | About::Group(_))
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

const MENTIONED_MAX: usize = 2;
