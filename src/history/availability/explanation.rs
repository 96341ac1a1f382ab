//! The parts of an outage in words: one clause for each part, and one line for the outage.

use std::collections::{BTreeMap, BTreeSet};
use std::fmt;
use std::time::Duration;

use crate::history::availability::parts::{
    LeaderLoss, LostLeader, Part, PartKind, Phase, Refusal, RefusalReason, RoundFailure,
};
use crate::text::plain::{counted, rounded};

/// `2s until n1 notices that n0 is down; 5ms to elect n1; …`. Many parts are added up by their phases.
pub(crate) fn line(parts: &[Part]) -> String {
    if parts.len() <= CLAUSES_MAX {
        return Vec::from_iter(parts.iter().map(Part::to_string)).join("; ");
    }
    let mut phases: Vec<Vec<&Part>> = Vec::new();
    for part in parts {
        match phases.iter_mut().find(|alike| alike[0].kind.phase() == part.kind.phase()) {
            Some(alike) => alike.push(part),
            None => phases.push(vec![part]),
        }
    }
    Vec::from_iter(phases.iter().map(|alike| sum_words(alike))).join("; ")
}

/// The clause for all parts of one phase.
fn sum_words(parts: &[&Part]) -> String {
    if let [only] = parts {
        return only.to_string();
    }
    let total = rounded(parts.iter().map(|part| part.length()).sum::<Duration>());
    let mut rounds = 0usize;
    let mut rounds_by_reason: BTreeMap<&str, usize> = BTreeMap::new();
    for part in parts {
        let PartKind::FailedRound { failure, refusals, .. } = &part.kind else { continue };
        rounds += 1;
        let reasons = match failure {
            RoundFailure::Refused => BTreeSet::from_iter(refusals.iter().map(|refusal| refusal.words().1)),
            _ => BTreeSet::from_iter(failure.words()),
        };
        reasons.into_iter().for_each(|reason| *rounds_by_reason.entry(reason).or_default() += 1);
    }
    if rounds == 0 {
        return format!("{total:?} {} ({} times)", parts[0].kind.phase().name(), parts.len());
    }
    let reasons = rounds_by_reason.iter().map(|(reason, count)| format!("{reason}: {count}"));
    let waits = if parts.len() > rounds { ", and waiting for the lost leader again" } else { "" };
    format!("{total:?} in {}{}{waits}", counted(rounds, "failed round"), in_brackets(reasons))
}

impl fmt::Display for Part {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(f, "{:?} {}", rounded(self.length()), self.kind)
    }
}

impl fmt::Display for PartKind {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            PartKind::NoMajority => f.write_str(Phase::NoMajority.name()),
            PartKind::Unnoticed { lost, noticed_by } => match (lost, noticed_by) {
                (Some(lost), Some(node)) if lost.node != *node => write!(f, "until n{node} notices that {lost}"),
                (Some(lost), Some(_)) => write!(f, "in which {lost}, until it campaigns again"),
                (None, Some(node)) => write!(f, "until n{node} campaigns"),
                (Some(lost), None) => write!(f, "in which {lost}, and no node campaigns"),
                (None, None) => f.write_str("in which no node leads or campaigns"),
            },
            PartKind::FailedRound { candidate, pre_vote, failure, refusals } => {
                let round = if *pre_vote { "pre-vote" } else { "vote" };
                let reasons = match failure {
                    RoundFailure::Refused => in_brackets(refusals.iter().map(Refusal::to_string)),
                    _ => in_brackets(failure.words().map(str::to_owned).into_iter()),
                };
                write!(f, "in a failed {round} for n{candidate}{reasons}")
            }
            PartKind::WaitingAgain { leader } => write!(f, "waiting for n{leader} again"),
            PartKind::Election { leader } => write!(f, "to elect n{leader}"),
            PartKind::FirstCommit { leader, commits: true } => write!(f, "until n{leader} commits"),
            PartKind::FirstCommit { leader, commits: false } => {
                write!(f, "in which the new leader n{leader} commits nothing")
            }
            PartKind::FindingLeader { leader } => write!(f, "until the clients find n{leader}"),
            PartKind::SlowDisk { leader } => write!(f, "in which the leader n{leader} waits for its disk"),
            PartKind::Uncommitted { leader } => write!(f, "in which the leader n{leader} waits for acknowledgements"),
            PartKind::ClientsCutOff { leader } => {
                write!(f, "in which the clients are cut off from the leader n{leader}")
            }
            PartKind::LeaderReady { leader } => write!(f, "in which n{leader} leads, and the clients get no success"),
        }
    }
}

impl fmt::Display for LostLeader {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        let loss = match self.loss {
            LeaderLoss::Down => "went down",
            LeaderLoss::Paused => "is paused",
            LeaderLoss::CutOff => "is cut off",
            LeaderLoss::SteppedDown => "stepped down",
        };
        write!(f, "n{} {loss}", self.node)
    }
}

impl fmt::Display for Refusal {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(f, "n{} {}", self.voter, self.words().0)
    }
}

impl Refusal {
    /// The reason as the rest of a sentence about the voter, and as words about the round.
    fn words(self) -> (&'static str, &'static str) {
        match self.reason {
            Some(RefusalReason::LaterEpoch) => ("is in a later epoch", "refused for an old epoch"),
            Some(RefusalReason::LostData) => ("has lost data", "refused by a voter that has lost data"),
            Some(RefusalReason::LongerLog) => ("has a longer log", "refused for a shorter log"),
            Some(RefusalReason::Leads) => ("still leads", "refused by the leader"),
            Some(RefusalReason::VotedForOther) => ("has voted for another node", "refused for another candidate"),
            Some(RefusalReason::FollowsLeader) => ("still follows its leader", "refused by a follower of the leader"),
            None => ("refuses", "refused"),
        }
    }
}

impl RoundFailure {
    fn words(self) -> Option<&'static str> {
        match self {
            RoundFailure::SplitVote => Some("split vote"),
            RoundFailure::Refused => Some("refused"),
            RoundFailure::Overtaken => Some("overtaken by another node"),
            RoundFailure::TooFewAnswers => Some("too few answers in time"),
            RoundFailure::Interrupted => Some("interrupted"),
            RoundFailure::Unknown => None,
        }
    }
}

/// ` (one, other)`; empty without reasons.
fn in_brackets(reasons: impl Iterator<Item = String>) -> String {
    let reasons = Vec::from_iter(reasons);
    if reasons.is_empty() { String::new() } else { format!(" ({})", reasons.join(", ")) }
}

/// A failover with two failed rounds, and a wait after each, still has a clause for each part.
const CLAUSES_MAX: usize = 8;
