//! [`QuorumWatch`]: takes the facts about the nodes of a run, and adds the explanations to its measurement.

use std::time::Duration;

use crate::history::availability::Availability;
use crate::history::availability::catch_ups::{CatchUp, Return};
use crate::history::availability::parts::{Refusal, RoundFailure};
use crate::ids::Offset;
use crate::raft::view::RoleKind;
use crate::sort::Sort;
use crate::time::Instant;
use crate::trace::quorum::catching_up::{CatchUps, Returned};
use crate::trace::quorum::downloads::Downloads;
use crate::trace::quorum::explain::Explainer;
use crate::trace::quorum::nodes::{Access, Belief, Commit, Nodes};
use crate::trace::quorum::rounds::Rounds;
use crate::trace::quorum::stages::Stages;
use crate::trace::quorum::waits::{LeaderWork, Waits};

/// The facts that the nodes of a run show. A core may show few.
#[derive(Clone, Copy, Debug, Default)]
pub(crate) struct Shown {
    pub roles: bool,
    pub commits: bool,
    /// The answers to requests for votes and pre-votes.
    pub votes: bool,
}

/// Nodes are numbers, and times must not decrease. Facts about a node that has not started are ignored.
#[derive(Debug)]
pub(crate) struct QuorumWatch {
    pub shown: Shown,
    pub downloads: Downloads,
    /// The threshold of an outage.
    threshold: Duration,
    nodes: Nodes,
    commit: Option<Commit>,
    rounds: Rounds,
    stages: Stages,
    /// By node.
    waits: Vec<Waits>,
    catch_ups: CatchUps,
    stalled_at: Option<Instant>,
}

impl QuorumWatch {
    /// All nodes are down, and none is a voter before [`QuorumWatch::on_access`] says so.
    pub fn new(node_count: usize, threshold: Duration, shown: Shown) -> QuorumWatch {
        QuorumWatch {
            shown,
            downloads: Downloads::default(),
            threshold,
            nodes: Nodes::new(node_count),
            commit: None,
            rounds: Rounds::default(),
            stages: Stages::new(),
            // A healthy quorum needs less than the threshold for all steps of a write together.
            waits: vec![Waits::new(threshold / 2); node_count],
            catch_ups: CatchUps::default(),
            stalled_at: None,
        }
    }

    /// A process has read its log, and shows its first role.
    pub fn on_started(&mut self, now: Instant, node: u32, belief: Belief, log_end: Option<Offset>) {
        self.change_belief(now, node, belief);
        let after = if log_end == Some(Offset::ZERO) { Return::EmptyStart } else { Return::Start };
        self.on_return(now, Returned { node, after, log_end });
    }

    /// A node has another role, epoch or leader.
    pub fn on_belief(&mut self, now: Instant, node: u32, belief: Belief) {
        if self.nodes.of(node).belief.is_some() {
            self.change_belief(now, node, belief);
        }
    }

    /// The process of a node has ended.
    pub fn on_down(&mut self, now: Instant, node: u32) {
        let state = self.nodes.of_mut(node);
        (state.belief, state.high_watermark) = (None, Offset::ZERO);
        self.rounds.on_down(node);
        self.interrupt(now, node);
        self.follow_stage(now);
    }

    /// A node knows that the records below this offset are committed.
    pub fn on_high_watermark(&mut self, now: Instant, node: u32, end: Offset) {
        let state = self.nodes.of_mut(node);
        state.high_watermark = state.high_watermark.max(end);
        let is_news = self.commit.map_or(Offset::ZERO, |commit| commit.end) < end;
        if let Some(Belief { role: RoleKind::Leader, epoch, .. }) = state.belief {
            self.waits[node as usize].end_all(now);
            if is_news {
                self.commit = Some(Commit { end, leader: node, epoch });
            }
            if is_news && std::mem::take(&mut state.is_new_leader) {
                self.follow_stage(now);
            }
        }
        if let Some(commit) = self.commit {
            self.catch_ups.on_progress(now, (node, end), commit, self.threshold);
        }
    }

    /// A leader has taken a step.
    pub fn on_leader_work(&mut self, now: Instant, node: u32, work: LeaderWork) {
        let has_uncommitted = work.has_uncommitted && self.shown.commits;
        self.waits[node as usize].on_work(now, LeaderWork { has_uncommitted, ..work });
    }

    /// For a core that repeats its pre-vote without a change of role. No round of it is shorter than `round_min`.
    pub fn on_pre_vote_request(&mut self, now: Instant, candidate: u32, round_min: Duration) {
        self.rounds.on_pre_vote_request(now, candidate, round_min);
        self.follow_stage(now);
    }

    /// A voter refuses the request that a node has sent as a prospective or as a candidate.
    pub fn on_refusal(&mut self, candidate: u32, asked_as: RoleKind, refusal: Refusal) {
        self.rounds.on_refusal(candidate, asked_as, refusal);
    }

