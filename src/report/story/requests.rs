//! The request that a violation is about: its client and its fields, and its wrong answer or the lack of one.
//!
//! A trace does not pair requests with responses, and has no connections. So a response belongs to the latest open request of its
//! client with its API and its correlation id. A request whose connection was closed stays open here; the fact `waited` tells it
//! from the one that the violation means.
//!
//! The simulator's own requests to another core are no messages. The trace has a remark for each.

use std::collections::{BTreeMap, BTreeSet};

use crate::check::{Details, Fact};
use crate::report::story::clients::state;
use crate::report::story::past::Past;
use crate::report::story::{Moment, Weight};
use crate::text::plain::rounded;
use crate::time::Instant;
use crate::trace::event::{Correlation, Deed, Message};
use crate::trace::{EventKind, Place, words};

/// A request to a node, by the indexes of its events.
struct Exchange<'e> {
    client: Place,
    node: u32,
    request: &'e Message,
    asked: usize,
    arrived: Option<usize>,
    /// The response, with the event by which it leaves the node.
    answered: Option<(usize, &'e Message)>,
}

/// The moments of the request; empty for a kind of violation that is about none.
pub(super) fn of(past: &Past<'_>, details: &Details) -> Vec<Moment> {
    let moments: fn(&Past<'_>, &Details, &[Exchange<'_>]) -> Vec<Moment> = match details.kind.as_str() {
        kind if OF_RESPONSES.contains(&kind) => answered_wrongly,
        "answer_wrong" | "answer_late" | "answer_missing" => examined,
        "response_late" | "request_forgotten" => overdue,
        "call_unanswered" | "read_unanswered" => call,
        "operations_unfinished" => unfinished,
        "not_served" => unserved,
        "calm_request_unanswered" | "calm_request_refused" | "aimed_read_stale" => return own_requests(past),
        _ => return Vec::new(),
    };
    let mut all = exchanges(past);
    // A node can forget the request of a replica, too. The other kinds are about clients.
    all.retain(|exchange| details.kind == "request_forgotten" || !matches!(exchange.client, Place::Node(_)));
    moments(past, details, &all)
}

/// The response whose arrival has led to the violation, or else the responses of the accused node's last step.
fn answered_wrongly(past: &Past<'_>, details: &Details, all: &[Exchange<'_>]) -> Vec<Moment> {
    if let Some(moments) = last_arrival(past, details, all) {
        return moments;
    }
    let violation = &past.trace[past.last()];
    let input = past.cause(past.last()).unwrap_or(0);
    let is_of_step = |exchange: &&Exchange<'_>| {
        exchange.answered.is_some_and(|(row, _)| row > input && past.trace[row].at == violation.at)
            && [Place::Node(exchange.node), Place::World].contains(&violation.place)
    };
    let judged = named(details, all.iter().filter(is_of_step));
    // Of several responses, the trace does not say which one was judged.
    let correction = if judged.len() == 1 { correction(details) } else { String::new() };
    judged.into_iter().take(REQUESTS_MAX).flat_map(|exchange| exchange.moments(past, &correction)).collect()
}

/// The examiner's question. Without an answer, it is the last open request of a client that has no operations.
fn examined(past: &Past<'_>, details: &Details, all: &[Exchange<'_>]) -> Vec<Moment> {
    let answered = last_arrival(past, details, all).filter(|_| details.kind != "answer_missing");
    answered.unwrap_or_else(|| {
        let operations = past.trace.iter().filter(|event| matches!(event.kind, EventKind::Operation { .. }));
        let workload = BTreeSet::from_iter(operations.map(|event| event.place));
        let is_asked = |node: u32| details.facts.get("asked_node").is_none_or(|it| *it == Fact::Number(node.into()));
        let open = all.iter().filter(|it| it.answered.is_none() && !workload.contains(&it.client) && is_asked(it.node));
        named(details, open).last().map_or(Vec::new(), |exchange| exchange.moments(past, &correction(details)))
    })
}

/// The request and the response, if the violation follows the arrival of that response. Also the notes of the node in between.
fn last_arrival(past: &Past<'_>, details: &Details, all: &[Exchange<'_>]) -> Option<Vec<Moment>> {
    let arrival = past.causes(past.last()).find(|&row| past.arrival(row).is_some())?;
    let sent = past.cause(arrival)?;
    let (exchange, (_, response)) =
        all.iter().find_map(|it| Some((it, it.answered.filter(|(row, _)| *row == sent)?)))?;
    let meanwhile =
        past.notes().filter(|(row, node, _)| (exchange.asked..=sent).contains(row) && *node == exchange.node);
    let mut told = Vec::from_iter(meanwhile.map(|(row, _, note)| Moment::new(Weight::Helpful, row, words::note(note))));
    let took = rounded(past.trace[arrival].at.since(past.trace[exchange.asked].at));
    let (by, fields) = (state(past, exchange.node, sent), response.fields_in_words());
    told.push(exchange.asking(past));
    told.push(Moment::essential(
        arrival,
        format!("is answered by {by}, after {took:?}{fields}{}", correction(details)),
    ));
    Some(told)
}

