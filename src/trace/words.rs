//! Events in words: one short line for people.

use crate::history::key::{KeyOperation, word};
use crate::history::operation::{Completion, Invocation, Operation, Outcome};
use crate::history::value;
use crate::ids::ReplicaId;
use crate::raft::note::Note;
use crate::raft::view::RoleKind;
use crate::trace::{Event, EventKind, Place};

/// The name of a place: `n1`, `c0`, `world`.
pub fn place(place: Place) -> String {
    match place {
        Place::Node(node) => format!("n{node}"),
        Place::Client(client) => format!("c{client}"),
        Place::World => "world".into(),
    }
}

/// `n0 n2 c1`.
pub(crate) fn places(places: &[Place]) -> String {
    let names = Vec::from_iter(places.iter().copied().map(place));
    if names.is_empty() { "no node".to_owned() } else { names.join(" ") }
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
        EventKind::Sent { to, message } => format!("→ {}  {message}", place(*to)),
        EventKind::Received { from, message } => format!("← {}  {message}", place(*from)),
        EventKind::Lost { to, message, why } => format!("✕ {}  {message}: {why}", place(*to)),
        EventKind::Disk(operation) => format!("disk {operation}"),
        EventKind::Note(noted) => format!("note: {}", note(noted)),
        EventKind::Tick => "tick".into(),
        EventKind::Fault(act) => match act.kind {
            _ if act.is_drill() => format!("test: {act}"),
            Some(kind) => format!("fault {}: {act}", kind.name()),
            None => format!("script: {act}"),
        },
        EventKind::Started { incarnation: 0, start } => format!("starts: {start}"),
        EventKind::Started { incarnation, start } => format!("starts again (restart {incarnation}): {start}"),
        EventKind::Down { cause } => format!("down: {cause}"),
        EventKind::Operation { index, operation } => numbered(*index, operation),
        EventKind::State(state) => state.to_string(),
        EventKind::Violated(violation) => format!("VIOLATED {}: {}", violation.property, violation.message),
    }
}

/// The same with the fields of a message that is sent.
pub(crate) fn with_fields(event: &Event) -> String {
    match &event.kind {
        EventKind::Sent { message, .. } => self::event(event) + &message.fields_in_words(),
        _ => self::event(event),
    }
}

/// An event in words without its kind: `high watermark 7` instead of `note: high watermark 7`.
pub fn what(event: &Event) -> String {
    match &event.kind {
        EventKind::Note(noted) => note(noted),
        EventKind::Fault(act) => act.to_string(),
        EventKind::Disk(operation) => operation.to_string(),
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