    /// Takes the access of each node, and the end of its log if that is known. Nothing happens if no access has changed.
    pub fn on_access(&mut self, now: Instant, access_of: impl Fn(u32) -> (Access, Option<Offset>)) {
        let mut has_changed = false;
        for node in self.nodes.numbers() {
            let (access, log_end) = access_of(node);
            let before = std::mem::replace(&mut self.nodes.of_mut(node).access, access);
            has_changed |= before != access;
            if access.is_outside && !before.is_outside {
                self.catch_ups.interrupt(now, node);
            }
            if let Some(after) = self.commit.and_then(|commit| kind_of_return(before, access, commit.leader)) {
                self.on_return(now, Returned { node, after, log_end });
            }
        }
        if has_changed {
            self.follow_stage(now);
        }
    }

    /// The cluster has stalled, and gets fast links and disks. Later downloads and catch-ups say nothing about the scenario.
    pub fn on_stalled(&mut self, now: Instant) {
        self.nodes.numbers().for_each(|node| self.interrupt(now, node));
        self.stalled_at = Some(now);
    }

    /// Ends the watch at the end of a run. Adds the parts of the outages, the catch-ups and the downloads to its measurement.
    pub fn finish(&mut self, now: Instant, load_end: Option<Instant>, measured: Availability) -> Availability {
        self.nodes.numbers().for_each(|node| self.interrupt(now, node));
        let explainer = Explainer {
            stages: &self.stages,
            rounds: &self.rounds,
            waits: &self.waits,
            unrefused: if self.shown.votes { RoundFailure::TooFewAnswers } else { RoundFailure::Unknown },
            threshold: self.threshold,
        };
        let outages = measured.outages.as_ref().filter(|_| self.shown.roles);
        let parts = outages.map(|outages| outages.iter().flat_map(|outage| explainer.parts_of(*outage)).collect());
        let mut downloads = std::mem::take(&mut self.downloads.ended);
        downloads.sort_stable_by_key(|download| download.from);
        let mut catch_ups = std::mem::take(&mut self.catch_ups.ended);
        let stalled_at = self.stalled_at;
        downloads.retain(|download| stalled_at.is_none_or(|at| download.to <= at));
        catch_ups.retain(|catch_up| stalled_at.is_none_or(|at| catch_up.to <= at));
        // The end of the faults starts the nodes that a scenario has meant to stay away.
        let of_load = catch_ups.iter().filter(|catch_up| load_end.is_none_or(|end| catch_up.from < end));
        let longest_catch_up = of_load.map(CatchUp::length).max();
        let has_download = |catch_up: &CatchUp| {
            downloads.iter().any(|it| it.node == catch_up.node && (catch_up.from..=catch_up.to).contains(&it.from))
        };
        catch_ups.retain(|catch_up| catch_up.length() > self.threshold || has_download(catch_up));
        catch_ups.sort_stable_by_key(|catch_up| catch_up.from);
        Availability { parts, longest_catch_up, catch_ups, downloads, stalled_at, ..measured }
    }

    fn change_belief(&mut self, now: Instant, node: u32, belief: Belief) {
        let state = self.nodes.of_mut(node);
        let before = state.belief.replace(belief);
        if before.is_none_or(|before| (before.role, before.epoch) != (belief.role, belief.epoch)) {
            state.is_new_leader = belief.role == RoleKind::Leader && self.shown.commits;
            self.waits[node as usize].end_all(now);
            if let Some(winner) = self.rounds.on_role(now, node, belief) {
                self.stages.on_won(winner);
            }
        }
        self.follow_stage(now);
    }

    fn on_return(&mut self, now: Instant, returned: Returned) {
        let state = self.nodes.of(returned.node);
        let Some(commit) = self.commit.filter(|commit| state.can_fetch_from(commit.leader)) else { return };
        self.downloads.on_return(returned.node);
        self.catch_ups.on_return(now, returned, state, commit);
    }

    fn interrupt(&mut self, now: Instant, node: u32) {
        self.waits[node as usize].end_all(now);
        self.catch_ups.interrupt(now, node);
        self.downloads.interrupt(now, node);
    }

    fn follow_stage(&mut self, now: Instant) {
        self.stages.follow(now, &self.nodes, &mut self.rounds);
    }
}

/// The change of a node's access that may let it fetch from this leader again.
fn kind_of_return(before: Access, after: Access, leader: u32) -> Option<Return> {
    if before.is_paused && !after.is_paused {
        Some(Return::Pause)
    } else if before.cut_from.contains(leader) && !after.cut_from.contains(leader) {
        Some(Return::Cut)
    } else {
        let has_joined = (before.is_outside && !after.is_outside) || (!before.is_voter && after.is_voter);
        has_joined.then_some(Return::Joining)
    }
}
