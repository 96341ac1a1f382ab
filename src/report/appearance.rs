//! The facts by which the page draws an event, besides its kind and its words. So its scripts parse no text.

use crate::scenario::fault::Fault;
use crate::trace::typed::{Api, DiskChange, Kind, TypedEvent};
use crate::trace::words;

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

    pub(super) fn of(kind: &Kind<'_>) -> Subkind {
        match kind {
            Kind::Sent { message, .. } | Kind::Received { message, .. } | Kind::Lost { message, .. } => {
                match message.api {
                    Api::PreVote => Subkind::PreVote,
                    Api::Vote => Subkind::Vote,
                    Api::FetchRequest { .. } | Api::FetchResponse { .. } | Api::FetchSnapshot | Api::Append => {
                        Subkind::Replication
                    }
                    Api::BeginQuorumEpoch | Api::EndQuorumEpoch => Subkind::Epoch,
                    Api::Other => Subkind::Other,
                }
            }
            Kind::Disk { change: DiskChange::LogShortened, .. } => Subkind::LogShortened,
            Kind::Fault(fault) if fault.kind.is_some_and(|kind| FREQUENT.contains(&kind)) => Subkind::FrequentFault,
            _ => Subkind::Other,
        }
    }
}

/// The words of an event in the diagram, where its mark shows the kind; `None` if they are those in the list.
pub(super) fn label(event: &TypedEvent<'_>) -> Option<String> {
    match &event.kind {
        Kind::Note(_) | Kind::Fault(_) => Some(words::what(event)),
        Kind::Violated(violation) => Some(format!("VIOLATED {}", violation.property)),
        _ => None,
    }
}

/// The same where there is little room; `None` if the event has no shorter words.
pub(super) fn short_label(kind: &Kind<'_>) -> Option<String> {
    match kind {
        Kind::Sent { message, .. } => message.without_request(),
        Kind::Fault(fault) => Some(fault.brief()).filter(|brief| *brief != fault.text).map(|brief| brief.to_string()),
        _ => None,
    }
}

const FREQUENT: [Fault; 7] =
    [Fault::Jitter, Fault::Drop, Fault::Duplicate, Fault::Reorder, Fault::Reset, Fault::Stall, Fault::SlowSync];

#[cfg(test)]
mod tests {
    use serde_json::{Value, json};

    use super::*;

    use crate::report::{Finding, Report, columns};
    use crate::time::Instant;
    use crate::trace::{Event, EventId, EventKind, Place};

    #[test]
    fn the_page_gets_what_it_would_have_to_parse() {
        let (node, sent) = (Place::Node(1), |what: &str| EventKind::Sent { to: Place::Node(0), what: what.into() });
        let fault = |kind, what: &str| (Place::World, EventKind::Fault { kind: Some(kind), what: what.into() });
        let rows = [
            ((node, sent("PreVote@4 7@3")), "preVote"),
            ((node, sent("Vote@4 granted")), "vote"),
            ((node, sent("Fetch@4 98@3")), "replication"),
            ((node, sent("EndQuorumEpoch@4")), "epoch"),
            ((node, sent("answer to Produce #48: NotLeaderOrFollower")), "other"),
            ((node, EventKind::Disk { what: "truncate 0.log 91".into() }), "logShortened"),
            (fault(Fault::Reset, "a connection is reset"), "frequentFault"),
            (fault(Fault::Pause, "n1 is paused for 1s"), "other"),
            ((node, EventKind::Violated { property: "a_rule", message: "it is broken".into() }), "other"),
        ];
        let (kinds, subkinds): (Vec<_>, Vec<_>) = rows.into_iter().unzip();
        let event = |(id, (place, kind))| Event { id: EventId(id), cause: None, at: Instant(id), place, kind };
        let events = &Vec::from_iter((0..).zip(kinds).map(event));
        let notes = vec![("correct behaviour: n1 waits".to_owned(), None), ("a note".to_owned(), None)];
        let finding = Finding { causes: vec![6, 7, 8], notes, ..Finding::default() };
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
