//! The election state of prospective replicas and candidates: the votes, and the requests for them. (Kafka:
//! `EpochElection`.)

use crate::ids::{ReplicaId, ReplicaKey};
use crate::raft::calls::{Peer, SentRequest};
use crate::raft::context::Context;
use crate::raft::message::VoteRequest;
use crate::raft::{Request, VoterSet};

/// The votes of an election. The voters are those at its start.
#[derive(Debug)]
pub(in crate::raft) struct Tally {
    votes: Vec<(ReplicaId, Option<Ballot>)>,
}

/// A voter's answer.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(in crate::raft) enum Ballot {
    Granted,
    Rejected,
}

/// Whether the votes are binding.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(in crate::raft) enum Poll {
    /// A pre-vote in the current epoch, which the voters do not record (KIP-996).
    PreVote,
    /// A vote in a new epoch.
    Vote,
}

impl Tally {
    /// An election among these voters. The vote of `own` counts only if it is one of them (R21). Another key with its id is dead.
    pub fn new(voters: &VoterSet, own: ReplicaKey) -> Tally {
        let ballot = if voters.contains(own) { Ballot::Granted } else { Ballot::Rejected };
        let votes = voters.iter().map(|voter| (voter.key.id, (voter.key.id == own.id).then_some(ballot)));
        Tally { votes: votes.collect() }
    }

    /// Records a voter's answer. Answers of other replicas do not count.
    pub fn record(&mut self, from: Peer, ballot: Ballot) {
        if let Some((_, vote)) = self.votes.iter_mut().find(|(id, _)| Peer::Replica(*id) == from) {
            *vote = Some(ballot);
        }
    }

    /// Counts a voter that has refused as one that has not answered. Returns whether it had refused.
    pub fn forget_refusal(&mut self, voter: ReplicaId) -> bool {
        let refusal = self.votes.iter_mut().find(|entry| **entry == (voter, Some(Ballot::Rejected)));
        refusal.and_then(|(_, vote)| vote.take()).is_some()
    }

    /// Whether this is a voter that has not answered.
    pub fn awaits(&self, voter: ReplicaId) -> bool {
        self.votes.contains(&(voter, None))
    }

    /// Whether a majority has granted its vote.
    pub fn is_won(&self) -> bool {
        self.count(Some(Ballot::Granted)) >= self.majority()
    }

    /// Whether a majority is no longer possible.
    pub fn is_lost(&self) -> bool {
        self.count(Some(Ballot::Granted)) + self.count(None) < self.majority()
    }

    /// The voters that have granted their votes.
    pub fn granting(&self) -> Vec<ReplicaId> {
        self.votes.iter().filter(|(_, vote)| *vote == Some(Ballot::Granted)).map(|&(id, _)| id).collect()
    }

    fn count(&self, wanted: Option<Ballot>) -> usize {
        self.votes.iter().filter(|(_, vote)| *vote == wanted).count()
    }

    fn majority(&self) -> usize {
        self.votes.len() / 2 + 1
    }
}

/// Requests the votes of all voters that have not answered and can be reached.
pub(in crate::raft) fn ask_for_votes(ctx: &mut Context, tally: &Tally, poll: Poll) {
    if tally.is_lost() {
        return;
    }
    for &(id, vote) in &tally.votes {
        if vote.is_some() {
            continue;
        }
        let voter = ctx.voters().find(id).map(|voter| voter.key);
        let request = VoteRequest { voter, pre_vote: poll == Poll::PreVote, ..ctx.vote_request() };
        ctx.send_to_voter(id, SentRequest::Vote, Request::Vote(request));
    }
}
