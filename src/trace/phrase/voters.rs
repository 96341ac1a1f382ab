//! The sentences of `State` events about voters and keys.

use crate::ids::{Offset, ReplicaId};
use crate::raft::message::VoterChange;
use crate::raft::note::VoterNote;
use crate::trace::phrase::offset;
use crate::trace::typed::{State, Voters};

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

fn parse_voters(text: &str) -> Option<Voters> {
    let list = text.strip_prefix(VOTERS).or((text == NO_VOTERS).then_some(""))?;
    let node = |item: &str| item.strip_prefix('n')?.split(' ').next()?.parse().ok();
    let offset = list.split_once(", from offset ").and_then(|(_, digits)| offset(digits));
    Some(Voters { nodes: list.split(", ").filter_map(node).collect(), offset })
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

pub(super) fn parse(text: &str) -> Option<State> {
    match text {
        NEW_KEY => Some(State::NewKey),
        _ if text.starts_with(ASKS) => Some(State::Joining),
        _ => parse_voters(text).map(State::Voters),
    }
}

const VOTERS: &str = "has the voters ";
const NO_VOTERS: &str = "knows no voters";
const NEW_KEY: &str = "takes a new directory id, because it has no quorum-state";
const ASKS: &str = "asks its leader to ";

#[cfg(test)]
mod tests {
    use super::*;
    use crate::ids::ReplicaKey;

    #[test]
    fn voters_are_parsed_as_they_were_written() {
        for (nodes, offset) in [(vec![0, 1, 12], Some(Offset(7))), (vec![3], None), (vec![], None)] {
            let text = voters(nodes.iter().map(|&node| (ReplicaId(node), node == 1)), offset);
            assert_eq!(parse(&text), Some(State::Voters(Voters { nodes, offset })));
        }
    }

    #[test]
    fn keys_are_parsed_as_they_were_written() {
        let (key, parsed) = (ReplicaKey::of(ReplicaId(1)), |of| parse(&note(&of).expect("a sentence")));
        assert_eq!(parsed(VoterNote::NewKey { former: key, key }), Some(State::NewKey));
        assert_eq!(parsed(VoterNote::Joining { change: VoterChange::Remove { key } }), Some(State::Joining));
    }
}
