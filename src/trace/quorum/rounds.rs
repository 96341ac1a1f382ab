//! The rounds of election, and why each failed.
//!
//! A *round* is one attempt of one node: its pre-vote, if it has one, and the vote that follows. Rounds of different nodes overlap.

use std::time::Duration;

use crate::history::availability::parts::{PartKind, Refusal, RoundFailure};
use crate::ids::Epoch;
use crate::raft::view::RoleKind;
use crate::time::Instant;
use crate::trace::quorum::nodes::Belief;

/// The place of a round among all rounds, which are in the order of their beginnings.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub(super) struct RoundId(usize);

#[derive(Debug, Default)]
pub(super) struct Rounds {
    all: Vec<Round>,
    /// At most one for each node, ascending.
    open: Vec<RoundId>,
}

#[derive(Debug)]
struct Round {
    candidate: u32,
    began: Instant,
    /// The epoch of its vote; `None` during the pre-vote.
    epoch: Option<Epoch>,
    /// Those of the vote, or else of the pre-vote. At most one for each voter.
    refusals: Vec<Refusal>,
    ending: RoundEnding,
    /// Whether the candidate was connected to a majority at some time of the round.
    could_win: bool,
    /// The number of rounds that began while this one was open.
    later_rivals: usize,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
enum RoundEnding {
    Won,
    Lost,
    Interrupted,
}

impl Rounds {
    /// A node has another role or epoch. Returns its round if it has won that.
    pub fn on_role(&mut self, now: Instant, node: u32, belief: Belief) -> Option<RoundId> {
        let is_in_pre_vote = self.open_round(node).is_some_and(|round| round.epoch.is_none());
        match belief.role {
            RoleKind::Leader => return self.end(node, RoundEnding::Won),
            RoleKind::Prospective | RoleKind::Candidate if is_in_pre_vote => {}
            RoleKind::Prospective | RoleKind::Candidate => self.begin(now, node),
            _ => _ = self.end(node, RoundEnding::Lost),
        }
        if let Some(round) = self.open_round(node).filter(|_| belief.role == RoleKind::Candidate) {
            round.epoch = Some(belief.epoch);
            round.refusals.clear();
        }
        None
    }

    /// A request for a pre-vote begins another round, if the node's present round has lasted this long.
    pub fn on_pre_vote_request(&mut self, now: Instant, node: u32, round_min: Duration) {
        if self.open_round(node).is_some_and(|round| now.since(round.began) >= round_min) {
            self.begin(now, node);
        }
    }

    /// A late answer to the pre-vote does not count for the vote.
    pub fn on_refusal(&mut self, candidate: u32, asked_as: RoleKind, refusal: Refusal) {
        let is_vote = asked_as == RoleKind::Candidate;
        let Some(round) = self.open_round(candidate).filter(|round| round.epoch.is_some() == is_vote) else { return };
        round.refusals.retain(|earlier| earlier.voter != refusal.voter);
        round.refusals.push(refusal);
    }

    /// The process of a node has ended.
    pub fn on_down(&mut self, node: u32) {
        self.end(node, RoundEnding::Interrupted);
    }

    /// Marks the open rounds whose candidates pass this test, and returns the latest of them.
    pub fn follow_chances(&mut self, reaches_majority: impl Fn(u32) -> bool) -> Option<RoundId> {
        let mut latest = None;
        for &id in &self.open {
            let round = &mut self.all[id.0];
            if reaches_majority(round.candidate) {
                round.could_win = true;
                latest = Some(id);
            }
        }
        latest
    }

    /// The node whose round it is.
    pub fn candidate(&self, id: RoundId) -> u32 {
        self.all[id.0].candidate
    }

    /// A round as a part of an outage. `unrefused` is the failure of a lost round in which no refusal was seen.
    pub fn part(&self, id: RoundId, unrefused: RoundFailure) -> PartKind {
        let round = &self.all[id.0];
        let failure = match round.ending {
            RoundEnding::Won => return PartKind::Election { leader: round.candidate },
            _ if self.is_split(id) => RoundFailure::SplitVote,
            _ if !round.refusals.is_empty() => RoundFailure::Refused,
            RoundEnding::Interrupted => RoundFailure::Interrupted,
            RoundEnding::Lost if self.is_overtaken(id) => RoundFailure::Overtaken,
            RoundEnding::Lost => unrefused,
        };
        let (candidate, pre_vote) = (round.candidate, round.epoch.is_none());
        PartKind::FailedRound { candidate, pre_vote, failure, refusals: round.refusals.clone() }
    }

    fn is_split(&self, id: RoundId) -> bool {
        let round = &self.all[id.0];
        let near = &self.all[id.0.saturating_sub(RIVALS_WITHIN)..self.all.len().min(id.0 + RIVALS_WITHIN)];
        let mut rivals = near.iter().filter(|other| other.epoch == round.epoch && other.candidate != round.candidate);
        let has_rival = rivals.clone().any(|rival| rival.could_win);
        round.epoch.is_some() && has_rival && rivals.all(|rival| rival.ending != RoundEnding::Won)
    }

    fn is_overtaken(&self, id: RoundId) -> bool {
        let rivals = self.all[id.0 + 1..].iter().take(self.all[id.0].later_rivals.min(RIVALS_WITHIN));
        rivals.map(|rival| rival.ending).any(|ending| ending == RoundEnding::Won)
    }

    fn begin(&mut self, now: Instant, candidate: u32) {
        self.end(candidate, RoundEnding::Lost);
        self.open.push(RoundId(self.all.len()));
        // A round that is still open at the end of the run keeps this ending.
        let ending = RoundEnding::Interrupted;
        let refusals = Vec::new();
        self.all.push(Round {
            candidate,
            began: now,
            epoch: None,
            refusals,
            ending,
            could_win: false,
            later_rivals: 0,
        });
    }

    fn end(&mut self, node: u32, ending: RoundEnding) -> Option<RoundId> {
        let place = self.open.iter().position(|&id| self.candidate(id) == node)?;
        let id = self.open.remove(place);
        self.all[id.0].ending = ending;
        self.all[id.0].later_rivals = self.all.len() - id.0 - 1;
        Some(id)
    }

    fn open_round(&mut self, node: u32) -> Option<&mut Round> {
        let id = self.open.iter().copied().find(|&id| self.candidate(id) == node)?;
        Some(&mut self.all[id.0])
    }
}

/// The search for the rivals of a round covers so many rounds before and after it. This bounds the work in a run of endless elections.
const RIVALS_WITHIN: usize = 64;
