//! The sentences of `Started`, `Down` and `State` events. Those about voters, entries and topics have their own files.

use std::collections::BTreeMap;

use crate::ids::{Epoch, Offset};
use crate::raft::view::RoleKind;
use crate::text::plain;
use crate::time::Instant;
use crate::trace::phrase::{entries, offset, topics, voters};
use crate::trace::typed::{DownCause, SnapshotEvent, State};
use crate::trace::words;

/// The states of a whole server behind its start.
pub(crate) const READY: &str = "is ready";
pub(crate) const IDLE: &str = "stays idle, because it is no member";
pub(crate) const LEADS: &str = "leads";
pub(crate) const NO_LONGER_LEADS: &str = "no longer leads";
/// Stands between one of these two and the name of a partition.
pub(crate) const PARTITION: &str = " the partition ";

impl DownCause {
    /// The text of the `Down` event.
    pub fn text(self) -> &'static str {
        match self {
            DownCause::PowerLost => "power lost",
            DownCause::ProcessEnded => "process ended",
        }
    }
}

pub(super) fn parse_down(text: &str) -> Option<DownCause> {
    [DownCause::PowerLost, DownCause::ProcessEnded].into_iter().find(|cause| cause.text() == text)
}

/// The text of a `Started` event: `log ends at 7`.
pub(crate) fn start(log_end: Offset) -> String {
    format!("log ends at {log_end}")
}

/// The log end offset in the text of a `Started` event. A node of another core reports it later.
pub(super) fn parse_start(text: &str) -> Option<Offset> {
    offset(text.strip_prefix("log ends at ")?)
}

/// The text of a `State` event: `leader@4 end=7`.
pub(crate) fn state(role: RoleKind, epoch: Epoch, log_end: Option<Offset>) -> String {
    let end = log_end.map_or(String::new(), |end| format!(" end={end}"));
    format!("{}@{epoch}{end}", role.name())
}

fn parse_role(text: &str) -> Option<State> {
    let (role, rest) = text.split_once('@')?;
    let log_end = rest.split_once(" end=").and_then(|(_, end)| offset(end));
    RoleKind::ALL.iter().any(|known| known.name() == role).then_some(State::Role { log_end })
}

impl SnapshotEvent {
    /// The text of the event. The details begin with the offset: `has installed snapshot 120@3, 900 bytes`.
    pub fn text(self, details: &str) -> String {
        format!("{} {details}", SNAPSHOT_EVENTS[self as usize].2)
    }

    /// The name of its mark.
    pub fn name(self) -> &'static str {
        SNAPSHOT_EVENTS[self as usize].1
    }
}

fn parse_snapshot(text: &str) -> Option<State> {
    SNAPSHOT_EVENTS.iter().find_map(|(event, _, words)| {
        let details = text.strip_prefix(words)?.strip_prefix(' ')?;
        Some(State::Snapshot(*event, offset(details.split('@').next()?)?))
    })
}

/// `story event 7: commits offset 12 of orders-0`.
pub(crate) fn story_event(number: u32, sentence: &str) -> String {
    plain::line(format!("{STORY_EVENT}{number}: {sentence:.400}"))
}

fn parse_story_event(text: &str) -> Option<State> {
    Some(State::StoryEvent { number: text.strip_prefix(STORY_EVENT)?.split_once(": ")?.0.parse().ok()? })
}

/// `has asked for 92 connections since 2.000s: 46 to n0:9092 for n0, 46 to n1:9092 for n1`.
pub(crate) fn connections(since: Instant, counts: &BTreeMap<String, u64>) -> String {
    plain::line(format!("{ASKED_FOR}{}", words::tally("connections", since, counts)))
}

fn parse_connections(text: &str) -> Option<State> {
    text.strip_prefix(ASKED_FOR)?.split_once(' ')?.1.starts_with("connections since ").then_some(State::Connections)
}

/// The content of any `State` event.
pub(super) fn parse(text: &str) -> State {
    let parsers = [
        parse_story_event,
        parse_role,
        parse_snapshot,
        parse_connections,
        voters::parse,
        entries::parse,
        topics::parse,
    ];
    match text {
        READY => State::Ready,
        IDLE => State::Idle,
        LEADS => State::Leads,
        NO_LONGER_LEADS => State::NoLongerLeads,
        _ if text.strip_prefix(LEADS).is_some_and(|rest| rest.starts_with(PARTITION)) => State::LeadsPartition,
        _ => parsers.into_iter().find_map(|parse| parse(text)).unwrap_or(State::Other),
    }
}

/// The name and the words of each event, in the order of declaration.
const SNAPSHOT_EVENTS: [(SnapshotEvent, &str, &str); 11] = [
    (SnapshotEvent::Saved, "saved", "has saved snapshot"),
    (SnapshotEvent::Downloading, "downloading", "downloads snapshot"),
    (SnapshotEvent::Abandoned, "abandoned", "abandons snapshot"),
    (SnapshotEvent::Installing, "installing", "begins to install snapshot"),
    (SnapshotEvent::Installed, "installed", "has installed snapshot"),
    (SnapshotEvent::Restored, "restored", "restores its state from snapshot"),
    (SnapshotEvent::Cleaned, "log_cleaned", "cleans its log below"),
    (SnapshotEvent::KeepsLog, "log_kept", "keeps its log instead of snapshot"),
    (SnapshotEvent::Damaged, "damage_found", "finds damage in its log at"),
    (SnapshotEvent::DamagedSnapshot, "damaged_snapshot_found", "finds damage in snapshot"),
    (SnapshotEvent::IndexesRebuilt, "indexes_rebuilt", "rebuilds the indexes of the segment at"),
];

const STORY_EVENT: &str = "story event ";
const ASKED_FOR: &str = "has asked for ";

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn starts_roles_and_crashes_are_parsed_as_they_were_written() {
        assert_eq!(parse_start(&start(Offset(7))), Some(Offset(7)));
        for role in RoleKind::ALL {
            for log_end in [None, Some(Offset(7))] {
                assert_eq!(parse(&state(role, Epoch(4), log_end)), State::Role { log_end });
            }
        }
        for cause in [DownCause::PowerLost, DownCause::ProcessEnded] {
            assert_eq!(parse_down(cause.text()), Some(cause));
        }
    }

    #[test]
    fn connections_are_parsed_as_they_were_written() {
        let counts = BTreeMap::from_iter((1..=6).map(|node| (format!("to n{node}"), node)));
        let text = connections(Instant(2_000_000_000), &counts);
        assert_eq!(text, "has asked for 21 connections since 2.000s: 6 to n6, 5 to n5, 4 to n4, 3 to n3, 3 others");
        assert_eq!(parse(&text), State::Connections);
    }

    #[test]
    fn snapshots_are_parsed_as_they_were_written() {
        for (event, ..) in SNAPSHOT_EVENTS {
            for details in ["120", "120@3, 900 bytes"] {
                assert_eq!(parse(&event.text(details)), State::Snapshot(event, Offset(120)));
            }
        }
    }
}
