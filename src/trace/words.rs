//! Events in words: one short line for people.

use std::cmp::Reverse;
use std::collections::BTreeMap;

use crate::history::key::{KeyOperation, word};
use crate::history::operation::{Completion, Invocation, Operation, Outcome};
use crate::history::value;
use crate::ids::ReplicaId;
use crate::raft::note::Note;
use crate::raft::view::RoleKind;
use crate::sort::Sort;
use crate::time::Instant;
use crate::trace::{Event, EventKind, Place, phrase};

/// The name of a place: `n1`, `c0`, `world`.
pub fn place(place: Place) -> String {
    match place {
        Place::Node(node) => format!("n{node}"),
        Place::Client(client) => format!("c{client}"),
        Place::World => "world".into(),
    }
}

/// The node or client with this name.
pub(crate) fn parse_place(name: &str) -> Option<Place> {
    match name.split_at_checked(1)? {
        ("n", node) => node.parse().ok().map(Place::Node),
        ("c", client) => client.parse().ok().map(Place::Client),
        _ => None,
    }
}

/// An event in words, without its time and place.
pub fn event(event: &Event) -> String {
    match &event.kind {
        EventKind::Sent { to, what } => format!("→ {}  {what}", place(*to)),
        EventKind::Received { from, what } => format!("← {}  {what}", place(*from)),
        EventKind::Lost { to, what, why } => format!("✕ {}  {what}: {why}", place(*to)),
        EventKind::Disk { what } => format!("disk {what}"),
        EventKind::Note(noted) => format!("note: {}", note(noted)),
        EventKind::Tick => "tick".into(),
        EventKind::Fault { what, .. } if phrase::is_drill(what) => format!("test: {what}"),
        EventKind::Fault { kind: Some(kind), what } => format!("fault {}: {what}", kind.name()),
        EventKind::Fault { kind: None, what } => format!("script: {what}"),
        EventKind::Started { incarnation: 0, what } => format!("starts: {what}"),
        EventKind::Started { incarnation, what } => format!("starts again (restart {incarnation}): {what}"),
        EventKind::Down { what } => format!("down: {what}"),
        EventKind::Operation { index, operation } => numbered(*index, operation),
        EventKind::State { what } => what.clone(),
        EventKind::Violated { property, message } => format!("VIOLATED {property}: {message}"),
    }
}

/// An event in words without its kind: `high watermark 7` instead of `note: high watermark 7`.
pub fn what(event: &Event) -> String {
    match &event.kind {
        EventKind::Note(noted) => note(noted),
        EventKind::Fault { what, .. } | EventKind::Disk { what } => what.clone(),
        _ => self::event(event),
    }
}

fn replicas(ids: &[ReplicaId]) -> String {
    ids.iter().map(|id| format!("n{id}")).collect::<Vec<_>>().join(", ")
}

/// A note of a replica.
pub fn note(note: &Note) -> String {
    match note {
        // A leader follows itself, also when it has resigned.
        Note::Became { role: role @ (RoleKind::Leader | RoleKind::Resigned), epoch, .. }
        | Note::Became { role, epoch, leader: None } => format!("becomes {} of epoch {epoch}", role.name()),
        Note::Became { role, epoch, leader: Some(leader) } => {
            format!("becomes {} of epoch {epoch}, leader n{leader}", role.name())
        }
        Note::Leads { epoch, start } => format!("leads epoch {epoch} from offset {start}"),
        Note::Voted { epoch, candidate } => format!("votes for n{} in epoch {epoch}", candidate.id),
        Note::VoteRefused { epoch, candidate, pre_vote: false } => {
            format!("refuses n{candidate} its vote of epoch {epoch}")
        }
        Note::VoteRefused { epoch, candidate, pre_vote: true } => {
            format!("refuses n{candidate} its pre-vote of epoch {epoch}")
        }
        Note::Diverged { keep } => format!("log diverges from leader, keeping {keep}"),
        Note::HighWatermark { to } => format!("high watermark {to}"),
        Note::CheckQuorumFailed { epoch } => format!("a majority stopped fetching in epoch {epoch}"),
        Note::StaleAnswer => "drops an answer to a request that a newer one has replaced".into(),
        Note::Contradiction { what } => format!("drops a message that contradicts its state: {what}"),
        Note::Recovering { above } => format!("recovers, votes only above epoch {above}"),
        Note::Recovered => "has recovered".into(),
        Note::Unreadable { from } => format!("cannot read committed batches from {from} on"),
        Note::NewVoter => "is a new voter: no other voter knows an epoch".into(),
        Note::VoteWithheld { above: None, silent } => {
            format!("does not vote before it knows the epochs of {}", replicas(silent))
        }
        Note::VoteWithheld { above: Some(above), .. } => {
            format!("does not vote before it has recovered under a leader above epoch {above}")
        }
        Note::AcknowledgementTakenBack { voter, from, to } => {
            format!("n{voter} fetches from {to}, but had acknowledged {from}")
        }
    }
}

