//! The finding of a simulated run: the operations or events that show the violation, and the last moment without one.
//!
//! A violation comes with facts. If the answers to clients alone show the violation, the core of their history names the
//! operations that conflict; otherwise the page shows the operations and the appends of the values that the facts name. In both
//! cases it also shows the events that led to it, and the leaders of the epochs that the facts name.

use std::collections::{BTreeMap, BTreeSet};

use crate::check::kinds;
use crate::history;
use crate::history::explain::labels;
use crate::history::operation::{Invocation, Outcome};
use crate::history::value;
use crate::raft::note::Note;
use crate::raft::view::RoleKind;
use crate::report::result::{Core, Summary};
use crate::report::stored;
use crate::report::story::{self, Moment, Story};
use crate::report::{Ending, Finding, Operation, Prefix};
use crate::scenario::fault::Fault;
use crate::sort::IntoMap;
use crate::text::plain::counted;
use crate::text::stack;
use crate::trace::{Event, EventKind, Place, timeline, words};

/// The finding of a run, from its results. `history` has the operations of its clients.
pub fn of_run(summary: &Summary, core: Option<&Core>, events: &[Event], history: &[history::Operation]) -> Finding {
    with_story(summary, core, events, history, summary.details.as_ref().and_then(|details| Story::of(details, events)))
}

/// The same with a given story.
pub(crate) fn with_story(
    summary: &Summary,
    core: Option<&Core>,
    events: &[Event],
    history: &[history::Operation],
    story: Option<Story>,
) -> Finding {
    let mut finding = Finding {
        verdict: summary.verdict.clone(),
        sentence: sentence(summary, history.len()),
        rule: rule(summary),
        at: summary.at,
        replay: summary.replay.clone(),
        ..Finding::default()
    };
    let Some(message) = summary.message.as_ref().filter(|_| summary.verdict != "undecided") else { return finding };
    let at_stake = summary.details.as_ref().and_then(|details| story::at_stake(details, events));
    finding.causes = causes(events);
    (finding.conflict, finding.prefix) = match core {
        Some(core) => conflict(summary, core, history),
        None => (operations_named(summary, history), None),
    };
    if let Some(core) = core.filter(|_| !finding.conflict.is_empty()) {
        finding.orders.clone_from(&core.orders);
        // Answers to clients are judged at the end of the run, long after the violation.
        if is_about(summary, core) {
            finding.sentence = format!("{message}.");
            (finding.causes, finding.times) = events_during(events, history, &finding.conflict).into_iter().unzip();
        }
    }
    finding.notes.extend(at_stake.map(|sentence| (sentence, None)));
    match story {
        Some(story) => tell(&mut finding, story),
        None => finding.notes.extend(leaders_named(summary, events)),
    }
    let faults = faults_before(&finding, events);
    finding.notes.extend(faults);
    if finding.prefix.is_none() && !finding.causes.is_empty() {
        finding.prefix = Some(before_violation(events, history));
    }
    finding
}

/// The same for any operations of a run.
pub(crate) fn shown(history: &[history::Operation]) -> Vec<Operation> {
    history.iter().map(shown_one).collect()
}

/// The same for one operation.
pub(super) fn shown_one(operation: &history::Operation) -> Operation {
    Operation {
        client: words::place(Place::Client(operation.client.0)),
        what: labels::of_key(operation).unwrap_or_else(|| words::of_operation(operation)),
        invoked: operation.invoked,
        returned: operation.returned,
        ending: match operation.outcome {
            Outcome::Ok(_) => Ending::Done,
            Outcome::Failed => Ending::Failed,
            Outcome::Open => Ending::Open,
        },
        places: Operation::CONCURRENT,
    }
}

/// Shows a story in the place of the events that led to the violation.
fn tell(finding: &mut Finding, Story { moments, remedy, .. }: Story) {
    finding.remedy = remedy;
    finding.times.clear();
    (finding.causes, finding.words) = moments.into_iter().map(|Moment { row, what, .. }| (row, what)).unzip();
}

