//! The state of the whole quorum at each time of a run.
//!
//! A campaign matters only while no leader works, and only if its candidate reaches a majority. So the rounds of an isolated
//! follower are no stage. Of overlapping rounds the latest one is the stage, unless an earlier one wins.

use crate::history::availability::parts::LostLeader;
use crate::raft::view::RoleKind;
use crate::time::Instant;
use crate::trace::quorum::nodes::Nodes;
use crate::trace::quorum::rounds::{RoundId, Rounds};

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum Stage {
    NoMajority,
    /// No leader works, and no round has begun since.
    Leaderless(Option<LostLeader>),
    /// This round, or the backoff after it.
    Round(RoundId),
    /// The candidate of the last round follows this node, which is no working leader.
    WaitingAgain(u32),
    /// This leader has not committed yet.
    NewLeader(u32),
    Leader(u32),
    /// No client reaches this leader.
    LeaderWithoutClients(u32),
}

/// **Invariant.** The first stage begins at time zero, and each lasts until the next one begins.
#[derive(Debug)]
pub(super) struct Stages {
    all: Vec<(Instant, Stage)>,
    /// The latest round that was a stage since a leader has worked or the majority was lost.
    last_round: Option<RoundId>,
}

impl Stages {
    /// No node has started.
    pub fn new() -> Stages {
        Stages { all: vec![(Instant::ZERO, Stage::NoMajority)], last_round: None }
    }

    /// Begins another stage if the nodes have come to one.
    pub fn follow(&mut self, now: Instant, nodes: &Nodes, rounds: &mut Rounds) {
        let open_round = rounds.follow_chances(|candidate| nodes.reaches_majority(candidate));
        let has_majority = nodes.numbers().any(|node| nodes.of(node).access.is_voter && nodes.reaches_majority(node));
        let stage = match nodes.working_leader() {
            Some(leader) if nodes.of(leader).is_new_leader => Stage::NewLeader(leader),
            Some(leader) if nodes.of(leader).access.lacks_clients => Stage::LeaderWithoutClients(leader),
            Some(leader) => Stage::Leader(leader),
            None if has_majority => self.without_leader(nodes, rounds, open_round),
            None => Stage::NoMajority,
        };
        self.last_round = match stage {
            Stage::Round(round) => Some(round),
            Stage::WaitingAgain(_) => self.last_round,
            _ => None,
        };
        if stage != self.present() {
            self.all.push((now, stage));
        }
    }

    /// The rounds that began after the winning one have delayed nothing.
    pub fn on_won(&mut self, winner: RoundId) {
        for (_, stage) in self.all.iter_mut().rev() {
            match stage {
                Stage::Round(round) if *round > winner => *round = winner,
                _ => return,
            }
        }
    }

    /// The stages between these times, each with its beginning and its end there.
    pub fn between(&self, from: Instant, to: Instant) -> impl Iterator<Item = (Instant, Instant, Stage)> {
        let first = self.all.partition_point(|(began, _)| *began <= from) - 1;
        let stages = self.all[first..].iter().take_while(move |(began, _)| *began < to);
        let ends = self.all[first + 1..].iter().map(move |(began, _)| to.min(*began)).chain([to]);
        stages.zip(ends).map(move |(&(began, stage), end)| (began.max(from), end, stage))
    }

    fn without_leader(&self, nodes: &Nodes, rounds: &Rounds, open_round: Option<RoundId>) -> Stage {
        let Some(round) = open_round.max(self.last_round) else {
            return match self.present() {
                Stage::NewLeader(node) | Stage::Leader(node) | Stage::LeaderWithoutClients(node) => {
                    Stage::Leaderless(nodes.loss_of(node).map(|loss| LostLeader { node, loss }))
                }
                leaderless @ Stage::Leaderless(_) => leaderless,
                _ => Stage::Leaderless(None),
            };
        };
        let follower = nodes.of(rounds.candidate(round)).belief.filter(|belief| belief.role == RoleKind::Follower);
        match (open_round, follower.and_then(|belief| belief.leader), self.present()) {
            (None, Some(leader), _) => Stage::WaitingAgain(leader),
            (None, None, waiting @ Stage::WaitingAgain(_)) => waiting,
            _ => Stage::Round(round),
        }
    }

    fn present(&self) -> Stage {
        self.all.last().expect("invariant: the first stage stays").1
    }
}
