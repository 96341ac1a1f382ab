//! Tells the watch of the quorum what the nodes of any core show, for the explanation of outages and the times to catch up.

use crate::check::Evidence;
use crate::history::availability::Availability;
use crate::history::availability::parts::{Refusal, RefusalReason};
use crate::ids::{Epoch, Offset};
use crate::raft::message::{Request, Response, ResponseBody};
use crate::raft::note::{Note, SnapshotNote};
use crate::raft::{RoleKind, View};
use crate::scenario::drawn::Plan;
use crate::sim::HostId;
use crate::sim::adapter_protocol::labels::Label;
use crate::sim::adapter_protocol::own_requests::MemberChange;
use crate::sim::hosts::Host;
use crate::sim::monitor::{ClusterView, Monitor};
use crate::time::Instant;
use crate::trace::quorum::{Access, Belief, LeaderWork, QuorumWatch, Shown};

/// The watch, and the facts that only the simulator needs for it.
#[derive(Debug)]
pub(super) struct WatchedQuorum {
    pub watch: QuorumWatch,
    /// Whether a link, a pause or the members may have changed since the watch was told.
    is_access_stale: bool,
    /// The nodes that the operator has added to a cluster with joins as observers.
    admitted: Vec<HostId>,
}

/// The claims in a request for a vote.
#[derive(Clone, Copy, Debug)]
pub(crate) struct Ballot {
    pub candidate: HostId,
    pub is_pre_vote: bool,
    pub epoch: Epoch,
    /// The last epoch and the end of the candidate's log.
    pub log: (Epoch, Offset),
}

impl WatchedQuorum {
    /// No node has started.
    pub fn new(plan: &Plan) -> WatchedQuorum {
        let watch = QuorumWatch::new(plan.node_count() as usize, plan.outage_threshold(), Shown::default());
        WatchedQuorum { watch, is_access_stale: true, admitted: Vec::new() }
    }
}

impl Monitor {
    /// A link, a pause or the voters may have changed. The watch learns it at the end of the event.
    pub(crate) fn on_access_changed(&mut self) {
        self.quorum.is_access_stale = true;
    }

    /// A core has carried out the operator's change of its members.
    pub(crate) fn on_member_changed(&mut self, change: MemberChange) {
        match change {
            MemberChange::Add(node) => self.quorum.admitted.push(node),
            MemberChange::RemoveObserver(node) | MemberChange::RemoveVoter { node, .. } => {
                self.quorum.admitted.retain(|admitted| *admitted != node);
            }
        }
        self.on_access_changed();
    }

    /// Tells the watch the links, the pauses and the voters, if they may have changed.
    #[inline]
    pub(crate) fn follow_access(&mut self, cluster: &ClusterView<'_>) {
        if std::mem::take(&mut self.quorum.is_access_stale) {
            let WatchedQuorum { watch, admitted, .. } = &mut self.quorum;
            let of_node = |node| (access_of(cluster, HostId(node), admitted), log_end_of(cluster, HostId(node)));
            watch.on_access(cluster.now, of_node);
        }
    }

    /// The cluster has made no progress at the speed of its scenario.
    pub(crate) fn on_stalled(&mut self, now: Instant) {
        self.quorum.watch.on_stalled(now);
    }

    /// The measurement of a run that is over, with the parts of its outages.
    pub(crate) fn explained_availability(&mut self, now: Instant) -> Option<Availability> {
        let measured = self.availability(now)?;
        Some(self.quorum.watch.finish(now, self.attempts.course.load_end, measured))
    }

    /// A process shows its first view.
    pub(super) fn watch_start(&mut self, cluster: &ClusterView<'_>, host: HostId) {
        let Some(View { role, epoch, leader, high_watermark, .. }) = cluster.hosts[host].view() else { return };
        let evidence = cluster.cores.evidence;
        self.follow_access(cluster);
        let watch = &mut self.quorum.watch;
        watch.shown = Shown {
            roles: evidence.has(Evidence::ROLE),
            commits: evidence.has(Evidence::HIGH_WATERMARK),
            votes: evidence.has(Evidence::MESSAGES),
        };
        let belief = Belief { role, epoch, leader: leader.map(|leader| leader.0) };
        watch.on_started(cluster.now, host.0, belief, log_end_of(cluster, host));
        high_watermark.into_iter().for_each(|end| watch.on_high_watermark(cluster.now, host.0, end));
    }

    /// A leader has taken a step.
    pub(super) fn watch_leader(&mut self, cluster: &ClusterView<'_>, host: HostId) {
        let Some(view) = cluster.hosts[host].view() else { return };
        let sync = match cluster.hosts[host].foreign() {
            Some(node) => node.disk.is_blocked.then_some(node.disk.syncs),
            None => (view.flushed < view.log_end).then_some(view.flushed.0),
        };
        let has_uncommitted = view.high_watermark.unwrap_or_default() < view.log_end;
        self.quorum.watch.on_leader_work(cluster.now, host.0, LeaderWork { has_uncommitted, sync });
    }

    /// Follows the roles and the commits of a node.
    pub(super) fn watch_note(&mut self, now: Instant, host: HostId, note: &Note) {
        match *note {
            Note::Became { role, epoch, leader } => {
                let belief = Belief { role, epoch, leader: leader.map(|leader| leader.0) };
                self.quorum.watch.on_belief(now, host.0, belief);
            }
            Note::HighWatermark { to } => self.quorum.watch.on_high_watermark(now, host.0, to),
            _ => {}
        }
    }