fn sentence(summary: &Summary, operations: usize) -> String {
    match (summary.message.as_deref().map(stack::headline), summary.at) {
        (Some(message), _) if summary.verdict == "undecided" => format!("It is not decided: {message}."),
        (Some(message), Some(at)) => format!("At {at}: {message}."),
        (Some(message), None) => format!("{message}."),
        (None, _) if summary.verdict == "passed" => format!("No violation in {}.", counted(operations, "operation")),
        (None, _) => "The run ended without a verdict.".to_owned(),
    }
}

fn rule(summary: &Summary) -> Option<(String, String)> {
    let property = summary.property.as_ref()?;
    Some((property.clone(), kinds::rule(property, summary.details.as_ref())?.to_owned()))
}

/// The rows of the last events that led to the violation, the violation included: the chain of causes first, and where that
/// is shorter, the latest of what else mattered on the places it touches. (On any place, where it touches none but the world.)
fn causes(events: &[Event]) -> Vec<usize> {
    let is_violation = |event: &Event| matches!(event.kind, EventKind::Violated(_));
    let Some(last) = events.iter().rposition(is_violation) else { return Vec::new() };
    let mut chosen: BTreeSet<usize> = timeline::chain(events, last).take(CAUSES_SHOWN - 1).chain([last]).collect();
    let places: BTreeSet<Place> = chosen.iter().map(|&row| events[row].place).collect();
    let is_of_world = places.iter().all(|place| *place == Place::World);
    for (row, event) in events[..last].iter().enumerate().rev() {
        if chosen.len() >= CAUSES_SHOWN {
            break;
        }
        if matters(&event.kind) && (is_of_world || is_on(event, &places)) {
            chosen.insert(row);
        }
    }
    chosen.into_iter().collect()
}

/// The last events that mattered during these operations, by row. Equal events in a row are one, with their number, so
/// that a repeated fault does not hide the others.
fn events_during(
    events: &[Event],
    history: &[history::Operation],
    conflict: &[(usize, String)],
) -> Vec<(usize, usize)> {
    let operations = || conflict.iter().map(|(index, _)| &history[*index]);
    let from = operations().map(|operation| operation.invoked).min();
    let to = operations().filter_map(|operation| operation.returned).max();
    let is_then = |event: &Event| Some(event.at) >= from && Some(event.at) <= to;
    let rows = events.iter().enumerate().filter(|(_, event)| is_then(event) && matters(&event.kind));
    let mut told: Vec<(usize, usize)> = Vec::new();
    for (row, event) in rows {
        match told.last_mut() {
            Some((first, times)) if events[*first].place == event.place && events[*first].kind == event.kind => {
                *times += 1
            }
            _ => told.push((row, 1)),
        }
    }
    told.split_off(told.len().saturating_sub(CAUSES_SHOWN))
}

/// Whether an event changes a node's visible state; false for events that happen thousands of times.
fn matters(kind: &EventKind) -> bool {
    match kind {
        EventKind::Note(note) => !matches!(note, Note::HighWatermark { .. } | Note::StaleAnswer),
        EventKind::Started { .. } | EventKind::Down { .. } | EventKind::Fault(_) => true,
        EventKind::State(state) => state.is_notable(),
        _ => false,
    }
}

/// Whether something happened on one of these places, or was done to it: `n2 loses power`.
fn is_on(event: &Event, places: &BTreeSet<Place>) -> bool {
    match &event.kind {
        EventKind::Fault(fault) => fault.places().iter().any(|place| places.contains(place)),
        _ => places.contains(&event.place),
    }
}

/// Whether the violation is the conflict that the core shows.
pub(super) fn is_about(summary: &Summary, core: &Core) -> bool {
    match (&summary.details, &core.details) {
        (Some(details), Some(conflict)) => details.is_same_conflict(conflict),
        _ => stored::tells_of(summary.message.as_deref().unwrap_or_default(), &core.message),
    }
}

