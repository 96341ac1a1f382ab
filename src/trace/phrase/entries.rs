//! The sentences of `State` events about the log of a core with its own files.

use std::ops::Range;

use crate::ids::{Epoch, Offset, ReplicaId};
use crate::trace::typed::State;

/// `writes the entries 7..9, up to epoch 3`.
pub(crate) fn written(offsets: Range<Offset>, last_epoch: Epoch) -> String {
    format!("{WRITES}{}..{}, up to epoch {last_epoch}", offsets.start, offsets.end)
}

/// `has synced the entries below 9`.
pub(crate) fn synced(end: Offset) -> String {
    format!("{SYNCED}{end}")
}

/// `removes the entries from offset 7 on`.
pub(crate) fn cut(from: Offset) -> String {
    format!("{CUTS}{from} on")
}

/// `writes epoch 3 and its vote for n1`.
pub(crate) fn vote(epoch: Epoch, candidate: Option<ReplicaId>) -> String {
    format!("writes epoch {epoch}{}", candidate.map_or(String::new(), |node| format!(" and its vote for n{node}")))
}

pub(super) fn parse(text: &str) -> Option<State> {
    let states = [(WRITES, State::EntriesWritten), (SYNCED, State::EntriesSynced), (CUTS, State::EntriesCut)];
    states.into_iter().find(|(words, _)| text.starts_with(words)).map(|(_, state)| state)
}

const WRITES: &str = "writes the entries ";
const SYNCED: &str = "has synced the entries below ";
const CUTS: &str = "removes the entries from offset ";

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn entries_are_parsed_as_they_were_written() {
        assert_eq!(parse(&written(Offset(7)..Offset(9), Epoch(3))), Some(State::EntriesWritten));
        assert_eq!(parse(&synced(Offset(9))), Some(State::EntriesSynced));
        assert_eq!(parse(&cut(Offset(7))), Some(State::EntriesCut));
        assert_eq!(parse(&vote(Epoch(3), None)), None);
    }
}