/// The unanswered request whose arrival at the accused node is nearest to the time that the violation names. That time may be by the
/// clock of the node. An earlier result names none, and gets the last request.
fn overdue(past: &Past<'_>, details: &Details, all: &[Exchange<'_>]) -> Vec<Moment> {
    let (violation, since) = (&past.trace[past.last()], waits_since(past, details));
    // A late response may still leave in the step of the violation.
    let is_open = |it: &&Exchange<'_>| it.answered.is_none_or(|(row, _)| past.trace[row].at == violation.at);
    let open = all.iter().filter(|it| Place::Node(it.node) == violation.place).filter(is_open);
    let distance = |it: &&Exchange<'_>| it.arrived.map_or(u64::MAX, |row| past.trace[row].at.0.abs_diff(since.0));
    named(details, open).into_iter().min_by_key(distance).map_or(Vec::new(), |exchange| exchange.moments(past, ""))
}

/// The request that another core got at the time that the violation names: that of a client, or the simulator's own.
fn call(past: &Past<'_>, details: &Details, all: &[Exchange<'_>]) -> Vec<Moment> {
    let (accused, since) = (past.trace[past.last()].place, waits_since(past, details));
    let is_earlier = |row: usize| past.trace[row].at <= since;
    let waits = |it: &&Exchange<'_>| {
        Place::Node(it.node) == accused
            && it.arrived.is_some_and(is_earlier)
            && it.answered.is_none_or(|(row, _)| !is_earlier(row))
    };
    let of_client = all.iter().filter(waits).max_by_key(|exchange| exchange.arrived);
    let own = remarks(past).find(|&row| is_earlier(row));
    match of_client.filter(|exchange| exchange.arrived > own) {
        Some(exchange) => exchange.moments(past, ""),
        None => own.into_iter().map(|row| Moment::essential(row, words::what(&past.trace[row]))).collect(),
    }
}

/// The last operations that have not ended, each with the last request of its client.
fn unfinished(past: &Past<'_>, _: &Details, all: &[Exchange<'_>]) -> Vec<Moment> {
    let mut open = BTreeMap::new();
    for (row, event) in past.trace.iter().enumerate() {
        match &event.kind {
            EventKind::Operation { index, operation } if operation.returned.is_none() => {
                open.insert(index, (row, operation))
            }
            EventKind::Operation { index, .. } => open.remove(index),
            _ => None,
        };
    }
    let mut told = Vec::new();
    for &(row, operation) in open.values().rev().take(REQUESTS_MAX) {
        told.push(Moment::essential(row, format!("requests {}, which never ends", words::of_operation(operation))));
        let last = all.iter().rfind(|exchange| exchange.client == past.trace[row].place);
        told.extend(last.into_iter().flat_map(|exchange| exchange.moments(past, "")));
    }
    told
}

/// The last call to a whole server.
fn unserved(past: &Past<'_>, _: &Details, all: &[Exchange<'_>]) -> Vec<Moment> {
    let last = all.iter().rfind(|exchange| exchange.request.correlation().is_none() && !exchange.request.is_opaque());
    last.map_or(Vec::new(), |exchange| exchange.moments(past, ""))
}

/// The last requests that the simulator itself has given to the accused node.
fn own_requests(past: &Past<'_>) -> Vec<Moment> {
    let mut rows = remarks(past).peekable();
    let last = rows.peek().map(|&row| past.trace[row].at);
    let rows = rows.take_while(|&row| Some(past.trace[row].at) == last).take(REQUESTS_MAX);
    rows.map(|row| Moment::essential(row, words::what(&past.trace[row]))).collect()
}

/// The remarks of the simulator about the accused node, the last one first.
fn remarks(past: &Past<'_>) -> impl Iterator<Item = usize> {
    let accused = past.trace[past.last()].place;
    (0..past.last()).rev().filter(move |&row| match &past.trace[row].kind {
        EventKind::Fault(act) => {
            act.kind.is_none() && matches!(act.deed, Deed::Remark(_)) && act.places().contains(&accused)
        }
        _ => false,
    })
}

/// The requests of the API that the violation names. A question in words may name none, and then all of them count.
fn named<'a, 'e>(details: &Details, requests: impl Iterator<Item = &'a Exchange<'e>>) -> Vec<&'a Exchange<'e>> {
    let is_named = |exchange: &&Exchange<'_>| {
        let Some(name) = exchange.request.requested_api() else { return false };
        text(details, "request") == Some(&name)
            || text(details, "question").is_some_and(|question| question.to_lowercase().contains(&name.to_lowercase()))
    };
    let (named, others): (Vec<_>, Vec<_>) = requests.partition(is_named);
    if named.is_empty() && text(details, "request").is_none() { others } else { named }
}