/// The leader of each epoch that the violation names.
fn leaders_named(summary: &Summary, events: &[Event]) -> Vec<(String, Option<usize>)> {
    let epochs = match &summary.details {
        Some(details) => details.facts.numbers("epoch"),
        None => stored::epochs(summary.message.as_deref().unwrap_or_default()),
    };
    let mut notes = Vec::new();
    for epoch in epochs {
        for (row, event) in events.iter().enumerate() {
            let EventKind::Note(Note::Became { role: RoleKind::Leader, epoch: of, .. }) = &event.kind else { continue };
            if u64::from(of.0) == epoch {
                let place = words::place(event.place);
                notes.push((format!("{place} became leader of epoch {epoch} at {}", event.at), Some(row)));
            }
        }
    }
    let shown = notes.len().min(NOTES_MAX);
    let left = notes.split_off(shown).len();
    notes.extend((left > 0).then(|| (format!("and {left} more times"), None)));
    notes
}

/// The last fault before the first event of the chain, and how many there were. A story has few events of a long time, so
/// the last fault before its end counts, unless the story names faults itself. Jitter is left out, because it hits hundreds of messages.
fn faults_before(finding: &Finding, events: &[Event]) -> Option<(String, Option<usize>)> {
    let (end, what_follows) = match finding.words.is_empty() {
        true => (*finding.causes.first()?, "these events"),
        false => (*finding.causes.last()?, "the violation"),
    };
    if !finding.words.is_empty() && finding.causes.iter().any(|&row| matches!(events[row].kind, EventKind::Fault(_))) {
        return None;
    }
    let kind = |event: &Event| if let EventKind::Fault(fault) = &event.kind { fault.kind } else { None };
    let is_fault = |event: &Event| kind(event).is_some_and(|kind| kind != Fault::Jitter);
    let row = events[..end].iter().rposition(is_fault)?;
    let count = events[..end].iter().filter(|event| is_fault(event)).count();
    let (what, at) = (words::what(&events[row]), events[row].at);
    let which = if count == 1 { "a fault".to_owned() } else { format!("the last of {count} faults") };
    let has_jitter = events[..end].iter().any(|event| kind(event) == Some(Fault::Jitter));
    let besides = if has_jitter { ", not counting jitter" } else { "" };
    Some((format!("{which} before {what_follows}{besides}: {what}, at {at}"), Some(row)))
}

/// The operations that conflict, and the number of answers before the last of them.
fn conflict(summary: &Summary, core: &Core, history: &[history::Operation]) -> (Vec<(usize, String)>, Option<Prefix>) {
    // The page shows only the length of a long read. The core has the part that conflicts.
    let why = |of: &history::Operation, told: &str| match of.ask {
        Invocation::Read { .. } => told.to_owned(),
        _ => String::new(),
    };
    let found = |(index, told): &(usize, String)| Some((*index, why(history.get(*index)?, told)));
    let mut conflict: Vec<(usize, String)> = core.operations.iter().filter_map(found).collect();
    let Some((_, why)) = conflict.last_mut() else { return (operations_named(summary, history), None) };
    if !is_about(summary, core) {
        *why = core.message.clone();
    }
    let last = conflict.iter().filter_map(|&(index, _)| history[index].returned).max();
    let before = history.iter().filter(|operation| operation.returned.is_some() && operation.returned < last);
    let sentence = format!("{} answers were given before the last of these.", before.count());
    (conflict, Some(Prefix { sentence, order: Vec::new() }))
}

/// The operations that the violation is about, and the appends of its values.
fn operations_named(summary: &Summary, history: &[history::Operation]) -> Vec<(usize, String)> {
    let (spoken, operations) = match &summary.details {
        Some(details) => (details.facts.texts("value"), details.facts.numbers("operation")),
        None => (stored::values(summary.message.as_deref().unwrap_or_default()), Vec::new()),
    };
    let operations = operations.into_iter().filter_map(|index| usize::try_from(index).ok());
    let mut appends: BTreeMap<usize, String> =
        operations.filter(|&index| index < history.len()).map(|index| (index, String::new())).into_map();
    for (index, operation) in history.iter().enumerate() {
        let Invocation::Append { values } = &operation.ask else { continue };
        let found = values.iter().map(|value| value::name(*value)).find(|name| spoken.contains(&name.as_str()));
        appends.extend(found.map(|name| (index, format!("appends {name}"))));
    }
    appends.into_iter().collect()
}

fn before_violation(events: &[Event], history: &[history::Operation]) -> Prefix {
    let told = history.iter().filter(|operation| operation.returned.is_some()).count();
    let allowed = events.len() - 1;
    let answers = if told == 1 { "answer" } else { "answers" };
    Prefix {
        sentence: format!("The {allowed} events and {told} {answers} before it violate nothing."),
        order: Vec::new(),
    }
}

