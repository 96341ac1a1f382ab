//! Notices two processes that run with the same `node.id`.
//!
//! Both act as one voter. The leader counts a record as acknowledged by that voter if one of them has it, so committed records may be
//! on too few disks. Their directories do not tell them apart if one is a copy of the other, as after a move to another machine. But
//! each process sends its fetches over a connection of its own. So if the fetches of a voter keep arriving on two connections in turns,
//! two processes send them.

use std::collections::BTreeMap;

use crate::ids::ReplicaId;
use crate::raft::step::Input;
use crate::raft::{LinkId, Request, VoterSet};

/// The connections on which voters have sent their fetches.
#[derive(Debug, Default)]
pub struct DuplicateIds {
    voters: BTreeMap<ReplicaId, Links>,
    found: Option<ReplicaId>,
}

/// The last two connections of a voter.
#[derive(Debug)]
struct Links {
    newest: LinkId,
    other: Option<LinkId>,
    /// How often the voter has used the other one again.
    returns: u32,
}

impl DuplicateIds {
    /// Registers a request, if it is a voter's fetch.
    pub(crate) fn on_input(&mut self, input: &Input, voters: &VoterSet) {
        let Input::Request { link, body: Request::Fetch(fetch), .. } = input else { return };
        if let Some(sender) = fetch.replica.filter(|sender| voters.contains(*sender)) {
            self.fetched(sender.id, *link);
        }
    }

    /// A voter for which two processes run, if one was noticed since the last call.
    pub fn take(&mut self) -> Option<ReplicaId> {
        self.found.take()
    }

    fn fetched(&mut self, sender: ReplicaId, link: LinkId) {
        let known = self.voters.entry(sender).or_insert(Links { newest: link, other: None, returns: 0 });
        if known.newest == link {
            return;
        }
        let returns = if known.other == Some(link) { known.returns.saturating_add(1) } else { 0 };
        *known = Links { newest: link, other: Some(known.newest), returns };
        if returns >= RETURNS_MIN {
            self.found = Some(sender);
        }
    }
}

/// Two processes return twice within half a second, again and again. A single one may return, too: if a fetch arrives late, on a
/// connection that its sender has given up; and after each election, if it is Apache Kafka with `controller.quorum.bootstrap.servers`,
/// which has a second connection to look for the leader.
const RETURNS_MIN: u32 = 50;

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn two_connections_in_turns_are_two_processes() {
        let found = |links: &[u64]| {
            let mut duplicate_ids = DuplicateIds::default();
            links.iter().for_each(|&link| duplicate_ids.fetched(ReplicaId(2), LinkId(link)));
            duplicate_ids.take()
        };
        assert_eq!(found(&[1, 1, 2, 2, 3]), None, "the node was started again");
        assert_eq!(found(&[1, 2, 1, 2, 3]), None, "a fetch arrived late");
        assert_eq!(found(&[1, 2].repeat(10)), None, "Kafka has looked for the leader");
        assert_eq!(found(&[1, 2].repeat(30)), Some(ReplicaId(2)));
    }
}
