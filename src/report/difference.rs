//! The place at which two traces part, and the few differences that follow.
//!
//! One later packet shifts all events after it, and reorders those of different nodes. So events are compared by their place and
//! content alone: the n-th such event of one trace matches the n-th of the other. An event without a match is a real difference.

use std::collections::{BTreeMap, BTreeSet};

use crate::raft::note::Note;
use crate::scenario::Fault;
use crate::text::plain::{self, counted};
use crate::trace::event::{SnapshotEvent, State};
use crate::trace::{Event, EventKind, Place, words};

/// The differences between two traces. Each pair has the first trace first.
#[derive(Debug)]
pub(crate) struct Difference<'e> {
    /// The number of events that both traces begin with.
    pub common: usize,
    /// Whether neither trace has a further event.
    pub is_equal: bool,
    /// If the first event that differs has only another time: that event in each trace.
    pub shift: Option<[&'e Event; 2]>,
    /// The first event of each trace that the other one lacks at any time.
    pub first: [Option<&'e Event>; 2],
    /// The next changes of roles, faults and other notable events that the other trace lacks.
    pub consequences: [Vec<&'e Event>; 2],
}

impl<'e> Difference<'e> {
    /// Compares two traces.
    pub(crate) fn of(traces: [&'e [Event]; 2]) -> Difference<'e> {
        let is_same =
            |(one, other): &(&Event, &Event)| (one.at, one.place, &one.kind) == (other.at, other.place, &other.kind);
        let common = traces[0].iter().zip(traces[1]).take_while(is_same).count();
        let rests = traces.map(|trace| &trace[common..]);
        let contents = rests.map(|rest| Vec::from_iter(rest.iter().map(content)));
        let unmatched = [0, 1].map(|side| without_match(rests[side], &contents[side], &contents[1 - side]));
        let first = [0, 1].map(|side| unmatched[side].iter().copied().find(|event| !is_routine(event)));
        let consequences = [0, 1].map(|side| {
            let is_next = |event: &&Event| is_notable(event) && first[side].is_none_or(|first| first.id != event.id);
            let mut shown = BTreeSet::new();
            let next = unmatched[side].iter().copied().filter(is_next);
            next.filter(|event| shown.insert(content(event))).take(CONSEQUENCES_MAX).collect()
        });
        let is_equal = rests.iter().all(|rest| rest.is_empty());
        Difference { common, is_equal, shift: shift(rests, &contents), first, consequences }
    }

    /// For people, with a name for each run.
    pub(crate) fn in_words(&self, names: [&str; 2]) -> String {
        if self.is_equal {
            return format!("the runs are equal in all {}\n", counted(self.common, "event"));
        }
        let width = names.iter().map(|name| name.len()).max().unwrap_or_default();
        let line = |name: &str, event: &Event| row(&format!("{name:<width$}  "), event);
        let mut text = format!("the runs are equal for {}\n", counted(self.common, "event"));
        if let Some(events) = self.shift {
            text += "the first difference is one of time:\n";
            text.extend(names.into_iter().zip(events).map(|(name, event)| line(name, event)));
        }
        if self.first.iter().all(Option::is_none) {
            return text + "all events are the same, apart from their times\n";
        }
        text += "the first event that the other run lacks at any time:\n";
        for (name, event) in names.into_iter().zip(self.first) {
            text += &event.map_or_else(|| format!("  {name:<width$}  none\n"), |event| line(name, event));
        }
        for (name, events) in names.into_iter().zip(&self.consequences).filter(|(_, events)| !events.is_empty()) {
            text += &format!("then, only in {name}:\n");
            text.extend(events.iter().map(|event| row("", event)));
        }
        text
    }
}

/// An event with its time, its place and its fields, as an indented line.
pub(crate) fn row(label: &str, event: &Event) -> String {
    let head = format!("  {label}{:<12} {:<5}  ", event.at.to_string(), words::place(event.place));
    plain::folded_at(&plain::line(head.clone() + &words::with_fields(event)), head.len()) + "\n"
}

/// The event without its time, and without the numbers that only count messages and operations.
fn content(event: &Event) -> (Place, String) {
    let what = match &event.kind {
        EventKind::Sent { to, message } => {
            format!("→ {} {}{}", words::place(*to), message.without_correlation(), message.fields_in_words())
        }
        EventKind::Received { from, message } => format!("← {} {}", words::place(*from), message.without_correlation()),
        EventKind::Operation { operation, .. } => words::of_operation(operation),
        _ => words::event(event),
    };
    (event.place, what)
}

/// The events for which the other trace has no event of the same content left.
fn without_match<'e>(events: &'e [Event], own: &[(Place, String)], other: &[(Place, String)]) -> Vec<&'e Event> {
    let mut left = BTreeMap::<&(Place, String), usize>::new();
    other.iter().for_each(|content| *left.entry(content).or_default() += 1);
    let mut takes_match =
        |content| left.get_mut(content).filter(|count| **count > 0).map(|count| *count -= 1).is_some();
    events.iter().zip(own).filter(|(_, content)| !takes_match(*content)).map(|(event, _)| event).collect()
}

/// The earlier of the two events at which the traces part, and its match, if that has another time.
fn shift<'e>(rests: [&'e [Event]; 2], contents: &[Vec<(Place, String)>; 2]) -> Option<[&'e Event; 2]> {
    let side = usize::from(rests[1].first()?.at < rests[0].first()?.at);
    let other = contents[1 - side].iter().position(|content| *content == contents[side][0])?;
    let mut pair = [&rests[side][0], &rests[1 - side][other]];
    pair.rotate_left(side);
    // Two different events at one time show a choice of the code, even if the other one makes the same choice later.
    let is_same_time = rests[0][0].at == rests[1][0].at && pair[0].at == pair[1].at && other == 0;
    (!is_same_time).then_some(pair)
}