/// How many events of the chain that led to a violation come first on the page.
const CAUSES_SHOWN: usize = 10;

/// How many sentences about leaders.
const NOTES_MAX: usize = 6;

#[cfg(test)]
mod tests {
    use super::*;
    use crate::check::{Details, Fact, Facts};
    use crate::history::{ClientId, Completion, Invocation, Outcome};
    use crate::ids::{Epoch, ReplicaId};
    use crate::time::Instant;
    use crate::trace::EventId;
    use crate::trace::event::{Act, Violation};

    fn append(values: &[u64], invoked: u64, returned: u64, offset: u64) -> history::Operation {
        history::Operation {
            client: ClientId(0),
            ask: Invocation::Append { values: values.to_vec() },
            invoked: Instant(invoked),
            returned: Some(Instant(returned)),
            outcome: Outcome::Ok(Completion::Appended { offset }),
        }
    }

    fn violated(message: &str) -> Summary {
        Summary {
            verdict: "violated".into(),
            property: Some("acked_writes_survive".into()),
            message: Some(message.into()),
            at: Some(Instant(9)),
            ..Summary::default()
        }
    }

    #[test]
    fn operations_that_conflict_are_those_of_the_core() {
        let history = [append(&[1], 0, 1, 5), append(&[2], 2, 3, 6), append(&[3], 4, 5, 2)];
        let core = Core {
            message: "lost".into(),
            details: None,
            operations: vec![(1, "".into()), (2, "".into())],
            orders: vec!["at first".into()],
        };
        let finding = of_run(&violated("anything"), Some(&core), &[], &history);
        assert_eq!(finding.conflict, [(1, String::new()), (2, "lost".to_owned())]);
        assert_eq!(finding.orders, ["at first"]);
        assert!(finding.prefix.expect("a prefix").sentence.starts_with("2 answers"));
        assert_eq!(finding.rule.expect("a rule").0, "acked_writes_survive");
    }

    /// A producer has several operations under way, asked and answered at the same times.
    #[test]
    fn operations_at_equal_times_are_told_apart() {
        let read = history::Operation {
            ask: Invocation::Read { from: 1 },
            outcome: Outcome::Ok(Completion::Read { values: vec![(1, 2)], next: 2 }),
            ..append(&[], 1, 4, 0)
        };
        let history = [append(&[1], 1, 4, 2), append(&[2], 1, 4, 1), read];
        let core = |indexes: &[usize]| {
            let operations = indexes.iter().map(|&index| (index, format!("told {index}"))).collect();
            Core { message: "anything".into(), details: None, operations, orders: Vec::new() }
        };
        let shown = |indexes| of_run(&violated("anything"), Some(&core(indexes)), &[], &history).conflict;
        assert_eq!(shown(&[0, 1]), [(0, String::new()), (1, String::new())]);
        assert_eq!(shown(&[1, 2]), [(1, String::new()), (2, "told 2".to_owned())]);
        assert_eq!(shown(&[3, 1]), [(1, String::new())], "the core may be of another run");
    }

    #[test]
    fn what_clients_were_told_is_shown_with_what_happened_meanwhile() {
        let history = [append(&[1], 0, 1, 5), append(&[2], 2, 4, 4)];
        let details = |operation| Some(Details::of_conflict("lost_write", None, vec![operation]));
        let (message, operations) = ("a write is lost".to_owned(), vec![(1, "".into())]);
        let core = Core { message, details: details(1), operations, orders: Vec::new() };
        let event = |id, kind| Event { id: EventId(id), cause: None, at: Instant(id), place: Place::World, kind };
        let fault = || EventKind::Fault(Act::remark_on(1, "is back"));
        let violation = EventKind::Violated(Violation::new("log_linearizable", "lost".into()));
        let events = [event(1, fault()), event(3, fault()), event(4, fault()), event(9, violation)];
        let finding = of_run(&Summary { details: details(1), ..violated("lost") }, Some(&core), &events, &history);
        assert_eq!((finding.causes, finding.sentence.as_str()), (vec![1], "lost."));
        assert_eq!(finding.times, [2], "what happens again and again is one line");
        let finding = of_run(&Summary { details: details(0), ..violated("another") }, Some(&core), &events, &history);
        assert_eq!((finding.causes, finding.sentence.as_str()), (vec![0, 1, 2, 3], "At 0.000000009s: another."));
    }

