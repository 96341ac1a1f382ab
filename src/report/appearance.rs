//! The facts by which the page draws an event, besides its kind and its words. So its scripts parse no text.

use crate::scenario::fault::Fault;
use crate::trace::event::{Api, DiskChange};
use crate::trace::{Event, EventKind, words};

/// The events of one kind that the page treats apart.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum Subkind {
    Other,
    PreVote,
    Vote,
    /// A message that asks for records or a snapshot, or carries them.
    Replication,
    /// A message that begins or ends an epoch.
    Epoch,
    LogShortened,
    /// A fault of one message, connection or sync. A run has hundreds of them.
    FrequentFault,
}

impl Subkind {
    /// The names on the page, in the order of declaration.
    pub(super) const NAMES: [&str; 7] =
        ["other", "preVote", "vote", "replication", "epoch", "logShortened", "frequentFault"];

    pub(super) fn of(kind: &EventKind) -> Subkind {
        match kind {
            EventKind::Sent { message, .. } | EventKind::Received { message, .. } | EventKind::Lost { message, .. } => {
                match message.api() {
                    Api::PreVote => Subkind::PreVote,
                    Api::Vote => Subkind::Vote,
                    Api::FetchRequest { .. } | Api::FetchResponse { .. } | Api::FetchSnapshot | Api::Append => {
                        Subkind::Replication
                    }
                    Api::BeginQuorumEpoch | Api::EndQuorumEpoch => Subkind::Epoch,
                    Api::Other => Subkind::Other,
                }
            }
            EventKind::Disk(operation) if operation.change() == DiskChange::LogShortened => Subkind::LogShortened,
            EventKind::Fault(fault) if fault.kind.is_some_and(|kind| FREQUENT.contains(&kind)) => {
                Subkind::FrequentFault
            }
            _ => Subkind::Other,
        }
    }
}

/// The words of an event in the diagram, where its mark shows the kind; `None` if they are those in the list.
pub(super) fn label(event: &Event) -> Option<String> {
    match &event.kind {
        EventKind::Note(_) | EventKind::Fault(_) => Some(words::what(event)),
        EventKind::Violated(violation) => Some(format!("VIOLATED {}", violation.property)),
        _ => None,
    }
}

/// The same where there is little room; `None` if the event has no shorter words.
pub(super) fn short_label(kind: &EventKind) -> Option<String> {
    match kind {
        EventKind::Sent { message, .. } => message.without_request(),
        EventKind::Fault(fault) => fault.brief(),
        _ => None,
    }
}

const FREQUENT: [Fault; 7] =
    [Fault::Jitter, Fault::Drop, Fault::Duplicate, Fault::Reorder, Fault::Reset, Fault::Stall, Fault::SlowSync];

#[cfg(test)]
mod tests {
    use std::time::Duration;

    use serde_json::{Value, json};

    use super::*;

    use crate::report::{Finding, Report, columns};
    use crate::time::Instant;
    use crate::trace::event::{Act, Deed, DiskOperation, Message, Violation};
    use crate::trace::{EventId, Place};

    #[test]
    fn the_page_gets_what_it_would_have_to_parse() {
        let (node, sent) = (Place::Node(1), |message| EventKind::Sent { to: Place::Node(0), message });
        let of_api = |api, words: &str| sent(Message::Described { api, is_opaque: false, words: words.into() });
        let fault = |kind, act| (Place::World, EventKind::Fault(Act { kind: Some(kind), ..act }));
        let (request, error) = ("Produce".to_owned(), Some("NotLeaderOrFollower".to_owned()));
        let rows = [
            ((node, of_api(Api::PreVote, "PreVote@4 7@3")), "preVote"),
            ((node, of_api(Api::Vote, "Vote@4 granted")), "vote"),
            ((node, of_api(Api::FetchRequest { from: None }, "Fetch@4 -@3")), "replication"),
            ((node, of_api(Api::EndQuorumEpoch, "EndQuorumEpoch@4")), "epoch"),
            ((node, sent(Message::Response { request, correlation: 48, error, content: None })), "other"),
            ((node, EventKind::Disk(DiskOperation::Truncate { file: "0.log".into(), length: 91 })), "logShortened"),
            (fault(Fault::Reset, Act::of(Deed::ConnectionReset { link: None })), "frequentFault"),
            (fault(Fault::Pause, Act::on(1, Deed::Paused { lasting: Some(Duration::from_secs(1)) })), "other"),
            ((node, EventKind::Violated(Violation::new("a_rule", "it is broken".into()))), "other"),
        ];
        let (kinds, subkinds): (Vec<_>, Vec<_>) = rows.into_iter().unzip();
        let event = |(id, (place, kind))| Event { id: EventId(id), cause: None, at: Instant(id), place, kind };
        let events = &Vec::from_iter((0..).zip(kinds).map(event));
        let (notes, remedy) = (vec![("a note".to_owned(), None)], Some("n1 waits".to_owned()));
        let finding = Finding { causes: vec![6, 7, 8], notes, remedy, ..Finding::default() };
        let report = Report { finding, events, ..Report::default() };
        let data: Value = serde_json::from_str(&columns::json(&report)).expect("JSON");
        for (row, name) in subkinds.into_iter().enumerate() {
            assert_eq!(data["subkinds"][data["subkind"][row].as_u64().expect("an index") as usize], name);
        }
        let labels = json!({ "6": "a connection is reset", "7": "n1 is paused for 1s", "8": "VIOLATED a_rule" });
        assert_eq!(data["labels"], labels);
        assert_eq!(data["shortLabels"], json!({ "4": "answer: NotLeaderOrFollower", "7": "n1 is paused" }));
        assert_eq!(data["places"][2], "n1");
        assert_eq!(data["finding"]["hits"], json!({ "1": [2, "is paused for 1s"] }));
        assert_eq!(data["finding"]["remedy"], "n1 waits");
        assert_eq!(data["finding"]["notes"], json!([["a note", null]]));
    }
}
