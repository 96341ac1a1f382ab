//! A drained queue: each acknowledged element comes out once, in any order, and no other does.
//!
//! An element is lost if a drain has succeeded after its enqueue, and no operation has returned it. A dequeue or a drain of
//! unknown outcome may have taken elements unseen. If those can explain all missing elements, the history is undecided.

use crate::history::format::ParseError;
use crate::history::format::names::{Form, NOTHING};
use crate::history::objects::Names;
use crate::history::topics::Ending;
use crate::history::workload::judgement::{Finding, Judgement, Tally};
use crate::history::workload::recorded::Recorded;
use crate::sort::Sort;
use crate::text::plain::counted;

/// The indexes of the operations on one value, which may be enqueued several times.
#[derive(Clone, Default)]
struct Element {
    enqueues: Vec<usize>,
    /// The dequeues and drains that have returned it.
    takes: Vec<usize>,
}

pub(super) fn judge(history: &Recorded) -> Result<Judgement, ParseError> {
    history.expect_only(&["enqueue", "dequeue", "drain"], "enqueue, dequeue or drain in a drained queue")?;
    let (names, elements) = elements(history)?;
    let operation = |index: &usize| &history.operations[*index];
    let drain = history.named(&["drain"]).filter(|(_, drain)| drain.end().is_some()).last();
    let (mut lost, mut invented, mut duplicated) = <(Tally, Tally, Tally)>::default();
    let (mut missing, mut undrained) = (0, 0);
    for (name, element) in elements.iter().enumerate() {
        let value = names.text(name as u32);
        match surplus(history, element, value) {
            Some(finding) if finding.kind == DUPLICATED => duplicated.add(|| finding),
            Some(finding) => invented.add(|| finding),
            None => {}
        }
        let acknowledged = element.enqueues.iter().filter(|enqueue| operation(enqueue).end().is_some());
        let is_drained = |enqueue: &&usize| drain.is_some_and(|(_, drain)| operation(enqueue).precedes(drain));
        let drained = Vec::from_iter(acknowledged.clone().filter(is_drained));
        let unreturned = drained.len().saturating_sub(element.takes.len());
        undrained += acknowledged.count().saturating_sub(element.takes.len()) - unreturned;
        missing += unreturned;
        if let Some((enqueue, (index, drain))) = drained.last().zip(drain).filter(|_| unreturned > 0) {
            let (when, client) = (history.when(operation(enqueue)), operation(enqueue).process);
            let returned = match element.takes.len() {
                0 => "No dequeue returned it".to_owned(),
                count => format!("It went in {} times, and came out only {}", drained.len(), counted(count, "time")),
            };
            let message = format!(
                "lost element: {when}, client {client} enqueued {value}. {returned}, although client {} drained the queue {}",
                drain.process,
                history.when(drain)
            );
            lost.add(|| Finding::new("lost_element", message, vec![**enqueue, index]));
        }
    }
    let open = |name| history.named(name).filter(|(_, take)| take.outcome == Ending::Unknown).count();
    let may_be_taken = missing <= open(&["dequeue"]) || open(&["drain"]) > 0;
    let findings = [
        lost.finding("elements never came out").filter(|_| !may_be_taken),
        invented.finding("elements are invented"),
        duplicated.finding("elements are duplicated"),
    ];
    let undecided = match (missing, undrained) {
        (0, 0) => None,
        (0, _) => {
            Some(format!("no drain comes after {}, so a loss cannot be seen", counted(undrained, "unreturned element")))
        }
        _ => Some(format!(
            "{} never came out, but a take of unknown outcome may be the cause",
            counted(missing, "element")
        )),
    };
    let answers = history.named(&["dequeue", "drain"]).filter(|(_, take)| take.end().is_some()).count() as u64;
    let findings = findings.into_iter().flatten().collect();
    Ok(Judgement { answers, findings, undecided, ..Judgement::default() })
}

/// The values, and the operations on each by its name.
fn elements(history: &Recorded) -> Result<(Names, Vec<Element>), ParseError> {
    let (mut names, mut elements) = (Names::new(), Vec::<Element>::new());
    for (index, operation) in history.operations.iter().enumerate() {
        let f = history.f(operation);
        let values = match (f, operation.value()) {
            ("enqueue", _) => vec![operation.argument()],
            (_, value) if value == NOTHING || operation.end().is_none() => Vec::new(),
            ("dequeue", value) => vec![value],
            (_, all @ (Form::Row(..) | Form::Set(..))) => history.values.forms(all).to_vec(),
            _ => return Err(history.wrong_value(operation, "the list of the drained elements")),
        };
        for value in values {
            let name = names.name(&history.values.spelled(value));
            elements.resize(names.len(), Element::default());
            let element = &mut elements[name as usize];
            if f == "enqueue" { element.enqueues.push(index) } else { element.takes.push(index) }
        }
    }
    for element in &mut elements {
        element.takes.sort_stable_by_key(|&take| history.operations[take].end().map(|end| end.event));
    }
    Ok((names, elements))
}

/// The first time that a value has come out more often than it can have gone in.
fn surplus(history: &Recorded, element: &Element, value: &str) -> Option<Finding> {
    let operation = |index: usize| &history.operations[index];
    let possible =
        Vec::from_iter(element.enqueues.iter().copied().filter(|&it| operation(it).outcome != Ending::Failed));
    let has_source =
        |place: usize| possible.get(place).is_some_and(|&it| operation(it).may_affect(operation(element.takes[place])));
    let place = (0..element.takes.len()).find(|&place| !has_source(place))?;
    let (index, take) = (element.takes[place], operation(element.takes[place]));
    let seen = format!("{}, client {} took {value}", history.when(take), take.process);
    if place > 0 {
        let times = counted(place, "time");
        let message =
            format!("duplicated element: {seen}. By then it had been enqueued only {times}, and taken as often");
        let mut operations = [&possible[..place], &element.takes[..=place]].concat();
        operations.dedup();
        return Some(Finding::new(DUPLICATED, message, operations));
    }
    let (reason, enqueue) = match (possible.first(), element.enqueues.first()) {
        (Some(late), _) => ("Its enqueue began only after that", Some(*late)),
        (None, Some(failed)) => ("Its enqueue failed", Some(*failed)),
        (None, None) => ("No client enqueued it", None),
    };
    let operations = enqueue.into_iter().chain([index]).collect();
    Some(Finding::new("invented_element", format!("invented element: {seen}. {reason}"), operations))
}

const DUPLICATED: &str = "duplicated_element";