    #[test]
    fn values_and_operations_of_a_violation_are_shown() {
        let history = [append(&[1], 0, 1, 5), append(&[2, 3], 2, 3, 6)];
        let facts = Facts::default().with("value", Some(Fact::Text("c0-3".into())));
        let facts = facts.with("operation", Some(Fact::Number(0))).with("operations", Some(Fact::Number(9)));
        let details = Some(Details { kind: "acknowledged_value_moved".into(), facts });
        let finding = of_run(&Summary { details, ..violated("it moved") }, None, &[], &history);
        assert_eq!(finding.conflict, [(0, String::new()), (1, "appends c0-3".to_owned())]);
        // Of a result without facts, the message says it.
        let finding = of_run(&violated("value c0-3 was acknowledged at offset 7 and is at 9"), None, &[], &history);
        assert_eq!(finding.conflict, [(1, "appends c0-3".to_owned())]);
    }

    #[test]
    fn the_chain_and_the_leaders_of_named_epochs_are_shown() {
        let leads = |epoch| {
            EventKind::Note(Note::Became { role: RoleKind::Leader, epoch: Epoch(epoch), leader: Some(ReplicaId(2)) })
        };
        let kinds = [
            (None, leads(3)),
            (None, leads(4)),
            (None, EventKind::Tick),
            (Some(EventId(2)), EventKind::Violated(Violation::new("leaders_are_elected", String::new()))),
        ];
        let event =
            |(id, (cause, kind))| Event { id: EventId(id), cause, at: Instant(id), place: Place::Node(2), kind };
        let events: Vec<Event> = (0..).zip(kinds).map(event).collect();
        let finding = of_run(&violated("node 2 leads epoch 4 again, after epoch 4"), None, &events, &[]);
        assert_eq!(finding.causes, [0, 1, 2, 3]);
        assert_eq!(finding.notes.len(), 1, "{:?}", finding.notes);
        assert_eq!(finding.notes[0].1, Some(1));
        assert!(finding.prefix.expect("a prefix").sentence.contains("The 3 events"));
    }

    /// A story may begin with an election long before the fault that matters.
    #[test]
    fn the_last_fault_may_lie_between_the_events_of_a_story() {
        let event = |id, kind| Event { id: EventId(id), cause: None, at: Instant(id), place: Place::World, kind };
        let fault = || EventKind::Fault(Act { kind: Some(Fault::Isolate), ..Act::remark_on(1, "is cut off") });
        let events = [event(0, fault()), event(1, EventKind::Tick), event(2, fault()), event(3, EventKind::Tick)];
        let told = |words: &[&str]| {
            let words = words.iter().copied().map(str::to_owned).collect();
            faults_before(&Finding { causes: vec![1, 3], words, ..Finding::default() }, &events).expect("a fault")
        };
        assert_eq!(told(&[]).1, Some(0));
        let (sentence, row) = told(&["leads epoch 1", "VIOLATED"]);
        assert!(sentence.starts_with("the last of 2 faults before the violation: "), "{sentence}");
        assert_eq!(row, Some(2));
    }

    #[test]
    fn an_undecided_run_says_why() {
        let message = Some("after 7 events it is not over".into());
        let summary = Summary { verdict: "undecided".into(), message, ..Summary::default() };
        let finding = of_run(&summary, None, &[], &[]);
        assert_eq!(finding.sentence, "It is not decided: after 7 events it is not over.");
        assert!(finding.causes.is_empty() && finding.prefix.is_none());
    }

    #[test]
    fn a_run_that_passed_has_no_chain() {
        let summary = Summary { verdict: "passed".into(), events: 7, ..Summary::default() };
        let finding = of_run(&summary, None, &[], &[]);
        assert_eq!(finding.sentence, "No violation in 0 operations.");
        assert!(finding.causes.is_empty() && finding.prefix.is_none());
    }
}
