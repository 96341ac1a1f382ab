//! The path of some records and of their transactions: requests, responses, appends and truncations.

use std::collections::{BTreeMap, BTreeSet};
use std::ops::RangeInclusive;
use std::time::Duration;

use crate::report::story::brokers::focus::{Focus, Row, producer};
use crate::report::story::past::Past;
use crate::report::story::{Moment, Weight, mentions};
use crate::sort::map_of;
use crate::text::plain::rounded;
use crate::trace::brokers::{About, BrokerEventKind as Of, MessageKind};
use crate::trace::{EventKind, Place, words};

/// A transaction with a record of the focus.
struct Transaction<'p> {
    number: &'p About,
    producer: Option<&'p About>,
    /// From its beginning to its end at the client, or to the marker behind that record if the marker comes later.
    rows: RangeInclusive<usize>,
}

/// The moments of a path.
#[derive(Default)]
pub(super) struct Path {
    /// The steps of the records, and the other steps of their transactions.
    pub of_records: Vec<Moment>,
    pub of_transactions: Vec<Moment>,
    /// The truncations and deletions that have removed a batch of the focus.
    pub losses: Vec<Moment>,
}

/// `named` has the clients' events that show the violation.
pub(super) fn of(past: &Past<'_>, all: &[Row<'_>], focus: &Focus, named: &[Moment]) -> Path {
    let transactions = Vec::from_iter(focus.data.iter().filter_map(|data| Transaction::of(all, data)));
    let is_followed = |it: &Row<'_>, row| focus.has_data(it.what) || transactions.iter().any(|own| own.has(it, row));
    let is_arrival = |row: &usize| matches!(past.trace[*row].kind, EventKind::Received { .. });
    let arrivals = (0..past.last()).filter(is_arrival).filter_map(|row| Some((past.cause(row)?, row)));
    let arrivals = map_of(arrivals);
    let fetches = Vec::from_iter(named.iter().filter_map(|poll| last_fetch(past, all, focus, poll.row)));
    let mut path = appends(past, all, focus, |it| is_followed(it, it.row));
    for it in all {
        let arrival = arrivals.get(&it.row).copied();
        let is_shown = match it.what.kind {
            Of::Message { kind: MessageKind::Fetched, .. } => fetches.iter().any(|fetch| std::ptr::eq(it, *fetch)),
            // A late request of an earlier transaction counts by its arrival.
            Of::Message { .. } | Of::Written => {
                is_followed(it, it.row) || arrival.is_some_and(|row| is_followed(it, row))
            }
            _ => false,
        };
        path.add(focus, it, is_shown.then(|| message(past, it, arrival)).flatten());
    }
    path
}

impl Path {
    fn add(&mut self, focus: &Focus, it: &Row<'_>, step: Option<Moment>) {
        if focus.has_data(it.what) { &mut self.of_records } else { &mut self.of_transactions }.extend(step);
    }
}

