//! The voters of one node, by the offset of its log. The ledger keeps them, and all properties ask the ledger.

use crate::ids::Offset;
use crate::raft::voters::VoterSet;

/// The voter sets that the views of a node have shown.
#[derive(Debug, Default)]
pub(super) struct SeenVoters {
    /// The set before all changes; empty until the first view.
    first: VoterSet,
    /// Each later set, with the log end offset of the first view that showed it. The offsets ascend.
    changes: Vec<(Offset, VoterSet)>,
}

impl SeenVoters {
    /// Enters the voters of a view whose log ends at `end`.
    pub(super) fn enter(&mut self, voters: &VoterSet, end: Offset) {
        // A truncation undoes the changes behind the new end.
        self.changes.retain(|(from, _)| *from <= end);
        if self.latest().iter().map(|voter| voter.key).eq(voters.iter().map(|voter| voter.key)) {
            return;
        }
        match self.first.is_empty() {
            true => self.first = voters.clone(),
            false => self.changes.push((end, voters.clone())),
        }
    }

    /// The set in force at the end of the log.
    pub(super) fn latest(&self) -> &VoterSet {
        self.changes.last().map_or(&self.first, |(_, voters)| voters)
    }

    /// The set that was in force when the log ended at this offset.
    pub(super) fn at(&self, offset: Offset) -> &VoterSet {
        self.changes.iter().rfind(|(from, _)| *from <= offset).map_or(&self.first, |(_, voters)| voters)
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::check::fixture::key;
    use crate::raft::voters::Voter;

    fn voters(ids: &[u32]) -> VoterSet {
        VoterSet::new(ids.iter().map(|&id| Voter { key: key(id), endpoints: vec![] }).collect())
    }

    #[test]
    fn a_set_is_in_force_from_its_offset_until_it_is_truncated() {
        let (old, new) = (voters(&[0, 1, 2]), voters(&[0, 2]));
        let mut seen = SeenVoters::default();
        seen.enter(&old, Offset(3));
        seen.enter(&new, Offset(7));
        seen.enter(&new, Offset(9));
        assert_eq!([0, 6, 7, 9].map(|offset| seen.at(Offset(offset))), [&old, &old, &new, &new]);
        assert_eq!(seen.latest(), &new);
        seen.enter(&old, Offset(6));
        assert_eq!((seen.at(Offset(7)), seen.latest()), (&old, &old));
    }
}
