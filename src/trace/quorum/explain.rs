//! Cuts the parts of an outage out of the stages of its run.

use std::time::Duration;

use crate::history::availability::Outage;
use crate::history::availability::parts::{Part, PartKind, Phase, RoundFailure};
use crate::time::Instant;
use crate::trace::quorum::rounds::Rounds;
use crate::trace::quorum::stages::{Stage, Stages};
use crate::trace::quorum::waits::Waits;

/// The record of a run that is over.
pub(super) struct Explainer<'a> {
    pub stages: &'a Stages,
    pub rounds: &'a Rounds,
    /// By node.
    pub waits: &'a [Waits],
    /// The failure of a lost round in which no refusal was seen.
    pub unrefused: RoundFailure,
    /// The threshold of an outage.
    pub threshold: Duration,
}

impl Explainer<'_> {
    /// The parts that cover an outage, in the order of time.
    pub fn parts_of(&self, outage: Outage) -> Vec<Part> {
        let mut parts: Vec<Part> = Vec::new();
        let mut stage_before = None;
        for (from, to, stage) in self.stages.between(outage.from, outage.to).filter(|(from, to, _)| from < to) {
            if let Some(last) = parts.last_mut() {
                if stage_before == Some(stage) {
                    last.to = to;
                    continue;
                }
                self.name_ending(&mut last.kind, stage);
            }
            stage_before = Some(stage);
            let kind = match stage {
                Stage::NoMajority => PartKind::NoMajority,
                Stage::Leaderless(lost) => PartKind::Unnoticed { lost, noticed_by: None },
                Stage::Round(round) => self.rounds.part(round, self.unrefused),
                Stage::WaitingAgain(leader) => PartKind::WaitingAgain { leader },
                Stage::NewLeader(leader) => PartKind::FirstCommit { leader, commits: false },
                Stage::LeaderWithoutClients(leader) => PartKind::ClientsCutOff { leader },
                Stage::Leader(leader) => {
                    self.add_time_with_leader(&mut parts, leader, (from, to));
                    continue;
                }
            };
            parts.push(Part { from, to, kind });
        }
        if let Some(last) = parts.last_mut().filter(|_| !outage.is_endless) {
            // A real client's answer may reach the journal before the status of its leader does.
            if let PartKind::FirstCommit { commits, .. } = &mut last.kind {
                *commits = true;
            }
            name_search_for_leader(&mut parts);
        }
        without_slivers(parts, self.threshold.min(outage.length() / SLIVER_ONE_IN))
    }

    /// Notes in a part whether the next stage is the one that it has waited for.
    fn name_ending(&self, kind: &mut PartKind, next: Stage) {
        match (kind, next) {
            (PartKind::Unnoticed { noticed_by, .. }, Stage::Round(round)) => {
                *noticed_by = Some(self.rounds.candidate(round));
            }
            (PartKind::FirstCommit { leader, commits }, Stage::Leader(next) | Stage::LeaderWithoutClients(next)) => {
                *commits = *leader == next;
            }
            _ => {}
        }
    }

    /// Divides a time with a working leader by the waits of that leader.
    fn add_time_with_leader(&self, parts: &mut Vec<Part>, leader: u32, (mut from, end): (Instant, Instant)) {
        let waits = &self.waits[leader as usize];
        while from < end {
            let (waits_for_disk, disk_changes) = waits.for_disk.at(from);
            let (waits_for_commit, commit_changes) = waits.for_commit.at(from);
            let kind = match (waits_for_disk, waits_for_commit) {
                (true, _) => PartKind::SlowDisk { leader },
                (false, true) => PartKind::Uncommitted { leader },
                (false, false) => PartKind::LeaderReady { leader },
            };
            let to = [disk_changes, commit_changes].into_iter().flatten().fold(end, Instant::min);
            parts.push(Part { from, to, kind });
            from = to;
        }
    }
}

/// If a new leader has had no delay between its first commit and the end of the outage, only the clients were missing.
fn name_search_for_leader(parts: &mut [Part]) {
    if let [.., before, last] = parts
        && let PartKind::LeaderReady { leader } = last.kind
        && matches!(before.kind.phase(), Phase::Election | Phase::FirstCommit)
    {
        last.kind = PartKind::FindingLeader { leader };
    }
}

/// Gives the short times with a leader to their neighbours. They are the ordinary course of a write before or after the delay.
fn without_slivers(parts: Vec<Part>, length_min: Duration) -> Vec<Part> {
    let is_sliver = |part: &Part| part.kind.phase() == Phase::WithLeader && part.length() < length_min;
    let mut kept: Vec<Part> = Vec::new();
    for part in parts {
        let is_alike = |last: &Part| last.kind == part.kind && part.kind.phase() == Phase::WithLeader;
        match &mut kept[..] {
            [first] if is_sliver(first) => *first = Part { from: first.from, ..part },
            [.., last] if is_sliver(&part) || is_alike(last) => last.to = part.to,
            _ => kept.push(part),
        }
    }
    kept
}

/// A time with a leader is too short for a part of its own if so many of it are less than the outage.
const SLIVER_ONE_IN: u32 = 10;
