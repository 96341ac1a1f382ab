//! The lasting faults that were in force at the nodes of a story, at the times of its moments, and the faults that stopped them.

use std::cmp::Reverse;

use crate::report::story::past::Past;
use crate::report::story::{Moment, Weight};
use crate::scenario::fault::{Fault, Severity};
use crate::sort::Sort;
use crate::time::Instant;
use crate::trace::event::State;
use crate::trace::states::Course;
use crate::trace::{EventKind, Place, words};

/// A moment for each of the few faults that are nearest to the end of the story. `told` is in the order of time.
pub(super) fn in_force(past: &Past<'_>, told: &[Moment]) -> Vec<Moment> {
    let mut found: Vec<Moment> = Vec::new();
    for moment in told.iter().rev().filter(|moment| moment.weight == Weight::Essential) {
        let mut courses = courses_at(past, moment.row);
        // One partition has a course at each node. The node that misses the most others says it best.
        courses.sort_stable_by_key(|it| Reverse((it.event, it.cut_from.map(|nodes| nodes.nodes().count()))));
        for course in courses {
            let Ok(row) = past.trace.binary_search_by_key(&course.event, |event| event.id) else { continue };
            if found.len() < FAULTS_MAX && found.iter().chain(told).all(|moment| moment.row != row) {
                found.push(Moment::new(Weight::Helpful, row, in_words(past, row, course)));
            }
        }
    }
    let stops = told.iter().rev().filter_map(|moment| stop_before(past, moment.row));
    let untold = stops.filter(|row| told.iter().all(|moment| moment.row != *row)).take(FAULTS_MAX);
    found.extend(untold.map(|row| Moment::new(Weight::Helpful, row, words::what(&past.trace[row]))));
    found
}

/// The fault that ended the last process of a node, if this event is the node's start.
fn stop_before(past: &Past<'_>, start: usize) -> Option<usize> {
    let (EventKind::Started { .. }, place @ Place::Node(node)) = (&past.trace[start].kind, past.trace[start].place)
    else {
        return None;
    };
    let is_start =
        |row: &usize| past.trace[*row].place == place && matches!(past.trace[*row].kind, EventKind::Started { .. });
    let ends_process = |kind: Fault| kind.severity() >= Severity::Kills;
    let is_stop = |row: &usize| matches!(&past.trace[*row].kind, EventKind::Fault(it) if it.node == Some(node) && it.kind.is_some_and(ends_process));
    (0..start).rev().take_while(|row| !is_start(row)).filter(is_stop).last()
}

/// The faults at the node of an event. A client's event counts at the node that has answered, and the violation of no single node at all.
fn courses_at<'p>(past: &'p Past<'_>, row: usize) -> Vec<&'p Course> {
    let is_at_node = |row: &usize| matches!(past.trace[*row].place, Place::Node(_));
    let event = match past.trace[row].place {
        Place::Node(_) => Some(row),
        Place::World => Some(row).filter(|&row| row == past.last()),
        _ => past.causes(row).take(CAUSES_MAX).find(is_at_node),
    };
    // A send to a topic can go to any node.
    let of_topic = matches!(past.trace[row].kind, EventKind::State(State::TopicEvent { .. })).then_some(row);
    let Some(row) = event.or(of_topic) else { return Vec::new() };
    let event = &past.trace[row];
    let is_here = |course: &&Course| !is_at_node(&row) || event.place == Place::Node(course.node);
    // The fault that ends a process is still in force when its end is seen.
    let lasts = |course: &&Course| course.began_at <= event.at && course.ended_at.is_none_or(|end| event.at <= end);
    past.states.courses.iter().filter(is_here).filter(lasts).filter(|course| course.event < event.id).collect()
}

fn in_words(past: &Past<'_>, row: usize, course: &Course) -> String {
    let Some(nodes) = course.cut_from else { return words::what(&past.trace[row]) };
    let until = course.ended_at.map_or(String::new(), |end: Instant| format!(", until {}", end.rounded()));
    format!("n{} is cut off from {nodes}{until}", course.node)
}

const FAULTS_MAX: usize = 3;

/// An answer is a few events away from its node: the arrival of a message, and its sending.
const CAUSES_MAX: usize = 3;