    /// Follows the downloads of a node.
    pub(crate) fn watch_snapshot_note(&mut self, cluster: &ClusterView<'_>, host: HostId, note: &SnapshotNote) {
        let (now, state, downloads) = (cluster.now, &cluster.hosts[host], &mut self.quorum.watch.downloads);
        match note {
            SnapshotNote::Downloading { .. } => {
                downloads.on_begun(now, host.0, state.view().and_then(|view| view.leader).map(|leader| leader.0));
            }
            // Another core gives no reason.
            SnapshotNote::Abandoned { why, .. } => {
                downloads.on_abandoned(now, host.0, state.node().map(|_| why.clone()))
            }
            SnapshotNote::Installed { id, bytes, .. } => {
                downloads.on_installed(now, host.0, id.end, Some(*bytes).filter(|bytes| *bytes > 0));
            }
            _ => {}
        }
    }

    /// A node answers a request of Kafka's protocol.
    pub(super) fn watch_answer(
        &mut self,
        cluster: &ClusterView<'_>,
        voter: HostId,
        asked: &Request,
        answer: &Response,
    ) {
        if let ResponseBody::Vote { granted: false } = answer.body
            && let Some(ballot) = Ballot::of_request(asked)
        {
            self.watch_refusal(cluster, voter, ballot);
        }
    }

    /// A node sends a message with a label.
    pub(super) fn watch_label(&mut self, cluster: &ClusterView<'_>, (host, to): (HostId, HostId), label: &Label) {
        let is_pre_vote = match (label.kind.as_str(), label.ok) {
            ("pre_vote_request", _) => {
                let round_min = cluster.plan.settings_of(host.0).election_timeout / 2;
                return self.quorum.watch.on_pre_vote_request(cluster.now, host.0, round_min);
            }
            ("pre_vote_response", Some(false)) => true,
            ("vote_response", Some(false)) => false,
            _ => return,
        };
        // The label of a pre-vote need not have the claims, so they are taken from the candidate.
        let Some(view) = cluster.hosts[to].view() else { return };
        let epoch = Epoch(view.epoch.0.saturating_add(u32::from(is_pre_vote)));
        self.watch_refusal(
            cluster,
            host,
            Ballot { candidate: to, is_pre_vote, epoch, log: log_of(&cluster.hosts[to]) },
        );
    }

    fn watch_refusal(&mut self, cluster: &ClusterView<'_>, voter: HostId, ballot: Ballot) {
        // Without the logs, a longer log would pass for another reason.
        let reason =
            ballot.reason_to_refuse(&cluster.hosts[voter]).filter(|_| cluster.cores.evidence.has(Evidence::LOG));
        let asked_as = if ballot.is_pre_vote { RoleKind::Prospective } else { RoleKind::Candidate };
        self.quorum.watch.on_refusal(ballot.candidate.0, asked_as, Refusal { voter: voter.0, reason });
    }
}

impl Ballot {
    /// `None` unless the request asks for a vote or a pre-vote, and names its candidate.
    pub(super) fn of_request(request: &Request) -> Option<Ballot> {
        let Request::Vote(vote) = request else { return None };
        let log = (vote.last_epoch.unwrap_or_default(), vote.last_offset.unwrap_or_default());
        Some(Ballot { candidate: HostId(vote.candidate?.id.0), is_pre_vote: vote.pre_vote, epoch: vote.epoch, log })
    }

    /// The first reason in a voter's state to refuse this request.
    pub(super) fn reason_to_refuse(self, voter: &Host) -> Option<RefusalReason> {
        let view = voter.view()?;
        let has_other_vote = !self.is_pre_vote && view.vote.is_some_and(|key| key.id.0 != self.candidate.0);
        let reasons = [
            (view.epoch > self.epoch, RefusalReason::LaterEpoch),
            (view.is_recovering || view.is_unsure, RefusalReason::LostData),
            (log_of(voter) > self.log, RefusalReason::LongerLog),
            (view.role == RoleKind::Leader, RefusalReason::Leads),
            (has_other_vote && view.epoch == self.epoch, RefusalReason::VotedForOther),
            (view.role == RoleKind::Follower && view.leader.is_some(), RefusalReason::FollowsLeader),
        ];
        reasons.into_iter().find_map(|(holds, reason)| holds.then_some(reason))
    }
}

/// The last epoch and the end of the log in a node's files.
pub(super) fn log_of(host: &Host) -> (Epoch, Offset) {
    host.marks.view().log.last().map(|mark| (mark.epoch, mark.end)).unwrap_or_default()
}

fn log_end_of(cluster: &ClusterView<'_>, host: HostId) -> Option<Offset> {
    cluster.hosts[host].view().filter(|_| cluster.cores.evidence.has(Evidence::LOG_END)).map(|view| view.log_end)
}

fn access_of(cluster: &ClusterView<'_>, host: HostId, admitted: &[HostId]) -> Access {
    let is_cut = |other: HostId| cluster.network.is_cut(host, other) || cluster.network.is_cut(other, host);
    let mut clients = (0..cluster.clients.operator_number()).map(|client| cluster.clients.host(client));
    let is_voter = cluster.roster.is_voter(host);
    Access {
        is_paused: cluster.hosts[host].is_paused,
        is_voter,
        is_outside: cluster.membership.has_joins() && !is_voter && !admitted.contains(&host),
        lacks_clients: clients.len() > 0 && clients.all(is_cut),
        cut_from: cluster.roster.nodes().filter(|&other| other != host && is_cut(other)).map(|other| other.0).collect(),
    }
}
