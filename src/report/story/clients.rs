//! The moments of clients: their requests, and the answers with the role of the node that gave them.

use crate::check::Details;
use crate::history::operation::{Completion, Invocation, Outcome};
use crate::raft::note::Note;
use crate::raft::view::RoleKind;
use crate::report::story::past::Past;
use crate::report::story::records::{cut, record};
use crate::report::story::{Moment, Weight, voters};
use crate::report::tracks::{Field, STATES};
use crate::scenario::Fault;
use crate::trace::event::Act;
use crate::trace::{EventKind, Place, words};

/// The refusal of a request, the last time that the refusing node became leader, and the last time that its log diverged.
pub fn refusal(past: &Past<'_>) -> Vec<Moment> {
    let is_arrival = |row: &usize| matches!(past.trace[*row].kind, EventKind::Received { .. });
    let Some(row) = past.causes(past.last()).find(is_arrival) else { return Vec::new() };
    let EventKind::Received { from: Place::Node(node), .. } = past.trace[row].kind else { return Vec::new() };
    let mut told = vec![Moment::essential(row, format!("is refused by {}", state(past, node, row)))];
    let of_node = || past.notes().filter(|(_, of, _)| *of == node);
    let is_election = |note: &Note| matches!(note, Note::Became { role: RoleKind::Leader, .. });
    let is_divergence = |note: &Note| matches!(note, Note::Diverged { .. });
    for is_wanted in [&is_election as &dyn Fn(&Note) -> bool, &is_divergence] {
        let last = of_node().filter(|(_, _, note)| is_wanted(note)).last();
        told.extend(last.map(|(row, _, note)| Moment::essential(row, words::note(note))));
    }
    told
}

/// The answer to an operation, with the role of the node that gave it. For an append, also the essential moments of its record.
pub fn answer(past: &Past<'_>, operation: u64) -> Vec<Moment> {
    let Some((row, asked)) = past.answered(operation) else { return Vec::new() };
    let mut told = Vec::new();
    let by = sender(past, row).map_or(String::new(), |(node, sent)| {
        let epoch = past.value(node, Field::Epoch, sent);
        let leader = epoch.and_then(|epoch| Some((past.leader(epoch)?.0, epoch)));
        told.extend(leader.map(|(row, epoch)| Moment::new(Weight::Around, row, format!("leads epoch {epoch}"))));
        format!(" (by {})", state(past, node, sent))
    });
    told.push(Moment::essential(row, format!("{}{by}", words::of_operation(asked))));
    if let (Invocation::Append { .. }, Outcome::Ok(Completion::Appended { offset })) = (&asked.ask, &asked.outcome)
        && let Some(epoch) = past.epoch_at(*offset, row)
    {
        let is_essential = |moment: &Moment| moment.weight == Weight::Essential;
        told.extend(record(past, *offset, epoch).into_iter().filter(is_essential));
    }
    told
}

/// The request and the answer of a client, if the judge has found the violation when that answer arrived.
pub(super) fn judged_answer(past: &Past<'_>) -> Vec<Moment> {
    let step = (0..past.last()).rev().take_while(|&row| past.trace[row].cause == past.trace[past.last()].cause);
    let returned = step.filter_map(|row| match &past.trace[row].kind {
        EventKind::Operation { index, operation } if operation.returned.is_some() => Some(*index),
        _ => None,
    });
    let Some(returned) = returned.last().filter(|_| past.cause(past.last()).is_some()) else { return Vec::new() };
    let request = past.trace.iter().enumerate().find_map(|(row, event)| match &event.kind {
        EventKind::Operation { index, operation } if *index == returned => {
            Some(Moment::new(Weight::Helpful, row, format!("requests {}", words::of_operation(operation))))
        }
        _ => None,
    });
    request.into_iter().chain(answer(past, returned as u64)).collect()
}

