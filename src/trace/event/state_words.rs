//! The sentences of `State` events. Their subject is the place of the event.

use std::fmt;

use crate::history::value;
use crate::trace::event::rpc::after;
use crate::trace::event::state::{SnapshotEvent, State, Voters};

impl fmt::Display for State {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            State::Role { role, epoch, log_end } => write!(f, "{}@{epoch}{}", role.name(), after(" end=", log_end)),
            State::Snapshot { event, offset, epoch, size_bytes, why } => {
                let size = size_bytes.map_or(String::new(), |size| format!(", {size} bytes"));
                write!(f, "{} {offset}{}{size}{}", event.words(), after("@", epoch), after(": ", why))
            }
            State::Voters { voters, former } => f.write_str(&of_voters(voters, former)),
            State::NewKey => f.write_str("takes a new directory id, because it has no quorum-state"),
            State::Joining { removes_former_key: true } => {
                f.write_str("asks its leader to remove the voter with its former disk")
            }
            State::Joining { removes_former_key: false } => f.write_str("asks its leader to add it as a voter"),
            State::JoinRefused { error, message } => write!(f, "is refused with error {error}: {message}"),
            State::AddressDiffers { advertised, recorded } => {
                write!(f, "advertises {advertised}, and is recorded at {recorded}")
            }
            State::HostAdopted { address } => write!(f, "advertises {address}, with its recorded host"),
            State::AddressRecorded { voter, address } => write!(f, "records n{voter} at {address}"),
            State::AddressKept { voter, address, why } => write!(f, "keeps n{voter} at {address}: {why}"),
            State::VoterFound { voter, address } => write!(f, "finds n{voter} at {address}"),
            State::Connections(tally) => write!(f, "has asked for {}", tally.in_words("connections")),
            State::EntriesWritten { first, end, last_epoch } => {
                write!(f, "writes the entries {first}..{end}, up to epoch {last_epoch}")
            }
            State::EntriesSynced { end } => write!(f, "has synced the entries below {end}"),
            State::EntriesCut { from } => write!(f, "removes the entries from offset {from} on"),
            State::VoteWritten { epoch, candidate } => {
                write!(f, "writes epoch {epoch}{}", after(" and its vote for n", candidate))
            }
            State::Ready => f.write_str("is ready"),
            State::Idle => f.write_str("stays idle, because it is no member"),
            State::Leads { partition } => write!(f, "leads{}", after(" the partition ", partition)),
            State::NoLongerLeads { partition } => write!(f, "no longer leads{}", after(" the partition ", partition)),
            State::StartFailed { error } => write!(f, "gives up its start: {error}"),
            State::EndsAfterDiskError { error } => write!(f, "ends after a disk error: {error}"),
            State::Watching => f.write_str("begins a watch"),
            State::Watched { key, value, revision } => {
                let seen = value.map_or_else(|| format!("the delete of {key:?}"), value::word);
                write!(f, "its watch sees {seen}{}", after(" at revision ", revision))
            }
            State::Sometimes { name } => write!(f, "sometimes: {name}"),
            State::TopicEvent { number, words } => write!(f, "topic event {number}: {words}"),
            State::StoryEvent { number, words } => write!(f, "story event {number}: {words}"),
            State::Remark { words } => f.write_str(words),
        }
    }
}

impl SnapshotEvent {
    /// All events, in the order of declaration.
    pub(in crate::trace) fn all() -> impl Iterator<Item = SnapshotEvent> {
        SNAPSHOT_EVENTS.into_iter().map(|(event, ..)| event)
    }

    /// The name of its mark.
    pub(crate) fn name(self) -> &'static str {
        SNAPSHOT_EVENTS[self as usize].1
    }

    /// The words before its offset.
    pub(in crate::trace) fn words(self) -> &'static str {
        SNAPSHOT_EVENTS[self as usize].2
    }
}

/// `has the voters n0, n1 (former disk), n2, from offset 12`.
fn of_voters(Voters { nodes, offset }: &Voters, former: &[u32]) -> String {
    if nodes.is_empty() {
        return "knows no voters".to_owned();
    }
    let name = |node: &u32| format!("n{node}{}", if former.contains(node) { " (former disk)" } else { "" });
    format!("has the voters {}{}", Vec::from_iter(nodes.iter().map(name)).join(", "), after(", from offset ", offset))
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