impl<'p> Transaction<'p> {
    fn of(all: &[Row<'p>], data: &About) -> Option<Transaction<'p>> {
        let own = || all.iter().filter(|it| it.what.about.contains(data));
        let number = own().flat_map(|it| &it.what.about).rfind(|about| matches!(about, About::Transaction(_)))?;
        let producer = own().rev().find_map(|it| producer(it.what));
        let mut of_client = all.iter().filter(|it| it.what.about.contains(number)).map(|it| it.row);
        let (first, last) = (of_client.clone().next()?, of_client.next_back()?);
        let marker = own().find(|it| it.row > first && it.what.partition().is_some()).map(|append| {
            let is_marker = |it: &&Row<'_>| {
                it.row > append.row
                    && it.what.partition() == append.what.partition()
                    && it.what.about.iter().eq(producer)
            };
            // Without a marker, the producer's next transaction ends this one.
            let is_next =
                |it: &&Row<'_>| it.row > last && self::producer(it.what) == producer && it.what.about.len() > 1;
            all.iter().find(is_marker).or_else(|| all.iter().find(is_next)).map_or(usize::MAX, |it| it.row)
        });
        Some(Transaction { number, producer, rows: first..=last.max(marker.unwrap_or(0)) })
    }

    /// Whether the event begins or ends this transaction, if it takes effect at this row. Its other records are left out.
    fn has(&self, Row { what, .. }: &Row<'_>, row: usize) -> bool {
        let is_own = |about: &About| about == self.number || Some(about) == self.producer && self.rows.contains(&row);
        what.about.iter().any(is_own) && !what.about.iter().any(About::is_data)
    }
}

/// The appends that the story follows, their copies on other replicas, and the truncations and deletions that remove one.
fn appends(past: &Past<'_>, all: &[Row<'_>], focus: &Focus, is_followed: impl Fn(&Row<'_>) -> bool) -> Path {
    let (mut batches, mut path) = (BTreeMap::new(), Path::default());
    let mut held = BTreeMap::<(Place, &String), BTreeSet<u64>>::new();
    for it in all {
        let sentence = || words::what(&past.trace[it.row]);
        match &it.what.kind {
            Of::Appended { partition, offset, epoch, .. } => {
                let key = (partition, offset, epoch, &it.what.about);
                let (first, is_shown) = *batches.entry(key).or_insert_with(|| (it.row, is_followed(it)));
                if !is_shown {
                    continue;
                }
                held.entry((it.place, partition)).or_default().insert(*offset);
                if first == it.row {
                    let weight = if focus.has_subject(it.what) { Weight::Essential } else { Weight::Helpful };
                    path.add(focus, it, Some(Moment::new(weight, it.row, sentence())));
                } else if focus.has_subject(it.what) {
                    let what = format!("copies the batch at offset {offset} of {partition} from its leader");
                    path.add(focus, it, Some(Moment::new(Weight::Helpful, it.row, what)));
                }
            }
            // Retention of the transaction's other partitions is routine.
            Of::LogStarts { .. } if !focus.has_subject(it.what) => {}
            Of::LogEnds { partition, offset } | Of::LogStarts { partition, offset } => {
                let own = held.entry((it.place, partition)).or_default();
                let mut lost = own.split_off(offset);
                if matches!(it.what.kind, Of::LogStarts { .. }) {
                    std::mem::swap(own, &mut lost);
                }
                let loss = |offset| format!("{}; this replica has LOST the batch at offset {offset}", sentence());
                path.losses.extend(lost.first().map(|offset| Moment::essential(it.row, loss(offset))));
            }
            _ => {}
        }
    }
    path
}

/// The Fetch response that has brought the records of this poll.
fn last_fetch<'a, 'p>(past: &Past<'_>, all: &'a [Row<'p>], focus: &Focus, poll: usize) -> Option<&'a Row<'p>> {
    let read = all.iter().find(|it| it.row == poll && it.what.kind == Of::Read)?;
    let value = read.what.about.iter().find(|about| focus.data.contains(about)).or(read.what.about.first())?;
    let is_source = |it: &&Row<'_>| {
        matches!(it.what.kind, Of::Message { kind: MessageKind::Fetched, .. })
            && it.what.about.contains(value)
            && matches!(past.trace[it.row].kind, EventKind::Sent { to, .. } if to == read.place)
    };
    all.iter().take_while(|it| it.row < poll).filter(is_source).last()
}

/// A request stands at its arrival, and a response or a lost request at its sending.
fn message(past: &Past<'_>, it: &Row<'_>, arrival: Option<usize>) -> Option<Moment> {
    let (kind, said, to) = match (&it.what.kind, &past.trace[it.row].kind) {
        (Of::Message { kind, words: said }, EventKind::Sent { to, .. }) => (*kind, said, words::place(*to)),
        (Of::Written, EventKind::State(_)) => {
            return Some(Moment::essential(it.row, mentions::sentence(&past.trace[it.row])));
        }
        _ => return None,
    };
    let took = past.trace[arrival.unwrap_or(past.last())].at.since(past.trace[it.row].at);
    let late = if took >= LATE { format!(", {:?} LATE", rounded(took)) } else { String::new() };
    let is_routine = late.is_empty() && !it.what.about.iter().any(About::is_data);
    Some(match (kind, arrival) {
        (MessageKind::Request, Some(row)) => {
            let weight = if is_routine { Weight::Helpful } else { Weight::Essential };
            Moment::new(weight, row, format!("gets from {}{late}: {said}", words::place(it.place)))
        }
        (_, None) if took >= LATE => Moment::essential(it.row, format!("sends to {to}, but it NEVER ARRIVES: {said}")),
        _ => {
            let weight = if is_routine { Weight::Around } else { Weight::Essential };
            Moment::new(weight, it.row, format!("sends to {to}{late}: {said}"))
        }
    })
}

/// Far above the latency of a healthy network.
const LATE: Duration = Duration::from_millis(500);