/// An event that follows from an earlier one without a choice, or that changes nothing.
fn is_routine(event: &Event) -> bool {
    matches!(event.kind, EventKind::Tick | EventKind::Received { .. })
}

fn is_notable(event: &Event) -> bool {
    match &event.kind {
        EventKind::Note(note) => {
            !matches!(note, Note::HighWatermark { .. } | Note::StaleAnswer | Note::VoteRefused { .. })
        }
        EventKind::Fault(act) => act.kind.is_some_and(|kind| !OF_SINGLE_OPERATIONS.contains(&kind)),
        EventKind::State(state) => matches!(
            state,
            State::Snapshot { event: SnapshotEvent::Installed | SnapshotEvent::Abandoned, .. }
                | State::Voters { .. }
                | State::EntriesCut { .. }
                | State::Leads { .. }
        ),
        EventKind::Started { .. } | EventKind::Down { .. } | EventKind::Violated(_) => true,
        _ => false,
    }
}

/// The faults that hit hundreds of single messages and syncs in a run.
const OF_SINGLE_OPERATIONS: [Fault; 6] =
    [Fault::Jitter, Fault::Stall, Fault::Drop, Fault::Duplicate, Fault::Reorder, Fault::SlowSync];

const CONSEQUENCES_MAX: usize = 6;

#[cfg(test)]
mod tests {
    use super::*;
    use crate::ids::{Epoch, Offset};
    use crate::time::Instant;
    use crate::trace::EventId;

    /// Each event is a time, a node, and a note.
    fn trace(events: &[(u64, u32, Note)]) -> Vec<Event> {
        let event = |(id, (at, node, note)): (u64, &(u64, u32, Note))| Event {
            id: EventId(id),
            cause: None,
            at: Instant(*at),
            place: Place::Node(*node),
            kind: EventKind::Note(note.clone()),
        };
        (0..).zip(events).map(event).collect()
    }

    fn commits(to: u64) -> Note {
        Note::HighWatermark { to: Offset(to) }
    }

    #[test]
    fn shifts_in_time_do_not_bury_a_real_difference() {
        let resigns = Note::CheckQuorumFailed { epoch: Epoch(1) };
        let one =
            trace(&[(1, 0, commits(1)), (2, 1, commits(1)), (3, 2, commits(1)), (7, 0, commits(2)), (8, 0, resigns)]);
        let other = trace(&[(1, 0, commits(1)), (3, 2, commits(1)), (5, 1, commits(1)), (9, 0, commits(3))]);
        let found = Difference::of([&one, &other]);
        assert_eq!((found.common, found.shift), (1, Some([&one[1], &other[2]])));
        assert_eq!(found.first, [Some(&one[3]), Some(&other[3])]);
        assert_eq!(found.consequences, [vec![&one[4]], vec![]]);
    }

    #[test]
    fn a_trace_equals_itself_and_not_its_beginning() {
        let whole = trace(&[(1, 0, commits(1)), (2, 0, commits(2))]);
        assert!(Difference::of([&whole, &whole]).is_equal && Difference::of([&[], &[]]).is_equal);
        assert_eq!(Difference::of([&whole[..1], &whole]).first, [None, Some(&whole[1])]);
    }
}