/// The appends that were acknowledged at one offset, the last partitions, and the voters and the last truncation of each node that
/// answered.
pub(super) fn acknowledged_twice(past: &Past<'_>, details: &Details) -> Vec<Moment> {
    let Some(&offset) = details.facts.numbers("offset").first().filter(|_| details.kind == "offset_acknowledged_twice")
    else {
        return Vec::new();
    };
    let mut told = Vec::new();
    for (row, event) in past.trace.iter().enumerate() {
        if let EventKind::Operation { index, operation } = &event.kind
            && operation.outcome == Outcome::Ok(Completion::Appended { offset })
            && let Some((node, sent)) = sender(past, row)
        {
            told.extend(
                answer(past, *index as u64).into_iter().map(|moment| Moment { weight: Weight::Essential, ..moment }),
            );
            told.extend(cut(past, node.into()).into_iter().chain(voters::in_force(past, node, sent)));
        }
    }
    let is_cut = |row: &usize| matches!(past.trace[*row].kind, EventKind::Fault(Act { kind: Some(Fault::Cut), .. }));
    let cuts = (0..past.last()).rev().filter(is_cut).take(2);
    told.extend(cuts.map(|row| Moment::new(Weight::Helpful, row, words::what(&past.trace[row]))));
    told
}

/// Whether the node that gave a client's answer was in an earlier epoch than the latest leader.
pub fn is_from_earlier_epoch(past: &Past<'_>, row: usize) -> bool {
    let Some((node, sent)) = sender(past, row) else { return false };
    let epoch = past.value(node, Field::Epoch, sent);
    let is_later = |note: &Note| matches!(note, Note::Became { role: RoleKind::Leader, epoch: of, .. } if Some(u64::from(of.0)) > epoch);
    past.notes().take_while(|(at, ..)| *at <= sent).any(|(_, _, note)| is_later(note))
}

/// The node that gave the answer which a client got at the event `row`, and the event by which the node sent it.
fn sender(past: &Past<'_>, row: usize) -> Option<(u32, usize)> {
    past.causes(row).find_map(|row| match past.trace[row].kind {
        EventKind::Received { from: Place::Node(node), .. } => Some((node, past.cause(row).unwrap_or(row))),
        _ => None,
    })
}

/// A node with its role: `n1, leader of epoch 4`.
pub(super) fn state(past: &Past<'_>, node: u32, row: usize) -> String {
    let role = past.value(node, Field::Role, row).and_then(|role| STATES.get(role as usize));
    match (role, past.value(node, Field::Epoch, row)) {
        (Some(role), Some(epoch)) => format!("n{node}, {role} of epoch {epoch}"),
        _ => format!("n{node}"),
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::ids::Epoch;
    use crate::time::Instant;
    use crate::trace::event::{Message, Violation};
    use crate::trace::{Event, EventId};

    #[test]
    fn the_answer_of_a_deposed_leader_is_known_by_its_epoch() {
        let leads = |epoch| EventKind::Note(Note::Became { role: RoleKind::Leader, epoch: Epoch(epoch), leader: None });
        let client = Place::Client(0);
        let violated = EventKind::Violated(Violation::new("log_linearizable", String::new()));
        for (node, is_earlier) in [(0, true), (1, false)] {
            let kinds = [
                (Place::Node(0), None, leads(1)),
                (Place::Node(1), None, leads(2)),
                (Place::Node(node), None, EventKind::Sent { to: client, message: Message::described("answer") }),
                (
                    client,
                    Some(2),
                    EventKind::Received { from: Place::Node(node), message: Message::described("answer") },
                ),
                (client, Some(3), EventKind::Tick),
                (Place::World, None, violated.clone()),
            ];
            let event = |(id, (place, cause, kind)): (u64, (Place, Option<u64>, EventKind))| Event {
                id: EventId(id),
                cause: cause.map(EventId),
                at: Instant(id),
                place,
                kind,
            };
            let events: Vec<Event> = (0..).zip(kinds).map(event).collect();
            let past = Past::before_violation(&events).expect("a violation");
            assert_eq!(is_from_earlier_epoch(&past, 4), is_earlier);
        }
    }
}
