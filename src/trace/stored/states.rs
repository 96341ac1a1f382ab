//! The sentences of `Started` and `State` events. Only those that reports follow are taken apart.

use crate::ids::{Epoch, Offset};
use crate::raft::view::RoleKind;
use crate::time::Instant;
use crate::trace::event::{SnapshotEvent, Start, State, Tally, Voters};

/// `log ends at 7`, or the words about another core.
pub(super) fn parse_start(text: &str) -> Start {
    match text.strip_prefix("log ends at ").and_then(offset) {
        Some(end) => Start::Log { end },
        None => Start::Described { words: text.to_owned() },
    }
}

/// A parsed state counts only if it gives the same sentence again.
pub(super) fn parse(text: &str) -> State {
    let parsers = [numbered, role, snapshot, connections, voters, entries, partition, without_fields];
    let found = parsers.into_iter().find_map(|parse| parse(text).filter(|state| state.to_string() == text));
    found.unwrap_or_else(|| State::Remark { words: text.to_owned() })
}

/// `topic event 7: value 3 is acknowledged at offset 12`, or the same for a story event.
fn numbered(text: &str) -> Option<State> {
    let (head, words) = text.split_once(": ")?;
    let (kind, number) = head.split_once(" event ")?;
    let (number, words) = (number.parse().ok()?, words.to_owned());
    Some(if kind == "topic" { State::TopicEvent { number, words } } else { State::StoryEvent { number, words } })
}

/// `leader@4 end=7`.
fn role(text: &str) -> Option<State> {
    let (name, rest) = text.split_once('@')?;
    let role = RoleKind::ALL.into_iter().find(|role| role.name() == name)?;
    let (digits, end) = split_off(rest, " end=");
    Some(State::Role { role, epoch: epoch(digits)?, log_end: end.and_then(offset) })
}

/// `has installed snapshot 120@3, 900 bytes`, or `abandons snapshot 120@3: the leader has changed`.
fn snapshot(text: &str) -> Option<State> {
    let (event, details) = SnapshotEvent::all().find_map(|event| Some((event, text.strip_prefix(event.words())?)))?;
    let (details, why) = split_off(details.trim_start(), ": ");
    let (id, size) = split_off(details, ", ");
    let (end, last_epoch) = split_off(id, "@");
    let size_bytes = size.and_then(|size| size.strip_suffix(" bytes")?.parse().ok());
    let (offset, epoch) = (offset(end)?, last_epoch.and_then(epoch));
    Some(State::Snapshot { event, offset, epoch, size_bytes, why: why.map(str::to_owned) })
}

/// `has asked for 92 connections since 2.000s: 46 to n0:9092 for n0, 43 to n1:9092 for n1, 3 others`.
fn connections(text: &str) -> Option<State> {
    let (total, rest) = text.strip_prefix("has asked for ")?.split_once(" connections since ")?;
    let (seconds, parts) = rest.split_once("s: ")?;
    let milliseconds: u64 = seconds.replace('.', "").parse().ok()?;
    let part = |part: &str| {
        let (count, name) = part.split_once(' ').filter(|(_, name)| *name != "others")?;
        Some((name.to_owned(), count.parse().ok()?))
    };
    let (since, largest) =
        (Instant(milliseconds.checked_mul(1_000_000)?), parts.split(", ").filter_map(part).collect());
    Some(State::Connections(Tally { since, total: total.parse().ok()?, largest }))
}

/// `has the voters n0, n1 (former disk), n2, from offset 12`.
fn voters(text: &str) -> Option<State> {
    let (list, from) = split_off(text.strip_prefix("has the voters ")?, ", from offset ");
    let (mut nodes, mut former) = (Vec::new(), Vec::new());
    for voter in list.split(", ") {
        let (name, remark) = split_off(voter, " ");
        let node = name.strip_prefix('n')?.parse().ok()?;
        nodes.push(node);
        former.extend(remark.map(|_| node));
    }
    Some(State::Voters { voters: Voters { nodes, offset: from.and_then(offset) }, former })
}

/// The sentences about the log of a core with its own files.
fn entries(text: &str) -> Option<State> {
    if let Some(end) = text.strip_prefix("has synced the entries below ") {
        return Some(State::EntriesSynced { end: offset(end)? });
    }
    if let Some(from) = text.strip_prefix("removes the entries from offset ") {
        return Some(State::EntriesCut { from: offset(from.strip_suffix(" on")?)? });
    }
    let (offsets, last_epoch) = text.strip_prefix("writes the entries ")?.split_once(", up to epoch ")?;
    let (first, end) = offsets.split_once("..")?;
    Some(State::EntriesWritten { first: offset(first)?, end: offset(end)?, last_epoch: epoch(last_epoch)? })
}

fn partition(text: &str) -> Option<State> {
    Some(State::Leads { partition: Some(text.strip_prefix("leads the partition ")?.to_owned()) })
}

fn without_fields(text: &str) -> Option<State> {
    Some(match text {
        "is ready" => State::Ready,
        "stays idle, because it is no member" => State::Idle,
        "leads" => State::Leads { partition: None },
        "no longer leads" => State::NoLongerLeads { partition: None },
        "knows no voters" => State::Voters { voters: Voters { nodes: Vec::new(), offset: None }, former: Vec::new() },
        "takes a new directory id, because it has no quorum-state" => State::NewKey,
        "asks its leader to add it as a voter" => State::Joining { removes_former_key: false },
        "asks its leader to remove the voter with its former disk" => State::Joining { removes_former_key: true },
        _ => return None,
    })
}

/// The text before a separator, and that behind it if there is one.
fn split_off<'t>(text: &'t str, separator: &str) -> (&'t str, Option<&'t str>) {
    text.split_once(separator).map_or((text, None), |(before, behind)| (before, Some(behind)))
}

fn offset(digits: &str) -> Option<Offset> {
    digits.parse().ok().map(Offset)
}

fn epoch(digits: &str) -> Option<Epoch> {
    digits.parse().ok().map(Epoch)
}
