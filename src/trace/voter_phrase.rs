//! Writes and parses the `State` events about voters and keys, as `phrase` does for the others.

use crate::ids::{Offset, ReplicaId};
use crate::raft::message::VoterChange;
use crate::raft::note::VoterNote;
use crate::trace::EventKind;

/// The event that says which voters a node has: `has the voters n0, n1 (former disk), n2, from offset 12`. A voter is marked if
/// its node has another directory id by now.
pub(crate) fn voters(voters: impl Iterator<Item = (ReplicaId, bool)>, offset: Option<Offset>) -> String {
    let names = voters.map(|(id, is_former)| format!("n{id}{}", if is_former { " (former disk)" } else { "" }));
    let from = offset.map_or(String::new(), |offset| format!(", from offset {offset}"));
    match Vec::from_iter(names).join(", ") {
        names if names.is_empty() => NO_VOTERS.to_owned(),
        names => format!("{VOTERS}{names}{from}"),
    }
}

/// The nodes in such an event, and the offset of their record.
pub(crate) fn voters_of(kind: &EventKind) -> Option<(Vec<u32>, Option<Offset>)> {
    let EventKind::State { what } = kind else { return None };
    let list = what.strip_prefix(VOTERS).or((what == NO_VOTERS).then_some(""))?;
    let node = |item: &str| item.strip_prefix('n')?.split(' ').next()?.parse().ok();
    let offset = list.split_once(", from offset ").and_then(|(_, offset)| offset.parse().ok());
    Some((list.split(", ").filter_map(node).collect(), offset.map(Offset)))
}

/// The event of a note; `None` for a change of voters, which [`voters`] tells for every core.
pub(crate) fn note(note: &VoterNote) -> Option<String> {
    Some(match note {
        VoterNote::Changed { .. } | VoterNote::NeedsNewKey => return None,
        VoterNote::NewKey { .. } => NEW_KEY.to_owned(),
        VoterNote::Joining { change: VoterChange::Remove { .. } } => {
            format!("{ASKS}remove the voter with its former disk")
        }
        VoterNote::Joining { .. } => format!("{ASKS}add it as a voter"),
        VoterNote::JoinRefused { error, message } => format!("is refused with error {error}: {message}"),
        VoterNote::AddressDiffers { recorded, advertised } => {
            format!("advertises {advertised}, and is recorded at {recorded}")
        }
        VoterNote::HostAdopted { at } => format!("advertises {at}, with its recorded host"),
        VoterNote::AddressRecorded { voter, at, .. } => format!("records n{voter} at {at}"),
        VoterNote::AddressKept { voter, recorded, why, .. } => format!("keeps n{voter} at {recorded}: {why}"),
        VoterNote::Found { voter, at } => format!("finds n{voter} at {at}"),
    })
}

/// Whether the event says that a node has given up its key.
pub(crate) fn is_new_key(kind: &EventKind) -> bool {
    matches!(kind, EventKind::State { what } if what == NEW_KEY)
}

/// Whether the event is about voters or keys.
pub(crate) fn is_any(kind: &EventKind) -> bool {
    matches!(kind, EventKind::State { what } if [VOTERS, NO_VOTERS, NEW_KEY, ASKS].iter().any(|words| what.starts_with(words)))
}

const VOTERS: &str = "has the voters ";
const NO_VOTERS: &str = "knows no voters";
const NEW_KEY: &str = "takes a new directory id, because it has no quorum-state";
const ASKS: &str = "asks its leader to ";

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn voters_are_read_as_written() {
        for (nodes, offset) in [(vec![0, 1, 12], Some(Offset(7))), (vec![3], None), (vec![], None)] {
            let what = voters(nodes.iter().map(|&node| (ReplicaId(node), node == 1)), offset);
            assert_eq!(voters_of(&EventKind::State { what }), Some((nodes, offset)));
        }
    }
}
