//! The changes of a node or a client that are no note of a replica. `state_words` has their sentences.

use std::cmp::Reverse;
use std::collections::BTreeMap;

use crate::history::topics::TopicEvent;
use crate::ids::{Epoch, Offset, ReplicaId};
use crate::raft::message::VoterChange;
use crate::raft::note::VoterNote;
use crate::raft::view::RoleKind;
use crate::sort::Sort;
use crate::text::plain;
use crate::time::Instant;
use crate::trace::event::topics;

/// The content of a `State` event.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum State {
    /// The role has changed. A node of another core also has this for each change of its log's end, if it reports that end.
    Role {
        role: RoleKind,
        epoch: Epoch,
        log_end: Option<Offset>,
    },
    /// `epoch` is set if the offset is the end of a snapshot. `why` is the reason for an abandoned download.
    Snapshot {
        event: SnapshotEvent,
        offset: Offset,
        epoch: Option<Epoch>,
        size_bytes: Option<u64>,
        why: Option<String>,
    },
    /// `former` has the voters whose nodes have another directory id by now.
    Voters {
        voters: Voters,
        former: Vec<u32>,
    },
    /// The node has given up its key.
    NewKey,
    /// The node asks its leader to add it as a voter, or first to remove its former key.
    Joining {
        removes_former_key: bool,
    },
    JoinRefused {
        error: i16,
        message: String,
    },
    AddressDiffers {
        advertised: String,
        recorded: String,
    },
    HostAdopted {
        address: String,
    },
    AddressRecorded {
        voter: ReplicaId,
        address: String,
    },
    AddressKept {
        voter: ReplicaId,
        address: String,
        why: String,
    },
    VoterFound {
        voter: ReplicaId,
        address: String,
    },
    /// The node has asked for more connections within a second than the limit allows.
    Connections(Tally),
    /// These four are about the log of a core with its own files.
    EntriesWritten {
        first: Offset,
        end: Offset,
        last_epoch: Epoch,
    },
    EntriesSynced {
        end: Offset,
    },
    EntriesCut {
        from: Offset,
    },
    VoteWritten {
        epoch: Epoch,
        candidate: Option<ReplicaId>,
    },
    /// The remaining variants are about a whole server and its clients.
    Ready,
    Idle,
    /// The server leads this partition, or else the cluster.
    Leads {
        partition: Option<String>,
    },
    NoLongerLeads {
        partition: Option<String>,
    },
    StartFailed {
        error: String,
    },
    EndsAfterDiskError {
        error: String,
    },
    Watching,
    /// `value` is `None` for a delete.
    Watched {
        key: String,
        value: Option<u64>,
        revision: Option<u64>,
    },
    /// The situation with this name has occurred.
    Sometimes {
        name: String,
    },
    /// An event for the model of topics. An anomaly names it by this number.
    TopicEvent {
        number: u64,
        words: String,
    },
    /// A sentence of the server's author. A broken assertion names it by this number.
    StoryEvent {
        number: u64,
        words: String,
    },
    /// Any other sentence, such as that of a broker event.
    Remark {
        words: String,
    },
}

/// A step in the life of a snapshot.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum SnapshotEvent {
    Saved,
    Downloading,
    Abandoned,
    Installing,
    Installed,
    Restored,
    Cleaned,
    KeepsLog,
    Damaged,
    DamagedSnapshot,
    IndexesRebuilt,
}

/// The voters that a node has.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Voters {
    pub nodes: Vec<u32>,
    /// The offset of their record; `None` if they are not from the log.
    pub offset: Option<Offset>,
}

/// A count since some time, and its largest parts.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Tally {
    pub since: Instant,
    pub total: u64,
    /// The name and the count of each part, the largest first.
    pub largest: Vec<(String, u64)>,
}

impl State {
    /// The event of a note; `None` for a change of voters, which [`State::Voters`] tells for every core.
    pub(crate) fn of_voter_note(note: &VoterNote) -> Option<State> {
        Some(match note {
            VoterNote::Changed { .. } | VoterNote::NeedsNewKey => return None,
            VoterNote::NewKey { .. } => State::NewKey,
            VoterNote::Joining { change } => {
                State::Joining { removes_former_key: matches!(change, VoterChange::Remove { .. }) }
            }
            VoterNote::JoinRefused { error, message } => State::JoinRefused { error: *error, message: message.clone() },
            VoterNote::AddressDiffers { recorded, advertised } => {
                State::AddressDiffers { advertised: advertised.to_string(), recorded: recorded.to_string() }
            }
            VoterNote::HostAdopted { at } => State::HostAdopted { address: at.to_string() },
            VoterNote::AddressRecorded { voter, at, .. } => {
                State::AddressRecorded { voter: *voter, address: at.to_string() }
            }
            VoterNote::AddressKept { voter, recorded, why, .. } => {
                State::AddressKept { voter: *voter, address: recorded.to_string(), why: why.clone() }
            }
            VoterNote::Found { voter, at } => State::VoterFound { voter: *voter, address: at.to_string() },
        })
    }

    /// The event of a client's report. The broker event beside it has its subjects.
    pub(crate) fn of_topic_event(number: u64, event: TopicEvent<'_>) -> State {
        State::TopicEvent { number, words: plain::line(topics::sentence(event)) }
    }

    /// Whether it is about snapshots, voters or keys. The other states are frequent, or follow from other events.
    pub(crate) fn is_notable(&self) -> bool {
        matches!(self, State::Snapshot { .. } | State::Voters { .. } | State::NewKey | State::Joining { .. })
    }
}

impl Tally {
    pub(crate) fn of(since: Instant, counts: &BTreeMap<String, u64>) -> Tally {
        let mut parts = Vec::from_iter(counts);
        parts.sort_stable_by_key(|(_, count)| Reverse(**count));
        let largest =
            parts.into_iter().take(PARTS_MAX).map(|(name, count)| (plain::line(format!("{name:.100}")), *count));
        Tally { since, total: counts.values().sum(), largest: largest.collect() }
    }

    /// `9 inputs since 2.000s: 7 from n1, 2 from its timer`.
    pub(crate) fn in_words(&self, noun: &str) -> String {
        let mut parts = Vec::from_iter(self.largest.iter().map(|(name, count)| format!("{count} {name}")));
        let rest = self.largest.iter().fold(self.total, |rest, (_, count)| rest.saturating_sub(*count));
        parts.extend((rest > 0).then(|| format!("{rest} others")));
        format!("{} {noun} since {}: {}", self.total, self.since.rounded(), parts.join(", "))
    }
}

/// The most parts that a tally names.
const PARTS_MAX: usize = 4;

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_tally_names_its_largest_parts() {
        let counts = BTreeMap::from_iter((1..=6).map(|node| (format!("to n{node}"), node)));
        let words = State::Connections(Tally::of(Instant(2_000_000_000), &counts)).to_string();
        assert_eq!(words, "has asked for 21 connections since 2.000s: 6 to n6, 5 to n5, 4 to n4, 3 to n3, 3 others");
    }
}