/// The expected answer, as the end of a sentence. Empty if the facts have none.
fn correction(details: &Details) -> String {
    let expected = text(details, "expected").map(|expected| format!("; expected {expected}"));
    match details.kind.as_str() {
        "response_wrong" => text(details, "rule").map(|rule| format!("; a correct node {rule}")),
        "spot_check_failed" => text(details, "answer").map(|answer| format!("; {answer}")),
        _ => expected,
    }
    .unwrap_or_default()
}

/// The time at which the request of the violation arrived.
fn waits_since(past: &Past<'_>, details: &Details) -> Instant {
    let waited = details.facts.duration("waited").unwrap_or_default();
    Instant(past.trace[past.last()].at.0.saturating_sub(waited.as_nanos() as u64))
}

fn text<'d>(details: &'d Details, name: &str) -> Option<&'d str> {
    details.facts.get(name)?.text()
}

/// The requests of clients, of replicas and of the simulator to nodes, in their order.
fn exchanges<'e>(past: &Past<'e>) -> Vec<Exchange<'e>> {
    let mut all: Vec<Exchange<'e>> = Vec::new();
    let mut open: BTreeMap<(Place, u32), Vec<usize>> = BTreeMap::new();
    for (row, event) in past.trace.iter().enumerate() {
        match (event.place, &event.kind) {
            (Place::Node(node), EventKind::Sent { to, message }) if message.requested_api().is_none() => {
                let Some(open) = open.get_mut(&(*to, node)) else { continue };
                let Some(index) = open.iter().rposition(|&index| is_answer(message, all[index].request)) else {
                    continue;
                };
                all[open.remove(index)].answered = Some((row, message));
            }
            (client, EventKind::Sent { to: Place::Node(node), message }) if !is_part_of_stream(message) => {
                open.entry((client, *node)).or_default().push(all.len());
                all.push(Exchange { client, node: *node, request: message, asked: row, arrived: None, answered: None });
            }
            (Place::Node(_), EventKind::Received { .. }) => {
                let found = past.cause(row).and_then(|sent| all.binary_search_by_key(&sent, |it| it.asked).ok());
                if let Some(index) = found {
                    all[index].arrived.get_or_insert(row);
                }
            }
            _ => {}
        }
    }
    all
}

/// A response that the monitor has decoded as one between replicas, or as the end of a change of voters, has no correlation id.
fn is_answer(response: &Message, request: &Message) -> bool {
    let has_id = match (request.correlation(), response.correlation()) {
        (Some(Correlation::Request(id)), Some(correlation)) => correlation == Correlation::Response(id),
        _ => !is_part_of_stream(response),
    };
    has_id
        && request
            .requested_api()
            .zip(response.answered_api())
            .is_none_or(|(requested, answered)| requested == answered)
}

fn is_part_of_stream(message: &Message) -> bool {
    matches!(message, Message::Unread { .. } | Message::Window { .. } | Message::EndOfStream)
}

impl Exchange<'_> {
    fn asking(&self, past: &Past<'_>) -> Moment {
        Moment::essential(self.asked, words::with_fields(&past.trace[self.asked]))
    }

    /// The request at its client, and its answer at the node, or its arrival if it has none.
    fn moments(&self, past: &Past<'_>, correction: &str) -> Vec<Moment> {
        let (client, request) = (words::place(self.client), self.request);
        let at_node = match (self.answered, self.arrived) {
            (Some((row, response)), _) => {
                let (took, fields) = (past.trace[row].at.since(past.trace[self.asked].at), response.fields_in_words());
                Some((row, format!("sends {client}, after {:?}: {response}{fields}{correction}", rounded(took))))
            }
            (None, row) => {
                row.map(|row| (row, format!("gets from {client}: {request}, and does not answer{correction}")))
            }
        };
        [self.asking(past)].into_iter().chain(at_node.map(|(row, what)| Moment::essential(row, what))).collect()
    }
}

/// The kinds that are found when a response leaves its node, or reaches its client.
const OF_RESPONSES: &[&str] = &[
    "answer_unreadable",
    "append_answered_wrongly",
    "change_not_committed",
    "change_refused_wrongly",
    "consumer_given_another_value",
    "consumer_given_other_records",
    "consumer_given_uncommitted",
    "consumer_misses_record",
    "consumer_skips_records",
    "consumer_told_uncommitted",
    "mistake_not_refused",
    "named_start_too_high",
    "producer_id_repeated",
    "quorum_described_wrongly",
    "read_not_confirmed",
    "refused_unfairly",
    "replica_described_wrongly",
    "response_wrong",
    "spot_check_failed",
];

const REQUESTS_MAX: usize = 3;
