//! Explains why a voter does not vote, for the log, `/healthz` and `quorum describe`.

use crate::ids::ReplicaId;
use crate::raft::Replica;
use crate::raft::view::VoteRight;

/// Why this replica does not vote, and what it waits for; `None` if it votes or is no voter.
pub fn why_no_vote(replica: &Replica) -> Option<String> {
    if !replica.has_adopted() {
        return None;
    }
    let why = match replica.vote_right() {
        VoteRight::Voter | VoteRight::Observer => return None,
        VoteRight::OtherDirectory { recorded } => format!(
            "the voters know node {0} by its former directory.id. `quorum remove-controller -i {0} -d {recorded}` and \
             `quorum add-controller` replace that one",
            replica.view().key.id
        ),
        VoteRight::Unsure { unheard } => format!(
            "it has no quorum-state, so it is new or has lost its disk, and only the other voters can tell. It \
             waits for {}",
            names(replica, &unheard)
        ),
        // While it recovers, a voter remembers its last leader, even if that one has long gone.
        VoteRight::Recovering { .. } => match replica.published().leader.filter(|_| replica.has_active_leader()) {
            Some(leader) => format!("it has lost data, and copies it from node {leader}"),
            None => "it has lost data, and waits for a leader that has it".into(),
        },
    };
    Some(format!("This node does not vote yet, to keep acknowledged records safe: {why}"))
}

/// The voters with their endpoints, such as `node 1 (localhost:9092) and node 3 (localhost:9094)`.
pub fn names(replica: &Replica, voters: &[ReplicaId]) -> String {
    let published = replica.published();
    let named = voters.iter().map(|&id| match published.voters.endpoint(id) {
        Some(endpoint) => format!("node {id} ({endpoint})"),
        None => format!("node {id}"),
    });
    named.collect::<Vec<_>>().join(" and ")
}