/// The event of an operation, with its index in the history.
pub(crate) fn numbered(index: usize, operation: &Operation) -> String {
    format!("operation {index}: {}", of_operation(operation))
}

/// A client's operation: the invocation, and the answer where there is one.
pub(crate) fn of_operation(operation: &Operation) -> String {
    let asked = match &operation.ask {
        Invocation::Append { values } => {
            let names: Vec<String> = values.iter().map(|value| value::name(*value)).collect();
            format!("append {}", names.join(" "))
        }
        Invocation::Tail => "end of the log".into(),
        Invocation::Read { from } => format!("read {from}"),
        Invocation::Key(KeyOperation { key, command }) => {
            let (verb, rest) = command.words(*key);
            format!("{verb} {rest}")
        }
        Invocation::Authored { name, text } => format!("{name} {text}").trim_end().to_owned(),
    };
    match &operation.outcome {
        Outcome::Open if operation.returned.is_none() => asked,
        Outcome::Open => format!("{asked} ⇒ open"),
        Outcome::Failed => format!("{asked} ⇒ failed"),
        Outcome::Ok(Completion::Appended { offset }) => format!("{asked} ⇒ at {offset}"),
        Outcome::Ok(Completion::Tail { end }) => format!("{asked} ⇒ {end}"),
        Outcome::Ok(Completion::Read { values, next }) => format!("{asked} ⇒ {} values, next {next}", values.len()),
        Outcome::Ok(Completion::Unreadable { reason }) => format!("{asked} ⇒ unreadable: {reason}"),
        Outcome::Ok(Completion::Got { value }) => format!("{asked} ⇒ {}", word(*value)),
        Outcome::Ok(Completion::Written { offset: None } | Completion::Done) => format!("{asked} ⇒ ok"),
        Outcome::Ok(Completion::Compared { offset: None, found }) => format!("{asked} ⇒ found {}", word(*found)),
        Outcome::Ok(Completion::Written { offset: Some(offset) }) => format!("{asked} ⇒ at {offset}"),
        Outcome::Ok(Completion::Compared { offset: Some(offset), found }) => {
            match operation.ask.on_key().and_then(|asked| asked.command.expects()) == Some(*found) {
                true => format!("{asked} ⇒ set at {offset}"),
                false => format!("{asked} ⇒ refused at {offset}, found {}", word(*found)),
            }
        }
    }
}

/// A total and its largest parts: `9 inputs since 2.000s: 7 from n1, 2 from its timer`.
pub(crate) fn tally(noun: &str, since: Instant, counts: &BTreeMap<String, u64>) -> String {
    let mut parts = Vec::from_iter(counts);
    parts.sort_stable_by_key(|(_, count)| Reverse(**count));
    let shown = parts.iter().take(PARTS_MAX).map(|(name, count)| format!("{count} {name:.100}"));
    let rest: u64 = parts.iter().skip(PARTS_MAX).map(|(_, count)| **count).sum();
    let parts = Vec::from_iter(shown.chain((rest > 0).then(|| format!("{rest} others"))));
    format!("{} {noun} since {}: {}", counts.values().sum::<u64>(), since.rounded(), parts.join(", "))
}

/// The most parts that a tally names.
const PARTS_MAX: usize = 4;
